package io.tocsin.cli.sources.add;

import io.tocsin.connect.Connector;
import io.tocsin.model.Loopback;
import io.tocsin.notify.AnswerPaths;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.webhook.NtfyButtonTrial;
import io.tocsin.notify.webhook.WebhookSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.secret.Tokens;
import io.vertx.core.Future;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Gives a receiver of ntfy its second topic, if the server allows what the button needs. Its methods block. */
public final class ButtonAddition {
    /** Lets an administrator grant access by a pattern, so that the secret name is never printed. */
    private static final String PREFIX = "tocsin-ack-";

    private static final Duration WAIT = Duration.ofMinutes(1);

    private final ConfigEdit edit;
    private final Connector.Resolver resolver;
    private final Clock clock;
    private final String phoneUrl;
    private final List<String> notes = new ArrayList<>();

    /** Null while the receiver has no button. */
    private NtfyButtonTrial trial;

    /** @param phoneUrl where phones reach the server; null if they reach it as Tocsin does */
    public ButtonAddition(ConfigEdit edit, String phoneUrl, Connector.Resolver resolver, Clock clock) {
        this.edit = edit;
        this.phoneUrl = phoneUrl;
        this.resolver = resolver;
        this.clock = clock;
    }

    /**
     * Changes the edit, and returns the plan with the button if the receiver gets one.
     *
     * @param tried whether the server is asked first
     */
    public ReceiverAddition.Plan add(ReceiverAddition.Plan plan, boolean tried) {
        if (!(plan.settings() instanceof WebhookSettings settings)
                || plan.config().settings().http().answerLinks().isZero()) {
            return plan;
        }
        Secret former = settings.button().ackTopic();
        Secret topic =
                former != null ? former : Secret.of(PREFIX + HexFormat.of().formatHex(Tokens.random(16)));
        NtfyButtonTrial candidate = new NtfyButtonTrial(settings, topic);
        Optional<String> obstacle = tried ? call(candidate::obstacle) : Optional.empty();
        if (obstacle.isPresent()) {
            explain(obstacle.get(), former == null, topic);
            return plan;
        }
        trial = candidate;
        List<String> receiver = List.of("receivers", plan.name());
        if (former == null) {
            edit.put(receiver, Map.of("ack_topic_file", edit.secretFile(Names.of(plan.name() + "-ack-topic"), topic)));
        }
        if (phoneUrl != null && !phoneUrl.equals(settings.button().phoneUrl())) {
            if (settings.button().phoneUrl() != null) {
                edit.remove(List.of("receivers", plan.name(), "phone_url"));
            }
            edit.put(receiver, Map.of("phone_url", phoneUrl));
        } else if (settings.button().phoneUrl() == null
                && Loopback.is(URI.create(settings.serverIdentity()).getHost())) {
            notes.add(
                    "A phone cannot reach ntfy at a loopback address. For the button, repeat the command with --phone-url https://YOUR-NTFY");
        }
        return plan.with(edit.checked());
    }

    private void explain(String obstacle, boolean isNew, Secret topic) {
        notes.add("The button Acknowledge " + (isNew ? "is left out" : "does not work")
                + ", as ntfy refuses its topic: " + obstacle + ".");
        if (ReceiverAddition.isDenied(obstacle)) {
            String topics = topic.reveal().startsWith(PREFIX) ? "'" + PREFIX + "*'" : "ACK_TOPIC";
            notes.add("Run this on the ntfy server, with the user that Tocsin has there:");
            notes.add("  ntfy access everyone " + topics + " write-only");
            notes.add("  ntfy access USER " + topics + " read-only");
        }
        notes.add("When that is mended, repeat this command.");
    }

    /** What the user has to do before the button works, a line each. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Whether the test message has a button. */
    public boolean isAdded() {
        return trial != null;
    }

    /** Gives the test message its button. */
    public AnswerPaths paths() {
        return trial == null ? AnswerPaths.NONE : trial;
    }

    /** Waits a minute at most; returns whether the button of the test message was pressed. */
    public boolean awaitPress() {
        return call(services -> trial.pressed(services, WAIT));
    }

    private <T> T call(Function<ReceiverServices, Future<T>> request) {
        try (Network network = new Network(edit.loaded().settings().proxies(), resolver)) {
            ReceiverServices services = ReceiverServices.of(network.connector("button"), clock::instant);
            return network.begin(() -> request.apply(services)).join();
        }
    }
}

package io.tocsin.notify.slack;

import io.tocsin.bus.Failure;
import io.tocsin.connect.Connector;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Text;
import io.tocsin.notify.Callback;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.notify.ReceiverAnswer;
import io.tocsin.notify.ReceiverAnswers;
import io.tocsin.notify.WebhookClient;
import io.tocsin.notify.dispatch.Backoff;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.time.TimeText;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has alerts acknowledged, escalated, resolved and silenced when people click on the buttons of their messages. Each click counts once.
 * The message itself changes with the next notification; a person whose click has no effect gets the reason in a message to
 * that person alone.
 */
final class SlackAnswerVerticle extends VerticleBase {
    private static final Logger log = LoggerFactory.getLogger(SlackAnswerVerticle.class);
    private static final int REMEMBERED_CLICKS = 1000;

    /** A little longer than the command that it leads to may take. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(12);

    private final Port<Callback> callbacks;
    private final ReceiverAnswers answers;
    private final List<SlackSettings> receivers;
    private final Connector connector;
    private final Clock clock;
    private final Predicate<String> servedHere;
    private final List<App> apps = new ArrayList<>();

    /** The connections of Socket Mode by the name of a receiver that uses them. */
    private final Map<String, SlackSocket> sockets = new LinkedHashMap<>();

    /** The latest clicks, so that a repeated request changes nothing. */
    private final Set<SlackClick> clicks = Collections.newSetFromMap(BoundedMap.lastAdded(REMEMBERED_CLICKS));

    /** A receiver whose messages have buttons, and the ways to reply to a click. */
    private record App(SlackSettings settings, WebhookClient toPerson, WebhookClient toChannel) {}

    /**
     * For the messages of these receivers.
     *
     * @param connector reaches Slack
     * @param clock the time as Slack has it
     * @param servedHere whether this member serves a receiver; only one holds the connection of an app
     */
    SlackAnswerVerticle(
            List<SlackSettings> receivers,
            Connector connector,
            Clock clock,
            Predicate<String> servedHere,
            Port<Callback> slack,
            Port<ReceiverAnswers> answers) {
        this.callbacks = slack;
        this.answers = answers.caller(ANSWER_LIMIT);
        this.receivers = List.copyOf(receivers);
        this.connector = connector;
        this.clock = clock;
        this.servedHere = servedHere;
    }

    @Override
    public Future<?> start() {
        for (SlackSettings settings : receivers) {
            apps.add(new App(
                    settings,
                    SlackAppReceiver.client(
                            connector, settings, "/chat.postEphemeral", clock::instant, FencingCheck.ALWAYS),
                    SlackAppReceiver.client(
                            connector, settings, "/chat.postMessage", clock::instant, FencingCheck.ALWAYS)));
        }
        apps.stream()
                .filter(app -> app.settings.answers().appToken() != null)
                .collect(Collectors.groupingBy(
                        app -> app.settings.answers().appToken().reveal()))
                .values()
                .forEach(this::openSocket);
        recheck();
        callbacks.serve(context, this::receive);
        return Future.succeededFuture();
    }

    private void openSocket(List<App> ofToken) {
        SlackSettings settings = ofToken.get(0).settings;
        Backoff backoff = new Backoff(() -> ThreadLocalRandom.current().nextDouble());
        Consumer<JsonObject> payloads = payload -> SlackClick.of(payload).ifPresent(click -> answer(click, ofToken));
        sockets.put(
                settings.name(),
                new SlackSocket(vertx, settings, connector, TimerClock.of(vertx, clock), payloads, backoff::after));
    }

    /** Opens and closes connections after a change of the members; on any thread. */
    void recheck() {
        if (context != null) {
            context.runOnContext(
                    any -> sockets.forEach((receiver, socket) -> socket.keepOpen(servedHere.test(receiver))));
        }
    }

    /** Completes at once: Slack waits for 3 seconds only. */
    private Future<Callback.Response> receive(Callback.Request received) {
        SlackRequest request = new SlackRequest(
                received.header("X-Slack-Request-Timestamp"), received.header("X-Slack-Signature"), received.body());
        Optional<String> problem = request.problem(clock.instant());
        if (problem.isPresent()) {
            return Refusals.failed(Failure.UNAUTHENTICATED, problem.get());
        }
        List<App> signed = apps.stream()
                .filter(app -> {
                    Secret secret = app.settings.answers().signingSecret();
                    return secret != null && request.signedWith(secret);
                })
                .toList();
        if (signed.isEmpty()) {
            return Refusals.failed(
                    Failure.UNAUTHENTICATED,
                    "X-Slack-Signature: is wrong; is receivers.NAME.signing_secret the signing secret of the app?");
        }
        Optional<JsonObject> payload = request.payload();
        if (payload.isEmpty()) {
            return Refusals.failed(
                    Failure.INVALID, "body: has no field payload with JSON, which Slack sends for each click");
        }

        SlackClick.of(payload.get()).ifPresent(click -> answer(click, signed));
        // Slack would show a body to the person
        return Future.succeededFuture(Callback.Response.EMPTY);
    }

    private void answer(SlackClick click, List<App> signed) {
        if (!clicks.add(click)) {
            return;
        }
        NamedAlerts several = NamedAlerts.parse(click.alertId())
                .filter(any -> click.button() == SlackButton.ACKNOWLEDGE)
                .orElse(null);
        App app = signed.stream()
                .filter(one -> click.isIn(one.settings.channel()))
                .findFirst()
                .orElse(signed.get(0));
        ReceiverAnswer answer = new ReceiverAnswer(
                app.settings.name(),
                SlackKind.BUTTON,
                click.button().answer(),
                several == null ? click.alertId() : several.firstId(),
                click.user(),
                click.name(),
                app.settings.answers().accounts().get(click.user()),
                false,
                signed.size() == 1 || click.isIn(app.settings.channel()),
                several);
        answers.carryOut(answer)
                .onSuccess(done -> confirm(click, app, answer, done))
                .onFailure(fault -> tell(
                        click,
                        app,
                        Refusals.isFinal(fault)
                                ? fault.getMessage()
                                : "Tocsin did not respond in time; check the alert before you try again."));
    }

    /**
     * Tells what no notification tells: a silence, an escalation that goes to others only, that another person was faster, an
     * acknowledgement between two returns of a problem, and what a press for several alerts has left.
     */
    private void confirm(SlackClick click, App app, ReceiverAnswer answer, JsonObject done) {
        if (answer.several() != null) {
            tell(click, app, done.getString("notice"));
        } else if (click.button() == SlackButton.SILENCE && done.containsKey("acknowledged_for")) {
            tell(
                    click,
                    app,
                    "Acknowledged for your team only. The alert is not silenced, because it goes on for the others.");
        } else if (click.button() == SlackButton.SILENCE) {
            Instant end = Instant.parse(done.getString("ends_at"));
            JsonObject reply = SlackMessage.plain(SlackText.escape(
                            "🔕 " + answer.actor() + " silences this alert until "
                                    + TimeText.of(end, app.settings.wording().zone(), end),
                            SlackMessage.LINE))
                    .put("channel", click.channel())
                    .put("thread_ts", click.message());
            post(app, app.toChannel, reply);
        } else if (click.button() == SlackButton.ESCALATE) {
            tell(click, app, "Escalated. Someone else is being notified.");
        } else if (click.button() == SlackButton.ACKNOWLEDGE
                && done.getValue("acknowledged_by") instanceof String by
                && !by.equals(answer.actor())) {
            tell(click, app, by + " already acknowledged this alert.");
        } else if (click.button() == SlackButton.ACKNOWLEDGE && "resolved".equals(done.getValue("state"))) {
            tell(
                    click,
                    app,
                    "Acknowledged. The alert has resolved; if it comes back, its escalation starts from the beginning.");
        }
    }

    /** Tells the person who clicked, and no one else. */
    private void tell(SlackClick click, App app, String text) {
        JsonObject message = new JsonObject()
                .put("channel", click.channel())
                .put("user", click.user())
                .put("text", SlackText.escape(text, 2 * SlackMessage.LINE))
                .put("parse", "none")
                .put("link_names", false);
        post(app, app.toPerson, message);
    }

    private static void post(App app, WebhookClient client, JsonObject message) {
        client.post(message, answer -> SlackReceiver.classify(answer, true)).onSuccess(result -> {
            if (!(result instanceof DeliveryResult.Delivered)) {
                log.warn(
                        LogFamily.FAILURE,
                        "❌ {} rejected the reply to a click: {}\n    {}",
                        app.settings.name(),
                        Text.clean(result.text()),
                        Text.clean(message.getString("text")));
            }
        });
    }

    @Override
    public Future<?> stop() {
        return Future.join(Stream.concat(
                        sockets.values().stream().map(SlackSocket::close),
                        apps.stream().flatMap(app -> Stream.of(app.toPerson.close(), app.toChannel.close())))
                .toList());
    }
}

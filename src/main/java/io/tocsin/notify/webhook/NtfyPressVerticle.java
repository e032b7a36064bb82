package io.tocsin.notify.webhook;

import io.tocsin.bus.Address;
import io.tocsin.connect.Connector;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Text;
import io.tocsin.notify.AckTokens;
import io.tocsin.notify.Answer;
import io.tocsin.notify.ButtonPresses;
import io.tocsin.notify.KindContext;
import io.tocsin.oncall.service.PlainText;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens for the presses of ntfy's buttons, has them judged one by one, and sends the replies. The member that delivers to the first
 * receiver of an account holds the connection of that account. No delivery and no escalation waits for anything here.
 */
final class NtfyPressVerticle extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(NtfyPressVerticle.class);
    private static final Answer.Way NTFY = new Answer.Way("ntfy", false);
    private static final Duration REVIEW = Duration.ofSeconds(5);
    private static final Duration LOST = Duration.ofMinutes(5);

    /** A restart of ntfy is over sooner. */
    private static final Duration DISCONNECTED = Duration.ofSeconds(10);

    private static final Duration CALL_LIMIT = Duration.ofMinutes(1);
    private static final Duration IGNORED_LOGGED_EVERY = Duration.ofHours(1);

    /** Only signed tokens wait, each of them once. */
    private static final int MOST_WAITING = 10_000;

    private final List<WebhookSettings> receivers;
    private final KindContext member;
    private final Connector connector;
    private final AckTokens tokens;
    private final Function<WebhookSettings, SpareRequests> spare;
    private final List<Listener> listeners = new ArrayList<>();

    /** The time of the first press of each token that is not judged yet. */
    private final Map<String, Instant> waiting = new LinkedHashMap<>();

    /** The tokens of {@link #waiting} that this round has not tried yet. */
    private final Deque<String> untried = new ArrayDeque<>();

    /** Saves asking the store about a flood of replays. */
    private final Set<String> judged = Collections.newSetFromMap(BoundedMap.lastAdded(MOST_WAITING));

    private boolean judging;

    /** @param receivers those with an {@link AckTopic} */
    NtfyPressVerticle(
            List<WebhookSettings> receivers,
            KindContext member,
            Connector connector,
            AckTokens tokens,
            Function<WebhookSettings, SpareRequests> spare) {
        this.receivers = receivers;
        this.member = member;
        this.connector = connector;
        this.tokens = tokens;
        this.spare = spare;
    }

    @Override
    public Future<?> start() {
        receivers.stream()
                .sorted(Comparator.comparing(WebhookSettings::name))
                .collect(Collectors.groupingBy(
                        one -> AckTopic.of(one).orElseThrow().account()))
                .forEach((account, some) -> listeners.add(new Listener(account, some)));
        review();
        member.clock().every(REVIEW, this::review);
        return Future.succeededFuture();
    }

    private void review() {
        listeners.forEach(Listener::review);
        if (!judging) {
            untried.addAll(waiting.keySet());
            judgeNext();
        }
    }

    /** A press that cannot be judged yet, as during a failover, goes on waiting for the next review. */
    private void judgeNext() {
        String token = untried.poll();
        judging = token != null;
        if (token == null) {
            return;
        }
        member.calls()
                .own()
                .presses()
                .caller(CALL_LIMIT)
                .judge(token, waiting.get(token), NTFY)
                .onComplete(done -> context.runOnContext(any -> {
                    if (done.succeeded()) {
                        waiting.remove(token);
                        judged.add(token);
                        done.result().ifPresent(this::reply);
                    }
                    judgeNext();
                }));
    }

    private void reply(ButtonPresses.Reply reply) {
        receivers.stream()
                .filter(one -> one.name().equals(reply.receiver()))
                .findFirst()
                .map(spare)
                .filter(server -> server.takeReply(member.clock().instant()))
                .ifPresentOrElse(server -> send(reply, server), () -> logUnsent(reply));
    }

    private void send(ButtonPresses.Reply reply, SpareRequests server) {
        Duration wait = server.holdBack(member.clock().instant());
        if (!wait.isZero()) {
            member.clock().after(wait, () -> send(reply, server));
            return;
        }
        member.calls()
                .people()
                .testMessages()
                .caller(CALL_LIMIT)
                .sendText(
                        reply.receiver(),
                        new PlainText(PlainText.Purpose.NOTICE, reply.text(), null, reply.title(), null))
                .onComplete(sent -> {
                    if (sent.failed() || !sent.result().getBoolean("accepted")) {
                        logUnsent(reply);
                    }
                });
    }

    private static void logUnsent(ButtonPresses.Reply reply) {
        LOG.warn(
                LogFamily.FAILURE,
                "❌ {} did not get the reply to a press: {}: {}",
                reply.receiver(),
                reply.title(),
                Text.clean(reply.text()));
    }

    @Override
    public Future<?> stop() {
        untried.clear();
        listeners.forEach(Listener::close);
        return Future.succeededFuture();
    }

    /** The receivers of one account. */
    private final class Listener {
        private final AckTopic.Account account;
        private final List<WebhookSettings> own;
        private final WebhookSettings first;
        private final String names;
        private Instant nextLogAt = Instant.MIN;
        private long ignored;

        /** Null while another member listens. */
        private NtfySubscription subscription;

        Listener(AckTopic.Account account, List<WebhookSettings> own) {
            this.account = account;
            this.own = own;
            first = own.get(0);
            names = own.stream().map(WebhookSettings::name).collect(Collectors.joining(", "));
        }

        void review() {
            // the sender of the first receiver may know neither the topics of the others nor the key of their tokens
            List<WebhookSettings> deciding = member.membersDiffer().getAsBoolean() ? own : List.of(first);
            if (deciding.stream().map(WebhookSettings::name).noneMatch(member.deliversTo())) {
                close();
                return;
            }
            if (subscription == null) {
                subscription = new NtfySubscription(
                        account,
                        own.stream().map(one -> one.button().ackTopic()).toList(),
                        connector,
                        member.clock(),
                        () -> spare.apply(first).holdBack(member.clock().instant()),
                        this::take);
                subscription.open();
            }
            report(subscription
                    .lostFor(LOST)
                    .map(why -> "the button Acknowledge of " + names
                            + " does not work, as Tocsin cannot listen at ntfy: " + why)
                    .orElse(null));
            reportConnection(subscription.serverDownFor(DISCONNECTED).orElse(null));
            logIgnored();
        }

        private void take(String text, Instant at) {
            if (judged.contains(text) || waiting.containsKey(text) || text.startsWith(NtfyButtonTrial.PREFIX)) {
                return;
            }
            if (!tokens.isSigned(text) || waiting.size() == MOST_WAITING) {
                ignored++;
                return;
            }
            waiting.put(text, at);
            untried.add(text);
            if (!judging) {
                judgeNext();
            }
        }

        private void logIgnored() {
            Instant now = member.clock().instant();
            if (ignored > 0 && now.isAfter(nextLogAt)) {
                LOG.warn(
                        LogFamily.ACTION,
                        "⚠️ ignored messages on the ack_topic of {}: {}; only a token with this member's accounts.session_key counts",
                        names,
                        ignored);
                ignored = 0;
                nextLogAt = now.plus(IGNORED_LOGGED_EVERY);
            }
        }

        void close() {
            if (subscription != null) {
                subscription.close();
                subscription = null;
                report(null);
                reportConnection(null);
            }
        }

        private void reportConnection(NtfySubscription.Failure last) {
            for (WebhookSettings one : own) {
                JsonObject state = JsonObject.of("receiver", one.name());
                vertx.eventBus()
                        .publish(
                                Address.RECEIVER_CONNECTION,
                                last == null
                                        ? state
                                        : state.put("at", last.at().toString()).put("text", last.why()),
                                Address.LOCAL);
            }
        }

        private void report(String problem) {
            vertx.eventBus()
                    .publish(
                            Address.PROBLEM,
                            JsonObject.of("subject", "button of " + first.name(), "problem", problem),
                            Address.LOCAL);
        }
    }
}

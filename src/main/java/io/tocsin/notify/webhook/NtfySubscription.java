package io.tocsin.notify.webhook;

import io.tocsin.connect.ConnectError;
import io.tocsin.connect.Connector;
import io.tocsin.connect.HttpTarget;
import io.tocsin.model.Text;
import io.tocsin.notify.dispatch.Backoff;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps one connection to some topics of ntfy, and passes on their messages, beginning with those in the server's cache. A message may
 * come twice. Subscribing and publishing share the server's rate limit, so it reconnects with growing pauses. For one event loop.
 */
final class NtfySubscription {
    private static final Duration CONNECT = Duration.ofSeconds(8);

    /** ntfy sends a keepalive every 45 seconds. */
    private static final Duration SILENT = Duration.ofMinutes(2);

    /** A connection that ends sooner counts as a failure, so that the pauses still grow. */
    private static final Duration STABLE = Duration.ofSeconds(25);

    /** ntfy locks an address out after failed log-ins, and bans one that goes on after a 429. That would stop the pages too. */
    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(5);

    private static final Set<Integer> REFUSALS = Set.of(401, 403, 429);

    /** The server may write its cache in batches. */
    private static final long OVERLAP_SECONDS = 60;

    /** A longer line has no token, and is skipped. */
    private static final int LONGEST_LINE = 4096;

    private final AckTopic.Account account;
    private final List<Secret> topics;
    private final Connector connector;
    private final TimerClock clock;
    private final Supplier<Duration> holdBack;
    private final BiConsumer<String, Instant> messages;
    private final Backoff backoff =
            new Backoff(() -> ThreadLocalRandom.current().nextDouble());
    private Runnable cancelTimer = () -> {};
    private String since = "all";
    private int failures;
    private Instant lostAt;
    private String whyLost = "it waits for the server's rate limit";

    /** Null if the server has responded to the last attempt. */
    private Failure serverDown;

    /** Null between two attempts. */
    private Attempt current;

    /**
     * Connects at {@link #open}.
     *
     * @param holdBack for how long it has to leave the server to the pages; zero if it may connect
     * @param messages gets the text of each message, and the time at which the server took it
     */
    NtfySubscription(
            AckTopic.Account account,
            List<Secret> topics,
            Connector connector,
            TimerClock clock,
            Supplier<Duration> holdBack,
            BiConsumer<String, Instant> messages) {
        this.account = account;
        this.topics = topics;
        this.connector = connector;
        this.clock = clock;
        this.holdBack = holdBack;
        this.messages = messages;
        lostAt = clock.instant();
    }

    void open() {
        Duration wait = holdBack.get();
        if (wait.isZero()) {
            current = new Attempt();
            current.begin();
        } else {
            after(wait, this::open);
        }
    }

    void close() {
        cancelTimer.run();
        Attempt last = current;
        current = null;
        if (last != null) {
            last.target.close();
        }
    }

    /** Why it has had no connection for this long, without secrets; empty if it has had one. */
    Optional<String> lostFor(Duration time) {
        return lostAt == null || lostAt.plus(time).isAfter(clock.instant()) ? Optional.empty() : Optional.of(whyLost);
    }

    /** An attempt that has failed, and why, without secrets. */
    record Failure(Instant at, String why) {}

    /** The last attempt, if the connection is lost for this long and a page would fail too. A refusal to read says nothing of pages. */
    Optional<Failure> serverDownFor(Duration time) {
        return lostFor(time).map(any -> serverDown);
    }

    private void after(Duration delay, Runnable action) {
        cancelTimer.run();
        cancelTimer = clock.after(delay, action);
    }

    /** One connection. Its events are ignored once it is no longer the current one. */
    private final class Attempt {
        private final HttpTarget target = new HttpTarget(
                connector, URI.create(account.stream(topics, "since=" + since).reveal()), CONNECT);
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private Instant openedAt;
        private boolean serverResponds;

        void begin() {
            expectData();
            target.request(HttpMethod.GET, account.headers())
                    .compose(request -> request.send().onSuccess(this::read))
                    .onFailure(fault -> end(ConnectError.words(fault), Duration.ZERO));
        }

        private void expectData() {
            after(
                    SILENT,
                    () -> end(
                            "the server has sent nothing for " + Text.duration(SILENT)
                                    + "; a proxy must not buffer its responses",
                            Duration.ZERO));
        }

        private void read(HttpClientResponse response) {
            response.exceptionHandler(fault -> end(ConnectError.words(fault), Duration.ZERO));
            int status = response.statusCode();
            serverResponds = status < 500;
            if (status != 200) {
                end(
                        "HTTP " + status
                                + (status == 403 ? "; the receiver's account must be allowed to read ack_topic" : ""),
                        REFUSALS.contains(status) ? AFTER_REFUSAL : Duration.ZERO);
                return;
            }
            response.handler(this::split).endHandler(any -> end("the server has closed the connection", Duration.ZERO));
        }

        private void split(Buffer chunk) {
            if (current != this) {
                return;
            }
            expectData();
            for (byte next : chunk.getBytes()) {
                if (next == '\n') {
                    parse(line.toString(StandardCharsets.UTF_8)).ifPresent(this::take);
                    line.reset();
                } else if (line.size() < LONGEST_LINE) {
                    line.write(next);
                }
            }
        }

        private void take(JsonObject event) {
            if (!(event.getValue("time") instanceof Number time) || !(event.getValue("event") instanceof String kind)) {
                return;
            }
            lostAt = null;
            openedAt = Objects.requireNonNullElse(openedAt, clock.instant());
            if (kind.equals("keepalive")) {
                // only now is the cache of each topic known to be read to its end
                since = Long.toString(time.longValue() - OVERLAP_SECONDS);
            } else if (kind.equals("message") && event.getValue("message") instanceof String text) {
                messages.accept(text.strip(), Instant.ofEpochMilli(time.longValue() * 1000));
            }
        }

        private void end(String why, Duration leastPause) {
            if (current != this) {
                return;
            }
            close();
            Instant now = clock.instant();
            lostAt = Objects.requireNonNullElse(lostAt, now);
            whyLost = why;
            Stream.concat(topics.stream(), Stream.of(account.header(), account.parameter()))
                    .filter(Objects::nonNull)
                    .forEach(secret -> whyLost = secret.redact(whyLost));
            serverDown = serverResponds ? null : new Failure(now, whyLost);
            failures = openedAt != null && openedAt.plus(STABLE).isBefore(now) ? 1 : failures + 1;
            after(Collections.max(List.of(leastPause, backoff.after(failures))), NtfySubscription.this::open);
        }
    }

    private static Optional<JsonObject> parse(String line) {
        try {
            return line.startsWith("{") ? Optional.of(new JsonObject(line)) : Optional.empty();
        } catch (DecodeException cutOff) {
            return Optional.empty();
        }
    }
}

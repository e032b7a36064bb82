package io.tocsin.notify.watchdog;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.connect.Connector;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.WebhookClient;
import io.tocsin.notify.WebhookClient.Answer;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.Outbox.FailedPage;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A dead man's switch. At each interval one member sends a heartbeat through the whole appliance and, once it was
 * evaluated and stored, posts to an external service, which raises an alarm when nothing arrives.
 *
 * <p>Counter: {@code tocsin_watchdog_total{outcome}}: sent, failed (the service did not accept it), stuck (the
 * heartbeat was not evaluated), undelivered (a critical alert reaches nobody), elsewhere (another member's turn).
 */
public final class WatchdogVerticle extends VerticleBase {
    private static final Logger log = LoggerFactory.getLogger(WatchdogVerticle.class);

    private static final int TRIES = 4;
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(3);

    /** Long enough for a restart of the receiver's service, and for two probes of an open circuit. */
    private static final Duration PAGES_FAIL_FOR = Duration.ofSeconds(90);

    private final WatchdogSettings settings;
    private final Site site;
    private final Connector connector;
    private final MeterRegistry registry;
    private TimerClock clock;
    private Heartbeat heartbeat;
    private WebhookClient webhook;
    private boolean busy;
    private String lastProblem;

    /** The last answer of the outbox. */
    private Optional<FailedPage> failedPage = Optional.empty();

    /**
     * The surroundings of the watchdog.
     *
     * @param member {@code host:port} of this member, or this host's name
     * @param isResponsible whether this member posts
     * @param failedPage finds a page that has been failing since an instant, as {@link io.tocsin.store.Outbox#failedPage} does
     * @param clock the time
     */
    public record Site(
            String member,
            BooleanSupplier isResponsible,
            Function<Instant, CompletionStage<Optional<FailedPage>>> failedPage,
            Clock clock) {}

    /**
     * For one address.
     *
     * @param connector reaches it
     * @throws IllegalArgumentException if the address is invalid or not allowed
     */
    public WatchdogVerticle(WatchdogSettings settings, Site site, Connector connector, MeterRegistry registry) {
        this.settings = settings;
        this.site = site;
        this.connector = connector;
        this.registry = registry;
    }

    @Override
    public Future<?> start() {
        clock = TimerClock.of(vertx, site.clock());
        heartbeat = new Heartbeat(vertx, site.member(), clock, timeout(share(settings)));
        webhook = new WebhookClient(connector, Endpoint.secret("watchdog.url", settings.url()), clock::instant);
        clock.every(Duration.ZERO, settings.every(), this::round);
        log.info(LogFamily.SUCCESS, "🩺 watchdog sends a heartbeat every {}", Text.duration(settings.every()));
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        return webhook.close();
    }

    /** The time of a try, and of the pause after it. All tries fit in an interval of at least 24 s. */
    private static Duration share(WatchdogSettings settings) {
        return settings.every().dividedBy(2 * TRIES);
    }

    private static Duration timeout(Duration share) {
        return share.compareTo(MIN_TIMEOUT) < 0 ? MIN_TIMEOUT : share;
    }

    private void round() {
        if (!site.isResponsible().getAsBoolean()) {
            count("elsewhere");
            lastProblem = null;
            failedPage = Optional.empty();
        } else if (!busy) {
            busy = true;
            askOutbox()
                    .compose(failed -> failed.map(this::withhold).orElseGet(() -> attempt(TRIES - 1)))
                    .onComplete(done -> busy = false);
        }
    }

    /** While the outbox cannot be read, its last answer stands: pages are sent without the store, but its outage mends no receiver. */
    private Future<Optional<FailedPage>> askOutbox() {
        if (!settings.needsDelivery()) {
            return Future.succeededFuture(Optional.empty());
        }
        return Future.succeededFuture(clock.instant().minus(PAGES_FAIL_FOR))
                .compose(since -> Future.fromCompletionStage(site.failedPage().apply(since), context))
                .timeout(timeout(share(settings)).toMillis(), TimeUnit.MILLISECONDS)
                .map(answer -> failedPage = answer)
                .otherwise(unread -> {
                    log.warn(
                            LogFamily.FAILURE,
                            "⚠️ watchdog cannot tell whether pages arrive: {}",
                            Text.clean(String.valueOf(unread.getMessage())));
                    return failedPage;
                });
    }

    private Future<Void> withhold(FailedPage page) {
        return ended(
                "undelivered",
                "the critical alert " + page.alertId() + " has reached nobody, as its delivery to "
                        + String.join(", ", page.receivers()) + " fails");
    }

    /** Retries within the interval, as the external service may not forgive a single miss. */
    private Future<Void> attempt(int more) {
        return heartbeat
                .send()
                .compose(
                        this::post,
                        stuck -> ended("stuck", "the heartbeat was not evaluated: " + stuck.getMessage())
                                .map(DeliveryResult.Retry.of("stuck")))
                .compose(outcome -> outcome instanceof DeliveryResult.Retry && more > 0
                        ? clock.passed(share(settings)).compose(any -> attempt(more - 1))
                        : Future.succeededFuture());
    }

    private Future<DeliveryResult> post(Heartbeat.Beat beat) {
        return webhook.post(message(beat), Answer::result)
                .compose(outcome -> (outcome instanceof DeliveryResult.Delivered
                                ? ended("sent", null)
                                : ended("failed", "the external service did not accept it: " + outcome.text()))
                        .map(outcome));
    }

    private JsonObject message(Heartbeat.Beat beat) {
        return new JsonObject()
                .put("type", "watchdog")
                .put("cluster", Heartbeat.CLUSTER)
                .put("member", site.member())
                .put("beat", beat.number())
                .put("evaluated_in_ms", beat.took().toMillis())
                .put("every", Text.duration(settings.every()))
                .put("timestamp", clock.instant().toString());
    }

    private Future<Void> ended(String outcome, String problem) {
        count(outcome);
        if (problem != null && lastProblem == null) {
            log.error(LogFamily.FAILURE, "❌ watchdog sends no heartbeat: {}; retrying", Text.clean(problem));
        } else if (problem == null && lastProblem != null) {
            log.info(LogFamily.SUCCESS, "★ watchdog sends heartbeats again");
        }
        lastProblem = problem;
        return Future.succeededFuture();
    }

    private void count(String outcome) {
        registry.counter("tocsin_watchdog_total", "outcome", outcome).increment();
    }

    /** Sends a reading through the appliance; it is answered once the rules have evaluated it and it is stored. */
    private static final class Heartbeat {
        /** The monitored cluster of the reading. */
        static final String CLUSTER = "tocsin";

        /** Another member may send the heartbeat next; this one's silence must not raise an alert. */
        private static final Duration TTL = Duration.ofHours(24);

        private final Vertx vertx;
        private final String node;
        private final Clock clock;
        private final DeliveryOptions options;
        private long beats;

        Heartbeat(Vertx vertx, String node, Clock clock, Duration timeout) {
            this.vertx = vertx;
            this.node = node;
            this.clock = clock;
            this.options = new DeliveryOptions().setLocalOnly(true).setSendTimeout(timeout.toMillis());
        }

        /**
         * A heartbeat that was evaluated and stored.
         *
         * @param number heartbeats since the start
         * @param took how long it took
         */
        record Beat(long number, Duration took) {}

        /** Sends one heartbeat; fails if it is not evaluated in time. */
        Future<Beat> send() {
            long number = ++beats;
            long from = System.nanoTime();
            Metric reading = new Metric(Head.of(CLUSTER, node, clock.instant(), TTL), "heartbeat", number);
            return vertx.eventBus()
                    .request(Address.INTAKE, new TelemetryBatch(List.of(reading)), options)
                    .compose(answer -> answer.body() == null
                            ? Future.succeededFuture()
                            : Future.failedFuture("cluster " + CLUSTER + " was refused"))
                    .map(evaluated -> new Beat(number, Duration.ofNanos(System.nanoTime() - from)));
        }
    }
}

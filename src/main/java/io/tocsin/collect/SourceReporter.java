package io.tocsin.collect;

import io.micrometer.core.instrument.Counter;
import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the telemetry of one source of this process to the cluster router, together with the source's own health:
 * component {@code collector:<source>} of this host's node. One batch is sent at a time; samples taken meanwhile are
 * dropped and counted, as the next one is newer.
 *
 * <p>Counters: {@code tocsin_collected_total{source}} messages that were evaluated, {@code
 * tocsin_collect_dropped_total{source,reason}} messages that were not (outstanding, busy, timeout, unreachable,
 * refused), {@code tocsin_collect_failures_total{source,reason}} failures of the source.
 */
public final class SourceReporter {
    private static final Logger log = LoggerFactory.getLogger(SourceReporter.class);

    /** How long a batch may wait for its evaluation. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    static final DeliveryOptions LOCAL =
            new DeliveryOptions().setLocalOnly(true).setSendTimeout(TIMEOUT.toMillis());

    /** Under a lasting overload, timeouts come in waves, because the samples that are dropped meanwhile relieve the lane. */
    private static final Duration TIMEOUTS_RECUR = Duration.ofSeconds(30);

    private static final int LONGEST_ERROR = 500;

    private final Vertx vertx;
    private final String source;
    private final CollectorContext collector;
    private final Duration ttl;
    private final Counter collected;
    private final AtomicBoolean outstanding = new AtomicBoolean();
    private volatile String lastError;
    private volatile boolean dropping;
    private volatile List<? extends Telemetry> latest = List.of();

    /**
     * For one source.
     *
     * @param source the source's name, such as {@code host} or {@code probe:store-http}
     * @param ttl time to live of the source's own health; at least three times its interval
     */
    public SourceReporter(Vertx vertx, String source, CollectorContext collector, Duration ttl) {
        this.vertx = vertx;
        this.source = source;
        this.collector = collector;
        this.ttl = ttl;
        this.collected = collector.registry().counter("tocsin_collected_total", "source", source);
    }

    /** The source's name. */
    public String source() {
        return source;
    }

    /** Whether the source's last report was a failure. */
    boolean failing() {
        return lastError != null;
    }

    /** The latest sample; empty before the first. */
    public List<? extends Telemetry> latest() {
        return latest;
    }

    /** A reading of the series that has the source's own health. */
    public ComponentHealth ownHealth() {
        return health(HealthStatus.HEALTHY, Map.of());
    }

    /**
     * Sends the messages that end or prolong some series, also behind a sample that is still being evaluated. True once they are evaluated;
     * never fails.
     */
    public Future<Boolean> sendLast(List<Telemetry> messages) {
        if (messages.isEmpty()) {
            return Future.succeededFuture(true);
        }
        return vertx.eventBus()
                .request(Address.INTAKE, new TelemetryBatch(messages), LOCAL)
                .map(reply -> reply.body() == null)
                .recover(fault -> dropped(messages.size(), reason(fault)));
    }

    /** Sends a sample. True once it is evaluated, false if it was dropped; never fails. */
    public Future<Boolean> report(List<? extends Telemetry> found) {
        healthy();
        latest = found;
        List<Telemetry> batch = new ArrayList<>(found.size() + 1);
        batch.addAll(found);
        batch.add(health(HealthStatus.HEALTHY, Map.of()));
        return send(batch, batch.size());
    }

    /**
     * Reports that a source without an interval works again; it stays {@link #failing} until that is evaluated. Never
     * fails.
     */
    Future<Boolean> recovered() {
        return send(health(HealthStatus.HEALTHY, Map.of())).onSuccess(evaluated -> {
            if (evaluated) {
                healthy();
            }
        });
    }

    /** Repeats the health of a source without an interval. Never fails. */
    Future<Boolean> repeat() {
        String error = lastError;
        return error == null
                ? send(health(HealthStatus.HEALTHY, Map.of()))
                : send(health(HealthStatus.UNHEALTHY, Map.of("error", error)));
    }

    private void healthy() {
        if (lastError != null) {
            lastError = null;
            log.info(LogFamily.SUCCESS, "★ collector {} works again", Text.clean(source));
        }
    }

    /**
     * Counts a failure of the source, logs it if it is new, and reports the source as unhealthy.
     *
     * @param reason one word for the counter, such as {@code threw}
     * @param error the error, for people
     */
    public Future<Boolean> failed(String reason, String error) {
        collector
                .registry()
                .counter("tocsin_collect_failures_total", "source", source, "reason", reason)
                .increment();
        String text = Text.cut(error == null ? reason : error, LONGEST_ERROR);
        if (lastError == null) {
            log.error(
                    LogFamily.FAILURE,
                    "❌ collector {} fails: {}; retrying, other collectors are not affected",
                    Text.clean(source),
                    Text.clean(text));
        }
        lastError = text;
        return send(health(HealthStatus.UNHEALTHY, Map.of("error", text)));
    }

    private ComponentHealth health(HealthStatus status, Map<String, Object> details) {
        var now = collector.now();
        return new ComponentHealth(
                Head.of(collector.cluster(), collector.node(), now, ttl), "collector:" + source, status, details, now);
    }

    /** The source's own health does not count as collected. */
    private Future<Boolean> send(ComponentHealth health) {
        return send(List.of(health), 0);
    }

    private Future<Boolean> send(List<Telemetry> batch, int collected) {
        if (!outstanding.compareAndSet(false, true)) {
            return dropped(batch.size(), "outstanding");
        }
        return vertx.eventBus()
                .request(Address.INTAKE, new TelemetryBatch(batch), LOCAL)
                .transform(sent -> {
                    outstanding.set(false);
                    if (sent.failed()) {
                        return dropped(batch.size(), reason(sent.cause()));
                    }
                    return sent.result().body() == null ? evaluated(collected) : dropped(batch.size(), "refused");
                });
    }

    private Future<Boolean> evaluated(int messages) {
        collected.increment(messages);
        if (dropping) {
            dropping = false;
            log.info(LogFamily.SUCCESS, "★ readings of collector {} are evaluated again", Text.clean(source));
        }
        return Future.succeededFuture(true);
    }

    private Future<Boolean> dropped(int messages, String reason) {
        collector
                .registry()
                .counter("tocsin_collect_dropped_total", "source", source, "reason", reason)
                .increment(messages);
        if (reason.equals("timeout")) {
            collector.overloaded(TIMEOUTS_RECUR);
        }
        if (!dropping) {
            dropping = true;
            log.warn(
                    LogFamily.FAILURE,
                    "❌ readings of collector {} are {}: {}",
                    Text.clean(source),
                    // they may still be waiting for their lane
                    reason.equals("timeout") ? "late or dropped" : "dropped",
                    explained(reason));
        }
        return Future.succeededFuture(false);
    }

    /** A reason of the counter of dropped readings, for the log. */
    private static String explained(String reason) {
        return switch (reason) {
            case "outstanding" -> "the previous ones are still being evaluated";
            case "timeout" -> "their evaluation did not finish in time";
            case "unreachable" -> "nothing evaluates them, as this member starts or stops";
            case "busy" -> "too many readings wait for their evaluation";
            default -> "they were refused; ./tocsin status shows whether their cluster is monitored";
        };
    }

    /** Why a batch was not evaluated, in one word. */
    static String reason(Throwable cause) {
        if (cause instanceof ReplyException reply) {
            if (reply.failureType() == ReplyFailure.TIMEOUT) {
                return "timeout";
            }
            if (reply.failureType() == ReplyFailure.NO_HANDLERS) {
                return "unreachable";
            }
            return reply.failureCode() == Failure.BUSY ? "busy" : "refused";
        }
        return "refused";
    }
}

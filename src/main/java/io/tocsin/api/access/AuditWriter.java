package io.tocsin.api.access;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Text;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.kept.AuditLog;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes audit entries: to the log immediately, and to the store, with retries while it is unavailable. For one event
 * loop.
 */
public final class AuditWriter {
    private static final Logger log = LoggerFactory.getLogger("io.tocsin.audit");
    private static final int MAX_WAITING = 10_000;

    /** Entries of one transaction; one answer can acknowledge thousands of alerts. */
    private static final int BATCH = 500;

    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final long STOP_TIMEOUT_MS = 1000;
    private static final int MAX_LENGTH = 300;

    private final Vertx vertx;
    private final AuditLog store;
    private final TimerClock clock;
    private final MeterRegistry registry;
    private final String member;
    private final Random random = new Random();
    private final Deque<AuditLog.Entry> waiting = new ArrayDeque<>();
    /** Limits refusals that a program repeats. */
    private final RateLimiter refusals = new RateLimiter(1, 1 / 60.0);

    private Context context;
    private boolean writing;

    /** Whether the store refused an entry and is asked again later, once for all that wait. */
    private boolean retryPending;

    private Promise<Void> flushed;

    /**
     * For one member.
     *
     * @param member its name
     */
    public AuditWriter(Vertx vertx, AuditLog store, TimerClock clock, MeterRegistry registry, String member) {
        this.vertx = vertx;
        this.store = store;
        this.clock = clock;
        this.registry = registry;
        this.member = member;
    }

    /** Starts on the event loop of the caller. */
    public void start() {
        context = vertx.getOrCreateContext();
        Gauge.builder("tocsin_audit_waiting", waiting, Deque::size)
                .description("Audit log entries that wait for the store")
                .register(registry);
    }

    /** Writes a refusal, the same one at most once a minute. */
    public void writeRefusal(AuditEvent event) {
        if (refusals.acquire(
                        event.actor() + "|" + event.client() + "|" + event.action() + "|" + event.target(),
                        clock.instant())
                .isZero()) {
            write(event);
        }
    }

    /** Writes an entry. */
    public void write(AuditEvent event) {
        Instant now = clock.instant();
        AuditLog.Entry entry = new AuditLog.Entry(
                id(now),
                now,
                clean(event.actor()),
                event.verified(),
                event.action(),
                clean(event.target()),
                event.outcome().wire(),
                clean(event.detail()),
                clean(event.client()),
                event.request(),
                member);
        log.info(LogFamily.ACTION, "{}", line(entry));
        registry.counter("tocsin_audit_entries_total", "action", event.action(), "outcome", entry.outcome())
                .increment();
        if (waiting.size() >= MAX_WAITING) {
            registry.counter("tocsin_audit_lost_total", "reason", "too many wait for the store")
                    .increment();
            return;
        }
        waiting.add(entry);
        if (!retryPending) {
            flush();
        }
    }

    private void flush() {
        if (writing || waiting.isEmpty()) {
            if (waiting.isEmpty() && flushed != null) {
                flushed.tryComplete();
            }
            return;
        }
        writing = true;
        List<AuditLog.Entry> batch = waiting.stream().limit(BATCH).toList();
        store.appendAll(batch)
                .whenComplete((done, fault) -> context.runOnContext(any -> {
                    writing = false;
                    if (fault == null) {
                        batch.forEach(stored -> waiting.poll());
                        flush();
                    } else {
                        registry.counter("tocsin_audit_retries_total").increment();
                        retryPending = true;
                        clock.after(RETRY, () -> {
                            retryPending = false;
                            flush();
                        });
                    }
                }));
    }

    /** Waits at most a second for the store; the log has the remaining entries. */
    public Future<Void> stop() {
        flushed = Promise.promise();
        flush();
        return flushed.future().timeout(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS).otherwise(any -> {
            registry.counter("tocsin_audit_lost_total", "reason", "stopped before the store was back")
                    .increment(waiting.size());
            return null;
        });
    }

    /** Sorted by time and unique, so that a page can end between entries of the same instant. */
    private String id(Instant now) {
        return HexFormat.of().toHexDigits(now.toEpochMilli()).substring(4)
                + HexFormat.of().toHexDigits(random.nextLong());
    }

    private static String clean(String text) {
        return Text.clean(Text.cut(text, MAX_LENGTH));
    }

    private static String line(AuditLog.Entry entry) {
        StringBuilder line = new StringBuilder("🔏 audit: ");
        if (entry.client() == null && entry.action().equals("reload")) {
            // the actor is no person, but what caused it: start, file, signal
            return line.append("loading of " + entry.target() + " (" + entry.actor() + "): " + entry.detail())
                    .toString();
        }
        line.append(entry.actor() == null ? "unknown" : entry.actor())
                .append(entry.verified() || entry.actor() == null || entry.client() == null ? "" : " (unverified)")
                .append("  ")
                .append(entry.action());
        if (entry.target() != null) {
            line.append(' ').append(entry.target());
        }
        line.append(": ").append(entry.outcome());
        if (entry.detail() != null) {
            line.append(", ").append(entry.detail());
        }
        if (entry.client() != null) {
            line.append("  from ").append(entry.client());
        }
        return entry.request() == null
                ? line.toString()
                : line.append(", request ").append(entry.request()).toString();
    }
}

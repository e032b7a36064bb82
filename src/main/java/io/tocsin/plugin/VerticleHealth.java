package io.tocsin.plugin;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows and logs what is wrong with one deployment of a verticle. A fault that repeats keeps its first words and counts until it
 * has stayed away for five minutes, so a verticle that throws at every alert is one problem. Thread-safe, and never blocks.
 */
final class VerticleHealth {
    /** How long a start may take, and how long a verticle may block its event loop. */
    static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final Duration OVER_AFTER = Duration.ofMinutes(5);
    private static final Duration LOG_EVERY = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(VerticleHealth.class);

    private final String name;
    private final VerticleFaults faults;
    private final LongSupplier nanos;
    private final Counter droppedMessages;
    private final Fault blocking = new Fault(null);
    private final Fault throwing = new Fault("exception");
    private final Fault dropping = new Fault("lost message");

    private boolean started;

    /** Since when the start is waited for; null while Tocsin itself starts. */
    private Long awaitedSince;

    /** Why it does not run; null while it starts or runs. */
    private String failure;

    private String misuse;

    /** Whether the latest message made its handler throw. Only a later one can show that the fault is over. */
    private boolean handlerFails;

    /** @param nanos a monotonic clock */
    VerticleHealth(String name, VerticleFaults faults, LongSupplier nanos, MeterRegistry registry) {
        this.name = name;
        this.faults = faults;
        this.nanos = nanos;
        this.droppedMessages = registry.counter("tocsin_publish_dropped_total", "reason", "too many for a verticle");
    }

    /** From now on, the start counts as late after {@link #PATIENCE}. */
    synchronized void awaitStart() {
        awaitedSince = nanos.getAsLong();
    }

    synchronized void started() {
        started = true;
    }

    void failedToStart(Throwable fault) {
        ended("has failed to start: " + faults.text(fault), faults.redacted(fault));
    }

    /** @param trace for the log; may be null */
    synchronized void ended(String why, Throwable trace) {
        if (failure == null) {
            failure = why;
            LOG.error(LogFamily.FAILURE, "❌ verticle " + name + " " + why, trace);
        }
    }

    /** Notes a mistake that lasts as long as the deployment. */
    synchronized void misuses(String what) {
        if (misuse == null) {
            misuse = what;
            LOG.error(LogFamily.FAILURE, "❌ verticle {} {}", name, what);
        }
    }

    void threw(Throwable fault) {
        throwing.occurs("has thrown " + faults.text(fault), faults.redacted(fault), 1);
    }

    /** @param fault what the handler of a message has thrown; null if it has succeeded */
    void handled(Throwable fault) {
        synchronized (this) {
            handlerFails = fault != null;
        }
        if (fault != null) {
            threw(fault);
        }
    }

    /** A text of the verticle without its secrets; null for null. */
    String redacted(String text) {
        return faults.redacted(text);
    }

    void blocks(Thread thread, Duration limit) {
        String place = faults.place(thread.getStackTrace());
        blocking.occurs("has blocked its thread for more than " + Text.duration(limit) + place, null, 1);
    }

    /** @param why completes "has lost messages, because" */
    void dropped(int messages, String why) {
        droppedMessages.increment(messages);
        dropping.occurs("has lost messages, because " + why, null, messages);
    }

    /** Whether it does not run, and never will. */
    synchronized boolean hasEnded() {
        return failure != null;
    }

    /** Whether it is too early to say anything, so that the alert about a former deployment should stay as it is. */
    synchronized boolean isUndecided() {
        return !started && failure == null && (awaitedSince == null || !hasPassed(PATIENCE, awaitedSince));
    }

    /** All that is wrong at present; empty if it runs well. */
    synchronized List<String> problems() {
        List<String> all = new ArrayList<>();
        if (misuse != null) {
            all.add(misuse);
        }
        if (failure != null) {
            all.add(failure);
            return all;
        }
        if (!started) {
            all.add("has not finished starting within " + Text.duration(PATIENCE));
        }
        for (Fault fault : List.of(blocking, dropping, throwing)) {
            fault.review(fault == throwing && handlerFails);
            if (fault.text != null) {
                all.add(fault.text);
            }
        }
        return all;
    }

    /** Logs the numbers that the log does not have yet. */
    synchronized void logRest() {
        throwing.logCount();
        dropping.logCount();
    }

    private boolean hasPassed(Duration time, long since) {
        return nanos.getAsLong() - since >= time.toNanos();
    }

    /** A kind of fault. The log gets the first one, and then their number once a minute. */
    private final class Fault {
        /** What is counted; null if a number would mean nothing. */
        private final String unit;

        /** Null while there is none. */
        private String text;

        private long latest;
        private long logged;
        private long unlogged;

        Fault(String unit) {
            this.unit = unit;
        }

        void occurs(String what, Throwable trace, int times) {
            synchronized (VerticleHealth.this) {
                latest = nanos.getAsLong();
                unlogged += times;
                if (text == null) {
                    text = what;
                    logged = latest;
                    unlogged--;
                    LOG.error(LogFamily.FAILURE, "❌ verticle " + name + " " + what, trace);
                }
            }
        }

        void review(boolean lasts) {
            if (hasPassed(LOG_EVERY, logged)) {
                logCount();
            }
            if (!lasts && hasPassed(OVER_AFTER, latest)) {
                text = null;
            }
        }

        void logCount() {
            if (unit != null && unlogged > 0) {
                LOG.warn(LogFamily.FAILURE, "❌ verticle {}: {}", name, Text.counted(unlogged, "more " + unit));
                logged = nanos.getAsLong();
            }
            unlogged = 0;
        }
    }
}

package io.tocsin.collect.scrape;

import io.tocsin.platform.clock.TimerClock;
import java.time.Duration;
import java.util.function.Consumer;

/** Says when the problems of a job's discovery have lasted long enough for an alert, and when they are over. */
final class DiscoveryAlert {
    /** While the last targets are scraped, a source may be away for as long as its restart takes. */
    private static final Duration HOLD = Duration.ofMinutes(5);

    /** Without targets, and after a start, which ends a stored alert that is not repeated within a minute. */
    private static final Duration SHORT_HOLD = Duration.ofSeconds(15);

    private final TimerClock clock;
    private final Consumer<String> report;
    private boolean wasFine;
    private boolean raised;

    /** When there was no problem last, or the start; by {@link TimerClock#nanos}. */
    private long fineAt;

    /** @param report takes the message of the alert, or null if there is none; also several times */
    DiscoveryAlert(TimerClock clock, Consumer<String> report) {
        this.clock = clock;
        this.report = report;
        this.fineAt = clock.nanos();
    }

    /** Takes the present result of the discovery. */
    void update(TargetDiscovery.Found found) {
        if (found.problems().isEmpty()) {
            if (found.complete()) {
                wasFine = true;
                raised = false;
                fineAt = clock.nanos();
                report.accept(null);
            }
            return;
        }
        boolean none = found.targets().isEmpty();
        raised |= clock.nanos() - fineAt >= (none || !wasFine ? SHORT_HOLD : HOLD).toNanos();
        if (raised) {
            report.accept(
                    (none ? "nothing is scraped: " : "targets may be missing: ") + String.join("; ", found.problems()));
        }
    }
}

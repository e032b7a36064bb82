package io.tocsin.collect.scrape;

import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.RuleCoverage;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps which alerts are watched on one target. That is worked out on a worker thread, and only when the rules or the series of the
 * target have changed, so a scrape neither waits for it nor keeps its readings. Confined to the context of the scraper.
 */
final class TargetCoverage {
    private static final Logger LOG = LoggerFactory.getLogger(TargetCoverage.class);

    private final RuleCoverage watched;
    private final WorkerExecutor workers;
    private RuleCoverage.Result result;

    /** The sum of the hash codes of the keys that it was worked out for, which is the same in any order. */
    private long series;

    private boolean running;

    /** @param watched null if no rules are known */
    TargetCoverage(RuleCoverage watched, WorkerExecutor workers) {
        this.watched = watched;
        this.workers = workers;
    }

    /** Takes what a successful scrape has given. The list must not change afterwards. */
    void scraped(List<Telemetry> telemetry) {
        if (watched == null || running) {
            return;
        }
        long keys = 0;
        for (Telemetry one : telemetry) {
            keys += one instanceof Reading reading ? reading.key().hashCode() : 0;
        }
        if (isKnown() && keys == series) {
            return;
        }
        running = true;
        series = keys;
        workers.executeBlocking(() -> watched.on(readings(telemetry)), false)
                .onFailure(cause -> LOG.debug("cannot tell which rules read a target", cause))
                .onComplete(done -> {
                    running = false;
                    result = done.result();
                });
    }

    private static List<Reading> readings(List<Telemetry> telemetry) {
        return telemetry.stream()
                .filter(Reading.class::isInstance)
                .map(Reading.class::cast)
                .toList();
    }

    private boolean isKnown() {
        return result != null && watched.isCurrent(result);
    }

    /** Null until a scrape has succeeded under the rules in force. */
    RuleCoverage.Result known() {
        return isKnown() ? result : null;
    }
}

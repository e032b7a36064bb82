package io.tocsin.monitor.paging;

import io.tocsin.evaluate.routes.EscalationStep;
import io.tocsin.monitor.paging.AlertFacts.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Rule 1: what an alert owes to a name follows from its own history and its present rows. This class sees no other alert.
 *
 * <p>Take a row with {@code boss after 10m}, and an alert that fires at 3:00. The boss is due at 3:10. If the alert is acknowledged from 3:04
 * to 3:30, the row waits for that step anew, and the boss is due at 3:40.
 *
 * @param fired from when delays count
 * @param start from when steps count, which is later after a silence
 * @param pauses the acknowledgements that have ended since, the oldest first
 */
record OwnClock(Instant fired, Instant start, List<Pause> pauses) {
    /** The due time of a first notification. It is earlier than any step, so that every page at that severity pays for it. */
    static final Instant FIRST = Instant.MIN;

    record Pause(Instant from, Instant until) {}

    static OwnClock from(Instant start) {
        return new OwnClock(start, start, List.of());
    }

    /** The steps begin anew. A delay that is over stays so. */
    OwnClock restarted(Instant now) {
        return new OwnClock(fired, now, List.of());
    }

    OwnClock paused(Instant from, Instant until) {
        return new OwnClock(
                fired,
                start,
                Stream.concat(pauses.stream(), Stream.of(new Pause(from, until)))
                        .toList());
    }

    /** The latest time at which each name was due. A name whose turn has not come is absent. */
    Map<String, Instant> dues(List<Row> rows, Now now) {
        Map<String, Instant> dues = new HashMap<>();
        for (Row row : rows) {
            if (row.opened() == null || !now.hasReached(fired.plus(row.delay()))) {
                continue;
            }
            row.names().forEach(name -> dues.putIfAbsent(name, FIRST));
            Instant origin = origin(row);
            long elapsed = Duration.between(origin, now.instant).toMillis();
            for (EscalationStep step : row.steps()) {
                if (now.hasReached(origin.plus(step.after()))) {
                    Instant last = origin.plusMillis(step.lastDueBy(elapsed));
                    step.to().forEach(name -> dues.merge(name, last, Now::later));
                    now.expect(last.plus(step.every()));
                }
            }
        }
        return dues;
    }

    /** From when the steps of a row count. A pause puts the row back to the last step that it had taken. */
    private Instant origin(Row row) {
        Instant origin = Now.later(Now.later(start, fired.plus(row.delay())), row.opened());
        for (Pause pause : pauses) {
            if (pause.until.isAfter(origin)) {
                long elapsed = Duration.between(origin, pause.from).toMillis();
                origin = pause.until.minusMillis(row.steps().stream()
                        .filter(step -> step.after().toMillis() <= elapsed)
                        .mapToLong(step -> step.lastDueBy(elapsed))
                        .max()
                        .orElse(0));
            }
        }
        return origin;
    }
}

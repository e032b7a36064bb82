package io.tocsin.scenario;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Remembers when each alert of a case was firing, and with which severity, to check {@code fires} and {@code does_not_fire}. */
final class FiringPeriods {
    /** A time in which an alert had fired, was not resolved, and had one severity. */
    private static final class Period {
        private final Alert alert;
        private final Duration from;

        /** Null while it lasts. */
        private Duration until;

        private Period(Alert alert, Duration from) {
            this.alert = alert;
            this.from = from;
        }
    }

    private final Instant begin;
    private final List<Period> periods = new ArrayList<>();
    private final Map<String, Period> lasting = new HashMap<>();
    private Duration lastExpectation = Duration.ZERO;

    FiringPeriods(Instant begin) {
        this.begin = begin;
    }

    /** Adds an alert as it is after a change. */
    void add(Alert alert, Instant at) {
        boolean firing = alert.open() && alert.state() != AlertState.PENDING;
        Period last = lasting.get(alert.id());
        if (last != null && firing && last.alert.severity() == alert.severity()) {
            return;
        }
        if (last != null) {
            lasting.remove(alert.id()).until = Duration.between(begin, at);
        }
        if (firing) {
            Period next = new Period(alert, Duration.between(begin, at));
            periods.add(next);
            lasting.put(alert.id(), next);
        }
    }

    /** Notes the time of an expectation, from which the next one counts. */
    void expected(Duration at) {
        lastExpectation = at;
    }

    List<ExpectationMismatch> compare(Scenario.Firing expected, Scenario.TimedAction action, FailureExplanation why) {
        Duration from = expected.from() == null ? lastExpectation : expected.from();
        List<ExpectationMismatch> mismatches = new ArrayList<>();
        for (Map<String, Object> item : expected.fires()) {
            if (first(item, from).isEmpty()) {
                mismatches.add(new ExpectationMismatch(
                        action.at(), action.line(), "fires", item, null, why.missing("alerts", item, null)));
            }
        }
        for (Map<String, Object> item : expected.doesNotFire()) {
            first(item, from)
                    .ifPresent(period -> mismatches.add(new ExpectationMismatch(
                            action.at(),
                            action.line(),
                            "does_not_fire",
                            null,
                            ObservedChanges.json(period.alert),
                            List.of("it fires at " + Text.duration(period.from) + ": "
                                    + Text.clean(period.alert.message())))));
        }
        return mismatches;
    }

    private Optional<Period> first(Map<String, Object> item, Duration from) {
        Map<String, Object> fields = new HashMap<>(item);
        Object severity = fields.remove("severity");
        return periods.stream()
                .filter(period -> period.until == null || period.until.compareTo(from) > 0)
                .filter(period -> severity == null || isAtLeast(period.alert.severity(), severity))
                .filter(period -> ListComparison.matches(fields, ObservedChanges.json(period.alert)))
                .findFirst();
    }

    private static boolean isAtLeast(Severity severity, Object word) {
        return List.of(Severity.values()).subList(0, severity.ordinal() + 1).stream()
                .anyMatch(lower -> lower.wire().equals(word));
    }
}

package io.tocsin.cli.rules.replay;

import io.tocsin.model.Severity;
import io.tocsin.replay.ReplayOutcome;
import io.tocsin.replay.ReplayedAlert;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The numbers of a replay under one rule set.
 *
 * @param alerts alerts that fired
 * @param severities how many of them by highest severity
 * @param escalations how often alerts escalated
 * @param notifications how many were planned
 * @param receivers how many were planned, by receiver
 * @param deliveredTo how many were delivered, by receiver
 * @param suppressed how many were not sent, or not for themselves, by what held them back, such as {@code consequence}
 * @param firing the time that alerts fired, all together
 * @param open alerts that were open at the end
 * @param lapsed pending alerts that ended before they fired
 */
record ReplayStatistics(
        long alerts,
        Map<Severity, Long> severities,
        long escalations,
        long notifications,
        Map<String, Long> receivers,
        Map<String, Long> deliveredTo,
        Map<String, Long> suppressed,
        Duration firing,
        long open,
        long lapsed) {

    static ReplayStatistics of(ReplayOutcome outcome) {
        Map<Severity, Long> severities = new EnumMap<>(Severity.class);
        Map<String, Long> receivers = new TreeMap<>();
        Map<String, Long> deliveredTo = new TreeMap<>();
        List<ReplayedAlert> alerts = outcome.alerts();
        long escalations = 0;
        long notifications = 0;
        long open = 0;
        Duration firing = Duration.ZERO;
        for (ReplayedAlert alert : alerts) {
            severities.merge(alert.worst(), 1L, Long::sum);
            alert.notifications().forEach(one -> receivers.merge(one.receiver(), 1L, Long::sum));
            alert.delivered()
                    .forEach(one -> deliveredTo.merge(one.notification().receiver(), 1L, Long::sum));
            notifications += alert.notifications().size();
            escalations += alert.escalations();
            open += alert.resolved() ? 0 : 1;
            firing = firing.plus(alert.firing(outcome.begin(), outcome.end()));
        }
        return new ReplayStatistics(
                alerts.size(),
                severities,
                escalations,
                notifications,
                receivers,
                deliveredTo,
                outcome.suppressed(),
                firing,
                open,
                outcome.lapsed());
    }

    long of(Severity severity) {
        return severities.getOrDefault(severity, 0L);
    }

    long to(String receiver) {
        return deliveredTo.getOrDefault(receiver, 0L);
    }

    long delivered() {
        return deliveredTo.values().stream().mapToLong(Long::longValue).sum();
    }

    /** How many notifications were suppressed by all means together. */
    long suppressedInAll() {
        return suppressed.values().stream().mapToLong(Long::longValue).sum();
    }

    long suppressedBy(String means) {
        return suppressed.getOrDefault(means, 0L);
    }

    /** The time that alerts fired, rounded to minutes. */
    long alertMinutes() {
        return Math.round(firing.toSeconds() / 60.0);
    }
}

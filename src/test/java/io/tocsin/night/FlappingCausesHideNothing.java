package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;

import io.tocsin.night.Manual.Route;
import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Message;
import io.tocsin.tracking.ChangeKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cause holds its consequences back while its readings are bad, and no longer. While they are normal, its consequences are treated as
 * if it had just recovered: one that a new reading confirms gets a message of its own, and one that only lags behind gets none. A
 * pending cause holds a critical alert back for 30 seconds, and a warning for five minutes.
 */
final class FlappingCausesHideNothing implements Invariant {
    /** After the end of a cause, the repetitions of Prometheus confirm nothing for this long. */
    private static final int PROMETHEUS_LAG = MINUTE;

    @Override
    public Optional<Violation> check(Manual manual) {
        return manual.transcript.alerts.values().stream()
                .flatMap(alert -> hidden(manual, alert).or(() -> tooEarly(manual, alert)).stream())
                .findFirst();
    }

    /** Whether a possible cause may hold an alert back at a time, as it is bad or the wait for a new reading is not over. */
    static boolean mayExplain(Manual manual, History cause, History alert, int at) {
        if (at < cause.firedAt) {
            return false;
        }
        int resolveDelay = manual.isOfPrometheus(cause) ? 0 : cause.type().startsWith("node") ? 30 : MINUTE;
        int recovered = Math.max(at - cause.endedAt, manual.readings.normalFor(cause, at) - resolveDelay);
        int wait = lag(manual, alert) + nextReading(manual, alert, at);
        return recovered <= wait
                || manual.night.all(Event.Restart.class).stream()
                        .map(restart -> at - restart.span().from())
                        .anyMatch(ago -> 0 <= ago && ago <= wait && recovered - ago <= wait);
    }

    /** Whether an alert of Prometheus may still wait for a repetition that says something about the time after its cause. */
    static boolean mayLagBehind(Manual manual, History alert, int at) {
        return lag(manual, alert) > 0
                && manual.transcript.alerts.values().stream()
                        .filter(cause -> alert.firedAt <= cause.endedAt
                                && (cause.endedAt <= at
                                        || cause.flaps(at) && manual.readings.normalFor(cause, at) >= 0))
                        .anyMatch(cause -> manual.mayCause(cause, alert) && mayExplain(manual, cause, alert, at));
    }

    private static int lag(Manual manual, History alert) {
        return manual.isOfPrometheus(alert) && manual.night.repeatsAlerts() ? PROMETHEUS_LAG : 0;
    }

    /** Without a new reading, a consequence is notified as unconfirmed. */
    private static int nextReading(Manual manual, History alert, int at) {
        return manual.night.all(Event.SteadyScrapes.class).stream()
                .mapToInt(Event.SteadyScrapes::every)
                .findFirst()
                .orElse((alert.isCritical(at) ? 5 : 15) * MINUTE);
    }

    private static Optional<Violation> hidden(Manual manual, History alert) {
        if (alert.node() == null && !manual.isOfPrometheus(alert)
                || alert.revisions.stream().allMatch(one -> one.alert().suppression() == null)) {
            return Optional.empty();
        }
        List<History> causes = manual.transcript.alerts.values().stream()
                .filter(cause -> manual.mayCause(cause, alert))
                .toList();
        Map<String, Span> waiting = Map.of();
        for (int at : manual.closeMoments(alert.firedAt, alert.endedAt)) {
            for (Map.Entry<String, Span> name : waiting.entrySet()) {
                if (at > name.getValue().until()) {
                    String text = "nothing explains " + alert + ", and " + name.getKey() + " is not told";
                    return Optional.of(
                            Violation.missing("a separate fault is hidden", text, name.getKey(), name.getValue()));
                }
            }
            Map<String, Span> still = new HashMap<>();
            if (isSeparate(manual, alert, causes, at)) {
                for (Route route : manual.standing(alert, at).routes()) {
                    int pending = alert.firedAt + (alert.isCritical(at) ? 30 : 5 * MINUTE);
                    Span allowed =
                            new Span(at, Math.max(at, pending) + route.delay() + groupWait(manual, alert, route) + 5);
                    for (String name : route.receivers()) {
                        if (!wasTold(manual, name, alert, at)
                                && (alert.isCritical(at) || !manual.deliveries.mayHoldBack(alert, name, at))) {
                            still.put(name, waiting.getOrDefault(name, allowed));
                        }
                    }
                }
            }
            waiting = still;
        }
        return Optional.empty();
    }

    private static boolean isSeparate(Manual manual, History alert, List<History> causes, int at) {
        return manual.readings.isBad(alert, at)
                && (alert.node() == null || manual.night.reports(alert.node(), at) || alert.isCritical(at))
                && !alert.at(at).acknowledged()
                && !manual.standing(alert, at).possiblySilenced()
                && causes.stream().noneMatch(cause -> mayExplain(manual, cause, alert, at))
                && !isDeadServerAfterARepair(manual, alert, at);
    }

    /** A dead server has a minute to come back after its leader has, which may be repaired before all receivers have heard of it. */
    private static boolean isDeadServerAfterARepair(Manual manual, History alert, int at) {
        return alert.type().equals("node_failure")
                && manual.transcript.alerts.values().stream()
                        .filter(leader -> leader.endedAt - MINUTE <= at && at < leader.endedAt + MINUTE)
                        .anyMatch(leader -> manual.mayShareAFault(leader, alert)
                                && manual.transcript.speaker(alert, Math.min(at, leader.endedAt - 1)) == leader);
    }

    /** The first alert of a type does not wait for a group. */
    private static int groupWait(Manual manual, History alert, Route route) {
        boolean several = manual.transcript.alerts.values().stream()
                .anyMatch(other -> other != alert && other.type().equals(alert.type()));
        return several ? route.groupWait() : 0;
    }

    private static boolean wasTold(Manual manual, String name, History alert, int at) {
        return manual.deliveries.attempts().stream()
                .anyMatch(call -> call.at() <= at
                        && manual.wentTo(call, name)
                        && (call.alert() == alert
                                        && (call.calls() || call.sent().isQuiet())
                                || manual.mayShareAFault(call.alert(), alert)
                                        && !manual.mayCause(call.alert(), alert)
                                        && (manual.shown.names(call, alert)
                                                || isIncidentOfItsLeader(manual, call, alert, at))));
    }

    /** By the first promise, an open incident stands for its whole alert group. */
    private static boolean isIncidentOfItsLeader(Manual manual, Message call, History alert, int at) {
        return Installation.isPager(call.receiver())
                && call.calls()
                && manual.transcript.speaker(alert, at) == call.alert()
                && call.alert().isOpen(at)
                && !call.alert().at(at).acknowledged();
    }

    /** The first message about a consequence must not come while its cause is bad, nor for one of Prometheus in the next minute. */
    private static Optional<Violation> tooEarly(Manual manual, History alert) {
        return manual.transcript.messages.stream()
                .filter(call ->
                        call.alert() == alert && (call.calls() || call.sent().isQuiet()))
                .findFirst()
                // with a row that says nobody, the first message is a step of an alert that was let through minutes ago
                .filter(call -> call.change() != ChangeKind.ESCALATED || NobodyElseIsNotified.isRelease(call))
                .filter(call -> !wasLetThroughQuietly(manual, alert, call.decidedAt() - 1))
                .filter(call -> manual.transcript.alerts.values().stream()
                        .anyMatch(cause -> isSureCause(cause, alert) && explains(manual, cause, call)))
                .map(call -> Violation.unwanted("a consequence is notified too early", call));
    }

    /** Whether an alert stands by itself without a message, as it is acknowledged or routed to nobody. */
    private static boolean wasLetThroughQuietly(Manual manual, History alert, int at) {
        return alert.isOpen(at)
                && alert.at(at).suppression() == null
                && (alert.at(at).acknowledged()
                        || manual.standing(alert, at).routes().stream()
                                .allMatch(route -> route.receivers().isEmpty()));
    }

    private static boolean isSureCause(History cause, History alert) {
        return SiteRules.link(cause.type(), alert.type()) != null
                || cause.type().equals("node_failure")
                        && cause.node().equals(alert.node())
                        && !alert.type().equals("node_failure");
    }

    private static boolean explains(Manual manual, History cause, Message call) {
        History alert = call.alert();
        int decided = call.decidedAt();
        int from = decided - Math.max(0, lag(manual, alert) - 2);
        // a silence on the cause alone releases the alerts of other teams, and a silenced alert is no consequence
        if (manual.moments(alert.firedAt, decided).stream()
                        .anyMatch(at -> manual.standing(cause, at).possiblySilenced()
                                || manual.standing(alert, at).possiblySilenced())
                || alert.isCritical(decided) && !cause.isCritical(from)) {
            return false;
        }
        // a flapping alert that fires again after its cause is like a new one
        return manual
                .moments(Math.max(from, Math.max(alert.firedAt, manual.readings.since(alert, decided))), decided)
                .stream()
                .anyMatch(at -> manual.readings.isBad(cause, at - 1) && manual.readings.isBad(cause, at));
    }
}

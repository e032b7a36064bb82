package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Escalation;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.registry.Step;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Invariants of every history under any rules. */
final class MonitorInvariants {
    private static final EnumSet<ChangeKind> ANNOUNCE_FIRING = EnumSet.of(
            ChangeKind.FIRED, ChangeKind.RAISED, ChangeKind.ESCALATED, ChangeKind.ROUTED, ChangeKind.ACK_EXPIRED);

    private MonitorInvariants() {}

    /** Checks the invariants between two acts. */
    static void checkState(MonitorFixture fixture) {
        firingAlertsHaveTheirNextEscalationPlanned(fixture);
        storedAlertsAreTheOpenOnes(fixture);
    }

    private static void firingAlertsHaveTheirNextEscalationPlanned(MonitorFixture fixture) {
        for (Alert alert : fixture.alerts()) {
            Optional<Instant> due = fixture.monitor().session().concluded().escalations(alert.id()).stream()
                    .filter(order -> order.level() == alert.level() + 1)
                    .map(Escalation::after)
                    .min(java.util.Comparator.naturalOrder())
                    .map(alert.levelSince()::plus)
                    // what is due while the problem is gone waits for it
                    .filter(at -> at.isAfter(fixture.monitor().now())
                            || !fixture.monitor()
                                    .registry()
                                    .life(alert.id())
                                    .tracking()
                                    .isNormal());
            if (alert.state() == AlertState.FIRING && alert.suppression() == null) {
                assertThat(alert.nextEscalationAt())
                        .as("next level of %s", alert)
                        .isEqualTo(due.orElse(null));
                due.ifPresent(at -> assertThat(at).isAfter(fixture.monitor().now()));
            } else {
                assertThat(alert.nextEscalationAt())
                        .as("next level of %s", alert)
                        .isNull();
            }
        }
    }

    private static void storedAlertsAreTheOpenOnes(MonitorFixture fixture) {
        List<Alert> stored = fixture.storedAlerts();
        // figures change with each reading and are stored with the next change of the alert
        Map<String, Alert> open = new HashMap<>();
        fixture.alerts().forEach(alert -> open.put(alert.id(), alert));
        assertThat(stored).hasSameSizeAs(open.values()).allSatisfy(alert -> {
            Alert present = open.get(alert.id());
            assertThat(present.severity()).isEqualTo(alert.severity());
            assertThat(present.saying(alert.symptom())).isEqualTo(alert);
        });
        assertThat(stored.stream().map(Alert::key)).doesNotHaveDuplicates();
    }

    /** Checks the invariants of a whole history. */
    static void checkHistory(MonitorFixture fixture) {
        keysHaveAtMostOneOpenAlert(fixture);
        revisionsRiseAndIdsAreUnique(fixture);
        notificationsBelongToTransitions(fixture);
        resolutionNotifiesEveryReceiverOfTheAlert(fixture);
        missingReadingsResolveNothing(fixture);
    }

    private static void keysHaveAtMostOneOpenAlert(MonitorFixture fixture) {
        Map<AlertKey, String> open = new HashMap<>();
        for (Step.Changed change : fixture.changes) {
            Alert alert = change.alert();
            ChangeKind kind = change.transition().kind();
            if (kind == ChangeKind.RESOLVED || kind == ChangeKind.LAPSED) {
                assertThat(open.remove(alert.key())).as("open before %s", kind).isEqualTo(alert.id());
            } else {
                assertThat(open.putIfAbsent(alert.key(), alert.id())).isIn(null, alert.id());
            }
        }
    }

    private static void revisionsRiseAndIdsAreUnique(MonitorFixture fixture) {
        Map<String, Long> revisions = new HashMap<>();
        Map<AlertKey, Long> numbers = new HashMap<>();
        Set<String> fired = new HashSet<>();
        for (Step.Changed change : fixture.changes) {
            Transition transition = change.transition();
            Alert alert = change.alert();
            assertThat(transition.alertId()).isEqualTo(alert.id());
            Long before = revisions.put(alert.id(), transition.revision());
            assertThat(transition.revision()).as("revision of %s", change).isGreaterThan(before == null ? 0 : before);
            if (transition.kind() == ChangeKind.LAPSED) {
                revisions.remove(alert.id());
            }
            // an alert that flaps fires several times
            if (transition.kind() == ChangeKind.FIRED && fired.add(alert.id())) {
                long number = Long.parseLong(alert.id().substring(alert.id().indexOf('-') + 1));
                assertThat(alert.id()).isEqualTo(alert.key().id(number));
                Long last = numbers.put(alert.key(), number);
                assertThat(number).isGreaterThan(last == null ? 0 : last);
            }
        }
    }

    private static void notificationsBelongToTransitions(MonitorFixture fixture) {
        Map<String, Set<ChangeKind>> kinds = new HashMap<>();
        Set<String> revisions = new HashSet<>();
        for (Step.Changed change : fixture.changes) {
            revisions.add(change.alert().id() + " " + change.transition().revision());
            kinds.computeIfAbsent(change.alert().id(), id -> new HashSet<>())
                    .add(change.transition().kind());
        }
        Set<String> once = new HashSet<>();
        for (Notification one : fixture.notifications) {
            assertThat(revisions).contains(one.alertId() + " " + one.revision());
            assertThat(one.change() == ChangeKind.ROUTED
                            || acknowledgesReturnedIncident(one, fixture)
                            || kinds.get(one.alertId()).contains(one.change()))
                    .as("%s", one)
                    .isTrue();
            assertThat(one.change().told()).isTrue();
            assertThat(once.add(one.alertId() + " " + one.revision() + " " + one.receiver()))
                    .as("notified twice: %s", one)
                    .isTrue();
        }
    }

    /** An alert that is still held back acknowledges the incident that it gets from a cause which has ended in the same step. */
    private static boolean acknowledgesReturnedIncident(Notification one, MonitorFixture fixture) {
        return one.change() == ChangeKind.ACKNOWLEDGED
                && one.alert().suppression() != null
                && fixture.notifications.stream()
                        .anyMatch(end -> !end.alert().open()
                                && end.state() == NotificationState.SKIPPED
                                && end.createdAt().equals(one.createdAt())
                                && end.receiver().equals(one.receiver())
                                && one.alert().incidentId().equals(end.alert().incidentId()));
    }

    private static void resolutionNotifiesEveryReceiverOfTheAlert(MonitorFixture fixture) {
        Map<String, Set<String>> heard = new HashMap<>();
        Map<String, Set<String>> over = new HashMap<>();
        for (Notification one : fixture.notifications) {
            if (one.state() == NotificationState.SKIPPED && one.change() != ChangeKind.RESOLVED) {
                continue;
            }
            if (ANNOUNCE_FIRING.contains(one.change())) {
                heard.computeIfAbsent(one.alertId(), id -> new TreeSet<>()).add(one.receiver());
            } else if (one.change() == ChangeKind.RESOLVED) {
                over.computeIfAbsent(one.alertId(), id -> new TreeSet<>()).add(one.receiver());
            } else {
                assertThat(heard.getOrDefault(one.alertId(), Set.of())).contains(one.receiver());
            }
        }
        for (Step.Changed change : fixture.changes) {
            if (change.transition().kind() == ChangeKind.RESOLVED) {
                String id = change.alert().id();
                assertThat(over.getOrDefault(id, Set.of()))
                        .as("notified that %s is resolved", change.alert())
                        .isEqualTo(heard.getOrDefault(id, Set.of()));
            }
        }
    }

    private static void missingReadingsResolveNothing(MonitorFixture fixture) {
        for (Step.Changed change : fixture.changes) {
            Transition transition = change.transition();
            if (transition.kind() == ChangeKind.RESOLVED && transition.cause() != TransitionCause.COMMAND) {
                boolean gaveUp = transition.detail().startsWith("no news since stale_after");
                boolean quiet = transition.detail().startsWith("back to normal for ");
                Suppression last = change.alert().suppression();
                // back to normal before: only flapping kept it open
                boolean flapped = last != null
                        && last.kind() == Suppression.Kind.FLAPPING
                        && transition.detail().equals("back to normal");
                boolean rulesChanged = fixture.reloaded() && transition.cause() == TransitionCause.RULES;
                assertThat(gaveUp
                                || rulesChanged && transition.detail().equals("policy changed")
                                || (quiet || flapped) && transition.cause() == TransitionCause.RESTORE
                                || transition.cause() == TransitionCause.READING
                                || transition.cause() == TransitionCause.DEADLINE)
                        .as("%s", change)
                        .isTrue();
            }
        }
    }
}

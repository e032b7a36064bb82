package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Telemetry;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.silence.MaintenanceSettings;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.Outbox;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random histories from readings to receivers, through a monitor and a store: groups, causes, silences, a maintenance,
 * acknowledgements, restarts, failed and refused attempts, and senders that crash.
 */
class DeliveryHistoriesTest {
    private static final int HISTORIES = Integer.getInteger("tocsin.histories", 6);
    private static final List<String> RECEIVERS = List.of("pagerduty", "slack");
    private static final int NODES = 4;

    private static final String RULES = """
            rule "memory is short"
            when $m : Metric(name == "memory", value == 1)
            then insertLogical(Finding.of("memory", $m).warning("short").quietFor("15s")); end
            rule "memory is gone"
            when $m : Metric(name == "memory", value == 2)
            then insertLogical(Finding.of("memory", $m).critical("gone")); end
            rule "node is down"
            when $m : Metric(name == "down", value > 0)
            then insertLogical(Finding.of("node_failure", $m.node()).critical("down")); end
            rule "a failed node explains its alerts"
            when $cause : Alert(alertType == "node_failure", $n : node) $a : Alert(node == $n)
            then insertLogical(new Consequence($a.id(), $cause.id())); end
            rule "critical alerts escalate"
            when $a : Alert(severity == Severity.CRITICAL, state == AlertState.FIRING, level == 0)
            then insertLogical(new Escalation($a.id(), 1, minutes(1), List.of("pagerduty"), "no answer")); end
            rule "Slack groups"
            when $a : Alert(state != AlertState.PENDING)
            then insertLogical(new Route($a.id(), "slack").grouped("30s")); end
            rule "PagerDuty groups"
            when $a : Alert(state != AlertState.PENDING)
            then insertLogical(new Route($a.id(), "pagerduty").grouped("30s")); end
            """;

    @Test
    void receiversKnowWhatIsOpenAndNothingElse(@TempDir Path data) throws Exception {
        ManualClock clock = new ManualClock(MonitorFixture.START);
        try (RuleSet rules = MonitorFixture.rules(RULES);
                Store store = TestStores.sqlite(data, clock)) {
            for (int seed = 0; seed < HISTORIES; seed++) {
                try (MonitorFixture fixture = new MonitorFixture(rules, store, "seed" + seed)) {
                    new History(seed, fixture, store.outbox(), clock).run();
                }
            }
        }
    }

    private static <T> T done(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static final class History {
        private final Random random;
        private final String cluster;
        private final MonitorFixture fixture;
        private final Outbox outbox;
        private final ManualClock clock;

        /** Whether each incident at PagerDuty is open. */
        private final Map<String, Boolean> incidents = new HashMap<>();

        /** The alerts of which Slack shows the beginning and no end. */
        private final Set<String> shown = new HashSet<>();

        /** The alerts of which Slack may have got something. */
        private final Set<String> attempted = new HashSet<>();

        private final List<MaintenanceSettings> windows;
        private long second;

        History(int seed, MonitorFixture fixture, Outbox outbox, ManualClock clock) {
            this.random = new Random(seed);
            this.cluster = "seed" + seed;
            this.fixture = fixture;
            this.outbox = outbox;
            this.clock = clock;
            this.second = seed * Duration.ofDays(1).toSeconds();
            this.windows = List.of(new MaintenanceSettings(
                    "backup",
                    EnumSet.allOf(DayOfWeek.class),
                    LocalTime.of(0, 2),
                    LocalTime.of(0, 5),
                    ZoneOffset.UTC,
                    List.of(LabelMatcher.equal("node", "n0")),
                    "",
                    null));
        }

        void run() {
            pass(0);
            outbox.keepsIncidents("pagerduty", true);
            RECEIVERS.forEach(receiver -> done(outbox.acquire(receiver)));
            fixture.keepIncidents(second, "pagerduty");
            fixture.silence(second, SilenceIndex.of(List.of(), windows));
            for (int i = 0; i < 80; i++) {
                pass(random.nextInt(8));
                step(random.nextInt(20));
            }
            settle();
            for (Alert alert : fixture.alerts()) {
                if (alert.state() == AlertState.FIRING && alert.suppression() == null) {
                    assertThat(shown).as("%s: nothing is lost", cluster).contains(alert.id());
                    assertThat(incidents).as("%s: nothing is lost", cluster).containsEntry(alert.incidentId(), true);
                }
            }
            report(NODES, "memory", 0);
            report(NODES, "down", 0);
            settle();
            assertThat(fixture.alerts()).isEmpty();
            assertThat(shown).as("%s: each alert ends", cluster).isEmpty();
            assertThat(incidents).as("%s: each incident ends", cluster).doesNotContainValue(true);
        }

        private void pass(long seconds) {
            second += seconds;
            clock.advance(Duration.between(clock.instant(), MonitorFixture.at(second)));
            fixture.advance(second);
        }

        private void step(int dice) {
            String receiver = RECEIVERS.get(random.nextInt(2));
            List<Alert> open = fixture.alerts().stream()
                    .sorted(Comparator.comparing(Alert::id))
                    .toList();
            if (dice < 6) {
                report(1 + random.nextInt(NODES), "memory", random.nextInt(3));
            } else if (dice < 8) {
                report(1, "down", random.nextInt(3) / 2);
            } else if (dice < 10 && !open.isEmpty()) {
                fixture.acknowledge(
                        second, open.get(random.nextInt(open.size())).id(), dice == 8 ? "1m" : null);
            } else if (dice == 10) {
                silence("n" + random.nextInt(NODES));
            } else if (dice == 11) {
                fixture.restart(second);
            } else if (dice == 12) {
                crash(receiver);
            } else {
                deliver(receiver, false);
            }
        }

        /** Some nodes report one value in one batch. */
        private void report(int nodes, String name, int value) {
            List<Telemetry> batch = new ArrayList<>();
            int from = random.nextInt(NODES);
            for (int i = 0; i < nodes; i++) {
                Head head = Head.of(cluster, "n" + (from + i) % NODES, MonitorFixture.at(second), Duration.ofHours(12));
                batch.add(new Metric(head, name, value));
            }
            fixture.put(second, batch);
        }

        private void silence(String node) {
            Silence silence = ModelFixtures.silence(
                    "6f1c5c0e-0000-4000-8000-000000000001",
                    List.of(LabelMatcher.equal("node", node)),
                    MonitorFixture.at(second),
                    MonitorFixture.at(second + 40),
                    "ann",
                    "",
                    MonitorFixture.at(second));
            fixture.silence(second, SilenceIndex.of(List.of(silence), windows));
        }

        private List<Notification> due(String receiver) {
            return done(outbox.due(receiver, MonitorFixture.at(second), 100, Set.of()));
        }

        /** The sender is killed before it records what it has sent; the next one cannot know how much that was. */
        private void crash(String receiver) {
            due(receiver).stream().limit(2).filter(this::needed).forEach(this::arrives);
            fixture.notifications.forEach(one -> attempted.add(one.alertId()));
            done(outbox.acquire(receiver));
        }

        /** Returns whether something was due. */
        private boolean deliver(String receiver, boolean works) {
            List<Notification> due = due(receiver);
            for (Notification one : due) {
                int dice = works ? 9 : random.nextInt(10);
                if (!needed(one)) {
                    done(outbox.record(one, null, NotificationState.SKIPPED, "not notified", null));
                } else if (dice < 2) {
                    attempted.add(one.alertId());
                    record(one, "retry", NotificationState.PENDING);
                } else if (dice == 2 && one.timesGivenUp() == 0) {
                    // once only: after a second refusal it would wait for an hour
                    attempted.add(one.alertId());
                    record(one, "failed", NotificationState.FAILED);
                } else {
                    arrives(one);
                    record(one, "sent", NotificationState.SENT);
                }
            }
            return !due.isEmpty();
        }

        private void record(Notification one, String word, NotificationState state) {
            var attempt = new Notification.Attempt(
                    MonitorFixture.at(second), one.attempts().size(), word, "");
            boolean waits = state == NotificationState.PENDING;
            done(outbox.record(one, attempt, state, null, waits ? MonitorFixture.at(second + 5) : null));
        }

        /** As the receivers decide it. */
        private boolean needed(Notification one) {
            if (one.receiver().equals("slack")) {
                return !(one.first() && one.change() == ChangeKind.RESOLVED && !ChangeReason.heldBack(one.reason()));
            }
            return one.alert().incidentId() != null
                    && !(one.first() && isAnswer(one) && one.alert().incident() == null);
        }

        private static boolean isAnswer(Notification one) {
            return one.change() == ChangeKind.ACKNOWLEDGED || one.change() == ChangeKind.RESOLVED;
        }

        private void arrives(Notification one) {
            boolean ends = one.change() == ChangeKind.RESOLVED;
            if (one.receiver().equals("pagerduty")) {
                String incident = one.alert().incidentId();
                if (ends) {
                    incidents.put(incident, false);
                } else if (!isAnswer(one)) {
                    assertThat(incidents.put(incident, true))
                            .as("%s: no second incident %s", cluster, incident)
                            .isNotEqualTo(false);
                }
            } else if (ends) {
                assertThat(attempted.contains(one.alertId()) || one.reason() == ChangeReason.DURING_MAINTENANCE)
                        .as("%s: an end only after a beginning", cluster)
                        .isTrue();
                shown.remove(one.alertId());
            } else {
                attempted.add(one.alertId());
                shown.add(one.alertId());
            }
        }

        /** Quiet times, groups, silences and the maintenance end, and the receivers accept all. */
        private void settle() {
            for (int round = 0; round < 4; round++) {
                pass(120);
                for (String receiver : RECEIVERS) {
                    for (int i = 0; deliver(receiver, true); i++) {
                        assertThat(i).as("nothing is repeated for ever").isLessThan(20);
                    }
                }
            }
        }
    }
}

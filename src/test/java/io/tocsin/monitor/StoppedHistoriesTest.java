package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Window;
import io.tocsin.monitor.registry.Step;
import io.tocsin.sources.SeriesEnd;
import io.tocsin.tracking.ChangeKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Gives the same readings to a monitor that is stopped now and then, for a second up to a month, and to one that never stops. They may
 * differ only as {@code docs/reference/reloading.md} says. {@code -Dtocsin.stops.seed} repeats a history.
 */
@Slow
class StoppedHistoriesTest {
    private static final int DAY = 24 * 3600;
    private static final int SHORT = 300;
    private static final List<String> NODES = List.of("n1", "n2");

    /** The metrics that the rule of each alert type reads. */
    private static final Map<String, List<String>> INPUTS = Map.of(
            "errors", List.of("errors", "deploying"),
            "quota", List.of("quota", "used"),
            "backup", List.of("backup"),
            "load", List.of("load"));

    private static final List<String> METRICS =
            List.of("errors", "deploying", "quota", "used", "backup", "load", "retry");

    /** As the default rules on the CPU, the second matches the alert that the first has opened. */
    private static final String LOAD = """
            rule "the load is high" when $m : Metric(name == "load", value > 1)
            then insertLogical(Finding.of("load", $m).warning("high").holdFor("10m")); end
            rule "the load stays near its limit"
            when $m : Metric(name == "load", value > 1, $s : subject) Alert(alertType == "load", subject == $s)
            then insertLogical(Finding.of("load", $m).warning("near").holdFor("10m")); end
            """;

    private static RuleSet rules;

    @BeforeAll
    static void compile() throws Exception {
        rules = MonitorFixture.rules(LastingReadingsTest.RULES + LOAD);
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    @Test
    void someHistoriesDifferOnlyAsTheManualSays() {
        play(0, 15);
    }

    @Release
    @Test
    void manyHistoriesDifferOnlyAsTheManualSays() {
        play(1000, Integer.getInteger("tocsin.stops", 500));
    }

    private static void play(long first, int count) {
        Long only = Long.getLong("tocsin.stops.seed");
        int compared = 0;
        for (long seed = first; seed < first + (only == null ? count : 1); seed++) {
            try (MonitorFixture stopped = new MonitorFixture(rules);
                    MonitorFixture running = new MonitorFixture(rules)) {
                compared += new History(only == null ? seed : only, stopped, running).play();
            }
        }
        assertThat(compared)
                .as("firing alerts that both had to have after a stop")
                .isGreaterThan(only == null ? count : -1);
    }

    /** The newest message about a series. */
    private record Sent(int second, int ttl, boolean ended) {
        boolean outlasts(int start) {
            return ttl > SHORT && !ended && start - second < DAY;
        }
    }

    private static final class History {
        private final Random random;
        private final MonitorFixture stopped;
        private final MonitorFixture running;
        private final Map<String, Sent> sent = new HashMap<>();
        private final List<String> story = new ArrayList<>();
        private int second;
        private int startedAt = -1;
        private int checkedChanges;
        private int compared;

        History(long seed, MonitorFixture stopped, MonitorFixture running) {
            this.random = new Random(seed * 7919);
            this.stopped = stopped;
            this.running = running;
            story.add("seed " + seed);
        }

        /** Every order of magnitude is as likely as any other. */
        private int upTo(int most) {
            return (int) Math.round(Math.pow(most, random.nextDouble()));
        }

        int play() {
            for (int step = 0; step < 80; step++) {
                second += upTo(random.nextInt(8) == 0 ? DAY : 120);
                stopped.advance(second);
                running.advance(second);
                check();
                if (random.nextInt(8) == 0) {
                    stop();
                } else {
                    send();
                }
                check();
            }
            return compared;
        }

        private void stop() {
            boolean killed = random.nextBoolean();
            story.add(second + (killed ? " kill" : " stop"));
            second += upTo(31 * DAY);
            story.add(second + " start");
            startedAt = second;
            running.advance(second);
            if (killed) {
                stopped.restart(second);
            } else {
                stopped.restartWithState(second);
            }
            assertThat(stopped.changes.subList(checkedChanges, stopped.changes.size()))
                    .as("a start ends nothing: %s", story)
                    .noneMatch(change -> INPUTS.containsKey(change.alert().alertType())
                            && !change.alert().open()
                            && change.alert().firedAt() != null);
        }

        private void send() {
            String node = NODES.get(random.nextInt(NODES.size()));
            String name = METRICS.get(random.nextInt(METRICS.size()));
            int ttl = random.nextBoolean() ? upTo(DAY) : SHORT + random.nextInt(DAY - SHORT);
            Metric reading =
                    new Metric(Head.of("default", node, at(second), Duration.ofSeconds(ttl)), name, random.nextInt(3));
            boolean ends = random.nextInt(12) == 0;
            Telemetry message =
                    ends ? new SeriesEnd.Named(reading.head(), at(second), Set.of(reading.key())).message() : reading;
            story.add(second + " " + node + " " + name + (ends ? " ends" : "=" + reading.value() + " ttl " + ttl));
            sent.put(reading.key(), new Sent(second, ttl, ends));
            stopped.put(second, message);
            running.put(second, message);
        }

        private static String key(String node, String name) {
            return new Metric(Head.of("default", node, at(0), null), name, 0).key();
        }

        private void check() {
            String when = story + " at " + second;
            assertThat(stopped.monitor().counters().faults()).as(when).isEmpty();
            sent.forEach((key, last) -> checkFact(key, last, when));
            checkWindows(when);
            for (String node : NODES) {
                INPUTS.keySet().forEach(type -> checkAlert(node, type, when));
            }
            for (Step.Changed change : stopped.changes.subList(checkedChanges, stopped.changes.size())) {
                checkChange(change, when);
            }
            checkedChanges = stopped.changes.size();
        }

        /** A long reading is the same fact in both, and no reading is fresh that is not so without a stop. */
        private void checkFact(String key, Sent last, String when) {
            Reading mine = stopped.monitor().session().lookup().reading(key);
            Reading other = running.monitor().session().lookup().reading(key);
            if (last.outlasts(startedAt) && other != null && !isKeptOnlyWithoutAStop(last, other)
                    || mine != null && mine.fresh()) {
                assertThat(mine).as(when).isEqualTo(other);
            }
        }

        /** Past stale_after, only an alert keeps a reading, and one may have fired during the stop on readings that were fresh only then. */
        private boolean isKeptOnlyWithoutAStop(Sent last, Reading reading) {
            return !last.outlasts(second)
                    && INPUTS.entrySet().stream()
                            .filter(rule -> rule.getValue().contains(reading.metric()))
                            .anyMatch(rule -> fires(alert(running, reading.node(), rule.getKey()))
                                    && !fires(alert(stopped, reading.node(), rule.getKey())));
        }

        private void checkWindows(String when) {
            for (Object fact : stopped.monitor().session().lookup().facts(List.of(Window.class), 10)) {
                Window mine = (Window) fact;
                Window other =
                        (Window) running.monitor().session().lookup().windows().present(mine);
                assertThat(mine.count()).as(when).isLessThanOrEqualTo(other == null ? 0 : other.count());
            }
        }

        /** Null if it has no open one. */
        private static Alert alert(MonitorFixture monitor, String node, String type) {
            return monitor.alerts().stream()
                    .filter(alert ->
                            alert.alertType().equals(type) && alert.node().equals(node))
                    .findFirst()
                    .orElse(null);
        }

        private static boolean fires(Alert alert) {
            return alert != null && alert.state() != AlertState.PENDING;
        }

        private List<Sent> inputs(String node, String type) {
            return INPUTS.get(type).stream()
                    .map(name -> sent.get(key(node, name)))
                    .filter(one -> one != null)
                    .toList();
        }

        /** Whether a reading of the rule was forgotten, or its sources have not had their time to report. */
        private boolean mayLackReadings(String node, String type) {
            return inputs(node, type).stream()
                    .filter(one -> one.second < startedAt)
                    .anyMatch(one ->
                            !one.outlasts(startedAt) || second < startedAt + (type.equals("backup") ? one.ttl : SHORT));
        }

        private void checkAlert(String node, String type, String when) {
            Alert mine = alert(stopped, node, type);
            Alert other = alert(running, node, type);
            // a stale one may have fired during the stop, on readings that were fresh only then
            if (fires(other) && (!other.stale() || type.equals("backup")) && !mayLackReadings(node, type)) {
                assertThat(fires(mine))
                        .as("%s of %s is lost: %s", type, node, when)
                        .isTrue();
                compared += startedAt < 0 ? 0 : 1;
            }
            if (fires(mine) && !fires(other)) {
                boolean awaitsReading = inputs(node, type).stream().anyMatch(one -> one.second < startedAt);
                // without a stop, stale_after has ended the alert, and a bad reading since has begun a new hold
                boolean hasWaited = mine.since().isBefore(at(startedAt)) && (mine.stale() || other != null);
                assertThat(awaitsReading || hasWaited)
                        .as("%s of %s outlasts its readings: %s", type, node, when)
                        .isTrue();
            }
        }

        private void checkChange(Step.Changed change, String when) {
            Alert alert = change.alert();
            if (!INPUTS.containsKey(alert.alertType()) || startedAt < 0) {
                return;
            }
            // a hold that was running goes on, also if stale_after would have ended it
            boolean isNew = change.transition().kind() == ChangeKind.FIRED
                    && !alert.since().isBefore(at(startedAt));
            if (isNew && !mayLackReadings(alert.node(), alert.alertType())) {
                boolean firesWithoutAStop = running.changes.stream()
                        .anyMatch(other -> other.alert().key().equals(alert.key())
                                && other.transition().kind() == ChangeKind.FIRED);
                assertThat(firesWithoutAStop)
                        .as("%s is raised anew: %s", alert.key(), when)
                        .isTrue();
            }
            if (change.transition().kind() == ChangeKind.RESOLVED
                    && alert.resolution().because().startsWith("back to normal")) {
                assertThat(inputs(alert.node(), alert.alertType()))
                        .as("%s is called normal without a reading: %s", alert.key(), when)
                        .anyMatch(one -> one.second >= startedAt);
            }
        }
    }
}

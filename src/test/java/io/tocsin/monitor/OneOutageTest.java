package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Connection;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Incident;
import io.tocsin.model.Metric;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Posting;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.registry.Step;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Outages of machines under the shipped rules, in whatever order Tocsin's scrapes, a Prometheus, a plugin and a missed check-in see
 * them. Each of three machines is scraped every 15 seconds; web-1 and web-2 are behind one switch.
 */
@Slow
class OneOutageTest extends SharedRulesFixture {
    private static final int BEGIN = 60;
    private static final int SCRAPE = 15;
    private static final Duration SCRAPE_TTL = Duration.ofSeconds(55);

    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    /**
     * @param connection how far scrapes get meanwhile
     * @param lasts seconds
     * @param prometheusAfter seconds after its begin at which Prometheus fires; negative if it does not
     * @param phase second of the scrapes within their interval
     * @param withJobs whether web-1 has a plugin that pings it, and a job that misses its check-in after 45 seconds
     */
    private record Outage(
            Set<String> nodes, Connection connection, int lasts, int prometheusAfter, int phase, boolean withJobs) {
        boolean hits(String node, int second) {
            return nodes.contains(node) && second >= BEGIN && second < BEGIN + lasts;
        }
    }

    private void play(Outage outage, int until) {
        fixture.close();
        fixture = new MonitorFixture(rules);
        for (int second = 0; second <= until; second++) {
            List<Telemetry> batch = new ArrayList<>();
            for (int number = 1; number <= 3; number++) {
                String node = "web-" + number;
                if (second % SCRAPE == (outage.phase + number * 6) % SCRAPE) {
                    batch.add(scrape(node, second, outage.hits(node, second) ? outage.connection : null));
                }
                if (outage.nodes.contains(node) && outage.prometheusAfter >= 0) {
                    alert(batch, instanceDown(node, second), outage.prometheusAfter + number, outage, second);
                }
            }
            if (outage.withJobs) {
                if (second % 10 == 3) {
                    batch.addAll(ping(second, outage.hits("web-1", second)));
                }
                alert(batch, missedCheckIn(second), 45, outage, second);
            }
            if (!batch.isEmpty()) {
                fixture.put(second, batch);
            }
        }
    }

    /** Adds an alert that is repeated each minute, and ends up to half a minute seconds after the outage. */
    private static void alert(List<Telemetry> batch, ExternalAlert alert, int after, Outage outage, int second) {
        int since = second - BEGIN - after;
        int end = BEGIN + outage.lasts + 2 + outage.phase * 7 % 15 * 2;
        if (since >= 0 && since % 60 == 0 && second < end) {
            batch.add(alert);
        } else if (since > 0 && second == end) {
            batch.add(new ExternalAlert(
                    alert.head(), alert.alertType(), alert.severity(), alert.message(), Map.of(), "", true));
        }
    }

    private static Head head(String node, int second, Duration ttl) {
        return Head.of("default", node, MonitorFixture.at(second), ttl);
    }

    private static Map<String, String> target(String node) {
        return Map.of("job", "node", "instance", node + ":9100", "switch", node.equals("web-3") ? "sw2" : "sw1");
    }

    private static HealthCheck scrape(String node, int second, Connection failed) {
        Map<String, Object> details =
                new HashMap<>(Map.of("url", "http://" + node + ":9100/metrics", "observer", "t1"));
        details.putAll(
                failed == null
                        ? Map.of(HealthCheck.ANSWERED_BY_NODE, true)
                        : Map.of(HealthCheck.CONNECTION, failed.wire()));
        Head head = head(node, second, SCRAPE_TTL)
                .labelled(target(node))
                .without(target(node).keySet());
        return new HealthCheck(
                head,
                "node",
                failed == null ? CheckResult.PASS : CheckResult.FAIL,
                1.0,
                details,
                failed == null ? null : "no answer");
    }

    private static ExternalAlert instanceDown(String node, int second) {
        Head head = head(node, second, Duration.ofMinutes(4)).labelled(target(node));
        return new ExternalAlert(head, "InstanceDown", Severity.CRITICAL, null, Map.of(), "", false);
    }

    private static ExternalAlert missedCheckIn(int second) {
        Head head = head("web-1", second, Duration.ofMinutes(4)).labelled(Map.of("checkin", "backup"));
        return new ExternalAlert(head, "checkin", Severity.WARNING, "backup is late", Map.of(), "", false);
    }

    private static List<Telemetry> ping(int second, boolean lost) {
        Head head = head("web-1", second, Duration.ofSeconds(40));
        Map<String, Object> details =
                lost ? Map.of("state", "critical", "severity", "critical") : Map.of("state", "ok");
        return List.of(
                new HealthCheck(head, "plugin:ping", lost ? CheckResult.FAIL : CheckResult.PASS, 1.0, details, null),
                new Metric(
                        head.labelled(Map.of("check", "ping", "label", "pl")), "check_ping_percent", lost ? 100 : 0));
    }

    /**
     * What the channel reads, escalations apart: not what continues another message, what was suppressed or over while it waited for
     * its group, or the end of a consequence.
     */
    private List<String> messages() {
        return fixture.notifications.stream()
                .filter(one -> one.receiver().equals("slack") && one.state() == NotificationState.PENDING)
                .filter(one ->
                        one.change() != ChangeKind.ESCALATED && one.alert().suppression() == null)
                .filter(one -> one.change() != ChangeKind.FIRED
                        || Incident.of(one.alert()).continues().isEmpty() && !isOutdatedWhenDue(one))
                .map(one -> one.change() + " " + one.alert().alertType() + " "
                        + one.alert().node())
                .toList();
    }

    private boolean isOutdatedWhenDue(Notification one) {
        return fixture.changes.stream()
                .map(Step.Changed::alert)
                .filter(alert -> alert.id().equals(one.alertId()) && alert.revision() > one.revision())
                .anyMatch(alert -> !alert.updatedAt().isAfter(one.nextAttemptAt())
                        && (!alert.open() || alert.suppression() != null));
    }

    @ParameterizedTest
    @CsvSource({
        "web-1,       REFUSED,  30,  false",
        "web-1,       ACCEPTED, 30,  false",
        "web-1,       NONE,     30,  false",
        "web-1,       NONE,     75,  false",
        "web-1,       NONE,     -1,  false",
        "web-1,       NONE,     20,  true",
        "web-1,       NONE,     75,  true",
        "web-1 web-2, NONE,     20,  false",
        "web-1 web-2, NONE,     75,  false",
        "web-1 web-2, NONE,     -1,  false",
        "web-1 web-3, NONE,     30,  false",
        "web-1 web-2 web-3, NONE, 30, true"
    })
    void outageIsOneMessageAndItsEndAnother(
            String nodes, Connection connection, int prometheusAfter, boolean withJobs) {
        for (int lasts : new int[] {47, 64, 400}) {
            for (int phase = 0; phase < SCRAPE; phase += 4) {
                Outage outage =
                        new Outage(Set.of(nodes.split(" ")), connection, lasts, prometheusAfter, phase, withJobs);
                play(outage, BEGIN + lasts + 120);
                List<String> messages = messages();
                // a short outage may be over before anyone is sure of it
                if (lasts > 60 || !messages.isEmpty()) {
                    assertThat(messages.stream().map(one -> one.split(" ")[0]))
                            .as("%s: %s", outage, messages)
                            .containsExactly("FIRED", "RESOLVED");
                }
                assertThat(fixture.alerts()).as("%s", outage).isEmpty();
            }
        }
    }

    /**
     * Plays an outage of web-1 and web-2 that lasts until second 400, with a Prometheus that scrapes and evaluates at an interval.
     * As a real one, it judges by its last scrape, repeats an alert when more than a minute has passed, and ends it at once.
     *
     * @param type the alert of Prometheus about web-1, which fires from second 180 on
     * @param downUntil the second from which the scrapes of Prometheus would succeed again
     */
    private void playWithPrometheus(
            String type, int downUntil, int interval, int scrapePhase, int rulePhase, int until) {
        fixture.close();
        fixture = new MonitorFixture(rules);
        boolean down = false;
        Integer sent = null;
        for (int second = 0; second <= until; second++) {
            List<Telemetry> batch = new ArrayList<>(scrapesOfLongOutage(second));
            down = second % interval == scrapePhase ? second >= BEGIN && second < downUntil : down;
            if (second % interval == rulePhase && second >= 180) {
                if (down ? sent == null || second > sent + 60 : sent != null) {
                    batch.add(posted("", type, second, !down));
                    sent = down ? second : null;
                }
            }
            if (!batch.isEmpty()) {
                fixture.put(second, batch);
            }
        }
    }

    private static List<Telemetry> scrapesOfLongOutage(int second) {
        List<Telemetry> scrapes = new ArrayList<>();
        for (int number = 1; number <= 3; number++) {
            if (second % SCRAPE == number * 4) {
                boolean cutOff = number < 3 && second >= BEGIN && second < 400;
                scrapes.add(scrape("web-" + number, second, cutOff ? Connection.NONE : null));
            }
        }
        return scrapes;
    }

    private static ExternalAlert posted(String server, String type, int second, boolean ended) {
        Head head = head("web-1", second, Duration.ofMinutes(4)).labelled(target("web-1"));
        Posting posting =
                ModelFixtures.posting(MonitorFixture.at(180), true, List.of(new Posting.Sender(server, false, false)));
        return new ExternalAlert(head, type, Severity.CRITICAL, null, Map.of(), server, ended, posting);
    }

    /** One minute is the default of Prometheus for both intervals, so it may see the end two minutes after Tocsin. */
    @ParameterizedTest
    @ValueSource(ints = {15, 30, 60})
    void prometheusThatSeesTheEndLateWakesNobodyAgain(int interval) {
        for (int scrapePhase = 0; scrapePhase < interval; scrapePhase += 13) {
            for (int rulePhase = 0; rulePhase < interval; rulePhase += 11) {
                playWithPrometheus("InstanceDown", 400, interval, scrapePhase, rulePhase, 620);
                assertThat(messages())
                        .as("scrapes at second %d, rules at second %d", scrapePhase, rulePhase)
                        .containsExactly("FIRED nodes_unreachable null", "RESOLVED nodes_unreachable null");
                assertThat(fixture.alerts()).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 30, 60})
    void alertOfPrometheusThatOutlastsTheOutageIsNotifiedWithinThreeAndAHalfMinutes(int interval) {
        for (int rulePhase = 0; rulePhase < interval; rulePhase += 11) {
            playWithPrometheus("AppServerDown", Integer.MAX_VALUE, interval, 0, rulePhase, 610);
            assertThat(messages())
                    .as("rules at second %d", rulePhase)
                    .containsExactly(
                            "FIRED nodes_unreachable null",
                            "RESOLVED nodes_unreachable null",
                            "FIRED AppServerDown web-1");
        }
    }

    /** Plays the outage of web-1 and web-2 until second 400, with the alerts that are posted and the restarts at some seconds. */
    private void playWith(Map<Integer, ExternalAlert> posts, Set<Integer> restarts, int until) {
        for (int second = 0; second <= until; second++) {
            if (restarts.contains(second)) {
                fixture.restart(second);
            }
            List<Telemetry> batch = new ArrayList<>(scrapesOfLongOutage(second));
            if (posts.containsKey(second)) {
                batch.add(posts.get(second));
            }
            fixture.put(second, batch);
        }
    }

    /** Adds what one server of a pair posts: the alert at some seconds, and its end unless that is negative. */
    private static void post(Map<Integer, ExternalAlert> posts, String server, List<Integer> repetitions, int end) {
        repetitions.forEach(second -> posts.put(second, posted(server, "InstanceDown", second, false)));
        if (end >= 0) {
            posts.put(end, posted(server, "InstanceDown", end, true));
        }
    }

    /** The seconds at which Slack is told that InstanceDown fires. */
    private List<Long> instanceDownNotifiedAt() {
        return fixture.notifications.stream()
                .filter(one -> one.receiver().equals("slack") && one.state() == NotificationState.PENDING)
                .filter(one -> one.change() != ChangeKind.RESOLVED
                        && one.alert().alertType().equals("InstanceDown"))
                .map(one -> Duration.between(MonitorFixture.at(0), one.alert().updatedAt())
                        .toSeconds())
                .toList();
    }

    @Test
    void endFromOnePrometheusOfAPairDoesNotConfirmTheAlert() {
        Map<Integer, ExternalAlert> posts = new HashMap<>();
        post(posts, "a:9090", List.of(200, 320, 440), 500);
        post(posts, "b:9090", List.of(210, 330, 450), 510);
        playWith(posts, Set.of(), 620);
        assertThat(messages()).containsExactly("FIRED nodes_unreachable null", "RESOLVED nodes_unreachable null");
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void prometheusThatGoesOnAfterItsPartnerHasEndedTheAlertConfirmsIt() {
        Map<Integer, ExternalAlert> posts = new HashMap<>();
        post(posts, "a:9090", List.of(200, 320, 440), 500);
        post(posts, "b:9090", List.of(210, 285, 360, 435, 510, 585), -1);
        playWith(posts, Set.of(), 620);
        assertThat(instanceDownNotifiedAt()).containsExactly(510L);
    }

    @ParameterizedTest
    @ValueSource(ints = {420, 445, 470, 505})
    void restartNeitherShortensNorProlongsTheWaitForPrometheus(int restart) {
        Map<Integer, ExternalAlert> posts = new HashMap<>();
        post(posts, "a:9090", List.of(210, 285, 360, 435, 510, 585), -1);
        playWith(posts, Set.of(restart), 620);
        assertThat(instanceDownNotifiedAt()).containsExactly(510L);
    }

    /** The second scrape has begun before the end, and fails after it. */
    @ParameterizedTest
    @CsvSource({"65.5", "69"})
    void scrapeFromBeforeTheEndDoesNotShowThatTheSilenceGoesOn(double timedOut) {
        fixture.put(0, scrape("web-1", 0, null));
        ExternalAlert down = instanceDown("web-1", 20);
        fixture.put(20, scrape("web-1", 20, Connection.ACCEPTED), down);
        fixture.put(50, scrape("web-1", 50, Connection.ACCEPTED));
        fixture.advance(60);
        assertThat(fixture.isOpen("node_silent")).isTrue();

        HealthCheck failed = scrape("web-1", 0, Connection.ACCEPTED);
        Head late = Head.of("default", "web-1", MonitorFixture.at(timedOut), SCRAPE_TTL)
                .labelled(target("web-1"))
                .without(target("web-1").keySet());
        Head end = instanceDown("web-1", 66).head();
        new TreeMap<Double, Telemetry>(Map.of(
                        timedOut,
                        new HealthCheck(late, "node", CheckResult.TIMEOUT, 5000.0, failed.details(), "no answer"),
                        66.0,
                        new ExternalAlert(end, down.alertType(), down.severity(), null, Map.of(), "", true)))
                .forEach(fixture::put);
        fixture.put(76, scrape("web-1", 76, null));
        fixture.advance(76, 120, 4);

        assertThat(messages()).containsExactly("FIRED InstanceDown web-1", "RESOLVED InstanceDown web-1");
    }

    @Test
    void criticalAlertAfterAWarningIsToldAndTheWarningDoesNotRiseAgain() {
        play(new Outage(Set.of("web-1"), Connection.REFUSED, 600, 75, 0, false), 800);
        assertThat(messages())
                .containsExactly("FIRED node_silent web-1", "FIRED InstanceDown web-1", "RESOLVED InstanceDown web-1");
    }

    @Test
    void failingPluginDoesNotKeepADeadMachineUp() {
        play(new Outage(Set.of("web-1"), Connection.NONE, 600, -1, 0, true), 200);
        assertThat(fixture.alert("node_failure").message()).startsWith("web-1 is down: nothing heard since");
        fixture.restart(201);
        for (int second = 203; second < 400; second += 10) {
            fixture.put(second, ping(second, true));
            fixture.put(second + 5, scrape("web-1", second + 5, Connection.NONE));
        }
        assertThat(messages()).noneMatch(one -> one.startsWith("RESOLVED"));
    }

    @Test
    void machineWithOnlyAFailingPluginIsNotSilent() {
        for (int second = 0; second < 200; second += 10) {
            fixture.put(second, ping(second, true));
        }
        assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactly("health_check_failed");
    }

    @Test
    void alertNamesTheSwitchAndItsMachines() {
        play(new Outage(Set.of("web-1", "web-2"), Connection.NONE, 600, -1, 0, false), 200);
        assertThat(fixture.alert("nodes_unreachable").message())
                .isEqualTo("switch sw1 may be down: web-1 and web-2 cannot be reached");
    }

    @Test
    void answerToTheMessageAcknowledgesTheCauseThatContinuesIt() {
        play(new Outage(Set.of("web-1"), Connection.NONE, 600, 20, 0, false), 150);
        Alert told = fixture.alert("InstanceDown");
        assertThat(fixture.alert("node_failure").incident().continues()).containsExactly(told.id());
        fixture.restart(151);
        fixture.acknowledge(152, told.id(), null);
        assertThat(fixture.alert("node_failure").acknowledged()).isTrue();
    }

    @Test
    void causeOfAnAcknowledgedAlertIsToldAsNew() {
        fixture.put(0, scrape("web-1", 0, null));
        fixture.put(15, scrape("web-1", 15, Connection.NONE), instanceDown("web-1", 15));
        fixture.acknowledge(20, fixture.alert("InstanceDown").id(), null);
        fixture.put(50, scrape("web-1", 50, Connection.NONE));
        fixture.advance(70);
        assertThat(messages()).endsWith("FIRED node_failure web-1");
    }
}

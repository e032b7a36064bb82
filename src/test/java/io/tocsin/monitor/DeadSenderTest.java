package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.TransientNodeSettings;
import io.tocsin.model.Alert;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Topology;
import io.tocsin.monitor.port.Command;
import io.tocsin.sources.SeenSource;
import io.tocsin.sources.SeriesEnd;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.store.StoreFixtures;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is paged, with the default rules, when something stops sending: a server, a Prometheus, or the sender of an alert. */
@Slow
class DeadSenderTest extends SharedRulesFixture {
    private static final int MINUTE = 60;
    private static final int HOUR = 3600;
    private static final int DAY = 24 * HOUR;
    private static final String PROMETHEUS = "prom:9090";
    private static final Map<String, String> JOB = Map.of("job", "node");

    private int second;
    private int ttl;

    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    @BeforeEach
    void begin() {
        second = 0;
        ttl = MINUTE;
    }

    private Head head(String node) {
        return Head.of("default", node, at(second), Duration.ofSeconds(ttl));
    }

    private ResourceUsage usage(Head head) {
        return new ResourceUsage(head, ResourceType.MEMORY, 20, null, null);
    }

    private List<Telemetry> machines(int count) {
        return IntStream.rangeClosed(1, count)
                .<Telemetry>mapToObj(number -> usage(head("web-" + number).describedBy(JOB)))
                .toList();
    }

    private HealthCheck scrape(String node) {
        return new HealthCheck(head(node).labelled(JOB), "scrape", CheckResult.PASS, null, null, null);
    }

    private HealthCheck beat(String sender, String partners) {
        Head head = head(sender).lasting(Duration.ofMinutes(5));
        Map<String, Object> details = Map.of("monitoring_system", true, "partners", partners);
        return new HealthCheck(head, "Watchdog", CheckResult.PASS, null, details, null);
    }

    private ExternalAlert posted(String type, String node, String sender) {
        Head head = head(node).lasting(Duration.ofMinutes(5));
        return new ExternalAlert(head, type, Severity.CRITICAL, "broken", Map.of(), sender, false);
    }

    /** Has a batch arrive every 30 seconds, the last one at the end of that time. */
    private void send(int seconds, Supplier<List<? extends Telemetry>> batch) {
        fixture.put(second, List.copyOf(batch.get()));
        for (int end = second + seconds; second < end; ) {
            second += 30;
            fixture.put(second, List.copyOf(batch.get()));
        }
    }

    private void pass(int seconds) {
        second += seconds;
        fixture.advance(second);
    }

    /** What has opened an incident or rung again. */
    private List<Notification> pages() {
        return fixture.notifications.stream()
                .filter(one -> one.receiver().equals("pagerduty")
                        && one.alert().open()
                        && !one.alert().acknowledged()
                        && !one.spared()
                        && !one.addsConsequences())
                .toList();
    }

    private List<String> paged() {
        return pages().stream().map(one -> one.alert().subject()).distinct().toList();
    }

    @Test
    void machinePagesFiveMinutesAfterItsTtlAndStaysOpenUntilItIsForgotten() {
        send(HOUR, () -> machines(1));
        pass(6 * MINUTE - 1);
        assertThat(pages()).isEmpty();
        pass(1);
        assertThat(pages().get(0).alert().message()).endsWith("retire it with tocsin forget web-1");

        pass(2 * DAY);
        fixture.restart(second);
        pass(2 * DAY);
        assertThat(fixture.alert("node_silent").severity()).isEqualTo(Severity.CRITICAL);

        fixture.monitor().execute(new Command.Forget(null, "web-1", "ann", null), at(second));
        pass(HOUR);
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void declaredNodeStillPagesIfItsWarningWasResolvedByHand() {
        fixture.close();
        fixture = new MonitorFixture(rules, new Topology("default", List.of("web-1"), 1));
        send(HOUR, () -> machines(1));
        pass(2 * MINUTE);
        fixture.resolve(second, fixture.alert("node_silent").id());

        pass(10 * MINUTE);

        assertThat(fixture.alert("node_silent").severity()).isEqualTo(Severity.CRITICAL);
    }

    @Test
    void pageNamesTheClusterThatTheCommandNeeds() {
        fixture.close();
        fixture = new MonitorFixture(rules, "shop");
        send(HOUR, () -> List.of(usage(Head.of("shop", "web-1", at(second), null))));
        pass(6 * MINUTE);

        assertThat(pages().get(0).alert().message()).endsWith("tocsin forget web-1 --cluster shop");
    }

    @Test
    void neitherARestartNorARebootBeginsTheHourAgain() {
        send(HOUR / 2, () -> machines(1));
        fixture.restart(second);
        send(HOUR / 2, () -> machines(1));
        pass(4 * MINUTE);
        send(MINUTE, () -> machines(1));
        fixture.restart(second);
        assertThat(pages()).isEmpty();
        pass(6 * MINUTE);

        assertThat(paged()).containsExactly("web-1");
    }

    @ParameterizedTest
    @ValueSource(ints = {10 * MINUTE, 3 * DAY})
    void ofThoseThatWereNotHeardDuringAStopOnlyTheDeadPage(int stop) {
        send(HOUR, () -> List.of(machines(2).get(0), machines(2).get(1), beat("a:9090", "a")));
        fixture.put(second, beat("b:9090", "b"));
        second += stop;
        fixture.restart(second);
        pass(50);
        assertThat(fixture.alerts()).isEmpty();
        send(20 * MINUTE, () -> List.of(machines(1).get(0), beat("a:9090", "a")));
        assertThat(paged()).containsExactlyInAnyOrder("web-2", "b:9090");

        pass(2 * DAY);
        assertThat(fixture.alerts())
                .filteredOn(alert -> alert.severity() == Severity.CRITICAL)
                .extracting(Alert::subject)
                .contains("web-2", "b:9090");
    }

    @Test
    void whatAlreadyWarnsAtAnUpgradePagesNobody() {
        send(2 * HOUR, () -> {
            List<Telemetry> all = new ArrayList<>(machines(40));
            all.add(beat(PROMETHEUS, "a"));
            return all;
        });
        pass(5 * MINUTE - 1 - MINUTE);
        ClusterSnapshot stored = fixture.stored();
        List<SeenSource> asBefore = stored.sources().stream()
                .map(one -> new SeenSource(
                        one.node(),
                        one.check(),
                        one.lastSeen(),
                        true,
                        one.ttlMillis(),
                        0,
                        one.check() == null ? Map.of() : Map.of("heartbeat", Map.of("monitoring_system", "true"))))
                .toList();
        fixture.store(StoreFixtures.transaction(
                "default",
                stored.epoch(),
                at(second),
                List.of(),
                List.of(),
                asBefore,
                List.of(),
                List.of(),
                List.of(),
                0));
        second += HOUR;
        fixture.restart(second);
        pass(2 * DAY);

        assertThat(pages()).isEmpty();
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void whatIsNoMachinePagesNobody() {
        Map<String, Object> observed = Map.of("observer", "tocsin");
        send(
                2 * HOUR,
                () -> List.of(
                        new Metric(head("mentioned"), "queue", 1),
                        usage(head("3f2a9c81d0be")),
                        usage(head("shop-7d9f8b6c5-x2x4z")),
                        usage(head("app").labelled(Map.of("container", "app"))),
                        usage(head("worker").labelled(Map.of("kind", "pod"))),
                        usage(head("tocsin")),
                        new ComponentHealth(head("tocsin"), "collector:host", HealthStatus.HEALTHY, Map.of(), null),
                        usage(head("scraped")),
                        new HealthCheck(head("scraped"), "node", CheckResult.PASS, null, observed, null)));
        send(50 * MINUTE, () -> machines(1));
        pass(2 * DAY);

        assertThat(pages()).isEmpty();
        assertThat(fixture.alerts()).isEmpty();
    }

    /** As the collector of Tocsin's own host sends it, with its health last. */
    private List<Telemetry> ownHost(String name) {
        return List.of(
                usage(head(name)),
                new ComponentHealth(head(name), "collector:host", HealthStatus.HEALTHY, Map.of(), null));
    }

    /** After about 3500 seconds, the first reading after the restart would complete the hour. */
    @ParameterizedTest
    @ValueSource(ints = {HOUR / 2, 3480, 3510, 2 * HOUR})
    void ownHostThatGetsAnotherNamePagesNobody(int restartAfter) {
        send(restartAfter, () -> ownHost("first"));
        pass(30);
        second += MINUTE;
        fixture.restart(second);
        for (String name : List.of("first", "second", "third", "fourth")) {
            send(2 * HOUR, () -> ownHost(name));
            second += MINUTE;
            fixture.restart(second);
        }
        send(HOUR, () -> ownHost("fifth"));

        assertThat(fixture.alerts()).extracting(Alert::node).contains("first", "fourth");
        assertThat(pages()).isEmpty();
    }

    /** The readings of a member are valid for a day. With an hour, it falls silent before it is removed, as under a longer stale_after. */
    @ParameterizedTest
    @ValueSource(ints = {HOUR, DAY})
    void formerAddressOfAMemberWhoseBusHasClosedPagesNobody(int validFor) {
        fixture.close();
        fixture = new MonitorFixture(rules, "tocsin");
        send(2 * HOUR, () -> {
            Head head = Head.of("tocsin", "127.0.0.1:5701", at(second), Duration.ofSeconds(validFor));
            return List.of(
                    new ComponentHealth(head, "member", HealthStatus.HEALTHY, Map.of("state", "ready"), null),
                    new Metric(head.labelled(Map.of("what", "rules")), "member_differs", 0),
                    new Metric(head, "member_clock_skew", 0));
        });
        fixture.restart(second);
        pass(2 * HOUR);
        assertThat(fixture.isOpen("node_silent")).isEqualTo(validFor == HOUR);
        pass(3 * DAY);

        assertThat(pages()).isEmpty();
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void memberOfExesdbThatStaysAwayAfterACleanStopPagesNobody() {
        List<String> members = new ArrayList<>(List.of("a", "b", "c"));
        Supplier<List<? extends Telemetry>> reports = () -> members.stream()
                .flatMap(node -> Stream.<Telemetry>of(
                        usage(head(node)), new Metric(head(node), "exesdb_members", members.size())))
                .toList();
        send(2 * HOUR, reports);
        members.remove("c");
        send(HOUR, reports);

        assertThat(fixture.alert("node_silent").node()).isEqualTo("c");
        assertThat(pages()).isEmpty();
    }

    @Test
    void hostOfAnExporterInAPodIsAMachine() {
        Map<String, String> labels = Map.of("job", "node-exporter", "pod", "node-exporter-x2x4z");
        send(HOUR, () -> List.of(usage(head("worker-1").describedBy(labels))));
        pass(6 * MINUTE);

        assertThat(paged()).containsExactly("worker-1");
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 10})
    void scriptWithoutATtlNeverPages(int minutes) {
        for (int run = 0; run < 100; run++) {
            send(30, () -> machines(1));
            pass(minutes * MINUTE - 30);
        }
        pass(HOUR);

        assertThat(pages()).isEmpty();
    }

    @Test
    void transientNodePagesNobodyAndKeepsNoAlert() {
        fixture.close();
        fixture = new MonitorFixture(rules, new TransientNodeSettings("web-*", Map.of(), Duration.ofHours(1)));
        send(2 * HOUR, () -> machines(3));
        pass(2 * HOUR);
        assertThat(pages()).isEmpty();

        fixture.put(second, posted("PodDown", "web-9", PROMETHEUS));
        pass(DAY + HOUR);
        assertThat(fixture.isOpen("PodDown")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"node_gone, false", "node_gone, true", "series_gone, false", "series_gone, true", "ended, false"})
    void senderThatSaysGoodbyePagesNobody(String how, boolean afterRestart) {
        send(2 * HOUR, () -> machines(1));
        String series = ((ResourceUsage) machines(1).get(0)).key();
        if (afterRestart) {
            fixture.restart(second);
        }
        pass(10);
        Head head = head("web-1").labelled(JOB);
        fixture.put(
                second,
                how.equals("ended")
                        ? new SeriesEnd.Named(head, at(second), Set.of(series)).message()
                        : new SystemState(head, how, Map.of()));
        pass(2 * DAY);

        assertThat(pages()).isEmpty();
    }

    /** It scrapes itself and a web site, and beats every two minutes. */
    @ParameterizedTest
    @CsvSource({
        "1, 0, 60",
        "2, 0, 60",
        "4, 0, 60",
        "8, 0, 60",
        "1, 20, 60",
        "2, 20, 60",
        "4, 20, 60",
        "8, 20, 60",
        "1, 0, 300",
        "2, 20, 300",
        "8, 0, 300",
        "8, 20, 300",
        "0, 20, 60"
    })
    void deadPrometheusIsOnePage(int machines, int others, int ttlOfScrapes) {
        Supplier<List<? extends Telemetry>> living = () -> IntStream.range(0, others)
                .mapToObj(number -> new Metric(head("other-" + number).lasting(Duration.ofDays(9)), "load", 1))
                .toList();
        Supplier<List<? extends Telemetry>> prometheus = () -> {
            List<Telemetry> all = new ArrayList<>(machines(machines));
            IntStream.rangeClosed(1, machines).forEach(number -> all.add(scrape("web-" + number)));
            List.of("prom", "shop").forEach(node -> all.add(scrape(node)));
            if (second / 30 % 4 == 0) {
                all.add(beat(PROMETHEUS, "a"));
            }
            return all;
        };
        ttl = ttlOfScrapes;
        send(0, living);
        send(HOUR + 90, prometheus);
        while (pages().isEmpty() && second < HOUR + 13 * MINUTE) {
            pass(5);
        }
        assertThat(pages()).hasSize(1);
        assertThat(pages().get(0).alert().message()).contains("tocsin forget");
        fixture.acknowledge(second, pages().get(0).alert().id(), null);
        int told = fixture.notifications.size();

        fixture.advance(second, second + HOUR, 30);
        second += HOUR;
        pass(2 * DAY);
        fixture.restart(second);
        fixture.advance(second, second + HOUR, 30);
        second += HOUR;
        send(10 * MINUTE, prometheus);

        assertThat(fixture.notifications.subList(told, fixture.notifications.size()))
                .filteredOn(one ->
                        one.alert().open() && !one.receiver().equals("log") && !one.spared() && !one.addsConsequences())
                .extracting(one ->
                        one.receiver() + " " + one.change() + " " + one.alert().subject() + " " + one.createdAt())
                .isEmpty();
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void serverThatStaysDownPagesWhenItsPrometheusIsBack() {
        send(HOUR, () -> List.of(machines(2).get(0), machines(2).get(1), scrape("web-1"), scrape("web-2")));
        pass(20 * MINUTE);
        assertThat(paged()).containsExactly("web-1");

        send(10 * MINUTE, () -> List.of(machines(1).get(0), scrape("web-1")));
        assertThat(paged()).containsExactly("web-1", "web-2");
    }

    @Test
    void heartbeatPagesOnlyWhenItsLastPartnerStops() {
        send(MINUTE, () -> List.of(beat("a:9090", "pair"), beat("b:9090", "pair"), beat("c:9090", "other")));
        send(HOUR, () -> List.of(beat("b:9090", "pair"), beat("c:9090", "other")));
        fixture.restart(second);
        pass(2 * MINUTE);
        send(HOUR, () -> List.of(beat("b:9090", "pair"), beat("c:9090", "other")));
        assertThat(pages()).isEmpty();

        send(HOUR, () -> List.of(beat("c:9090", "other")));
        assertThat(paged()).containsExactly("b:9090");

        send(MINUTE, () -> List.of(beat("renamed:9090", "pair"), beat("c:9090", "other")));
        assertThat(fixture.alerts()).noneMatch(alert -> alert.severity() == Severity.CRITICAL);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, true", "120, true", "1, false", "120, false"})
    void retiringTheLastOfADeadPairPagesNoMore(int minutesApart, boolean forgets) {
        send(MINUTE, () -> List.of(beat("b:9090", "pair"), beat("a:9090", "pair")));
        send(minutesApart * MINUTE, () -> List.of(beat("a:9090", "pair")));
        pass(20 * MINUTE);
        assertThat(paged()).containsExactly("a:9090");

        if (forgets) {
            fixture.monitor().execute(new Command.Forget(null, "a:9090", "ann", null), at(second));
        } else {
            fixture.resolve(second, pages().get(0).alert().id());
        }
        pass(HOUR);
        fixture.restart(second);
        pass(2 * DAY);
        assertThat(paged()).containsExactly("a:9090");
        assertThat(fixture.alerts()).isEmpty();

        fixture.put(second, beat("b:9090", "pair"));
        pass(20 * MINUTE);
        assertThat(paged()).containsExactly("a:9090", "b:9090");
    }

    @Test
    void retiringAnEarlierPartnerOrAStrangerKeepsThePage() {
        fixture.put(0, beat("a:9090", "pair"));
        send(MINUTE, () -> List.of(beat("b:9090", "pair"), beat("c:9090", "other")));
        pass(6 * MINUTE);
        fixture.monitor().execute(new Command.Forget(null, "a:9090", "ann", null), at(second));
        fixture.monitor().execute(new Command.Forget(null, "c:9090", "ann", null), at(second));
        pass(5 * MINUTE);

        assertThat(paged()).containsExactly("b:9090");
    }

    @Test
    void heartbeatPagesAlsoWhileItsSenderRepeatsOtherAlerts() {
        fixture.put(0, beat(PROMETHEUS, "a"));
        send(11 * MINUTE, () -> List.of(posted("PostgresDown", "db", PROMETHEUS)));
        assertThat(paged()).contains(PROMETHEUS);

        assertThat(fixture.resolve(second, fixture.alert("node_silent").id()).reason())
                .isNull();
        send(HOUR, () -> List.of(posted("PostgresDown", "db", PROMETHEUS)));
        assertThat(fixture.isOpen("node_silent")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"db, prom:9090", ", prom:9090", "db, ", ", "})
    void criticalAlertFromOutsideOutlastsItsSenderUntilSomebodyResolvesIt(String node, String sender) {
        send(MINUTE, () -> List.of(posted("PostgresDown", node, sender)));
        pass(2 * DAY);
        fixture.restart(second);
        pass(2 * DAY);
        assertThat(fixture.notified("PostgresDown")).noneMatch(one -> one.endsWith("RESOLVED"));

        assertThat(fixture.resolve(second, fixture.alert("PostgresDown").id()).reason())
                .isNull();
        pass(DAY);
        assertThat(fixture.alerts()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"db", PROMETHEUS})
    void itEndsWhenItsNodeOrItsSenderIsForgotten(String node) {
        send(MINUTE, () -> List.of(posted("PostgresDown", "db", PROMETHEUS)));
        pass(2 * DAY);
        fixture.monitor().execute(new Command.Forget(null, node, "ann", null), at(second));
        pass(MINUTE);

        assertThat(fixture.isOpen("PostgresDown")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {PROMETHEUS, "renamed:9090"})
    void itEndsWhenItsSenderOrAPartnerGoesOnWithoutIt(String living) {
        send(MINUTE, () -> List.of(posted("PostgresDown", "db", PROMETHEUS), beat(PROMETHEUS, "a")));
        pass(2 * DAY);
        send(HOUR, () -> List.of(beat(living, "a")));
        assertThat(fixture.isOpen("PostgresDown")).isTrue();
        send(DAY, () -> List.of(beat(living, "a")));

        assertThat(fixture.alerts()).isEmpty();
    }
}

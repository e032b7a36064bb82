package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static io.tocsin.monitor.SampleTelemetry.head;
import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.display.ChangesBefore;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Metric;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.port.Command;
import io.tocsin.notify.Digest;
import io.tocsin.notify.NotificationText;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.tocsin.tracking.Notification;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What changed just before an alert, with the default rules for changes. Time begins at 00:00 UTC. */
class ChangesTest {
    private static final List<String> SHIPPED = List.of(
            "change/restarts.csv",
            "change/versions.drl",
            "linux/linux.csv",
            "absence/node_silent.drl",
            "cause/node_failure.drl",
            "threshold/external.drl",
            "routing/log.drl");

    private static final String LIMITS = """
            alert,severity,metric,node,direction,limit,clear,hold,runbook
            errors,warning,errors,*,max,1,,,none: a test
            errors,critical,errors,*,max,100,,,none: a test
            failover,change,promoted,*,equals,1,,,none: a test
            """;

    private static final String ROUTES = """
            type,node,receivers
            reported_change|shop_*,named-*,slack
            ,db-*,slack
            """;

    private static final String EXCEPTIONS = """
            alert,node,becomes
            reported_change,db-raised,warning
            """;

    private static final String RULES = MonitorFixture.HEADER + """
            rule "all about a pager node is paged"
            when $a : Alert(state != AlertState.PENDING, node matches "pager-.*")
            then insertLogical(new Route($a.id(), "pagerduty")); end

            rule "a failover is told"
            when $a : Alert(state != AlertState.PENDING, alertType == "failover")
            then insertLogical(new Route($a.id(), "slack")); end

            rule "a careless rule makes a cause of any other alert"
            when $cause : Alert(node == "careless", alertType != "note") $a : Alert(node == "careless", alertType == "note")
            then insertLogical(new Consequence($a.id(), $cause.id())); end
            """;

    private static RuleSet rules;

    private MonitorFixture fixture = new MonitorFixture(rules);

    @BeforeAll
    static void loadRules() throws Exception {
        Map<String, String> files = new HashMap<>(Map.of(
                "site/limits.csv", LIMITS,
                "site/routes.csv", ROUTES,
                "site/exceptions.csv", EXCEPTIONS,
                "site/own.drl", RULES));
        for (String file : SHIPPED) {
            files.put(file, Files.readString(Path.of("rules", file)));
        }
        rules = RuleSet.of(files);
    }

    @AfterAll
    static void closeRules() {
        rules.close();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private JsonObject report(int second, String message, String... nodes) {
        return fixture.command(second, new Command.ReportChange("default", List.of(nodes), message, "ci").json())
                .answer();
    }

    private static Metric startedAt(String node, String name, int second, int started) {
        return metric(node, name, second, at(started).getEpochSecond());
    }

    private static Metric kernel(int second, String release) {
        return new Metric(head("db-1", second).labelled(Map.of("release", release)), "node_uname_info", 1);
    }

    private static ExternalAlert external(
            String node, String type, int second, Severity severity, Map<String, Object> context) {
        return new ExternalAlert(head(node, second), type, severity, type, context);
    }

    private Notification lastAbout(String type) {
        List<Notification> all = fixture.notifications.stream()
                .filter(one -> one.alert().alertType().equals(type))
                .toList();
        return all.get(all.size() - 1);
    }

    /** The line about changes in the latest message about an alert type; empty if it has none. */
    private String line(String type) {
        return NotificationText.lines(lastAbout(type), ZoneOffset.UTC).stream()
                .filter(line -> line.startsWith("Before this"))
                .findFirst()
                .orElse("");
    }

    @Test
    void messageNamesTheRebootAndTheKernelButNotTheRestartsThatTheyBring() {
        fixture.put(0, startedAt("db-1", "node_boot_time_seconds", 0, -90_000), kernel(0, "6.1.0"));
        fixture.put(
                190,
                metric("db-1", "errors", 190, 5),
                startedAt("db-1", "node_boot_time_seconds", 190, 130),
                startedAt("db-1", "redis_start_time_seconds", 190, 150),
                kernel(190, "6.12.9"));

        assertThat(NotificationText.lines(lastAbout("errors"), ZoneId.of("Europe/Vienna")))
                .contains("Before this: rebooted at 01:02 CET, new kernel 6.12.9");
    }

    @Test
    void alertNamesTheLatestThreeOfItsOwnNode() {
        for (int i = 1; i <= 4; i++) {
            report(i * 180, "deploy " + i, "db-1");
        }
        report(800, "deploy elsewhere", "db-2");
        fixture.put(900, metric("db-1", "errors", 900, 5));

        assertThat(line("errors"))
                .isEqualTo("Before this: deploy 2 at 00:06 UTC, deploy 3 at 00:09 UTC, deploy 4 at 00:12 UTC");
    }

    @Test
    void restartsOfManyServicesDoNotDisplaceTheirDeploy() {
        report(0, "deployed", "db-1");
        for (int i = 0; i < 30; i++) {
            for (int second : List.of(10, 20)) {
                Map<String, String> labels = Map.of("name", "c" + i);
                fixture.put(
                        i * 20 + second,
                        new Metric(
                                head("db-1", i * 20 + second).labelled(labels), "container_started_seconds", second));
            }
        }
        fixture.put(700, metric("db-1", "errors", 700, 5));

        assertThat(line("errors"))
                .startsWith("Before this: deployed at 00:00 UTC, container c28 restarted at")
                .endsWith("container c29 restarted");
    }

    @Test
    void restartCountsForFiveMinutes() {
        fixture.put(10, startedAt("lb", "haproxy_process_start_time_seconds", 10, 0));
        fixture.put(550, startedAt("lb", "redis_start_time_seconds", 550, 545));
        fixture.put(840, metric("lb", "errors", 840, 5));

        assertThat(line("errors")).isEqualTo("Before this: Redis started at 00:09 UTC");
    }

    @Test
    void changeCountsForHalfAnHourAndNotAfterTheAlert() {
        report(0, "too old", "db-1");
        report(2, "just in time", "db-1");
        fixture.put(1801, metric("db-1", "errors", 1801, 5));
        report(1810, "the repair", "db-1");
        fixture.put(1820, metric("db-1", "errors", 1820, 6));
        fixture.acknowledge(1830, fixture.alert("errors").id(), null);
        fixture.restart(1840);

        assertThat(ChangesBefore.text(fixture.alert("errors"))).isEqualTo("just in time at 2026-01-01T00:00:02Z");
    }

    @Test
    void alertThatGetsWorseHoursLaterNamesWhatCameBeforeThat() {
        report(0, "first deploy", "db-1");
        fixture.put(60, metric("db-1", "errors", 60, 5));
        report(7200, "second deploy", "db-1");
        fixture.put(7260, metric("db-1", "errors", 7260, 500));
        assertThat(line("errors")).isEqualTo("Before this: second deploy at 02:00 UTC");

        fixture.put(7270, metric("db-1", "errors", 7270, 0));
        assertThat(line("errors")).as("the message about the end").isEmpty();
    }

    @Test
    void resolvedChangeIsNamedAfterARestartFromTheDatabase(@TempDir Path data) throws Exception {
        try (Store store = TestStores.sqlite(data, new ManualClock(at(1400)))) {
            fixture.close();
            fixture = new MonitorFixture(rules, store, "default");
            report(0, "deployed shop 1.4", "db-1", "db-raised");
            fixture.restart(300);
            assertThat(fixture.alerts()).hasSize(2);
            fixture.advance(600);
            assertThat(fixture.alerts()).isEmpty();
            fixture.restart(1400);

            for (String node : List.of("db-1", "db-raised")) {
                fixture.put(1500, metric(node, "errors", 1500, 5));
                assertThat(line("errors")).as(node).isEqualTo("Before this: deployed shop 1.4 at 00:00 UTC");
            }
            assertThat(store.summaries().fired(at(0), at(1), false, 10))
                    .as("what reports read")
                    .singleElement()
                    .matches(one -> one.node().equals("db-raised") && !one.change());
        }
    }

    @Test
    void resolvedChangeIsNamedAfterAJumpOfTheClock() {
        report(0, "deployed", "db-1");
        fixture.jumpClock(900, 8100, 7200);
        fixture.put(8160, metric("db-1", "errors", 8160, 5));

        assertThat(line("errors")).isEqualTo("Before this: deployed at 02:00 UTC");
    }

    @Test
    void reportIsNoSignOfLife() {
        fixture.put(0, metric("db-1", "errors", 0, 0));
        JsonObject answer = report(50, "deployed", "db-1", "typo");
        fixture.advance(100);
        assertThat(line("node_silent")).isEqualTo("Before this: deployed at 00:00 UTC");
        report(110, "deployed again", "db-1");
        fixture.advance(3600);

        try (MonitorFixture undisturbed = new MonitorFixture(rules)) {
            undisturbed.put(0, metric("db-1", "errors", 0, 0));
            undisturbed.advance(3600);
            assertThat(fixture.transitions("node_silent"))
                    .isNotEmpty()
                    .isEqualTo(undisturbed.transitions("node_silent"));
        }
        assertThat(answer.getJsonArray("unknown_nodes")).containsExactly("typo");
        assertThat(fixture.monitor().session().nodes()).containsExactly("db-1");
        assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactly("node_silent");
    }

    @Test
    void reportFindsANodeByItsShortName() {
        fixture.put(0, metric("db-1.example.org", "errors", 0, 0));

        assertThat(report(10, "deployed", "db-1").getJsonArray("unknown_nodes")).isEmpty();
        assertThat(fixture.alert("reported_change").node()).isEqualTo("db-1.example.org");
    }

    @Test
    void changePassesTheRowsAndRulesThatDoNotNameItsType() {
        report(0, "deployed", "db-1", "pager-1");
        fixture.put(1, startedAt("db-1", "redis_start_time_seconds", 1, 0));

        assertThat(fixture.notified("reported_change")).containsExactly("log FIRED", "log FIRED");
        assertThat(fixture.notified("service_restarted")).containsExactly("log FIRED");
    }

    @Test
    void rowOrRuleThatNamesItsTypeGetsAChange() {
        report(0, "deployed", "named-1");
        fixture.put(1, metric("web-1", "promoted", 1, 1));

        assertThat(fixture.notified("reported_change")).containsExactlyInAnyOrder("log FIRED", "slack FIRED");
        assertThat(fixture.notified("failover")).containsExactlyInAnyOrder("log FIRED", "slack FIRED");
    }

    @Test
    void rebootAndRaisedChangeAreRoutedLikeAnyAlert() {
        report(0, "deployed", "db-raised");
        fixture.put(1, startedAt("db-1", "node_boot_time_seconds", 1, 0));

        assertThat(fixture.notified("reported_change")).containsExactlyInAnyOrder("log FIRED", "slack FIRED");
        assertThat(fixture.notified("linux_rebooted")).containsExactlyInAnyOrder("log FIRED", "slack FIRED");
    }

    @Test
    void changeIsNeitherConsequenceNorCause() {
        report(0, "deployed", "db-1", "careless");
        fixture.put(
                1,
                external("db-1", "node_failure", 1, Severity.CRITICAL, Map.of()),
                external("careless", "note", 1, Severity.INFO, Map.of()));

        assertThat(fixture.alerts()).hasSize(4).allMatch(one -> one.suppression() == null && one.incident() == null);
    }

    @Test
    void outageNamesWhatMostOfItsServersShare() {
        String[] fleet = IntStream.range(0, 1000).mapToObj(i -> "s" + i).toArray(String[]::new);
        assertThat(report(0, "deployed agent 2.0", fleet).getJsonArray("alert_ids"))
                .hasSize(1000);
        report(10, "edited by hand", "s1", "s2");
        List<String> lost = List.of("s1", "s2", "s3", "other");
        fixture.put(60, external(null, "outage", 60, Severity.CRITICAL, Map.of("nodes", lost)));

        assertThat(line("outage")).isEqualTo("Before this: deployed agent 2.0 on 3 of 4 servers at 00:00 UTC");
        assertThat(fixture.notified("reported_change")).allMatch(one -> one.startsWith("log "));
    }

    @Test
    void messageAboutSeveralAlertsNamesWhatTheirNodesShare() {
        report(0, "deployed shop 1.4", "db-1", "db-2");
        fixture.put(60, List.<Telemetry>of(metric("db-1", "errors", 60, 5), metric("db-2", "errors", 60, 5)));
        List<Notification> toSlack = fixture.notifications.stream()
                .filter(one -> one.receiver().equals("slack"))
                .toList();

        assertThat(new Digest(toSlack, at(60)).belowTitle(ZoneOffset.UTC))
                .containsExactly("2 warnings fired", "Before this: deployed shop 1.4 on both servers at 00:00 UTC");
    }

    @Test
    void contextOfAnotherSystemCannotBreakAMessage() {
        Map<String, Object> odd =
                Map.of("alert_id", "a", "alert_type", "b", "message", "c", "at", "+999999999-01-01T00:00:00Z");
        fixture.put(0, external("db-1", "odd", 0, Severity.WARNING, Map.of("changes_before", List.of(7, odd))));

        assertThat(line("odd")).isEmpty();
    }
}

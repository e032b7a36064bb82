package io.tocsin.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.model.UnknownImpact;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a message words hosts with long names, other alerts and the alerts of Prometheus. */
class NotificationTextTest {
    private static final Instant AT = Instant.parse("2026-11-23T13:30:00Z");
    private static final String HOST = "web-1.vie.example.org";

    private static AlertBuilder alert(String type, String node, String message) {
        return AlertBuilder.of(new AlertKey("default", type, node == null ? "switch sw1" : node), AT)
                .node(node)
                .says(Severity.CRITICAL, message.replace("HOST", HOST))
                .state(AlertState.FIRING)
                .firedAt(AT)
                .revision(1, AT);
    }

    private static Notification notification(Alert alert, ChangeKind change, ChangeReason reason, String detail) {
        return new Notification(
                alert,
                "team",
                change,
                reason,
                detail,
                false,
                false,
                true,
                false,
                AT,
                NotificationState.PENDING,
                null,
                AT,
                List.of(),
                null);
    }

    private static Notification fired(Alert alert) {
        return notification(alert, ChangeKind.FIRED, null, alert.message());
    }

    /** The title and the lines, without the last one, which says since when. */
    private static String shown(Notification one) {
        List<String> lines = NotificationText.lines(one, ZoneOffset.UTC);
        String text = String.join("\n", lines.subList(0, lines.size() - 1));
        return (NotificationText.title(one) + "\n" + text).strip().replace(HOST, "HOST");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (at once (ann)) (to oncall)                     | at once (ann); to oncall
            (to oncall (nobody)); bob is cut off (no phone) | to oncall (nobody); bob is cut off (no phone)
            """)
    void bracketsOfADetailStayInPairs(String detail, String shown) {
        Alert alert = alert("broken", HOST, "it is broken")
                .firedWith("it is broken", null)
                .alert();
        Notification one = notification(alert, ChangeKind.FIRED, null, "it is broken " + detail);

        assertThat(NotificationText.detail(one)).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HOST is down: nothing heard since 13:28 UTC, HOST:9100 cannot be reached | HOST is down \
                | Nothing heard since 13:28 UTC, port 9100 cannot be reached \
                | HOST is down: nothing heard since 13:28 UTC, port 9100 cannot be reached
            HOST answers, but nothing was heard, does its exporter run? | HOST answers, but nothing was heard \
                | Does its exporter run? | HOST answers, but nothing was heard, does its exporter run?
            page is unhealthy: https://HOST/cart returned status 503 | HOST: page is unhealthy \
                | https://HOST/cart returned status 503 | HOST: page is unhealthy: /cart returned status 503
            page is unhealthy: https://HOST:8443/: the connection was refused | HOST: page is unhealthy \
                | https://HOST:8443/: the connection was refused | HOST: page is unhealthy: the connection was refused
            queue is full: 900 jobs | HOST: queue is full: 900 jobs | '' | HOST: queue is full: 900 jobs
            ERROR: the nightly export has written no file at all | HOST: ERROR: the nightly export has written no file at all \
                | '' | HOST: ERROR: the nightly export has written no file at all
            """)
    void titleNamesTheHostOnceAndLeavesTheReasonToTheText(String message, String title, String text, String line) {
        Notification one = fired(alert("broken", HOST, message).alert());
        assertThat(shown(one)).isEqualTo((title + "\n" + text).strip());
        assertThat(NotificationText.oneLine(one, ZoneOffset.UTC)).isEqualTo(line.replace("HOST", HOST));
    }

    @Test
    void nodeIsNamedAlthoughAUrlBeginsWithIt() {
        Notification one =
                fired(alert("component_unhealthy", "shop", "page is unhealthy: https://shop.example.org/ returned 500")
                        .alert());
        assertThat(NotificationText.oneLine(one, ZoneOffset.UTC))
                .isEqualTo("shop: page is unhealthy: https://shop.example.org/ returned 500");
    }

    @Test
    void silentPrometheusSaysWhatIsMissingUnlessItsRuleHasOtherWords() {
        AlertBuilder silent = alert("node_silent", "vm:9090", "vm:9090 has not reported since 2026-11-23T13:25:00Z");
        assertThat(shown(fired(silent.alert()))).isEqualTo("vm:9090 has not reported since 13:25 UTC");
        silent.context(Map.of(UnknownImpact.MONITORING_SYSTEM, true));
        assertThat(shown(fired(silent.alert())))
                .isEqualTo("monitoring system vm:9090 is silent\n"
                        + "Its alerts are missing since 13:25 UTC, and Prometheus may be down");
        assertThat(shown(fired(silent.says(Severity.WARNING, "vm:9090 is gone").alert())))
                .isEqualTo("vm:9090 is gone");
    }

    private static AlertBuilder deadSwitch() {
        return alert(
                        "nodes_unreachable",
                        null,
                        "switch sw1 may be down: HOST and web-2.vie.example.org cannot be reached")
                .value(2, null, null)
                .context(Map.of("nodes", List.of(HOST, "web-2.vie.example.org")));
    }

    @Test
    void valueIsLeftOutIfTheMessageHasItInAnotherUnit() {
        assertThat(shown(fired(alert("certificate", "n1", "it has 47 hours 41 minutes left")
                        .value(171681.25, null, null)
                        .alert())))
                .isEqualTo("n1: it has 47 hours 41 minutes left");
    }

    @Test
    void valueHasTheUnitOfItsOwnNumberInTheMessage() {
        assertThat(shown(fired(alert("latency", "n1", "p95 was 20 % lower, and is at 95 ms")
                        .value(95, null, null)
                        .alert())))
                .endsWith("\nValue: 95 ms");
    }

    @Test
    void valueOfADefaultAlertIsLeftOutIfNothingSaysWhatItMeasures() {
        assertThat(shown(fired(alert("mysql_galera_paused", "n1", "writes hang")
                        .value(950_000_000, null, null)
                        .runbook("docs/runbooks/mysql.md#mysql_galera_paused")
                        .alert())))
                .isEqualTo("n1: writes hang");
    }

    @Test
    void valueIsLeftOutIfItCountsTheNodes() {
        assertThat(shown(fired(deadSwitch().alert())))
                .isEqualTo("switch sw1 may be down\nHOST and web-2.vie.example.org cannot be reached");
        assertThat(shown(fired(alert("queue", "n1", "the queue grows")
                        .value(2, null, null)
                        .alert())))
                .isEqualTo("n1: the queue grows\nValue: 2");
    }

    @Test
    void endQuotesWhatTheAlertSaid() {
        Alert over = deadSwitch()
                .state(AlertState.RESOLVED)
                .resolution(new Resolution(AT.plusSeconds(60), "back to normal", null))
                .alert();
        assertThat(shown(notification(over, ChangeKind.RESOLVED, null, "back to normal")))
                .isEqualTo("Resolved after 1 minute: \"switch sw1 may be down\"\n"
                        + "It said: \"HOST and web-2.vie.example.org cannot be reached\"\nBack to normal");
    }

    @Test
    void endTurnsNoRiskIntoAFact() {
        String risk = "PostgreSQL cannot archive its WAL, so backups are incomplete and the disk fills";

        assertThat(titleOfEnd(risk)).isEqualTo("Resolved after 1 minute: \"n1: " + risk + "\"");
        assertThat(titleOfEnd("Redis is down, or refuses its exporter"))
                .isEqualTo("Resolved: Redis is back on n1 after 1 minute");
    }

    @Test
    void consequencesThatOnlyRepeatTheirCauseInOtherTermsAreLeftOut() {
        Map.of(
                        "program_unresponsive",
                        List.of(
                                "health_check_failed n1/redis",
                                "health_check_timeout n1/redis",
                                "check_silent n1/redis"),
                        "redis_memory_full",
                        List.of("redis_work_stopped n1"),
                        "memory_leak",
                        List.of("memory_usage n1"))
                .forEach((type, names) -> assertThat(shown(
                                fired(alert(type, "n1", "it fails").alert().in(new Incident("1", names, 0)))))
                        .doesNotContain("Also affected"));
    }

    private static String titleOfEnd(String message) {
        Alert over = alert("service", "n1", message)
                .state(AlertState.RESOLVED)
                .resolution(new Resolution(AT.plusSeconds(60), "back to normal", null))
                .alert();
        return NotificationText.title(notification(over, ChangeKind.RESOLVED, null, "back to normal"));
    }

    private static String consequences(AlertBuilder cause, int more, List<String> names) {
        Alert alert = cause.alert()
                .in(new Incident(
                        "1",
                        names.stream().map(one -> one.replace("HOST", HOST)).toList(),
                        more));
        return shown(fired(alert))
                .lines()
                .filter(line -> line.startsWith("Also affected: "))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void consequencesAreListedByNodeWithoutLabels() {
        assertThat(consequences(
                        deadSwitch(),
                        2,
                        List.of(
                                "node_failure HOST",
                                "InstanceDown HOST{env=prod, instance=HOST:9100, job=node}",
                                "InstanceDown web-2.vie.example.org{env=prod, job=node}",
                                "node_failure web-2.vie.example.org",
                                "checkin web-2.fra.example.org{checkin=backup}",
                                "nodes_silent rack r1",
                                "High load db-1{job=node, mountpoint=/var}")))
                .isEqualTo(
                        "Also affected: High load (/var) on db-1; nodes silent on rack r1;"
                                + " InstanceDown, node failure on web-1 and web-2; checkin (backup) on web-2.fra.example.org and 2 more");
        assertThat(consequences(
                        alert("node_failure", HOST, "HOST is down"),
                        0,
                        List.of("disk_usage HOST//var", "Slow HOST{a=1, b=1}", "Slow HOST{a=2, b=1}")))
                .isEqualTo("Also affected: 2 × Slow, disk usage (/var)");
    }

    @Test
    void consequencesThatFindNoRoomAreCounted() {
        List<String> names = IntStream.range(0, 10)
                .mapToObj(i -> "node_failure " + "n".repeat(60) + i)
                .toList();
        assertThat(consequences(deadSwitch(), 90, names)).hasSizeLessThan(320).endsWith("n3 and 96 more");
    }

    @Test
    void causeThatHasEndedIsNamedWithoutItsLabels() {
        Alert disk = alert("disk_usage", "n1", "/var is full").alert();
        String stands = " is over; the alert still stands";
        assertThat(shown(notification(
                        disk, ChangeKind.FIRED, ChangeReason.RELEASED, "InstanceDown n2{job=node, team=db}" + stands)))
                .endsWith("\nStill failing after the end of InstanceDown on n2");
        assertThat(shown(notification(disk, ChangeKind.FIRED, ChangeReason.RELEASED, "node_silent n1" + stands)))
                .endsWith("\nStill failing after the end of node silent");
        assertThat(shown(notification(
                        disk, ChangeKind.FIRED, null, "InstanceDown n2{job=node, team=db} has not fired so far")))
                .isEqualTo("n1: /var is full");
        assertThat(shown(notification(disk, ChangeKind.FIRED, ChangeReason.RELEASED, "silence by ann" + stands)))
                .endsWith("\nStill failing after the silence by ann");
    }

    @Test
    void alertOfPrometheusSaysItsSummaryOnceAndASwitchOnlyIfItIsAboutThat() {
        Map<String, String> labels = Map.of("job", "node", "switch", "sw2");
        assertThat(shown(fired(alert("HighErrorRate", HOST, "Many HTTP 5xx on HOST: 7 % of the requests fail.")
                        .labels(labels)
                        .alert())))
                .isEqualTo("Many HTTP 5xx on HOST\n7 % of the requests fail.\nAlert: HighErrorRate");
        assertThat(NotificationText.title(fired(alert("SwitchPortErrors", "snmp", "Many errors")
                        .labels(labels)
                        .alert())))
                .isEqualTo("Many errors: snmp switch sw2");
    }

    @Test
    void consequencesThatOnlyRepeatThatTheNodeIsDownAreLeftOut() {
        AlertBuilder down = alert("node_failure", HOST, "HOST is down");
        assertThat(shown(fired(down.alert().in(new Incident("1", List.of("node_silent " + HOST), 0)))))
                .doesNotContain("Also affected");
        assertThat(consequences(down, 0, List.of("node_silent vm-1"))).endsWith("node silent on vm-1");
    }

    private static Notification siteEnded(String node, Resolution.Basis basis) {
        Alert over = alert("component_unhealthy", node, node + " is down: status 502 from https://" + node)
                .state(AlertState.RESOLVED)
                .resolution(new Resolution(AT.plusSeconds(485), "back to normal", null, null, basis))
                .alert();
        return notification(over, ChangeKind.RESOLVED, null, "back to normal");
    }

    @Test
    void siteIsBackOnlyAfterAGoodReading() {
        assertThat(shown(siteEnded("shop", Resolution.Basis.RECOVERY)))
                .isEqualTo(
                        "Resolved: shop is back after 8 minutes\nThe fault was: status 502 from https://shop\nBack to normal");
        assertThat(shown(siteEnded("shop", Resolution.Basis.RULES)))
                .isEqualTo(
                        "Closed unconfirmed after 8 minutes: \"shop is down\"\nIt said: \"status 502 from https://shop\"\n"
                                + "The rules were changed, and nothing has confirmed a repair");
    }

    @Test
    void digestGivesNoCheckMarkToAnEndWithoutAGoodReading() {
        Digest both = new Digest(
                List.of(siteEnded("shop", Resolution.Basis.RECOVERY), siteEnded("blog", Resolution.Basis.RULES)), AT);

        assertThat(both.title(ZoneOffset.UTC)).isEqualTo("2 alerts closed, 1 of them unconfirmed");
        assertThat(both.lines(ZoneOffset.UTC))
                .extracting(Digest.Line::text)
                .containsExactly(
                        "ℹ️ Closed unconfirmed after 8 minutes: \"blog is down: status 502 from https://blog\" (the rules were changed)",
                        "✅ Resolved: shop is back after 8 minutes");
    }

    @Test
    void returnThatAnEarlierReleaseHasStoredReadsAsAFailure() {
        Alert disk = alert("disk_usage", "n1", "/var is full").alert();

        assertThat(shown(notification(
                        disk, ChangeKind.FIRED, null, "/var is full (back after 3m24s, so its escalation goes on)")))
                .containsIgnoringCase("failing again after 3 minutes")
                .doesNotContain("escalation");
    }

    @Test
    void consequenceIsNamedWithoutItsMetric() {
        assertThat(consequences(
                        alert("broken", HOST, "it hangs"),
                        0,
                        List.of("postgresql_lock_waits HOST/pg_queries_beside_lock")))
                .isEqualTo("Also affected: postgresql lock waits");
    }

    @Test
    void figuresReadWellAtTheirExtremes() {
        assertThat(shown(fired(alert("errors", "n1", "at least 100 % fail for 1 minutes, not 2.1 minutes")
                        .alert())))
                .isEqualTo("n1: 100 % fail for 1 minute, not 2.1 minutes");
    }

    @Test
    void riseRepeatsNeitherItsTitleNorItsDisk() {
        Alert disk = AlertBuilder.of(new AlertKey("default", "disk_full", "n1//var"), AT)
                .node("n1")
                .says(Severity.CRITICAL, "/var is filling up")
                .state(AlertState.FIRING)
                .alert()
                .in(new Incident("1", List.of("disk_usage n1//var"), 0));

        assertThat(NotificationText.lines(
                        notification(disk, ChangeKind.RAISED, null, "from warning to critical"), ZoneOffset.UTC))
                .containsExactly("Open since 13:30 UTC");
    }

    @Test
    void siteThatFailedOftenIsBackToo() {
        assertThat(titleOfEnd("n1 failed 6 of its last 62 checks: status 502"))
                .isEqualTo("Resolved: n1 is back after 1 minute");
    }
}

package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.report.Period;
import io.tocsin.report.ProblemFilter;
import io.tocsin.report.ReportCsv;
import io.tocsin.report.Reports;
import io.tocsin.store.kept.Note;
import io.tocsin.store.kept.SentMessage;
import io.tocsin.store.kept.SentMessage.Kind;
import io.tocsin.store.kept.SentMessage.Outcome;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Reports on what is in each kind of database. */
@Execution(ExecutionMode.CONCURRENT)
class StoredReportsTest {
    private static final Instant NOW = T0.plus(Duration.ofDays(89));
    private static final ProblemFilter ALL = search(null);

    /** {@link OnPostgresTest} sets the other kind. */
    TestDatabase backing = TestDatabase.SQLITE;

    @TempDir
    Path data;

    private final Vertx vertx = Vertx.vertx();
    private volatile Instant now = NOW;
    private Store store;
    private Reports reports;

    @BeforeEach
    void open() {
        store = backing.open(data);
        reports = new Reports(
                vertx, store, new OnCall(Set.of(), OnCallSettings.NONE), () -> ZoneId.of("Europe/Vienna"), () -> now);
    }

    @AfterEach
    void close() {
        store.close();
        vertx.close().await();
    }

    private static ProblemFilter search(String text) {
        return new ProblemFilter(Set.of(), Set.of(), null, null, null, text);
    }

    private static StoredAlert ended(String node, Instant since) {
        return SampleTransactions.life("main", node, 1, 3, AlertState.RESOLVED, since, "memory at 90 %");
    }

    private static StoredAlert because(StoredAlert cause, StoredAlert life) {
        return life.with(life.alert()
                .suppressed(new Suppression(
                        Suppression.Kind.CONSEQUENCE, cause.alert().id(), null, "", T0, null)));
    }

    private void write(StoredAlert... lives) {
        done(store.commit(SampleTransactions.of(
                "main",
                store.claim("main").epoch(),
                Stream.of(lives).map(one -> change(one)).toList(),
                List.of())));
    }

    private void execute(String... changes) throws SQLException {
        try (Connection connection = backing.connect(data);
                Statement statement = connection.createStatement()) {
            for (String sql : changes) {
                statement.execute(sql);
            }
        }
    }

    private Period period(String since) {
        return reports.period(since, null, null);
    }

    private JsonObject problems(String since, ProblemFilter filter) {
        return reports.problems(period(since), filter, 0, 50).await().toJsonObject();
    }

    private static List<JsonObject> list(JsonObject json, String field) {
        return json.getJsonArray(field).stream().map(JsonObject.class::cast).toList();
    }

    @Test
    void consequencesFoldUnderTheirRootAlsoAsAnEarlierVersionStoredThem() throws SQLException {
        StoredAlert root = ended("switch", T0);
        StoredAlert node = because(root, ended("n1", T0.plusSeconds(3600)));
        write(root, node, because(node, ended("disk", T0.plusSeconds(3601))), ended("other", T0.plusSeconds(7200)));
        // the root fired before this period
        JsonObject folded = problems("2026-03-01 11:30", ALL);

        assertThat(list(folded, "problems"))
                .extracting(one -> one.getString("subject"), one -> one.getInteger("consequence_count"))
                .containsExactly(tuple("other", 0), tuple("switch", 2));
        assertThat(list(problems("90d", search("DISK")), "problems"))
                .extracting(one -> one.getString("subject"))
                .containsExactly("switch");

        execute("UPDATE alert SET summary_revision = NULL, suppression = NULL, suppressed_by = NULL");
        assertThat(problems("2026-03-01 11:30", ALL)).isEqualTo(folded);
        assertThat(store.summarizeOldAlerts()).isEqualTo(4);
        assertThat(problems("2026-03-01 11:30", ALL)).isEqualTo(folded);
    }

    @Test
    void actionsAndVerdictsDecideWhatIsNeedless() {
        StoredAlert acknowledged = SampleTransactions.life("main", "acked", 1, 2, AlertState.ACKNOWLEDGED);
        StoredAlert real = ended("real", T0);
        StoredAlert noise = SampleTransactions.resolvedBy(ended("noise", T0), "bob");
        write(acknowledged, real, noise, ended("ignored", T0));
        write(ended("acked", T0));
        done(store.notes()
                .add(new Note("a", real.alert().id(), real.alert().key(), NOW, "ann", Note.Verdict.REAL, "")));
        done(store.notes()
                .add(new Note("b", noise.alert().id(), noise.alert().key(), NOW, "ann", Note.Verdict.NOISE, "")));

        assertThat(list(reports.report(period("90d")).await().toJsonObject(), "noise")
                        .get(0)
                        .getMap())
                .containsAllEntriesOf(Map.of(
                        "problems",
                        4,
                        "nobody_acted",
                        2,
                        "ended_by_itself",
                        2,
                        "needless",
                        2,
                        "marked_noise",
                        1,
                        "marked_real",
                        1,
                        "tune",
                        "./tocsin tune memory_usage"));
    }

    @Test
    void responseToALaterAlertOfACrashLoopCountsForTheEarlierOnes() {
        for (int life = 1; life <= 4; life++) {
            // the first one ended long before the others
            Instant since = T0.plusSeconds(life == 1 ? 0 : 3600 + 300L * life);
            AlertState state = life == 4 ? AlertState.ACKNOWLEDGED : AlertState.RESOLVED;
            StoredAlert one = SampleTransactions.life("main", "n1", life, 3, state, since, "down");
            write(one.with(
                    AlertBuilder.like(one.alert()).severity(Severity.CRITICAL).alert()));
        }

        assertThat(list(reports.report(period("90d")).await().toJsonObject(), "noise")
                        .get(0)
                        .getMap())
                .containsAllEntriesOf(Map.of("problems", 4, "nobody_acted", 1, "needless", 1));
    }

    @Test
    void labelThatBeginsLikeAFormulaStaysText() {
        StoredAlert life = ended("n1", T0);
        write(life.with(life.alert().labelled(Map.of("team", "=HYPERLINK(\"x\",1)", "z", "a;@b"), List.of())));

        assertThat(reports.problemsCsv(period("90d"), ALL).await().toString())
                .contains(
                        ",label_team,label_z,acknowledged_at,seconds_to_acknowledge\r\n", ",2026-03-01 11:00:30+01:00,")
                .endsWith(",\"'=HYPERLINK(\"\"x\"\",1)\",\"a;'@b\",,\r\n");
    }

    @Test
    void reviewOfAMonthHasTheTimesToAcknowledgeOfThatMonthAlone() {
        // it begins in February, and fires in March
        Instant midnight = Instant.parse("2026-02-28T23:00:00Z");
        write(SampleTransactions.life("main", "=n1", 1, 2, AlertState.ACKNOWLEDGED, midnight.minusSeconds(10), "m"));
        write(
                ended("=n1", midnight.minusSeconds(10)),
                SampleTransactions.withRules(ended("n2", T0), "two"),
                ended("february", midnight.minusSeconds(31)),
                ended("april", Instant.parse("2026-03-31T22:00:00Z")));
        now = Instant.parse("2026-04-02T10:00:00Z");
        Period march = period("last-month");

        assertThat(reports.problemsCsv(march, ALL).await().toString().lines())
                .satisfiesExactly(
                        names -> assertThat(names)
                                .isEqualTo(
                                        "problem_id,alert_id,fired_at,resolved_at,seconds,severity,cluster,alert_type,"
                                                + "node,subject,message,silenced,acted_by,verdict,acknowledged_at,seconds_to_acknowledge"),
                        unacknowledged ->
                                assertThat(unacknowledged).contains(",n2,").endsWith(",,"),
                        acknowledged -> assertThat(acknowledged).endsWith(",ann,,2026-03-01 00:01:20+01:00,60"));
        assertThat(reports.reportCsv(march, ReportCsv.Table.STATISTICS)
                        .await()
                        .toString()
                        .lines())
                .startsWith(
                        "by,name,fired,resolved,mtta_seconds,mttr_seconds",
                        "all,,2,2,60,120",
                        "severity,warning,2,2,60,120")
                .contains("rule,two,1,1,,120")
                .endsWith("node,\"'=n1\",1,1,60,120", "node,n2,1,1,,120");
    }

    @Test
    void weekWithTheStartOfSummerTimeHas167HoursAndItsNightsFollowTheClock() {
        Instant begin = Instant.parse("2026-03-20T00:00:00Z");
        done(store.duties().begin(begin));
        List<DutyLog.Entry> inTwoRotas =
                List.of(new DutyLog.Entry("db", "ann", begin, NOW), new DutyLog.Entry("web", "ann", begin, NOW));
        assertThat(done(store.duties().append(begin, NOW, inTwoRotas))).isTrue();
        assertThat(done(store.duties().append(begin, NOW, inTwoRotas)))
                .as("by a second member")
                .isFalse();
        // 06:30 on Saturday, and 07:30 on Sunday; then Monday 00:30, which was still Sunday in winter
        for (String at : List.of("2026-03-28T05:30:00Z", "2026-03-29T05:30:00Z", "2026-03-29T22:30:00Z")) {
            store.messages().add(page(at, Outcome.SENT, 1));
        }
        store.messages().add(page("2026-03-25T01:00:00Z", Outcome.FAILED, 2));
        store.messages().add(page("2026-03-25T01:00:00Z", Outcome.SENT, 1));
        Period week = reports.period("2026-03-23", "2026-03-29", null);

        await().untilAsserted(() -> assertThat(reports.reportCsv(week, ReportCsv.Table.PEOPLE)
                        .await()
                        .toString()
                        .lines())
                .containsExactly(
                        "name,hours_on_call,interruptions,at_night,at_weekend,pages,messages,push,sms,call",
                        "ann,167.0,2,1,2,2,3,0,3,0"));

        store.purge(NOW.plus(Duration.ofDays(91)));
        assertThat(store.messages().byReceiver(begin, NOW)).isEmpty();
        assertThat(store.duties().within(begin, NOW)).isEqualTo(new DutyLog.Recorded(begin, NOW, List.of()));
        done(store.duties().rewind(T0.plus(Duration.ofDays(30))));
        assertThat(store.duties().within(begin, NOW).until()).isEqualTo(T0.plus(Duration.ofDays(30)));
    }

    private static SentMessage page(String at, Outcome outcome, long version) {
        return new SentMessage(at, Instant.parse(at), "ann/sms", "ann", Kind.PAGE, outcome, List.of("a-1"), version);
    }

    @Test
    @Release
    void fiftyThousandAlertsAreCompleteAndOneMoreIsCutShort() throws SQLException {
        StoredAlert life = SampleTransactions.withRules(ended("n0", T0), "memory is high");
        write(life.with(life.alert().labelled(Map.of("team", "db", "env", "prod"), List.of())));
        String numbers =
                "WITH RECURSIVE n (i) AS (SELECT CAST(1 AS BIGINT) UNION ALL SELECT i + 1 FROM n WHERE i < 49999) ";
        String same =
                "cluster, severity, state, updated_at, revision, life, fired_by, document, tracking, because, packed, message,"
                        + " summary_revision, labels";
        String later = " + i * 150000000";
        execute(
                numbers
                        + "INSERT INTO alert (id, alert_type, subject, node, began_at, fired_at, resolved_at, suppression,"
                        + " suppressed_by, " + same
                        + ") SELECT 'a-' || i, 'type_' || (i % 40), 'n' || (i % 2000), 'n' || (i % 2000),"
                        + " began_at" + later + ", fired_at" + later + ", resolved_at" + later
                        + ", CASE WHEN i % 5 = 2 THEN 'consequence' END, CASE WHEN i % 5 = 2 THEN 'a-' || (i - 1) END, "
                        + same + " FROM alert, n",
                "INSERT INTO message SELECT id || k, fired_at + k, 'r' || k, CASE WHEN k = 1 THEN 'ann' END,"
                        + " CASE WHEN k = 1 THEN 'page' ELSE 'alert' END, 'sent', id || '\n', 0"
                        + " FROM alert, (SELECT 1 AS k UNION SELECT 2 UNION SELECT 3) copies");

        JsonObject report = timed("report", () -> reports.report(period("90d"))).toJsonObject();
        assertThat(report.getString("cut_short")).isNull();
        assertThat(report.getJsonObject("totals").getMap())
                .containsAllEntriesOf(Map.of("alerts", 50_000, "problems", 40_000, "messages", 150_000));
        assertThat(timed("first page", () -> reports.problems(period("90d"), ALL, 0, 50))
                        .toJsonObject()
                        .getInteger("total"))
                .isEqualTo(40_000);
        assertThat(timed("search", () -> reports.problems(period("90d"), search("team=db n1999"), 0, 50))
                        .toJsonObject()
                        .getInteger("total"))
                .isEqualTo(25);

        write(ended("one more", NOW.minusSeconds(3600)));
        now = NOW.plusSeconds(15);
        assertThat(timed("problems", () -> reports.problems(period("90d"), ALL, 0, 50))
                        .toJsonObject()
                        .getString("cut_short"))
                .startsWith("Cut short: this period has more than 50,000 alerts");
        assertThat(timed("csv", () -> reports.problemsCsv(period("90d"), ALL))
                        .toString()
                        .lines()
                        .skip(50_001))
                .singleElement()
                .asString()
                .contains("Cut short");
    }

    /** Prints the time, which says little on a loaded machine and is therefore not checked. */
    private Buffer timed(String what, Supplier<Future<Buffer>> request) {
        long start = System.nanoTime();
        Buffer answer = request.get().await();
        System.out.println(backing + " " + what + ": " + (System.nanoTime() - start) / 1_000_000 + " ms");
        return answer;
    }
}

package io.tocsin.evaluate.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.routes.RouteRow;
import io.tocsin.evaluate.routes.RoutesFixtures;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the rows of tables of routes mean, and what is said about wrong ones. In the cases, {@code ¶} ends a line. */
class RouteFilesTest {
    private static final Instant MONDAY_NOON = Instant.parse("2026-01-05T12:00:00Z");
    private static final Map<String, String> DB =
            Map.of("team", "db", "env", "prod eu", "node", "db-1.eu", "alertname", "disk_usage");

    private static RouteFiles read(String text) {
        return new RouteFiles(Map.of("routing/t.csv", text.replace('¶', '\n')));
    }

    private static Set<String> receivers(RouteFiles files, Instant at) {
        assertThat(files.problems()).isEmpty();
        return RoutesFixtures.receiversOfWarning(files.table(), DB, at);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', quoteCharacter = '`', textBlock = """
            labels   § team=db                              § true
            labels   § team=web                             § false
            labels   § team = db  env != test               § true
            labels   § team=db env="prod eu"                § true
            labels   § "team=db, env=~""prod.*|stage""\"    § true
            labels   § "{team=""db"",x!=""y""}"             § true
            labels   § team=~dbx?                           § true
            labels   § team=~dbx{0}                         § true
            labels   § team=~dbx(?i)*                       § true
            labels   § team=~web.*|d.                       § true
            labels   § team=~web(a|b)|d.                    § true
            labels   § team=~web[(]|d[b)]                   § true
            labels   § team=~(?i)DB                         § true
            labels   § team=~.*b                            § true
            labels   § team!~web.*                          § true
            labels   § team=~d                              § false
            labels   § team!~web|db                         § false
            labels   § owner= team=db                       § true
            labels   § owner=~.+                            § false
            labels   § owner=~ann|                          § true
            labels   § alertname=disk_usage severity=warning § true
            labels   § team!="a='b'"                        § true
            unless   § team=db                              § false
            unless   § team=db env=test                     § true
            unless   § team=db env=test; node=~db.*         § false
            unless   § team=web; env="x; team=db"           § true
            node     § db-2.eu | db-1.eu                    § true
            node     § db-1xeu                              § false
            node     § db-?.eu                              § true
            node     § db-*                                 § true
            type     § disk                                 § false
            type     § cpu_usage|disk_usage                 § true
            cluster  § default                              § true
            severity § Warning|critical                     § true
            severity § critical                             § false
            """)
    void rowFitsByItsCell(String column, String cell, boolean fits) {
        assertThat(receivers(read(column + ",receivers¶" + cell + ",a"), MONDAY_NOON))
                .isEqualTo(fits ? Set.of("a") : Set.of());
    }

    @Test
    void rowWithExceptionsHidesNoOtherAndNeedsAnAlertThatIsLeft() {
        assertThat(receivers(read("labels,unless,receivers¶,team=db,a¶team=db,,b"), MONDAY_NOON))
                .containsExactly("b");
        assertThat(read("labels,unless,receivers¶team=db,team=~db|web,a").problems())
                .extracting(RuleProblem::what)
                .containsExactly("unless: the row never applies, as all its alerts are excepted");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', textBlock = """
            mon-fri 09:00-17:00           §               § 2026-01-05T09:00:00Z § true
            mon-fri 09:00-17:00           §               § 2026-01-05T17:00:00Z § false
            mon-fri 09:00-17:00           § Europe/Vienna § 2026-01-05T08:00:00Z § true
            mon-fri 09:00-17:00           § Europe/Vienna § 2026-07-06T15:00:00Z § false
            sun 22:00-06:00               §               § 2026-01-05T05:59:00Z § true
            sat; mon 11:00-13:00          §               § 2026-01-05T12:00:00Z § true
            not sat; mon 11:00-13:00      §               § 2026-01-05T12:00:00Z § false
            not sat; not mon 11:00-13:00  §               § 2026-01-05T13:00:00Z § true
            mon-fri; not 12:00-13:00      §               § 2026-01-05T12:00:00Z § false
            mon-fri; not 12:00-13:00      §               § 2026-01-05T11:00:00Z § true
            """)
    void rowAppliesInItsHours(String hours, String zone, Instant at, boolean applies) {
        RouteFiles files = read("hours,zone,receivers¶" + hours + "," + (zone == null ? "" : zone) + ",a¶,,b");
        assertThat(receivers(files, at)).containsExactly(applies ? "a" : "b");
    }

    @Test
    void filesCountByTheirNamesUntilARowDoesNotContinue() {
        RouteFiles files = new RouteFiles(Map.of(
                "routing/b.csv", "receivers,labels\nc,env=~prod.*\nd,\n",
                "routing/a.csv", "labels,receivers,continue\nteam=web,x,\nteam=db,\"a, b\",yes\n"));
        assertThat(receivers(files, MONDAY_NOON)).containsExactly("a", "b", "c");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\ufeffsep=;\r\nLabels;Receivers;Group by;Continue;\r\nteam=db, env!=x;a;none;TRUE;\r\n;;;;\r\n;b;;;\r\n",
                "# who hears,,\n\nlabels\treceivers\tcontinue\n\"team=\"\"db\"\"\"\ta\tYes\n\tb\t",
                "\"# a, b\",,\n,\"labels\",\"receivers\",\"continue\",comment\n,team=db\u00a0,a,yes,why\n,,b,,\n"
            })
    void tableMeansTheSameAsSpreadsheetsSaveIt(String text) {
        assertThat(RouteFiles.isTable("t.csv", text)).isTrue();
        assertThat(receivers(read(text), MONDAY_NOON)).containsExactly("a", "b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', quoteCharacter = '`', textBlock = """
            ``                                                     § 1:1: the table has no header row
            labels,rece                                            § 1:8: unknown column "rece"
            labels,receiver¶a=b,c                                  § 1:8: unknown column "receiver"; did you mean receivers?
            labels,severity¶a=b,info                               § 1:16: the column receivers is missing
            labels,receivers,labels                                § 1:18: the column labels is there twice
            labels,receivers                                       § 1:1: warning: the table has no row
            labels,receivers,continue¶team=db,d                    § 2:10: the row has 2 columns, it needs 3
            labels,receivers,escalate¶a="b",c,"d after 5m; e af    § 2:9: the quotes are not closed
            labels,receivers¶team=db,env=prod,a                    § 2:18: the row has 3 columns, it needs 2
            labels,,receivers¶a=b,c,d                              § 2:5: column 2 has no name
            labels,receivers¶team=db,                              § 2:9: receivers is empty; write names, or nobody
            labels,receivers¶team=db,#db                           § 2:9: receivers: "#db" is not a name
            labels,receivers¶team=db,a nobody                      § 2:9: receivers: nobody is not allowed here
            labels,receivers¶team,a                                § 2:1: labels: found "team"; allowed: name=value
            labels,receivers¶team==db,a                            § 2:1: labels: team==db compares with the text =db
            labels,receivers¶team=db|web,a                         § 2:1: labels: team=db|web compares with the text db|web
            labels,receivers¶team=“db”,a                           § 2:1: labels: a value is in single or typographic quotes
            labels,receivers¶team=~(db,a                           § 2:1: labels: team=~"(db": missing closing )
            labels,receivers¶team=db team=web,a                    § 2:1: the row never applies, as no value of team
            labels,receivers¶team=~.*,a                            § 2:1: warning: every alert satisfies team=~".*"
            node,receivers¶db-.*,a                                 § 2:1: node: "db-.*" is no list of values
            severity,receivers¶critcal,a                           § 2:1: severity: "critcal" is unknown; did you mean critical?
            hours,receivers¶9-17,a                                 § 2:1: hours: "9-17" contains no hours
            hours,receivers¶;,a                                    § 2:1: hours: "" contains no hours
            hours,receivers¶mon; not mon-fri,a                     § 2:1: hours: the row never applies
            zone,receivers¶Vienna,a                                § 2:1: zone: "Vienna" is not a time zone
            group_wait,receivers¶2h,a                              § 2:1: group_wait: 2h is too long
            delay,receivers¶25h,a                                  § 2:1: delay: 25h is too long
            delay,receivers¶5,a                                    § 2:1: delay: "5" is not a duration
            heartbeat,receivers¶5m,a                               § 2:1: heartbeat: "5m" is unknown; allowed: yes, no
            heartbeat,receivers,escalate¶yes,a,a after 5m          § 2:1: warning: heartbeat has no effect
            escalate,receivers¶ann,a                               § 2:1: escalate: "ann" is not a step
            escalate,receivers¶"ann after 5m, bob after 9m",a      § 2:1: escalate: "ann after 5m, bob after 9m" is not a step
            escalate,receivers¶ann after 5,a                       § 2:1: escalate: "5" is not a duration
            escalate,receivers¶ann after 5m every 1s,a             § 2:1: escalate: every 1s is too often
            continue,receivers¶x,a                                 § 2:1: continue: "x" is unknown; allowed: yes, no
            labels,receivers¶team=db,a¶team=db,b                   § 3:1: the row never applies, as its alerts end at line 2
            labels,receivers¶,a¶team=db,b                          § 3:1: the row never applies, as its alerts end at line 2
            labels,receivers¶team=~d.+,a¶team=db env=prod,b        § 3:1: the row never applies, as its alerts end at line 2
            labels,receivers¶team=~db.+,a¶team=~db.+ env=prod,b    § 3:1: the row never applies, as its alerts end at line 2
            labels,receivers¶team=~(a|b).+,a¶team=~(a|b).+ x=y,b   § 3:1: the row never applies, as its alerts end at line 2
            labels,receivers¶team!~web.+,a¶team=db,b               § 3:1: the row never applies, as its alerts end at line 2
            labels,receivers¶team!=web,a¶team!~web|app,b           § 3:1: the row never applies, as its alerts end at line 2
            node,receivers¶db-*,a¶db-*,b                           § 3:1: the row never applies, as its alerts end at line 2
            node,receivers¶db-*,a¶db-1|db-2,b                      § 3:1: the row never applies, as its alerts end at line 2
            severity,receivers¶critical,a¶info|warning,b¶,c        § 4:1: the row never applies, as its alerts end at line 2 and line 3
            hours,receivers¶mon-fri,a¶not mon-fri,b¶fri-sat,c      § 4:1: the row never applies, as its alerts end at line 2 and line 3
            labels,receivers¶env=test,log                          § 2:1: warning: its critical alerts would reach only the log
            hours,receivers¶sat-sun,a¶holiday 08:00-12:00,b        § 3:1: the row never applies, as its alerts end at line 2
            receivers,escalate,continue¶a,b after 5m,yes¶c,never,  § 3:1: warning: never has no effect, as its alerts escalate by line 2
            """)
    void mistakeIsNamedWithItsPlace(String text, String expected) {
        assertThat(read(text).problems()).singleElement().asString().startsWith("routing/t.csv:" + expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "labels,receivers¶team=db env=prod,a¶team=db,b¶team=~db|web,c¶team=~.+,d¶,e",
                "labels,receivers¶team!~web|app,a¶team!=web,b",
                "labels,receivers,continue¶team=db,a,yes¶team=db,a,yes¶team=db,log,",
                "hours,zone,receivers¶mon-fri,Asia/Tokyo,a¶not mon-fri,UTC,b¶,,c",
                "severity,receivers,escalate¶info,nobody,¶warning,log,¶,nobody,never"
            })
    void rowsThatEachApplyToSomeAlertPass(String text) {
        RouteFiles files = read(text);
        assertThat(files.problems()).isEmpty();
        assertThat(files.table().rows()).extracting(row -> row.rule().name()).doesNotHaveDuplicates();
    }

    @Test
    void noPartOfATableIsMisreadAsOtherRows() {
        String whole = "labels,receivers,escalate,continue\nteam=db,a,\"b, c after 5m\",yes\nenv=prod,d,never,no\n";
        List<RouteRow> rows = read(whole).table().rows();
        for (int length = 0; length < whole.length(); length++) {
            List<RouteRow> some = read(whole.substring(0, length)).table().rows();
            for (int i = 0; i < some.size(); i++) {
                assertThat(some.get(i).target()).isEqualTo(rows.get(i).target());
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', textBlock = """
            labels § team=db; env=prod § as in team=db env=prod,
            labels § team=db;env=prod  § as in team=db env=prod,
            labels § team=db&env=prod  § as in team=db env=prod,
            labels § team=db;web       § write team=~db|web,
            labels § team=!db          § write team!=db,
            labels § node=db-[12]      § write node=~db-[12],
            node   § db-1 db-2         § write db-1|db-2,
            node   § db-1;db-2         § write db-1|db-2,
            node   § !web-1            § write node=web-1 in the column unless
            type   § !disk_*           § write alertname=~disk_.* in the column unless
            node   § db-[12]           § write node=~db-[12] in the column labels
            node   § -                 § leave the cell empty
            """)
    void cellThatHardlyMatchesKeepsItsMeaningAndGetsTheRightSpelling(String column, String cell, String spelling) {
        RouteFiles files = read(column + ",receivers¶" + cell + ",a");
        assertThat(files.problems()).singleElement().asString().contains("warning: " + column + ": ", spelling);
        assertThat(files.table().rows()).hasSize(1);
        assertThat(RoutesFixtures.receiversOfWarning(files.table(), DB, MONDAY_NOON))
                .isEmpty();
    }

    @Test
    void listOfNodesInALimitTableIsWarnedOf() {
        String text =
                String.join(",", LimitColumns.REQUIRED) + "\nqueue_depth,db-1 db-2,max,5,,,warning,none: a test\n";
        assertThat(new LimitTable("l.csv", text).problems())
                .singleElement()
                .asString()
                .contains("warning", "give each node a row");
    }

    @Test
    void commentMayHaveLineBreaksAndACellDirectionMarks() {
        RouteFiles files = read(
                "labels,comment,receivers,continue¶\u200eteam=\u202adb\u202c,\"one¶¶# \"\"two\"\"¶three\",a,yes¶,,b,");
        assertThat(receivers(files, MONDAY_NOON)).containsExactly("a", "b");
        assertThat(files.table().rows()).extracting(row -> row.rule().line()).containsExactly(2, 6);
    }

    @Test
    void commentThatIsNotClosedSwallowsNoRow() {
        assertThat(read("labels,receivers,comment¶team=db,a,\"one¶team=web,b,\"two\"¶,c,")
                        .problems())
                .singleElement()
                .asString()
                .startsWith("routing/t.csv:2:11: the quotes are not closed");
    }

    @Test
    void limitTableIsNoneEvenAmongTheRoutes() {
        assertThat(RouteFiles.isTable("routing/l.csv", String.join(",", LimitColumns.REQUIRED)))
                .isFalse();
        assertThat(RouteFiles.isTable("routing/t.csv", "labels,receiver")).isTrue();
        assertThat(RouteFiles.isTable("threshold/l.csv", "metrc,node")).isFalse();
    }
}

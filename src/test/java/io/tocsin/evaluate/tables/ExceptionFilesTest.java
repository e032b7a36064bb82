package io.tocsin.evaluate.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.exceptions.ExceptionRow;
import io.tocsin.evaluate.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistakes in tables of exceptions and in the marks of limits name their line. */
class ExceptionFilesTest {
    private static final String HEADER = "alert,severity,node,labels,limit,hold,becomes\n";

    private static RuleFiles read(String file, String text) throws IOException {
        Map<String, String> texts = new TreeMap<>(Map.of(file, text));
        for (String name : List.of("disk.drl", "network.drl", "persistence.drl", "limits.csv")) {
            texts.putIfAbsent(name, Files.readString(Path.of("rules/threshold", name)));
        }
        return new RuleFiles(texts);
    }

    private static List<String> problems(String rows) throws IOException {
        RuleFiles files = read("x.csv", HEADER + rows.replace(" + ", "\n"));
        return Stream.concat(files.errors().stream(), files.reviewProblems().stream())
                .filter(problem -> problem.file().equals("x.csv"))
                .map(problem -> problem.line() + ": " + problem.text())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "->", textBlock = """
            persistence_failure,,db1,,5,,          -> 2: the rule for persistence_failure (persistence.drl:11) marks no limit
            disk_usage,,db1,,92,,                  -> 2: it is not clear which limit of disk_usage is meant; write warning or critical
            disk_usage,warning,db1,,96,,           -> 2: the warning limit 96 is beyond the critical limit 95
            disk_usage,critical,db1,,80,,          -> 2: the warning limit 85 is beyond the critical limit 80
            disk_usage,critical,db2,,99,, + disk_usage,warning,db*,,96,, -> 3: the warning limit 96 is beyond the critical limit 95
            certificate_days_left_low,warning,,,2,, -> 2: the warning limit 2 is beyond the critical limit 3
            network_usage,critical,,,90,,          -> 2: no rule raises network_usage as critical
            disk_*,warning,,,90,,                  -> 2: a limit belongs to one type
            *,,,,,,off                             -> 2: the row would switch off every type
            ,critical,**,env=~.*,,,OFF             -> 2: the row would switch off every type
            ,,,,,,info                             -> 2: warning: the row lowers critical alerts of every type
            *,,,,,,warning                         -> 2: warning: the row lowers critical alerts of every type
            ,critical,*,env=~.*,,,warning          -> 2: warning: the row lowers critical alerts of every type
            disk_usage,warning,,,NaN,,             -> 2: limit: "NaN" is not a number
            disk_usage,warning,,,2 GiB,,           -> 2: limit: "2 GiB" is not a number
            disk_usage,,,,,soon,                   -> 2: hold:
            disk_usage,,,,,,of                     -> 2: becomes: "of" is unknown
            disk_usage,,db1|db2,,,,off             -> 2: node: "db1|db2" is not one name
            disk_usage,,db1,off                    -> 2: the row has 4 columns, it needs 7
            disk_usge,warning,db1,,92,,            -> 2: warning: no rule raises alerts of type disk_usge; did you mean disk_usage?
            disk_usage,,db1,,,,                    -> 2: warning: the row changes nothing
            disk_*,,,,,1m, + disk_usage,,db1,,,5m, -> 3: warning: hold has no effect, as x.csv:2 sets it
            """)
    void mistakeNamesItsLine(String rows, String expected) throws IOException {
        assertThat(problems(rows)).singleElement().asString().startsWith(expected);
    }

    @Test
    void aTypeThatARuleComposesIsKnownByItsEnding() throws IOException {
        RuleFiles files = new RuleFiles(Map.of(
                "work.drl",
                Files.readString(Path.of("rules/program/work.drl")),
                "x.csv",
                HEADER + "shop_work_stopped,,db1,,,10m,\nshop_work_stoped,,db1,,,10m,"));
        assertThat(files.reviewProblems())
                .filteredOn(problem -> problem.file().equals("x.csv"))
                .singleElement()
                .satisfies(problem ->
                        assertThat(problem.text()).contains("no rule raises alerts of type shop_work_stoped"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "network_usage,,db1,,95,,",
                ",warning,,,,,info",
                "*,,,env=test,,,info",
                "*,,,,,,critical",
                "disk_usage,warning,db1,mount=/data,97,, + disk_usage,critical,db*,,99,,",
                "disk_usage,warning,db1,,97,, + disk_usage,critical,db1,,,,off",
                "queue_depth_high,critical,db1,,5000,,",
                "node_clock,,db1,,,,off + *,,,env=test,,,off"
            })
    void soundRowsPass(String rows) throws IOException {
        assertThat(problems(rows)).isEmpty();
    }

    @Test
    void tableIsReadAsASpreadsheetSavesIt() throws IOException {
        RuleFiles files = read("x.csv", "\ufeffLimit;Comment;ALERT\r\n92,5;\"two\r\nlines\";network_usage\r\n");
        assertThat(files.errors()).isEmpty();
        assertThat(files.exceptions().rows()).extracting(ExceptionRow::limit).containsExactly(92.5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"alert,limit\nnetwork_usage,92.5%", "alert;limit\nnetwork_usage;92,5\u00a0%"})
    void percentageIsItsNumber(String text) throws IOException {
        RuleFiles files = read("x.csv", text);
        assertThat(files.errors()).isEmpty();
        assertThat(files.exceptions().rows()).extracting(ExceptionRow::limit).containsExactly(92.5);
    }

    @Test
    void percentageForALimitThatMayBeAFractionIsRefused() {
        String limits =
                "metric,node,direction,limit,clear,hold,severity,runbook\nerrors,*,max,0.05,,,warning,none: test";
        assertThat(new RuleFiles(Map.of("l.csv", limits, "x.csv", "alert,limit\nerrors_high,10%")).errors())
                .singleElement()
                .asString()
                .contains("x.csv:2", "\"10%\" may mean 0.1 or 10");
    }

    @Test
    void typeInTheWrongLetterCaseIsWarnedOfOnce() throws IOException {
        assertThat(problems("Disk_Usage,,db1,,,5m,")).singleElement().asString().contains("Disk_Usage", "disk_usage");
        assertThat(read("routes.csv", "type,receivers\nDISK_*,a").reviewProblems())
                .filteredOn(problem -> problem.file().equals("routes.csv"))
                .singleElement()
                .asString()
                .contains("routes.csv:2", "the type \"DISK_*\" matches nothing", "from \"disk_");
    }

    @Test
    void editKeepsTitleRemarksAndComments() throws IOException {
        String text = "Our exceptions;;\nRemarks;alert;limit\n#4711;disk_usage;99\nbusy;network_usage;92,5%\n";
        ExceptionRow row = read("x.csv", text).exceptions().rows().get(0);
        ExceptionSelector all = ExceptionSelector.of(row);
        ExceptionTableEdit edit = new ExceptionTableEdit("x.csv", text, "limit");
        edit.add(new ExceptionSelector(all.alert(), null, new NodePattern("db1"), all.labels()), "95", row);

        assertThat(edit.text()).isEqualTo("""
                Our exceptions;;
                node;Remarks;alert;limit
                #4711;disk_usage;99
                db1;;network_usage;95
                ;busy;network_usage;92,5%
                """);
        assertThat(read("x.csv", edit.text()).exceptions().rows())
                .extracting(ExceptionRow::limit)
                .containsExactly(95.0, 92.5);
    }

    @Test
    void limitForARowIsConvertedToItsUnit() throws IOException {
        assertThat(read("x.csv", "alert,limit,comment\nbackup_age_hours_high,2 days")
                        .exceptions()
                        .rows())
                .extracting(ExceptionRow::limit)
                .containsExactly(48.0);
    }

    @Test
    void exceptionChangesNothingThatIsCompiled() throws IOException {
        assertThat(read("x.csv", HEADER + "network_usage,,db1,,95,1m,info").compilable())
                .isEqualTo(read("x.csv", HEADER).compilable());
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "->", textBlock = """
            limit(85)  -> 85                -> no rule of this file marks a limit for disk_usage (warning)
            limit(85)  -> limit(80 + 5)     -> limit takes one number
            .critical( -> .warning(         -> disk_usage (warning) has the limit 85 already
            .critical( -> .severity(null,   -> it is not clear which alert this limit belongs to
            $u :       -> Topology(quorum > limit()) $u : -> the limit depends on what the finding is about
            """)
    void wrongMarkIsExplained(String written, String edited, String expected) throws IOException {
        String disk = Files.readString(Path.of("rules/threshold/disk.drl"));
        assertThat(read("disk.drl", disk.replace(written, edited)).errors())
                .first()
                .asString()
                .contains(expected);
    }
}

package io.tocsin.evaluate.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.rules.RuleFiles;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Titles, remarks, comments and percentages, as people type them into all three kinds of tables. */
class TableTextTest {
    private static final String LIMITS = "comment,metric,node,direction,limit,clear,hold,severity,runbook\n";
    private static final List<String> TABLES = List.of(
            LIMITS + "why,queue,*,max,10,,,warning,none: test\n",
            "comment,node,labels,receivers\nwhy,db-*,team=dba,ops\n",
            "comment,alert,node,becomes\nwhy,node_clock,db1,off\n");

    private static RuleFiles read(String text) {
        return new RuleFiles(Map.of("site/t.csv", text));
    }

    private static List<String> problems(String text) {
        RuleFiles files = read(text);
        return Stream.concat(files.errors().stream(), files.reviewProblems().stream())
                .map(RuleProblem::toString)
                .toList();
    }

    private static List<String> rows(String text) {
        RuleFiles files = read(text);
        return Stream.concat(
                        files.rules().keySet().stream(),
                        files.exceptions().rows().stream()
                                .map(row -> row.selector().cells().toString()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Our table\n",
                "Receivers\n\n",
                "Our table,,,,,,,,\n,,,,,,,,\n",
                "Our table, as of May\n# and a comment\n",
                "\"Our table; limit, node\",,,\nOwner: Ann,,,\n",
                "\"Two\nlines\",,,\n"
            })
    void titleChangesNothing(String title) {
        for (String table : TABLES) {
            for (String text : List.of(title + table, (title + table).replace(',', '\t'), "sep=,\n" + title + table)) {
                assertThat(problems(text)).as(text).isEmpty();
                assertThat(rows(text)).hasSize(1).isEqualTo(rows(table));
            }
        }
    }

    @Test
    void rowThatWasSortedAboveTheHeaderIsNoTitle() {
        for (String table : TABLES) {
            assertThat(problems(table.lines().toList().get(1) + "\n" + table))
                    .singleElement()
                    .asString()
                    .startsWith("site/t.csv:1:1: a row stands above the header, which is in line 2");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Remarks", "NOTES"})
    void remarksAndNotesAreComments(String name) {
        for (String table : TABLES) {
            String text = table.replace("comment", name).replace("why", "\"two\nlines\"");
            assertThat(problems(text)).isEmpty();
            assertThat(rows(text)).isEqualTo(rows(table));
            assertThat(problems(table.replace("comment", "comment," + name).replace("why", "a,b")))
                    .isEmpty();
        }
    }

    @Test
    void otherColumnIsRefusedAlsoBelowATitle() {
        for (String table : TABLES) {
            assertThat(read("Title\n" + table.replace("comment", "owner")).errors())
                    .singleElement()
                    .asString()
                    .contains("site/t.csv:2:1: ", "\"owner\"");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"#4711", "\"#4711, again\""})
    void rowWhoseCommentBeginsWithAHashIsNamedAndDoesNotCount(String comment) {
        for (String table : TABLES) {
            String hidden = table.lines().toList().get(1).replace("why", comment);
            String text = table + hidden + "\n# a heading,,,,,,,,\n# words, and more\n";
            assertThat(problems(text))
                    .singleElement()
                    .asString()
                    .startsWith("site/t.csv:3:1: warning: the line has all cells of a row, but does not count");
            assertThat(rows(text)).isEqualTo(rows(table));
        }
        assertThat(problems("node,receivers,comment\na,ops,\n#b,ops,switched off"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            disk_usage         | 92.5 |
            humidity_percent   | 92.5 |
            humidity           | 92.5 | warning: limit is read as 92.5, but "92.5%" may mean 0.925 or 92.5
            cache_hit_ratio    |      | limit "92.5%" may mean 0.925 or 92.5; write 0.925 if
            backup_age_hours   |      | limit "92.5%" is not a number
            """)
    void percentageIsItsNumberUnlessTheMetricIsInAnotherUnit(String metric, Double limit, String problem) {
        String text = LIMITS + "," + metric + ",*,max,92.5%,,,warning,none: test";
        assertThat(read(text).limits().stream().map(group -> group.rows().get(0).limit()))
                .containsExactlyElementsOf(Stream.ofNullable(limit).toList());
        assertThat(problems(text)).hasSize(problem == null ? 0 : 1).allMatch(one -> one.contains(problem));
    }
}

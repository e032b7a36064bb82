package io.tocsin.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.Slow;
import io.tocsin.docs.CodeBlocks.Block;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The configuration, rules, tables and scenarios that a page shows work together in a new installation. Those of a page of the
 * handbook work in the installation that the pages before it have left.
 */
@Slow
class ExamplesTest {
    @TempDir
    private Path home;

    static Stream<Path> pages() throws IOException {
        String only = System.getProperty("tocsin.pages", ".*");
        return CodeBlocks.pages().stream()
                .filter(page -> page.toString().matches(".*(" + only + ").*"))
                .filter(page -> !examples(page).isEmpty());
    }

    private static List<Block> examples(Path page) {
        return CodeBlocks.of(page).stream()
                .filter(ExampleInstallation::belongsInAFile)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void examplesOfAPageCanBePasted(Path page) throws IOException {
        List<Path> handbook = HandbookTest.pages();
        pasted(handbook.contains(page) ? handbook.subList(0, handbook.indexOf(page) + 1) : List.of(page))
                .assertWorks();
    }

    @Test
    void wholeHandbookLeavesAnInstallationThatPassesAllScenarios() throws IOException {
        ExampleInstallation installation = pasted(HandbookTest.pages());
        installation.assertWorks();
        installation.assertAllScenariosPass();
    }

    private ExampleInstallation pasted(List<Path> pages) throws IOException {
        ExampleInstallation installation = new ExampleInstallation(home);
        for (Path page : pages) {
            for (Block block : examples(page)) {
                installation.paste(block);
            }
        }
        return installation;
    }

    @Test
    void aMisspeltKeyIsNoticed() throws IOException {
        ExampleInstallation installation = new ExampleInstallation(home);
        installation.paste(new Block("yaml", "# config/tocsin.yaml\nhttp:\n  prot: 8700\n"));
        assertThatThrownBy(installation::assertWorks).hasMessageContaining("prot");
    }

    @Test
    void theRuleInTheReadmeIsADefaultRule() {
        assertThat(CodeBlocks.read(Path.of("rules/threshold/memory.drl")))
                .contains(String.join("\n", CodeBlocks.lines(Path.of("README.md"), "drl")));
    }

    /** {@code OrdinaryIncidentsTest} compares that transcript with what Tocsin sends. */
    @Test
    void theIncidentInTheReadmeIsAllThatThePhoneGets() {
        List<String> phone = CodeBlocks.read(Path.of("src/test/resources/incidents/postgresql-stops.txt"))
                .lines()
                .dropWhile(line -> !line.equals("# Acknowledged at once"))
                .skip(2)
                .takeWhile(line -> !line.isEmpty())
                .filter(line -> !line.matches(" ?\\d+:\\d\\d  (Slack|PagerDuty).*"))
                .toList();
        assertThat(CodeBlocks.lines(Path.of("README.md"), "text")).isNotEmpty().isEqualTo(phone);
    }

    @Test
    void everyGuideHasAnExample() throws IOException {
        assertThat(CodeBlocks.pages())
                .filteredOn(page -> page.startsWith("docs/guides") && !page.endsWith("README.md"))
                .hasSizeGreaterThan(10)
                .filteredOn(page -> CodeBlocks.of(page).isEmpty())
                .isEmpty();
    }
}

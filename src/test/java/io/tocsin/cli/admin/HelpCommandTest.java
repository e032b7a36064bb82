package io.tocsin.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.cli.CliFixture;
import io.tocsin.cli.CliFixture.Result;
import io.tocsin.docs.CodeBlocks;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code tocsin help} prints and searches the manual, without a running Tocsin. */
class HelpCommandTest {
    private static final Pattern NAMED_PAGE = Pattern.compile("\\./tocsin help ([a-z][\\w/#.-]*+)");
    private static final Pattern PATH = Pattern.compile("(?<![/\\w])docs/(?!runbooks/)[\\w/-]+\\.md");

    /** These read or write the manual, or show by examples how to search it. */
    private static final Pattern ABOUT_THE_MANUAL =
            Pattern.compile("/manual/|/(ConfigPage|HelpCommand|TocsinCommand)\\.java");

    private final CliFixture cli = new CliFixture();

    @Test
    void pageFitsTheTerminalAndKeepsItsCodeAndLinks() {
        cli.env.put("COLUMNS", "60");
        Result page = cli.run("help", "operations/users");
        assertThat(page.code()).isZero();
        assertThat(page.out())
                .startsWith("# Add a user or change a password\n\nPeople log in")
                .contains("\n    ./tocsin user password ann\n", "[operations/tokens]", "[accounts#roles]")
                .doesNotContain("](", "```");
        assertThat(page.out().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(60));
    }

    @Test
    void pathAndTheEndOfASentenceLeadToTheSamePage() {
        assertThat(List.of("docs/guides/on-call.md", "guides/on-call.md", "guides/on-call."))
                .allSatisfy(name -> assertThat(cli.run("help", name)).isEqualTo(cli.run("help", "guides/on-call")));
        assertThat(new JsonObject(cli.run("help", "guides/mail", "-o", "json").out()).getString("markdown"))
                .isEqualTo(CodeBlocks.read(Path.of("docs/guides/mail.md")));
    }

    @Test
    void sectionIsPrintedAloneBelowTheTitle() {
        assertThat(cli.run("help", "guides/phone#let-ntfy-wake-you").out())
                .startsWith("# Get alerts on your phone\n\n## Let ntfy wake you\n")
                .contains("### On Android")
                .doesNotContain("## Pushover", "## Choose a service");
        assertThat(cli.run("help", "guides/phone#pushower"))
                .isEqualTo(new Result(
                        1, "", "tocsin: the page guides/phone has no section pushower; did you mean pushover?\n"));
    }

    @Test
    void helpLeadsToTheHandbookAndFromPageToPage() {
        assertThat(cli.run("help").out()).contains("./tocsin help handbook");
        assertThat(cli.run("help", "handbook").out())
                .containsSubsequence("1.", "[install]", "2.", "[guides/first-steps]", "13.", "[guides/write-a-rule]")
                .doesNotContain("## The reference");
        assertThat(cli.run("help", "install").out()).contains("Next: First steps [guides/first-steps]");
    }

    @Test
    void commandComesBeforeThePageOfItsName() {
        assertThat(cli.run("help", "rules")).isEqualTo(cli.run("rules", "--help"));
        assertThat(cli.run("help", "rules.md").out()).startsWith("# Rules\n");
        assertThat(cli.run("help", "README").out())
                .contains("*  Overview: Rules [rules.md]\n   Go there to: change a limit");
    }

    @Test
    void wordsThatBeginWithACommandOrResembleOneAreSearchedForAndNameIt() {
        Result found = cli.run("help", "change", "my", "password");
        assertThat(found.out())
                .startsWith("Add a user or change a password")
                .contains("  ./tocsin help operations/users");
        assertThat(found.err()).isEqualTo("For the options of the command change, type ./tocsin help change\n");
        assertThat(cli.run("help", "alert").err()).contains("./tocsin help alerts");
    }

    @Test
    void commandWithAPlainArgumentGivesItsOptionsAndThenPages() {
        Result found = cli.run("help", "add", "ntfy");
        assertThat(found.out()).isEqualTo(cli.run("help", "add").out()).contains("--person");
        assertThat(found.err()).contains(": ./tocsin help guides/");
    }

    @Test
    void searchListsPagesForProgramsToo() {
        JsonObject first = new JsonArray(cli.run("help", "gotify", "-o", "json").out()).getJsonObject(0);
        assertThat(first.getString("page")).isEqualTo("guides/phone#gotify");
    }

    @Test
    void searchWithoutAResultSaysWhatToTry() {
        Result none = cli.run("help", "../xqzzyw\u001b");
        assertThat(none.code()).isEqualTo(1);
        assertThat(none.out()).isEmpty();
        assertThat(none.err())
                .startsWith("no page of the manual has \"../xqzzyw")
                .endsWith("./tocsin help questions\n")
                .doesNotContain("\u001b");
    }

    @Test
    @Slow
    void everyMessageNamesACommandThatPrintsItsPageAndNoPath() throws IOException {
        List<String> lines;
        try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
            lines = files.filter(file -> file.toString().matches(".*\\.(java|yaml|json)"))
                    .filter(file -> !ABOUT_THE_MANUAL.matcher(file.toString()).find())
                    .flatMap(file -> CodeBlocks.read(file).lines())
                    .filter(line -> line.contains("docs/") || line.contains("./tocsin help "))
                    .filter(line -> !line.strip().matches("(/?\\*|//|# [^ ]).*"))
                    .toList();
        }
        assertThat(lines)
                .as("write ./tocsin help PAGE, as a container has no docs/")
                .noneMatch(PATH.asPredicate());
        assertThat(lines.stream()
                        .flatMap(line -> NAMED_PAGE.matcher(line).results())
                        .map(named -> named.group(1))
                        .distinct())
                .hasSizeGreaterThan(20)
                .allSatisfy(
                        name -> assertThat(cli.run("help", name).out()).as(name).startsWith("# "));
    }
}

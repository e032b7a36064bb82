package io.tocsin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.CliFixture.Result;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** The help of every command fits a terminal, and has examples that the command accepts. */
class HelpPagesTest {
    private static final int WIDTH = 80;
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");

    private final CliFixture cli = new CliFixture();

    /** Every command below the topmost, such as {@code silence add}. */
    static Stream<String> commands() {
        return below(new CliFixture().parser())
                .map(command -> command.getCommandSpec().qualifiedName().substring("tocsin ".length()));
    }

    private static Stream<CommandLine> below(CommandLine command) {
        return command.getSubcommands().values().stream().flatMap(one -> Stream.concat(Stream.of(one), below(one)));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void fitsAndEndsWithExamplesThatParse(String command) {
        String help = cli.run((command + " --help").split(" ")).out();
        assertThat(help.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(WIDTH));
        List<String> examples = help.lines()
                .dropWhile(line -> !line.matches("Examples?:"))
                .skip(1)
                .toList();
        assertThat(examples)
                .as("add to @Command: footer = {\"\", \"Example:\", \"  ./tocsin %s …\"}", command)
                .isNotEmpty()
                .allSatisfy(example -> {
                    assertThat(example + " ").startsWith("  ./tocsin " + command + " ");
                    assertThat(cli.parser(arguments(example))
                                    .parseArgs(arguments(example))
                                    .errors())
                            .isEmpty();
                });
    }

    /** The arguments as a shell passes them, up to a pipe or a redirection. */
    private static String[] arguments(String example) {
        return WORD.matcher(example)
                .results()
                .takeWhile(word -> !word.group().matches("[|>]"))
                .map(word -> word.group(1) == null ? word.group(2) : word.group(1))
                .skip(1)
                .toArray(String[]::new);
    }

    @Test
    void overviewSaysWhereToStartAndThenHasEveryCommandInAGroup() {
        String help = cli.run("--help").out();
        assertThat(help.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(WIDTH));
        assertThat(help).containsSubsequence("Start with ./tocsin run", "\nRun Tocsin:\n", "\nAlerts:\n  alerts ");
        assertThat(cli.parser().getSubcommands().keySet())
                .as("add the command to HelpPages.GROUPS")
                .allSatisfy(name -> assertThat(help).containsOnlyOnce("\n  " + name + " "));
    }

    @Test
    void helpIsACommandToo() {
        assertThat(cli.run("help")).isEqualTo(cli.run("--help"));
        assertThat(cli.run("help", "why", "3f2a")).isEqualTo(cli.run("why", "--help"));
        Result below = cli.run("help", "silence", "add");
        assertThat(below).isEqualTo(cli.run("silence", "add", "--help"));
        assertThat(below.out()).startsWith("Usage: tocsin silence add");
    }
}

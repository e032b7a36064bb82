package io.tocsin.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tocsin.cli.CliFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the completion script in bash. */
class CompletionCommandTest {
    private static final Path BASH = Path.of("/bin/bash");

    @TempDir
    Path folder;

    private final CliFixture cli = new CliFixture();

    @BeforeEach
    void bash() {
        assumeTrue(Files.isExecutable(BASH), "there is a bash");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tocsin dem                    | demo
            tocsin watc                   | watch
            ./tocsin comp                 | completion
            tocsin rules s                | show
            tocsin new r                  | rule
            tocsin completion z           | zsh
            tocsin demo --cl              | --cluster
            tocsin alerts --severity crit | critical
            tocsin watch --state ackn     | acknowledged
            tocsin status -o j            | json
            tocsin status --color n       | never
            """)
    void prefixIsCompleted(String typed, String word) throws Exception {
        assertThat(completed(typed)).containsExactly(word);
    }

    @Test
    void allCommandsAreOffered() throws Exception {
        assertThat(completed("tocsin "))
                .contains("run", "check", "test", "alerts", "why", "ack", "status", "watch", "demo", "user", "token");
    }

    @Test
    void bashRegistersTheCompletionForTheLauncher() throws Exception {
        assertThat(bash("complete -p tocsin")).contains("-F _complete_tocsin").endsWith(" tocsin");
    }

    /** Checks, without zsh, that the script contains what zsh needs and is valid in bash. */
    @Test
    void scriptLoadsBashCompletionInZsh() {
        CliFixture.Result result = cli.run("completion", "zsh");
        assertThat(result.code()).isZero();
        assertThat(result.out()).contains("ZSH_VERSION", "bashcompinit", "complete -F _complete_tocsin");
    }

    @Test
    void unknownShellIsRejected() {
        CliFixture.Result result = cli.run("completion", "fish");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).isEqualTo("tocsin: unknown shell fish; expected bash or zsh\n");
    }

    /** The candidates for Tab after a command line. */
    private List<String> completed(String typed) throws Exception {
        String words = typed.endsWith(" ") ? typed + "''" : typed;
        String output = bash("COMP_WORDS=(" + words + "); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); COMP_LINE='" + typed
                + "'; _complete_tocsin; printf '%s\\n' \"${COMPREPLY[@]}\"");
        return output.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }

    /** {@code compopt} fails outside of a real completion. */
    private String bash(String command) throws IOException, InterruptedException {
        CliFixture.Result script = cli.run("completion", "bash");
        assertThat(script.code()).isZero();
        Path file = Files.writeString(folder.resolve("tocsin.bash"), script.out());
        Process bash = new ProcessBuilder(
                        BASH.toString(),
                        "--norc",
                        "-c",
                        "set -e; source " + file + "; set +e; compopt() { :; }; " + command)
                .redirectErrorStream(true)
                .start();
        String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(bash.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(bash.exitValue()).as(output).isZero();
        return output.strip();
    }
}

package io.tocsin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/commands.md} lists all commands in the groups and the order of {@code --help}. */
class CommandsDocTest {
    private static final Pattern PAGE = Pattern.compile("(?m)^## (.+)\n\n\\| Command |^\\| `([a-z][a-z-]*)` \\|");
    private static final Pattern HELP = Pattern.compile("(?m)^([A-Z][a-zA-Z ]+):$|^ {2}([a-z][a-z-]*) {2,}");

    @Test
    void groupsAndCommandsMatchHelp() throws Exception {
        assertThat(names(PAGE, Files.readString(Path.of("docs/reference/commands.md"))))
                .hasSizeGreaterThan(30)
                .isEqualTo(names(HELP, new CliFixture().run("--help").out()));
    }

    private static List<String> names(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(found -> found.group(found.group(1) == null ? 2 : 1))
                .toList();
    }
}

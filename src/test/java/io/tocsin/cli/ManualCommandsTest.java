package io.tocsin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.docs.CodeBlocks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParameterException;

/** Every {@code tocsin} command in a block of the manual has commands and options that exist, with values of the right form. */
class ManualCommandsTest {
    private static final Pattern COMMAND = Pattern.compile("(?m)(?:^|\\| |&& )(?:\\$ )?(?:\\./|sudo )tocsin (.*)");
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|\\$\\([^)]*\\)|\\S)+");

    private final CliFixture cli = new CliFixture();

    @Test
    void commandsInBlocksAreAccepted() throws IOException {
        List<String> refused = new ArrayList<>();
        int commands = 0;
        for (Path page : CodeBlocks.pages()) {
            for (CodeBlocks.Block block : CodeBlocks.of(page)) {
                if (List.of("", "sh").contains(block.language())) {
                    for (MatchResult line : COMMAND.matcher(block.text().replace("\\\n", " "))
                            .results()
                            .toList()) {
                        commands++;
                        refusal(line.group(1)).ifPresent(why -> refused.add(page + ": " + line.group(1) + ": " + why));
                    }
                }
            }
        }
        assertThat(commands).isGreaterThan(50);
        assertThat(String.join("\n", refused)).isEmpty();
    }

    @Test
    void anOptionThatDoesNotExistIsNoticed() {
        assertThat(refusal("ack ID -m \"on it\"  # --quickly")).isEmpty();
        assertThat(refusal("ack ID --quickly")).get().asString().contains("--quickly");
    }

    private Optional<String> refusal(String line) {
        String[] words = WORD.matcher(line)
                .results()
                .map(MatchResult::group)
                .takeWhile(word -> !word.matches("[|<>#&].*|2>.*"))
                .map(word -> word.replaceAll("\"([^\"]*)\"|'([^']*)'", "$1$2"))
                .toArray(String[]::new);
        try {
            cli.parser(words).parseArgs(words);
            return Optional.empty();
        } catch (ParameterException refused) {
            return Optional.of(refused.getMessage());
        }
    }
}

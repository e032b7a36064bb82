package io.tocsin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code docs/development/write-a-receiver.md} shows wiring for a receiver that fits the present code. */
class ReceiversDocTest {
    private static final Path DOC = Path.of("docs/development/write-a-receiver.md");

    private static List<String> blocks(String language) {
        return CodeBlocks.of(DOC).stream()
                .filter(block -> block.language().equals(language))
                .map(CodeBlocks.Block::text)
                .toList();
    }

    @Test
    void whatTheWiringReplacesIsThere() {
        String reader = CodeBlocks.read(Path.of("src/main/java/io/tocsin/notify/ReceiversReader.java"));
        assertThat(blocks("diff").stream().flatMap(String::lines).filter(line -> line.startsWith("-")))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(reader).contains(line.substring(1)));
    }
}

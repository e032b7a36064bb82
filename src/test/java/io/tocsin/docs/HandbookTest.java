package io.tocsin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.api.manual.Manual;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The handbook can be read from page to page, in the order of the table of contents. {@link ExamplesTest} follows its examples. */
class HandbookTest {
    private static final Path INDEX = Path.of("docs/README.md");
    private static final Pattern ENTRY = Pattern.compile("(?m)^(\\d+)\\. \\[([^]]+)]\\(([^)]+)\\)");

    /** The pages of the handbook, in reading order. */
    static List<Path> pages() {
        return entries().stream()
                .map(entry -> INDEX.resolveSibling(entry.group(3)))
                .toList();
    }

    private static List<MatchResult> entries() {
        return ENTRY.matcher(CodeBlocks.section(INDEX, "The handbook"))
                .results()
                .toList();
    }

    private static String title(Path page) {
        return CodeBlocks.read(page)
                .lines()
                .filter(line -> line.startsWith("# "))
                .findFirst()
                .orElseThrow()
                .substring(2);
    }

    private static String lastParagraph(Path page) {
        String text = CodeBlocks.read(page).strip();
        return text.substring(text.lastIndexOf("\n\n")).strip();
    }

    @Test
    void indexNumbersThePagesAndCallsThemByTheirTitles() {
        List<Path> pages = pages();
        assertThat(pages).hasSizeBetween(15, 25).doesNotHaveDuplicates();
        assertThat(entries())
                .map(entry -> entry.group(1) + " " + entry.group(2))
                .isEqualTo(IntStream.range(0, pages.size())
                        .mapToObj(i -> (i + 1) + " " + title(pages.get(i)))
                        .toList());
    }

    @Test
    void eachPageEndsWithALinkToTheNextAndTheLastToTheReference() {
        List<Path> pages = pages();
        for (int i = 1; i < pages.size(); i++) {
            Path page = pages.get(i - 1);
            Path next = pages.get(i);
            assertThat(lastParagraph(page))
                    .as("the end of %s", page)
                    .startsWith("**Next:** [" + title(next) + "]("
                            + page.getParent().relativize(next) + ")");
        }
        assertThat(lastParagraph(pages.get(pages.size() - 1))).contains("README.md#the-reference");
    }

    @Test
    void helpHasTheSameOrder() {
        assertThat(new Manual().handbook())
                .map(name -> INDEX.resolveSibling(name + ".md"))
                .isEqualTo(pages());
    }
}

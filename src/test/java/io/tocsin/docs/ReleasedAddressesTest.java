package io.tocsin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.api.manual.Manual;
import io.tocsin.api.manual.ManualPage;
import io.tocsin.cli.CliFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Every page and anchor of a released manual still works, because people keep them in bookmarks, wikis and their own runbooks. */
public class ReleasedAddressesTest {
    private static final Path ADDRESSES = Path.of("src/test/resources/upgrade/addresses.txt");

    private final Manual manual = new Manual();

    /** Whether a file only leads old links to the page that has replaced it. */
    public static boolean hasMoved(Path page) {
        return new ManualPage(page.toString(), CodeBlocks.read(page)).movedTo().isPresent();
    }

    /** The anchors of each released page, by its path. */
    private static Map<String, Set<String>> released() throws IOException {
        Map<String, Set<String>> pages = new TreeMap<>();
        for (String line : Files.readAllLines(ADDRESSES)) {
            List<String> words = List.of(line.split(" "));
            pages.computeIfAbsent(words.get(0), any -> new TreeSet<>()).addAll(words.subList(1, words.size()));
        }
        assertThat(pages).hasSizeGreaterThan(200);
        return pages;
    }

    @Test
    void addressesWorkInTheFiles() throws IOException {
        List<String> lost = new ArrayList<>();
        released().forEach((path, anchors) -> {
            assertThat(Path.of(path)).exists();
            anchors.removeAll(LinksTest.anchors(Path.of(path)));
            anchors.forEach(anchor -> lost.add(path + "#" + anchor));
        });
        assertThat(lost)
                .as("put <a id=\"ANCHOR\"></a> above the heading that has taken its place")
                .isEmpty();
    }

    @Test
    void addressesWorkInHelp() throws IOException {
        List<String> lost = new ArrayList<>();
        released().forEach((path, anchors) -> {
            ManualPage page = manual.page(path.startsWith("docs/") ? path : "project/" + path)
                    .orElseThrow(() -> new AssertionError("Help lacks " + path));
            String html = page.html("");
            anchors.stream()
                    .filter(anchor -> !html.contains(" id=\"" + anchor + "\"")
                            || page.presentAnchor(anchor).isEmpty())
                    .forEach(anchor -> lost.add(path + "#" + anchor));
        });
        assertThat(lost).isEmpty();
    }

    @Test
    void commandPrintsTheSectionThatHasReplacedAnother() {
        assertThat(new CliFixture()
                        .run("help", "reference/node-labels#when-sources-disagree")
                        .out())
                .startsWith("# Give a server a team, with labels\n\n## Share a server between two teams\n")
                .doesNotContain("<a ", "## Details");
    }

    @Test
    void movedPageIsNeitherListedNorFound() {
        assertThat(manual.page("reference/").orElseThrow().markdown())
                .contains("node-names.md")
                .doesNotContain("labels.md");
        assertThat(manual.search("labels of nodes", 20))
                .extracting(Manual.Hit::page)
                .containsOnlyOnce("guides/labels")
                .doesNotContain("reference/node-labels");
    }
}

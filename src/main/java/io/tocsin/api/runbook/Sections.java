package io.tocsin.api.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.renderer.text.TextContentRenderer;

/** Cuts the section of one alert out of a runbook that describes several. */
final class Sections {
    private static final TextContentRenderer TEXT =
            TextContentRenderer.builder().build();

    private Sections() {}

    /**
     * The title and introduction of a runbook, followed by one section with its subsections.
     *
     * @param document the parsed text, with the positions of its blocks
     * @param anchor the heading as in a link on GitHub: {@code no-leader} for "No leader"
     * @return empty if no heading has that anchor
     */
    static Optional<String> cut(String markdown, Node document, String anchor) {
        List<Heading> headings = headings(document);
        return headings.stream()
                .filter(heading -> anchor(heading).equals(Markdown.anchor(anchor)))
                .findFirst()
                .map(section -> cut(markdown, headings, section));
    }

    /** Whether a text has a section with an anchor. */
    static Predicate<String> in(Node document) {
        Set<String> anchors = headings(document).stream().map(Sections::anchor).collect(Collectors.toSet());
        return anchor -> anchors.contains(Markdown.anchor(anchor));
    }

    private static List<Heading> headings(Node document) {
        List<Heading> headings = new ArrayList<>();
        for (Node block = document.getFirstChild(); block != null; block = block.getNext()) {
            if (block instanceof Heading heading) {
                headings.add(heading);
            }
        }
        return headings;
    }

    private static String anchor(Heading heading) {
        return Markdown.anchor(TEXT.render(heading));
    }

    private static String cut(String markdown, List<Heading> headings, Heading section) {
        boolean titled = headings.get(0).getLevel() == 1 && section.getLevel() > 1;
        int end = headings.stream()
                .filter(next -> start(next) > start(section) && next.getLevel() <= section.getLevel())
                .mapToInt(Sections::start)
                .findFirst()
                .orElse(markdown.length());
        return markdown.substring(0, start(headings.get(titled ? 1 : 0))) + markdown.substring(start(section), end);
    }

    private static int start(Heading heading) {
        return heading.getSourceSpans().get(0).getInputIndex();
    }
}

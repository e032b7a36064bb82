package io.tocsin.api.runbook;

import io.tocsin.display.AlertLinks;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;

/**
 * The instructions for an alert.
 *
 * @param file its path from the folder of the runbook that the rule names, such as {@code disk.md}
 * @param markdown its text: CommonMark with tables
 */
public record Runbook(String file, String markdown) {
    /** The page has a title and the heading "Runbook" above those of the file. */
    private static final int HEADINGS_ABOVE = 2;

    /**
     * The introduction and one section, with a link to the whole runbook.
     *
     * @param anchor the heading as in a link, such as {@code redis_down}
     * @return empty if it has no such heading
     */
    public Optional<Runbook> section(String anchor) {
        String name = file.substring(file.lastIndexOf('/') + 1);
        String whole = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
        return Sections.cut(markdown, Markdown.parse(markdown), anchor)
                .map(text -> new Runbook(file, text.stripTrailing() + "\n\n[The whole runbook](" + whole + ")\n"));
    }

    /**
     * The text as a part of an HTML page, with headings from {@code h3} on. It runs and loads nothing: HTML in the file stays
     * text, and an image becomes a link. A link is kept if it leads to a web address, a mail address, a telephone number or
     * another runbook in the folder; of any other, only the text remains.
     *
     * @param address where another runbook is shown, given its {@link #file} as the value of a query parameter
     */
    public String html(UnaryOperator<String> address) {
        Node document = Markdown.parse(markdown);
        List<Runnable> changes = new ArrayList<>();
        document.accept(new AbstractVisitor() {
            @Override
            public void visit(Heading heading) {
                heading.setLevel(Math.min(6, heading.getLevel() + HEADINGS_ABOVE));
                visitChildren(heading);
            }

            @Override
            public void visit(Link link) {
                changes.add(() -> Markdown.replace(link, target(link.getDestination(), address)));
                visitChildren(link);
            }

            @Override
            public void visit(Image image) {
                changes.add(() -> Markdown.replace(image, AlertLinks.web(image.getDestination())));
                visitChildren(image);
            }
        });
        changes.forEach(Runnable::run);
        return Markdown.html(document, Map.of());
    }

    private Optional<String> target(String destination, UnaryOperator<String> address) {
        if (Markdown.isExternal(destination)) {
            return Optional.of(destination);
        }
        try {
            URI linked = new URI(destination.replace(" ", "%20"));
            if (linked.isAbsolute()
                    || linked.getRawAuthority() != null
                    || linked.getPath().isEmpty() && linked.getFragment() == null) {
                return Optional.empty();
            }
            return Runbooks.markdownBelow(new URI(null, null, "./" + file, null)
                            .resolve(linked)
                            .getPath())
                    .map(other -> linked.getFragment() == null ? other : other + "#" + linked.getFragment())
                    .map(other -> address.apply(URLEncoder.encode(other, StandardCharsets.UTF_8)));
        } catch (URISyntaxException invalid) {
            return Optional.empty();
        }
    }
}

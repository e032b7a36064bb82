package io.tocsin.api.manual;

import io.tocsin.api.runbook.Markdown;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.Text;

/**
 * One page of the manual.
 *
 * @param path where it is in the project, such as {@code docs/guides/silence.md}; its links begin there
 * @param markdown its text
 */
public record ManualPage(String path, String markdown) {
    /** A picture with a width, for which Markdown has no syntax. */
    private static final Pattern SIZED_PICTURE =
            Pattern.compile("<img src=\"([^\"]++)\" width=\"\\d++\" alt=\"([^\"]*+)\">");

    /**
     * A heading below the title.
     *
     * @param anchor its name in a link, such as {@code plan-maintenance}
     * @param heading its text
     */
    public record Section(String anchor, String heading) {}

    /**
     * A paragraph, a heading or a line of code, as plain text of any length.
     *
     * @param kind how to print it
     * @param text with its indentation; empty between two paragraphs
     */
    public record Line(Kind kind, String text) {
        /** What a line is. */
        public enum Kind {
            /** The title or a heading. */
            HEADING,
            /** Text that may be broken at blanks. */
            PROSE,
            /** Text that stays as it is, so that it can be copied. */
            CODE
        }
    }

    /** A link within the manual; its anchor is empty if it leads to the whole page. */
    record Reference(String page, String anchor, String text) {}

    /**
     * What {@code tocsin help} and the web UI call it: its path below {@code docs/} without {@code .md}. A file outside that folder
     * has a name such as {@code project/CHANGELOG}.
     */
    public String name() {
        return nameOf(path);
    }

    static String nameOf(String path) {
        String name = path.startsWith("docs/") ? path.substring("docs/".length()) : "project/" + path;
        return name.endsWith(".md") ? name.substring(0, name.length() - ".md".length()) : name;
    }

    /** Its first heading as plain text, or else its name. */
    public String title() {
        return markdown.lines()
                .filter(line -> line.startsWith("# "))
                .findFirst()
                .map(line -> line.substring(2).replace("`", ""))
                .orElseGet(this::name);
    }

    /** Its headings below the title, in their order. */
    public List<Section> sections() {
        return below(document(), Heading.class).stream()
                .filter(heading -> heading.getLevel() > 1)
                .map(ManualPage::section)
                .toList();
    }

    /** Whether the page has a heading with this anchor, which may be its title. */
    public boolean hasHeading(String anchor) {
        return below(document(), Heading.class).stream()
                .anyMatch(heading -> section(heading).anchor().equals(anchor));
    }

    static Section section(Heading heading) {
        String text = PageText.plain(heading);
        return new Section(Markdown.anchor(text), text);
    }

    /**
     * The text as a part of an HTML page, in which each heading has its anchor as its id. A link within the manual becomes
     * {@code #/manual/NAME?section=ANCHOR}.
     *
     * @param pictures the address below which the pictures are served, with its last slash
     */
    public String html(String pictures) {
        Node document = document();
        for (Link link : below(document, Link.class)) {
            Optional<Reference> to = reference(link);
            if (to.isPresent()) {
                String anchor = to.get().anchor();
                link.setDestination("#/manual/" + to.get().page() + (anchor.isEmpty() ? "" : "?section=" + anchor));
            } else if (!Markdown.isExternal(link.getDestination())) {
                Markdown.replace(link, Optional.empty());
            }
        }
        for (Image image : below(document, Image.class)) {
            String file = resolve(image.getDestination())
                    .map(target -> target.getPath().substring(1))
                    .orElse("");
            if (file.startsWith(Manual.PICTURES)) {
                image.setDestination(pictures + file.substring(Manual.PICTURES.length()));
            } else {
                Markdown.replace(image, Optional.empty());
            }
        }
        Map<Node, String> ids = new IdentityHashMap<>();
        below(document, Heading.class)
                .forEach(heading -> ids.put(heading, section(heading).anchor()));
        return Markdown.html(document, ids);
    }

    /**
     * The text for a terminal. A link is followed by the page to which it leads, in brackets.
     *
     * @param anchor a section, of which only the title of the page is kept in front; empty for the whole page
     * @param typed what a reader types to get a page, given its name
     */
    public List<Line> lines(String anchor, UnaryOperator<String> typed) {
        return new PageText(link -> reference(link)
                        .map(to -> to.anchor().isEmpty() ? typed.apply(to.page()) : to.page() + "#" + to.anchor())
                        .orElse(link.getDestination()))
                .lines(document(), anchor);
    }

    List<Reference> links() {
        return links(document());
    }

    List<Reference> links(Node document) {
        return below(document, Link.class).stream()
                .flatMap(link -> reference(link).stream())
                .toList();
    }

    private Optional<Reference> reference(Link link) {
        return resolve(link.getDestination())
                .map(target -> new Reference(
                        nameOf(target.getPath().substring(1)),
                        Optional.ofNullable(target.getFragment()).orElse(""),
                        PageText.plain(link)));
    }

    /** Empty for what is no path in the project. A build in a clone includes the user's own runbooks, which may link to anything. */
    private Optional<URI> resolve(String destination) {
        try {
            return Optional.of(new URI(null, null, "/" + path, null).resolve(new URI(destination)))
                    .filter(target -> target.getScheme() == null && target.getRawAuthority() == null);
        } catch (URISyntaxException noAddress) {
            return Optional.empty();
        }
    }

    /** The tree, with the little HTML of the manual as Markdown. Comments are left out, and so are diagrams, which only GitHub draws. */
    Node document() {
        Node document = Markdown.parse(markdown);
        for (Node node : below(document, Node.class)) {
            if (node instanceof HtmlInline html && html.getLiteral().equals("<br>")) {
                node.insertBefore(new HardLineBreak());
                node.unlink();
            } else if (node instanceof HtmlBlock html) {
                replace(html);
            } else if (node instanceof FencedCodeBlock code && "mermaid".equals(code.getInfo())) {
                node.unlink();
            }
        }
        return document;
    }

    private static void replace(HtmlBlock html) {
        Matcher picture = SIZED_PICTURE.matcher(html.getLiteral().strip());
        if (picture.matches()) {
            Image image = new Image(picture.group(1), null);
            image.appendChild(new Text(picture.group(2)));
            Paragraph paragraph = new Paragraph();
            paragraph.appendChild(image);
            html.insertBefore(paragraph);
            html.unlink();
        } else if (html.getLiteral().startsWith("<!--")) {
            html.unlink();
        }
    }

    /** The nodes of a type at any depth, in the order of the text. */
    static <T extends Node> List<T> below(Node parent, Class<T> type) {
        List<T> found = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
            if (type.isInstance(child)) {
                found.add(type.cast(child));
            }
            if (child.getFirstChild() != null) {
                found.addAll(below(child, type));
            }
        }
        return found;
    }
}

package io.tocsin.api.manual;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.CustomNode;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Node;

/**
 * An anchor that a page keeps for old links, written as {@code <a id="old-name"></a>}. In the tree it is a child of a heading: the one
 * that follows it directly, or else the one in whose section it stands.
 */
final class FormerAnchor extends CustomNode {
    private static final Pattern START = Pattern.compile("<a id=\"([\\p{L}\\p{N}_-]++)\">");

    private final String name;

    private FormerAnchor(String name) {
        this.name = name;
    }

    /** The anchor as it stands in a link, without the {@code #}. */
    String name() {
        return name;
    }

    /** Replaces the HTML of all such anchors in a document. */
    static void attachToHeadings(Node document) {
        for (HtmlInline start : ManualPage.below(document, HtmlInline.class)) {
            Matcher anchor = START.matcher(start.getLiteral());
            if (anchor.matches()
                    && start.getNext() instanceof HtmlInline end
                    && end.getLiteral().equals("</a>")) {
                headingOf(start, document).ifPresent(heading -> heading.appendChild(new FormerAnchor(anchor.group(1))));
                Node parent = start.getParent();
                start.unlink();
                end.unlink();
                if (parent.getParent() == document && PageText.plain(parent).isEmpty()) {
                    parent.unlink();
                }
            }
        }
    }

    private static Optional<Node> headingOf(Node anchor, Node document) {
        Node block = anchor;
        while (block.getParent() != document) {
            block = block.getParent();
        }
        Node next = block;
        while (next != null && hasOnlyAnchors(next)) {
            next = next.getNext();
        }
        if (next instanceof Heading) {
            return Optional.of(next);
        }
        while (block != null && !(block instanceof Heading)) {
            block = block.getPrevious();
        }
        return Optional.ofNullable(block);
    }

    private static boolean hasOnlyAnchors(Node block) {
        return START.matcher(PageText.plain(block))
                .replaceAll("")
                .replace("</a>", "")
                .isBlank();
    }
}

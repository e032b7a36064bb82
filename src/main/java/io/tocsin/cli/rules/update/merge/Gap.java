package io.tocsin.cli.rules.update.merge;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The comments and blanks before a token or a row. They never conflict: where both sides have rewritten a comment, the site's stays.
 *
 * @param comments each with the blanks before it
 * @param blanks those after the last comment
 */
record Gap(List<String> comments, String blanks) {
    static final Gap NONE = new Gap(List.of(), "");

    /** What formatters and spreadsheets add or change. */
    private static final Pattern LAYOUT = Pattern.compile("[\\s,;|\"]+");

    /** A line or a comment without its layout. */
    static String bare(String text) {
        return LAYOUT.matcher(text).replaceAll("");
    }

    /** Takes the changes of both sides. */
    static Gap merged(Gap base, Gap site, Gap ours) {
        List<String> former = base.wording();
        if (site.wording().equals(former)) {
            return ours.equals(base) ? site : ours;
        }
        if (ours.wording().equals(former) || !site.wording().containsAll(former)) {
            return site;
        }
        // the site has only added comments, and each stays on its side of ours
        List<String> before = new ArrayList<>();
        List<String> after = new ArrayList<>();
        boolean passed = false;
        for (String comment : site.comments) {
            passed |= former.contains(bare(comment));
            if (!former.contains(bare(comment)) && !ours.wording().contains(bare(comment))) {
                (passed ? after : before).add(comment);
            }
        }
        return new Gap(
                Stream.of(before, ours.comments, after).flatMap(List::stream).toList(), ours.blanks);
    }

    /** The comments without their layout. */
    List<String> wording() {
        return comments.stream().map(Gap::bare).filter(one -> !one.isEmpty()).toList();
    }

    /** The comments whose {@link #wording} is not among some known ones. */
    List<String> commentsBeyond(Collection<String> known) {
        return comments.stream()
                .filter(one -> !bare(one).isEmpty() && !known.contains(bare(one)))
                .toList();
    }

    /** The same below some more comments. */
    Gap below(List<String> more) {
        return new Gap(Stream.concat(more.stream(), comments.stream()).toList(), blanks);
    }

    /** As it is written. A line comment always gets its line end, so that it hides no code that has come from the other side. */
    String text() {
        StringBuilder text = new StringBuilder();
        boolean inLineComment = false;
        for (String next : Stream.concat(comments.stream(), Stream.of(blanks)).toList()) {
            text.append(inLineComment && !next.startsWith("\n") ? "\n" : "").append(next);
            inLineComment = !next.stripLeading().startsWith("/*");
        }
        return text.toString();
    }
}

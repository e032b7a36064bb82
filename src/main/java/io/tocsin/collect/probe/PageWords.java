package io.tocsin.collect.probe;

import java.util.Optional;

/** Words what a probe has looked for and what it got, for a reader who knows neither regular expressions nor HTML. */
final class PageWords {
    private static final String SPECIAL = "\\.*+?()[]{}|^$";
    private static final String TITLE = "<title";

    /** A title stands in the head of a page. */
    private static final int HEAD_LENGTH = 65_536;

    private PageWords() {}

    /** An expression that matches only one text as that text in quotes, {@code "$5.00"}; any other between slashes. */
    static String expression(String expression) {
        return literal(expression).map(text -> '"' + text + '"').orElse("/" + expression + "/");
    }

    /** What a page is without if it has no match: {@code "Add to cart"}, or {@code a match of /\d+ items/}. */
    static String match(String expression) {
        return (literal(expression).isPresent() ? "" : "a match of ") + expression(expression);
    }

    /** Undoes the escapes that {@code add --contains} writes: {@code [$]5\.00} is {@code $5.00}. */
    private static Optional<String> literal(String expression) {
        StringBuilder text = new StringBuilder();
        int at = 0;
        while (at < expression.length()) {
            char letter = expression.charAt(at);
            if (letter == '\\' && at + 1 < expression.length() && SPECIAL.indexOf(expression.charAt(at + 1)) >= 0) {
                text.append(expression.charAt(at + 1));
                at += 2;
            } else if (expression.startsWith("[$]", at) || expression.startsWith("[ ]", at)) {
                text.append(expression.charAt(at + 1));
                at += 3;
            } else if (SPECIAL.indexOf(letter) >= 0) {
                return Optional.empty();
            } else {
                text.append(letter);
                at++;
            }
        }
        return Optional.of(text.toString());
    }

    /** The whole title of a page in HTML, as it is written there; empty if it has none. */
    static Optional<String> title(String page) {
        String head = page.substring(0, Math.min(page.length(), HEAD_LENGTH)).stripLeading();
        int tag = head.startsWith("<") ? find(head, TITLE, 0) : -1;
        int from = tag < 0 ? -1 : head.indexOf('>', tag);
        int until = from < 0 ? -1 : find(head, "</title", from);
        return until < 0
                ? Optional.empty()
                : Optional.of(head.substring(from + 1, until)).filter(title -> !title.isBlank());
    }

    private static int find(String text, String tag, int from) {
        int at = text.indexOf('<', from);
        while (at >= 0 && !text.regionMatches(true, at, tag, 0, tag.length())) {
            at = text.indexOf('<', at + 1);
        }
        return at;
    }
}

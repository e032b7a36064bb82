package io.tocsin.store;

import io.tocsin.model.Alert;
import io.tocsin.model.Text;
import io.tocsin.platform.secret.Tokens;
import java.util.Comparator;
import java.util.List;

/**
 * The place after the last entry of a page.
 *
 * @param micros the time by which the page is sorted, of its last entry
 * @param id the id of its last entry
 */
record PageCursor(long micros, String id) implements Comparable<PageCursor> {
    private static final Comparator<PageCursor> OLDEST_FIRST =
            Comparator.comparingLong(PageCursor::micros).thenComparing(PageCursor::id);

    static PageCursor after(Alert alert) {
        return new PageCursor(MicrosColumn.of(alert.since()), alert.id());
    }

    /**
     * The first alerts as a page.
     *
     * @param next the cursor of the page if there are no more alerts than the limit
     */
    static History.Page page(List<Alert> alerts, int limit, String next) {
        return alerts.size() <= limit
                ? new History.Page(List.copyOf(alerts), next)
                : new History.Page(
                        List.copyOf(alerts.subList(0, limit)),
                        after(alerts.get(limit - 1)).text());
    }

    @Override
    public int compareTo(PageCursor other) {
        return OLDEST_FIRST.compare(this, other);
    }

    /** The opaque form for clients. */
    String text() {
        return Tokens.encode(micros + ":" + id);
    }

    /**
     * Parses the opaque form; null for null.
     *
     * @throws IllegalArgumentException if it is invalid; the message is for the client
     */
    static PageCursor of(String text) {
        if (text == null) {
            return null;
        }
        try {
            String plain = Tokens.decodeText(text);
            int colon = plain.indexOf(':');
            return new PageCursor(Long.parseLong(plain.substring(0, Math.max(colon, 0))), plain.substring(colon + 1));
        } catch (IllegalArgumentException unreadable) {
            throw invalid(text, unreadable);
        }
    }

    /** The exception for a text that is no cursor. */
    static IllegalArgumentException invalid(String text, Exception why) {
        return new IllegalArgumentException(
                "cursor: " + Text.quoted(text, 60) + " is invalid; use the next_cursor of a page unchanged", why);
    }

    /**
     * Checks the limit of a page and returns it.
     *
     * @throws IllegalArgumentException unless it is 1 to 1000; the message is for the client
     */
    static int limit(int limit) {
        if (limit < 1 || limit > 1000) {
            throw new IllegalArgumentException("limit: found " + limit + "; allowed: 1 to 1000");
        }
        return limit;
    }
}

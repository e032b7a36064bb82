package io.tocsin.monitor.paging;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * One loud message to one receiver, and what became of it. At PagerDuty it is one incident. The stable key belongs to the page and not to the
 * incident here, because the trees of links merge and split.
 */
public final class Page {
    /** Rises with each page. */
    final long number;

    final String receiver;
    final Instant at;
    final String title;

    /** What its loud message has named. It is empty for a page that only told of somebody else's response. */
    final Map<String, Rank> names;

    /** The open alerts among them that are routed to its receiver. */
    final Set<String> own;

    /** How each of its alerts, other than the title, depends on the title. */
    final Map<String, Tie> ties = new HashMap<>();

    /** The highest severity for which it was owed. */
    Rank rank = Rank.NONE;

    /** What its receiver was last told of it; null while it still asks for a response. */
    Message.Kind lastWord;

    /** Whether its title has ended. */
    boolean over;

    /** What its last word called "not back yet". */
    Set<String> failing = Set.of();

    Page(long number, String receiver, Instant at, String title, Map<String, Rank> names, Set<String> own) {
        this.number = number;
        this.receiver = receiver;
        this.at = at;
        this.title = title;
        this.names = Map.copyOf(names);
        this.own = Set.copyOf(own);
    }

    /** The name that is paged. */
    public String receiver() {
        return receiver;
    }

    /** The alerts for which its receiver is asked. It shows the others because they follow from these. */
    public Set<String> own() {
        return own;
    }

    /** Whether its loud message has shown an alert at least as severe as it is now. */
    boolean hasNamed(TrackedAlert alert) {
        return names.getOrDefault(alert.key, Rank.NONE).isAtLeast(alert.rank);
    }

    /** Notes how an alert depends on the title; null if it does not. */
    void tie(String key, Tie tie) {
        ties.compute(key, (_, _) -> tie);
    }
}

package io.tocsin.monitor.paging;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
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
    final Map<String, List<Tie>> ties = new HashMap<>();

    /** For each of its alerts, the title under which it is listed. The trees of a mere alert group each have their own. */
    final Map<String, String> headings = new HashMap<>();

    /** The alerts and waves of which a quiet message has told since. */
    final Set<String> toldQuietly = new HashSet<>();

    /** The highest severity for which it was owed. */
    Rank rank = Rank.NONE;

    /** What its receiver was last told of it; null while it still asks for a response. */
    Message.Kind lastWord;

    /** When a step has last repeated it, which only happens to an incident. */
    Instant repeatedAt;

    /** The more severe alerts whose cause its title was said to be, while the hold of the title for that severity was running. */
    List<Tie> explains = List.of();

    /** Whether its title has ended. */
    boolean over;

    /** What its last word called "not back yet". */
    Set<String> failing = Set.of();

    Page(long number, String receiver, Instant at, String title, Map<String, Rank> names, Set<String> own) {
        this.number = number;
        this.receiver = receiver;
        this.at = at;
        this.repeatedAt = at;
        this.title = title;
        this.names = Map.copyOf(names);
        this.own = Set.copyOf(own);
    }

    /** The name that is paged. */
    public String receiver() {
        return receiver;
    }

    /** The key of the alert in its heading. */
    public String title() {
        return title;
    }

    /** The alerts for which its receiver is asked. It shows the others because they follow from these. */
    public Set<String> own() {
        return own;
    }

    /** Whether its loud message has shown an alert at least as severe as it is now. */
    boolean hasNamed(TrackedAlert alert) {
        return names.getOrDefault(alert.key, Rank.NONE).isAtLeast(alert.rank);
    }

    /** Whether its receiver has read of an alert, in a heading or as one of the page's own. */
    boolean hasShown(TrackedAlert alert) {
        return title.equals(alert.key) || hasNamed(alert) || toldQuietly.contains(alert.key);
    }

    List<Tie> ties(String key) {
        return ties.getOrDefault(key, List.of());
    }
}

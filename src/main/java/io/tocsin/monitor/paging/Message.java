package io.tocsin.monitor.paging;

import java.time.Instant;
import java.util.Map;
import java.util.Set;

/**
 * A page, or a later word about one.
 *
 * @param at when it was decided
 * @param page the page that it opens or speaks of, which knows the receiver
 * @param kind what it says
 * @param title the key of the alert in its heading
 * @param names the alerts that it names or counts, each with the severity that it shows; a response covers these
 * @param failing those of them that are not back yet
 */
public record Message(Instant at, Page page, Kind kind, String title, Map<String, Rank> names, Set<String> failing) {
    public Message {
        names = Map.copyOf(names);
        failing = Set.copyOf(failing);
    }

    /** What a message says. Only the first two wake somebody. */
    public enum Kind {
        /** Asks a person or a chat for a response. */
        RING,
        /** Opens an incident at a receiver that keeps incidents, such as PagerDuty. */
        TRIGGER,
        /** Adds a critical alert to a page, and has a button of its own. */
        QUIET,
        /** Adds an alert to an incident. */
        NOTE,
        /** Nothing of the page asks for a response any more, as it is acknowledged or muted. */
        TAKEN,
        /** The title of the page is over, and other alerts still fail. */
        PARTLY_RESOLVED,
        /** Nothing of the page fails any more. */
        RESOLVED
    }
}

package io.tocsin.monitor.paging;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A page, or a later word about one.
 *
 * @param at when it was decided
 * @param page the page that it opens or speaks of, which knows the receiver
 * @param kind what it says
 * @param occasion why it is sent
 * @param title the key of the alert in its heading
 * @param names the alerts that it names or counts, each with the severity that it shows; a response covers these
 * @param headings for each of them, the alert under which it is listed. That is the title, or in an alert group the top of its own tree
 * @param failing those of them that are not back yet
 */
public record Message(
        Instant at,
        Page page,
        Kind kind,
        Occasion occasion,
        String title,
        Map<String, Rank> names,
        Map<String, String> headings,
        Set<String> failing) {
    public Message {
        names = Map.copyOf(names);
        headings = Map.copyOf(headings);
        failing = Set.copyOf(failing);
    }

    /** The same message as far as it names some alerts, for a response to a part of it. */
    public Message about(Predicate<String> chosen) {
        Map<String, Rank> part = new HashMap<>(names);
        part.keySet().removeIf(chosen.negate());
        return new Message(at, page, kind, occasion, title, part, headings, failing);
    }

    /** Why a message is sent. */
    public enum Occasion {
        /** What its receiver last heard is no longer true. */
        NEWS,
        /** A step or a level is due. */
        STEP,
        /** The interval of a contact method is over. */
        REMINDER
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

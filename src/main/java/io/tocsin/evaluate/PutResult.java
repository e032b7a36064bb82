package io.tocsin.evaluate;

/** What {@link RuleSession#put(io.tocsin.model.Reading)} did with a reading. */
public enum PutResult {
    /** It is the newest of its series now. */
    TAKEN,
    /** Not taken: its series has a reading that rules have not fired on yet. Fire, then put it again. */
    AGAIN,
    /** Dropped: its series has a newer reading. */
    OLDER,
    /** Dropped: it begins a series or makes one larger, and {@link SeriesRoom} has no room for that. */
    FULL,
    /** Held back: a report of the health of a cluster, while other nodes keep reporting a worse one. */
    SUPERSEDED
}

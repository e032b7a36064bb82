package io.tocsin.monitor.paging;

import io.tocsin.model.Severity;

/** A severity or the lack of one, in rising order. */
public enum Rank {
    /** Of an alert that is not open, and of a receiver whose last word about it was no page. */
    NONE,
    /** As {@link Severity#INFO}. */
    INFO,
    /** As {@link Severity#WARNING}. */
    WARNING,
    /** As {@link Severity#CRITICAL}. */
    CRITICAL;

    static Rank of(Severity severity) {
        return switch (severity) {
            case INFO -> INFO;
            case WARNING -> WARNING;
            case CRITICAL -> CRITICAL;
        };
    }

    boolean isBelow(Rank other) {
        return compareTo(other) < 0;
    }

    boolean isAtLeast(Rank other) {
        return compareTo(other) >= 0;
    }

    Rank max(Rank other) {
        return isBelow(other) ? other : this;
    }
}

package io.tocsin.tracking;

import io.tocsin.model.Wire;

/** The change of an alert at one revision. */
public enum ChangeKind implements Wire {
    /** The finding holds and its hold time runs; not notified. */
    PENDING(false),
    /** The hold time is over. */
    FIRED(true),
    /** The severity rose; escalation starts again at level 0. */
    RAISED(true),
    /** The severity fell; escalation continues. */
    FELL(true),
    /** Not acknowledged in time: the next level with more receivers. */
    ESCALATED(true),
    /** Acknowledged by a person or an integration. */
    ACKNOWLEDGED(true),
    /** The acknowledgement has expired or was withdrawn; escalation resumes. */
    ACK_EXPIRED(true),
    /** A rule change added a receiver. */
    ROUTED(true),
    /** No reading that supports the alert is fresh any more; it stays open. */
    STALE(false),
    /** Readings of a stale alert are back. */
    FRESH(false),
    /** Resolved. */
    RESOLVED(true),
    /** The finding of a pending alert ended before its hold time; the alert is discarded. */
    LAPSED(false);

    private final boolean told;

    ChangeKind(boolean told) {
        this.told = told;
    }

    /** Whether receivers are notified of this kind of change. */
    public boolean told() {
        return told;
    }
}

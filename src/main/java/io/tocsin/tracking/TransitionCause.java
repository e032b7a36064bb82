package io.tocsin.tracking;

import io.tocsin.model.Wire;

/** What triggered an evaluation; each transition has one. */
public enum TransitionCause implements Wire {
    /** Telemetry arrived. */
    READING,
    /** A reading passed its time to live. */
    EXPIRY,
    /** A hold, quiet time, escalation or acknowledgement was due. */
    DEADLINE,
    /** The cluster was restored after a start or takeover. */
    RESTORE,
    /** The rules changed. */
    RULES,
    /** A person or an integration requested it. */
    COMMAND
}

package io.tocsin.tracking;

import io.tocsin.model.Wire;

/** The delivery state of a notification. */
public enum NotificationState implements Wire {
    /** Waiting for its first or next attempt. */
    PENDING,
    /** Accepted by the receiver. */
    SENT,
    /** Refused or given up, and tried again while the alert is open; the last attempt has the reason. */
    FAILED,
    /** Not sent, for the given reason. */
    SKIPPED
}

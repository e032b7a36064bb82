package io.tocsin.notify;

import io.tocsin.model.Wire;

/**
 * The health of a receiver: it works (for the first time or again), fails, or a notification to it was given up.
 * Becomes a health check, and so an alert that the other receivers deliver. Reported by the member that delivers
 * to the receiver, and by one that has tested a contact method with success.
 *
 * @param receiver the receiver's name
 * @param up whether it works
 * @param reason why it fails, one line without secrets; null when it works
 * @param alertId the alert whose notification was given up; null if none was
 * @param fault the kind of failure; null when it works
 */
public record ReceiverHealth(String receiver, boolean up, String reason, String alertId, Fault fault) {
    /** The kinds of failure. */
    public enum Fault implements Wire {
        /** Attempts keep failing in a way that is retried. */
        OUTAGE,
        /** The service has refused a message for good, without saying whether the addressee or the sender is at fault. */
        REFUSAL,
        /** The service has refused the number or the mailbox. */
        ADDRESS,
        /** The service has refused the account, whoever the message was for. */
        ACCOUNT
    }

    /** Of a receiver that works, or has an outage. */
    public ReceiverHealth(String receiver, boolean up, String reason, String alertId) {
        this(receiver, up, reason, alertId, up ? null : Fault.OUTAGE);
    }

    /** Of a receiver that works. */
    public static ReceiverHealth working(String receiver) {
        return new ReceiverHealth(receiver, true, null, null);
    }
}

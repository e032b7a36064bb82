package io.tocsin.model;

/**
 * A conclusion of a rule: an alert is a consequence of another one. Receivers are notified of the cause only, as long as it
 * is open and at least as severe. An alert that is named as its own cause is notified as usual.
 *
 * @param alertId the alert that has a cause
 * @param causeId the alert that is its cause
 * @param stoppedLayer for a likely cause that has stopped by a fault of its own, how near it is to the consequence: from 1 for a disk to 5 for
 *     a proxy. Two such causes are two faults, unless one explains the other. It is 0 for work that only fails, and if that is unknown
 */
public record Consequence(String alertId, String causeId, int stoppedLayer) {
    /** With a cause that may itself be only a sign of the fault. */
    public Consequence(String alertId, String causeId) {
        this(alertId, causeId, 0);
    }
}

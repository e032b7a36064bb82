package io.tocsin.model;

/**
 * A conclusion of a rule: an alert flaps if its state changes too often. It then stays open, and receivers are not notified
 * of each change. See {@code StateHistory} for how the percentage is worked out.
 *
 * @param alertId the alert
 * @param enter it begins to flap when more than this many percent of its latest states are changes
 * @param leave it stops when they are this many percent or fewer; from 0 to {@code enter}
 */
public record FlapDetection(String alertId, double enter, double leave) {
    public FlapDetection {
        if (!(leave >= 0 && leave <= enter && enter <= 100)) {
            throw new IllegalArgumentException(
                    "flap detection needs 0 <= leave <= enter <= 100: enter " + enter + ", leave " + leave);
        }
    }
}

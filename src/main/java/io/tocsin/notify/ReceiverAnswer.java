package io.tocsin.notify;

/**
 * What a person answered to a notification at the service of a receiver.
 *
 * @param receiver the receiver's name
 * @param way the service
 * @param what the answer
 * @param alertId the alert
 * @param person the person's id there
 * @param name the person's name there
 * @param account the person's account according to the receiver's settings; null if they name none
 * @param known whether the service shows the answer already, so that the receiver need not be notified of it
 * @param certain whether the answer was given in a message of this receiver, and not perhaps of another one with the same secret
 * @param several the alerts of a message that are acknowledged with their groups, of which {@code alertId} is the first; null for
 *     a message about one alert
 */
public record ReceiverAnswer(
        String receiver,
        Answer.Way way,
        Answer what,
        String alertId,
        String person,
        String name,
        String account,
        boolean known,
        boolean certain,
        NamedAlerts several) {
    /** One to a message about one alert. */
    public ReceiverAnswer(
            String receiver,
            Answer.Way way,
            Answer what,
            String alertId,
            String person,
            String name,
            String account,
            boolean known,
            boolean certain) {
        this(receiver, way, what, alertId, person, name, account, known, certain, null);
    }

    /** The name under which it is carried out. */
    public String actor() {
        return account == null ? name : account;
    }
}

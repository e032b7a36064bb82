package io.tocsin.store.outbox;

import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.tracking.Notification;

/**
 * What a monitor or a simulation has to know of a receiver to tell which notifications it would get.
 *
 * @param filter the changes that its kind needs
 * @param digests whether one message can stand for several alerts, so that {@link OutageMessage} applies
 * @param sendResolved whether the end of an alert has a message
 */
public record DeliveryTraits(ChangeFilter filter, boolean digests, boolean sendResolved) {
    /** Those of the log. */
    public static final DeliveryTraits LOG = new DeliveryTraits(ChangeFilter.ALL, false, true);

    /** Those of PagerDuty if the receiver keeps incidents, of a contact method with a name like {@code ann/sms}, or else of a chat. */
    public static DeliveryTraits usual(String receiver, boolean keepsIncidents, boolean sendResolved) {
        ChangeFilter filter = ContactMethodKind.of(receiver)
                .map(DeliveryTraits::filterOf)
                .orElse(keepsIncidents ? ChangeFilter.PAGERDUTY : ChangeFilter.MESSAGES);
        return new DeliveryTraits(filter, !keepsIncidents, sendResolved);
    }

    private static ChangeFilter filterOf(ContactMethodKind way) {
        return switch (way) {
            case PUSH -> ChangeFilter.PUSH;
            case SMS -> ChangeFilter.SMS;
            case CALL -> ChangeFilter.CALLS;
        };
    }

    /** Whether the receiver sends a notification that is due, unless the message about a related alert stands for it. */
    public boolean needs(Notification one) {
        return DeliveryPlan.skips(one, sendResolved).isEmpty()
                && !DeliveryPlan.onlyCancels(one)
                && filter.skips(one, "").isEmpty()
                && (filter != ChangeFilter.CALLS || ChangeFilter.asks(one));
    }
}

package io.tocsin.notify;

import io.tocsin.recipients.ContactMethodKind;

/**
 * The settings of a receiver that is a way of a person; see {@link WayServiceSettings}. They have no number and no device: the receiver
 * asks {@link KindContext#ways} when it delivers, and implements {@link Receiver#deliver(io.tocsin.oncall.service.PlainText)}.
 *
 * <p>The person's delays, repetitions and quiet hours are applied before a notification reaches the receiver. A repetition is a
 * notification of the kind {@code fired} that is not the {@linkplain io.tocsin.tracking.Notification#first first}. An acknowledgement
 * or the end of the alert supersedes all that waits for a way, also after failed attempts.
 */
public interface WaySettings extends ReceiverSettings {
    /** The name under {@code oncall.people}, which is that of the person's account too. */
    String person();

    /** Which way it is. */
    ContactMethodKind way();

    @Override
    default String name() {
        return way().receiver(person());
    }

    @Override
    default String type() {
        return way().wire();
    }

    @Override
    default String serviceName() {
        return way().needsNumber() ? "phone" : way().wire();
    }

    @Override
    default String serverIdentity() {
        return serviceName();
    }
}

package io.tocsin.notify;

import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.RecordBuilder;
import io.tocsin.tracking.Notification;

/**
 * A kind of receiver that users configure as an entry of {@code receivers}, such as {@code slack}.
 *
 * @param <S> the settings of one entry
 */
public interface ReceiverType<S extends ReceiverSettings> extends ReceiverKind<S> {
    /**
     * Reads an entry, and reports its problems there. By default, each component of the record takes the key of its name.
     *
     * @param keys builds the record; if the kind includes the keys of {@code message}, it has the checked {@code link} already
     * @return never null; after a problem, the settings are not used
     */
    default S read(ConfigSection entry, RecordBuilder keys) {
        return keys.build(settingsClass());
    }

    /** Whether the messages of a receiver contain a link to respond, whose address phones must be able to reach. */
    default boolean hasAnswerLink(S settings) {
        return false;
    }

    /** Whether its messages have a button with one of the {@link AckTokens}, so that phones need not reach Tocsin. */
    default boolean acknowledgesWithoutLink(S settings) {
        return false;
    }

    /**
     * Creates a receiver. If the receivers of a kind need the store, {@link #start} creates them, and this one only shows previews.
     *
     * @throws IllegalArgumentException naming the config key, if its address is invalid or not allowed
     */
    Receiver create(S settings, ReceiverServices services);

    @Override
    default RunningKind<S> start(KindContext member) {
        return this::create;
    }

    @Override
    default String preview(S settings, ReceiverServices services, Notification notification) {
        return create(settings, services).preview(notification);
    }
}

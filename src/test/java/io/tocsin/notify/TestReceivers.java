package io.tocsin.notify;

import io.tocsin.config.Kinds;

/** Creates receivers as their kinds do. */
public final class TestReceivers {
    private TestReceivers() {}

    /** The receiver of an entry of {@code receivers}. */
    public static Receiver of(ReceiverSettings settings, ReceiverServices services) {
        return create(Kinds.RECEIVERS.types().get(settings.type()), settings, services);
    }

    private static <S extends ReceiverSettings> Receiver create(
            ReceiverType<S> type, ReceiverSettings settings, ReceiverServices services) {
        return type.create(type.settingsClass().cast(settings), services);
    }
}

package io.tocsin.notify.bus;

import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverType;

/** The receivers of type {@code bus}. */
public final class BusKind implements ReceiverType<BusSettings> {
    static final String NAME = "bus";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Class<BusSettings> settingsClass() {
        return BusSettings.class;
    }

    @Override
    public Receiver create(BusSettings settings, ReceiverServices services) {
        return new BusReceiver(settings, services, BusReceiver.CONSUMER_WITHIN, BusReceiver.REPLY_WITHIN);
    }
}

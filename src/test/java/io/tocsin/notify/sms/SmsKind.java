package io.tocsin.notify.sms;

import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverType;

/** The receivers of type {@code sms}. */
public final class SmsKind implements ReceiverType<SmsSettings> {
    @Override
    public String name() {
        return "sms";
    }

    @Override
    public Class<SmsSettings> settingsClass() {
        return SmsSettings.class;
    }

    @Override
    public Receiver create(SmsSettings settings, ReceiverServices services) {
        return new SmsReceiver(settings, services);
    }
}

package io.tocsin.notify.mail;

import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverType;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.RecordBuilder;

/** The receivers of type {@code mail}. */
public final class MailKind implements ReceiverType<MailSettings> {
    static final String NAME = "mail";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Class<MailSettings> settingsClass() {
        return MailSettings.class;
    }

    @Override
    public MailSettings read(ConfigSection entry, RecordBuilder keys) {
        return MailReader.read(entry, keys);
    }

    @Override
    public boolean hasAnswerLink(MailSettings settings) {
        return true;
    }

    @Override
    public Receiver create(MailSettings settings, ReceiverServices services) {
        return new MailReceiver(settings, services);
    }
}

package io.tocsin.notify.log;

import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverType;

/** The receivers of type {@code log}. */
public final class LogKind implements ReceiverType<LogSettings> {
    static final String NAME = "log";

    /** The receiver that every configuration has, unless it gives this name to another one. */
    public static final LogSettings DEFAULT = new LogSettings(NAME);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Class<LogSettings> settingsClass() {
        return LogSettings.class;
    }

    @Override
    public Receiver create(LogSettings settings, ReceiverServices services) {
        return new LogReceiver();
    }
}

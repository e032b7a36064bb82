package io.tocsin.collect.probe;

import io.tocsin.connect.Connector;
import io.tocsin.platform.settings.ConfigSection;
import io.vertx.core.Vertx;
import java.time.Duration;

/** Probes that run a command, and pass if it exits with 0. */
public final class CommandProbeKind extends ProbeKind<ProbeSettings.Command> {
    /** Creates the kind {@code command}. */
    public CommandProbeKind() {
        super("command", ProbeSettings.Command.class);
    }

    @Override
    ProbeSettings.Command read(ConfigSection entry) {
        return new ProbeSettings.Command(entry.list("command"));
    }

    @Override
    Probe probe(ProbeSettings.Command target, Duration timeout, Vertx vertx, Connector connector) {
        return new CommandProbe(vertx, target, timeout);
    }
}

package io.tocsin.collect.probe;

import io.tocsin.connect.Connector;
import io.tocsin.platform.settings.ConfigSection;
import io.vertx.core.Vertx;
import java.time.Duration;

/** Probes that run a Nagios plugin. Their component is named after the probe by default. */
public final class NagiosProbeKind extends ProbeKind<ProbeSettings.Nagios> {
    /** As long as plugins themselves wait by default. */
    private static final Duration PLUGIN_TIMEOUT = Duration.ofSeconds(10);

    /** Creates the kind {@code nagios}. */
    public NagiosProbeKind() {
        super("nagios", ProbeSettings.Nagios.class);
    }

    @Override
    ProbeSettings.Nagios read(ConfigSection entry) {
        entry.byDefault("component", entry.has("nagios") ? entry.name() : null);
        return new ProbeSettings.Nagios(entry.list("nagios"));
    }

    @Override
    Probe probe(ProbeSettings.Nagios target, Duration timeout, Vertx vertx, Connector connector) {
        return new CommandProbe(vertx, target.words(), timeout, new NagiosPlugin());
    }

    @Override
    Duration usualTimeout(ConfigSection entry) {
        return PLUGIN_TIMEOUT;
    }
}

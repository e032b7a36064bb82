package io.tocsin.collect.probe;

import io.tocsin.connect.Connector;
import io.tocsin.platform.settings.ConfigSection;
import io.vertx.core.Vertx;
import java.time.Duration;

/** Probes that resolve a name. */
public final class DnsProbeKind extends ProbeKind<ProbeSettings.Dns> {
    /** Creates the kind {@code dns}. */
    public DnsProbeKind() {
        super("dns", ProbeSettings.Dns.class, "expect");
    }

    @Override
    ProbeSettings.Dns read(ConfigSection entry) {
        return new ProbeSettings.Dns(entry.text("dns"), entry.text("expect"));
    }

    @Override
    Probe probe(ProbeSettings.Dns target, Duration timeout, Vertx vertx, Connector connector) {
        return new DnsProbe(connector, target, timeout);
    }
}

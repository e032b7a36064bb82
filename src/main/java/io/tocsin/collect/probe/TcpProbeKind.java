package io.tocsin.collect.probe;

import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.Connector;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.ConfigSection;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;

/** Probes that open a connection to a port, with or without TLS. */
public final class TcpProbeKind extends ProbeKind<ProbeSettings.Tcp> {
    /** Creates the kind {@code tcp}. */
    public TcpProbeKind() {
        super("tcp", ProbeSettings.Tcp.class, "tls");
    }

    @Override
    ProbeSettings.Tcp read(ConfigSection entry) {
        ClientTlsSettings tls = ProbeTls.settings(entry);
        return Optional.ofNullable(entry.text("tcp"))
                .flatMap(Addresses::hostPort)
                .map(at -> new ProbeSettings.Tcp(at.host(), at.port(), tls))
                .orElse(null);
    }

    @Override
    Probe probe(ProbeSettings.Tcp target, Duration timeout, Vertx vertx, Connector connector) {
        return new TcpProbe(vertx, connector, target, timeout);
    }

    @Override
    public boolean connectsToNode() {
        return true;
    }

    @Override
    String tlsServer(ProbeSettings.Tcp target) {
        return target.tls() == null ? null : target.host() + ":" + target.port();
    }
}

package io.tocsin.collect.probe;

import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.Connector;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.ConfigSection;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;

/** Probes that open a connection to a port, with or without TLS. */
public final class TcpProbeKind extends ProbeKind<ProbeSettings.Tcp> {
    /** Mail servers delay their greeting by five or six seconds, to catch senders of spam. */
    private static final Duration STARTTLS_TIMEOUT = Duration.ofSeconds(10);

    /** Creates the kind {@code tcp}. */
    public TcpProbeKind() {
        super("tcp", ProbeSettings.Tcp.class, "starttls", "tls");
    }

    /** Checks a port once, as its probe would, and gives the error, or null if it has passed. Call it on a context of Vert.x. */
    public static Future<String> tryOnce(ProbeSettings.Tcp port, Duration timeout, Connector connector) {
        Probe probe = new TcpProbe(connector.vertx(), connector, port, timeout);
        return probe.check().map(ProbeResult::error).andThen(any -> probe.close());
    }

    @Override
    ProbeSettings.Tcp read(ConfigSection entry) {
        ClientTlsSettings written = ProbeTls.settings(entry);
        StartTls starttls = StartTls.named(entry.optional("starttls")).orElse(null);
        if (starttls != null && written == null && entry.has("tls")) {
            entry.problem("tls", "cannot be switched off with starttls; to trust its certificate, set tls.ca");
        }
        ClientTlsSettings tls = written == null && starttls != null ? ClientTlsSettings.DEFAULT : written;
        return Optional.ofNullable(entry.text("tcp"))
                .flatMap(Addresses::hostPort)
                .map(at -> new ProbeSettings.Tcp(at.host(), at.port(), tls, starttls))
                .orElse(null);
    }

    @Override
    Duration usualTimeout(ConfigSection entry) {
        return entry.has("starttls") ? STARTTLS_TIMEOUT : USUAL_TIMEOUT;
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

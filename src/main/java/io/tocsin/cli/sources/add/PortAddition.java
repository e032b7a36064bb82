package io.tocsin.cli.sources.add;

import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.collect.probe.StartTls;
import io.tocsin.collect.probe.TcpProbeKind;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.Connector;
import io.tocsin.model.Text;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Turns a TCP port into a probe, as that of a printer, which can run no exporter, or that of a mail server with its certificate. */
record PortAddition(ConfigEdit edit, Map<String, String> labels, ProbeWishes wishes) {
    /** Checks once as the probe will, and gives the error, or null if it has passed. */
    Future<String> visit(Address host, Connector connector, Duration timeout) {
        ClientTlsSettings tls = starttls() == null ? null : new ClientTlsSettings(wishes.ca(), null, null, null);
        return TcpProbeKind.tryOnce(
                new ProbeSettings.Tcp(host.host(), wishes.port(), tls, starttls()), timeout, connector);
    }

    private StartTls starttls() {
        return StartTls.named(wishes.starttls()).orElse(null);
    }

    /** A port that fails is not added, as it is more likely the wrong one than a fault. */
    Outcome add(Address host, String error) {
        int port = wishes.port();
        String text = "port " + port + (starttls() == null ? "" : " and its certificate");
        ProbeSettings known = edit.loaded().settings().probes().stream()
                .filter(probe -> probe.target() instanceof ProbeSettings.Tcp tcp
                        && tcp.port() == port
                        && tcp.host().equalsIgnoreCase(host.host()))
                .findFirst()
                .orElse(null);
        if (known != null && !known.labels().entrySet().containsAll(labels.entrySet())) {
            return watched(host, Outcome.Result.FAILED, text, known, ", which did not get " + Text.labels(labels));
        }
        if (known != null && (starttls() == null || starttls() == ((ProbeSettings.Tcp) known.target()).starttls())) {
            return watched(host, Outcome.Result.UNCHANGED, text, known, "");
        }
        if (error != null) {
            return Outcome.failed(host, "not added: " + error.replace("in tls.ca", "with --ca FILE"), List.of());
        }
        if (known != null) {
            return completed(host, text, known);
        }
        Map<String, Object> keys = new LinkedHashMap<>();
        keys.put("node", host.host());
        keys.put("component", "port-" + port);
        keys.put("tcp", new Address.Host(host.host(), port).shown());
        keys.putAll(tlsKeys());
        if (!labels.isEmpty()) {
            keys.put("labels", labels);
        }
        String name =
                Names.free(Names.of(host.host() + "-port-" + port), edit.entries("collect", "probes")::containsKey);
        edit.put(List.of("collect", "probes"), Map.of(name, new YamlEdit.Inline(keys)));
        return new Outcome(host.shown(), Outcome.Result.ADDED, text, null, List.of());
    }

    /** Lets a probe of the file, which has only checked that the port is open, watch the certificate too. */
    private Outcome completed(Address host, String text, ProbeSettings known) {
        Map<String, Object> written = edit.entries("collect", "probes", known.name());
        if (written.isEmpty() || written.containsKey("tls") || written.containsKey("starttls")) {
            String advice = ", which did not get starttls: " + starttls().wire() + "; edit the probe";
            return watched(host, Outcome.Result.FAILED, text, known, advice);
        }
        edit.put(List.of("collect", "probes", known.name()), tlsKeys());
        return watched(host, Outcome.Result.ADDED, text, known, ", which now checks the certificate too");
    }

    private Map<String, Object> tlsKeys() {
        Map<String, Object> keys = new LinkedHashMap<>();
        if (starttls() != null) {
            keys.put("starttls", starttls().wire());
            if (wishes.ca() != null) {
                keys.put("tls", Map.of("ca", wishes.ca().toString()));
            }
        }
        return keys;
    }

    private static Outcome watched(Address host, Outcome.Result result, String text, ProbeSettings by, String more) {
        return new Outcome(
                host.shown(), result, text, null, List.of("watched already by the probe " + by.name() + more));
    }
}

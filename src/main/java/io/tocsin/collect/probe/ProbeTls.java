package io.tocsin.collect.probe;

import io.tocsin.connect.ClientTls;
import io.tocsin.connect.ClientTlsFiles;
import io.tocsin.connect.ClientTlsReader;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.YamlNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;

/** The authorities and the client certificate of one probe, read again when their files are replaced. */
final class ProbeTls {
    private final Vertx vertx;
    private final ClientTlsSettings settings;
    private final ClientTlsFiles files;
    private volatile ClientTls current;

    ProbeTls(Vertx vertx, ClientTlsSettings settings) {
        this.vertx = vertx;
        this.settings = settings;
        this.files = new ClientTlsFiles(settings);
    }

    /** Reads the key {@code tls}. Null unless the probe asks for TLS: with {@code true}, or with settings. */
    static ClientTlsSettings settings(ConfigSection entry) {
        if (entry.has("tls") && entry.node("tls") instanceof YamlNode.Scalar) {
            return Boolean.TRUE.equals(entry.value("tls")) ? ClientTlsSettings.DEFAULT : null;
        }
        ClientTlsSettings settings = ClientTlsReader.read(entry);
        // also if all keys below it are commented out
        return entry.node("tls") == null ? null : settings;
    }

    /** What the next check uses. Fails if a file cannot be used, which says nothing about the target. */
    Future<ClientTls> current() {
        return current != null && files.isEmpty()
                ? Future.succeededFuture(current)
                : vertx.executeBlocking(this::read, false);
    }

    private ClientTls read() throws IOException {
        if (files.replaced()) {
            current = null;
        }
        if (current == null) {
            current = ClientTls.read(vertx, settings);
        }
        return current;
    }
}

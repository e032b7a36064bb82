package io.tocsin.connect;

import io.tocsin.platform.settings.ConfigSection;

/** Reads the key {@code tls} of a scrape job or a probe. */
public final class ClientTlsReader {
    private ClientTlsReader() {}

    /** Reads the keys below {@code tls}, or their defaults. A certificate without its key, or the reverse, is reported. */
    public static ClientTlsSettings read(ConfigSection entry) {
        ConfigSection tls = entry.section("tls");
        if (tls.has("cert") != tls.has("key")) {
            tls.problem(tls.has("key") ? "cert" : "key", "is missing; a certificate needs both cert and key");
        }
        return tls.build(ClientTlsSettings.class);
    }
}

package io.tocsin.collect.probe;

import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.platform.secret.Secret;
import java.net.URI;
import java.util.Map;

/** Creates values of this package with defaults for what most tests leave open. */
public final class ProbeFixtures {
    private ProbeFixtures() {}

    /** Without headers. */
    public static ProbeSettings.Http http(URI url, int status, String body) {
        return new ProbeSettings.Http(url, status, body, Map.of(), null, false, ProbeRequest.GET, PageChecks.NONE);
    }

    /** A GET that checks no more than the status and {@code body}. */
    public static ProbeSettings.Http http(
            URI url,
            int status,
            String body,
            Map<String, Secret> headers,
            ClientTlsSettings tls,
            boolean followRedirects) {
        return new ProbeSettings.Http(
                url, status, body, headers, tls, followRedirects, ProbeRequest.GET, PageChecks.NONE);
    }
}

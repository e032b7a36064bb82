package io.tocsin.api;

import io.tocsin.api.access.AccountsSettings;
import java.util.List;

/** Creates settings of the HTTP server with defaults for what most tests leave open. */
public final class HttpFixtures {
    private HttpFixtures() {}

    /** Without accounts, limits and TLS. */
    public static HttpSettings httpSettings(String host, int port, boolean allowAnonymous) {
        return new HttpSettings(
                host, port, allowAnonymous, 0, null, AccountsSettings.NONE, List.of(), HttpSettings.ANSWER_LINKS);
    }

    /** Without reverse proxies. */
    public static HttpSettings httpSettings(
            String host,
            int port,
            boolean allowAnonymous,
            int intakeLimit,
            TlsSettings tls,
            AccountsSettings accounts) {
        return new HttpSettings(
                host, port, allowAnonymous, intakeLimit, tls, accounts, List.of(), HttpSettings.ANSWER_LINKS);
    }
}

package io.tocsin.api;

import io.tocsin.api.access.AccountsSettings;
import java.time.Duration;
import java.util.List;

/**
 * Sections {@code http} and {@code accounts}.
 *
 * @param host the address to bind
 * @param port the port; 0 for any free one
 * @param allowAnonymous whether an address other than loopback may be bound without accounts
 * @param intakeLimit telemetry requests per second and client; 0 for no limit
 * @param tls the certificate; null for plain HTTP
 * @param accounts the files of users and tokens
 * @param trustedProxies addresses and networks of the reverse proxies in front of this server, such as {@code 10.0.0.0/8}
 * @param answerLinks how long the link in a notification can answer it; zero for no links
 */
public record HttpSettings(
        String host,
        int port,
        boolean allowAnonymous,
        int intakeLimit,
        TlsSettings tls,
        AccountsSettings accounts,
        List<String> trustedProxies,
        Duration answerLinks) {
    /** The default of {@code answerLinks}. */
    public static final Duration ANSWER_LINKS = Duration.ofHours(24);

    /** The default of {@code intakeLimit} for an address other than loopback, in requests per second and client. */
    public static final int INTAKE_LIMIT = 200;

    public HttpSettings {
        trustedProxies = List.copyOf(trustedProxies);
    }

    /**
     * Returns the address or network of a reverse proxy.
     *
     * @throws IllegalArgumentException if it is none, naming what was found and what is allowed
     */
    public static String checkedProxy(String network) {
        checkProxies(List.of(network));
        return network;
    }

    /**
     * Checks addresses and networks of reverse proxies.
     *
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    public static void checkProxies(List<String> networks) {
        TrustedProxies.of(networks);
    }
}

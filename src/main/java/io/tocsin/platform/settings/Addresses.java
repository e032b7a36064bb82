package io.tocsin.platform.settings;

import io.tocsin.model.Loopback;
import io.tocsin.platform.secret.Secret;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks host names and URLs by their spelling alone, without a look-up. */
public final class Addresses {
    private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[[0-9a-fA-F:.%]+]|[^\\s:/\\[\\]]+):(\\d{1,5})");

    private Addresses() {}

    /** A host and a port. */
    public record HostPort(String host, int port) {}

    /** Parses {@code host:port} or {@code [::1]:port}, port 1 to 65535. */
    public static Optional<HostPort> hostPort(String text) {
        var parts = HOST_AND_PORT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int port = Integer.parseInt(parts.group(2));
        String host = parts.group(1).replace("[", "").replace("]", "");
        return port < 1 || port > 65535 ? Optional.empty() : Optional.of(new HostPort(host, port));
    }

    /** Parses an http or https URL whose host has no underscore; empty for anything else. */
    public static Optional<URI> web(String text) {
        try {
            URI url = new URI(text.strip());
            boolean web = "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
            return web && url.getHost() != null ? Optional.of(url) : Optional.empty();
        } catch (URISyntaxException invalid) {
            return Optional.empty();
        }
    }

    /**
     * Why notifications cannot be sent to this URL, in words that do not repeat it, as it can be a secret; empty if
     * they can.
     */
    static Optional<String> refusal(String url) {
        return mistake(url)
                .or(() -> isPlainToAnotherHost(url)
                        ? Optional.of("is http://, which is allowed for loopback addresses only; write https://")
                        : Optional.empty());
    }

    /** The same without regard to encryption. */
    static Optional<String> mistake(String url) {
        Optional<URI> uri = web(url);
        if (uri.isEmpty()) {
            return Optional.of("is not a web address; write https://host/path");
        }
        return uri.get().getUserInfo() == null
                ? Optional.empty()
                : Optional.of("contains a user name, which is not supported");
    }

    /**
     * Reports the address in a key if it is http to another host and its receiver does not allow that.
     *
     * @param section has the key; the receiver or a section of it
     */
    public static void checkEncrypted(ConfigSection receiver, ConfigSection section, String key) {
        Object url = section.value(key);
        boolean plain =
                url != null && isPlainToAnotherHost(url instanceof Secret secret ? secret.reveal() : (String) url);
        if (plain && !receiver.<Boolean>value("allow_http")) {
            section.problem(
                    key,
                    "is http:// to another host, which is not encrypted; write https://, or set allow_http: true for this receiver");
        }
    }

    /** Whether an address is {@code http://}, and not that of this host. */
    public static boolean isPlainToAnotherHost(String url) {
        return web(url).filter(uri -> uri.getScheme().equalsIgnoreCase("http") && !Loopback.is(uri.getHost()))
                .isPresent();
    }
}

package io.tocsin.collect.probe;

import io.tocsin.connect.BasicLogin;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.UrlAuthority;
import io.tocsin.platform.secret.Secret;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One entry of {@code collect.probes}: a check that runs at an interval and reports a {@code health_check} and the
 * {@code component_health} of its component.
 *
 * @param name the probe's name, which is also the check's
 * @param cluster the monitored cluster
 * @param node the node that is checked
 * @param component the component that is checked
 * @param target what is checked
 * @param every the interval
 * @param timeout the time limit of one check
 * @param labels labels of its readings and of its node, such as {@code team}; they distinguish no series
 */
public record ProbeSettings(
        String name,
        String cluster,
        String node,
        String component,
        Target target,
        Duration every,
        Duration timeout,
        Map<String, String> labels) {
    public ProbeSettings {
        labels = Map.copyOf(labels);
    }

    /** What a probe checks. Each kind of probe has a record of its own; an appliance refuses to start with any other target. */
    public interface Target {}

    /**
     * An HTTP request.
     *
     * @param url {@code http} or {@code https}; a user and password in it become an Authorization header
     * @param status the expected status, 0 for any of 200 to 299
     * @param body a regular expression that the body must match somewhere; null for none
     * @param headers headers of the request, each value a secret; names ignore case
     * @param tls how an {@code https} server is verified; null stands for {@link ClientTlsSettings#DEFAULT}
     * @param followRedirects whether the check is about the page that redirects lead to; always false if {@code status} is a 3xx
     * @param request the method and the body that are sent
     * @param checks what else the page must fulfil
     */
    public record Http(
            URI url,
            int status,
            String body,
            Map<String, Secret> headers,
            ClientTlsSettings tls,
            boolean followRedirects,
            ProbeRequest request,
            PageChecks checks)
            implements Target {
        private static final String AUTHORIZATION = "Authorization";

        public Http {
            Map<String, Secret> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            all.putAll(headers);
            Secret login = BasicLogin.of(url);
            if (login != null) {
                all.putIfAbsent(AUTHORIZATION, login);
            }
            headers = Collections.unmodifiableMap(all);
            url = BasicLogin.remove(url);
            tls = tls == null ? ClientTlsSettings.DEFAULT : tls;
            followRedirects = followRedirects && status / 100 != 3;
        }

        /**
         * Parses an {@code http} or {@code https} URL; empty for anything else. The host may have an underscore, as the names of
         * containers often do.
         */
        public static Optional<URI> parse(String text) {
            try {
                URI url = new URI(text.strip());
                boolean web = "http".equalsIgnoreCase(url.getScheme()) || "https".equalsIgnoreCase(url.getScheme());
                return web && UrlAuthority.of(url).host() != null ? Optional.of(url) : Optional.empty();
            } catch (URISyntaxException e) {
                return Optional.empty();
            }
        }

        /** Whether the URL is an {@code https} one. */
        public boolean usesTls() {
            return "https".equalsIgnoreCase(url.getScheme());
        }

        /** Whether a user name is in a URL. */
        public static boolean hasLogin(URI url) {
            return UrlAuthority.of(url).user() != null;
        }

        /** Whether any check needs the text of the page. */
        boolean checksText() {
            return body != null || checks.needWholePage();
        }

        /** Every text that neither an error nor a log may contain. */
        List<String> secrets() {
            List<String> secrets = new ArrayList<>();
            headers.values().forEach(value -> secrets.add(value.reveal()));
            if (url.getRawQuery() != null) {
                secrets.add(url.getRawQuery());
            }
            if (request.body() != null) {
                secrets.add(request.body().reveal());
                secrets.addAll(request.words());
            }
            Secret login = headers.get(AUTHORIZATION);
            if (login != null) {
                String token = login.reveal().replaceFirst("^\\S+\\s+", "");
                secrets.add(token);
                secrets.addAll(decoded(token));
            }
            return secrets;
        }

        /** User and password together, and the password alone. */
        private static List<String> decoded(String token) {
            try {
                String login = new String(Base64.getDecoder().decode(token), StandardCharsets.UTF_8);
                return List.of(login, login.substring(login.indexOf(':') + 1));
            } catch (IllegalArgumentException e) {
                // a token of another kind
                return List.of();
            }
        }
    }

    /**
     * A TCP connection to a port.
     *
     * @param tls how the server is verified in a TLS handshake; null for no handshake
     * @param starttls what is spoken before the handshake; null for nothing
     */
    public record Tcp(String host, int port, ClientTlsSettings tls, StartTls starttls) implements Target {}

    /** A DNS lookup; {@code expect} is an address that must be among the results, null for any. */
    public record Dns(String name, String expect) implements Target {}

    /** A plugin of Nagios, run without a shell. */
    public record Nagios(List<String> words) implements Target {
        public Nagios {
            words = List.copyOf(words);
        }
    }

    /** A command, run without a shell, that must exit with 0. */
    public record Command(List<String> words) implements Target {
        public Command {
            words = List.copyOf(words);
        }
    }
}

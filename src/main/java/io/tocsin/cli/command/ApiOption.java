package io.tocsin.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Terminal;
import io.tocsin.model.FileText;
import io.tocsin.model.Loopback;
import io.tocsin.model.Secret;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import picocli.CommandLine.Option;

/** The options that select and authenticate to a member, and queries that several commands share. */
public final class ApiOption {
    /** The address of a member with the default settings on this machine. */
    public static final String DEFAULT = "http://127.0.0.1:8626";
    /** Query parameters for open alerts. */
    static final String OPEN = "&state=pending,firing,acknowledged";

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "Address of any member. Default: $TOCSIN_URL, else " + DEFAULT + ".")
    private String url;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "File with the API token. Default: the token in $TOCSIN_TOKEN, else ~/.config/tocsin/token.")
    private Path tokenFile;

    @Option(
            names = "--ca-cert",
            paramLabel = "FILE",
            description =
                    "PEM file of trusted certificates for https. Default: $TOCSIN_CA_CERT, else the trust store of Java.")
    private Path caCert;

    /** Takes each option that is not given from a parent command: {@code oncall --url URL take 6h}. */
    void inherit(ApiOption parent) {
        url = url == null ? parent.url : url;
        tokenFile = tokenFile == null ? parent.tokenFile : tokenFile;
        caCert = caCert == null ? parent.caCert : caCert;
    }

    /** Whether the user has named a member or has a token, for commands that can do without a member. */
    public boolean isGiven(Terminal terminal) {
        return url != null
                || !terminal.env("TOCSIN_URL", "").isEmpty()
                || TokenSource.find(terminal, tokenFile) != null;
    }

    /** A client for {@code --url}, {@code TOCSIN_URL} or the default. An invalid address ends the command with an error. */
    public ApiClient connect(Terminal terminal) {
        return connect(terminal, DEFAULT);
    }

    /** The same with another default, for a command that has read the member's configuration. */
    public ApiClient connect(Terminal terminal, String otherwise) {
        String address = url == null ? terminal.env("TOCSIN_URL", otherwise) : url;
        try {
            URI uri = URI.create(address);
            boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            if (web && uri.getHost() != null) {
                return client(terminal, address, uri);
            }
        } catch (IllegalArgumentException e) {
            // reported below, like any other invalid address
        }
        throw Exit.failure("--url " + address + ": is not a valid address; expected http://host:port");
    }

    private ApiClient client(Terminal terminal, String address, URI uri) {
        Secret token = TokenSource.find(terminal, tokenFile);
        if (token != null && "http".equals(uri.getScheme()) && !Loopback.is(uri.getHost())) {
            terminal.err()
                    .println("tocsin: warning: the token is sent to " + Text.clean(uri.getHost())
                            + " without encryption; use https");
        }
        String trusted = terminal.env("TOCSIN_CA_CERT", "");
        Path ca = caCert != null ? caCert : trusted.isEmpty() ? null : Path.of(trusted);
        return new ApiClient(address, token, ca == null ? null : TrustedCertificates.in(ca));
    }

    /** Gets the alerts that match a query, page by page, up to a limit. */
    public static List<JsonNode> alerts(ApiClient api, String query, int limit) {
        List<JsonNode> found = new ArrayList<>();
        forEach(api, query, limit, found::add);
        return found;
    }

    /** The same without keeping more than a page. */
    public static void forEach(ApiClient api, String query, int limit, Consumer<JsonNode> action) {
        int left = limit;
        String cursor = "";
        do {
            String next = cursor.isEmpty() ? "" : "&cursor=" + ApiClient.encode(cursor);
            JsonNode answer = api.get("/api/v1/alerts?limit=" + Math.min(1000, left) + query + next);
            answer.path("alerts").forEach(action);
            left -= answer.path("alerts").size();
            cursor = Json.text(answer, "next_cursor");
        } while (!cursor.isEmpty() && left > 0);
    }

    /** The number of alerts that match a query; null if the member does not count them. */
    public static Long count(ApiClient api, String query) {
        String path = "/api/v1/alerts?limit=1&total=true" + query;
        ApiClient.Response answer = api.request(path);
        if (answer.status() == 400) {
            // version 0.1.0 does not know the parameter
            return null;
        }
        JsonNode total = api.document(path, answer).path("total");
        return total.isNumber() ? total.asLong() : null;
    }

    /** Reads the trusted certificates. */
    private static final class TrustedCertificates {
        private TrustedCertificates() {}

        /** Trusts only the certificates in a PEM file. */
        static SSLContext in(Path file) {
            try (InputStream in = Files.newInputStream(file)) {
                KeyStore known = KeyStore.getInstance(KeyStore.getDefaultType());
                known.load(null, null);
                int count = 0;
                for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                    known.setCertificateEntry("c" + count++, one);
                }
                if (count > 0) {
                    TrustManagerFactory managers =
                            TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
                    managers.init(known);
                    SSLContext context = SSLContext.getInstance("TLS");
                    context.init(null, managers.getTrustManagers(), null);
                    return context;
                }
            } catch (IOException e) {
                throw Exit.failure("--ca-cert " + file + ": " + FileErrors.reason(e));
            } catch (GeneralSecurityException wrong) {
                // reported below; Java's message does not help the user
            }
            throw Exit.failure("--ca-cert " + file + ": contains no certificate; expected PEM");
        }
    }

    /** Finds the API token: in an option, the environment, or a file in the home folder. */
    private static final class TokenSource {
        private TokenSource() {}

        /**
         * Returns the token; null if there is none.
         *
         * @param file the value of {@code --token-file}; null if not given
         */
        static Secret find(Terminal terminal, Path file) {
            if (file != null) {
                return checked(read(file, "--token-file " + file), "--token-file");
            }
            String given = FileText.value(terminal.env("TOCSIN_TOKEN", ""));
            if (!given.isEmpty()) {
                return checked(given, "TOCSIN_TOKEN");
            }
            String config = terminal.env("XDG_CONFIG_HOME", "");
            String home = terminal.env("HOME", "");
            if (config.isEmpty() && home.isEmpty()) {
                return null;
            }
            Path defaultFile = (config.isEmpty() ? Path.of(home, ".config") : Path.of(config)).resolve("tocsin/token");
            return Files.exists(defaultFile)
                    ? checked(read(defaultFile, defaultFile.toString()), defaultFile.toString())
                    : null;
        }

        private static String read(Path file, String where) {
            try {
                return FileText.value(Files.readAllBytes(file));
            } catch (IOException e) {
                throw Exit.failure(where + ": " + FileErrors.reason(e));
            }
        }

        /** Rejects characters that an HTTP header cannot carry, without printing the token. */
        private static Secret checked(String token, String where) {
            if (token.isEmpty() || !token.chars().allMatch(c -> c > ' ' && c < 0x7f)) {
                throw Exit.failure(
                        where + ": contains no valid token; expected one line, as printed by ./tocsin token create");
            }
            return Secret.of(token);
        }
    }
}

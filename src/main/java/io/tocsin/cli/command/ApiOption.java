package io.tocsin.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Terminal;
import io.tocsin.connect.ServerCertificate;
import io.tocsin.model.Loopback;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.secret.Secret;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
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
            description = "Address of any member. Default: $TOCSIN_URL, else the Tocsin of this machine, at first "
                    + DEFAULT + ".")
    private String url;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description =
                    "File with the API token. Default: the token in $TOCSIN_TOKEN, else the one in ~/.config/tocsin.")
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

    /** Whether {@code tocsin expose} has left a token for commands without an address. */
    public boolean hasLocalAccess(Terminal terminal) {
        return LocalAccess.usual(terminal, URI.create(DEFAULT).getPort()).isPresent();
    }

    /** A client for {@code --url}, {@code TOCSIN_URL} or the default. An invalid address ends the command with an error. */
    public ApiClient connect(Terminal terminal) {
        if (url != null || !terminal.env("TOCSIN_URL", "").isEmpty()) {
            return connect(terminal, DEFAULT);
        }
        return connect(
                terminal,
                LocalAccess.usual(terminal, URI.create(DEFAULT).getPort())
                        .map(local -> LocalAccess.url("http", local.host(), local.port()))
                        .orElse(DEFAULT));
    }

    /** The same with another default, for a command that has read the member's configuration. */
    public ApiClient connect(Terminal terminal, String otherwise) {
        String address = url == null ? terminal.env("TOCSIN_URL", otherwise) : url;
        try {
            URI uri = URI.create(address);
            boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            if (web && uri.getHost() != null) {
                // who brings a token can call the name wherever it leads, also while this member is down
                return LocalAccess.find(terminal, uri, () -> TokenSource.find(terminal, tokenFile) == null)
                        .map(local -> localClient(terminal, local, address, uri))
                        .orElseGet(() -> client(terminal, address, uri));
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
        List<X509Certificate> trusted = trusted(terminal);
        return new ApiClient(
                address, token, trusted.isEmpty() ? null : ApiClient.context(ServerCertificate.trusting(trusted)));
    }

    /** Until its restart, the server has no TLS. It is then called as before, which never is with the token of the local access. */
    private ApiClient localClient(Terminal terminal, LocalAccess local, String address, URI uri) {
        Secret named = TokenSource.named(terminal, tokenFile);
        return new ApiClient(
                local,
                named == null ? local.token() : named,
                trusted(terminal),
                () -> "http".equals(uri.getScheme())
                        ? client(terminal, address, uri)
                        : new ApiClient(LocalAccess.url("http", local.host(), local.port()), null, null));
    }

    /** Those of {@code --ca-cert} or {@code TOCSIN_CA_CERT}; none without either. */
    private List<X509Certificate> trusted(Terminal terminal) {
        String named = terminal.env("TOCSIN_CA_CERT", "");
        Path file = caCert != null ? caCert : named.isEmpty() ? null : Path.of(named);
        return file == null ? List.of() : certificates(file, "--ca-cert");
    }

    /**
     * The certificates in the PEM file that an option names.
     *
     * @throws Exit if it cannot be read, or has none
     */
    public static List<X509Certificate> certificates(Path file, String option) {
        try {
            List<X509Certificate> found = ServerCertificate.parse(Files.readAllBytes(file));
            if (found.isEmpty()) {
                throw Exit.failure(option + " " + file + ": contains no certificate; expected PEM");
            }
            return found;
        } catch (IOException e) {
            throw Exit.failure(option + " " + file + ": " + FileErrors.reason(e));
        }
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

    /** Finds the API token: in an option, the environment, or a file in the home folder. */
    private static final class TokenSource {
        private TokenSource() {}

        /**
         * Returns the token; null if there is none.
         *
         * @param file the value of {@code --token-file}; null if not given
         */
        static Secret find(Terminal terminal, Path file) {
            Secret named = named(terminal, file);
            if (named != null) {
                return named;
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

        /** The token of the option or the variable; null without either. */
        static Secret named(Terminal terminal, Path file) {
            if (file != null) {
                return checked(read(file, "--token-file " + file), "--token-file");
            }
            String given = FileText.value(terminal.env("TOCSIN_TOKEN", ""));
            return given.isEmpty() ? null : checked(given, "TOCSIN_TOKEN");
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

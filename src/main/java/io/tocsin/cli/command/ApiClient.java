package io.tocsin.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.cli.output.Terminal;
import io.tocsin.model.Loopback;
import io.tocsin.model.Text;
import io.tocsin.platform.secret.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Calls the HTTP API of a member; errors become an {@link Exit}. It uses {@link HttpURLConnection}, which needs no
 * threads: loading and closing {@code java.net.http.HttpClient} takes as long as the rest of a short command.
 */
public final class ApiClient {
    private static final String ACCEPT = "application/json, text/plain";
    private static final int FIRST_ERROR_STATUS = 400;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(15);
    /** Longer than the 20 s after which a member itself says what became of a command. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);

    /** Longer than the 55 s that a member gives a reload. */
    private static final Duration LONG_COMMAND_TIMEOUT = Duration.ofSeconds(65);

    private Duration commandTimeout = COMMAND_TIMEOUT;
    private Duration readTimeout = READ_TIMEOUT;
    private volatile String timeZone;
    private final String url;
    private final Secret token;
    /** One factory for all requests, because Java reuses connections per factory; null for Java's default. */
    private final SSLSocketFactory trust;

    /** Null unless the member is the Tocsin of this machine that {@code tocsin expose} has set up. */
    private final LocalAccess local;

    private final Supplier<ApiClient> makeWithoutTls;
    private volatile ApiClient withoutTls;

    /** Whether {@link #withoutTls} has made the latest request. */
    private volatile boolean lacksTls;

    /**
     * A client of one member.
     *
     * @param token the API token; null for none
     * @param trust the trusted certificates; null for Java's default
     */
    public ApiClient(String url, Secret token, SSLContext trust) {
        this.url = url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
        this.token = token;
        this.trust = trust == null ? null : trust.getSocketFactory();
        this.local = null;
        this.makeWithoutTls = null;
    }

    /**
     * A client of the Tocsin of this machine.
     *
     * @param trusted certificates to trust beside those that the local access knows
     * @param withoutTls makes the client that takes over a request if the server has no TLS
     */
    ApiClient(LocalAccess local, Secret token, List<X509Certificate> trusted, Supplier<ApiClient> withoutTls) {
        this.url = LocalAccess.url("https", local.name(), local.port());
        this.token = token;
        this.trust = context(local.trust(trusted)).getSocketFactory();
        this.local = local;
        this.makeWithoutTls = withoutTls;
    }

    static SSLContext context(X509TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException("TLS cannot be set up", failure);
        }
    }

    /** The member's address, without a trailing slash. */
    public String url() {
        return lacksTls ? withoutTls.url : url;
    }

    /** Writes times in the zone that the member has told in its latest response. */
    public ServerTimes times() {
        return ServerTimes.of(timeZone);
    }

    /** A complete response of any status. */
    public record Response(int status, String body) {
        /** Whether the token is missing, is not valid, or has too low a role. */
        public boolean denied() {
            return status == 401 || status == 403;
        }
    }

    /** Gets a JSON document; throws {@link Exit} on an error status. */
    public JsonNode get(String path) {
        return document(path, request(path));
    }

    /** The same for a document that the member has to replay its recording for, which may take a minute. */
    public JsonNode getReplayed(String path) {
        return document(path, requestReplayed(path));
    }

    /** The response to such a request, whatever its status. */
    public Response requestReplayed(String path) {
        readTimeout = LONG_COMMAND_TIMEOUT.plusSeconds(5);
        return request(path);
    }

    /**
     * Posts a command and returns the response document; throws {@link Exit} with the reason if it is refused.
     *
     * @param options the fields that are set by an option of the same name; a reason about one of them names the option
     */
    public JsonNode post(String path, JsonNode body, String... options) {
        try {
            return document(path, response(open(path, ACCEPT, body, "POST")));
        } catch (Exit refusal) {
            boolean aboutOption =
                    Stream.of(options).anyMatch(name -> refusal.getMessage().startsWith(name + ": "));
            throw aboutOption ? Exit.failure("--" + refusal.getMessage()) : refusal;
        }
    }

    /**
     * Posts a command that may take a minute, and whose refusal is a document too.
     *
     * @param field tells such a document from an error, for which {@link Exit} is thrown
     */
    public JsonNode postForResult(String path, String field) {
        commandTimeout = LONG_COMMAND_TIMEOUT;
        Response response = response(open(path, ACCEPT, Json.object(), "POST"));
        try {
            JsonNode document = Json.parse(response.body());
            return document.has(field) ? document : document(path, response);
        } catch (JsonProcessingException notJson) {
            return document(path, response);
        }
    }

    /** Deletes what a path names and returns the response document; throws {@link Exit} with the reason if it is refused. */
    public JsonNode delete(String path) {
        return document(path, response(open(path, ACCEPT, null, "DELETE")));
    }

    /** Gets a path and returns the response, whatever its status. */
    public Response request(String path) {
        return response(open(path, ACCEPT, null, "GET"));
    }

    /**
     * A response that is read as it arrives.
     *
     * @param body the body; reading fails after 15 seconds without data
     */
    public record OpenResponse(int status, InputStream body) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            body.close();
        }
    }

    /** Opens a stream of events. */
    public OpenResponse open(String path) {
        return open(path, "text/event-stream, application/json", null, "GET");
    }

    /** Encodes a text for a path or query. */
    public static String encode(String word) {
        return URLEncoder.encode(word, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private OpenResponse open(String path, String accept, JsonNode body, String method) {
        try {
            byte[] bytes = body == null ? null : body.toString().getBytes(StandardCharsets.UTF_8);
            HttpURLConnection connection = connect(path, accept, bytes, method);
            if (bytes != null) {
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(bytes);
                }
            }
            int status = connection.getResponseCode();
            lacksTls = false;
            timeZone = connection.getHeaderField("Tocsin-Time-Zone");
            InputStream response =
                    status < FIRST_ERROR_STATUS ? connection.getInputStream() : connection.getErrorStream();
            return new OpenResponse(status, response == null ? InputStream.nullInputStream() : response);
        } catch (SocketTimeoutException e) {
            throw method.equals("GET")
                    ? unreachable("no response within " + Text.duration(readTimeout))
                    : Exit.failure(url + " did not respond within " + Text.duration(COMMAND_TIMEOUT)
                            + "; it may still carry out the command, so check before you repeat it");
        } catch (SSLException e) {
            if (local != null && showsNoTls(e)) {
                return openWithoutTls(path, accept, body, method);
            }
            throw Exit.failure(notReached(tlsReason(e)));
        } catch (IOException e) {
            throw closedWithoutResponse(e) && url.startsWith("http:")
                    ? Exit.failure(notReached("it closed the connection; if it uses TLS, set --url https"
                            + url.substring("http".length())
                            + (Loopback.is(URI.create(url).getHost())
                                    ? ", or run the command as the user who ran ./tocsin expose"
                                    : "")))
                    : unreachable(e);
        }
    }

    /** The handshake has failed, so nothing of the request was sent. The next one tries TLS again, as the server may restart. */
    private OpenResponse openWithoutTls(String path, String accept, JsonNode body, String method) {
        if (withoutTls == null) {
            withoutTls = makeWithoutTls.get();
        }
        lacksTls = true;
        withoutTls.commandTimeout = commandTimeout;
        withoutTls.readTimeout = readTimeout;
        OpenResponse response = withoutTls.open(path, accept, body, method);
        timeZone = withoutTls.timeZone;
        return response;
    }

    private HttpURLConnection connect(String path, String accept, byte[] body, String method) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) address(path).openConnection();
        if (trust != null && connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(trust);
            if (local != null) {
                // the handshake has checked the server's name, and the certificate need not list the address of this
                // machine
                secure.setHostnameVerifier((address, session) -> true);
            }
        }
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
        connection.setReadTimeout((int) (method.equals("GET") ? readTimeout : commandTimeout).toMillis());
        connection.setRequestProperty("Accept", accept);
        if (token != null) {
            connection.setRequestProperty("Authorization", "Bearer " + token.reveal());
        }
        // with the method set before connecting, Java checks that a reused connection is still open
        connection.setRequestMethod(method);
        if (body != null) {
            connection.setDoOutput(true);
            // without a fixed length, Java repeats a POST that got no response, and the member may execute it twice
            connection.setFixedLengthStreamingMode(body.length);
            connection.setRequestProperty("Content-Type", "application/json");
        }
        try {
            connection.connect();
        } catch (SocketTimeoutException e) {
            // a timeout of the TCP connection or of the TLS handshake
            throw unreachable("the connection timed out");
        }
        return connection;
    }

    private URL address(String path) {
        try {
            String base = local == null ? url : LocalAccess.url("https", local.host(), local.port());
            return URI.create(base + path).toURL();
        } catch (IllegalArgumentException | MalformedURLException e) {
            throw Exit.failure("--url " + url + ": is not a valid address; expected http://host:port");
        }
    }

    private Response response(OpenResponse open) {
        try (open) {
            return new Response(open.status(), new String(open.body().readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw unreachable("the response was interrupted");
        }
    }

    private Exit unreachable(IOException e) {
        Exit exit = unreachable(reason(e));
        return e instanceof ConnectException ? exit.refused() : exit;
    }

    private Exit unreachable(String reason) {
        return Exit.failure(notReached(reason) + "; is it running? Start it with " + Terminal.startCommand()
                + ", or set another address with --url");
    }

    private String notReached(String reason) {
        return "cannot reach " + url + (local == null ? "" : " on this machine (" + local.host() + ")") + ": " + reason;
    }

    /** The document in a response; throws {@link Exit} on an error status. */
    public JsonNode document(String path, Response response) {
        if (lacksTls) {
            return withoutTls.document(path, response);
        }
        JsonNode document = null;
        try {
            document = Json.parse(response.body());
        } catch (JsonProcessingException e) {
            if (response.status() < FIRST_ERROR_STATUS) {
                throw Exit.failure("the response of " + url + path + " is not JSON; is this a Tocsin member?");
            }
        }
        if (response.status() < FIRST_ERROR_STATUS) {
            return document;
        }
        String error = document == null ? "" : Json.text(document, "error");
        String reason = error.isEmpty() ? url + path + " returned status " + response.status() : error;
        if (response.status() == 401 && local != null && token == local.token()) {
            throw Exit.failure("the token of this machine's commands is no longer valid; ./tocsin expose "
                    + local.name() + " makes a new one");
        }
        if (response.status() == 401) {
            throw Exit.failure(
                    token == null
                            ? "this member requires a token; set it with --token-file, TOCSIN_TOKEN or ~/.config/tocsin/token"
                            // Java discards the body of a 401 to a streamed POST
                            : error.isEmpty() ? "the token is unknown, expired or revoked" : reason);
        }
        boolean no = response.status() == 404 || response.status() == 409;
        throw no ? Exit.negative(reason) : Exit.failure(reason);
    }

    /** What a server that expects TLS does with a request in plain text. */
    private static boolean closedWithoutResponse(IOException e) {
        return e instanceof SocketException
                && e.getMessage() != null
                && e.getMessage().matches("Unexpected end of file.*|Connection reset.*");
    }

    private static boolean showsNoTls(SSLException e) {
        return String.valueOf(e.getMessage()).contains("SSL message");
    }

    /** What to do about a certificate. An option would not help the commands of this machine for good. */
    private String remedy(String option) {
        return local == null
                ? option
                : "if you have changed it, restart Tocsin, or run ./tocsin expose " + local.name() + " again";
    }

    private String tlsReason(SSLException e) {
        if (showsNoTls(e)) {
            return "it does not use TLS; set --url http" + url.substring("https".length());
        }
        String certificate = "the certificate of " + URI.create(url).getHost();
        String reason = "TLS failed: " + e.getMessage();
        // the innermost cause is the most specific
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException) {
                reason = certificate + " has expired or is not valid yet; renew it, or check the clock of this host";
            } else if (cause instanceof CertPathBuilderException || cause instanceof CertPathValidatorException) {
                reason = certificate + " is not trusted; " + remedy("name it or its authority with --ca-cert");
            } else if (cause.getClass() == CertificateException.class) {
                reason = certificate + " is not valid for this address (" + cause.getMessage() + "); "
                        + remedy("set --url to a name that it lists");
            }
        }
        return reason;
    }

    private static String reason(IOException e) {
        if (e instanceof UnknownHostException) {
            return "unknown host";
        }
        if (e instanceof ConnectException) {
            return "connection refused";
        }
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }
}

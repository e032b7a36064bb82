package io.tocsin.connect;

import io.tocsin.model.Connection;
import io.tocsin.model.Limit;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * A web address that receives requests, directly or through a proxy. Each request looks the host up anew, so that it
 * reaches one that has moved. The caller closes the connection, or {@linkplain #reusing keeps} it. Redirects are not
 * followed.
 */
public final class HttpTarget {
    /** Servers close an idle connection after 2 s at the earliest. A request that they do not read any more may be lost. */
    public static final Duration SAFELY_IDLE = Duration.ofMillis(1500);

    /**
     * The most bytes of a response's headers, and of its first line. Cookies and policies that proxies add fill more than the 8 KiB
     * of Vert.x. Of a longer response, the status counts: see {@link UnreadHeadersException}.
     */
    @Limit("bytes of the headers of a response")
    static final int HEADER_BYTES = 64 * 1024;

    private static final Pattern STATUS = Pattern.compile("status: (.+)");

    private final Connector connector;
    private final URI url;
    private final String path;
    private final String host;
    private final int port;
    private final boolean tls;
    private final ProxySettings.Proxy proxy;
    private final Duration limit;
    private final HttpClientAgent client;
    private final IdleConnections idle;
    private final SharedHttpClient shared;
    private final AtomicBoolean released = new AtomicBoolean();
    private volatile HttpConnection keptLast;

    /** The host with the dot that may be at its end, which matters to the lookup alone. */
    private final String lookedUp;

    /** The name that the certificate of the host must have. */
    private final String certified;

    /**
     * For one address.
     *
     * @param url an http or https URL with a host; a user name in it is ignored
     * @param limit the time to look the host up and to connect
     */
    public HttpTarget(Connector connector, URI url, Duration limit) {
        this(connector, url, limit, ClientTlsSettings.DEFAULT);
    }

    /** The same for a host with a certificate of its own authority, or that asks for one. */
    public HttpTarget(Connector connector, URI url, Duration limit, ClientTlsSettings trust) {
        this(connector, url, limit, ClientTls.of(trust));
    }

    /** The same with files that are read already. */
    public HttpTarget(Connector connector, URI url, Duration limit, ClientTls trust) {
        this(new SharedHttpClient(connector, limit, trust, null), url);
    }

    /**
     * The same, but the connection can serve further requests: see {@link #keep}.
     *
     * @param idle how long it may be idle between two of them; longer than {@link #SAFELY_IDLE} only if a request may be repeated
     */
    public static HttpTarget reusing(Connector connector, URI url, Duration limit, Duration idle) {
        return new SharedHttpClient(connector, limit, ClientTlsSettings.DEFAULT, idle).target(url);
    }

    HttpTarget(SharedHttpClient shared, URI url) {
        this.shared = shared;
        this.connector = shared.connector;
        this.url = url;
        this.tls = "https".equalsIgnoreCase(url.getScheme());
        this.host = ProxySettings.host(url);
        this.port = ProxySettings.port(url);
        this.proxy = connector.proxies().toReach(url).orElse(null);
        this.path = path();
        this.limit = shared.limit;
        this.certified = shared.trust.certifiedName(host);
        this.lookedUp = UrlAuthority.of(url).host().replaceAll("^\\[|]$", "");
        this.client = shared.acquire();
        this.idle = new IdleConnections(connector.vertx(), keepsAlive() ? shared.maxIdle : SAFELY_IDLE);
    }

    Vertx vertx() {
        return connector.vertx();
    }

    /** Whether servers are asked to leave the connection open. */
    boolean keepsAlive() {
        return shared.maxIdle != null;
    }

    /** Whether this is the connection that was {@linkplain #keep kept} most recently. */
    boolean wasKeptLast(HttpConnection connection) {
        return connection == keptLast;
    }

    /** Closes the kept connections, so that the next request opens a new one. */
    void closeIdle() {
        idle.closeAll();
    }

    /** The proxy that requests go through, {@code host:port}; null for none. */
    public String proxy() {
        return proxy == null ? null : proxy.toString();
    }

    /**
     * What a request without a response shows of the machine.
     *
     * @param connected whether there was a connection
     */
    public Connection connection(Throwable cause, boolean connected) {
        if (TlsError.expired(cause).isPresent()) {
            // also through a proxy, this certificate is the host's own
            return Connection.ACCEPTED;
        }
        // the time limit may have been over during the TLS handshake
        boolean unclear =
                proxy != null || tls && !connected && ConnectError.isLate(cause) && !ConnectError.isUnresolved(cause);
        return unclear ? Connection.UNKNOWN : ConnectError.connection(cause, connected);
    }

    /** The same for a response with an unexpected status; null if the target itself may have sent it. */
    public static Connection connection(int status) {
        return status >= 502 && status <= 504 ? Connection.UNKNOWN : null;
    }

    /**
     * Connects and prepares a request; nothing is sent yet. Fails with {@link ProxyException} if the proxy is the
     * reason.
     */
    public Future<HttpClientRequest> request(HttpMethod method, Map<String, String> headers) {
        RequestOptions options = new RequestOptions()
                .setMethod(method)
                .setHost(host.contains(":") ? "[" + host + "]" : host)
                .setPort(port)
                .setURI(path)
                .setFollowRedirects(false);
        headers.forEach(options::putHeader);
        if (proxy != null && !tls && proxy.login() != null) {
            options.putHeader(HttpHeaders.PROXY_AUTHORIZATION, proxy.login().reveal());
        }
        // a kept connection may have been closed meanwhile, which a request tells before anything is sent
        return connect()
                .compose(connection -> prepare(connection, options)
                        .recover(closed -> connect().compose(other -> prepare(other, options))));
    }

    /**
     * Opens a new connection as a request would, with proxy and TLS, and closes it again. No request is sent, and the kept connections
     * are not touched. Any thread.
     */
    public Future<Void> tryConnection() {
        return tryConnection(shared, url);
    }

    static Future<Void> tryConnection(SharedHttpClient client, URI url) {
        HttpTarget fresh = new HttpTarget(client, url);
        return fresh.connect()
                .onSuccess(HttpConnection::close)
                .onComplete(any -> fresh.close())
                .mapEmpty();
    }

    private static Future<HttpClientRequest> prepare(HttpClientConnection connection, RequestOptions options) {
        return connection.request(options).onFailure(any -> connection.close());
    }

    /** Keeps the connection of a response that has ended for the next request, unless the server closes it. */
    public void keep(HttpClientResponse response) {
        HttpClientConnection connection =
                (HttpClientConnection) response.request().connection();
        if (response.version() == HttpVersion.HTTP_1_0
                || response.headers().contains(HttpHeaders.CONNECTION, HttpHeaders.CLOSE, true)) {
            connection.close();
        } else {
            keptLast = connection;
            idle.put(connection);
        }
    }

    private Future<HttpClientConnection> connect() {
        if (proxy == null) {
            return connector.connect(lookedUp, port, limit, this::direct, HttpConnection::close);
        }
        return connector
                .connect(proxy.host(), proxy.port(), limit, tls ? this::tunnel : this::direct, HttpConnection::close)
                .recover(cause -> Future.failedFuture(throughProxy(cause)));
    }

    private Future<HttpClientConnection> direct(SocketAddress address) {
        return idle.takeOr(
                address,
                () -> open(new HttpConnectOptions()
                        .setServer(address)
                        .setHost(certified)
                        .setPort(port)
                        .setSsl(tls)));
    }

    /** The proxy looks the host up. */
    private Future<HttpClientConnection> tunnel(SocketAddress address) {
        ProxyOptions through = new ProxyOptions()
                .setHost(address.hostAddress())
                .setPort(address.port())
                .setConnectTimeout(limit);
        if (proxy.login() != null) {
            through.setProxyAuthorization(proxy.login().reveal());
        }
        return idle.takeOr(
                address,
                () -> open(new HttpConnectOptions()
                        .setServer(SocketAddress.inetSocketAddress(port, host))
                        .setHost(certified)
                        .setPort(port)
                        .setSsl(true)
                        .setProxyOptions(through)));
    }

    private Future<HttpClientConnection> open(HttpConnectOptions options) {
        return client.connect(options).map(StatusReader::on);
    }

    /** What the request line contains; a proxy needs the whole address. */
    private String path() {
        String escaped = URI.create(url.toASCIIString()).getRawPath();
        String path = escaped == null || escaped.isEmpty() ? "/" : escaped;
        String whole = url.getRawQuery() == null ? path : path + "?" + url.getRawQuery();
        if (proxy == null || tls) {
            return whole;
        }
        UrlAuthority server = UrlAuthority.of(url);
        return "http://" + server.host() + (server.port() < 0 ? "" : ":" + server.port()) + whole;
    }

    private Throwable throughProxy(Throwable cause) {
        String text = String.valueOf(cause.getMessage());
        var status = STATUS.matcher(text);
        if (status.find()) {
            return new ProxyException("proxy " + proxy + " returned status " + status.group(1), cause);
        }
        // a TLS handshake is one with the host itself
        return cause instanceof SSLException || cause instanceof SocketTimeoutException
                ? cause
                : new ProxyException("proxy " + proxy + " cannot be reached: " + text, cause);
    }

    /** Closes its idle connections, and also those in use unless other targets share its client. */
    public Future<Void> close() {
        idle.closeAll();
        return released.compareAndSet(false, true) ? shared.release() : Future.succeededFuture();
    }
}

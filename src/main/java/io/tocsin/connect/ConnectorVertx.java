package io.tocsin.connect;

import io.vertx.core.Future;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.VertxWrapper;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * A Vert.x for libraries that create clients of their own. These clients look names up and connect as {@link Connector} does; a
 * certificate must have the name that was looked up. HTTP clients use the proxies of the connector and a connection for each
 * request, as {@link HttpTarget} does; TCP clients use no proxy.
 */
public final class ConnectorVertx extends VertxWrapper {
    /** A client that gives up leaves its connection open, so an HTTP exchange ends after this many times the limit. */
    private static final int EXCHANGE = 4;

    private final Connector connector;
    private final Duration limit;
    private final ClientTlsSettings trust;

    /**
     * @param limit the time to look a host up and to connect
     * @param trust how HTTP clients check servers
     */
    public ConnectorVertx(Connector connector, Duration limit, ClientTlsSettings trust) {
        super((VertxInternal) connector.vertx());
        this.connector = connector;
        this.limit = limit;
        this.trust = trust;
    }

    @Override
    public HttpClientAgent createHttpClient(HttpClientOptions options) {
        return new WebClient();
    }

    @Override
    public NetClient createNetClient(NetClientOptions options) {
        return new Client(delegate.createNetClient(options));
    }

    private final class WebClient implements HttpClientAgent {
        @Override
        public Future<HttpClientRequest> request(RequestOptions options) {
            String host = options.getHost();
            URI url = URI.create((Boolean.TRUE.equals(options.isSsl()) ? "https://" : "http://")
                    + (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + options.getPort()
                    + options.getURI());
            Map<String, String> headers = new HashMap<>();
            if (options.getHeaders() != null) {
                options.getHeaders().forEach(header -> headers.put(header.getKey(), header.getValue()));
            }
            HttpTarget target = new HttpTarget(connector, url, limit, trust);
            return target.request(options.getMethod(), headers)
                    .onSuccess(request -> {
                        HttpConnection connection = request.connection();
                        long end = delegate.setTimer(EXCHANGE * limit.toMillis(), late -> connection.close());
                        connection.closeHandler(closed -> {
                            delegate.cancelTimer(end);
                            target.close();
                        });
                    })
                    .onFailure(fault -> target.close());
        }

        @Override
        public Future<HttpClientConnection> connect(HttpConnectOptions options) {
            return Future.failedFuture(new UnsupportedOperationException("each request has its own connection"));
        }

        @Override
        public Future<Boolean> updateSSLOptions(ClientSSLOptions options, boolean force) {
            return Future.succeededFuture(false);
        }

        @Override
        public Future<Void> shutdown(Duration timeout) {
            return Future.succeededFuture();
        }
    }

    private final class Client implements NetClient {
        private final NetClient client;

        Client(NetClient client) {
            this.client = client;
        }

        @Override
        public Future<NetSocket> connect(int port, String host) {
            // each address carries the name that it was found by
            return connector.connect(host, port, limit, client::connect, NetSocket::close);
        }

        @Override
        public Future<NetSocket> connect(int port, String host, String serverName) {
            return connector.connect(
                    host, port, limit, address -> client.connect(address, serverName), NetSocket::close);
        }

        @Override
        public Future<NetSocket> connect(SocketAddress address) {
            return client.connect(address);
        }

        @Override
        public Future<NetSocket> connect(SocketAddress address, String serverName) {
            return client.connect(address, serverName);
        }

        @Override
        public Future<NetSocket> connect(ConnectOptions options) {
            return client.connect(options);
        }

        @Override
        public Future<Void> shutdown(Duration timeout) {
            return client.shutdown(timeout);
        }

        @Override
        public Future<Boolean> updateSSLOptions(ClientSSLOptions options, boolean force) {
            return client.updateSSLOptions(options, force);
        }
    }
}

package io.tocsin.connect;

import io.vertx.core.Future;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import java.net.URI;
import java.time.Duration;

/**
 * One HTTP client, with one TLS context, for any number of {@link HttpTarget}s. It opens with the first of them and closes with
 * the last. Thread-safe.
 */
public final class SharedHttpClient {
    final Connector connector;
    final Duration limit;
    final ClientTls trust;

    /** How long a connection may stay open after a response; null if it ends with it. */
    final Duration maxIdle;

    private HttpClientAgent client;
    private int targets;

    /**
     * The files with certificates are read at the first TLS connection.
     *
     * @param limit the time to look a host up and to connect
     * @param maxIdle how long a connection may stay open after a response; null if it ends with it
     */
    public SharedHttpClient(Connector connector, Duration limit, ClientTlsSettings trust, Duration maxIdle) {
        this(connector, limit, ClientTls.of(trust), maxIdle);
    }

    SharedHttpClient(Connector connector, Duration limit, ClientTls trust, Duration maxIdle) {
        this.connector = connector;
        this.limit = limit;
        this.trust = trust;
        this.maxIdle = maxIdle;
    }

    /** A target at an http or https URL, which the caller closes. */
    public HttpTarget target(URI url) {
        return new HttpTarget(this, url);
    }

    /** As {@link HttpTarget#tryConnection}, for an http or https URL. */
    public Future<Void> tryConnection(URI url) {
        return HttpTarget.tryConnection(this, url);
    }

    synchronized HttpClientAgent acquire() {
        if (targets == 0) {
            HttpClientOptions options = new HttpClientOptions()
                    .setKeepAlive(maxIdle != null)
                    .setConnectTimeout((int) Math.min(Integer.MAX_VALUE, Math.max(1, limit.toMillis())))
                    .setVerifyHost(true);
            trust.configure(options);
            client = connector.vertx().createHttpClient(options);
        }
        targets++;
        return client;
    }

    synchronized Future<Void> release() {
        return --targets == 0 ? client.close() : Future.succeededFuture();
    }
}

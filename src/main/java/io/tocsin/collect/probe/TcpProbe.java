package io.tocsin.collect.probe;

import io.tocsin.connect.ClientTls;
import io.tocsin.connect.ConnectError;
import io.tocsin.connect.Connector;
import io.tocsin.connect.TlsError;
import io.tocsin.model.Connection;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/** Opens a connection, with a TLS handshake if the probe asks for one, and closes it at once. Never uses a proxy. */
final class TcpProbe implements Probe {
    private final Vertx vertx;
    private final Connector connector;
    private final ProbeSettings.Tcp target;
    private final Duration timeout;
    private final ProbeTls tls;
    private final Map<String, Object> details;

    /** That of the running or last check. */
    private NetClient client;

    TcpProbe(Vertx vertx, Connector connector, ProbeSettings.Tcp target, Duration timeout) {
        this.vertx = vertx;
        this.connector = connector;
        this.target = target;
        this.timeout = timeout;
        this.details = Map.of("host", target.host(), "port", target.port());
        this.tls = target.tls() == null ? null : new ProbeTls(vertx, target.tls());
        this.client = tls == null ? vertx.createNetClient(options()) : null;
    }

    private NetClientOptions options() {
        int millis = (int) Math.min(Integer.MAX_VALUE, Math.max(1, timeout.toMillis()));
        return new NetClientOptions().setConnectTimeout(millis);
    }

    @Override
    public Future<ProbeResult> check() {
        return tls == null
                ? connect(client::connect, socket -> ProbeResult.pass(details)).otherwise(this::lost)
                : tls.current().compose(this::shakeHands);
    }

    /** Uses a new client, as the last one would resume its TLS session and never see a renewed or expired certificate. */
    private Future<ProbeResult> shakeHands(ClientTls trust) {
        NetClientOptions options = options().setSsl(true).setHostnameVerificationAlgorithm("HTTPS");
        trust.configure(options);
        NetClient once = vertx.createNetClient(options);
        client = once;
        // a dot at the end of a name matters to the lookup alone
        String name = trust.certifiedName(target.host().replaceFirst("\\.$", ""));
        String host = SeenCertificate.host(name, target.port());
        return connect(
                        address -> once.connect(new ConnectOptions()
                                .setRemoteAddress(address)
                                .setHost(name)
                                .setPort(target.port())
                                .setSsl(true)),
                        socket -> ProbeResult.pass(details).with(host, false, trust.path(socket.sslSession())))
                .otherwise(cause -> lost(cause).with(host, false, TlsError.expired(cause)))
                .onComplete(done -> once.close());
    }

    private Future<ProbeResult> connect(
            Function<SocketAddress, Future<NetSocket>> dial, Function<NetSocket, ProbeResult> result) {
        return connector
                .connect(target.host(), target.port(), timeout, dial, NetSocket::close)
                .map(socket -> {
                    ProbeResult passed = result.apply(socket);
                    // what the server says from now on is not worth a log line
                    socket.exceptionHandler(late -> {}).close();
                    return passed;
                });
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }

    private ProbeResult lost(Throwable cause) {
        String where = target.host() + ":" + target.port() + ": ";
        if (ConnectError.isLate(cause)) {
            // with TLS, the time limit may have been over during the handshake
            return ProbeResult.timeout(details, where + ConnectError.late(cause, timeout))
                    .causedBy(cause)
                    .with(
                            tls == null || ConnectError.isUnresolved(cause)
                                    ? ConnectError.connection(cause, false)
                                    : Connection.UNKNOWN);
        }
        String expected = TlsError.is(cause) ? "" : ", expected an open port";
        return ProbeResult.fail(details, where + ConnectError.words(cause) + expected)
                .causedBy(cause)
                .with(ConnectError.connection(cause, false));
    }
}

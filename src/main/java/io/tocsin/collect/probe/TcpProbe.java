package io.tocsin.collect.probe;

import io.tocsin.connect.ClientTls;
import io.tocsin.connect.ConnectError;
import io.tocsin.connect.Connector;
import io.tocsin.connect.PortCheck;
import io.tocsin.connect.SteppedTimeout;
import io.tocsin.connect.TlsError;
import io.tocsin.model.Connection;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/** Checks that a port is open, or makes a TLS handshake on it, at once or after {@link StartTls}. Never uses a proxy. */
final class TcpProbe implements Probe {
    private final Vertx vertx;
    private final Connector connector;
    private final ProbeSettings.Tcp target;
    private final Duration timeout;
    private final ProbeTls tls;
    private final PortCheck plain;
    private final Map<String, Object> details;

    /** That of the running check with TLS; else null. */
    private NetClient client;

    TcpProbe(Vertx vertx, Connector connector, ProbeSettings.Tcp target, Duration timeout) {
        this.vertx = vertx;
        this.connector = connector;
        this.target = target;
        this.timeout = timeout;
        this.details = Map.of("host", target.host(), "port", target.port());
        this.tls = target.tls() == null ? null : new ProbeTls(vertx, target.tls());
        this.plain = new PortCheck(connector, target.host(), target.port(), timeout);
    }

    @Override
    public Future<ProbeResult> check() {
        return tls == null
                ? plain.run().map(ProbeResult.pass(details)).otherwise(this::lost)
                : tls.current().compose(this::shakeHands);
    }

    /** Uses a new client, as the last one would resume its TLS session and never see a renewed or expired certificate. */
    private Future<ProbeResult> shakeHands(ClientTls trust) {
        NetClientOptions options = new NetClientOptions()
                .setConnectTimeout((int) Math.min(Integer.MAX_VALUE, Math.max(1, timeout.toMillis())))
                .setHostnameVerificationAlgorithm("HTTPS");
        trust.configure(options);
        NetClient once = vertx.createNetClient(options);
        client = once;
        // a dot at the end of a name matters to the lookup alone
        String name = trust.certifiedName(target.host().replaceFirst("\\.$", ""));
        String host = SeenCertificate.host(name, target.port());
        Function<NetSocket, ProbeResult> passed =
                socket -> ProbeResult.pass(details).with(host, false, trust.path(socket.sslSession()));
        Future<ProbeResult> result = target.starttls() == null
                ? atOnce(once, name, passed)
                : afterDialogue(once, name, options.getSslOptions(), passed);
        return result.otherwise(cause -> lost(cause).with(host, false, TlsError.expired(cause)))
                .andThen(any -> client = null);
    }

    private Future<ProbeResult> atOnce(NetClient once, String name, Function<NetSocket, ProbeResult> passed) {
        Function<SocketAddress, Future<NetSocket>> dial = address -> once.connect(new ConnectOptions()
                .setRemoteAddress(address)
                .setHost(name)
                .setPort(target.port())
                .setSsl(true));
        return connector
                .connect(target.host(), target.port(), timeout, dial, NetSocket::close)
                .map(socket -> {
                    ProbeResult result = passed.apply(socket);
                    // what the server says from now on is not worth a log line
                    socket.exceptionHandler(late -> {}).close();
                    return result;
                })
                .onComplete(done -> once.close());
    }

    /** The result does not wait for the goodbye. */
    private Future<ProbeResult> afterDialogue(
            NetClient once, String name, ClientSSLOptions options, Function<NetSocket, ProbeResult> passed) {
        long beganAtNanos = System.nanoTime();
        Function<SocketAddress, Future<StartTlsDialogue>> dial = address ->
                once.connect(named(address, name)).map(socket -> new StartTlsDialogue(socket, target.starttls()));
        return connector
                .connect(target.host(), target.port(), timeout, dial, StartTlsDialogue::leave)
                .onFailure(any -> once.close())
                .compose(dialogue -> {
                    Future<ProbeResult> secured = dialogue.askForTls()
                            .compose(any -> dialogue.socket().upgradeToSsl(options))
                            .map(any -> passed.apply(dialogue.socket()));
                    return SteppedTimeout.limit(vertx, timeout.minusNanos(System.nanoTime() - beganAtNanos), secured)
                            .andThen(any -> SteppedTimeout.limit(vertx, timeout, dialogue.leave())
                                    .onComplete(left -> once.close()))
                            .recover(cause -> TlsError.is(cause)
                                    ? Future.failedFuture(cause)
                                    : Future.succeededFuture(withoutTls(cause)));
                });
    }

    /** In an upgrade, Vert.x asks for the name that the address carries, and verifies that. */
    private static SocketAddress named(SocketAddress address, String name) {
        InetAddress found = Connector.literal(address.hostAddress()).orElseThrow();
        try {
            InetAddress named = found instanceof Inet6Address scoped
                    ? Inet6Address.getByAddress(name, found.getAddress(), scoped.getScopeId())
                    : InetAddress.getByAddress(name, found.getAddress());
            return SocketAddress.inetSocketAddress(new InetSocketAddress(named, address.port()));
        } catch (UnknownHostException ofWrongLength) {
            throw new IllegalStateException(ofWrongLength);
        }
    }

    /** The port is open, so the node is up. */
    private ProbeResult withoutTls(Throwable cause) {
        String why = cause instanceof StartTlsDialogue.Refused ? cause.getMessage() : ConnectError.words(cause);
        ProbeResult result = ConnectError.isLate(cause)
                ? ProbeResult.timeout(details, where() + "the port is open, but " + ConnectError.late(timeout))
                : ProbeResult.fail(details, where() + why);
        return result.with(Connection.ACCEPTED);
    }

    private String where() {
        return target.host() + ":" + target.port() + ": ";
    }

    @Override
    public void close() {
        plain.close();
        if (client != null) {
            client.close();
        }
    }

    private ProbeResult lost(Throwable cause) {
        if (cause instanceof PortCheck.Frozen) {
            return ProbeResult.timeout(details, where() + cause.getMessage()).with(Connection.ACCEPTED);
        }
        if (ConnectError.isLate(cause)) {
            // with TLS, the time limit may have been over during the handshake
            return ProbeResult.timeout(details, where() + ConnectError.late(cause, timeout))
                    .causedBy(cause)
                    .with(
                            tls == null || ConnectError.isUnresolved(cause)
                                    ? ConnectError.connection(cause, false)
                                    : Connection.UNKNOWN);
        }
        String expected = TlsError.is(cause) ? advice(cause) : ", expected an open port";
        return ProbeResult.fail(details, where() + ConnectError.words(cause) + expected)
                .causedBy(cause)
                .with(ConnectError.connection(cause, false));
    }

    private String advice(Throwable cause) {
        return StartTls.usualAt(target.port())
                .filter(usual -> target.starttls() == null && !TlsError.isAboutCertificate(cause))
                .map(usual -> "; this port usually needs starttls: " + usual.wire())
                .orElse("");
    }
}

package io.tocsin.fake;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/** An HTTPS server on loopback that sends any chain. It goes on resuming sessions after a renewal, as load balancers do. */
public final class TlsServer extends X509ExtendedKeyManager {
    private final int port;
    private volatile List<IssuedCertificate> chain;
    private volatile int status = 200;
    private volatile String location = "/elsewhere";

    /** Starts it with the server's certificate and those that it sends too. */
    public TlsServer(Vertx vertx, HttpServerOptions options, IssuedCertificate... chain) throws TimeoutException {
        present(chain);
        port = vertx.createHttpServer(options.setSsl(true).setKeyCertOptions(KeyCertOptions.wrap(this)))
                .exceptionHandler(failedHandshake -> {})
                .connectionHandler(connection -> connection.exceptionHandler(reset -> {}))
                .requestHandler(request -> request.response()
                        .setStatusCode(status)
                        .putHeader("Location", location)
                        .end())
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS)
                .actualPort();
    }

    public int port() {
        return port;
    }

    /** Uses other certificates for new sessions. */
    public void present(IssuedCertificate... certificates) {
        chain = List.of(certificates);
    }

    public void answer(int code) {
        status = code;
    }

    public void redirect(String to) {
        location = to;
        status = 301;
    }

    @Override
    public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        return keyType.equals("EC") ? "server" : null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return chain.stream().map(IssuedCertificate::certificate).toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return chain.get(0).keys().getPrivate();
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return null;
    }

    @Override
    public String chooseClientAlias(String[] keyType, Principal[] issuers, Socket socket) {
        return null;
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return null;
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return null;
    }
}

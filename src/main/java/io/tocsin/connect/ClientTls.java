package io.tocsin.connect;

import io.tocsin.model.Text;
import io.vertx.core.Vertx;
import io.vertx.core.net.ClientOptionsBase;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** Puts {@link ClientTlsSettings} into effect for HTTP and TCP clients. */
public final class ClientTls {
    private final ServerTrust trust;
    private final KeyCertOptions identity;
    private final String serverName;

    private ClientTls(ServerTrust trust, KeyCertOptions identity, String serverName) {
        this.trust = trust;
        this.identity = identity;
        this.serverName = serverName;
    }

    /** For one client, which reads the files at its first TLS connection. Does not block. */
    static ClientTls of(ClientTlsSettings settings) {
        return new ClientTls(new ServerTrust(settings.ca()), identity(settings), settings.serverName());
    }

    /**
     * Reads the files now, for any number of clients. Blocks.
     *
     * @throws IOException with the key and the name of the file that cannot be used
     */
    public static ClientTls read(Vertx vertx, ClientTlsSettings settings) throws IOException {
        ServerTrust trust = new ServerTrust(settings.ca());
        try {
            trust.read(vertx);
        } catch (Exception fault) {
            String what = settings.ca() == null ? "Java's trust store" : "tls.ca " + settings.ca();
            throw unusable(what, "PEM certificates", fault);
        }
        try {
            KeyCertOptions identity = settings.cert() == null
                    ? null
                    : KeyCertOptions.wrap(identity(settings).getKeyManagerFactory(vertx));
            return new ClientTls(trust, identity, settings.serverName());
        } catch (Exception fault) {
            String what = "tls.cert " + settings.cert() + " with tls.key " + settings.key();
            throw unusable(what, "a PEM certificate and its key without a password", fault);
        }
    }

    private static IOException unusable(String what, String expected, Exception fault) {
        String why = Text.cut(String.valueOf(fault.getMessage()), 200);
        return new IOException(what + " cannot be used (" + why + "), expected " + expected, fault);
    }

    private static KeyCertOptions identity(ClientTlsSettings settings) {
        return settings.cert() == null
                ? null
                : new PemKeyCertOptions()
                        .setCertPath(settings.cert().toString())
                        .setKeyPath(settings.key().toString());
    }

    /** Gives a client the authorities and its own certificate. */
    public void configure(ClientOptionsBase options) {
        options.setTrustOptions(trust);
        if (identity != null) {
            options.setKeyCertOptions(identity);
        }
    }

    /** The name that the certificate of a host must have. */
    public String certifiedName(String host) {
        return serverName == null ? host : serverName;
    }

    /** The path of the server's certificate in a session of a client that was {@linkplain #configure configured} with this. */
    public Optional<CertificatePath> path(SSLSession session) {
        try {
            List<X509Certificate> sent = Arrays.stream(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
            // Java has accepted it, so at least the server's own certificate is part of the path
            return CertificatePath.find(sent, trust.authorities())
                    .or(() -> Optional.of(new CertificatePath(sent.subList(0, 1))));
        } catch (SSLPeerUnverifiedException noCertificate) {
            return Optional.empty();
        }
    }
}

package io.tocsin.connect;

import io.vertx.core.Vertx;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The authorities that a client trusts. Java decides whether a server is accepted, and this adds the reason of a rejection. A
 * certificate that names no host, as that of many devices, is accepted under any name if it is itself in the file. The authorities are
 * read once, when they are first needed. Thread-safe.
 */
final class ServerTrust implements TrustOptions {
    private final Path ca;
    private volatile Explaining manager;

    /** @param ca a PEM file; null for the authorities that Java trusts */
    ServerTrust(Path ca) {
        this.ca = ca;
    }

    /** Reads the authorities unless that is done. Blocks. */
    synchronized void read(Vertx vertx) throws Exception {
        if (manager != null) {
            return;
        }
        TrustManagerFactory factory;
        if (ca == null) {
            factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
        } else {
            factory = new PemTrustOptions().addCertPath(ca.toString()).getTrustManagerFactory(vertx);
        }
        manager = new Explaining((X509ExtendedTrustManager) factory.getTrustManagers()[0], ca != null);
    }

    /** The trusted certificates; only after {@link #read}. */
    List<X509Certificate> authorities() {
        return List.of(manager.getAcceptedIssuers());
    }

    @Override
    public TrustManagerFactory getTrustManagerFactory(Vertx vertx) throws Exception {
        read(vertx);
        return TrustOptions.wrap(manager).getTrustManagerFactory(vertx);
    }

    @Override
    public Function<String, TrustManager[]> trustManagerMapper(Vertx vertx) throws Exception {
        read(vertx);
        return anyName -> new TrustManager[] {manager};
    }

    @Override
    public TrustOptions copy() {
        return this;
    }

    /** Leaves every decision to Java's trust manager. */
    private static final class Explaining extends X509ExtendedTrustManager {
        private final X509ExtendedTrustManager java;
        private final List<X509Certificate> named;

        Explaining(X509ExtendedTrustManager java, boolean fromFile) {
            this.java = java;
            this.named = fromFile ? List.of(java.getAcceptedIssuers()) : List.of();
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            try {
                if (named.contains(chain[0])
                        && new ServerCertificate(List.of(chain)).hosts().isEmpty()) {
                    // without the engine, Java compares no names
                    java.checkServerTrusted(chain, type);
                } else {
                    java.checkServerTrusted(chain, type, engine);
                }
            } catch (CertificateException rejected) {
                throw RejectedCertificateException.of(
                        rejected, List.of(chain), List.of(getAcceptedIssuers()), engine.getPeerHost());
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            java.checkServerTrusted(chain, type, socket);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            java.checkServerTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            java.checkClientTrusted(chain, type, engine);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            java.checkClientTrusted(chain, type, socket);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            java.checkClientTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return java.getAcceptedIssuers();
        }
    }
}

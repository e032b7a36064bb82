package io.tocsin.client;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Sets up mutual TLS 1.3 with a {@link MemberKey}, alike for Hazelcast and the event bus. Only that key is trusted, never Java's
 * trust store, and host names play no part. Internal: not for other applications, as any version may change it.
 */
public final class MemberTls {
    /** As long as Hazelcast waits for a frozen member, so that a shorter pause loses nothing. Vert.x has the same limit. */
    static final Duration HANDSHAKE_LIMIT = Duration.ofSeconds(10);

    private static final String PROTOCOL = "TLSv1.3";

    /** The cheapest one, which every implementation of TLS 1.3 must have. */
    private static final String CIPHER = "TLS_AES_128_GCM_SHA256";

    private MemberTls() {}

    /** Makes an event bus require the key of whoever connects to it, and of whomever it connects to. */
    public static void secure(EventBusOptions bus, MemberKey key) {
        // Vert.x copies these options through JSON, which keeps PEM values and silently loses a wrapped trust manager
        PemTrustOptions trusted = new PemTrustOptions();
        key.trusted().forEach(one -> trusted.addCertValue(Buffer.buffer(MemberKey.pem(one))));
        bus.setTrustOptions(trusted);
        bus.setKeyCertOptions(new PemKeyCertOptions()
                .setKeyValue(Buffer.buffer(key.privatePem()))
                .setCertValue(Buffer.buffer(MemberKey.pem(key.certificate()))));
        bus.setSsl(true);
        bus.setClientAuth(ClientAuth.REQUIRED);
        // by default, the bus sends its messages to any server
        bus.setTrustAll(false);
        bus.setEnabledSecureTransportProtocols(Set.of(PROTOCOL));
        bus.addEnabledCipherSuite(CIPHER);
    }

    /**
     * A new context, which has no session to resume.
     *
     * @param serverShowsKey is called when a server has sent its certificate, before that is checked
     */
    static SSLContext context(MemberKey key, Runnable serverShowsKey) {
        try {
            // these stores never leave the memory; PKCS12 would spend time on encrypting the key
            char[] noPassword = {};
            KeyStore own = KeyStore.getInstance("JKS");
            own.load(null, null);
            own.setKeyEntry("own", key.privateKey(), noPassword, new Certificate[] {key.certificate()});
            KeyStore trusted = KeyStore.getInstance("JKS");
            trusted.load(null, null);
            for (Certificate one : key.trusted()) {
                trusted.setCertificateEntry("trusted-" + trusted.size(), one);
            }
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own, noPassword);
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance(PROTOCOL);
            TrustManager observed = new ObservedTrust((X509TrustManager) trust.getTrustManagers()[0], serverShowsKey);
            context.init(keys.getKeyManagers(), new TrustManager[] {observed}, null);
            return context;
        } catch (GeneralSecurityException | IOException failure) {
            throw new IllegalStateException("this Java runtime cannot use the key for TLS 1.3", failure);
        }
    }

    /** For both ends of a connection. */
    static SSLParameters parameters() {
        SSLParameters parameters = new SSLParameters(new String[] {CIPHER}, new String[] {PROTOCOL});
        parameters.setNeedClientAuth(true);
        return parameters;
    }

    private record ObservedTrust(X509TrustManager trust, Runnable serverShowsKey) implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            trust.checkClientTrusted(chain, kind);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            serverShowsKey.run();
            trust.checkServerTrusted(chain, kind);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return trust.getAcceptedIssuers();
        }
    }
}

package io.tocsin.api;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.LogFamily;
import io.tocsin.model.Text;
import io.tocsin.platform.clock.TimerClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509KeyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TLS options of the server. A new certificate is loaded while it runs. */
final class TlsOptions {
    static final Set<String> PROTOCOLS = Set.of("TLSv1.2", "TLSv1.3");

    private static final Logger log = LoggerFactory.getLogger(ApiVerticle.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

    private final Vertx vertx;
    private final TlsFiles files;
    private final TimerClock clock;
    private final MeterRegistry registry;
    private TlsFiles.Pair current;

    /** Settings are null for plain HTTP. */
    TlsOptions(Vertx vertx, TlsSettings settings, TimerClock clock, MeterRegistry registry) {
        this.vertx = vertx;
        this.files = settings == null ? null : new TlsFiles(vertx, settings);
        this.clock = clock;
        this.registry = registry;
    }

    boolean used() {
        return files != null;
    }

    /** Reads the files; fails with an {@link IllegalStateException} that names the setting. */
    Future<Void> open() {
        if (!used()) {
            return Future.succeededFuture();
        }
        return vertx.executeBlocking(files::read).map(pair -> {
            activate(pair);
            Gauge.builder("tocsin_tls_expires_seconds", this, TlsOptions::secondsLeft)
                    .description("Time until the certificate expires")
                    .register(registry);
            return null;
        });
    }

    private double secondsLeft() {
        return Duration.between(clock.instant(), current.until()).toSeconds();
    }

    /** The server's options with the TLS options added. */
    HttpServerOptions configure(HttpServerOptions options) {
        return used()
                ? options.setSsl(true)
                        .setUseAlpn(false)
                        .setKeyCertOptions(pem(current))
                        .setEnabledSecureTransportProtocols(PROTOCOLS)
                : options;
    }

    /** Checks the files for changes from now on. */
    void watchFiles(HttpServer server) {
        if (used()) {
            clock.after(
                    CHECK_INTERVAL,
                    () -> vertx.executeBlocking(files::changed)
                            .compose(changed -> changed ? reload(server) : Future.succeededFuture())
                            .onComplete(done -> watchFiles(server)));
        }
    }

    /** Reads the files again; keeps the current certificate if they are wrong. */
    Future<Void> reload(HttpServer server) {
        if (!used()) {
            return Future.succeededFuture();
        }
        return vertx.executeBlocking(files::read)
                .compose(pair -> pair.same(current)
                        ? Future.<Void>succeededFuture()
                        : server.updateSSLOptions(new ServerSSLOptions()
                                        .setUseAlpn(false)
                                        .setKeyCertOptions(pem(pair))
                                        .setEnabledSecureTransportProtocols(PROTOCOLS))
                                .map(done -> {
                                    activate(pair);
                                    log.info(
                                            LogFamily.SUCCESS,
                                            "★ new certificate active, valid until {}",
                                            pair.until());
                                    return null;
                                }))
                .onFailure(fault -> {
                    registry.counter("tocsin_tls_refused_total").increment();
                    log.error(
                            LogFamily.FAILURE,
                            "❌ certificate not reloaded, the previous one stays active: {}",
                            Text.clean(fault.getMessage()));
                });
    }

    private void activate(TlsFiles.Pair pair) {
        current = pair;
        Instant at = clock.instant();
        if (pair.until().isBefore(at)) {
            log.warn(
                    LogFamily.FAILURE,
                    "⚠️ the certificate in http.tls.cert expired at {}: clients refuse it",
                    pair.until());
        } else if (pair.until().isBefore(at.plus(EXPIRY_WARNING))) {
            log.warn(LogFamily.ACTION, "⚠️ the certificate in http.tls.cert expires at {}", pair.until());
        }
    }

    private static PemKeyCertOptions pem(TlsFiles.Pair pair) {
        return new PemKeyCertOptions().setCertValue(pair.cert()).setKeyValue(pair.key());
    }

    /** Reads a certificate and its key from two files and checks that they match. Blocks. */
    private static final class TlsFiles {
        private static final String MISMATCH =
                "is not the key of the certificate in http.tls.cert; set the key that belongs to it";
        private static final List<String> KEY_TYPES = List.of("EC", "RSA", "EdDSA");

        private final Vertx vertx;
        private final TlsSettings settings;
        private volatile List<FileTime> lastModified = List.of();

        TlsFiles(Vertx vertx, TlsSettings settings) {
            this.vertx = vertx;
            this.settings = settings;
        }

        /**
         * The content of both files.
         *
         * @param until when the server's certificate expires
         */
        record Pair(Buffer cert, Buffer key, Instant until) {
            boolean same(Pair other) {
                return cert.equals(other.cert) && key.equals(other.key);
            }

            /** Without the key. */
            @Override
            public String toString() {
                return "certificate until " + until;
            }
        }

        boolean changed() {
            return !times().equals(lastModified);
        }

        /**
         * Reads both files.
         *
         * @throws IllegalStateException naming the setting, what was found and what is allowed
         */
        Pair read() {
            lastModified = times();
            Buffer cert = contents("http.tls.cert", settings.cert());
            Buffer key = contents("http.tls.key", settings.key());
            X509Certificate server = certificate(cert);
            if (!matches(privateKey(cert, key), server)) {
                throw invalid("http.tls.key", settings.key(), MISMATCH);
            }
            return new Pair(cert, key, server.getNotAfter().toInstant());
        }

        private List<FileTime> times() {
            return List.of(time(settings.cert()), time(settings.key()));
        }

        private static FileTime time(Path file) {
            try {
                return Files.getLastModifiedTime(file);
            } catch (IOException e) {
                return FileTime.fromMillis(0);
            }
        }

        private static Buffer contents(String key, Path file) {
            try {
                return Buffer.buffer(Files.readAllBytes(file));
            } catch (IOException fault) {
                throw invalid(key, file, "does not exist or cannot be read; it must be a PEM file");
            }
        }

        private X509Certificate certificate(Buffer pem) {
            try {
                Collection<? extends Certificate> all = CertificateFactory.getInstance("X.509")
                        .generateCertificates(new ByteArrayInputStream(pem.getBytes()));
                if (!all.isEmpty() && all.iterator().next() instanceof X509Certificate first) {
                    return first;
                }
            } catch (GeneralSecurityException e) {
                // refused below: Java's message does not help
            }
            throw invalid(
                    "http.tls.cert",
                    settings.cert(),
                    "contains no certificate; it must begin with -----BEGIN CERTIFICATE-----");
        }

        private PrivateKey privateKey(Buffer cert, Buffer key) {
            try {
                PemKeyCertOptions pem =
                        new PemKeyCertOptions().setCertValue(cert).setKeyValue(key);
                for (KeyManager manager : pem.getKeyManagerFactory(vertx).getKeyManagers()) {
                    PrivateKey found = manager instanceof X509KeyManager keys ? first(keys) : null;
                    if (found != null) {
                        return found;
                    }
                }
            } catch (Exception e) {
                // refused below, with nothing of the key in the text
            }
            String text = key.toString();
            throw invalid(
                    "http.tls.key",
                    settings.key(),
                    text.contains("PRIVATE KEY-----") && !text.contains("ENCRYPTED")
                            ? MISMATCH
                            : "contains no private key without a password; it must begin with -----BEGIN PRIVATE KEY-----");
        }

        private static PrivateKey first(X509KeyManager keys) {
            for (String type : KEY_TYPES) {
                String[] aliases = keys.getServerAliases(type, null);
                if (aliases != null && aliases.length > 0) {
                    return keys.getPrivateKey(aliases[0]);
                }
            }
            return null;
        }

        private static boolean matches(PrivateKey key, X509Certificate server) {
            String algorithm = key.getAlgorithm();
            try {
                byte[] text = {1, 2, 3};
                Signature signature = Signature.getInstance(
                        algorithm.equals("EC")
                                ? "SHA256withECDSA"
                                : algorithm.equals("RSA") ? "SHA256withRSA" : algorithm);
                signature.initSign(key);
                signature.update(text);
                byte[] signed = signature.sign();
                signature.initVerify(server.getPublicKey());
                signature.update(text);
                return signature.verify(signed);
            } catch (GeneralSecurityException e) {
                return false;
            }
        }

        private static IllegalStateException invalid(String key, Path file, String what) {
            return new IllegalStateException(key + ": " + Text.clean(file.toString()) + " " + what);
        }
    }
}

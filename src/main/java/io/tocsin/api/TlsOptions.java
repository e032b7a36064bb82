package io.tocsin.api;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.connect.CertificateValidity;
import io.tocsin.connect.ServerCertificate;
import io.tocsin.connect.TlsFiles;
import io.tocsin.model.Text;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TLS options of the server. A new certificate is loaded while it runs, and one that is about to expire raises an alert. */
final class TlsOptions {
    static final Set<String> PROTOCOLS = Set.of("TLSv1.2", "TLSv1.3");

    private static final Logger log = LoggerFactory.getLogger(ApiVerticle.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

    private final Vertx vertx;
    private final TlsSettings files;
    private final TimerClock clock;
    private final MeterRegistry registry;
    private TlsFiles current;
    private volatile List<FileTime> lastModified = List.of();

    /** Why the files were refused; null if they are in force. */
    private String refusal;

    /** What was last reported of the expiry; null before the first report. */
    private JsonObject reported;

    /** Settings are null for plain HTTP. */
    TlsOptions(Vertx vertx, TlsSettings settings, TimerClock clock, MeterRegistry registry) {
        this.vertx = vertx;
        this.files = settings;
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
        return vertx.executeBlocking(this::read).map(pair -> {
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
                    () -> vertx.executeBlocking(() -> !times().equals(lastModified))
                            // a new key may become readable only a moment after it was written, which changes no time
                            .compose(changed ->
                                    changed || refusal != null ? reload(server, changed) : Future.succeededFuture())
                            .onComplete(done -> {
                                reportExpiry();
                                watchFiles(server);
                            }));
        }
    }

    /** Reads the files again; keeps the current certificate if they are wrong. */
    Future<Void> reload(HttpServer server) {
        return used() ? reload(server, true) : Future.succeededFuture();
    }

    /** @param logsAgain whether a refusal is logged also if its reason is the same as before */
    private Future<Void> reload(HttpServer server, boolean logsAgain) {
        return vertx.executeBlocking(this::read)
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
                .onSuccess(done -> refusal = null)
                .onFailure(fault -> {
                    String before = refusal;
                    refusal = String.valueOf(fault.getMessage());
                    if (!logsAgain && refusal.equals(before)) {
                        return;
                    }
                    registry.counter("tocsin_tls_refused_total").increment();
                    log.error(
                            LogFamily.FAILURE,
                            "❌ certificate not reloaded, the previous one stays active: {}",
                            Text.clean(fault.getMessage()));
                });
    }

    private void activate(TlsFiles pair) {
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

    /** A certificate that lasts only days is due in the last fifth of its life, as it would otherwise always be. */
    private void reportExpiry() {
        CertificateValidity validity = current.certificate().validity();
        Duration fifth = Duration.between(validity.start(), validity.end()).dividedBy(5);
        Duration ahead = fifth.compareTo(EXPIRY_WARNING) < 0 ? fifth : EXPIRY_WARNING;
        JsonObject report = JsonObject.of("subject", "certificate");
        if (clock.instant().plus(ahead).isAfter(validity.end())) {
            report.put(
                    "problem",
                    "Tocsin's own certificate is valid only until "
                            + validity.end().truncatedTo(ChronoUnit.MINUTES)
                            + ", after which browsers and jobs refuse it; " + remedy());
        }
        if (!report.equals(reported)) {
            reported = report;
            vertx.eventBus().publish(Address.PROBLEM, report, Address.LOCAL);
        }
    }

    private String remedy() {
        ServerCertificate certificate = current.certificate();
        if (refusal != null) {
            return "its new files were refused: " + refusal;
        }
        return certificate.isSelfMade() && !certificate.hosts().isEmpty()
                ? "run ./tocsin expose " + certificate.hosts().get(0) + " --renew"
                : "put a new one into " + files.cert();
    }

    private TlsFiles read() {
        lastModified = times();
        return TlsFiles.read(files.cert(), files.key(), "http.tls.");
    }

    private List<FileTime> times() {
        return List.of(time(files.cert()), time(files.key()));
    }

    private static FileTime time(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            return FileTime.fromMillis(0);
        }
    }

    private static PemKeyCertOptions pem(TlsFiles pair) {
        return new PemKeyCertOptions().setCertValue(pair.cert()).setKeyValue(pair.key());
    }
}

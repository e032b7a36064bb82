package io.tocsin.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tocsin.bus.Address;
import io.tocsin.fake.IssuedCertificate;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.json.JsonObject;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Serves the API over TLS and reloads certificates. */
class TlsOptionsTest {
    @TempDir
    Path folder;

    private final ApiFixture api = new ApiFixture();

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    private void start(Path cert, Path key) throws Exception {
        api.start(HttpFixtures.httpSettings(
                "127.0.0.1", 0, false, 0, new TlsSettings(cert, key), new TestAccounts(folder).settings()));
    }

    /** Connects as a client that trusts every certificate and supports only these versions. */
    private Handshake connect(String... versions) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new TrustEveryCertificate()}, null);
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", api.port)) {
            socket.setSoTimeout(60_000);
            if (versions.length > 0) {
                socket.setEnabledProtocols(versions);
            }
            socket.startHandshake();
            return new Handshake(
                    socket.getSession().getPeerCertificates()[0],
                    socket.getSession().getProtocol(),
                    read(socket));
        }
    }

    private static String read(SSLSocket socket) throws Exception {
        String login = "{\"user\": \"viewer\", \"password\": \"" + TestAccounts.PASSWORD + "\"}";
        socket.getOutputStream()
                .write(("POST /api/v1/session HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: "
                                + login.length() + "\r\n\r\n" + login)
                        .getBytes());
        return new String(socket.getInputStream().readAllBytes());
    }

    private record Handshake(Certificate certificate, String version, String answer) {}

    @Test
    void cookieIsRestrictedToTls() throws Exception {
        TestCertificate pair = TestCertificate.make(folder, "one");
        start(pair.cert(), pair.key());

        Handshake handshake = connect();
        assertThat(handshake.certificate()).isEqualTo(pair.certificate());
        assertThat(handshake.answer())
                .contains("HTTP/1.1 200")
                .containsIgnoringCase("set-cookie: __Host-tocsin_session=")
                .contains("; Secure;");
    }

    @Test
    void senderThatStillSpeaksPlainHttpIsReported() throws Exception {
        TestCertificate pair = TestCertificate.make(folder, "one");
        List<String> problems = new CopyOnWriteArrayList<>();
        api.vertx
                .eventBus()
                .<JsonObject>localConsumer(
                        Address.PROBLEM, message -> problems.add(message.body().encode()));
        api.clock = new ManualClock(ApiFixture.NOW);
        start(pair.cert(), pair.key());

        api.passUntil(() -> {
            try (Socket socket = new Socket("127.0.0.1", api.port)) {
                socket.getOutputStream()
                        .write("POST /api/v2/alerts HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                socket.getInputStream().readAllBytes();
            }
            return problems.stream().anyMatch(one -> one.contains("127.0.0.1 uses http:// instead of https://"));
        });
        assertThat(connect().answer()).contains("HTTP/1.1 200");
    }

    @Test
    void onlySafeTlsVersionsAreSupported() throws Exception {
        TestCertificate pair = TestCertificate.makeRsa(folder, "one");
        start(pair.cert(), pair.key());

        assertThat(connect("TLSv1.2").version()).isEqualTo("TLSv1.2");
        assertThat(connect("TLSv1.3").version()).isEqualTo("TLSv1.3");
        assertThat(TlsOptions.PROTOCOLS).containsExactlyInAnyOrder("TLSv1.2", "TLSv1.3");
    }

    @Test
    void newCertificateIsLoadedWithoutARestart() throws Exception {
        TestCertificate first = TestCertificate.make(folder, "first");
        TestCertificate second = TestCertificate.make(folder, "second");
        api.clock = new ManualClock(ApiFixture.NOW);
        start(first.cert(), first.key());
        Files.copy(second.cert(), first.cert(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(second.key(), first.key(), StandardCopyOption.REPLACE_EXISTING);

        api.passUntil(() -> connect().certificate().equals(second.certificate()));
        assertThat(api.metrics.get("tocsin_tls_expires_seconds").gauge().value())
                .isPositive();
    }

    @Test
    void expiryIsReportedUntilTheCertificateIsRenewed() throws Exception {
        IssuedCertificate ca = IssuedCertificate.root("Root", -1000, 1000);
        IssuedCertificate old = ca.server("tocsin.test", -75, 15);
        List<JsonObject> reports = new CopyOnWriteArrayList<>();
        api.vertx.eventBus().<JsonObject>localConsumer(Address.PROBLEM, message -> {
            if (message.body().getString("subject").equals("certificate")) {
                reports.add(message.body());
            }
        });
        api.clock =
                new ManualClock(old.validity().end().minus(Duration.ofDays(14).plusMinutes(1)));
        Path cert = old.write(folder.resolve("tls.crt"));
        Path key = old.writeKey(folder.resolve("tls.key"));
        start(cert, key);

        api.passUntil(() -> reports.size() == 2);
        assertThat(reports.get(0).getString("problem")).isNull();
        assertThat(reports.get(1).getString("problem")).contains("valid only until", "put a new one into " + cert);

        IssuedCertificate brief = ca.server("tocsin.test", 0, 6);
        brief.write(cert);
        api.passUntil(() -> reports.size() == 3);
        assertThat(reports.get(2).getString("problem")).contains("its new files were refused: http.tls.key");

        // as if the key had only become readable
        Path next = brief.writeKey(folder.resolve("next.key"));
        Files.setLastModifiedTime(next, Files.getLastModifiedTime(key));
        Files.move(next, key, StandardCopyOption.ATOMIC_MOVE);
        api.passUntil(() -> reports.get(reports.size() - 1).getString("problem") == null);
        assertThat(connect().certificate()).isEqualTo(brief.certificate());
    }

    @Test
    void certificateWithoutItsKeyIsNotLoaded() throws Exception {
        TestCertificate first = TestCertificate.make(folder, "first");
        TestCertificate second = TestCertificate.make(folder, "second");
        start(first.cert(), first.key());
        Files.copy(second.cert(), first.cert(), StandardCopyOption.REPLACE_EXISTING);
        api.verticle.reloadAccess();

        await().until(() -> api.metrics.counter("tocsin_tls_refused_total").count() > 0);
        assertThat(connect().certificate()).isEqualTo(first.certificate());
        Files.copy(second.key(), first.key(), StandardCopyOption.REPLACE_EXISTING);
        api.verticle.reloadAccess();
        await().untilAsserted(() -> assertThat(connect().certificate()).isEqualTo(second.certificate()));
    }

    @Test
    void wrongCertificateOrKeyFailsTheStart() throws Exception {
        TestCertificate first = TestCertificate.make(folder, "first");
        TestCertificate second = TestCertificate.make(folder, "second");
        TestCertificate rsa = TestCertificate.makeRsa(folder, "rsa");

        for (Path key : new Path[] {second.key(), rsa.key()}) {
            assertThatThrownBy(() -> start(first.cert(), key))
                    .hasMessageContaining("http.tls.key: " + key + " is not the key of the certificate");
        }
        assertThatThrownBy(() -> start(first.key(), first.key()))
                .hasMessageContaining("http.tls.cert: " + first.key() + " contains no certificate");
        assertThatThrownBy(() -> start(first.cert(), first.cert()))
                .hasMessageContaining("http.tls.key: " + first.cert() + " contains no private key");
        assertThatThrownBy(() -> start(folder.resolve("none"), first.key()))
                .hasMessageContaining("does not exist or cannot be read");
    }

    @Test
    void plainHttpIsRefused() throws Exception {
        TestCertificate pair = TestCertificate.make(folder, "one");
        start(pair.cert(), pair.key());

        assertThatThrownBy(() -> api.get("/-/healthy")).isNotNull();
        assertThat(connect().answer()).contains("HTTP/1.1 200");
    }

    private static final class TrustEveryCertificate implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}

package io.tocsin.collect.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.fake.ForwardProxy;
import io.tocsin.fake.IssuedCertificate;
import io.tocsin.fake.TlsServer;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.junit5.VertxExtension;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** HTTPS probes and TCP probes with TLS against servers on loopback, to which every name resolves. */
@ExtendWith(VertxExtension.class)
class TlsProbeTest {
    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final String HOST = "shop.test";
    private static final IssuedCertificate ROOT = IssuedCertificate.root("Root", -1000, 1000);
    private static final IssuedCertificate CA = ROOT.intermediate("Issuing", -500, 500);
    private static final IssuedCertificate SHOP = CA.server(HOST, -40, 50);

    @TempDir
    Path folder;

    private Vertx vertx;
    private ClientTlsSettings trust;
    private ProxySettings proxies = ProxySettings.NONE;
    private boolean follows;

    @BeforeEach
    void trustTheRoot(Vertx vertx) {
        this.vertx = vertx;
        trust(ROOT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"https", "tcp"})
    void firstCertificateToExpireOnThePathCounts(String kind) throws Exception {
        TlsServer server = serve(SHOP, CA);
        Probe probe = probe(kind, server.port());
        assertPasses(probe, SHOP);

        IssuedCertificate ending = ROOT.crossSign(CA, -500, 2);
        server.present(SHOP, ending);
        assertPasses(probe, ending);

        IssuedCertificate endingRoot = ROOT.crossSign(ROOT, -1000, 5);
        trust(endingRoot);
        server.present(SHOP, CA);
        assertPasses(probe(kind, server.port()), endingRoot);
    }

    @Test
    void certificatesBesideThePathDoNotCount() throws Exception {
        IssuedCertificate former = IssuedCertificate.root("Former root", -5000, 1);
        trust(ROOT, former);
        TlsServer server = serve(SHOP, CA, former.crossSign(ROOT, -1000, -30));
        Probe probe = probe("https", server.port());
        assertPasses(probe, SHOP);

        server.present(SHOP, ROOT.server("other.test", -90, -1), CA);
        assertPasses(probe, SHOP);

        // clients take the other path when this one ends
        server.present(SHOP, former.crossSign(CA, -500, 1), CA);
        assertPasses(probe, SHOP);
    }

    @ParameterizedTest
    @CsvSource({"https,TLSv1.2", "https,TLSv1.3", "tcp,TLSv1.2", "tcp,TLSv1.3"})
    void renewalIsSeenAlthoughTheServerResumesSessions(String kind, String version) throws Exception {
        IssuedCertificate old = CA.server(HOST, -88, 2);
        TlsServer server = new TlsServer(
                vertx, new HttpServerOptions().setEnabledSecureTransportProtocols(Set.of(version)), old, CA);
        Probe probe = probe(kind, server.port());
        assertPasses(probe, old);
        server.present(SHOP, CA);
        assertPasses(probe, SHOP);
    }

    @ParameterizedTest
    @ValueSource(strings = {"https", "tcp"})
    void expiredCertificateFailsTheCheckAndIsStillReported(String kind) throws Exception {
        IssuedCertificate expired = CA.server(HOST, -91, -1);
        TlsServer server = serve(expired, CA);
        Probe probe = probe(kind, server.port());
        ProbeResult result = check(probe);
        assertThat(result.result()).isEqualTo(CheckResult.FAIL);
        assertThat(result.error())
                .endsWith(": the certificate expired at " + expired.validity().end());
        assertThat(result.certificate()).isEqualTo(expired.validity());

        IssuedCertificate expiredCa = ROOT.crossSign(CA, -500, -2);
        server.present(SHOP, expiredCa);
        result = check(probe);
        assertThat(result.error()).contains("the CA certificate \"CN=Issuing\" expired at ");
        assertThat(result.certificate()).isEqualTo(expiredCa.validity());
    }

    @ParameterizedTest
    @ValueSource(strings = {"https", "tcp"})
    void rejectedCertificateGivesItsReasonAndNoReading(String kind) throws Exception {
        TlsServer server = serve(CA.server("blog.test", -1, 89), CA);
        Probe probe = probe(kind, server.port());
        assertFails(probe, "the certificate has the wrong name: it is for blog.test, not for shop.test");

        IssuedCertificate other = IssuedCertificate.root("Other", -100, 100);
        server.present(other.server(HOST, -1, 89), other);
        assertFails(probe, "the certificate is from an unknown CA, \"CN=Other\"; name it in tls.ca");

        server.present(other.server(HOST, -91, -1), other);
        assertFails(probe, ", and is from an unknown CA");

        server.present(IssuedCertificate.root(HOST, -1, 89));
        assertFails(probe, "the certificate is self-signed (unknown CA)");

        server.present(SHOP);
        assertFails(probe, "unknown CA, \"CN=Issuing\"; the server sent no certificate chain");

        server.present(CA.server(HOST, 1, 91), CA);
        assertFails(probe, "the certificate is not valid before ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"https", "tcp"})
    void serverWithoutCertificateOrWithoutTlsIsNamedAsSuch(String kind) throws Exception {
        // TLS 1.2: a ServerHello for ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, then a Certificate message with an empty list
        String hello = "160303002a" + "02000026" + "0303" + "11".repeat(32) + "00" + "c02b" + "00";
        byte[] empty = HexFormat.of().parseHex(hello + "1603030007" + "0b000003" + "000000");
        assertFails(probe(kind, answering(Buffer.buffer(empty))), "the server sent no certificate");
        assertFails(
                probe(kind, answering(Buffer.buffer("HTTP/1.1 400 Bad Request\r\n\r\n"))),
                "the server does not speak TLS on this port");
        assertFails(probe(kind, answering(null)), "the server closed the connection during the TLS handshake");
    }

    @ParameterizedTest
    @ValueSource(strings = {"https", "tcp"})
    void clientCertificateAndServerNameAreUsed(String kind) throws Exception {
        IssuedCertificate inner = ROOT.server("inner.test", -1, 89);
        HttpServerOptions asking = new HttpServerOptions()
                .setEnabledSecureTransportProtocols(Set.of(kind.equals("tcp") ? "TLSv1.2" : "TLSv1.3"))
                .setClientAuth(ClientAuth.REQUIRED)
                .setTrustOptions(new PemTrustOptions().addCertPath(trust.ca().toString()));
        int port = new TlsServer(vertx, asking, inner).port();
        trust = new ClientTlsSettings(trust.ca(), null, null, "inner.test");
        assertThat(check(probe(kind, port)).error()).contains("client certificate");

        IssuedCertificate client = ROOT.server("tocsin", -1, 89);
        trust = new ClientTlsSettings(
                trust.ca(),
                client.write(folder.resolve("c.crt")),
                client.writeKey(folder.resolve("c.key")),
                "inner.test");
        assertPasses(probe(kind, port), inner);

        trust = new ClientTlsSettings(trust.ca(), trust.cert(), trust.key(), HOST + ".other");
        assertFails(probe(kind, port), "it is for inner.test, not for shop.test.other");
    }

    @Test
    void redirectAndProxyShowTheCertificateOfTheProbedHost() throws Exception {
        ForwardProxy forward = ForwardProxy.start(vertx, null);
        ProxySettings.Proxy proxy = new ProxySettings.Proxy("127.0.0.1", forward.port(), null);
        proxies = new ProxySettings(proxy, proxy, List.of());
        TlsServer server = serve(SHOP, CA);
        server.answer(301);
        Probe probe = probe("https", server.port());
        ProbeResult moved = check(probe);
        assertThat(moved.error()).contains("status 301 through proxy");
        assertThat(moved.certificate()).isEqualTo(SHOP.validity());

        server.present(CA.server(HOST, -91, -1), CA);
        ProbeResult expired = check(probe);
        assertThat(expired.certificate()).isNotNull();
        assertThat(expired.details()).as("the node is up").doesNotContainKey(HealthCheck.CONNECTION);
    }

    @Test
    void everyCertificateOnTheWayCounts() throws Exception {
        follows = true;
        IssuedCertificate ending = CA.server("login.test", -89, 1);
        IssuedCertificate last = CA.server("www.shop.test", -10, 80);
        TlsServer domain = serve(SHOP, CA);
        TlsServer login = serve(ending, CA);
        TlsServer site = serve(last, CA);
        domain.redirect("https://login.test:" + login.port() + "/");
        login.redirect("https://www.shop.test:" + site.port() + "/");
        Probe probe = probe("https", domain.port());

        assertPasses(probe, ending);
        assertThat(check(probe).certificates())
                .containsExactly(
                        new SeenCertificate("shop.test:" + domain.port(), false, SHOP.validity()),
                        new SeenCertificate("login.test:" + login.port(), true, ending.validity()),
                        new SeenCertificate("www.shop.test:" + site.port(), true, last.validity()));

        IssuedCertificate expired = CA.server("login.test", -91, -1);
        login.present(expired, CA);
        assertThat(check(probe).certificates())
                .extracting(SeenCertificate::validity)
                .containsExactly(SHOP.validity(), expired.validity());
    }

    @ParameterizedTest
    @CsvSource({
        "shop.test, www.shop.test, false",
        "www.shop.test, shop.test, false",
        "shop.test, status.shop.test, true",
        "shop.test, parked.test, true"
    })
    void pageWithoutLandsOnIsExpectedOnItsOwnHost(String from, String to, boolean moved) throws Exception {
        follows = true;
        TlsServer first = serve(CA.server(from, -1, 89), CA);
        first.redirect("https://" + to + ":" + serve(CA.server(to, -1, 89), CA).port() + "/");

        ProbeResult result = check(probe("https", from, first.port()));

        assertThat(result.error()).isNull();
        assertThat(result.details().get("unexpected_host")).isEqualTo(moved ? to : null);
        assertThat(result.details().get("expected_host")).isEqualTo(moved ? from : null);
    }

    @Test
    void replacedFileOfAuthoritiesIsUsedAndAnUnusableOneIsNoFailureOfTheServer() throws Exception {
        IssuedCertificate selfSigned = IssuedCertificate.root(HOST, -1, 89);
        Probe probe = probe("https", serve(selfSigned).port());
        assertFails(probe, "unknown CA");

        Files.setLastModifiedTime(Files.writeString(trust.ca(), "nothing"), FileTime.fromMillis(1000));
        assertThatThrownBy(() -> check(probe)).hasMessageContaining("tls.ca " + trust.ca() + " cannot be used");

        trust(selfSigned);
        assertPasses(probe, selfSigned);
    }

    @ParameterizedTest
    @CsvSource({
        "-88, 2, certificate_days_left, 2",
        "-91, -1, certificate_days_left, -1",
        "-30, 1, certificate_days_left, 1",
        "-15, 15, certificate_lifetime_left_percent, 50",
        "-30.04, 0, certificate_lifetime_left_percent, 0",
        "-0.75, 0.25, certificate_lifetime_left_percent, 25",
        "-3, -1, certificate_lifetime_left_percent, -50"
    })
    void lifetimeChoosesTheMetric(double from, double to, String name, double value) {
        IssuedCertificate issued = CA.server(HOST, from, to);
        Instant now = issued.validity().end().minusSeconds((long) (to * 86_400));
        Metric left = CertificateReadings.left(
                new SeenCertificate(HOST, false, issued.validity()), "shop", Head.of("c", "n1", now, PATIENT));
        assertThat(left.name()).isEqualTo(name);
        assertThat(left.value()).isCloseTo(value, within(0.011));
    }

    @ParameterizedTest
    @ValueSource(strings = {"https", "tcp"})
    void nameWithAnUnderscoreSaysWhatToDo(String kind) throws Exception {
        TlsServer server = serve(CA.server("my_svc.test", -1, 89), CA);
        assertFails(
                probe(kind, "my_svc.test", server.port()),
                "no certificate is valid for my_svc.test, as a name in TLS may only have letters, digits, hyphens and"
                        + " dots; give the certificate such a name, and put that in tls.server_name");

        server.present(SHOP, CA);
        trust = new ClientTlsSettings(trust.ca(), null, null, HOST);
        assertPasses(probe(kind, "my_svc.test", server.port()), SHOP);
    }

    @ParameterizedTest
    @ValueSource(strings = {"https", "tcp"})
    void certificateThatNamesNoHostIsAcceptedOnlyIfItIsItselfInTheFile(String kind) throws Exception {
        IssuedCertificate device = IssuedCertificate.root("Vendor NAS Appliance", -1, 89);
        TlsServer server = serve(device);
        assertFails(probe(kind, server.port()), "self-signed (unknown CA); name it in tls.ca");

        IssuedCertificate named = CA.server("blog.test", -1, 89);
        trust(ROOT, device, named);
        Probe probe = probe(kind, server.port());
        assertPasses(probe, device);

        server.present(IssuedCertificate.root("Vendor NAS Appliance", -1, 89));
        assertFails(probe, "self-signed (unknown CA)");
        server.present(device.intermediate("Vendor Camera", -1, 89));
        assertFails(probe, "it lists no hosts, so name this very certificate in tls.ca");
        server.present(named);
        assertFails(probe, "it is for blog.test, not for shop.test");
    }

    private void trust(IssuedCertificate root, IssuedCertificate... others) {
        trust = new ClientTlsSettings(root.write(folder.resolve("ca.pem"), others), null, null, null);
    }

    private TlsServer serve(IssuedCertificate... chain) throws Exception {
        return new TlsServer(vertx, new HttpServerOptions(), chain);
    }

    /** @param bytes null to close the connection instead */
    private int answering(Buffer bytes) throws Exception {
        return vertx.createNetServer()
                .connectHandler(socket -> socket.exceptionHandler(reset -> {}).handler(hello -> {
                    socket.handler(more -> {});
                    if (bytes == null) {
                        socket.close();
                    } else {
                        socket.write(bytes);
                    }
                }))
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS)
                .actualPort();
    }

    private Probe probe(String kind, int port) {
        return probe(kind, HOST, port);
    }

    private Probe probe(String kind, String host, int port) {
        Connector connector = new Connector(
                vertx, "test-lookup", proxies, name -> new InetAddress[] {InetAddress.getByName("127.0.0.1")});
        URI url = URI.create("https://" + host + ":" + port + "/");
        return kind.equals("tcp")
                ? new TcpProbe(vertx, connector, new ProbeSettings.Tcp(host, port, trust, null), PATIENT)
                : new HttpProbe(vertx, connector, ProbeFixtures.http(url, 0, null, Map.of(), trust, follows), PATIENT);
    }

    private static ProbeResult check(Probe probe) throws Exception {
        return probe.check().await(60, TimeUnit.SECONDS);
    }

    private static void assertPasses(Probe probe, IssuedCertificate counted) throws Exception {
        ProbeResult result = check(probe);
        assertThat(result.error()).isNull();
        assertThat(result.certificate()).isEqualTo(counted.validity());
    }

    private static void assertFails(Probe probe, String reason) throws Exception {
        ProbeResult result = check(probe);
        assertThat(result.error()).contains(reason).doesNotContain("Exception");
        assertThat(result.certificate()).isNull();
    }
}

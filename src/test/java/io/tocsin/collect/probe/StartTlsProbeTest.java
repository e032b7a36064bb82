package io.tocsin.collect.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.fake.IssuedCertificate;
import io.tocsin.fake.StartTlsServer;
import io.tocsin.fake.TlsServer;
import io.tocsin.model.CheckResult;
import io.tocsin.model.HealthCheck;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.junit5.VertxExtension;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Certificates behind STARTTLS of mail servers. {@code PostgresTlsTest} has that of PostgreSQL. */
@ExtendWith(VertxExtension.class)
class StartTlsProbeTest {
    private static final IssuedCertificate CA = IssuedCertificate.root("Root", -1000, 1000);
    private static final IssuedCertificate MAIL = CA.server("mail.test", -88, 2);

    @TempDir
    Path folder;

    private Vertx vertx;
    private TlsServer certificates;
    private String serverName;
    private Duration timeout = Duration.ofSeconds(60);

    @BeforeEach
    void certify(Vertx vertx) throws Exception {
        this.vertx = vertx;
        certificates = new TlsServer(vertx, new HttpServerOptions(), MAIL);
    }

    @ParameterizedTest
    @CsvSource({"SMTP, EHLO [127.0.0.1];STARTTLS;TLS QUIT", "IMAP, a STARTTLS;TLS b LOGOUT"})
    void certificateIsReportedAndTheProbeTakesItsLeave(StartTls protocol, String said) throws Exception {
        StartTlsServer server = new StartTlsServer(vertx, protocol.wire(), certificates);
        ProbeResult result = check(protocol, server);

        assertThat(result.error()).isNull();
        assertThat(result.certificates())
                .containsExactly(new SeenCertificate("mail.test:" + server.port(), false, MAIL.validity()));
        await().untilAsserted(() -> assertThat(server.heard).containsExactly(said.split(";")));
    }

    @ParameterizedTest
    @EnumSource(names = {"SMTP", "IMAP"})
    void faultsOfTheCertificateAreThoseOfAnyOther(StartTls protocol) throws Exception {
        StartTlsServer server = new StartTlsServer(vertx, protocol.wire(), certificates);
        serverName = "mx.test";
        assertThat(check(protocol, server).error()).contains("it is for mail.test, not for mx.test");

        certificates.present(CA.server("mx.test", -1, 89));
        assertThat(check(protocol, server).error()).isNull();

        IssuedCertificate expired = CA.server("mx.test", -91, -1);
        certificates.present(expired);
        ProbeResult result = check(protocol, server);
        assertThat(result.error())
                .endsWith(": the certificate expired at " + expired.validity().end());
        assertThat(result.certificate()).isEqualTo(expired.validity());
        assertThat(result.details()).containsKey(HealthCheck.ANSWERED_BY_NODE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SMTP | EHLO [127.0.0.1] | 250 mail              | QUIT     | the server does not offer STARTTLS
            SMTP | STARTTLS         | 454 TLS not available | QUIT     | the server said "454 TLS not available", expected 220 after STARTTLS
            SMTP | ''               | * OK ready            | QUIT     | the server said "* OK ready", expected the greeting of SMTP
            IMAP | a STARTTLS       | a BAD No TLS          | b LOGOUT | the server said "a BAD No TLS", expected OK after STARTTLS
            """)
    void serverWithoutTlsFailsInItsOwnWords(StartTls protocol, String line, String reply, String last, String error)
            throws Exception {
        StartTlsServer server = new StartTlsServer(vertx, protocol.wire(), certificates);
        server.replies.put(line, reply + "\r\n");
        ProbeResult result = check(protocol, server);

        assertThat(result.error()).isEqualTo("mail.test:" + server.port() + ": " + error);
        assertThat(result.details()).containsKey(HealthCheck.ANSWERED_BY_NODE);
        await().untilAsserted(() -> assertThat(server.heard).endsWith(last));
    }

    @Test
    void serverThatDelaysItsGreetingIsNotSpokenToEarly() throws Exception {
        StartTlsServer server = new StartTlsServer(vertx, "smtp", certificates);
        server.replies.put("", "220-mail ESMTP\r\n");
        timeout = Duration.ofMillis(300);

        await().untilAsserted(() -> assertThat(check(StartTls.SMTP, server))
                .returns(CheckResult.TIMEOUT, ProbeResult::result)
                .satisfies(late -> assertThat(late.error()).endsWith("is open, but no response within 300ms")));
        assertThat(server.heard).isEmpty();
    }

    @Test
    void keyAloneAsksForTlsAndWaitsForADelayedGreeting() throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"),
                "collect: {probes: {mx: {node: mail, component: smtp, tcp: 'mail:25', starttls: smtp}}}");

        assertThat(ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                        .settings()
                        .probes())
                .singleElement()
                .returns(Duration.ofSeconds(10), ProbeSettings::timeout)
                .returns(
                        new ProbeSettings.Tcp("mail", 25, ClientTlsSettings.DEFAULT, StartTls.SMTP),
                        ProbeSettings::target);
    }

    private ProbeResult check(StartTls protocol, StartTlsServer server) throws Exception {
        Connector connector = new Connector(vertx, "test-lookup", ProxySettings.NONE, name ->
                new InetAddress[] {InetAddress.getByName("127.0.0.1")});
        ClientTlsSettings trust = new ClientTlsSettings(CA.write(folder.resolve("ca.pem")), null, null, serverName);
        var target = new ProbeSettings.Tcp("mail.test", server.port(), trust, protocol);
        return new TcpProbe(vertx, connector, target, timeout).check().await(60, TimeUnit.SECONDS);
    }
}

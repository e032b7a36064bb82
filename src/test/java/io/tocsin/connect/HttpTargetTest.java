package io.tocsin.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.api.TestCertificate;
import io.tocsin.connect.ProxySettings.Proxy;
import io.tocsin.fake.ForwardProxy;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.junit5.VertxExtension;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Requests with and without TLS, directly and through a proxy, to a server that answers with what it was asked. */
@ExtendWith(VertxExtension.class)
@Isolated("changes which certificates this process trusts")
class HttpTargetTest {
    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final List<String> TRUST = List.of("javax.net.ssl.trustStore", "javax.net.ssl.trustStorePassword");

    @TempDir
    static Path folder;

    private static TestCertificate certificate;

    private Vertx vertx;
    private int plain;
    private int tls;

    /** The certificate is for localhost. */
    @BeforeAll
    static void trust() throws Exception {
        certificate = TestCertificate.make(folder, "target");
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("target", certificate.certificate());
        Path store = folder.resolve("trusted.p12");
        try (OutputStream out = Files.newOutputStream(store)) {
            trusted.store(out, "password".toCharArray());
        }
        System.setProperty(TRUST.get(0), store.toString());
        System.setProperty(TRUST.get(1), "password");
    }

    @AfterAll
    static void trustNoMore() {
        TRUST.forEach(System::clearProperty);
    }

    @BeforeEach
    void serve(Vertx vertx) throws Exception {
        this.vertx = vertx;
        plain = serve(new HttpServerOptions());
        tls = serve(new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertPath(certificate.cert().toString())
                        .setKeyPath(certificate.key().toString())));
    }

    private int serve(HttpServerOptions options) throws Exception {
        return vertx.createHttpServer(options)
                .requestHandler(request -> request.response()
                        .end(request.uri() + " at " + request.getHeader("Host") + " "
                                + request.getHeader("Proxy-Authorization")))
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS)
                .actualPort();
    }

    private String get(String url, ProxySettings proxies) throws Exception {
        return get(url, proxies, ClientTlsSettings.DEFAULT);
    }

    private String get(String url, ProxySettings proxies, ClientTlsSettings trust) throws Exception {
        Connector connector = new Connector(
                vertx, "test-lookup", proxies, name -> new InetAddress[] {InetAddress.getByName("127.0.0.1")});
        HttpTarget target = new HttpTarget(connector, URI.create(url), PATIENT, trust);
        return target.request(HttpMethod.GET, Map.of())
                .compose(request -> request.send().compose(response -> response.body()))
                .await(60, TimeUnit.SECONDS)
                .toString();
    }

    @Test
    void hostIsNamedInTheRequestAndInTheCertificate() throws Exception {
        assertThat(get("http://n1.test:" + plain + "/a?b=c", ProxySettings.NONE))
                .isEqualTo("/a?b=c at n1.test:" + plain + " null");
        assertThat(get("http://my_app:" + plain + "/a", ProxySettings.NONE))
                .as("a container of Docker Compose")
                .isEqualTo("/a at my_app:" + plain + " null");
        assertThat(get("https://localhost:" + tls, ProxySettings.NONE)).isEqualTo("/ at localhost:" + tls + " null");
        for (String other : List.of("n1.test", "my_app")) {
            assertThatThrownBy(() -> get("https://" + other + ":" + tls, ProxySettings.NONE))
                    .isInstanceOf(SSLException.class);
        }
    }

    @Test
    void hostWithItsOwnAuthorityThatAsksForACertificateIsReached() throws Exception {
        TestCertificate own = TestCertificate.make(folder, "private");
        int port = serve(new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertPath(own.cert().toString())
                        .setKeyPath(own.key().toString()))
                .setClientAuth(ClientAuth.REQUIRED)
                .setTrustOptions(new PemTrustOptions().addCertPath(own.cert().toString())));
        String url = "https://n1.test:" + port;
        ClientTlsSettings trust = new ClientTlsSettings(own.cert(), own.cert(), own.key(), "localhost");
        assertThat(get(url, ProxySettings.NONE, trust)).isEqualTo("/ at n1.test:" + port + " null");
        assertThatThrownBy(() ->
                        get(url, ProxySettings.NONE, new ClientTlsSettings(own.cert(), own.cert(), own.key(), null)))
                .as("the certificate is for another name")
                .isInstanceOf(SSLException.class);
        assertThatThrownBy(() -> get("https://localhost:" + port, ProxySettings.NONE))
                .as("Java does not know the authority")
                .isInstanceOf(SSLException.class);
    }

    @Test
    void proxyForwardsPlainRequestsAndTunnelsTls() throws Exception {
        String login = "Basic dXNlcjpwQHNz";
        ForwardProxy server = ForwardProxy.start(vertx, login);
        Proxy proxy = new Proxy("proxy.localhost", server.port(), Secret.of(login));
        ProxySettings proxies = new ProxySettings(proxy, proxy, List.of());

        assertThat(get("http://n1.test:" + plain + "/a", proxies)).isEqualTo("/a at n1.test:" + plain + " null");
        assertThat(get("http://[::1]:" + plain + "/a", proxies)).isEqualTo("/a at [::1]:" + plain + " null");
        assertThat(get("https://localhost:" + tls + "/b", proxies)).isEqualTo("/b at localhost:" + tls + " null");
        assertThat(server.requests())
                .containsExactly(
                        "GET http://n1.test:" + plain + "/a",
                        "GET http://[::1]:" + plain + "/a",
                        "CONNECT localhost:" + tls);
        assertThatThrownBy(() -> get("https://n1.test:" + tls, proxies)).isInstanceOf(SSLException.class);
    }

    @Test
    void proxyThatRefusesIsNamed() throws Exception {
        ForwardProxy server = ForwardProxy.start(vertx, "Basic other");
        Proxy proxy = new Proxy("proxy.test", server.port(), Secret.of("Basic SECRETMARK"));
        assertThatThrownBy(() -> get("https://n1.test:" + tls, new ProxySettings(null, proxy, List.of())))
                .isInstanceOf(ProxyException.class)
                .hasMessageStartingWith("proxy proxy.test:" + server.port() + " returned status 407");
        server.stop();
        assertThatThrownBy(() -> get("http://n1.test:" + plain, new ProxySettings(proxy, null, List.of())))
                .isInstanceOf(ProxyException.class)
                .hasMessageStartingWith("proxy proxy.test:" + server.port() + " cannot be reached: ");
    }
}

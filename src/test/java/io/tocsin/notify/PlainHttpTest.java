package io.tocsin.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.Overrides;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.fake.FakeSmtp;
import io.tocsin.tracking.ChangeKind;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.junit5.VertxExtension;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The setting {@code allow_http}. A proxy on loopback answers for the other host, so nothing leaves this one. */
@ExtendWith(VertxExtension.class)
class PlainHttpTest {
    private static final String URL = "http://relay.invalid:8080/SECRETMARK";

    @TempDir
    Path folder;

    private ReceiverSettings load(String keys) throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"), "receivers: {team: {" + keys.replace("URL", '"' + URL + '"') + "}}");
        return ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .receivers()
                .get(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            url             | type: webhook, url: URL
            url             | type: slack, url: URL
            api             | type: slack, token: xoxb-1, channel: C0123, api: URL
            url             | type: pagerduty, routing_key: 0123456789abcdef0123456789abcdef, url: URL
            oauth.token_url | type: mail, server: "127.0.0.1:SMTP", user: a, from: a@example.org, to: [b@example.org], \
            oauth: {client_id: a, client_secret: b, token_url: URL}
            """)
    void anotherHostIsReachedOnlyWithTheSetting(String key, String receiver, Vertx vertx) throws Exception {
        String keys =
                receiver.replace("SMTP", Integer.toString(FakeSmtp.start(vertx).port()));
        assertThatThrownBy(() -> load(keys))
                .isInstanceOfSatisfying(
                        ConfigProblems.class,
                        refused -> assertThat(refused.problems())
                                .singleElement()
                                .satisfies(problem -> {
                                    assertThat(problem.key()).isEqualTo("receivers.team." + key);
                                    assertThat(problem.what())
                                            .contains("allow_http: true")
                                            .doesNotContain("SECRETMARK");
                                }));

        List<String> requested = new CopyOnWriteArrayList<>();
        HttpServer proxy = vertx.createHttpServer()
                .requestHandler(request -> {
                    requested.add(request.uri());
                    request.response().setStatusCode(503).end();
                })
                .listen(0, "127.0.0.1")
                .await();
        ProxySettings.Proxy here = ProxySettings.Proxy.parse("http://127.0.0.1:" + proxy.actualPort());
        Connector connector = new Connector(vertx, "test-lookup", new ProxySettings(here, here, List.of()));
        TestReceivers.of(
                        load(keys + ", allow_http: true"), ReceiverServices.of(connector, () -> SampleNotifications.T0))
                .deliver(SampleNotifications.notification("team", "n1", 1, ChangeKind.FIRED))
                .await();
        assertThat(requested).singleElement().asString().startsWith(URL);
    }
}

package io.tocsin.api;

import static io.tocsin.api.ApiFixture.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tocsin.api.access.AccountsSettings;
import io.tocsin.store.kept.AuditLog;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which address counts as the client's if requests come through a reverse proxy. */
class TrustedProxiesTest {
    private final ApiFixture api = new ApiFixture();

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    /** The client that the audit log names for a request with this header. */
    private String client(List<String> proxies, String header) throws Exception {
        api.answerCommands(0, null);
        api.start(new HttpSettings(
                "127.0.0.1", 0, false, 0, null, AccountsSettings.NONE, proxies, HttpSettings.ANSWER_LINKS));
        var request = api.client.request(HttpMethod.POST, "/api/v1/alerts/" + ApiFixture.ID + "/ack");
        for (String line : header.split("\\|")) {
            request.headers().add("X-Forwarded-For", line);
        }
        result(request.sendBuffer(new JsonObject().put("acknowledged_by", "ann").toBuffer()));
        return await().until(
                        () -> api.audit
                                .entries(new AuditLog.Query(null, "ack", null, null, 10))
                                .entries(),
                        found -> !found.isEmpty())
                .get(0)
                .client();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            127.0.0.1;             192.0.2.7;                        192.0.2.7
            127.0.0.1;             6.6.6.6, 192.0.2.7;               192.0.2.7
            127.0.0.1;             6.6.6.6|192.0.2.7;                192.0.2.7
            127.0.0.0/8 10.0.0.0/8; 6.6.6.6, 192.0.2.7, 10.1.2.3;    192.0.2.7
            127.0.0.0/8 10.0.0.0/8; 10.1.2.3;                        10.1.2.3
            127.0.0.1;             192.0.2.7:4711;                   192.0.2.7
            127.0.0.1;             [2001:db8::7]:4711;               2001:db8::7
            127.0.0.1;             6.6.6.6, unknown;                 127.0.0.1
            127.0.0.1;             nonsense;                         127.0.0.1
            10.0.0.0/8;            6.6.6.6;                          127.0.0.1
            """)
    void firstAddressFromTheEndThatIsNoProxyIsTheClient(String proxies, String header, String client) throws Exception {
        assertThat(client(List.of(proxies.split(" ")), header)).isEqualTo(client);
    }

    @Test
    void limitsCountEachClientBehindAProxy() throws Exception {
        api.withCollectors();
        api.start(new HttpSettings(
                "127.0.0.1",
                0,
                false,
                1,
                null,
                AccountsSettings.NONE,
                List.of("127.0.0.1"),
                HttpSettings.ANSWER_LINKS));
        for (int i = 0; i < 2; i++) {
            assertThat(send("192.0.2.7")).isEqualTo(202);
        }
        assertThat(send("192.0.2.7")).isEqualTo(429);
        assertThat(send("192.0.2.8")).isEqualTo(202);
    }

    private int send(String from) throws Exception {
        return api.call(HttpMethod.POST, "/api/v1/telemetry", ApiFixture.READING.toBuffer(), "X-Forwarded-For", from)
                .statusCode();
    }

    @ParameterizedTest
    @ValueSource(strings = {"proxy.example.org", "10.0.0.0/33", "10.0.0.0/", "10.0.0", "", "::1/129"})
    void whatIsNoNetworkIsRefused(String text) {
        assertThatThrownBy(() -> TrustedProxies.of(List.of(text)))
                .hasMessageContaining("\"" + text + "\" is neither an address nor a network; write them as 10.0.0.5");
    }

    @Test
    void oneHostHasAllAddressesOfItsNetwork() {
        assertThat(TrustedProxies.limited("2001:db8:1:2:3:4:5:6")).isEqualTo("2001:db8:1:2::/64");
        assertThat(TrustedProxies.limited("192.0.2.7")).isEqualTo("192.0.2.7");
        assertThat(TrustedProxies.limited("::1")).isEqualTo("::1");
    }
}

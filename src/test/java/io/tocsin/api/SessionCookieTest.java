package io.tocsin.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The session cookie behind a proxy that terminates TLS. The test's requests come from 127.0.0.1. */
class SessionCookieTest {
    private static final String SESSION = "/api/v1/session";

    private final ApiFixture api = new ApiFixture();

    @TempDir
    Path folder;

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.1  | https       |                                  | true
            127.0.0.1  | HTTPS, http |                                  | true
            127.0.0.1  |             | for=192.0.2.7;proto=https;by=x   | true
            127.0.0.1  |             | Proto="https", proto=http        | true
            127.0.0.1  |             |                                  | false
            127.0.0.1  | ,           |                                  | false
            127.0.0.1  | http        | proto=https                      | false
            127.0.0.1  |             | proto=http, for=a;proto=https    | false
            127.0.0.1  |             | xproto=https;proto=httpsx        | false
            10.0.0.0/8 | https       | proto=https                      | false
                       | https       | proto=https                      | false
            """)
    void isSecureOnlyOnTheWordOfATrustedProxy(String trusted, String proto, String forwarded, boolean secure)
            throws Exception {
        List<String> proxies = trusted == null ? List.of() : List.of(trusted);
        api.start(new HttpSettings(
                "127.0.0.1",
                0,
                false,
                0,
                null,
                new TestAccounts(folder).http().accounts(),
                proxies,
                HttpSettings.ANSWER_LINKS));
        List<String> headers = new ArrayList<>();
        if (proto != null) {
            headers.addAll(List.of("X-Forwarded-Proto", proto));
        }
        if (forwarded != null) {
            headers.addAll(List.of("Forwarded", forwarded));
        }
        Buffer login = JsonObject.of("user", "responder", "password", TestAccounts.PASSWORD)
                .toBuffer();
        HttpResponse<Buffer> answer = api.call(HttpMethod.POST, SESSION, login, headers.toArray(String[]::new));
        String cookie = answer.getHeader("set-cookie");
        assertThat(cookie).startsWith("tocsin_session=");
        assertThat(cookie.contains("; Secure")).as(cookie).isEqualTo(secure);

        headers.addAll(List.of("Cookie", cookie.split(";")[0]));
        assertThat(api.call(HttpMethod.GET, SESSION, Buffer.buffer(), headers.toArray(String[]::new))
                        .bodyAsString())
                .contains("\"responder\"");
    }
}

package io.tocsin.api;

import static io.tocsin.api.ApiFixture.ID;
import static io.tocsin.api.ApiFixture.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.api.access.AccountsSettings;
import io.tocsin.bus.Address;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.secret.Secret;
import io.tocsin.store.kept.AuditLog;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Log-in, session and log-out. */
class SessionRoutesTest {
    private static final String SESSION = "/api/v1/session";
    private static final String ACK = "/api/v1/alerts/" + ID + "/ack";

    @TempDir
    Path folder;

    private ApiFixture api = new ApiFixture();
    private TestAccounts accounts;

    @BeforeEach
    void start() throws Exception {
        accounts = new TestAccounts(folder);
        api.answerCommands(0, null);
        api.start(accounts.http());
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    private void restartWithSetTimers() throws Exception {
        api.close();
        api = new ApiFixture();
        api.clock = new ManualClock(api.now);
        api.start(accounts.http());
    }

    private HttpResponse<Buffer> login(String user, String password) throws Exception {
        return api.post(SESSION, new JsonObject().put("user", user).put("password", password));
    }

    /** The cookie of a new session, as a browser returns it. */
    private static String cookie(HttpResponse<Buffer> answer) {
        return answer.getHeader("set-cookie").split(";")[0];
    }

    private static String csrf(HttpResponse<Buffer> answer) {
        return answer.bodyAsJsonObject().getString("csrf");
    }

    private int ack(String... headers) throws Exception {
        return api.call(HttpMethod.POST, ACK, new JsonObject().toBuffer(), headers)
                .statusCode();
    }

    @Test
    void cookieIsHiddenFromScriptsAndOtherSites() throws Exception {
        var answer = login("responder", TestAccounts.PASSWORD);

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.getHeader("set-cookie"))
                .startsWith("tocsin_session=")
                .contains("HTTPOnly", "SameSite=Strict", "Path=/", "Max-Age=43200")
                .doesNotContain("Domain", "SECRETMARK");
        assertThat(answer.bodyAsJsonObject())
                .isEqualTo(new JsonObject()
                        .put("user", "responder")
                        .put("role", "responder")
                        .put("accounts", true)
                        .put("csrf", csrf(answer))
                        .put("expires_at", "2026-03-02T00:00:00Z"));
    }

    @Test
    void commandsCarryTheNameOfTheUser() throws Exception {
        var answer = login("responder", TestAccounts.PASSWORD);
        assertThat(ack("Cookie", cookie(answer), "X-CSRF-Token", csrf(answer))).isEqualTo(200);

        assertThat(api.commands.peek().json().getString("acknowledged_by")).isEqualTo("responder");
        var again = api.call(HttpMethod.GET, SESSION, null, "Cookie", cookie(answer));
        assertThat(again.bodyAsJsonObject()).isEqualTo(answer.bodyAsJsonObject());
    }

    @Test
    void commandWithoutTheCsrfTokenIsRefused() throws Exception {
        var answer = login("responder", TestAccounts.PASSWORD);
        var other = login("responder", TestAccounts.PASSWORD);

        assertThat(ack("Cookie", cookie(answer))).isEqualTo(403);
        assertThat(ack("Cookie", cookie(answer), "X-CSRF-Token", "")).isEqualTo(403);
        assertThat(ack("Cookie", cookie(answer), "X-CSRF-Token", csrf(other))).isEqualTo(403);
        assertThat(ack("Cookie", cookie(answer), "X-CSRF-Token", csrf(answer), "Origin", "http://evil.example"))
                .isEqualTo(403);
        assertThat(api.call(HttpMethod.DELETE, SESSION, null, "Cookie", cookie(answer))
                        .statusCode())
                .isEqualTo(403);
        assertThat(api.commands).isEmpty();
    }

    @Test
    void forgedCookieIsRefused() throws Exception {
        String[] parts = cookie(login("viewer", TestAccounts.PASSWORD)).split("[=.]", 3);
        String payload = new String(java.util.Base64.getUrlDecoder().decode(parts[1]));
        String admin = java.util.Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(payload.replace("viewer", "admin").getBytes());

        for (String cookie : List.of(
                admin + "." + parts[2],
                parts[1] + "." + parts[2] + "x",
                parts[1] + ".",
                parts[1],
                ".",
                "%%%." + parts[2],
                "x".repeat(3000))) {
            var answer = api.call(HttpMethod.GET, SESSION, null, "Cookie", "tocsin_session=" + cookie);
            assertThat(answer.statusCode()).as(cookie).isEqualTo(401);
            assertThat(error(answer)).isEqualTo("the session is invalid; log in again");
        }
    }

    @Test
    void sessionExpires() throws Exception {
        String cookie = cookie(login("viewer", TestAccounts.PASSWORD));
        api.now = api.now.plus(Duration.ofHours(12)).minusSeconds(1);
        assertThat(api.call(HttpMethod.GET, SESSION, null, "Cookie", cookie).statusCode())
                .isEqualTo(200);

        api.now = api.now.plusSeconds(1);
        var over = api.call(HttpMethod.GET, SESSION, null, "Cookie", cookie);
        assertThat(over.statusCode()).isEqualTo(401);
        assertThat(error(over)).isEqualTo("the session has expired; log in again");
    }

    @Test
    void cookieIsInvalidAfterLogOut() throws Exception {
        var answer = login("viewer", TestAccounts.PASSWORD);
        var out = api.call(HttpMethod.DELETE, SESSION, null, "Cookie", cookie(answer), "X-CSRF-Token", csrf(answer));

        assertThat(out.statusCode()).isEqualTo(204);
        assertThat(out.getHeader("set-cookie")).startsWith("tocsin_session=;").contains("Max-Age=0");
        var after = api.call(HttpMethod.GET, SESSION, null, "Cookie", cookie(answer));
        assertThat(after.statusCode()).isEqualTo(401);
        assertThat(error(after)).isEqualTo("the session was ended by a log-out; log in again");
    }

    @Test
    void logOutClosesOpenStreams() throws Exception {
        restartWithSetTimers();
        var answer = login("viewer", TestAccounts.PASSWORD);
        stream(cookie(answer)).disconnect();
        await().until(() -> api.metrics.get("tocsin_stream_open").gauge().value() == 0);
        StreamRecorder open = stream(cookie(answer));
        api.call(HttpMethod.DELETE, SESSION, null, "Cookie", cookie(answer), "X-CSRF-Token", csrf(answer));

        api.passUntil(open::ended);
        assertThat(api.metrics
                        .counter("tocsin.http.refused", "reason", "session ended")
                        .count())
                .isEqualTo(1);
    }

    private StreamRecorder stream(String cookie) throws Exception {
        return ApiFixture.result(api.vertx
                .createHttpClient()
                .request(HttpMethod.GET, api.port, "127.0.0.1", "/api/v1/stream")
                .compose(request -> request.putHeader("Cookie", cookie).send().map(StreamRecorder::new)));
    }

    @Test
    void sessionsAndLogOutsApplyToEveryMember() throws Exception {
        var answer = login("viewer", TestAccounts.PASSWORD);
        var gone = login("viewer", TestAccounts.PASSWORD);
        api.call(HttpMethod.DELETE, SESSION, null, "Cookie", cookie(gone), "X-CSRF-Token", csrf(gone));
        await().until(() -> written("logout").size() == 1);

        ApiFixture other = new ApiFixture();
        try (other) {
            AuditLog.Entry logout = written("logout").get(0);
            other.audit.append(logout);
            other.start(accounts.http());
            assertThat(other.call(HttpMethod.GET, SESSION, null, "Cookie", cookie(answer))
                            .statusCode())
                    .isEqualTo(200);
            assertThat(other.call(HttpMethod.GET, SESSION, null, "Cookie", cookie(gone))
                            .statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void sessionIsInvalidUnderAnotherKey() throws Exception {
        String cookie = cookie(login("viewer", TestAccounts.PASSWORD));
        AccountsSettings same = accounts.settings();
        try (ApiFixture other = new ApiFixture()) {
            other.start(HttpFixtures.httpSettings(
                    "127.0.0.1",
                    0,
                    false,
                    0,
                    null,
                    new AccountsSettings(
                            same.users(), same.tokens(), Secret.of("another".repeat(5)), null, same.session(), null)));
            assertThat(other.call(HttpMethod.GET, SESSION, null, "Cookie", cookie)
                            .statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void damagedSessionKeyIsNotReportedAsAMistakeInTheAccountFiles() throws Exception {
        AccountsSettings same = accounts.settings();
        Path key = Files.writeString(folder.resolve("session.key"), "short");
        try (ApiFixture other = new ApiFixture()) {
            Queue<JsonObject> reports = new ConcurrentLinkedQueue<>();
            other.vertx.eventBus().<JsonObject>localConsumer(Address.PROBLEM, message -> reports.add(message.body()));
            other.start(HttpFixtures.httpSettings(
                    "127.0.0.1",
                    0,
                    false,
                    0,
                    null,
                    new AccountsSettings(same.users(), same.tokens(), null, key, same.session(), null)));
            await().until(() -> !reports.isEmpty());
            assertThat(reports).containsExactly(new JsonObject().put("subject", "accounts"));
        }
    }

    @Test
    void newPasswordEndsOldSessions() throws Exception {
        restartWithSetTimers();
        String cookie = cookie(login("viewer", TestAccounts.PASSWORD));
        String another = at.favre.lib.crypto.bcrypt.BCrypt.withDefaults().hashToString(4, "another one".toCharArray());
        TestAccounts.replace(accounts.users, "viewer viewer " + another + "\n");

        api.passUntil(
                () -> api.call(HttpMethod.GET, SESSION, null, "Cookie", cookie).statusCode() == 401);
        assertThat(login("viewer", "another one").statusCode()).isEqualTo(200);
        await().untilAsserted(() -> assertThat(written("account"))
                .extracting(AuditLog.Entry::target, AuditLog.Entry::detail)
                .contains(
                        org.assertj.core.groups.Tuple.tuple("user viewer", "new password"),
                        org.assertj.core.groups.Tuple.tuple("user admin", "removed")));
    }

    @Test
    void wrongPasswordAndUnknownUserGetTheSameAnswer() throws Exception {
        var wrong = login("viewer", "wrong");
        var unknown = login("nobody", "wrong");
        var cut = login("viewer", TestAccounts.PASSWORD + "x".repeat(80));

        assertThat(wrong.statusCode()).isEqualTo(401);
        assertThat(unknown.statusCode()).isEqualTo(401);
        assertThat(cut.statusCode()).isEqualTo(401);
        assertThat(error(wrong)).isEqualTo(error(unknown)).isEqualTo("user or password is wrong");
    }

    @Test
    void failedLogInsAreLimited() throws Exception {
        int refused = 0;
        for (int i = 0; i < 100; i++) {
            var answer = login(i % 2 == 0 ? "viewer" : "nobody" + i, "wrong");
            if (answer.statusCode() == 429) {
                refused++;
                assertThat(answer.getHeader("retry-after")).isEqualTo("30");
                assertThat(error(answer)).isEqualTo("too many failed log-ins; try again in 30 s");
            } else {
                assertThat(answer.statusCode()).isEqualTo(401);
            }
        }
        assertThat(refused).isEqualTo(80);
        assertThat(login("viewer", TestAccounts.PASSWORD).statusCode()).isEqualTo(429);
        // ten attempts each for the user and for all unknown names, and one refusal of each
        await().untilAsserted(() -> assertThat(written("login")).hasSize(22));
        assertThat(login("responder", TestAccounts.PASSWORD).statusCode())
                .as("another user at the same address")
                .isEqualTo(200);

        api.now = api.now.plusSeconds(30);
        assertThat(login("viewer", TestAccounts.PASSWORD).statusCode()).isEqualTo(200);
    }

    @Test
    void successfulLogInsAreNotLimited() throws Exception {
        for (int i = 0; i < 30; i++) {
            assertThat(login("viewer", TestAccounts.PASSWORD).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void errorsDoNotContainThePassword() throws Exception {
        for (String body : List.of(
                "{\"user\": \"ann\", \"password\": 17}",
                "{\"user\": \"ann\"}",
                "{\"user\": 5, \"password\": \"SECRETMARK\"}",
                "{\"password\": \"SECRETMARK\"}",
                "{\"user\": \"ann\", \"password\": \"" + "SECRETMARK".repeat(200) + "\"}",
                "{\"user\": \"ann\", \"password\": \"SECRETMARK",
                "[]")) {
            var answer = api.call(HttpMethod.POST, SESSION, Buffer.buffer(body));
            assertThat(answer.statusCode()).as(body).isEqualTo(400);
            assertThat(answer.bodyAsString()).doesNotContain("SECRETMARK");
        }
    }

    private List<AuditLog.Entry> written(String action) {
        return api.audit
                .entries(new AuditLog.Query(null, action, null, null, 1000))
                .entries();
    }
}

package io.tocsin.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.api.access.AccountChanges;
import io.tocsin.bus.Address;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a member reports about tokens that expire. */
class TokenExpiryTest {
    private final ApiFixture api = new ApiFixture();

    /** Whether each open problem is critical, by its subject. */
    private final Map<String, Boolean> open = new ConcurrentHashMap<>();

    private TestAccounts accounts;

    @BeforeEach
    void listen(@TempDir Path folder) throws Exception {
        accounts = new TestAccounts(folder);
        api.withCollectors();
        api.clock = new ManualClock(ApiFixture.NOW);
        api.vertx
                .eventBus()
                .<JsonObject>localConsumer(
                        Address.PROBLEM,
                        report -> open.compute(
                                report.body().getString("subject"),
                                (subject, before) -> report.body().getBoolean("critical")));
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    private String create(String name, String role, int daysOfLife, Duration left) {
        Instant end = ApiFixture.NOW.plus(left);
        return AccountChanges.createToken(
                accounts.tokens, name, role, end.minus(Duration.ofDays(daysOfLife)), end, List.of());
    }

    private void sendInVain(String secret) throws Exception {
        assertThat(api.call(
                                HttpMethod.POST,
                                "/api/v1/telemetry",
                                ApiFixture.READING.toBuffer(),
                                "Authorization",
                                "Bearer " + secret)
                        .statusCode())
                .isEqualTo(401);
    }

    @Test
    void tokenOfASenderWarnsInTheLastSeventhOfItsLifeForTwoWeeksAtMost() throws Exception {
        create("week-early", "ingest", 7, Duration.ofHours(25));
        create("week", "ingest", 7, Duration.ofHours(23));
        create("year-early", "ingest", 365, Duration.ofDays(15));
        create("year", "ingest", 365, Duration.ofDays(13));
        create("dashboard", "viewer", 7, Duration.ofHours(1));
        AccountChanges.createToken(accounts.tokens, "undated", "ingest", ApiFixture.NOW.plus(Duration.ofDays(13)));
        api.start(accounts.http());
        api.passUntil(() -> open.equals(Map.of("token week", false, "token year", false, "token undated", false)));

        AccountChanges.revokeToken(accounts.tokens, "week");
        api.passUntil(() -> open.equals(Map.of("token year", false, "token undated", false)));
        assertThat(accounts.tokens).content().doesNotContain("week ");
    }

    @Test
    void warningOutlastsTheExpiryUntilANightlyJobWouldHaveUsedTheToken() throws Exception {
        create("nightly", "ingest", 90, Duration.ofHours(-25));
        api.start(accounts.http());
        api.passUntil(() -> open.equals(Map.of("token nightly", false)));

        api.clock.advance(Duration.ofHours(1));
        api.passUntil(open::isEmpty);
    }

    @Test
    void wrongTokenThatIsTriedAgainWarnsUnlessItHasExpiredOrCameThroughAnUnknownProxy() throws Exception {
        String expired = create("old", "ingest", 90, Duration.ofHours(-25));
        List<String> problems = new CopyOnWriteArrayList<>();
        api.vertx.eventBus().<JsonObject>localConsumer(Address.PROBLEM, report -> {
            if (report.body().getString("subject").equals("refused senders")) {
                problems.add(report.body().encode());
            }
        });
        api.start(accounts.http());
        for (int minute = 0; minute < 3; minute++) {
            sendInVain(expired);
            api.call(HttpMethod.POST, "/v1/metrics", Buffer.buffer(), "X-Forwarded-For", "203.0.113.5");
            api.call(HttpMethod.POST, "/api/v2/alerts", Buffer.buffer("[]"), "Authorization", "Bearer guess");
            api.get("/api/v1/alerts");
            api.clock.advance(Duration.ofMinutes(1));
        }

        api.passUntil(() -> !problems.isEmpty());
        assertThat(problems)
                .singleElement()
                .asString()
                .contains("lost: 127.0.0.1 has no valid token for /api/v2/alerts;")
                .doesNotContain("critical");
    }

    @Test
    void onlyTheRightSecretOfAnExpiredTokenIsReportedAndOnlyItsFirstDayIsCritical() throws Exception {
        String recent = create("recent", "ingest", 90, Duration.ofHours(-23));
        String old = create("old", "ingest", 90, Duration.ofHours(-25));
        String mistyped = create("unused", "ingest", 90, Duration.ofHours(-27)) + "x";
        api.start(accounts.http());
        for (String secret : List.of(mistyped, TestAccounts.token("unknown"), recent, recent, old)) {
            sendInVain(secret);
        }
        api.passUntil(() -> open.equals(Map.of("expired token recent", true, "expired token old", false)));

        api.clock.advance(Duration.ofHours(1));
        api.passUntil(() -> open.equals(Map.of("expired token recent", false, "expired token old", false)));
        api.clock.advance(Duration.ofHours(25));
        api.passUntil(open::isEmpty);
    }
}

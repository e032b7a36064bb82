package io.tocsin.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.probe.ProbeHistory;
import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The history of probes in each kind of database, as one member and several keep it. */
class StoredProbeHistoryTest {
    private static final Duration EVERY = Duration.ofSeconds(10);
    private static final List<String> PAGE = List.of("page");

    /** {@link OnPostgresTest} sets the other kind. */
    TestDatabase backing = TestDatabase.SQLITE;

    @TempDir
    Path data;

    private volatile Instant now = Instant.parse("2026-03-01T23:50:00Z");
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private SqlStore store;

    @BeforeEach
    void open() {
        store = backing.open(data);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void figuresSurviveARestartWhoseTimeIsUnknown() {
        try (ProbeHistory first = member()) {
            run("FFP".repeat(40), first);
        }
        store.close();
        now = now.plus(Duration.ofHours(2));
        store = backing.open(data);
        ProbeHistory second = member();
        second.add(check('P'), Duration.ZERO);

        JsonObject history = read(second);
        // of 23 hours and 10 minutes, 20 minutes were watched
        assertThat(history.getJsonObject("day"))
                .isEqualTo(JsonObject.of("runs", 121, "passes", 41, "mean_ms", 70, "unknown_seconds", 82_200));
        JsonArray results = history.getJsonArray("results");
        assertThat(results).hasSize(50);
        assertThat(results.getJsonObject(49).getBoolean("after_gap")).isTrue();
        assertThat(results.getJsonObject(47)).isEqualTo(history.getJsonObject("last_failure"));
        assertThat(results.getJsonObject(47).getMap())
                .containsEntry("at", "2026-03-02T00:09:50Z")
                .containsEntry("error", "status 500");
        assertThat(history.getJsonArray("hours"))
                .extracting(hour -> ((JsonObject) hour).getInteger("runs"))
                .containsExactly(59, 61, 1);
    }

    @Test
    void membersCountEachRoundOnceAndFillInForOneThatIsKilled() {
        ProbeHistory killed = member();
        ProbeHistory survivor = member();
        for (int minute = 0; minute < 3; minute++) {
            run("PPF", killed, survivor);
            killed.store();
            run("PPP", killed, survivor);
            survivor.store();
        }
        run("FPP", killed, survivor);
        run("PPP", survivor);
        survivor.store();

        assertThat(read(member()).getJsonObject("day").getMap())
                .containsEntry("runs", 24)
                .containsEntry("passes", 20);
        assertThat(read(survivor)).isEqualTo(read(member()));
    }

    @Test
    void runsWaitWhileTheyCannotBeStored() throws SQLException {
        ProbeHistory history = member();
        run("PF", history);
        try (Connection other = backing.connect(data);
                Statement statement = other.createStatement()) {
            statement.execute("ALTER TABLE probe_day RENAME TO away");
            history.store();
            statement.execute("ALTER TABLE away RENAME TO probe_day");
        }
        assertThat(read(member()).getJsonArray("results")).isEmpty();

        history.store();
        assertThat(read(member()).getJsonArray("results")).hasSize(2);
    }

    @Test
    void dayLeavesTheFiguresAndThenTheStore() {
        try (ProbeHistory history = member()) {
            run("PF", history);
        }
        now = now.plus(Duration.ofDays(29));
        store.purge(now);
        assertThat(read(member()).getJsonObject("day").getInteger("runs")).isZero();
        assertThat(read(member()).getJsonObject("month").getInteger("runs")).isEqualTo(2);

        now = now.plus(Duration.ofDays(2));
        store.purge(now);
        assertThat(store.probes().days(PAGE, 0)).isEmpty();
        assertThat(store.probes().recent(PAGE)).isEmpty();
    }

    @Test
    void neitherADamagedRowNorAClockThatWasAheadStopsIt() {
        ProbeRows.Row damaged = new ProbeRows.Row("page", ProbeRows.dayOf(now.toEpochMilli()), new byte[] {1, -1});
        store.probes().write(List.of(damaged), List.of(damaged));
        Instant right = now;
        now = now.plus(Duration.ofDays(3));
        try (ProbeHistory ahead = member()) {
            run("P", ahead);
        }
        now = right;
        try (ProbeHistory history = member()) {
            run("PF", history);
        }

        assertThat(read(member()).getJsonObject("month").getInteger("runs")).isEqualTo(2);
    }

    private ProbeHistory member() {
        ProbeHistory history = new ProbeHistory(store.probes(), clock);
        history.configure(List.of(new ProbeSettings(
                "page",
                "default",
                "shop",
                "site",
                new ProbeSettings.Tcp("shop", 80, null, null),
                EVERY,
                EVERY,
                Map.of())));
        return history;
    }

    /** Plays a round for each letter. Each member makes its run a moment after the one before it. */
    private void run(String results, ProbeHistory... members) {
        for (char result : results.toCharArray()) {
            Instant round = now.plus(EVERY);
            for (int i = 0; i < members.length; i++) {
                now = round.plusMillis(30L * i);
                members[i].add(check(result), EVERY);
            }
            now = round;
        }
    }

    private HealthCheck check(char result) {
        Head head = Head.of("default", "shop", now, EVERY);
        return result == 'P'
                ? new HealthCheck(head, "page", CheckResult.PASS, 70.0, Map.of(), null)
                : new HealthCheck(head, "page", CheckResult.FAIL, 2.0, Map.of(), "status 500");
    }

    /** As a client gets it. */
    private static JsonObject read(ProbeHistory history) {
        return new JsonObject(history.read(PAGE, true).getJsonObject(0).encode());
    }
}

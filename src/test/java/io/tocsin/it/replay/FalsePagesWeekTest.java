package io.tocsin.it.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.it.EditedRules;
import io.tocsin.it.PackagedJar;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A week in which a nightly backup causes five false pages about the memory, and one overload is real. */
@Release
class FalsePagesWeekTest {
    private static final Instant MONDAY = Instant.parse("2026-03-02T02:00:00Z");

    /** For how many minutes the memory is exhausted in each night; the fourth is the overload. */
    private static final int[] BUSY_MINUTES = {3, 4, 3, 25, 8, 4};

    private static final int REAL = 3;

    @TempDir
    Path home;

    private RecordedNights nights;

    private void playWeek(Instant monday) {
        Random random = new Random(1);
        for (int day = 0; day < BUSY_MINUTES.length; day++) {
            long busy = BUSY_MINUTES[day] * 60L;
            nights.skipTo(monday.plus(Duration.ofDays(day)));
            nights.play(Duration.ofSeconds(busy + 270), second -> {
                double percent = second >= 180 && second < 180 + busy
                        ? 97.5 + 2 * random.nextDouble()
                        : 25 + 9 * random.nextDouble();
                return second % 15 != 0
                        ? List.of()
                        : List.of(
                                JsonObject.of(
                                        "type",
                                        "resource_usage",
                                        "node",
                                        "db1",
                                        "resource_type",
                                        "memory",
                                        "usage_percent",
                                        percent),
                                RecordedNights.metric("db1", "connections", random.nextInt(50)));
            });
        }
    }

    @Test
    void adviceRemovesTheFalsePagesAndItsUndoingIsRefused() throws Exception {
        EditedRules rules = EditedRules.only(
                home.resolve("rules"),
                "threshold/memory",
                "routing/slack",
                "routing/pagerduty",
                "escalation/ladder_critical");
        // they need rules that this folder lacks
        for (String scenario :
                List.of("threshold/memory", "routing/slack", "routing/pagerduty", "escalation/ladder_critical")) {
            Files.delete(rules.folder().resolve(scenario + ".scenario.yaml"));
        }
        Path memory = rules.folder().resolve("threshold/memory.drl");
        String original = Files.readString(memory);
        try (RecordedNights started = new RecordedNights(home, rules.folder(), MONDAY.minusSeconds(60))) {
            nights = started;
            playWeek(MONDAY);
            List<JsonObject> pages = nights.fired("memory_usage");
            assertThat(pages).hasSize(6);
            for (int day = 0; day < pages.size(); day++) {
                nights.mark(pages.get(day), day == REAL ? "real" : "noise");
            }
            Path tuesday = guardsBeforeTheCorrection(pages);

            PackagedJar.Result advice = nights.onRules("tune", "memory_usage");
            assertThat(advice.code()).as(advice.all()).isZero();
            assertThat(advice.out())
                    .contains(
                            "Replayed: 5 marked as noise, 1 as real, and 0 unmarked",
                            "hold 5m instead of 30s: 4 of 5 false pages gone, no other page lost, 1 comes 4m30s later",
                            "limit 110 instead of 85 and 95: 5 of 5 false pages gone, 1 other page lost",
                            "lost     " + pages.get(REAL).getString("id")
                                    + "  Thu 5 Mar 02:03 UTC  db1 (real): would not fire",
                            "Advice: hold 10m instead of 30s: 5 of 5 false pages gone, no other page lost, 1 comes 9m30s later.",
                            "+memory_usage,critical,db1,,,10m,");
            assertThat(memory).hasContent(original);

            nights.patch(advice.out());
            assertThat(nights.run("reload").out()).contains("rules reloaded");
            sameWeekAgainDoesWhatWasPromised(pages.get(REAL));

            // a guard can also be cut after the correction, from the rules of its night
            assertThat(Files.readString(nights.guard(pages.get(4)))).doesNotContain("known_failure");
            assertThat(nights.run("reload").code()).isZero();
            undoingIsRefused(nights.rules.resolve("site/exceptions.csv"), tuesday);
        }
    }

    @Test
    void theReadingsOfAlertsInOneFileComeInOneAnswer() throws Exception {
        EditedRules rules = EditedRules.only(home.resolve("rules"), "threshold/memory");
        Files.delete(rules.folder().resolve("threshold/memory.scenario.yaml"));
        try (RecordedNights night = new RecordedNights(home, rules.folder(), MONDAY)) {
            night.play(
                    Duration.ofMinutes(1),
                    _ -> Stream.of("db1", "db2")
                            .map(node -> JsonObject.of(
                                    "type",
                                    "resource_usage",
                                    "node",
                                    node,
                                    "resource_type",
                                    "memory",
                                    "usage_percent",
                                    99))
                            .toList());
            List<String> ids = night.fired("memory_usage").stream()
                    .map(alert -> alert.getString("id"))
                    .toList();
            var http = night.tocsin.http();
            String path = "/api/v1/alerts/%s/readings";

            JsonObject both = http.get(path.formatted(ids.get(0)) + "?also=gone-1&also=" + ids.get(1))
                    .json();

            assertThat(both.remove("also"))
                    .isEqualTo(JsonArray.of(http.get(path.formatted(ids.get(1))).json()));
            assertThat(both).isEqualTo(http.get(path.formatted(ids.get(0))).json());
            assertThat(both.getInteger("readings")).isEqualTo(12);
            assertThat(http.get(path.formatted(ids.get(0)) + "?before=1h" + "&also=x".repeat(51))
                            .body())
                    .contains("also: given 51 times; allowed: at most 50");
        }
    }

    private Path guardsBeforeTheCorrection(List<JsonObject> pages) throws Exception {
        Path tuesday = nights.guard(pages.get(1));
        Path thursday = nights.guard(pages.get(REAL));
        assertThat(Files.readString(tuesday))
                .contains("known_failure: true", "does_not_fire")
                .doesNotContain("connections");
        assertThat(Files.readAllLines(tuesday)).hasSizeLessThan(25);
        assertThat(Files.readString(thursday))
                .contains("fires: [{alert_type: memory_usage, subject: db1, severity: critical}]");
        PackagedJar.Result test = nights.run("test", nights.rules.toString());
        assertThat(test.out()).contains("1 passed, 0 failed, 1 known failure");
        assertThat(test.code()).isZero();
        assertThat(nights.run("reload").code()).isZero();
        assertThat(nights.tocsin.output())
                .contains("known failure: the rule guard \"memory_usage on db1, Tue 3 Mar 2026 02:03 UTC\"");
        return tuesday;
    }

    /** The running appliance, and no replay, shows that the advice was right. */
    private void sameWeekAgainDoesWhatWasPromised(JsonObject real) {
        playWeek(MONDAY.plus(Duration.ofDays(7)));
        List<JsonObject> all = nights.fired("memory_usage");
        assertThat(all).hasSize(7);
        JsonObject again = all.get(6);
        assertThat(Instant.parse(again.getString("fired_at")))
                .isEqualTo(Instant.parse(real.getString("fired_at"))
                        .plus(Duration.ofDays(7))
                        .plus(Duration.ofSeconds(9 * 60 + 30)));
        assertThat(receivers(again)).contains("pagerduty", "oncall").containsAll(receivers(real));
    }

    private List<String> receivers(JsonObject alert) {
        return nights
                .tocsin
                .http()
                .get("/api/v1/alerts/" + alert.getString("id") + "/history")
                .json()
                .getJsonArray("notifications")
                .stream()
                .map(one -> ((JsonObject) one).getString("receiver"))
                .toList();
    }

    private void undoingIsRefused(Path exceptions, Path tuesday) throws Exception {
        String tuned = Files.readString(exceptions);
        String night = "this edit would bring back a false page: \"memory_usage on db1, Tue 3 Mar 2026 02:03 UTC\"";
        Files.writeString(exceptions, tuned.replace("10m", "30m"));
        assertThat(nights.run("reload").out())
                .contains("would lose a real page: \"memory_usage on db1, Thu 5 Mar 2026 02:03 UTC\"");

        Files.delete(exceptions);
        PackagedJar.Result undone = nights.run("reload");
        assertThat(undone.code()).isEqualTo(1);
        assertThat(undone.out()).contains("rules not reloaded", night, "Fri 6 Mar 2026");

        // as when the commit is reverted that brought both
        Files.delete(tuesday);
        assertThat(nights.run("reload").out()).contains("rules not reloaded", night);

        String inForce = ruleHash();
        nights.skipTo(nights.clock.instant().plusSeconds(60));
        assertThat(ruleHash()).as("after a restart").isEqualTo(inForce);
        assertThat(nights.tocsin
                        .http()
                        .get("/api/v1/rules")
                        .json()
                        .getJsonObject("last_reload")
                        .getJsonArray("problems")
                        .encode())
                .contains("Tue 3 Mar 2026");
        assertThat(nights.run("reload").out()).contains("rules not reloaded", night);

        assertThat(nights.run("reload", "--force").out()).contains("rules reloaded");
        nights.skipTo(nights.clock.instant().plusSeconds(60));
        assertThat(ruleHash()).as("after a restart with the forced edit").isNotEqualTo(inForce);
    }

    private String ruleHash() {
        return nights.tocsin.http().get("/api/v1/rules").json().getString("rule_hash");
    }
}

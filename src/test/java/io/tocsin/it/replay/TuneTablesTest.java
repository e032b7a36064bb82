package io.tocsin.it.replay;

import static io.tocsin.it.replay.RecordedNights.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.PackagedJar;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code tune} and {@code new scenario} on limit tables, windows and totals, and on alerts that they cannot use. */
@Execution(ExecutionMode.SAME_THREAD)
@Slow
class TuneTablesTest {
    /** As a spreadsheet saves it. */
    private static final String TABLE = String.join(
            "\r\n",
            "\ufeffmetric;node;window;direction;limit;clear;hold;severity;runbook",
            "backlog;batch-*;;max;5000;;30s;warning;none: a test",
            "backlog;*;;max;100;;30s;warning;none: a test",
            "lag;*;;max;10;;;warning;none: a test",
            "free;*;;min;10;;;warning;none: a test",
            "load;*;mean over 5m;max;8;;;warning;none: a test",
            "health_check;*;failures over 2m;max;3;;;warning;none: a test",
            "waits;*;;max;10;;;warning;none: a test",
            "jobs;*;;max;10;;20s;warning;none: a test",
            "logins;*;;max;10;;;warning;none: a test");

    private static final String EXCEPTIONS = "\ufeffalert;severity;node;limit;hold\r\nlogins_high;;other;20;";

    private static final String TOTAL = """
            package rules;
            import io.tocsin.model.*;
            import static io.tocsin.model.Rules.*;
            rule "too many sessions"
            when
                $t : Total(metric == "sessions", sum > 4900)
            then
                insertLogical(Finding.of("sessions", $t).warning("many"));
            end
            """;

    @TempDir
    static Path home;

    private static RecordedNights nights;

    @BeforeAll
    static void start() throws Exception {
        Path rules = EditedRules.only(home.resolve("rules"), "threshold/external", "routing/log", "absence/node_silent")
                .folder();
        Files.delete(rules.resolve("threshold/external.scenario.yaml"));
        Files.delete(rules.resolve("routing/log.scenario.yaml"));
        Files.delete(rules.resolve("absence/node_silent.scenario.yaml"));
        Files.writeString(rules.resolve("limits.csv"), TABLE);
        Files.writeString(rules.resolve("exceptions.csv"), EXCEPTIONS);
        Files.writeString(rules.resolve("sessions.drl"), TOTAL);
        nights = new RecordedNights(home, rules, Instant.parse("2026-03-02T02:00:00Z"));
    }

    @AfterAll
    static void stop() {
        nights.close();
    }

    /** A value that one node has for some seconds, from the first half minute on. */
    private record Spike(String node, int value, int seconds) {}

    private static void play(String name, double normal, List<Spike> spikes) {
        int longest = spikes.stream().mapToInt(Spike::seconds).max().orElseThrow();
        nights.play(
                Duration.ofSeconds(longest + 45),
                second -> spikes.stream()
                        .map(one ->
                                metric(one.node, name, second >= 30 && second < 30 + one.seconds ? one.value : normal))
                        .toList());
    }

    private static Set<String> nodes(JsonArray alerts) {
        return alerts.stream()
                .map(one -> ((JsonObject) one).getString("subject").split("/")[0])
                .collect(Collectors.toSet());
    }

    /** Each change is applied with patch, and what it should do to each spike is computed here from the patched table. */
    @Test
    void everyClaimAgreesWithThePatchedTable() throws Exception {
        Random random = new Random(3);
        List<Spike> spikes = IntStream.range(0, 16)
                .mapToObj(i -> new Spike(
                        "n" + i, 101 + random.nextInt(i < 8 ? 100 : 400), 45 + 10 * random.nextInt(i < 8 ? 15 : 40)))
                .toList();
        play("backlog", 5, spikes);
        Set<String> noise = spikes.subList(0, 8).stream().map(Spike::node).collect(Collectors.toSet());
        nights.fired("backlog_high").stream()
                .filter(alert -> noise.contains(alert.getString("node")))
                .forEach(alert -> nights.mark(alert, "noise"));

        JsonObject report = new JsonObject(
                nights.onRules("tune", "backlog_high", "-o", "json").out());
        assertThat(report.getInteger("unmarked")).isEqualTo(8);
        assertThat(report.getJsonArray("changes")).hasSizeGreaterThan(6);
        Path table = nights.rules.resolve("exceptions.csv");
        for (Object each : report.getJsonArray("changes")) {
            JsonObject change = (JsonObject) each;
            nights.patch(change.getJsonArray("diff").stream()
                    .map(line -> line + "\n")
                    .collect(Collectors.joining()));
            String[] lines = Files.readString(table).split("\r\n");
            Files.writeString(table, EXCEPTIONS);
            assertThat(lines[2]).isIn("backlog_high;warning;batch-*;5000;", "backlog_high;warning;batch-*;;30s");
            assertThat(lines[3]).startsWith("backlog_high;warning;;");
            String[] cells = lines[3].split(";", -1);
            double limit = cells[3].isEmpty() ? 100 : Double.parseDouble(cells[3]);
            String hold = cells[4].isEmpty() ? "30s" : cells[4];
            long seconds = Duration.parse("PT" + hold).toSeconds();
            Map<Boolean, Set<String>> silent = spikes.stream()
                    .filter(one -> one.value <= limit || one.seconds < seconds)
                    .map(Spike::node)
                    .collect(Collectors.partitioningBy(noise::contains, Collectors.toSet()));
            assertThat(nodes(change.getJsonArray("gone")))
                    .as(change.getString("summary"))
                    .isEqualTo(silent.get(true));
            assertThat(nodes(change.getJsonArray("lost")))
                    .as(change.getString("summary"))
                    .isEqualTo(silent.get(false));
            assertThat(change.getString("summary").contains("no other page lost"))
                    .isEqualTo(silent.get(false).isEmpty());
            assertThat(change.getJsonArray("delayed"))
                    .hasSize(seconds == 30 ? 0 : 8 - silent.get(false).size())
                    .allMatch(one -> ((JsonObject) one).getLong("delay_seconds") == seconds - 30);
            assertThat(change.getBoolean("advised") && !silent.get(false).isEmpty())
                    .isFalse();
        }
    }

    @Test
    void alertWhoseReadingsArePartlyGoneIsNotCountedAsKept() throws Exception {
        play(
                "lag",
                1,
                List.of(
                        new Spike("a", 20, 20),
                        new Spike("b", 20, 20),
                        new Spike("c", 20, 20),
                        new Spike("d", 90, 100)));
        nights.fired("lag_high").stream()
                .filter(alert -> !alert.getString("node").equals("d"))
                .limit(2)
                .forEach(alert -> nights.mark(alert, "noise"));
        PackagedJar.Result tooFew = nights.onRules("tune", "lag_high");
        assertThat(tooFew.code()).isEqualTo(1);
        assertThat(tooFew.out()).contains("No advice: it takes 3 false pages").doesNotContain("+++");

        nights.fired("lag_high").stream()
                .filter(alert -> !alert.getString("node").equals("d"))
                .forEach(alert -> nights.mark(alert, "noise"));
        nights.tocsin.set("telemetry.record=false");
        nights.skipTo(nights.clock.instant().plusSeconds(60));
        nights.play(Duration.ofSeconds(20), second -> List.of(metric("e", "lag", 20)));
        nights.tocsin.set("telemetry.record=true");
        nights.skipTo(nights.clock.instant().plusSeconds(5));
        nights.play(Duration.ofSeconds(30), second -> List.of(metric("e", "lag", second < 15 ? 20 : 1)));

        PackagedJar.Result advice = nights.onRules("tune", "lag_high");
        JsonObject partly = nights.fired("lag_high").get(4);
        assertThat(advice.out())
                .contains("Not replayed", partly.getString("id"), "No advice")
                .containsPattern("unknown +" + partly.getString("id") + ".* lasted only \\d+s")
                .containsPattern("unknown +" + partly.getString("id") + ".* fired at 20,")
                .doesNotContain("no other page lost", "+++");
        assertThat(nights.onRules("tune", "lag_high", "--limit", "15").out())
                .contains("1 of 2 other pages kept and 1 unknown");
        PackagedJar.Result guard = nights.onRules("new", "scenario", "--from", partly.getString("id"));
        assertThat(guard.code()).isEqualTo(1);
        assertThat(guard.err()).contains("its readings are partly gone");
    }

    /** Whoever is woken for nothing raises the limit for the night, while the value stays high for three minutes. */
    @Test
    void falsePageThatAnEditHasEndedLastsAsLongAsItsReadings() throws Exception {
        nights.play(Duration.ofSeconds(30), second -> List.of(metric("h1", "waits", 50)));
        JsonObject alert = nights.fired("waits_high").get(0);
        Path table = nights.rules.resolve("limits.csv");
        Files.writeString(table, TABLE.replace("waits;*;;max;10", "waits;*;;max;99"));
        assertThat(nights.run("reload").code()).isZero();
        nights.play(Duration.ofSeconds(200), second -> List.of(metric("h1", "waits", second < 150 ? 50 : 1)));
        Files.writeString(table, TABLE);
        assertThat(nights.run("reload").code()).isZero();
        nights.mark(alert, "noise");

        assertThat(nights.onRules("tune", "waits_high", "--hold", "2m").out()).contains("0 of 1 false page gone");
        assertThat(nights.onRules("tune", "waits_high", "--hold", "5m").out()).contains("1 of 1 false page gone");

        Path guard = nights.guard(alert);
        try {
            Files.writeString(table, TABLE.replace("waits;*;;max;10;;", "waits;*;;max;10;;2m"));
            assertThat(nights.run("test", guard.toString()).out()).contains("1 known failure");
            Files.writeString(table, TABLE.replace("waits;*;;max;10;;", "waits;*;;max;10;;5m"));
            assertThat(nights.run("test", guard.toString()).out()).contains("1 passed, 0 failed");
        } finally {
            Files.writeString(table, TABLE);
            Files.delete(guard);
        }
    }

    @Test
    void openAlertThatHasNotFiredYetUnderAHoldMayBeLost() {
        nights.play(Duration.ofSeconds(40), second -> List.of(metric("disk1", "free", 2)));
        PackagedJar.Result tried = nights.onRules("tune", "free_low", "--hold", "5m");
        assertThat(tried.out())
                .contains("1 other page may be lost", "+free_low;warning;disk1;;5m")
                .doesNotContain("no other page lost");
        assertThat(nights.onRules("tune", "free_low", "--limit", "50").err())
                .contains("no row of a limit table has a stricter limit than 50");
    }

    @Test
    void guardOfAWindowHasTheReadingsThatFillIt() throws Exception {
        nights.play(
                Duration.ofMinutes(14),
                second -> List.of(metric("w1", "load", second >= 360 && second < 600 ? 14 : 2)));
        Path guard = nights.guard(nights.fired("load_mean_high").get(0), "--real");
        assertThat(nights.run("test", guard.toString()).out()).contains("1 passed, 0 failed");
        Files.delete(guard);
    }

    @Test
    void guardsOfChecksAndOfMissingDataPass() throws Exception {
        nights.play(
                Duration.ofMinutes(7),
                second -> second >= 200 || second % 10 != 0
                        ? List.of()
                        : List.of(JsonObject.of(
                                "type",
                                "health_check",
                                "node",
                                "api1",
                                "check_name",
                                "http",
                                "result",
                                second > 60 && second % 20 == 0 ? "fail" : "pass",
                                "details",
                                JsonObject.of("took", second))));
        for (String type : List.of("health_check_failures_high", "node_silent")) {
            Path guard = nights.guard(nights.fired(type).stream()
                    .filter(one -> one.getString("node").equals("api1"))
                    .findFirst()
                    .orElseThrow());
            assertThat(nights.run("test", guard.toString()).out()).contains("1 passed, 0 failed");
            assertThat(Files.readAllLines(guard)).hasSizeLessThan(40);
            Files.delete(guard);
        }
    }

    @Test
    void guardIgnoresAnEarlierAlertAmongItsUnevenReadings() throws Exception {
        Random jitter = new Random(2);
        for (int[] phase : new int[][] {{50, 12}, {1, 2}, {20, 6}, {1, 2}}) {
            for (int i = 0; i < phase[1]; i++) {
                nights.tocsin.http().telemetry(metric("j1", "jobs", phase[0]));
                nights.clock.advance(Duration.ofMillis(3900 + jitter.nextInt(200)));
            }
        }
        Path guard = nights.guard(nights.fired("jobs_high").get(1), "--noise");
        assertThat(Files.readAllLines(guard)).hasSizeLessThan(25);
        assertThat(nights.run("test", guard.toString()).out()).contains("1 known failure");
        Path table = nights.rules.resolve("limits.csv");
        Files.writeString(table, TABLE.replace("jobs;*;;max;10", "jobs;*;;max;30"));
        String corrected = nights.run("test", guard.toString()).out();
        Files.writeString(table, TABLE);
        Files.delete(guard);
        assertThat(corrected).contains("1 passed, 0 failed", "this rule guard passes now");
    }

    @Test
    void tokenAndMailAddressAreNotWrittenUnasked() throws Exception {
        String token = "xoxb-" + "1a".repeat(12);
        JsonObject labels = JsonObject.of(
                "owner", "ann@example.org", "hook", token, "path", "/a: {b} \"c\" #d", "unit", "getty@tty1.service");
        nights.play(
                Duration.ofSeconds(60),
                second -> List.of(metric("web1", "logins", second < 30 ? 50 : 1).put("labels", labels)));
        JsonObject alert = nights.fired("logins_high").get(0);

        PackagedJar.Result refused = nights.onRules("new", "scenario", "--from", alert.getString("id"));
        assertThat(refused.code()).as(refused.all()).isEqualTo(1);
        assertThat(refused.all())
                .contains("nothing written", "labels.owner holds a mail address", "labels.hook may hold a secret")
                .doesNotContain(token, "ann@", "labels.unit");
        Path guard = nights.guard(alert, "--redact");
        assertThat(Files.readString(guard)).contains("redacted-1").doesNotContain(token, "xoxb", "ann@");
        assertThat(nights.run("test", guard.toString()).out()).contains("1 passed, 0 failed");
        assertThat(nights.onRules("new", "scenario", "--from", alert.getString("id"), "--redact")
                        .err())
                .contains("exists");
        Files.delete(guard);
        assertThat(Files.readString(nights.guard(alert, "--keep-sensitive"))).contains(token);
        Files.delete(guard);
    }

    @Test
    void alertWithFiveThousandSeriesIsNoGuard() {
        nights.play(
                Duration.ofSeconds(25),
                second -> second % 10 != 0
                        ? List.of()
                        : IntStream.range(0, 5000)
                                .mapToObj(i -> metric("s" + i % 10, "sessions", second < 20 ? 1 : 0)
                                        .put("labels", JsonObject.of("shard", "" + i)))
                                .toList());
        PackagedJar.Result refused = nights.onRules(
                "new", "scenario", "--from", nights.fired("sessions").get(0).getString("id"));
        assertThat(refused.code()).as(refused.all()).isEqualTo(1);
        assertThat(refused.err()).contains("it rests on 5000 series", "replay --against");
        assertThat(nights.onRules("tune", "sessions", "--hold", "1m").out())
                .contains("1 other page lost", "+sessions;warning;;;1m");
    }

    @Test
    void alertOfPrometheusPointsToQueries() {
        String posted = "[{\"labels\": {\"alertname\": \"HighErrorRate\", \"instance\": \"web1\"}}]";
        assertThat(nights.tocsin
                        .http()
                        .post("/api/v2/alerts", "application/json", posted)
                        .status())
                .isEqualTo(200);
        String id = nights.fired("HighErrorRate").get(0).getString("id");
        for (PackagedJar.Result result :
                List.of(nights.onRules("tune", "HighErrorRate"), nights.onRules("new", "scenario", "--from", id))) {
            assertThat(result.code()).isEqualTo(1);
            assertThat(result.err()).contains("only its routing and escalation can be replayed", "collect.queries");
        }
    }

    @Test
    void mistakesInTheCommandAreNamed() {
        assertThat(nights.onRules("tune", "backlog_hihg").err()).contains("did you mean backlog_high?");
        assertThat(nights.onRules("tune", "lag_high", "--since", "soon").err())
                .contains("--since: \"soon\" is not a duration");
        assertThat(nights.onRules("tune", "lag_high", "--limit", "NaN").code()).isEqualTo(2);
        assertThat(nights.run(
                                "tune",
                                "lag_high",
                                "--rules",
                                home.resolve("none").toString())
                        .err())
                .contains("no such rules folder");
        assertThat(nights.onRules("new", "scenario", "--from", "abcdef").err()).contains("no alert abcdef");
    }
}

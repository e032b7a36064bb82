package io.tocsin.it.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.clock.RunningClock;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./tocsin rules} says about the inputs of a user's rules among shipped ones. */
class UnseenInputsTest {
    private static final Map<String, String> RULES = Map.of(
            "one of two", "Metric(name in (\"orders\", \"http_errors\"), value > 9)",
            "absent", "not Metric(name == \"bakup_ok\")",
            "label", "Metric(name == \"orders\", labels[\"evn\"] == \"prod\", value > 9)",
            "other type", "Metric(name == \"memory_usage\", value > 99)",
            "trend", "Trend(metric == \"orders\", slopePerMinute > 5)",
            "two clusters", "Metric(name == \"orders\") exists Metric(name == \"stock\")",
            "fine", "Metric(name matches \"ord.*\", labels[\"env\"] == \"prod\", value > 9)");

    @TempDir
    Path folder;

    @Test
    void ownRulesWithoutInputAreNamedWithWhatMayHaveBeenMeant() throws Exception {
        try (LocalAppliance tocsin =
                new LocalAppliance(folder, rules()).config("").start()) {
            // a cluster that is claimed during a search makes its answer "unknown"
            await().untilAsserted(() ->
                    assertThat(states(tocsin)).containsEntry("fine", "unseen").containsEntry("off", "unseen"));
            send(tocsin);

            PackagedJar.Result result = tocsin.run("rules");
            assertThat(result.out().substring(result.out().indexOf("Shipped rules that lack input: ")))
                    .contains(
                            "8 of your own rules lack input:",
                            "queue_dept is not seen; did you mean queue_depth?",
                            "orders of web-l is not seen; did you mean web-1?",
                            "Metric(name == \"http_errors\") is not seen; did you mean http_errors_total?",
                            "is not seen, so its \"not\" always holds; did you mean backup_ok?",
                            "labels[\"evn\"] == \"prod\") is not seen; did you mean env?",
                            "it arrives as ResourceUsage, not as Metric",
                            "a trend needs at least 15 minutes",
                            "Metric(name == \"stock\") is seen in depot")
                    .doesNotContain("replication_lag_seconds", "fine", "nothing");
            assertThat(result.out()).containsPattern("disabled +own.drl:\\d+ +off");
            assertThat(result.err()).contains("warning: rule \"fine\" has no comment above it");
            assertThat(states(tocsin))
                    .containsEntry("fine", "seen")
                    .containsEntry("one of two", "partly")
                    .containsEntry("two clusters", "apart")
                    .containsEntry("queue_depth of any node is too high, warning", "seen")
                    .containsEntry("queue_depth of batch-* is too high, warning", "unseen");

            tocsin.stop();
            Instant stopped = Instant.now();
            tocsin.start();
            assertThat(states(tocsin)).containsEntry("fine", "unseen");
            assertThat(answer(tocsin).getJsonObject("input_search").getInstant("since"))
                    .isAfterOrEqualTo(stopped);
        }
    }

    @Test
    void reloadAndLogNameWhatHasNotArrivedWithoutBeingAsked() throws Exception {
        Path rules = rules();
        try (RunningClock time = new RunningClock();
                LocalAppliance tocsin = new LocalAppliance(folder, rules)
                        .withClock(time.clock())
                        .set("rules.watch=false")
                        .config("")
                        .start()) {
            await().untilAsserted(() -> assertThat(states(tocsin)).containsEntry("fine", "unseen"));
            send(tocsin);
            await().untilAsserted(() -> assertThat(states(tocsin)).containsEntry("two clusters", "apart"));
            Files.writeString(
                    rules.resolve("guess.drl"),
                    "import io.tocsin.model.*;\n"
                            + rule("a guess", "", "Window(metric == \"memory\", over == \"5m\", mean > 9)")
                            + rule("no guess", "", "Window(metric == \"orders\", over == \"5m\", mean > 9)"));
            String guess = "which has not arrived so far; did you mean memory_usage?";

            assertThat(tocsin.run("reload", "--force").out())
                    .contains("warning: guess.drl:2 asks for Window(metric == \"memory\"", guess)
                    .containsOnlyOnce("has not arrived");

            assertThat(tocsin.output()).doesNotContain("did you mean queue_depth?");
            ((ManualClock) time.clock()).advance(Duration.ofSeconds(580));
            time.skipping(Duration.ofSeconds(20)).until(() -> tocsin.output().contains("did you mean queue_depth?"));
            assertThat(tocsin.output())
                    .containsOnlyOnce(guess)
                    .doesNotContain("replication_lag_seconds", "\"nothing\"");
        }
    }

    @Test
    void totalOfSeveralClustersIsSaidToStopAtEach() throws Exception {
        Path rules = Files.createDirectories(folder.resolve("rules"));
        Files.writeString(
                rules.resolve("own.drl"),
                "import io.tocsin.model.*;\n"
                        + rule("all jobs", "", "Total(metric == \"jobs_waiting\", sum > 100)")
                        + rule("each cluster", "", "Total(metric == \"jobs_waiting\", by == \"cluster\", sum > 100)"));
        String jobs = """
                {"type": "metric", "cluster": "%s", "node": "n1", "name": "jobs_waiting", "value": 60, "ttl": "1h"}""";
        String note = "stops at the cluster: its series in east, west are added up separately";
        try (LocalAppliance tocsin =
                new LocalAppliance(folder, rules).config("").start()) {
            tocsin.http().post("/api/v1/telemetry", "application/json", jobs.formatted("east"));
            assertThat(tocsin.run("rules").out()).doesNotContain("stops at");
            tocsin.http().post("/api/v1/telemetry", "application/json", jobs.formatted("west"));

            assertThat(tocsin.run("rules").out()).containsOnlyOnce(note);
            assertThat(tocsin.run("why-not", "all jobs", "--cluster", "east").out())
                    .contains(note);
            assertThat(tocsin.run("why-not", "each cluster", "--cluster", "east")
                            .out())
                    .contains("does not hold")
                    .doesNotContain(note);
            assertThat(tocsin.run("why-not", "all jobs").out()).contains(note);
        }
    }

    private Path rules() throws Exception {
        Path rules =
                EditedRules.only(folder.resolve("rules"), "threshold/memory").folder();
        Files.writeString(
                rules.resolve("threshold/limits.csv"), Files.readString(Path.of("rules/threshold/limits.csv")) + """
                queue_dept,*,max,5,,1m,warning,docs/runbooks/limits.md
                orders,web-l,max,5,,1m,warning,docs/runbooks/limits.md
                """);
        StringBuilder drl = new StringBuilder("package rules;\nimport io.tocsin.model.*;\n");
        RULES.forEach((name, left) -> drl.append(rule(name, "", left)));
        Files.writeString(rules.resolve("own.drl"), drl + rule("off", "enabled false", "Metric(name == \"nothing\")"));
        return rules;
    }

    private static String rule(String name, String attribute, String left) {
        return """
                rule "%s"
                %s
                when
                    %s
                then
                    insertLogical(Finding.ofCluster("%s", "c").warning("m"));
                end
                """.formatted(name, attribute, left, name.replace(' ', '_'));
    }

    private static void send(LocalAppliance tocsin) {
        String messages = """
                [{"type": "metric", "node": "web-1", "name": "orders", "value": 1, "labels": {"env": "prod"}},
                 {"type": "metric", "node": "web-1", "name": "http_errors_total", "value": 1},
                 {"type": "metric", "node": "web-1", "name": "backup_ok", "value": 1},
                 {"type": "metric", "node": "web-1", "name": "queue_depth", "value": 1},
                 {"type": "resource_usage", "node": "web-1", "resource_type": "memory", "usage_percent": 1},
                 {"type": "metric", "cluster": "depot", "node": "d1", "name": "stock", "value": 1}]""";
        assertThat(tocsin.http()
                        .post("/api/v1/telemetry", "application/json", messages)
                        .status())
                .isEqualTo(202);
    }

    private static JsonObject answer(LocalAppliance tocsin) {
        return tocsin.http().get("/api/v1/rules?inputs=true").json();
    }

    private static Map<String, String> states(LocalAppliance tocsin) {
        return answer(tocsin).getJsonArray("rules").stream()
                .map(JsonObject.class::cast)
                .collect(Collectors.toMap(rule -> rule.getString("name"), rule -> rule.getString("input_state")));
    }
}

package io.tocsin.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.InstalledProgram;
import io.tocsin.Release;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.SampleMessages;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The official client of the Model Context Protocol asks a running appliance, in each revision that it serves. */
@Release
class McpClientIT {
    /** Has all that could break out of a path or a query. */
    private static final String CLUSTER = "eu/west 1+2%&?#";

    @TempDir
    Path folder;

    @Test
    void officialClientUsesEveryToolInEveryRevision() throws Exception {
        for (String file : List.of("package.json", "package-lock.json", "client.mjs")) {
            Files.copy(Path.of("src/test/resources/mcp", file), folder.resolve(file));
        }
        run("", "npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline");
        String viewer = token("assistant", "viewer");
        String ingest = token("sender", "ingest");

        try (LocalAppliance tocsin = new LocalAppliance(folder.resolve("home"), Path.of("rules"))
                .config("""
                        receivers:
                          ann-log: {type: log}
                        oncall:
                          people:
                            ann: {receivers: [ann-log]}
                          rotas:
                            oncall: {people: [ann], every: 1w, handover: "mon 09:00"}
                        """)
                .set("accounts.tokens_file=" + folder.resolve("tokens"))
                .start()) {
            for (JsonObject reading : List.of(
                    SampleMessages.component("n1", "store", "unhealthy"),
                    SampleMessages.memory("n1", 40),
                    SampleMessages.memory("n2", 71.2))) {
                reading.put("cluster", CLUSTER).put("ttl", "1h");
                assertThat(tocsin.http()
                                .as("sender", ingest, "POST", "/api/v1/telemetry", reading)
                                .status())
                        .isEqualTo(202);
            }
            String id = await().until(
                            () -> tocsin.http()
                                    .as("assistant", viewer, "GET", "/api/v1/alerts?state=firing&node=n1", null)
                                    .json()
                                    .getJsonArray("alerts"),
                            alerts -> !alerts.isEmpty())
                    .getJsonObject(0)
                    .getString("id");

            for (var revision : Map.of("auto", "2026-07-28", "2025-11-25", "2025-11-25", "2025-06-18", "2025-06-18")
                    .entrySet()) {
                // a busy machine can miss the time limit of why_not
                JsonObject got = new JsonObject(await().until(
                                () -> run(
                                        viewer,
                                        "node",
                                        "client.mjs",
                                        tocsin.url() + "/mcp",
                                        revision.getKey(),
                                        calls(id).encode()),
                                output -> !output.contains("within 2s")));
                assertThat(got.getString("revision")).isEqualTo(revision.getValue());
                assertThat(got.getJsonObject("server").getString("name")).isEqualTo("tocsin");
                assertThat(got.getJsonArray("errors")).isEmpty();
                checkTools(got.getJsonArray("tools"), calls(id));
                checkAnswers(got.getJsonObject("results"), id);
            }
        }
    }

    private static JsonObject calls(String id) {
        JsonObject calls = new JsonObject();
        Map.of(
                        "list_alerts", JsonObject.of("node", "n1"),
                        "why_alert", JsonObject.of("alert_id", id),
                        "why_not", JsonObject.of("rule", "memory is above", "node", "n2"),
                        "alert_history", JsonObject.of("alert_id", id),
                        "on_call", new JsonObject(),
                        "who_would_be_notified",
                                JsonObject.of("label", List.of("type=disk_full", "severity=critical"), "at", "03:00"),
                        "readings", JsonObject.of("cluster", CLUSTER, "node", "n1", "type", "resource_usage"),
                        "statistics", new JsonObject(),
                        "list_rules", JsonObject.of("q", "Component"))
                .forEach((name, arguments) -> calls.put(name, JsonObject.of("name", name, "arguments", arguments)));
        return calls.put("no alert", JsonObject.of("name", "why_alert", "arguments", Map.of("alert_id", "../../audit")))
                .put("all rules", JsonObject.of("name", "list_rules"))
                .put("no cluster", JsonObject.of("name", "readings"))
                .put("no tool", JsonObject.of("name", "acknowledge"));
    }

    private static void checkTools(JsonArray tools, JsonObject calls) {
        assertThat(tools.stream().map(JsonObject.class::cast)).hasSize(9).allSatisfy(tool -> {
            assertThat(calls.fieldNames()).contains(tool.getString("name"));
            assertThat(tool.getJsonObject("annotations").getBoolean("readOnlyHint"))
                    .isTrue();
        });
    }

    private static void checkAnswers(JsonObject results, String id) {
        assertThat(answer(results, "list_alerts"))
                .contains("\"id\":\"" + id, "\"severity\":\"critical\"", "\"state\":\"firing\"", "\"total\":1");
        assertThat(answer(results, "why_alert")).contains("component is unhealthy", "HealthStatus.UNHEALTHY");
        assertThat(answer(results, "why_not")).contains("71.2", "\"verdict\":\"fails\"");
        assertThat(answer(results, "alert_history")).contains("\"kind\":\"fired\"", "\"receiver\":\"log\"");
        assertThat(answer(results, "on_call")).contains("\"now\":{\"person\":\"ann\"");
        assertThat(answer(results, "who_would_be_notified")).contains("\"person\":\"ann\"");
        assertThat(new JsonObject(answer(results, "readings")).getJsonArray("readings").stream())
                .singleElement()
                .asString()
                .contains(CLUSTER, "\"n1\"", "memory", "\"fresh\":true");
        assertThat(answer(results, "statistics")).contains("\"component is unhealthy\":1");
        assertThat(answer(results, "list_rules"))
                .contains("threshold/component.drl", "component is unhealthy")
                .doesNotContain("redis");
        assertThat(answer(results, "all rules"))
                .contains("absence/checkin.drl", "threshold/component.drl", "windows/")
                .doesNotContain("left out");

        assertThat(results.getJsonObject("no alert").getBoolean("isError")).isTrue();
        assertThat(text(results, "no alert")).contains("there is no alert \"../../audit\"");
        assertThat(text(results, "no cluster")).contains("cluster: is missing", CLUSTER);
        assertThat(results.getJsonObject("no tool").getInteger("code")).isEqualTo(-32602);
    }

    private static String answer(JsonObject results, String tool) {
        assertThat(results.getJsonObject(tool).getBoolean("isError"))
                .as("%s: %s", tool, results.getJsonObject(tool))
                .isFalse();
        return text(results, tool);
    }

    private static String text(JsonObject results, String call) {
        return results.getJsonObject(call)
                .getJsonArray("content")
                .getJsonObject(0)
                .getString("text");
    }

    private String token(String name, String role) {
        String file = folder.resolve("tokens").toString();
        PackagedJar.Result created =
                LocalAppliance.command(Map.of(), "token", "create", name, "--role", role, "--file", file);
        assertThat(created.code()).as(created.all()).isZero();
        return created.out().strip();
    }

    /** Runs a program in the test's folder, and returns its output. */
    private String run(String token, String program, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, InstalledProgram.find(program).toString());
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().put("TOKEN", token);
        Process process = builder.start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).as(program).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(Files.readString(err)).isZero();
        return Files.readString(out);
    }
}

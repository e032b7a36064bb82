package io.tocsin.it.reload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** An appliance that is not started yet, and a server that counts what its webhooks send. */
abstract class ConfigReloadFixture {
    private static final String ROUTE = """
            package rules;
            import io.tocsin.model.*;
            /** Tocsin's own problems go nowhere, so that they are not counted. */
            rule "%1$s is told"
            when
                $a : Alert(state != AlertState.PENDING, alertType == "broken")
            then
                insertLogical(new Route($a.id(), "%1$s"));
            end
            """;

    @TempDir
    Path folder;

    final Vertx vertx = Vertx.vertx();

    /** The nodes of the alerts that each path has accepted. */
    private final Map<String, List<String>> accepted = new ConcurrentHashMap<>();

    /** How many messages a path accepts; any number if it is not here. */
    final Map<String, Integer> room = new ConcurrentHashMap<>();

    String server;
    LocalAppliance tocsin;

    @BeforeEach
    void prepare() throws Exception {
        int port = vertx.createHttpServer()
                .requestHandler(this::count)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        server = "http://127.0.0.1:" + port;
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/external", "threshold/component")
                .folder();
        Path routing = Files.createDirectories(rules.resolve("routing"));
        for (String name : List.of("ops", "oncall", "pagerduty")) {
            Files.writeString(routing.resolve(name + ".drl"), ROUTE.formatted(name));
        }
        tocsin = new LocalAppliance(folder, rules);
    }

    private void count(HttpServerRequest request) {
        request.body().onSuccess(body -> {
            boolean full = at(request.path()).size() >= room.getOrDefault(request.path(), Integer.MAX_VALUE);
            if (!full && body.length() > 0) {
                at(request.path()).add(body.toJsonObject().getString("node"));
            }
            request.response().setStatusCode(full ? 503 : 200).end();
        });
    }

    List<String> at(String path) {
        return accepted.computeIfAbsent(path, any -> new CopyOnWriteArrayList<>());
    }

    @AfterEach
    void end() {
        tocsin.close();
        vertx.close().await();
    }

    /** The keys of a receiver that sends a message for each alert. */
    String counting(String path) {
        return "type: webhook, url: '" + server + path
                + "', messages_per_minute: 60000, body: '{\"node\": \"{{node}}\"}'";
    }

    void fire(List<String> nodes) {
        JsonArray batch = new JsonArray();
        nodes.forEach(node -> batch.add(JsonObject.of(
                "type",
                "system_alert",
                "node",
                node,
                "alert_type",
                "broken",
                "severity",
                "critical",
                "message",
                "no")));
        assertThat(tocsin.http()
                        .post("/api/v1/telemetry", "application/json", batch.encode())
                        .status())
                .isEqualTo(202);
    }

    JsonObject lastReload() {
        JsonObject last = tocsin.http().get("/api/v1/rules").json().getJsonObject("last_configuration_reload");
        return last == null ? new JsonObject() : last;
    }
}

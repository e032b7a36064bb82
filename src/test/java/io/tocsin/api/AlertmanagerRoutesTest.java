package io.tocsin.api;

import static io.tocsin.api.ApiFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.platform.call.TestPorts;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests of amtool, karma and Grafana, and Basic authentication, which they use. */
class AlertmanagerRoutesTest {
    private static final String SILENCE = "6f1c5c0e-0b7e-4a52-9d0c-0d3f3c1f7d11";

    @TempDir
    Path folder;

    private final ApiFixture api = new ApiFixture();
    private final Queue<JsonObject> requests = new ConcurrentLinkedQueue<>();

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    /** An alert of each node, the second one acknowledged, with the receivers slack and log. */
    private void alerts() throws Exception {
        api.store("a-1", "n1", AlertState.FIRING, Severity.CRITICAL);
        api.store("b-1", "n2", AlertState.ACKNOWLEDGED, Severity.WARNING);
        api.store("c-1", "n3", AlertState.PENDING, Severity.WARNING);
        api.store("d-1", "n4", AlertState.RESOLVED, Severity.WARNING);
        api.answerQueries(new JsonArray()
                .add(new JsonObject()
                        .put("id", "a-1")
                        .put("receivers", new JsonArray(List.of("log", "slack")))
                        .put("message", "memory at 97 %"))
                .add(new JsonObject()
                        .put("id", "b-1")
                        .put("receivers", new JsonArray())
                        .put("message", "memory at 91 %")));
        api.start();
    }

    private void silences() {
        TestPorts.answerSilences(api.vertx, api.ports, request -> {
            requests.add(request);
            JsonObject silence = new JsonObject()
                    .put("id", SILENCE)
                    .put("kind", "silence")
                    .put("state", "active")
                    .put("matchers", new JsonArray().add("node=\"n1\"").add("severity=~\"warning|info\""))
                    .put("starts_at", NOW.toString())
                    .put("ends_at", NOW.plusSeconds(3600).toString())
                    .put("created_by", "ann")
                    .put("comment", "new disks")
                    .put("updated_at", NOW.toString());
            JsonObject window = silence.copy()
                    .put("id", "backup")
                    .put("kind", "maintenance")
                    .put("state", "pending")
                    .putNull("created_by")
                    .putNull("updated_at");
            return request.getString("what").equals("list")
                    ? new JsonObject()
                            .put("silences", new JsonArray().add(silence).add(window))
                    : new JsonObject().put("id", "new");
        });
    }

    private static JsonObject posted() {
        return new JsonObject()
                .put(
                        "matchers",
                        new JsonArray()
                                .add(new JsonObject()
                                        .put("name", "instance")
                                        .put("value", "a \"b\".*")
                                        .put("isRegex", true))
                                .add(new JsonObject()
                                        .put("name", "job")
                                        .put("value", "x")
                                        .put("isRegex", false)
                                        .put("isEqual", false)))
                .put("startsAt", "2026-03-01T12:00:00.000Z")
                .put("endsAt", "2026-03-01T14:00:00.000Z")
                .put("createdBy", "ann")
                .put("comment", "new disks");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /api/v2/alerts                                                                        | 2
            /api/v2/alerts?active=true&inhibited=true&silenced=true&unprocessed=true              | 2
            /api/v2/alerts?filter=node%3Dn1&filter=alertname%3D%22memory_usage%22                 | 1
            /api/v2/alerts?filter=node%3D~%22n%5B12%5D%22&filter=team%3Dstore                     | 2
            /api/v2/alerts?filter=severity%21%3Dcritical                                          | 1
            /api/v2/alerts?receiver=sl.*                                                          | 1
            /api/v2/alerts?receiver=sl                                                            | 0
            /api/v2/alerts?filter=%22node%22%3Dn1&filter=%22disk%20name%22%21%3Dsda               | 1
            /api/v2/alerts?receiver_matchers=name%3Dslack&receiver=log                            | 1
            /api/v2/alerts?receiver_matchers=name%3Dslack&receiver_matchers=name%3Dlog            | 0
            /api/v2/alerts?receiver_matchers=owner%3Dweb                                          | 0
            /api/v2/alerts/groups?receiver_matchers=name%21%3Dslack                               | 1
            /api/v2/alerts/groups?receiver_matchers=name%3Dslack&receiver=log                     | 0
            /api/v2/receivers?receiver_matchers=name%3Dlog                                        | 1
            /api/v2/receivers?receiver_matchers=name%3Dother                                      | 0
            /api/v2/alerts?active=false                                                           | 0
            /api/v2/alerts/groups                                                                 | 3
            /api/v2/alerts/groups?receiver=slack                                                  | 1
            """)
    void openAlertsAreFiltered(String path, int count) throws Exception {
        alerts();
        assertThat(api.get(path).bodyAsJsonArray()).hasSize(count);
    }

    @Test
    void slowStoreIsNoInternalError() throws Exception {
        alerts();
        api.history.fault = new TimeoutException();
        assertThat(api.get("/api/v2/alerts").statusCode()).isEqualTo(503);
    }

    /** Grafana refuses a data source that answers at the paths of Mimir, and adds parameters of its own. */
    @Test
    void grafanaFindsAnAlertmanagerOfPrometheus() throws Exception {
        alerts();
        silences();
        assertThat(api.get("/alertmanager/api/v2/status").statusCode()).isEqualTo(404);
        assertThat(api.get("/api/v2/status").statusCode()).isEqualTo(200);
        assertThat(api.get("/api/v2/silences?withMetadata=true&accessControl=true")
                        .bodyAsJsonArray())
                .hasSize(2);
        assertThat(api.get("/api/v2/silence/" + SILENCE + "?withMetadata=true&accessControl=true")
                        .bodyAsJsonObject()
                        .getString("id"))
                .isEqualTo(SILENCE);
    }

    @Test
    void alertHasWhatClientsRequire() throws Exception {
        alerts();
        JsonObject alert =
                api.get("/api/v2/alerts?filter=node%3Dn1").bodyAsJsonArray().getJsonObject(0);

        assertThat(alert.getJsonObject("labels"))
                .isEqualTo(new JsonObject()
                        .put("alertname", "memory_usage")
                        .put("cluster", "main")
                        .put("node", "n1")
                        .put("severity", "critical")
                        .put("team", "store"));
        assertThat(alert.getJsonObject("annotations").getString("summary")).isEqualTo("memory at 97 %");
        assertThat(alert.getJsonArray("receivers"))
                .isEqualTo(new JsonArray().add(name("log")).add(name("slack")));
        assertThat(alert.getJsonObject("status"))
                .isEqualTo(new JsonObject()
                        .put("state", "active")
                        .put("silencedBy", new JsonArray())
                        .put("inhibitedBy", new JsonArray())
                        .put("mutedBy", new JsonArray()));
        assertThat(alert.getInstant("endsAt")).isAfter(NOW);
    }

    private static JsonObject name(String name) {
        return new JsonObject().put("name", name);
    }

    @Test
    void mistakesAreAnsweredWithText() throws Exception {
        silences();
        alerts();
        assertThat(text(400, api.get("/api/v2/alerts?filter=node%3D~%28"))).contains("missing closing )");
        assertThat(text(400, api.get("/api/v2/alerts?filter=node"))).contains("allowed: name=value");
        assertThat(text(400, api.get("/api/v2/receivers?receiver_matchers=name")))
                .contains("allowed: name=value");
        assertThat(text(400, api.get("/api/v2/alerts?active=maybe"))).isEqualTo("active: expected true or false");
        assertThat(text(400, api.post("/api/v2/silences", new JsonObject().put("matchers", new JsonArray().add(7)))))
                .startsWith("matchers: expected objects");
        assertThat(text(404, api.get("/api/v2/silence/none"))).contains("there is no silence");
        assertThat(text(404, api.get("/api/v2/none"))).contains("there is no");
    }

    private static String text(int status, HttpResponse<Buffer> answer) {
        assertThat(answer.statusCode()).as(answer.bodyAsString()).isEqualTo(status);
        return (String) io.vertx.core.json.Json.decodeValue(answer.body());
    }

    @Test
    void silencesAreThoseOfTocsin() throws Exception {
        silences();
        api.start();
        JsonArray all = api.get("/api/v2/silences").bodyAsJsonArray();
        assertThat(all).hasSize(2);
        assertThat(all.getJsonObject(0).getJsonArray("matchers").getJsonObject(1))
                .isEqualTo(new JsonObject()
                        .put("name", "severity")
                        .put("value", "warning|info")
                        .put("isRegex", true)
                        .put("isEqual", true));
        JsonObject window = all.getJsonObject(1);
        assertThat(window.getString("id")).hasSize(36);
        assertThat(window.getString("createdBy")).isEqualTo("configuration");
        assertThat(api.get("/api/v2/silence/" + window.getString("id")).bodyAsJsonObject())
                .isEqualTo(window);
        assertThat(api.get("/api/v2/silences?pending=false&filter=node%3Dn1").bodyAsJsonArray())
                .hasSize(1);
        assertThat(api.get("/api/v2/silences?filter=node%3D~n1").bodyAsJsonArray())
                .isEmpty();
        api.call(HttpMethod.DELETE, "/api/v2/silence/" + window.getString("id"), null);
        assertThat(requests).extracting(one -> one.getString("silence_id")).endsWith("backup");
    }

    @Test
    void silenceIsAddedReplacedAndEnded() throws Exception {
        silences();
        api.start();
        assertThat(api.post("/api/v2/silences", posted()).bodyAsJsonObject())
                .isEqualTo(new JsonObject().put("silenceID", "new"));
        assertThat(requests.remove())
                .isEqualTo(new JsonObject()
                        .put("what", "add")
                        .put(
                                "matchers",
                                new JsonArray()
                                        .add("instance=~\"a \\\"b\\\".*\"")
                                        .add("job!=\"x\""))
                        .put("starts_at", "2026-03-01T12:00:00.000Z")
                        .put("ends_at", "2026-03-01T14:00:00.000Z")
                        .put("created_by", "ann")
                        .put("comment", "new disks")
                        .put("all", false));

        api.post("/api/v2/silences", posted().put("id", SILENCE));
        assertThat(requests).extracting(one -> one.getString("what")).containsExactly("list", "edit");
        assertThat(text(404, api.post("/api/v2/silences", posted().put("id", "other"))))
                .contains("no silence");

        requests.clear();
        assertThat(api.call(HttpMethod.DELETE, "/api/v2/silence/" + SILENCE, null)
                        .statusCode())
                .isEqualTo(200);
        assertThat(requests).extracting(one -> one.getString("silence_id")).containsExactly(null, SILENCE);
    }

    private static String[] basic(String user, String password) {
        String pair = user + ":" + password;
        return new String[] {
            "Authorization", "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8))
        };
    }

    @Test
    void userAndPasswordHaveTheRoleOfTheUser() throws Exception {
        silences();
        TestAccounts accounts = new TestAccounts(folder);
        api.start(accounts.http());
        String[] responder = basic("responder", TestAccounts.PASSWORD);
        for (int i = 0; i < 2; i++) {
            assertThat(api.call(HttpMethod.POST, "/api/v2/silences", posted().toBuffer(), responder)
                            .statusCode())
                    .isEqualTo(200);
            assertThat(requests.remove().getString("created_by")).isEqualTo("responder");
        }
        assertThat(text(
                        403,
                        api.call(
                                HttpMethod.POST,
                                "/api/v2/silences",
                                posted().toBuffer(),
                                basic("viewer", TestAccounts.PASSWORD))))
                .contains("needs the role responder");
        assertThat(text(401, api.call(HttpMethod.GET, "/api/v2/silences", null, basic("responder", "wrong"))))
                .contains("user or password is wrong");
        assertThat(api.call(HttpMethod.GET, "/api/v2/silences", null, basic("any", TestAccounts.token("viewer")))
                        .statusCode())
                .isEqualTo(200);

        TestAccounts.replace(accounts.users, Files.readString(accounts.users).replaceAll("(?m)^responder .*\n", ""));
        Awaitility.await()
                .until(() -> api.call(HttpMethod.GET, "/api/v2/silences", null, responder)
                                .statusCode()
                        == 401);
    }
}

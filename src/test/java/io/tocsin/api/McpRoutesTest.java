package io.tocsin.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code /mcp} answers to messages that the official client would not send, and how it keeps answers short. */
class McpRoutesTest {
    private static final String VERSION = "MCP-Protocol-Version";
    private static final String CURRENT = "2026-07-28";
    private static final String FORMER = "2025-11-25";

    private final ApiFixture api = new ApiFixture();

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    private HttpResponse<Buffer> send(Object body, String... headers) throws Exception {
        return api.call(HttpMethod.POST, "/mcp", Buffer.buffer(body.toString()), headers);
    }

    private static JsonObject request(String method, JsonObject params) {
        return JsonObject.of("jsonrpc", "2.0", "id", 7, "method", method, "params", params);
    }

    private static JsonObject meta(String version) {
        return JsonObject.of(
                "_meta",
                JsonObject.of("io.modelcontextprotocol/protocolVersion", version)
                        .put("io.modelcontextprotocol/clientCapabilities", new JsonObject()));
    }

    private static String outcome(HttpResponse<Buffer> response) {
        JsonObject error = response.bodyAsJsonObject().getJsonObject("error");
        return response.statusCode() + (error == null ? "" : " " + error.getInteger("code"));
    }

    private String call(String tool, JsonObject arguments, boolean fails) throws Exception {
        JsonObject result = send(
                        request("tools/call", JsonObject.of("name", tool, "arguments", arguments)), VERSION, FORMER)
                .bodyAsJsonObject()
                .getJsonObject("result");
        assertThat(result.getBoolean("isError")).as(result.encode()).isEqualTo(fails);
        return result.getJsonArray("content").getJsonObject(0).getString("text");
    }

    @Test
    void malformedMessagesGetTheErrorsOfJsonRpc() throws Exception {
        api.start();
        JsonObject ping = request("ping", new JsonObject());
        assertThat(outcome(send(ping, VERSION, FORMER))).isEqualTo("200");
        assertThat(outcome(send("{", VERSION, FORMER))).isEqualTo("400 -32700");
        assertThat(outcome(send("", VERSION, FORMER))).isEqualTo("400 -32700");
        for (Object wrong : new Object[] {
            JsonArray.of(ping),
            ping.copy().putNull("id"),
            ping.copy().put("params", 1),
            ping.copy().put("jsonrpc", 2)
        }) {
            assertThat(outcome(send(wrong, VERSION, FORMER))).as("%s", wrong).isEqualTo("400 -32600");
        }
        assertThat(send("{\"jsonrpc\":\"2.0\",\"method\":\"notifications/initialized\"}")
                        .statusCode())
                .isEqualTo(202);
        assertThat(api.get("/mcp").statusCode()).isEqualTo(405);
    }

    @Test
    void headersOfTheCurrentRevisionMustAgreeWithTheBody() throws Exception {
        api.start();
        JsonObject list = request("tools/list", meta(CURRENT));
        assertThat(outcome(send(list, VERSION, CURRENT, "Mcp-Method", "tools/list")))
                .isEqualTo("200");
        assertThat(outcome(send(list, "Mcp-Method", "tools/list"))).isEqualTo("400 -32020");
        assertThat(outcome(send(list, VERSION, FORMER, "Mcp-Method", "tools/list")))
                .isEqualTo("400 -32020");
        assertThat(outcome(send(list, VERSION, CURRENT))).isEqualTo("400 -32020");
        assertThat(outcome(send(request("tools/list", new JsonObject()), VERSION, CURRENT, "Mcp-Method", "tools/list")))
                .isEqualTo("400 -32602");
        assertThat(outcome(send(request("ping", meta(CURRENT)), VERSION, CURRENT, "Mcp-Method", "ping")))
                .isEqualTo("404 -32601");

        JsonObject call = request("tools/call", meta(CURRENT).put("name", "list_alerts"));
        for (String name :
                new String[] {"list_alerts", "=?base64?bGlzdF9hbGVydHM=?=", "on_call", "=?base64?!?=", "=?base64?="}) {
            assertThat(outcome(send(call, VERSION, CURRENT, "Mcp-Method", "tools/call", "Mcp-Name", name)))
                    .as(name)
                    .isEqualTo(name.contains("list") || name.contains("bGlz") ? "200" : "400 -32020");
        }
    }

    @Test
    void unknownRevisionIsAnsweredWithTheKnownOnes() throws Exception {
        api.start();
        var refused = send(request("server/discover", meta("2030-01-01")), VERSION, "2030-01-01");
        assertThat(outcome(refused)).isEqualTo("400 -32022");
        assertThat(refused.bodyAsString())
                .contains("\"id\":7", "\"supported\":[\"2026-07-28\",\"2025-11-25\"", "\"requested\":\"2030-01-01\"");
        assertThat(send(request("initialize", JsonObject.of("protocolVersion", "2024-11-05")))
                        .bodyAsString())
                .contains("\"protocolVersion\":\"2025-11-25\"");
    }

    @Test
    void pageOfAnotherSiteIsRefusedEvenWithAToken(@TempDir Path folder) throws Exception {
        api.start(new TestAccounts(folder).http());
        JsonObject hello = request("initialize", new JsonObject());
        String token = "Bearer " + TestAccounts.token("viewer");
        assertThat(send(hello, "Authorization", token).statusCode()).isEqualTo(200);
        assertThat(send(hello, "Authorization", token, "Origin", "https://other.example")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void reboundNameIsRefusedWhereAnyHostIsServedWithoutAccounts() throws Exception {
        api.start(HttpFixtures.httpSettings("0.0.0.0", 0, true));
        JsonObject hello = request("initialize", new JsonObject());
        assertThat(send(hello, "Host", "other.example").statusCode()).isEqualTo(200);
        assertThat(send(hello, "Host", "localhost", "Origin", "http://localhost")
                        .statusCode())
                .isEqualTo(200);
        assertThat(send(hello, "Host", "other.example", "Origin", "http://other.example")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void wrongArgumentsAreExplainedToTheModel() throws Exception {
        api.start();
        assertThat(call("list_alerts", JsonObject.of("severty", "critical"), true))
                .contains("did you mean severity?");
        assertThat(call("list_alerts", JsonObject.of("severity", "bad"), true)).contains("severity: found \"bad\"");
        assertThat(call("list_alerts", JsonObject.of("limit", 1000), true)).contains("from 1 to 40");
        assertThat(call("list_alerts", JsonObject.of("node", 1), true)).contains("allowed: a string");
        assertThat(call("why_alert", JsonObject.of("alert_id", " "), true)).startsWith("alert_id: is missing");
        assertThat(call("list_alerts", JsonObject.of("node", null, "q", "two\nlines ü"), false))
                .contains("\"alerts\":[]");
    }

    @Test
    void listHasOpenAlertsInPages() throws Exception {
        api.start();
        api.store("over", "n0", AlertState.RESOLVED, Severity.WARNING);
        for (int i = 0; i < 25; i++) {
            api.store("open-" + i, "n" + i, AlertState.FIRING, Severity.WARNING);
        }
        JsonObject page = new JsonObject(call("list_alerts", new JsonObject(), false));
        assertThat(page.getJsonArray("alerts")).hasSize(20);
        assertThat(page.encode()).doesNotContain("resolved");
        call("list_alerts", JsonObject.of("cursor", page.getString("next_cursor")), false);
        assertThat(api.history.lastQuery.cursor()).isEqualTo("next");
        assertThat(call("list_alerts", JsonObject.of("state", "resolved"), false))
                .contains("\"id\":\"over\"");
    }

    @Test
    void readingsAreThoseOfTheOnlyCluster() throws Exception {
        api.start().answerQueries(JsonArray.of(JsonObject.of("cluster", "main")));
        assertThat(call("readings", new JsonObject(), false)).contains("\"readings\":[{");
        api.answerQueries(new JsonArray());
        assertThat(call("readings", new JsonObject(), true)).contains("no cluster has reported yet");
    }

    @Test
    void assistantInALoopIsSlowedDown() throws Exception {
        api.start();
        for (int i = 0; i < 120; i++) {
            call("list_alerts", new JsonObject(), false);
        }
        assertThat(call("list_alerts", new JsonObject(), true)).contains("more than 120 calls a minute");
        assertThat(api.get("/api/v1/alerts").statusCode()).isEqualTo(200);
    }
}

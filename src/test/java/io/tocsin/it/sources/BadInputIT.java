package io.tocsin.it.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.SampleMessages;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each invalid input is rejected by itself, with where, what was found and what is allowed; nothing else is affected.
 */
@Slow
class BadInputIT {
    private static final String TELEMETRY = "/api/v1/telemetry";

    @TempDir
    static Path folder;

    private static LocalAppliance tocsin;

    @BeforeAll
    static void start() {
        EditedRules editedRules = EditedRules.only(
                        folder.resolve("rules"), "threshold/component", "threshold/external", "routing/log")
                .withTimes("0s", "0s");
        tocsin = new LocalAppliance(folder, editedRules.folder()).start();
    }

    @AfterAll
    static void stop() {
        tocsin.close();
    }

    @AfterEach
    void assertStillHealthy() {
        assertThat(tocsin.http().get("/-/healthy").status()).isEqualTo(200);
        assertThat(tocsin.http().get("/-/ready").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {"type":"resource_usage"                                                                            | line
                    {"type":"resource_usgae","node":"n"}                                                                | resource_usage
                    {"type":"resource_usage","node":"n","usage_percent":5}                                              | resource_type
                    {"type":"resource_usage","node":"n","resource_type":"memory","usage_percent":"much"}                | usage_percent
                    {"type":"resource_usage","node":"n","resource_type":"memory","usage_percent":NaN}                   | NaN
                    {"type":"resource_usage","node":"n","resource_type":"memory","usage_percent":"NaN"}                 | usage_percent
                    {"type":"resource_usage","node":"n","resource_type":"memory","usage_percent":1e999}                 | usage_percent
                    {"type":"resource_usage","resource_type":"memory","usage_percent":5}                                | node
                    {"type":"resource_usage","node":7,"resource_type":"memory","usage_percent":5}                       | node
                    {"type":"component_health","node":"n","component":"c","status":"fine"}                              | degraded
                    {"type":"metric","node":"n","name":"m","value":1,"timestamp":"9999-12-31T23:59:59Z"}                | timestamp
                    {"type":"metric","node":"n","name":"m","value":1,"timestamp":"yesterday"}                           | timestamp
                    {"type":"metric","node":"n","name":"m","value":1,"ttl":"-5s"}                                       | ttl
                    "text"                                                                                              | object
                    []                                                                                                  | message
                    """)
    void invalidMessageIsRejectedWithTheReason(String body, String named) {
        HttpCaller.Answer answer = tocsin.http().post(TELEMETRY, "application/json", body);
        assertThat(answer.status()).as(answer.body()).isEqualTo(400);
        assertThat(answer.json().getString("error")).isNotBlank();
        assertThat(answer.body()).contains(named);
    }

    @Test
    void emptyBodyIsRejected() {
        HttpCaller.Answer answer = tocsin.http().post(TELEMETRY, "application/json", "");
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.json().getString("error")).isNotBlank();
    }

    @Test
    void validMessagesOfABatchAreEvaluatedBesideAnInvalidOne() {
        JsonArray three = new JsonArray()
                .add(SampleMessages.component("right", "a", "unhealthy"))
                .add(SampleMessages.component("right", "b", "bad"))
                .add(SampleMessages.component("right", "c", "unhealthy"));
        HttpCaller.Answer answer = tocsin.http().post(TELEMETRY, "application/json", three.encode());
        assertThat(answer.status()).isEqualTo(202);
        assertThat(answer.json().getInteger("accepted")).isEqualTo(2);
        JsonObject rejected = answer.json().getJsonArray("rejected").getJsonObject(0);
        assertThat(rejected.getInteger("index")).isEqualTo(1);
        assertThat(rejected.getString("error")).contains("status", "bad", "unhealthy");
        assertThat(tocsin.http().alerts("&node=right")).hasSize(2);
    }

    @Test
    void invalidLineIsRejectedAlone() {
        String lines = SampleMessages.component("lines", "a", "unhealthy").encode() + "\n{\"type\":\n\n"
                + SampleMessages.component("lines", "b", "unhealthy").encode() + "\n";
        HttpCaller.Answer answer = tocsin.http().post(TELEMETRY, "application/x-ndjson", lines);
        assertThat(answer.status()).isEqualTo(202);
        assertThat(answer.json().getInteger("accepted")).isEqualTo(2);
        assertThat(answer.json().getJsonArray("rejected")).hasSize(1);
        assertThat(answer.json().getJsonArray("rejected").getJsonObject(0).getInteger("index"))
                .isEqualTo(1);
        assertThat(tocsin.http().alerts("&node=lines")).hasSize(2);
    }

    @Test
    void olderReadingIsAcceptedAndCountedButChangesNothing() {
        Instant now = Instant.now();
        tocsin.http().telemetry(SampleMessages.component("old", "c", "healthy").put("timestamp", now.toString()));
        tocsin.http()
                .telemetry(SampleMessages.component("old", "c", "unhealthy")
                        .put("timestamp", now.minusSeconds(60).toString()));
        assertThat(tocsin.http().alerts("&node=old")).isEmpty();
        await().untilAsserted(() -> assertThat(
                        tocsin.http().get("/metrics").body().lines())
                .as("counted")
                .anyMatch(line -> line.matches("tocsin_\\S*(older|out_of_order|late|stale)\\S* [1-9].*")));
    }

    @Test
    void bodyOfTenMegabytesIsTooLarge() {
        String large = "[" + (SampleMessages.memory("large", 12).encode() + ",").repeat(10_000_000 / 80) + "{}]";
        HttpCaller.Answer answer = tocsin.http().post(TELEMETRY, "application/json", large);
        assertThat(answer.status()).isEqualTo(413);
        assertThat(answer.json().getString("error")).contains("4194304", "collect.http.max_body");
    }

    @ParameterizedTest
    @CsvSource({"/api/v1/telemetry, 413", "/api/v1/silences, 413", "/api/v1/nothing, 404"})
    void clientThatWaitsIsNotAskedForABodyThatIsRefused(String path, int status) throws IOException {
        try (Socket socket = announce(path, 900_000_000)) {
            assertThat(head(socket)).startsWith("HTTP/1.1 " + status).containsIgnoringCase("connection: close");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/telemetry", "/api/v1/silences"})
    void clientThatWaitsIsAskedForItsBodyOnce(String path) throws IOException {
        try (Socket socket = announce(path, 1)) {
            assertThat(head(socket)).startsWith("HTTP/1.1 100");
            socket.getOutputStream().write('{');
            assertThat(head(socket)).startsWith("HTTP/1.1 400").doesNotContainIgnoringCase("connection: close");
        }
    }

    /** Sends the head of a request that waits for {@code 100 Continue}. */
    private static Socket announce(String path, int bytes) throws IOException {
        Socket socket = new Socket("127.0.0.1", tocsin.port());
        socket.setSoTimeout(60_000);
        String head = "POST " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                + "Expect: 100-continue\r\nContent-Length: " + bytes + "\r\n\r\n";
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /** The status line and the headers of the next response. */
    private static String head(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int read = socket.getInputStream().read();
            assertThat(read).as("closed after %s", head).isNotNegative();
            head.append((char) read);
        }
        return head.toString();
    }

    @Test
    void deeplyNestedJsonIsRejected() {
        for (String bracket : List.of("[", "{\"a\":")) {
            HttpCaller.Answer answer = tocsin.http().post(TELEMETRY, "application/json", bracket.repeat(100_000));
            assertThat(answer.status()).isEqualTo(400);
            assertThat(answer.json().getString("error")).contains("levels of arrays and objects");
        }
    }

    @Test
    void controlCharactersDoNotReachTheLog() {
        String evil = "evil\u001b[31m\r\nFAKE LINE\u0007\u202e";
        assertThat(tocsin.http()
                        .post(TELEMETRY, SampleMessages.component(evil, "c", "unhealthy"))
                        .status())
                .as("as a name")
                .isEqualTo(400);
        tocsin.http()
                .telemetry(new JsonObject()
                        .put("type", "system_alert")
                        .put("node", "outside")
                        .put("alert_type", "fire")
                        .put("severity", "critical")
                        .put("message", evil));
        await().untilAsserted(() -> assertThat(tocsin.output()).contains("outside", "FAKE LINE"));
        assertThat(tocsin.output()).doesNotContain("\u001b", "\u0007", "\u202e", "\nFAKE LINE", "\rFAKE");
    }

    @Test
    void invalidCommandsAndQueriesAreRejected() {
        HttpCaller http = tocsin.http();
        http.telemetry(SampleMessages.component("asked", "c", "unhealthy"));
        String id = http.alerts("&node=asked").get(0).getString("id");
        String ack = "/api/v1/alerts/" + id + "/ack";
        assertThat(http.post(ack, new JsonObject()).status()).isEqualTo(400);
        assertThat(http.post(ack, "application/json", "{").status()).isEqualTo(400);
        JsonObject good = new JsonObject().put("acknowledged_by", "ann").put("ack_message", "on it");
        assertThat(http.post(ack, good.copy().put("ack_for", "soon")).status()).isEqualTo(400);
        assertThat(http.post("/api/v1/alerts/ffffffffffff-1/ack", good).status())
                .isEqualTo(404);
        assertThat(http.get("/api/v1/alerts?state=fireing").body()).contains("firing");
        assertThat(http.get("/api/v1/alerts?stat=firing").status()).isEqualTo(400);
        assertThat(http.get("/api/v1/alerts?limit=0").status()).isEqualTo(400);
        assertThat(http.get("/api/v1/alerts?cursor=x").status()).isEqualTo(400);
        assertThat(http.get("/api/v1/clusters/nowhere/readings").status()).isEqualTo(404);
        assertThat(http.get("/api/v1/nowhere").status()).isEqualTo(404);
        assertThat(http.alert(id).getString("state")).isEqualTo("firing");
    }

    @Test
    void commandThatTheAlertContradictsIsRejectedAndARepeatedOneChangesNothing() {
        HttpCaller http = tocsin.http();
        http.telemetry(SampleMessages.component("answered", "c", "unhealthy"));
        String path = "/api/v1/alerts/" + http.alerts("&node=answered").get(0).getString("id");
        HttpCaller.Answer refused = http.post(path + "/resolve", new JsonObject().put("resolved_by", "ann"));
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.json().getString("error")).contains("fresh reading");

        JsonObject ack = new JsonObject()
                .put("acknowledged_by", "ann")
                .put("ack_message", "on it")
                .put("ack_for", "2h");
        HttpCaller.Answer once = http.post(path + "/ack", ack);
        assertThat(once.status()).isEqualTo(200);
        assertThat(once.json().getString("ack_expires_at")).isNotNull();
        HttpCaller.Answer twice = http.post(path + "/ack", ack);
        assertThat(twice.status()).isEqualTo(200);
        assertThat(twice.json().getInteger("revision")).isEqualTo(once.json().getInteger("revision"));

        http.telemetry(SampleMessages.component("answered", "c", "healthy"));
        await().until(() -> http.get(path).json().getString("state").equals("resolved"));
        assertThat(http.post(path + "/ack", ack).status()).isEqualTo(409);
    }
}

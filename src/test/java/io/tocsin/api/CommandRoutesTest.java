package io.tocsin.api;

import static io.tocsin.api.ApiFixture.ID;
import static io.tocsin.api.ApiFixture.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Failure;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.PortFixtures;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommandRoutesTest {
    private static final String ACK = "/api/v1/alerts/" + ID + "/ack";
    private static final String RESOLVE = "/api/v1/alerts/" + ID + "/resolve";

    private final ApiFixture api = new ApiFixture();

    @BeforeEach
    void start() throws Exception {
        api.start();
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    private static JsonObject ack() {
        return new JsonObject().put("acknowledged_by", "ann").put("ack_message", "on it");
    }

    @Test
    void acknowledgementIsSentToTheOwnerAndReturnsTheAlert() throws Exception {
        api.answerCommands(0, null);
        var response = api.post(ACK, ack().put("ack_for", "2h").put("unknown", 1));

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.bodyAsJsonObject().getString("id")).isEqualTo(ID);
        assertThat(api.commands)
                .containsExactly(
                        PortFixtures.acknowledge(ID, "ann", "on it", null, null).lasting(Duration.ofHours(2)));
    }

    @Test
    void forAndMessageAreUnderstoodAndUnknownKeysAreListed() throws Exception {
        api.answerCommands(0, null);
        JsonObject body = JsonObject.of("acknowledged_by", "ann", "for", "1h", "message", "on it");

        assertThat(api.post(ACK, body).bodyAsJsonObject().fieldNames()).doesNotContain("warnings");
        body.put("ticket", 7).put("acknowledged_at", "noon").put("ack_for", "2h");
        assertThat(api.post(ACK, body).bodyAsJsonObject().getJsonArray("warnings"))
                .containsExactly(
                        "for: ignored, as ack_for is set and means the same",
                        "ticket: unknown key, ignored; allowed: acknowledged_by, message, for, for_team",
                        "acknowledged_at: unknown key, ignored; allowed: acknowledged_by, message, for, for_team");
        assertThat(api.commands)
                .containsExactly(
                        PortFixtures.acknowledge(ID, "ann", "on it", null, null).lasting(Duration.ofHours(1)),
                        PortFixtures.acknowledge(ID, "ann", "on it", null, null).lasting(Duration.ofHours(2)));
    }

    @Test
    void contentTypeIsIgnored() throws Exception {
        api.answerCommands(0, null);
        String body = ack().put("ack_message", "cpu=99% now").encode();
        for (String type :
                List.of("application/x-www-form-urlencoded", "multipart/form-data; boundary=x", "text/plain")) {
            var response = api.call(HttpMethod.POST, ACK, Buffer.buffer(body), "Content-Type", type);
            assertThat(response.statusCode()).as(type).isEqualTo(200);
        }
        assertThat(api.commands)
                .hasSize(3)
                .containsOnly(PortFixtures.acknowledge(ID, "ann", "cpu=99% now", null, null));
    }

    @Test
    void messageAndDurationAreOptional() throws Exception {
        api.answerCommands(0, null);
        api.post(ACK, new JsonObject().put("acknowledged_by", "ann").putNull("ack_for"));

        assertThat(api.commands).containsExactly(PortFixtures.acknowledge(ID, "ann", "", null, null));
    }

    @Test
    void nodeToForgetMayHaveAnyName() throws Exception {
        api.answerCommands(0, null);
        var response =
                api.post("/api/v1/clusters/main/nodes/web%2F3%20b/forget", new JsonObject().put("forgotten_by", "ann"));

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(api.commands).containsExactly(new Command.Forget("main", "web/3 b", "ann", null));
    }

    @Test
    void recoveryIsStoppedForAnAlertOrANode() throws Exception {
        api.answerCommands(0, null);

        api.post("/api/v1/alerts/" + ID + "/hands-off", JsonObject.of("requested_by", "ann"));
        api.post("/api/v1/clusters/main/nodes/n1/hands-off", JsonObject.of("requested_by", "ann", "message", "repair"));

        assertThat(api.commands)
                .containsExactly(
                        new Command.HandsOff(ID, "ann", null), new Command.HandsOffNode("main", "n1", "ann", "repair"));
    }

    @Test
    void escalationGoesToWhoeverIsNextOrToAName() throws Exception {
        api.answerCommands(0, null);
        String path = "/api/v1/alerts/" + ID + "/escalate";

        api.post(path, JsonObject.of("requested_by", "ann"));
        api.post(path, JsonObject.of("requested_by", "ann", "to", "db"));
        var list = api.post(path, JsonObject.of("requested_by", "ann", "to", List.of("db")));

        assertThat(list.statusCode()).isEqualTo(400);
        assertThat(api.commands)
                .containsExactly(PortFixtures.nextPerson(ID, "ann"), new Command.NextPerson(ID, "ann", "db"));
    }

    private int escalate(String key, String by) throws Exception {
        Buffer body = JsonObject.of("requested_by", by).toBuffer();
        return api.call(HttpMethod.POST, "/api/v1/alerts/" + ID + "/escalate", body, "Idempotency-Key", key)
                .statusCode();
    }

    @Test
    void retryWithTheSameKeyIsCarriedOutOnlyIfTheFirstAttemptHasFailed() throws Exception {
        assertThat(escalate("one", "ann")).isEqualTo(503);
        api.answerCommands(0, null);
        assertThat(List.of(escalate("one", "ann"), escalate("one", "ann"))).containsOnly(200);
        assertThat(api.commands).hasSize(1);

        escalate("two", "ann");
        escalate("one", "bob");
        api.now = api.now.plus(Duration.ofMinutes(11));
        escalate("one", "ann");
        assertThat(api.commands).hasSize(4);
    }

    @Test
    void resolveIsSentToTheOwnerAndReturnsTheAlert() throws Exception {
        api.answerCommands(0, null);
        var response = api.post(RESOLVE, new JsonObject().put("resolved_by", "ann"));

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(api.commands).containsExactly(new Command.Resolve(ID, "ann", null));
    }

    @Test
    void controlCharactersInCommandsAreEscaped() throws Exception {
        api.answerCommands(0, null);
        api.post(ACK, ack().put("ack_message", "a\u001b[31mb\nc"));

        assertThat(api.commands.peek().json().getString("ack_message")).isEqualTo("a\\u001b[31mb\\nc");
    }

    @Test
    void wrongBodiesAreRefusedWithTheAllowedValues() throws Exception {
        api.answerCommands(0, null);
        assertRefused("", "body: is not a JSON object; send {\"acknowledged_by\"");
        assertRefused("[1]", "body: is not a JSON object");
        assertRefused("null", "body: is not a JSON object");
        assertRefused("{\"acknowledged_by\":", "body: is not valid JSON");
        assertRefused("[".repeat(60_000), "body: is not valid JSON");
        assertRefused("{}", "acknowledged_by: is missing; 1 to 256 characters");
        assertRefused("{\"acknowledged_by\": \" \"}", "acknowledged_by: is blank");
        assertRefused("{\"acknowledged_by\": 5}", "acknowledged_by: found \"5\"; allowed: text");
        assertRefused(ack().put("acknowledged_by", "x".repeat(257)).encode(), "257 characters; allowed: at most 256");
        assertRefused(ack().put("ack_message", "x".repeat(4097)).encode(), "4097 characters; allowed: at most 4096");
        assertRefused(ack().put("ack_for", "2 parsecs").encode(), "ack_for: \"2 parsecs\" is not a duration");
        assertRefused(ack().put("ack_for", "0s").encode(), "ack_for: found \"0s\"; allowed: a duration above 0s");
        assertRefused(ack().put("until", "08:00").encode(), "until: this command takes no such time");
        assertRefused(ack().put("fro", "1h").encode(), "fro: unknown key; did you mean for?");
        assertRefused(ack().put("ackFor", "1h").encode(), "ackFor: unknown key; did you mean ack_for or for?");
        assertRefused(ack().put("ack_for", "-1h").encode(), "ack_for: \"-1h\" is not a duration");
        assertThat(api.commands).isEmpty();
    }

    private void assertRefused(String body, String why) throws Exception {
        var response = api.call(HttpMethod.POST, ACK, Buffer.buffer(body));
        assertThat(response.statusCode()).as(body).isEqualTo(400);
        assertThat(error(response)).contains(why);
    }

    @Test
    void wrongListOfIdsIsRefusedWhole() throws Exception {
        api.answerCommands(0, null);
        String path = "/api/v1/bulk/ack";
        String allowed = "; allowed: a list of 1 to 1000 texts";

        assertThat(error(api.post(path, ack()))).isEqualTo("alert_ids: is missing" + allowed);
        assertThat(error(api.post(path, ack().put("alert_ids", Collections.nCopies(1001, ID)))))
                .isEqualTo("alert_ids: found 1001 entries" + allowed);
        assertThat(error(api.post(path, ack().put("alert_ids", List.of(ID, 7)))))
                .isEqualTo("alert_ids[1]: found \"7\"; allowed: text of 1 to 64 characters");
        assertThat(api.commands).isEmpty();
    }

    @Test
    void largeBodyIsRefused() throws Exception {
        var response = api.call(HttpMethod.POST, RESOLVE, Buffer.buffer("x".repeat(64 * 1024 + 1)));

        assertThat(response.statusCode()).isEqualTo(413);
        assertThat(error(response)).isEqualTo("body: is too large; allowed: 65536 bytes");
    }

    @Test
    void refusalOfTheOwnerIsReturned() throws Exception {
        for (int code : new int[] {Failure.INVALID, Failure.NOT_FOUND, Failure.CONFLICT, Failure.BUSY}) {
            try (ApiFixture other = new ApiFixture().start()) {
                other.answerCommands(code, "a fresh reading supports it\u0007");
                var response = other.post(RESOLVE, new JsonObject().put("resolved_by", "ann"));
                assertThat(response.statusCode()).isEqualTo(code);
                assertThat(error(response)).isEqualTo("a fresh reading supports it\\u0007");
            }
        }
    }

    @Test
    void unexpectedFailureOfTheOwnerIsNotShown() throws Exception {
        api.answerCommands(7, "java.lang.NullPointerException at io.tocsin");
        var response = api.post(RESOLVE, new JsonObject().put("resolved_by", "ann"));

        assertThat(response.statusCode()).isEqualTo(500);
        assertThat(error(response)).startsWith("internal error, see the log");
    }

    @Test
    void commandThatItsOwnerDoesNotAnswerEndsWith503() throws Exception {
        api.ports.commands.serve(api.vertx.getOrCreateContext(), command -> {
            api.callClock.advance(Duration.ofSeconds(10));
            return Promise.<JsonObject>promise().future();
        });
        var response = api.post(ACK, ack());

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(error(response)).startsWith("no response in time; a command may still take effect");
    }

    @Test
    void commandWithoutAnOwnerIsAnswered503() throws Exception {
        var response = api.post(ACK, ack());

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.getHeader("retry-after")).isEqualTo("1");
        assertThat(error(response)).contains("the appliance is starting or stopping");
    }
}

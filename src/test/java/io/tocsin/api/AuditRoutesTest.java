package io.tocsin.api;

import static io.tocsin.api.ApiFixture.ID;
import static io.tocsin.api.ApiFixture.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.bus.Address;
import io.tocsin.platform.call.TestPorts;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands and log-ins are audited once, with their sender and request, and without secrets. */
class AuditRoutesTest {
    private static final String ACK = "/api/v1/alerts/" + ID + "/ack";

    @TempDir
    Path folder;

    private final ApiFixture api = new ApiFixture();
    private TestAccounts accounts;

    @BeforeEach
    void prepare() throws Exception {
        accounts = new TestAccounts(folder);
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    private HttpResponse<Buffer> call(String name, HttpMethod method, String path, JsonObject body) throws Exception {
        return api.call(
                method,
                path,
                body == null ? null : body.toBuffer(),
                "Authorization",
                "Bearer " + TestAccounts.token(name));
    }

    private List<JsonObject> entries(String query) throws Exception {
        List<JsonObject> entries = new ArrayList<>();
        call("admin", HttpMethod.GET, "/api/v1/audit?" + query, null)
                .bodyAsJsonObject()
                .getJsonArray("entries")
                .forEach(one -> entries.add((JsonObject) one));
        return entries;
    }

    private JsonObject onlyEntry(String query) throws Exception {
        await().until(() -> !entries(query).isEmpty());
        assertThat(entries(query)).hasSize(1);
        return entries(query).get(0);
    }

    @Test
    void acknowledgementIsAuditedOnceWithSenderAndRequest() throws Exception {
        api.answerCommands(0, null);
        api.start(accounts.http());
        var answer = call("responder", HttpMethod.POST, ACK, new JsonObject().put("acknowledged_by", "bob\u001b[31m"));

        JsonObject entry = onlyEntry("action=ack");
        assertThat(entry.getString("id")).hasSize(28);
        entry.remove("id");
        assertThat(entry)
                .isEqualTo(new JsonObject()
                        .put("at", "2026-03-01T12:00:00Z")
                        .put("actor", "responder")
                        .put("verified", true)
                        .put("action", "ack")
                        .put("target", ID)
                        .put("outcome", "ok")
                        .put("detail", "acknowledged_by in the request: bob\\u001b[31m")
                        .put("client", "127.0.0.1")
                        .put("request_id", answer.getHeader("x-request-id"))
                        .put("member", "m1"));
    }

    @Test
    void refusedCommandIsAuditedAsRefused() throws Exception {
        api.answerCommands(409, "it is over");
        api.start(accounts.http());
        call("responder", HttpMethod.POST, ACK, new JsonObject());

        assertThat(onlyEntry("action=ack").getString("outcome")).isEqualTo("refused");
    }

    @Test
    void commandForANodeIsAuditedWithItsClusterAndName() throws Exception {
        api.answerCommands(0, null);
        api.start();
        JsonObject by = new JsonObject().put("forgotten_by", "ann").put("requested_by", "ann");
        api.post("/api/v1/clusters/main/nodes/n3/forget", by);
        assertThat(onlyEntry("action=forget").getString("target")).isEqualTo("main/n3");

        api.post("/api/v1/clusters/main/nodes/n4/hands-off", by);
        assertThat(onlyEntry("action=hands_off").getString("target")).isEqualTo("main/n4");
    }

    @Test
    void escalationIsAuditedWithWhomItNames() throws Exception {
        api.answerCommands(0, null);
        api.start();
        api.post(ACK.replace("/ack", "/escalate"), JsonObject.of("requested_by", "ann", "to", "db"));

        JsonObject entry = onlyEntry("action=next_person");
        assertThat(entry.getString("actor")).isEqualTo("ann");
        assertThat(ACK).contains("/" + entry.getString("target") + "/");
        assertThat(entry.getString("detail")).isEqualTo("to db");
    }

    @Test
    void withoutAccountsTheActorIsUnverified() throws Exception {
        api.answerCommands(0, null);
        api.start();
        api.post(ACK, new JsonObject().put("acknowledged_by", "ann"));

        JsonObject entry = onlyEntry("action=ack");
        assertThat(entry.getString("actor")).isEqualTo("ann");
        assertThat(entry.getBoolean("verified")).isFalse();
    }

    @Test
    void reloadIsAuditedWithTheRuleHash() throws Exception {
        TestPorts.answerReloads(
                api.vertx,
                api.ports,
                new RuleReloads.Result(200, JsonObject.of("result", "taken", "rule_hash", "ccf6d8dc9fa4")));
        api.start(accounts.http());
        call("admin", HttpMethod.POST, "/-/reload", new JsonObject());

        JsonObject entry = onlyEntry("action=reload");
        assertThat(entry.getString("actor")).isEqualTo("admin");
        assertThat(entry.getString("detail")).isEqualTo("taken, hash ccf6d8dc9fa4");
    }

    @Test
    void commandsFromTheBusAreAuditedAsUnverified() throws Exception {
        api.start(accounts.http());
        api.vertx
                .eventBus()
                .publish(
                        Address.AUDIT,
                        new JsonObject()
                                .put("actor", "ann")
                                .put("action", "ack")
                                .put("target", ID)
                                .put("outcome", "ok")
                                .put("client", "bus"));

        JsonObject entry = onlyEntry("action=ack");
        assertThat(entry.getBoolean("verified")).isFalse();
        assertThat(entry.getString("client")).isEqualTo("bus");
    }

    @Test
    void repeatedRefusalIsAuditedOnceAMinute() throws Exception {
        api.start(accounts.http());
        for (int i = 0; i < 5; i++) {
            call("viewer", HttpMethod.POST, ACK, new JsonObject());
        }
        call("viewer", HttpMethod.POST, "/-/reload", new JsonObject());

        await().until(() -> entries("action=denied").size() == 2);
        assertThat(entries("action=denied"))
                .extracting(one -> one.getString("target"), one -> one.getString("detail"))
                .containsExactlyInAnyOrder(
                        org.assertj.core.groups.Tuple.tuple("POST /api/v1/alerts/{id}/ack", "needs the role responder"),
                        org.assertj.core.groups.Tuple.tuple("POST /-/reload", "needs the role admin"));
        api.now = api.now.plusSeconds(60);
        call("viewer", HttpMethod.POST, ACK, new JsonObject());
        await().until(() -> entries("action=denied").size() == 3);
    }

    @Test
    void unknownUserNamesAreNotAudited() throws Exception {
        api.start(accounts.http());
        api.post("/api/v1/session", new JsonObject().put("user", "SECRETMARK2").put("password", "x"));
        api.post("/api/v1/session", new JsonObject().put("user", "viewer").put("password", "x"));

        await().until(() -> entries("action=login").size() == 2);
        assertThat(entries("action=login").toString()).doesNotContain("SECRETMARK");
        assertThat(entries("actor=viewer")).hasSize(1);
    }

    @Test
    void pagesContainEveryEntryOnce() throws Exception {
        api.answerCommands(0, null);
        api.start(accounts.http());
        for (int i = 0; i < 7; i++) {
            call("responder", HttpMethod.POST, ACK, new JsonObject());
        }
        await().until(() -> entries("action=ack").size() == 7);

        List<String> seen = new ArrayList<>();
        String cursor = "";
        do {
            JsonObject page = call("admin", HttpMethod.GET, "/api/v1/audit?action=ack&limit=3&cursor=" + cursor, null)
                    .bodyAsJsonObject();
            page.getJsonArray("entries").forEach(one -> seen.add(((JsonObject) one).getString("id")));
            cursor = page.getString("next_cursor");
        } while (cursor != null);
        assertThat(seen).hasSize(7).doesNotHaveDuplicates();
        assertThat(error(call("admin", HttpMethod.GET, "/api/v1/audit?cursor=%25", null)))
                .contains("cursor:");
        assertThat(error(call("admin", HttpMethod.GET, "/api/v1/audit?who=ann", null)))
                .contains("\"who\" is unknown");
    }
}

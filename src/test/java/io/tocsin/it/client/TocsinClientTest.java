package io.tocsin.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.client.TocsinClient;
import io.tocsin.docs.EventBusDocTest;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.SampleMessages;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application with the client, beside an appliance in the same process. {@code JoinedApplicationIT} has processes. */
@Slow
class TocsinClientTest {
    private static final String QUERY = "tocsin.query.alerts";

    @TempDir
    Path folder;

    private final Queue<JsonObject> heard = new ConcurrentLinkedQueue<>();
    private final Queue<JsonObject> notified = new ConcurrentLinkedQueue<>();
    private final Queue<String> losses = new ConcurrentLinkedQueue<>();
    private final AtomicInteger joins = new AtomicInteger();
    private LocalAppliance tocsin;
    private TocsinClient client;

    @BeforeEach
    void configure() {
        EditedRules rules =
                EditedRules.only(folder.resolve("rules"), "threshold/component").withTimes("1h", "1s");
        tocsin = new LocalAppliance(folder, rules.folder()).clustered().set("rules.watch=false");
    }

    @AfterEach
    void stop() {
        if (client != null) {
            client.close().await();
        }
        tocsin.close();
    }

    private TocsinClient.Builder builder() {
        return TocsinClient.builder("127.0.0.1:" + tocsin.busPort())
                .port(FreePorts.free())
                .onAlert(heard::add)
                .onJoin(joins::incrementAndGet)
                .onLoss(losses::add);
    }

    @Test
    @Release
    void applicationStartsFirstAndCatchesUpOnTwentyThousandAlertsAfterARestart() {
        Queue<JsonObject> published = new ConcurrentLinkedQueue<>();
        // a member that stops may still publish that it is degraded
        Predicate<JsonObject> ofTest = alert -> !alert.getString("cluster").equals("tocsin");
        client = builder()
                .onAlert(alert -> Stream.of(alert).filter(ofTest).forEach(heard::add))
                .<JsonObject>subscribe("tocsin.alerts", published::add)
                .join();
        assertRefused("tocsin.telemetry", new JsonObject(), 503, "not joined");
        assertThat(client.isUpToDate()).isFalse();

        tocsin.start();
        report("stays", "unhealthy");
        report("ends", "unhealthy");
        report("lapses", "degraded");
        await().until(() -> heard.size() == 3 && joins.get() == 1 && client.isUpToDate());
        tocsin.stop();
        await().until(() -> !losses.isEmpty());
        assertThat(client.isUpToDate()).isFalse();
        assertThat(client.openAlerts()).filteredOn(ofTest).hasSize(3);

        // without Hazelcast, so that the application cannot join yet
        tocsin.set("hazelcast.enabled=false").start();
        report("ends", "healthy");
        report("lapses", "healthy");
        await().until(() ->
                tocsin.http().alerts("&cluster=default&state=firing,pending").size() == 1);
        for (int batch = 0; batch < 20; batch++) {
            String cluster = "storm-" + batch;
            JsonArray failures = new JsonArray(IntStream.range(0, 1000)
                    .mapToObj(part -> unhealthy("n" + part % 50, "part-" + part).put("cluster", cluster))
                    .toList());
            assertThat(tocsin.http()
                            .post("/api/v1/telemetry", "application/json", failures.encode())
                            .status())
                    .isEqualTo(202);
        }
        tocsin.stop();
        heard.clear();
        published.clear();
        tocsin.set("hazelcast.enabled=true").start();

        await().until(() -> joins.get() >= 2 && client.isUpToDate() && heard.size() >= 20_002);
        assertThat(heard.stream().map(alert -> alert.getString("id") + "/" + alert.getLong("revision")))
                .doesNotHaveDuplicates();
        List<JsonObject> ended = heard.stream()
                .filter(alert -> alert.getString("state").equals("resolved"))
                .toList();
        assertThat(ended)
                .extracting(alert -> alert.getString("node") + " " + alert.getBoolean("unknown"))
                .containsExactlyInAnyOrder("ends null", "lapses true");
        assertThat(client.openAlerts().stream()
                        .filter(alert -> alert.getString("cluster").startsWith("storm-"))
                        .count())
                .isEqualTo(20_000);
        assertThat(client.openAlerts().stream()
                        .filter(alert -> alert.getString("cluster").equals("default")))
                .extracting(alert -> alert.getString("node"))
                .containsExactly("stays");
        assertThat(published)
                .filteredOn(ofTest)
                .as("nothing is published again")
                .noneMatch(alert -> alert.getLong("revision") == 1);
    }

    @Test
    void examplesOfTheReferenceWorkAndHandlersRunOnTheCallersContext() {
        EditedRules.only(folder.resolve("rules"), "escalation/ladder_critical")
                .edit("escalation/ladder_critical.drl", "minutes(5)", "seconds(1)");
        tocsin.config("""
                        receivers:
                          ann-app: {type: bus, address: acme.pager}
                        oncall:
                          people: {ann: {receivers: [ann-app]}, bob: {receivers: [log]}}
                          rotas:
                            oncall: {people: [bob], every: 1w, handover: "mon 09:00"}
                            manager: {people: [ann], every: 1w, handover: "mon 09:00"}
                        """).start();
        Map<String, Object> requests = EventBusDocTest.examples(EventBusDocTest.TO_TOCSIN);
        Map<String, Object> examples = EventBusDocTest.examples(EventBusDocTest.FROM_TOCSIN);
        Map<String, Queue<Object>> received = new ConcurrentHashMap<>();
        Set<Context> contexts = Collections.synchronizedSet(new HashSet<>());
        TocsinClient.Builder builder = builder().receiver("acme.pager", notification -> {
            contexts.add(Vertx.currentContext());
            notified.add(notification);
            return Future.succeededFuture(new Object());
        });
        for (String address : examples.keySet()) {
            received.put(address, new ConcurrentLinkedQueue<>());
            builder.subscribe(address.replace("TYPE", "component_unhealthy"), body -> {
                contexts.add(Vertx.currentContext());
                received.get(address).add(body);
            });
        }
        Vertx own = Vertx.vertx();
        try {
            Context context = own.getOrCreateContext();
            CompletableFuture<TocsinClient> joining = new CompletableFuture<>();
            context.runOnContext(now -> joining.complete(builder.join()));
            client = joining.join();
            await().until(client::isUpToDate);
            sendReadings(examples, received);
            sendCommands(requests);
            examples.forEach((address, example) -> await().untilAsserted(() -> assertThat(received.get(address))
                    .as(address)
                    .anySatisfy(body -> assertThat(first(body).fieldNames())
                            .containsAll(first(example).fieldNames()))));
            assertThat(contexts).containsExactly(context);
            invalidQueriesAreRefusedWithTheReason();
        } finally {
            client.close().await();
            own.close().await();
        }
    }

    /** Repeats them until all have come back, as the appliance learns of a subscriber a moment after it has joined. */
    private void sendReadings(Map<String, Object> examples, Map<String, Queue<Object>> received) {
        examples.forEach((address, example) -> {
            if (example instanceof JsonArray readings) {
                await().untilAsserted(() -> {
                    JsonObject reading = readings.getJsonObject(0).copy().put("cluster", "examples");
                    assertThat(request("tocsin.telemetry", reading).getJsonArray("rejected"))
                            .isEmpty();
                    assertThat(received.get(address)).as(address).isNotEmpty();
                });
            }
        });
    }

    private void sendCommands(Map<String, Object> requests) {
        request("tocsin.telemetry", requests.get("tocsin.telemetry"));
        String id = tocsin.http().alerts("&cluster=default").get(0).getString("id");
        assertThat(request(QUERY, requests.get(QUERY)).encode()).contains(id);
        JsonObject byIds = request(QUERY, JsonObject.of("ids", JsonArray.of(id, "none-1")));
        assertThat(byIds.getJsonArray("alerts").getJsonObject(0).getString("id"))
                .isEqualTo(id);
        assertThat(byIds.getJsonArray("unknown")).containsExactly("none-1");

        await().until(() -> tocsin.http().alert(id).getInteger("escalation_level") > 0);
        JsonObject ack = first(requests.get("tocsin.command.ack")).put("alert_id", id);
        assertThat(request("tocsin.command.ack", ack).getString("state")).isEqualTo("acknowledged");
        assertRefused(
                "tocsin.command.resolve",
                first(requests.get("tocsin.command.resolve")).put("alert_id", id),
                409,
                "");
        respond(requests, id);
        String silence = request("tocsin.command.silence", requests.get("tocsin.command.silence"))
                .getString("id");
        JsonObject edit = first(requests.get("tocsin.command.edit_silence")).put("silence_id", silence);
        assertThat(Instant.parse(request("tocsin.command.edit_silence", edit).getString("ends_at")))
                .isAfter(Instant.now().plus(Duration.ofMinutes(90)));
        JsonObject expire = first(requests.get("tocsin.command.expire_silence")).put("silence_id", silence);
        assertThat(request("tocsin.command.expire_silence", expire).getString("id"))
                .isEqualTo(silence);
        assertThat(request("tocsin.command.page", requests.get("tocsin.command.page"))
                        .getString("person"))
                .isEqualTo("bob");
        assertThat(request("tocsin.command.forget", requests.get("tocsin.command.forget"))
                        .getJsonArray("resolved")
                        .encode())
                .contains(id);
        await().untilAsserted(() -> assertThat(tocsin.output())
                .contains("shop (unverified)  unack " + id + ": ok", "shop (unverified)  next_person " + id + ": ok")
                .contains("deploy (unverified)  silence " + silence + ": ok", "deploy (unverified)  forget n1: ok"));
    }

    /** Does to an acknowledged alert what HTTP can do. */
    private void respond(Map<String, Object> requests, String id) {
        Function<String, JsonObject> example =
                name -> first(requests.get("tocsin.command." + name)).copy().put("alert_id", id);
        Function<JsonObject, String> ackEnds =
                body -> request("tocsin.command.ack", body).getString("ack_expires_at");
        String ends = tocsin.http().alert(id).getString("ack_expires_at");
        assertThat(ackEnds.apply(example.apply("ack").put("for", "2h"))).isEqualTo(ends);
        assertThat(ackEnds.apply(example.apply("ack").put("for", "2h").put("extend", true)))
                .isGreaterThan(ends);
        assertThat(ackEnds.apply(example.apply("ack").put("for", "forever"))).isNull();
        JsonObject second = example.apply("ack").put("acknowledged_by", "ann").put("message", "the disk is full");
        for (JsonObject ack : List.of(second, second, example.apply("ack").put("message", "once more"))) {
            assertThat(request("tocsin.command.ack", ack).getString("acknowledged_by"))
                    .isEqualTo("shop");
        }
        assertThat(tocsin.http().get("/api/v1/alerts/" + id + "/notes").body())
                .containsOnlyOnce("the disk is full")
                .contains("\"ann\"")
                .doesNotContain("once more");

        assertThat(request("tocsin.command.unack", example.apply("unack")).getString("state"))
                .isEqualTo("firing");
        assertRefused("tocsin.command.unack", example.apply("unack"), 409, "");
        assertRefused("tocsin.command.unack", example.apply("unack").put("message", "x".repeat(4097)), 400, "4096");
        assertRefused("tocsin.command.escalate", JsonObject.of("alert_id", id), 400, "requested_by");
        assertRefused("tocsin.command.escalate", example.apply("escalate").put("alert_id", "a-1"), 404, "no alert");
        assertRefused("tocsin.command.escalate", "text", 400, "expected a JSON object");
        request("tocsin.command.escalate", example.apply("escalate"));
        await().untilAsserted(() -> assertThat(notified)
                .extracting(one -> one.getString("change") + " " + one.getBoolean("first"))
                .containsExactly("escalated true"));
        await().until(() -> tocsin.output().contains("(acme.pager replied)"));

        String note = request("tocsin.command.note", example.apply("note")).getString("id");
        String notes = "/api/v1/alerts/" + id + "/notes";
        assertThat(tocsin.http().get(notes).body()).contains("ticket OPS-12");
        JsonObject deletion = first(requests.get("tocsin.command.delete_note")).put("note_id", note);
        assertRefused("tocsin.command.delete_note", deletion.copy().put("deleted_by", "ann"), 403, "is by shop");
        request("tocsin.command.delete_note", deletion);
        assertThat(tocsin.http().get(notes).body()).doesNotContain("ticket OPS-12");

        assertThat(request("tocsin.command.hands_off", example.apply("hands_off"))
                        .getString("id"))
                .isEqualTo(id);
        request("tocsin.command.hands_off", JsonObject.of("node", "n1", "requested_by", "shop"));
        assertThat(tocsin.http().alerts("&alert_type=recovery_off")).hasSize(1);
    }

    @Test
    void addressesOfTocsinAreRefused() {
        assertThatThrownBy(() -> builder().receiver("tocsin.alerts", any -> Future.succeededFuture()))
                .hasMessageContaining("one of Tocsin's own addresses");
        assertThatThrownBy(() -> builder().subscribe("tocsin.telemetry", any -> {}))
                .hasMessageContaining("only Tocsin may listen at tocsin.telemetry");
    }

    private void invalidQueriesAreRefusedWithTheReason() {
        for (Object body : List.of(17, "{", new JsonArray())) {
            assertRefused(QUERY, body, 400, "allowed: a JSON object");
        }
        for (Object limit : List.of(0, 1001, 1.5, "ten", 4_294_967_297L)) {
            assertRefused(QUERY, JsonObject.of("limit", limit), 400, "allowed: a whole number from 1 to 1000");
        }
        assertRefused(QUERY, JsonObject.of("cursor", "nonsense"), 400, "use the next_cursor of a page");
        assertRefused(QUERY, JsonObject.of("curser", "abc"), 400, "did you mean cursor?");
        assertRefused(QUERY, JsonObject.of("ids", JsonArray.of(1)), 400, "an array with the ids of alerts");
        assertRefused(QUERY, JsonObject.of("ids", new JsonArray(), "limit", 5), 400, "not both");
        JsonArray many = new JsonArray(new ArrayList<>(Collections.nCopies(1001, "a-1")));
        assertRefused(QUERY, JsonObject.of("ids", many), 400, "ids: found 1001; allowed: up to 1000");

        List<Object> ids = new ArrayList<>();
        String cursor = null;
        do {
            JsonObject page =
                    request(QUERY, JsonObject.of("limit", 1, "cursor", cursor).encode());
            ids.add(page.getJsonArray("alerts").getJsonObject(0).getString("id"));
            cursor = page.getString("next_cursor");
        } while (cursor != null);
        assertThat(ids)
                .hasSizeGreaterThan(1)
                .containsExactlyInAnyOrderElementsOf(Stream.of("pending", "firing", "acknowledged")
                        .flatMap(state -> tocsin.http().alerts("&state=" + state).stream())
                        .map(alert -> alert.getString("id"))
                        .toList());
    }

    private static JsonObject first(Object body) {
        return body instanceof JsonArray array ? array.getJsonObject(0) : (JsonObject) body;
    }

    private JsonObject request(String address, Object body) {
        return client.<JsonObject>request(address, body).await();
    }

    private void assertRefused(String address, Object body, int code, String reason) {
        assertThatThrownBy(() -> request(address, body))
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        ReplyException.class,
                        refused -> assertThat(refused.failureCode()).isEqualTo(code));
    }

    private static JsonObject unhealthy(String node, String component) {
        return SampleMessages.component(node, component, "unhealthy").put("ttl", "1h");
    }

    private void report(String node, String status) {
        tocsin.http().telemetry(unhealthy(node, "db").put("status", status));
    }
}

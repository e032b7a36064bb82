package io.tocsin.it.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakePagerDuty.State;
import io.tocsin.fake.Fault;
import io.tocsin.it.PackagedJar;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A receiver with an open incident is renamed, or gets another key. */
@Slow
class RenamedReceiverTest extends ConfigReloadFixture {
    private static final String KEY = "k".repeat(32);

    private final FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);

    private String receiver(String name, String key) {
        return "receivers: {" + name + ": {type: pagerduty, url: '" + pagerDuty.url() + "', routing_key: " + key + "}}";
    }

    private List<JsonObject> problems() {
        return tocsin.http().alerts("&state=firing&alert_type=member_problem");
    }

    private void answer(String id, String how) {
        PackagedJar.Result result = tocsin.run(how, id);
        assertThat(result.code()).as(result.all()).isZero();
    }

    private void endAlertOf(String node) {
        tocsin.http()
                .telemetry(JsonObject.of("type", "system_alert", "node", node, "alert_type", "broken")
                        .put("severity", "critical")
                        .put("ended", true));
    }

    /** The key of the only incident, once its trigger is stored as sent. */
    private String awaitIncident() {
        await().until(() -> pagerDuty.incidents().size() == 1);
        String id = pagerDuty.incidents().keySet().iterator().next();
        await().until(() -> tocsin.http()
                .get("/api/v1/alerts/" + id + "/history")
                .json()
                .getJsonArray("notifications")
                .getJsonObject(0)
                .getString("state")
                .equals("sent"));
        return id;
    }

    private void reload(String name, String key) {
        tocsin.config(receiver(name, key));
        await().until(() -> tocsin.run("reload").code() == 0);
    }

    @Test
    void incidentsEndAlthoughTheirAlertsEndBeforeTheNewNameHasTriedThem() {
        tocsin.withSkips().set("store.degraded_after=10m");
        tocsin.config(receiver("pagerduty", KEY)).start();
        // more than are sent at once
        List<String> nodes = List.of("n1", "n2", "n3", "n4", "n5", "n6");
        fire(nodes);
        tocsin.skipping(1).until(() -> pagerDuty.incidents().size() == nodes.size());
        int requests = pagerDuty.requests();
        nodes.forEach(any -> pagerDuty.play(Fault.rateLimited(Duration.ofMinutes(5))));

        reload("oncall", KEY);
        await().until(() -> pagerDuty.requests() > requests);
        nodes.forEach(this::endAlertOf);
        await().until(() ->
                tocsin.http().alerts("&state=firing&alert_type=broken").isEmpty());
        pagerDuty.playNoMore();
        tocsin.skipping(400)
                .untilAsserted(() -> assertThat(pagerDuty.incidents().values())
                        .allMatch(incident -> incident.state() == State.RESOLVED && incident.opened() == 1));
    }

    @Test
    void incidentIsListedWhileItsReceiverHasAnotherKey() {
        tocsin.withSkips().set("store.degraded_after=10m");
        tocsin.config(receiver("pagerduty", KEY)).start();
        fire(List.of("n1"));
        String id = awaitIncident();

        reload("pagerduty", "o".repeat(32));
        assertThat(tocsin.skipping(5).until(this::problems, all -> !all.isEmpty()))
                .singleElement()
                .satisfies(problem -> assertThat(problem.getString("message"))
                        .contains("receiver pagerduty", "close 1 incident there by hand", id));

        reload("pagerduty", KEY);
        tocsin.skipping(5).untilAsserted(() -> assertThat(problems()).isEmpty());
        endAlertOf("n1");
        tocsin.skipping(5).until(() -> pagerDuty.incidents().get(id).state() == State.RESOLVED);
        assertThat(pagerDuty.events())
                .allMatch(event -> event.getString("routing_key").equals(KEY));
    }

    @Test
    void incidentOfAReceiverThatAStartLeavesOutIsNotListed() {
        tocsin.withSkips().set("store.degraded_after=10m");
        tocsin.config(receiver("pagerduty", KEY)).start();
        fire(List.of("n1"));
        String id = awaitIncident();

        tocsin.stop();
        tocsin.config(receiver("pagerduty", "missing").replace("routing_key", "routing_key_file"))
                .start();
        // the alert about the mistake is reported after that about incidents would be
        tocsin.skipping(5).until(() -> !problems().isEmpty());
        endAlertOf("n1");
        await().until(() -> tocsin.http().alert(id).getString("state").equals("resolved"));
        assertThat(problems()).noneMatch(problem -> problem.getString("message").contains("by hand"));

        reload("pagerduty", KEY);
        tocsin.skipping(5).until(() -> pagerDuty.incidents().get(id).state() == State.RESOLVED);
    }

    @Test
    void incidentIsListedWhileItsKeyIsGoneAndEndsWithItsAlertUnderAnotherName() throws Exception {
        tocsin.withSkips().set("store.degraded_after=10m");
        tocsin.config(receiver("pagerduty", KEY)).start();
        fire(List.of("n1"));
        await().until(() -> pagerDuty.incidents().size() == 1);
        String id = pagerDuty.incidents().keySet().iterator().next();
        answer(id, "ack");
        tocsin.skipping(5).until(() -> pagerDuty.incidents().get(id).state() == State.ACKED);

        tocsin.stop();
        tocsin.config(receiver("ops", "o".repeat(32))).start();
        assertThat(tocsin.skipping(5)
                        .until(this::problems, all -> !all.isEmpty())
                        .get(0)
                        .getString("message"))
                .contains("receiver pagerduty: its key is no longer configured", "close 1 incident there by hand", id);

        tocsin.stop();
        tocsin.config(receiver("ops", KEY)).start();
        tocsin.skipping(5).untilAsserted(() -> assertThat(problems()).isEmpty());
        assertThat(pagerDuty.incidents().get(id).state()).isEqualTo(State.ACKED);
        answer(id, "resolve");
        tocsin.skipping(5).until(() -> pagerDuty.incidents().get(id).state() == State.RESOLVED);
        assertThat(pagerDuty.incidents().get(id).opened()).isOne();

        tocsin.stop();
        assertThat(Files.readString(tocsin.data().resolve("tocsin.db"), StandardCharsets.ISO_8859_1))
                .contains("incident receivers")
                .doesNotContain(KEY);
    }
}

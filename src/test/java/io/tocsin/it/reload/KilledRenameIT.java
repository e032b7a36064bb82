package io.tocsin.it.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakePagerDuty.State;
import io.tocsin.fake.Fault;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.ProcessAppliance;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code kill -9} during a reload that renames a PagerDuty receiver in the configuration and in a routing table. Each incident is
 * opened once, stays open as long as its alerts, and ends with them.
 */
@Release
class KilledRenameIT {
    /** When the process is killed. Each moment has a rename and alerts of its own. */
    private enum Moment {
        NEVER,
        ONE_FILE_SAVED,
        BOTH_FILES_SAVED,
        RELOAD_ANSWERED,
        PAGERDUTY_FAILS,
        ALL_DELIVERED
    }

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);

    /** The state that each incident should have, by its key. */
    private final Map<String, State> expected = new HashMap<>();

    private Path table;
    private ProcessAppliance tocsin;

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    @Test
    void noIncidentIsLeftOpenOrOpenedTwice() throws IOException {
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/external", "routing/log")
                .folder();
        // each reload would run them
        Files.delete(rules.resolve("threshold/external.scenario.yaml"));
        Files.delete(rules.resolve("routing/log.scenario.yaml"));
        table = rules.resolve("routing/teams.csv");
        tocsin = new ProcessAppliance(folder, rules).set("store.degraded_after=10m");
        configure("pager");
        route("pager");
        tocsin.start();
        for (Moment moment : Moment.values()) {
            renameWithOpenIncidents(moment);
        }
        assertThat(tocsin.http().alerts("&state=firing")).isEmpty();
    }

    private void renameWithOpenIncidents(Moment moment) throws IOException {
        String round = String.valueOf(moment.ordinal());
        String firing = fire("firing" + round, "db1");
        String acknowledged = fire("acknowledged" + round, "db1");
        String ending = fire("ending" + round, "db1");
        String first = fire("shared" + round, "db1");
        String second = fire("shared" + round, "db2");
        assertThat(incident(second)).isEqualTo(incident(first));
        acknowledge(acknowledged);
        for (String id : List.of(firing, ending, first, second)) {
            expected.put(incident(id), State.TRIGGERED);
        }
        expected.put(incident(acknowledged), State.ACKED);
        awaitExpectedIncidents(moment + ", before the rename");

        rename(moment, "pager" + round, ending);
        expected.put(incident(ending), State.RESOLVED);
        awaitExpectedIncidents(moment + ", after the rename");

        for (String id : List.of(firing, acknowledged, first, second)) {
            end(id);
        }
        expected.replaceAll((key, state) -> State.RESOLVED);
        awaitExpectedIncidents(moment + ", after the alerts have ended");
    }

    /** @param ending an alert that is resolved on the way, as close to the kill as the moment allows */
    private void rename(Moment moment, String name, String ending) throws IOException {
        switch (moment) {
            case NEVER -> {
                reloadAs(name);
                end(ending);
            }
            case ONE_FILE_SAVED, BOTH_FILES_SAVED -> {
                end(ending);
                // however slow the test is, the process cannot read the files
                tocsin.freeze();
                configure(name);
                if (moment == Moment.BOTH_FILES_SAVED) {
                    route(name);
                }
                killAndStart();
                reloadAs(name);
            }
            case RELOAD_ANSWERED -> {
                reloadAs(name);
                killAndStart();
                end(ending);
            }
            case PAGERDUTY_FAILS -> {
                pagerDuty.play(Collections.nCopies(1000, Fault.serverError()).toArray(Fault[]::new));
                int requests = pagerDuty.requests();
                // its end waits under the former name
                end(ending);
                await().until(() -> pagerDuty.requests() > requests);
                reloadAs(name);
                await().until(() -> notifications().stream()
                        .anyMatch(one -> one.getString("receiver").equals(name)
                                && !one.getJsonArray("attempts").isEmpty()));
                killAndStart();
            }
            case ALL_DELIVERED -> {
                reloadAs(name);
                await().until(() -> notifications().stream()
                        .anyMatch(one -> one.getString("receiver").equals(name)));
                awaitExpectedIncidents(moment + ", before the kill");
                killAndStart();
                end(ending);
            }
        }
    }

    private void configure(String name) {
        tocsin.config("receivers: {log: {}, %s: {type: pagerduty, url: '%s', routing_key: %s}}"
                .formatted(name, pagerDuty.url(), "k".repeat(32)));
    }

    private void route(String name) throws IOException {
        Files.writeString(table, "node,receivers,escalate,group_wait\ndb*," + name + ",never,10m\n");
    }

    private void reloadAs(String name) throws IOException {
        configure(name);
        route(name);
        // 409 while the watcher of the files reloads them
        HttpCaller.Answer answer =
                await().until(() -> tocsin.http().post("/-/reload", new JsonObject()), one -> one.status() != 409);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }

    private void killAndStart() {
        tocsin.kill();
        await().until(() -> !pagerDuty.connected());
        pagerDuty.playNoMore();
        tocsin.start();
    }

    /** Returns the id of the alert, once PagerDuty has its incident. */
    private String fire(String type, String node) {
        send(message(type, node));
        String id = await().until(
                        () -> tocsin.http().alerts("&state=firing&alert_type=" + type + "&node=" + node),
                        found -> !found.isEmpty())
                .get(0)
                .getString("id");
        await().until(() -> pagerDuty.incidents().containsKey(incident(id)));
        return id;
    }

    private String incident(String alertId) {
        JsonObject shared = tocsin.http().alert(alertId).getJsonObject("incident");
        return shared == null ? alertId : shared.getString("id");
    }

    private void acknowledge(String id) {
        HttpCaller.Answer answer =
                tocsin.http().post("/api/v1/alerts/" + id + "/ack", JsonObject.of("acknowledged_by", "ann"));
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }

    /** Has the sender end an alert, and waits until that is stored. */
    private void end(String id) {
        JsonObject alert = tocsin.http().alert(id);
        send(message(alert.getString("alert_type"), alert.getString("node")).put("ended", true));
        await().until(() -> tocsin.http().alert(id).getString("state").equals("resolved"));
    }

    private static JsonObject message(String type, String node) {
        return JsonObject.of("type", "system_alert", "node", node, "alert_type", type, "severity", "critical");
    }

    /** Again while the cluster is being restored. */
    private void send(JsonObject message) {
        HttpCaller.Answer answer =
                await().until(() -> tocsin.http().post("/api/v1/telemetry", message), one -> one.status() != 503);
        assertThat(answer.status()).as(answer.body()).isEqualTo(202);
    }

    private List<JsonObject> notifications() {
        return tocsin.http().alerts("&state=firing,acknowledged,resolved").stream()
                .flatMap(alert -> tocsin
                        .http()
                        .get("/api/v1/alerts/" + alert.getString("id") + "/history")
                        .json()
                        .getJsonArray("notifications")
                        .stream())
                .map(JsonObject.class::cast)
                .toList();
    }

    /** Also waits until no event is left that could change them. */
    private void awaitExpectedIncidents(String when) {
        await(when).untilAsserted(() -> {
            assertExpectedIncidents();
            assertThat(notifications()).noneMatch(one -> one.getString("state").equals("pending"));
            assertExpectedIncidents();
        });
        assertThat(pagerDuty.incidents())
                .as(when)
                .allSatisfy(
                        (key, incident) -> assertThat(incident.opened()).as(key).isOne());
    }

    private void assertExpectedIncidents() {
        Map<String, State> states = new HashMap<>();
        pagerDuty.incidents().forEach((key, incident) -> states.put(key, incident.state()));
        assertThat(states).containsExactlyInAnyOrderEntriesOf(expected);
    }
}

package io.tocsin.it.reload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running Tocsin whose scrape job gets other labels while its databases are down. {@code -Dtocsin.targets=300} sets their number. */
@Slow
class RelabelledJobTest {
    private static final int TARGETS = Integer.getInteger("tocsin.targets", 3);

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);
    private final List<String> chat = new CopyOnWriteArrayList<>();
    private volatile int up;
    private int port;
    private LocalAppliance tocsin;

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    private void start() throws Exception {
        port = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    if (request.path().equals("/chat") && body.length() > 0) {
                        chat.add(body.toJsonObject().getString("change"));
                    }
                    request.response().end("pg_up " + up + "\n");
                }))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        Path rules = EditedRules.only(folder.resolve("rules"), "routing/log").folder();
        Files.writeString(rules.resolve("down.csv"), """
                alert,severity,metric,node,direction,limit,clear,hold,runbook
                down,critical,pg_up,*,equals,0,,0s,docs/runbooks/limits.md
                """);
        Files.writeString(rules.resolve("routing/teams.csv"), """
                type,labels,receivers,escalate
                down,team=db,db-chat,never
                down,,pagerduty,never
                """);
        tocsin = new LocalAppliance(folder, rules).withSkips();
        discover(Map.of());
        configure("{}");
        tocsin.start();
    }

    private void configure(String labels) {
        tocsin.config("""
                receivers:
                  pagerduty: {url: "%s", routing_key: "0123456789abcdef0123456789abcdef"}
                  db-chat: {type: webhook, url: "http://127.0.0.1:%d/chat", messages_per_minute: 60000, body: '{"change": "{{change}}"}'}
                collect:
                  scrape:
                    pg: {files: ["%s"], every: 15s, labels: %s}
                """.formatted(pagerDuty.url(), port, folder.resolve("targets.json"), labels));
    }

    private void discover(Map<String, String> labels) throws Exception {
        JsonArray groups = new JsonArray();
        for (int i = 0; i < TARGETS; i++) {
            JsonObject own = JsonObject.of("node", "db" + i, "instance", "db" + i + ":9187");
            labels.forEach(own::put);
            groups.add(JsonObject.of("targets", JsonArray.of("http://127.0.0.1:" + port + "/" + i), "labels", own));
        }
        Path next = Files.writeString(folder.resolve("next.json"), groups.encode());
        Files.move(next, folder.resolve("targets.json"), StandardCopyOption.ATOMIC_MOVE);
    }

    private List<JsonObject> alerts() {
        JsonArray all = tocsin.http().get("/api/v1/alerts?limit=1000").json().getJsonArray("alerts");
        return IntStream.range(0, all.size())
                .mapToObj(all::getJsonObject)
                .filter(alert -> alert.getString("alert_type").equals("down"))
                .toList();
    }

    /** Waits until all subjects end like this, and returns the state of each alert by its id. */
    private Map<String, String> awaitSubjects(String end) {
        tocsin.skipping(900)
                .untilAsserted(() -> assertThat(alerts())
                        .hasSize(TARGETS)
                        .allSatisfy(
                                alert -> assertThat(alert.getString("subject")).endsWith(end)));
        return alerts().stream().collect(Collectors.toMap(one -> one.getString("id"), one -> one.getString("state")));
    }

    @Test
    void alertsContinueOverAReloadARestartAndAnotherFileOfTargets() throws Exception {
        start();
        awaitSubjects("job=pg}");
        tocsin.skipping(900)
                .until(() -> tocsin.http().metric("tocsin_notifications_total{outcome=\"sent\",receiver=\"pagerduty\"")
                        >= TARGETS);
        Set<String> incidents = pagerDuty.incidents().keySet();
        for (JsonObject alert : alerts()) {
            assertThat(tocsin.run("ack", alert.getString("id")).code()).isZero();
        }
        Map<String, String> acknowledged = awaitSubjects("job=pg}");
        assertThat(acknowledged.values()).containsOnly("acknowledged");

        configure("{team: db}");
        tocsin.run("reload");
        assertThat(awaitSubjects("job=pg, team=db}")).isEqualTo(acknowledged);
        tocsin.skipping(900).until(() -> chat.size() == TARGETS);

        tocsin.stop();
        configure("{team: web, zone: a}");
        tocsin.start();
        assertThat(awaitSubjects("job=pg, team=web, zone=a}")).isEqualTo(acknowledged);

        discover(Map.of("team", "", "zone", ""));
        assertThat(awaitSubjects("job=pg}")).isEqualTo(acknowledged);
        assertThat(chat).hasSize(TARGETS).containsOnly("acknowledged");
        assertThat(pagerDuty.events())
                .noneMatch(event -> event.getString("event_action").equals("resolve"));

        up = 1;
        tocsin.skipping(900)
                .untilAsserted(() -> assertThat(pagerDuty.incidents().values())
                        .allMatch(one -> one.state() == FakePagerDuty.State.RESOLVED && one.opened() == 1));
        assertThat(pagerDuty.incidents()).containsOnlyKeys(incidents);
    }
}

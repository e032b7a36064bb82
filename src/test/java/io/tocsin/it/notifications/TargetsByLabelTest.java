package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.FakeSmtp;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.SampleMessages;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A label in the target of a receiver gives each team its channel. */
class TargetsByLabelTest {
    @Test
    void alertsReachTheChannelOfTheirTeamOrTheDefault(@TempDir Path folder) throws Exception {
        Vertx vertx = Vertx.vertx();
        FakeSlack slack = FakeSlack.start(vertx);
        FakeSmtp smtp = FakeSmtp.start(vertx);
        EditedRules rules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/slack");
        Path config = Files.writeString(folder.resolve("tocsin.yaml"), """
                receivers:
                  slack:
                    token: xoxb-fake
                    api: "%s"
                    channel: "#{{label.team}}"
                    allowed: [db, web]
                    default: "#alerts"
                  mail:
                    server: "127.0.0.1:%d"
                    from: a@example.org
                    to: ["{{label.team}}@example.org"]
                    allowed: [db]
                    default: [ops@example.org]
                    routed_like: slack
                """.formatted(slack.api(), smtp.port()));
        Map<String, String> sets =
                Map.of("http.port", "0", "hazelcast.enabled", "false", "collect.host.enabled", "false");
        Overrides overrides = new Overrides(rules.folder(), folder.resolve("data"));
        try (Appliance tocsin = Appliance.start(
                ConfigLoader.load(config, sets, Map.of(), overrides).settings(), Clock.systemUTC())) {
            HttpCaller http = new HttpCaller(tocsin.address());
            http.telemetry(component("n1", "db", "unhealthy"));
            http.telemetry(component("n2", "web", "unhealthy"));
            http.telemetry(component("n3", "general", "unhealthy"));

            await().untilAsserted(() -> {
                assertThat(posts(slack, "#db")).singleElement().asString().contains("n1");
                assertThat(posts(slack, "#web")).singleElement().asString().contains("n2");
                assertThat(posts(slack, "#alerts")).singleElement().asString().contains("n3");
                assertThat(smtp.messages())
                        .anyMatch(mail -> mail.contains("To: db@example.org") && mail.contains("n1: disk"))
                        .anyMatch(mail -> mail.contains("To: ops@example.org") && mail.contains("n2: disk"));
            });

            String id = http.get("/api/v1/alerts?node=n1")
                    .json()
                    .getJsonArray("alerts")
                    .getJsonObject(0)
                    .getString("id");
            http.post("/api/v1/alerts/" + id + "/ack", new JsonObject().put("acknowledged_by", "ann"));

            await().untilAsserted(() ->
                    assertThat(posts(slack, "#db")).singleElement().asString().contains("ann"));
            assertThat(slack.posts()).hasSize(3);
        } finally {
            vertx.close().await();
        }
    }

    private static JsonObject component(String node, String team, String status) {
        return SampleMessages.component(node, "disk", status)
                .put("ttl", "1h")
                .put("labels", new JsonObject().put("team", team));
    }

    private static List<String> posts(FakeSlack slack, String channel) {
        return slack.posts().values().stream()
                .filter(post -> post.getString("channel").equals(FakeSlack.idOf(channel)))
                .map(JsonObject::encode)
                .toList();
    }
}

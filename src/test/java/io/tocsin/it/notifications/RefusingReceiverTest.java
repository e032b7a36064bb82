package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.FakeSmtp;
import io.tocsin.fake.Fault;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.SampleMessages;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A receiver that refuses everything is an alert, which the others deliver. */
class RefusingReceiverTest {
    private static final String[] FAILS = {"receiver:slack fails", "HTTP 403"};

    @Test
    void mailAndWebhookReportThatSlackRefuses(@TempDir Path folder) throws Exception {
        Vertx vertx = Vertx.vertx();
        FakeSlack slack = FakeSlack.start(vertx)
                .play(Collections.nCopies(50, Fault.answer(403, "invalid_token"))
                        .toArray(Fault[]::new));
        FakeSmtp smtp = FakeSmtp.start(vertx);
        FakeChat chat = FakeChat.start(vertx, Instant::now, ChatContract.ANY);
        EditedRules editedRules = EditedRules.only(
                        folder.resolve("rules"), "threshold/component", "threshold/health_check", "routing/slack")
                .edit("threshold/health_check.drl", "holdFor(patience($c))", "holdFor(\"1s\")");
        Path config =
                Files.writeString(folder.resolve("tocsin.yaml"), """
                receivers:
                  slack: {url: "%s"}
                  mail: {server: "127.0.0.1:%d", from: a@example.org, to: [b@example.org], routed_like: slack}
                  team: {type: webhook, url: "%s", routed_like: slack}
                """.formatted(slack.url(), smtp.port(), chat.url()));
        Map<String, String> sets =
                Map.of("http.port", "0", "hazelcast.enabled", "false", "collect.host.enabled", "false");
        Overrides overrides = new Overrides(editedRules.folder(), folder.resolve("data"));
        try (Appliance tocsin = Appliance.start(
                ConfigLoader.load(config, sets, Map.of(), overrides).settings(), Clock.systemUTC())) {
            HttpCaller http = new HttpCaller(tocsin.address());
            http.telemetry(SampleMessages.component("n1", "disk", "unhealthy"));
            await().untilAsserted(() -> {
                assertThat(smtp.messages())
                        .anySatisfy(message -> assertThat(message).contains(FAILS));
                assertThat(chat.received())
                        .anySatisfy(message -> assertThat(message.body()).contains(FAILS));
            });
            await().untilAsserted(() -> {
                JsonObject refusing = http.get("/api/v1/receivers").json().getJsonArray("receivers").stream()
                        .map(JsonObject.class::cast)
                        .filter(one -> one.getString("receiver").equals("slack"))
                        .findFirst()
                        .orElseThrow();
                assertThat(refusing.getString("state")).isEqualTo("failing");
                assertThat(refusing.getInteger("given_up")).isPositive();
            });
        } finally {
            vertx.close().await();
        }
    }
}

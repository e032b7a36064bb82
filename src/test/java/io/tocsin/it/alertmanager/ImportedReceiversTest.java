package io.tocsin.it.alertmanager;

import static io.tocsin.it.RecordingHooks.alert;
import static io.tocsin.it.RecordingHooks.alerts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.fake.FakeOpsgenie;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.RecordingHooks;
import io.tocsin.notify.dispatch.AlertRefresher;
import io.tocsin.platform.clock.RunningClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What the receivers of an imported file get from a running appliance, beyond what is compared with Alertmanager. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class ImportedReceiversTest {
    private static final String FILE = """
            route:
              receiver: tickets
              group_by: [alertname]
              group_wait: 1s
              routes:
              - {match: {alertname: Chat}, receiver: chat}
              - {match: {alertname: Genie}, receiver: genie}
              - {match: {alertname: Gateway}, receiver: gateway}
              - {match: {alertname: Repeated}, repeat_interval: 1m}
            receivers:
            - {name: tickets, webhook_configs: [{url: "BASE/tickets"}]}
            - {name: gateway, discord_configs: [{webhook_url: "BASE/gateway"}]}
            - name: chat
              slack_configs:
              - api_url: BASE/chat
                title: '{{ .CommonAnnotations.summary }}'
                text: '{{ range .Alerts }}*Details:* {{ .Annotations.description }} <{{ .GeneratorURL }}|Graph> <{{ .Annotations.wiki }}|Wiki>{{ end }}'
            - name: genie
              opsgenie_configs:
              - api_url: GENIE
                api_key: KEY
                tags: 'prod,{{ .CommonLabels.team }},{{ .CommonLabels.missing }}'
                priority: '{{ if eq .CommonLabels.severity "critical" }}P1{{ else if eq .CommonLabels.severity "page" }}P2{{ else }}P4{{ end }}'
            """;

    @TempDir
    static Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final FakeOpsgenie opsgenie = new FakeOpsgenie(vertx, Instant::now);
    private final RunningClock time = new RunningClock();
    private RecordingHooks hooks;
    private LocalAppliance tocsin;

    @BeforeAll
    void start() throws IOException {
        hooks = new RecordingHooks();
        Path file = Files.writeString(
                folder.resolve("alertmanager.yml"),
                FILE.replace("BASE", "http://" + hooks.address())
                        .replace("GENIE", opsgenie.url().replace("v2/alerts", ""))
                        .replace("KEY", FakeOpsgenie.KEY));
        tocsin = AlertmanagerProgram.imported(folder, file)
                .set("receivers.gateway.preset=apprise")
                .withClock(time.clock())
                .start();
    }

    @AfterAll
    void stop() {
        tocsin.close();
        hooks.close();
        time.close();
        vertx.close().await();
    }

    /** Sends in batches as Prometheus does, and again after a 503, with which a busy Tocsin asks for that. */
    private void post(JsonObject... alerts) {
        for (int from = 0; from < alerts.length; from += 1000) {
            String batch = new JsonArray(List.of(alerts).subList(from, Math.min(from + 1000, alerts.length))).encode();
            int status = time.slowly(() -> await().until(
                            () -> tocsin.http()
                                    .post("/api/v2/alerts", "application/json", batch)
                                    .status(),
                            one -> one != 503));
            assertThat(status).isEqualTo(200);
        }
    }

    private static JsonObject ended(JsonObject alert) {
        return alert.copy().put("status", "resolved");
    }

    private List<JsonObject> bodies(String name) {
        return hooks.at("/tickets").stream()
                .filter(body -> name.equals(body.getJsonObject("groupLabels").getString("alertname")))
                .toList();
    }

    private JsonObject last(String name) {
        List<JsonObject> all = bodies(name);
        return all.get(all.size() - 1);
    }

    private void awaitStatuses(String name, String... statuses) {
        await().untilAsserted(() -> assertThat(alerts(last(name)).map(one -> one.getString("status")))
                .containsExactly(statuses));
    }

    @Test
    void groupOutlastsARestartAndLeavesOutWhatIsSilenced() {
        JsonObject first = alert("alertname=Disk job=a");
        post(
                first,
                alert("alertname=Disk job=b").put("annotations", JsonObject.of("queue", "a\nb", "", "x")),
                alert("alertname=Disk job=silenced"));
        awaitStatuses("Disk", "firing", "firing", "firing");
        var silence = tocsin.run("silence", "add", "job=silenced", "--for", "1h", "-m", "known");
        assertThat(silence.code()).as("%s", silence).isZero();
        tocsin.stop();
        Instant late = time.clock().instant().plus(AlertRefresher.LATE);
        time.skipping(AlertRefresher.LATE).until(() -> time.clock().instant().isAfter(late));
        tocsin.start();
        post(ended(first));
        awaitStatuses("Disk", "resolved", "firing");
        assertThat(last("Disk").getString("status")).isEqualTo("firing");
        assertThat(alerts(last("Disk")).toList().get(1).getJsonObject("annotations"))
                .isEqualTo(JsonObject.of("queue", "a\nb"));
    }

    @Test
    void groupIsRepeatedOnceAlthoughEachAlertHasItsOwnReminder() {
        post(alert("alertname=Repeated job=a"));
        awaitStatuses("Repeated", "firing");
        post(alert("alertname=Repeated job=b"));
        awaitStatuses("Repeated", "firing", "firing");
        time.skipping(Duration.ofSeconds(62)).until(() -> bodies("Repeated").size() == 3);
        assertThat(last("Repeated").getString("notification_reason")).isEqualTo("repeat interval elapsed");
        await().until(() -> history("Repeated").contains("a message about its group has repeated it"));
    }

    private String history(String name) {
        return tocsin.http().alerts("&state=firing,resolved&alert_type=" + name).stream()
                .map(one -> tocsin.run("why", one.getString("id")).out())
                .collect(Collectors.joining());
    }

    @Test
    @Release
    void groupOfFiveThousandArrivesWholeInFewMessages() {
        JsonObject[] all = IntStream.range(0, 5000)
                .mapToObj(i -> alert("alertname=Storm pod=p" + i))
                .toArray(JsonObject[]::new);
        post(all);
        await().until(() -> alerts(last("Storm")).count() == all.length);
        post(Stream.of(all).map(ImportedReceiversTest::ended).toArray(JsonObject[]::new));
        await().until(() -> last("Storm").getString("status").equals("resolved"));
        assertThat(bodies("Storm").stream()
                        .flatMap(RecordingHooks::alerts)
                        .filter(one -> one.getString("status").equals("resolved"))
                        .count())
                .isEqualTo(all.length);
        assertThat(bodies("Storm").size()).isLessThan(50);
    }

    @Test
    void annotationsOfAHundredKilobytesAreCutAndTheirAlertArrives() {
        String text = "a\u001b\n".repeat(34_000);
        post(alert("alertname=Long").put("annotations", JsonObject.of("description", text, "log", text)));
        awaitStatuses("Long", "firing");
        for (String name : List.of("description", "log")) {
            assertThat(last("Long").getJsonObject("commonAnnotations").getString(name))
                    .hasSize(4096)
                    .contains("\n")
                    .doesNotContain("\u001b")
                    .endsWith("…");
        }
    }

    @Test
    void slackReadsTheMarkupOfTheTemplateButNotOfTheAlertAndGetsNoEnd() {
        JsonObject alert = alert("alertname=Chat")
                .put(
                        "annotations",
                        JsonObject.of("summary", "Slow", "description", "one\ntwo <!here>", "wiki", "!channel"));
        post(alert);
        JsonObject message = await().until(() -> hooks.last("/chat"), Objects::nonNull);
        JsonObject text = message.getJsonArray("attachments")
                .getJsonObject(0)
                .getJsonArray("blocks")
                .getJsonObject(1)
                .getJsonObject("text");
        assertThat(message.getString("text")).isEqualTo("⚠️ Slow");
        assertThat(text.getString("type")).isEqualTo("mrkdwn");
        assertThat(text.getString("text"))
                .isEqualTo(
                        "*Details:* one\ntwo &lt;!here&gt; <http://127.0.0.1:9/graph?g0.expr=up&amp;g0.tab=1|Graph> <\u200b!channel|Wiki>");
        post(ended(alert));
        await().until(() -> history("Chat").contains("send_resolved: false"));
        assertThat(hooks.at("/chat")).hasSize(1);
    }

    @Test
    void opsgenieGetsThePriorityAndTagsOfTheTemplates() {
        post(alert("alertname=Genie severity=page team=db"));
        await().until(() -> !opsgenie.pages.isEmpty());
        assertThat(opsgenie.pages).containsExactly("P2");
        assertThat(opsgenie.open.values().iterator().next().getJsonArray("tags"))
                .containsExactly("prod", "db");
    }

    @Test
    void endReplacesWhatWaitsForAFailingServiceBehindApprise() {
        hooks.respond("/gateway", 424);
        JsonObject alert = alert("alertname=Gateway severity=critical");
        post(alert);
        time.skipping(Duration.ofSeconds(40)).until(() -> hooks.at("/gateway").size() == 3);
        post(ended(alert));
        await().until(() -> hooks.at("/gateway").size() > 3);
        assertThat(hooks.at("/gateway").get(3).getString("type")).isEqualTo("success");
        await().until(() -> tocsin.http().alerts("").toString().contains("424"));
    }
}

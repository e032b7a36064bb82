package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import io.tocsin.Release;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.SignedRequest;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.fleet.FleetBrowser;
import io.tocsin.platform.clock.RunningClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two teams lose a switch that belongs to neither. Their people respond, and change their minds, in every place that allows it. */
@Release
class HandBackIT {
    private static final String PUBLIC = "https://tocsin.example.org";

    @TempDir
    Path folder;

    private final RunningClock time = new RunningClock();
    private final Vertx vertx = Vertx.vertx();
    private final FakePagerDuty pagerDuty = FakePagerDuty.start(vertx, time.clock()::instant);
    private final Map<String, FakeChat> chats = new TreeMap<>();
    private LocalAppliance tocsin;
    private Path rules;
    private String id;

    @BeforeEach
    void start() throws Exception {
        rules = EditedRules.shipped(folder.resolve("rules")).folder();
        Files.writeString(rules.resolve("routing/teams.csv"), """
                labels,severity,receivers,escalate
                team=db,critical,db-chat ann,ann after 15m
                team=db,,db-chat,never
                team=shop,critical,bob,bob after 15m
                team=web,critical,cem,never
                """);
        StringBuilder config = new StringBuilder("""
                http: {link: "%s"}
                telemetry: {record: true}
                oncall:
                  ack_for: 4h
                  people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, cem: {receivers: [cem-phone]}}
                receivers:
                  pagerduty: {url: "%s", routing_key: %s, webhook_secret: "%s", api: "%s", api_key: "%s"}
                """.formatted(
                PUBLIC, pagerDuty.url(), "k".repeat(32), SignedRequest.SECRET, pagerDuty.api(), FakePagerDuty.API_KEY));
        for (String name : List.of("ann-phone", "bob-phone", "cem-phone", "db-chat")) {
            chats.put(name, FakeChat.start(vertx, time.clock()::instant, ChatContract.NTFY));
            config.append("  %s: {type: webhook, preset: ntfy, url: \"%s\"}\n"
                    .formatted(name, chats.get(name).url()));
        }
        tocsin = new LocalAppliance(folder, rules)
                .config(config.toString())
                .withClock(time.clock())
                .start();
    }

    @AfterEach
    void stop() {
        tocsin.close();
        time.close();
        vertx.close().await();
    }

    @Test
    void peopleChangeTheirMinds() {
        switchFails();
        acknowledgedAtPagerDutyAndWithdrawnByACommand();
        try (Browser.Tab tab = Browser.open(tocsin.url() + "/#/alerts/" + id, Browser.Look.WIDE, "eve")) {
            changedAndPassedOnInTheWebUi(tab);
            bothTeamsAcknowledgeAndOneWithdrawsByItsLink(tab);
        }
        tocsin.stop();
        PackagedJar.Result replay = tocsin.run(
                "replay",
                "--rules",
                rules.toString(),
                tocsin.data().resolve("recordings").toString());
        assertThat(replay.code()).as(replay.all()).isZero();
        assertThat(replay.all()).as("only the second withdrawal is refused").contains("1 of 15 acknowledgements");
    }

    @Test
    void thirdTeamDoesNotPageTheDefaultRouteBeforeItsNextLevel() {
        switchFails();
        tocsin.run("ack", id, "--by", "ann");
        tocsin.run("ack", id, "--by", "bob");
        await().until(() -> pagerDuty.incidents().get(id).state() == FakePagerDuty.State.ACKED);

        nodesFail(Map.of("web-1", "web"), 3);
        awaitMessage("cem-phone", "sw1");
        time.skipping(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(tocsin.http()
                                .get("/api/v1/alerts/" + id + "/history")
                                .json()
                                .encode())
                        .contains("further consequences do not page again"));
        assertThat(pagerDuty.incidents().get(id).state()).isEqualTo(FakePagerDuty.State.ACKED);

        time.skipping(Duration.ofMinutes(5))
                .until(() -> pagerDuty.incidents().get(id).opened() == 2);
    }

    private void checksFail(Map<String, String> teams, String ttl) {
        teams.forEach((node, team) -> tocsin.http().telemetry(new JsonObject("""
                {"type": "health_check", "node": "%s", "check_name": "node", "result": "timeout", "ttl": "%s",
                 "details": {"observer": "t1", "node_connection": "none"}, "labels": {"switch": "sw1", "team": "%s"}}
                """.formatted(node, ttl, team))));
    }

    private void nodesFail(Map<String, String> teams, int downInAll) {
        // a node is down once it has been silent for as long as its check is valid
        time.skipping(Duration.ofMinutes(3)).until(() -> {
            checksFail(teams, "40s");
            return tocsin.http().alerts("&alert_type=node_failure&state=firing").size() == downInAll;
        });
        checksFail(teams, "5h");
    }

    private void switchFails() {
        nodesFail(Map.of("db-1", "db", "shop-1", "shop"), 2);
        awaitMessage("ann-phone", "sw1");
        awaitMessage("bob-phone", "sw1");
        awaitMessage("db-chat", "sw1");
        await().until(() -> !pagerDuty.incidents().isEmpty());
        id = tocsin.http().alerts("&alert_type=nodes_unreachable").get(0).getString("id");
    }

    private void acknowledgedAtPagerDutyAndWithdrawnByACommand() {
        tocsin.http()
                .callBack(pagerDuty.event(
                        "incident.acknowledged", id, "PABC123", time.clock().instant()));
        await().until(() -> alert().getString("state").equals("acknowledged"));
        assertThat(alert().getInstant("ack_expires_at"))
                .isEqualTo(alert().getInstant("acknowledged_at").plusSeconds(4 * 3600));

        assertThat(tocsin.run("unack", id, "--by", "eve", "-m", "wrong <key>").out())
                .contains("acknowledgement withdrawn");
        PackagedJar.Result again = tocsin.run("unack", id);
        assertThat(again.code()).isEqualTo(1);
        assertThat(again.err()).contains("is not acknowledged");
        await().until(() -> pagerDuty.incidents().get(id).opened() == 2);
        assertThat(pagerDuty.incidents().get(id).state()).isEqualTo(FakePagerDuty.State.TRIGGERED);
    }

    private void changedAndPassedOnInTheWebUi(Browser.Tab tab) {
        Page page = tab.page();
        assertThat(page.locator(".ack-form option").first()).hasText("for 4 h");
        tocsin.run("ack", id, "--by", "eve", "--for", "forever");
        assertThat(alert().getString("ack_expires_at")).isNull();
        page.click("[data-act=ack-for]");
        page.click("dialog .primary");
        assertThat(page.getByText("Duration changed")).isVisible();
        assertThat(alert().getInstant("ack_expires_at"))
                .isBefore(time.clock().instant().plusSeconds(1801));
        FleetBrowser.inspect(tab, "acknowledged");

        page.click("[data-act=unack]");
        page.fill("dialog input", "on a train");
        FleetBrowser.inspect(tab, "withdraw");
        page.click("dialog .primary");
        assertThat(page.getByText("withdrawn by eve: on a train")).isVisible();
        awaitMessage("db-chat", "on a train");

        assertThat(tocsin.run("ack", id, "--by", "eve").out()).doesNotContain("no change");
        assertThat(tocsin.run("ack", id, "--by", "eve").out()).contains("no change, already acknowledged");
        assertThat(tocsin.run("ack", id, "--by", "eve").err()).doesNotContain("note");
        assertThat(tocsin.run("ack", id, "--by", "eve", "-m", "on it").err())
                .contains("your note was added to the alert; ./tocsin note " + id);
        assertThat(page.locator("[data-act=unack]")).isVisible();
        page.click("[data-act=escalate]");
        page.selectOption("dialog select", "cem");
        page.click("dialog .primary");
        awaitMessage("cem-phone", "Escalated");
        assertThat(alert().getString("state")).isEqualTo("firing");
    }

    private void bothTeamsAcknowledgeAndOneWithdrawsByItsLink(Browser.Tab ui) {
        String link = chats.get("ann-phone").received().get(0).headers().get("Click");
        try (Browser.Tab phone = Browser.open(link.replace(PUBLIC, tocsin.url()), Browser.Look.PHONE, null)) {
            Page page = phone.page();
            page.click("button.ack");
            awaitMessage("db-chat", "Acknowledged by ann");
            assertThat(tocsin.run("ack", id, "--by", "bob").out()).contains("its escalation pauses");
            assertThat(tocsin.run("alerts").out()).contains("acked by teams");
            await().until(() -> pagerDuty.incidents().get(id).state() == FakePagerDuty.State.ACKED);

            page.click(".duration button");
            assertThat(page.locator(".notice")).hasText("Acknowledged by ann for 30m. Escalation has stopped.");
            FleetBrowser.inspect(phone, "answer");
            assertThat(ui.page().locator(".who-knows")).containsText("ann has acknowledged it for ann, db-chat");
            assertThat(ui.page().getByText("paused, acknowledged by ann, bob")).isVisible();
            FleetBrowser.inspect(ui, "shared-cause");
            assertThat(tocsin.run("why", id).out()).contains("for bob by bob");
            assertThat(tocsin.http().get("/api/v1/problems").json().encode())
                    .contains("\"acknowledged_for_teams_by\":[\"ann\",\"bob\"]");

            page.click("button.unack");
            assertThat(page.locator(".notice")).containsText("is withdrawn");
        }
        awaitMessage("db-chat", "withdrawn by ann");
        assertThat(alert().getString("next_escalation_at")).isNotNull();
    }

    private JsonObject alert() {
        return tocsin.http().alert(id);
    }

    private void awaitMessage(String receiver, String text) {
        time.skipping(Duration.ofSeconds(30))
                .untilAsserted(() ->
                        assertThat(chats.get(receiver).received().toString()).contains(text));
    }
}

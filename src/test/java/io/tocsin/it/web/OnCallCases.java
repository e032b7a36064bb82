package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.options.AriaRole;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.FakeSmtp;
import io.tocsin.fake.FakeTokenEndpoint;
import io.tocsin.fake.SignedRequest;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.SampleMessages;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An escalation from Slack to the person on call by mail, then to the second one by push message, who acknowledges by its
 * link on a phone without a log-in. All others are notified of the acknowledgement. The mail server takes tokens
 * only, and one of its mailboxes is full. The next alert is acknowledged at PagerDuty, after a crash.
 */
class OnCallCases {
    private static final String LINK = "https://tocsin.example.org";

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private LocalAppliance tocsin;

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    @Test
    void alertReachesOnePersonAfterTheOtherUntilOneAnswersByTheLink() throws Exception {
        FakeSlack slack = FakeSlack.start(vertx);
        FakeTokenEndpoint tokens = FakeTokenEndpoint.start(vertx, Instant::now);
        FakeSmtp smtp = FakeSmtp.start(vertx)
                .requireToken(tokens, "t@example.org")
                .answer("RCPT TO:<full@", "452 4.2.2 mailbox full");
        FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);
        FakeChat phone = FakeChat.start(vertx, Instant::now, ChatContract.NTFY);
        Path rules = EditedRules.only(
                        folder.resolve("rules"),
                        "threshold/memory",
                        "escalation/ladder_critical",
                        "routing/slack",
                        "routing/pagerduty")
                .withShortTimes()
                // repeated every few seconds while the browser starts, the last level would use up the rates of the
                // receivers
                .edit("escalation/ladder_critical.drl", "seconds(3)", "minutes(15)")
                .folder();
        LocalDate yesterday = LocalDate.now(ZoneOffset.UTC).minusDays(1);
        tocsin = new LocalAppliance(folder, rules)
                .config(String.join(
                        "\n",
                        "receivers:",
                        "  log: {}",
                        "  slack: {url: \"" + slack.url() + "\"}",
                        "  ann-mail: {type: mail, server: \"127.0.0.1:" + smtp.port()
                                + "\", from: t@example.org, to: [ann@example.org, full@example.org], link: \"" + LINK
                                + "\",",
                        "    user: t@example.org, oauth: {tenant: example.org, token_url: \"" + tokens.url()
                                + "\", client_id: " + FakeTokenEndpoint.CLIENT_ID + ", client_secret: \""
                                + FakeTokenEndpoint.CLIENT_SECRET + "\"}}",
                        "  pagerduty: {url: \"" + pagerDuty.url() + "\", routing_key: " + "k".repeat(32)
                                + ", webhook_secret: \"" + SignedRequest.SECRET + "\", link: \"" + LINK + "\"}",
                        "  bob-phone: {type: webhook, preset: ntfy, url: \"" + phone.url() + "\", link: \"" + LINK
                                + "\"}",
                        "oncall:",
                        "  people: {ann: {receivers: [ann-mail]}, bob: {receivers: [bob-phone]}}",
                        "  rotas:",
                        "    oncall: {people: [ann, bob], from: " + yesterday + "}",
                        "    manager: {people: [bob, ann], from: " + yesterday + "}",
                        ""))
                .start();
        JsonArray rotas = tocsin.http().get("/api/v1/oncall").json().getJsonArray("rotas");
        assertThat(rotas.encode()).contains("ann", "bob");

        tocsin.http().telemetry(SampleMessages.memory("n1", 97).put("ttl", "10m"));
        await().until(() -> !slack.messages().isEmpty());
        await().until(() -> !smtp.messages().isEmpty());
        assertThat(smtp.messages().get(0)).contains("To: ann@example.org", "oncall (ann)");
        await().until(() -> !phone.received().isEmpty());
        String link = answerLink(phone.received().get(0));

        try (Browser.Tab tab = Browser.open(link.replace(LINK, tocsin.url()), Browser.Look.PHONE, null)) {
            assertThat(tab.page().locator("body")).containsText("memory at 97 %");
            assertThat(Browser.barriers(tab.page())).isEmpty();
            assertThat(tab.page().evaluate("document.documentElement.scrollWidth"))
                    .isEqualTo(Browser.Look.PHONE.width());
            tab.page()
                    .getByRole(
                            AriaRole.BUTTON,
                            new com.microsoft.playwright.Page.GetByRoleOptions().setName("Acknowledge"))
                    .click();
            assertThat(tab.page().locator("body")).containsText("Acknowledged by bob");
            assertThat(tab.complaints()).isEmpty();
        }

        JsonObject alert = tocsin.http().alerts("&node=n1").get(0);
        assertThat(alert.getString("state")).isEqualTo("acknowledged");
        assertThat(alert.getString("acknowledged_by")).isEqualTo("bob");
        await().untilAsserted(() ->
                assertThat(smtp.messages()).last().asString().containsIgnoringCase("acknowledged by bob"));
        await().untilAsserted(() ->
                assertThat(slack.messages()).last().asString().containsIgnoringCase("acknowledged by bob"));

        nextAlertIsAcknowledgedAtPagerDutyAfterACrash(pagerDuty);
        assertThat(List.of(slack.violations(), phone.violations(), tokens.violations(), pagerDuty.violations()))
                .allMatch(List::isEmpty);
    }

    private void nextAlertIsAcknowledgedAtPagerDutyAfterACrash(FakePagerDuty pagerDuty) {
        tocsin.http().telemetry(SampleMessages.memory("n2", 98).put("ttl", "10m"));
        await().until(() -> pagerDuty.incidents().size() == 2);
        String key = List.copyOf(pagerDuty.incidents().keySet()).get(1);
        tocsin.http().callBack(pagerDuty.event("incident.triggered", key, null, Instant.now()));
        // the event is also accepted if the store takes seconds
        await().until(this::incidentIsStored);

        tocsin.restartAsAfterACrash();
        tocsin.http().callBack(pagerDuty.event("incident.acknowledged", key, "PABC123", Instant.now()));
        assertThat(tocsin.http().alerts("&node=n2").get(0).getString("acknowledged_by"))
                .isEqualTo("name of PABC123");
    }

    private boolean incidentIsStored() throws SQLException {
        try (Connection store = DriverManager.getConnection(
                        "jdbc:sqlite:" + tocsin.data().resolve("tocsin.db"));
                Statement statement = store.createStatement();
                ResultSet rows = statement.executeQuery("SELECT id FROM service_incident")) {
            return rows.next();
        }
    }

    private static String answerLink(FakeChat.Received message) {
        JsonArray actions = new JsonArray(message.headers().get("Actions"));
        return actions.getJsonObject(actions.size() - 1).getString("url");
    }
}

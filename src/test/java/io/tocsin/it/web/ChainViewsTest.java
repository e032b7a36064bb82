package io.tocsin.it.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.PackagedJar;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One fault is one problem in commands, tools, reports and the page behind a link, and a response says what it covers. */
@Slow
class ChainViewsTest {
    private static final String FORM = "application/x-www-form-urlencoded";

    @TempDir
    Path folder;

    private Chain chain;
    private HttpCaller http;

    @BeforeEach
    void start() throws IOException {
        chain = new Chain(folder);
        http = chain.tocsin.http();
    }

    @AfterEach
    void stop() {
        chain.close();
    }

    @Test
    void groupIsOneProblemFromItsPageToItsReport() {
        String redis = chain.failTogether();
        String shop = chain.firing("component_unhealthy", "shop");

        assertThat(run("alerts")).contains("└ probably because of it: shop fails, and ", "1 problem with 3 alerts");
        assertThat(run("alerts", "--unfold")).contains("grouped", "└ probably because Redis is down on db-1");
        assertThat(run("status"))
                .containsPattern(
                        "problems +1 🚨 critical\\s+Redis is down on db-1; probably because of it: shop fails");
        assertThat(run("why", redis)).containsPattern("pages for +" + shop + "  shop fails");
        assertThat(run("why", shop))
                .containsPattern("probably because +" + redis)
                .containsPattern("grouped with +" + redis);
        assertThat(http.callTool("list_alerts", new JsonObject()).body()).contains("led_by", "Redis is down on db-1");
        assertThat(http.callTool("why_alert", JsonObject.of("alert_id", redis)).body())
                .contains("shop fails");
        assertThat(activeAtAlertmanager()).singleElement().asString().contains("redis_down", "shop fails");

        assertThat(run("ack", redis, "--by", "ann")).contains("also covers " + shop + "  shop fails");
        chain.redis(1);
        chain.proxy(1);
        chain.site("shop", "healthy", "shop");
        chain.time
                .skipping(Duration.ofMinutes(3))
                .until(() -> http.alerts("&state=firing,acknowledged").isEmpty());
        assertThat(run("alerts", "--since", "1d")).contains("1 problem with 3 alerts");

        chain.tocsin.stop();
        assertThat(run(
                        "replay",
                        "--rules",
                        chain.rules.toString(),
                        chain.tocsin.data().resolve("recordings").toString()))
                .containsPattern("by group +[1-9]");
    }

    @Test
    void siteThatHasPagedFirstStaysOneProblemWithItsCause() {
        chain.site("shop", "unhealthy", "shop");
        String shop = chain.firing("component_unhealthy", "shop");
        String link = chain.link("shop");
        chain.redis(0);
        chain.firing("redis_down", "db-1");

        await().untilAsserted(() -> assertThat(run("alerts"))
                .contains(shop.substring(0, 6), "└ probably because Redis is down on db-1", "1 problem with 2 alerts"));
        assertThat(http.get(link).body()).contains("<dt>Probably because</dt><dd>Redis is down on db-1</dd>");

        chain.redis(1);
        chain.site("shop", "healthy", "shop");
        chain.time
                .skipping(Duration.ofMinutes(3))
                .until(() -> http.alerts("&state=firing").isEmpty());
        assertThat(run("alerts", "--since", "1d")).contains("1 problem with 2 alerts");
    }

    @Test
    void linkCoversOnlyWhatItsMessagesHaveNamed() {
        String redis = chain.failTogether();
        String link = chain.link("Redis");
        chain.site("wiki", "unhealthy", "shop");
        String wiki = chain.firing("component_unhealthy", "wiki");
        chain.link("wiki");
        await().untilAsserted(() -> assertThat(
                        report().getJsonArray("people").getJsonObject(0).getMap())
                .as("the message about the wiki wakes nobody")
                .containsEntry("messages", 2)
                .containsEntry("pages", 1));

        assertThat(chain.followers(redis)).as("the web UI").allMatch(one -> one.getBoolean("covered"));
        assertThat(http.get(link).body())
                .contains("Acknowledge also covers:</b> shop fails, and ", "Not included:</b> wiki fails.");
        assertThat(http.post(link, FORM, "answer=ack").body()).containsPattern("This also covers: [^<]*shop fails");

        assertThat(http.alerts("&state=firing"))
                .extracting(one -> one.getString("id"))
                .containsExactly(wiki);
        assertThat(run("alerts")).contains("2 problems with 4 alerts");
    }

    @Test
    void alertsThatOutlastTheirLeaderAreOneProblemAndActive() {
        String redis = chain.failTogether();
        chain.redis(1);
        chain.time
                .skipping(Duration.ofMinutes(3))
                .until(() -> http.alert(redis).getString("state").equals("resolved"));

        assertThat(run("alerts")).contains("1 problem with 2 alerts", "shop");
        assertThat(run("why", redis)).contains("at its end: Not known to be back yet: \"shop fails\"");
        assertThat(activeAtAlertmanager()).isNotEmpty();
    }

    @Test
    void silencedWarningsPageWhenTheyTurnCritical() {
        disk("by-link", 90, "");
        String byLink = chain.firing("disk_usage", "by-link");
        String link = chain.link("by-link");
        disk("by-id", 90, "");
        disk("labelled", 90, "\"severity\": \"minor\"");
        disk("full", 97, "");
        List<String> ids = List.of("by-id", "labelled", "full").stream()
                .map(node -> chain.firing("disk_usage", node))
                .toList();

        assertThat(http.post(link, FORM, "answer=silence").body()).contains("is notified if it gets more severe");
        assertThat(run("silence", "add", ids.get(0), ids.get(1), ids.get(2), "--for", "1d", "--by", "ann"))
                .contains("silenced 3 alerts");
        assertThat(run("silence", "list")).contains(" severity=~\"info|warning\"", "__severity__=~\"info|warning\"");
        await().until(() ->
                http.alerts("&alert_type=disk_usage").stream().allMatch(one -> one.getValue("suppression") != null));

        disk("by-link", 97, "");
        disk("by-id", 97, "");
        disk("labelled", 97, "\"severity\": \"minor\"");
        chain.time
                .skipping(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(http.alerts("&alert_type=disk_usage&severity=critical"))
                        .extracting(one -> one.getString("id"), one -> one.getValue("suppression") != null)
                        .containsExactlyInAnyOrder(
                                tuple(byLink, false),
                                tuple(ids.get(0), false),
                                tuple(ids.get(1), false),
                                tuple(ids.get(2), true)));
    }

    @Test
    void linkOfAWarningSilencesACriticalAlertOnlyOnceItHasShownThat() {
        disk("db-2", 90, "");
        String id = chain.firing("disk_usage", "db-2");
        String link = chain.link("db-2");
        assertThat(http.get(link).body()).contains("formaction=\"?severity=warning\"");
        disk("db-2", 97, "");
        chain.time
                .skipping(Duration.ofMinutes(3))
                .until(() -> http.alert(id).getString("severity").equals("critical"));

        for (String pressed : List.of(link, link + "?severity=warning", link + "?severity=nonsense")) {
            assertThat(http.post(pressed, FORM, "answer=silence").body())
                    .contains(
                            "Not silenced, because the alert has become critical", "formaction=\"?severity=critical\"");
        }
        assertThat(http.post(link + "?severity=critical", FORM, "answer=silence")
                        .status())
                .isEqualTo(200);
        await().until(() -> http.alert(id).getValue("suppression") != null);
    }

    private void disk(String node, int percent, String labels) {
        chain.send("""
                {"type": "resource_usage", "node": "%s", "resource_type": "disk", "usage_percent": %d, "labels": {%s}}""".formatted(node, percent, labels));
    }

    private JsonObject report() {
        return http.get("/api/v1/report?since=1d").json();
    }

    private List<Object> activeAtAlertmanager() {
        return new JsonArray(http.get("/api/v2/alerts?inhibited=false").body())
                .stream().toList();
    }

    private String run(String... words) {
        PackagedJar.Result result = chain.tocsin.run(words);
        assertThat(result.code()).as(result.all()).isZero();
        return result.all();
    }
}

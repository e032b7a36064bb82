package io.tocsin.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakeSlack;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Nodes that report only their changes, a rule that pages for each at once, and the PagerDuty and Slack that are notified. */
public final class PagedNodes implements AutoCloseable {
    private static final String RULES = """
            package rules;

            import io.tocsin.model.*;

            /** A component has failed. Runbook: none, as nobody repairs it. */
            rule "shop is unhealthy"
            when
                $c : ComponentHealth(component == "shop", status == HealthStatus.UNHEALTHY)
            then
                insertLogical(Finding.of("broken", $c).critical("it is broken"));
            end

            /** Each failure has an incident of its own. Runbook: none, as it only routes. */
            rule "a broken component pages"
            when
                $a : Alert(state != AlertState.PENDING, alertType == "broken")
            then
                insertLogical(new Route($a.id(), "pagerduty"));
                insertLogical(new Route($a.id(), "slack"));
            end
            """;

    /** {@code check} asks for one. */
    private static final String SCENARIO = """
            description: a broken component pages
            cases:
            - name: unhealthy pages
              timeline:
              - at: 0s
                send: {type: component_health, node: n1, component: shop, status: unhealthy}
              - at: 1s
                expect:
                  alerts: [{alert_type: broken, node: n1, state: firing}]
            - name: healthy does not
              timeline:
              - at: 0s
                send: {type: component_health, node: n1, component: shop, status: healthy}
              - at: 1s
                expect: {alerts: []}
            """;

    private final Vertx vertx = Vertx.vertx();
    private final FakeSlack slack = FakeSlack.start(vertx);
    private final FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);

    /** Writes the rules into a folder, and returns it. */
    public static Path rules(Path folder) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("site")).resolve("broken.drl"), RULES);
        Files.writeString(folder.resolve("site/broken.scenario.yaml"), SCENARIO);
        return folder;
    }

    /** The receivers, and a time to live that outlasts a test. */
    public String config() {
        return ProcessAppliance.receiverSection(slack.url(), pagerDuty.url()) + "telemetry: {default_ttl: 2h}\n";
    }

    /** Sends the status of a node, which is in the cluster of its own name, so that the nodes spread over the members. */
    public void report(HttpCaller member, String node, String status) {
        await().untilAsserted(() ->
                member.telemetry(SampleMessages.component(node, "shop", status).put("cluster", node)));
    }

    /** Has nodes fail, and waits for their incidents. */
    public void fail(HttpCaller member, List<String> nodes) {
        nodes.forEach(node -> report(member, node, "unhealthy"));
        await().untilAsserted(() -> assertThat(openIncidents()).containsAll(nodes));
    }

    /** Has nodes recover, and waits for the end of their incidents. */
    public void recover(HttpCaller member, List<String> nodes) {
        nodes.forEach(node -> report(member, node, "healthy"));
        await().untilAsserted(() -> assertThat(openIncidents()).doesNotContainAnyElementsOf(nodes));
    }

    private List<String> openIncidents() {
        return pagerDuty.incidents().values().stream()
                .filter(incident -> incident.state() != FakePagerDuty.State.RESOLVED)
                .map(PagedNodes::node)
                .toList();
    }

    private static String node(FakePagerDuty.Incident incident) {
        return incident.payload().getString("source");
    }

    public void acknowledge(HttpCaller member, String node) {
        String id = member.alerts("&state=firing&node=" + node).get(0).getString("id");
        post(member, "/api/v1/alerts/" + id + "/ack", JsonObject.of("acknowledged_by", "ann"));
    }

    public void silence(HttpCaller member, String node) {
        post(
                member,
                "/api/v1/silences",
                JsonObject.of("matchers", "node=" + node, "for", "2h", "created_by", "ann", "comment", "work"));
    }

    public void assertSilenced(HttpCaller member, String node) {
        JsonObject silence =
                member.get("/api/v1/silences").json().getJsonArray("silences").getJsonObject(0);
        assertThat(silence.getString("state")).isEqualTo("active");
        assertThat(silence.getJsonArray("matchers")).containsExactly("node=\"" + node + "\"");
    }

    private static void post(HttpCaller member, String path, JsonObject body) {
        var answer = await().until(() -> member.post(path, body), one -> one.status() != 503);
        assertThat(answer.status()).as(answer.body()).isBetween(200, 201);
    }

    /** Waits until a member lists alerts in a state for exactly these nodes. */
    public void awaitListed(HttpCaller member, String state, List<String> nodes) {
        await().untilAsserted(() -> assertThat(member.alerts("&state=" + state))
                .filteredOn(alert -> alert.getString("alert_type").equals("broken"))
                .extracting(alert -> alert.getString("node"))
                .containsExactlyInAnyOrderElementsOf(nodes));
    }

    /** Waits until a member lists the alert {@code member_problem} with some words. */
    public void awaitProblem(HttpCaller member, String words) {
        await().untilAsserted(() -> assertThat(member.alerts("&state=firing"))
                .filteredOn(alert -> alert.getString("alert_type").equals("member_problem"))
                .extracting(alert -> alert.getString("message"))
                .anyMatch(message -> message.contains(words)));
    }

    /** Each of these nodes has had one incident, which was opened once and is resolved, and no other node has had any. */
    public void assertOneClosedIncidentEach(List<String> nodes) {
        assertThat(pagerDuty.incidents().values())
                .allMatch(incident -> incident.opened() == 1 && incident.state() == FakePagerDuty.State.RESOLVED)
                .extracting(PagedNodes::node)
                .containsExactlyInAnyOrderElementsOf(nodes);
        assertThat(pagerDuty.violations()).isEmpty();
    }

    /** How many events and messages the two receivers have had. */
    public int notifications() {
        return pagerDuty.events().size() + slack.messages().size();
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}

package io.tocsin.it.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.platform.clock.RunningClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An appliance with the shipped rules, in which sites depend on the Redis of db-1. Ann gets all alerts, except those of the team blog. */
final class Chain implements AutoCloseable {
    private static final Pattern LINK = Pattern.compile("/answer/[\\w.-]++");

    final RunningClock time = new RunningClock();
    final LocalAppliance tocsin;
    final Path rules;
    private final Vertx vertx = Vertx.vertx();
    private final FakeChat ann = FakeChat.start(vertx, time.clock()::instant, ChatContract.NTFY);
    private final FakeChat bob = FakeChat.start(vertx, time.clock()::instant, ChatContract.NTFY);

    Chain(Path folder) throws IOException {
        rules = EditedRules.shipped(folder.resolve("rules")).folder();
        Files.writeString(rules.resolve("routing/teams.csv"), """
                labels,receivers,escalate
                team=blog,bob,never
                ,ann,bob after 1h
                """);
        tocsin = new LocalAppliance(folder, rules)
                .config("""
                        http: {link: "https://tocsin.example.org"}
                        telemetry: {record: true}
                        oncall:
                          # the clock begins at the real time, as the browser's does, and warnings would wait at night
                          quiet_hours: none
                          people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}}
                        receivers:
                          ann-phone: {type: webhook, preset: ntfy, url: "%s"}
                          bob-phone: {type: webhook, preset: ntfy, url: "%s"}
                        """.formatted(ann.url(), bob.url()))
                .withClock(time.clock())
                .start();
    }

    /** Lets Redis, a proxy and the shop fail together, and returns the id of the alert about Redis once Ann has its message. */
    String failTogether() {
        redis(0);
        proxy(0);
        site("shop", "unhealthy", "shop");
        String redis = firing("redis_down", "db-1");
        await().until(() -> followers(redis).size() == 2);
        link("Redis");
        return redis;
    }

    void redis(int up) {
        send("""
                {"type": "metric", "node": "db-1", "name": "redis_up", "value": %d}""".formatted(up));
    }

    void proxy(int up) {
        send("""
                {"type": "metric", "node": "db-1", "name": "haproxy_backend_up", "value": %d, "labels": {"backend": "app"}}""".formatted(up));
    }

    void site(String node, String status, String team) {
        JsonObject labels = JsonObject.of("depends_on", "db-1", "team", team);
        send("""
                {"type": "metric", "node": "%s", "name": "certificate_days_left", "value": 60, "labels": %s}""".formatted(node, labels));
        send("""
                {"type": "component_health", "node": "%s", "component": "site", "status": "%s", "details": {"check": "site"},
                 "labels": %s}""".formatted(node, status, labels));
    }

    void failCheck(String node, String name) {
        send("""
                {"type": "health_check", "node": "%s", "check_name": "%s", "result": "fail", "error": "refused"}""".formatted(node, name));
    }

    void send(String reading) {
        tocsin.http().telemetry(new JsonObject(reading).put("ttl", "5h"));
    }

    /** Lets time pass until an alert fires and waits for no pending cause; returns its id. */
    String firing(String type, String node) {
        String query = "&state=firing&alert_type=" + type + "&node=" + node;
        return time.skipping(Duration.ofMinutes(3))
                .until(
                        () -> tocsin.http().alerts(query),
                        found -> !found.isEmpty() && found.get(0).getValue("suppression") == null)
                .get(0)
                .getString("id");
    }

    List<JsonObject> followers(String id) {
        return tocsin.http().get("/api/v1/alerts/" + id + "/group").json().getJsonArray("followers").stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    /** The path of the link in Ann's first message with a text, once that has arrived. */
    String link(String text) {
        List<String> found = time.skipping(Duration.ofMinutes(3))
                .until(
                        () -> ann.received().stream()
                                .map(one -> one.body() + one.headers())
                                .filter(one -> one.contains(text))
                                .toList(),
                        messages -> !messages.isEmpty());
        Matcher link = LINK.matcher(found.get(0));
        assertThat(link.find()).as(found.get(0)).isTrue();
        return link.group();
    }

    @Override
    public void close() {
        tocsin.close();
        time.close();
        vertx.close().await();
    }
}

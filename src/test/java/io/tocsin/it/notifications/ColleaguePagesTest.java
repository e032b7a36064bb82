package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.api.access.AccountChanges;
import io.tocsin.bench.process.MemberClient.Answer;
import io.tocsin.fake.FakeNtfy;
import io.tocsin.fake.FakeNtfy.Message;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.StoreLock;
import io.tocsin.platform.clock.RunningClock;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sam of the support pages people. Ann is on call, Bob is on no rota, and no message can reach Cem. */
@Slow
class ColleaguePagesTest {
    private static final String PAGES = "/api/v1/pages";
    private static final String TEXT = "Customers cannot pay";
    private static final String TITLE = TEXT + " (paged by sam)";

    private static final String RULES = """
            import io.tocsin.model.*;
            rule "it is bad"
            when $m : Metric(value > 0)
            then insertLogical(Finding.of($m.name(), $m).critical("bad")); end
            rule "the switch explains everything"
            when $c : Alert(alertType == "switch", $in : cluster) $a : Alert(alertType != "switch", cluster == $in)
            then insertLogical(new Consequence($a.id(), $c.id())); end
            """;

    @TempDir
    Path folder;

    private final RunningClock time = new RunningClock().waitingForCalls();
    private final Vertx vertx = Vertx.vertx();
    private final FakeNtfy ntfy = new FakeNtfy(vertx, time.clock()::instant);
    private final List<LocalAppliance> members = new ArrayList<>();

    @AfterEach
    void stop() {
        members.forEach(LocalAppliance::close);
        time.close();
        vertx.close().await();
    }

    private String config() {
        return """
                rehearse: false
                rules: {watch: false}
                receivers:
                  log: {}
                  ann-phone: {type: webhook, preset: ntfy, url: "%s"}
                  bob-phone: {type: webhook, preset: ntfy, url: "%s"}
                  pagerduty: {type: webhook, preset: ntfy, url: "%s"}
                oncall:
                  people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, cem: {}}
                  rotas: {oncall: {people: [ann]}}
                """.formatted(ntfy.url("ann"), ntfy.url("bob"), ntfy.url("default"));
    }

    private LocalAppliance member(String name) throws IOException {
        Path rules = EditedRules.only(
                        folder.resolve(name).resolve("rules"),
                        "routing/log",
                        "routing/pagerduty",
                        "escalation/ladder_critical")
                .folder();
        Files.writeString(rules.resolve("own.drl"), RULES);
        members.add(new LocalAppliance(folder.resolve(name), rules).config(config()));
        return members.get(members.size() - 1);
    }

    private static Answer page(HttpCaller http, String to, String text) {
        return http.post(PAGES, JsonObject.of("to", to, "message", text, "requested_by", "sam"));
    }

    private static String paged(HttpCaller http, String to, String text) {
        Answer answer = page(http, to, text);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json().getString("alert_id");
    }

    private static JsonObject bad(String name, String node) {
        return JsonObject.of("type", "metric", "node", node, "name", name, "value", 1, "ttl", "1h");
    }

    private List<String> titles(String topic) {
        return ntfy.messages(topic).stream()
                .map(Message::title)
                .map(ColleaguePagesTest::decoded)
                .toList();
    }

    /** A header with more than ASCII is sent as the encoded words of RFC 2047. */
    private static String decoded(String header) {
        return Pattern.compile("=\\?UTF-8\\?B\\?([^?]*)\\?= ?")
                .matcher(header)
                .replaceAll(word -> new String(Base64.getDecoder().decode(word.group(1)), StandardCharsets.UTF_8));
    }

    private void awaitTitle(String topic, String part, Duration within) {
        time.skipping(within).untilAsserted(() -> assertThat(titles(topic)).anyMatch(title -> title.contains(part)));
    }

    @Test
    void pageGoesToItsPersonAloneEscalatesAndOutlastsCrashAndReloadUntilItIsResolved() throws Exception {
        LocalAppliance tocsin = member("one").withClock(time.clock()).start();
        PackagedJar.Result sent = tocsin.run("page", "bob", "The shop is down", "--by", "sam");
        assertThat(sent.out())
                .as(sent.all())
                .contains("paging bob with alert", "sent to bob-phone", "nobody has responded yet");
        assertThat(sent.code()).isZero();
        assertThat(titles("bob")).containsExactly("The shop is down (paged by sam)");
        assertThat(titles("ann")).isEmpty();

        tocsin.restartAsAfterACrash();
        Files.delete(folder.resolve("one/rules/own.drl"));
        assertThat(tocsin.run("reload").code()).isZero();
        JsonObject again = page(tocsin.http(), "bob", "The shop is down").json();
        assertThat(again.getBoolean("repeated")).isTrue();
        awaitTitle("ann", "Escalated: The shop is down", Duration.ofMinutes(6));
        awaitTitle("bob", "Escalated: The shop is down", Duration.ofMinutes(1));

        String id = again.getString("alert_id");
        tocsin.run("ack", id, "--by", "ann");
        assertThat(tocsin.http().get(PAGES + "/" + id).body())
                .contains("\"acknowledged_by\":\"ann\"", "ann-phone", "bob-phone");
        assertThat(tocsin.run("resolve", id, "--by", "ann").code()).isZero();
        awaitTitle("bob", "Closed", Duration.ofMinutes(1));
        assertThat(titles("bob")).allMatch(title -> title.endsWith("The shop is down (paged by sam)"));
        assertThat(tocsin.http().alerts("&alert_type=manual_page&state=firing,acknowledged"))
                .isEmpty();
        assertThat(titles("default")).isEmpty();
    }

    @Test
    void onlyASilenceThatWasMadeFromItHoldsItBack() throws Exception {
        LocalAppliance tocsin = member("one").config(config() + """
                maintenance:
                  work: {matchers: [alertname=manual_page], from: "00:00", until: "24:00"}
                """);
        Files.writeString(
                folder.resolve("one/rules/routing/routes.csv"),
                "labels,receivers,escalate\ncluster=default,nobody,never\n");
        Files.writeString(folder.resolve("one/rules/exceptions.csv"), "alert,becomes\nmanual_page,off\n");
        HttpCaller http = tocsin.start().http();
        http.telemetry(bad("switch", "sw1"));
        assertThat(tocsin.run("silence", "add", "paged_by=sam", "--for", "1h").code())
                .isZero();

        String id = paged(http, "oncall", TEXT);
        await().until(() -> titles("ann").contains(TITLE));
        assertThat(http.alert(id).getValue("suppression")).isNull();
        assertThat(http.alert(id).getString("next_escalation_at")).isNotNull();

        tocsin.run("silence", "add", "subject=" + http.alert(id).getString("subject"), "--for", "1h", "--by", "ann");
        await().until(() -> "ann".equals(http.get(PAGES + "/" + id).json().getString("silenced_by")));
        assertThat(http.alert(paged(http, "oncall", TEXT)).getValue("suppression"))
                .isNull();
    }

    @Test
    void badInputAndALoopAreRefusedWithTheReason() throws Exception {
        LocalAppliance tocsin = member("one").start();
        HttpCaller http = tocsin.http();
        assertThat(tocsin.run("page", "oncal", TEXT).err()).contains("nobody was paged", "did you mean oncall?");
        for (String text : List.of("", " \n\u00a0", "x".repeat(501))) {
            assertThat(page(http, "oncall", text).body()).contains("message: ", "500");
        }
        String first = paged(http, "oncall", " <b>1234567 bytes</b>\r\n*lost*");
        await().until(() -> titles("ann").contains("<b>1234567 bytes</b> *lost* (paged by sam)"));
        paged(http, "bob", "x".repeat(500));
        await().until(() -> !titles("bob").isEmpty());
        assertThat(titles("bob")).containsExactly("x".repeat(59) + "… (paged by sam)");
        assertThat(ntfy.messages("bob").get(0).body()).containsIgnoringCase("x".repeat(500));

        assertThat(IntStream.range(0, 40)
                        .parallel()
                        .mapToObj(i -> paged(http, "oncall", "text " + i % 8))
                        .distinct())
                .hasSize(8);
        assertThat(page(http, "oncall", TEXT).body()).contains("sam has 10 unanswered pages");
        assertThat(http.post(PAGES, JsonObject.of("to", "bob", "message", TEXT, "requested_by", "tom"))
                        .status())
                .isEqualTo(200);
        tocsin.run("ack", first);
        assertThat(paged(http, "oncall", "<b>1234567 bytes</b> *lost*")).isNotEqualTo(first);
    }

    @Test
    void authorHearsThatNobodyIsReachedAndTheDefaultRouteStandsIn() throws Exception {
        LocalAppliance tocsin = member("one").start();
        PackagedJar.Result withoutWay = tocsin.run("page", "cem", TEXT, "--by", "sam");
        assertThat(withoutWay.err()).contains("cem has no contact method that works");
        assertThat(withoutWay.code()).isOne();
        await().until(() -> titles("default").contains(TITLE));

        ntfy.allow(any -> false);
        PackagedJar.Result refused = tocsin.run("page", "bob", TEXT);
        assertThat(refused.all()).contains("not sent to bob-phone", "403", "try another way");
        assertThat(refused.code()).isOne();
    }

    @Test
    void personWhoIsAwayIsPagedByName() throws Exception {
        LocalAppliance tocsin = member("one").withClock(time.clock()).start();
        String until = time.clock().instant().plus(Duration.ofDays(1)).toString();
        tocsin.http()
                .post("/api/v1/oncall/absences", JsonObject.of("person", "bob", "until", until, "created_by", "bob"));
        await().until(() -> page(tocsin.http(), "bob", TEXT).json().getBoolean("away"));

        assertThat(tocsin.run("page", "bob", "Only you know this").all()).contains("bob is away", "sent to bob-phone");
        assertThat(titles("ann")).isEmpty();
    }

    @Test
    void pageHasTheTitleInAStorm() throws Exception {
        LocalAppliance tocsin = member("one").withClock(time.clock());
        Files.writeString(
                folder.resolve("one/rules/routing/routes.csv"), "labels,receivers,group_wait\nalertname=disk,ann,0s\n");
        JsonArray storm = new JsonArray(
                IntStream.range(0, 300).mapToObj(i -> bad("disk", "n" + i)).toList());
        tocsin.start().http().post("/api/v1/telemetry", "application/json", storm.encode());
        paged(tocsin.http(), "oncall", TEXT);

        awaitTitle("ann", TITLE, Duration.ofSeconds(20));
    }

    @Test
    void pageIsSentWhileTheStoreIsUnavailable() throws Exception {
        LocalAppliance tocsin = member("one").set("store.degraded_after=1s").start();
        paged(tocsin.http(), "bob", TEXT);
        try (StoreLock lock = StoreLock.on(tocsin.data().resolve("tocsin.db"))) {
            assertThat(tocsin.run("page", "oncall", TEXT).all())
                    .contains("the database is unavailable", "sent to ann-phone");
            lock.release();
        }
    }

    @Test
    void matchersLetAnybodyPageAndOnlyTheAuthorAndThePagedRespond() throws Exception {
        Path file = folder.resolve("tokens");
        Map<String, String> tokens =
                new HashMap<>(Map.of("guest", AccountChanges.createToken(file, "guest", "viewer", null)));
        for (String name : List.of("sue", "ann", "Ann", "bob")) {
            tokens.put(name, AccountChanges.createToken(file, name, "responder", null, "team=" + name));
        }
        LocalAppliance tocsin =
                member("one").set("accounts.tokens_file=" + file).start();
        Function<String, HttpCaller> as = name -> new HttpCaller(tocsin.url(), tokens.get(name));
        assertThat(page(as.apply("guest"), "oncall", TEXT).status()).isEqualTo(403);
        String id = paged(as.apply("sue"), "oncall", TEXT);
        assertThat(as.apply("guest").alert(id).getString("message")).endsWith("(paged by sue)");

        BiFunction<String, String, Integer> respond = (name, how) -> as.apply(name)
                .post(
                        "/api/v1/alerts/" + id + "/" + how,
                        how.equals("escalate") ? JsonObject.of("to", "bob") : new JsonObject())
                .status();
        assertThat(respond.apply("bob", "ack")).isEqualTo(403);
        assertThat(respond.apply("Ann", "resolve")).isEqualTo(403);
        assertThat(respond.apply("ann", "ack")).isEqualTo(200);
        assertThat(respond.apply("ann", "escalate")).isEqualTo(200);
        assertThat(respond.apply("bob", "ack")).isEqualTo(200);
        assertThat(respond.apply("sue", "resolve")).isEqualTo(200);
    }

    @Test
    void repetitionAfterAFailoverFindsIt() throws Exception {
        PostgresSettings database = PostgresServer.emptyDatabase();
        List<LocalAppliance> both = List.of(member("first"), member("last"));
        for (int i = 0; i < 2; i++) {
            both.get(i)
                    .clustered(both.get(1 - i).busPort())
                    .set("hazelcast.cluster_name=pages-" + both.get(0).busPort())
                    .set("collect.host.node=m" + i)
                    .set("store.url=postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/"
                            + database.database())
                    .start();
        }
        await().until(() ->
                both.stream().allMatch(one -> one.run("status").out().contains("2 ready")));
        await().until(() ->
                both.stream().allMatch(one -> page(one.http(), "oncall", TEXT).status() == 200));
        String id = paged(both.get(0).http(), "oncall", TEXT);

        String owner = both.get(0)
                .http()
                .get("/api/v1/clusters")
                .array()
                .getJsonObject(0)
                .getString("owner");
        int gone = owner.endsWith(":" + both.get(0).busPort()) ? 0 : 1;
        both.get(gone).stop();
        HttpCaller left = both.get(1 - gone).http();

        assertThat(await().until(() -> page(left, "oncall", TEXT), answer -> answer.status() == 200)
                        .body())
                .contains(id);
        assertThat(left.alerts("&alert_type=manual_page&state=firing,resolved")).hasSize(1);
    }
}

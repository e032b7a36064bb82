package io.tocsin.it.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.ProductCommands;
import io.tocsin.Slow;
import io.tocsin.cli.CapturedTerminal;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.platform.clock.RunningClock;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two teams with accounts on a real appliance: ann has {@code team=web}, and dan has {@code team=db}. */
@Slow
class TeamRightsTest {
    /** The changing calls that touch nothing of a team, or that need no account or one whose role takes no matchers. */
    private static final String OF_NO_TEAM = "/-/reload|/mcp|/answer/.*|/hook/.*|/v1/metrics|/api/v2/alerts|/api/v1/("
            + "telemetry|changes|write|otlp/.*|(incoming-)?webhooks/.*|checkin/.*|session|slack/actions|pagerduty/events|phone/events"
            + "|receivers/.*/test|push/.*|oncall/people/[^/]*/(ways|phone.*|test)|pages|notes/.*|alerts/.*/notes)";

    private static final String CONFIG = """
            rehearse: false
            receivers: {web: {type: log}, db: {type: log}, ann: {type: log}, bob: {type: log}, dan: {type: log}, eve: {type: log}, cem: {type: log}}
            oncall: {rotas: {web-oncall: {people: [ann, bob, cem]}, db-oncall: {people: [dan, eve]}}}
            collect: {checkins: {dump: {every: 1d, labels: {team: db}}, vacuum: {every: 1d, node: db-7}, cache: {every: 1d, node: web-7, labels: {team: web}}}}
            """;

    private static final String RULES = """
            import io.tocsin.model.*;
            rule "it is bad"
            when $m : Metric(value > 0)
            then insertLogical(Finding.of($m.name(), $m).critical("bad")); end
            rule "the switch is the cause" @notify_affected
            when $c : Alert(alertType == "switch", $in : cluster) $a : Alert(alertType == "server", cluster == $in)
            then insertLogical(new Consequence($a.id(), $c.id())); end
            """;

    private static final String TABLE = """
            labels,receivers,escalate
            team=web,web,never
            team=db,db,never
            team=dba,cem,never
            """;

    @TempDir
    static Path home;

    private static RunningClock time;
    private static LocalAppliance tocsin;
    private static final Map<String, String> TOKENS = new HashMap<>();

    private final Set<String> tried = new TreeSet<>();

    @BeforeAll
    static void start() throws IOException {
        Path rules = Files.createDirectories(home.resolve("rules/routing")).getParent();
        Files.writeString(rules.resolve("own.drl"), RULES);
        Files.writeString(rules.resolve("routing/teams.csv"), TABLE);
        token("root", "admin");
        token("script", "responder");
        token("ann", "responder", "--match", "team=web");
        token("dan", "responder", "--match", "team=db");
        token("not-db", "responder", "--match", "team!=db");
        token("Dan", "responder", "--match", "team=db");
        time = new RunningClock().waitingForCalls();
        tocsin = new LocalAppliance(home, rules)
                .withClock(time.clock())
                .config(CONFIG)
                .set("accounts.tokens_file=" + home.resolve("tokens"))
                .start();
    }

    private static void token(String name, String role, String... more) {
        String file = home.resolve("tokens").toString();
        Stream<String> words = Stream.of("token", "create", name, "--role", role, "--file", file, "-o", "json");
        PackagedJar.Result made = LocalAppliance.command(
                Map.of(), Stream.concat(words, Stream.of(more)).toArray(String[]::new));
        assertThat(made.code()).as(made.err()).isZero();
        TOKENS.put(name, new JsonObject(made.out()).getString("token"));
    }

    @AfterAll
    static void stop() {
        tocsin.close();
        time.close();
    }

    private static HttpCaller http(String name) {
        return new HttpCaller(tocsin.url(), TOKENS.get(name));
    }

    private static PackagedJar.Result as(String name, String... words) {
        return tocsin.run(Map.of("TOCSIN_TOKEN", TOKENS.get(name)), words);
    }

    private static String alert(String type, String node, String team) {
        HttpCaller root = http("root");
        root.telemetry(JsonObject.of(
                "type", "metric", "node", node, "name", type, "value", 1, "labels", JsonObject.of("team", team)));
        return await().until(() -> root.alerts("&state=firing&node=" + node), found -> !found.isEmpty())
                .get(0)
                .getString("id");
    }

    /** Makes a call about something of the team db. The team web must be refused, and then the team db gets a status. */
    private JsonObject onlyDb(String call, String id, JsonObject body, int status) {
        tried.add(call);
        String path = call.split(" ")[1].replace("{cluster}", "default").replaceAll("\\{\\w+}", id);
        Function<String, HttpCaller.Answer> send = name -> call.startsWith("POST")
                ? http(name).post(path, body)
                : http(name).delete(path);

        HttpCaller.Answer refused = send.apply("ann");
        int refusal = path.contains("/bulk/")
                ? refused.json().getJsonArray("results").getJsonObject(0).getInteger("status")
                : refused.status();
        assertThat(refusal).as("%s by web: %s", call, refused.body()).isEqualTo(403);
        HttpCaller.Answer done = send.apply("dan");
        assertThat(done.status()).as("%s by db: %s", call, done.body()).isEqualTo(status);
        assertThat(done.body()).as(call).doesNotContain("may change only");
        return done.body().isEmpty() ? null : done.json();
    }

    private String onlyDb(String call, String id, JsonObject body) {
        JsonObject done = onlyDb(call, id, body, 200);
        return done == null ? null : done.getString("id");
    }

    private static JsonObject ofAmtool(String label, String value) {
        return JsonObject.of(
                "matchers", JsonArray.of(JsonObject.of("name", label, "value", value, "isRegex", false)),
                "endsAt", Instant.parse("2100-01-01T00:00:00Z").toString(),
                "comment", "work");
    }

    @Test
    void everyCallThatChangesSomethingOfATeamRefusesTheOtherTeam() {
        JsonObject none = new JsonObject();
        String id = alert("disk", "db-1", "db");
        onlyDb("POST /api/v1/alerts/{id}/ack", id, none);
        onlyDb("POST /api/v1/alerts/{id}/unack", id, none);
        onlyDb("POST /api/v1/alerts/{id}/escalate", id, JsonObject.of("to", "eve"));
        onlyDb("POST /api/v1/alerts/{id}/hands-off", id, none);
        // a fresh reading supports it
        onlyDb("POST /api/v1/alerts/{id}/resolve", id, none, 409);
        JsonObject ids = JsonObject.of("alert_ids", JsonArray.of(id));
        onlyDb("POST /api/v1/bulk/ack", id, ids);
        onlyDb("POST /api/v1/bulk/resolve", id, ids);
        onlyDb("POST /api/v1/bulk/silence", id, ids.put("for", "1h"));

        String off = onlyDb("POST /api/v1/clusters/{cluster}/nodes/{node}/hands-off", "db-1", none);
        onlyDb("POST /api/v1/alerts/{id}/resolve", off, none);
        onlyDb("POST /api/v1/clusters/{cluster}/nodes/{node}/forget", "db-1", none);
        await().until(() -> http("root").get("/api/v1/checkins").body().contains("dump"));
        onlyDb("POST /api/v1/checkins/{id}/token", "dump", none);
        // it is in the configuration
        onlyDb("DELETE /api/v1/checkins/{id}", "dump", none, 409);

        JsonObject silence = JsonObject.of("matchers", JsonArray.of("team=db"), "for", "365d");
        onlyDb("POST /api/v1/silence-preview", "", silence);
        String ofDb = onlyDb("POST /api/v1/silences", "", silence);
        assertThat(onlyDb("POST /api/v1/silences/{id}", ofDb, JsonObject.of("extend", true, "for", "1h")))
                .isEqualTo(ofDb);
        assertThat(as("dan", "silence", "edit", ofDb, "team=web").err()).contains("dan may change only what matches");
        assertThat(as("root", "silence", "extend", ofDb, "--for", "1h", "-o", "json")
                        .out())
                .contains(ofDb, "account_matchers");
        onlyDb("DELETE /api/v1/silences/{id}", ofDb, none);
        String first =
                onlyDb("POST /api/v2/silences", "", ofAmtool("team", "db"), 200).getString("silenceID");
        String edited = onlyDb(
                        "POST /api/v2/silences", "", ofAmtool("node", "edited").put("id", first), 200)
                .getString("silenceID");
        assertThat(as("root", "silence", "list").out())
                .containsOnlyOnce("edited")
                .contains("team=\"db\"");
        onlyDb("DELETE /api/v2/silence/{id}", edited, none);

        JsonObject cover = JsonObject.of("rota", "db-oncall", "person", "eve", "for", "1h");
        assertThat(http("Dan").post("/api/v1/oncall/takeovers", cover).body())
                .as("a similar name grants no right")
                .contains("Dan is not on the rota db-oncall");
        onlyDb("DELETE /api/v1/oncall/takeovers/{id}", onlyDb("POST /api/v1/oncall/takeovers", "", cover), none);
        JsonObject swap = JsonObject.of("person", "dan", "with", "eve");
        onlyDb("DELETE /api/v1/oncall/swaps/{id}", onlyDb("POST /api/v1/oncall/swaps", "", swap), none);
        JsonObject away = JsonObject.of(
                "person", "eve", "until", Instant.now().plusSeconds(86_400).toString());
        onlyDb("DELETE /api/v1/oncall/absences/{id}", onlyDb("POST /api/v1/oncall/absences", "", away), none);
        JsonObject feed = JsonObject.of("rota", "db-oncall");
        onlyDb("DELETE /api/v1/oncall/feeds/{id}", onlyDb("POST /api/v1/oncall/feeds", "", feed), none);

        assertThat(tried).as("a new call is tried here, or is of no team").isEqualTo(changingCalls());
    }

    /** From the description of the API, which {@code ApiContractTest} compares with the routes. */
    private static Set<String> changingCalls() {
        JsonObject paths = http("root").get("/api/openapi.json").json().getJsonObject("paths");
        Set<String> calls = new TreeSet<>();
        for (String path : paths.fieldNames()) {
            Stream.of("post", "put", "patch", "delete")
                    .filter(method -> paths.getJsonObject(path).containsKey(method) && !path.matches(OF_NO_TEAM))
                    .forEach(method -> calls.add(method.toUpperCase(Locale.ROOT) + " " + path));
        }
        return calls;
    }

    /** Bob and Cem are on Ann's rota, but their absences would also change who is paged for other teams. */
    @Test
    void colleagueWhoAlsoServesAnotherTeamEntersTheirOwnAbsence() {
        Function<String, String> away = person -> as(
                        "ann",
                        "oncall",
                        "away",
                        "--person",
                        person,
                        "--until",
                        Instant.now().plusSeconds(86_400).toString())
                .err();
        assertThat(away.apply("cem")).contains("routing/teams.csv:4 names cem but not ann");

        String cover = http("dan")
                .post("/api/v1/oncall/takeovers", JsonObject.of("rota", "db-oncall", "person", "bob", "for", "1h"))
                .json()
                .getString("id");
        assertThat(away.apply("bob")).contains("ann is not on the rota db-oncall");
        assertThat(http("dan").delete("/api/v1/oncall/takeovers/" + cover).status())
                .isEqualTo(200);
    }

    @Test
    void bulkCommandSaysWhatItLeftOutAndEverybodyReadsAndAddsNotes() {
        String own = alert("load", "web-2", "web");
        String other = alert("load", "db-2", "db");

        PackagedJar.Result bulk = as("ann", "ack", "--type", "load", "--yes");
        assertThat(bulk.code()).isEqualTo(1);
        assertThat(bulk.out()).contains("acknowledged 1 of 2 alerts");
        assertThat(bulk.err()).contains("ann may change only what matches team=\"web\", and alert " + other);
        assertThat(http("ann").alert(own).getString("state")).isEqualTo("acknowledged");
        assertThat(http("ann").alert(other).getString("state")).isEqualTo("firing");
        assertThat(as("ann", "note", other, "-m", "we see it too").code()).isZero();
    }

    @Test
    void silenceGetsTheMatchersOfItsAccountAndKeepsThemInTheStore() {
        alert("heat", "web-3", "web");
        alert("heat", "db-3", "db");

        PackagedJar.Result added = as("ann", "silence", "add", "alertname=heat", "--for", "1h");
        assertThat(added.out()).contains("1 open alert");
        assertThat(added.err()).contains("it covers only team=\"web\"");
        assertThat(added.err())
                .containsPattern(
                        "warning: the silence leaves out \\d+ open alerts?, as ann may silence only what matches team=\"web\"");
        assertThat(http("dan").get("/api/v1/silences").json().getJsonArray("silences").stream())
                .map(one -> ((JsonObject) one).getJsonArray("account_matchers"))
                .contains(JsonArray.of("team=\"web\""));
        assertThat(as("ann", "silence", "add", "team=db", "--for", "365d").err())
                .contains("ann may change only what matches team=\"web\", and a silence of team=\"db\" does not");
    }

    @Test
    void silenceOfAnotherTeamsNodeSaysWhyItCoversNothing() {
        alert("fan", "db-5", "db");

        for (String option : List.of("--dry-run", "--for=1h")) {
            assertThat(as("ann", "silence", "add", "node=db-5", option).err())
                    .contains("your account adds team=\"web\"", "the alerts of db-5 are not covered")
                    .doesNotContain("compare the name");
        }
    }

    @Test
    void refusedSilenceIsAuditedAsRefusedWithItsReason() {
        String id = alert("swap", "db-6", "db");
        as("ann", "silence", "add", id, "--for", "1h");
        as("ann", "silence", "add", "team=db", "node=db-6", "--for", "1h");

        for (String what : List.of("alert " + id, "a silence of team=\"db\" node=\"db-6\"")) {
            await().untilAsserted(() -> assertThat(
                            http("root").get("/api/v1/audit?action=silence").json().getJsonArray("entries").stream())
                    .map(entry -> (JsonObject) entry)
                    .map(entry -> entry.getString("outcome") + ": " + entry.getString("detail"))
                    .anyMatch(line -> line.startsWith("refused: ")
                            && line.contains("ann may change only what matches team=\"web\", and " + what)));
        }
    }

    @Test
    void jobWithoutALabelMayBelongToTheTeamOfItsNode() {
        await().until(
                        () -> http("root").get("/api/v1/checkins").body(),
                        all -> all.contains("vacuum") && all.contains("cache"));

        HttpCaller.Answer refused = http("not-db").post("/api/v1/checkins/vacuum/token", new JsonObject());
        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.body()).contains("leaves such a label to its node db-7");
        assertThat(http("not-db")
                        .post("/api/v1/checkins/cache/token", new JsonObject())
                        .status())
                .isEqualTo(200);
    }

    @Test
    void terminalAsksSomebodyUnknownForTheTeamAndAScriptSaysThatItCountedForAll() {
        String cause = alert("switch", "sw1", "net");
        alert("server", "web-4", "web");
        alert("server", "db-4", "db");
        assertThat(http("ann").get("/api/v1/team-choices").json().getJsonArray("causes"))
                .isEmpty();

        CapturedTerminal paper = new CapturedTerminal();
        InputStream typed = new ByteArrayInputStream("db\n".getBytes(StandardCharsets.UTF_8));
        Map<String, String> environment = Map.of("TOCSIN_URL", tocsin.url(), "TOCSIN_TOKEN", TOKENS.get("root"));
        assertThat(ProductCommands.run(paper.terminal(environment, true, 200, Clock.systemUTC(), typed), "ack", cause))
                .isZero();
        assertThat(paper.err()).contains("This also affects db, web.");
        assertThat(paper.out()).contains("for db; it goes on for the others");

        // root would go on responding for db
        assertThat(as("script", "ack", cause).err()).contains("is acknowledged for all teams, also for web");
    }

    @Test
    void tokenThatSendsReadingsTakesNoMatchers() {
        Path file = home.resolve("other-tokens");
        PackagedJar.Result made = LocalAppliance.command(
                Map.of(),
                "token",
                "create",
                "shop",
                "--role",
                "ingest",
                "--match",
                "team=web",
                "--file",
                file.toString());

        assertThat(made.code()).isNotZero();
        assertThat(made.err()).contains("for any team, and so takes no matchers");
        assertThat(file).doesNotExist();
    }

    @Test
    void userKeepsMatchersWithANewPasswordUntilTheyAreRemoved() throws IOException {
        String file = home.resolve("users").toString();
        String password = Files.writeString(home.resolve("password"), "correct horse battery")
                .toString();
        Function<List<String>, PackagedJar.Result> user = words -> LocalAppliance.command(
                Map.of(),
                Stream.of(List.of("user"), words, List.of("--file", file))
                        .flatMap(List::stream)
                        .toArray(String[]::new));

        user.apply(List.of("add", "ann", "--role", "responder", "--match", "team=web", "--password-file", password));
        user.apply(List.of("password", "ann", "--password-file", password));
        assertThat(user.apply(List.of("list")).out()).contains("responder for team=\"web\"");
        assertThat(user.apply(List.of("match", "ann", "team=web env=prod")).err())
                .contains("has a blank");
        user.apply(List.of("match", "ann", "team=db", "env=prod"));
        assertThat(Files.readString(Path.of(file))).endsWith(" match:team=\"db\" match:env=\"prod\"\n");
        user.apply(List.of("match", "ann", "--all"));
        assertThat(Files.readString(Path.of(file))).doesNotContain("match:");
    }
}

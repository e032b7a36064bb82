package io.tocsin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.api.access.AccountsSettings;
import io.tocsin.api.access.SessionKey;
import io.tocsin.api.answer.AnswerLinks;
import io.tocsin.bus.AlertJson;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.model.Alert;
import io.tocsin.monitor.query.RecentHistory;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.platform.clock.RunningClock;
import io.tocsin.tracking.ChangeKind;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The OpenAPI description matches the API of a running appliance, in both directions. */
@Slow
class ApiContractTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final Queue<String> EVENTS = new ConcurrentLinkedQueue<>();

    @TempDir
    static Path home;

    private static final RunningClock TIME = new RunningClock();
    private static Appliance appliance;
    private static ApiSchema contract;
    private static String critical;

    @BeforeAll
    static void start() throws Exception {
        Path config = Files.writeString(
                home.resolve("tocsin.yaml"),
                "clusters: {main: {nodes: [n1, n2], quorum: 2}}\n"
                        + "receivers: {log: {}, ann: {type: log}, bob: {type: log}}\n"
                        + "collect: {webhooks: {billing: {key: /incident/id, link: /incident/url}}}\n"
                        + "oncall: {people: {ann: {receivers: [ann]}}, rotas: {oncall: {people: [bob]}}}\n");
        Map<String, String> sets = Map.of(
                "http.port", "0", "hazelcast.enabled", "false", "collect.host.enabled", "false", "rehearse", "false");
        appliance = Appliance.start(
                ConfigLoader.load(config, sets, Map.of(), new Overrides(rules(), home.resolve("data")))
                        .settings(),
                TIME.clock());
        contract = new ApiSchema(
                new JsonObject(call("GET", "/api/openapi.json", null).body()));
        listen("/api/v1/stream?topics=alerts,clusters,readings&cluster=main");
        send(component("n1", "store", "healthy"));
        send(component("n2", "store", "unhealthy"));
        critical = alert("n2");
    }

    /** The shipped rules, with the scenarios of one file: a reload runs those there are, and other tests run them all. */
    private static Path rules() throws IOException {
        Path shipped = Path.of("rules");
        Path copy = home.resolve("rules");
        try (Stream<Path> files = Files.walk(shipped)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.toString().endsWith(".scenario.yaml") || file.endsWith("component.scenario.yaml")) {
                    Path target = copy.resolve(shipped.relativize(file));
                    Files.createDirectories(target.getParent());
                    Files.copy(file, target);
                }
            }
        }
        return copy;
    }

    @AfterAll
    static void stop() {
        appliance.close();
        TIME.close();
    }

    private static JsonObject component(String node, String component, String status) {
        return new JsonObject()
                .put("type", "component_health")
                .put("cluster", "main")
                .put("node", node)
                .put("component", component)
                .put("status", status)
                .put("details", new JsonObject().put("response_time_ms", 12));
    }

    private static String alert(String node) {
        String query = "/api/v1/alerts?state=firing&alert_type=component_unhealthy&node=" + node;
        await().until(() -> !json(query).getJsonArray("alerts").isEmpty());
        return json(query).getJsonArray("alerts").getJsonObject(0).getString("id");
    }

    private static void send(JsonObject message) {
        assertThat(call("POST", "/api/v1/telemetry", message.encode()).statusCode())
                .isEqualTo(202);
    }

    private static JsonObject json(String path) {
        return new JsonObject(call("GET", path, null).body());
    }

    private static HttpResponse<String> call(String method, String path, String body) {
        return call(method, path, "application/json", body);
    }

    private static HttpResponse<String> call(String method, String path, String type, String body) {
        HttpRequest.BodyPublisher publisher =
                body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body);
        HttpRequest request = HttpRequest.newBuilder(URI.create(appliance.address() + path))
                .timeout(Duration.ofSeconds(60))
                .header("Content-Type", type)
                .method(method, publisher)
                .build();
        HttpResponse<String> answer = answer(request);
        boolean repeatable = method.equals("GET")
                || Set.of("/api/v1/telemetry", "/api/v1/silence-preview").contains(path);
        // a part that is late on a busy machine is to be asked again
        return repeatable && answer.statusCode() == 503
                ? await().until(() -> answer(request), again -> again.statusCode() != 503)
                : answer;
    }

    private static HttpResponse<String> answer(HttpRequest request) {
        try {
            return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException fault) {
            throw new IllegalStateException(request.uri().toString(), fault);
        } catch (InterruptedException fault) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(fault);
        }
    }

    private static void listen(String path) {
        CLIENT.sendAsync(
                HttpRequest.newBuilder(URI.create(appliance.address() + path)).build(),
                HttpResponse.BodyHandlers.fromLineSubscriber(new StreamLines(EVENTS)));
        // alerts that fire before it is open are not told
        await().until(() -> !EVENTS.isEmpty());
    }

    private static String problem(String operation, HttpResponse<String> answer) {
        return contract.problem(
                operation,
                answer.statusCode(),
                answer.headers().firstValue("Content-Type").orElse(null),
                answer.body());
    }

    private static HttpResponse<String> assertDescribed(String operation, int status, HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        assertThat(problem(operation, answer)).as(operation).isEmpty();
        return answer;
    }

    /** Replaces the parameters of a path by real values. */
    private static String concretePath(String path) {
        String id = critical;
        if (path.contains("diagnostics/{id}")) {
            await().until(() ->
                    !json("/api/v1/diagnostics").getJsonArray("diagnostics").isEmpty());
            id = json("/api/v1/diagnostics")
                    .getJsonArray("diagnostics")
                    .getJsonObject(0)
                    .getString("id");
        }
        if (path.startsWith("/api/v1/pages/")) {
            JsonObject page = JsonObject.of("to", "ann", "message", "help", "requested_by", "sam");
            id = new JsonObject(call("POST", "/api/v1/pages", page.encode()).body()).getString("alert_id");
        }
        if (path.startsWith("/assets/")) {
            return asset(path.contains("/lib/"));
        }
        if (path.startsWith("/api/v2/silence/")) {
            JsonObject silence = new JsonObject()
                    .put("matchers", new JsonArray().add("node=none"))
                    .put("for", "1h")
                    .put("created_by", "ann");
            id = new JsonObject(
                            call("POST", "/api/v1/silences", silence.encode()).body())
                    .getString("id");
        }
        if (path.startsWith(AnswerLinks.PATH)) {
            return answerLink();
        }
        return path.replace("{id}", id)
                .replace("{cluster}", "main")
                .replace("{node}", "gone")
                .replace("{signal}", "start")
                .replace("{secret}", "wrong")
                .replace("{name}", "log")
                .replace("{icon}", "192.png")
                .replace("{image}", "alert-wide.png")
                .replace("{person}", "ann")
                .replace("{file}", "oncall.ics")
                .replace("{rule}", encoded("component is unhealthy").replace("+", "%20"));
    }

    /** The link in a notification, signed with the key of the appliance. */
    private static String answerLink() {
        Path key = home.resolve("data").resolve("session.key");
        AccountsSettings accounts = new AccountsSettings(null, null, null, key, AccountsSettings.SESSION, null);
        AnswerLinks links =
                new AnswerLinks(SessionKey.of(accounts), Duration.ofHours(1), Instant::now, receiver -> receiver);
        Alert alert = AlertJson.decode(json("/api/v1/alerts/" + critical));
        return links.path(SampleNotifications.notification("mail", alert, ChangeKind.FIRED))
                .orElseThrow();
    }

    /** An asset that the page refers to. */
    private static String asset(boolean library) {
        String page = call("GET", "/", null).body();
        return Pattern.compile("(?<=\")assets/[^\"]+")
                .matcher(page)
                .results()
                .map(found -> "/" + found.group())
                .filter(path -> path.contains("/lib/") == library)
                .findFirst()
                .orElseThrow();
    }

    private static String encoded(Object value) {
        return URLEncoder.encode(String.valueOf(value), StandardCharsets.UTF_8);
    }

    @Test
    void everyRouteIsDescribedAndNothingElse() {
        String error = json("/api/v1/no-such-path").getString("error");
        Set<String> mounted = Arrays.stream(
                        error.substring(error.lastIndexOf("llowed: ") + 8).split(", "))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(mounted).isEqualTo(contract.paths());
        Set<String> methods = new TreeSet<>();
        for (String path : mounted) {
            String allowed = call("PUT", concretePath(path), null)
                    .headers()
                    .firstValue("Allow")
                    .orElse("");
            for (String method : allowed.split(", ")) {
                if (!method.equals("HEAD")) {
                    methods.add(method + " " + path);
                }
            }
        }
        assertThat(methods).isEqualTo(contract.operations().keySet());
    }

    @Test
    void everyGetAnswersAsDescribed() {
        contract.operations().forEach((operation, described) -> {
            if (operation.startsWith("GET ") && !operation.endsWith("/stream")) {
                String path = operation.substring(4);
                if (path.startsWith("/login/")) {
                    // there is no provider here
                    assertDescribed(operation, 409, call("GET", path, null));
                    return;
                }
                String required = requiredQuery(described, "").replaceFirst("&", "?");
                assertDescribed(operation, 200, call("GET", concretePath(path) + required, null));
                // a call that describes 400 rejects unknown parameters; others ignore them, as Alertmanager does
                boolean strict =
                        described.getJsonObject("responses").containsKey("400") && !path.startsWith("/api/v2/");
                int strange = strict ? 400 : 200;
                assertDescribed(operation, strange, call("GET", concretePath(path) + "?no_such_parameter=1", null));
                if (described.getJsonObject("responses").containsKey("404") && path.contains("{")) {
                    assertDescribed(operation, 404, call("GET", path.replaceAll("\\{\\w+}", "no-such-thing"), null));
                }
            }
        });
    }

    /** The examples of the parameters that an operation requires in its query, except one; each begins with {@code &}. */
    private static String requiredQuery(JsonObject described, String except) {
        return described.getJsonArray("parameters", new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .filter(one -> "query".equals(one.getString("in")) && one.getBoolean("required", false))
                .filter(one -> !one.getString("name").equals(except))
                .map(one -> "&" + one.getString("name") + "=" + encoded(one.getString("example")))
                .collect(Collectors.joining());
    }

    @Test
    void everyExampleOfAParameterIsAccepted() {
        Map<String, Integer> seen = new LinkedHashMap<>();
        contract.operations().forEach((operation, described) -> {
            String path = operation.substring(operation.indexOf(' ') + 1);
            for (Object one : described.getJsonArray("parameters", new JsonArray())) {
                JsonObject parameter = (JsonObject) one;
                Object example = parameter.getValue("example");
                if (example != null && operation.startsWith("GET ") && !path.endsWith("/stream")) {
                    String text = example instanceof JsonArray all
                            ? all.stream().map(String::valueOf).collect(Collectors.joining(","))
                            : example.toString();
                    String query = "?" + parameter.getString("name") + "=" + encoded(text);
                    query += requiredQuery(described, parameter.getString("name"));
                    // other tests have sent readings of a node with this name in another cluster
                    query += parameter.getString("name").equals("node") && !path.contains("{cluster}")
                            ? "&cluster=main"
                            : "";
                    assertDescribed(operation, 200, call("GET", concretePath(path) + query, null));
                    seen.merge(path, 1, Integer::sum);
                }
            }
        });
        assertThat(seen).containsKeys("/api/v1/alerts", "/api/v1/series", "/api/v1/diagnostics", "/api/v1/stats");
    }

    @Test
    void everyExampleOfTelemetryIsAccepted() {
        String operation = "POST /api/v1/telemetry";
        JsonObject content = contract.operations()
                .get(operation)
                .getJsonObject("requestBody")
                .getJsonObject("content");
        Set<String> types = new TreeSet<>();
        for (String media : content.fieldNames()) {
            JsonObject examples = content.getJsonObject(media).getJsonObject("examples");
            for (String name : examples.fieldNames()) {
                Object value = examples.getJsonObject(name).getValue("value");
                if (value instanceof JsonObject message) {
                    types.add(message.getString("type"));
                }
                if (media.equals("application/json")) {
                    assertThat(contract.givenProblem(
                                    content.getJsonObject(media).getJsonObject("schema"), value))
                            .isEmpty();
                }
                String body = value instanceof String text ? text : Json.encode(value);
                var answer = assertDescribed(operation, 202, call("POST", "/api/v1/telemetry", media, body));
                assertThat(new JsonObject(answer.body()).getJsonArray("rejected"))
                        .as(name)
                        .isEmpty();
            }
        }
        assertThat(types).isEqualTo(io.tocsin.bus.TelemetryJson.types());
        assertDescribed(operation, 400, call("POST", "/api/v1/telemetry", "{\"type\":\"metric\"}"));
        assertDescribed(operation, 400, call("POST", "/api/v1/telemetry", "no JSON"));
    }

    @Test
    void everyExampleOfACommandIsAccepted() {
        send(component("acked", "c", "unhealthy"));
        String path = "/api/v1/alerts/" + alert("acked");
        examples("POST /api/v1/alerts/{id}/ack", path + "/ack");
        String resolve = "POST /api/v1/alerts/{id}/resolve";
        JsonObject by = new JsonObject().put("resolved_by", "ann");
        assertDescribed(resolve, 409, call("POST", path + "/resolve", by.encode()));
        assertDescribed(resolve, 404, call("POST", "/api/v1/alerts/none/resolve", by.encode()));
        assertDescribed(resolve, 400, call("POST", path + "/resolve", "{}"));
        assertDescribed(
                resolve,
                413,
                call(
                        "POST",
                        path + "/resolve",
                        by.put("resolved_by", "x".repeat(70_000)).encode()));

        // on a busy machine a reading expires before it is evaluated
        await().until(() -> {
            send(component("gone", "c", "unhealthy").put("ttl", "1s"));
            return !json("/api/v1/alerts?state=firing&alert_type=component_unhealthy&node=gone")
                    .getJsonArray("alerts")
                    .isEmpty();
        });
        String gone = "/api/v1/alerts/" + alert("gone");
        await().until(() -> json(gone).getBoolean("stale"));
        examples(resolve, gone + "/resolve");
    }

    @Test
    void takeoverPutsAnotherPersonOnCallUntilItEnds() {
        String list = "GET /api/v1/oncall";
        String take = "POST /api/v1/oncall/takeovers";
        JsonObject rota = new JsonObject(assertDescribed(list, 200, call("GET", "/api/v1/oncall?days=3", null))
                        .body())
                .getJsonArray("rotas")
                .getJsonObject(0);
        assertThat(rota.getJsonObject("now").getString("person")).isEqualTo("bob");
        JsonObject request = new JsonObject().put("for", "1h").put("created_by", "ann@desk");
        JsonObject taken =
                new JsonObject(assertDescribed(take, 200, call("POST", "/api/v1/oncall/takeovers", request.encode()))
                        .body());
        assertThat(taken.getString("person")).isEqualTo("ann");
        rota = json("/api/v1/oncall").getJsonArray("rotas").getJsonObject(0);
        assertThat(rota.getJsonObject("now").getString("person")).isEqualTo("ann");
        assertThat(rota.getJsonObject("now").getString("ends_at")).isEqualTo(taken.getString("ends_at"));
        assertThat(rota.getJsonObject("next").getString("person")).isEqualTo("bob");
        assertThat(assertDescribed(
                                "GET /api/v1/oncall/calendars/{file}",
                                200,
                                call("GET", "/api/v1/oncall/calendars/oncall.ics", null))
                        .body())
                .contains("SUMMARY:ann is on call (oncall)\r\n");
        assertDescribed(
                "GET /api/v1/oncall/calendars/{file}", 404, call("GET", "/api/v1/oncall/calendars/x.ics", null));

        String end = "DELETE /api/v1/oncall/takeovers/{id}";
        String path = "/api/v1/oncall/takeovers/" + taken.getString("id");
        assertDescribed(end, 400, call("DELETE", path, null));
        assertDescribed(end, 200, call("DELETE", path + "?ended_by=ann", null));
        assertDescribed(end, 404, call("DELETE", path + "?ended_by=ann", null));
        rota = json("/api/v1/oncall").getJsonArray("rotas").getJsonObject(0);
        assertThat(rota.getJsonObject("now").getString("person")).isEqualTo("bob");
        examples(take, "/api/v1/oncall/takeovers");
    }

    @Test
    void incomingWebhookAnswersAsDescribed() {
        String one = "/api/v1/incoming-webhooks/";
        String post = "POST /hook/{name}/{secret}";
        assertDescribed("POST " + one + "{id}/address", 200, call("POST", one + "billing/address", null));
        assertDescribed("POST " + one + "{id}/address", 404, call("POST", one + "other/address", null));
        var replaced = assertDescribed("POST " + one + "{id}/secret", 200, call("POST", one + "billing/secret", null));
        String path = new JsonObject(replaced.body()).getString("path");

        assertDescribed(post, 200, call("POST", path, "{\"incident\": {\"id\": 1}}"));
        assertDescribed(post, 400, call("POST", path, "{}"));
        assertDescribed(post, 404, call("POST", path + "x", "{}"));
        assertDescribed("DELETE " + one + "{id}", 409, call("DELETE", one + "billing", null));
    }

    @Test
    void swapAnswersAsDescribed() {
        String swap = "POST /api/v1/oncall/swaps";
        String undo = "DELETE /api/v1/oncall/swaps/{id}";
        LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(30);
        JsonObject shift = JsonObject.of("from", day.toString(), "until", day.toString(), "created_by", "ann");
        String taken = new JsonObject(
                        call("POST", "/api/v1/oncall/takeovers", shift.encode()).body())
                .getString("id");
        JsonObject next = JsonObject.of(
                "from", day.plusDays(1).toString(), "until", day.plusDays(1).toString());
        String request = JsonObject.of("with", "bob", "give", day.toString(), "take", next, "created_by", "ann")
                .encode();
        String id = new JsonObject(assertDescribed(swap, 200, call("POST", "/api/v1/oncall/swaps", request))
                        .body())
                .getString("id");
        assertDescribed(swap, 409, call("POST", "/api/v1/oncall/swaps", request));
        HttpResponse<String> list = assertDescribed("GET /api/v1/oncall", 200, call("GET", "/api/v1/oncall", null));
        assertThat(list.body()).contains("\"swap_id\":\"" + id);
        assertThat(list.headers().firstValue("Tocsin-Time-Zone")).contains("UTC");
        assertDescribed(undo, 200, call("DELETE", "/api/v1/oncall/swaps/" + id + "?ended_by=ann", null));
        assertDescribed(undo, 404, call("DELETE", "/api/v1/oncall/swaps/" + id + "?ended_by=ann", null));
        call("DELETE", "/api/v1/oncall/takeovers/" + taken + "?ended_by=ann", null);
    }

    @Test
    void absenceAnswersAsDescribed() {
        String add = "POST /api/v1/oncall/absences";
        String end = "DELETE /api/v1/oncall/absences/{id}";
        String day = LocalDate.now(ZoneOffset.UTC).plusDays(60).toString();
        JsonObject request = JsonObject.of("person", "bob", "from", day, "created_by", "ann");
        assertDescribed(add, 400, call("POST", "/api/v1/oncall/absences", request.encode()));
        HttpResponse<String> added = call(
                "POST", "/api/v1/oncall/absences", request.put("until", day).encode());
        String path = "/api/v1/oncall/absences/"
                + new JsonObject(assertDescribed(add, 200, added).body()).getString("id");
        assertDescribed("GET /api/v1/oncall", 200, call("GET", "/api/v1/oncall", null));
        assertDescribed(end, 200, call("DELETE", path + "?ended_by=ann", null));
        assertDescribed(end, 404, call("DELETE", path + "?ended_by=ann", null));
        examples(add, "/api/v1/oncall/absences");
        String preview = "/api/v1/oncall/absence-preview";
        assertDescribed("GET " + preview, 200, call("GET", preview + "?person=bob&until=" + day, null));
        assertDescribed("GET " + preview, 400, call("GET", preview + "?until=" + day, null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alerts/x/ack                     | mesage       | message
            alerts/x/resolve                 | resolvedBy   | resolved_by
            alerts/x/hands-off               | reasons      | reason or message
            clusters/main/nodes/x/forget     | Message      | message
            bulk/ack                         | ack-for      | ack_for or for
            bulk/resolve                     | alert_id     | alert_ids
            bulk/silence                     | untill       | until
            silences                         | start_at     | starts_at or from
            silence-preview                  | matcher      | matchers
            oncall/takeovers                 | persons      | person
            oncall/feeds                     | rotas        | rota
            """)
    void misspeltKeyOfACommandIsRefused(String path, String key, String meant) {
        HttpResponse<String> refused =
                call("POST", "/api/v1/" + path, JsonObject.of(key, "x").encode());
        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains(key + ": unknown key; did you mean " + meant + "?");
    }

    @Test
    void silenceTakesFromUntilAndMessageAndListsUnknownKeys() {
        String body = """
                {"matchers": ["node=later"], "from": "2126-01-01T00:00:00Z", "until": "2126-01-02T00:00:00Z",
                 "message": "new disks", "created_by": "ann", "ticket": 7}""";
        JsonObject silence =
                new JsonObject(assertDescribed("POST /api/v1/silences", 200, call("POST", "/api/v1/silences", body))
                        .body());
        assertThat(silence.getString("starts_at")).startsWith("2126-01-01T00:00:00");
        assertThat(silence.getString("ends_at")).startsWith("2126-01-02T00:00:00");
        assertThat(silence.getString("comment")).isEqualTo("new disks");
        assertThat(silence.getJsonArray("warnings")).singleElement().asString().startsWith("ticket: unknown key");
        call("DELETE", "/api/v1/silences/" + silence.getString("id") + "?expired_by=ann", null);
    }

    @Test
    void waysOfAPersonAreChosenTestedAndReset() {
        String person = "/api/v1/oncall/people/{person}";
        String path = concretePath(person);
        String chosen = "{\"ways\": [\"ann every 10m\"], \"quiet_hours\": \"22:00-07:00\"}";
        assertDescribed("POST " + person + "/ways", 200, call("POST", path + "/ways", chosen));
        assertDescribed("POST " + person + "/ways", 400, call("POST", path + "/ways", "{\"ways\": [\"fax\"]}"));
        assertDescribed("POST " + person + "/test", 200, call("POST", path + "/test", null));
        await().untilAsserted(() -> assertThat(assertDescribed("GET " + person, 200, call("GET", path, null))
                        .body())
                .contains("\"delivered\""));
        assertDescribed(
                "POST " + person + "/phone", 409, call("POST", path + "/phone", "{\"phone\": \"+436601234567\"}"));
        assertDescribed(
                "POST " + person + "/phone/confirm", 409, call("POST", path + "/phone/confirm", "{\"code\": \"1\"}"));
        assertDescribed("DELETE " + person + "/phone", 200, call("DELETE", path + "/phone", null));
        assertDescribed("DELETE " + person + "/ways", 200, call("DELETE", path + "/ways", null));
    }

    @Test
    void feedOpensTheCalendarUntilItIsRevoked() {
        String add = "POST /api/v1/oncall/feeds";
        String read = "GET /api/v1/oncall/calendars/{file}";
        String revoke = "DELETE /api/v1/oncall/feeds/{id}";
        JsonObject feed = new JsonObject(
                assertDescribed(add, 200, call("POST", "/api/v1/oncall/feeds", "{\"created_by\": \"ann\"}"))
                        .body());
        String address = feed.getString("path");
        assertThat(assertDescribed(read, 200, call("GET", address, null)).body())
                .contains("SEQUENCE:");
        assertDescribed(read, 401, call("GET", address + "0", null));
        assertThat(assertDescribed("GET /api/v1/oncall", 200, call("GET", "/api/v1/oncall", null))
                        .body())
                .contains(feed.getString("id"))
                .doesNotContain("token");

        String path = "/api/v1/oncall/feeds/" + feed.getString("id") + "?revoked_by=ann";
        assertDescribed(revoke, 200, call("DELETE", path, null));
        assertDescribed(revoke, 404, call("DELETE", path, null));
        assertDescribed(read, 401, call("GET", address, null));
        examples(add, "/api/v1/oncall/feeds");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            "created_by": "eve", "for": "1h"                     | person: is missing, and the sender "eve" is not in oncall.people; allowed:
            "created_by": "ann", "for": "1h", "rota": "night"    | rota: found "night"; there are oncall
            "created_by": "ann"                                  | for: is missing; set either for, such as 6h, or until
            "created_by": "ann", "until": "six"                  | until: found "six"; allowed: times such as 18:00
            "created_by": "ann", "until": "2020-01-01T00:00:00Z" | is not within a year after
            """)
    void invalidTakeoverIsRefusedWithTheReason(String fields, String reason) {
        HttpResponse<String> refused = call("POST", "/api/v1/oncall/takeovers", "{" + fields + "}");
        assertThat(new JsonObject(assertDescribed("POST /api/v1/oncall/takeovers", 400, refused)
                                .body())
                        .getString("error"))
                .contains(reason);
    }

    @Test
    void silencesAnswerAsDescribed() {
        String add = "POST /api/v1/silences";
        send(component("quiet", "c", "unhealthy"));
        String alert = "/api/v1/alerts/" + alert("quiet");
        JsonObject request = new JsonObject()
                .put("matchers", new JsonArray().add("node=quiet"))
                .put("for", "1h")
                .put("created_by", "ann");
        String preview = "POST /api/v1/silence-preview";
        JsonObject count =
                new JsonObject(assertDescribed(preview, 200, call("POST", "/api/v1/silence-preview", request.encode()))
                        .body());
        assertThat(count.getInteger("alerts")).isOne();
        JsonObject silence =
                new JsonObject(assertDescribed(add, 200, call("POST", "/api/v1/silences", request.encode()))
                        .body());
        assertMatchesOneAlert(silence);
        await().until(() -> json(alert).getJsonObject("suppression") != null);
        assertThat(json(alert).getJsonObject("suppression").getString("by")).isEqualTo("ann");
        assertDescribed("GET /api/v1/alerts/{id}", 200, call("GET", alert, null));

        String expire = "DELETE /api/v1/silences/{id}";
        String path = "/api/v1/silences/" + silence.getString("id");
        String edit = "POST /api/v1/silences/{id}";
        String longer = "{\"extend\": true, \"for\": \"1h\", \"created_by\": \"ann\"}";
        assertDescribed(edit, 200, call("POST", path, longer));
        assertDescribed(edit, 404, call("POST", "/api/v1/silences/none", longer));
        examples(edit, path);
        assertDescribed(expire, 400, call("DELETE", path, null));
        assertDescribed(expire, 404, call("DELETE", "/api/v1/silences/none?expired_by=ann", null));
        JsonObject ended = new JsonObject(assertDescribed(expire, 200, call("DELETE", path + "?expired_by=ann", null))
                .body());
        assertThat(ended.getString("state")).isEqualTo("expired");
        await().until(() -> json(alert).getJsonObject("suppression") == null);
        assertDescribed(edit, 409, call("POST", path, longer));
        examples(add, "/api/v1/silences");
        examples(preview, "/api/v1/silence-preview");
    }

    /** The number of alerts is missing in an answer if they are not counted in time. */
    private static void assertMatchesOneAlert(JsonObject silence) {
        assertThat(silence.getInteger("alerts", 1)).isOne();
        await().untilAsserted(() -> assertThat(json("/api/v1/silences").getJsonArray("silences").stream()
                        .map(JsonObject.class::cast)
                        .filter(one -> one.getString("id").equals(silence.getString("id"))))
                .singleElement()
                .satisfies(one -> assertThat(one.getInteger("alerts")).isOne()));
    }

    /** Sends a command for several alerts; returns the answer. */
    private static JsonObject bulk(String action, List<String> ids, String fields) {
        String path = "/api/v1/bulk/" + action;
        String body = new JsonObject(fields).put("alert_ids", ids).encode();
        return new JsonObject(
                assertDescribed("POST " + path, 200, call("POST", path, body)).body());
    }

    private static List<Integer> statuses(JsonObject answer) {
        return answer.getJsonArray("results").stream()
                .map(result -> ((JsonObject) result).getInteger("status"))
                .toList();
    }

    @Test
    void commandsForSeveralAlertsActOnThoseAloneAndHaveAResultForEach() {
        List.of("bulk-1", "bulk-2", "bulk-3").forEach(node -> send(component(node, "c", "unhealthy")));
        String open = alert("bulk-1");
        String over = alert("bulk-2");
        String other = alert("bulk-3");
        call("POST", "/api/v1/clusters/main/nodes/bulk-2/forget", "{\"forgotten_by\": \"ann\"}");
        List<String> ids = List.of(over, open, "none", open);

        JsonObject acknowledged = bulk("ack", ids, "{\"acknowledged_by\": \"ann\"}");
        assertThat(statuses(acknowledged)).containsExactly(409, 200, 404);
        assertThat(acknowledged.getInteger("done")).isOne();
        assertThat(json("/api/v1/alerts/" + open).getString("state")).isEqualTo("acknowledged");

        String silence = "{\"for\": \"1h\", \"created_by\": \"ann\"}";
        JsonObject silenced = bulk("silence", ids, silence);
        assertThat(statuses(silenced)).containsExactly(409, 200, 404);
        assertMatchesOneAlert(silenced.getJsonObject("silence"));
        await().until(() -> json("/api/v1/alerts/" + open).getJsonObject("suppression") != null);
        assertThat(bulk("silence", List.of(over), silence).containsKey("silence"))
                .isFalse();
        assertThat(json("/api/v1/alerts/" + other).getString("state")).isEqualTo("firing");
        assertThat(json("/api/v1/alerts/" + other).getJsonObject("suppression")).isNull();

        send(component("bulk-3", "c", "healthy"));
        JsonObject resolved = bulk("resolve", List.of(open, other), "{\"resolved_by\": \"ann\"}");
        assertThat(statuses(resolved)).containsExactly(409, 200);
        assertThat(resolved.encode()).contains("a fresh reading supports it");
        await().untilAsserted(() -> assertThat(json("/api/v1/audit").encode()).contains(other, "2 alerts", "1 done"));
        for (String action : List.of("ack", "resolve", "silence")) {
            examples("POST /api/v1/bulk/" + action, "/api/v1/bulk/" + action);
        }
    }

    @Test
    void testOfAReceiverAnswersAsDescribed() {
        String test = "POST /api/v1/receivers/{name}/test";
        JsonObject result = new JsonObject(assertDescribed(test, 200, call("POST", "/api/v1/receivers/log/test", "{}"))
                .body());
        assertThat(result.getBoolean("accepted")).isTrue();
        assertDescribed(test, 404, call("POST", "/api/v1/receivers/none/test", "{}"));
        await().untilAsserted(() -> assertThat(json("/api/v1/audit").encode()).contains("test_receiver"));
    }

    @Test
    void checkInsAnswerAsDescribed() {
        String ping = "POST /api/v1/checkin/{id}";
        String job = "/api/v1/checkin/described";
        assertDescribed(ping, 200, call("POST", job + "?every=1d&grace=1h&node=n1", null));
        assertDescribed(ping + "/{signal}", 200, call("POST", job + "/2", "text/plain", "no space left"));
        assertDescribed(ping, 400, call("POST", job + "?every=soon", null));
        assertDescribed(ping + "/{signal}", 400, call("POST", job + "/maybe", null));
        String token = "POST /api/v1/checkins/{id}/token";
        JsonObject made =
                new JsonObject(assertDescribed(token, 200, call("POST", "/api/v1/checkins/described/token", "{}"))
                        .body());
        assertDescribed(token, 404, call("POST", "/api/v1/checkins/none/token", "{}"));
        assertDescribed(ping, 200, call("POST", job + "?token=" + made.getString("token"), null));
        assertDescribed(ping, 401, call("POST", job + "?token=wrong", null));
        JsonObject list =
                new JsonObject(assertDescribed("GET /api/v1/checkins", 200, call("GET", "/api/v1/checkins", null))
                        .body());
        assertThat(list.encode()).contains("described").doesNotContain(made.getString("token"));
        String forget = "DELETE /api/v1/checkins/{id}";
        assertDescribed(forget, 200, call("DELETE", "/api/v1/checkins/described", null));
        assertDescribed(forget, 404, call("DELETE", "/api/v1/checkins/described", null));
    }

    @Test
    void escalationAnswersAsDescribed() {
        send(component("passed-on", "c", "unhealthy"));
        String escalate = "POST /api/v1/alerts/{id}/escalate";
        String path = "/api/v1/alerts/" + alert("passed-on") + "/escalate";
        assertThat(assertDescribed(escalate, 409, call("POST", path, "{\"requested_by\": \"eve\", \"to\": \"zed\"}"))
                        .body())
                .contains("zed");
        examples(escalate, path);
        call("POST", path.replace("/escalate", "/ack"), "{\"acknowledged_by\": \"ann\"}");
        assertDescribed(escalate, 409, call("POST", path, "{\"requested_by\": \"eve\"}"));
        assertDescribed(escalate, 400, call("POST", path, "{\"requested_by\": \"eve\", \"to\": \" \"}"));
        assertDescribed(escalate, 400, call("POST", path, "{}"));
        assertDescribed(escalate, 404, call("POST", "/api/v1/alerts/none/escalate", "{\"requested_by\": \"eve\"}"));
    }

    @Test
    void notesAnswerAsDescribed() {
        send(component("noted", "c", "unhealthy"));
        String add = "POST /api/v1/alerts/{id}/notes";
        String delete = "DELETE /api/v1/notes/{id}";
        String path = "/api/v1/alerts/" + alert("noted") + "/notes";
        examples(add, path);
        assertDescribed(add, 400, call("POST", path, "{\"created_by\": \"ann\"}"));
        assertDescribed("GET /api/v1/alerts/{id}/notes", 200, call("GET", path, null));
        assertDescribed("GET /api/v1/notes", 200, call("GET", "/api/v1/notes", null));
        String note = "/api/v1/notes/"
                + json(path).getJsonArray("notes").getJsonObject(0).getString("id");
        assertDescribed(delete, 400, call("DELETE", note, null));
        assertDescribed(delete, 200, call("DELETE", note + "?deleted_by=ann", null));
        assertDescribed(delete, 404, call("DELETE", note + "?deleted_by=ann", null));
    }

    @Test
    void handsOffAnswersAsDescribed() {
        send(component("kept", "c", "unhealthy"));
        String ofAlert = "POST /api/v1/alerts/{id}/hands-off";
        String ofNode = "POST /api/v1/clusters/{cluster}/nodes/{node}/hands-off";
        examples(ofAlert, "/api/v1/alerts/" + alert("kept") + "/hands-off");
        examples(ofNode, "/api/v1/clusters/main/nodes/kept/hands-off");
        assertThat(json("/api/v1/alerts?alert_type=recovery_off&node=kept").getJsonArray("alerts"))
                .hasSize(1);
        String body = new JsonObject().put("requested_by", "ann").encode();
        assertDescribed(ofNode, 404, call("POST", "/api/v1/clusters/main/nodes/none/hands-off", body));
        assertDescribed(ofAlert, 404, call("POST", "/api/v1/alerts/none/hands-off", body));
        assertDescribed(ofAlert, 400, call("POST", "/api/v1/alerts/none/hands-off", "{}"));
    }

    @Test
    void pageAnswersAsDescribed() {
        String page = "POST /api/v1/pages";
        examples(page, "/api/v1/pages");
        JsonObject body = JsonObject.of("to", "none", "message", "help", "requested_by", "sam");
        assertDescribed(page, 404, call("POST", "/api/v1/pages", body.encode()));
        assertDescribed(
                page, 400, call("POST", "/api/v1/pages", body.put("message", "").encode()));
        assertDescribed("GET /api/v1/pages/{id}", 404, call("GET", "/api/v1/pages/" + critical, null));
    }

    @Test
    void reportedChangeAnswersAsDescribed() {
        send(component("deployed", "c", "healthy"));
        String report = "POST /api/v1/changes";
        examples(report, "/api/v1/changes");
        assertThat(json("/api/v1/alerts?alert_type=reported_change&node=web-2").getJsonArray("alerts"))
                .hasSize(1);
        JsonObject body = JsonObject.of("cluster", "none", "nodes", List.of("web-1"), "message", "deployed");
        assertDescribed(report, 404, call("POST", "/api/v1/changes", body.encode()));
        assertDescribed(
                report,
                400,
                call("POST", "/api/v1/changes", body.put("nodes", "web-1").encode()));
    }

    /** Each with a part of the error. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                {"matchers": ["node=n1"]}                                                       | for: is missing
                {"matchers": ["node=n1"], "for": "0s"}                                          | more than 0s
                {"matchers": ["node=n1"], "for": "2h", "ends_at": "2126-01-01T00:00:00Z"}       | cannot be combined with ends_at
                {"matchers": ["node=n1"], "ends_at": "2020-01-01T00:00:00Z"}                    | is not after the present time
                {"matchers": ["node=n1"], "ends_at": "2126-01-01T00:00:00"}                     | has no time zone
                {"matchers": ["node=n1"], "starts_at": "2126-01-02T00:00:00Z", "ends_at": "2126-01-01T00:00:00Z"} | is not after starts_at
                {"matchers": [], "for": "2h"}                                                   | allowed: 1 to 32
                {"for": "2h"}                                                                   | allowed: 1 to 32
                {"matchers": ["node"], "for": "2h"}                                             | allowed: name=value
                {"matchers": ["node=~(n1"], "for": "2h"}                                        | missing closing )
                {"matchers": ["node=~((a{100}){100}){100}"], "for": "2h"}                       | too large
                {"matchers": ["node=~.*"], "for": "2h"}                                         | they match every alert
                {"matchers": ["instance="], "for": "2h"}                                        | lacks a label; confirm this with --all
                """)
    void invalidSilenceIsRefusedWithTheReason(String body, String reason) {
        var refused = call(
                "POST",
                "/api/v1/silences",
                new JsonObject(body).put("created_by", "ann").encode());
        assertThat(assertDescribed("POST /api/v1/silences", 400, refused).body())
                .contains(reason);
    }

    private void examples(String operation, String path) {
        JsonObject body = contract.operations()
                .get(operation)
                .getJsonObject("requestBody")
                .getJsonObject("content")
                .getJsonObject("application/json");
        JsonObject examples = body.getJsonObject("examples");
        for (String name : examples.fieldNames()) {
            JsonObject value = examples.getJsonObject(name).getJsonObject("value");
            assertThat(contract.givenProblem(body.getJsonObject("schema"), value))
                    .isEmpty();
            assertDescribed(operation, 200, call("POST", path, value.encode()));
        }
    }

    @Test
    void reloadAnswersAsDescribedAndRulesListTheirScenarios() {
        assertDescribed("POST /-/reload", 200, call("POST", "/-/reload?force=true", null));
        var reloaded = assertDescribed("POST /-/reload", 200, call("POST", "/-/reload", null));
        assertThat(new JsonObject(reloaded.body()).getBoolean("scenarios_pending"))
                .isTrue();
        await().until(() -> new JsonObject(call("GET", "/api/v1/rules", null).body())
                        .getJsonObject("last_reload")
                        .getInteger("cases")
                > 0);
        assertDescribed("GET /api/v1/rules", 200, call("GET", "/api/v1/rules", null));
        // the search has a time limit, after which the rules are listed without their inputs
        await().untilAsserted(() -> assertThat(
                        assertDescribed("GET /api/v1/rules", 200, call("GET", "/api/v1/rules?inputs=true", null))
                                .body())
                .contains("input_state"));
        String rule = "GET /api/v1/rules/{rule}";
        JsonObject shown = new JsonObject(assertDescribed(rule, 200, call("GET", concretePath(rule.substring(4)), null))
                .body());
        assertThat(shown.getString("drl")).startsWith("rule \"component is unhealthy\"");
        assertThat(shown.getJsonArray("scenarios"))
                .isNotEmpty()
                .allMatch(one -> ((JsonObject) one).getBoolean("passed"));
    }

    @Test
    void cursorLeadsToTheNextPage() {
        for (String path : List.of("/api/v1/alerts?", "/api/v1/series?cluster=main&", "/api/v1/diagnostics?")) {
            send(new JsonObject()
                    .put("type", "metric")
                    .put("cluster", "main")
                    .put("node", "n1")
                    .put("name", "paged")
                    .put("value", 1));
            send(component("paged-1", "c", "unhealthy"));
            send(component("paged-2", "c", "unhealthy"));
            String operation = "GET " + path.substring(0, path.indexOf('?'));
            JsonObject page = new JsonObject(assertDescribed(operation, 200, call("GET", path + "limit=1", null))
                    .body());
            if (page.getString("next_cursor") != null) {
                String next = path + "limit=1&cursor=" + encoded(page.getString("next_cursor"));
                assertThat(assertDescribed(operation, 200, call("GET", next, null))
                                .body())
                        .isNotEqualTo(page.encode());
            }
            assertDescribed(operation, 400, call("GET", path + "cursor=made-up", null));
        }
    }

    @Test
    void everyEventOfTheStreamIsDescribed() {
        await().until(() -> {
            // only readings that come after the first poll of the stream are told
            send(component("n1", "store", "healthy"));
            return Set.of("alert", "cluster", "reading", "tally").stream()
                    .allMatch(name -> EVENTS.contains("event: " + name));
        });
        List<String> lines = List.copyOf(EVENTS);
        for (int i = 0; i < lines.size() - 1; i++) {
            if (lines.get(i).startsWith("event: ")) {
                String event = lines.get(i).substring(7);
                Object data = Json.decodeValue(lines.get(i + 1).substring("data: ".length()));
                assertThat(contract.eventProblem(event, data)).as(event).isEmpty();
            }
        }
        var refused = call("GET", "/api/v1/stream?topics=readings", null);
        assertDescribed("GET /api/v1/stream", 400, refused);
    }

    @Test
    void undescribedFieldIsAProblem() {
        HttpResponse<String> answer = call("GET", "/api/v1/clusters", null);
        JsonArray clusters = new JsonArray(answer.body());
        clusters.getJsonObject(0).put("secret", "x");
        assertThat(contract.problem("GET /api/v1/clusters", 200, "application/json", clusters.encode()))
                .contains("secret");
        JsonArray readings = new JsonArray(
                call("GET", "/api/v1/clusters/main/readings", null).body());
        readings.getJsonObject(0).put("secret", "x");
        assertThat(contract.problem(
                        "GET /api/v1/clusters/{cluster}/readings", 200, "application/json", readings.encode()))
                .isNotEmpty();
        assertThat(contract.problem("GET /api/v1/clusters", 418, "application/json", "{}"))
                .contains("may not answer 418");
    }

    @Test
    void criticalAlertHasDiagnostics() {
        String path = "/api/v1/diagnostics?type=system_state&alert_id=" + critical;
        await().until(() -> !json(path).getJsonArray("diagnostics").isEmpty());
        JsonObject one = json(path).getJsonArray("diagnostics").getJsonObject(0);
        assertThat(one.getString("alert_id")).isEqualTo(critical);
        assertThat(one.getString("cluster")).isEqualTo("main");
        JsonObject document = one.getJsonObject("document");
        assertThat(document.getString("snapshot_type")).isEqualTo("alert_capture");
        assertThat(document.getJsonObject("state_data").fieldNames())
                .contains("total_memory", "used_memory", "process_count", "jvm", "lanes", "queues");
        assertThat(document.getJsonObject("state_data").getJsonObject("jvm").getLong("heap_used"))
                .isPositive();
    }

    @Test
    void seriesHaveReadingsAndCrossedLimits() {
        for (int i = 0; i < 3; i++) {
            send(new JsonObject()
                    .put("type", "resource_usage")
                    .put("cluster", "main")
                    .put("node", "full")
                    .put("resource_type", "memory")
                    .put("usage_percent", 91.5));
        }
        String path = "/api/v1/series?cluster=main&node=full&type=resource_usage";
        TIME.skipping(RecentHistory.SAMPLE_EVERY)
                .until(() -> !json(path).getJsonArray("series").isEmpty());
        JsonObject series = json(path).getJsonArray("series").getJsonObject(0);
        assertThat(series.getString("unit")).isEqualTo("%");
        assertThat(series.getJsonObject("key")).isEqualTo(new JsonObject().put("resource_type", "memory"));
        assertThat(series.getJsonArray("points").getJsonArray(0).getDouble(1)).isEqualTo(91.5);
        JsonObject limit = series.getJsonArray("limits").getJsonObject(0);
        assertThat(limit.getDouble("limit")).isEqualTo(85);
        assertThat(limit.getString("limit_type")).isEqualTo("max");
    }
}

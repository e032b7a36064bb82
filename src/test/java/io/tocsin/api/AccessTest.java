package io.tocsin.api;

import static io.tocsin.api.ApiFixture.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.api.access.AccountChanges;
import io.tocsin.api.access.Role;
import io.tocsin.bus.Address;
import io.tocsin.oncall.service.PersonResponse;
import io.tocsin.oncall.service.WayRequests;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpRoute;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the permissions of every route of the real table. */
class AccessTest {
    private static final Set<String> PUBLIC = Set.of(
            "GET /",
            "GET /assets/{version}/{file}",
            "GET /assets/{version}/lib/{file}",
            "GET /favicon.ico",
            "GET /manifest.webmanifest",
            "GET /service-worker.js",
            "GET /icons/{icon}",
            "GET /-/healthy",
            "GET /-/ready",
            "POST /api/v1/session",
            // their services sign them
            "POST /api/v1/slack/actions",
            "POST /api/v1/pagerduty/events",
            "POST /api/v1/phone/events",
            // the secrets of the old subscription authorize it
            "POST /api/v1/push/renew",
            "GET /api/v1/login",
            "GET /login/oidc",
            "GET /login/oidc/callback",
            // the secret in the path authorizes it
            "POST /hook/{name}/{secret}",
            "GET /answer/{token}",
            "POST /answer/{token}");

    private static final Set<String> INTAKE =
            Set.of("/api/v1/telemetry", "/api/v1/changes", "/api/v1/write", "/v1/metrics", "/api/v1/otlp/v1/metrics");

    @TempDir
    Path folder;

    private final ApiFixture api = new ApiFixture();
    private TestAccounts accounts;

    @BeforeEach
    void prepare() throws Exception {
        accounts = new TestAccounts(folder);
        api.withCollectors();
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    /** Every served call, as {@code GET /api/v1/alerts/{id}}. */
    private List<String> served() {
        Set<String> calls = new TreeSet<>();
        for (HttpRoute route : api.routes.all()) {
            route.methods().forEach(method -> calls.add(method + " " + route.template()));
        }
        return new ArrayList<>(calls);
    }

    private HttpResponse<Buffer> request(String call, String... headers) throws Exception {
        String[] words = call.split(" ");
        HttpMethod method = HttpMethod.valueOf(words[0]);
        JsonObject json = call.endsWith("/telemetry") ? ApiFixture.READING : new JsonObject();
        Buffer body = method.equals(HttpMethod.POST) ? json.toBuffer() : null;
        return api.call(method, words[1].replace("{person}", "responder").replaceAll("\\{\\w+}", "x"), body, headers);
    }

    /** The status of a call with an open-ended response, which is then closed. */
    private int begin(String call, String... headers) throws Exception {
        String[] words = call.split(" ");
        var request = java.net.http.HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + api.port + words[1]))
                .method(words[0], java.net.http.HttpRequest.BodyPublishers.noBody())
                .headers(headers)
                .timeout(Duration.ofSeconds(60))
                .build();
        var answer = java.net.http.HttpClient.newHttpClient()
                .send(request, java.net.http.HttpResponse.BodyHandlers.ofInputStream());
        answer.body().close();
        return answer.statusCode();
    }

    private static String[] token(String name) {
        return new String[] {"Authorization", "Bearer " + TestAccounts.token(name)};
    }

    @Test
    void protectedCallsRequireCredentials() throws Exception {
        api.start(accounts.http());
        int closed = 0;
        for (String call : served()) {
            int status = request(call).statusCode();
            if (PUBLIC.contains(call.replace("HEAD", "GET"))) {
                assertThat(status).as(call).isNotIn(401, 403);
            } else {
                assertThat(status).as(call).isEqualTo(401);
                closed++;
            }
        }
        assertThat(closed).isGreaterThan(20);
    }

    @Test
    void onlyTheseCallsNeedNoCredentials() throws Exception {
        assertThat(api.start().calls().entrySet().stream()
                        .filter(one -> one.getValue().access().anonymous())
                        .map(java.util.Map.Entry::getKey))
                .containsExactlyInAnyOrderElementsOf(PUBLIC);
    }

    @Test
    void everyRoleMayMakeOnlyItsCalls() throws Exception {
        api.start(accounts.http());
        for (String call : served()) {
            HttpRoute route = api.calls().get(call.replace("HEAD", "GET"));
            for (Role role : Role.values()) {
                int status = route.streams()
                        ? begin(call, token(role.wire()))
                        : request(call, token(role.wire())).statusCode();
                assertThat(status == 403)
                        .as("%s as %s: %s", call, role, status)
                        .isEqualTo(!expectedToBeAllowed(role, call));
                assertThat(role.grants(route.access()))
                        .as("%s as %s", call, role)
                        .isEqualTo(expectedToBeAllowed(role, call));
            }
        }
    }

    /** What such a route lets an account do is tried on a real appliance, in {@code TeamRightsTest}. */
    @Test
    void everyChangingRouteSaysHowItTreatsMatchersAndTheseTakeNoRoleAway() throws Exception {
        accounts.addToken(TestAccounts.tokenLine("web", "responder") + " match:team=web");
        api.start(accounts.http());
        for (String call : served()) {
            HttpRoute route = api.calls().get(call.replace("HEAD", "GET"));
            assertThat(route.admitsMatchers())
                    .as("%s needs touchesNoTeam, checksScope or touches, unless it is for admins", call)
                    .isEqualTo(route.access() != Access.ADMIN || call.matches("(GET|HEAD) .*"));
            if (route.streams() || route.touched() != null) {
                continue;
            }
            String own = call.replace("{person}", "web");
            assertThat(request(own, token("web")).statusCode() != 403)
                    .as("%s as a responder with matchers", call)
                    .isEqualTo(expectedToBeAllowed(Role.RESPONDER, call));
        }
    }

    @Test
    void changingRouteThatSaysNothingRefusesAnAccountWithMatchers() throws Exception {
        accounts.addToken(TestAccounts.tokenLine("web", "responder") + " match:team=web");
        api.start(accounts.http());
        api.routes.add(List.of(
                HttpRoute.post("/later", Access.RESPONDER, ctx -> ctx.response().end())));

        assertThat(request("POST /later", token("responder")).statusCode()).isEqualTo(200);
        assertThat(error(request("POST /later", token("web"))))
                .isEqualTo("POST /later needs an account without matchers; web has team=\"web\"");
    }

    /** The permissions, stated independently of the table. */
    private static boolean expectedToBeAllowed(Role role, String call) {
        if (PUBLIC.contains(call.replace("HEAD", "GET")) || call.endsWith("/api/v1/session")) {
            return true;
        }
        if (call.equals("POST /mcp")) {
            // its tools only read
            return role != Role.INGEST;
        }
        if (call.equals("POST /api/v1/push/check")) {
            // whoever opens the page ends the subscription of the person before
            return role != Role.INGEST;
        }
        boolean sends = INTAKE.contains(call.substring(call.indexOf(' ') + 1))
                || call.contains(" /api/v1/checkin/")
                || call.equals("POST /api/v2/alerts")
                || call.startsWith("POST /api/v1/webhooks/");
        return switch (role) {
            case ADMIN -> true;
            case INGEST -> sends;
            case VIEWER -> !sends && !call.startsWith("POST") && !call.endsWith("/audit") && !call.startsWith("DELETE");
            case RESPONDER ->
                !call.endsWith("/audit")
                        && !call.equals("POST /-/reload")
                        && !call.contains("/incoming-webhooks/")
                        && !call.endsWith("/receivers/{name}/test")
                        && !sends;
        };
    }

    @Test
    void waysOfAnotherPersonAreChangedAndTheNumberIsSeenByAdminsOnly() throws Exception {
        api.start(accounts.http());
        InvocationHandler anyPerson = (proxy, method, arguments) -> Future.succeededFuture(JsonBinder.fromJson(
                JsonObject.of("name", arguments[0], "phone", "+436601234567"), PersonResponse.class));
        api.ports.wayRequests.serve(api.vertx.getOrCreateContext(), (WayRequests)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {WayRequests.class}, anyPerson));

        assertThat(served())
                .filteredOn(call -> call.matches("(POST|DELETE) .*\\{person}.*"))
                .hasSize(6)
                .allSatisfy(call -> assertThat(request(call.replace("{person}", "ann"), token("responder"))
                                .statusCode())
                        .as(call)
                        .isEqualTo(403));
        String path = "/api/v1/oncall/people/";
        assertThat(request("POST " + path + "ann/test", token("admin")).statusCode())
                .isEqualTo(200);
        for (String role : List.of("viewer", "responder")) {
            assertThat(request("GET " + path + "ann", token(role))
                            .bodyAsJsonObject()
                            .fieldNames())
                    .contains("name")
                    .doesNotContain("phone", "pending_phone", "test");
        }
        assertThat(request("GET " + path + "ann", token("admin")).bodyAsString())
                .contains("+43");
        assertThat(request("GET " + path + "responder", token("responder")).bodyAsString())
                .contains("+43");
    }

    @Test
    void routeAddedAfterTheStartIsGuardedToo() throws Exception {
        api.start(accounts.http());
        Runnable remove = api.routes.add(List.of(
                HttpRoute.get("/later", Access.ADMIN, ctx -> ctx.response().end())));

        assertThat(request("GET /later").statusCode()).isEqualTo(401);
        assertThat(request("GET /later", token("viewer")).statusCode()).isEqualTo(403);
        assertThat(request("GET /later", token("admin")).statusCode()).isEqualTo(200);
        remove.run();
        var gone = request("GET /later", token("admin"));
        assertThat(gone.statusCode()).isEqualTo(404);
        assertThat(gone.getHeader("x-content-type-options")).isEqualTo("nosniff");
    }

    @Test
    void unknownPathsRequireCredentialsToo() throws Exception {
        api.start(accounts.http());

        assertThat(request("GET /api/v1/nothing").statusCode()).isEqualTo(401);
        assertThat(request("DELETE /api/v1/alerts/x").statusCode()).isEqualTo(401);
        assertThat(request("GET /api/v1/nothing", token("viewer")).statusCode()).isEqualTo(404);
        assertThat(request("PUT /metrics", token("viewer")).statusCode()).isEqualTo(405);
    }

    @Test
    void otherSpellingsOfAPathAreProtectedToo() throws Exception {
        api.start(accounts.http());

        for (String path : List.of(
                "//api/v1/alerts",
                "/api//v1/alerts",
                "/api/v1/alerts/",
                "/api/v1/./alerts",
                "/-/../api/v1/alerts",
                "/api/v1/%61lerts",
                "/assets/../metrics",
                "/assets/..%2fmetrics",
                "/metrics/",
                "/METRICS")) {
            assertThat(request("GET " + path).statusCode()).as(path).isIn(400, 401, 404);
        }
    }

    @Test
    void unauthenticatedRequestIsToldWhy() throws Exception {
        accounts.addToken(TestAccounts.tokenLine("old", "viewer") + " expires=2026-02-28T00:00:00Z");
        api.start(accounts.http());

        var nothing = request("GET /metrics");
        assertThat(nothing.getHeader("www-authenticate")).isEqualTo("Bearer realm=\"tocsin\"");
        assertThat(error(nothing)).contains("authentication required");
        assertThat(error(request("GET /metrics", "Authorization", "Basic YTpi")))
                .contains("expected Bearer");
        assertThat(error(request("GET /metrics", "Authorization", "Bearer " + TestAccounts.token("nobody"))))
                .contains("unknown token");
        assertThat(error(request("GET /metrics", "Authorization", "Bearer tocsin_viewer.x")))
                .contains("unknown token");
        assertThat(error(request("GET /metrics", "Authorization", "Bearer " + "x".repeat(5000))))
                .contains("unknown token");
        assertThat(error(request("GET /metrics", token("old")))).contains("expired at 2026-02-28T00:00:00Z");
        assertThat(error(request("POST /-/reload", token("viewer"))))
                .isEqualTo("POST /-/reload needs the role admin; viewer has viewer");
    }

    @Test
    void changedTokenFileTakesEffectWithoutARestart() throws Exception {
        api.clock = new ManualClock(ApiFixture.NOW);
        api.start(accounts.http());
        String before = Files.readString(accounts.tokens);
        TestAccounts.replace(
                accounts.tokens,
                before.replaceAll("(?m)^viewer .*\n", "") + TestAccounts.tokenLine("grafana", "viewer") + "\n");

        api.passUntil(() -> request("GET /metrics", token("viewer")).statusCode() == 401);
        assertThat(request("GET /metrics", token("grafana")).statusCode()).isEqualTo(200);
    }

    @Test
    void wrongOrMissingFileKeepsTheCurrentAccounts() throws Exception {
        api.clock = new ManualClock(ApiFixture.NOW);
        api.start(accounts.http());
        TestAccounts.replace(accounts.tokens, "viewer vewer sha256:00\n");
        api.passUntil(() -> api.metrics.counter("tocsin_accounts_refused_total").count() == 1);
        assertThat(request("GET /metrics", token("viewer")).statusCode()).isEqualTo(200);

        Files.delete(accounts.tokens);
        api.passUntil(() -> api.metrics.counter("tocsin_accounts_refused_total").count() == 2);
        assertThat(request("GET /metrics", token("viewer")).statusCode()).isEqualTo(200);
    }

    private List<String> reportedProblems() {
        List<String> problems = new CopyOnWriteArrayList<>();
        api.vertx
                .eventBus()
                .<JsonObject>localConsumer(
                        Address.PROBLEM, message -> problems.add(message.body().getString("problem", "none")));
        return problems;
    }

    @Test
    void accountsThatAreNotConfiguredHaveNoProblem() throws Exception {
        List<String> problems = reportedProblems();
        api.start(HttpFixtures.httpSettings("127.0.0.1", 0, false));
        org.awaitility.Awaitility.await().until(() -> problems.equals(List.of("none")));
    }

    @Test
    void startGoesOnWithTheLinesThatAreRight() throws Exception {
        List<String> problems = reportedProblems();
        Files.writeString(
                accounts.users, "\nann respnder " + TestAccounts.HASH + "\nbob viewer " + TestAccounts.HASH + "\n");
        api.clock = new ManualClock(ApiFixture.NOW);
        api.start(accounts.http());

        assertThat(request("GET /metrics", token("viewer")).statusCode()).isEqualTo(200);
        assertThat(login("bob")).isEqualTo(200);
        assertThat(login("ann")).isEqualTo(401);
        api.passUntil(() -> !problems.isEmpty());
        assertThat(problems.get(0))
                .contains("users:2: \"respnder\" is not a role; allowed: ingest, viewer, responder, admin");

        TestAccounts.replace(accounts.users, "ann responder " + TestAccounts.HASH + "\n");
        api.passUntil(() -> login("ann") == 200 && problems.contains("none"));
    }

    private int login(String user) throws Exception {
        JsonObject body = new JsonObject().put("user", user).put("password", TestAccounts.PASSWORD);
        return api.post("/api/v1/session", body).statusCode();
    }

    @Test
    void mistakeInOneFileDoesNotKeepARevokedTokenOfTheOther() throws Exception {
        api.clock = new ManualClock(ApiFixture.NOW);
        api.start(accounts.http());
        TestAccounts.replace(accounts.users, "viewer vewer " + TestAccounts.HASH + "\n");
        assertThat(AccountChanges.revokeToken(accounts.tokens, "viewer")).isTrue();

        api.passUntil(() -> request("GET /metrics", token("viewer")).statusCode() == 401);
        assertThat(login("viewer")).as("its line was right before").isEqualTo(200);
        assertThat(login("admin")).as("its line is gone").isEqualTo(401);
    }

    @Test
    void withoutAnyAccountEveryRequestIsRefusedUntilThereIsOne() throws Exception {
        List<String> problems = reportedProblems();
        Files.writeString(accounts.users, "# nobody\n");
        Files.delete(accounts.tokens);
        api.clock = new ManualClock(ApiFixture.NOW);
        api.start(accounts.http());

        assertThat(request("GET /metrics").statusCode()).isEqualTo(401);
        api.passUntil(() -> !problems.isEmpty());
        assertThat(problems.get(0))
                .contains("accounts.users_file: ", "has no accounts", "./tocsin user add NAME --role admin");
        Files.writeString(accounts.tokens, TestAccounts.tokenLine("viewer", "viewer") + "\n");
        api.passUntil(() -> request("GET /metrics", token("viewer")).statusCode() == 200);
    }

    @Test
    void anyAddressMayBeBoundWithAccounts() throws Exception {
        api.start(HttpFixtures.httpSettings("0.0.0.0", 0, false, 0, null, accounts.settings()));

        assertThat(request("GET /metrics").statusCode()).isEqualTo(401);
        assertThat(request("GET /metrics", token("viewer")).statusCode()).isEqualTo(200);
    }

    @Test
    void commandsCarryTheNameOfTheToken() throws Exception {
        api.answerCommands(0, null);
        api.start(accounts.http());
        api.call(
                HttpMethod.POST,
                "/api/v1/alerts/" + ApiFixture.ID + "/ack",
                new JsonObject().put("acknowledged_by", "somebody else").toBuffer(),
                token("responder"));
        api.call(
                HttpMethod.POST,
                "/api/v1/alerts/" + ApiFixture.ID + "/resolve",
                new JsonObject().toBuffer(),
                token("responder"));

        assertThat(api.commands)
                .extracting(one -> one.json().getString("acknowledged_by"))
                .contains("responder");
        assertThat(api.commands)
                .extracting(one -> one.json().getString("resolved_by"))
                .contains("responder");
    }

    @Test
    void telemetryAboveTheLimitIsRefusedPerClient() throws Exception {
        api.start(HttpFixtures.httpSettings("127.0.0.1", 0, false, 2, null, accounts.settings()));
        for (int i = 0; i < 4; i++) {
            assertThat(request("POST /api/v1/telemetry", token("ingest")).statusCode())
                    .isEqualTo(202);
        }
        var refused = request("POST /api/v1/telemetry", token("ingest"));
        assertThat(refused.statusCode()).isEqualTo(429);
        assertThat(refused.getHeader("retry-after")).isEqualTo("1");
        assertThat(error(refused)).contains("http.intake_limit");
        // Prometheus drops a request after 429
        assertThat(request("POST /api/v1/write", token("ingest")).statusCode()).isEqualTo(503);
        for (String call : List.of("GET /api/v1/checkin/backup", "POST /api/v1/checkin/backup/0")) {
            assertThat(request(call, token("ingest")).statusCode()).as(call).isEqualTo(429);
        }
        assertThat(request("POST /api/v1/telemetry", token("admin")).statusCode())
                .isEqualTo(202);

        api.now = api.now.plusSeconds(1);
        assertThat(request("POST /api/v1/telemetry", token("ingest")).statusCode())
                .isEqualTo(202);
    }
}

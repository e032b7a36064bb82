package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.FreePorts;
import io.tocsin.OwnThread;
import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.FakePushService;
import io.tocsin.fake.FakeSmtp;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.fake.Fault;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a whole appliance says about contact methods that fail. It has the rules of the previous release, which know nothing of them. */
@Slow
class ContactFailuresTest {
    private static final String ANN_BY_SMS = "ann: {phone: \"+12025550123\", ways: [sms]}";
    private static final String BOB_BY_SMS = "bob: {phone: \"+436601234568\", ways: [sms]}";
    private static final Path RELEASED = Releases.rules("ccae0988");
    private static final String RULES = """
            package rules;

            import io.tocsin.model.*;

            rule "a component is unhealthy" when $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
            then insertLogical(Finding.of("component", $c).critical($c.component() + " is unhealthy")); end

            rule "a component concerns the person after whom its node is named"
            when $a : Alert(alertType == "component", state != AlertState.PENDING)
            then insertLogical(new Route($a.id(), $a.node())); end
            """;

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-03T12:00:00Z"));
    private final Vertx vertx = Vertx.vertx();
    private final FakeTwilio twilio = new FakeTwilio(vertx, clock::instant);
    private final FakeChat ntfy = FakeChat.start(vertx, clock::instant, ChatContract.NTFY);
    private final FakeChat ownNtfy = FakeChat.start(vertx, clock::instant, ChatContract.NTFY);
    private final FakePushService push = FakePushService.start(vertx, clock::instant);
    private final int port = FreePorts.free();
    private final HttpCaller http = new HttpCaller("http://127.0.0.1:" + port);
    private FakeSmtp smtp;
    private Appliance tocsin;

    @BeforeEach
    void copyRules() throws Exception {
        smtp = FakeSmtp.start(vertx);
        for (String file : List.of("threshold/health_check.drl", "escalation/ladder_warning.drl")) {
            Path copy = folder.resolve("rules").resolve(file);
            Files.createDirectories(copy.getParent());
            Files.copy(RELEASED.resolve(file), copy);
        }
        Files.writeString(folder.resolve("rules/threshold/component.drl"), RULES);
    }

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    /** Starts with these entries of {@code oncall.people}; the first one is on call. */
    private void start(String... people) throws Exception {
        String mail =
                "{type: mail, server: \"127.0.0.1:" + smtp.port() + "\", from: t@example.org, to: [%s@example.org]}";
        String topic = "{type: webhook, preset: ntfy, url: \"%s\"}";
        Files.writeString(
                folder.resolve("tocsin.yaml"),
                twilio.config("http://127.0.0.1:" + port)
                        + """
                telemetry: {default_ttl: 24h}
                push: {services: ["%s"]}
                receivers:
                  ann-mail: %s
                  bob-mail: %s
                  ann-ntfy: %s
                  bob-ntfy: %s
                  eve-ntfy: %s
                oncall:
                  calls_for: info
                  rotas: {oncall: {people: [%s]}}
                  people: {%s}
                """.formatted(
                                        push.address(),
                                        mail.formatted("ann"),
                                        mail.formatted("bob"),
                                        topic.formatted(ntfy.url()),
                                        topic.formatted(ntfy.url()),
                                        topic.formatted(ownNtfy.url()),
                                        people[0].split(":")[0],
                                        String.join(", ", people)));
        Map<String, String> sets = Map.of(
                "http.port",
                "" + port,
                "hazelcast.enabled",
                "false",
                "collect.host.enabled",
                "false",
                "rehearse",
                "false");
        Overrides overrides = new Overrides(folder.resolve("rules"), folder.resolve("data"));
        tocsin = Appliance.start(
                ConfigLoader.load(folder.resolve("tocsin.yaml"), sets, Map.of(), overrides)
                        .settings(),
                clock);
    }

    private void eventually(ThrowingRunnable assertion) {
        clock.passing(Duration.ofSeconds(1)).pollInterval(Duration.ofMillis(50)).untilAsserted(assertion);
    }

    private void notify(String person) {
        http.telemetry(
                JsonObject.of("type", "component_health", "node", person, "component", "db", "status", "unhealthy"));
    }

    private List<JsonObject> failures() {
        return http.alerts("&state=firing").stream()
                .filter(alert -> alert.getString("alert_type").equals("health_check_failed"))
                .toList();
    }

    /** Waits until the only alert about a receiver has this check and severity, and returns it. */
    private JsonObject awaitFailure(String check, String severity) {
        eventually(() -> assertThat(failures())
                .extracting(one -> one.getString("subject").split("receiver:")[1] + " " + one.getString("severity"))
                .containsExactly(check + " " + severity));
        return failures().get(0);
    }

    private List<JsonObject> objects(String path, String field) {
        return http.get(path).json().getJsonArray(field).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private JsonObject status(String receiver) {
        return objects("/api/v1/receivers", "receivers").stream()
                .filter(one -> one.getString("receiver").equals(receiver))
                .findFirst()
                .orElseGet(JsonObject::new);
    }

    private void assertNobodyIsMarked(String... people) {
        for (String person : people) {
            assertThat(objects("/api/v1/oncall/people/" + person, "ways"))
                    .isNotEmpty()
                    .allMatch(way -> way.getString("problem") == null);
        }
    }

    private HttpCaller.Answer test(String receiver) {
        return http.post("/api/v1/receivers/" + receiver.replace("/", "%2F") + "/test", new JsonObject());
    }

    @Test
    void refusedMailboxIsAWarningThatNeverCallsAndEndsWithATest() throws Exception {
        smtp.answer("RCPT", "550 5.1.1 no such user");
        start("ann: {phone: \"+436601234567\", ways: [call], receivers: [ann-mail]}");
        notify("ann");
        eventually(() -> assertThat(twilio.calls()).hasSize(1));
        twilio.awaitCall(1).pickUp();
        twilio.awaitCall(1).press("1");

        JsonObject warning = awaitFailure("ann-mail", "warning");
        assertThat(warning.getString("message")).contains("ann-mail does not work: 550 5.1.1 no such user");
        clock.advance(Duration.ofMinutes(16));
        eventually(() -> assertThat(objects("/api/v1/alerts/" + warning.getString("id") + "/history", "notifications"))
                .anyMatch(one -> one.getString("receiver").equals("ann/call")
                        && one.getString("state").equals("skipped")));
        assertThat(twilio.calls()).hasSize(1);
        assertThat(awaitFailure("ann-mail", "warning").getString("id")).isEqualTo(warning.getString("id"));

        smtp.answer("RCPT", "250 ok");
        assertThat(test("ann-mail").json().getBoolean("accepted")).isTrue();
        eventually(() -> assertThat(failures()).isEmpty());
        assertNobodyIsMarked("ann");
        assertThat(status("ann-mail").getString("state")).isEqualTo("ok");
    }

    @Test
    void auditLogSaysWhetherATestWasAccepted() throws Exception {
        smtp.answer("RCPT", "550 5.1.1 no such user");
        start("ann: {receivers: [ann-mail]}");
        assertThat(test("ann-mail").json().getBoolean("accepted")).isFalse();
        eventually(() -> assertThat(auditedTests()).singleElement().satisfies(entry -> {
            assertThat(entry.getString("target")).isEqualTo("ann-mail");
            assertThat(entry.getString("outcome")).isEqualTo("failed");
            assertThat(entry.getString("detail")).contains("550 5.1.1 no such user");
        }));

        smtp.answer("RCPT", "250 ok");
        // entries of the same instant have no order
        clock.advance(Duration.ofSeconds(1));
        test("ann-mail");
        eventually(() -> assertThat(auditedTests())
                .extracting(entry -> entry.getString("outcome"))
                .containsExactly("ok", "failed"));
    }

    private List<JsonObject> auditedTests() {
        return objects("/api/v1/audit", "entries").stream()
                .filter(entry -> entry.getString("action").equals("test_receiver"))
                .toList();
    }

    @Test
    void unreachablePersonIsOneWarningThatSurvivesARestartAndEndsWithThePerson() throws Exception {
        smtp.answer("RCPT", "550 5.1.1 no such user");
        String bob = "bob: {ways: [], receivers: [bob-mail]}";
        String ann = "ann: {phone: \"" + FakeTwilio.INVALID + "\", ways: [sms], receivers: [ann-mail]}";
        start(bob, ann);
        notify("ann");
        JsonObject warning = awaitFailure("ann/all", "warning");
        assertThat(warning.getString("message"))
                .contains("ann cannot be reached", "ann/sms does not work", "21211", "ann-mail does not work: 550")
                .doesNotContain(FakeTwilio.INVALID);

        tocsin.close();
        start(bob, ann);
        assertThat(status("ann/sms").getString("state")).isEqualTo("failing");
        assertThat(status("ann/sms").getString("problem")).contains("21211");
        PackagedJar.Result shown = LocalAppliance.command(Map.of("TOCSIN_URL", tocsin.address()), "notify", "status");
        assertThat(shown.code()).isEqualTo(1);
        assertThat(shown.out()).containsPattern("ann-mail +failing.*does not work");
        clock.advance(Duration.ofMinutes(6));
        assertThat(awaitFailure("ann/all", "warning").getString("id")).isEqualTo(warning.getString("id"));

        tocsin.close();
        start(bob);
        eventually(() -> assertThat(http.alert(warning.getString("id")).getString("state"))
                .isEqualTo("resolved"));
    }

    @Test
    void deliveryEndsTheWarningAboutAPerson() throws Exception {
        smtp.answer("RCPT", "550 5.2.1 mailbox disabled");
        start("bob: {ways: [], receivers: [bob-mail]}", "ann: {ways: [], receivers: [ann-mail]}");
        notify("ann");
        awaitFailure("ann/all", "warning");

        smtp.answer("RCPT", "250 ok");
        clock.advance(Duration.ofMinutes(5));
        eventually(() -> assertThat(failures()).isEmpty());
        assertNobodyIsMarked("ann");
    }

    @Test
    void receiverThatPeopleShareByNowMarksNoneOfThem() throws Exception {
        smtp.answer("RCPT", "550 5.2.1 mailbox disabled");
        String ann = "ann: {ways: [], receivers: [ann-mail]}";
        start("bob: {ways: [], receivers: [bob-mail]}", ann);
        notify("ann");
        awaitFailure("ann/all", "warning");

        tocsin.close();
        start("bob: {ways: [], receivers: [bob-mail, ann-mail]}", ann);
        eventually(() -> assertNobodyIsMarked("ann", "bob"));
        eventually(() ->
                assertThat(failures()).noneMatch(one -> one.getString("subject").endsWith("ann/all")));
    }

    @Test
    void refusedSenderOfMailIsOneAlertAndOthersStandInUntilOneMailGetsThrough() throws Exception {
        smtp.answer(".", "554 5.2.252 SendAsDenied");
        start("ann: {ways: [], receivers: [ann-mail]}", "bob: {ways: [], receivers: [bob-mail]}");
        notify("ann");
        notify("bob");
        assertThat(awaitFailure("mail/service", "warning").getString("message"))
                .contains(
                        "(ann-mail, bob-mail): the server refuses the sender t@example.org: check from",
                        "SendAsDenied");
        for (String person : List.of("ann", "bob")) {
            assertThat(status(person + "-mail").getString("problem")).contains("SendAsDenied");
            assertThat(objects("/api/v1/oncall/people/" + person, "ways"))
                    .anyMatch(way -> way.getString("problem") != null);
        }
        clock.advance(Duration.ofMinutes(5));
        assertThat(awaitFailure("mail/service", "critical").getString("message"))
                .contains("nothing else reaches ann, bob");

        smtp.answer(".", "250 2.0.0 OK");
        clock.advance(Duration.ofSeconds(1));
        assertThat(test("ann-mail").json().getBoolean("accepted")).isTrue();
        clock.passing(Duration.ofSeconds(10)).until(() -> failures().isEmpty());
        eventually(() -> assertNobodyIsMarked("ann", "bob"));
    }

    @Test
    void outageOfTheProviderIsOneAlertThatBecomesCriticalAndMarksNobody() throws Exception {
        twilio.down();
        start("ann: {phone: \"+436601234567\", ways: [sms]}", "bob: {phone: \"+436601234568\", ways: [sms]}");
        notify("ann");
        notify("bob");
        clock.passing(Duration.ofSeconds(5)).until(() -> !failures().isEmpty());
        awaitFailure("phone/service", "warning");
        clock.advance(Duration.ofMinutes(5));
        assertThat(awaitFailure("phone/service", "critical").getString("message"))
                .contains("HTTP 503", "nothing else reaches ann");
        assertNobodyIsMarked("ann", "bob");
        assertThat(status("ann/sms").getString("state")).isEqualTo("failing");

        twilio.works();
        clock.passing(Duration.ofSeconds(5)).until(() -> failures().isEmpty());
    }

    @Test
    void dailyLimitThatSeveralPeopleMeetIsOneCriticalAlertAndLiftsTheMark() throws Exception {
        ntfy.use(250);
        start("ann: {ways: [], receivers: [ann-ntfy]}", "bob: {ways: [], receivers: [bob-ntfy]}");
        notify("ann");
        awaitFailure("ann/all", "warning");
        notify("bob");
        assertThat(awaitFailure("ntfy/service", "critical").getString("message"))
                .contains("ann-ntfy, bob-ntfy", "daily message quota");
        assertNobodyIsMarked("ann", "bob");
    }

    private FakePushService.Device subscribe(String person) {
        FakePushService.Device device =
                push.subscribe(http.get("/api/v1/push").json().getString("key"));
        assertThat(http.post("/api/v1/push/devices", device.subscription().put("person", person))
                        .status())
                .isEqualTo(200);
        return device;
    }

    @Test
    void pushThatIsRefusedForEverybodyIsOneAlertAndItsRetriesMarkNobody() throws Exception {
        start("ann: {ways: [push]}", "bob: {ways: [push]}");
        List<FakePushService.Device> devices = List.of(subscribe("ann"), subscribe("bob"));
        devices.forEach(one -> one.refuses(true));
        notify("ann");
        notify("bob");
        assertThat(awaitFailure("push/service", "critical").getString("message"))
                .contains("push.contact");
        clock.passing(Duration.ofSeconds(10)).until(() -> devices.get(0).requests() > 2);
        assertNobodyIsMarked("ann", "bob");

        devices.forEach(one -> one.refuses(false));
        clock.passing(Duration.ofSeconds(10)).until(() -> failures().isEmpty());
    }

    @Test
    void outageOfOnePersonsPushServiceMarksThatPersonUntilADelivery() throws Exception {
        start("bob: {ways: [push]}", "ann: {ways: [push]}");
        FakePushService.Device device = subscribe("ann");
        device.down(true);
        FakePushService.Device other = subscribe("bob");
        // if the notice of his shift came after her first failures, it would show at once that the service works
        passUntil(() -> !other.received().isEmpty());

        notify("ann");
        passUntil(() -> hasFailure("push/service"));
        notify("bob");
        passUntil(() -> hasFailure("ann/all"));
        String id = awaitFailure("ann/all", "warning").getString("id");
        passUntil(() -> other.received().stream()
                .anyMatch(one -> one.json().getString("title").contains("ann/all")));
        int tried = device.requests();
        passUntil(() -> device.requests() >= Math.max(11, tried + 2));
        assertThat(awaitFailure("ann/all", "warning").getString("id")).isEqualTo(id);

        device.down(false);
        passUntil(() -> failures().isEmpty());
        assertThat(device.received()).isNotEmpty();
        assertNobodyIsMarked("ann", "bob");
    }

    /** Lets time pass quickly, except that no call within the appliance runs out of it. */
    private void passUntil(BooleanSupplier condition) {
        await().pollInterval(Duration.ofMillis(20)).until(() -> {
            clock.advanceUnlessDue(Duration.ofSeconds(5), Port.class);
            return condition.getAsBoolean();
        });
    }

    @Test
    void peopleWhoseNumbersOrMailboxesAreAllWrongStayMarked() throws Exception {
        smtp.answer("RCPT", "550 5.1.1 no such user");
        String person = "%s: {phone: \"" + FakeTwilio.INVALID + "\", ways: [sms], receivers: [%<s-mail]}";
        start(person.formatted("ann"), person.formatted("bob"));
        notify("ann");
        notify("bob");
        eventually(() -> assertThat(failures())
                .extracting(one -> one.getString("subject").split("receiver:")[1])
                .containsExactlyInAnyOrder("ann/all", "bob/all"));
    }

    @Test
    void outageThatIsReportedAfterAcceptanceIsOneAlertAndItsRetriesMarkNobody() throws Exception {
        twilio.beforeResponse(sms -> sms.fail(30008));
        start(ANN_BY_SMS, BOB_BY_SMS);
        notify("ann");
        notify("bob");
        String id = awaitFailure("phone/service", "critical").getString("id");
        int sent = twilio.messages().size();
        clock.advance(Duration.ofMinutes(5));
        eventually(() -> {
            assertThat(twilio.messages()).hasSizeGreaterThan(sent + 1);
            assertThat(status("ann/sms").getLong("waiting")).isZero();
        });
        assertNobodyIsMarked("ann", "bob");
        assertThat(awaitFailure("phone/service", "critical").getString("id")).isEqualTo(id);

        twilio.beforeResponse(sms -> failOnlyForAnn(sms, 30008));
        clock.passing(Duration.ofSeconds(10)).until(() -> hasFailure("ann/all") && !hasFailure("phone/service"));
        assertNobodyIsMarked("bob");
    }

    private static void failOnlyForAnn(FakeTwilio.Sms sms, int code) {
        if (ANN_BY_SMS.contains(sms.to())) {
            sms.fail(code);
        } else {
            sms.deliver();
        }
    }

    private boolean hasFailure(String check) {
        return failures().stream().anyMatch(one -> one.getString("subject").endsWith(check));
    }

    @Test
    void faultOfTheAccountThatOutlastsADeliveryToAnotherPersonMarksItsPersonUntilAReceipt() throws Exception {
        twilio.beforeResponse(sms -> failOnlyForAnn(sms, 30034));
        start(BOB_BY_SMS, ANN_BY_SMS);
        notify("ann");
        awaitFailure("phone/service", "warning");
        notify("bob");
        clock.passing(Duration.ofSeconds(10)).until(() -> hasFailure("ann/all"));
        assertThat(awaitFailure("ann/all", "warning").getString("message")).contains("30034");

        twilio.beforeResponse(sms -> {});
        CompletableFuture<HttpCaller.Answer> tested = OwnThread.supply(() -> test("ann/sms"));
        eventually(() -> assertThat(tested).isDone());
        assertThat(tested.get().json().getString("answer")).contains("no receipt");
        assertThat(status("ann/sms").getString("problem")).contains("30034");

        twilio.beforeResponse(FakeTwilio.Sms::deliver);
        clock.passing(Duration.ofSeconds(10)).until(() -> failures().isEmpty());
        assertNobodyIsMarked("ann", "bob");
    }

    @Test
    void outageOfAServerThatOnePersonUsesMarksThatPerson() throws Exception {
        ownNtfy.play(Collections.nCopies(100, Fault.reset()).toArray(Fault[]::new));
        start("bob: {ways: [], receivers: [bob-ntfy]}", "eve: {ways: [], receivers: [eve-ntfy]}");
        notify("eve");
        clock.passing(Duration.ofSeconds(5)).until(() -> !failures().isEmpty());
        String id = awaitFailure("eve/all", "warning").getString("id");
        assertThat(test("bob-ntfy").json().getBoolean("accepted")).isTrue();
        clock.advance(Duration.ofMinutes(1));
        assertThat(awaitFailure("eve/all", "warning").getString("id")).isEqualTo(id);
    }

    @Test
    void faultOfTheAccountStaysAWarningWhileAnotherMethodWorksAndEndsWithATest() throws Exception {
        twilio.refuses(30034, "Message from an unregistered number");
        start(
                "ann: {phone: \"+436601234567\", ways: [sms], receivers: [ann-mail]}",
                "bob: {phone: \"+436601234568\", ways: [sms], receivers: [bob-mail]}");
        notify("ann");
        notify("bob");
        assertThat(awaitFailure("phone/service", "warning").getString("message"))
                .contains("ann/sms, bob/sms", "30034");
        assertNobodyIsMarked("ann", "bob");
        http.alerts("&state=firing").stream()
                .filter(alert -> alert.getString("alert_type").equals("component"))
                .forEach(alert -> http.post(
                        "/api/v1/alerts/" + alert.getString("id") + "/ack", JsonObject.of("acknowledged_by", "eve")));
        clock.advance(Duration.ofMinutes(6));
        // a report makes it review its checks at once
        assertThat(test("ann-mail").json().getBoolean("accepted")).isTrue();
        awaitFailure("phone/service", "warning");

        twilio.works();
        clock.advance(Duration.ofSeconds(1));
        CompletableFuture<HttpCaller.Answer> tested = OwnThread.supply(() -> test("bob/sms"));
        eventually(
                () -> assertThat(twilio.messages()).anyMatch(sms -> sms.body().contains("test")));
        twilio.messages().forEach(FakeTwilio.Sms::deliver);
        eventually(() -> assertThat(tested).isDone());
        eventually(() -> assertThat(failures()).isEmpty());
    }
}

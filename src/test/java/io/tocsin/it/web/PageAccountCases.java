package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.FakePushService;
import io.tocsin.fake.OidcServer;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.SampleMessages;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page with accounts: login, expired session, new login, login at a provider, and push notifications, which belong to an account. */
class PageAccountCases {
    private static final String PASSWORD = "correct horse battery";

    @TempDir
    private static Path home;

    private static OidcServer provider;
    private static Vertx vertx;
    private static FakePushService pushService;
    private static FakeChat chat;
    private static LocalAppliance tocsin;

    @BeforeAll
    static void start() throws IOException {
        Path users = home.resolve("users");
        // at the lowest cost, as each request with a password would take a third of a second
        String hash = BCrypt.withDefaults().hashToString(4, PASSWORD.toCharArray());
        Files.write(
                users,
                Stream.of("ann admin ", "cy responder ", "dee responder ", "eve responder ")
                        .map(user -> user + hash)
                        .toList());
        Files.setPosixFilePermissions(users, PosixFilePermissions.fromString("rw-------"));
        vertx = Vertx.vertx();
        pushService = FakePushService.start(vertx, Instant::now);
        chat = FakeChat.start(vertx, Instant::now, ChatContract.ANY);
        provider = new OidcServer(true);
        Path rules = EditedRules.only(home.resolve("rules"), "threshold/component", "routing/log")
                .withShortTimes()
                .folder();
        Files.writeString(rules.resolve("routing/people.csv"), "node,receivers\nn9,cy\n");
        tocsin = new LocalAppliance(home, rules)
                .config("""
                        accounts:
                          users_file: %s
                          oidc:
                            issuer: %s
                            client_id: tocsin
                            client_secret: SECRETMARK
                            label: Example
                            roles: {admin: [ops]}
                        push: {services: ["%s"]}
                        receivers:
                          chat: {type: webhook, url: "%s"}
                        oncall:
                          people:
                            cy: {ways: [push], receivers: [chat after 1h]}
                            eve: {ways: [push], receivers: [chat after 1h]}
                            dee: {ways: [push], receivers: [chat after 1h]}
                        """.formatted(users, provider.issuer(), pushService.address(), chat.url()))
                .start();
        // on a busy machine the first answer of the provider may take longer than a log-in waits for it
        Awaitility.await().until(() -> tocsin.http().get("/login/oidc").status() == 302);
    }

    @AfterAll
    static void stop() {
        tocsin.close();
        provider.close();
        vertx.close().await();
    }

    @Test
    void userAcknowledgesUntilTheSessionEndsThenLogsInAgain() {
        try (Browser.Tab tab = Browser.open(tocsin.url(), Browser.Look.WIDE, null)) {
            Page page = tab.page();
            logIn(page);
            assertThat(page.getByText("No open alerts")).isVisible();
            request(
                    page,
                    "POST",
                    "/api/v1/telemetry",
                    SampleMessages.component("n7", "store", "unhealthy").encode());
            Locator alert = page.locator("virtual-list .alert-row");
            assertThat(alert).containsText("store is unhealthy");
            Browser.acknowledge(alert.locator("[data-act=ack]"));
            assertThat(alert).containsText("by ann");

            request(page, "DELETE", "/api/v1/session", null);
            // the next request of the page meets the end of the session
            Browser.skip(page, 16);
            logIn(page);
            assertThat(alert).containsText("by ann");
            assertThat(page.evaluate("window.loads")).isEqualTo(1);
            assertThat(tab.complaints()).isEmpty();
        }
    }

    @Test
    void firstTabSendsCommandsAfterALogInInTheSecond() {
        try (Browser.Tab tab = Browser.open(tocsin.url(), Browser.Look.WIDE, null)) {
            Page first = tab.page();
            Page second = first.context().newPage();
            second.navigate(tocsin.url());
            // a tab that asks for its session after the log-in in the other one shows no form
            assertThat(second.locator("[name=password]")).isVisible();
            logIn(first);
            logIn(second);
            request(
                    second,
                    "POST",
                    "/api/v1/telemetry",
                    SampleMessages.component("n8", "queue", "unhealthy").encode());
            Locator.FilterOptions ofQueue = new Locator.FilterOptions().setHasText("queue is unhealthy");
            Browser.acknowledge(
                    first.locator("virtual-list .alert-row").filter(ofQueue).locator("[data-act=ack]"));
            assertThat(second.locator("virtual-list .alert-row").filter(ofQueue))
                    .containsText("by ann");
            // the other tests expect no open alert
            request(
                    second,
                    "POST",
                    "/api/v1/telemetry",
                    SampleMessages.component("n8", "queue", "healthy").encode());
        }
    }

    @Test
    void userOfTheProviderReturnsToTheViewThatWasOpen() {
        try (Browser.Tab tab = Browser.open(tocsin.url() + "/#/silences", Browser.Look.WIDE, null)) {
            Page page = tab.page();
            logInAtTheProvider(page, "bob", "{}");
            assertThat(page.getByRole(AriaRole.ALERT))
                    .containsText("bob has no role here: the claim groups is missing");
            page.getByText("Back").click();

            logInAtTheProvider(page, "ann", "{\"preferred_username\": \"ann\", \"groups\": [\"ops\"]}");
            assertThat(page.locator(".user")).hasText("ann");
            assertThat(page).hasURL(Pattern.compile("#/silences$"));
            assertThat(tocsin.output()).contains("bob").doesNotContain("SECRETMARK", "id_token", "eyJ");
        }
    }

    @Test
    void deviceIsNotifiedAndAnswersUntilAnotherPersonLogsInThere() {
        try (PushBrowser phone = new PushBrowser(vertx, tocsin.port(), pushService)) {
            Page page = phone.page();
            page.navigate(phone.url() + "#/ways");
            assertInstallable(phone);
            logIn(page, "cy");
            page.getByRole(AriaRole.SWITCH).click();
            assertThat(page.getByRole(AriaRole.SWITCH)).isChecked();
            assertThat(page.locator(".device")).containsText("Chrome on Linux this device");
            assertThat(Browser.barriers(page)).isEmpty();

            component("n9", "unhealthy");
            phone.receive();
            assertShows(phone, "🚨 n9: db is unhealthy | * | rings | Acknowledge | Silence 2 h");
            phone.answersFail(true);
            phone.press("ack");
            assertShows(phone, "* | Not acknowledged. Tocsin cannot be reached * | rings | Acknowledge | Silence 2 h");
            phone.answersFail(false);
            phone.press("ack");
            assertShows(phone, "* | Acknowledged by cy. Escalation has stopped. | silent");
            assertThat(phone.press("")).startsWith(phone.url() + "answer/");
            phone.receive();
            assertShows(phone, "👀 Acknowledged by cy: n9: db is unhealthy | * | silent");

            component("n9", "healthy");
            phone.receive();
            assertShows(phone, "✅ Resolved after * | silent");
            phone.skipTime();
            Awaitility.await()
                    .pollInSameThread()
                    .until(() -> phone.notifications().isEmpty());

            logOutOnAPhone(page);
            logIn(page, "ann");
            Awaitility.await()
                    .pollInSameThread()
                    .until(() -> page.evaluate("localStorage.getItem('subscription')") == null);
            assertTold(
                    "Chrome on Linux gets no more push notifications from Tocsin: another person has logged in there.");
            assertThat(as("cy", "GET", "/api/v1/push", null).json().getJsonArray("devices"))
                    .isEmpty();
            assertThat(phone.complaints()).isEmpty();
            assertThat(pushService.violations()).isEmpty();
            assertThat(tocsin.output()).contains("n9/db").doesNotContain("SECRETMARK");
        }
    }

    @Test
    void deviceShowsItsStateAndKeepsItsNotificationsWhenItsSubscriptionChanges() {
        try (PushBrowser phone = new PushBrowser(vertx, tocsin.port(), pushService)) {
            Page page = phone.page();
            page.navigate(phone.url() + "#/ways");
            logIn(page, "eve");
            page.getByRole(AriaRole.SWITCH).click();
            assertThat(page.locator(".device-state")).containsText("Nothing was sent to it yet");

            phone.device().refuses(true);
            testPushOfEve("failing");
            page.reload();
            assertThat(page.locator(".device-state"))
                    .containsText(Pattern.compile("refuses messages since .*: HTTP 403"));
            assertThat(Browser.barriers(page)).isEmpty();

            logOutOnAPhone(page);
            assertThat(page.locator(".device")).hasCount(0);
            phone.changeSubscription();
            testPushOfEve("ok");
            assertThat(phone.device().received()).hasSize(1);

            phone.answersFail(true);
            phone.changeSubscription();
            phone.answersFail(false);
            logIn(page, "eve");
            assertThat(page.locator(".menu-button")).hasAttribute("aria-expanded", "false");
            awaitDeviceOfEve("untested");
            testPushOfEve("ok");
            assertThat(phone.device().received()).hasSize(1);
            page.reload();
            assertThat(page.getByRole(AriaRole.SWITCH)).isChecked();
            assertThat(tocsin.output()).doesNotContain("SECRETMARK");
        }
    }

    private static void logOutOnAPhone(Page page) {
        page.locator(".menu-button").click();
        page.getByText("Log out").click();
        assertThat(page.locator("[name=password]")).isVisible();
    }

    private static void testPushOfEve(String state) {
        Awaitility.await()
                .until(() -> as("ann", "POST", "/api/v1/oncall/people/eve/test", new JsonObject())
                                .status()
                        == 200);
        awaitDeviceOfEve(state);
    }

    /** Waits until her only device is in a state. */
    private static void awaitDeviceOfEve(String state) {
        Awaitility.await()
                .untilAsserted(() -> assertThat(
                                as("eve", "GET", "/api/v1/push", null).json().getJsonArray("devices"))
                        .singleElement()
                        .matches(device ->
                                ((JsonObject) device).getString("state").equals(state)));
    }

    /** Only a whole Chromium ({@code CHROME_BIN}) judges whether it would install a page; it installs none from a test's profile. */
    private static void assertInstallable(PushBrowser phone) {
        JsonObject manifest = phone.ask("Page.getAppManifest");
        assertThat(manifest.getJsonArray("errors")).isEmpty();
        assertThat(manifest.getJsonObject("manifest").getMap())
                .containsEntry("startUrl", phone.url())
                .containsEntry("display", "kStandalone");
        assertThat(phone.ask("Page.getInstallabilityErrors").getJsonArray("installabilityErrors"))
                .allMatch(error -> ((JsonObject) error).getString("errorId").equals("in-incognito"));
        assertThat(phone.page()
                        .evaluate(
                                """
                        icons => Promise.all(icons.map(async ({src}) => {
                          const image = Object.assign(new Image(), {src});
                          await image.decode();
                          return image.width;
                        }))""",
                                new JsonObject(manifest.getString("data"))
                                        .getMap()
                                        .get("icons")))
                .isEqualTo(List.of(192, 512));
    }

    /** Waits until there is one notification, as {@link PushBrowser#notifications} words it; {@code *} is any text. */
    private static void assertShows(PushBrowser phone, String notification) {
        Awaitility.await()
                .pollInSameThread()
                .untilAsserted(() -> assertThat(phone.notifications())
                        .singleElement(InstanceOfAssertFactories.STRING)
                        .matches(Pattern.quote(notification).replace("*", "\\E.*\\Q")));
    }

    private static void assertTold(String notice) {
        Awaitility.await()
                .untilAsserted(() ->
                        assertThat(chat.received()).anyMatch(one -> one.body().contains(notice)));
    }

    private static void component(String node, String status) {
        assertThat(as("ann", "POST", "/api/v1/telemetry", SampleMessages.component(node, "db", status))
                        .status())
                .isEqualTo(202);
    }

    private static HttpCaller.Answer as(String user, String method, String path, JsonObject body) {
        return tocsin.http().as(user, PASSWORD, method, path, body);
    }

    @Test
    void iPhoneIsToldToPutThePageOnItsHomeScreen() {
        try (Browser.Tab tab = Browser.open(tocsin.url() + "/#/ways", Browser.Look.PHONE, null)) {
            Page page = tab.page();
            page.evaluate("""
                    () => {
                      Object.defineProperty(navigator, 'userAgent', {value: 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X)'});
                      delete window.PushManager;
                    }""");
            logIn(page, "cy");
            assertThat(page.getByRole(AriaRole.NOTE)).containsText("An iPhone needs this page on its home screen");
            assertThat(page.getByRole(AriaRole.SWITCH)).isDisabled();

            page.evaluate("Object.defineProperty(window, 'isSecureContext', {value: false})");
            Browser.skip(page, 1);
            assertThat(page.getByRole(AriaRole.NOTE)).containsText("Notifications need HTTPS");
        }
    }

    @Test
    void devicesAreCheckedBelongToTheirPersonAndEndWithTheAccount() {
        String devices = "/api/v1/push/devices";
        String key = as("dee", "GET", "/api/v1/push", null).json().getString("key");
        JsonObject good = pushService.subscribe(key).subscription().put("name", "tablet");
        JsonObject keys = good.getJsonObject("keys");
        String offTheCurve = "B" + "A".repeat(86);
        Map.of(
                        good.copy().put("endpoint", chat.url()),
                        "is not a known push service; to allow it, add it to push.services",
                        good.copy().put("endpoint", "SECRETMARK"),
                        "endpoint: not an address",
                        good.copy().put("keys", keys.copy().put("p256dh", offTheCurve)),
                        "keys.p256dh: is not a key",
                        good.copy().put("keys", keys.copy().put("auth", "SECRETMARK")),
                        "keys.auth: is not a secret",
                        good.copy().put("keys", "SECRETMARK"),
                        "keys.p256dh: is missing")
                .forEach((wrong, error) -> {
                    HttpCaller.Answer answer = as("dee", "POST", devices, wrong);
                    assertThat(answer.status()).isEqualTo(400);
                    assertThat(answer.body()).contains(error).doesNotContain("SECRETMARK");
                });
        assertThat(as("ann", "POST", devices, good).body()).contains("ann gets no push notifications");
        assertThat(as("ann", "POST", devices, good.copy().put("person", "dee")).status())
                .isEqualTo(403);

        JsonObject old = pushService.subscribe(key).subscription().put("name", "tablet");
        assertThat(as("dee", "POST", devices, old).status()).isEqualTo(200);
        String first = devices + "/" + renewedOnlyWithItsSecrets(old, good);
        assertThat(as("cy", "GET", "/api/v1/push?person=dee", null).status()).isEqualTo(403);
        assertThat(as("cy", "DELETE", first, null).status()).isEqualTo(404);
        assertThat(as("ann", "GET", "/api/v1/push?person=dee", null).body())
                .contains("tablet")
                .doesNotContain("SECRETMARK", keys.getString("auth"));
        assertThat(as("ann", "DELETE", first, null).status()).isEqualTo(200);

        assertThat(as("dee", "POST", devices, good).status()).isEqualTo(200);
        PackagedJar.Result removed = tocsin.run(
                "user", "remove", "dee", "--file", home.resolve("users").toString());
        assertThat(removed.code()).as(removed.err()).isZero();
        assertTold("tablet gets no more push notifications from Tocsin: the account was removed.");
        assertThat(as("ann", "GET", "/api/v1/push?person=dee", null).json().getJsonArray("devices"))
                .isEmpty();
    }

    /** Returns the id of the device after the renewal. */
    private static String renewedOnlyWithItsSecrets(JsonObject old, JsonObject next) {
        String renew = "/api/v1/push/renew";
        JsonObject renewal = new JsonObject()
                .put("old_endpoint", old.getString("endpoint"))
                .put("old_auth", old.getJsonObject("keys").getString("auth"))
                .put("endpoint", next.getString("endpoint"))
                .put("keys", next.getJsonObject("keys"));
        Map.of(
                        renewal.copy().put("old_auth", "A".repeat(22)), 404,
                        renewal.copy().put("old_endpoint", next.getString("endpoint")), 404,
                        renewal.copy().putNull("old_auth"), 400,
                        renewal.copy().put("endpoint", chat.url()), 400)
                .forEach((wrong, status) -> {
                    HttpCaller.Answer answer = tocsin.http().post(renew, wrong);
                    assertThat(answer.status()).as(answer.body()).isEqualTo(status);
                    assertThat(answer.body()).doesNotContain("SECRETMARK");
                });
        JsonObject device = tocsin.http().post(renew, renewal).json();
        assertThat(device.getMap()).containsEntry("person", "dee").containsEntry("name", "tablet");
        assertThat(tocsin.http().post(renew, renewal).json()).as("repeated").isEqualTo(device);
        return device.getString("id");
    }

    private static void logInAtTheProvider(Page page, String user, String claims) {
        page.getByText("Log in with Example").click();
        page.locator("[name=username]").fill(user);
        page.locator("[name=claims]").fill(claims);
        page.locator("[type=submit]").click();
    }

    private static void logIn(Page page) {
        logIn(page, "ann");
    }

    private static void logIn(Page page, String user) {
        page.locator("[name=user]").fill(user);
        page.locator("[name=password]").fill(PASSWORD);
        page.keyboard().press("Enter");
        assertThat(page.locator(".user")).hasText(user);
    }

    /** Sends a request in the page's session, without the page's code. */
    private static void request(Page page, String method, String path, String body) {
        assertThat(page.evaluate("""
                        async ([method, path, body]) => {
                          const {csrf} = await (await fetch('/api/v1/session')).json();
                          const headers = {'X-CSRF-Token': csrf, 'Content-Type': 'application/json'};
                          return (await fetch(path, {method, headers, body})).ok;
                        }""", new String[] {method, path, body})).isEqualTo(true);
    }
}

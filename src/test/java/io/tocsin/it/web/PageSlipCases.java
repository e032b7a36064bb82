package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import at.favre.lib.crypto.bcrypt.BCrypt;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import io.tocsin.api.access.AccountChanges;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.it.fleet.FleetBrowser;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Second taps, lost replies, reloads and a shared computer do no harm, and lose nothing that a person has entered. */
class PageSlipCases {
    private static final String PASSWORD = "correct horse battery";
    private static final String PUBLIC = "https://tocsin.example.org";

    /** Holds back the timers of less than a second, so that the next tap comes at once for the page, however slow the machine is. */
    private static final String NO_TIME_PASSES = """
            () => {
              const set = setTimeout;
              const waiting = [];
              window.setTimeout = (run, delay) => set(() => (waiting.ended || delay >= 1000 ? run() : waiting.push(run)), delay);
              window.letTimePass = () => {
                window.setTimeout = set;
                waiting.ended = true;
                waiting.forEach(run => run());
              };
            }""";

    @TempDir
    private static Path home;

    private static Vertx vertx;
    private static FakeChat phone;
    private static LocalAppliance tocsin;
    private static HttpCaller root;
    private Browser.Tab tab;
    private Page page;

    @BeforeAll
    static void start() throws IOException {
        String hash = BCrypt.withDefaults().hashToString(4, PASSWORD.toCharArray());
        Path users = Files.write(home.resolve("users"), List.of("ann responder " + hash, "bob responder " + hash));
        Files.setPosixFilePermissions(users, PosixFilePermissions.fromString("rw-------"));
        String token = AccountChanges.createToken(home.resolve("tokens"), "root", "admin", null);
        Path rules = EditedRules.only(home.resolve("rules"), "threshold/component", "routing/log")
                .withShortTimes()
                .folder();
        Files.writeString(rules.resolve("routing/people.csv"), "node,receivers\nlinked,pager\n");
        vertx = Vertx.vertx();
        phone = FakeChat.start(vertx, Instant::now, ChatContract.NTFY);
        tocsin = new LocalAppliance(home, rules)
                .config("""
                        accounts: {users_file: %s, tokens_file: %s}
                        http: {link: "%s"}
                        receivers:
                          pager: {type: webhook, preset: ntfy, url: "%s"}
                          ann: {type: log}
                          bob: {type: log}
                          cem: {type: log}
                        oncall: {people: {dan: {}}, rotas: {web: {people: [ann, bob, cem]}}}
                        """.formatted(users, home.resolve("tokens"), PUBLIC, phone.url()))
                .start();
        root = new HttpCaller(tocsin.url(), token);
    }

    @AfterAll
    static void stop() {
        tocsin.close();
        vertx.close().await();
    }

    @AfterEach
    void close() {
        List<String> complaints = List.copyOf(tab.complaints());
        tab.close();
        assertThat(complaints).isEmpty();
    }

    private void open(String view, Browser.Look look) {
        tab = Browser.open(tocsin.url() + "/#/" + view, look, null);
        page = tab.page();
        logIn("ann");
    }

    private void logIn(String user) {
        page.locator("[name=user]").fill(user);
        page.locator("[name=password]").fill(PASSWORD);
        page.keyboard().press("Enter");
        assertThat(page.locator(".user")).hasText(user);
    }

    private static String alert(String node) {
        return await().until(
                        () -> {
                            root.telemetry(SampleMessages.component(node, "db", "unhealthy")
                                    .put("ttl", "1h"));
                            return root.alerts("&state=firing&alert_type=component_unhealthy&node=" + node);
                        },
                        found -> !found.isEmpty())
                .get(0)
                .getString("id");
    }

    private static List<JsonObject> listed(String path, String key, String containing) {
        return root.get("/api/v1/" + path).json().getJsonArray(key).stream()
                .map(JsonObject.class::cast)
                .filter(one -> one.encode().contains(containing))
                .toList();
    }

    private Locator button(String act) {
        return page.locator("[data-act=" + act + "]");
    }

    /** Taps the middle of a place, and does not wait as a click on an element does. */
    private void tap(BoundingBox place) {
        page.mouse().click(place.x + place.width / 2, place.y + place.height / 2);
    }

    /** The place of a button, once it takes a tap. From then on, no time passes. */
    private BoundingBox aimAt(Locator button) {
        button.hover();
        assertThat(button).isEnabled();
        page.evaluate(NO_TIME_PASSES);
        return button.boundingBox();
    }

    /** Submits a form whose reply is lost, and submits it again. */
    private void submitTwice(String path, String act) {
        page.route(url -> url.endsWith(path), route -> {
            if (route.request().method().equals("POST")) {
                assertThat(route.fetch().ok()).isTrue();
                route.abort();
            } else {
                route.resume();
            }
        });
        button(act).click();
        Locator failure = page.getByText("The server is not responding");
        assertThat(failure).isVisible();
        page.unrouteAll();
        page.waitForResponse(
                response -> response.url().endsWith(path)
                        && response.request().method().equals("POST")
                        && response.ok(),
                () -> button(act).click());
        assertThat(failure).hasCount(0);
    }

    @Test
    void secondTapTakesNoResponseBack() {
        String id = alert("twice");
        open("alert/" + id, Browser.Look.PHONE);
        BoundingBox place = aimAt(button("silence"));
        tap(place);
        assertThat(button("expire")).isVisible();
        tap(place);
        page.evaluate("letTimePass()");

        page.evaluate("location.hash = '#/now?q=node:twice'");
        assertThat(page.locator(".alert-row")).hasCount(1);
        assertThat(page.locator(".connection")).hasText("Live");
        Browser.stopClock(page);
        tap(aimAt(button("ack")));
        assertThat(button("undo")).isDisabled();
        tap(button("undo").boundingBox());
        Browser.skip(page, 5);

        await().until(() -> root.alert(id).getString("state").equals("acknowledged"));
        assertThat(listed("silences", "silences", "twice"))
                .extracting(one -> one.getString("state"))
                .containsExactly("active");
    }

    @Test
    void resolveTakesNoTapThatWasMeantForUndoAndAsksAndIsRefused() {
        String id = alert("undone");
        open("now?q=node:undone", Browser.Look.WIDE);
        Browser.stopClock(page);
        button("ack").press("Enter");
        BoundingBox undo = aimAt(button("undo"));
        Browser.skip(page, 5);
        assertThat(page.locator(".alert-row")).containsText("by ann");
        assertThat(button("resolve")).isDisabled();
        tap(undo);
        assertThat(page.locator("dialog")).hasCount(0);
        page.evaluate("letTimePass()");

        button("resolve").click();
        assertThat(page.locator("dialog")).containsText("db is unhealthy");
        FleetBrowser.inspect(tab, "resolve-question");
        page.locator("dialog .primary").click();
        assertThat(page.locator(".alert-row [role=alert]")).containsText("fresh reading");
        assertThat(root.alert(id).getString("state")).isEqualTo("acknowledged");
    }

    @Test
    void doubleClickEndsOneSilence() {
        for (String lasts : List.of("10m", "11m", "12m")) {
            root.post("/api/v1/silences", JsonObject.of("matchers", JsonArray.of("node=listed"), "for", lasts));
        }
        open("silences", Browser.Look.WIDE);
        Locator buttons = page.locator("[data-act=expire][aria-label*=listed]");
        buttons.first().click();
        page.locator("dialog .primary").click();
        assertThat(buttons).hasCount(2);
        BoundingBox place = aimAt(buttons.first());
        tap(place);
        assertThat(page.locator("dialog")).containsText("listed");
        tap(place);
        page.evaluate("letTimePass()");
        assertThat(buttons).hasCount(2);
        FleetBrowser.inspect(tab, "expire-question");
        page.locator("dialog .primary").click();
        assertThat(buttons).hasCount(1);

        assertThat(listed("silences", "silences", "listed"))
                .extracting(one -> one.getString("state"))
                .containsExactly("active", "expired", "expired");
    }

    @Test
    void retryAfterALostReplyHasTheEffectOfOne() {
        String id = alert("retried");
        open("alert/" + id, Browser.Look.WIDE);
        page.locator(".note-form textarea").fill("the cable");
        submitTwice("/notes", "note");
        assertThat(listed("alerts/" + id + "/notes", "notes", "")).hasSize(1);

        page.evaluate("location.hash = '#/silences?node=upgraded'");
        assertThat(page.locator(".chosen")).isVisible();
        submitTwice("/silences", "silence");
        assertThat(listed("silences", "silences", "upgraded")).hasSize(1);

        page.evaluate("location.hash = '#/oncall'");
        button("open-override").click();
        submitTwice("/takeovers", "take-over");
        assertThat(listed("oncall", "takeovers", "")).hasSize(1);

        button("open-absence").click();
        page.locator("select[name=person]").selectOption("cem");
        submitTwice("/absences", "add-absence");
        button("end-absence").click();
        assertThat(page.locator("dialog")).containsText("cem is away");
        FleetBrowser.inspect(tab, "absence-question");
        page.locator("dialog").getByText("Cancel").click();
        assertThat(listed("oncall", "absences", "")).hasSize(1);
    }

    @Test
    void noteIsKeptIfAColleagueAcknowledgesWhileItIsSent() {
        String id = alert("sent");
        open("alert/" + id, Browser.Look.WIDE);
        Browser.stopClock(page);
        page.locator("[name=message]").fill("it is the cable");
        button("ack").click();
        assertThat(button("undo")).isVisible();
        root.post("/api/v1/alerts/" + id + "/ack", new JsonObject());
        Browser.skip(page, 5);
        assertThat(page.locator(".alert-notes li")).containsText("it is the cable");
    }

    @Test
    void noteIsKeptIfAColleagueAcknowledgesWhileItIsTyped() {
        String id = alert("typed");
        open("alert/" + id, Browser.Look.PHONE);
        page.locator("[name=message]").fill("it is the switch");
        page.locator("[name=message]").blur();
        root.post("/api/v1/alerts/" + id + "/ack", new JsonObject());
        assertThat(button("late-note")).isVisible();
        FleetBrowser.inspect(tab, "late-note");
        button("late-note").click();
        assertThat(page.locator(".alert-notes li")).containsText("it is the switch");
        assertThat(page.locator("[name=message]")).hasCount(0);
    }

    @Test
    void reasonOfAWithdrawalThatHasFailedIsOfferedAgain() {
        String id = alert("withdrawn");
        root.post("/api/v1/alerts/" + id + "/ack", new JsonObject());
        open("alert/" + id, Browser.Look.WIDE);
        page.route("**/unack", route -> route.abort());
        button("unack").click();
        page.locator("dialog [name=reason]").fill("I have to board");
        page.locator("dialog [name=reason]").press("Enter");
        assertThat(page.locator(".view-header [role=alert]")).isVisible();

        button("unack").click();

        assertThat(page.locator("dialog [name=reason]")).hasValue("I have to board");
    }

    @Test
    void pageOfALinkSurvivesASecondTapAndAReload() {
        String id = alert("linked");
        await().until(() -> !phone.received().isEmpty());
        String link = phone.received().get(0).headers().get("Click");
        tab = Browser.open(link.replace(PUBLIC, tocsin.url()), Browser.Look.PHONE, null);
        page = tab.page();
        assertThat(page.locator("button.resolve")).isHidden();
        page.getByText("Resolve…").click();
        assertThat(page.locator("button.resolve")).isEnabled();
        FleetBrowser.inspect(tab, "link-resolve");

        // no time passes on the page that follows the response
        page.addInitScript("try { if (sessionStorage.getItem('still')) (" + NO_TIME_PASSES + ")(); } catch {}");
        page.evaluate("sessionStorage.setItem('still', 'yes')");
        page.locator("button.ack").click();
        Locator withdraw = page.locator("button.unack");
        assertThat(withdraw).isDisabled();
        tap(withdraw.boundingBox());
        page.evaluate("sessionStorage.removeItem('still')");

        assertThat(page.reload().request().method()).isEqualTo("GET");
        assertThat(root.alert(id).getString("state")).isEqualTo("acknowledged");
        withdraw.click();
        assertThat(page.locator(".notice")).containsText("is withdrawn");
    }

    @Test
    void ownPageShowsItsStateUntilItHasEnded() {
        open("oncall", Browser.Look.PHONE);
        Locator result = page.locator(".page-result");
        button("open-page").click();
        page.locator(".page-form select").selectOption("dan");
        page.locator(".page-form textarea").fill("Customers cannot pay");
        submitTwice("/pages", "page");
        assertThat(result).containsText("It could not reach dan");
        List<JsonObject> pages = root.alerts("&alert_type=manual_page");
        assertThat(pages).hasSize(1);
        String path = "/api/v1/alerts/" + pages.get(0).getString("id");

        root.post(path + "/ack", new JsonObject());
        assertThat(result).containsText("Acknowledged by root.");
        assertThat(result.locator(".tone-crit")).hasCount(0);
        FleetBrowser.inspect(tab, "page-acknowledged");
        page.reload();
        assertThat(result).containsText("Acknowledged by root.");
        root.post(path + "/unack", new JsonObject());
        assertThat(result).containsText("Nobody has responded yet.");
        root.post(path + "/resolve", new JsonObject());
        assertThat(result).hasCount(0);
    }

    @Test
    void draftStaysForItsAuthorAlone() {
        open("silences", Browser.Look.WIDE);
        Locator draft = page.locator("[name=comment]");
        draft.fill("of ann");
        page.getByText("Log out").click();
        logIn("bob");
        assertThat(draft).hasValue("");

        draft.fill("of bob");
        endSession();
        logIn("bob");
        assertThat(draft).hasValue("of bob");
        endSession();
        logIn("ann");
        assertThat(draft).hasValue("");
    }

    private void endSession() {
        page.context().clearCookies();
        await().pollInSameThread().until(() -> {
            Browser.skip(page, 11);
            return page.locator("[name=password]").isVisible();
        });
    }
}

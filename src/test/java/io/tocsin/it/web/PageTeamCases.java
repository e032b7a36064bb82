package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import at.favre.lib.crypto.bcrypt.BCrypt;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.tocsin.api.access.AccountChanges;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page with two teams: ann has the matcher {@code team=web}, and Tocsin cannot tell the team of ops. */
class PageTeamCases {
    private static final String PASSWORD = "correct horse battery";

    @TempDir
    private static Path home;

    private static LocalAppliance tocsin;
    private static HttpCaller root;

    @BeforeAll
    static void start() throws IOException {
        String hash = BCrypt.withDefaults().hashToString(4, PASSWORD.toCharArray());
        Path users = Files.write(
                home.resolve("users"),
                List.of("ann responder " + hash + " match:team=~web|shop", "ops responder " + hash));
        Files.setPosixFilePermissions(users, PosixFilePermissions.fromString("rw-------"));
        String token = AccountChanges.createToken(home.resolve("tokens"), "root", "admin", null);
        Path rules = Files.createDirectories(home.resolve("rules/routing")).getParent();
        Files.writeString(rules.resolve("own.drl"), """
                import io.tocsin.model.*;
                rule "it is bad"
                when $m : Metric(value > 0)
                then insertLogical(Finding.of($m.name(), $m).critical($m.name() + " is bad")); end
                rule "the switch is the cause" @notify_affected
                when $c : Alert(alertType == "switch", $in : cluster) $a : Alert(alertType == "server", cluster == $in)
                then insertLogical(new Consequence($a.id(), $c.id())); end
                """);
        Files.writeString(
                rules.resolve("routing/teams.csv"),
                "labels,receivers,escalate\nteam=web,web,never\nteam=db,db,never\n");
        tocsin = new LocalAppliance(home, rules)
                .config("""
                        accounts: {users_file: %s, tokens_file: %s}
                        telemetry: {default_ttl: 1h}
                        receivers: {ann: {type: log}, bob: {type: log}, dan: {type: log}, eve: {type: log}}
                        oncall: {rotas: {web: {people: [ann, bob]}, db: {people: [dan, eve]}}}
                        """.formatted(users, home.resolve("tokens")))
                .start();
        root = new HttpCaller(tocsin.url(), token);
    }

    @AfterAll
    static void stop() {
        tocsin.close();
    }

    private static String alert(String type, String node, String team) {
        root.telemetry(JsonObject.of(
                "type", "metric", "node", node, "name", type, "value", 1, "labels", JsonObject.of("team", team)));
        return await().until(() -> root.alerts("&state=firing&node=" + node), found -> !found.isEmpty())
                .get(0)
                .getString("id");
    }

    private static Browser.Tab logIn(String user, Browser.Look look) {
        Browser.Tab tab = Browser.open(tocsin.url(), look, null);
        tab.page().locator("[name=user]").fill(user);
        tab.page().locator("[name=password]").fill(PASSWORD);
        tab.page().keyboard().press("Enter");
        assertThat(tab.page().locator(".user")).hasText(user);
        return tab;
    }

    private static void show(Page page, String view, String text) {
        page.evaluate("view => { location.hash = view; }", view);
        assertThat(page.locator("#main")).containsText(text);
    }

    private static Locator row(Page page, String selector, String text) {
        return page.locator(selector).filter(new Locator.FilterOptions().setHasText(text));
    }

    @Test
    void accountWithMatchersGetsOnlyTheButtonsThatWork() {
        alert("load", "web-1", "web");
        String other = alert("heat", "db-1", "db");
        for (String matcher : List.of("team=shop", "team=ops", "node=n9")) {
            root.post("/api/v1/silences", JsonObject.of("matchers", JsonArray.of(matcher), "for", "1h"));
        }
        try (Browser.Tab tab = logIn("ann", Browser.Look.WIDE)) {
            Page page = tab.page();
            assertThat(row(page, ".alert-row", "heat is bad")).isVisible();
            assertThat(row(page, ".alert-row", "heat is bad").locator("[data-act=ack], [data-act=resolve]"))
                    .hasCount(0);
            assertThat(row(page, ".alert-row", "load is bad").locator("[data-act=ack]"))
                    .hasCount(1);
            show(page, "#/alert/" + other, "Timeline");
            assertThat(page.locator("[data-act=ack], [data-act=escalate], [data-act=silence]"))
                    .hasCount(0);
            show(page, "#/node/web-1", "Forget…");
            show(page, "#/node/db-1", "team=db");
            assertThat(page.locator(".node-actions button")).hasCount(0);
            show(page, "#/silences", "team=\"shop\"");
            assertThat(page.locator("[data-act=expire]"))
                    .hasAttribute("aria-label", "Expire the silence team=\"shop\"");
            assertThat(tab.complaints()).isEmpty();
        }
    }

    @Test
    void absenceIsEnteredAndEndedOnAPhone() {
        root.post("/api/v1/oncall/absences", JsonObject.of("person", "dan", "until", "tomorrow 23:00"));
        root.post("/api/v1/oncall/absences", JsonObject.of("person", "eve", "until", "tomorrow 23:00"));
        try (Browser.Tab tab = logIn("ann", Browser.Look.PHONE)) {
            Page page = tab.page();
            show(page, "#/oncall", "Nobody else is there in db");
            assertThat(page.locator("button.shift[title^='db:'], [data-act=end-absence]"))
                    .hasCount(0);
            page.locator("[data-act=open-absence]").click();
            assertThat(page.locator("select[name=person] option")).hasText(new String[] {"ann", "bob"});
            assertThat(Browser.barriers(page)).isEmpty();
            assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(Browser.Look.PHONE.width());
            page.locator("[data-act=add-absence]").click();
            assertThat(page.locator(".oncall-result")).containsText("ann is away from");
            page.locator("[data-act=end-absence]").click();
            assertThat(page.locator("dialog")).containsText("ann is away from");
            page.locator("dialog .primary").click();
            assertThat(page.locator(".oncall-result")).hasText("The absence of ann has ended.");
            assertThat(tab.complaints()).isEmpty();
        }
    }

    @Test
    void strangerIsAskedForTheTeamAndAnAffectedTeamIsNot() {
        String cause = alert("switch", "sw1", "net");
        alert("server", "web-2", "web");
        alert("server", "db-2", "db");
        try (Browser.Tab tab = logIn("ops", Browser.Look.WIDE)) {
            Page page = tab.page();
            show(page, "#/alert/" + cause, "db-2");
            page.locator("[data-act=ack]").click();
            assertThat(page.locator("dialog [name=team] option"))
                    .hasText(new String[] {"Choose…", "db", "web", "All teams"});
            page.locator("dialog [name=team]").selectOption("0");
            page.locator("dialog .primary").click();
            awaitTeamAck(page, cause, "ops");
            assertThat(tab.complaints()).isEmpty();
        }
        assertThat(root.alert(cause).getString("state")).isEqualTo("firing");
        try (Browser.Tab tab = logIn("ann", Browser.Look.WIDE)) {
            show(tab.page(), "#/alert/" + cause, "web-2");
            assertThat(tab.page().locator("[data-act=resolve]")).hasCount(0);
            tab.page().locator("[data-act=ack]").click();
            awaitTeamAck(tab.page(), cause, "ann");
        }
    }

    /** Skips the time in which an acknowledgement can be undone. */
    private static void awaitTeamAck(Page page, String cause, String user) {
        await().pollInSameThread().until(() -> {
            Browser.skip(page, 6);
            return root.alert(cause).getJsonObject("incident").encode().contains("\"acknowledged_by\":\"" + user + '"');
        });
    }
}

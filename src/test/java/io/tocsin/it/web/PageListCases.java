package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.tocsin.api.FakeAppliance;
import io.tocsin.api.FakeIncidents;
import io.tocsin.it.HttpCaller;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The alert list in a browser: live changes, acknowledging and resolving, filters, keyboard. */
class PageListCases {
    private static final String MEMORY = "a1f09c3b77d2-3";

    /** The number of elements in the list, the tiles and the card of the cluster shop that have the colour of a critical alert. */
    private static final String RED = """
            () => [...document.querySelectorAll(':is(.list, .severity-tiles, .card[href$=shop]) *')]
              .filter(one => getComputedStyle(one).color === 'rgb(179, 38, 30)').length""";

    private FakeAppliance tocsin;
    private Browser.Tab tab;
    private Page page;

    @BeforeEach
    void open() {
        tocsin = FakeIncidents.tell(new FakeAppliance().start(0));
        tab = Browser.open(tocsin.url());
        page = tab.page();
        assertThat(row(MEMORY)).isVisible();
        // the clusters come last: from now on nothing moves the rows but the test
        assertThat(page.locator(".cards a.card").first()).isVisible();
    }

    @AfterEach
    void close() {
        assertThat(tab.complaints()).isEmpty();
        tab.close();
        tocsin.close();
    }

    private Locator row(String id) {
        return page.locator("virtual-list .item[data-key='" + id + "']");
    }

    private Locator button(String id, String act) {
        return row(id).locator("[data-act=" + act + "]");
    }

    private void resolve(String id) {
        button(id, "resolve").click();
        page.locator("dialog .primary").click();
    }

    private static JsonObject fresh(String id, String severity, String message) {
        return FakeIncidents.document(
                Instant.now(), id, "orders", "n4", "queue_length", severity, message, 0, "queue is long");
    }

    @Test
    void alertAppearsAndDisappearsWithoutAReload() {
        JsonObject alert = fresh("new-1", "critical", "the queue is long");
        tocsin.put(alert);
        assertThat(row("new-1")).containsText("the queue is long");
        assertThat(page.locator(".severity-tile").first()).containsText("4");
        assertThat(page).hasTitle("3 critical · Tocsin");

        tocsin.put(alert.copy().put("state", "resolved").put("revision", 3));
        assertThat(row("new-1")).hasCount(0);
        assertThat(page.evaluate("window.loads")).isEqualTo(1);
    }

    @Test
    void titleOfAHiddenTabStaysCurrent() {
        page.evaluate("window.requestAnimationFrame = () => 0");
        tocsin.put(fresh("new-1", "critical", "the queue is long"));
        assertThat(page).hasTitle("3 critical · Tocsin");
    }

    @Test
    void consequencesStandBelowTheirCauseAndNothingOfAnAcknowledgedOneIsRed() {
        tocsin.send("cluster", new JsonObject().put("cluster", "shop").put("status", "unhealthy"));
        JsonObject cause = FakeIncidents.outage(tocsin, "db-1", List.of("a", "b", "c", "d", "e"));
        assertThat(button("down-1", "unfold")).hasText("5 consequences");
        assertThat(page.locator(".nested")).hasCount(0);
        assertThat(row("down-1")).not().containsText("UTC");
        button("down-1", "unfold").press("Enter");
        assertThat(page.locator(".nested")).hasCount(5);
        assertThat(row("down-1")).hasAttribute("aria-posinset", "2");
        assertThat(row("after-1")).hasAttribute("aria-posinset", "3");

        page.locator("#search").fill("cluster:shop");
        assertThat(page.locator(".count")).hasText("1");
        assertThat((int) page.evaluate(RED)).isPositive();
        tocsin.put(cause.copy().put("state", "acknowledged").put("revision", 3));
        HttpCaller http = new HttpCaller(tocsin.url());
        for (String other : List.of(MEMORY, "b22d8810ac41-1")) {
            tocsin.put(http.alert(other).put("state", "resolved").put("revision", 3));
        }
        assertThat(page).hasTitle("3 warning · Tocsin");
        assertThat(page.evaluate(RED)).isEqualTo(0);
    }

    @Test
    void nodesAreWholeAndTwoMarksFitAtEveryWidth() {
        List<String> nodes = List.of(
                "db-primary-01.vie.example.org", "ip-10-120-123-145.eu-central-1.compute.internal.prod.example.org");
        for (String node : nodes) {
            tocsin.put(fresh(node, "critical", node + " answers, but nothing was heard from it, does its exporter run?")
                    .put("node", node)
                    .put("cluster", "wide")
                    .put("stale", true)
                    .put("suppression", new JsonObject().put("kind", "flapping").put("comment", "5 changes")));
        }
        tocsin.put(fresh("plain", "critical", "the queue is long")
                .put("node", nodes.get(1))
                .put("cluster", "wide")
                .put("labels", JsonObject.of("team", "db", "env", "prod", "queue", "orders-".repeat(9))));
        page.locator("#search").fill("cluster:wide");
        assertThat(page.locator(".alert-row .flag")).hasCount(4);
        for (int width : List.of(390, 901, 1280)) {
            page.setViewportSize(width, Browser.Look.WIDE.height());
            page.evaluate(PageViewCases.TWO_FRAMES);
            assertThat(page.evaluate("""
                            () => [...document.querySelectorAll('.alert-row :is(.node, .flag, .message, .actions, .chip)')].filter(one => {
                              const [own, row] = [one, one.closest('.alert-row')].map(each => each.getBoundingClientRect());
                              return !own.width || one.scrollWidth > one.clientWidth + 1
                                || own.right > row.right || own.top < row.top || own.bottom > row.bottom;
                            }).map(one => one.textContent)""")).as("cut off at %d", width).isEqualTo(List.of());
        }
    }

    @Test
    void endOfASilenceIsWholeAtEveryWidth() {
        String until = Instant.now().plusSeconds(3 * 86_400).toString();
        tocsin.put(fresh("muted", "critical", "the queue is long")
                .put("cluster", "muted")
                .put(
                        "suppression",
                        JsonObject.of("kind", "silence", "by", "annabelle.lee@ops.example.org", "until", until)));
        page.locator("#search").fill("cluster:muted");
        assertThat(row("muted").locator(".timing")).containsText("silenced by annabelle.lee@ops.example.org until ");
        for (int width : List.of(390, 901, 1280)) {
            page.setViewportSize(width, Browser.Look.WIDE.height());
            page.evaluate(PageViewCases.TWO_FRAMES);
            assertThat(row("muted").locator(".end").evaluate("""
                            end => {
                              const own = end.getBoundingClientRect();
                              return own.width > 0 && [end.parentElement, end.closest('.alert-row')].map(one => one.getBoundingClientRect())
                                .every(box => own.left >= box.left && own.right <= box.right + 1 && own.bottom <= box.bottom + 1);
                            }"""))
                    .as("whole at %d", width)
                    .isEqualTo(true);
        }
    }

    @Test
    void acknowledgementIsSentUnlessItIsUndone() {
        Browser.stopClock(page);
        button(MEMORY, "ack").click();
        assertThat(row(MEMORY)).containsText("Acknowledging in");
        // a screen reader does not count down
        assertThat(row(MEMORY).locator("[role=status] [aria-live=off]")).hasText(Pattern.compile("\\d+"));
        button(MEMORY, "undo").click();
        assertThat(button(MEMORY, "ack")).isVisible();
        Browser.skip(page, 5);
        assertThat(tocsin.commands()).isEmpty();

        Browser.acknowledge(button(MEMORY, "ack"));
        await().until(() -> !tocsin.commands().isEmpty());
        assertThat(tocsin.commands())
                .containsExactly(
                        "/api/v1/alerts/" + MEMORY + "/ack {\"acknowledged_by\":\"ann\",\"ack_message\":\"\"}");
        page.mouse().move(5, 5);
        assertThat(row(MEMORY)).containsText("by ann");
        assertThat(button(MEMORY, "ack")).hasCount(0);
    }

    @Test
    void acknowledgementIsSentWhenThePageCloses() {
        Browser.stopClock(page);
        button(MEMORY, "ack").click();
        assertThat(row(MEMORY)).containsText("Acknowledging in");
        page.navigate("about:blank");
        await().until(() -> tocsin.commands().size() == 1);
    }

    @Test
    void acknowledgementIsSentWhenThePhoneIsLocked() {
        Browser.stopClock(page);
        button(MEMORY, "ack").click();
        assertThat(row(MEMORY)).containsText("Acknowledging in");
        page.evaluate("""
                () => {
                  Object.defineProperty(document, 'visibilityState', {value: 'hidden'});
                  document.dispatchEvent(new Event('visibilitychange'));
                }""");
        await().until(() -> tocsin.commands().size() == 1);
    }

    @Test
    void userEntersTheirNameOnce() {
        try (Browser.Tab newUser = Browser.open(tocsin.url(), Browser.Look.PHONE, null)) {
            Page other = newUser.page();
            Browser.stopClock(other);
            other.locator("[data-act=ack]").first().click();
            other.locator("dialog input").fill("bo");
            other.keyboard().press("Enter");
            assertThat(other.locator(".actions").first()).containsText("Acknowledging in");
            assertThat(other.locator(".user")).hasText("bo");
            other.reload();
            other.locator("[data-act=ack]").nth(1).click();
            assertThat(other.locator("dialog")).hasCount(0);
            assertThat(newUser.complaints()).isEmpty();
        }
    }

    @Test
    void rejectedResolveShowsTheReasonInTheRow() {
        // by the clock of the page, the row of a resolved alert stays under the pointer for seconds only
        Browser.stopClock(page);
        tocsin.refuse("a fresh reading of 96.4 supports it");
        resolve(MEMORY);
        assertThat(row(MEMORY).locator("[role=alert]")).containsText("A fresh reading of 96.4 supports it");

        tocsin.refuse(null);
        resolve(MEMORY);
        assertThat(row(MEMORY)).containsText("resolved");
        row(MEMORY).hover();
        page.mouse().move(5, 5);
        assertThat(row(MEMORY)).hasCount(0);
        assertThat(tocsin.commands()).hasSize(2).last().asString().endsWith("{\"resolved_by\":\"ann\"}");
    }

    @Test
    void actionThatAProxyRejectsShowsAnErrorInTheRow() {
        page.route(Pattern.compile("/resolve$"), route -> route.fulfill(new Route.FulfillOptions().setStatus(401)));
        resolve(MEMORY);
        assertThat(row(MEMORY).locator("[role=alert]")).containsText("The server returned HTTP 401");
    }

    @Test
    void filtersSurviveAReload() {
        page.locator("#search").fill("node:n3");
        page.locator(".severity-tile").first().click();
        page.locator("select[name=group]").selectOption("type");
        assertThat(page.locator("virtual-list .alert-row")).hasCount(1);
        assertThat(page.locator("virtual-list .group-heading")).hasCount(1);
        assertThat(page.locator("virtual-list .group-heading")).containsText("memory_usage");

        page.reload();
        assertThat(row(MEMORY)).isVisible();
        assertThat(page.locator("virtual-list .alert-row")).hasCount(1);
        assertThat(page.locator("#search")).hasValue("node:n3");
        assertThat(page.locator("select[name=group]")).hasValue("type");
        assertThat(page.locator(".severity-tile").first()).hasAttribute("aria-pressed", "true");
    }

    @Test
    void rowsStayInPlaceUnderThePointerAndNewAlertsWait() {
        Browser.stopClock(page);
        double before = row("c90a71d2e0b8-1").boundingBox().y;
        button("c90a71d2e0b8-1", "resolve").hover();
        tocsin.put(fresh("new-1", "critical", "the queue is long"));
        assertThat(page.locator(".new-alerts")).hasText("Show 1 new alert");
        assertThat(row("c90a71d2e0b8-1").boundingBox().y).isEqualTo(before);

        page.locator(".new-alerts").click();
        assertThat(row("new-1")).isVisible();
    }

    @Test
    void newAlertsAreCountedWhileARowNoLongerMatches() {
        Browser.stopClock(page);
        page.locator("select[name=state]").selectOption("firing");
        button("c90a71d2e0b8-1", "resolve").hover();
        JsonObject silent = new HttpCaller(tocsin.url()).alert("b22d8810ac41-1");
        tocsin.put(silent.put("state", "acknowledged").put("revision", 3));
        tocsin.put(fresh("new-1", "critical", "the queue is long"));
        assertThat(page.locator(".new-alerts")).hasText("Show 1 new alert");
        assertThat(row("b22d8810ac41-1")).containsText("acknowledged");
    }

    @Test
    void fieldShowsTheFilterInForce() {
        Locator state = page.locator("select[name=state]");
        for (String each : new String[] {"firing", "", "firing"}) {
            state.selectOption(each);
        }
        page.keyboard().press("Escape");
        page.keyboard().press("Escape");
        assertThat(page).hasURL(Pattern.compile("#/now$"));
        assertThat(state).hasValue("");
    }

    @Test
    void nameOfAMethodIsNoView() {
        page.navigate(tocsin.url() + "/#/valueOf?state=valueOf&group=valueOf");
        page.evaluate(PageViewCases.TWO_FRAMES);
        assertThat(row(MEMORY)).isVisible();
    }

    @Test
    void messageBeginsWhereItsLanguageBegins() {
        tocsin.put(fresh("new-1", "critical", "הדיסק של n4 מלא"));
        assertThat(row("new-1").locator(".message")).hasCSS("direction", "rtl");
        assertThat(row(MEMORY).locator(".message")).hasCSS("direction", "ltr");
    }

    @Test
    void keyboardShortcutsCoverEverything() {
        Browser.stopClock(page);
        page.keyboard().press("j");
        page.keyboard().press("j");
        assertThat(row("b22d8810ac41-1").locator("a.message")).isFocused();
        page.keyboard().press("k");
        assertThat(row(MEMORY).locator("a.message")).isFocused();
        page.keyboard().press("a");
        assertThat(row(MEMORY)).containsText("Acknowledging in");
        page.keyboard().press("u");
        assertThat(button(MEMORY, "ack")).isVisible();
        page.keyboard().press("Enter");
        assertThat(page.locator("h1")).hasText("memory at 96.4 %");
        page.keyboard().press("Escape");
        assertThat(row(MEMORY)).isVisible();

        page.keyboard().press("/");
        page.keyboard().type("n5");
        assertThat(page.locator("virtual-list .alert-row")).hasCount(1);
        page.keyboard().press("Escape");
        assertThat(page.locator("#search")).hasValue("");
        page.keyboard().press("Escape");
        page.keyboard().press("?");
        assertThat(page.locator("dialog")).containsText("Acknowledge");
        page.keyboard().press("Escape");
        assertThat(page.locator("dialog")).hasCount(0);
        page.keyboard().press("4");
        assertThat(page.locator("nav a[aria-current]")).hasText("History");
        page.keyboard().press("/");
        assertThat(page.locator("#search")).isFocused();
    }

    @Test
    void focusStaysWhereTheUserAnswers() {
        Browser.stopClock(page);
        button("b22d8810ac41-1", "ack").focus();
        page.keyboard().press("Enter");
        assertThat(row("b22d8810ac41-1").locator("a.message")).isFocused();
        page.keyboard().press("Tab");
        assertThat(button("b22d8810ac41-1", "undo")).isFocused();
        page.keyboard().press("j");
        assertThat(row("e5b0c2c4d17a-1").locator("a.message")).isFocused();

        JsonObject focused = new HttpCaller(tocsin.url()).alert("e5b0c2c4d17a-1");
        tocsin.put(focused.put("state", "resolved").put("revision", 3));
        Browser.skip(page, 4);
        assertThat(row("e5b0c2c4d17a-1")).hasCount(0);
        page.keyboard().press("j");
        assertThat(row("c90a71d2e0b8-1").locator("a.message")).isFocused();
    }

    @Test
    void listContinuesAtTheAlertThatWasOpen() {
        FakeIncidents.flood(tocsin, 200);
        page.locator("#search").fill("type:queue");
        assertThat(page.locator(".count")).hasText("200");
        page.evaluate("window.scrollTo({top: 6300, behavior: 'instant'})");
        String id = page.locator("virtual-list .item[aria-posinset='100']").getAttribute("data-key");
        Locator link = row(id).locator("a.message");
        link.click();
        assertThat(page.locator("#main")).isFocused();
        page.goBack();
        assertThat(link).isFocused();
        assertThat(link).isInViewport();

        page.keyboard().press("Enter");
        assertThat(page.locator(".alert-view")).isVisible();
        page.keyboard().press("Escape");
        assertThat(link).isFocused();
        assertThat(page.locator("#search")).hasValue("type:queue");
    }

    /** An acknowledged alert is sorted last. */
    @Test
    void listStaysInPlaceWhenItsAlertsAreAcknowledged() {
        FakeIncidents.flood(tocsin, 200);
        page.locator("#search").fill("type:queue");
        assertThat(page.locator(".count")).hasText("200");
        page.evaluate("window.scrollTo({top: 6400, behavior: 'instant'})");
        String[] ids = new String[3];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = page.locator("virtual-list .item[aria-posinset='" + (100 + i) + "']")
                    .getAttribute("data-key");
        }
        button(ids[0], "ack").click();
        double second = row(ids[1]).boundingBox().y;
        Browser.skip(page, 5);
        assertThat(row(ids[0])).hasAttribute("aria-posinset", "200");
        assertThat(row(ids[1]).boundingBox().y).isBetween(second - 2, second + 2);
        page.keyboard().press("j");
        assertThat(row(ids[1]).locator("a.message")).isFocused();

        double third = row(ids[2]).boundingBox().y;
        page.keyboard().press("Enter");
        Browser.acknowledge(page.locator(".alert-view [data-act=ack]"));
        assertThat(page.locator(".alert-view")).containsText("by ann");
        page.goBack();
        assertThat(page.locator("#main")).isFocused();
        assertThat(row(ids[2]).boundingBox().y).isBetween(third - 2, third + 2);
        page.keyboard().press("j");
        assertThat(row(ids[2])).isInViewport();
    }

    @Test
    void tabReachesTheButtonsAndTheFocusIsVisible() {
        assertThat(page.locator(".skip-link")).not().isInViewport();
        page.keyboard().press("Tab");
        assertThat(page.locator(".skip-link")).isFocused();
        for (int i = 0; i < 60; i++) {
            page.keyboard().press("Tab");
            if ((boolean) page.evaluate("document.activeElement.matches('[data-act=ack]')")) {
                assertThat(page.evaluate("getComputedStyle(document.activeElement).outlineStyle"))
                        .isEqualTo("solid");
                return;
            }
        }
        throw new AssertionError("60 tab stops do not reach an Acknowledge button");
    }
}

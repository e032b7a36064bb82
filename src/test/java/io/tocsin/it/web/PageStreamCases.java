package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.tocsin.FreePorts;
import io.tocsin.api.FakeAppliance;
import io.tocsin.api.FakeIncidents;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Live updates: lost connections, restarts, polling, many alerts, expired sessions. */
class PageStreamCases {
    private static final boolean FIGURES = Boolean.getBoolean("tocsin.figures");

    private static JsonObject alert(String id, String message) {
        return FakeIncidents.document(
                Instant.now(), id, "orders", "n4", "queue_length", "critical", message, 0, "queue is long");
    }

    @Test
    void heartbeatsKeepAnIdlePageLive() {
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = Browser.open(tocsin.url())) {
            Page page = tab.page();
            assertThat(page.locator(".connection")).hasText("Live");
            for (int seconds = 0; seconds < 60; seconds += 6) {
                Browser.skip(page, 6);
                tocsin.stream().heartbeat();
                page.evaluate("""
                        async assets => {
                          const {live} = await import(`${assets}live-state.js`);
                          while (Date.now() - live.updatedAt >= 6000) await new Promise(requestAnimationFrame);
                        }""", tocsin.assets());
            }
            assertThat(page.locator(".connection")).hasText("Live");
            assertThat(page.locator(".banner")).hasCount(0);
            assertThat(tocsin.stream().resumed()).isZero();
        }
    }

    /** Browsers open six connections to a host, and each stream takes one. */
    @Test
    void sixHiddenTabsLeaveTheSeventhItsConnections() {
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = Browser.open(tocsin.url())) {
            Page first = tab.page();
            List<Page> six = new ArrayList<>(List.of(first));
            while (six.size() < 6) {
                six.add(first.context().newPage());
                six.get(six.size() - 1).navigate(tocsin.url());
            }
            // the sixth has no connection left to load anything, and says so after a while
            await().until(() -> tocsin.stream().readers() == six.size());
            tocsin.put(alert("new-1", "before they are hidden"));
            six.forEach(
                    page -> assertThat(page.getByText("before they are hidden")).isVisible());
            six.forEach(page -> setVisibility(page, "hidden"));
            six.forEach(page -> Browser.skip(page, 11));
            await().until(() -> tocsin.stream().readers() == 0);

            Page seventh = first.context().newPage();
            seventh.navigate(tocsin.url());
            Locator alert = seventh.locator("virtual-list .alert-row")
                    .filter(new Locator.FilterOptions().setHasText("before they are hidden"));
            Browser.acknowledge(alert.locator("[data-act=ack]"));
            assertThat(alert).containsText("by ann");

            int asked = tocsin.asked();
            six.forEach(page -> Browser.skip(page, 31));
            await().until(() -> tocsin.asked() >= asked + 3 * six.size());
            int resumed = tocsin.stream().resumed();
            setVisibility(first, "visible");
            assertThat(first.locator(".connection")).hasText("Live");
            assertThat(tocsin.stream().resumed()).isEqualTo(resumed + 1);
        }
    }

    private static void setVisibility(Page page, String state) {
        page.evaluate("""
                state => {
                  Object.defineProperty(document, 'visibilityState', {value: state, configurable: true});
                  document.dispatchEvent(new Event('visibilitychange'));
                }""", state);
    }

    @Test
    void failedLoadIsRetried() {
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0))) {
            tocsin.busy("severity=warning");
            try (Browser.Tab tab = Browser.open(tocsin.url())) {
                Page page = tab.page();
                assertThat(page.locator(".connection")).hasText("Incomplete");
                Browser.skip(page, 3);
                assertThat(page.locator(".banner")).containsText("Some alerts could not be loaded");
                assertThat(page.locator("virtual-list .tone-warn")).hasCount(0);
                tocsin.busy(null);
                Browser.skip(page, 5);
                assertThat(page.locator("virtual-list .alert-row.tone-warn").first())
                        .isVisible();
                assertThat(page.locator(".banner")).hasCount(0);
            }
        }
    }

    @Test
    void pagePollsUntilAStreamIsFree() {
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0))) {
            tocsin.busy("/stream");
            try (Browser.Tab tab = Browser.open(tocsin.url())) {
                assertThat(tab.page().locator(".connection")).hasText("Polling every 5 s");
                assertThat(tab.page().locator(".cards a.card").first()).isVisible();
                tocsin.put(alert("new-1", "asked for"));
                Browser.skip(tab.page(), 5);
                assertThat(tab.page().getByText("asked for")).isVisible();
                tocsin.busy(null);
                Browser.skip(tab.page(), 5);
                assertThat(tab.page().locator(".connection")).hasText("Live");
            }
        }
    }

    @Test
    void streamThatAProxyForbidsIsTriedAgain() {
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = Browser.open("about:blank")) {
            Pattern stream = Pattern.compile("/api/v1/stream");
            tab.page().route(stream, route -> route.fulfill(new Route.FulfillOptions().setStatus(403)));
            tab.page().navigate(tocsin.url());
            assertThat(tab.page().locator(".connection")).hasText("Disconnected");
            tab.page().unroute(stream);
            Browser.skip(tab.page(), 5);
            assertThat(tab.page().locator(".connection")).hasText("Live");
        }
    }

    @Test
    void lostStreamResumesAfterTheLastEventOrElseEverythingIsLoadedAgain() {
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = Browser.open(tocsin.url())) {
            await().until(() -> tocsin.stream().readers() == 1 && tocsin.asked() == 3);
            // the clusters come last: a load that is not complete would be repeated
            assertThat(tab.page().locator(".cards a.card").first()).isVisible();
            tocsin.put(alert("new-1", "heard before"));
            assertThat(tab.page().getByText("heard before")).isVisible();
            int asked = tocsin.asked();

            tocsin.cut(false);
            tocsin.put(alert("new-2", "said meanwhile"));
            assertThat(tab.page().getByText("said meanwhile")).isVisible();
            assertThat(tocsin.stream().resumed()).isEqualTo(1);
            assertThat(tocsin.asked()).as("nothing was loaded anew").isEqualTo(asked);

            tocsin.cut(true);
            await().until(() -> tocsin.asked() > asked);
            assertThat(tab.page().locator(".connection")).hasText("Live");
            assertThat(tab.page().getByText("heard before")).isVisible();
            assertThat(tab.complaints()).isEmpty();
        }
    }

    @Test
    void alertsThatAreResolvedWhileTheyLoadDoNotReturn() {
        List<JsonObject> alerts = IntStream.range(0, 1_200)
                .mapToObj(i -> alert("storm-" + i, "storm " + i))
                .toList();
        try (FakeAppliance tocsin = new FakeAppliance().start(0).answers("/api/v1/clusters", ctx -> new JsonArray());
                Browser.Tab tab = Browser.open("about:blank")) {
            alerts.forEach(tocsin::put);
            Page page = tab.page();
            AtomicReference<Route> waiting = new AtomicReference<>();
            AtomicReference<APIResponse> response = new AtomicReference<>();
            page.route(Pattern.compile("severity=critical&limit=1000"), route -> {
                response.set(route.fetch());
                waiting.set(route);
            });
            page.navigate(tocsin.url());
            page.waitForCondition(() -> waiting.get() != null);

            alerts.forEach(
                    alert -> tocsin.put(alert.copy().put("state", "resolved").put("revision", 3)));
            tocsin.put(alert("new-1", "after the storm"));
            assertThat(page.getByText("after the storm")).isVisible();
            page.waitForResponse(
                    url -> url.url().contains("severity=info"),
                    () -> waiting.get().fulfill(new Route.FulfillOptions().setResponse(response.get())));
            tocsin.put(alert("new-2", "after the load"));
            assertThat(page.getByText("after the load")).isVisible();
            assertThat(page.locator(".count")).hasText("2");
        }
    }

    @Test
    void bannerShowsUntilTheServerIsBack() {
        int port = FreePorts.free();
        FakeAppliance first = FakeIncidents.tell(new FakeAppliance().start(port));
        try (Browser.Tab tab = Browser.open(first.url())) {
            Page page = tab.page();
            assertThat(page.getByText("memory at 96.4 %")).isVisible();
            first.close();
            assertThat(page.locator(".connection")).hasText("Disconnected");
            Browser.skip(page, 3);
            assertThat(page.locator(".banner")).containsText("No connection to the server");
            assertThat(page.getByText("memory at 96.4 %")).isVisible();

            try (FakeAppliance second = FakeIncidents.tell(new FakeAppliance().start(port))) {
                second.put(alert("new-1", "after the restart"));
                Browser.skip(page, 5);
                assertThat(page.getByText("after the restart")).isVisible();
                assertThat(page.locator(".banner")).hasCount(0);
                assertThat(page.locator(".connection")).hasText("Live");
                assertThat(page.evaluate("window.loads")).isEqualTo(1);
            }
        }
    }

    @Test
    void titleTellsThatTheServerIsGone() {
        FakeAppliance tocsin =
                new FakeAppliance().start(FreePorts.free()).answers("/api/v1/clusters", ctx -> new JsonArray());
        try (Browser.Tab tab = Browser.open(tocsin.url())) {
            assertThat(tab.page()).hasTitle("No open alerts · Tocsin");
            tocsin.close();
            assertThat(tab.page()).hasTitle("Disconnected · Tocsin");
            assertThat(tab.page().getByText("Open alerts are unknown")).isVisible();
        }
    }

    @Test
    void tenThousandAlertsRenderOnlyVisibleRows() {
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0))) {
            FakeIncidents.flood(tocsin, 10_000);
            try (Browser.Tab tab = Browser.open(tocsin.url())) {
                Page page = tab.page();
                assertThat(page.locator("virtual-list .alert-row").first()).isVisible();
                await().until(() -> page.locator(".count").innerText().equals("10,007"));
                assertThat(page.locator("virtual-list .item").count()).isLessThan(60);

                List<?> frames = (List<?>) page.evaluate("""
                        async frames => {
                          const gaps = [];
                          let before = performance.now();
                          for (let i = 0; i < frames; i += 1) {
                            window.scrollBy({top: 900, behavior: 'instant'});
                            await new Promise(requestAnimationFrame);
                            const now = performance.now();
                            gaps.push(now - before);
                            before = now;
                          }
                          return gaps.sort((a, b) => a - b);
                        }""", FIGURES ? 120 : 12);
                if (FIGURES) {
                    checkSpeed(page, ((Number) frames.get(60)).doubleValue());
                }
                page.evaluate("window.scrollTo({top: document.body.scrollHeight, behavior: 'instant'})");
                assertThat(page.locator("virtual-list .item[aria-posinset='10007']"))
                        .isVisible();
                assertThat(page.locator("virtual-list .item").count()).isLessThan(60);
                assertThat(tab.complaints()).isEmpty();
            }
        }
    }

    @Test
    void openedAlertDoesNotWaitForTheSparklinesOfRowsScrolledPast() {
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = Browser.open("about:blank")) {
            FakeIncidents.flood(tocsin, 900);
            tocsin.put(FakeIncidents.document(
                    Instant.now(), "last-1", "orders", "n99", "queue_length", "info", "last row", 90_000, "x"));
            Page page = tab.page();
            List<Route> waiting = new ArrayList<>();
            List<String> asked = new ArrayList<>();
            AtomicBoolean slow = new AtomicBoolean(true);
            page.route(Pattern.compile("/api/v1/series"), route -> {
                asked.add(route.request().url());
                if (slow.get()) {
                    waiting.add(route);
                } else {
                    route.resume();
                }
            });
            page.navigate(tocsin.url());
            assertThat(page.locator(".count")).hasText("908");
            page.evaluate("""
                    async () => {
                      for (let i = 0; i < 60; i += 1) {
                        window.scrollBy({top: 900, behavior: 'instant'});
                        await new Promise(requestAnimationFrame);
                        await new Promise(requestAnimationFrame);
                      }
                    }""");
            page.evaluate("location.hash = '#/alert/last-1'");
            assertThat(page.locator("h1")).hasText("last row");
            slow.set(false);
            waiting.forEach(Route::resume);
            page.waitForCondition(() -> asked.stream().anyMatch(url -> url.contains("n99")));
            assertThat(asked).hasSizeLessThan(30);
        }
    }

    /** Limits for a fast machine that does nothing else. */
    private static void checkSpeed(Page page, double frame) {
        double painted = ((Number) page.evaluate("performance.getEntriesByName('first-contentful-paint')[0].startTime"))
                .doubleValue();
        System.out.printf(
                "PageStreamCases first paint after %.0f ms, a frame while scrolling %.0f ms%n", painted, frame);
        assertThat(painted).as("first paint, ms").isLessThan(1_000);
        assertThat(frame).as("a frame while scrolling, ms").isLessThan(50);
    }

    @Test
    void visibleRowsStayInPlaceDuringAnAlertStorm() {
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0))) {
            FakeIncidents.flood(tocsin, 500);
            try (Browser.Tab tab = Browser.open(tocsin.url())) {
                Page page = tab.page();
                assertThat(page.locator(".count")).hasText("507");
                assertThat(page.locator(".cards a.card").first()).isVisible();
                page.evaluate("window.scrollTo({top: 9000, behavior: 'instant'})");
                page.waitForFunction("""
                        () => [...document.querySelectorAll('virtual-list .item')]
                          .some(row => row.getBoundingClientRect().top > 200)""");
                String key = (String) page.evaluate("""
                        () => [...document.querySelectorAll('virtual-list .item')]
                          .find(row => row.getBoundingClientRect().top > 200).dataset.key""");
                double before = page.locator("[data-key='" + key + "']").boundingBox().y;
                page.evaluate("""
                        () => new PerformanceObserver(list => {
                          window.shifted = (window.shifted ?? 0) + list.getEntries().reduce((sum, one) => sum + one.value, 0);
                        }).observe({type: 'layout-shift'})""");
                for (int i = 0; i < 200; i++) {
                    tocsin.put(alert("storm-" + i, "storm " + i));
                }
                assertThat(page.locator(".count")).hasText("707");
                double after = page.locator("[data-key='" + key + "']").boundingBox().y;
                assertThat(after).isBetween(before - 2, before + 2);
                assertThat(((Number) page.evaluate("window.shifted ?? 0")).doubleValue())
                        .as("what moved by itself")
                        .isLessThan(0.01);
            }
        }
    }

    @Test
    void pagePollsWithoutAStream() {
        try (FakeAppliance tocsin =
                        FakeIncidents.tell(new FakeAppliance().start(0).withoutStream());
                Browser.Tab tab = Browser.open(tocsin.url())) {
            assertThat(tab.page().locator(".connection")).hasText("Polling every 5 s");
            assertThat(tab.page().locator(".cards a.card").first()).isVisible();
            tocsin.put(alert("new-1", "asked for"));
            Browser.skip(tab.page(), 5);
            assertThat(tab.page().getByText("asked for")).isVisible();
        }
    }

    @Test
    void clockIsRightBeforeTheBodyOfAResponseHasArrived() {
        try (FakeAppliance tocsin = new FakeAppliance()
                        .start(0)
                        .answers("/api/v1/clusters", ctx -> new JsonArray())
                        .answers("/api/v1/receivers", ctx -> JsonObject.of("receivers", new JsonArray()));
                Browser.Tab tab = Browser.open(tocsin.url())) {
            Page page = tab.page();
            assertThat(page).hasTitle("No open alerts · Tocsin");
            // this needs the last responses of the real server, which would set the clock back
            assertThat(page.locator(".latest")).containsText("none is known");
            assertThat(page.locator("main")).not().containsText("Loading");
            page.evaluate("""
                    () => {
                      const headers = {Date: 'Fri, 01 Jan 2100 12:00:00 GMT'};
                      window.fetch = () => Promise.resolve(new Response(new ReadableStream(), {headers}));
                    }""");
            page.getByText("Silences").click();
            assertThat(page.locator(".footer time")).hasAttribute("datetime", Pattern.compile("2100-01-01T12:.*"));
        }
    }

    @Test
    void accountsRequireALoginAlsoAfterTheSessionHasExpired() {
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0))) {
            tocsin.accounts();
            try (Browser.Tab tab = Browser.open(tocsin.url(), Browser.Look.WIDE, null)) {
                Page page = tab.page();
                page.locator("[name=user]").fill("ann");
                page.locator("[name=password]").fill("wrong");
                page.keyboard().press("Enter");
                assertThat(page.locator("[role=alert]")).hasText("User or password is wrong");
                page.locator("[name=password]").fill("secret");
                page.keyboard().press("Enter");
                assertThat(page.getByText("memory at 96.4 %")).isVisible();
                assertThat(page.locator(".user")).hasText("ann");

                tocsin.accounts();
                tocsin.cut(false);
                assertThat(page.locator("[name=password]")).isVisible();
                logIn(page, "ann");

                page.getByText("Log out").click();
                assertThat(page.locator("[name=password]")).isVisible();
                await().until(() -> tocsin.stream().readers() == 0);
                assertThat(tab.complaints()).isEmpty();
            }
        }
    }

    @Test
    void acknowledgementsOutliveTheSession() {
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0))) {
            tocsin.accounts();
            try (Browser.Tab tab = Browser.open(tocsin.url(), Browser.Look.WIDE, null)) {
                Page page = tab.page();
                // no other request may meet the end of the session first, such as those of charts and of the overview
                page.route(
                        Pattern.compile(
                                "/api/v1/(series|nodes|check|targets|receivers|paging|problems|alerts\\?severity)"),
                        Route::abort);
                logIn(page, "ann");
                Locator memory = page.locator("virtual-list .item[data-key='a1f09c3b77d2-3']");
                tocsin.accounts();
                Browser.acknowledge(memory.locator("[data-act=ack]"));
                assertThat(page.locator("[name=password]")).isVisible();
                // as after a log-in at a provider
                page.reload();
                logIn(page, "ann");
                assertThat(memory).containsText("by ann");

                Browser.stopClock(page);
                Locator silent = page.locator("virtual-list .item[data-key='b22d8810ac41-1']");
                silent.locator("[data-act=ack]").click();
                page.getByText("Log out").click();
                logIn(page, "bob");
                assertThat(silent).containsText("by ann");

                page.locator("[data-act=resolve]").last().click();
                tocsin.accounts();
                page.locator("dialog .primary").click();
                logIn(page, "ann");
                assertThat(memory).isVisible();
                assertThat(tocsin.commands()).as("another user's are dropped").hasSize(2);
                assertThat(tab.complaints()).isEmpty();
            }
        }
    }

    /** The list stands still under the pointer, and the alerts of the lowest severity arrive last. */
    @Test
    void alertsThatLoadUnderThePointerAreListedAtOnce() {
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0))) {
            tocsin.accounts();
            try (Browser.Tab tab = Browser.open(tocsin.url(), Browser.Look.WIDE, null)) {
                Page page = tab.page();
                List<Route> held = new ArrayList<>();
                page.route(Pattern.compile("/api/v1/alerts\\?state=.*severity=info"), held::add);
                page.locator("[name=user]").fill("ann");
                page.locator("[name=password]").fill("secret");
                page.keyboard().press("Enter");
                page.waitForCondition(() -> !held.isEmpty());
                Browser.stopClock(page);
                page.locator("virtual-list .item[data-key='c90a71d2e0b8-1']").hover();

                held.forEach(Route::resume);

                assertThat(page.locator("virtual-list .item[data-key='f77e90aa3c05-1']"))
                        .isAttached();
                assertThat(page.locator(".new-alerts")).hasCount(0);
            }
        }
    }

    private static void logIn(Page page, String user) {
        page.locator("[name=user]").fill(user);
        page.locator("[name=password]").fill("secret");
        page.keyboard().press("Enter");
        assertThat(page.locator(".user")).hasText(user);
        assertThat(page.locator(".cards a.card").first()).isVisible();
    }

    private static void failToLogOut(Page page) {
        page.route(Pattern.compile("/api/v1/session$"), Route::abort, new Page.RouteOptions().setTimes(1));
        page.getByText("Log out").click();
        assertThat(page.locator(".banner")).containsText("You are still logged in");
    }

    @Test
    void failedLogoutIsReportedButNotToTheNextUser() {
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0))) {
            tocsin.accounts();
            try (Browser.Tab tab = Browser.open(tocsin.url(), Browser.Look.WIDE, null)) {
                Page page = tab.page();
                logIn(page, "ann");
                failToLogOut(page);
                page.locator(".banner button").click();
                assertThat(page.locator("[name=password]")).isVisible();

                logIn(page, "ann");
                failToLogOut(page);
                tocsin.accounts();
                tocsin.cut(false);
                logIn(page, "bob");
                assertThat(page.locator(".banner")).hasCount(0);
            }
        }
    }

    @Test
    void loginFormWaitsForWhatTheServerOffers() {
        JsonObject ways = new JsonObject().put("password", false).put("oidc", new JsonObject().put("label", "Example"));
        try (FakeAppliance tocsin = new FakeAppliance().start(0).answers("/api/v1/login", ctx -> ways);
                Browser.Tab tab = Browser.open("about:blank")) {
            tocsin.accounts();
            Page page = tab.page();
            page.route(Pattern.compile("/api/v1/login$"), Route::abort, new Page.RouteOptions().setTimes(1));
            page.navigate(tocsin.url());
            assertThat(page.getByText("Log in with Example")).isVisible();
            assertThat(page.locator("[name=password]")).hasCount(0);
        }
    }

    @Test
    void loginFormSaysThatOnlyTokensAreAccepted() {
        JsonObject none = new JsonObject().put("password", false).putNull("oidc");
        try (FakeAppliance tocsin = new FakeAppliance().start(0).answers("/api/v1/login", ctx -> none)) {
            tocsin.accounts();
            try (Browser.Tab tab = Browser.open(tocsin.url())) {
                assertThat(tab.page().getByText("This server accepts tokens only"))
                        .isVisible();
            }
        }
    }
}

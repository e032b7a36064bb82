package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import io.tocsin.api.FakeAppliance;
import io.tocsin.api.FakeIncidents;
import io.tocsin.it.HttpCaller;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every view: its content, accessibility, fit on a phone, and safety against hostile text. */
public class PageViewCases {
    /** The URL of each view, and a text that it shows once it is loaded. */
    static final Map<String, String> VIEWS = Map.ofEntries(
            Map.entry("now", "quorum available"),
            Map.entry("now?group=node", "1 critical"),
            Map.entry("alert/a1f09c3b77d2-3", "Matched facts"),
            Map.entry("cluster", "payments"),
            Map.entry("cluster/orders", "Append throughput"),
            Map.entry("rules", "node is silent"),
            Map.entry("rules/memory%20is%20at%2095%20percent%20or%20more", "a short peak does not fire"),
            Map.entry("silences", "new disks"),
            Map.entry("oncall", "Overrides"),
            Map.entry("jobs", "the connection was refused"),
            Map.entry("receivers", "invalid_token"),
            Map.entry("history", "ledger is unhealthy"),
            Map.entry("diagnostics", "largest_processes"));

    /** After these, a change is drawn. */
    public static final String TWO_FRAMES =
            "() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))";

    /** One tab for each screen. */
    private static final Map<Browser.Look, Browser.Tab> TABS = new HashMap<>();

    private static FakeAppliance tocsin;

    @BeforeAll
    static void launch() {
        tocsin = FakeIncidents.tell(new FakeAppliance().start(0));
    }

    @AfterAll
    static void quit() {
        TABS.values().forEach(Browser.Tab::close);
        TABS.clear();
        tocsin.close();
    }

    static Stream<Arguments> viewsAndLooks() {
        List<Browser.Look> looks = List.of(Browser.Look.WIDE, Browser.Look.PHONE);
        return VIEWS.keySet().stream().sorted().flatMap(view -> looks.stream().map(look -> Arguments.of(view, look)));
    }

    /** Opens a view and waits until it is loaded. */
    static Browser.Tab open(String address, String view, Browser.Look look) {
        Browser.Tab tab = Browser.open(address + "/#/" + view, look, "ann");
        assertThat(tab.page().getByText(VIEWS.get(view)).first()).isVisible();
        return tab;
    }

    /** Goes to a view as a link does, until the former one is gone: the page loads only once. */
    private static void visit(Browser.Tab tab, String address, String view) {
        tab.page().navigate(address + "/#/" + view);
        tab.page().evaluate(TWO_FRAMES);
    }

    @ParameterizedTest
    @MethodSource("viewsAndLooks")
    void viewIsAccessibleAndFitsTheScreen(String view, Browser.Look look) {
        Browser.Tab tab = TABS.computeIfAbsent(look, any -> Browser.open("about:blank", look, "ann"));
        Page page = tab.page();
        tab.complaints().clear();
        page.emulateMedia(new Page.EmulateMediaOptions()
                .setColorScheme(ColorScheme.LIGHT)
                .setReducedMotion(ReducedMotion.REDUCE));
        visit(tab, tocsin.url(), view);
        assertThat(page.getByText(VIEWS.get(view)).first()).isVisible();
        assertThat(Browser.barriers(page)).as("light").isEmpty();
        assertThat(page.evaluate("document.documentElement.scrollWidth"))
                .as("nothing is wider than the screen")
                .isEqualTo(look.width());
        assertThat(
                        page.evaluate(
                                "[...document.querySelectorAll('.scroll')].filter(one => one.scrollWidth > one.clientWidth).length"))
                .as("tables that are wider than the screen")
                .isEqualTo(0);
        // the other scheme differs in colours alone
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        assertThat(Browser.barriers(page, "color-contrast", "link-in-text-block"))
                .as("dark")
                .isEmpty();
        assertThat(tab.complaints()).isEmpty();
    }

    @Test
    void alertShowsTimelineReasonsAndDiagnostics() {
        // escalation counts down from the start, so it needs its own appliance
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = open(own.url(), "alert/a1f09c3b77d2-3", Browser.Look.WIDE)) {
            Page page = tab.page();
            assertThat(page.locator(".step")).hasCount(4);
            assertThat(page.locator(".step").nth(1)).containsText("pagerduty delivered in 2 s");
            assertThat(page.locator(".step").nth(2)).containsText("second-line failed after 5 attempts");
            assertThat(page.locator(".step").nth(3)).containsText("Escalates to level 2 in");
            assertThat(page.locator(".line.matched")).containsText("ResourceUsage(");
            assertThat(page.locator(".fact")).hasCount(2);
            assertThat(page.locator(".fact").first()).containsText("96.4 above 95");
            assertThat(page.locator("time-chart canvas")).isVisible();
            assertThat(page.locator(".capture")).containsText("heap_used");
            assertThat(page.getByText("Other occurrences")).isVisible();
            assertThat(page.locator("table tbody tr")).hasCount(2);
        }
    }

    @Test
    void nodeIsSilencedAndItsSilenceIsEndedOnAPhone() {
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = open(own.url(), "alert/a1f09c3b77d2-3", Browser.Look.PHONE)) {
            Page page = tab.page();
            page.locator(".silence-form select[name=scope]").selectOption("1");
            page.locator("[data-act=silence]").click();
            assertThat(page.locator(".silence-form")).containsText("Silenced by ann until");
            assertThat(own.commands())
                    .last()
                    .asString()
                    .contains("\"cluster=\\\"orders\\\"\"", "\"node=\\\"n3\\\"\"", "\"for\":\"2h\"");
            assertThat(Browser.barriers(page)).isEmpty();
            page.locator("[data-act=expire]").click();
            page.locator("dialog .primary").click();
            assertThat(page.locator("[data-act=silence]")).isVisible();
            assertThat(own.commands()).last().isEqualTo("DELETE /api/v1/silences/s1?expired_by=ann");
            assertThat(tab.complaints()).isEmpty();
        }
    }

    @Test
    void linksToOpenAlertsFindNoSimilarNames() {
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0))) {
            for (String cluster : List.of("shop", "shop-eu", "the \"old\" shop")) {
                own.put(FakeIncidents.document(
                        Instant.now(), cluster, cluster, "n1", "x", "info", "x", 0, "node is silent for long"));
            }
            try (Browser.Tab tab = Browser.open("about:blank")) {
                for (String view :
                        List.of("cluster/shop", "cluster/the%20%22old%22%20shop", "rules/node%20is%20silent")) {
                    visit(tab, own.url(), view);
                    tab.page().locator(".properties a[href^='#/now']").click();
                    assertThat(tab.page().locator("virtual-list .alert-row")).hasCount(1);
                }
                assertThat(tab.complaints()).isEmpty();
            }
        }
    }

    @Test
    void clusterShowsTheQuorumAndTheLeaderThatItReports() {
        JsonArray clusters = new JsonArray("""
                [{"cluster": "orders", "status": "healthy", "quorum_status": "available", "quorum": null, "open_alerts": 0}]""");
        JsonArray readings = new JsonArray("""
                [{"type": "cluster_health", "quorum_status": "available", "fresh": true},
                 {"type": "component_health", "node": "n1", "details": {"leader": "n2"}, "fresh": true},
                 {"type": "component_health", "node": "n3", "details": {"leader": "n3"}, "fresh": false}]""");
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0))
                        .answers("/api/v1/clusters", ctx -> clusters)
                        .answers("/api/v1/clusters/orders/readings", ctx -> readings);
                Browser.Tab tab = open(own.url(), "cluster/orders", Browser.Look.WIDE)) {
            assertThat(tab.page().locator(".properties"))
                    .containsText(
                            Pattern.compile("Quorum\\s*available\\s*Leader\\s*n2\\s*Open", Pattern.CASE_INSENSITIVE));
        }
    }

    @Test
    void chartLinesDifferByDashAndColour() {
        try (Browser.Tab tab = open(tocsin.url(), "cluster/orders", Browser.Look.WIDE)) {
            Locator legend = tab.page().locator(".legend").first().locator("path");
            assertThat(legend).hasCount(4);
            assertThat(legend.all().stream().map(one -> one.getAttribute("stroke-dasharray")))
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void clusterWithoutAResponsiveOwnerIsUnknown() {
        JsonObject silent = new JsonObject()
                .put("cluster", "lost")
                .put("owner", "10.0.0.2:5701")
                .put("epoch", 3);
        List.of("status", "healthy_nodes", "total_nodes", "quorum_status", "frozen", "series", "open_alerts")
                .forEach(silent::putNull);
        try (FakeAppliance own =
                new FakeAppliance().start(0).answers("/api/v1/clusters", ctx -> new JsonArray().add(silent))) {
            try (Browser.Tab tab = Browser.open(own.url() + "/#/cluster")) {
                assertThat(tab.page().locator("tbody td").nth(2)).hasText("unknown");
                assertThat(tab.page().locator("tbody td").nth(5)).hasText("unknown");
                tab.page().locator("tbody a").click();
                assertThat(tab.page().locator("h1")).hasText("lost");
                assertThat(tab.page().locator(".properties")).containsText("10.0.0.2:5701");
                assertThat(tab.complaints()).isEmpty();
            }
        }
    }

    @Test
    void clusterWhoseHealthHasNoNumbersIsShownWithoutThem() {
        JsonObject health = new JsonObject()
                .put("status", "degraded")
                .putNull("healthy_nodes")
                .putNull("total_nodes")
                .putNull("quorum_status");
        JsonObject cluster =
                health.copy().put("cluster", "shop").put("series", 1).put("open_alerts", 0);
        JsonObject point = health.copy().put("at", "2026-03-01T12:00:00Z");
        String path = "/api/v1/clusters/shop";
        try (FakeAppliance own = new FakeAppliance()
                        .start(0)
                        .answers("/api/v1/clusters", ctx -> new JsonArray().add(cluster))
                        .answers(path + "/nodes", ctx -> new JsonObject().put("nodes", new JsonArray()))
                        .answers(path + "/history", ctx -> new JsonObject().put("points", new JsonArray().add(point)));
                Browser.Tab tab = Browser.open(own.url())) {
            assertThat(tab.page().locator(".card")).containsText("number of nodes unknown");
            tab.page().locator(".card").click();
            assertThat(tab.page().locator(".changes")).containsText("Degraded");
            assertThat(tab.complaints()).isEmpty();
        }
    }

    @Test
    void alertBeginsWithWhatHelpsAndHasTheStateOfTocsinsHostOnlyIfItIsAboutIt() {
        try (Browser.Tab tab = open(tocsin.url(), "alert/a1f09c3b77d2-3", Browser.Look.WIDE)) {
            Page page = tab.page();
            assertThat(page.locator("main h2")).containsText(new String[] {
                "Memory usage", "Who knows", "What to do", "Timeline", "Why it fired", "Other occurrences", "Details"
            });
            assertThat(page.locator(".who-knows li")).containsText(new String[] {
                "slack was notified", "pagerduty was notified", "second-line failed", "Escalat"
            });
            assertThat(page.locator(".runbook ol li").first()).hasText("Move work off the node.");
            page.locator(".runbook a").click();
            assertThat(page.locator(".runbook h3")).hasText("The processor is busy");
            page.getByText("Runbook of this alert").click();
            assertThat(page.locator(".runbook h3")).hasText("Memory is nearly full");
            assertThat(page.locator(".capture")).hasCount(1);

            // the same capture, of n3, for an alert about n5
            page.waitForResponse(
                            response -> response.url().contains("diagnostics?alert_id=b22d"),
                            () -> visit(tab, tocsin.url(), "alert/b22d8810ac41-1"))
                    .finished();
            assertThat(page.locator(".who-knows")).isVisible();
            page.evaluate(TWO_FRAMES);
            assertThat(page.locator(".capture")).hasCount(0);
            assertThat(tab.complaints()).isEmpty();
        }
    }

    @Test
    void onlySeveralMembersAreNamedAsSenders() {
        JsonArray members = JsonArray.of(JsonObject.of("state", "ready"), JsonObject.of("state", "foreign"));
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0))
                        .answers("/api/v1/members", ctx -> JsonObject.of("members", members));
                Browser.Tab tab = open(own.url(), "receivers", Browser.Look.WIDE)) {
            Page page = tab.page();
            page.waitForFunction("performance.getEntriesByType('resource').some(one => one.name.endsWith('/members'))");
            page.evaluate(TWO_FRAMES);
            assertThat(page.getByText("sent by")).hasCount(0);
            members.getJsonObject(1).put("state", "ready");
            Browser.skip(page, 61);
            assertThat(page.getByText("sent by")).hasCount(2);
        }
    }

    @Test
    void rulesThatConcludeNoAlertsHaveNoNumberOfAlerts() {
        JsonArray rules = new JsonArray();
        for (String family : List.of("threshold", "cause", "recovery", "escalation", "routing")) {
            rules.add(new JsonObject()
                    .put("name", "a rule about " + family)
                    .put("family", family)
                    .put("file", family + "/x.drl")
                    .put("line", 1)
                    .put("state", "active"));
        }
        JsonObject answer = new JsonObject().put("rule_hash", "4abfda386784").put("rules", rules);
        try (FakeAppliance own =
                        FakeIncidents.tell(new FakeAppliance().start(0)).answers("/api/v1/rules", ctx -> answer);
                Browser.Tab tab = Browser.open(own.url() + "/#/rules")) {
            assertThat(tab.page().locator("[data-label='alerts in 24 h']"))
                    .hasText(new String[] {"0", "–", "–", "–", "–"});
            assertThat(tab.page().locator("h2 .small").filter(new Locator.FilterOptions().setHasText(" ")))
                    .hasCount(5);
        }
    }

    @Test
    void rulesViewNamesOwnRulesWithoutInputAndWarnings() {
        String rule = """
                {"name": "%s", "family": "threshold", "file": "a.drl", "line": %d, "state": "active", "shipped": %b,
                 "input_state": "unseen", "inputs": [{"input": "<b>%1$s</b>", "seen": false, "hint": "did you mean x?"}]}""";
        JsonObject answer =
                new JsonObject("""
                {"rule_hash": "4abfda386784", "rules": [%s, %s],
                 "warnings": [{"file": "a.drl", "line": 12, "what": "<i>odd</i>", "hint": "mend it"}],
                 "input_search": {"since": "2026-03-01T12:00:00Z", "unanswered_members": ["m2"], "unsearched_clusters": []}}
                """.formatted(rule.formatted("theirs", 1, true), rule.formatted("mine", 10, false)));
        try (FakeAppliance own =
                        FakeIncidents.tell(new FakeAppliance().start(0)).answers("/api/v1/rules", ctx -> answer);
                Browser.Tab tab = Browser.open(own.url() + "/#/rules")) {
            assertThat(tab.page().locator(".rule-notice li")).hasText(new String[] {
                "mine <b>mine</b> is not seen; did you mean x?", "a.drl:12 <i>odd</i>; mend it"
            });
            assertThat(tab.page().locator(".rule-table").getByText("Not seen")).hasCount(2);
            assertThat(tab.page().getByText("may arrive at member m2")).isVisible();
        }
    }

    /** The address is that of a link in a notification. */
    @Test
    void alertShowsLinksAPredictedValueAndThatItHasNoQuietTime() {
        String path = "/api/v1/alerts/a1f09c3b77d2-3";
        JsonObject context = new JsonObject()
                .put("runbook_url", "https://r.example.org/disk")
                .put("generator_url", "javascript:x()")
                .put("output", "rsync: <no space>\nat 2026-03-01T12:00:00Z");
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0))) {
            HttpCaller http = new HttpCaller(own.url());
            own.put(http.get(path).json().put("context", context).put("limit", 97));
            JsonObject why = http.get(path + "/why").json();
            why.getJsonArray("because").getJsonObject(0).put("quiet_for", "0s");
            own.answers(path + "/why", ctx -> why);
            try (Browser.Tab tab = Browser.open(own.url() + "/#/alerts/a1f09c3b77d2-3")) {
                Page page = tab.page();
                assertThat(page.locator("h1")).hasText("memory at 96.4 %");
                assertThat(page.locator(".output")).hasText(context.getString("output"));
                assertThat(page.locator(".runbook")).hasCount(0);
                assertThat(page.locator(".links")).containsText("javascript:x()");
                assertThat(page.locator(".links a[target=_blank]")).hasText("https://r.example.org/disk");
                assertThat(page.locator(".fact").first()).containsText("96.4 limit 97");
                assertThat(page.locator(".reason")).containsText("resolves as soon as it clears");
            }
        }
    }

    @Test
    void alertOfANodeWithALongNameFitsAPhoneAndListsItsConsequences() {
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = Browser.open(own.url() + "/#/alerts/down-1", Browser.Look.PHONE, "ann")) {
            FakeIncidents.outage(own, "ip-10-120-123-145.eu-central-1.compute.internal", List.of("db"));
            assertThat(tab.page().locator(".consequences a")).hasText(new String[] {"db is unhealthy"});
            assertThat(tab.page().evaluate("document.documentElement.scrollWidth"))
                    .isEqualTo(Browser.Look.PHONE.width());
        }
    }

    @Test
    void jobsWithoutACheckInFitAPhone() {
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0))
                        .answers("/api/v1/checkins", ctx -> new JsonObject().put("checkins", new JsonArray()));
                Browser.Tab tab = Browser.open(own.url() + "/#/jobs", Browser.Look.PHONE, "ann")) {
            assertThat(tab.page().getByText("No job has checked in")).isVisible();
            assertThat(tab.page().evaluate("document.documentElement.scrollWidth"))
                    .isEqualTo(Browser.Look.PHONE.width());
        }
    }

    @Test
    void viewSaysThatItCouldNotBeUpdated() {
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = open(own.url(), "oncall", Browser.Look.PHONE)) {
            Page page = tab.page();
            assertThat(page.locator(".banner")).hasCount(0);
            own.busy("/oncall");
            Browser.skip(page, 11);
            assertThat(page.locator(".banner")).containsText("It could not be updated: too much to do");
            assertThat(page.getByText("Overrides").first()).isVisible();
            assertThat(Browser.barriers(page)).isEmpty();
            own.busy(null);
            Browser.skip(page, 11);
            assertThat(page.locator(".banner")).hasCount(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"oncall, open-override take-over", "receivers, test"})
    void resultOfAnActionDisappears(String view, String actions) {
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = Browser.open("about:blank")) {
            Page page = tab.page();
            page.navigate(own.url() + "/#/" + view);
            for (String action : actions.split(" ")) {
                page.locator("[data-act=" + action + "]").first().click();
            }
            // the appliance of this test knows neither request
            Locator failure = page.locator("main [role=alert]");
            assertThat(failure).containsText("There is no");
            Browser.skip(page, 21);
            assertThat(failure).hasCount(0);
        }
    }

    @Test
    void phoneShowsTheNextEscalation() {
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = open(own.url(), "now", Browser.Look.PHONE)) {
            assertThat(tab.page().getByText("level 1, next in").first()).isVisible();
        }
    }

    @Test
    void acknowledgementSendsNoteAndDuration() {
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = open(own.url(), "alert/a1f09c3b77d2-3", Browser.Look.PHONE)) {
            tab.page().locator("[name=message]").fill("draining <n3>");
            tab.page().locator("[name=duration]").selectOption("2h");
            Browser.acknowledge(tab.page().locator("[data-act=ack]"));
            assertThat(tab.page().locator(".step").last()).containsText("Acknowledgement expires in");
            assertThat(own.commands())
                    .containsExactly("/api/v1/alerts/a1f09c3b77d2-3/ack {\"acknowledged_by\":\"ann\","
                            + "\"ack_message\":\"draining <n3>\",\"ack_for\":\"2h\"}");
        }
    }

    @Test
    void noteStaysWithItsAlert() {
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = open(own.url(), "alert/a1f09c3b77d2-3", Browser.Look.WIDE)) {
            Page page = tab.page();
            Browser.stopClock(page);
            page.locator("[name=message]").fill("draining it");
            page.locator("[name=duration]").selectOption("2h");
            page.locator("[name=scope]").selectOption("1");
            page.locator("[data-act=ack]").click();
            page.locator("[data-act=undo]").click();
            assertThat(page.locator("[name=message]")).hasValue("draining it");
            assertThat(page.locator("[name=duration]")).hasValue("2h");

            page.navigate(own.url() + "/#/alerts/b22d8810ac41-1");
            assertThat(page.locator("h1")).hasText("n5 has not reported for 5 minutes");
            assertThat(page.locator("[name=message]")).hasValue("");
            assertThat(page.locator("[name=duration]")).hasValue("");
            assertThat(page.locator("[name=scope]")).hasValue("0");
        }
    }

    @Test
    void fieldOfANoteStaysWhileTheUserTypes() {
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0));
                Browser.Tab tab = open(own.url(), "alert/a1f09c3b77d2-3", Browser.Look.WIDE)) {
            Locator note = tab.page().locator("[name=message]");
            note.press("o");
            JsonObject alert = new HttpCaller(own.url()).alert("a1f09c3b77d2-3");
            own.put(alert.put("state", "acknowledged").put("revision", 3));
            assertThat(tab.page().locator(".severity-line")).containsText("acknowledged");
            // elsewhere, "r" resolves the alert
            tab.page().keyboard().press("r");
            assertThat(note).hasValue("or");
            tab.page().keyboard().press("Enter");
            await().until(() -> !own.commands().isEmpty());
            assertThat(note).hasCount(0);
            assertThat(own.commands())
                    .containsExactly("/api/v1/alerts/a1f09c3b77d2-3/notes {\"message\":\"or\",\"created_by\":\"ann\"}");
        }
    }

    @Test
    void longHistoryHasPages() {
        try (FakeAppliance own = FakeIncidents.tell(new FakeAppliance().start(0))) {
            own.answers(
                    "/api/v1/problems",
                    ctx -> pastProblems(Integer.parseInt(ctx.request().getParam("offset"))));
            try (Browser.Tab tab = Browser.open(own.url() + "/#/history")) {
                Locator rows = tab.page().locator(".past > li");
                assertThat(rows).hasCount(50);
                tab.page().getByText("Older").click();
                assertThat(rows).hasCount(20);
                assertThat(rows.first()).containsText("problem 50");
                assertThat(tab.page().getByText("Older")).isDisabled();
                tab.page().getByText("Newer").click();
                assertThat(rows.first()).containsText("problem 0");
            }
        }
    }

    /** A page of 70 problems. */
    private static JsonObject pastProblems(int offset) {
        JsonArray problems = new JsonArray();
        for (int i = offset; i < Math.min(70, offset + 50); i++) {
            problems.add(JsonObject.of("id", "old-" + i, "severity", "info", "title", "problem " + i)
                    .put("fired_at", "2026-03-01T10:00:00Z")
                    .put("paged", new JsonArray())
                    .put("consequences", new JsonArray()));
        }
        return JsonObject.of("total", 70, "problems", problems, "next_offset", offset == 0 ? 50 : null);
    }

    @Test
    void viewsWorkWithoutOptionalEndpoints() {
        try (FakeAppliance less = new FakeAppliance().start(0).withoutStream();
                Browser.Tab tab = Browser.open("about:blank")) {
            less.answers("/api/v1/clusters", ctx -> new JsonArray());
            for (String view : List.of("cluster/orders", "rules", "history", "diagnostics", "alert/nope")) {
                visit(tab, less.url(), view);
                assertThat(tab.page().locator("main h1, main h3").first()).isVisible();
                assertThat(tab.page().locator("main")).not().containsText("Loading");
                assertThat(tab.complaints()).as(view).isEmpty();
            }
        }
    }

    @Test
    void hostileTextIsNeverRunAsCode() {
        try (FakeAppliance hostile = MaliciousText.serveFrom(FakeIncidents.tell(new FakeAppliance().start(0)));
                Browser.Tab tab = Browser.open("about:blank")) {
            for (String view : VIEWS.keySet().stream()
                    .filter(one -> !one.startsWith("rules/"))
                    .toList()) {
                visit(tab, hostile.url(), view);
                assertThat(tab.page().getByText("<img src=x").first()).isVisible();
                assertThat(tab.page().locator("main img, main script, main iframe, main a[href^='javascript']"))
                        .hasCount(0);
                assertThat(tab.page().evaluate("window.owned ?? null")).isNull();
                assertThat(tab.complaints()).as(view).isEmpty();
            }
        }
    }
}

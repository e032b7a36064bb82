package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.display.EffectsText;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Suppression;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.port.Command;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.StoreFixtures;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A user's rule with {@code @likely}, on nodes that depend on one another. */
class LikelyCausesTest extends SharedRulesFixture {

    private static final String RULES = """
            rule "a metric is up"
            when $m : Metric(value > 0)
            then insertLogical(Finding.of($m.name(), $m.node()).critical($m.name() + " is down, or so")
                .holdFor(($m.value() > 1 ? 25 : 0) + "s").quietFor(($m.name().equals("cache") ? 90 : 0) + "s")); end

            rule "a fault explains those that depend on it" @likely @wait_after_cause(3m)
            when $a : Alert($n : node) Dependency(node == $n, $up : upstream) $cause : Alert(node == $up)
            then insertLogical(new Consequence($a.id(), $cause.id())); end

            rule "Slack gets what is not muted"
            when $a : Alert(state != AlertState.PENDING, node != null, alertType != "muted")
            then insertLogical(new Route($a.id(), "slack")); end

            rule "PagerDuty gets the shops and their database"
            when $a : Alert(state != AlertState.PENDING, alertType in ("pg", "shop"))
            then insertLogical(new Route($a.id(), "pagerduty").grouped("30s")); end
            """;

    private static final String REPAIRED = "an alert that has resolved";
    private static final int AT_ONCE = 1;
    private static final int AFTER_A_HOLD = 2;

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules(RULES);
    }

    /** The program {@code db} runs on the node {@code db-1}. */
    private static Telemetry reading(int second, String program, int value, String dependsOn) {
        Head head = Head.of("default", program + "-1", at(second), Duration.ofMinutes(1));
        return new Metric(head.describedBy(Map.of("depends_on", dependsOn)), program, value);
    }

    private void send(int second, String program, int value, String dependsOn) {
        fixture.put(second, reading(second, program, value, dependsOn));
    }

    /** The type of the alert that pages in place of one; null if it does so itself. */
    private String ledBy(String type) {
        assertThat(fixture.alert(type).suppression()).isNull();
        String leader = GroupLink.of(fixture.alert(type)).leaderId();
        return leader == null
                ? null
                : fixture.life(leader) == null
                        ? REPAIRED
                        : fixture.life(leader).alert().alertType();
    }

    private void failChain() {
        fixture.put(
                0,
                reading(0, "site", AT_ONCE, "web-1"),
                reading(0, "web", AT_ONCE, "db-1"),
                reading(0, "db", AT_ONCE, ""));
    }

    @Test
    void messageNamesTheChainInItsOrderAlsoAfterARestart() {
        failChain();
        fixture.restart(10);
        fixture.advance(20);

        assertThat(ledBy("site")).isEqualTo("db");
        assertThat(EffectsText.lines(fixture.alert("site"))).containsExactly("Probably because db is down on db-1");
        assertThat(EffectsText.lines(fixture.alert("db")))
                .containsExactly("Probably because of it: web is down on web-1, and site is down on site-1");
    }

    @Test
    void firstMessageNamesWhatFailsButHasNotFiredYet() {
        send(0, "site", AFTER_A_HOLD, "db-1");
        send(5, "db", AT_ONCE, "");
        assertThat(EffectsText.lines(fixture.alert("db")))
                .containsExactly("Probably because of it: site is down on site-1");
    }

    @Test
    void silenceOnTheTopMakesTheNextOneTheCause() {
        failChain();
        fixture.silence(
                5,
                SilenceIndex.of(List.of(ModelFixtures.silence(
                        "s", List.of(LabelMatcher.parse("node=db-1")), at(5), at(600), "ann", "", at(5)))));
        assertThat(ledBy("web")).isNull();
        assertThat(ledBy("site")).isEqualTo("web");
    }

    @Test
    void acknowledgementCoversOnlyWhatHasFiredBeforeIt() {
        failChain();
        fixture.acknowledge(5, fixture.alert("db").id(), null);
        send(10, "blog", AT_ONCE, "web-1");
        assertThat(fixture.alert("site").acknowledged()).isTrue();
        assertThat(fixture.alert("blog").acknowledged()).isFalse();
        assertThat(ledBy("blog")).isNull();
    }

    @Test
    void causeThatIsRoutedToNobodyDoesNotTouchTheAlert() {
        send(0, "site", AT_ONCE, "muted-1");
        send(5, "muted", AT_ONCE, "");
        assertThat(ledBy("site")).isNull();
        assertThat(fixture.notified("site")).hasSize(1);
    }

    @Test
    void waitsOfAChainDoNotAddUp() {
        send(0, "web", AFTER_A_HOLD, "db-1");
        send(1, "site", AT_ONCE, "web-1");
        send(20, "db", AFTER_A_HOLD, "");
        fixture.advance(30);
        assertThat(fixture.alert("web").suppression().comment()).isEqualTo("db db-1");
        fixture.advance(31);
        assertThat(ledBy("web")).isNull();
        assertThat(ledBy("site")).isEqualTo("web");
    }

    @Test
    void waitAfterTheRepairEndsOnTimeWithoutReadingsAndHidesNothingNew() {
        failChain();
        send(10, "db", 0, "");
        fixture.restart(20);
        send(30, "blog", AT_ONCE, "web-1");
        fixture.advance(189);
        assertThat(ledBy("blog")).isNull();
        assertThat(ledBy("web")).isNotNull();
        fixture.advance(190);
        assertThat(ledBy("web")).as("the blog has paged for it meanwhile").isEqualTo("blog");
        assertThat(ledBy("site")).isNotEqualTo(REPAIRED);
    }

    @Test
    void waitsAfterTheRepairDoNotAddUp() {
        failChain();
        send(10, "db", 0, "");
        send(180, "web", 0, "db-1");
        assertThat(ledBy("site")).isNotNull();
        fixture.advance(190);
        assertThat(ledBy("site")).isNull();
    }

    @Test
    void firstFaultOfACircleIsTheCauseAndWrongLabelsAreReported() {
        for (int second = 0; second <= 660; second += 30) {
            send(second, "web", AT_ONCE, "db-1, db-l");
            send(second + 1, "db", AT_ONCE, "web-1,db-1");
        }
        assertThat(fixture.kinds("web")).startsWith("FIRED");
        assertThat(ledBy("web")).isNull();
        assertThat(ledBy("db")).isEqualTo("web");
        assertThat(fixture.alerts())
                .filteredOn(alert -> alert.alertType().equals("depends_on_label"))
                .extracting(Alert::subject)
                .containsExactlyInAnyOrder("db-1", "db-l");
    }

    @Test
    void changedLabelEndsTheLinksThatLedThroughItsNode() {
        send(0, "db", AT_ONCE, "");
        send(0, "web", 0, "db-1");
        send(1, "site", AT_ONCE, "web-1");
        assertThat(ledBy("site")).isEqualTo("db");
        send(20, "web", 0, "db-2");
        fixture.advance(200);
        assertThat(ledBy("site")).isNull();
    }

    @Test
    void fiveHundredDependentsAreOneShortMessage() {
        send(0, "db", AFTER_A_HOLD, "");
        for (int i = 0; i < 500; i++) {
            send(10, "web" + i, AT_ONCE, "db-1");
        }
        fixture.advance(25);
        assertThat(fixture.alerts())
                .filteredOn(alert -> !GroupLink.of(alert).follows())
                .hasSize(1);
        assertThat(EffectsText.lines(fixture.alert("db")))
                .singleElement()
                .asString()
                .endsWith(", and 494 more")
                .hasSizeLessThan(250);
    }

    @Test
    void acknowledgementCoversWhatWasNamedWhilePending() {
        send(0, "site", AFTER_A_HOLD, "db-1");
        send(5, "db", AT_ONCE, "");
        fixture.acknowledge(10, fixture.alert("db").id(), null);
        fixture.advance(30);

        assertThat(fixture.alert("site").acknowledged()).isTrue();
    }

    @Test
    void latePressCoversOnlyWhatItsMessageHasNamed() {
        send(0, "db", AT_ONCE, "");
        send(10, "site", AT_ONCE, "db-1");
        String id = fixture.alert("db").id();
        fixture.acknowledge(15, id, "5s");
        fixture.advance(20);
        assertThat(EffectsText.lines(fixture.alert("db")))
                .as("its second message")
                .containsExactly("Probably because of it: site is down on site-1");

        fixture.command(
                30, new Command.Acknowledge(id, "ann", "", null, null, false, "slack", false, at(25), at(0)).json());

        assertThat(fixture.alert("db").acknowledged()).isTrue();
        assertThat(fixture.alert("site").acknowledged()).isFalse();
        assertThat(ledBy("site")).isNull();
    }

    @Test
    void withdrawalEndsTheAcknowledgementOfTheWholeGroup() {
        failChain();
        fixture.acknowledge(5, fixture.alert("db").id(), null);
        fixture.command(10, new Command.Withdraw(fixture.alert("site").id(), "bob", null).json());

        assertThat(fixture.alerts()).noneMatch(Alert::acknowledged);
        assertThat(ledBy("site")).isEqualTo("db");
    }

    @Test
    void onlyAReadingWellAfterTheRepairProvesThatSomethingIsNotBack() {
        send(0, "cache", AT_ONCE, "");
        send(1, "site", AT_ONCE, "cache-1");
        for (int second = 10; second <= 100; second += 15) {
            fixture.put(second, reading(second, "cache", 0, ""), reading(second, "site", AT_ONCE, "cache-1"));
        }

        assertThat(GroupLink.of(fixture.resolved().get(0).alert()).afterword())
                .startsWith("Not back yet: site is down on site-1");
    }

    @Test
    void repairIsToldWithWhatStillFails() {
        send(0, "db", AT_ONCE, "");
        send(1, "site", AT_ONCE, "db-1");
        fixture.acknowledge(5, fixture.alert("db").id(), null);
        send(10, "db", 0, "");
        assertThat(GroupLink.of(fixture.resolved().get(0).alert()).afterword())
                .startsWith("Not known to be back yet: \"site is down on site-1\"");

        fixture.restart(20);
        fixture.advance(190);

        assertThat(fixture.alert("site").acknowledged()).isFalse();
        assertThat(fixture.transitions("site"))
                .extracting(Transition::detail)
                .contains("db is back on db-1. This still fails");
    }

    @Test
    void whatAnAcknowledgementHasHeldBackInTheFormerReleaseStaysCoveredUntilTheRepair() {
        send(0, "db", AT_ONCE, "");
        fixture.acknowledge(1, fixture.alert("db").id(), null);
        send(2, "site", AT_ONCE, "db-1");
        StoredAlert site = fixture.life(fixture.alert("site").id());
        Suppression guess = new Suppression(
                Suppression.Kind.CONSEQUENCE,
                fixture.alert("db").id(),
                null,
                "db db-1",
                at(2),
                null,
                Duration.ofMinutes(3),
                true,
                null);
        StoredAlert former = new StoredAlert(
                site.alert().in(null).suppressed(guess),
                site.tracking().withReceivers(Set.of(), Set.of(), Map.of()).with(GroupState.NONE),
                site.because());
        fixture.store(StoreFixtures.transaction(
                "default",
                fixture.monitor().epoch(),
                at(3),
                List.of(new Transaction.Change(former, List.of(), false)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                0));
        int notified = fixture.notified("site").size();

        fixture.restart(4);
        for (int second = 10; second <= 900; second += 30) {
            fixture.put(second, reading(second, "db", AT_ONCE, ""), reading(second, "site", AT_ONCE, "db-1"));
        }
        assertThat(fixture.alert("site").acknowledged()).isTrue();
        assertThat(fixture.notified("site")).hasSize(notified);

        send(910, "db", 0, "");
        fixture.advance(1090);
        assertThat(fixture.notified("site")).hasSize(notified + 1);
    }

    private List<Alert> pagingSites() {
        return fixture.alerts().stream()
                .filter(alert -> alert.alertType().equals("shop")
                        && !alert.acknowledged()
                        && !GroupLink.of(alert).follows())
                .toList();
    }

    @Test
    void fiveHundredSitesAreOnePageWithTheirDatabaseAndOneMoreIfTheyOutlastIt() {
        fixture.keepIncidents(0, "pagerduty");
        send(0, "pg", AT_ONCE, "");
        fixture.put(
                1,
                IntStream.range(0, 500)
                        .mapToObj(number -> new Metric(
                                Head.of("default", "shop-" + number, at(1), Duration.ofHours(1))
                                        .describedBy(Map.of("depends_on", "pg-1")),
                                "shop",
                                AT_ONCE))
                        .toArray(Telemetry[]::new));
        fixture.advance(40);
        assertThat(pagingSites()).isEmpty();
        fixture.acknowledge(45, fixture.alert("pg").id(), null);
        assertThat(fixture.alerts()).hasSize(501).allMatch(Alert::acknowledged);

        send(50, "pg", 0, "");
        fixture.advance(600);

        assertThat(fixture.alerts()).noneMatch(Alert::acknowledged);
        assertThat(pagingSites().stream().map(Alert::incidentId).distinct()).hasSize(1);
        assertThat(fixture.monitor().counters().guardReleases()).isZero();
    }
}

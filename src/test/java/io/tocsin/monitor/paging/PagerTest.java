package io.tocsin.monitor.paging;

import static io.tocsin.monitor.paging.AlertFacts.Certainty.CERTAIN;
import static io.tocsin.monitor.paging.AlertFacts.Certainty.LIKELY;
import static io.tocsin.monitor.paging.AlertFacts.Certainty.WAVE;
import static io.tocsin.monitor.paging.AlertFacts.State.CALM;
import static io.tocsin.monitor.paging.AlertFacts.State.FAILING;
import static io.tocsin.monitor.paging.AlertFacts.State.PENDING;
import static io.tocsin.monitor.paging.History.link;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.routes.EscalationStep;
import io.tocsin.model.Severity;
import io.tocsin.monitor.paging.AlertFacts.Group;
import io.tocsin.monitor.paging.AlertFacts.Link;
import io.tocsin.monitor.paging.AlertFacts.Row;
import io.tocsin.monitor.paging.AlertFacts.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Examples of the six rules. The pager is called only when it says that something is due, and times are minutes and seconds. */
class PagerTest {
    private static final Row PHONE = row("phone", "phone", 5);
    private static final Row ONCE = new Row(List.of("phone"), List.of(), Duration.ZERO, Row.ALWAYS, false);

    private final Set<String> receiversLookedAt = new HashSet<>();
    private final Pager pager = new Pager(name -> {
        receiversLookedAt.add(name);
        return SiteRow.keepsIncidents(name);
    });
    private final List<Message> sent = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    @Test
    void databaseWithItsSiteAndItsProxyRingsOnceForEachLevel() {
        databaseStops();
        at("5:17").put("proxy", FAILING, PHONE, link("db", LIKELY));
        at("8:15").put("site", CALM, PHONE, link("db", LIKELY));
        put("proxy", CALM, PHONE, link("db", LIKELY));
        pager.remove("db", now);

        assertThat(at("30:00").messages())
                .containsExactly(
                        "0:45 phone RING db [db, proxy, site]",
                        "5:24 phone RING db [db, proxy, site]",
                        "8:15 phone RESOLVED db [db, proxy, site]");
    }

    @Test
    void siteThatOutlastsItsDatabaseRingsAgainAlthoughItWasAcknowledged() {
        databaseStops();
        at("0:53").acknowledge(sent.getLast());
        assertThat(List.of("db", "site", "proxy"))
                .allMatch(key -> pager.responseTo(key).isPresent());
        at("8:15").pager.remove("db", now);
        pager.remove("proxy", now);

        assertThat(at("12:00").rings()).endsWith("11:15 phone RING site [site]").hasSize(2);
    }

    private void databaseStops() {
        put("db", PENDING, PHONE);
        at("0:24").put("site", FAILING, PHONE, link("db", LIKELY));
        put("proxy", PENDING, PHONE, link("db", LIKELY));
        at("0:45").put("db", FAILING, PHONE);
    }

    @Test
    void pendingCauseHoldsACriticalAlertBackForHalfAMinute() {
        put("db", PENDING, ONCE);
        at("0:07").put("site", FAILING, ONCE, link("db", LIKELY));

        assertThat(at("9:00").messages()).containsExactly("0:37 phone RING site [db, site]");
    }

    @Test
    void causeThatIsNotAwaitedHoldsNothingBack() {
        put("db", PENDING, ONCE);
        put("site", FAILING, ONCE, new Link("db", LIKELY, Duration.ZERO, false));

        assertThat(at("9:00").rings()).containsExactly("0:00 phone RING site [db, site]");
    }

    @Test
    void alertThatIsBackBeforeTheNextDecisionHasLostItsAcknowledgement() {
        put("db", FAILING, ONCE);
        at("1:00").acknowledge(sent.getLast());
        at("2:00").pager.remove("db", now);
        put("db", FAILING, ONCE);

        assertThat(at("9:00").rings()).containsExactly("0:00 phone RING db [db]", "2:00 phone RING db [db]");
    }

    @Test
    void serverIsReleasedWithItsRackAndOnlyOnce() {
        put("site", FAILING, ONCE);
        put("rack", FAILING, ONCE, new Link("site", WAVE, Duration.ofMinutes(10), true));
        put("server", FAILING, ONCE, link("rack", WAVE));
        at("1:00").acknowledge(sent.getLast());
        at("2:00").put("site", CALM, ONCE);

        assertThat(at("30:00").rings())
                .endsWith("12:00 phone RING rack [rack, server]")
                .hasSize(2);
    }

    @Test
    void releaseAtOneReceiverDoesNotRingAnotherThatKnowsTheAlertByItself() {
        put("db", FAILING, row("dba", "phone", 3));
        put("site", FAILING, ONCE, link("proxy", LIKELY));
        at("1:00").put("proxy", FAILING, ONCE, link("db", LIKELY));
        at("4:00").put("site", CALM, ONCE, link("proxy", LIKELY));

        assertThat(at("30:00").rings())
                .containsExactly(
                        "0:00 dba RING db [db]", "0:00 phone RING site [site]", "3:00 phone RING db [db, proxy, site]");
    }

    @Test
    void stepsOfALargeOutageAreDecidedOnceASecond() {
        pager.put(
                "outage",
                new AlertFacts(
                        Severity.CRITICAL,
                        Severity.CRITICAL,
                        FAILING,
                        false,
                        List.of(),
                        Map.of(),
                        List.of(),
                        Duration.ZERO,
                        null));
        for (int i = 0; i < 200; i++) {
            put("server-" + i, FAILING, row("team", "lead", 5), link("outage", WAVE));
            now = now.plusMillis(10);
            sent.addAll(pager.decide(now));
        }

        assertThat(at("60:00").rings()).map(line -> line.substring(0, 9)).containsExactly("0:00 team", "5:01 lead");
    }

    @Test
    void acknowledgedServerCoversWhatFailsOnItLater() {
        put("server", FAILING, PHONE);
        at("1:00").acknowledge(sent.getLast());
        at("20:00").put("disk", FAILING, PHONE, link("server", CERTAIN));

        assertThat(at("60:00").rings()).containsExactly("0:00 phone RING server [server]");
    }

    @Test
    void withdrawnAcknowledgementPagesAgainAndTheRowWaitsAnewForItsStep() {
        put("db", FAILING, row("phone", "boss", 10));
        Response response = at("4:00").acknowledge(sent.getLast());
        at("30:00").pager.withdraw(response, Set.of(), now);

        assertThat(at("60:00").rings())
                .containsExactly("0:00 phone RING db [db]", "30:00 phone RING db [db]", "40:00 boss RING db [db]");
    }

    @Test
    void eachTeamOfAnOutageIsPagedOnceUnderItsHeading() {
        pager.put(
                "outage",
                new AlertFacts(
                        Severity.CRITICAL,
                        Severity.CRITICAL,
                        FAILING,
                        false,
                        List.of(),
                        Map.of(),
                        List.of(),
                        Duration.ZERO,
                        null));
        for (int i = 0; i < 300; i++) {
            put("server-" + i, FAILING, row("team-" + i % 2, "lead-" + i % 2, 5), link("outage", WAVE));
        }
        at("1:00").acknowledge(sent.getFirst());

        assertThat(at("60:00").sent.stream().filter(Transcript::isLoud))
                .allMatch(page -> page.title().equals("outage") && page.names().size() == 150)
                .map(page -> page.page().receiver())
                .containsExactly("team-0", "team-1", "lead-1");
    }

    @Test
    void teamThatAcknowledgesItsServerCoversNoServerOfAnotherTeam() {
        Row shop = row("shop", "shop-lead", 5);
        put("switch", FAILING, ONCE);
        put("db-1", FAILING, row("dba", "dba-lead", 5), link("switch", WAVE));
        put("shop-1", FAILING, shop, link("switch", WAVE));
        put("program", FAILING, shop, link("db-1", CERTAIN));
        at("1:00").acknowledge(sent.getFirst());

        assertThat(at("60:00").rings()).endsWith("5:00 shop-lead RING switch [shop-1]");
        assertThat(pager.responseTo("program")).isPresent();
    }

    @Test
    void timeToRecoverThatARuleConfiguresKeepsItsLengthBeyondFiveMinutes() {
        Link slow = new Link("disk", CERTAIN, Duration.ofMinutes(20), true);
        put("disk", FAILING, ONCE);
        put("forecast", FAILING, row("phone", "boss", 2), slow);
        at("1:00").pager.remove("disk", now);

        assertThat(at("60:00").rings())
                .containsExactly(
                        "0:00 phone RING disk [disk, forecast]",
                        "21:00 boss RING forecast [forecast]",
                        "21:00 phone RING forecast [forecast]");
    }

    @Test
    void waitOfAGroupThatARowConfiguresKeepsItsLengthBeyondFiveMinutes() {
        AlertFacts full = new AlertFacts(
                Severity.CRITICAL,
                Severity.CRITICAL,
                FAILING,
                false,
                List.of(ONCE),
                Map.of(),
                List.of(),
                Duration.ZERO,
                new Group("disks", Map.of("phone", Duration.ofHours(1))));
        pager.put("a", full);
        at("0:10").pager.put("b", full);
        at("9:00").pager.put("c", full);

        assertThat(at("90:00").rings()).containsExactly("0:00 phone RING a [a]", "60:00 phone RING b [a, b, c]");
    }

    @Test
    void changeLooksOnlyAtItsOwnIncident() {
        for (int i = 0; i < 100; i++) {
            put("disk-" + i, FAILING, row("team-" + i, "lead-" + i, 10));
        }
        at("1:00").receiversLookedAt.clear();
        put("backup", FAILING, ONCE, link("disk-7", CERTAIN));

        assertThat(at("9:59").receiversLookedAt).containsOnly("phone", "team-7", "lead-7");
    }

    @Test
    void alertIsForgottenAQuarterOfAnHourAfterItsEnd() {
        put("db", FAILING, PHONE);
        put("site", FAILING, PHONE, link("db", LIKELY));
        at("1:00").pager.remove("db", now);
        pager.remove("site", now);

        assertThat(at("16:00").pager.size()).isEqualTo(2);
        assertThat(at("16:01").pager.size()).isZero();
        assertThat(pager.nextDue()).isEmpty();
    }

    private static Row row(String first, String later, int minutes) {
        EscalationStep step = new EscalationStep(List.of(later), Duration.ofMinutes(minutes), Duration.ZERO);
        return new Row(List.of(first), List.of(step), Duration.ZERO, Row.ALWAYS, false);
    }

    private void put(String key, State state, Row row, Link... links) {
        pager.put(
                key,
                new AlertFacts(
                        Severity.CRITICAL,
                        Severity.CRITICAL,
                        state,
                        false,
                        List.of(row),
                        Map.of(),
                        List.of(links),
                        Duration.ZERO,
                        null));
    }

    private Response acknowledge(Message message) {
        Response response = new Response(message, "ann", now, Instant.MAX, _ -> false, _ -> true);
        pager.respond(response);
        return response;
    }

    /** Lets the pager decide all that is due up to a time, by a clock that runs on between its calls. */
    private PagerTest at(String time) {
        Instant until = Instant.EPOCH.plus(Duration.parse("PT" + time.replace(':', 'M') + "S"));
        sent.addAll(pager.decide(now));
        for (int round = 0; pager.nextDue().filter(due -> !due.isAfter(until)).isPresent(); round++) {
            assertThat(round).as("decisions without a change").isLessThan(100);
            now = Now.later(now.plusNanos(1), pager.nextDue().orElseThrow());
            sent.addAll(pager.decide(now));
        }
        now = Now.later(now, until);
        return this;
    }

    private List<String> messages() {
        return sent.stream().map(PagerTest::line).toList();
    }

    private List<String> rings() {
        return sent.stream().filter(Transcript::isLoud).map(PagerTest::line).toList();
    }

    private static String line(Message message) {
        int second = Moment.second(message);
        return "%d:%02d %s %s %s %s"
                .formatted(
                        second / 60,
                        second % 60,
                        message.page().receiver(),
                        message.kind(),
                        message.title(),
                        new TreeSet<>(message.names().keySet()));
    }
}

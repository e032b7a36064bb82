package io.tocsin.night;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.cli.CapturedTerminal;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.rules.test.TestRun;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.night.Transcript.Message;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.tracking.ChangeKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulation's own parts: each invariant can fail, a night shrinks, and its scenario shows what the simulation saw. */
@Slow
class SimulationTest {
    private static final Path RULES = Path.of("rules");

    /** A server of the team db is dead for 20 minutes, and its rota is called after 5. */
    private static final Night NIGHT = new Night(
            0,
            new Installation(
                    List.of("db", "shop"),
                    List.of(new Installation.Node("n1", "db", "prod", "sw1", null)),
                    List.of(),
                    List.of(row("db")),
                    List.of(),
                    3600),
            List.of(new Event.Outage(new Span(600, 1800), List.of("n1"), true)));

    private static RuleSet rules;

    @TempDir
    Path folder;

    @BeforeAll
    static void compile() throws Exception {
        rules = RuleSet.load(RULES);
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    private static Row row(String team) {
        List<Row.Step> steps = List.of(new Row.Step(List.of(team + "-oncall"), 300, 0));
        return new Row(Match.of("team", "db"), null, null, List.of(team + "-chat"), steps, 30, false);
    }

    private static List<String> kindsAfter(Consumer<Transcript> fault) {
        return kindsAfter(NIGHT, fault);
    }

    private static List<String> kindsAfter(Night night, Consumer<Transcript> fault) {
        Transcript transcript = NightRun.play(night, rules);
        fault.accept(transcript);
        return Invariant.violations(night, transcript).stream()
                .map(Violation::kind)
                .toList();
    }

    @Test
    void eachInvariantFindsItsFault() {
        assertThat(kindsAfter(played -> {})).isEmpty();
        assertThat(kindsAfter(
                        played -> played.messages.removeIf(one -> one.receiver().equals("db-chat"))))
                .containsExactly(ThreePromises.UNTOLD);
        assertThat(kindsAfter(played -> played.guardReleases.add(900))).containsExactly("the guard acts");
        assertThat(kindsAfter(played -> played.messages.add(0, to("shop-chat", played.messages.get(0)))))
                .contains("somebody off the route is called");
        assertThat(kindsAfter(played -> played.messages.add(0, to("db-a-phone", played.messages.get(0)))))
                .containsExactly("a call is not due");
        assertThat(kindsAfter(played -> played.messages.add(0, to("db-chat", played.messages.get(0)))))
                .containsExactly("a call is repeated");
        assertThat(kindsAfter(played -> played.messages.removeIf(one -> one.change() == ChangeKind.RESOLVED)))
                .containsExactly("an end is not told");
        assertThat(kindsAfter(
                        played -> played.messages.removeIf(one -> one.receiver().equals("db-a-phone"))))
                .containsExactly("a step is missed");
        assertThat(kindsAfter(played -> played.acknowledgements.add(new Transcript.Acknowledgement(
                        new Span(700, Span.NEVER), played.messages.get(0).alert(), "db-chat"))))
                .containsExactly("an acknowledged alert escalates");
    }

    @Test
    void promiseAboutReturningProblemsCanFailInBothDirections() {
        Night returns = with(checkoutFails(600, 840), checkoutFails(880, 1120), checkoutFails(1160, 1400));
        Night anHourApart = with(checkoutFails(600, 1000), checkoutFails(4600, 4800));
        Event.LateAnswer response = new Event.LateAnswer(new Span(1100, 1100), 0);
        Night answered = with(checkoutFails(600, 1000), response, checkoutFails(1200, 1400));

        assertThat(List.of(returns, anHourApart, answered))
                .allSatisfy(night -> assertThat(kindsAfter(night, played -> {})).isEmpty());
        assertThat(kindsAfter(
                        returns,
                        played -> played.messages.removeIf(one -> one.receiver().equals("db-a-phone"))))
                .containsExactly("a returning problem misses a step");
        assertThat(kindsAfter(returns, played -> repeat(played, ChangeKind.ESCALATED, 1300)))
                .containsExactly("a return repeats a step");
        assertThat(kindsAfter(returns, played -> repeat(played, ChangeKind.ESCALATED, 1130)))
                .contains("an alert escalates while its readings are normal");
        assertThat(kindsAfter(answered, played -> repeat(played, ChangeKind.ESCALATED, 1300)))
                .contains("a call is not due");
        assertThat(kindsAfter(anHourApart, played -> repeat(played, ChangeKind.ESCALATED, 4700)))
                .contains("a call is not due");
    }

    @Test
    void promiseAboutFlappingCausesCanFailInBothDirections() {
        List<Event> events = new ArrayList<>(List.of(new Event.SteadyScrapes(new Span(0, 0), 30)));
        for (int from = 600; from < 2000; from += 240) {
            events.add(new Event.Outage(new Span(from, from + 70), List.of("n1"), false));
        }
        events.add(checkoutFails(1610, 2400));
        Night night = with(events.toArray(Event[]::new));
        Predicate<Message> separate = one -> one.alert().type().equals("CheckoutFails");

        assertThat(kindsAfter(night, played -> {})).isEmpty();
        assertThat(kindsAfter(night, played -> played.messages.removeIf(separate)))
                .contains("a separate fault is hidden");
        assertThat(kindsAfter(night, played -> {
                    Message first = played.messages.stream()
                            .filter(separate)
                            .findFirst()
                            .orElseThrow();
                    add(played, first, first.alert(), 1660);
                }))
                .contains("a consequence is notified too early");
    }

    private static Event checkoutFails(int from, int until) {
        return new Event.Firing(
                new Span(from, until), "CheckoutFails", "n1", Map.of("team", "db", "severity", "critical"));
    }

    private static Night with(Event... events) {
        Installation usual = NIGHT.installation();
        return new Night(
                0,
                new Installation(usual.teams(), usual.nodes(), List.of(), usual.rows(), List.of(), 3 * 3600),
                Stream.of(events)
                        .sorted(Comparator.comparing(event -> event.span().from()))
                        .toList());
    }

    /** Sends the first message of a kind again, about the latest alert. */
    private static void repeat(Transcript played, ChangeKind change, int at) {
        Message first = played.messages.stream()
                .filter(one -> one.change() == change)
                .findFirst()
                .orElseThrow();
        Transcript.History latest = played.alerts.values().stream()
                .filter(alert -> alert.firedAt <= at)
                .reduce((earlier, later) -> later)
                .orElseThrow();
        add(played, first, latest, at);
    }

    private static void add(Transcript played, Message like, Transcript.History alert, int at) {
        played.messages.add(new Message(at, at, like.receiver(), alert, like.sent(), alert.first.id(), true));
        played.messages.sort(Comparator.comparing(Message::at));
    }

    private static Message to(String receiver, Message one) {
        return new Message(one.at(), one.decidedAt(), receiver, one.alert(), one.sent(), one.thread(), true);
    }

    @Test
    void nightShrinksToWhatItFailsWith() {
        Night night = NightGenerator.night(3);
        Event needed = night.events().get(0);

        Night small = Shrinker.shrink(night, one -> one.events().contains(needed));

        assertThat(night.events()).hasSizeGreaterThan(1);
        assertThat(small.events()).containsExactly(needed);
        assertThat(small.installation().rows()).isEmpty();
    }

    @Test
    void scenarioOfANightHasItsNotifications() throws Exception {
        for (long seed = 1; seed <= 30; seed++) {
            Night night = NightGenerator.night(seed);
            write(seed, ScenarioText.asPlayed(night, NightRun.play(night, rules)));
        }
        CapturedTerminal terminal = new CapturedTerminal();

        assertThat(test(terminal)).as(terminal::out).isZero();
        assertThat(terminal.out()).contains("30 passed");
    }

    @Test
    void nightsWithAllSettingsUseEachWayAndCanBeWrittenAsScenarios() throws Exception {
        Set<ContactMethodKind> used = new HashSet<>();
        for (long seed = 1; seed <= 15; seed++) {
            Night night = AllSettings.night(seed);
            Transcript played = NightRun.play(night, rules);
            played.messages.forEach(one -> ContactMethodKind.of(one.receiver()).ifPresent(used::add));
            write(seed, ScenarioText.asPlayed(night, played));
        }
        CapturedTerminal terminal = new CapturedTerminal();

        assertThat(used).containsExactlyInAnyOrder(ContactMethodKind.values());
        assertThat(test(terminal)).as(terminal::out).isZero();
    }

    @Test
    void scenarioOfAViolationFails() throws Exception {
        Transcript played = NightRun.play(NIGHT, rules);
        write(1, ScenarioText.failing(NIGHT, played, Violation.unwanted("unwanted", played.messages.get(0))));
        write(
                2,
                ScenarioText.failing(
                        NIGHT, played, Violation.missing("missing", "", "shop-oncall", new Span(600, 900))));
        CapturedTerminal terminal = new CapturedTerminal();

        assertThat(test(terminal)).isOne();
        assertThat(terminal.out()).contains("0 passed, 2 failed", "shop-a-phone");
    }

    private void write(long seed, String scenario) throws Exception {
        Files.writeString(folder.resolve(seed + ".scenario.yaml"), scenario);
    }

    private int test(CapturedTerminal terminal) throws Exception {
        return TestRun.run(
                new ProductServices.TestOptions(List.of(folder), RULES, List.of(), null, false, false, null),
                terminal.pipe(),
                new ProductServices.OutputOptions(false, false, false));
    }
}

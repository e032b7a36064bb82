package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Head;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.PersonSettings;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.Recipients;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When the ways of people are due. Alerts are routed to ann at once; after an hour a critical one escalates to her, then to bob. */
class WaysTest extends SharedRulesFixture {
    private static final String CHAIN = "push, sms after 2m, call after 5m every 10m";
    private static final double WARNING = 80;
    private static final double CRITICAL = 99;

    /** From 10 minutes after the start, for 2 hours. */
    private static final QuietHours QUIET = new QuietHours(
            MonitorFixture.at(600).atZone(ZoneOffset.UTC).toLocalTime(),
            MonitorFixture.at(7800).atZone(ZoneOffset.UTC).toLocalTime(),
            ZoneOffset.UTC);

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules("""
                rule "memory is high" when $r : ResourceUsage(usagePercent > 70, usagePercent <= 90)
                then insertLogical(Finding.of("memory", $r).warning("high")); end
                rule "memory is full" when $r : ResourceUsage(usagePercent > 90)
                then insertLogical(Finding.of("memory", $r).critical("full")); end
                rule "all goes to ann" when $a : Alert(state != AlertState.PENDING)
                then insertLogical(new Route($a.id(), "ann").grouped("30s")); end
                rule "no one answers" when $a : Alert(state == AlertState.FIRING, severity == Severity.CRITICAL)
                then insertLogical(new Escalation($a.id(), $a.level() + 1, minutes(60),
                    $a.level() == 0 ? List.of("ann") : List.of("ann", "bob"), "No answer")); end
                """);
    }

    private static Recipients people(String ann, QuietHours quiet, String bob) {
        Map<String, List<Contact>> contacts = new HashMap<>(Map.of("ann", ways("ann", ann)));
        if (bob != null) {
            contacts.put("bob", ways("bob", bob));
        }
        Set<String> receivers = new HashSet<>();
        contacts.keySet()
                .forEach(name ->
                        Stream.of(ContactMethodKind.values()).forEach(way -> receivers.add(way.receiver(name))));
        PersonSettings person =
                OnCallFixtures.personSettings(null, contacts.get("ann"), quiet, ZoneOffset.UTC, Set.of());
        return new Recipients(
                receivers,
                OnCallFixtures.onCallSettings(Map.of(), contacts, Map.of(), Map.of("ann", person)),
                List.of());
    }

    /** The rules' name "ann" is a rota here: eve has it for the first 1,000 seconds, bob afterwards. */
    private static Recipients rota(String eve, String bob) {
        Map<String, List<Contact>> contacts = Map.of("eve", ways("eve", eve), "bob", ways("bob", bob));
        Layer layer = OnCallFixtures.layer(
                List.of("bob"), LocalDateTime.parse("2025-01-01T09:00"), Duration.ofDays(7), true, List.of());
        Instant start = MonitorFixture.START;
        return new Recipients(
                contacts.values().stream()
                        .flatMap(List::stream)
                        .map(Contact::receiver)
                        .collect(Collectors.toSet()),
                OnCallFixtures.onCallSettings(
                        Map.of(), contacts, Map.of("ann", new Rota("ann", ZoneOffset.UTC, List.of(layer)))),
                List.of(new RotaOverride("t", "ann", "eve", start, MonitorFixture.at(1000), "eve", start)));
    }

    private static List<Contact> ways(String person, String text) {
        return Stream.of(text.split(","))
                .map(one -> Contact.parse(one, "way"))
                .map(one -> one.to(person + "/" + one.receiver()))
                .toList();
    }

    private void memory(double second, String node, double percent) {
        Head head = Head.of("default", node, MonitorFixture.at(second), Duration.ofHours(10));
        fixture.put(second, new ResourceUsage(head, ResourceType.MEMORY, percent, null, null));
    }

    private String id() {
        return fixture.alert("memory").id();
    }

    /** What is planned since the last call: receiver, change and the second at which it is due. */
    private List<String> planned() {
        List<String> planned = fixture.notifications.stream()
                .map(one -> one.receiver() + " " + one.change() + " "
                        + Duration.between(MonitorFixture.START, one.nextAttemptAt())
                                .toSeconds())
                .toList();
        fixture.notifications.clear();
        return planned;
    }

    private List<String> plannedAt(double second) {
        fixture.notifications.clear();
        fixture.advance(second);
        return planned();
    }

    @Test
    void waysFollowEachOtherAndTheCallIsRepeatedUntilAnAcknowledgement() {
        fixture.configure(people(CHAIN, null, null), 0);
        memory(0, "n1", CRITICAL);
        assertThat(planned()).containsExactly("ann/call FIRED 300", "ann/push FIRED 0", "ann/sms FIRED 120");
        assertThat(plannedAt(899)).isEmpty();
        assertThat(plannedAt(900)).containsExactly("ann/call FIRED 900");
        fixture.restart(1000);
        assertThat(plannedAt(1499)).isEmpty();
        assertThat(plannedAt(1500)).containsExactly("ann/call FIRED 1500");
        fixture.acknowledge(1600, id(), "20m");
        assertThat(plannedAt(2799)).isEmpty();
        assertThat(plannedAt(2800)).contains("ann/call ACK_EXPIRED 3100");
        assertThat(plannedAt(3700)).containsExactly("ann/call FIRED 3700");
    }

    @Test
    void oneReminderCoversAllAlertsThatThePersonWasCalledAbout() {
        fixture.configure(people("push, call after 5m every 10m", null, null), 0);
        memory(0, "n1", CRITICAL);
        memory(200, "n2", CRITICAL);
        memory(800, "n3", CRITICAL);
        assertThat(plannedAt(900))
                .as("not n3, whose call still waits")
                .containsExactly("ann/call FIRED 900", "ann/call FIRED 900");
        assertThat(plannedAt(1499)).isEmpty();
        assertThat(plannedAt(1500)).hasSize(3).containsOnly("ann/call FIRED 1500");
    }

    @Test
    void remindersEndWhenThePersonNoLongerWantsThem() {
        fixture.configure(people(CHAIN, null, null), 0);
        memory(0, "n1", CRITICAL);
        fixture.useRecipients(people("push, call after 5m", null, null));
        assertThat(plannedAt(3000)).isEmpty();
    }

    @Test
    void repetitionGoesToThePersonWhoIsOnCallByThen() {
        fixture.configure(rota("call every 10m", CHAIN), 0);
        memory(0, "n1", CRITICAL);
        assertThat(plannedAt(600)).containsExactly("eve/call FIRED 600");
        assertThat(plannedAt(1199)).as("the hand-over alone").isEmpty();
        fixture.advance(1200);
        assertThat(fixture.notifications).allMatch(Notification::first);
        assertThat(planned()).containsExactly("bob/call FIRED 1500", "bob/push FIRED 1200", "bob/sms FIRED 1320");
        fixture.restart(1300);
        assertThat(plannedAt(2099)).isEmpty();
        assertThat(plannedAt(2100)).containsExactly("bob/call FIRED 2100");
        fixture.acknowledge(2200, id(), null);
        assertThat(planned()).contains("bob/push ACKNOWLEDGED 2200", "eve/call ACKNOWLEDGED 2200");
    }

    @Test
    void personWithoutRepetitionsIsNotifiedOnceOfAllThatWasRepeated() {
        fixture.configure(rota("call every 10m", "push"), 0);
        memory(0, "n1", CRITICAL);
        fixture.advance(600);
        memory(900, "n2", CRITICAL);
        assertThat(plannedAt(1200)).containsExactly("bob/push FIRED 1200", "bob/push FIRED 1200");
        assertThat(plannedAt(3500)).isEmpty();
    }

    @Test
    void remindersOfAStormAreDueTogether() {
        fixture.configure(people("call every 10m", null, null), 0);
        for (int node = 0; node < 200; node++) {
            memory(node * 0.25, "n" + node, CRITICAL);
        }
        assertThat(plannedAt(600)).hasSize(200).containsOnly("ann/call FIRED 600");
        assertThat(plannedAt(1199)).isEmpty();
    }

    @Test
    void endOfAGroupedWarningWaitsForTheEndOfQuietHours() {
        fixture.configure(people("sms", QUIET, null), 0);
        memory(0, "n1", WARNING);
        memory(1, "n2", WARNING);
        memory(2, "n3", WARNING);
        memory(1000, "n1", 10);
        memory(1001, "n2", 10);
        fixture.advance(3000);
        assertThat(planned())
                .filteredOn(one -> one.contains("RESOLVED"))
                .containsExactly("ann/sms RESOLVED 7800", "ann/sms RESOLVED 7800");
    }

    @Test
    void warningWaitsForTheEndOfQuietHoursAndARiseToCriticalDoesNot() {
        fixture.configure(people(CHAIN, QUIET, null), 0);
        memory(1000, "n1", WARNING);
        assertThat(planned()).containsExactly("ann/call FIRED 8100", "ann/push FIRED 7800", "ann/sms FIRED 7920");
        assertThat(plannedAt(3000)).isEmpty();
        memory(3000, "n1", CRITICAL);
        assertThat(planned()).containsExactly("ann/call RAISED 3000", "ann/push RAISED 3000", "ann/sms RAISED 3000");
        assertThat(plannedAt(3600)).containsExactly("ann/call FIRED 3600");
    }

    @Test
    void whatWouldBeDueAfterQuietHoursHaveBegunWaitsToo() {
        fixture.configure(people(CHAIN, QUIET, null), 0);
        memory(400, "n1", WARNING);
        assertThat(planned()).containsExactly("ann/call FIRED 8100", "ann/push FIRED 400", "ann/sms FIRED 520");
        fixture.acknowledge(700, id(), null);
        assertThat(fixture.notifications).as("sent only where the alert was").noneMatch(Notification::routed);
        assertThat(planned()).contains("ann/push ACKNOWLEDGED 7800");
    }

    @Test
    void fallToAWarningInQuietHoursPostponesTheCallThatWaits() {
        fixture.configure(people(CHAIN, QUIET, null), 0);
        memory(1000, "n1", CRITICAL);
        assertThat(planned()).contains("ann/call FIRED 1300");
        memory(1100, "n1", WARNING);
        assertThat(planned()).contains("ann/call FELL 8100");
        assertThat(plannedAt(7000)).isEmpty();
    }

    @Test
    void nextPersonIsNotifiedAtOnceAndTheOneWhoAsksIsLeftAlone() {
        fixture.configure(people(CHAIN, null, "push"), 0);
        memory(0, "n1", CRITICAL);
        planned();
        assertThat(fixture.command(310, PortFixtures.nextPerson(id(), "ann").json())
                        .reason())
                .isNull();
        assertThat(fixture.notifications)
                .extracting(Notification::detail)
                .containsExactly("ann asks for the next person; to ann, bob");
        assertThat(planned()).containsExactly("bob/push ESCALATED 310");
        assertThat(plannedAt(3000)).isEmpty();
    }

    @Test
    void personWhoIsAskedForIsNotifiedOfAWarningInQuietHoursToo() {
        fixture.configure(people(CHAIN, QUIET, "push"), 0);
        memory(1000, "n1", WARNING);
        planned();
        fixture.command(1100, new Command.NextPerson(id(), "bob", "ann").json());
        assertThat(planned()).contains("ann/push ESCALATED 1100");
    }

    @Test
    void requestForTheNextPersonIsRefusedIfThereIsNone() {
        fixture.configure(people(CHAIN, null, null), 0);
        memory(0, "n1", CRITICAL);
        assertThat(fixture.command(310, PortFixtures.nextPerson(id(), "ann").json())
                        .reason())
                .isEqualTo("there is no one else to escalate to");
    }
}

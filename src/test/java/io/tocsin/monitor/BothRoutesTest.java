package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.ModelFixtures;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.notify.NotificationText;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonSettings;
import io.tocsin.oncall.Recipients;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.store.outbox.DeliveryTraits;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each case runs twice with the same expectation: for the alert of a server, and for the switch whose consequence that alert is. Ann is
 * on call, and bob covers from outside the rota. Both have quiet hours from minute 5 to minute 300.
 */
class BothRoutesTest extends SchedulesFixture {
    private static final String TABLE =
            "labels,receivers,escalate,group_by\nteam=net,net,never,none\nteam=db,duty,never,none\n";

    /** The minute from which bob covers, for cases in which he does not. */
    private static final int NEVER = 1000;

    /** @param methods those of both people; {@code pager} keeps incidents */
    private void start(boolean behindSwitch, int bobFrom, String... methods) {
        start(TABLE, behindSwitch, bobFrom, methods);
    }

    private void start(String table, boolean behindSwitch, int bobFrom, String... methods) {
        start(table);
        Set<String> receivers = new HashSet<>(List.of("log", "net"));
        Map<String, List<Contact>> contacts = new HashMap<>();
        Map<String, PersonSettings> people = new HashMap<>();
        PersonSettings.QuietHours quiet =
                new PersonSettings.QuietHours(time(5).toLocalTime(), time(300).toLocalTime(), ZoneOffset.UTC);
        for (String person : List.of("ann", "bob")) {
            contacts.put(
                    person,
                    Stream.of(methods).map(text -> contact(person, text)).toList());
            contacts.get(person).forEach(one -> receivers.add(one.receiver()));
            people.put(
                    person, OnCallFixtures.personSettings(null, contacts.get(person), quiet, ZoneOffset.UTC, Set.of()));
        }
        OnCallSettings.Layer layer =
                OnCallFixtures.layer(List.of("ann"), time(0), Duration.ofDays(7), false, List.of());
        Map<String, OnCallSettings.Rota> rotas =
                Map.of("duty", new OnCallSettings.Rota("duty", ZoneOffset.UTC, List.of(layer)));
        RotaOverride cover =
                new RotaOverride("t", "duty", "bob", instant(bobFrom), instant(2 * NEVER), "bob", instant(0));
        Recipients recipients = new Recipients(
                receivers, OnCallFixtures.onCallSettings(Map.of(), contacts, rotas, people), List.of(cover));
        fixture.configure(recipients, 0);
        DeliveryTraits ntfy = new DeliveryTraits(ChangeFilter.PUSH, true, true);
        DeliveryTraits pushover = new DeliveryTraits(ChangeFilter.ALARMS, true, true);
        Map<String, DeliveryTraits> traits =
                Map.of("ann-ntfy", ntfy, "bob-ntfy", ntfy, "ann-pushover", pushover, "bob-pushover", pushover);
        fixture.reconfigure(
                0,
                recipients,
                new OutputSettings(
                        Map.of(),
                        Set.of("ann-pushover", "bob-pushover"),
                        Set.of("ann-pager", "bob-pager"),
                        Map.of(),
                        traits));
        if (behindSwitch) {
            put(0, "switch", "sw1", "net", CRITICAL);
        }
    }

    private static Contact contact(String person, String text) {
        Contact contact = Contact.parse(text, "method");
        return contact.to(
                person + (ContactMethodKind.named(contact.receiver()).isPresent() ? "/" : "-") + contact.receiver());
    }

    private static Instant instant(int minute) {
        return MonitorFixture.at(minute * 60);
    }

    private static LocalDateTime time(int minute) {
        return LocalDateTime.ofInstant(instant(minute), ZoneOffset.UTC);
    }

    private void server(int minute, double value) {
        put(minute, "server", "db-1", "db", value);
    }

    private void recover(int minute) {
        fixture.put(at(minute), metric("server", "db-1", "db", 0), metric("switch", "sw1", "net", 0));
    }

    /** What was planned for people until a minute and since the last call, each with the minute at which it is due. */
    private List<String> due(int until) {
        at(until);
        List<String> due = fixture.notifications.stream()
                .filter(one -> one.state() == NotificationState.PENDING
                        && one.receiver().matches("(ann|bob).*"))
                .map(one -> Duration.between(instant(0), one.nextAttemptAt()).toMinutes() + " " + one.receiver() + " "
                        + one.change())
                .toList();
        fixture.notifications.clear();
        return due;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void remindersGoOnAfterAHandOver(boolean behindSwitch) {
        start(behindSwitch, 5, "call every 10m");
        server(1, CRITICAL);
        assertThat(due(35))
                .containsExactly("1 ann/call FIRED", "11 bob/call FIRED", "21 bob/call FIRED", "31 bob/call FIRED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void warningKeepsThePreferencesOfSomebodyWhoCovers(boolean behindSwitch) {
        start(behindSwitch, 5, "sms every 10m", "call if critical");
        server(1, WARNING);
        assertThat(due(315)).containsExactly("1 ann/sms FIRED", "300 bob/sms FIRED", "310 bob/sms FIRED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void incidentIsClosedInQuietHours(boolean behindSwitch) {
        start(behindSwitch, NEVER, "sms", "pager");
        server(1, WARNING);
        due(10);
        recover(20);
        assertThat(due(30)).containsExactly("20 ann-pager RESOLVED", "300 ann/sms RESOLVED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void incidentIsAcknowledgedInQuietHours(boolean behindSwitch) {
        start(behindSwitch, NEVER, "pager");
        server(1, WARNING);
        due(10);
        ack(20, behindSwitch ? "switch" : "server", "ann", null, null);
        assertThat(due(30)).containsExactly("20 ann-pager ACKNOWLEDGED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void warningThatBecomesCriticalReachesTheMethodForCriticalAlerts(boolean behindSwitch) {
        start(behindSwitch, NEVER, "sms", "call if critical");
        server(1, WARNING);
        assertThat(due(2)).containsExactly("1 ann/sms FIRED");
        server(3, CRITICAL);
        assertThat(due(30)).filteredOn(one -> one.startsWith("3 ann/call")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resolutionAfterAShiftClosesIncidentsAndLeavesThePhoneAlone(boolean behindSwitch) {
        start(behindSwitch, 5, "push", "sms every 10m", "call", "pager", "mail");
        server(1, CRITICAL);
        due(15);
        recover(20);
        assertThat(due(30))
                .contains("20 bob/sms RESOLVED", "20 bob/push RESOLVED")
                .filteredOn(one -> one.contains("ann"))
                .containsExactly("20 ann-mail RESOLVED", "20 ann-pager RESOLVED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resolutionThatWouldWaitUntilAfterTheShiftIsSkipped(boolean behindSwitch) {
        start(behindSwitch, 200, "sms");
        server(1, WARNING);
        due(10);
        recover(20);
        assertThat(fixture.notifications)
                .filteredOn(one -> one.receiver().equals("ann/sms"))
                .extracting(Notification::stateDetail)
                .containsExactly("ann is no longer on call");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resolutionAfterAShiftIsNotPushedByAWebhookButCancelsWhatRepeats(boolean behindSwitch) {
        start(behindSwitch, 5, "ntfy every 10m", "pushover");
        server(1, CRITICAL);
        due(15);
        recover(20);
        assertThat(fixture.notifications)
                .filteredOn(DeliveryPlan::onlyCancels)
                .extracting(Notification::receiver)
                .containsExactly("ann-pushover");
        assertThat(due(30))
                .containsExactly("20 ann-pushover RESOLVED", "20 bob-ntfy RESOLVED", "20 bob-pushover RESOLVED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void receiverThatTheRouteNamesItselfGetsTheResolutionAfterAShift(boolean behindSwitch) {
        start(TABLE.replace("duty", "duty ann-ntfy"), behindSwitch, 5, "ntfy", "sms");
        server(1, CRITICAL);
        due(15);
        recover(20);
        assertThat(due(30)).containsExactly("20 ann-ntfy RESOLVED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void remindersGoOnWhenAProblemReturns(boolean behindSwitch) {
        start(behindSwitch, NEVER, "call every 10m");
        server(1, CRITICAL);
        server(3, 0);
        due(14);
        server(15, CRITICAL);
        assertThat(due(30)).containsExactly("15 ann/call FIRED", "25 ann/call FIRED");
    }

    private void silence(int minute, String by, int until) {
        List<LabelMatcher> both = List.of(LabelMatcher.parse("alertname=~switch|server"));
        Silence silence =
                ModelFixtures.silence("s", both, instant(0), instant(until), by, "new cable", instant(minute));
        fixture.silence(at(minute), SilenceIndex.of(List.of(silence), List.of()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pagedPersonIsToldOnceOfASilenceAndPagedAgainAfterIt(boolean behindSwitch) {
        start(behindSwitch, NEVER, "sms", "pager");
        server(1, CRITICAL);
        due(2);
        silence(10, "bob", 30);
        assertThat(fixture.notifications).hasSize(2).allSatisfy(one -> {
            assertThat(NotificationText.title(one)).matches("Silenced by bob until \\d\\d:30.*");
            assertThat(NotificationText.lines(one, ZoneOffset.UTC)).contains("Note: new cable");
        });
        assertThat(due(11)).containsExactly("10 ann-pager ACKNOWLEDGED", "10 ann/sms ACKNOWLEDGED");
        assertThat(fixture.monitor().openAlerts()).noneMatch(Alert::acknowledged);
        fixture.restart(at(12));
        silence(15, "bob", 40);
        assertThat(due(50)).containsExactly("40 ann-pager FIRED", "40 ann/sms FIRED");
    }

    @ParameterizedTest
    @CsvSource({"ann, 1000, 2", "eve, 5, 2", "eve, 1000, 1"})
    void silenceIsNotToldToItsAuthorAfterAShiftOrInQuietHours(String by, int bobFrom, double value) {
        start(false, bobFrom, "sms");
        server(1, value);
        due(2);
        silence(10, by, 30);
        assertThat(due(20)).isEmpty();
    }

    @Test
    void causeThatIsRoutedToAnAffectedPersonDoesNotWaitForTheMorning() {
        start(true, NEVER, "sms", "call after 2m if critical");
        server(10, WARNING);
        assertThat(due(15)).containsExactly("300 ann/sms FIRED");
        fixture.restart(at(20), with(TABLE.replace("net,net", "net,duty")));
        put(20, "switch", "sw1", "net", CRITICAL);
        assertThat(due(60)).containsExactlyInAnyOrder("20 ann/sms FIRED", "22 ann/call ROUTED");
    }
}

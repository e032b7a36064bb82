package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Head;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.Recipients;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.Transition;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The shipped rules escalate to {@code oncall} and {@code manager}; here these are rotas. */
class OnCallTest extends SharedRulesFixture {
    private static final Layer MIDNIGHT_TO_MIDNIGHT = OnCallFixtures.layer(
            List.of("ann", "bob"), LocalDateTime.parse("2026-01-01T00:00"), Duration.ofDays(1), true, List.of());
    private static final Layer NOT_YET = OnCallFixtures.layer(
            List.of("eve"), LocalDateTime.parse("2027-01-01T00:00"), Duration.ofDays(1), true, List.of());

    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    private static Recipients onCall(RotaOverride... takeovers) {
        return onCall(MIDNIGHT_TO_MIDNIGHT, NOT_YET, takeovers);
    }

    private static Recipients onCall(Layer oncall, Layer manager, RotaOverride... takeovers) {
        return new Recipients(
                Set.of("log", "ann-phone", "ann-mail", "bob-phone", "eve"),
                OnCallFixtures.onCallSettings(
                        Map.of(),
                        Map.of(
                                "ann",
                                List.of(
                                        new Contact("ann-phone", Duration.ZERO),
                                        new Contact("ann-mail", Duration.ofMinutes(5))),
                                "bob",
                                List.of(new Contact("bob-phone", Duration.ZERO))),
                        Map.of(
                                "oncall", new Rota("oncall", ZoneOffset.UTC, List.of(oncall)),
                                "manager", new Rota("manager", ZoneOffset.UTC, List.of(manager)))),
                List.of(takeovers));
    }

    private static RotaOverride bobFrom(double second) {
        return new RotaOverride(
                "1",
                "oncall",
                "bob",
                MonitorFixture.at(second),
                MonitorFixture.at(second + 7200),
                "bob",
                MonitorFixture.at(second));
    }

    @BeforeEach
    void fire() {
        fixture.configure(onCall(), 0);
        Head head = Head.of("default", "n1", MonitorFixture.START, Duration.ofHours(10));
        fixture.put(0, new ResourceUsage(head, ResourceType.MEMORY, 99, null, null));
        fixture.advance(31);
        fixture.notifications.clear();
    }

    /** What is planned since the last call: receiver, change and the second at which it is due. */
    private List<String> planned() {
        List<String> planned = fixture.notifications.stream()
                .filter(one -> !one.receiver().equals("log"))
                .map(one -> one.receiver() + " " + one.change() + " "
                        + Duration.between(MonitorFixture.START, one.nextAttemptAt())
                                .toSeconds())
                .toList();
        fixture.notifications.clear();
        return planned;
    }

    @Test
    void escalationNotifiesWhoIsOnCallWhenItIsDue() {
        fixture.advance(330);
        assertThat(fixture.notifications)
                .extracting(Notification::detail)
                .containsOnly("No acknowledgment after 5 minutes; to oncall (ann)");
        assertThat(planned()).containsExactly("ann-mail ESCALATED 330", "ann-phone ESCALATED 330");
        fixture.useRecipients(onCall(bobFrom(600)));
        fixture.advance(930);
        assertThat(planned()).as("not ann").containsExactly("bob-phone ESCALATED 930");
        fixture.acknowledge(1000, fixture.alert("memory_usage").id(), null);
        assertThat(planned())
                .as("all who were notified hear that it is answered")
                .containsExactly(
                        "ann-mail ACKNOWLEDGED 1000", "ann-phone ACKNOWLEDGED 1000", "bob-phone ACKNOWLEDGED 1000");
    }

    @Test
    void escalationDoesNotPostponeTheSecondReceiver() {
        fixture.advance(330);
        planned();
        fixture.advance(930);
        assertThat(planned())
                .containsExactly("ann-mail ESCALATED 930", "ann-phone ESCALATED 930", "bob-phone ESCALATED 930");
    }

    @Test
    void acknowledgementMakesTheSecondReceiverUnnecessary() {
        fixture.advance(330);
        fixture.notifications.clear();
        fixture.acknowledge(400, fixture.alert("memory_usage").id(), null);
        assertThat(fixture.notifications)
                .filteredOn(one -> one.receiver().startsWith("ann"))
                .extracting(one -> one.receiver() + " " + one.routed())
                .as("one that is not routed is sent only to a receiver that was notified before")
                .containsExactly("ann-mail false", "ann-phone true");
    }

    @Test
    void rotaWithoutAnyoneIsNamedAndTheOthersAreNotified() {
        fixture.advance(930);
        List<Transition> escalations = fixture.transitions("memory_usage").stream()
                .filter(one -> one.kind() == ChangeKind.ESCALATED)
                .toList();
        assertThat(escalations)
                .extracting(Transition::detail)
                .containsExactly(
                        "No acknowledgment after 5 minutes; to oncall (ann)",
                        "No acknowledgment after 15 minutes; to oncall (ann), oncall/next (bob), manager (no one is on call)");
        assertThat(escalations.get(1).to()).containsExactly("oncall", "oncall/next", "manager");
        assertThat(planned()).contains("ann-phone ESCALATED 930");
    }

    @Test
    void handOverAndRestartNotifyNoOneByThemselves() {
        fixture.advance(330);
        planned();
        // the mail to ann has gone out at 330, so nothing waits
        fixture.configure(onCall(bobFrom(640)), 700);
        fixture.advance(900);
        assertThat(planned()).isEmpty();
    }

    @Test
    void levelAtWhichNoOneIsOnCallIsPassedOver() {
        fixture.configure(onCall(NOT_YET, MIDNIGHT_TO_MIDNIGHT), 100);
        fixture.advance(330);
        assertThat(fixture.notifications)
                .extracting(Notification::detail)
                .containsOnly("No one is on call at level 1; to oncall (no one is on call), manager (ann)");
        assertThat(planned()).containsExactly("ann-mail ESCALATED 330", "ann-phone ESCALATED 330");
        fixture.configure(onCall(NOT_YET, MIDNIGHT_TO_MIDNIGHT), 400);
        assertThat(fixture.alert("memory_usage").level()).isEqualTo(2);
        assertThat(fixture.alert("memory_usage").nextEscalationAt()).isEqualTo(MonitorFixture.at(330 + 900));
    }

    @Test
    void ladderWithoutAnyoneKeepsItsPaceOnceAllRotasWereTried() {
        fixture.configure(onCall(NOT_YET, NOT_YET), 100);
        fixture.advance(1229);
        assertThat(fixture.alert("memory_usage").level()).isEqualTo(2);
        fixture.advance(1230);
        assertThat(fixture.alert("memory_usage").level()).isEqualTo(3);
        assertThat(fixture.alerts()).hasSize(1);
    }

    @Test
    void escalationNamesNobodyWhoDoesNotExist() {
        fixture.useRecipients(new Recipients(Set.of("log")));
        fixture.advance(330);
        assertThat(fixture.notifications)
                .extracting(Notification::detail)
                .containsOnly("No acknowledgment after 5 minutes");
    }
}

package io.tocsin.monitor.plan;

import static io.tocsin.monitor.alert.SampleAlerts.NOW;
import static io.tocsin.monitor.alert.SampleAlerts.acknowledged;
import static io.tocsin.monitor.alert.SampleAlerts.firing;
import static io.tocsin.monitor.alert.SampleAlerts.heard;
import static io.tocsin.monitor.alert.SampleAlerts.pending;
import static io.tocsin.monitor.alert.SampleAlerts.resolved;
import static io.tocsin.tracking.ChangeKind.ACKNOWLEDGED;
import static io.tocsin.tracking.ChangeKind.ACK_EXPIRED;
import static io.tocsin.tracking.ChangeKind.ESCALATED;
import static io.tocsin.tracking.ChangeKind.FELL;
import static io.tocsin.tracking.ChangeKind.FIRED;
import static io.tocsin.tracking.ChangeKind.LAPSED;
import static io.tocsin.tracking.ChangeKind.PENDING;
import static io.tocsin.tracking.ChangeKind.RAISED;
import static io.tocsin.tracking.ChangeKind.RESOLVED;
import static io.tocsin.tracking.ChangeKind.ROUTED;
import static io.tocsin.tracking.ChangeKind.STALE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.ModelFixtures;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.Recipients;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NotificationPlannerTest {
    private static final Recipients CONFIGURED = new Recipients(Set.of("log", "slack", "pagerduty"));
    private static final Set<String> NONE = Set.of();
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static Addressing.Addressed plan(StoredAlert life, Set<String> routes, ChangeKind... kinds) {
        List<Transition> transitions = new ArrayList<>();
        for (ChangeKind kind : kinds) {
            long revision = transitions.size() + 1;
            List<String> to = kind == ESCALATED ? List.of("pagerduty", "boss@example.org") : List.of();
            transitions.add(ModelFixtures.transition(
                    life.alert().id(), revision, kind, NOW, TransitionCause.READING, "why", null, to));
        }
        return address(life, transitions, routes, CONFIGURED, Set.of());
    }

    private static Addressing.Addressed address(
            StoredAlert life,
            List<Transition> transitions,
            Set<String> routes,
            Recipients recipients,
            Set<String> updating) {
        AlertChange change = new AlertChange(life, transitions, List.of(), null, !transitions.isEmpty());
        Notices notices =
                new Notices(life, change, routes, recipients, new ReceiverTraits(NONE, updating, any -> false), NOW);
        new NotificationPlanner(notices, NONE, any -> false).plan();
        return Addressing.address(notices, updating::contains, any -> ChangeFilter.MESSAGES, (cause, team) -> cause);
    }

    private static List<String> notified(StoredAlert life, Set<String> routes, ChangeKind... kinds) {
        return plan(life, routes, kinds).notifications().stream()
                .map(n -> n.receiver() + " " + n.change())
                .toList();
    }

    @Test
    void firedAlertNotifiesConfiguredReceiversOfItsRoutes() {
        StoredAlert unannounced = heard(firing(), NONE, NONE);
        assertThat(notified(unannounced, Set.of("log", "slack", "teams"), FIRED))
                .containsExactly("log FIRED", "slack FIRED");
        assertThat(plan(unannounced, Set.of("log", "teams"), FIRED)
                        .life()
                        .tracking()
                        .heard())
                .containsExactly("log");
    }

    @Test
    void pendingLapsedStaleAndFreshNotifyNoReceiver() {
        assertThat(notified(heard(pending(0), NONE, NONE), Set.of("log"), PENDING))
                .isEmpty();
        assertThat(notified(heard(resolved(), NONE, NONE), Set.of("log"), LAPSED))
                .isEmpty();
        assertThat(notified(firing(), Set.of("log"), STALE, ChangeKind.FRESH)).isEmpty();
    }

    @Test
    void escalationNotifiesNewAndPreviousReceivers() {
        StoredAlert life = heard(firing(), Set.of("log"), Set.of("pagerduty", "boss@example.org"));
        Addressing.Addressed plan = plan(life, Set.of("log"), ESCALATED);
        assertThat(plan.notifications().stream().map(Notification::receiver)).containsExactly("log", "pagerduty");
        assertThat(plan.notifications())
                .allSatisfy(one -> assertThat(one.detail()).isEqualTo("why; to pagerduty"));
        assertThat(plan.life().tracking().heard()).containsExactlyInAnyOrder("log", "pagerduty");
    }

    @Test
    void resolutionNotifiesThePreviousReceiversOnly() {
        StoredAlert life = heard(resolved(), Set.of("log", "pagerduty"), Set.of("pagerduty"));
        assertThat(notified(life, Set.of("log", "slack"), RESOLVED))
                .containsExactly("log RESOLVED", "pagerduty RESOLVED");
    }

    @Test
    void acknowledgementAndFallingSeverityNotifyThePreviousReceiversOnly() {
        StoredAlert acknowledged = heard(acknowledged(null), Set.of("log"), NONE);
        assertThat(notified(acknowledged, Set.of("log", "slack"), ACKNOWLEDGED)).containsExactly("log ACKNOWLEDGED");
        assertThat(notified(heard(firing(), Set.of("log"), NONE), Set.of("log"), FELL))
                .containsExactly("log FELL");
    }

    @Test
    void notificationSaysWhetherItsReceiverIsStillRouted() {
        StoredAlert life = heard(firing(), Set.of("log", "slack", "pagerduty"), Set.of("slack"));
        assertThat(plan(life, Set.of("log"), FELL).notifications())
                .extracting(one -> one.receiver() + " " + one.routed())
                .containsExactly("log true", "pagerduty false", "slack true");
    }

    @Test
    void risingSeverityAndExpiredAcknowledgementNotifyAllRoutedReceivers() {
        StoredAlert life = heard(firing(), Set.of("log"), Set.of("slack"));
        assertThat(notified(life, Set.of("log", "pagerduty"), RAISED))
                .containsExactly("log RAISED", "pagerduty RAISED", "slack RAISED");
        assertThat(notified(life, Set.of("log"), ACK_EXPIRED)).containsExactly("log ACK_EXPIRED", "slack ACK_EXPIRED");
    }

    @Test
    void alertThatFiresAndResolvesInOneStepNotifiesNoReceiver() {
        assertThat(notified(heard(resolved(), NONE, NONE), Set.of("log"), FIRED, RESOLVED))
                .isEmpty();
        assertThat(notified(heard(resolved(), NONE, Set.of("slack")), Set.of("log"), FIRED, ESCALATED, RESOLVED))
                .isEmpty();
    }

    @Test
    void receiverGetsOneNotificationAStep() {
        StoredAlert life = heard(firing(), NONE, Set.of("pagerduty"));
        Addressing.Addressed plan = plan(life, Set.of("log"), PENDING, FIRED, STALE, ESCALATED);
        assertThat(plan.notifications().stream().map(n -> n.receiver() + " " + n.change()))
                .containsExactly("log FIRED", "pagerduty FIRED");
        assertThat(plan.notifications().get(0).detail()).contains("escalated at once");
    }

    @Test
    void escalationOutweighsFallingSeverityInOneStep() {
        StoredAlert life = heard(firing(), Set.of("log"), Set.of("pagerduty"));
        assertThat(notified(life, Set.of("log"), ESCALATED, FELL))
                .containsExactly("log ESCALATED", "pagerduty ESCALATED");
    }

    @Test
    void acknowledgementAndItsEndOutweighFallingSeverityInOneStep() {
        StoredAlert acknowledged = heard(acknowledged(null), Set.of("log"), NONE);
        assertThat(notified(acknowledged, Set.of("log"), ACKNOWLEDGED, FELL)).containsExactly("log ACKNOWLEDGED");
        StoredAlert firing = heard(firing(), Set.of("log"), NONE);
        assertThat(notified(firing, Set.of("log"), ACK_EXPIRED, FELL)).containsExactly("log ACK_EXPIRED");
    }

    @Test
    void receiverRoutedLikeAnotherOneIsNotifiedInItsPlaceAndBesideIt() {
        Recipients mail = new Recipients(
                Set.of("log", "mail"),
                OnCallFixtures.onCallSettings(Map.of("mail", "slack"), Map.of(), Map.of()),
                List.of());
        StoredAlert life = heard(firing(), NONE, Set.of("slack"));
        List<Transition> fired = List.of(ModelFixtures.transition(
                life.alert().id(), 1, FIRED, NOW, TransitionCause.READING, "why", null, List.of()));
        Addressing.Addressed plan = address(life, fired, Set.of("log", "slack"), mail, Set.of());
        assertThat(plan.notifications())
                .extracting(one -> one.receiver() + " " + one.routed())
                .containsExactly("log true", "mail true");
        assertThat(plan.life().tracking().passedOver()).isEmpty();
    }

    /** The second receiver of a person waits for an acknowledgement, since the alert fired. */
    @Test
    void neitherARiseNorFurtherConsequencesPostponeWhatWaits() {
        Recipients recipients = new Recipients(
                Set.of("phone", "mail"),
                OnCallFixtures.onCallSettings(
                        Map.of(),
                        Map.of("ann", List.of(new Contact("phone", Duration.ZERO), new Contact("mail", MINUTE))),
                        Map.of()),
                List.of());
        StoredAlert life = heard(firing(), Set.of("phone", "mail", "ann"), NONE);
        assertThat(due(life, RAISED, null, recipients)).containsExactly("mail 0", "phone 0");
        assertThat(due(life, ACK_EXPIRED, null, recipients)).containsExactly("mail 60", "phone 0");
        assertThat(due(life, ROUTED, ChangeReason.CONSEQUENCES, recipients)).containsExactly("phone 0");
    }

    private static List<String> due(StoredAlert life, ChangeKind kind, ChangeReason reason, Recipients recipients) {
        Transition one = new Transition(
                life.alert().id(), 1, kind, reason, NOW, TransitionCause.READING, "why", null, List.of(), null);
        return address(life, List.of(one), Set.of("ann"), recipients, Set.of("phone", "mail")).notifications().stream()
                .map(n -> n.receiver() + " "
                        + Duration.between(NOW, n.nextAttemptAt()).toSeconds())
                .toList();
    }

    @Test
    void receiverRoutedLaterIsNotifiedOfAFiringAlert() {
        StoredAlert life = heard(firing(), Set.of("log"), NONE);
        assertThat(notified(life, Set.of("log", "slack"))).containsExactly("slack ROUTED");
        assertThat(notified(life, Set.of("log", "slack"), STALE)).containsExactly("slack ROUTED");
        assertThat(notified(heard(acknowledged(null), Set.of("log"), NONE), Set.of("slack")))
                .isEmpty();
    }
}

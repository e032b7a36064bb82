package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.plan.RemovedReceiver;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What open alerts do when a reload adds, removes or renames receivers. */
class ChangedReceiversTest extends SharedRulesFixture {
    private static final RemovedReceiver MESSAGES = new RemovedReceiver(false, false, Set.of());
    private static final RemovedReceiver INCIDENTS = new RemovedReceiver(true, false, Set.of());

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules("""
                rule "it is broken"
                when $m : Metric(value > 0)
                then insertLogical(Finding.of("broken", $m).critical("broken")); end
                rule "Slack is told"
                when $a : Alert(state != AlertState.PENDING)
                then insertLogical(new Route($a.id(), "slack")); end
                rule "Ann is told"
                when $a : Alert(state != AlertState.PENDING)
                then insertLogical(new Route($a.id(), "ann")); end
                rule "PagerDuty is told"
                when $a : Alert(state != AlertState.PENDING)
                then insertLogical(new Route($a.id(), "pagerduty").grouped("30s")); end
                """);
    }

    @BeforeEach
    void fire() {
        reload(0, Map.of(), "slack", "pagerduty");
        put(1, "n1", 1);
        fixture.notifications.clear();
    }

    private void put(double second, String node, double value) {
        Head head = Head.of("default", node, MonitorFixture.at(second), Duration.ofHours(1));
        fixture.put(second, new Metric(head, "errors", value));
    }

    /** {@code chat} and {@code pager} are routed like {@code slack} and {@code pagerduty}; phones are Ann's. */
    private void reload(double second, Map<String, RemovedReceiver> removed, String... receivers) {
        OnCallSettings names = OnCallFixtures.onCallSettings(
                Map.of("chat", "slack", "pager", "pagerduty"),
                Map.of("ann", List.of(new Contact("phone", Duration.ZERO), new Contact("new-phone", Duration.ZERO))),
                Map.of());
        fixture.reconfigure(
                second,
                new Recipients(Set.of(receivers), names, List.of()),
                new OutputSettings(Map.of(), Set.of(), Set.of("pagerduty", "pager"), removed));
    }

    private List<String> planned() {
        List<String> planned = fixture.notifications.stream()
                .map(one -> one.receiver() + " " + one.change().wire() + " "
                        + one.state().wire())
                .toList();
        fixture.notifications.clear();
        return planned;
    }

    @Test
    void sameReceiversChangeNothing() {
        int changes = fixture.changes.size();
        reload(2, Map.of(), "slack", "pagerduty");
        assertThat(planned()).isEmpty();
        assertThat(fixture.changes).hasSize(changes);
    }

    @Test
    void addedReceiverIsToldOfOpenAlertsOnce() {
        reload(2, Map.of(), "slack", "pagerduty", "chat");
        assertThat(planned()).containsExactly("chat fired pending");
        fixture.restart(3);
        assertThat(planned()).isEmpty();
    }

    @Test
    void incidentOfARemovedReceiverEndsWithANoteWhileTheAlertGoesOn() {
        reload(2, Map.of("pagerduty", INCIDENTS), "slack", "pager");
        Notification end = fixture.notifications.get(0);
        assertThat(end.detail())
                .isEqualTo("receiver pagerduty was removed from the configuration; the alert is still open");
        assertThat(fixture.notifications.get(1).revision()).isEqualTo(end.revision() + 1);
        assertThat(planned()).containsExactly("pagerduty resolved pending", "pager fired pending");
        put(3, "n1", 0);
        assertThat(planned()).containsExactly("pager resolved pending", "slack resolved pending");
    }

    @Test
    void incidentThatGoesOnUnderAnotherNameIsNotEnded() {
        reload(2, Map.of("pagerduty", new RemovedReceiver(true, false, Set.of("pager"))), "slack", "pager");
        assertThat(planned()).containsExactly("pagerduty resolved skipped", "pager fired pending");
    }

    @Test
    void sharedIncidentEndsOnce() {
        put(2, "n2", 1);
        put(3, "n3", 1);
        fixture.notifications.clear();
        reload(4, Map.of("pagerduty", INCIDENTS), "slack");
        assertThat(planned())
                .containsExactly(
                        "pagerduty resolved skipped", "pagerduty resolved skipped", "pagerduty resolved pending");
    }

    @Test
    void waitingMessagesAreSkippedOnlyIfAnotherReceiverIsToldInstead() {
        reload(2, Map.of("slack", MESSAGES), "pagerduty");
        assertThat(planned()).isEmpty();
        reload(3, Map.of("slack", MESSAGES), "pagerduty", "chat");
        assertThat(planned()).containsExactly("slack resolved skipped", "chat fired pending");
    }

    @Test
    void acknowledgedAlertPagesNobodyAndItsEndIsTold() {
        fixture.acknowledge(2, fixture.alert("broken").id(), null);
        fixture.notifications.clear();
        reload(3, Map.of("slack", MESSAGES), "chat", "pagerduty");
        assertThat(planned()).containsExactly("slack resolved skipped", "chat acknowledged pending");
        put(4, "n1", 0);
        assertThat(planned()).containsExactly("chat resolved pending", "pagerduty resolved pending");
    }

    @Test
    void personIsToldAtTheReceiverThatReplacesTheirs() {
        reload(2, Map.of(), "slack", "pagerduty", "phone");
        assertThat(planned()).containsExactly("phone fired pending");
        reload(3, Map.of("phone", new RemovedReceiver(false, true, Set.of())), "slack", "pagerduty", "new-phone");
        assertThat(planned()).containsExactly("phone resolved skipped", "new-phone fired pending");
    }

    @Test
    void receiverThatIsConfiguredAgainIsToldAtALaterRevisionThanItsEnd() {
        reload(2, Map.of("pagerduty", INCIDENTS), "slack");
        reload(3, Map.of(), "slack", "pagerduty");
        assertThat(fixture.notifications.get(1).revision())
                .isGreaterThan(fixture.notifications.get(0).revision());
        assertThat(planned()).containsExactly("pagerduty resolved pending", "pagerduty fired pending");
    }

    @Test
    void alertStaysInTheChannelOfItsLabel() {
        reload(2, Map.of(), "slack", "slack:node=n2", "pagerduty");
        put(3, "n2", 1);
        assertThat(planned()).contains("slack:node=n2 fired pending").doesNotContain("slack fired pending");
        reload(4, Map.of("pagerduty", INCIDENTS), "slack", "slack:node=n2");
        assertThat(planned()).noneMatch(one -> one.startsWith("slack"));
    }

    @Test
    void alertFollowsTheAllowedValuesOfItsLabel() {
        reload(2, Map.of(), "slack", "slack:node=n1", "pagerduty");
        assertThat(planned()).containsExactly("slack:node=n1 fired pending");
        fixture.acknowledge(3, fixture.alert("broken").id(), null);
        fixture.notifications.clear();
        reload(4, Map.of("slack", MESSAGES, "slack:node=n1", MESSAGES), "chat", "chat:node=n1", "pagerduty");
        assertThat(planned())
                .containsExactly(
                        "slack resolved skipped",
                        "slack:node=n1 resolved skipped",
                        "chat:node=n1 acknowledged pending");
    }
}

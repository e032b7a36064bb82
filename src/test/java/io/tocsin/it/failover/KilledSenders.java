package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.fake.Fault;
import io.tocsin.it.ProcessAppliance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * {@code kill -9} of the members that send notifications, one after the other, during a send and between commit and send;
 * then a start of all members.
 */
final class KilledSenders {
    /** The number of parallel requests to PagerDuty. */
    private static final int PARALLEL_REQUESTS = 4;

    private final ThreeMemberScenario scenario;
    private final List<String> failed = new ArrayList<>();

    KilledSenders(ThreeMemberScenario scenario) {
        this.scenario = scenario;
    }

    void openSendsAreRepeatedAndPendingOnesSentOnce() {
        scenario.awaitMemberAlertsSent(0);
        int repeated = scenario.repeatedSlackMessages();
        killSenderToPagerDuty();
        await().until(() -> backlog("slack") == 0);
        assertThat(scenario.repeatedSlackMessages() - repeated)
                .as("repeated before the sender to Slack was killed")
                .isLessThanOrEqualTo(1);
        killSenderToSlack();
        restartAll();

        failed.forEach(scenario::recover);
        await().until(() -> backlog("slack") == 0);
        assertThat(scenario.incident("committed").triggers()).isEqualTo(1);
        assertThat(scenario.pagerDuty.violations()).isEmpty();
        assertThat(scenario.slack.violations()).isEmpty();
        scenario.assertIncidentsOpenedOnce();
        scenario.assertIdle();
    }

    /** Open requests are repeated with the same key. */
    private void killSenderToPagerDuty() {
        List<String> open =
                IntStream.range(0, PARALLEL_REQUESTS).mapToObj(i -> "sent" + i).toList();
        open.forEach(any -> scenario.pagerDuty.play(Fault.slowBody()));
        ProcessAppliance sender = scenario.senderOf("pagerduty");
        open.forEach(this::fail);
        await().until(() -> open.stream().allMatch(scenario::hasIncident));
        fail("committed");
        assertThat(states("committed", "pagerduty")).containsExactly("pending");
        assertThat(scenario.hasIncident("committed")).isFalse();
        sender.kill();

        await().until(() -> scenario.hasIncident("committed"));
        await().untilAsserted(() -> assertThat(open)
                .allSatisfy(
                        node -> assertThat(scenario.incident(node).triggers()).isEqualTo(2)));
    }

    private void killSenderToSlack() {
        // the fault is for the message of the test, not for that about the killed member
        scenario.awaitMemberAlertsSent(1);
        int before = scenario.repeatedSlackMessages();
        ProcessAppliance sender = scenario.senderOf("slack");
        scenario.slack.play(Fault.slowBody());
        fail("line");
        await().until(() -> messagesAbout("line") == 1);
        fail("next");
        assertThat(states("next", "slack")).containsExactly("pending");
        sender.kill();

        await().until(() -> messagesAbout("line") == 2 && messagesAbout("next") == 1);
        await().until(() -> backlog("slack") == 0);
        assertThat(scenario.repeatedSlackMessages() - before)
                .as("only the open request is repeated")
                .isEqualTo(1);
    }

    /** Stops the last member, and starts all in another order. */
    private void restartAll() {
        List<ProcessAppliance> reversed = new ArrayList<>(scenario.processes.members());
        Collections.reverse(reversed);
        reversed.stream().filter(ProcessAppliance::alive).forEach(ProcessAppliance::terminate);
        reversed.forEach(ProcessAppliance::launch);
        reversed.forEach(ProcessAppliance::awaitReady);
    }

    private void fail(String node) {
        scenario.report(node, "unhealthy");
        failed.add(node);
    }

    /** Messages in Slack that report the failure of a node. */
    private long messagesAbout(String node) {
        return scenario.slack.messages().stream()
                .map(one -> one.getString("text"))
                .filter(text -> text.contains(node + ": store")
                        && !text.toLowerCase(Locale.ROOT).contains("resolved"))
                .count();
    }

    private long backlog(String receiver) {
        return scenario.processes.members().stream()
                .filter(ProcessAppliance::alive)
                .mapToLong(
                        one -> (long) one.http().metric("tocsin_notification_backlog{receiver=\"" + receiver + "\"}"))
                .sum();
    }

    private List<String> states(String node, String receiver) {
        String alert = scenario.processes
                .client()
                .alerts("&cluster=default&node=" + node)
                .get(0)
                .getString("id");
        return scenario.notifications(alert).stream()
                .filter(one -> one.getString("receiver").equals(receiver))
                .map(one -> one.getString("state"))
                .toList();
    }
}

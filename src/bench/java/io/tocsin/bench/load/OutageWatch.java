package io.tocsin.bench.load;

import io.tocsin.bench.Measurement;
import io.tocsin.bench.process.BenchContext;
import io.tocsin.bench.process.MemberClient;
import io.tocsin.bench.process.MemberProcess;
import io.tocsin.bench.process.Metrics;
import io.tocsin.bench.process.PagerDutyStub;
import io.tocsin.bench.process.PagerDutyStub.Trigger;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows one appliance while servers die and return: what it notices, what it loses, how long an unrelated critical alert takes to
 * PagerDuty, and how many messages people get about the outage.
 */
final class OutageWatch extends MemberClient {
    private static final String STORED = "unrelated_alert_max_ms";
    private static final String PAGED = "unrelated_page_max_ms";
    private static final String MISSING = "unrelated_pages_missing";
    private static final String MESSAGES = "slack_messages";
    private static final String INCIDENTS = "pagerduty_incidents";
    private static final String TRIGGERS = "pagerduty_triggers";
    private static final String LOST = "readings_lost";
    private static final String CRITICAL = "critical_alerts";
    private static final String LEFT = "critical_alerts_left";
    private static final String UNRELATED = "unrelated_";
    private static final int ACCEPTED = 202;

    private final Receivers receivers;
    private final Measurement result;
    private final Metrics before;
    private final int messagesBefore;
    private final int triggersBefore;

    /** When each unrelated alert was raised, by its type and {@code System.nanoTime}. */
    private final Map<String, Long> raised = new HashMap<>();

    private Duration longest = Duration.ZERO;
    private int refused;

    /** The services of one appliance, to which the shipped rules route. */
    record Receivers(PagerDutyStub pagerDuty, SlackStub slack) {
        /** Starts them, and adds a row to the rules that keeps the unrelated alerts out of Slack's count. */
        static Receivers start(BenchContext context, Path rules) throws IOException {
            Files.writeString(
                    rules.resolve("routing/unrelated.csv"),
                    "labels,receivers\nalertname=~" + UNRELATED + ".*,pagerduty\n");
            return new Receivers(
                    context.closeAtEnd(new PagerDutyStub(context.vertx())),
                    context.closeAtEnd(new SlackStub(context.vertx())));
        }

        JsonObject config() {
            return JsonObject.of(
                    "pagerduty",
                    JsonObject.of("type", "pagerduty", "url", pagerDuty.url(), "routing_key", "b".repeat(32)),
                    "slack",
                    JsonObject.of("type", "slack", "url", slack.url()));
        }
    }

    OutageWatch(MemberProcess appliance, Receivers receivers, Measurement result) {
        super(appliance.url());
        this.receivers = receivers;
        this.result = result;
        this.before = metrics();
        this.messagesBefore = receivers.slack.messages();
        this.triggersBefore = receivers.pagerDuty.triggers().size();
    }

    static void addLabels(Map<String, String> labels) {
        labels.put(STORED, "longest ms to store an unrelated alert");
        labels.put(PAGED, "longest ms until PagerDuty has it");
        labels.put(MISSING, "unrelated alerts that it has not got");
        labels.put(MESSAGES, "Slack messages about the outage");
        labels.put(INCIDENTS, "PagerDuty incidents about it");
        labels.put(TRIGGERS, "triggers of these incidents");
        labels.put(LOST, "readings lost");
        labels.put(CRITICAL, "critical alerts before the return");
        labels.put(LEFT, "critical alerts at the end");
    }

    /** Raises an alert in the cluster of the servers. Tocsin responds when that is evaluated and stored. */
    void raiseUnrelatedAlert() {
        String type = UNRELATED + (raised.size() + refused);
        JsonObject alert = JsonObject.of(
                "type",
                "system_alert",
                "alert_type",
                type,
                "severity",
                "critical",
                "message",
                "unrelated",
                "ttl",
                "1h");
        long begin = System.nanoTime();
        Answer answer = send(request("/api/v1/telemetry")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(alert.encode())));
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        longest = took.compareTo(longest) > 0 ? took : longest;
        if (answer.status() == ACCEPTED) {
            raised.put(type, begin);
        } else {
            refused++;
        }
    }

    void serversReturn() {
        result.with(CRITICAL, criticalOfServers(metrics()));
    }

    /** Adds the figures to the result; returns whether nothing was lost, and alerts began and ended with the outage. */
    boolean end() {
        Metrics after = metrics();
        double lost = Stream.of("intake_refused", "collect_dropped", "recording_dropped")
                .mapToDouble(name -> after.since(before, "tocsin_" + name + "_total"))
                .sum();
        result.with(STORED, longest.toMillis());
        addNotifications();
        result.with(LOST, lost);
        result.with(LEFT, criticalOfServers(after));
        return lost == 0
                && refused == 0
                && result.figure(MISSING) == 0
                && result.figure(CRITICAL) > critical(before)
                && criticalOfServers(after) == critical(before);
    }

    /** An alert that PagerDuty has not got counts with the time that it has waited so far. */
    private void addNotifications() {
        List<Trigger> triggers =
                receivers.pagerDuty.triggers().stream().skip(triggersBefore).toList();
        Map<String, Long> arrived = new HashMap<>();
        triggers.forEach(one -> arrived.putIfAbsent(one.alertType(), one.nanos()));
        long now = System.nanoTime();
        long slowest = raised.entrySet().stream()
                .mapToLong(one -> arrived.getOrDefault(one.getKey(), now) - one.getValue())
                .max()
                .orElse(0);
        List<String> ofOutage = triggers.stream()
                .filter(one -> !one.alertType().startsWith(UNRELATED))
                .map(Trigger::key)
                .toList();
        result.with(PAGED, Duration.ofNanos(slowest).toMillis());
        result.with(
                MISSING,
                raised.keySet().stream()
                        .filter(type -> !arrived.containsKey(type))
                        .count());
        result.with(MESSAGES, receivers.slack.messages() - messagesBefore);
        result.with(INCIDENTS, Set.copyOf(ofOutage).size());
        result.with(TRIGGERS, ofOutage.size());
    }

    /** The unrelated alerts stay open to the end. */
    private double criticalOfServers(Metrics metrics) {
        return critical(metrics) - raised.size();
    }

    private static double critical(Metrics metrics) {
        return metrics.sum("tocsin_alerts_open", "severity=\"critical\"");
    }
}

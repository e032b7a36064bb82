package io.tocsin.bench.load;

import io.tocsin.bench.Measurement;
import io.tocsin.bench.process.MemberClient;
import io.tocsin.bench.process.MemberProcess;
import io.tocsin.bench.process.Metrics;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** Follows one appliance while servers die and return: what it notices, what it loses, and how long an unrelated alert takes. */
final class OutageWatch extends MemberClient {
    private static final String DELAY = "unrelated_alert_max_ms";
    private static final String LOST = "readings_lost";
    private static final String CRITICAL = "critical_alerts";
    private static final String LEFT = "critical_alerts_left";
    private static final int ACCEPTED = 202;

    private final Measurement result;
    private final Metrics before;
    private Duration longest = Duration.ZERO;
    private int sent;
    private int refused;

    OutageWatch(MemberProcess appliance, Measurement result) {
        super(appliance.url());
        this.result = result;
        this.before = metrics();
    }

    static void addLabels(Map<String, String> labels) {
        labels.put(DELAY, "longest ms for an unrelated alert");
        labels.put(LOST, "readings lost");
        labels.put(CRITICAL, "critical alerts before the return");
        labels.put(LEFT, "critical alerts at the end");
    }

    /** Raises an alert in the cluster of the servers. Tocsin responds when that is evaluated and stored. */
    void raiseUnrelatedAlert() {
        JsonObject alert = JsonObject.of(
                "type",
                "system_alert",
                "alert_type",
                "unrelated_" + ++sent,
                "severity",
                "info",
                "message",
                "unrelated");
        long begin = System.nanoTime();
        Answer answer = send(request("/api/v1/telemetry")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(alert.encode())));
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        longest = took.compareTo(longest) > 0 ? took : longest;
        refused += answer.status() == ACCEPTED ? 0 : 1;
    }

    void serversReturn() {
        result.with(CRITICAL, critical(metrics()));
    }

    /** Adds the figures to the result; returns whether nothing was lost, and alerts began and ended with the outage. */
    boolean end() {
        Metrics after = metrics();
        double lost = Stream.of("intake_refused", "collect_dropped", "recording_dropped")
                .mapToDouble(name -> after.since(before, "tocsin_" + name + "_total"))
                .sum();
        result.with(DELAY, longest.toMillis());
        result.with(LOST, lost);
        result.with(LEFT, critical(after));
        return lost == 0
                && refused == 0
                && result.figure(CRITICAL) > critical(before)
                && critical(after) == critical(before);
    }

    private static double critical(Metrics metrics) {
        return metrics.sum("tocsin_alerts_open", "severity=\"critical\"");
    }
}

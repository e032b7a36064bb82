package io.tocsin.cli.rules.draft;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.Finding;
import io.tocsin.model.Head;
import io.tocsin.model.Severity;
import io.tocsin.monitor.simulate.AssumedAlert;
import io.tocsin.monitor.simulate.ClusterSimulator;
import io.tocsin.monitor.simulate.ClusterSketch;
import io.tocsin.monitor.simulate.RoutePreview;
import io.tocsin.sources.NodeSource;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Asks {@code route test} about an alert that is alone in its cluster, and keeps of its answer who is notified when.
 *
 * @param rules those that route and escalate
 * @param at when the alert fires
 */
record WouldNotify(RuleSet rules, RoutePreview.Setup setup, Instant at) {
    private static final Duration TTL = Duration.ofMinutes(1);

    /** The alert that words such as {@code team=db} describe, as rules see it once it has fired. */
    Alert fired(AssumedAlert described) {
        String cluster = Objects.requireNonNullElse(described.cluster(), Head.DEFAULT_CLUSTER);
        try (ClusterSimulator simulator = ClusterSimulator.forSample(rules, cluster, Set.of("log"), setup.zone(), at)) {
            simulator.assume(described.finding(), at);
            return simulator.monitor().openAlerts().get(0);
        }
    }

    /** @param notes is told what {@code route test} remarks, such as a rule that throws */
    List<Report.Notice> of(Alert alert, Severity severity, Consumer<String> notes) {
        Finding finding = RoutePreview.finding(alert).severity(severity, alert.message());
        // an alert about a node that several teams share is routed once for each
        List<NodeSource> sources = alert.node() == null || alert.perLabelSet().size() < 2
                ? List.of()
                : alert.perLabelSet().stream()
                        .map(one -> new NodeSource(alert.cluster(), alert.node(), one.labels(), TTL, false))
                        .toList();
        JsonObject answer = RoutePreview.of(
                rules.withoutExceptions(),
                setup,
                new ClusterSketch(alert.cluster(), sources, List.of()),
                new AssumedAlert(alert.cluster(), finding, false, List.of(), List.of()),
                at);
        answer.getJsonArray("notes").forEach(note -> notes.accept((String) note));
        return objects(answer, "steps").map(WouldNotify::notice).toList();
    }

    private static Report.Notice notice(JsonObject step) {
        return new Report.Notice(
                step.getString("after"),
                step.getString("every"),
                objects(step, "to")
                        .filter(to -> to.getString("unreached") == null)
                        .flatMap(WouldNotify::names)
                        .distinct()
                        .toList(),
                objects(step, "to")
                        .filter(to -> to.getString("unreached") != null)
                        .map(to -> to.getString("name") + " (" + to.getString("unreached") + ")")
                        .distinct()
                        .toList(),
                step.getString("suppressed"));
    }

    private static Stream<String> names(JsonObject to) {
        return to.getString("person") != null
                ? Stream.of(to.getString("person"))
                : objects(to, "receivers").map(one -> one.getString("name"));
    }

    private static Stream<JsonObject> objects(JsonObject json, String field) {
        return json.getJsonArray(field).stream().map(JsonObject.class::cast);
    }
}

package io.tocsin.collect.alertmanager;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.AlertJson;
import io.tocsin.bus.Limits;
import io.tocsin.collect.MappingSettings;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.Incident;
import io.tocsin.model.Metric;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.record.PackedTelemetry;
import io.tocsin.silence.MatcherSet;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How matchers and inhibitions see posted alerts. Each alert passes through the format of recordings on its way. */
class SentLabelsTest {
    private static final String CAUSE = """
            rule %s
            when $cause : Alert(alertType == "%s", $n : node) $a : Alert(node == $n, matchesRe2(alertType, "Disk[[:alpha:]]+"))
            then insertLogical(new Consequence($a.id(), $cause.id())); end
            """;

    private static RuleSet rules;

    private final MonitorFixture fixture = new MonitorFixture(rules);

    @BeforeAll
    static void compile() throws Exception {
        rules = MonitorFixture.rules("""
                rule "external"
                when $e : ExternalAlert()
                then insertLogical(Finding.of($e.alertType(), $e).severity($e.severity(), "sent")); end
                rule "own"
                when $m : Metric()
                then insertLogical(Finding.of("own", $m).warning("own")); end
                rule "route"
                when $a : Alert()
                then insertLogical(new Route($a.id(), "slack")); end
                """
                + CAUSE.formatted("\"marked\" @inhibition", "Marked")
                + CAUSE.formatted("\"inhibition 12 of Alertmanager\"", "Earlier")
                + CAUSE.formatted("\"a cause\"", "Plain"));
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private void post(int second, String name, String labels) {
        JsonObject all = new JsonObject().put("alertname", name);
        Arrays.stream(labels.split(" ")).forEach(label -> all.put(label.split("=")[0], label.split("=")[1]));
        var decoded = new AlertPayload(MappingSettings.DEFAULT, new SeverityWords(), Limits.DEFAULT, Set.of())
                .alerts(JsonArray.of(JsonObject.of("labels", all)).toBuffer(), at(second));
        fixture.put(second, PackedTelemetry.read(PackedTelemetry.of(decoded.accepted())));
    }

    private static MatcherSet matchers(String text) {
        return MatcherSet.of(
                Arrays.stream(text.split(" ")).map(LabelMatcher::parse).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', textBlock = """
            instance=h1:9100                         § sent.severity= sent.cluster= sent.node= sent.subject= sent.instance=h1:9100
            instance=h1:9100                         § severity=warning cluster=default node=h1
            instance=h1:9100 node=h1 cluster=default § sent.node=h1 sent.cluster=default
            severity=page sent.bytes=7 bytes=1       § sent.severity=page sent.bytes=7 sent.sent.bytes=7 sent.alertname=Posted
            """)
    void matchersSeeWhatWasSentAlsoAfterARestart(String labels, String matchers) {
        post(0, "Posted", labels);
        assertThat(matchers(matchers).matches(fixture.alert("Posted"))).isTrue();
        fixture.restart(10);
        Alert stored = AlertJson.decode(
                new JsonObject(AlertJson.encode(fixture.alert("Posted")).encode()));
        assertThat(matchers(matchers).matches(stored)).isTrue();
    }

    @Test
    void alertThatAnEarlierVersionStoredGetsThemFromItsFacts() {
        post(0, "Posted", "instance=h1:9100");
        Alert alert = fixture.alert("Posted");
        StoredAlert earlier =
                fixture.life(alert.id()).with(alert.saying(alert.symptom().withSent(null)));
        assertThat(earlier.withSentLabels().alert()).isEqualTo(alert);
    }

    @Test
    void ownAlertShowsItsFields() {
        fixture.put(0, new Metric(Head.of("default", "n1", at(0), Duration.ofMinutes(1)), "any", 1.0));
        assertThat(matchers("sent.severity=warning sent.cluster=default sent.node=n1")
                        .matches(fixture.alert("own")))
                .isTrue();
        assertThat(matchers("sent.cluster=default").needsConfirmation(List.of()))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"Marked, false", "Earlier, false", "Plain, true"})
    void sourceOfAnInhibitionTakesNothingOverFromItsTarget(String source, boolean takesOver) {
        post(0, "DiskSlow", "instance=h1 severity=critical");
        post(20, source, "instance=h1 severity=critical");
        Alert cause = fixture.alert(source);
        assertThat(fixture.alert("DiskSlow").suppression().id()).isEqualTo(cause.id());
        assertThat(Incident.of(cause).continues()).hasSize(takesOver ? 1 : 0);
        assertThat(Incident.of(cause).id().equals(cause.id())).isEqualTo(!takesOver);
    }
}

package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The explanation of failed expectations. */
class FailureExplanationTest {
    private static final String HIGH = """
            - at: 0s
              send: {type: resource_usage, node: n1, resource_type: memory, usage_percent: 89.5, ttl: 1h}
            """;
    private static ScenarioFixture scenarios;

    @BeforeAll
    static void compile() throws Exception {
        scenarios = new ScenarioFixture(Path.of("rules"));
    }

    @AfterAll
    static void discard() throws Exception {
        scenarios.close();
    }

    private static ExpectationMismatch first(String timeline) throws Exception {
        List<ExpectationMismatch> mismatches = scenarios.run(timeline).mismatches();
        assertThat(mismatches).isNotEmpty();
        return mismatches.get(0);
    }

    @Test
    void pendingAlertIsExplainedByItsHold() throws Exception {
        ExpectationMismatch one =
                first(HIGH + "- {at: 20s, expect: {alerts: [{alert_type: memory_usage, state: firing}]}}");
        assertThat(one.rows())
                .containsExactly(
                        new ExpectationMismatch.Row("alert_type", "memory_usage", "memory_usage", true),
                        new ExpectationMismatch.Row("state", "firing", "pending", false));
        assertThat(one.why())
                .contains("it is pending, and fires at 30s if the condition lasts")
                .anySatisfy(line -> assertThat(line)
                        .startsWith("rule \"memory is above 85 percent\" (threshold/memory.drl:")
                        .endsWith("reports warning: memory at 89.5 %"));
    }

    @Test
    void alertOfAnotherNodeDoesNotMatch() throws Exception {
        ExpectationMismatch one = first(HIGH + "- {at: 31s, expect: {alerts: [{alert_type: memory_usage, node: n2}]}}");
        assertThat(one.rows()).contains(new ExpectationMismatch.Row("node", "n2", "n1", false));
    }

    @Test
    void alertThatDidNotChangeIsExplainedByItsAge() throws Exception {
        ExpectationMismatch one = first(HIGH + """
                - {at: 31s, expect: {alerts: [{state: firing}]}}
                - {at: 40s, expect: {alerts: [{alert_type: memory_usage, state: firing}]}}
                """);
        assertThat(one.got()).isNull();
        assertThat(one.why()).first().asString().contains("it is firing since 30s, which was before the last expect");
    }

    @Test
    void lapsedAlertIsExplained() throws Exception {
        ExpectationMismatch one = first(HIGH + """
                - at: 20s
                  send: {type: resource_usage, node: n1, resource_type: memory, usage_percent: 50, ttl: 1h}
                - at: 31s
                  expect: {alerts: [{alert_type: memory_usage, state: firing}]}
                """);
        assertThat(one.why())
                .contains("it was pending since 0s and lapsed at 20s: back to normal before its hold was over")
                .contains("  present: resource_usage n1 resource_type=memory usage_percent=50 (20s)");
    }

    @Test
    void missingAlertNamesItsRuleAndTheFactsOfTheRule() throws Exception {
        ExpectationMismatch one = first("""
                - at: 0s
                  send: {type: resource_usage, node: n1, resource_type: memory, usage_percent: 84, ttl: 1h}
                - at: 31s
                  expect: {alerts: [{alert_type: memory_usage, node: n1, state: firing}]}
                """);
        assertThat(one.why())
                .anySatisfy(line -> assertThat(line)
                        .contains("rule \"memory is above 85 percent\"")
                        .endsWith("has not matched"))
                .contains("  present: resource_usage n1 resource_type=memory usage_percent=84 (0s)");
    }

    @Test
    void missingTelemetryIsReported() throws Exception {
        assertThat(first("- {at: 31s, expect: {alerts: [{alert_type: memory_usage, node: n7}]}}")
                        .why())
                .contains("no telemetry of n7 for these rules was sent");
    }

    @Test
    void expectedAlertOfALimitTableShowsItsRows() throws Exception {
        ExpectationMismatch one = first("""
                - at: 0s
                  send: {type: metric, node: n1, name: replication_lag_seconds, value: 5, ttl: 1h}
                - at: 2m
                  expect: {alerts: [{alert_type: replication_lag_seconds_high}]}
                """);
        assertThat(one.why())
                .anySatisfy(line -> assertThat(line)
                        .startsWith("rule \"replication_lag_seconds of any node is too high, warning\"")
                        .endsWith("has not matched"))
                .contains("  present: metric n1 name=replication_lag_seconds value=5 (0s)");
    }

    @Test
    void unknownAlertTypeGetsASuggestion() throws Exception {
        assertThat(first("- {at: 31s, expect: {alerts: [{alert_type: memory_usag}]}}")
                        .why())
                .containsExactly("no rule raises alert type \"memory_usag\"; did you mean memory_usage?");
    }

    @Test
    void unknownReceiverGetsASuggestion() throws Exception {
        assertThat(first(HIGH + "- {at: 31s, expect: {notifications: [{receiver: slak}]}}")
                        .why())
                .contains("no rule routes to \"slak\"; did you mean slack?");
    }

    @Test
    void unexpectedAlertNamesItsRuleAndFacts() throws Exception {
        ExpectationMismatch one = first(HIGH + "- {at: 31s, expect: {alerts: []}}");
        assertThat(one.expected()).isNull();
        assertThat(one.toString()).startsWith("line 6, at 31s: alerts: expected nothing, got ");
        assertThat(one.why())
                .contains("fired at 30s: memory at 89.5 %")
                .contains("  matched resource_usage n1 resource_type=memory usage_percent=89.5 (0s)");
    }

    @Test
    void unexpectedNotificationNamesItsRoute() throws Exception {
        assertThat(first(HIGH + "- {at: 31s, expect: {notifications: [{receiver: slack}]}}")
                        .why())
                .first()
                .asString()
                .startsWith("routed to log by rule \"every alert goes to the log\" (routing/log.drl:");
    }

    @Test
    void unexpectedEscalationNamesItsRule() throws Exception {
        assertThat(first(HIGH + "- {at: 16m, expect: {escalations: []}}").why())
                .first()
                .asString()
                .startsWith("No acknowledgment after 15 minutes: concluded by rule \"warning and nobody answers");
    }

    @Test
    void missingEscalationIsExplainedByItsDueTime() throws Exception {
        assertThat(first(HIGH + "- {at: 15m, expect: {escalations: [{level: 1}]}}")
                        .why())
                .first()
                .asString()
                .isEqualTo("memory_usage n1 is firing since 30s, level 0, level 1 is due at 15m30s");
    }

    @Test
    void missingEscalationNamesWhoAcknowledged() throws Exception {
        assertThat(first(HIGH + """
                        - {at: 1m, ack: {alert_type: memory_usage, by: ann}}
                        - {at: 16m, expect: {escalations: [{level: 1}]}}
                        """).why()).first().asString().contains("acknowledged since 1m", "acknowledged by ann");
    }

    @Test
    void timelineHasAllEventsInOrder() throws Exception {
        assertThat(scenarios.run(HIGH + """
                        - {at: 1m, ack: {alert_type: memory_usage, by: ann, message: "on it", for: 5m}}
                        - {at: 22m, expect: {alerts: []}}
                        """).events())
                .extracting(TimelineEvent::what)
                .containsExactly(
                        "telemetry",
                        "pending",
                        "fired",
                        "notified",
                        "ack",
                        "acknowledged",
                        "notified",
                        "ack_expired",
                        "notified",
                        "escalated",
                        "notified",
                        "failed");
    }

    @Test
    void controlCharactersAreEscaped() throws Exception {
        CaseResult result = scenarios.run("""
                - at: 0s
                  send: {type: component_health, node: n1, component: store, status: unhealthy, details: {note: "\\e[31mred"}, ttl: 1h}
                - {at: 1s, expect: {alerts: [{message: "\\e[2J"}]}}
                """);
        assertThat(String.join("", result.timeline())
                        + result.failures()
                        + result.mismatches().get(0).why())
                .doesNotContain("\u001b");
    }
}

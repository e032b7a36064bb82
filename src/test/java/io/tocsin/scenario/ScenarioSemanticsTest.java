package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The semantics of scenario files, one rule a test. */
class ScenarioSemanticsTest {
    private static ScenarioFixture scenarios;

    @BeforeAll
    static void compile() throws Exception {
        scenarios = new ScenarioFixture(Path.of("rules"));
    }

    @AfterAll
    static void discard() throws Exception {
        scenarios.close();
    }

    private static final String UNHEALTHY = """
            - at: 0s
              send: {type: component_health, node: n1, component: store, status: unhealthy, ttl: 12h}
            """;

    private static void passes(String timeline) throws Exception {
        assertThat(scenarios.run(timeline).failures()).isEmpty();
    }

    private static CaseResult fails(String timeline) throws Exception {
        CaseResult result = scenarios.run(timeline);
        assertThat(result.passed()).as(String.join("\n", result.timeline())).isFalse();
        return result;
    }

    private static CaseResult withLaterCall(String timeline) throws Exception {
        return scenarios.runFile("""
                cases:
                - name: a call follows an SMS
                  oncall:
                    people: {ann: {phone: "+436601111111", ways: [sms, call after 2m]}}
                  timeline:
                  - at: 0s
                    routes: |
                      labels,receivers,escalate
                      team=db,ann,never
                    send: {type: system_alert, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 12h}
                    expect:
                      notifications: [{receiver: log}, {receiver: ann/sms}, {receiver: ann/call, waits: 2m}]
                      delivered: [{receiver: log}, {receiver: ann/sms}]
                """ + timeline.indent(2));
    }

    @Test
    void defaultsAbsencesHolidaysAndSilencesDecideWhoIsPaged() throws Exception {
        assertThat(scenarios.runAll(Path.of("src/test/resources/io/tocsin/scenario/on-call.scenario.yaml")))
                .isNotEmpty()
                .allSatisfy(one -> assertThat(one.failures()).as(one.name()).isEmpty());
    }

    @Test
    void acknowledgementPreventsTheDeliveryOfAPlannedCall() throws Exception {
        CaseResult result = withLaterCall("""
                - {at: 1m, ack: {alert_type: Lag, by: ann}}
                - {at: 5m, expect: {delivered: [{receiver: log, change: acknowledged}]}}
                """);
        assertThat(result.failures()).isEmpty();
        assertThat(String.join("\n", result.timeline())).contains("ann/sms").doesNotContain("ann/call");
    }

    @Test
    void callIsDeliveredAtItsTimeAlsoAfterARestart() throws Exception {
        assertThat(withLaterCall("""
                - {at: 1m, restart: true, expect: {delivered: []}}
                - {at: 5m, expect: {delivered: [{receiver: ann/call, change: fired, waits: 2m}]}}
                """).failures()).isEmpty();
    }

    @Test
    void callThatASilencePreventsIsReportedAsMissing() throws Exception {
        assertThat(withLaterCall("""
                - {at: 1m, silence: {matchers: [team=db], for: 1h}}
                - {at: 5m, expect: {delivered: [{receiver: ann/sms, change: acknowledged}, {receiver: ann/call}]}}
                """).failures())
                .singleElement()
                .asString()
                .contains("delivered: expected receiver=ann/call, got nothing");
    }

    @Test
    void tableOfTheCaseRoutesOpenAlertsAndOutlastsARestart() throws Exception {
        CaseResult result = scenarios.runFile("""
                cases:
                - name: a table, an edit and a takeover
                  oncall:
                    people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}}
                    rotas: {db: {people: [ann]}}
                  timeline:
                  - at: 0s
                    routes: |
                      labels,receivers,escalate
                      team=db,db-chat,never
                    send: {type: system_alert, alert_type: Lag, severity: warning, labels: {team: db}, ttl: 12h}
                    expect: {notifications: [{receiver: log}, {receiver: db-chat}]}
                  - at: 1m
                    takeover: {rota: db, person: bob, for: 1h}
                  - at: 2m
                    routes: |
                      labels,receivers,escalate
                      team=db,db-chat db,never
                    expect: {notifications: [{receiver: bob-phone}]}
                  - at: 3m
                    restart: true
                    expect: {notifications: []}
                """);

        assertThat(result.failures()).isEmpty();
    }

    @Test
    void infoLabelsAreNoPartOfTheSeries() throws Exception {
        passes("""
                - at: 1m
                  every:
                    from: 0s
                    until: 1m
                    step: 10s
                    send: {type: health_check, node: n1, check_name: node, result: fail, labels: {team: db}, info_labels: [team]}
                  expect: {alerts: [{alert_type: health_check_failed, subject: n1/node}]}
                """);
    }

    @Test
    void missingListIsNotCompared() throws Exception {
        passes(UNHEALTHY + "- {at: 1s, expect: {escalations: []}}");
    }

    @Test
    void silencedAlertFiresWithoutNotificationsUntilTheSilenceEnds() throws Exception {
        passes("""
                - at: 0s
                  silence: {matchers: [node=n1], for: 10m, by: ann}
                """ + UNHEALTHY + """
                - at: 1m
                  expect:
                    alerts: [{alert_type: component_unhealthy, state: firing, suppression: {kind: silence, by: ann}}]
                    notifications: []
                - {at: 2m, restart: true}
                - {at: 9m, expect: {notifications: [], escalations: []}}
                - at: 10m
                  expect: {notifications: [{receiver: pagerduty, change: fired}, {receiver: slack}, {receiver: log}]}
                """);
    }

    @Test
    void rotaOfTheCaseDecidesWhoIsNotified() throws Exception {
        CaseResult result = scenarios.runFile("""
                cases:
                - name: bob, and ann after the hand-over
                  oncall:
                    people: {ann: {receivers: [ann-phone, ann-mail after 2m]}}
                    rotas: {oncall: {people: [bob-phone, ann], every: 1d, handover: "03:10"}}
                  timeline:
                  - at: 0s
                    send: {type: component_health, node: n1, component: store, status: unhealthy, ttl: 12h}
                  - {at: 1m, expect: {alerts: [{state: firing}]}}
                  - at: 6m
                    expect:
                      escalations: [{level: 1, to: [oncall]}]
                      notifications:
                      - {receiver: bob-phone, change: escalated, waits: 0s}
                      - {receiver: log}
                      - {receiver: pagerduty}
                      - {receiver: slack}
                  - at: 16m
                    expect:
                      notifications:
                      - {receiver: ann-phone, change: escalated, waits: 0s}
                      - {receiver: ann-mail, change: escalated, waits: 2m}
                      - {receiver: bob-phone, change: escalated, waits: 0s}
                      - {receiver: log}
                      - {receiver: pagerduty}
                      - {receiver: slack}
                """);
        assertThat(result.failures()).isEmpty();
    }

    /** Clocks go from 02:00 to 03:00 on 29 March 2026, so that this window lasts two hours instead of three. */
    @Test
    void maintenanceFollowsTheChangeToSummerTime() throws Exception {
        CaseResult result = scenarios.runFile("""
                cases:
                - name: a night shorter than others
                  maintenance:
                    backup: {days: [sun], from: "01:00", to: "04:00", zone: Europe/Vienna, matchers: [node=n1]}
                  timeline:
                  - at: 82d21h30m
                    send: {type: component_health, node: n1, component: store, status: unhealthy, ttl: 12h}
                  - at: 82d22h59m
                    expect:
                      alerts: [{state: firing, suppression: {kind: maintenance, id: backup, until: "2026-03-29T02:00:00Z"}}]
                      notifications: []
                  - at: 82d23h
                    expect: {notifications: [{receiver: pagerduty, change: fired}, {receiver: slack}, {receiver: log}]}
                """);
        assertThat(result.failures()).isEmpty();
    }

    @Test
    void reportAboutAMaintenanceComesAfterTheLastOfOverlappingWindows() throws Exception {
        CaseResult result = scenarios.runFile("""
                cases:
                - name: overlapping windows
                  maintenance:
                    one: {from: "03:10", to: "03:40", zone: UTC, matchers: [node=n1]}
                    two: {from: "03:20", to: "05:00", zone: UTC, matchers: [node=n1]}
                  timeline:
                  - at: 11m
                    send: {type: component_health, node: n1, component: store, status: unhealthy, ttl: 3h}
                  - at: 15m
                    send: {type: component_health, node: n1, component: store, status: healthy, ttl: 3h}
                  - at: 2h4s
                    expect: {notifications: []}
                  - at: 2h5s
                    expect: {notifications: [{receiver: log, change: resolved}, {receiver: slack, change: resolved}]}
                """);
        assertThat(result.failures()).isEmpty();
    }

    @Test
    void emptyListMeansNone() throws Exception {
        assertThat(fails(UNHEALTHY + "- {at: 1s, expect: {alerts: [], notifications: []}}")
                        .mismatches())
                .extracting(ExpectationMismatch::list)
                .containsExactly("alerts", "notifications", "notifications", "notifications");
    }

    @Test
    void listMustHaveTheExactNumberOfItems() throws Exception {
        passes(UNHEALTHY + """
                - at: 1s
                  expect: {notifications: [{receiver: pagerduty}, {receiver: slack}, {receiver: log}]}
                """);
        assertThat(fails(UNHEALTHY + "- {at: 1s, expect: {notifications: [{receiver: log}, {receiver: log}]}}")
                        .failures())
                .hasSize(3);
    }

    @Test
    void itemIsComparedInTheFieldsThatItNames() throws Exception {
        passes(UNHEALTHY + "- {at: 1s, expect: {alerts: [{state: firing}]}}");
        passes(UNHEALTHY + """
                - at: 1s
                  expect:
                    alerts:
                    - {alert_type: component_unhealthy, node: n1, subject: n1/store, severity: critical, stale: false,
                       value: null, escalation_level: 0, level: 0, cluster: default, labels: {}, acknowledged_by: null}
                """);
    }

    @Test
    void itemsMatchInAnyOrder() throws Exception {
        passes(UNHEALTHY + """
                - at: 1s
                  send: {type: component_health, node: n2, component: store, status: unhealthy, ttl: 12h}
                  expect:
                    alerts: [{alert_type: component_unhealthy}, {alert_type: component_unhealthy, node: n1}]
                """);
    }

    @Test
    void pendingAlertCountsOnlyWhenListed() throws Exception {
        String pending = """
                - at: 0s
                  send: {type: resource_usage, node: n1, resource_type: memory, usage_percent: 90, ttl: 1h}
                """;
        passes(pending + "- {at: 10s, expect: {alerts: []}}");
        passes(pending + "- {at: 10s, expect: {alerts: [{alert_type: memory_usage, state: pending}]}}");
    }

    @Test
    void alertsAreThoseThatChangedStateSinceTheLastExpect() throws Exception {
        passes(UNHEALTHY + """
                - {at: 1s, expect: {alerts: [{state: firing}]}}
                - {at: 20m, expect: {alerts: [], escalations: [{level: 1}, {level: 2}]}}
                """);
    }

    @Test
    void alertIsListedAsItIsNow() throws Exception {
        passes(UNHEALTHY + """
                - at: 10s
                  send: {type: component_health, node: n1, component: store, status: healthy, ttl: 12h}
                - at: 1m
                  expect: {alerts: [{state: resolved, resolved_because: "back to normal for 15s"}]}
                """);
    }

    @Test
    void silenceLastsFromOneTimeUntilAnother() throws Exception {
        passes(UNHEALTHY + """
                - at: 1s
                  silence: {matchers: [node=n1], from: 10s, until: 20s, message: new disks}
                  expect: {alerts: [{state: firing, suppression: null}]}
                - at: 15s
                  expect: {alerts: [{suppression: {kind: silence, comment: new disks}}]}
                - at: 20s
                  expect: {alerts: [{suppression: null}]}
                """);
    }

    @Test
    void acknowledgementMayUseTheNamesOfTheApi() throws Exception {
        passes(UNHEALTHY + """
                - at: 1s
                  ack: {alert_type: component_unhealthy, acknowledged_by: ann, ack_message: "on it", ack_for: 30m}
                  expect: {alerts: [{state: acknowledged, acknowledged_by: ann, ack_message: "on it"}]}
                - at: 2s
                  ack: {alert_type: component_unhealthy, by: bob}
                  expect: {alerts: []}
                - at: 31m
                  expect: {alerts: [{state: firing}]}
                """);
    }

    @Test
    void acknowledgementIsChangedAndWithdrawn() throws Exception {
        passes(UNHEALTHY + """
                - {at: 1s, ack: {node: n1, by: ann, for: 1m}}
                - {at: 2s, ack: {node: n1, by: ann, for: forever}}
                - {at: 5m, expect: {alerts: [{state: acknowledged}]}}
                - {at: 6m, unack: {node: n1, by: bob, message: asleep}, expect: {alerts: [{state: firing}]}}
                """);
    }

    @Test
    void expectIsTheLastActionOfItsEntry() throws Exception {
        passes("""
                - at: 5m
                  expect: {alerts: [{state: firing}]}
                  send: {type: component_health, node: n1, component: store, status: unhealthy, ttl: 12h}
                """);
    }

    @Test
    void everyIncludesBothEnds() throws Exception {
        CaseResult result = scenarios.run("""
                - at: 1m
                  every: {from: 10s, to: 40s, step: 15s, send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}}
                - at: 1m39s
                  expect: {alerts: []}
                - at: 1m41s
                  expect: {alerts: [{alert_type: node_silent}]}
                """);
        assertThat(result.failures()).isEmpty();
        assertThat(result.timeline().get(0)).contains("10s", "×3 until 40s");
    }

    @Test
    void everySendsLists() throws Exception {
        passes("""
                - at: 1m
                  every:
                    from: 0s
                    to: 1m
                    step: 10s
                    send:
                    - {type: component_health, node: n1, component: a, status: unhealthy}
                    - {type: component_health, node: n1, component: b, status: unhealthy}
                  expect: {alerts: [{subject: n1/a}, {subject: n1/b}]}
                """);
    }

    @Test
    void deadlinesBetweenEntriesTakeEffectAtTheirOwnTime() throws Exception {
        passes("""
                - at: 0s
                  send: {type: resource_usage, node: n1, resource_type: memory, usage_percent: 90, ttl: 12h}
                - at: 1h
                  expect:
                    notifications:
                    - {receiver: log, change: fired, level: 0, first: true}
                    - {receiver: slack, change: fired, level: 0}
                    - {receiver: log, change: escalated, level: 1, first: false}
                    - {receiver: slack, change: escalated, level: 1}
                """);
    }

    @Test
    void ackAppliesToTheMatchingAlert() throws Exception {
        passes(UNHEALTHY + """
                - at: 1s
                  send: {type: component_health, node: n2, component: store, status: unhealthy, ttl: 12h}
                - at: 2s
                  ack: {alert_type: component_unhealthy, node: n2, by: ann, message: "on it", for: 10m}
                - at: 2s
                  expect:
                    alerts:
                    - {node: n1, state: firing}
                    - {node: n2, state: acknowledged, acknowledged_by: ann, ack_message: "on it"}
                    escalations: []
                - at: 10m2s
                  expect: {alerts: [{node: n2, state: firing, acknowledged_by: null}], escalations: [{level: 1, node: n1}]}
                """);
    }

    @Test
    void ackThatMatchesTwoAlertsFails() throws Exception {
        assertThat(fails(UNHEALTHY + """
                        - at: 1s
                          send: {type: component_health, node: n2, component: store, status: unhealthy, ttl: 12h}
                        - at: 2s
                          ack: {alert_type: component_unhealthy}
                        """).failures())
                .singleElement()
                .asString()
                .contains(
                        "line 9, at 2s: ack: 2 open alerts match", "n1/store", "n2/store", "name node or subject too");
    }

    @Test
    void ackWithoutAMatchNamesTheOpenAlerts() throws Exception {
        assertThat(fails("""
                        - at: 0s
                          send: {type: resource_usage, node: n1, resource_type: memory, usage_percent: 90, ttl: 1h}
                          ack: {alert_type: memory_usage}
                        """).failures())
                .singleElement()
                .asString()
                .contains("no open alert matches alert_type=memory_usage", "open: memory_usage n1 (pending)");
        assertThat(fails("- {at: 0s, ack: {alert_type: memory_usage}}").failures())
                .singleElement()
                .asString()
                .contains("no alert is open");
    }

    @Test
    void resolveIsRefusedWhileAFreshReadingSupportsTheAlert() throws Exception {
        assertThat(fails(UNHEALTHY + "- {at: 1s, resolve: {alert_type: component_unhealthy, by: ann}}")
                        .failures())
                .singleElement()
                .asString()
                .contains("resolve: ", "cannot be resolved: a fresh reading supports it");
    }

    @Test
    void resolveEndsAStaleAlert() throws Exception {
        passes("""
                - at: 0s
                  send: {type: component_health, node: n1, component: store, status: unhealthy}
                - at: 5m
                  resolve: {alert_type: component_unhealthy, by: ann}
                  expect:
                    alerts:
                    - {alert_type: component_unhealthy, state: resolved, resolved_by: ann}
                    - {alert_type: node_silent, state: firing}
                """);
    }

    @Test
    void restartKeepsAlertsAndEscalations() throws Exception {
        CaseResult result = scenarios.run(UNHEALTHY + """
                - {at: 1s, expect: {alerts: [{state: firing}]}}
                - {at: 2s, restart: true, expect: {alerts: [], notifications: []}}
                - at: 3s
                  send: {type: component_health, node: n1, component: store, status: unhealthy, ttl: 12h}
                - {at: 5m1s, expect: {alerts: [], escalations: [{level: 1, to: [oncall]}]}}
                """);
        assertThat(result.failures()).isEmpty();
        assertThat(result.fired())
                .as("rules fired before and after the restart count together")
                .containsKeys("component is unhealthy", "critical and nobody answers for 5 minutes");
    }

    @Test
    void escalationNamesItsRecipients() throws Exception {
        assertThat(fails(UNHEALTHY + "- {at: 6m, expect: {escalations: [{level: 1, to: [oncall, manager]}]}}")
                        .failures())
                .containsExactly(
                        "line 6, at 6m: escalations: expected level=1 to=[oncall, manager], got level=1 to=[oncall]");
    }

    @Test
    void topologyIsThatOfTheCase() throws Exception {
        CaseResult result = scenarios.runFile("""
                cases:
                - name: two of three
                  clusters: {east: {nodes: [n1, n2, n3]}}
                  timeline:
                  - at: 0s
                    send:
                    - {type: component_health, cluster: east, node: n1, component: store, status: unhealthy, ttl: 1h}
                    - {type: component_health, cluster: east, node: n2, component: store, status: unhealthy, ttl: 1h}
                  - at: 6s
                    expect: {alerts: [{alert_type: quorum_lost, cluster: east, subject: east}, {node: n1}, {node: n2}]}
                """);
        assertThat(result.failures()).isEmpty();
    }

    @Test
    void messageMayHaveItsOwnTimestamp() throws Exception {
        passes(UNHEALTHY + """
                - at: 1m
                  send: {type: component_health, node: n1, component: store, status: healthy, timestamp: "2026-01-05T02:00:00Z", ttl: 1h}
                - at: 10m
                  expect: {alerts: [{state: firing}]}
                """);
    }

    @Test
    void timingsAndTracesCanBeSent() throws Exception {
        passes("""
                - at: 1m
                  every: {from: 0s, to: 1m, step: 1s, send: {type: timing, node: n1, operation: write, duration_ms: 3000}}
                  send: {type: debug_trace, node: n1, component: store, trace_type: gc, data: {}}
                - at: 10m
                  expect: {alerts: [{alert_type: node_silent}]}
                """);
    }
}

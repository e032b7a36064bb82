package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.check;
import static io.tocsin.monitor.SampleTelemetry.memory;
import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.monitor.port.Command;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A reload changes open alerts only as far as the changed rules explain. */
class RuleChangeTest {
    private static final String RULES = RuleTexts.LOG_RECEIVES_ALL + """
            rule "memory is above 85"
            when
                $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 85)
            then
                insertLogical(Finding.of("memory_usage", $u).warning("memory at " + fig($u.usagePercent())).value($u.usagePercent()).max(85).holdFor("30s").quietFor("15s"));
            end
            rule "memory is above 95"
            when
                $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 95)
            then
                insertLogical(Finding.of("memory_usage", $u).critical("memory at " + fig($u.usagePercent())).holdFor("30s").quietFor("15s"));
            end
            rule "check fails"
            when
                $c : HealthCheck(result == CheckResult.FAIL, fresh)
            then
                insertLogical(Finding.of("check_failed", $c).warning("fails"));
            end
            rule "node is silent"
            when
                $s : Source(check == null, silent)
            then
                insertLogical(Finding.of("node_silent", $s).warning("silent"));
            end
            rule "figure is far from its usual"
            when
                $t : Trend(metric == "requests", warm, value < baselineMean / 2)
            then
                insertLogical(Finding.of("requests_low", $t).warning("low"));
            end
            rule "not acknowledged"
            when
                $a : Alert(state == AlertState.FIRING, level < 3, alertType == "memory_usage")
            then
                insertLogical(new Escalation($a.id(), $a.level() + 1, minutes(5), List.of("pagerduty"), "not acknowledged"));
            end
            """;
    private static final String FAILS = """
            rule "another"
            when
                $m : Metric(100 / (int) value > 5)
            then
                insertLogical(Finding.of("metric_low", $m).warning("low"));
            end
            """;

    private static final Map<String, RuleSet> BOOKS = new HashMap<>();
    private MonitorFixture fixture;

    @BeforeEach
    void begin() throws Exception {
        fixture = new MonitorFixture(rules(RULES));
    }

    @AfterEach
    void end() {
        fixture.close();
    }

    @AfterAll
    static void discard() {
        BOOKS.values().forEach(RuleSet::close);
        BOOKS.clear();
    }

    private static RuleSet rules(String text) throws Exception {
        if (!BOOKS.containsKey(text)) {
            BOOKS.put(text, MonitorFixture.rules(text));
        }
        return BOOKS.get(text);
    }

    private void reload(double second, UnaryOperator<String> edit) throws Exception {
        String edited = edit.apply(RULES);
        fixture.reload(second, rules(edited));
    }

    private static UnaryOperator<String> replace(String from, String to) {
        return text -> {
            assertThat(text).contains(from);
            return text.replace(from, to);
        };
    }

    private Transition last(String type) {
        List<Transition> all = fixture.transitions(type);
        return all.get(all.size() - 1);
    }

    @Test
    void reloadResolvesOnlyAlertsThatTheNewRulesDoNotFind() throws Exception {
        fixture.put(0, memory("n1", 0, 89), memory("n2", 0, 93));
        fixture.advance(30);
        Map<String, Long> before = fixture.alerts().stream().collect(Collectors.toMap(Alert::id, Alert::revision));
        reload(40, replace("usagePercent > 85)", "usagePercent > 92)"));
        assertThat(fixture.alerts()).hasSize(1).allMatch(alert -> before.get(alert.id()) == alert.revision());
        assertThat(fixture.alert("memory_usage").subject()).isEqualTo("n2");
        assertThat(last("memory_usage").detail()).isEqualTo("policy changed");
        assertThat(last("memory_usage").cause()).isEqualTo(TransitionCause.RULES);
        assertThat(fixture.notified("memory_usage")).containsExactly("log FIRED", "log FIRED", "log RESOLVED");
    }

    @Test
    void resolvedAlertKeepsTheHashOfTheRulesThatOpenedIt() throws Exception {
        fixture.put(0, memory("n1", 0, 89));
        fixture.advance(30);
        String before = fixture.alert("memory_usage").ruleHash();
        reload(40, replace("usagePercent > 85)", "usagePercent > 92)"));
        Alert ended = fixture.changes.get(fixture.changes.size() - 1).alert();
        assertThat(ended.state()).isEqualTo(AlertState.RESOLVED);
        assertThat(ended.ruleHash()).isEqualTo(before);
    }

    @Test
    void milderLimitLowersTheSeverityOfAStaleAlert() throws Exception {
        fixture.put(0, memory("n1", 0, 96));
        fixture.advance(61);
        assertThat(fixture.alert("memory_usage").stale()).isTrue();
        reload(70, replace("usagePercent > 95)", "usagePercent > 97)"));
        assertThat(fixture.alert("memory_usage").severity()).isEqualTo(Severity.WARNING);
        assertThat(last("memory_usage").cause()).isEqualTo(TransitionCause.RULES);
        reload(80, text -> text);
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.FIRING);
    }

    @Test
    void newFindingHoldsFromTheReloadOn() throws Exception {
        fixture.put(0, memory("n1", 0, 70));
        fixture.advance(30);
        reload(40, replace("usagePercent > 85)", "usagePercent > 60)"));
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.PENDING);
        fixture.advance(69);
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.PENDING);
        fixture.put(69.5, memory("n1", 69.5, 70));
        fixture.advance(70);
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.FIRING);
        assertThat(fixture.alert("memory_usage").ruleHash())
                .isEqualTo(fixture.monitor().session().rules().hash());
    }

    @Test
    void pendingAlertKeepsItsHoldOrLapses() throws Exception {
        fixture.put(0, memory("n1", 0, 89), memory("n2", 0, 87));
        reload(20, replace("usagePercent > 85)", "usagePercent > 88)"));
        assertThat(fixture.alert("memory_usage").subject()).isEqualTo("n1");
        fixture.advance(29.9);
        assertThat(fixture.notified("memory_usage")).isEmpty();
        fixture.advance(30);
        assertThat(fixture.alert("memory_usage").firedAt()).isEqualTo(MonitorFixture.at(30));
        assertThat(fixture.notified("memory_usage")).containsExactly("log FIRED");
    }

    @Test
    void ruleRenamedWithItsLimitKeepsItsHold() throws Exception {
        fixture.put(0, memory("n1", 0, 89));
        reload(
                20,
                text -> text.replace("memory is above 85", "memory is above 80")
                        .replace("usagePercent > 85)", "usagePercent > 80)"));
        fixture.advance(29.9);
        assertThat(fixture.notified("memory_usage")).isEmpty();
        fixture.advance(30);
        assertThat(fixture.alert("memory_usage").firedAt()).isEqualTo(MonitorFixture.at(30));
    }

    @Test
    void reloadKeepsEscalationAndAcknowledgement() throws Exception {
        fixture.put(0, memory("n1", 0, 89), memory("n2", 0, 89));
        fixture.advance(30);
        String answered = fixture.alerts().stream()
                .filter(alert -> alert.subject().equals("n2"))
                .findFirst()
                .orElseThrow()
                .id();
        fixture.acknowledge(100, answered, "10m");
        reload(200, replace("> 85)", "> 86)"));
        reload(329, text -> text);
        assertThat(fixture.kinds("memory_usage"))
                .containsExactly("PENDING", "PENDING", "FIRED", "FIRED", "STALE", "STALE", "ACKNOWLEDGED");
        fixture.advance(330);
        assertThat(last("memory_usage").at()).isEqualTo(MonitorFixture.at(330));
        reload(400, replace("> 85)", "> 86)"));
        fixture.advance(630);
        assertThat(last("memory_usage").kind().name()).isEqualTo("ESCALATED");
        fixture.advance(700);
        assertThat(last("memory_usage").kind().name()).isEqualTo("ACK_EXPIRED");
        assertThat(last("memory_usage").at()).isEqualTo(MonitorFixture.at(700));
    }

    @Test
    void shorterEscalationIsAnnouncedOnceAtItsDueLevel() throws Exception {
        fixture.put(0, memory("n1", 0, 89));
        fixture.advance(30);
        reload(30 + 150, replace("minutes(5)", "minutes(1)"));
        assertThat(fixture.alert("memory_usage").level()).isEqualTo(2);
        assertThat(fixture.notified("memory_usage").stream().filter("pagerduty ESCALATED"::equals))
                .hasSize(1);
        assertThat(fixture.alert("memory_usage").nextEscalationAt()).isEqualTo(MonitorFixture.at(30 + 180));
    }

    @Test
    void reloadDoesNotEndARunningQuietTime() throws Exception {
        fixture.put(0, memory("n1", 0, 89));
        fixture.advance(30);
        fixture.put(40, memory("n1", 40, 50));
        reload(45, replace("> 85)", "> 70)"));
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.FIRING);
        fixture.advance(55);
        assertThat(last("memory_usage").detail()).isEqualTo("back to normal for 15s");
    }

    @Test
    void reloadKeepsReadingsAndSources() throws Exception {
        fixture.put(0, memory("n1", 0, 89));
        fixture.advance(31);
        reload(50, replace("> 85)", "> 86)"));
        fixture.advance(59.9);
        assertThat(fixture.alert("memory_usage").stale()).isFalse();
        assertThat(fixture.isOpen("node_silent")).isFalse();
        fixture.advance(60);
        assertThat(fixture.alert("memory_usage").stale()).isTrue();
        assertThat(fixture.isOpen("node_silent")).isTrue();
        reload(70, text -> text);
        assertThat(fixture.alert("memory_usage").stale()).isTrue();
        assertThat(fixture.isOpen("node_silent")).isTrue();
        assertThat(fixture.monitor().session().readings()).hasSize(1);
    }

    @Test
    void reloadKeepsTrends() throws Exception {
        for (int second = 0; second <= 1200; second += 10) {
            fixture.put(second, metric("n1", "requests", second, 100));
            if (second == 600) {
                reload(605, replace("> 85)", "> 86)"));
            }
        }
        fixture.put(1210, metric("n1", "requests", 1210, 10));
        assertThat(fixture.isOpen("requests_low")).isTrue();
        reload(1215, text -> text);
        assertThat(fixture.isOpen("requests_low")).isTrue();
        assertThat(fixture.kinds("requests_low")).containsExactly("FIRED");
        reload(1216, replace("\"requests\"", "\"replies\""));
        assertThat(last("requests_low").detail()).isEqualTo("policy changed");
    }

    @Test
    void reloadDoesNotReopenAResolvedAlert() throws Exception {
        fixture.put(0, memory("n1", 0, 89));
        fixture.advance(61);
        assertThat(fixture.alert("memory_usage").stale()).isTrue();
        fixture.resolve(62, fixture.alert("memory_usage").id());
        reload(63, replace("> 85)", "> 84)"));
        assertThat(fixture.isOpen("memory_usage")).isFalse();
    }

    @Test
    void unconfirmedAlertResolvesOnlyIfItsOwnRuleIsRemoved() throws Exception {
        fixture.put(0, check("n1", "c", 0, false));
        fixture.restart(10);
        assertThat(fixture.alert("check_failed").stale()).isTrue();
        reload(20, replace("> 85)", "> 86)"));
        assertThat(fixture.alert("check_failed").stale()).isTrue();
        reload(
                30,
                text -> text.substring(0, text.indexOf("rule \"check fails\""))
                        + text.substring(text.indexOf("rule \"node is silent\"")));
        assertThat(last("check_failed").detail()).isEqualTo("policy changed");
    }

    @Test
    void newRouteNotifiesItsReceiverOnly() throws Exception {
        fixture.put(0, memory("n1", 0, 89));
        fixture.advance(30);
        reload(40, text -> text + """
                rule "slack receives all"
                when
                    $a : Alert(state != AlertState.PENDING)
                then
                    insertLogical(new Route($a.id(), "slack"));
                end
                """);
        assertThat(fixture.notified("memory_usage")).containsExactly("log FIRED", "slack ROUTED");
    }

    @Test
    void reloadReleasesQuarantinedRules() throws Exception {
        reload(1, text -> text + FAILS);
        fixture.put(10, metric("n1", "m", 10, 0));
        assertThat(fixture.monitor().session().quarantined()).containsExactly("another");
        reload(20, text -> text + FAILS.replace("100 /", "100 / 1 + 0 *"));
        assertThat(fixture.monitor().session().quarantined()).isEmpty();
        assertThat(fixture.monitor().counters().faults()).isEmpty();
        assertThat(last("rule_quarantined").detail()).isEqualTo("policy changed");
    }

    @Test
    void ruleThatFailsAgainKeepsItsAlert() throws Exception {
        reload(1, text -> text + FAILS);
        fixture.put(10, metric("n1", "m", 10, 0));
        String id = fixture.alert("rule_quarantined").id();
        reload(20, text -> text + FAILS + "// an edit\n");
        assertThat(fixture.alert("rule_quarantined").id()).isEqualTo(id);
        assertThat(fixture.kinds("rule_quarantined")).containsExactly("FIRED");
    }

    @Test
    void failingNewRuleDoesNotAffectOthers() throws Exception {
        fixture.put(0, memory("n1", 0, 89), memory("n2", 0, 86), metric("n1", "m", 0, 0));
        fixture.advance(30);
        reload(40, replace("usagePercent > 85)", "usagePercent > 88)").andThen(text -> text + FAILS)::apply);
        assertThat(fixture.monitor().session().quarantined()).containsExactly("another");
        assertThat(fixture.alert("memory_usage").subject()).isEqualTo("n1");
        assertThat(fixture.alert("rule_quarantined").state()).isEqualTo(AlertState.FIRING);
        assertThat(fixture.kinds("memory_usage")).containsExactly("PENDING", "PENDING", "FIRED", "FIRED", "RESOLVED");
    }

    @Test
    void invalidRulesOnDiskAreAnAlertUntilTheyAreValid() {
        Command rejected = new Command.RulesVerdict(null, "threshold/memory.drl", 12, "threshold/memory.drl:12:5: no");
        fixture.monitor().execute(rejected, MonitorFixture.at(10));
        fixture.advance(10);
        Alert alert = fixture.alert("rules_rejected");
        assertThat(alert.state()).isEqualTo(AlertState.FIRING);
        assertThat(alert.message()).contains("memory.drl:12:5");
        fixture.monitor().execute(rejected, MonitorFixture.at(20));
        fixture.restart(30);
        assertThat(fixture.alert("rules_rejected").id()).isEqualTo(alert.id());
        fixture.monitor().execute(new Command.RulesVerdict(null, null, null, null), MonitorFixture.at(40));
        fixture.advance(40);
        assertThat(fixture.isOpen("rules_rejected")).isFalse();
        assertThat(fixture.notified("rules_rejected")).containsExactly("log FIRED", "log RESOLVED");
    }

    @Test
    void problemOfAMemberOutlastsARestartWhileTheMemberRepeatsIt() {
        String subject = "n1/accounts";
        fixture.monitor()
                .execute(new Command.MemberProblem(null, subject, "line 3 has mistakes", false), MonitorFixture.at(10));
        fixture.advance(90);
        fixture.restart(100);
        fixture.advance(140);
        fixture.monitor()
                .execute(
                        new Command.MemberProblem(null, subject, "line 3 has mistakes", false), MonitorFixture.at(150));
        fixture.advance(150, 400, 10);
        assertThat(fixture.notified("member_problem")).containsExactly("log FIRED");

        fixture.restart(500);
        fixture.advance(550);
        assertThat(fixture.isOpen("member_problem")).isTrue();
        fixture.advance(560);
        assertThat(fixture.isOpen("member_problem"))
                .as("not repeated within a minute")
                .isFalse();
    }

    @Test
    void problemOfAMemberEndsAsBackToNormal() {
        fixture.monitor()
                .execute(
                        new Command.MemberProblem(null, "m1/accounts", "line 3 has mistakes", false),
                        MonitorFixture.at(10));
        fixture.monitor().execute(new Command.MemberProblem(null, "m1/accounts", null, false), MonitorFixture.at(20));
        fixture.advance(20);

        assertThat(fixture.resolved())
                .extracting(life -> life.alert().resolution().because())
                .containsExactly("back to normal");
    }
}

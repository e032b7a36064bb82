package io.tocsin.monitor.alert;

import static io.tocsin.model.AlertState.ACKNOWLEDGED;
import static io.tocsin.model.AlertState.FIRING;
import static io.tocsin.model.AlertState.PENDING;
import static io.tocsin.model.AlertState.RESOLVED;
import static io.tocsin.model.Severity.CRITICAL;
import static io.tocsin.model.Severity.WARNING;
import static io.tocsin.monitor.alert.SampleAlerts.KEY;
import static io.tocsin.monitor.alert.SampleAlerts.NOW;
import static io.tocsin.monitor.alert.SampleAlerts.RULES_THEN;
import static io.tocsin.monitor.alert.SampleAlerts.acknowledged;
import static io.tocsin.monitor.alert.SampleAlerts.firing;
import static io.tocsin.monitor.alert.SampleAlerts.pending;
import static io.tocsin.monitor.alert.SampleAlerts.resolved;
import static io.tocsin.monitor.alert.SampleAlerts.standing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Escalation;
import io.tocsin.model.Severity;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.StateHistory;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The state table of {@link Lifecycle}, row by row. */
class LifecycleTest {
    private static final Lifecycle LIFECYCLE = new Lifecycle("hash2");
    private static final List<ActiveFinding> NONE = List.of();
    private static final List<ActiveFinding> WARN = List.of(standing("r", WARNING, "0s"));
    private static final List<StoredFinding> LOST =
            List.of(standing("r", WARNING, "0s").because().lost(NOW, List.of()));
    private static final List<ActiveFinding> CRIT = List.of(standing("r2", CRITICAL, "0s"));
    private static final List<ActiveFinding> BOTH =
            List.of(standing("r", WARNING, "0s"), standing("r2", CRITICAL, "0s"));

    private static Signal.Findings findings(
            List<ActiveFinding> standing,
            List<StoredFinding> lost,
            TransitionCause cause,
            Boolean fresh,
            boolean expired,
            Instant validUntil) {
        return new Signal.Findings(standing, lost, cause, fresh, expired, null, one -> validUntil, null);
    }

    private static Signal.Findings findings(List<ActiveFinding> standing, TransitionCause cause, Boolean fresh) {
        return findings(standing, List.of(), cause, fresh, false, NOW.plusSeconds(60));
    }

    private static Signal.Findings reading(List<ActiveFinding> standing) {
        return findings(standing, TransitionCause.READING, standing.isEmpty() ? null : true);
    }

    private static Signal.Findings rulesChanged() {
        return findings(NONE, TransitionCause.RULES, null);
    }

    private static Signal.Findings lost(TransitionCause cause) {
        return findings(NONE, LOST, cause, null, false, null);
    }

    private static Signal.Findings expired() {
        return findings(NONE, LOST, TransitionCause.DEADLINE, null, true, null);
    }

    private static Signal ack(String lasts) {
        Duration time = lasts == null ? null : io.tocsin.model.Text.duration(lasts);
        return new Signal.Acknowledge("ann", "on it", time, false, null);
    }

    private static Signal escalate(String... to) {
        return new Signal.Escalate(
                List.of(new Escalation(KEY.id(1), 1, Duration.ofMinutes(5), List.of(to), "not acknowledged")),
                NOW,
                false,
                null,
                null);
    }

    static Stream<Arguments> rows() {
        return Stream.of(
                arguments("hold is over", pending(30), reading(WARN), FIRING, "FIRED"),
                arguments(
                        "hold is not over", pending(10), reading(List.of(standing("r", WARNING, "30s"))), PENDING, ""),
                arguments("pending, findings end by a fresh reading", pending(10), reading(NONE), RESOLVED, "LAPSED"),
                arguments(
                        "pending, findings end by a change of rules", pending(10), rulesChanged(), RESOLVED, "LAPSED"),
                arguments(
                        "pending, findings end because readings are missing",
                        pending(10),
                        lost(TransitionCause.EXPIRY),
                        PENDING,
                        "STALE"),
                arguments("pending, nothing reported for stale_after", pending(10), expired(), RESOLVED, "LAPSED"),
                arguments("next escalation is due", firing(), escalate("oncall"), FIRING, "ESCALATED"),
                arguments("acknowledged", firing(), ack(null), ACKNOWLEDGED, "ACKNOWLEDGED"),
                arguments("acknowledged again", acknowledged(null), ack("1h"), ACKNOWLEDGED, ""),
                arguments(
                        "next escalation is due, but acknowledged",
                        acknowledged(null),
                        escalate("x"),
                        ACKNOWLEDGED,
                        ""),
                arguments(
                        "acknowledgement never expires",
                        acknowledged(null),
                        new Signal.CheckAckExpiry(),
                        ACKNOWLEDGED,
                        ""),
                arguments(
                        "acknowledgement has not expired",
                        acknowledged("10m"),
                        new Signal.CheckAckExpiry(),
                        ACKNOWLEDGED,
                        ""),
                arguments(
                        "acknowledgement expires",
                        acknowledged("0s"),
                        new Signal.CheckAckExpiry(),
                        FIRING,
                        "ACK_EXPIRED"),
                arguments("no acknowledgement to expire", firing(), new Signal.CheckAckExpiry(), FIRING, ""),
                arguments("severity rises", firing(), reading(BOTH), FIRING, "RAISED"),
                arguments("severity rises while acknowledged", acknowledged(null), reading(CRIT), FIRING, "RAISED"),
                arguments("severity falls", SampleAlerts.with(firing(), CRITICAL), reading(WARN), FIRING, "FELL"),
                arguments(
                        "severity would fall because readings are missing",
                        SampleAlerts.with(firing(), CRITICAL),
                        findings(
                                WARN,
                                List.of(CRIT.get(0).because().lost(NOW, List.of())),
                                TransitionCause.EXPIRY,
                                true,
                                false,
                                NOW),
                        FIRING,
                        ""),
                arguments(
                        "the worse finding ended, the other has no readings",
                        SampleAlerts.stale(SampleAlerts.with(firing(), CRITICAL)),
                        lost(TransitionCause.READING),
                        FIRING,
                        "FELL"),
                arguments(
                        "severity falls while acknowledged",
                        SampleAlerts.with(acknowledged(null), CRITICAL),
                        reading(WARN),
                        ACKNOWLEDGED,
                        "FELL"),
                arguments("findings are unchanged", firing(), reading(WARN), FIRING, ""),
                arguments("firing, findings end by a fresh reading", firing(), reading(NONE), RESOLVED, "RESOLVED"),
                arguments(
                        "acknowledged, findings end by a fresh reading",
                        acknowledged(null),
                        reading(NONE),
                        RESOLVED,
                        "RESOLVED"),
                arguments("firing, findings end by a change of rules", firing(), rulesChanged(), RESOLVED, "RESOLVED"),
                arguments(
                        "acknowledged, findings end by a change of rules",
                        acknowledged("1h"),
                        rulesChanged(),
                        RESOLVED,
                        "RESOLVED"),
                arguments("findings end by the time to live", firing(), lost(TransitionCause.EXPIRY), FIRING, "STALE"),
                arguments(
                        "findings end by a restore",
                        acknowledged(null),
                        lost(TransitionCause.RESTORE),
                        ACKNOWLEDGED,
                        "STALE"),
                arguments("findings end at a deadline", firing(), lost(TransitionCause.DEADLINE), FIRING, "STALE"),
                arguments(
                        "findings end by a command on another alert",
                        firing(),
                        lost(TransitionCause.COMMAND),
                        FIRING,
                        "STALE"),
                arguments("stale already", SampleAlerts.stale(firing()), lost(TransitionCause.EXPIRY), FIRING, ""),
                arguments("readings expire", firing(), findings(WARN, TransitionCause.EXPIRY, false), FIRING, "STALE"),
                arguments("readings are fresh again", SampleAlerts.stale(firing()), reading(WARN), FIRING, "FRESH"),
                arguments("nothing reported for stale_after", firing(), expired(), RESOLVED, "RESOLVED"),
                arguments(
                        "acknowledged, nothing reported for stale_after",
                        acknowledged(null),
                        expired(),
                        RESOLVED,
                        "RESOLVED"),
                arguments("a user resolves", firing(), new Signal.Resolve("ann", null), RESOLVED, "RESOLVED"),
                arguments(
                        "a user resolves while acknowledged",
                        acknowledged("1h"),
                        new Signal.Resolve("ann", null),
                        RESOLVED,
                        "RESOLVED"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void decides(String row, StoredAlert given, Signal signal, AlertState state, String kinds) {
        Decision decision = LIFECYCLE.decide(given, signal, NOW);
        if (kinds.isEmpty()) {
            assertThat(SampleAlerts.transitions(decision)).isEmpty();
            assertThat(SampleAlerts.after(decision, given).alert().state()).isEqualTo(state);
            assertThat(SampleAlerts.after(decision, given).alert().revision())
                    .isEqualTo(given.alert().revision());
            return;
        }
        Decision.Changed changed = (Decision.Changed) decision;
        Alert alert = changed.life().alert();
        assertThat(alert.state()).isEqualTo(state);
        assertThat(changed.transitions().stream().map(t -> t.kind().name())).containsExactly(kinds);
        assertThat(changed.discarded()).isEqualTo(kinds.equals("LAPSED"));
        Transition transition = changed.transitions().get(0);
        assertThat(transition.alertId())
                .isEqualTo(alert.id())
                .isEqualTo(given.alert().id());
        assertThat(transition.at()).isEqualTo(NOW).isEqualTo(alert.updatedAt());
        assertThat(transition.revision()).isEqualTo(alert.revision());
        assertThat(alert.revision()).isEqualTo(given.alert().revision() + 1);
        assertThat(alert.ruleHash())
                .as("the rules that its reasons are from")
                .isEqualTo(
                        signal instanceof Signal.Findings findings
                                        && !findings.standing().isEmpty()
                                ? "hash2"
                                : RULES_THEN);
        assertThat(alert.resolution() != null).isEqualTo(state == RESOLVED);
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                arguments("acknowledge a pending alert", pending(0), ack(null), "is pending: it has not fired yet"),
                arguments(
                        "resolve a pending alert",
                        pending(0),
                        new Signal.Resolve("ann", null),
                        "is pending: it has not fired yet"),
                arguments(
                        "resolve against a fresh reading",
                        firing(),
                        new Signal.Resolve("ann", "memory at 90 %"),
                        "cannot be resolved: memory at 90 %"),
                arguments(
                        "resolve an acknowledged alert against a fresh reading",
                        acknowledged(null),
                        new Signal.Resolve("ann", "x"),
                        "cannot be resolved: x"),
                arguments("acknowledge a resolved alert", resolved(), ack(null), "is resolved: back to normal"),
                arguments(
                        "resolve a resolved alert",
                        resolved(),
                        new Signal.Resolve("ann", null),
                        "is resolved: back to normal"),
                arguments("escalate a resolved alert", resolved(), escalate("x"), "is resolved: back to normal"),
                arguments("findings for a resolved alert", resolved(), reading(WARN), "is resolved: back to normal"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("refusals")
    void refuses(String row, StoredAlert given, Signal signal, String reason) {
        assertThat(LIFECYCLE.decide(given, signal, NOW))
                .isInstanceOfSatisfying(
                        Decision.Refused.class,
                        refused -> assertThat(refused.reason())
                                .contains(given.alert().id())
                                .contains(reason));
    }

    @Test
    void findingFiresAfterItsHold() {
        Decision.Changed fired = (Decision.Changed) LIFECYCLE.open(
                KEY,
                new Lifecycle.Predecessors(3, 0, StateHistory.NONE, null),
                reading(List.of(standing("r", WARNING, "0s"))),
                NOW);
        assertThat(fired.life().alert().state()).isEqualTo(FIRING);
        assertThat(fired.life().alert().id()).isEqualTo(KEY.id(3)).endsWith("-3");
        assertThat(fired.life().alert().firedAt()).isEqualTo(NOW);
        assertThat(fired.life().alert().revision()).isEqualTo(1);
        Decision.Changed waits = (Decision.Changed) LIFECYCLE.open(
                KEY,
                new Lifecycle.Predecessors(1, 0, StateHistory.NONE, null),
                reading(List.of(standing("r", WARNING, "30s"))),
                NOW);
        assertThat(waits.life().alert().state()).isEqualTo(PENDING);
        assertThat(waits.life().alert().firedAt()).isNull();
        assertThat(Lifecycle.nextHoldEnd(waits.life(), List.of(standing("r", WARNING, "30s")), NOW))
                .isEqualTo(NOW.plusSeconds(30));
    }

    @Test
    void severityCountsOnlyFindingsWhoseHoldIsOver() {
        var standing = List.of(standing("r", WARNING, "0s"), standing("r2", CRITICAL, "60s"));
        Decision.Changed opened = (Decision.Changed)
                LIFECYCLE.open(KEY, new Lifecycle.Predecessors(1, 0, StateHistory.NONE, null), reading(standing), NOW);
        assertThat(opened.life().alert().severity()).isEqualTo(WARNING);
        Instant then = NOW.plusSeconds(60);
        assertThat(SampleAlerts.transitions(LIFECYCLE.decide(opened.life(), reading(standing), then.minusMillis(1))))
                .isEmpty();
        Decision.Changed raised = (Decision.Changed) LIFECYCLE.decide(opened.life(), reading(standing), then);
        assertThat(raised.life().alert().severity()).isEqualTo(CRITICAL);
    }

    @Test
    void holdContinuesWhileTheValueChanges() {
        Decision.Changed opened = (Decision.Changed) LIFECYCLE.open(
                KEY,
                new Lifecycle.Predecessors(1, 0, StateHistory.NONE, null),
                reading(List.of(standing("r", WARNING, "30s", "at 86"))),
                NOW);
        var other = List.of(standing("r", WARNING, "30s", "at 91"));
        assertThat(LIFECYCLE.decide(opened.life(), reading(other), NOW.plusSeconds(20)))
                .isInstanceOf(Decision.NothingToStore.class);
        assertThat(SampleAlerts.state(
                        LIFECYCLE.decide(opened.life(), reading(other), NOW.plusSeconds(30)), opened.life()))
                .isEqualTo(FIRING);
    }

    @Test
    void everySeverityOfARuleHasItsOwnHold() {
        Decision.Changed opened = (Decision.Changed) LIFECYCLE.open(
                KEY,
                new Lifecycle.Predecessors(1, 0, StateHistory.NONE, null),
                reading(List.of(standing("r", WARNING, "30s"))),
                NOW);
        var worse = List.of(standing("r", CRITICAL, "30s"));
        StoredAlert then =
                SampleAlerts.after(LIFECYCLE.decide(opened.life(), reading(worse), NOW.plusSeconds(20)), opened.life());
        assertThat(SampleAlerts.state(LIFECYCLE.decide(then, reading(worse), NOW.plusSeconds(30)), then))
                .isEqualTo(PENDING);
        assertThat(SampleAlerts.state(LIFECYCLE.decide(then, reading(worse), NOW.plusSeconds(50)), then))
                .isEqualTo(FIRING);
    }

    @Test
    void risingSeverityRestartsEscalationAndRemovesTheAcknowledgement() {
        StoredAlert high = SampleAlerts.level(acknowledged("1h"), 3);
        Alert alert = SampleAlerts.after(LIFECYCLE.decide(high, reading(CRIT), NOW), high)
                .alert();
        assertThat(alert.level()).isZero();
        assertThat(alert.levelSince()).isEqualTo(NOW);
        assertThat(alert.ack()).isNull();
    }

    @Test
    void fallingSeverityKeepsTheEscalationLevel() {
        StoredAlert high = SampleAlerts.with(SampleAlerts.level(firing(), 2), CRITICAL);
        Alert alert = SampleAlerts.after(LIFECYCLE.decide(high, reading(WARN), NOW), high)
                .alert();
        assertThat(alert.level()).isEqualTo(2);
        assertThat(alert.levelSince()).isEqualTo(high.alert().levelSince());
        assertThat(alert.severity()).isEqualTo(WARNING);
    }

    @Test
    void escalationMergesTheReceiversOfAllItsOrders() {
        var orders = List.of(
                new Escalation("x", 1, Duration.ZERO, List.of("a", "b"), "first"),
                new Escalation("x", 1, Duration.ZERO, List.of("b", "c"), "second"));
        Decision.Changed changed =
                (Decision.Changed) LIFECYCLE.decide(firing(), new Signal.Escalate(orders, NOW, false, null, null), NOW);
        assertThat(changed.transitions().get(0).to()).containsExactly("a", "b", "c");
        assertThat(changed.transitions().get(0).detail()).isEqualTo("first");
        assertThat(changed.life().tracking().escalatedTo()).containsExactlyInAnyOrder("a", "b", "c");
        assertThat(changed.life().alert().level()).isEqualTo(1);
        assertThat(changed.life().alert().levelSince()).isEqualTo(NOW);
    }

    @Test
    void expiredAcknowledgementRestartsTheSameLevel() {
        StoredAlert life = SampleAlerts.level(acknowledged("0s"), 2);
        Alert alert = SampleAlerts.after(LIFECYCLE.decide(life, new Signal.CheckAckExpiry(), NOW), life)
                .alert();
        assertThat(alert.level()).isEqualTo(2);
        assertThat(alert.levelSince()).isEqualTo(NOW);
        assertThat(alert.ack()).isNull();
    }

    @Test
    void alertResolvesAfterAQuietTimeWithoutFindings() {
        StoredAlert quiet = SampleAlerts.quiet(firing(), "20s");
        StoredAlert clear = SampleAlerts.after(LIFECYCLE.decide(quiet, reading(NONE), NOW), quiet);
        assertThat(clear.alert().state()).isEqualTo(FIRING);
        assertThat(clear.tracking().clearSince()).isEqualTo(NOW);
        Instant then = NOW.plusSeconds(20);
        assertThat(SampleAlerts.state(
                        LIFECYCLE.decide(clear, findings(NONE, TransitionCause.DEADLINE, null), then.minusMillis(1)),
                        clear))
                .isEqualTo(FIRING);
        Decision.Changed over =
                (Decision.Changed) LIFECYCLE.decide(clear, findings(NONE, TransitionCause.DEADLINE, null), then);
        assertThat(over.life().alert().resolution().because()).isEqualTo("back to normal for 20s");
        StoredAlert again = SampleAlerts.after(LIFECYCLE.decide(clear, reading(WARN), NOW.plusSeconds(10)), clear);
        assertThat(again.tracking().clearSince()).isNull();
        assertThat(SampleAlerts.state(
                        LIFECYCLE.decide(again, findings(WARN, TransitionCause.DEADLINE, true), then), again))
                .isEqualTo(FIRING);
    }

    @ParameterizedTest
    @CsvSource({
        "a reading that was valid until the hold ended, -70, , FIRING",
        "a reading that expired before, -71, , PENDING",
        "a reading that arrived since, 5, , FIRING",
        "no reading is needed, , , FIRING",
        "no reading could arrive when the hold ended, -15, -10, PENDING",
        "a reading that is valid when readings can arrive again, 0, -10, FIRING"
    })
    void holdEndsOnEvidence(String name, Integer validUntil, Integer noReadingsUntil, AlertState state) {
        StoredAlert life = SampleAlerts.holding(pending(100), "r", WARNING, NOW.minusSeconds(100));
        var findings = new Signal.Findings(
                List.of(standing("r", WARNING, "30s")),
                List.of(),
                TransitionCause.DEADLINE,
                false,
                false,
                fromNow(noReadingsUntil),
                one -> fromNow(validUntil),
                null);
        assertThat(SampleAlerts.state(LIFECYCLE.decide(life, findings, NOW), life))
                .as(name)
                .isEqualTo(state);
    }

    private static Instant fromNow(Integer seconds) {
        return seconds == null ? null : NOW.plusSeconds(seconds);
    }

    @Test
    void severityRisesOnEvidenceOnly() {
        var silent = findings(BOTH, List.of(), TransitionCause.DEADLINE, false, false, NOW.minusSeconds(1));
        assertThat(SampleAlerts.after(LIFECYCLE.decide(firing(), silent, NOW), firing())
                        .alert()
                        .severity())
                .isEqualTo(WARNING);
        StoredAlert critical = SampleAlerts.with(firing(), CRITICAL);
        assertThat(SampleAlerts.after(LIFECYCLE.decide(critical, silent, NOW), critical)
                        .alert()
                        .severity())
                .as("it does not fall either")
                .isEqualTo(CRITICAL);
    }

    @Test
    void everyResolutionHasAReason() {
        assertThat(because(reading(NONE))).isEqualTo("back to normal");
        assertThat(because(rulesChanged())).isEqualTo("policy changed");
        assertThat(because(expired())).startsWith("no news since stale_after");
        assertThat(because(new Signal.Resolve("ann", null))).isEqualTo("resolved by ann");
    }

    private static String because(Signal signal) {
        return SampleAlerts.after(LIFECYCLE.decide(firing(), signal, NOW), firing())
                .alert()
                .resolution()
                .because();
    }

    @Test
    void alertExpiresUnlessAFreshReadingSupportsIt() {
        var stale = findings(WARN, List.of(), TransitionCause.DEADLINE, false, true, NOW);
        assertThat(SampleAlerts.state(LIFECYCLE.decide(firing(), stale, NOW), firing()))
                .isEqualTo(RESOLVED);
        var fresh = findings(WARN, List.of(), TransitionCause.DEADLINE, true, true, NOW);
        assertThat(SampleAlerts.state(LIFECYCLE.decide(firing(), fresh, NOW), firing()))
                .isEqualTo(FIRING);
    }

    @Test
    void decisionsDoNotChangeTheirInput() {
        StoredAlert given = firing();
        LIFECYCLE.decide(given, reading(BOTH), NOW);
        LIFECYCLE.decide(given, escalate("x"), NOW);
        assertThat(given).isEqualTo(firing());
        assertThat(given.alert().ruleHash()).isEqualTo(RULES_THEN);
    }

    @Test
    void worstFindingIsFirstAmongTheReasons() {
        Decision.Changed raised = (Decision.Changed) LIFECYCLE.decide(firing(), reading(BOTH), NOW);
        assertThat(raised.life().alert().symptom().rules().stream().map(r -> r.name()))
                .containsExactly("r2", "r");
        assertThat(raised.life().because().stream().map(b -> b.severity())).containsExactly(CRITICAL, WARNING);
        assertThat(raised.life().alert().severity()).isSameAs(Severity.CRITICAL);
    }
}

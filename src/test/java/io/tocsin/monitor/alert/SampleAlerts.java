package io.tocsin.monitor.alert;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Finding;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Resolution;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Alerts in every state, for tests. */
public final class SampleAlerts {
    public static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    static final AlertKey KEY = new AlertKey("default", "memory_usage", "n1");
    static final String RULES_THEN = "hash1";

    private SampleAlerts() {}

    static ActiveFinding standing(String rule, Severity severity, String holdFor) {
        return standing(rule, severity, holdFor, severity.wire());
    }

    static ActiveFinding standing(String rule, Severity severity, String holdFor, String message) {
        Finding finding =
                Finding.of("memory_usage", "n1").severity(severity, message).holdFor(holdFor);
        return new ActiveFinding(finding, new RuleRef(rule, "x.drl", 1), List.of(), 0);
    }

    private static StoredAlert life(AlertState state, int seconds, Ack ack, Resolution resolution) {
        Instant since = NOW.minusSeconds(seconds);
        Alert alert = AlertBuilder.of(KEY, since)
                .rules(new RuleRef("r", "x.drl", 1))
                .state(state)
                .firedAt(state == AlertState.PENDING ? null : since)
                .ack(ack)
                .resolution(resolution)
                .ruleHash(RULES_THEN)
                .alert();
        var holds = List.of(new LifecycleState.Hold("r", Severity.WARNING, since));
        return new StoredAlert(alert, ModelFixtures.tracking(1, holds, null, Set.of("log"), Set.of()), List.of());
    }

    /** An alert that has been pending for some seconds. */
    public static StoredAlert pending(int seconds) {
        return life(AlertState.PENDING, seconds, null, null);
    }

    public static StoredAlert firing() {
        return life(AlertState.FIRING, 60, null, null);
    }

    public static StoredAlert acknowledged(String lasts) {
        Instant expires = lasts == null ? null : NOW.plus(Text.duration(lasts));
        return life(AlertState.ACKNOWLEDGED, 60, new Ack(NOW.minusSeconds(30), "bob", "", expires, false), null);
    }

    public static StoredAlert resolved() {
        return life(AlertState.RESOLVED, 60, null, new Resolution(NOW.minusSeconds(5), "back to normal", null));
    }

    private static StoredAlert with(StoredAlert life, UnaryOperator<AlertBuilder> change) {
        return life.with(change.apply(AlertBuilder.like(life.alert())).alert());
    }

    static StoredAlert with(StoredAlert life, Severity severity) {
        return with(life, alert -> alert.severity(severity));
    }

    static StoredAlert quiet(StoredAlert life, String quietFor) {
        return with(life, alert -> alert.quietFor(Text.duration(quietFor)));
    }

    static StoredAlert level(StoredAlert life, int level) {
        return with(life, alert -> alert.level(level));
    }

    static StoredAlert stale(StoredAlert life) {
        return with(life, AlertBuilder::stale);
    }

    static StoredAlert holding(StoredAlert life, String rule, Severity severity, Instant since) {
        LifecycleState t = life.tracking();
        var holds = List.of(new LifecycleState.Hold(rule, severity, since));
        return new StoredAlert(
                life.alert(),
                ModelFixtures.tracking(t.life(), holds, t.clearSince(), t.heard(), t.escalatedTo()),
                life.because());
    }

    public static StoredAlert heard(StoredAlert life, Set<String> heard, Set<String> escalatedTo) {
        LifecycleState t = life.tracking();
        return new StoredAlert(
                life.alert(),
                ModelFixtures.tracking(t.life(), t.holds(), t.clearSince(), heard, escalatedTo),
                life.because());
    }

    static List<Transition> transitions(Decision decision) {
        return decision instanceof Decision.Changed changed ? changed.transitions() : List.of();
    }

    static StoredAlert after(Decision decision, StoredAlert before) {
        return decision instanceof Decision.Changed changed ? changed.life() : before;
    }

    static AlertState state(Decision decision, StoredAlert before) {
        return after(decision, before).alert().state();
    }
}

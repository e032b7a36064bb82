package io.tocsin.model;

import io.tocsin.tracking.Episode;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.RecoveryLog;
import io.tocsin.tracking.StateHistory;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds an alert from what a test sets; everything else has a simple default. */
public final class AlertBuilder {
    private final AlertKey key;
    private String id;
    private String node;
    private Map<String, String> labels = Map.of();
    private Severity severity = Severity.WARNING;
    private String message = "warning";
    private Double value;
    private Double limit;
    private LimitType limitType;
    private Map<String, Object> context = Map.of();
    private Duration quietFor = Duration.ZERO;
    private String runbook;
    private List<RuleRef> rules = List.of();
    private AlertState state = AlertState.FIRING;
    private boolean stale;
    private boolean degraded;
    private int level;
    private Instant levelSince;
    private Instant nextEscalationAt;
    private Instant since;
    private Instant firedAt;
    private Ack ack;
    private Resolution resolution;
    private Instant updatedAt;
    private long revision = 1;
    private String ruleHash = "hash";
    private String firedMessage;
    private Double firedValue;

    private AlertBuilder(AlertKey key) {
        this.key = key;
    }

    /** The first life of a key: a warning that fires since an instant, about a node called like its subject. */
    public static AlertBuilder of(AlertKey key, Instant since) {
        AlertBuilder alert = new AlertBuilder(key);
        alert.id = key.id(1);
        alert.node = key.subject();
        alert.since = since;
        alert.levelSince = since;
        alert.firedAt = since;
        alert.updatedAt = since;
        return alert;
    }

    public static AlertBuilder like(Alert other) {
        AlertBuilder alert = new AlertBuilder(other.key());
        alert.id = other.id();
        alert.node = other.node();
        alert.labels = other.labels();
        alert.symptom(other.symptom());
        alert.state = other.state();
        alert.stale = other.stale();
        alert.degraded = other.degraded();
        alert.level = other.level();
        alert.levelSince = other.levelSince();
        alert.nextEscalationAt = other.nextEscalationAt();
        alert.since = other.since();
        alert.firedAt = other.firedAt();
        alert.ack = other.ack();
        alert.resolution = other.resolution();
        alert.updatedAt = other.updatedAt();
        alert.revision = other.revision();
        alert.ruleHash = other.ruleHash();
        alert.firedMessage = other.firedMessage();
        alert.firedValue = other.firedValue();
        return alert;
    }

    private void symptom(Symptom symptom) {
        severity = symptom.severity();
        message = symptom.message();
        value = symptom.value();
        limit = symptom.limit();
        limitType = symptom.limitType();
        context = symptom.context();
        quietFor = symptom.quietFor();
        runbook = symptom.runbook();
        rules = symptom.rules();
    }

    public AlertBuilder id(String id) {
        this.id = id;
        return this;
    }

    public AlertBuilder node(String node) {
        this.node = node;
        return this;
    }

    public AlertBuilder labels(Map<String, String> labels) {
        this.labels = labels;
        return this;
    }

    public AlertBuilder says(Severity severity, String message) {
        this.severity = severity;
        this.message = message;
        return this;
    }

    public AlertBuilder severity(Severity severity) {
        return says(severity, message);
    }

    public AlertBuilder value(double value, Double limit, LimitType type) {
        this.value = value;
        this.limit = limit;
        this.limitType = type;
        return this;
    }

    public AlertBuilder context(Map<String, Object> context) {
        this.context = context;
        return this;
    }

    public AlertBuilder quietFor(Duration quietFor) {
        this.quietFor = quietFor;
        return this;
    }

    public AlertBuilder runbook(String runbook) {
        this.runbook = runbook;
        return this;
    }

    public AlertBuilder rules(RuleRef... rules) {
        this.rules = List.of(rules);
        return this;
    }

    public AlertBuilder state(AlertState state) {
        this.state = state;
        return this;
    }

    public AlertBuilder stale() {
        this.stale = true;
        return this;
    }

    public AlertBuilder level(int level) {
        this.level = level;
        return this;
    }

    public AlertBuilder firedAt(Instant firedAt) {
        this.firedAt = firedAt;
        return this;
    }

    public AlertBuilder firedWith(String message, Double value) {
        this.firedMessage = message;
        this.firedValue = value;
        return this;
    }

    public AlertBuilder ack(Ack ack) {
        this.ack = ack;
        return this;
    }

    public AlertBuilder resolution(Resolution resolution) {
        this.resolution = resolution;
        return this;
    }

    public AlertBuilder revision(long revision, Instant updatedAt) {
        this.revision = revision;
        this.updatedAt = updatedAt;
        return this;
    }

    public AlertBuilder ruleHash(String ruleHash) {
        this.ruleHash = ruleHash;
        return this;
    }

    public Alert alert() {
        Symptom symptom = new Symptom(severity, message, value, limit, limitType, context, quietFor, runbook, rules);
        return new Alert(
                id,
                key,
                node,
                labels,
                symptom,
                state,
                stale,
                degraded,
                level,
                levelSince,
                nextEscalationAt,
                since,
                firedAt,
                ack,
                resolution,
                updatedAt,
                revision,
                ruleHash,
                firedMessage,
                firedValue,
                null,
                null,
                List.of());
    }

    /** It with the tracking data of a first life without notifications. */
    public StoredAlert life(StoredFinding... because) {
        return new StoredAlert(
                alert(), ModelFixtures.tracking(1, List.of(), null, Set.of(), Set.of()), List.of(because));
    }

    /** The same alert as the one with a number among those of an episode. */
    public static StoredAlert inEpisode(StoredAlert life, long number, Episode episode) {
        LifecycleState tracking = new LifecycleState(
                number,
                List.of(),
                null,
                Set.of(),
                Set.of(),
                Set.of(),
                RecoveryLog.NONE,
                StateHistory.NONE,
                Set.of(),
                Map.of(),
                EscalationSchedule.NONE,
                List.of(),
                PagingState.NONE,
                episode,
                List.of(),
                GroupState.NONE);
        return new StoredAlert(life.alert(), tracking, life.because());
    }
}

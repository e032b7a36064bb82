package io.tocsin.bus;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertNames;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.LimitType;
import io.tocsin.model.Resolution;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.model.Symptom;
import io.tocsin.model.TeamAcks;
import io.tocsin.model.Wire;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Alerts, their history and notifications as JSON. */
public final class AlertJson {
    private static final Choices<Severity> SEVERITY = Choices.of(Severity.values());
    private static final Choices<AlertState> STATE = Choices.of(AlertState.values());
    private static final Choices<Suppression.Kind> SUPPRESSION = Choices.of(Suppression.Kind.values());
    private static final Choices<LimitType> LIMIT_TYPE = Choices.of(LimitType.values());

    /** The field of a suppression that only stored alerts have. */
    public static final String WAIT_AFTER = "wait_after";

    /** Another such field, which is absent unless it is true. */
    public static final String LIKELY = "likely";

    /** Two more, with the type and the subject of a cause. */
    public static final String CAUSE_TYPE = "cause_type";

    public static final String CAUSE_SUBJECT = "cause_subject";

    /** The field with the basis of a resolution, which only stored alerts have. */
    public static final String BASIS = "resolved_basis";

    private AlertJson() {}

    /** The constant of a stored name; null if it is absent, or only a later version knows it. */
    public static <E extends Enum<E>> E named(E[] constants, Object name) {
        return Stream.of(constants)
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** The {@code alert} document. Every field is always present; null if it has no value. */
    public static JsonObject encode(Alert alert) {
        JsonObject json = new JsonObject()
                .put("id", alert.id())
                .put("key", alert.key().toString())
                .put("cluster", alert.cluster())
                .put("node", alert.node())
                .put("subject", alert.subject())
                .put("alert_type", alert.alertType());
        symptom(json, alert.symptom());
        json.put("timestamp", Times.text(alert.updatedAt()))
                .put("labels", TelemetryEncoder.sorted(alert.labels()))
                .put(
                        "node_labels",
                        new JsonArray(alert.nodeLabels().stream()
                                .map(TelemetryEncoder::sorted)
                                .toList()))
                .put("state", alert.state().wire())
                .put("stale", alert.stale())
                .put("degraded", alert.degraded())
                .put("escalation_level", alert.level())
                .put("level_since", Times.text(alert.levelSince()))
                .put("next_escalation_at", Times.text(alert.nextEscalationAt()))
                .put("since", Times.text(alert.since()))
                .put("fired_at", Times.text(alert.firedAt()));
        ack(json, alert.ack());
        Resolution end = alert.resolution();
        return json.put("resolved_at", end == null ? null : Times.text(end.at()))
                .put("resolved_because", end == null ? null : end.because())
                .put("resolved_by", end == null ? null : end.by())
                .put("resolved_value", end == null ? null : finite(end.value()))
                .put("fired_message", alert.firedMessage())
                .put("fired_value", finite(alert.firedValue()))
                .put("suppression", suppressionOf(alert))
                .put("incident", incident(alert.incident()))
                .put("updated_at", Times.text(alert.updatedAt()))
                .put("revision", alert.revision())
                .put("rule_hash", alert.ruleHash());
    }

    /** What an alert says at present, with the fields that identify it; see {@link #update}. */
    public static JsonObject figures(Alert alert) {
        JsonObject json = new JsonObject()
                .put("id", alert.id())
                .put("cluster", alert.cluster())
                .put("node", alert.node())
                .put("alert_type", alert.alertType());
        return symptom(json, alert.symptom());
    }

    /**
     * Puts present {@link #figures} into the document of the same alert, unless its severity has changed meanwhile: that is
     * a change of the alert, which is announced.
     */
    public static void update(JsonObject alert, JsonObject figures) {
        if (Objects.equals(alert.getString("severity"), figures.getString("severity"))) {
            alert.mergeIn(figures);
        }
    }

    private static JsonObject symptom(JsonObject json, Symptom symptom) {
        return json.put("severity", symptom.severity().wire())
                .put("message", symptom.message())
                .put("context", symptom.context())
                .put("value", finite(symptom.value()))
                .put("limit", finite(symptom.limit()))
                .put("limit_type", wire(symptom.limitType()))
                .put("quiet_for", Times.text(symptom.quietFor()))
                .put("runbook", symptom.runbook())
                .put("rules", rules(symptom.rules()))
                .put("sent", symptom.sent() == null ? null : TelemetryEncoder.sorted(symptom.sent()))
                .put(
                        "annotations",
                        symptom.annotations() == null ? null : TelemetryEncoder.sorted(symptom.annotations()));
    }

    private static void ack(JsonObject json, Ack ack) {
        json.put("acknowledged_at", ack == null ? null : Times.text(ack.at()))
                .put("acknowledged_by", ack == null ? null : ack.by())
                .put("ack_message", ack == null ? null : ack.message())
                .put("ack_expires_at", ack == null ? null : Times.text(ack.expiresAt()))
                .put("auto_ack", ack == null ? null : ack.auto())
                .put("ack_via", ack == null ? null : ack.via());
    }

    /** JSON cannot express infinity and NaN. */
    private static Double finite(Double number) {
        return number == null || !Double.isFinite(number) ? null : number;
    }

    private static String wire(Wire word) {
        return word == null ? null : word.wire();
    }

    private static JsonArray rules(List<RuleRef> rules) {
        JsonArray json = new JsonArray();
        rules.forEach(rule -> json.add(rule(rule)));
        return json;
    }

    /** The name and place of a rule: {@code {name, file, line}}. */
    public static JsonObject rule(RuleRef rule) {
        return new JsonObject()
                .put("name", rule.name())
                .put("file", rule.file())
                .put("line", rule.line());
    }

    /**
     * Decodes a document that {@link #encode(Alert)} wrote.
     *
     * @throws InvalidMessage if it is invalid; names the field
     */
    public static Alert decode(JsonObject json) {
        Fields f = Fields.stored("alert", json.getMap());
        return new Alert(
                f.name("id"),
                new AlertKey(f.name("cluster"), f.name("alert_type"), f.name("subject")),
                f.name("node", null),
                f.labels("labels"),
                symptom(f),
                f.choice("state", STATE),
                f.flag("stale"),
                f.flag("degraded"),
                f.required("escalation_level").intValue(),
                f.time("level_since"),
                f.time("next_escalation_at"),
                f.time("since"),
                f.time("fired_at"),
                ack(f),
                resolution(f),
                f.time("updated_at"),
                f.required("revision"),
                f.text("rule_hash"),
                f.text("fired_message"),
                f.anyNumber("fired_value"),
                suppression(json.getJsonObject("suppression")),
                incident(json.getJsonObject("incident")),
                f.maps("node_labels").stream().map(JsonValues::labels).toList());
    }

    private static JsonObject incident(Incident incident) {
        if (incident == null) {
            return null;
        }
        JsonObject json = new JsonObject()
                .put("id", incident.id())
                .put("consequences", new JsonArray(new ArrayList<>(incident.consequences())))
                .put("more", incident.more())
                .put("continues", new JsonArray(new ArrayList<>(incident.continues())))
                .put("continued_by", incident.continuedBy());
        if (!incident.effects().isEmpty()) {
            json.put("effects", new JsonArray(new ArrayList<>(incident.effects())));
        }
        GroupJson.write(incident.link(), json);
        if (incident.teamAcks().equals(TeamAcks.NONE)) {
            return json;
        }
        JsonArray given = new JsonArray();
        for (TeamAcks.Given one : incident.teamAcks().given()) {
            JsonObject entry = JsonObject.of("acknowledged_for", new JsonArray(new ArrayList<>(one.names())));
            ack(entry, one.ack());
            given.add(entry);
        }
        return json.put("team_acks", given)
                .put("escalation_paused", incident.teamAcks().pauseEscalation());
    }

    private static TeamAcks teamAcks(Fields incident) {
        if (incident.get("team_acks") == null) {
            return TeamAcks.NONE;
        }
        List<TeamAcks.Given> given = incident.objects("team_acks").stream()
                .map(one -> new TeamAcks.Given(ack(one), one.names("acknowledged_for")))
                .toList();
        return new TeamAcks(given, incident.flag("escalation_paused"));
    }

    private static Incident incident(JsonObject json) {
        return json == null
                ? null
                : new Incident(
                        json.getString("id"),
                        json.getJsonArray("consequences").stream()
                                .map(String::valueOf)
                                .toList(),
                        json.getInteger("more"),
                        json.getJsonArray("continues", new JsonArray()).stream()
                                .map(String::valueOf)
                                .toList(),
                        json.getString("continued_by"),
                        teamAcks(Fields.stored("incident", json.getMap())),
                        json.getJsonArray("effects", new JsonArray()).stream()
                                .map(String::valueOf)
                                .toList(),
                        GroupJson.link(json));
    }

    private static JsonObject suppressionOf(Alert alert) {
        JsonObject json = suppression(alert.suppression());
        return AlertNames.restatesItsCause(alert) ? json.put("restates_cause", true) : json;
    }

    /** Why receivers are not notified of an alert; null if they are. */
    public static JsonObject suppression(Suppression suppression) {
        return suppression == null
                ? null
                : new JsonObject()
                        .put("kind", suppression.kind().wire())
                        .put("id", suppression.id())
                        .put("by", suppression.by())
                        .put("comment", suppression.comment())
                        .put("since", Times.text(suppression.since()))
                        .put("until", Times.text(suppression.until()));
    }

    /**
     * Reads what {@link #suppression(Suppression)} has written. Null for null, and for a kind that only a later version knows: the alert
     * is then told rather than withheld.
     */
    public static Suppression suppression(JsonObject json) {
        Suppression.Kind kind = json == null ? null : SUPPRESSION.find(json.getString("kind"));
        if (kind == null) {
            return null;
        }
        Fields f = Fields.stored("suppression", json.getMap());
        return new Suppression(
                kind,
                f.text("id"),
                f.text("by"),
                f.text("comment"),
                f.time("since"),
                f.time("until"),
                f.duration(WAIT_AFTER, null),
                Boolean.TRUE.equals(f.get(LIKELY)),
                f.get(CAUSE_TYPE) == null
                        ? null
                        : new Suppression.CauseName(f.text(CAUSE_TYPE), f.text(CAUSE_SUBJECT)));
    }

    private static Symptom symptom(Fields f) {
        return new Symptom(
                f.choice("severity", SEVERITY),
                f.text("message"),
                f.anyNumber("value"),
                f.anyNumber("limit"),
                f.choice("limit_type", LIMIT_TYPE, null),
                f.free("context", Set.of()),
                f.duration("quiet_for", null),
                f.text("runbook"),
                f.objects("rules").stream().map(AlertJson::rule).toList(),
                f.get("sent") == null ? null : f.labels("sent"),
                f.get("annotations") == null ? null : f.labels("annotations"));
    }

    public static RuleRef rule(Fields f) {
        return new RuleRef(f.text("name"), f.text("file"), f.required("line").intValue());
    }

    private static Ack ack(Fields f) {
        Instant at = f.time("acknowledged_at");
        return at == null
                ? null
                : new Ack(
                        at,
                        f.text("acknowledged_by"),
                        f.text("ack_message"),
                        f.time("ack_expires_at"),
                        f.flag("auto_ack"),
                        f.text("ack_via"));
    }

    private static Resolution resolution(Fields f) {
        Instant at = f.time("resolved_at");
        return at == null
                ? null
                : new Resolution(
                        at,
                        f.text("resolved_because"),
                        f.text("resolved_by"),
                        f.anyNumber("resolved_value"),
                        named(Resolution.Basis.values(), f.get(BASIS)));
    }

    /**
     * The {@code alert_ack} message.
     *
     * @throws IllegalArgumentException if the alert is not acknowledged
     */
    public static JsonObject ack(Alert alert) {
        Ack ack = alert.ack();
        if (ack == null) {
            throw new IllegalArgumentException("alert " + alert.id() + " is not acknowledged");
        }
        return new JsonObject()
                .put("type", "alert_ack")
                .put("alert_id", alert.id())
                .put("acknowledged_by", ack.by())
                .put("ack_message", ack.message())
                .put("auto_ack", ack.auto())
                .put("timestamp", Times.text(ack.at()));
    }

    /** A fact for display: a reading, a source, a topology, a trend, a short form of an alert, or a plain value. */
    public static JsonObject fact(Object fact) {
        return FactJson.encode(fact);
    }
}

package io.tocsin.tracking.json;

import io.tocsin.bus.AlertJson;
import io.tocsin.bus.Choices;
import io.tocsin.bus.FactJson;
import io.tocsin.bus.Fields;
import io.tocsin.bus.JsonValues;
import io.tocsin.bus.Times;
import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.CountedSeries;
import io.tocsin.tracking.EarlierDetails;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.RecoveryLog;
import io.tocsin.tracking.StateHistory;
import io.tocsin.tracking.StoredFinding;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Converts the stored parts of an alert to text and back. Methods that read throw {@link IllegalArgumentException} with
 * the kind of text and the fault if this class did not write the text.
 */
public final class StoredAlertJson {
    private static final Choices<Severity> SEVERITY = Choices.of(Severity.values());
    private static final Choices<RecoveryLog.Outcome> OUTCOME = Choices.of(RecoveryLog.Outcome.values());

    private static final Choices<ChangeReason> REASON = Choices.of(ChangeReason.values());
    private static final String NO_REASON = "none";
    private static final String PROGRESS = "progress";
    private static final String COUNTED = "counted";
    private static final String NEXT = "next_escalation_at";
    private static final String NEXT_WHILE_FLAPPING = "next_escalation_while_flapping_at";

    /**
     * The alert document. The next escalation of an alert that flaps is in a field that earlier releases ignore: they do not escalate
     * such an alert, so they would find that deadline overdue again and again.
     */
    public String alert(Alert alert) {
        JsonObject json = AlertJson.encode(alert);
        if (alert.suppression() != null && alert.suppression().waitAfter() != null) {
            json.getJsonObject("suppression")
                    .put(AlertJson.WAIT_AFTER, Times.text(alert.suppression().waitAfter()));
        }
        if (alert.suppression() != null && alert.suppression().likely()) {
            json.getJsonObject("suppression").put(AlertJson.LIKELY, true);
        }
        if (alert.suppression() != null && alert.suppression().cause() != null) {
            Suppression.CauseName cause = alert.suppression().cause();
            json.getJsonObject("suppression")
                    .put(AlertJson.CAUSE_TYPE, cause.type())
                    .put(AlertJson.CAUSE_SUBJECT, cause.subject());
        }
        if (alert.hasEndedUnconfirmed()) {
            json.put(AlertJson.BASIS, alert.resolution().basis().name());
        }
        if (alert.nextEscalationAt() != null && AlertPhase.of(alert).flaps()) {
            json.put(NEXT_WHILE_FLAPPING, json.getValue(NEXT)).putNull(NEXT);
        }
        return json.encode();
    }

    /** The inverse of {@link #alert(Alert)}. */
    public Alert alert(String text) {
        return read("alert", text, () -> {
            JsonObject json = new JsonObject(text);
            Object next = json.remove(NEXT_WHILE_FLAPPING);
            return AlertJson.decode(next == null ? json : json.put(NEXT, next));
        });
    }

    /** The state that the alert lifecycle keeps. */
    public String tracking(LifecycleState tracking) {
        JsonArray holds = new JsonArray();
        for (LifecycleState.Hold hold : tracking.holds()) {
            JsonObject one = new JsonObject()
                    .put("rule", hold.rule())
                    .put("severity", hold.severity().wire())
                    .put("since", Times.text(hold.since()));
            holds.add(hold.drainingSince() == null ? one : one.put("draining_since", Times.text(hold.drainingSince())));
        }
        JsonObject json = new JsonObject()
                .put("life", tracking.life())
                .put("holds", holds)
                .put("clear_since", Times.text(tracking.clearSince()))
                .put("heard", List.copyOf(new TreeSet<>(tracking.heard())))
                .put("escalated_to", List.copyOf(new TreeSet<>(tracking.escalatedTo())))
                .put("passed_over", List.copyOf(new TreeSet<>(tracking.passedOver())));
        if (!tracking.recovery().equals(RecoveryLog.NONE)) {
            json.put("recovery", json(tracking.recovery()));
        }
        if (!tracking.history().changes().isEmpty()) {
            json.put("history", json(tracking.history()));
        }
        if (!tracking.reminders().isEmpty()) {
            JsonObject reminders = new JsonObject();
            new TreeMap<>(tracking.reminders()).forEach((receiver, at) -> reminders.put(receiver, Times.text(at)));
            json.put("reminders", reminders);
        }
        if (!tracking.reportTo().isEmpty()) {
            json.put("report_to", List.copyOf(new TreeSet<>(tracking.reportTo())));
        }
        EscalationScheduleJson.write(tracking, json);
        PagingStateJson.write(tracking.paging(), json);
        OutageResponseJson.write(tracking.responses(), json);
        GroupStateJson.write(tracking.group(), json);
        return json.encode();
    }

    private static JsonObject json(StateHistory history) {
        JsonArray changes = new JsonArray();
        history.changes()
                .forEach(change -> changes.add(new JsonObject()
                        .put("at", Times.text(change.at()))
                        .put(
                                "severity",
                                change.severity() == null
                                        ? null
                                        : change.severity().wire())));
        JsonObject json = new JsonObject().put("changes", changes);
        if (history.criticalSince() != null) {
            json.put("critical_since", Times.text(history.criticalSince()));
        }
        return history.flaps()
                ? json.put("since", Times.text(history.since()))
                        .put("worst", history.worst().wire())
                        .put("leave", history.leave())
                : json;
    }

    private static StateHistory history(JsonObject json) {
        if (json == null) {
            return StateHistory.NONE;
        }
        Fields f = Fields.stored("history", json.getMap());
        return new StateHistory(
                f.objects("changes").stream()
                        .map(change ->
                                new StateHistory.Change(change.time("at"), change.choice("severity", SEVERITY, null)))
                        .toList(),
                f.time("since"),
                f.choice("worst", SEVERITY, null),
                json.getDouble("leave", 0.0),
                f.time("critical_since"));
    }

    private static JsonObject json(RecoveryLog log) {
        JsonArray attempts = new JsonArray();
        log.attempts()
                .forEach(one -> attempts.add(new JsonObject()
                        .put("action", one.action())
                        .put("text", one.text())
                        .put("started_at", Times.text(one.startedAt()))
                        .put("ended_at", Times.text(one.endedAt()))
                        .put("outcome", one.outcome().wire())
                        .put("detail", one.detail())));
        return new JsonObject().put("attempts", attempts).put("hands_off", log.handsOff());
    }

    private static RecoveryLog recovery(Fields f) {
        return new RecoveryLog(
                f.objects("attempts").stream()
                        .map(one -> new RecoveryLog.Attempt(
                                one.text("action"),
                                one.text("text"),
                                one.time("started_at"),
                                one.time("ended_at"),
                                one.choice("outcome", OUTCOME),
                                one.text("detail")))
                        .toList(),
                f.text("hands_off"));
    }

    /** The inverse of {@link #tracking(LifecycleState)}. */
    public LifecycleState tracking(String text) {
        return read("tracking", text, () -> {
            JsonObject json = new JsonObject(text);
            Fields f = Fields.stored("tracking", json.getMap());
            return new LifecycleState(
                    f.required("life"),
                    f.objects("holds").stream()
                            .map(hold -> new LifecycleState.Hold(
                                    hold.text("rule"),
                                    hold.choice("severity", SEVERITY),
                                    hold.time("since"),
                                    hold.time("draining_since")))
                            .toList(),
                    f.time("clear_since"),
                    new LinkedHashSet<>(f.names("heard")),
                    new LinkedHashSet<>(f.names("escalated_to")),
                    new LinkedHashSet<>(f.names("passed_over")),
                    f.get("recovery") == null ? RecoveryLog.NONE : recovery(f.object("recovery")),
                    history(json.getJsonObject("history")),
                    new LinkedHashSet<>(f.names("report_to")),
                    reminders(json.getJsonObject("reminders")),
                    EscalationScheduleJson.schedule(f),
                    EscalationScheduleJson.affected(f),
                    PagingStateJson.read(f),
                    EscalationScheduleJson.episode(f),
                    OutageResponseJson.read(f),
                    GroupStateJson.state(f));
        });
    }

    private static Map<String, Instant> reminders(JsonObject json) {
        return json == null
                ? Map.of()
                : json.stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, one -> Instant.parse((String) one.getValue())));
    }

    /** The reasons of an alert: rules and the facts they matched. A fact over 8 KiB loses its free-form object. */
    public String because(List<StoredFinding> because) {
        JsonArray json = new JsonArray();
        because.forEach(reason -> json.add(
                reason.counted() == null
                        ? HistoryJson.encode(reason)
                        : HistoryJson.encode(reason).put(COUNTED, json(reason.counted()))));
        return json.encode();
    }

    private static JsonObject json(CountedSeries counted) {
        return new JsonObject()
                .put("readings", counted.readings())
                .put("trends", counted.trends())
                .put("complete", counted.complete())
                .put("ttl", Times.text(counted.ttl()))
                .put(
                        "families",
                        new JsonArray(counted.families().stream()
                                .map(family -> new JsonObject()
                                        .put("kind", family.kind())
                                        .put("node", family.node())
                                        .put("labels", new JsonObject(Map.copyOf(family.labels()))))
                                .toList()));
    }

    private static CountedSeries counted(Fields f) {
        return new CountedSeries(
                texts(f.get("readings")),
                texts(f.get("trends")),
                Boolean.TRUE.equals(f.get("complete")),
                f.duration("ttl", null),
                f.objects("families").stream().map(StoredAlertJson::family).toList());
    }

    private static CountedSeries.Family family(Fields f) {
        Map<String, String> labels = new HashMap<>();
        ((Map<?, ?>) f.get("labels")).forEach((name, value) -> labels.put((String) name, (String) value));
        return new CountedSeries.Family((String) f.get("kind"), (String) f.get("node"), labels);
    }

    private static List<String> texts(Object stored) {
        return ((List<?>) stored).stream().map(String.class::cast).toList();
    }

    /**
     * The inverse of {@link #because(List)}; facts other than readings, sources, topologies and trends become text or a
     * map.
     */
    public List<StoredFinding> because(String text) {
        return read(
                "reasons",
                text,
                () -> objects("reason", text).stream()
                        .map(f -> new StoredFinding(
                                AlertJson.rule(f.object("rule")),
                                f.choice("severity", SEVERITY),
                                f.text("message"),
                                f.duration("hold_for", null),
                                f.duration("quiet_for", null),
                                f.maps("facts").stream().map(FactJson::decode).toList(),
                                f.required("omitted").intValue(),
                                f.text("rule_hash"),
                                f.time("lost_at"),
                                f.get(COUNTED) == null ? null : counted(f.object(COUNTED))))
                        .toList());
    }

    /** The delivery attempts of a notification, with what the receiver needs to know of them. */
    public String attempts(List<Notification.Attempt> attempts) {
        JsonArray json = HistoryJson.attempts(attempts);
        for (int i = 0; i < attempts.size(); i++) {
            json.getJsonObject(i)
                    .put(PROGRESS, new JsonObject(Map.copyOf(attempts.get(i).progress())));
        }
        return json.encode();
    }

    /** The inverse of {@link #attempts(List)}. */
    public List<Notification.Attempt> attempts(String text) {
        return read(
                "attempts",
                text,
                () -> objects("attempt", text).stream()
                        .map(f -> new Notification.Attempt(
                                f.time("at"), f.required("took_ms"), f.text("outcome"), f.text("detail"), progress(f)))
                        .toList());
    }

    private static Map<String, String> progress(Fields attempt) {
        if (!(attempt.get(PROGRESS) instanceof Map<?, ?> stored)) {
            return EarlierDetails.progress(attempt.text("detail"));
        }
        Map<String, String> progress = new HashMap<>();
        stored.forEach((name, value) -> progress.put(String.valueOf(name), String.valueOf(value)));
        return progress;
    }

    /** The circumstances of a notification, as an array. */
    public String circumstances(List<Circumstance> circumstances) {
        JsonArray json = new JsonArray();
        circumstances.forEach(one ->
                json.add(JsonObject.of("kind", one.kind().name(), "phrase", one.phrase(), "value", one.value())));
        return json.encode();
    }

    /** The inverse of {@link #circumstances(List)}, without the kinds that only a later version knows. */
    public List<Circumstance> circumstances(String text) {
        return read(
                "circumstances",
                text,
                () -> new JsonArray(text)
                        .stream()
                                .map(JsonObject.class::cast)
                                .map(one -> new Circumstance(
                                        AlertJson.named(Circumstance.Kind.values(), one.getString("kind")),
                                        one.getString("phrase"),
                                        one.getString("value")))
                                .filter(one -> one.kind() != null)
                                .toList());
    }

    /** The reason of a notification or transition, never null. */
    public String reason(ChangeReason reason) {
        return reason == null ? NO_REASON : reason.wire();
    }

    /**
     * The inverse of {@link #reason(ChangeReason)}.
     *
     * @param stored null if an earlier version stored it, whose detail says the reason
     */
    public ChangeReason reason(String stored, String detail) {
        return stored == null ? EarlierDetails.reason(detail) : REASON.find(stored);
    }

    /** Telemetry with its time of receipt and whether it is fresh. */
    public String telemetry(Telemetry telemetry) {
        return FactJson.telemetry(telemetry).encode();
    }

    /** The inverse of {@link #telemetry(Telemetry)}. */
    public Telemetry telemetry(String text) {
        return read("telemetry", text, () -> FactJson.telemetry(new JsonObject(text).getMap()));
    }

    private static List<Fields> objects(String where, String text) {
        JsonObject wrapped = new JsonObject().put("all", new JsonArray(text));
        return Fields.stored(where, wrapped.getMap()).objects("all");
    }

    private static <T> T read(String what, String text, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "stored " + what + " cannot be read: " + Text.clean(Text.cut(String.valueOf(e.getMessage()), 300))
                            + "; found " + JsonValues.found(text),
                    e);
        }
    }
}

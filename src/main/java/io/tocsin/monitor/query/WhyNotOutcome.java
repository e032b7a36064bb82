package io.tocsin.monitor.query;

import static io.tocsin.model.Rules.time;

import io.tocsin.bus.AlertJson;
import io.tocsin.evaluate.exceptions.AppliedExceptions;
import io.tocsin.evaluate.why.MatchTrace;
import io.tocsin.evaluate.why.ValueText;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Consequence;
import io.tocsin.model.DeclaredFact;
import io.tocsin.model.Escalation;
import io.tocsin.model.Finding;
import io.tocsin.model.FlapDetection;
import io.tocsin.model.Incident;
import io.tocsin.model.Recovery;
import io.tocsin.model.Route;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.model.Text;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What follows from a conclusion that a rule draws, or would draw if it matched.
 *
 * @param key the key of the concluded finding; null if the conclusion is no finding or cannot be worked out
 * @param conclusion the conclusion as JSON; null if it cannot be worked out
 * @param life the open alert that the conclusion is about; null if there is none
 * @param suppressed what prevents a notification, as JSON
 */
record WhyNotOutcome(AlertKey key, JsonObject conclusion, StoredAlert life, List<JsonObject> suppressed) {
    private static final Pattern ALERT_TYPE =
            Pattern.compile("Finding\\s*\\.\\s*of(?:Cluster)?\\s*\\(\\s*\"([^\"]+)\"");

    /** One outcome for each conclusion of the rule, and at least one. */
    static List<WhyNotOutcome> ofEach(WhyNotRequest request, MatchTrace attempt) {
        if (attempt.conclusion() instanceof List<?> several && !several.isEmpty()) {
            return several.stream()
                    .map(one -> of(request, new MatchTrace(attempt.about(), attempt.steps(), attempt.holds(), one)))
                    .toList();
        }
        return List.of(of(request, attempt));
    }

    private static WhyNotOutcome of(WhyNotRequest request, MatchTrace attempt) {
        if (attempt.conclusion() instanceof Finding finding) {
            return underExceptions(request, finding, attempt);
        }
        if (attempt.conclusion() instanceof Escalation escalation) {
            StoredAlert life = find(request, escalation.alertId());
            return about(life, json(escalation, life));
        }
        if (attempt.conclusion() instanceof Escalation.Step step) {
            JsonObject conclusion = new JsonObject()
                    .put("kind", "escalation")
                    .put("after", Text.duration(step.delay()))
                    .put("every", step.interval().isZero() ? null : Text.duration(step.interval()))
                    .put("to", step.names());
            return about(find(request, step.alertId()), conclusion);
        }
        if (attempt.conclusion() instanceof Route route) {

            JsonObject conclusion = new JsonObject().put("kind", "route").put("receiver", route.receiver());
            return new WhyNotOutcome(null, conclusion, find(request, route.alertId()), suppressed(request, route));
        }
        if (attempt.conclusion() instanceof Consequence link) {

            StoredAlert cause = find(request, link.causeId());
            JsonObject conclusion = new JsonObject()
                    .put("kind", "consequence")
                    .put("cause", cause == null ? link.causeId() : Incident.name(cause.alert()));
            return about(find(request, link.alertId()), conclusion);
        }
        if (attempt.conclusion() instanceof Recovery recovery) {

            JsonObject conclusion = new JsonObject().put("kind", "recovery").put("action", recovery.action());
            return about(find(request, recovery.alertId()), conclusion);
        }
        if (attempt.conclusion() instanceof FlapDetection flapping) {

            JsonObject conclusion = new JsonObject()
                    .put("kind", "flap_detection")
                    .put("enter", flapping.enter())
                    .put("leave", flapping.leave());
            return about(find(request, flapping.alertId()), conclusion);
        }
        if (attempt.conclusion() instanceof DeclaredFact fact) {
            return about(null, new JsonObject().put("fact", ValueText.text(fact)));
        }
        return about(attempt.holds() ? null : findByAlertType(request), null);
    }

    private static WhyNotOutcome underExceptions(WhyNotRequest request, Finding drawn, MatchTrace attempt) {
        AppliedExceptions rows =
                request.exceptions().find(drawn, attempt.about() == null ? List.of() : List.of(attempt.about()), false);
        Double written =
                request.exceptions().table().writtenLimit(request.rule().ref().name());
        WhyNotOutcome outcome = of(request, rows.change(drawn, written, null), attempt.holds());
        String changes = rows.describe(drawn, written);
        if (!changes.isEmpty()) {
            outcome.conclusion.put(AppliedExceptions.DESCRIPTION, changes);
        }
        return rows.off() && attempt.holds()
                ? new WhyNotOutcome(
                        outcome.key, outcome.conclusion, null, List.of(suppressed("muted", "it is " + changes)))
                : outcome;
    }

    /** Adds to a sentence about the finding what exceptions change, unless it says so already. */
    String withExceptions(String sentence) {
        String changes = conclusion == null ? null : conclusion.getString(AppliedExceptions.DESCRIPTION);
        return changes == null || sentence.contains(changes) ? sentence : sentence + "; " + changes;
    }

    private static WhyNotOutcome about(StoredAlert life, JsonObject conclusion) {
        return new WhyNotOutcome(null, conclusion, life, List.of());
    }

    private static WhyNotOutcome of(WhyNotRequest request, Finding finding, boolean holds) {
        AlertKey key = new AlertKey(request.cluster(), finding.alertType(), finding.subject());
        StoredAlert life = request.lives().get(key);
        List<JsonObject> suppressed = new ArrayList<>();
        if (holds && life == null && request.muted().contains(key)) {
            suppressed.add(suppressed(
                    "muted",
                    finding.alertType() + " of " + finding.subject()
                            + " was resolved by hand; it stays closed until the finding ends or becomes more severe"));
        }
        if (holds && life != null && life.alert().state() == AlertState.PENDING) {
            Instant since = holdsSince(life, request, finding.severity());
            Instant until = since.plus(finding.holdFor());
            suppressed.add(suppressed(
                    "hold",
                    until.isAfter(request.at())
                            ? "the alert fires at " + time(until) + " if the finding lasts for "
                                    + Text.duration(finding.holdFor())
                            : unconfirmed(until),
                    since,
                    until));
        }
        if (life != null && life.alert().suppression() != null) {
            Suppression suppression = life.alert().suppression();
            boolean escalates = life.phase().mayEscalate(life.alert().severity());
            suppressed.add(suppressed(
                    "muted",
                    "alert " + life.alert().id() + ": " + suppression.text()
                            + (escalates ? "; it still escalates, and a step that is due waits for a bad reading" : ""),
                    suppression.since(),
                    suppression.until()));
        }
        if (life != null && life.tracking().clearSince() != null) {
            Instant since = life.tracking().clearSince();
            Instant until = since.plus(life.alert().symptom().quietFor());
            suppressed.add(suppressed(
                    "quiet",
                    "alert " + life.alert().id() + " has been quiet since " + time(since) + " and resolves at "
                            + time(until),
                    since,
                    until));
        }
        return new WhyNotOutcome(key, json(finding), life, suppressed);
    }

    /** Why an alert has not fired although its hold has ended. */
    private static String unconfirmed(Instant holdEnd) {
        return "no reading shows that the finding lasted until " + time(holdEnd)
                + "; the alert fires with the next one that does";
    }

    private static Instant holdsSince(StoredAlert life, WhyNotRequest request, Severity severity) {
        for (LifecycleState.Hold hold : life.tracking().holds()) {
            if (hold.severity() == severity
                    && hold.rule().equals(request.rule().ref().name())) {
                return hold.since();
            }
        }
        return life.alert().since();
    }

    private static List<JsonObject> suppressed(WhyNotRequest request, Route route) {
        return request.recipients().ofDefaultRule(route.receiver()).stream().anyMatch(request.recipients()::knows)
                ? List.of()
                : List.of(suppressed(
                        "receiver",
                        "receiver " + route.receiver() + " is not defined under receivers: in the configuration"));
    }

    /** An open alert that the rule supports, or of the type that it names: the rule may have opened it before. */
    private static StoredAlert findByAlertType(WhyNotRequest request) {
        Matcher type = ALERT_TYPE.matcher(request.drl());
        String named = type.find() ? type.group(1) : null;
        String rule = request.rule().ref().name();
        return request.lives().values().stream()
                .filter(life -> request.node() == null
                        || request.node().equals(life.alert().node()))
                .filter(life -> life.alert().alertType().equals(named)
                        || life.because().stream()
                                .anyMatch(because -> because.rule().name().equals(rule)))
                .findFirst()
                .orElse(null);
    }

    private static StoredAlert find(WhyNotRequest request, String id) {
        return request.lives().values().stream()
                .filter(life -> life.alert().id().equals(id))
                .findFirst()
                .orElse(null);
    }

    private static JsonObject json(Finding finding) {
        return new JsonObject()
                .put("kind", "finding")
                .put("alert_type", finding.alertType())
                .put("subject", finding.subject())
                .put("severity", finding.severity().wire())
                .put("message", finding.message())
                .put("hold_for", Text.duration(finding.holdFor()))
                .put("quiet_for", Text.duration(finding.quietFor()));
    }

    private static JsonObject json(Escalation escalation, StoredAlert life) {
        Instant due = life == null ? null : life.alert().levelSince().plus(escalation.after());
        return new JsonObject()
                .put("kind", "escalation")
                .put("level", escalation.level())
                .put("after", Text.duration(escalation.after()))
                .put("to", escalation.to())
                .put("reason", escalation.reason())
                .put("due_at", due == null ? null : due.toString());
    }

    /** A summary of the open alert; null if there is none. */
    JsonObject alert() {
        if (life == null) {
            return null;
        }
        JsonObject alert = AlertJson.encode(life.alert());
        JsonObject summary = new JsonObject();
        for (String name : List.of(
                "id", "alert_type", "subject", "severity", "state", "stale", "since", "escalation_level", "message")) {
            summary.put(name, alert.getValue(name));
        }
        return summary;
    }

    /** An entry of {@code suppressed_by} with no end in sight. */
    static JsonObject suppressed(String kind, String text) {
        return suppressed(kind, text, null, null);
    }

    private static JsonObject suppressed(String kind, String text, Instant since, Instant until) {
        return new JsonObject()
                .put("kind", kind)
                .put("text", text)
                .put("since", since == null ? null : since.toString())
                .put("until", until == null ? null : until.toString());
    }
}

package io.tocsin.model;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What is wrong with an alert's subject: the worst of its findings that have held long enough.
 *
 * @param severity the severity
 * @param message one line for people
 * @param value the value that is wrong; null if there is none
 * @param limit the limit it crossed; null if there is none
 * @param limitType which side of the limit is bad; null if there is none
 * @param context free-form details
 * @param quietFor how long it must be gone before the alert resolves
 * @param runbook path or address of instructions; null if there are none
 * @param rules the rules of these findings
 * @param sent for an alert of another monitoring system, those of the labels {@link SentLabels#FILLED_IN} that it was sent with;
 *     null for Tocsin's own alerts
 * @param annotations for an alert that was posted to Alertmanager's API or to a webhook, those that it was sent with; null otherwise
 */
public record Symptom(
        Severity severity,
        String message,
        Double value,
        Double limit,
        LimitType limitType,
        Map<String, Object> context,
        Duration quietFor,
        String runbook,
        List<RuleRef> rules,
        Map<String, String> sent,
        Map<String, String> annotations) {
    public Symptom {
        context = Values.copy(context);
        rules = List.copyOf(rules);
        sent = sent == null ? null : Map.copyOf(sent);
        annotations = annotations == null ? null : Map.copyOf(annotations);
    }

    /** That of one of Tocsin's own alerts. */
    public Symptom(
            Severity severity,
            String message,
            Double value,
            Double limit,
            LimitType limitType,
            Map<String, Object> context,
            Duration quietFor,
            String runbook,
            List<RuleRef> rules) {
        this(severity, message, value, limit, limitType, context, quietFor, runbook, rules, null, null);
    }

    /** The same with another {@link #sent}. */
    public Symptom withSent(Map<String, String> other) {
        return new Symptom(
                severity, message, value, limit, limitType, context, quietFor, runbook, rules, other, annotations);
    }

    /** The same with other {@link #rules}. */
    public Symptom withRules(List<RuleRef> others) {
        return new Symptom(
                severity, message, value, limit, limitType, context, quietFor, runbook, others, sent, annotations);
    }

    /** The same with another {@link #context}. */
    public Symptom withContext(Map<String, Object> other) {
        return new Symptom(
                severity, message, value, limit, limitType, other, quietFor, runbook, rules, sent, annotations);
    }
}

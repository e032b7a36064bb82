package io.tocsin.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A conclusion of a rule: this is wrong as long as the rule's conditions match. Built step by step on the right side of
 * a rule, each step a new value: {@code Finding.of("memory_usage", $u).warning("memory at 90
 * %").value(90).max(85).holdFor("30s")}.
 *
 * @param alertType the type of alert, such as {@code memory_usage}
 * @param subject what it is about
 * @param node the node it is about; null for a cluster
 * @param severity the severity
 * @param message one line for people
 * @param value the value that is wrong; null if there is none
 * @param limit the limit it crossed; null if there is none
 * @param limitType which side of the limit is bad; null if there is none
 * @param context free-form details for people
 * @param labels names for grouping and routing
 * @param holdFor how long it must hold before the alert fires
 * @param quietFor how long it must be gone before the alert resolves
 * @param runbook path or address of instructions; null if there are none
 */
public record Finding(
        String alertType,
        String subject,
        String node,
        Severity severity,
        String message,
        Double value,
        Double limit,
        LimitType limitType,
        Map<String, Object> context,
        Map<String, String> labels,
        Duration holdFor,
        Duration quietFor,
        String runbook) {

    /** In the context of a finding that is {@linkplain #draining draining}. */
    private static final String DRAINING = "window_draining";

    private static final int MOST_DURATIONS = 1000;
    private static final Map<String, Duration> DURATIONS = new ConcurrentHashMap<>();

    public Finding {
        // what a rule composes enters here; received text was checked before
        alertType = Text.valid(alertType);
        subject = AlertKey.subject(Text.valid(subject));
        node = Text.valid(node);
        message = Text.valid(message);
        context = Values.copy(context);
        labels = Values.labels(labels);
        runbook = Text.valid(runbook);
    }

    /** A finding about one series; subject, node and labels are the reading's. The severity is warning unless set. */
    public static Finding of(String alertType, Reading reading) {
        String failed = reading instanceof ExternalAlert alert ? alert.failedNode() : null;
        Finding finding =
                start(alertType, reading.subject(), failed == null ? reading.node() : failed, reading.labels());
        return UnknownImpact.lacksSeverity(reading) ? finding.context(UnknownImpact.SEVERITY_ASSUMED, true) : finding;
    }

    /** A finding about a node. */
    public static Finding of(String alertType, String node) {
        return start(alertType, SeriesNames.node(node), node, Map.of());
    }

    /** A finding about the series of a trend. */
    public static Finding of(String alertType, Trend trend) {
        return start(alertType, trend.subject(), trend.node(), Map.of());
    }

    /** A finding about the series of a window, or about the group of a total; takes over its labels. */
    public static Finding of(String alertType, Statistics windowOrTotal) {
        return start(alertType, windowOrTotal.subject(), windowOrTotal.node(), windowOrTotal.labels());
    }

    /** A finding about a group of series; takes over its labels. */
    public static Finding of(String alertType, LabelGroup group) {
        return start(alertType, group.subject(), group.node(), group.labels());
    }

    /** A finding about the series or alert of an event; takes over its labels. */
    public static Finding of(String alertType, TimedEvent event) {
        return start(alertType, event.subject(), event.node(), event.labels());
    }

    /** A finding about a silent node or check; takes over the labels of a node. */
    public static Finding of(String alertType, Source source) {
        Finding finding = start(alertType, source.name(), source.node(), source.labels());
        return source.monitoringSystem() ? finding.context(UnknownImpact.MONITORING_SYSTEM, true) : finding;
    }

    /**
     * A finding about a declared fact. Its field {@code node} is the node, and its other text fields become labels. The subject is
     * made of these, such as {@code web-1/gold}, so that the alert stays the same when a number in the fact changes.
     */
    public static Finding of(String alertType, DeclaredFact fact) {
        return start(alertType, DeclaredFact.subjectOf(fact), DeclaredFact.nodeOf(fact), DeclaredFact.labelsOf(fact));
    }

    /** A finding about a whole monitored cluster; it has no node. */
    public static Finding ofCluster(String alertType, String cluster) {
        return start(alertType, cluster, null, Map.of());
    }

    private static Finding start(String alertType, String subject, String node, Map<String, String> labels) {
        return new Finding(
                alertType,
                subject,
                node,
                Severity.WARNING,
                alertType,
                null,
                null,
                null,
                Map.of(),
                labels,
                Duration.ZERO,
                Duration.ZERO,
                null);
    }

    /** With another subject than the reading's. */
    public Finding subject(String subject) {
        return new Finding(
                alertType, subject, node, severity, message, value, limit, limitType, context, labels, holdFor,
                quietFor, runbook);
    }

    /** Keeps its alert apart from that of another rule on the same type and series: <code>n1/backlog (page){queue=mail}</code>. */
    public Finding variant(String name) {
        int labelsAt = subject.contains("{") ? subject.indexOf('{') : subject.length();
        return subject(subject.substring(0, labelsAt) + " (" + name + ")" + subject.substring(labelsAt));
    }

    /** For information only; no person is paged. */
    public Finding info(String message) {
        return severity(Severity.INFO, message);
    }

    /**
     * Something was done to the node, which its next alerts name; see {@link Change}. The severity is info.
     *
     * @param message a few words that can follow "Before this:", such as {@code new kernel 6.12.9}
     */
    public Finding change(String message) {
        return info(message).context(Change.MARK, true);
    }

    /** For a change: it happened at the time that is the value of a metric, such as the boot time, and not when it was found. */
    public Finding changedAt(Metric timestamp) {
        if (timestamp.receivedAt() == null) {
            return this;
        }
        Instant at = timestamp.head().order().minusMillis(Math.round(timestamp.ageSeconds() * 1000));
        return context(Change.AT, Rules.time(at));
    }

    /** Needs attention within the working day. */
    public Finding warning(String message) {
        return severity(Severity.WARNING, message);
    }

    /** Needs attention at once. */
    public Finding critical(String message) {
        return severity(Severity.CRITICAL, message);
    }

    /** With a severity taken from the facts; warning if it is null. */
    public Finding severity(Severity severity, String message) {
        return new Finding(
                alertType,
                subject,
                node,
                severity == null ? Severity.WARNING : severity,
                message,
                value,
                limit,
                limitType,
                context,
                labels,
                holdFor,
                quietFor,
                runbook);
    }

    /**
     * Says what an open alert already says, for a rule that matches its own alert to keep it open. Takes over the alert's subject,
     * node, labels, severity, message, context, quiet time and runbook. Calls after this one change them as usual.
     */
    public Finding keepsOpen(Alert alert) {
        return keepsOpen(alert, alert.message());
    }

    /** The same with another message. */
    public Finding keepsOpen(Alert alert, String message) {
        Symptom said = alert.symptom();
        // no rule has written these entries, and they are added again while they apply
        Map<String, Object> details = new LinkedHashMap<>(said.context());
        details.keySet().removeAll(ExceptionMarks.ALL);
        details.remove(Change.BEFORE_CONTEXT);
        details.remove(DRAINING);
        details.putAll(context);
        return new Finding(
                alertType,
                alert.subject(),
                alert.node(),
                ExceptionMarks.ruleSeverity(alert),
                message,
                value,
                limit,
                limitType,
                details,
                alert.ownLabels(),
                holdFor,
                said.quietFor(),
                said.runbook());
    }

    /** With the severity of an open alert, if that has not fired with this finding's severity or a higher one. */
    public Finding notAbove(Alert alert) {
        return alert.hasFiredAs(severity) ? this : severity(ExceptionMarks.ruleSeverity(alert), message);
    }

    /**
     * What it means for the work of its service; see {@link EffectOnWork}.
     *
     * @param effect {@code stopped}, {@code fails} or {@code neither}
     * @throws IllegalArgumentException for any other text
     */
    public Finding work(String effect) {
        return context(EffectOnWork.MARK, EffectOnWork.of(effect).wire());
    }

    /**
     * Says whether the newest reading is good, so that only older ones in a window still support the finding. Its alert then stays open and
     * its hold goes on, but it fires, escalates or changes its severity only with the next bad reading. Do not use it for an event, such
     * as a crash, which has no next bad reading.
     */
    public Finding draining(boolean newestIsGood) {
        return newestIsGood ? context(DRAINING, true) : this;
    }

    /** Whether its rule has marked it as {@linkplain #draining draining}. */
    public boolean isDraining() {
        return Boolean.TRUE.equals(context.get(DRAINING));
    }

    /** The value that is wrong. */
    public Finding value(double value) {
        return new Finding(
                alertType, subject, node, severity, message, value, limit, limitType, context, labels, holdFor,
                quietFor, runbook);
    }

    /** The maximum that it exceeds. */
    public Finding max(double limit) {
        return limit(limit, LimitType.MAX);
    }

    /** The minimum that it falls below. */
    public Finding min(double limit) {
        return limit(limit, LimitType.MIN);
    }

    /** The limit that it crossed, as set by another system. */
    public Finding limit(double limit, LimitType limitType) {
        return new Finding(
                alertType, subject, node, severity, message, value, limit, limitType, context, labels, holdFor,
                quietFor, runbook);
    }

    /** Adds a detail for people; a null value is ignored. */
    public Finding context(String name, Object value) {
        return context(Collections.singletonMap(name, value));
    }

    /** Adds all entries of a free-form map as details for people; null adds none. */
    public Finding context(Map<String, ?> details) {
        Map<String, Object> more = new LinkedHashMap<>(context);
        if (details != null) {
            more.putAll(details);
        }
        return with(more, labels, holdFor, quietFor);
    }

    /** Adds a label. */
    public Finding label(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(labels);
        more.put(name, value);
        return with(context, more, holdFor, quietFor);
    }

    /**
     * Has routes, inhibitions and silences take its alert for one that Prometheus has sent. So it gets no labels of its node, and its
     * {@code instance} also where that only repeats the node.
     *
     * @param severityLabel the label {@code severity}, such as {@code page}; empty for none
     */
    public Finding asSent(String severityLabel) {
        Map<String, String> more = new LinkedHashMap<>(labels);
        if (node != null && !labels.containsKey(PrometheusLabels.NODE)) {
            more.putIfAbsent(PrometheusLabels.INSTANCE, node);
        }
        if (!severityLabel.isEmpty()) {
            more.put("severity", severityLabel);
        }
        return with(context, more, holdFor, quietFor).context(SentLabels.MARK, true);
    }

    /** How long the finding must hold before the alert fires, such as {@code 30s}. */
    public Finding holdFor(String duration) {
        return with(context, labels, parsed(duration), quietFor);
    }

    /** The same as a duration. */
    public Finding holdFor(Duration duration) {
        return with(context, labels, duration, quietFor);
    }

    /** How long the finding must be gone before the alert resolves, such as {@code 1m}. */
    public Finding quietFor(String duration) {
        return with(context, labels, holdFor, parsed(duration));
    }

    /** Cached, as rules use the same few durations in every finding and for every rate. */
    static Duration parsed(String text) {
        Duration known = DURATIONS.get(text);
        if (known == null) {
            known = Text.duration(text);
            if (DURATIONS.size() < MOST_DURATIONS) {
                DURATIONS.put(text, known);
            }
        }
        return known;
    }

    private Finding with(Map<String, Object> context, Map<String, String> labels, Duration holdFor, Duration quietFor) {
        return new Finding(
                alertType, subject, node, severity, message, value, limit, limitType, context, labels, holdFor,
                quietFor, runbook);
    }

    /** Instructions for the responder: a path or address. */
    public Finding runbook(String runbook) {
        return new Finding(
                alertType, subject, node, severity, message, value, limit, limitType, context, labels, holdFor,
                quietFor, runbook);
    }
}

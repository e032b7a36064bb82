package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.exceptions.ClearingLevel;
import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.model.EffectOnWork;
import io.tocsin.model.Finding;
import io.tocsin.model.LimitType;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.model.Window;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * One row of a limit table: an alert is raised when the metric of a node is beyond a limit. Where a method takes a fact, that is
 * a {@link Window} if the row has one, and else a {@link Reading}.
 *
 * @param rule the row as a rule: its name, file and line
 * @param alert the type of its alerts; null if that follows from the metric
 * @param metric the metric, by the name that {@code Trend} uses too
 * @param timestamp what it limits of a metric that is a timestamp; null for the value itself
 * @param node the nodes it applies to
 * @param labels the series of these nodes that it applies to
 * @param window what it limits of a period; null for the newest reading
 * @param direction which values are bad
 * @param unit how its numbers are shown
 * @param limit the limit in the unit of the metric, or the value of a state; 0 with {@code absent}
 * @param clear the value at which an open alert ends; the limit itself where the column is empty
 * @param hold how long the metric must stay beyond the limit before the alert fires
 * @param quietFor how long it must stay clear before the alert resolves
 * @param severity the severity of the alert
 * @param change whether the alert is marked as a change; its severity is info then
 * @param message the message of the alert; null for the standard one
 * @param runbook the runbook of the alert; null where the table gives a reason for having none
 * @param work what the alert means for the work of its service; null if the row does not say
 * @param added the labels that it adds to its alerts
 * @param text the line as written
 */
public record LimitRow(
        RuleRef rule,
        String alert,
        String metric,
        TimestampFigure timestamp,
        NodePattern node,
        LimitLabels labels,
        LimitWindow window,
        LimitDirection direction,
        LimitUnit unit,
        double limit,
        double clear,
        Duration hold,
        Duration quietFor,
        Severity severity,
        boolean change,
        RowMessage message,
        String runbook,
        EffectOnWork work,
        AddedLabels added,
        String text) {

    /**
     * {@code queue_depth_high} or {@code queue_depth_mean_high}: the severities of a limit are levels of one alert; a maximum and a
     * minimum are two alerts. The period is no part of it, so that an alert stays open when it is changed.
     */
    String alertType() {
        if (alert != null) {
            return alert;
        }
        return metric.replaceAll("[^A-Za-z0-9]", "_") + (timestamp == null ? "" : "_" + timestamp.inType)
                + (window == null ? "" : "_" + window.figure().wire()) + "_" + direction.ending;
    }

    /** What it limits, in words: {@code queue_depth}, {@code mean of queue_depth} or {@code age of last_backup}. */
    public String figureName() {
        return (timestamp != null
                        ? timestamp.words + " "
                        : window != null ? window.figure().wire() + " of " : "")
                + metric;
    }

    /** Its limit for people, in the format that its message gives the value. */
    public String limitText() {
        return message(false).unitOfValue(unit).text(limit);
    }

    /** The unit of what a row limits, as far as the name of its metric tells. */
    static LimitUnit unitOf(String metric, TimestampFigure timestamp, LimitWindow window) {
        if (timestamp != null) {
            return LimitUnit.SECONDS;
        }
        LimitUnit unit = LimitUnit.ofMetric(metric);
        WindowFigure figure = window == null ? null : window.figure();
        boolean secondsPerSecond = figure == WindowFigure.RATE && unit.kind() == LimitUnit.Kind.DURATION;
        return figure == WindowFigure.COUNT || figure == WindowFigure.CHANGES || secondsPerSecond
                ? LimitUnit.NONE
                : unit;
    }

    /** Equal for rows of which only the first that fits a series applies to it. */
    List<Object> group() {
        // each bad state and each expected series is a matter of its own
        Object which = switch (direction) {
            case MAX, MIN, AT_LEAST, AT_MOST, NOT_EQUALS -> "";
            case EQUALS -> limit + 0.0;
            case ABSENT -> labels.matchers();
        };
        return List.of(figureName(), direction.strict(), alertType(), severity, which);
    }

    /** The same with its name as a rule, which is unique within its table. */
    LimitRow named() {
        String series = (alert == null ? "" : alert + ": ") + figureName() + " of "
                + (node.text().equals("*") ? "any node" : node.text())
                + (labels.text().isEmpty() ? "" : " with " + labels.text().replaceAll("[\"\\\\]", ""));
        String bad = switch (direction) {
            case NOT_EQUALS -> "is not " + LimitDrl.number(limit);
            case MAX, MIN, AT_LEAST, AT_MOST -> "is too " + direction.ending;
            case EQUALS -> "equals " + LimitDrl.number(limit);
            case ABSENT -> "is absent";
        };
        RuleRef named = new RuleRef(series + " " + bad + ", " + severity.wire(), rule.file(), rule.line());
        return with(named, limit, clear);
    }

    private LimitRow with(RuleRef rule, double limit, double clear) {
        return new LimitRow(
                rule, alert, metric, timestamp, node, labels, window, direction, unit, limit, clear, hold, quietFor,
                severity, change, message, runbook, work, added, text);
    }

    /** The same with another limit, which its {@linkplain ClearingLevel clearing level} follows. */
    LimitRow withLimit(double other) {
        return with(rule, other, ClearingLevel.under(limit, clear, other));
    }

    /** The windows that the engine keeps for it; it must have a window. */
    public WindowNeeds needs() {
        return new WindowNeeds(
                new WindowSpec(false, metric, labels.text(), "", window.over()),
                window.leastCoverage(direction),
                Set.of(window.figure().field),
                direction.strict() == LimitDirection.MIN);
    }

    /** Whether it judges this one of the windows of a series. */
    boolean judges(Window fact) {
        return fact.over().equals(window.over())
                && fact.where().equals(labels.text())
                && fact.coverage() >= window.leastCoverage(direction);
    }

    /** What it compares with its limit. */
    double figure(Object fact) {
        if (timestamp != null) {
            return timestamp.of((Metric) fact);
        }
        return fact instanceof Reading reading
                ? reading.figure()
                : window.figure().of((Window) fact);
    }

    /** Whether a value is beyond the limit; false for NaN. */
    boolean crossed(double value) {
        return direction.isBad(value, limit);
    }

    /** Whether a value is within the limit, but not yet clear. */
    boolean inHysteresis(double value) {
        return !crossed(value) && direction.strict().isBad(value, clear);
    }

    /** @param still whether the value is within the limit, but not yet clear */
    RowMessage message(boolean still) {
        return message != null ? message : RowMessage.standard(this, still);
    }

    /** Whether its alert has a value. The code of a state means nothing to people once a message says it in words. */
    boolean showsValue() {
        return !change && (!direction.isOfState() || message == null);
    }

    /** The side of the limit that its alert shows; null if it shows none. The limit of a change only says how long it stays open. */
    LimitType shownSide() {
        return change ? null : direction.shown;
    }

    /** Whether it is a change whose metric says when it happened, as the boot time does. */
    boolean changesAtTimestamp() {
        return change && timestamp == TimestampFigure.AGE && direction.strict() == LimitDirection.MIN;
    }

    /** Adds what the columns {@code work}, {@code add_labels} and {@code quiet_for} say to a finding. */
    Finding withOptions(Finding finding) {
        Finding marked = added.on(work == null ? finding : finding.work(work.wire()));
        return quietFor.isZero() ? marked : marked.quietFor(Text.duration(quietFor));
    }

    /** The calls by which its rule in DRL does the same. */
    String optionCalls() {
        return (work == null ? "" : ".work(\"" + work.wire() + "\")")
                + added.calls()
                + (quietFor.isZero() ? "" : ".quietFor(\"" + Text.duration(quietFor) + "\")");
    }

    /**
     * The newest reading up to which its window only {@linkplain Finding#draining drains}; null if it has none that does. A hold that is
     * shorter than the period lets a single event fire, and such an alert must keep its page.
     */
    private Double goodReading() {
        if (window == null || direction.shown == null || hold.compareTo(Text.duration(window.over())) < 0) {
            return null;
        }
        return switch (window.figure()) {
            case MEAN -> Double.valueOf(clear);
            // the readings of a counter are rates
            case INCREASE, RATE ->
                direction.strict() == LimitDirection.MAX && !notClear().isBad(0, clear) ? Double.valueOf(0) : null;
            default -> null;
        };
    }

    /** Which values keep its alert open, compared with {@link #clear}. */
    private LimitDirection notClear() {
        return clear == limit ? direction : direction.strict();
    }

    private boolean drains(Window fact) {
        Double good = goodReading();
        return good != null
                && (window.figure() == WindowFigure.MEAN
                        ? !notClear().isBad(fact.value(), good)
                        : fact.value() == good);
    }

    /** The call by which its rule in DRL says that; empty if it has none. */
    String drainingCall() {
        Double good = goodReading();
        return good == null
                ? ""
                : "\n        .draining($r.value() "
                        + (window.figure() != WindowFigure.MEAN
                                ? "== "
                                : notClear().opposite().operator + " ")
                        + LimitDrl.number(good) + ")";
    }

    Finding findingBeyondLimit(Object fact) {
        return finding(fact, false).holdFor(Text.duration(hold));
    }

    Finding findingUntilClear(Object fact) {
        return finding(fact, true);
    }

    private Finding finding(Object fact, boolean still) {
        Finding finding =
                fact instanceof Window of ? Finding.of(alertType(), of) : Finding.of(alertType(), (Reading) fact);
        String text = message(still).text(this, fact);
        finding = change ? finding.change(text) : finding.severity(severity, text);
        finding = changesAtTimestamp() ? finding.changedAt((Metric) fact) : finding;
        finding = showsValue() ? finding.value(figure(fact)) : finding;
        finding = shownSide() == null ? finding : finding.limit(still ? clear : limit, shownSide());
        finding = withOptions(finding).draining(fact instanceof Window of && drains(of));
        return runbook == null ? finding : finding.runbook(runbook);
    }
}

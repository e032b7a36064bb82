package io.tocsin.evaluate.rules;

import io.tocsin.model.Finding;
import io.tocsin.model.Reading;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.model.Window;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * One row of a limit table: an alert is raised when the metric of a node is beyond a limit. Where a method takes a fact, that is
 * a {@link Window} if the row has one, and else a {@link Reading}.
 *
 * @param rule the row as a rule: its name, file and line
 * @param metric the metric, by the name that {@code Trend} uses too
 * @param node the nodes it applies to
 * @param labels the series of these nodes that it applies to
 * @param window what it limits of a period; null for the newest reading
 * @param direction which values are bad
 * @param limit the limit in the unit of the metric, which is not beyond it; or the bad value itself
 * @param clear the value at which an open alert ends; the limit itself where the column is empty
 * @param hold how long the metric must stay beyond the limit before the alert fires
 * @param severity the severity of the alert
 * @param runbook the runbook of the alert; null where the table gives a reason for having none
 * @param text the line as written
 */
record LimitRow(
        RuleRef rule,
        String metric,
        NodePattern node,
        LimitLabels labels,
        LimitWindow window,
        LimitDirection direction,
        double limit,
        double clear,
        Duration hold,
        Severity severity,
        String runbook,
        String text) {

    /**
     * {@code queue_depth_high} or {@code queue_depth_mean_high}: the severities of a limit are levels of one alert; a maximum and a
     * minimum are two alerts. The period is no part of it, so that an alert stays open when it is changed.
     */
    String alertType() {
        return metric.replaceAll("[^A-Za-z0-9]", "_")
                + (window == null ? "" : "_" + window.figure().wire()) + "_" + direction.ending;
    }

    /** Equal for rows of which only the first that fits a series applies to it. */
    List<Object> group() {
        return List.of(metric, alertType(), severity, direction == LimitDirection.EQUALS ? limit + 0.0 : "");
    }

    /** The same with its name as a rule, which is unique within its table. */
    LimitRow named() {
        String series = (window == null ? "" : window.figure().wire() + " of ") + metric + " of "
                + (node.text().equals("*") ? "any node" : node.text())
                + (labels.text().isEmpty() ? "" : " with " + labels.text().replaceAll("[\"\\\\]", ""));
        String bad =
                direction == LimitDirection.EQUALS ? "equals " + LimitDrl.number(limit) : "is too " + direction.ending;
        RuleRef named = new RuleRef(series + " " + bad + ", " + severity.wire(), rule.file(), rule.line());
        return new LimitRow(
                named, metric, node, labels, window, direction, limit, clear, hold, severity, runbook, text);
    }

    /** The same with another limit; the value at which it clears moves by as much. */
    LimitRow withLimit(double other) {
        // in decimals, so that 0.3 less a distance of 0.1 is 0.2
        double moved = BigDecimal.valueOf(other)
                .add(BigDecimal.valueOf(clear))
                .subtract(BigDecimal.valueOf(limit))
                .doubleValue();
        return new LimitRow(rule, metric, node, labels, window, direction, other, moved, hold, severity, runbook, text);
    }

    /** The windows that the engine keeps for it; it must have a window. */
    WindowNeeds needs() {
        return new WindowNeeds(
                new WindowSpec(false, metric, labels.text(), "", window.over()),
                window.leastCoverage(direction),
                Set.of(window.figure().field),
                direction == LimitDirection.MIN);
    }

    /** Whether it judges this one of the windows of a series. */
    boolean judges(Window fact) {
        return fact.over().equals(window.over())
                && fact.where().equals(labels.text())
                && fact.coverage() >= window.leastCoverage(direction);
    }

    /** What it compares with its limit. */
    double figure(Object fact) {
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
        return !crossed(value) && direction.isBad(value, clear);
    }

    /** The words of a message before the value: {@code mean of queue_depth over 15m at }. */
    String beforeValue(boolean still) {
        return (window == null ? metric : window.figure().wire() + " of " + metric + " over " + window.over())
                + (direction == LimitDirection.EQUALS ? " is " : still ? " still at " : " at ");
    }

    /** The words of a message after the value. */
    String afterValue(boolean still) {
        return direction == LimitDirection.EQUALS ? "" : ", limit " + Text.number(still ? clear : limit);
    }

    Finding findingBeyondLimit(Object fact) {
        return finding(fact, false).holdFor(Text.duration(hold));
    }

    Finding findingUntilClear(Object fact) {
        return finding(fact, true);
    }

    private Finding finding(Object fact, boolean still) {
        double value = figure(fact);
        String message = beforeValue(still) + Text.number(value) + afterValue(still);
        Finding finding = fact instanceof Window of
                ? Finding.of(alertType(), of).severity(severity, message + Rules.whichSeries(of))
                : Finding.of(alertType(), (Reading) fact)
                        .severity(severity, message + Rules.whichSeries((Reading) fact));
        finding = finding.value(value);
        finding = direction.shown == null ? finding : finding.limit(still ? clear : limit, direction.shown);
        return runbook == null ? finding : finding.runbook(runbook);
    }
}

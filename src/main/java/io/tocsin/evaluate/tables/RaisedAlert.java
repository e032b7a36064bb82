package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.LimitMarks;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.ShownLimit;
import io.tocsin.model.LimitType;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.List;

/**
 * What a rule or a row of a limit table raises, as far as exceptions are concerned.
 *
 * @param rule the rule or row
 * @param selector selects its alerts: those of all nodes for a rule in DRL, and of any severity if it computes that
 * @param limit the limit that exceptions can replace; null if it has none
 * @param unit the unit of that limit; null for a rule in DRL, where it is unknown
 * @param side which side of the limit is bad; null if its finding does not show the limit itself
 * @param hold its hold; null if it computes that
 * @param keepsOpen whether it may keep an alert open within its limit
 * @param change whether it marks its alert as a change
 */
public record RaisedAlert(
        RuleRef rule,
        ExceptionSelector selector,
        Double limit,
        LimitUnit unit,
        LimitType side,
        Duration hold,
        boolean keepsOpen,
        boolean change) {

    /**
     * The same for a rule in DRL, as plain values.
     *
     * @param type a pattern if the type only ends in a text
     */
    public record OfRule(
            String type,
            Severity severity,
            Double limit,
            LimitType side,
            Duration hold,
            boolean keepsOpen,
            boolean change) {
        /** As the alert of its rule. */
        public RaisedAlert by(RuleRef rule) {
            ExceptionSelector selector =
                    new ExceptionSelector(new NodePattern(type), severity, ExceptionSelector.ANY, LimitLabels.ANY);
            return new RaisedAlert(rule, selector, limit, null, side, hold, keepsOpen, change);
        }
    }

    /** One for each finding of a rule whose type is written as text, or ends in one. */
    public static List<OfRule> of(RuleOutline rule, LimitMarks marks) {
        return rule.right().findings().stream()
                .flatMap(finding -> finding.alertTypePatterns().stream()
                        .map(type -> new OfRule(
                                type,
                                finding.severity(),
                                marks.limitOf(rule),
                                side(finding),
                                hold(finding),
                                ShownLimit.keepsAnAlertOpen(rule),
                                finding.first(".change") != null)))
                .toList();
    }

    /** The alert that a row of a limit table raises. */
    public static RaisedAlert of(LimitRow row) {
        LimitType side = row.direction().shown;
        return new RaisedAlert(
                row.rule(),
                new ExceptionSelector(new NodePattern(row.alertType()), row.severity(), row.node(), row.labels()),
                side == null ? null : row.limit(),
                row.unit().equals(LimitUnit.NONE)
                        ? LimitRow.unitOf(row.metric(), row.timestamp(), row.window())
                        : row.unit(),
                side,
                row.hold(),
                row.clear() != row.limit(),
                row.change());
    }

    /** The type of the alert, such as {@code disk_full}. */
    public String alertType() {
        return selector.alert().text();
    }

    /** The severity of the alert; null if the rule computes it. */
    public Severity severity() {
        return selector.severity();
    }

    /** The nodes for which the alert can be raised. */
    public NodePattern node() {
        return selector.node();
    }

    /** The labels to which the alert is restricted. */
    public LimitLabels labels() {
        return selector.labels();
    }

    private static Duration hold(RightSide finding) {
        RightSide.Call call = finding.first(".holdFor");
        String written = call == null ? "0s" : call.argument(0).literal();
        try {
            return written == null ? null : Text.duration(written);
        } catch (IllegalArgumentException reportedByRuleLint) {
            return null;
        }
    }

    private static LimitType side(RightSide finding) {
        RightSide.Call shown = finding.first(".max", ".min");
        if (shown == null || !shown.argument(0).written().matches("limit\\s*\\([^()]*\\)")) {
            return null;
        }
        return shown.name().equals(".max") ? LimitType.MAX : LimitType.MIN;
    }
}

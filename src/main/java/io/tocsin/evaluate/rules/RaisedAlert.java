package io.tocsin.evaluate.rules;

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
 * @param alertType the type of its alerts
 * @param severity its own severity; null if it computes that
 * @param limit the limit that exceptions can replace; null if it has none
 * @param unit the unit of that limit; null for a rule in DRL, where it is unknown
 * @param side which side of the limit is bad; null if its finding does not show the limit itself
 * @param hold its hold; null if it computes that
 * @param keepsOpen whether it may keep an alert open within its limit
 * @param node the nodes that a row applies to; all for a rule
 * @param labels the series that a row applies to; all for a rule
 */
record RaisedAlert(
        RuleRef rule,
        String alertType,
        Severity severity,
        Double limit,
        LimitUnit unit,
        LimitType side,
        Duration hold,
        boolean keepsOpen,
        NodePattern node,
        LimitLabels labels) {

    /** One for each finding of a rule whose type is written as text. */
    static List<RaisedAlert> of(RuleOutline rule, LimitMarks marks) {
        return rule.right().findings().stream()
                .flatMap(finding -> finding.alertTypes().stream()
                        .map(type -> new RaisedAlert(
                                rule.info().ref(),
                                type,
                                severity(finding),
                                marks.limitOf(rule),
                                null,
                                side(finding),
                                hold(finding),
                                ShownLimit.keepsAnAlertOpen(rule),
                                ExceptionSelector.ANY,
                                LimitLabels.ANY)))
                .toList();
    }

    static RaisedAlert of(LimitRow row) {
        LimitType side = row.direction().shown;
        return new RaisedAlert(
                row.rule(),
                row.alertType(),
                row.severity(),
                side == null ? null : row.limit(),
                row.unit().equals(LimitUnit.NONE)
                        ? LimitRow.unitOf(row.metric(), row.timestamp(), row.window())
                        : row.unit(),
                side,
                row.hold(),
                row.clear() != row.limit(),
                row.node(),
                row.labels());
    }

    /** Selects its alerts. */
    ExceptionSelector selector() {
        return new ExceptionSelector(new NodePattern(alertType), severity, node, labels);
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

    /** The severity of a finding; null if it is computed. */
    static Severity severity(RightSide finding) {
        RightSide.Call call = finding.first(".info", ".warning", ".critical", ".severity");
        return call == null
                ? Severity.WARNING
                : Severity.ofWord(call.name().substring(1)).orElse(null);
    }

    private static LimitType side(RightSide finding) {
        RightSide.Call shown = finding.first(".max", ".min");
        if (shown == null || !shown.argument(0).written().matches("limit\\s*\\([^()]*\\)")) {
            return null;
        }
        return shown.name().equals(".max") ? LimitType.MAX : LimitType.MIN;
    }
}

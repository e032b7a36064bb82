package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.exceptions.ExceptionRow;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.LimitType;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Compares rows of exceptions with the rules and with each other, to find those that cannot do what they say. */
final class ExceptionCheck {
    /** The types of the alerts that Tocsin raises without a rule. */
    private static final Set<String> BUILT_IN = Set.of(
            "behind_label",
            "depends_on_label",
            "clocks_differ",
            "doubtful_node",
            "label_varies",
            "member_problem",
            "node_clock",
            "page_held_back",
            "refused_webhook_body",
            "row_spelling",
            "rule_quarantined",
            "rules_rejected",
            "similar_nodes",
            "window_limit",
            "reading_limit");

    private final List<ExceptionRow> rows;
    private final Map<String, List<RaisedAlert>> raised;
    private final Set<String> types = new TreeSet<>(BUILT_IN);

    /** @param rows in the order in which they count */
    ExceptionCheck(List<ExceptionRow> rows, Map<String, List<RaisedAlert>> raised) {
        this.rows = rows;
        this.raised = raised;
        types.addAll(this.raised.keySet());
    }

    /** The first error or warning about a row; null if there is none. */
    RuleProblem problem(ExceptionRow row) {
        ExceptionSelector selector = ExceptionSelector.of(row);
        String type = selector.alert().text();
        if (!types.contains(type)
                && types.stream().noneMatch(one -> selector.alert().fits(one) || new NodePattern(one).fits(type))) {
            String hint = DidYouMean.of(type, types)
                    .map(near -> "did you mean " + near + "?")
                    .orElse("the row applies only if another system sends such an alert");
            return error(row, "no rule raises alerts of type " + Text.cut(type, 80), hint)
                    .asWarning();
        }
        List<RaisedAlert> ofType = raised.getOrDefault(type, List.of());
        RuleProblem problem = row.limit() == null ? unknownSeverity(row, ofType) : wrongLimit(row, ofType);
        return problem == null ? hidden(row) : problem;
    }

    private static RuleProblem unknownSeverity(ExceptionRow row, List<RaisedAlert> ofType) {
        Severity wanted = ExceptionSelector.of(row).severity();
        if (wanted == null
                || ofType.isEmpty()
                || ofType.stream().anyMatch(one -> one.severity() == null || one.severity() == wanted)) {
            return null;
        }
        RuleProblem problem = error(
                row,
                "no rule raises " + ofType.get(0).alertType() + " as " + wanted.wire(),
                "severity selects the rule's own, which is " + String.join(" or ", severities(ofType))
                        + ", and becomes changes it");
        return row.limit() == null ? problem.asWarning() : problem;
    }

    private static List<String> severities(List<RaisedAlert> ofType) {
        return ofType.stream()
                .map(RaisedAlert::severity)
                .filter(Objects::nonNull)
                .distinct()
                .sorted()
                .map(Severity::wire)
                .toList();
    }

    private RuleProblem wrongLimit(ExceptionRow row, List<RaisedAlert> ofType) {
        ExceptionSelector selector = ExceptionSelector.of(row);
        String type = selector.alert().text();
        List<RaisedAlert> selected = ofType.stream()
                .filter(one -> selector.selects(type, one.severity()))
                .toList();
        List<RaisedAlert> limited =
                selected.stream().filter(one -> one.limit() != null).toList();
        if (limited.isEmpty()) {
            String place =
                    selected.isEmpty() ? "" : " (" + selected.get(0).rule().place() + ")";
            return Objects.requireNonNullElse(
                    unknownSeverity(row, ofType),
                    error(
                            row,
                            "the rule for " + type + place + " marks no limit",
                            "write limit(…) around its number, which ./tocsin rules update does for the default rules that have one;"
                                    + " hold and becomes work without it"));
        }
        if (selector.severity() == null && severities(ofType).size() > 1) {
            return error(
                    row,
                    "it is not clear which limit of " + type + " is meant",
                    "write " + String.join(" or ", severities(limited)) + " in the column severity");
        }
        return limited.stream()
                .filter(one -> one.side() != null && one.severity() != Severity.INFO)
                .findFirst()
                .map(own -> wrongOrder(row, own))
                .orElse(null);
    }

    /** A warning beyond the critical limit would never be seen, and whoever raises its limit so far would still be paged. */
    private RuleProblem wrongOrder(ExceptionRow row, RaisedAlert own) {
        boolean warning = own.severity() == Severity.WARNING;
        Severity other = warning ? Severity.CRITICAL : Severity.WARNING;
        List<Double> others = limitsInForce(ExceptionSelector.of(row), own, other);
        int sign = warning == (own.side() == LimitType.MAX) ? 1 : -1;
        if (others.isEmpty() || others.stream().anyMatch(limit -> sign * row.limit() <= sign * limit)) {
            return null;
        }
        return error(
                row,
                "the warning limit " + Text.number(warning ? row.limit() : others.get(0))
                        + " is beyond the critical limit " + Text.number(warning ? others.get(0) : row.limit()),
                "add a row for the same node and labels that sets the " + other.wire()
                        + " limit too, or switches it off");
    }

    /** The limits that the alerts of a row may have at another severity; none if they are off there. */
    private List<Double> limitsInForce(ExceptionSelector selector, RaisedAlert own, Severity severity) {
        ExceptionSelector same = new ExceptionSelector(selector.alert(), severity, selector.node(), selector.labels());
        ExceptionRow becomes = firstCovering(same, ExceptionRow::setsSeverity);
        if (becomes != null && becomes.off()) {
            return List.of();
        }
        ExceptionRow limit = firstCovering(
                same, row -> row.limit() != null && ExceptionSelector.of(row).severity() == severity);
        if (limit != null) {
            return List.of(limit.limit());
        }
        List<Double> written = new ArrayList<>();
        for (RaisedAlert one : raised.get(own.alertType())) {
            if (one.severity() == severity
                    && one.limit() != null
                    && one.side() == own.side()
                    && one.node().overlaps(selector.node())) {
                written.add(one.limit());
                if (selector.isWithin(one.node(), one.labels())) {
                    break;
                }
            }
        }
        return written;
    }

    private RuleProblem hidden(ExceptionRow row) {
        List<Map.Entry<String, Predicate<ExceptionRow>>> columns = List.of(
                Map.entry("limit", one -> one.limit() != null),
                Map.entry("hold", one -> one.hold() != null),
                Map.entry("becomes", ExceptionRow::setsSeverity));
        for (Map.Entry<String, Predicate<ExceptionRow>> column : columns) {
            ExceptionRow first =
                    column.getValue().test(row) ? firstCovering(ExceptionSelector.of(row), column.getValue()) : row;
            if (first != row) {
                return error(
                                row,
                                column.getKey() + " has no effect, as " + first.place()
                                        + " sets it for the same alerts",
                                "write the more specific row first")
                        .asWarning();
            }
        }
        return null;
    }

    private ExceptionRow firstCovering(ExceptionSelector selector, Predicate<ExceptionRow> sets) {
        for (ExceptionRow row : rows) {
            if (sets.test(row) && ExceptionSelector.of(row).covers(selector)) {
                return row;
            }
        }
        return null;
    }

    private static RuleProblem error(ExceptionRow row, String what, String hint) {
        return RuleProblem.error(row.file(), row.line(), 1, what, hint);
    }
}

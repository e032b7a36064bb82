package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.RuleRef;
import io.tocsin.model.TimeOfDay;
import java.util.ArrayList;
import java.util.List;

/**
 * The name of a receiver, a runbook, a recovery action, a metric or a node in a rule. Whether it exists is known outside the rules only.
 *
 * @param kind what is named
 * @param name the name; empty where a rule takes it from its facts
 * @param file the file, below the rules folder
 * @param line from 1
 * @param column from 1
 */
public record ExternalReference(Kind kind, String name, String file, int line, int column) {
    /** What a rule can name. */
    public enum Kind {
        /** The receiver of a route. */
        ROUTE,
        /** A name in a route that the configuration need not have, such as the default rota. */
        OPTIONAL_ROUTE,
        /** A receiver in a row of a table of routes. */
        ROW,
        /** A receiver of an escalation. */
        ESCALATION,
        /** The rota of the shipped escalation, which the row of a team falls back to. */
        FALLBACK,
        /** A row that takes all critical alerts from the default routing; it has no name. */
        CATCH_ALL,
        /** The runbook of a finding. */
        RUNBOOK,
        /** A recovery action. */
        RECOVERY,
        /** The hour of the day in {@code rules.zone}; it has no name. */
        HOUR,
        /** A metric that a pattern or a row asks for. */
        METRIC,
        /** The node of a row of exceptions, perhaps with wildcards. */
        NODE,
        /** The word {@code holiday} in the hours of a row; it has no name. */
        HOLIDAY
    }

    /** The references of a rule, without actions that it tries only if they are configured. */
    public static List<ExternalReference> of(RuleOutline rule) {
        List<ExternalReference> references = new ArrayList<>();
        rule.right().conclusions().forEach(conclusion -> references.addAll(of(rule, conclusion)));
        rule.patterns().stream()
                .flatMap(pattern -> pattern.metrics(rule))
                .forEach(metric -> references.add(of(Kind.METRIC, rule, metric)));
        if (rule.patterns().stream().anyMatch(pattern -> pattern.type() == TimeOfDay.class)) {
            RuleRef place = rule.info().ref();
            references.add(new ExternalReference(Kind.HOUR, "", place.file(), place.line(), 1));
        }
        return references;
    }

    /** The reference of a row to the metric that it limits. */
    public static ExternalReference toMetric(LimitRow row) {
        return new ExternalReference(
                Kind.METRIC, row.metric(), row.rule().file(), row.rule().line(), 1);
    }

    private static List<ExternalReference> of(RuleOutline rule, RightSide right) {
        List<ExternalReference> references = new ArrayList<>();
        for (RightSide.Call route : right.calls("new Route")) {
            references.add(of(Kind.ROUTE, rule, route.argument(1)));
        }
        if (!right.recoversIfConfigured()) {
            right.calls("new Recovery")
                    .forEach(recovery -> references.add(of(Kind.RECOVERY, rule, recovery.argument(1))));
        }
        if (right.escalates()) {
            right.calls("List.of", ".to").stream()
                    .flatMap(receivers -> receivers.arguments().stream())
                    .filter(receiver -> receiver.literal() != null)
                    .forEach(receiver -> references.add(of(Kind.ESCALATION, rule, receiver)));
        }
        RightSide.Call runbook = right.first(".runbook");
        if (runbook != null && runbook.argument(0).literal() != null) {
            references.add(of(Kind.RUNBOOK, rule, runbook.argument(0)));
        }
        return references;
    }

    private static ExternalReference of(Kind kind, RuleOutline rule, RightSide.Argument name) {
        String literal = name.literal();
        RuleProblem place = rule.problem(literal == null ? name.at() : name.at() + 1, "", "");
        return new ExternalReference(kind, literal == null ? "" : literal, place.file(), place.line(), place.column());
    }
}

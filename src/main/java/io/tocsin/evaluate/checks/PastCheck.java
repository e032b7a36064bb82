package io.tocsin.evaluate.checks;

import io.tocsin.evaluate.parse.AggregateText;
import io.tocsin.evaluate.parse.DrlText.Section;
import io.tocsin.evaluate.parse.FactPattern;
import io.tocsin.evaluate.parse.FactPattern.Comparison;
import io.tocsin.evaluate.parse.FactPattern.Role;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Alert;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns of rules that look for the past among the facts, which are only the open alerts and the newest reading of each series. */
public final class PastCheck {
    private static final String GUIDE = "; see ./tocsin help guides/time";
    private static final Pattern COUNT = Pattern.compile("(?<![\\w$])([\\w$]++)\\s*+:\\s*+count\\s*+\\(");
    private static final List<String> NAMES =
            List.of("name", "metric", "operation", "percentile", "resourceType", "checkName");
    private static final List<String> TIMES = List.of("timestamp", "receivedAt");
    private static final List<String> FIGURES = List.of("value", "figure", "usagePercent", "latencyMs", "ratePerSec");

    private final RuleOutline rule;
    private final List<RuleProblem> warnings = new ArrayList<>();

    private PastCheck(RuleOutline rule) {
        this.rule = rule;
    }

    /** The warnings about a rule; empty if there are none. */
    public static List<RuleProblem> warnings(RuleOutline rule) {
        PastCheck check = new PastCheck(rule);
        List<FactPattern> readings = new ArrayList<>();
        for (FactPattern pattern : rule.patterns()) {
            if (pattern.type() == Alert.class) {
                check.checkAlerts(pattern);
            } else if (pattern.type() != null && Reading.class.isAssignableFrom(pattern.type())) {
                check.checkReadings(pattern, readings);
                readings.add(pattern);
            }
        }
        return check.warnings;
    }

    private void checkAlerts(FactPattern pattern) {
        boolean ofOneKey = equal(pattern, "key").findAny().isPresent()
                || Stream.of("alertType", "subject")
                        .allMatch(field -> equal(pattern, field).findAny().isPresent());
        boolean resolved =
                equal(pattern, "state").anyMatch(state -> state.value().endsWith(".RESOLVED"));
        int least = leastCount(pattern);
        if (resolved || ofOneKey && least > 1) {
            String type = equal(pattern, "alertType")
                    .map(Comparison::value)
                    .findFirst()
                    .orElse("\"…\"");
            add(
                    pattern,
                    "this can never match, as only open alerts are facts, one for each type and subject",
                    least > 1
                            ? "count past alerts with Recurrence(alertType == " + type + ", over == \"24h\", times >= "
                                    + least + ")" + GUIDE
                            : "match one that has fired with RecentEvent(alertType == " + type + ", over == \"1h\")"
                                    + GUIDE);
        }
    }

    private void checkReadings(FactPattern pattern, List<FactPattern> earlier) {
        String metric = metricOf(pattern);
        String window = "Window(metric == " + metric + ", over == \"10m\", ";
        boolean ofOneSeries = equal(pattern, "key").findAny().isPresent()
                || equal(pattern, "subject").findAny().isPresent()
                        && !namesOf(pattern).isEmpty();
        int least = leastCount(pattern);
        if (least > 1 && ofOneSeries) {
            add(
                    pattern,
                    "this can never match, as only the newest reading of a series is a fact",
                    "count its readings with " + window + (pattern.type() == HealthCheck.class ? "failures" : "count")
                            + " >= " + least + ")");
        }
        for (FactPattern other : earlier) {
            boolean byTime = differs(pattern, TIMES, other);
            boolean sameMetric = pattern.type() == other.type()
                    && !namesOf(pattern).isEmpty()
                    && namesOf(pattern).equals(namesOf(other));
            boolean sameSeries = joins(pattern, "key", other) || sameMetric && joins(pattern, "subject", other);
            boolean sameNode = sameMetric && joins(pattern, "node", other) && !hasLabels(pattern) && !hasLabels(other);
            if (sameSeries && (byTime || differs(pattern, FIGURES, other)) || sameNode && byTime) {
                add(
                        pattern,
                        "two readings of one series can never match, as only the newest is a fact",
                        "compare it with the one before, as in " + window + "value > previous * 2)");
                return;
            }
            if (byTime
                    && !sameMetric
                    && pattern.role() == Role.NOT
                    && !rule.right().calls(".holdFor").isEmpty()) {
                add(
                        pattern,
                        "this waits for a later reading only while the earlier one is fresh, so its hold may never end",
                        "match OverdueEvent(metric == " + metricOf(other) + ", until == " + metric
                                + ", over == \"30m\")" + GUIDE);
                return;
            }
        }
    }

    private String metricOf(FactPattern pattern) {
        return pattern.type() == HealthCheck.class
                ? "\"health_check\""
                : pattern.metrics(rule)
                        .map(name -> '"' + name.literal() + '"')
                        .findFirst()
                        .orElse("\"…\"");
    }

    private static Stream<Comparison> required(FactPattern pattern, String field) {
        return pattern.comparisons(field).filter(Comparison::required);
    }

    private static Stream<Comparison> equal(FactPattern pattern, String field) {
        return required(pattern, field).filter(one -> one.operator().equals("=="));
    }

    private static List<String> namesOf(FactPattern pattern) {
        return NAMES.stream()
                .flatMap(field -> equal(pattern, field))
                .map(Comparison::value)
                .toList();
    }

    private static boolean hasLabels(FactPattern pattern) {
        return pattern.constraints().stream().anyMatch(one -> one.code().contains("label"));
    }

    private static boolean joins(FactPattern pattern, String field, FactPattern other) {
        return equal(pattern, field).anyMatch(one -> reads(one, field, other));
    }

    /** Whether a pattern asks for a field to differ from the same field of another pattern. */
    private static boolean differs(FactPattern pattern, List<String> fields, FactPattern other) {
        return fields.stream()
                .flatMap(field -> required(pattern, field))
                .anyMatch(one -> List.of("<", ">", "!=").contains(one.operator()) && reads(one, one.field(), other));
    }

    /** Whether a comparison is with a field of another pattern: as {@code $m.value}, or by a variable that is bound to it. */
    private static boolean reads(Comparison comparison, String field, FactPattern other) {
        Pattern binding = Pattern.compile("([\\w$]+)\\s*:\\s*" + field + "\\b");
        String names = Stream.concat(
                        other.constraints().stream()
                                .flatMap(one -> binding.matcher(one.code()).results())
                                .map(bound -> bound.group(1)),
                        Stream.of(other.tree().getIdentifier())
                                .filter(Objects::nonNull)
                                .map(fact -> fact + "." + field))
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return !names.isEmpty()
                && Pattern.compile("(?<![\\w$])(?:" + names + ")(?![\\w$])")
                        .matcher(comparison.value())
                        .find();
    }

    /** How many facts of a pattern the aggregate around it has to count at least; 0 if that is not written as a number. */
    private int leastCount(FactPattern pattern) {
        CharSequence code = rule.text().code();
        for (AggregateText aggregate : AggregateText.in(rule.text(), new Section(rule.when(), rule.then()))) {
            Section source = aggregate.source();
            Matcher count =
                    COUNT.matcher(code).region(source.end(), aggregate.whole().end());
            List<FactPattern> counted = rule.patterns().stream()
                    .filter(one -> one.at() >= source.start() && one.at() < source.end())
                    .toList();
            if (counted.equals(List.of(pattern)) && count.find()) {
                Matcher least = Pattern.compile(
                                "[;,]\\s*" + Pattern.quote(count.group(1)) + "\\s*(>=|==|>)\\s*(\\d{1,6})\\s*[,;)]")
                        .matcher(code)
                        .region(count.end(), aggregate.whole().end());
                return least.find()
                        ? Integer.parseInt(least.group(2)) + (least.group(1).equals(">") ? 1 : 0)
                        : 0;
            }
        }
        return 0;
    }

    private void add(FactPattern pattern, String what, String hint) {
        warnings.add(rule.problem(pattern.at(), what, hint).asWarning());
    }
}

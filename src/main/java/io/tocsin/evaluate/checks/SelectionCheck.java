package io.tocsin.evaluate.checks;

import io.tocsin.evaluate.parse.FactPattern;
import io.tocsin.evaluate.parse.FactPattern.Comparison;
import io.tocsin.evaluate.parse.FactPattern.Role;
import io.tocsin.evaluate.parse.MatcherList;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.WindowPattern;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Statistics;
import io.tocsin.model.Text;
import io.tocsin.model.Total;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.drools.drl.ast.descr.AndDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.NotDescr;
import org.drools.drl.ast.descr.OrDescr;

/** Warns of habits from PromQL with which a rule loads, but selects no series or fires for ever. */
public final class SelectionCheck {
    private static final Pattern SELECTOR =
            Pattern.compile("([\\w:.]++)\\s*+(?=[{\\[])(?:\\{(.*)})?(?:\\[(\\d++[smhd])])?");

    /** A single dot is usual in host names and versions, so it is no sign of a regular expression. */
    private static final Pattern LIKE_REGEX = Pattern.compile("\\.[.+?]|\\d\\.$|\\\\[dw.]|\\[\\w-\\w|\\[\\d++]|^\\^");

    private static final Pattern NO_SERIES = Pattern.compile("\\s*+series\\s*+(?:[=<]=\\s*+0|<\\s*+1)\\s*+");

    private final RuleOutline rule;
    private final List<RuleProblem> warnings = new ArrayList<>();

    private SelectionCheck(RuleOutline rule) {
        this.rule = rule;
    }

    /** The warnings about what the patterns of a rule select; empty if there are none. */
    public static List<RuleProblem> warnings(RuleOutline rule) {
        SelectionCheck check = new SelectionCheck(rule);
        check.checkAbsence();
        for (FactPattern pattern : rule.patterns()) {
            pattern.metrics(rule).forEach(name -> check.checkName(pattern, name));
            if (pattern.type() == Total.class && literal(pattern, "over", "").isEmpty()) {
                pattern.constraints().forEach(check::checkSeriesCount);
            }
            if (WindowPattern.is(pattern)) {
                pattern.allComparisons("where").forEach(where -> check.checkWhere(pattern, where));
            }
        }
        return check.warnings;
    }

    private void warn(int at, String what, String hint) {
        warnings.add(rule.problem(at, what, hint).asWarning());
    }

    private void checkSeriesCount(FactPattern.Constraint constraint) {
        if (NO_SERIES.matcher(constraint.written()).matches()) {
            warn(
                    constraint.at(),
                    "a Total without \"over\" exists only while it has a fresh series, so this never matches",
                    "write over == \"5m\", !fresh to find a group whose series have fallen silent, or write an absent row in a limit table");
        }
    }

    private void checkAbsence() {
        List<FactPattern> patterns = rule.patterns();
        if (patterns.isEmpty()
                || !patterns.stream().allMatch(pattern -> pattern.role() == Role.NOT)
                || !hasOnlyNot(rule.tree().getLhs())) {
            return;
        }
        FactPattern first = patterns.get(0);
        String metric =
                first.metrics(rule).map(RightSide.Argument::literal).findFirst().orElse("METRIC");
        String hint = first.type() == HealthCheck.class || metric.equals(Statistics.HEALTH_CHECK)
                ? "match Source(check == \"" + literal(first, "checkName", "NAME") + "\", silent) instead"
                : "for a metric that should arrive, write this row in a limit table instead: " + metric + ","
                        + literal(first, "node", "NODE") + ",absent,,,10m,warning,RUNBOOK";
        warn(
                first.at(),
                "the rule has only \"not\", so it fires in every cluster without such a fact, also in the internal cluster tocsin",
                hint);
    }

    private static boolean hasOnlyNot(BaseDescr element) {
        if (element instanceof AndDescr || element instanceof OrDescr) {
            return ((ConditionalElementDescr) element).getDescrs().stream().allMatch(SelectionCheck::hasOnlyNot);
        }
        return element instanceof NotDescr;
    }

    private static String literal(FactPattern pattern, String field, String otherwise) {
        return pattern.allComparisons(field)
                .filter(one -> one.required() && one.operator().equals("==") && one.literal() != null)
                .map(Comparison::literal)
                .findFirst()
                .orElse(otherwise);
    }

    private void checkName(FactPattern pattern, RightSide.Argument name) {
        Matcher selector = SELECTOR.matcher(name.literal());
        if ((selector.matches() ? selector.group(1) : name.literal()).equals("up")) {
            warn(
                    name.at(),
                    "a target's up becomes a health check and no metric, so this pattern never sees it",
                    WindowPattern.is(pattern)
                            ? "write " + pattern.name()
                                    + "(metric == \"health_check\", where == \"job=JOB\", …), in which a scrape that passes is 1"
                            : "for up == 0, write HealthCheck(labels[\"job\"] == \"JOB\", result != CheckResult.PASS)");
            return;
        }
        if (!selector.matches()) {
            return;
        }
        String metric = "\"" + selector.group(1) + "\"";
        String matchers = selector.group(2) == null ? "" : selector.group(2).replace("'", "\\\"");
        String period = selector.group(3);
        String ofWindow = "metric == " + metric
                + (matchers.isBlank() ? "" : ", where == \"" + matchers + "\"")
                + (period == null ? "" : ", over == \"" + period + "\"");
        String hint = WindowPattern.is(pattern)
                ? ofWindow
                : period == null ? metric + labelConstraints(matchers) : "Window(" + ofWindow + ", …)";
        warn(name.at(), "the selector is taken as part of the metric's name, so no series fits", "write " + hint);
    }

    private static String labelConstraints(String matchers) {
        try {
            return MatcherList.parse(matchers.replace("\\\"", "\"")).stream()
                    .map(one -> ", label(this, \"" + one.name() + "\") " + operator(one) + " \""
                            + one.value().replace("\\", "\\\\") + "\"")
                    .collect(Collectors.joining());
        } catch (IllegalArgumentException unreadable) {
            return ", and a constraint such as label(this, \"code\") == \"500\" for each label";
        }
    }

    private static String operator(LabelMatcher matcher) {
        if (matcher.isRegex()) {
            return matcher.isEqual() ? "matches" : "not matches";
        }
        return matcher.isEqual() ? "==" : "!=";
    }

    private void checkWhere(FactPattern pattern, Comparison where) {
        WindowPattern window = new WindowPattern(pattern, rule.text());
        if (!window.problems().isEmpty()) {
            return;
        }
        MatcherList.parse(window.spec().where(), (matcher, quoted) -> {
            if (!matcher.isRegex() && LIKE_REGEX.matcher(matcher.value()).find()) {
                warn(
                        where.valueAt(),
                        matcher.name() + " is compared with the text " + Text.quoted(matcher.value(), 80)
                                + ", which looks like a regular expression",
                        "write " + matcher.name() + (matcher.isEqual() ? "=~" : "!~")
                                + matcher.value().replace("\\", "\\\\"));
            }
        });
    }
}

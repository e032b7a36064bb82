package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.run.importer.promql.Expression;
import io.tocsin.cli.run.importer.promql.Expression.Aggregation;
import io.tocsin.cli.run.importer.promql.Expression.Binary;
import io.tocsin.cli.run.importer.promql.Expression.Call;
import io.tocsin.cli.run.importer.promql.Expression.Selector;
import io.tocsin.cli.run.importer.promql.PromqlParser;
import io.tocsin.cli.run.importer.promql.Untranslatable;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Text;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the expression of a recording rule in the place of its name. */
final class RecordingRules {
    private final Map<String, List<SourceRule>> byName;

    /** How many more operands the present expression may get. This also ends rules that use one another. */
    private long room;

    RecordingRules(List<SourceRule> rules) {
        byName = rules.stream().filter(rule -> !rule.isAlerting()).collect(Collectors.groupingBy(SourceRule::name));
    }

    /** The expression of a rule, with no recorded metric left in it. */
    Expression expressionOf(SourceRule rule) {
        room = PromqlParser.MOST_OPERANDS;
        return inlined(PromqlParser.parse(rule.expression()));
    }

    private Expression inlined(Expression expression) {
        if (!(expression instanceof Selector selector)) {
            return expression.withParts(this::inlined);
        }
        String name = Text.cut(selector.metric(), 80);
        List<SourceRule> rules = byName.getOrDefault(selector.metric(), List.of());
        if (rules.isEmpty()) {
            if (name.contains(":")) {
                throw new Untranslatable("it reads " + name + ", whose recording rule is in none of the files");
            }
            return selector;
        }
        if (selector.range() != null) {
            throw new Untranslatable("it reads the past of the recorded metric " + name);
        }
        if (rules.size() > 1 || !rules.getFirst().labels().isEmpty()) {
            throw new Untranslatable(name + " is recorded with labels of its own, or by several rules");
        }
        Expression recorded = parsed(rules.getFirst(), name);
        room -= recorded.all().count();
        if (room < 0) {
            throw new Untranslatable("its recording rules use one another, or have too many operands");
        }
        Expression whole = inlined(recorded);
        for (LabelMatcher matcher : selector.matchers()) {
            whole = narrowed(whole, matcher);
        }
        return whole;
    }

    private static Expression parsed(SourceRule rule, String name) {
        try {
            Expression recorded = PromqlParser.parse(rule.expression());
            if (recorded.isScalar()) {
                throw new Untranslatable("it is a number");
            }
            return recorded;
        } catch (Untranslatable reason) {
            throw new Untranslatable("of its recording rule " + name + ": " + reason.getMessage());
        }
    }

    /** Hands a matcher down to the selectors, which is the same as long as its label passes through everything in between. */
    private static Expression narrowed(Expression expression, LabelMatcher matcher) {
        boolean passes = switch (expression) {
            case Aggregation aggregation -> aggregation.grouping().keeps(matcher.name());
            case Binary binary ->
                binary.matching().on().keeps(matcher.name())
                        && !binary.matching().copied().contains(matcher.name());
            case Call call -> !call.function().equals("absent");
            default -> true;
        };
        if (!passes) {
            throw new Untranslatable("it selects a recorded metric by " + matcher.name() + ", which its rule changes");
        }
        return expression instanceof Selector(var metric, var matchers, var range)
                ? new Selector(
                        metric,
                        Stream.concat(matchers.stream(), Stream.of(matcher)).toList(),
                        range)
                : expression.withParts(part -> narrowed(part, matcher));
    }
}

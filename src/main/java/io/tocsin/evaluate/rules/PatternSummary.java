package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.parse.FactPattern;
import io.tocsin.evaluate.parse.FactPattern.Role;
import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.model.DeclaredFact;
import io.tocsin.model.Reading;
import java.util.List;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.ForallDescr;
import org.drools.drl.ast.descr.PatternDescr;

/**
 * A pattern of a {@link RuleSummary}.
 *
 * @param type the name of its fact type
 * @param declared whether a rule file declares that
 * @param position see {@link RuleInput#pattern}
 * @param series its alternatives
 * @param wholeForall whether it is the only pattern of a {@code forall}
 */
record PatternSummary(
        String type, boolean declared, Role role, int position, List<Series> series, boolean wholeForall) {
    /** A {@link RuleInput} with the name of its type. */
    record Series(
            String text,
            String type,
            List<InputSelector> selectors,
            boolean trend,
            boolean negated,
            int pattern,
            boolean summed) {
        private static Series of(RuleInput one) {
            return new Series(
                    one.text(),
                    one.type().getSimpleName(),
                    one.selectors(),
                    one.trend(),
                    one.negated(),
                    one.pattern(),
                    one.summed());
        }

        private RuleInput input() {
            Class<?> readings = FactTypes.type(type);
            return new RuleInput(
                    text, readings == null ? Reading.class : readings, selectors, trend, negated, pattern, summed);
        }
    }

    static PatternSummary of(RuleOutline rule, int index) {
        FactPattern pattern = rule.patterns().get(index);
        int position = RuleInputs.position(rule, index);
        return new PatternSummary(
                pattern.name(),
                DeclaredFact.isDeclared(pattern.type()),
                pattern.role(),
                position,
                RuleInputs.of(rule, pattern, position).map(Series::of).toList(),
                isWholeForall(pattern, rule.tree().getLhs()));
    }

    /** A {@code forall} with a single pattern fails on any fact that does not fit, so it also reads other names. */
    private static boolean isWholeForall(FactPattern pattern, BaseDescr element) {
        if (element instanceof ForallDescr forall) {
            return forall.getDescrs().size() == 1 && forall.getDescrs().get(0) == pattern.tree();
        }
        if (element instanceof PatternDescr result && result.getSource() instanceof AccumulateDescr accumulate) {
            return isWholeForall(pattern, accumulate.getInput());
        }
        return element instanceof ConditionalElementDescr group
                && group.getDescrs().stream().anyMatch(child -> isWholeForall(pattern, child));
    }

    /** Whether it matches the facts of a built-in type. */
    boolean is(Class<?> builtIn) {
        return !declared && FactTypes.type(type) == builtIn;
    }

    /** The series that it asks for itself, and not through a declared fact. */
    Stream<RuleInput> inputs() {
        return series.stream().map(Series::input);
    }
}

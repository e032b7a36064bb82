package io.tocsin.evaluate.checks;

import io.tocsin.evaluate.parse.Alternatives;
import io.tocsin.evaluate.parse.DeclaredTypes;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.EventPattern;
import io.tocsin.evaluate.parse.FactPattern;
import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleSymbols;
import io.tocsin.evaluate.parse.WindowPattern;
import io.tocsin.model.Alert;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.AndDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.CollectDescr;
import org.drools.drl.ast.descr.ConditionalBranchDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.EntryPointDescr;
import org.drools.drl.ast.descr.EvalDescr;
import org.drools.drl.ast.descr.ExistsDescr;
import org.drools.drl.ast.descr.NamedConsequenceDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.WindowReferenceDescr;

/** Checks the patterns of a left side, each by itself. */
public final class PatternCheck {
    private static final Pattern FREE_FORM = Pattern.compile("\\b(details|results|context)\\s*(\\[|\\.\\s*get\\s*\\()");

    private final RuleOutline rule;
    private final DrlText text;
    private final List<RuleProblem> problems = new ArrayList<>();

    private PatternCheck(RuleOutline rule) {
        this.rule = rule;
        this.text = rule.text();
    }

    static List<RuleProblem> problems(RuleOutline rule) {
        PatternCheck check = new PatternCheck(rule);
        check.checkConnectives();
        check.checkElement(rule.tree().getLhs());
        rule.patterns().forEach(check::checkPattern);
        RuleProblem arithmetic = ComparisonCheck.arithmeticWithoutNumber(rule);
        if (arithmetic != null) {
            check.problems.add(arithmetic);
        }
        return check.problems;
    }

    /** The mistakes in comparisons that are not {@linkplain FactPattern.Comparison#plain plain}. */
    public static List<RuleProblem> warnings(RuleOutline rule) {
        return rule.patterns().stream()
                .filter(pattern -> pattern.type() != null)
                .flatMap(pattern -> pattern.constraints().stream()
                        .flatMap(constraint -> constraint.allComparisons().stream())
                        .filter(comparison -> !comparison.plain())
                        .map(comparison -> ComparisonCheck.problem(rule, pattern.type(), comparison)))
                .filter(Objects::nonNull)
                .map(RuleProblem::asWarning)
                .toList();
    }

    /** Patterns are connected by {@code and} and {@code or}, never by signs. */
    private void checkConnectives() {
        for (int i = rule.section().start(); i < rule.then(); i++) {
            char c = text.code().charAt(i);
            if (c == '(') {
                i = text.closing(i, rule.then());
            } else if (c == '&' || c == '|') {
                add(i, "\"" + c + c + "\" between patterns", "write \"and\" or \"or\"");
                return;
            }
        }
    }

    /** Looks for elements that rules do not use: {@code eval}, {@code from}, and groups in {@code exists}. */
    private void checkElement(BaseDescr element) {
        if (element instanceof PatternDescr pattern) {
            if (pattern.getObjectType() == null) {
                add(place(pattern), "OOPath in " + rule.name(), Alternatives.to("/"));
            } else if (pattern.getSource() instanceof AccumulateDescr accumulate) {
                checkElement(accumulate.getInput());
            } else if (pattern.getSource() != null) {
                add(place(pattern), "facts come from the engine only", Alternatives.to(sourceWord(pattern)));
            }
        } else if (element instanceof NamedConsequenceDescr || element instanceof ConditionalBranchDescr) {
            add(place(element), "a named consequence in a left side", Alternatives.to("do"));
        } else if (element instanceof EvalDescr) {
            add(place(element), "\"eval\" in a left side", Alternatives.to("eval"));
        } else if (element instanceof AccumulateDescr accumulate) {
            checkElement(accumulate.getInput());
        } else if (element instanceof ConditionalElementDescr group) {
            if (group instanceof ExistsDescr
                    && !group.getDescrs().isEmpty()
                    && group.getDescrs().get(0) instanceof AndDescr inner) {
                add(place(inner), "a group in exists may silently match nothing", "write exists before one pattern");
            }
            group.getDescrs().forEach(child -> checkElement((BaseDescr) child));
        }
    }

    private static String sourceWord(PatternDescr pattern) {
        if (pattern.getSource() instanceof CollectDescr) {
            return "collect";
        }
        if (pattern.getSource() instanceof WindowReferenceDescr) {
            return "window";
        }
        return pattern.getSource() instanceof EntryPointDescr ? "entry-point" : "from";
    }

    private int place(BaseDescr element) {
        return text.offset(element.getLine(), element.getColumn() + 1);
    }

    private void checkPattern(FactPattern pattern) {
        if (pattern.tree().getSource() != null) {
            return;
        }
        if (pattern.tree().isQuery()) {
            add(pattern.at(), "\"" + pattern.name() + "\" is called as a query", Alternatives.to("query"));
            return;
        }
        if (pattern.type() == null) {
            DeclaredTypes declared = rule.functions().declared();
            if (declared.declaration(pattern.name()) != null) {
                // the error of its declaration says enough
                return;
            }
            Set<String> known = new TreeSet<>(FactTypes.names());
            known.addAll(declared.names());
            add(
                    pattern.at(),
                    "unknown fact \"" + pattern.name() + "\"",
                    FactTypes.hint(pattern.name(), known) + Alternatives.toFact(pattern.name()));
            return;
        }
        if (!pattern.tree().getBehaviors().isEmpty()) {
            int over = text.find("over", pattern.at(), rule.section().end());
            add(Math.max(pattern.at(), over), "readings have no windows", Alternatives.toWindow(pattern));
        }
        ConstraintRanges ranges = new ConstraintRanges(pattern);
        int before = problems.size();
        pattern.constraints().forEach(constraint -> checkConstraint(pattern, constraint, ranges));
        if (WindowPattern.is(pattern) && problems.stream().skip(before).allMatch(RuleProblem::warning)) {
            problems.addAll(new WindowPattern(pattern, text).problems());
        } else if (EventPattern.is(pattern) && problems.stream().skip(before).allMatch(RuleProblem::warning)) {
            problems.addAll(new EventPattern(pattern, text).problems());
        }
    }

    private void checkConstraint(FactPattern pattern, FactPattern.Constraint constraint, ConstraintRanges ranges) {
        if (constraint.positional()) {
            add(
                    constraint.at(),
                    "unexpected \";\" after \"" + constraint.written() + "\"",
                    "write , between constraints");
            return;
        }
        if (constraint.grouped()) {
            return;
        }
        Matcher freeForm = FREE_FORM.matcher(constraint.code());
        if (freeForm.find()) {
            String map = freeForm.group(1);
            RuleProblem direct = text.problem(
                    constraint.at() + freeForm.start(),
                    "a free-form map is not compared directly, as its values may be of any type",
                    "use num(" + map + ", \"name\") or text(" + map + ", \"name\")");
            problems.add(pattern.tolerated(text, constraint.at(), direct));
        }
        RuleProblem hidden = RuleSymbols.hiddenVariable(rule, pattern.type(), constraint);
        if (hidden != null) {
            problems.add(hidden);
        }
        RuleProblem unknown = RuleSymbols.unknownName(rule, pattern.type(), constraint);
        if (unknown != null) {
            problems.add(unknown);
            return;
        }
        for (FactPattern.Comparison comparison : constraint.comparisons()) {
            RuleProblem wrong = ComparisonCheck.problem(rule, pattern.type(), comparison);
            if (wrong != null) {
                problems.add(pattern.tolerated(text, comparison.at(), wrong));
                return;
            }
        }
        if (!constraint.alternatives()) {
            constraint.comparisons().forEach(ranges::add);
        }
    }

    private void add(int at, String what, String hint) {
        problems.add(text.problem(at, what, hint));
    }

    /** The values that the constraints of one pattern leave for each field; a pattern that leaves none never matches. */
    private final class ConstraintRanges {
        private final FactPattern pattern;
        private final Map<String, double[]> ranges = new HashMap<>();
        private final Map<String, String> values = new HashMap<>();

        ConstraintRanges(FactPattern pattern) {
            this.pattern = pattern;
        }

        /** Adds a comparison that must hold beside the others. */
        void add(FactPattern.Comparison one) {
            if (pattern.type() == Alert.class
                    && one.field().equals("state")
                    && one.value().endsWith("RESOLVED")) {
                if (one.operator().equals("==")) {
                    neverMatches(
                            one,
                            "resolved alerts are no longer facts",
                            "the states of facts are PENDING, FIRING, ACKNOWLEDGED");
                }
            } else if (one.numeric()) {
                narrow(one);
            } else if (one.operator().equals("==")
                    && (one.literal() != null || one.value().matches("[A-Z]\\w*\\.[A-Z_0-9]+"))) {
                String before = values.putIfAbsent(one.field(), one.value());
                if (before != null && !before.equals(one.value())) {
                    neverMatches(
                            one,
                            one.field() + " is not " + before + " and " + one.value() + " at once",
                            "write or between them");
                }
            }
        }

        private void narrow(FactPattern.Comparison one) {
            double[] range = ranges.computeIfAbsent(
                    one.field(), any -> new double[] {Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY});
            boolean empty = range[0] > range[1];
            double value = one.number();
            switch (one.operator()) {
                case ">" -> range[0] = Math.max(range[0], Math.nextUp(value));
                case ">=" -> range[0] = Math.max(range[0], value);
                case "<" -> range[1] = Math.min(range[1], Math.nextDown(value));
                case "<=" -> range[1] = Math.min(range[1], value);
                case "==" -> {
                    range[0] = Math.max(range[0], value);
                    range[1] = Math.min(range[1], value);
                }
                default -> {}
            }
            if (!empty && range[0] > range[1]) {
                neverMatches(
                        one,
                        "no number is " + one.field() + " " + one.operator() + " " + one.value()
                                + " and what precedes it",
                        "");
            }
        }

        private void neverMatches(FactPattern.Comparison one, String why, String hint) {
            problems.add(pattern.tolerated(text, one.at(), text.problem(one.at(), "can never match: " + why, hint)));
        }
    }
}

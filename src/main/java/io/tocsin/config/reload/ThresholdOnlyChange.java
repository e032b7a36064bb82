package io.tocsin.config.reload;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.exceptions.ExceptionRow;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.rules.RuleShape;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides whether a failed scenario prevents a rule change. A changed threshold must take effect even if a scenario still
 * expects the old one. So a failure is only a warning if the rules beside the scenario differ in nothing but numbers, and
 *
 * <ul>
 *   <li>all other rules do so too,
 *   <li>or a number beside the scenario has changed,
 *   <li>or the scenario also fails under the rules in force.
 * </ul>
 *
 * <p>Changing exceptions or disabling a rule counts like a changed number. Enabling one does not, as it may have been edited meanwhile.
 *
 * <p>A scenario is beside the rules whose file has the same name up to the extension, its stem.
 */
final class ThresholdOnlyChange {
    private static final String SCENARIO = ".scenario.yaml";

    /** By stem, the rules without their numbers. This and the next three leave out the stems whose rules are the same. */
    private final Map<String, List<String>> shapesBefore;

    private final Map<String, List<String>> shapes;

    /** The same without the rules that they build on, whose edit leaves the file beside a scenario as it was. */
    private final Map<String, List<String>> ownShapesBefore;

    private final Map<String, List<String>> ownShapes;

    /** The stems whose rules differ only in numbers. */
    private final Set<String> changedNumbers;

    /** The stems with a rule that is disabled. */
    private final Set<String> disabled;

    private final boolean changedExceptions;

    ThresholdOnlyChange(RuleSet before, RuleSet after) {
        changedExceptions = !exceptions(before).equals(exceptions(after));
        disabled = after.rules().stream()
                .filter(RuleAttributes::isDisabled)
                .map(rule -> stem(rule.ref().file()))
                .collect(Collectors.toSet());
        Map<String, List<RuleInfo>> former = byStem(before);
        Map<String, List<RuleInfo>> next = byStem(after);
        List<String> same = former.keySet().stream()
                .filter(stem -> former.get(stem).equals(next.get(stem)))
                .toList();
        same.forEach(former::remove);
        same.forEach(next::remove);
        Function<RuleInfo, String> shape = oncePerRule(RuleShape::of);
        Function<RuleInfo, String> numbers = oncePerRule(ThresholdOnlyChange::withNumbers);
        shapesBefore = texts(former, shape);
        shapes = texts(next, rule -> shape.apply(rule) + (isEnabledAgain(rule, before) ? " enabled" : ""));
        Function<RuleInfo, String> ownShape = rule -> shape.apply(rule.withText(FactGraph.ownText(rule.text())));
        ownShapesBefore = texts(former, ownShape);
        ownShapes = texts(next, rule -> ownShape.apply(rule) + (isEnabledAgain(rule, before) ? " enabled" : ""));
        Map<String, List<String>> numbersBefore = texts(former, numbers);
        changedNumbers = texts(next, numbers).entrySet().stream()
                .filter(file -> !file.getValue().equals(numbersBefore.get(file.getKey())))
                .map(Map.Entry::getKey)
                .filter(this::sameShape)
                .collect(Collectors.toSet());
    }

    /** Most rules are the same before and after an edit, and need not be read twice. */
    private static Function<RuleInfo, String> oncePerRule(Function<RuleInfo, String> text) {
        Map<RuleInfo, String> known = new HashMap<>();
        return rule -> known.computeIfAbsent(rule, text);
    }

    private static List<String> exceptions(RuleSet rules) {
        return rules.exceptions().rows().stream().map(ExceptionRow::text).toList();
    }

    private static boolean isEnabledAgain(RuleInfo rule, RuleSet before) {
        RuleInfo old = before.written(rule.ref().name());
        return old != null && RuleAttributes.isDisabled(old) && !RuleAttributes.isDisabled(rule);
    }

    private static String withNumbers(RuleInfo rule) {
        return RuleShape.withNumbers(rule) + (RuleAttributes.isDisabled(rule) ? " disabled" : "");
    }

    private static Map<String, List<RuleInfo>> byStem(RuleSet rules) {
        return rules.rules().stream()
                .collect(Collectors.groupingBy(rule -> stem(rule.ref().file()), HashMap::new, Collectors.toList()));
    }

    private static Map<String, List<String>> texts(
            Map<String, List<RuleInfo>> byStem, Function<RuleInfo, String> text) {
        return byStem.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        stem -> stem.getValue().stream().map(text).toList()));
    }

    /** The name that a rule file and its scenario share. */
    static String stem(String file) {
        return file.replaceFirst("\\.[^/]*$", "");
    }

    /** Whether all rules differ in nothing but numbers, so that no scenario can refuse the change. */
    boolean changesOnlyNumbers() {
        return shapes.equals(shapesBefore);
    }

    private boolean sameShape(String stem) {
        return Objects.equals(shapesBefore.get(stem), shapes.get(stem));
    }

    /**
     * The problems of the new rules' scenarios, as errors or warnings.
     *
     * @param result the scenario results of the new rules
     * @param checkInForce runs some scenario files under the rules in force; called only if the answer depends on it
     */
    List<RuleProblem> classify(RuleSetCheck.Result result, Function<Set<String>, RuleSetCheck.Result> checkInForce) {
        Set<String> besideSameShape = result.problems().stream()
                .filter(one -> !one.warning() && one.file().endsWith(SCENARIO))
                .map(RuleProblem::file)
                .filter(file -> Objects.equals(ownShapesBefore.get(stem(file)), ownShapes.get(stem(file))))
                .collect(Collectors.toSet());
        Set<String> unexplained = besideSameShape.stream()
                .filter(file -> !explainedByNumbers(file))
                .collect(Collectors.toSet());
        Set<String> failingInForce = unexplained.isEmpty()
                ? Set.of()
                : checkInForce.apply(unexplained).problems().stream()
                        .map(RuleProblem::place)
                        .collect(Collectors.toSet());
        return result.problems().stream()
                .map(one -> besideSameShape.contains(one.file())
                                && (explainedByNumbers(one.file()) || failingInForce.contains(one.place()))
                        ? asWarning(one, result.isFailedCase(one))
                        : one)
                .toList();
    }

    private boolean explainedByNumbers(String scenario) {
        return changedNumbers.contains(stem(scenario)) || changesOnlyNumbers();
    }

    private RuleProblem asWarning(RuleProblem problem, boolean failedCase) {
        if (!failedCase) {
            return problem.asWarning();
        }
        if (disabled.contains(stem(problem.file()))) {
            return new RuleProblem(
                    problem.file(),
                    problem.line(),
                    problem.column(),
                    "fails while a rule of its file is disabled: " + problem.what(),
                    "change it too if the rule stays disabled",
                    true);
        }
        String otherwise = changedExceptions
                ? "fails under the changed limit exceptions: "
                : "also fails under the active rules: ";
        boolean expectsOldNumber = !changedNumbers.isEmpty() && explainedByNumbers(problem.file());
        return new RuleProblem(
                problem.file(),
                problem.line(),
                problem.column(),
                (expectsOldNumber ? "expects the old number: " : otherwise) + problem.what(),
                expectsOldNumber
                        ? "change it too" + (problem.hint().isEmpty() ? "" : "; " + problem.hint())
                        : "./tocsin test shows why",
                true);
    }
}

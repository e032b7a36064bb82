package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.checks.AggregateCheck;
import io.tocsin.evaluate.checks.CommentCheck;
import io.tocsin.evaluate.checks.HeaderCheck;
import io.tocsin.evaluate.checks.PastCheck;
import io.tocsin.evaluate.checks.PatternCheck;
import io.tocsin.evaluate.checks.RuleLint;
import io.tocsin.evaluate.checks.SelectionCheck;
import io.tocsin.evaluate.checks.SurpriseCheck;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.LimitMarks;
import io.tocsin.evaluate.parse.RuleFile;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleFunctions;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.ShownLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One DRL file, checked by itself.
 *
 * @param key see {@link FileKeys}
 * @param onlyServesOthers whether it has nothing but functions, declarations and rules that conclude facts
 */
record FileSummary(
        String key,
        List<RuleProblem> errors,
        List<RuleProblem> reviewProblems,
        List<RuleSummary> rules,
        boolean onlyServesOthers) {

    /** Checks a file. */
    static FileSummary of(RuleFile file, DrlText written, RuleFunctions functions, FileKeys keys) {
        boolean hasDefinitions =
                !written.functions().isEmpty() || !written.declarations().isEmpty();
        Checks checks = new Checks(file, new LimitMarks(file, functions));
        checks.check(hasDefinitions);
        boolean sound = checks.errors.isEmpty();
        return new FileSummary(
                sound && checks.reviewProblems.isEmpty() ? keys.of(file.name()) : keys.withAllNames(file.name()),
                checks.errors,
                checks.reviewProblems,
                file.rules().stream()
                        .map(rule -> RuleSummary.of(rule, checks.marks, sound))
                        .toList(),
                file.rules().size() == file.text().rules().size()
                        && file.rules().stream().allMatch(RuleOutline::concludesOnlyFacts)
                        && (!file.rules().isEmpty() || hasDefinitions));
    }

    private static final class Checks {
        private final RuleFile file;
        private final LimitMarks marks;
        private final List<RuleProblem> errors = new ArrayList<>();
        private final List<RuleProblem> reviewProblems = new ArrayList<>();

        Checks(RuleFile file, LimitMarks marks) {
            this.file = file;
            this.marks = marks;
        }

        private void check(boolean hasDefinitions) {
            errors.addAll(file.problems());
            if (RuleFolder.isDraft(file.text().text())) {
                reviewProblems.add(RuleProblem.error(
                                file.name(),
                                1,
                                1,
                                "the file is a draft, which running members ignore",
                                "set its numbers, then delete this line")
                        .asWarning());
            }
            boolean empty = !hasDefinitions && file.text().text().isBlank();
            if (empty) {
                errors.add(RuleProblem.error(
                        file.name(),
                        1,
                        1,
                        "the file is empty",
                        "if its rules are not wanted, delete it and its scenario"));
            } else if (!hasDefinitions
                    && file.text().rules().isEmpty()
                    && file.problems().isEmpty()) {
                reviewProblems.add(RuleProblem.error(
                                file.name(), 1, 1, "contains no rule", "delete it and its scenario, or write a rule")
                        .asWarning());
            }
            if (file.tree() != null
                    && file.header() != null
                    && !file.text().code().toString().isBlank()) {
                errors.addAll(HeaderCheck.problems(file));
            }
            errors.addAll(marks.problems());
            for (RuleOutline rule : file.rules()) {
                boolean made = rule.info().madeOf() != null;
                for (RuleProblem problem : RuleLint.problems(rule)) {
                    add(problem, problem.warning() ? reviewProblems : errors, made);
                }
                Stream.of(
                                CommentCheck.problems(rule),
                                SurpriseCheck.warnings(rule),
                                PastCheck.warnings(rule),
                                PatternCheck.warnings(rule),
                                SelectionCheck.warnings(rule))
                        .flatMap(List::stream)
                        .forEach(problem -> add(problem, reviewProblems, made));
                for (RuleProblem problem : AggregateCheck.problems(rule)) {
                    add(problem, problem.warning() ? reviewProblems : errors, made);
                }
                ShownLimit.of(rule).forEach(limit -> reviewProblems.add(limit.problem()));
            }
        }

        /** @param made whether it is in a rule that Tocsin has made, which repeats lines of another one with their problems */
        private static void add(RuleProblem problem, List<RuleProblem> known, boolean made) {
            if (!made || known.stream().noneMatch(other -> other.line() == problem.line())) {
                known.add(problem);
            }
        }
    }
}

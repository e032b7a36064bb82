package io.tocsin.cli.run.check;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.evaluate.RuleReview;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.platform.settings.ShippedFiles;
import io.tocsin.scenario.CaseThreads;
import io.tocsin.scenario.DisplacedSteps;
import io.tocsin.scenario.ScenarioFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the rules of a folder for the command line. */
public final class RuleCheck {
    private static final Duration LONGEST_TRIAL = Duration.ofSeconds(30);

    private RuleCheck() {}

    /**
     * Checks rules and their scenarios.
     *
     * @param alone whether folders below the folder are left out
     */
    public static ProductServices.CheckResult check(Path folder, boolean alone) {
        return check(folder, alone, file -> isDefault(folder, file) && isDefault(folder, ScenarioFile.beside(file)));
    }

    private static boolean isDefault(Path folder, String file) {
        return ShippedFiles.isCopy(folder.resolve(file), "rules/" + file);
    }

    /** @param checkedByBuild whether a rule file and its scenario are as shipped, so that the scenario need not be read */
    static ProductServices.CheckResult check(Path folder, boolean alone, Predicate<String> checkedByBuild) {
        RuleReview review = RuleReview.of(folder, alone);
        Set<String> skipped = review.files().stream().filter(checkedByBuild).collect(Collectors.toSet());
        Map<String, ScenarioCheck> scenarios = new TreeMap<>();
        review.problems().stream()
                .filter(problem -> !problem.warning() && review.files().contains(problem.file()))
                .filter(problem -> !review.functionFiles().contains(problem.file()))
                .forEach(problem -> scenarios.put(problem.file(), new ScenarioCheck(folder, problem.file())));
        review.rules().stream()
                .filter(rule -> !skipped.contains(rule.ref().file()))
                .filter(rule -> !review.routeTables().contains(rule.ref().file()))
                .forEach(rule -> scenarios
                        .computeIfAbsent(rule.ref().file(), file -> new ScenarioCheck(folder, file))
                        .add(review.drl(rule)));
        review.functionFiles().forEach(file -> scenarios.replace(file, ScenarioCheck.optional(folder, file)));
        review.routeTables().forEach(file -> scenarios.put(file, ScenarioCheck.optional(folder, file)));
        review.exceptionTables().forEach(file -> scenarios.put(file, ScenarioCheck.optional(folder, file)));
        scenarios.keySet().removeAll(skipped);
        return new ProductServices.CheckResult(
                Stream.concat(
                                Stream.concat(
                                        review.problems().stream(), displacedSteps(review, folder, alone).stream()),
                                scenarios.values().stream().flatMap(scenario -> scenario.problems().stream()))
                        .toList(),
                review.files().size(),
                review.rules().size(),
                review.references());
    }

    private static List<RuleProblem> displacedSteps(RuleReview review, Path folder, boolean alone) {
        if (review.rules().stream().noneMatch(DisplacedSteps::mayCompete)) {
            return List.of();
        }
        try (RuleSet rules = RuleSet.of(RuleFolder.read(folder, alone).texts())) {
            rules.prepare();
            return DisplacedSteps.warnings(rules, new CaseThreads(LONGEST_TRIAL));
        } catch (RuleProblems unusable) {
            // the review has these errors
            return List.of();
        }
    }
}

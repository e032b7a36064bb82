package io.tocsin.scenario;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolderListing;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Text;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Runs the scenarios of changed rules, within a time limit. */
public final class ReloadScenarios {
    private static final int MAX_FAILURE_LENGTH = 300;

    private final Duration limit;
    private final CaseThreads threads;
    private final Set<String> missing;
    private final Conversion.Loader site;

    /**
     * For any rules of a site.
     *
     * @param limit after which no further file is run
     * @param threads what cases run on
     * @param missing the receivers of the default rules that the site lacks, such as {@code slack}
     * @param site its mappings
     */
    public ReloadScenarios(Duration limit, CaseThreads threads, Set<String> missing, Conversion.Loader site) {
        this.site = site;
        this.missing = missing;
        this.limit = limit;
        this.threads = threads;
    }

    /**
     * The result of one run.
     *
     * @param problems failed cases, invalid files and, as warnings, rule files without scenarios
     * @param cases the cases that ran
     * @param skippedFiles how many files did not run, as the time was over
     */
    public record Result(List<RuleProblem> problems, List<Case> cases, int skippedFiles) {}

    /**
     * A case that ran.
     *
     * @param file its file below the folder
     * @param name its name
     * @param line where it begins
     * @param passed whether all expectations were met
     */
    public record Case(String file, String name, int line, boolean passed) {}

    /**
     * Runs the scenarios below a folder, except the guards, which {@link GuardCheck} runs. Blocks.
     *
     * @param files selects and orders the names of the scenario files
     * @param giveWay asked before each case and each of its actions, on any thread; once it is true, the rest is skipped
     */
    public Result run(RuleSet rules, Path folder, UnaryOperator<List<String>> files, BooleanSupplier giveWay) {
        long end = System.nanoTime() + limit.toNanos();
        ScenarioRunner runner = new ScenarioRunner(rules, threads, () -> missing, site);
        RuleFolderListing tree = RuleFolderListing.of(folder, ScenarioFile.ENDING);
        List<RuleProblem> problems = rules.rules().stream()
                .filter(rule -> !rules.isRouteRow(rule))
                .map(rule -> rule.ref().file())
                .distinct()
                .filter(file -> !rules.onlyServesOthers(file))
                .map(file -> ScenarioFile.missing(folder, file))
                .filter(Objects::nonNull)
                .map(RuleProblem::asWarning)
                .collect(Collectors.toCollection(ArrayList::new));
        problems.addAll(tree.problems());

        List<Case> cases = new ArrayList<>();
        int skipped = 0;
        List<String> names = tree.files().keySet().stream()
                .filter(name -> rules.drafts().stream()
                        .noneMatch(draft -> ScenarioFile.beside(draft).equals(name)))
                .toList();
        for (String name : files.apply(names)) {
            if (System.nanoTime() - end >= 0 || giveWay.getAsBoolean()) {
                skipped++;
                continue;
            }
            try {
                Scenario scenario = ScenarioReader.read(tree.files().get(name));
                for (Scenario.Case one : scenario.guard() ? List.<Scenario.Case>of() : scenario.cases()) {
                    CaseResult result = giveWay.getAsBoolean() ? null : runner.run(scenario.file(), one, giveWay);
                    if (result == null) {
                        break;
                    }
                    cases.add(new Case(name, Text.clean(result.name()), result.line(), result.passed()));
                    if (!result.passed()) {
                        problems.add(failure(name, result));
                    }
                }
            } catch (ScenarioFault fault) {
                fault.problems().forEach(problem -> problems.add(renamed(name, problem)));
            }
        }
        if (!giveWay.getAsBoolean()) {
            problems.addAll(DisplacedSteps.warnings(rules, threads));
        }
        return new Result(List.copyOf(problems), List.copyOf(cases), skipped);
    }

    private static RuleProblem failure(String file, CaseResult result) {
        int more = result.failures().size() - 1;
        String what = "case \"" + Text.clean(result.name()) + "\": "
                + Text.clean(Text.cut(result.failures().get(0), MAX_FAILURE_LENGTH))
                + (more > 0 ? " (and " + more + " more)" : "");
        List<String> lines = LinesToChange.of(result);
        String hint = lines.isEmpty() ? "" : "see " + String.join(" | ", lines);
        return new RuleProblem(file, result.line(), 1, what, hint, false);
    }

    /** The same problem with the file's name below the folder. */
    private static RuleProblem renamed(String file, RuleProblem problem) {
        return new RuleProblem(
                file,
                Math.max(1, problem.line()),
                Math.max(1, problem.column()),
                problem.what(),
                problem.hint(),
                problem.warning());
    }
}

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
import java.util.Optional;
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
    private final PassedScenarios passed;

    /**
     * For any rules of a site.
     *
     * @param limit after which no further file is run
     * @param threads what cases run on
     * @param missing the receivers of the default rules that the site lacks, such as {@code slack}
     * @param site its mappings
     * @param passed has the files that need not run again, and takes those that pass
     */
    public ReloadScenarios(
            Duration limit, CaseThreads threads, Set<String> missing, Conversion.Loader site, PassedScenarios passed) {
        this.passed = passed;
        this.site = site;
        this.missing = missing;
        this.limit = limit;
        this.threads = threads;
    }

    /**
     * The result of one run.
     *
     * @param problems failed cases, invalid files and, as warnings, rule files without scenarios
     * @param cases the cases that ran, now or when they {@linkplain PassedScenarios passed}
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
     * Whether an edit leaves the result of every default scenario as it is, as one of a table of routes usually does. Blocks.
     */
    public static boolean sparesDefaults(RuleSet before, RuleSet after) {
        ScenarioRunner runner = new ScenarioRunner(after);
        return runner.basis()
                        .ofAllDefaults()
                        .equals(new ScenarioRunner(before).basis().ofAllDefaults())
                && !runner.mayUseSiteTables();
    }

    /** Whether a file has the name of a default scenario. */
    public static boolean isDefault(Path scenario) {
        return ShippedRules.scenarioAt(scenario.toString()).isPresent();
    }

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
        passed.retain(names);
        List<String> selected = files.apply(names);
        ScenarioBasis basis = selected.isEmpty() ? null : runner.basis();
        for (String name : selected) {
            if (System.nanoTime() - end >= 0 || giveWay.getAsBoolean()) {
                skipped++;
                continue;
            }
            cases.addAll(runFile(runner, basis, name, tree.files().get(name), problems, giveWay));
        }
        if (!giveWay.getAsBoolean()) {
            problems.addAll(DisplacedSteps.warnings(rules, threads));
        }
        return new Result(List.copyOf(problems), List.copyOf(cases), skipped);
    }

    /** Runs the cases of a file, unless they have passed and would again. */
    private List<Case> runFile(
            ScenarioRunner runner,
            ScenarioBasis basis,
            String name,
            Path file,
            List<RuleProblem> problems,
            BooleanSupplier giveWay) {
        Optional<String> content = PassedScenarios.content(file);
        Optional<List<Case>> known =
                content.flatMap(text -> passed.cases(name, text, metrics -> basis.of(file.toString(), metrics)));
        if (known.isPresent()) {
            return known.get();
        }
        List<Case> cases = new ArrayList<>();
        try {
            Scenario scenario = ScenarioReader.read(file);
            List<Scenario.Case> all = scenario.guard() ? List.of() : scenario.cases();
            List<Set<String>> sent = new ArrayList<>();
            for (Scenario.Case one : all) {
                CaseResult result =
                        giveWay.getAsBoolean() ? null : runner.run(scenario.file(), one, giveWay, sent::add);
                if (result == null) {
                    break;
                }
                cases.add(new Case(name, Text.clean(result.name()), result.line(), result.passed()));
                if (!result.passed()) {
                    problems.add(failure(name, result));
                }
            }
            // the file may have been saved since its content was noted
            if (sent.size() == all.size() && content.isPresent() && content.equals(PassedScenarios.content(file))) {
                Set<String> metrics = sent.stream().flatMap(Set::stream).collect(Collectors.toUnmodifiableSet());
                passed.add(
                        name,
                        new PassedScenarios.Passed(
                                content.get(), metrics, basis.of(file.toString(), metrics), List.copyOf(cases)));
            }
        } catch (ScenarioFault fault) {
            fault.problems().forEach(problem -> problems.add(renamed(name, problem)));
        }
        return cases;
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

package io.tocsin.cli.rules.update;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Text;
import io.tocsin.scenario.Scenario;
import io.tocsin.scenario.ScenarioFault;
import io.tocsin.scenario.ScenarioReader;
import io.tocsin.scenario.ScenarioRunner;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tries an update, and gives up each merge that brings a <em>fault</em>: an error of {@code check}, a broken guard, or a failing case that
 * passed before. A fault in a merged file or its scenario names the merge. For any other, the merges are tried one by one, unless the
 * fault is there without them. Methods block.
 */
public final class UpdateCheck implements AutoCloseable {
    private final Installation site;
    private final DefaultFiles defaults;
    private final Path former;
    private final RuleErrors check;
    private final List<UpdateTrial> trials = new ArrayList<>();
    private final Map<List<UpdatePlan.Entry>, Result> byChanges = new HashMap<>();

    /** Finds what {@code check} would report as errors. */
    @FunctionalInterface
    public interface RuleErrors {
        /** The errors of a rules folder, with the names of files below it. */
        List<RuleProblem> in(Path rules) throws Exception;
    }

    /**
     * A plan that was tried.
     *
     * @param trial its files, which last until the check is closed
     * @param errors those of rules and mappings, each in a line; no scenario has run if there are any
     * @param faults each as {@code NAME: WHAT}, without a line number, which merges shift
     */
    public record Result(
            UpdatePlan plan,
            UpdateTrial trial,
            List<String> errors,
            UpdateTrial.Scenarios scenarios,
            List<String> faults) {}

    /** @param former the folder of the rules before the update */
    public UpdateCheck(Installation site, DefaultFiles defaults, Path former, RuleErrors check) {
        this.site = site;
        this.defaults = defaults;
        this.former = former;
        this.check = check;
    }

    /**
     * The result of a plan without the merges that bring faults.
     *
     * @throws IOException if a file cannot be read, or the temporary folder cannot be written
     */
    public Result of(UpdatePlan plan) throws Exception {
        Result all = tried(plan);
        if (all.faults.isEmpty() || plan.mergedPairs().isEmpty()) {
            return all;
        }
        Map<String, String> objections = new HashMap<>();
        for (String pair : plan.mergedPairs()) {
            String stem = pair.substring(0, pair.indexOf('.') + 1);
            all.faults.stream()
                    .filter(fault -> fault.contains(stem))
                    .findFirst()
                    .ifPresent(fault -> objections.put(pair, objection(fault)));
        }
        return objections.isEmpty() ? oneByOne(all) : of(plan.keeping(objections));
    }

    private Result oneByOne(Result all) throws Exception {
        Map<String, String> objections = new HashMap<>();
        all.plan.mergedPairs().forEach(pair -> objections.put(pair, "not tried yet"));
        Result none = tried(all.plan.keeping(objections));
        if (none.faults.containsAll(all.faults) || !none.errors.isEmpty()) {
            return all;
        }
        for (String pair : all.plan.mergedPairs()) {
            objections.remove(pair);
            tried(all.plan.keeping(objections)).faults.stream()
                    .filter(fault -> !none.faults.contains(fault))
                    .findFirst()
                    .ifPresent(fault -> objections.put(pair, objection(fault)));
        }
        return tried(all.plan.keeping(objections));
    }

    private static String objection(String fault) {
        return "the result would fail in " + fault;
    }

    private Result tried(UpdatePlan plan) throws Exception {
        if (!byChanges.containsKey(plan.changes())) {
            byChanges.put(plan.changes(), run(plan));
        }
        Result same = byChanges.get(plan.changes());
        return new Result(plan, same.trial, same.errors, same.scenarios, same.faults);
    }

    private Result run(UpdatePlan plan) throws Exception {
        UpdateTrial trial = UpdateTrial.of(site, plan);
        trials.add(trial);
        List<RuleProblem> problems = new ArrayList<>(check.in(trial.rules()));
        List<String> ofMappings = trial.mappingErrors();
        List<String> errors = Stream.concat(problems.stream().map(one -> site.rules() + "/" + one), ofMappings.stream())
                .toList();
        UpdateTrial.Scenarios scenarios = errors.isEmpty()
                ? trial.runScenarios(former, defaults)
                : new UpdateTrial.Scenarios(List.of(), List.of());
        problems.addAll(scenarios.brokenGuards());
        if (plan.entries().stream().anyMatch(one -> one.merge() != null)) {
            problems.addAll(passedBefore(scenarios.failedCases()));
        }
        List<String> faults = Stream.concat(
                        problems.stream().map(one -> Area.RULES.prefix + one.file() + ": " + one.what()),
                        ofMappings.stream())
                .toList();
        return new Result(plan, trial, errors, scenarios, faults);
    }

    /** Those of some failed cases that the former files have under the same name, and pass. */
    private List<RuleProblem> passedBefore(List<RuleProblem> failed) {
        if (failed.isEmpty()) {
            return List.of();
        }
        try (RuleSet before = RuleSet.loadWithoutDrafts(former)) {
            ScenarioRunner runner = new ScenarioRunner(before, site.conversion());
            return failed.stream()
                    .filter(one -> passes(runner, former.resolve(one.file()), one.what()))
                    .toList();
        } catch (RuleProblems formerRulesDoNotLoad) {
            return List.of();
        }
    }

    private static boolean passes(ScenarioRunner runner, Path file, String name) {
        try {
            Scenario scenario = ScenarioReader.read(file);
            return scenario.cases().stream()
                    .anyMatch(one -> Text.clean(one.name()).equals(name)
                            && runner.run(scenario.file(), one).passed());
        } catch (ScenarioFault missingOrInvalid) {
            return false;
        }
    }

    @Override
    public void close() {
        trials.forEach(UpdateTrial::close);
    }
}

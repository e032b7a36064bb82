package io.tocsin.config.reload;

import io.tocsin.config.share.RuleTree;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.scenario.ReloadScenarios;
import io.tocsin.store.Store;
import io.tocsin.store.StoreException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prepares changed rules: compiles and checks them, runs the guards and the scenarios that can refuse them, and saves their
 * texts, which later explain the decisions made under them. Blocks.
 *
 * @param folder the rule folder
 * @param optional whether the rules in force stay if there is no such folder
 * @param check runs checks and scenarios
 * @param store keeps the rule texts
 * @param guards checks the guards
 * @param heapObjection see {@link RuleReload.Lanes#objection}
 */
record RuleSetPreparation(
        Path folder,
        boolean optional,
        RuleSetCheck check,
        Store store,
        Guards guards,
        Function<RuleSet, String> heapObjection) {
    /**
     * Prepares the rules in the folder.
     *
     * @param before the rules in force
     * @param force whether to accept rules that compile but fail checks or scenarios
     */
    PreparedRuleSet prepare(RuleSet before, boolean force) {
        long startNanos = System.nanoTime();
        RuleSet rules;
        try {
            if (keepsShippedRules()) {
                rules = before.edited(before.texts());
                return new PreparedRuleSet(rules, List.of(), null, false, RuleSetCheck.Result.NONE, since(startNanos));
            }
            rules = before.edited(folder);
        } catch (RuleProblems problems) {
            return rejected(problems.problems(), false, RuleSetCheck.Result.NONE, startNanos);
        } catch (RuntimeException failure) {
            return rejected(List.of(cannot("be compiled", failure)), false, RuleSetCheck.Result.NONE, startNanos);
        }
        PreparedRuleSet prepared = check(before, rules, force, startNanos);
        if (prepared.rules() == null) {
            rules.close();
            return prepared;
        }
        return ifHeapHasRoom(prepared);
    }

    /** Refuses and frees rules that would exhaust the heap. No force overrides that, as the process would end. */
    PreparedRuleSet ifHeapHasRoom(PreparedRuleSet prepared) {
        String objection;
        try {
            objection = heapObjection.apply(prepared.rules());
        } catch (RuntimeException busy) {
            return prepared.failed("the series that the rules would read cannot be counted: " + busy.getMessage());
        }
        if (objection == null) {
            return prepared;
        }
        prepared.discard();
        return PreparedRuleSet.refused(List.of(RuleProblem.error(".", 1, 1, objection, "")));
    }

    /** The same for merged files in some folder, which are to replace those of a tree. */
    RuleSetPreparation of(Path merged, RuleTree inForce) {
        return new RuleSetPreparation(
                merged, false, check, store, guards.between(inForce.texts(), merged), heapObjection);
    }

    /** What a start falls back on. */
    Map<String, String> stored(RuleSet rules) {
        return RuleReload.stored(rules, keepsShippedRules());
    }

    boolean keepsShippedRules() {
        return optional && Files.notExists(folder);
    }

    /** Saves rules that are about to go into force; a start falls back on those that were saved last. */
    PreparedRuleSet save(PreparedRuleSet prepared) {
        RuleSet rules = prepared.rules();
        try {
            if (!keepsShippedRules()) {
                store.saveRules(rules.hash(), rules.rules(), rules.texts());
                guards.accept();
            }
            return prepared;
        } catch (StoreException unavailable) {
            return prepared.failed("the rules cannot be saved in the store: " + unavailable.getMessage());
        }
    }

    private PreparedRuleSet check(RuleSet before, RuleSet rules, boolean force, long startNanos) {
        RuleSetCheck.Result scenarios = RuleSetCheck.Result.NONE;
        try {
            List<RuleProblem> problems = new ArrayList<>(guards.judge(before, rules, force));
            if (!force) {
                ThresholdOnlyChange change = new ThresholdOnlyChange(before, rules);
                scenarios = runOrDefer(before, rules, change);
                problems.addAll(change.classify(scenarios, files -> checkInForce(before, files)));
            }
            problems.addAll(newReviewProblems(before, rules, force));
            if (!problems.stream().allMatch(RuleProblem::warning)) {
                return rejected(problems, true, scenarios, startNanos);
            }
            rules.prepare();
            return new PreparedRuleSet(rules, problems, null, false, scenarios, since(startNanos));
        } catch (RuntimeException failure) {
            return rejected(List.of(cannot("be checked", failure)), true, scenarios, startNanos);
        }
    }

    /**
     * Runs the scenarios that can refuse an edit, and defers the others. A check without any scenario still finds a folder that cannot
     * be listed, and rule files that have no scenario.
     */
    private RuleSetCheck.Result runOrDefer(RuleSet before, RuleSet rules, ThresholdOnlyChange change) {
        Set<String> changedStems = changedStems(before, rules);
        UnaryOperator<List<String>> order = files -> changedFirst(files, changedStems);
        Predicate<String> canRefuse;
        if (change.changesOnlyNumbers()) {
            canRefuse = file -> false;
        } else if (ReloadScenarios.sparesDefaults(before, rules)) {
            canRefuse = file -> changedStems.contains(ThresholdOnlyChange.stem(file))
                    || !ReloadScenarios.isDefault(folder.resolve(file));
        } else {
            return check.run(rules, folder, order, () -> false);
        }
        return check.run(
                        rules,
                        folder,
                        files -> order.apply(files.stream().filter(canRefuse).toList()),
                        () -> false)
                .followedBy(new DeferredScenarios(check, change, order));
    }

    private RuleSetCheck.Result checkInForce(RuleSet inForce, Set<String> selected) {
        return check.run(
                inForce,
                folder,
                files -> files.stream().filter(selected::contains).toList(),
                () -> false);
    }

    /** The findings of static checks. Those that the rules in force have too are only warnings. */
    private static List<RuleProblem> newReviewProblems(RuleSet before, RuleSet rules, boolean force) {
        Set<String> known = before.reviewProblems().stream()
                .map(one -> one.file() + one.what())
                .collect(Collectors.toSet());
        return rules.reviewProblems().stream()
                .map(one -> force || known.contains(one.file() + one.what()) ? one.asWarning() : one)
                .toList();
    }

    private static PreparedRuleSet rejected(
            List<RuleProblem> problems, boolean forceable, RuleSetCheck.Result scenarios, long startNanos) {
        return new PreparedRuleSet(null, problems, null, forceable, scenarios, since(startNanos));
    }

    /** Orders the scenarios of changed rules first, since the time for all may run out. */
    private static List<String> changedFirst(List<String> scenarios, Set<String> changedStems) {
        return scenarios.stream()
                .sorted(Comparator.comparing(one -> !changedStems.contains(ThresholdOnlyChange.stem(one))))
                .toList();
    }

    private static Set<String> changedStems(RuleSet before, RuleSet rules) {
        RuleSetDifference difference = RuleSetDifference.of(before, rules);
        return Stream.concat(
                        Stream.concat(difference.added().stream(), difference.changed().stream())
                                .map(rules::ref),
                        difference.removed().stream().map(before::ref))
                .map(rule -> ThresholdOnlyChange.stem(rule.file()))
                .collect(Collectors.toSet());
    }

    private static RuleProblem cannot(String what, RuntimeException failure) {
        return new RuleProblem(".", 1, 1, "the rules cannot " + what + ": " + failure, "", false);
    }

    private static Duration since(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }
}

package io.tocsin.evaluate.rules;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.checks.DeclaredFactCheck;
import io.tocsin.evaluate.checks.FunctionCheck;
import io.tocsin.evaluate.checks.SurpriseCheck;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.RuleFunction;
import io.tocsin.evaluate.parse.RuleFunctions;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.StaleReadings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The DRL files of a folder once they have been checked, as plain values that a cache can keep. It depends on nothing but their names and
 * texts, and the build.
 *
 * @param files by name, sorted
 * @param functionErrors those of functions and declarations
 * @param factProblems the errors and warnings about how rules conclude and match declared facts
 * @param onStaleReadings the rules that ask for readings which are not fresh; empty if there are errors
 * @param compilable what the compiler gets, by file name; null if there are errors
 */
record DrlSummary(
        Map<String, FileSummary> files,
        List<RuleProblem> functionErrors,
        List<RuleProblem> functionWarnings,
        List<RuleProblem> factProblems,
        Links links,
        Set<String> onStaleReadings,
        Map<String, String> compilable) {

    /**
     * How rules build on each other through declared facts.
     *
     * @param withRulesBehind the rules that match such a fact, each with the {@linkplain FactGraph#withRulesBehind whole text}
     * @param concluding by the name of a fact, see {@link FactGraph#concluding}
     * @param leadingTo by the name of a fact, see {@link FactGraph#leadingTo}
     * @param behind by the name of a rule, see {@link FactGraph#behind}
     */
    record Links(
            List<RuleInfo> withRulesBehind,
            Map<String, List<String>> concluding,
            Map<String, List<String>> leadingTo,
            Map<String, List<String>> behind) {
        private static Links of(List<RuleOutline> rules, FactGraph graph) {
            List<RuleOutline> building = rules.stream()
                    .filter(rule -> !rule.matchedFacts().isEmpty())
                    .toList();
            List<String> facts = rules.stream()
                    .flatMap(rule -> rule.concludedFacts().stream())
                    .toList();
            return new Links(
                    building.stream().map(graph::withRulesBehind).toList(),
                    namesBy(facts, graph::concluding),
                    namesBy(facts, fact -> graph.leadingTo(List.of(fact))),
                    namesBy(names(building), graph::behind));
        }
    }

    /** Runs the checks that concern several files. */
    static DrlSummary of(ParsedDrl parsed) {
        RuleFunctions functions = parsed.functions();
        FactGraph graph = parsed.graph();
        List<RuleOutline> rules = parsed.outlines();
        List<RuleProblem> errors = new ArrayList<>();
        List<RuleProblem> warnings = new ArrayList<>();
        for (RuleFunction function : functions.all()) {
            RuleProblem error = FunctionCheck.problem(function, functions);
            if (error != null) {
                errors.add(error);
            } else {
                warnings.addAll(SurpriseCheck.warnings(function, functions));
            }
        }
        errors.addAll(functions.declared().problems());
        List<RuleProblem> ofFacts = DeclaredFactCheck.problems(rules, graph, functions.declared());
        boolean sound = errors.isEmpty()
                && ofFacts.stream().allMatch(RuleProblem::warning)
                && parsed.summaries().values().stream()
                        .allMatch(file -> file.errors().isEmpty());
        return new DrlSummary(
                parsed.summaries(),
                errors,
                warnings,
                ofFacts,
                Links.of(rules, graph),
                sound ? onStaleReadings(rules, graph) : Set.of(),
                sound ? parsed.input(List.of()).all() : null);
    }

    private static Set<String> onStaleReadings(List<RuleOutline> rules, FactGraph graph) {
        return Set.copyOf(names(rules.stream()
                .filter(rule -> StaleReadings.areAskedBy(graph.withRulesBehind(rule), graph))
                .toList()));
    }

    private static Map<String, List<String>> namesBy(List<String> keys, Function<String, List<RuleOutline>> rules) {
        return keys.stream().distinct().collect(Collectors.toMap(key -> key, key -> names(rules.apply(key))));
    }

    private static List<String> names(List<RuleOutline> rules) {
        return rules.stream().map(rule -> rule.info().ref().name()).toList();
    }

    /** The files by their {@linkplain FileKeys keys}. */
    Map<String, FileSummary> filesByKey() {
        return files.values().stream().collect(Collectors.toMap(FileSummary::key, file -> file));
    }

    /** The rules that can be parsed, by file and line. */
    Stream<RuleSummary> rules() {
        return files.values().stream().flatMap(file -> file.rules().stream());
    }

    /** The errors, except those among the {@link #factProblems}. */
    List<RuleProblem> errors() {
        return Stream.concat(functionErrors.stream(), files.values().stream().flatMap(file -> file.errors().stream()))
                .toList();
    }

    /** The same for the problems with which rules can run. */
    List<RuleProblem> reviewProblems() {
        return Stream.concat(
                        functionWarnings.stream(),
                        files.values().stream().flatMap(file -> file.reviewProblems().stream()))
                .toList();
    }
}

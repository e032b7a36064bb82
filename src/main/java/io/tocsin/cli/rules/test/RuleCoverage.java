package io.tocsin.cli.rules.test;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.scenario.CaseResult;
import io.tocsin.scenario.ScenarioFile;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Which rules fired in any case.
 *
 * @param rules how many rules count
 * @param silent those that did not fire
 */
record RuleCoverage(int rules, List<RuleInfo> silent) {
    /**
     * The coverage of a run.
     *
     * @param all whether every scenario of the rules was run; if not, only rules of the tested files count
     * @return null if cases were selected by name
     */
    static RuleCoverage of(RuleSet rules, ScenarioSelection selection, boolean all, List<CaseResult> results) {
        if (!selection.wholeFiles()) {
            return null;
        }
        Set<String> fired = new HashSet<>();
        results.forEach(result -> fired.addAll(result.fired().keySet()));
        List<RuleInfo> counted = rules.rules().stream()
                .filter(rule -> !RuleAttributes.isDisabled(rule))
                .filter(rule -> all || tested(rule.ref().file(), selection))
                .toList();
        return new RuleCoverage(
                counted.size(),
                counted.stream()
                        .filter(rule -> !fired.contains(rule.ref().name()))
                        .toList());
    }

    private static boolean tested(String ruleFile, ScenarioSelection selection) {
        String scenario = ScenarioFile.beside(ruleFile);
        return selection.scenarios().stream()
                .anyMatch(one -> ("/" + one.file().replace('\\', '/')).endsWith("/" + scenario));
    }

    int fired() {
        return rules - silent.size();
    }
}

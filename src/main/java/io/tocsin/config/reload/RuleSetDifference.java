package io.tocsin.config.reload;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import java.util.ArrayList;
import java.util.List;

/**
 * The names of the rules in which two rule sets differ. Compares the text of each rule, without the comments above it.
 *
 * @param added rules that only the new rule set has
 * @param changed rules with another text
 * @param removed rules that only the old rule set has
 */
record RuleSetDifference(List<String> added, List<String> changed, List<String> removed) {
    static RuleSetDifference of(RuleSet before, RuleSet after) {
        List<String> added = new ArrayList<>();
        List<String> changed = new ArrayList<>();
        for (RuleInfo rule : after.rules()) {
            RuleInfo old = before.written(rule.ref().name());
            if (old == null) {
                added.add(rule.ref().name());
            } else if (!old.text().equals(rule.text())) {
                changed.add(rule.ref().name());
            }
        }
        List<String> removed = before.rules().stream()
                .map(rule -> rule.ref().name())
                .filter(name -> after.written(name) == null)
                .toList();
        return new RuleSetDifference(added, changed, removed);
    }
}

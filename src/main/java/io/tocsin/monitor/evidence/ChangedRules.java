package io.tocsin.monitor.evidence;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.KeepingText;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Tests whether a rule behind an alert was edited or removed since the alert last changed. Not thread-safe. */
public final class ChangedRules implements Predicate<StoredAlert> {
    private final RuleSet rules;
    private final PreviousTexts previous;

    /** Texts that were looked up, by rule set and rule: many alerts share few rules. */
    private final Map<String, Map<String, Optional<String>>> cache = new HashMap<>();

    /** Looks up the text of a rule in a previous rule set. */
    @FunctionalInterface
    public interface PreviousTexts {
        /** The text of a rule; null if it is unknown. */
        String of(String ruleHash, String rule);
    }

    /** Compares the rules in force with the previous ones. */
    public ChangedRules(RuleSet rules, PreviousTexts previous) {
        this.rules = rules;
        this.previous = previous;
    }

    @Override
    public boolean test(StoredAlert life) {
        String hash = life.alert().ruleHash();
        return !hash.equals(rules.hash())
                && life.because().stream()
                        .map(StoredFinding::rule)
                        .anyMatch(rule -> differs(previousText(hash, rule.name()), rules.rule(rule.name())));
    }

    /** Whether the rules under which an alert last changed are known to have had a rule of a name. */
    public boolean existed(StoredAlert life, String rule) {
        return previousText(life.alert().ruleHash(), rule) != null;
    }

    private String previousText(String hash, String name) {
        return cache.computeIfAbsent(hash, any -> new HashMap<>())
                .computeIfAbsent(name, rule -> Optional.ofNullable(previous.of(hash, rule)))
                .orElse(null);
    }

    private static boolean differs(String before, RuleInfo now) {
        return before != null
                && (now == null
                        || !now.text().equals(before)
                                && !KeepingText.comparable(now.text()).equals(before));
    }
}

package io.tocsin.monitor.evidence;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.KeepingText;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Symptom;
import io.tocsin.tracking.StoredAlert;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Passes an alert that a {@code staysWhile} or {@code clear} holds on to its rule's new title. The rule that opened it may no longer
 * match, so nothing else would say that the alert belongs to it.
 *
 * <p>A rule counts as retitled if its title is gone, and a new one has the same call for the alert's type. If the type is computed, the
 * two also have to be in one file. Of several such rules, the nearest is taken.
 */
public final class RetitledRules {
    private final RuleSet rules;

    /** Null until a title is missing. */
    private List<RuleInfo> keeping;

    /** For the rules that come into force. */
    public RetitledRules(RuleSet rules) {
        this.rules = rules;
    }

    /** Whether a {@code staysWhile} or {@code clear} is among the reasons of an alert. */
    public static boolean isKept(StoredAlert life) {
        return life.alert().symptom().rules().stream().anyMatch(rule -> KeepingText.titleIn(rule.name()) != null);
    }

    /**
     * An alert whose reasons have the present titles.
     *
     * @param existed whether the former rules are known to have had a rule of a name
     */
    public StoredAlert follow(StoredAlert life, Predicate<String> existed) {
        if (!isKept(life)) {
            return life;
        }
        UnaryOperator<RuleRef> present = rule -> successor(rule, life.alert().alertType(), existed);
        Symptom symptom = life.alert().symptom();
        List<RuleRef> titled = symptom.rules().stream().map(present).toList();
        if (titled.equals(symptom.rules())) {
            return life;
        }
        return new StoredAlert(
                life.alert().saying(symptom.withRules(titled)),
                life.tracking(),
                life.because().stream()
                        .map(reason -> {
                            RuleRef rule = present.apply(reason.rule());
                            return rule == reason.rule()
                                    ? reason
                                    : reason.of(rule).under(rules.hash());
                        })
                        .toList());
    }

    private RuleRef successor(RuleRef former, String alertType, Predicate<String> existed) {
        String title = KeepingText.titleIn(former.name());
        if (title == null || rules.written(title) != null || rules.written(former.name()) != null) {
            return former;
        }
        if (keeping == null) {
            keeping =
                    rules.rules().stream().filter(rule -> rule.madeOf() != null).toList();
        }
        String call = former.name().substring(title.length());
        return keeping.stream()
                .filter(rule -> KeepingText.keeps(rule, alertType)
                        || rule.ref().file().equals(former.file()) && KeepingText.mayKeep(rule, alertType))
                .map(RuleInfo::ref)
                .filter(rule -> rule.name().endsWith(call) && !existed.test(rule.name()))
                .min(Comparator.comparingInt(rule -> Math.abs(rule.line() - former.line())))
                .orElse(former);
    }
}

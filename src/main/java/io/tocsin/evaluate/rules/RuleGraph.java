package io.tocsin.evaluate.rules;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.parse.DeclaredTypes;
import io.tocsin.evaluate.parse.FactGraph;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Says which rules build on which others through declared facts, as {@link FactGraph} has found when they were checked. Immutable. */
public final class RuleGraph {
    private final DrlSummary.Links links;
    private final DeclaredTypes declared;
    private final Map<String, RuleSummary> byName = new HashMap<>();

    RuleGraph(DrlSummary drl, DeclaredTypes declared) {
        this.links = drl.links();
        this.declared = declared;
        drl.rules().forEach(rule -> byName.putIfAbsent(rule.name(), rule));
    }

    /** The enabled and disabled rules that conclude the facts of a name; none for a built-in fact. */
    public List<RuleInfo> concluding(String fact) {
        return named(links.concluding().get(fact)).map(RuleSummary::info).toList();
    }

    /** These, and the rules that conclude what they match, nearest first. */
    List<RuleSummary> leadingTo(String fact) {
        return named(links.leadingTo().get(fact)).toList();
    }

    /** The names of the rules that the rule of a name builds on, directly or through others, nearest first. */
    public List<String> namesBehind(String rule) {
        return links.behind().getOrDefault(rule, List.of());
    }

    /** The type of each pattern of these. */
    public List<Class<?>> typesBehind(String rule) {
        return patternsBehind(rule)
                .<Class<?>>map(pattern -> declared.factType(pattern.type()))
                .toList();
    }

    /** The patterns of a rule and of those that it builds on. */
    Stream<PatternSummary> patterns(RuleSummary rule) {
        return Stream.concat(rule.patterns().stream(), patternsBehind(rule.name()));
    }

    private Stream<PatternSummary> patternsBehind(String rule) {
        return named(namesBehind(rule)).flatMap(one -> one.patterns().stream());
    }

    /** The names of some rules, and of all that build on one of them. */
    public Set<String> withDependents(Set<String> rules) {
        Set<String> all = new HashSet<>(rules);
        if (!rules.isEmpty()) {
            links.behind().keySet().stream()
                    .filter(rule -> !Collections.disjoint(namesBehind(rule), rules))
                    .forEach(all::add);
        }
        return Set.copyOf(all);
    }

    /** @param names null for none */
    private Stream<RuleSummary> named(List<String> names) {
        return names == null ? Stream.empty() : names.stream().map(byName::get);
    }
}

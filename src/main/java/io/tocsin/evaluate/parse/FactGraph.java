package io.tocsin.evaluate.parse;

import io.tocsin.display.RuleInfo;
import io.tocsin.model.DeclaredFact;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which rules build on which others through declared facts. Immutable. */
public final class FactGraph {
    /** In the {@linkplain #withRulesBehind text of a rule}, this separates its own part from the rest. */
    private static final String BEHIND = "\n\n// What this rule builds on:\n\n";

    /** By the name of a fact, the enabled and disabled rules that conclude it, by their names. */
    private final Map<String, List<RuleOutline>> concluding = new HashMap<>();

    private final Map<String, List<RuleOutline>> behind = new HashMap<>();

    /** Of the rules of all files. They may form a circle, which a check then reports. */
    public FactGraph(List<RuleOutline> rules) {
        for (RuleOutline rule : rules) {
            rule.concludedFacts()
                    .forEach(fact -> concluding
                            .computeIfAbsent(fact, any -> new ArrayList<>())
                            .add(rule));
        }
        concluding.values().forEach(same -> same.sort(Comparator.comparing(RuleOutline::name)));
        rules.stream()
                .filter(rule -> !rule.matchedFacts().isEmpty())
                .forEach(rule -> behind.put(rule.info().ref().name(), leadingTo(rule.matchedFacts())));
    }

    /** The rules that conclude some facts, and those that conclude what these match, nearest first. */
    public List<RuleOutline> leadingTo(List<String> facts) {
        Map<String, RuleOutline> found = new LinkedHashMap<>();
        Set<String> seen = new HashSet<>(facts);
        Deque<String> open = new ArrayDeque<>(facts);
        while (!open.isEmpty()) {
            for (RuleOutline rule : concluding(open.poll())) {
                found.putIfAbsent(rule.name(), rule);
                rule.matchedFacts().stream().filter(seen::add).forEach(open::add);
            }
        }
        return List.copyOf(found.values());
    }

    /** The rules that conclude the facts of a name; none for a built-in fact. */
    public List<RuleOutline> concluding(String fact) {
        return concluding.getOrDefault(fact, List.of());
    }

    /** The rules that the rule of a name builds on, directly or through others, nearest first. */
    public List<RuleOutline> behind(String rule) {
        return behind.getOrDefault(rule, List.of());
    }

    /** The patterns of a rule and of those that it builds on. */
    public Stream<FactPattern> patterns(RuleOutline rule) {
        return Stream.concat(Stream.of(rule), behind(rule.info().ref().name()).stream())
                .flatMap(one -> one.patterns().stream());
    }

    /**
     * How many types of declared facts a rule needs, directly or through others. Without a circle, this is more than for any rule that it
     * builds on, so it gives the order in which rules have to fire.
     */
    public long rank(RuleOutline rule) {
        return patterns(rule)
                .map(FactPattern::type)
                .filter(DeclaredFact::isDeclared)
                .distinct()
                .count();
    }

    /**
     * A rule whose text ends with the declarations of its facts and the rules that conclude them. An edit of these is then an edit of the
     * rule, and what they ask of readings, such as {@code !fresh}, counts as its own.
     */
    public RuleInfo withRulesBehind(RuleOutline rule) {
        RuleInfo own = rule.info();
        if (rule.matchedFacts().isEmpty()) {
            return own;
        }
        Stream<String> declarations = patterns(rule)
                .map(FactPattern::name)
                .distinct()
                .map(rule.functions().declared()::declaration)
                .filter(Objects::nonNull)
                .map(FactDeclaration::written);
        Stream<String> rules =
                behind(own.ref().name()).stream().map(one -> one.info().text());
        String text = Stream.concat(declarations, rules).collect(Collectors.joining("\n\n", own.text() + BEHIND, ""));
        return own.withText(text);
    }

    /** The text of a rule and its functions, without the rules that it builds on. */
    public static String ownText(String rule) {
        int end = rule.indexOf(BEHIND);
        return end < 0 ? rule : rule.substring(0, end);
    }
}

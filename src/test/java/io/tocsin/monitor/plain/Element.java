package io.tocsin.monitor.plain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * A part of a left side.
 *
 * @param drl as it is written in a rule
 * @param matches gives the variables of each match, from the facts and the variables before it
 */
record Element(String drl, BiFunction<Facts, Map<String, Object>, List<Map<String, Object>>> matches) {
    List<Map<String, Object>> in(Facts facts, Map<String, Object> before) {
        return matches.apply(facts, before);
    }

    static Map<String, Object> with(Map<String, Object> variables, String name, Object value) {
        Map<String, Object> more = new HashMap<>(variables);
        more.put(name, value);
        return more;
    }

    static String drl(List<? extends Term<?>> terms) {
        return terms.stream().map(Term::drl).collect(Collectors.joining(", "));
    }

    private static boolean hold(List<Term<Boolean>> constraints, Map<String, Object> variables) {
        return constraints.stream().allMatch(one -> one.of(variables));
    }

    /** {@code $name : Metric(constraints, $variable : field)}; the name may be null. */
    static Element metric(String name, List<Term<Boolean>> constraints, Map<String, Term<?>> bindings) {
        List<String> inside =
                new ArrayList<>(constraints.stream().map(Term::drl).toList());
        bindings.forEach((variable, field) -> inside.add(variable + " : " + field.drl()));
        String drl = (name == null ? "" : name + " : ") + "Metric(" + String.join(", ", inside) + ")";
        return new Element(drl, (facts, before) -> {
            List<Map<String, Object>> found = new ArrayList<>();
            for (Facts.Sample sample : facts.samples()) {
                Map<String, Object> variables = with(with(before, Term.THIS, sample), name, sample);
                if (hold(constraints, variables)) {
                    bindings.forEach((variable, field) -> variables.put(variable, field.of(variables)));
                    found.add(variables);
                }
            }
            return found;
        });
    }

    /** Each node. */
    static Element node(String variable) {
        return new Element(
                "Source(check == null, " + variable + " : node)",
                (facts, before) -> facts.nodes().stream()
                        .map(node -> with(before, variable, node))
                        .toList());
    }

    static Element all(String separator, List<Element> elements) {
        return new Element(
                elements.stream().map(Element::drl).collect(Collectors.joining(separator)), (facts, before) -> {
                    List<Map<String, Object>> found = List.of(before);
                    for (Element element : elements) {
                        found = found.stream()
                                .flatMap(variables -> element.in(facts, variables).stream())
                                .toList();
                    }
                    return found;
                });
    }

    Element inBrackets() {
        return new Element("(" + drl + ")", matches);
    }

    Element or(Element other) {
        return new Element("(" + drl + " or " + other.drl + ")", (facts, before) -> {
            List<Map<String, Object>> found = new ArrayList<>(in(facts, before));
            found.addAll(other.in(facts, before));
            return found;
        });
    }

    Element not() {
        return new Element("not " + drl, (facts, before) -> in(facts, before).isEmpty() ? List.of(before) : List.of());
    }

    Element exists() {
        return new Element(
                "exists " + drl, (facts, before) -> in(facts, before).isEmpty() ? List.of() : List.of(before));
    }

    /**
     * Every match of this one has a match of another.
     *
     * @param atLeastOne whether it fails without any match of this one, as the manual says of {@code this == $m}
     */
    Element forall(Element then, boolean atLeastOne) {
        return new Element("forall(" + drl + " " + then.drl + ")", (facts, before) -> {
            List<Map<String, Object>> all = in(facts, before);
            boolean holds = all.stream().noneMatch(one -> then.in(facts, one).isEmpty());
            return holds && !(atLeastOne && all.isEmpty()) ? List.of(before) : List.of();
        });
    }

    /**
     * An aggregate over this element. A single function without a result does not match.
     *
     * @param key the variable of the group and what it is computed by; null for one result over all matches
     */
    Element aggregate(
            String drl,
            Map.Entry<String, Term<?>> key,
            Map<String, Aggregation> results,
            List<Term<Boolean>> conditions) {
        return new Element(drl, (facts, before) -> {
            Map<Object, List<Map<String, Object>>> groups = new LinkedHashMap<>();
            if (key == null) {
                groups.put(null, in(facts, before));
            } else {
                in(facts, before)
                        .forEach(match -> groups.computeIfAbsent(key.getValue().of(match), any -> new ArrayList<>())
                                .add(match));
            }
            List<Map<String, Object>> found = new ArrayList<>();
            groups.forEach((group, rows) -> {
                Map<String, Object> variables = with(before, key == null ? null : key.getKey(), group);
                results.forEach((name, function) -> variables.put(name, function.of(rows)));
                boolean missing = results.size() == 1
                        && variables.get(results.keySet().iterator().next()) == null;
                if (!missing && hold(conditions, variables)) {
                    found.add(variables);
                }
            });
            return found;
        });
    }
}

package io.tocsin.evaluate.why;

import io.tocsin.evaluate.why.RuleModel.Part;
import io.tocsin.evaluate.why.RuleModel.Term;
import io.tocsin.model.Alert;
import io.tocsin.model.DeclaredFact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.model.Condition;

/**
 * How far a rule looks from the node that a match is about. A join that is not plainly written, as {@code node == $n} or
 * {@code subject == $m.subject()} are, counts as one with any node.
 *
 * @param staysOnNode whether no fact of another node can take part in a match
 * @param readsAnyAlert whether it matches alerts without naming their types
 */
public record RuleReach(boolean staysOnNode, boolean readsAnyAlert) {
    private static final Pattern FACT_VARIABLE = Pattern.compile("(\\$\\w++)\\s*+:");
    private static final Pattern FIELD_VARIABLE =
            Pattern.compile("(\\$\\w++)\\s*+:\\s*+(node|observed|subject)\\s*+[,)]");
    private static final Pattern JOIN = Pattern.compile("(node|observed|subject) ?== ?(\\$[\\w.]++)(?:\\(\\))?");
    private static final Pattern ALERT_TYPES =
            Pattern.compile("alertType ?(== ?\"\\w++\"|in ?\\((?: ?\"\\w++\" ?,?)++\\))");

    static RuleReach of(RuleModel rule) {
        Map<String, Class<?>> joins = new HashMap<>();
        boolean staysOnNode = true;
        boolean readsAnyAlert = false;
        for (int i = 0; i < rule.parts().size(); i++) {
            Part part = rule.parts().get(i);
            for (var pattern : RuleModel.patterns(part.condition()).toList()) {
                Class<?> type = pattern.getPatternVariable().getType();
                List<String> terms =
                        part.readTerms(pattern).stream().map(Term::text).toList();
                boolean onNode = i == rule.anchor() || terms.stream().anyMatch(term -> ties(term, type, joins));
                // a forall with a single pattern fails on any fact that does not fit
                staysOnNode &= !FactBase.areAboutNodes(type)
                        || onNode && !part.element().text().contains("forall");
                readsAnyAlert |= type == Alert.class && terms.stream().noneMatch(ALERT_TYPES.asMatchPredicate());
                if (onNode && part.condition().getType() == Condition.Type.PATTERN) {
                    joins(part.element().text()).forEach(join -> joins.put(join, type));
                }
            }
        }
        return new RuleReach(staysOnNode, readsAnyAlert);
    }

    /** The constraints that tie a later pattern to the fact of this one. */
    private static Stream<String> joins(String pattern) {
        Matcher fact = FACT_VARIABLE.matcher(pattern);
        Stream<String> fields = fact.lookingAt() ? Stream.of("node", "subject") : Stream.empty();
        return Stream.concat(
                fields.map(field -> join(field, fact.group(1) + "." + field)),
                FIELD_VARIABLE.matcher(pattern).results().map(field -> join(field.group(2), field.group(1))));
    }

    /** @param joins each with the type of the fact to which it ties */
    private static boolean ties(String constraint, Class<?> type, Map<String, Class<?>> joins) {
        Matcher join = JOIN.matcher(constraint);
        Class<?> other = join.matches() ? joins.get(join(join.group(1), join.group(2))) : null;
        return other != null && !(join.group(1).equals("subject") && hasAnySubject(type) && hasAnySubject(other));
    }

    /** The subject of any other fact begins with its node. */
    private static boolean hasAnySubject(Class<?> type) {
        return type == Alert.class || DeclaredFact.isDeclared(type);
    }

    /** A check observes its own node or none. */
    private static String join(String field, String value) {
        return (field.equals("observed") ? "node" : field) + " == " + value;
    }
}

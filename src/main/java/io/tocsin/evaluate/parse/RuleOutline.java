package io.tocsin.evaluate.parse;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.parse.FactPattern.Role;
import io.tocsin.model.Alert;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.ExistsDescr;
import org.drools.drl.ast.descr.ForallDescr;
import org.drools.drl.ast.descr.NotDescr;
import org.drools.drl.ast.descr.OrDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;

/**
 * One rule of a file, parsed once for all checks.
 *
 * @param info its name, place, comment and text
 * @param text the text of the whole file; offsets refer to it
 * @param section the rule and all that follows it up to the next one
 * @param tree its syntax tree
 * @param when where {@code when} stands
 * @param then where {@code then} stands
 * @param patterns the patterns of the left side in the order written, with those of groups and accumulates
 * @param variables the names that the left side binds
 * @param right the right side
 * @param functions those of all files
 */
public record RuleOutline(
        RuleInfo info,
        DrlText text,
        DrlText.Section section,
        RuleDescr tree,
        int when,
        int then,
        List<FactPattern> patterns,
        TreeSet<String> variables,
        RightSide right,
        RuleFunctions functions) {
    private static final Pattern VARIABLE = Pattern.compile("(?<![\\w$])([\\w$]++)\\s*+:(?!\\w*+:)");
    private static final Pattern FIELD_VARIABLE = Pattern.compile("(\\$\\w+)\\s*:\\s*([a-z]\\w*)");

    static RuleOutline of(
            RuleInfo info, DrlText text, DrlText.Section section, RuleDescr tree, RuleFunctions functions) {
        int when = text.find("when", section.start(), section.end());
        int then = text.find("then", section.start(), section.end());
        List<FactPattern> patterns = new ArrayList<>();
        collect(text, functions, tree.getLhs(), Role.EACH, patterns);
        TreeSet<String> variables = new TreeSet<>();
        Matcher variable = VARIABLE.matcher(text.code()).region(when + "when".length(), then);
        while (variable.find()) {
            variables.add(variable.group(1));
        }
        RightSide right = RightSide.of(text, then, section.end(), functions);
        return new RuleOutline(info, text, section, tree, when, then, patterns, variables, right, functions);
    }

    private static void collect(
            DrlText text, RuleFunctions functions, BaseDescr element, Role role, List<FactPattern> patterns) {
        if (element instanceof PatternDescr pattern) {
            if (pattern.getSource() instanceof AccumulateDescr accumulate) {
                collect(text, functions, accumulate.getInput(), Role.ACCUMULATED, patterns);
            } else if (pattern.getObjectType() != null) {
                patterns.add(FactPattern.of(text, functions, pattern, role));
            }
        } else if (element instanceof AccumulateDescr accumulate) {
            collect(text, functions, accumulate.getInput(), Role.ACCUMULATED, patterns);
        } else if (element instanceof ConditionalElementDescr group) {
            Role inner = role == Role.ACCUMULATED ? role : role(group, role);
            group.getDescrs().forEach(child -> collect(text, functions, (BaseDescr) child, inner, patterns));
        }
    }

    private static Role role(ConditionalElementDescr group, Role outer) {
        if (group instanceof NotDescr) {
            return Role.NOT;
        }
        if (group instanceof ExistsDescr || group instanceof ForallDescr) {
            return Role.EXISTS;
        }
        return group instanceof OrDescr && outer == Role.EACH ? Role.OR : outer;
    }

    /** {@code rule "memory is above 85 percent"}. */
    public String name() {
        return "rule \"" + info.ref().name() + "\"";
    }

    /** The functions that it calls, directly or through others. */
    public List<RuleFunction> usedFunctions() {
        return functions.usedBy(text, section.start(), section.end());
    }

    /** The names of the declared facts that it concludes. */
    public List<String> concludedFacts() {
        return declaredAmong(right.calls().stream()
                .map(RightSide.Call::name)
                .filter(call -> call.startsWith("new "))
                .map(call -> call.substring("new ".length())));
    }

    /** The names of the declared facts in its left side. */
    public List<String> matchedFacts() {
        return declaredAmong(patterns.stream().map(FactPattern::name));
    }

    private List<String> declaredAmong(Stream<String> names) {
        return names.filter(name -> functions.declared().declaration(name) != null)
                .distinct()
                .toList();
    }

    /** Whether it concludes nothing but declared facts, so that it neither raises nor changes an alert by itself. */
    public boolean concludesOnlyFacts() {
        List<String> made = concludedFacts().stream().map(fact -> "new " + fact).toList();
        return !made.isEmpty()
                && right.conclusions().stream()
                        .allMatch(one -> one.calls().stream().anyMatch(call -> made.contains(call.name())));
    }

    /** Whether an argument in the right side is a text, as far as that can be seen before it is compiled. */
    public boolean isText(RightSide.Argument argument) {
        if (argument.written().startsWith("new ") || argument.written().startsWith("Finding")) {
            return false;
        }
        DrlText.Section place = new DrlText.Section(
                argument.at(), argument.at() + argument.written().length());
        return new ExpressionTypes(text, new DrlText.Section(when, then), functions.declared()).of(place)
                == String.class;
    }

    /** The left side with the values of constants in place of their calls. */
    DrlText left() {
        return new DrlText(text.file(), functions.inlined(text, when, then));
    }

    /** The types of the variables that are bound to a field; without those bound to fields of different types. */
    public Map<String, Class<?>> variableTypes() {
        Map<String, Class<?>> types = new HashMap<>();
        for (FactPattern pattern : patterns) {
            for (FactPattern.Constraint constraint : pattern.constraints()) {
                Matcher variable = FIELD_VARIABLE.matcher(constraint.written());
                Class<?> type = pattern.type() == null || !variable.matches()
                        ? null
                        : FactTypes.fieldType(pattern.type(), variable.group(2));
                if (type != null) {
                    types.merge(variable.group(1), type, (one, other) -> one == other ? one : Object.class);
                }
            }
        }
        types.values().removeIf(Object.class::equals);
        return types;
    }

    /** A problem at an offset of the file. */
    public RuleProblem problem(int at, String what, String hint) {
        return text.problem(at, what, hint);
    }

    /** Whether it matches only while an alert of a type is open, so that its findings of that type cannot open one. */
    public boolean continuesAlert(String alertType) {
        return patterns().stream()
                .filter(pattern -> pattern.type() == Alert.class)
                .filter(pattern -> pattern.role() == FactPattern.Role.EACH || pattern.role() == FactPattern.Role.EXISTS)
                .flatMap(pattern -> pattern.comparisons("alertType"))
                .anyMatch(type -> type.operator().equals("==") && alertType.equals(type.literal()));
    }
}

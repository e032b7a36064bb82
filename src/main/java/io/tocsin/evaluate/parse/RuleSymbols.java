package io.tocsin.evaluate.parse;

import io.tocsin.model.Rules;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds names in a rule that are no variable, no field of the fact type, no helper of {@link Rules} and no constant. */
public final class RuleSymbols {
    /** Words of DRL that a bracket may follow, and methods of the classes that the compiler generates. */
    private static final Set<String> RESERVED =
            Set.of(("accumulate acc groupby collect eval exists forall not and or in"
                            + " notin from over if do new return this contains excludes matches memberOf soundslike str when"
                            + " then end rule init action reverse result insert insertLogical modify update delete retract"
                            + " sum count min max average variance standardDeviation collectList collectSet"
                            + " test apply execute equals hashCode toString getName getRules getQueries getGlobals")
                    .split(" "));

    /** Helpers whose names were free in an earlier release. A function of such a name takes the helper's place, so its folder still loads. */
    private static final Set<String> REPLACEABLE = Set.of(
            ("asSize asDecimalSize asDuration asPercent sameTarget promLabel by without sameLabels divide up timeOf")
                    .split(" "));

    private static final Pattern NAME = Pattern.compile("(?<![\\w$.#])[A-Za-z_$][\\w$]*");
    private static final Pattern CONSTANT = Pattern.compile("\\s*\\.\\s*([A-Z][A-Z0-9_]*)\\b(?!\\s*\\()");
    private static final Set<String> KEYWORDS = Set.of(
            "this",
            "true",
            "false",
            "null",
            "new",
            "instanceof",
            "contains",
            "not",
            "memberOf",
            "matches",
            "in",
            "str",
            "soundslike",
            "and",
            "or",
            "exists",
            "forall",
            "excludes",
            "int",
            "long",
            "double",
            "float",
            "boolean");
    private static final Set<String> TEMPORAL = Set.of(Alternatives.TEMPORAL.split(" "));
    private static final TreeSet<String> STR_OPERATORS = new TreeSet<>(Set.of("startsWith", "endsWith", "length"));
    private static final TreeSet<String> HELPERS = methods(Rules.class);

    /** Fields whose names were free in an earlier release, so that its rules may call functions of these names. */
    private static final Set<String> LATER_FIELDS =
            Set.of("rate", "ageSeconds", "ageText", "secondsLeft", "ended", "unresolved", "via");

    private final RuleOutline rule;
    private final Class<?> type;
    private final Set<String> fields;
    private final FactPattern.Constraint constraint;

    private RuleSymbols(RuleOutline rule, Class<?> type, FactPattern.Constraint constraint) {
        this.rule = rule;
        this.type = type;
        this.fields = FactTypes.fields(type);
        this.constraint = constraint;
    }

    /** The names of the helpers. */
    public static TreeSet<String> helpers() {
        return HELPERS;
    }

    /** The methods of a class of the model; none if there is no such class. */
    public static TreeSet<String> methods(String type) {
        Class<?> found = FactTypes.modelClass(type);
        return found == null ? new TreeSet<>() : methods(found);
    }

    private static TreeSet<String> methods(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .map(Method::getName)
                .filter(name -> !List.of("equals", "hashCode", "toString").contains(name))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The components of a record of the model, as {@code String alertId, int level}; empty if there is no such record. */
    public static Optional<String> components(String type) {
        Class<?> found = FactTypes.modelClass(type);
        RecordComponent[] components = found == null ? null : found.getRecordComponents();
        return Optional.ofNullable(components)
                .map(all -> Arrays.stream(all)
                        .map(one -> one.getType().getSimpleName() + " " + one.getName())
                        .collect(Collectors.joining(", ")));
    }

    /** The first variable of the right side that the left side does not bind; null if there is none. */
    public static RuleProblem unboundVariable(RuleOutline rule) {
        Matcher name = NAME.matcher(rule.text().code())
                .region(rule.then(), rule.section().end());
        while (name.find()) {
            if (name.group().startsWith("$") && !rule.variables().contains(name.group())) {
                return unbound(rule, name.group(), name.start());
            }
        }
        return null;
    }

    private static RuleProblem unbound(RuleOutline rule, String name, int at) {
        String bound = rule.variables().isEmpty() ? "" : "; bound are " + String.join(", ", rule.variables());
        return rule.problem(at, name + " is not bound", "bind it before, " + name + " : field" + bound);
    }

    /** A warning if a constraint binds a variable that a later field of its fact hides; else null. */
    public static RuleProblem hiddenVariable(RuleOutline rule, Class<?> type, FactPattern.Constraint constraint) {
        String[] binding = constraint.written().split(" ?: ?", 2);
        String name = binding[0];
        if (binding.length < 2
                || binding[1].equals(name)
                || !LATER_FIELDS.contains(name)
                || !FactTypes.fields(type).contains(name)) {
            return null;
        }
        return rule.problem(
                        constraint.at(),
                        "in this pattern, " + name + " means the field of " + type.getSimpleName()
                                + " and not the variable",
                        "call the variable $" + name)
                .asWarning();
    }

    /** The first unknown name of a constraint on a fact type; null if there is none. */
    public static RuleProblem unknownName(RuleOutline rule, Class<?> type, FactPattern.Constraint constraint) {
        RuleSymbols symbols = new RuleSymbols(rule, type, constraint);
        Matcher name = NAME.matcher(constraint.code());
        while (name.find()) {
            RuleProblem unknown = symbols.check(name);
            if (unknown != null) {
                return unknown;
            }
        }
        return null;
    }

    private RuleProblem check(Matcher name) {
        String found = name.group();
        String code = constraint.code();
        if (code.startsWith("str[", name.start() - "str[".length())) {
            return STR_OPERATORS.contains(found)
                    ? null
                    : unknown(name.start(), "str has no \"" + found + "\"", FactTypes.hint(found, STR_OPERATORS));
        }
        String after = code.substring(name.end()).stripLeading();
        if (TEMPORAL.contains(found)
                && !isKnown(found)
                && !after.startsWith(":")
                && rule.functions().get(found) == null) {
            return unknown(name.start(), "\"" + found + "\" compares the times of events", Alternatives.to("after"));
        }
        if (after.startsWith("(")) {
            return checkCall(found, name.start());
        }
        RuleProblem constant = unknownConstant(name);
        if (constant != null || after.startsWith(":") || isKnown(found)) {
            return constant;
        }
        if (found.startsWith("$")) {
            return unbound(rule, found, constraint.at() + name.start());
        }
        if (rule.functions().get(found) != null) {
            return unknown(name.start(), found + " is a function", "call it: " + found + "()");
        }
        String quotes = FactTypes.nearest(found, fields).isPresent() ? "" : "; put text in quotes";
        return unknown(
                name.start(),
                type.getSimpleName() + " has no field \"" + found + "\"",
                FactTypes.hint(found, fields) + quotes);
    }

    private RuleProblem checkCall(String name, int at) {
        if (name.equals(LimitMarks.NAME)
                && rule.functions().marksLimits(rule.text().file())) {
            return null;
        }
        RuleFunction function = rule.functions().get(name);
        if (function != null && fields.contains(name) && !outranksField(function)) {
            return unknown(
                    at,
                    name + " is both a field of " + type.getSimpleName() + " and the function at "
                            + function.ref().place(),
                    "write the field without brackets, or give the function another name");
        }
        if (function != null || HELPERS.contains(name) || fields.contains(name) || KEYWORDS.contains(name)) {
            return null;
        }
        String field = Alternatives.fieldOfGetter(name);
        if (field != null && fields.contains(field)) {
            return unknown(at, type.getSimpleName() + " has no getters", "write " + field + " for " + name + "()");
        }
        return unknown(
                at,
                "there is no helper \"" + name + "\"",
                Alternatives.to(name, FactTypes.hint(name, rule.functions().withHelpers())));
    }

    /** The compiler cannot take a call for the field if it has arguments, and never sees the call of a constant. */
    private static boolean outranksField(RuleFunction function) {
        int first = function.text()
                .skipSpaces(function.parameters() + 1, function.section().end());
        boolean takesArguments = !function.text().code().toString().startsWith(")", first);
        return LATER_FIELDS.contains(function.name()) && (takesArguments || function.constant() != null);
    }

    /** A problem if a name is an enum of the model that does not have the constant behind it, such as WARNIN. */
    private RuleProblem unknownConstant(Matcher name) {
        Matcher constant = CONSTANT.matcher(constraint.code())
                .region(name.end(), constraint.code().length());
        Class<?> type = constant.lookingAt() ? FactTypes.modelClass(name.group()) : null;
        if (type == null || !type.isEnum() || FactTypes.constants(type).contains(constant.group(1))) {
            return null;
        }
        return unknown(
                constant.start(1),
                "there is no " + name.group() + "." + constant.group(1),
                FactTypes.hint(constant.group(1), FactTypes.constants(type)));
    }

    private RuleProblem unknown(int at, String what, String hint) {
        return rule.problem(constraint.at() + at, what, hint);
    }

    private boolean isKnown(String name) {
        return fields.contains(name)
                || rule.variables().contains(name)
                || KEYWORDS.contains(name)
                || Character.isUpperCase(name.charAt(0))
                || name.matches("[eE]\\d*|[lLdDfF]");
    }

    /** Whether a name has a meaning already, so that no function may have it. */
    public static boolean isReserved(String name) {
        return RESERVED.contains(name) || helpers().contains(name) && !REPLACEABLE.contains(name);
    }

    /** Whether DRL or the compiler uses a name, as opposed to a helper. */
    public static boolean isWordOfDrl(String name) {
        return RESERVED.contains(name);
    }
}

package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.parse.FactPattern;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.tables.LimitGroup;
import io.tocsin.evaluate.tables.NodePattern;
import io.tocsin.model.Alert;
import io.tocsin.model.RecentEvent;
import io.tocsin.model.Recurrence;
import io.tocsin.model.RuleRef;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the rules that raise one type of alert, and those that depend on it, so that it can be tuned. */
public final class AlertTypeRules {
    private static final Pattern ONE_TYPE = Pattern.compile("alertType\\s*==\\s*\"[^\"]*\"");
    private static final Pattern SOME_TYPES = Pattern.compile("alertType\\s+in\\s*\\([\"\\w,\\s]+\\)");
    private static final Pattern TYPE_ENDING = Pattern.compile("alertType\\.endsWith\\(\"(\\w+)\"\\)");

    private final Map<String, String> texts;
    private final RuleFiles parsed;
    private final String alertType;
    private final List<RuleOutline> outlines;
    private final List<LimitGroup> groups;

    /**
     * Parses rules.
     *
     * @param texts DRL and tables without errors, by file name
     */
    public AlertTypeRules(Map<String, String> texts, String alertType) {
        this.parsed = new RuleFiles(texts);
        this.texts = texts;
        this.alertType = alertType;
        this.outlines = parsed.outlines().stream()
                .filter(rule -> !RuleAttributes.isDisabled(rule.info()))
                .toList();
        this.groups = parsed.limits();
    }

    /** The types of all alerts that rules name literally. */
    public Set<String> knownTypes() {
        Set<String> types = new LinkedHashSet<>();
        outlines.forEach(rule -> types.addAll(rule.right().alertTypes()));
        groups.forEach(group -> types.add(group.alertType()));
        return types;
    }

    /** The files with rules or rows that raise such an alert. */
    public Set<String> files() {
        Set<String> files = new LinkedHashSet<>();
        outlines.stream()
                .filter(rule -> rule.right().raises(alertType))
                .forEach(rule -> files.add(rule.info().ref().file()));
        groups.stream()
                .filter(group -> group.alertType().equals(alertType))
                .forEach(group -> files.add(group.rows().get(0).rule().file()));
        return files;
    }

    /** The rules in DRL that open such an alert. Those that only keep an open one are left out. */
    public List<RuleRef> inDrl() {
        return opening().stream().map(rule -> rule.info().ref()).toList();
    }

    private List<RuleOutline> opening() {
        return outlines.stream()
                .filter(rule -> rule.right().raises(alertType))
                .filter(rule -> rule.patterns().stream().noneMatch(this::needsOwnAlert))
                .toList();
    }

    private boolean needsOwnAlert(FactPattern pattern) {
        return pattern.type() == Alert.class && pattern.role() != FactPattern.Role.NOT && namesType(pattern);
    }

    private boolean namesType(FactPattern pattern) {
        return pattern.constraints().stream().anyMatch(one -> one.written().contains('"' + alertType + '"'));
    }

    /** The rules that may raise other alerts because of these, or that name these as the cause of others. */
    public List<RuleRef> dependents() {
        return outlines.stream()
                .filter(rule -> !rule.right().alertTypes().equals(Set.of(alertType)))
                .filter(rule -> rule.right().findings().isEmpty()
                        ? concludesConsequence(rule)
                                && rule.patterns().stream()
                                        .filter(one -> one.type() == Alert.class)
                                        .anyMatch(this::namesType)
                        : parsed.drlFiles().parsed().graph().patterns(rule).anyMatch(this::mayMatchAlert))
                .map(rule -> rule.info().ref())
                .toList();
    }

    private static boolean concludesConsequence(RuleOutline rule) {
        return rule.right().calls().stream().anyMatch(call -> call.name().contains("Consequence"));
    }

    private boolean mayMatchAlert(FactPattern pattern) {
        return (pattern.type() == Alert.class
                        || pattern.type() == Recurrence.class
                        || pattern.type() == RecentEvent.class && namesType(pattern))
                && (namesType(pattern)
                        || pattern.constraints().stream()
                                .noneMatch(
                                        one -> asksForOtherTypes(one.written().strip())));
    }

    private boolean asksForOtherTypes(String constraint) {
        Matcher ending = TYPE_ENDING.matcher(constraint);
        return ending.matches()
                ? !alertType.endsWith(ending.group(1))
                : ONE_TYPE.matcher(constraint).matches()
                        || SOME_TYPES.matcher(constraint).matches();
    }

    /** Loosens the rules and rows that open such an alert. */
    public ExceptionAdvice advice() {
        List<RuleRef> inDrl = inDrl();
        return new ExceptionAdvice(
                texts,
                parsed,
                parsed.raised().stream()
                        .filter(one -> new NodePattern(one.alertType()).fits(alertType))
                        .filter(one -> RuleFolder.isTable(one.rule().file()) || inDrl.contains(one.rule()))
                        .toList());
    }
}

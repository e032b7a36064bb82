package io.tocsin.cli.run.importer.scrape;

import io.tocsin.cli.run.importer.SourceNode;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.BoundedRegex;
import io.tocsin.model.Limit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An item of {@code relabel_configs} or {@code metric_relabel_configs}, with the meaning that Prometheus gives it. */
final class RelabelRule {
    @Limit("labels of an imported target, and characters of each, while it is relabelled")
    private static final int MAX_LENGTH = 4096;

    private static final String NAME = "__name__";
    private static final Pattern REFERENCE = Pattern.compile("\\$(?:\\$|(\\w+)|\\{(\\w+)})");
    private static final Pattern NAMES = Pattern.compile("(?:[\\w:|]|\\.\\*)++");

    /** A name or its beginning, and an expression without alternatives outside of brackets: {@code node_.*;(nfs|tmpfs)}. */
    private static final Pattern NAME_AND_VALUE = Pattern.compile("(\\w+)(\\.\\*)?;([^|]*|\\([^()]*\\))");

    /** What RE2 and Java, which reads the selectors of {@code drop}, understand differently. */
    private static final Pattern DIALECT =
            Pattern.compile("\\[[^]]*(\\[|&&)|\\(\\?(?!:|i\\))|\\\\[a-zA-Z0-9&&[^dDwW]]");

    private final SourceNode source;
    private final String action;
    private final List<String> sources;
    private final String separator;
    private final BoundedRegex regex;
    private final String target;
    private final String replacement;

    RelabelRule(SourceNode rule) {
        source = rule;
        action = value("action", "replace").toLowerCase(Locale.ROOT);
        sources = rule.get("source_labels").items().stream()
                .map(Untranslatable::text)
                .toList();
        separator = value("separator", ";");
        target = value("target_label", "");
        replacement = value("replacement", "$1");
        try {
            regex = BoundedRegex.compile(value("regex", "(.*)"));
        } catch (IllegalArgumentException invalid) {
            throw new Untranslatable(rule.get("regex"), "cannot be used: " + invalid.getMessage());
        }
        rule.get("modulus");
        Untranslatable.ifUnread(rule);
    }

    /** An empty value is not the default: {@code replacement: ""} removes a label. */
    private String value(String key, String otherwise) {
        return source.entries().containsKey(key) ? Untranslatable.text(source.get(key)) : otherwise;
    }

    /** Changes the labels of a target; false if it drops the target. */
    boolean apply(Map<String, String> labels) {
        String value =
                sources.stream().map(name -> labels.getOrDefault(name, "")).collect(Collectors.joining(separator));
        switch (action) {
            case "keep", "drop" -> {
                return regex.matches(value) == action.equals("keep");
            }
            case "keepequal", "dropequal" -> {
                return value.equals(labels.getOrDefault(target, "")) == action.equals("keepequal");
            }
            case "replace" -> replace(labels, regex.groups(value), target, replacement);
            case "lowercase" -> labels.put(target, value.toLowerCase(Locale.ROOT));
            case "uppercase" -> labels.put(target, value.toUpperCase(Locale.ROOT));
            case "labeldrop" -> labels.keySet().removeIf(regex::matches);
            case "labelkeep" -> labels.keySet().removeIf(name -> !regex.matches(name));
            case "labelmap" ->
                new TreeMap<>(labels)
                        .forEach((name, text) ->
                                replace(labels, regex.groups(name), replacement, text.replace("$", "$$")));
            default -> throw new Untranslatable(source, "has an action that is not translated");
        }
        labels.values().removeIf(String::isEmpty);
        if (labels.size() > MAX_LENGTH || labels.values().stream().anyMatch(text -> text.length() > MAX_LENGTH)) {
            throw new Untranslatable(source, "gives more than " + MAX_LENGTH + " labels, or characters in one");
        }
        return true;
    }

    private static void replace(Map<String, String> labels, Map<String, String> groups, String name, String value) {
        if (!groups.isEmpty()) {
            labels.put(expanded(name, groups), expanded(value, groups));
        }
    }

    /** As in Go, {@code $1x} means the group named {@code 1x}, and a group that does not exist is empty. */
    private static String expanded(String template, Map<String, String> groups) {
        return REFERENCE.matcher(template).replaceAll(found -> {
            String name = found.group(1) == null ? found.group(2) : found.group(1);
            return Matcher.quoteReplacement(name == null ? "$" : groups.getOrDefault(name, ""));
        });
    }

    /** Whether it can set or remove the label {@code job}. */
    boolean canChangeJob() {
        return switch (action) {
            case "keep", "drop", "keepequal", "dropequal" -> false;
            case "labelmap" -> true;
            case "labeldrop", "labelkeep" -> regex.matches("job") == action.equals("labeldrop");
            default -> target.equals("job") || target.contains("$");
        };
    }

    /** Adds the label that it gives every target, which is all that the key {@code labels} can say. */
    void addFixedLabel(Map<String, String> labels) {
        if (!action.equals("replace")
                || !sources.isEmpty()
                || !target.matches("(?!__|job$|instance$)\\w+")
                || expanded(replacement, regex.groups("")).isEmpty()) {
            throw new Untranslatable(source, "relabels discovered targets");
        }
        apply(labels);
    }

    /** The entries of {@code drop} for a rule about samples. */
    List<String> asDrop() {
        String expression = regex.toString();
        boolean drops = action.equals("drop");
        // Tocsin renames a sample's own node and cluster before it drops
        boolean fits = (drops || action.equals("keep"))
                && !sources.contains("node")
                && !sources.contains("cluster")
                && !DIALECT.matcher(expression).find();
        String bare = expression.replaceFirst("^\\^?\\((.*)\\)\\$?$", "$1");
        if (drops && sources.equals(List.of(NAME)) && NAMES.matcher(bare).matches()) {
            return Stream.of(bare.replace(".*", "*").split("\\|"))
                    .filter(name -> !name.isEmpty())
                    .toList();
        }
        if (fits && sources.size() == 1) {
            return List.of("{" + new LabelMatcher(sources.getFirst(), expression, true, drops) + "}");
        }
        Matcher pair = NAME_AND_VALUE.matcher(expression);
        boolean isPair = sources.size() == 2 && sources.getFirst().equals(NAME) && separator.equals(";");
        if (fits && drops && isPair && pair.matches() && pair.group(3).matches("(?![?*+{])[^^]*")) {
            // the .* of the name also matches the label's value up to a semicolon
            String value = (pair.group(2) == null ? "" : "(.*;)?") + pair.group(3);
            return List.of(pair.group(1) + (pair.group(2) == null ? "{" : "*{")
                    + new LabelMatcher(sources.getLast(), value, true, true) + "}");
        }
        throw new Untranslatable(source, "does what the key drop cannot say");
    }
}

package io.tocsin.silence;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.BoundedRegex;
import io.tocsin.model.Head;
import io.tocsin.model.Limit;
import io.tocsin.model.Rules;
import io.tocsin.model.SentLabels;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compiled matchers, which an alert has to satisfy together. They see its labels, and {@code alertname}, {@code cluster},
 * {@code node}, {@code subject} and {@code severity} where it has no such labels. They always see {@link LabelMatcher#ALERT_ID} and
 * {@link LabelMatcher#SEVERITY}.
 */
public final class MatcherSet {
    @Limit("matchers of a silence")
    private static final int MAX_MATCHERS = 32;

    private static final Pattern WORDS = Pattern.compile("[\\w-]++(?:\\|[\\w-]++)*+");

    /** Alternatives that are plain texts, such as {@code db\.eu|db\.us}. */
    private static final Pattern TEXTS = Pattern.compile("(?:[\\p{L}\\p{N}_:/@ |-]++|\\\\[.+*?()\\[\\]{}^$])++");

    /** Without a last letter that may be left out: a repetition applies to it also across flags and an empty quotation. */
    private static final Pattern FIRST_WORD = Pattern.compile("\\^?(?:\\.[*+])?([\\w-]+)(?![*?{]|\\(\\?|\\\\Q)");

    private static final Pattern INNERMOST_GROUP = Pattern.compile("\\([^()]*+\\)");
    private static final Pattern ANYTHING = Pattern.compile("\\^?\\(?\\.\\*\\)?\\$?");

    /** Matchers that every alert satisfies: none. */
    public static final MatcherSet ANY = new MatcherSet(List.of());

    /** What every alert has, beside its labels. */
    static final List<String> OWN = List.of("alertname", "cluster", "node", "subject", "severity");

    /** A value that no label has. */
    private static final String UNUSUAL = "\u0001?";

    private final List<Compiled> matchers;

    /** All values that the matchers accept, for each label for which they list them. */
    private final Map<String, Set<String>> listed;

    private MatcherSet(List<Compiled> matchers) {
        this.matchers = matchers;
        Map<String, Set<String>> accepted = new HashMap<>();
        for (Compiled matcher : matchers) {
            if (matcher.isEqual() && matcher.values() != null) {
                accepted.putIfAbsent(matcher.name(), matcher.values());
            }
        }
        for (Compiled matcher : matchers) {
            Set<String> values = accepted.get(matcher.name());
            if (values != null && values != matcher.values()) {
                Set<String> fewer = new HashSet<>(values);
                fewer.removeIf(value -> !matcher.accepts(value));
                accepted.put(matcher.name(), fewer);
            }
        }
        this.listed = Map.copyOf(accepted);
    }

    /**
     * A matcher that is ready for use.
     *
     * @param values the values that it names; null if it has an expression
     * @param expression null if it names values
     * @param part a text that every value contains which the expression matches; looking for it is much faster
     * @param acceptsAll whether it evidently accepts every value
     */
    private record Compiled(
            String name,
            Set<String> values,
            BoundedRegex expression,
            String part,
            boolean isEqual,
            boolean acceptsAll) {
        private boolean accepts(String value) {
            return isEqual
                    == (values == null ? value.contains(part) && expression.matches(value) : values.contains(value));
        }

        /** The values of which the label must have one; null if others are accepted too. */
        private Set<String> required() {
            return isEqual && values != null && !values.contains("") ? values : null;
        }
    }

    /**
     * Compiles matchers.
     *
     * @throws IllegalArgumentException naming the matcher that is wrong, with what is allowed
     */
    public static MatcherSet of(List<LabelMatcher> matchers) {
        if (matchers.isEmpty() || matchers.size() > MAX_MATCHERS) {
            throw new IllegalArgumentException(
                    "found " + matchers.size() + " matchers; allowed: 1 to " + MAX_MATCHERS + ", such as node=n3");
        }
        List<Compiled> compiled = new ArrayList<>(matchers.size());
        for (LabelMatcher matcher : matchers) {
            compiled.add(compile(matcher));
        }
        return new MatcherSet(List.copyOf(compiled));
    }

    /** The {@linkplain BoundedRegex#size sizes} of the expressions that compiling some matchers would make, in sum. */
    public static long size(List<LabelMatcher> matchers) {
        return matchers.stream()
                .filter(matcher ->
                        matcher.isRegex() && !TEXTS.matcher(matcher.value()).matches())
                .mapToLong(matcher -> BoundedRegex.size(matcher.value()))
                .sum();
    }

    private static Compiled compile(LabelMatcher matcher) {
        String value = matcher.value();
        if (value.length() > BoundedRegex.MAX_LENGTH && !isListOfIds(matcher)) {
            throw new IllegalArgumentException(Text.clean(Text.cut(matcher.name(), 80)) + ": " + value.length()
                    + " characters; allowed: at most " + BoundedRegex.MAX_LENGTH);
        }
        if (!matcher.isRegex()) {
            return new Compiled(matcher.name(), Set.of(value), null, "", matcher.isEqual(), false);
        }
        if (TEXTS.matcher(value).matches()) {
            Set<String> values =
                    new HashSet<>(Arrays.asList(value.replace("\\", "").split("\\|", -1)));
            return new Compiled(matcher.name(), values, null, "", matcher.isEqual(), false);
        }
        try {
            BoundedRegex expression = BoundedRegex.compile(value);
            boolean acceptsAll = matcher.isEqual() && ANYTHING.matcher(value).matches();
            return new Compiled(matcher.name(), null, expression, firstWord(value), matcher.isEqual(), acceptsAll);
        } catch (IllegalArgumentException fault) {
            throw new IllegalArgumentException(describe(matcher) + ": " + fault.getMessage(), fault);
        }
    }

    /** The first word of an expression such as {@code db-\d+} or {@code .*-db}, if no match can lack it; else empty. */
    private static String firstWord(String expression) {
        Matcher word = FIRST_WORD.matcher(expression);
        boolean alternatives = expression.contains("|")
                && (expression.contains("\\")
                        || expression.contains("[")
                        || INNERMOST_GROUP.matcher(expression).replaceAll("").contains("|"));
        return word.lookingAt() && !alternatives ? word.group(1) : "";
    }

    /** Such a list is looked up, not compiled, so it may be longer than an expression. */
    private static boolean isListOfIds(LabelMatcher matcher) {
        return matcher.name().equals(LabelMatcher.ALERT_ID)
                && WORDS.matcher(matcher.value()).matches()
                && matcher.value().split("\\|").length <= LabelMatcher.MAX_ALERTS;
    }

    private static String describe(LabelMatcher matcher) {
        return Text.clean(Text.cut(matcher.toString(), 80));
    }

    /** Whether the matchers of some labels accept their values. */
    boolean accept(Map<String, String> labels) {
        return matchers.stream().allMatch(matcher -> {
            String value = labels.getOrDefault(matcher.name(), labels.get(SentLabels.plain(matcher.name())));
            return value == null || matcher.accepts(value);
        });
    }

    /** Whether a matcher names a value of a label in so many words, alone or in a list. */
    boolean names(String label, String value) {
        return listed.getOrDefault(label, Set.of()).contains(value)
                || listed.getOrDefault(SentLabels.PREFIX + label, Set.of()).contains(value);
    }

    /** How many of the alerts of a node matchers match. */
    public enum Coverage {
        /** The node has a label that they reject, or they name nothing that it has. */
        NONE,
        /** They fit the node, and also ask for something of the alert, such as its type. */
        SOME,
        /** The node's name and labels satisfy them. */
        ALL
    }

    /**
     * What they match of the alerts of a node, as far as its labels tell.
     *
     * @param labels those of the node, with {@code node} and {@code cluster}
     */
    public Coverage covers(Map<String, String> labels) {
        if (!accept(labels)) {
            return Coverage.NONE;
        }
        List<Compiled> open = matchers.stream()
                .filter(matcher -> !labels.containsKey(matcher.name()))
                .toList();
        if (open.stream().allMatch(matcher -> matcher.accepts("") && !isOfTheAlert(matcher.name()))) {
            return Coverage.ALL;
        }
        return open.size() < matchers.size() ? Coverage.SOME : Coverage.NONE;
    }

    private static boolean isOfTheAlert(String name) {
        return OWN.contains(name)
                || name.equals(LabelMatcher.ALERT_ID)
                || name.equals(LabelMatcher.SEVERITY)
                || name.startsWith(SentLabels.PREFIX);
    }

    /** Whether a label with a value satisfies the matchers on that label, while its absence does not. */
    public boolean asksFor(String name, String value) {
        String sent = SentLabels.PREFIX + name;
        return accept(name, value) && accept(sent, value) && !(accept(name, "") && accept(sent, ""));
    }

    private boolean accept(String name, String value) {
        for (Compiled matcher : matchers) {
            if (matcher.name().equals(name) && !matcher.accepts(value)) {
                return false;
            }
        }
        return true;
    }

    /** Whether an alert satisfies all matchers, with any of its {@linkplain Alert#perLabelSet label sets}. */
    public boolean matches(Alert alert) {
        return alert.perLabelSet().stream().anyMatch(one -> matches(name -> label(one, name)));
    }

    /** Whether labels satisfy all matchers; a label that is missing has the empty value. */
    public boolean matches(UnaryOperator<String> labels) {
        for (Compiled matcher : matchers) {
            if (!matcher.accepts(labels.apply(matcher.name()))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a silence with these matchers has to be confirmed, as it names nothing that it is about: missing labels satisfy
     * all of them, or an alert without labels does, whatever its type, cluster and severity.
     *
     * @param clusters the known clusters; if there are none yet, the first will be the default one
     */
    public boolean needsConfirmation(Collection<String> clusters) {
        if (matches(missing -> "")) {
            return true;
        }
        for (String cluster : clusters.isEmpty() ? List.of(Head.DEFAULT_CLUSTER) : clusters) {
            for (Severity severity : Severity.values()) {
                boolean matches = matches(name -> switch (SentLabels.plain(name)) {
                    case "cluster" -> cluster;
                    case "severity", LabelMatcher.SEVERITY -> severity.wire();
                    case "alertname", "subject", LabelMatcher.ALERT_ID -> UNUSUAL;
                    default -> "";
                });
                if (!matches) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Whether every alert satisfies all matchers, as with {@code team=~".*"}. */
    public boolean matchesAll() {
        return matchers.stream().allMatch(Compiled::acceptsAll);
    }

    /** The name of a label of which the matchers accept no value, as with {@code team=db, team=web}; null if none is found. */
    public String contradictoryLabel() {
        return matchers.stream()
                .map(Compiled::name)
                .filter(name -> Set.of().equals(listed.get(name)))
                .findFirst()
                .orElse(null);
    }

    /** Whether all labels that satisfy these matchers satisfy others too; false also if that is not evident. */
    public boolean implies(MatcherSet others) {
        for (Compiled other : others.matchers) {
            if (!implies(other)) {
                return false;
            }
        }
        return true;
    }

    private boolean implies(Compiled other) {
        Set<String> values = listed.get(other.name());
        if (values != null) {
            for (String value : values) {
                if (!other.accepts(value)) {
                    return false;
                }
            }
            return true;
        }
        if (other.values() != null && !other.isEqual()) {
            for (String value : other.values()) {
                if (accept(other.name(), value)) {
                    return false;
                }
            }
            return true;
        }
        return other.acceptsAll() || matchers.contains(other);
    }

    /** A value that the matchers accept for a label, if they name values for it; else the empty one. */
    public String exampleOf(String name) {
        Set<String> values = listed.get(name);
        return values == null || values.isEmpty() ? "" : values.iterator().next();
    }

    /** The names of the labels that an alert must have, one for each matcher that a missing label does not satisfy. */
    public List<String> requiredLabels() {
        return matchers.stream()
                .filter(matcher -> !matcher.accepts(""))
                .map(Compiled::name)
                .toList();
    }

    /** The names of all labels that the matchers read; one may occur several times. */
    public List<String> labelNames() {
        return matchers.stream().map(Compiled::name).toList();
    }

    /** The labels of which an alert must have one of some values, to look the matchers up by. */
    List<RequiredValues> requiredValues() {
        return matchers.stream()
                .filter(matcher -> matcher.required() != null)
                .map(matcher -> new RequiredValues(matcher.name(), matcher.required()))
                .toList();
    }

    /** A label that must contain a text, by an expression; null if none is known. */
    RequiredPart requiredPart() {
        return matchers.stream()
                .filter(matcher -> matcher.isEqual() && !matcher.part().isEmpty())
                .map(matcher -> new RequiredPart(matcher.name(), matcher.part()))
                .findFirst()
                .orElse(null);
    }

    /** The expressions that others {@linkplain #implies imply} only by listing values for that label, or by having them too. */
    List<Expression> expressions() {
        return matchers.stream()
                .filter(matcher -> matcher.values() == null && !matcher.acceptsAll())
                .map(one -> new Expression(one.name(), one.expression(), one.isEqual() ? one.part() : ""))
                .distinct()
                .toList();
    }

    /** Whether the matchers list all values that they accept for a label. */
    boolean lists(String label) {
        return listed.containsKey(label);
    }

    /** An expression on a label, and a text that all accepted values contain, which may be empty. */
    record Expression(String label, BoundedRegex regex, String part) {}

    /** A label and a text that its value must contain. */
    record RequiredPart(String label, String text) {}

    /** A label and the values of which it must have one. */
    record RequiredValues(String label, Set<String> values) {}

    /** All labels of an alert as matchers see them. */
    public static TreeMap<String, String> labels(Alert alert) {
        TreeMap<String, String> labels = new TreeMap<>(alert.labels());
        for (String name : OWN) {
            String value = label(alert, name);
            if (!value.isEmpty()) {
                labels.put(name, value);
            }
        }
        return labels;
    }

    /** The value of a label as matchers see it; empty if the alert has none. */
    public static String label(Alert alert, String name) {
        return switch (name) {
            case LabelMatcher.ALERT_ID -> alert.id();
            case LabelMatcher.SEVERITY -> alert.severity().wire();
            default -> Rules.label(alert, name);
        };
    }
}

package io.tocsin.cli.run.importer;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Text;
import io.tocsin.silence.MatcherSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matchers that must all hold. {@link #contradicts} and {@link #without} compare matchers that name their values, and equal
 * ones; about other expressions they conclude nothing.
 */
record Condition(List<Term> terms) {
    /** Holds for every alert. */
    static final Condition ALWAYS = new Condition(List.of());

    private static final int INDEXED_TERMS = 8;

    private static final Pattern WORDS = Pattern.compile("[\\w-]++(?:\\|[\\w-]++)*+");

    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("^([\\w.]++!?=)\"([\\w.:/-]++)\"$");

    /**
     * A compiled matcher.
     *
     * @param opposite its negation
     * @param values the values that it names; empty for an expression that is more than a list of words
     */
    record Term(LabelMatcher matcher, MatcherSet compiled, MatcherSet opposite, List<String> values) {
        /** @throws IllegalArgumentException if Tocsin does not take the matcher */
        static Term of(LabelMatcher matcher) {
            if (!Text.isClean(matcher.toString())) {
                throw new IllegalArgumentException("a matcher has a control character");
            }
            List<String> values = !matcher.isRegex()
                    ? List.of(matcher.value())
                    : WORDS.matcher(matcher.value()).matches()
                            ? List.of(matcher.value().split("\\|"))
                            : List.of();
            return new Term(matcher, MatcherSet.of(List.of(matcher)), MatcherSet.of(List.of(negated(matcher))), values);
        }

        String label() {
            return matcher.name();
        }

        boolean accepts(String value) {
            return compiled.matches(any -> value);
        }

        Term negated() {
            return new Term(negated(matcher), opposite, compiled, values);
        }

        private static LabelMatcher negated(LabelMatcher matcher) {
            return new LabelMatcher(matcher.name(), matcher.value(), matcher.isRegex(), !matcher.isEqual());
        }

        private boolean contradicts(Term other) {
            return label().equals(other.label())
                    && (compiled.implies(other.opposite) || other.compiled.implies(opposite));
        }

        private boolean implies(Term other) {
            return label().equals(other.label()) && compiled.implies(other.compiled);
        }

        /** As Tocsin spells it, with quotes only where they are needed. */
        @Override
        public String toString() {
            String text = new LabelMatcher(
                            ExternalAlerts.asSent(label()), matcher.value(), matcher.isRegex(), matcher.isEqual())
                    .toString();
            return NEEDS_NO_QUOTES.matcher(text).replaceFirst("$1$2");
        }
    }

    /**
     * Reads {@code match}, {@code match_re} and {@code matchers} of a route or of one side of an inhibition.
     *
     * @param prefix before the keys, such as {@code source_}
     * @param refused is told each matcher that Tocsin does not take, with the reason; the condition lacks it
     */
    static Condition read(SourceNode owner, String prefix, BiConsumer<SourceNode, String> refused) {
        List<Term> terms = new ArrayList<>();
        for (boolean regex : List.of(false, true)) {
            owner.get(prefix + (regex ? "match_re" : "match")).entries().forEach((name, value) -> {
                try {
                    terms.add(Term.of(new LabelMatcher(name, value.text(), regex, true)));
                } catch (IllegalArgumentException wrong) {
                    refused.accept(value, wrong.getMessage());
                }
            });
        }
        for (SourceNode item : owner.get(prefix + "matchers").items()) {
            for (String text : split(item.text())) {
                try {
                    terms.add(Term.of(LabelMatcher.parse(text)));
                } catch (IllegalArgumentException wrong) {
                    refused.accept(item, wrong.getMessage());
                }
            }
        }
        terms.removeIf(term -> term.compiled.matchesAll());
        return new Condition(List.copyOf(terms));
    }

    /** An item of {@code matchers} can have several, in braces or not, with commas outside quotes between them. */
    static List<String> split(String item) {
        String text = item.strip().replaceFirst("^\\{", "").replaceFirst("}$", "");
        List<String> parts = new ArrayList<>();
        boolean quoted = false;
        int from = 0;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == '\\') {
                at++;
            } else if (c == '"') {
                quoted = !quoted;
            } else if (c == ',' && !quoted) {
                parts.add(text.substring(from, at));
                from = at + 1;
            }
        }
        parts.add(text.substring(from));
        parts.removeIf(String::isBlank);
        return parts;
    }

    /** Its first matchers, to look it up by. */
    MatcherSet compiled() {
        return isAlways()
                ? MatcherSet.ANY
                : MatcherSet.of(
                        terms.stream().limit(INDEXED_TERMS).map(Term::matcher).toList());
    }

    boolean isAlways() {
        return terms.isEmpty();
    }

    /** Whether labels satisfy it; a missing label has the empty value. */
    boolean accepts(Map<String, String> labels) {
        for (Term term : terms) {
            if (!term.accepts(labels.getOrDefault(term.label(), ""))) {
                return false;
            }
        }
        return true;
    }

    /** Whether it evidently holds for every alert that satisfies another condition. Asked for each pair of routes. */
    boolean followsFrom(Condition given) {
        for (Term term : terms) {
            if (!given.implies(term)) {
                return false;
            }
        }
        return true;
    }

    private boolean implies(Term other) {
        for (Term term : terms) {
            if (term.implies(other)) {
                return true;
            }
        }
        return false;
    }

    /** Both conditions, without a matcher that follows from the other condition. */
    Condition and(Condition other) {
        Condition added = other.without(this);
        return new Condition(Stream.concat(without(added).terms.stream(), added.terms.stream())
                .toList());
    }

    /** What is left to ask of an alert that satisfies another condition. */
    Condition without(Condition given) {
        return new Condition(terms.stream().filter(term -> !given.implies(term)).toList());
    }

    /** Whether no alert can satisfy both. */
    boolean contradicts(Condition other) {
        return terms.stream().anyMatch(term -> other.terms.stream().anyMatch(term::contradicts));
    }

    /** As in the column {@code labels}: {@code team=db, env=~"prod|stage"}. */
    @Override
    public String toString() {
        return terms.stream().map(Term::toString).collect(Collectors.joining(", "));
    }
}

package io.tocsin.evaluate;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.model.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds a rule by its name, by a part of the name that no other rule has, by its file and line, or by its alert type. */
public final class RuleFinder {
    private static final int MAX_LISTED = 5;
    private static final int MAX_SUGGESTED = 3;

    private final RuleSet set;
    private final List<RuleInfo> rules;

    /** Searches the rules of a set. */
    public RuleFinder(RuleSet rules) {
        this.set = rules;
        this.rules = rules.rules();
    }

    /**
     * The rule that a user means.
     *
     * @param words its name, a part of it in any case, {@code file:line}, or the alert type that it raises
     * @throws IllegalArgumentException if there is none or more than one; the message lists the candidates
     */
    public RuleInfo find(String words) {
        String wanted = normalized(words);
        List<RuleInfo> found =
                rules.stream().filter(rule -> name(rule).equals(wanted)).toList();
        if (found.isEmpty()) {
            found = rules.stream()
                    .filter(rule -> rule.ref().place().equals(words.strip()))
                    .toList();
        }
        if (found.isEmpty() && !wanted.isEmpty()) {
            found = preferWritten(
                    rules.stream().filter(rule -> name(rule).contains(wanted)).toList());
        }
        if (found.size() == 1) {
            return found.get(0);
        }
        String quoted = Text.quoted(words, 80);
        if (found.isEmpty()) {
            return raising(wanted, quoted);
        }
        throw new IllegalArgumentException(
                quoted + " matches " + found.size() + " rules: " + list(found) + "; write more of the name");
    }

    /** Leaves out the rules that Tocsin has made of others, unless there are only such. */
    private static List<RuleInfo> preferWritten(List<RuleInfo> found) {
        List<RuleInfo> written =
                found.stream().filter(rule -> rule.madeOf() == null).toList();
        return written.isEmpty() ? found : written;
    }

    private List<RuleInfo> withConsequence(Predicate<RightSide> wanted) {
        return preferWritten(rules.stream()
                .filter(rule -> !set.isRouteRow(rule)
                        && wanted.test(RightSide.of(set.drl(rule.ref().name()))))
                .toList());
    }

    /** The only rule that raises an alert type. One that computes its type, as for {@code shop_work_stopped}, counts if none names it. */
    private RuleInfo raising(String type, String quoted) {
        List<RuleInfo> found = withConsequence(right -> right.alertTypes().contains(type));
        if (found.isEmpty()) {
            found = withConsequence(right -> right.raises(type));
        }
        if (found.size() == 1) {
            return found.get(0);
        }
        throw new IllegalArgumentException(
                found.isEmpty()
                        ? "there is no rule " + quoted + suggestion(type)
                        : quoted + " is the alert type of " + found.size() + " rules: " + list(found)
                                + "; name one of them");
    }

    private String suggestion(String wanted) {
        List<String> words = List.of(wanted.split(" "));
        List<RuleInfo> similar = rules.stream()
                .filter(rule -> distance(words, name(rule)) < words.size())
                .sorted(Comparator.comparingDouble(rule -> distance(words, name(rule))))
                .limit(MAX_SUGGESTED)
                .toList();
        return similar.isEmpty()
                ? "; GET /api/v1/rules lists all " + rules.size()
                : "; did you mean " + list(similar).replaceAll(", (?=\"[^\"]*\"$)", " or ") + "?";
    }

    /** Adds up for each word the edits to the most similar word of a name, relative to its length; 1 if there is none. */
    private static double distance(List<String> words, String name) {
        double sum = 0;
        for (String word : words) {
            double least = 1;
            for (String other : name.split(" ")) {
                double edits = (double) Text.edits(word, other) / Math.max(word.length(), other.length());
                least = edits <= 0.4 ? Math.min(least, edits) : least;
            }
            sum += least;
        }
        return sum;
    }

    private static String list(List<RuleInfo> rules) {
        String names = rules.stream()
                .limit(MAX_LISTED)
                .map(rule -> "\"" + rule.ref().name() + "\"")
                .collect(Collectors.joining(", "));
        return rules.size() > MAX_LISTED ? names + " and " + (rules.size() - MAX_LISTED) + " more" : names;
    }

    private static String name(RuleInfo rule) {
        return normalized(rule.ref().name());
    }

    private static String normalized(String words) {
        return Text.cut(words, 256).strip().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
    }
}

package io.tocsin.cli.rules.draft;

import io.tocsin.evaluate.parse.EndedPatterns;
import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.evaluate.why.ConstraintCheck;
import io.tocsin.evaluate.why.MatchCounts;
import io.tocsin.evaluate.why.ValueText;
import io.tocsin.model.Alert;
import io.tocsin.model.Reading;
import io.tocsin.model.Statistics;
import io.tocsin.model.Total;
import io.tocsin.model.Trend;
import io.tocsin.model.Window;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Words how many facts pass the patterns of a rule, and lists the fields of facts. */
final class PatternLines {
    /** Below this, a window has seen clearly less than its period. */
    private static final double FILLED = 0.9;

    /** Those that repeat others, or mean nothing in a rule. */
    private static final Set<String> UNLISTED = Set.of("head", "key", "counter", "contributors", "where", "by");

    private static final List<String> OF_READINGS = List.of("cluster", "node", "subject", "labels", "fresh");
    private static final List<String> OF_WINDOWS = List.of("mean", "rate");
    private static final List<String> OF_ALERTS =
            List.of("cluster", "node", "subject", "alertType", "severity", "state", "level", "labels");

    private final ShortSubjects subjects;

    PatternLines(ShortSubjects subjects) {
        this.subjects = subjects;
    }

    List<Report.Element> of(MatchCounts counts) {
        return counts.elements().stream()
                .map(one -> element(one.text(), one, UnaryOperator.identity()))
                .toList();
    }

    /** The one element of a bare pattern, without the {@code exists} that its author has not written. */
    Report.Element ofBare(MatchCounts.Element element) {
        return element(element.text().replaceFirst("^exists ", ""), element, UnaryOperator.identity());
    }

    /** The patterns of a {@code staysWhile}, in which Tocsin has written the join with the alert. */
    List<Report.Element> ofKeeper(MatchCounts counts) {
        return counts.elements().stream()
                .filter(one -> one.type() != Alert.class)
                .map(one -> element(
                        "stays while " + one.text(),
                        one,
                        text -> text.contains("$kept") ? "belongs to an open alert" : text))
                .toList();
    }

    private Report.Element element(String text, MatchCounts.Element element, UnaryOperator<String> wording) {
        List<Report.Constraint> constraints = element.filters().stream()
                .filter(one -> one.tested() > 0)
                .filter(one -> !one.text().equals(EndedPatterns.NOT_ENDED) || one.passed() < one.tested())
                .map(one -> new Report.Constraint(wording.apply(one.text()), one.passed(), says(one)))
                .distinct()
                .toList();
        return new Report.Element(text, element.selected().size(), says(element), constraints);
    }

    private static String says(MatchCounts.Element element) {
        String verdict = switch (element.result()) {
            case HOLDS -> "holds";
            case FAILS -> "does not hold";
            case UNKNOWN -> "is not reached";
        };
        Class<?> type = element.type();
        if (type == null) {
            return verdict;
        }
        int count = element.selected().size();
        boolean series = Reading.class.isAssignableFrom(type) || type == Window.class || type == Trend.class;
        String noun = series
                ? "series"
                : (type == Total.class ? "total" : type == Alert.class ? "alert" : "fact") + (count == 1 ? "" : "s");
        return (count == 0 ? "no" : number(count)) + " " + noun
                + (element.text().startsWith("not ") ? ", and the \"not\" " + verdict : "");
    }

    private String says(MatchCounts.Filter filter) {
        int passed = filter.passed();
        String count = passed == 0 ? "none matches" : number(passed) + (passed == 1 ? " matches" : " match");
        if (filter.nearest() == null) {
            return count;
        }
        ConstraintCheck check = filter.nearest().check();
        String name = name(filter.nearest().fact());
        if (check.difference() == null) {
            return passed > 0 || check.describe().isEmpty()
                    ? count
                    : count + "; " + (name == null ? "" : "for " + name + ", ")
                            + check.describe().replaceFirst("^is ", "it is ");
        }
        boolean computed = !check.text().replaceFirst("\\)$", "").endsWith(ValueText.text(check.right()));
        return count + ", and the " + (passed == 0 ? "nearest" : "next") + " is " + (name == null ? "" : name + " at ")
                + ValueText.text(check.left()) + (computed ? " against " + ValueText.text(check.right()) : "");
    }

    private String name(Object fact) {
        String subject = fact instanceof Statistics statistics ? statistics.subject() : ValueText.name(fact);
        return subject == null ? null : subjects.of(subject);
    }

    static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /** A sentence for each pattern none of whose windows the readings fill. */
    static List<String> unfilled(MatchCounts counts) {
        return counts.elements().stream()
                .flatMap(element -> element.selected().stream()
                        .filter(Statistics.class::isInstance)
                        .map(Statistics.class::cast)
                        .max(Comparator.comparingDouble(Statistics::coverage))
                        .stream())
                .filter(best -> !best.over().isEmpty() && best.coverage() < FILLED)
                .map(best -> "the readings fill only " + Math.round(best.coverage() * 100) + " % of the "
                        + WindowSpec.of(best) + ", so its figures will change")
                .toList();
    }

    /** The fields of a fact under the names that rules use, each a number, a truth value, a map or a text. */
    static Map<String, Object> fields(Object fact) {
        Set<String> names = new LinkedHashSet<>(
                fact instanceof Reading ? OF_READINGS : fact instanceof Alert ? OF_ALERTS : List.of());
        if (!fact.getClass().isRecord()) {
            names.addAll(FactTypes.fields(fact.getClass()));
        } else if (!(fact instanceof Alert)) {
            Stream.of(fact.getClass().getRecordComponents())
                    .map(RecordComponent::getName)
                    .filter(name -> !UNLISTED.contains(name))
                    .forEach(names::add);
        }
        names.addAll(fact instanceof Window ? OF_WINDOWS : List.of());
        Map<String, Object> fields = new LinkedHashMap<>();
        names.forEach(name -> fields.put(name, field(fact, name)));
        return fields;
    }

    private static Object field(Object fact, String name) {
        try {
            Object value = fact.getClass().getMethod(name).invoke(fact);
            if (value instanceof Map<?, ?> map) {
                return new TreeMap<>(map);
            }
            return value == null || value instanceof Number || value instanceof Boolean || value instanceof String
                    ? value
                    : ValueText.text(value);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("a field of a fact is a public method", impossible);
        }
    }
}

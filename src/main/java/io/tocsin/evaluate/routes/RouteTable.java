package io.tocsin.evaluate.routes;

import io.tocsin.model.Alert;
import io.tocsin.model.Change;
import io.tocsin.model.Head;
import io.tocsin.model.PageAlert;
import io.tocsin.model.Rules;
import io.tocsin.model.SentLabels;
import io.tocsin.model.Severity;
import io.tocsin.silence.MatcherIndex;
import io.tocsin.silence.MatcherSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The rows of all tables of routes, in the order of their files and lines. An alert is compared only with the rows that require
 * one of its label values, and with those that require none. Immutable.
 */
public final class RouteTable {
    /** Fits no alert. */
    public static final RouteTable EMPTY = new RouteTable(List.of());

    private final List<RouteRow> rows;
    private final MatcherIndex<Numbered> index;
    private final Map<RouteRow, Integer> numbers = new IdentityHashMap<>();

    /** The matchers of the rows that notify no one and end the search. */
    private final List<MatcherSet> muting;

    private final SeveritySynonyms synonyms;

    private record Numbered(int number, RouteRow row) {
        static final Comparator<Numbered> ORDER = (one, other) -> one.number - other.number;
    }

    /** Takes rows in the order in which they count. */
    public RouteTable(List<RouteRow> rows) {
        this.rows = List.copyOf(rows);
        List<Numbered> numbered = new ArrayList<>();
        rows.forEach(row -> numbered.add(new Numbered(numbered.size(), row)));
        numbered.forEach(one -> numbers.put(one.row, one.number));
        this.index = new MatcherIndex<>(numbered, one -> one.row.condition().matchers());
        this.synonyms = new SeveritySynonyms(rows);
        this.muting = rows.stream()
                .filter(row ->
                        !row.continues() && row.target().receivers().stream().allMatch(RowRouting.LOG::equals))
                .map(row -> row.condition().matchers())
                .toList();
    }

    /** Whether a label can take an alert to a row that notifies no one, as {@code env=test} often does. */
    public boolean canMute(String label, String value) {
        return muting.stream().anyMatch(matchers -> matchers.asksFor(label, value));
    }

    /** By the place of each row, such as {@code routing/teams.csv:3}, all names that it can notify. The default escalation counts as its first rota. */
    public Map<String, Set<String>> namesByRow() {
        Map<String, Set<String>> all = new LinkedHashMap<>();
        for (RouteRow row : rows()) {
            Set<String> names = row.target().names();
            if (row.target().escalation() == null) {
                names.add(FallbackWarning.ROTA);
            }
            all.put(row.rule().place(), names);
        }
        return all;
    }

    /** All rows, in the order in which they count. */
    public List<RouteRow> rows() {
        return rows;
    }

    /**
     * The rows that apply to an alert: those that fit it, up to the first that does not continue. If the sources of its node
     * disagree, these are the rows of each of its label sets.
     *
     * @param inHours whether hours include the present; asked only for those on which the result depends
     */
    public List<RouteRow> applyingTo(Alert alert, Predicate<RowHours> inHours) {
        return ofEachLabelSet(alert, labels -> applyingTo(labels, alert.severity(), inHours, rowsFor(alert)));
    }

    /** The rows that would apply to an alert if it had another severity. */
    List<RouteRow> applyingAs(Severity severity, Alert alert, Predicate<RowHours> inHours) {
        return ofEachLabelSet(alert, labels -> applyingTo(labels, severity, inHours, row -> true));
    }

    /** The rows that may apply to an alert at all. */
    private static Predicate<RouteRow> rowsFor(Alert alert) {
        if (PageAlert.is(alert)) {
            return row -> false;
        }
        return Change.isRoutedOnlyByType(alert) ? row -> row.names(alert.alertType()) : row -> true;
    }

    private List<RouteRow> ofEachLabelSet(Alert alert, Function<UnaryOperator<String>, List<RouteRow>> search) {
        return union(alert.perLabelSet().stream()
                .map(RowCondition::labels)
                .map(labels -> Rules.wasSent(alert) ? search.apply(labels) : withSynonyms(labels, search))
                .toList());
    }

    /** What an alert of Tocsin's own finds. A synonym of its severity only adds rows that notify, so it never takes a page away. */
    private List<RouteRow> withSynonyms(
            UnaryOperator<String> labels, Function<UnaryOperator<String>, List<RouteRow>> search) {
        List<List<RouteRow>> found = new ArrayList<>(List.of(search.apply(labels)));
        for (UnaryOperator<String> other : synonyms.of(labels)) {
            found.add(search.apply(other).stream()
                    .filter(row -> row.target().notifies())
                    .toList());
        }
        return union(found);
    }

    private List<RouteRow> union(List<List<RouteRow>> found) {
        if (found.size() == 1) {
            return found.get(0);
        }
        Set<RouteRow> all = new TreeSet<>(Comparator.comparing(numbers::get));
        found.forEach(all::addAll);
        return List.copyOf(all);
    }

    /** All rows whose matchers and severities fit an alert, whatever their hours and the rows above them. */
    public List<RouteRow> matching(Alert alert) {
        return ofEachLabelSet(
                alert,
                labels -> candidates(labels).stream()
                        .map(Numbered::row)
                        .filter(row -> matches(row, labels, alert.severity()))
                        .filter(rowsFor(alert))
                        .toList());
    }

    /**
     * The rows that apply to an alert that is given by its labels.
     *
     * @param labels as another system sends them; {@code alertname}, {@code cluster} and {@code node} are also its type, cluster and node
     */
    public List<RouteRow> applyingTo(Map<String, String> labels, Severity severity, Instant at, RowSettings settings) {
        return applyingTo(asRowsSee(labels, severity), severity, hours -> hours.include(at, settings), row -> true);
    }

    /** The rows that apply to an alert of Tocsin's own that is given by its labels. */
    public List<RouteRow> applyingToOwn(Map<String, String> labels, Severity severity, Predicate<RowHours> inHours) {
        return withSynonyms(asRowsSee(labels, severity), seen -> applyingTo(seen, severity, inHours, row -> true));
    }

    /** Whether the matchers and severities of a row fit such an alert. */
    boolean fits(RouteRow row, Map<String, String> labels, Severity severity) {
        return !withSynonyms(
                        asRowsSee(labels, severity), seen -> matches(row, seen, severity) ? List.of(row) : List.of())
                .isEmpty();
    }

    private static UnaryOperator<String> asRowsSee(Map<String, String> labels, Severity severity) {
        return name -> switch (name) {
            case "cluster", "__cluster__" -> labels.getOrDefault("cluster", Head.DEFAULT_CLUSTER);
            case "__node__" -> labels.getOrDefault("node", "");
            case "__type__" -> labels.getOrDefault("alertname", "");
            case "severity" -> labels.getOrDefault(name, severity.wire());
            default -> labels.getOrDefault(name, labels.getOrDefault(SentLabels.plain(name), ""));
        };
    }

    private List<RouteRow> applyingTo(
            UnaryOperator<String> labels, Severity severity, Predicate<RowHours> inHours, Predicate<RouteRow> among) {
        List<RouteRow> found = new ArrayList<>(2);
        for (Numbered one : candidates(labels)) {
            RowHours hours = one.row.condition().hours();
            if (matches(one.row, labels, severity)
                    && among.test(one.row)
                    && (hours.isAlways() || inHours.test(hours))) {
                found.add(one.row);
                if (!one.row.continues()) {
                    break;
                }
            }
        }
        return found;
    }

    private static boolean matches(RouteRow row, UnaryOperator<String> labels, Severity severity) {
        return row.condition().severities().contains(severity)
                && row.condition().accepts(labels);
    }

    private List<Numbered> candidates(UnaryOperator<String> labels) {
        List<Numbered> candidates = index.candidates(labels);
        candidates.sort(Numbered.ORDER);
        return candidates;
    }

    /** The rows above one whose matchers accept all that its own do, as far as that is evident. */
    public List<RouteRow> moreGeneralAbove(RouteRow row) {
        int number = numbers.get(row);
        return moreGeneral(row, other -> other < number);
    }

    /** The same for the rows below it. */
    List<RouteRow> moreGeneralBelow(RouteRow row) {
        int number = numbers.get(row);
        return moreGeneral(row, other -> other > number);
    }

    private List<RouteRow> moreGeneral(RouteRow row, IntPredicate among) {
        MatcherSet matchers = row.condition().matchers();
        return index.candidatesImpliedBy(matchers).stream()
                .filter(other -> among.test(other.number)
                        && other.row.condition().exceptions().isEmpty()
                        && matchers.implies(other.row.condition().matchers()))
                .sorted(Numbered.ORDER)
                .map(Numbered::row)
                .toList();
    }

    /** The rows above one that together end the search for all its alerts at all its hours; empty if they leave it some. */
    public List<RouteRow> hiding(RouteRow row) {
        List<RouteRow> above = moreGeneralAbove(row);
        Set<RouteRow> hiding = new LinkedHashSet<>();
        for (Severity severity : Severity.values()) {
            if (row.condition().severities().contains(severity) && !hide(above, row, severity, hiding)) {
                return List.of();
            }
        }
        return above.stream().filter(hiding::contains).toList();
    }

    /** Whether rows take all hours of another at a severity; adds those that take some to {@code hiding}. */
    private static boolean hide(List<RouteRow> above, RouteRow row, Severity severity, Set<RouteRow> hiding) {
        RowHours inZone = row.condition().hours();
        BitSet left = inZone.minutes();
        for (RouteRow other : above) {
            RowHours hours = other.condition().hours();
            if (!other.continues()
                    && other.condition().severities().contains(severity)
                    && hours.areComparableWith(inZone)
                    && left.intersects(hours.certainMinutes())) {
                left.andNot(hours.certainMinutes());
                inZone = hours.isAlways() ? inZone : hours;
                hiding.add(other);
            }
        }
        return left.isEmpty();
    }
}

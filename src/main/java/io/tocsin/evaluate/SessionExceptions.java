package io.tocsin.evaluate;

import io.tocsin.evaluate.engine.FilteredFact;
import io.tocsin.evaluate.exceptions.AppliedExceptions;
import io.tocsin.evaluate.exceptions.ExceptionTable;
import io.tocsin.evaluate.exceptions.MarkedLimits;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.model.Alert;
import io.tocsin.model.FactScope;
import io.tocsin.model.Finding;
import io.tocsin.model.LimitType;
import io.tocsin.model.Reading;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.model.Trend;
import io.tocsin.model.Window;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.StoredFinding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Applies the tables of exceptions in one session: limits while its rules are evaluated, and holds and severities to their findings.
 *
 * <p>Each series remembers its rows, so the size of the table adds nothing to the cost of a reading. It forgets them only when its
 * reading goes to the engine again, which guarantees that the engine and the filter before it have used the same limit.
 */
public final class SessionExceptions implements MarkedLimits.Lookup {
    private final String cluster;
    private final SeriesMap series;
    private final NodeLabelTable labels;

    /** Most series have the same rows as many others. Sharing them saves memory, and keeps them in the processor's cache. */
    private final Map<KnownRows, KnownRows> shared = new HashMap<>();

    private ExceptionLookup lookup;

    /** As it was before the last reload; null if there was none. */
    private ExceptionLookup former;

    /** The rows of a series for one type and severity, as a link of the list for all that rules have asked for. */
    record KnownRows(String alertType, Severity severity, AppliedExceptions rows, KnownRows next) {}

    SessionExceptions(String cluster, SeriesMap series, NodeLabelTable labels) {
        this.cluster = cluster;
        this.series = series;
        this.labels = labels;
    }

    /** Begins or goes on with a table. All facts have to go into a new session afterwards. */
    void use(ExceptionTable table) {
        former = lookup;
        lookup = new ExceptionLookup(table, cluster, labels::forExceptions, this::reading);
        shared.clear();
        series.unpacked().forEach(one -> one.exceptions = null);
    }

    private Reading reading(String key) {
        return series.reading(key);
    }

    /** The rows in force. */
    public ExceptionTable table() {
        return lookup.table();
    }

    /** The limits under which the filter tests a fact; null if they are all as written. */
    MarkedLimits.Lookup limitsOf(FilteredFact fact) {
        if (!table().setsLimits()) {
            return null;
        }
        return (alertType, severity, about) -> fact instanceof Series one && about == one.reading
                ? rowsOf(one, alertType, severity)
                : find(alertType, severity, about);
    }

    @Override
    public AppliedExceptions find(String alertType, Severity severity, Object about) {
        if (!table().selects(alertType, severity)) {
            return AppliedExceptions.NONE;
        }
        Series one = seriesOf(about);
        return one == null ? lookup.find(alertType, severity, about) : rowsOf(one, alertType, severity);
    }

    private Series seriesOf(Object fact) {
        boolean ofOneSeries = fact instanceof Reading || fact instanceof Window || fact instanceof Trend;
        String key = ofOneSeries ? FactScope.seriesOf(fact) : null;
        return key == null ? null : series.get(key);
    }

    private AppliedExceptions rowsOf(Series one, String alertType, Severity severity) {
        for (KnownRows known = one.exceptions; known != null; known = known.next) {
            if (known.severity == severity && known.alertType.equals(alertType)) {
                return known.rows;
            }
        }
        return lookUp(one, alertType, severity);
    }

    private AppliedExceptions lookUp(Series one, String alertType, Severity severity) {
        if (shared.size() > series.size()) {
            shared.clear();
        }
        AppliedExceptions rows = lookup.find(alertType, severity, one.reading);
        one.exceptions = shared.computeIfAbsent(new KnownRows(alertType, severity, rows, one.exceptions), same -> same);
        return rows;
    }

    /**
     * The findings of one alert as the rows change them, without those that are off.
     *
     * @param builtIn whether Tocsin has drawn them without a rule
     * @param reached the severity with which the alert has fired; null if it has not
     */
    public List<ActiveFinding> apply(List<ActiveFinding> findings, boolean builtIn, Severity reached) {
        if (findings.isEmpty() || table().rows().isEmpty()) {
            return findings;
        }
        List<ActiveFinding> changed = new ArrayList<>(findings.size());
        for (ActiveFinding one : findings) {
            AppliedExceptions rows = rowsOf(one, builtIn);
            if (rows.equals(AppliedExceptions.NONE)) {
                changed.add(one);
            } else if (!rows.off()) {
                Finding finding = rows.change(
                        one.finding(), table().writtenLimit(one.rule().name()), reached);
                changed.add(new ActiveFinding(finding, one.rule(), one.facts(), one.omitted(), one.counted()));
            }
        }
        return changed;
    }

    private AppliedExceptions rowsOf(ActiveFinding one, boolean builtIn) {
        Finding finding = one.finding();
        // the usual finding is just about its reading, whose series knows the rows
        return one.facts().size() == 1
                        && one.facts().get(0) instanceof Reading reading
                        && finding.node() != null
                        && finding.labels().equals(reading.labels())
                        && finding.subject().equals(reading.subject())
                ? find(finding.alertType(), finding.severity(), reading)
                : lookup.find(finding, one.facts(), builtIn);
    }

    /**
     * Whether a finding only keeps its alert open down to the clearing level of a limit that has just been loosened beyond its value.
     * Whoever allows 92 for a disk that stays at 90 wants that alert to end, and it would never have opened under this limit.
     *
     * @param one as {@link #apply} has returned it after a change of the rules
     * @param stored the reasons of its alert, which are all that is known of the former limit after a restart
     */
    public boolean isWithinLoosenedLimit(ActiveFinding one, List<StoredFinding> stored) {
        Finding found = one.finding();
        ExceptionTable.Raised rule = limited(one.rule());
        if (rule == null || !rule.keepsOpen() || found.value() == null || found.limit() == null) {
            return false;
        }
        Finding drawn = found.severity(rule.severity(), found.message());
        int sign = found.limitType() == LimitType.MIN ? -1 : 1;
        double limit = sign * lookup.find(drawn, one.facts(), false).limitOr(rule.limit());
        if (sign * found.value() > limit) {
            return false;
        }
        if (former == null) {
            return stored.stream()
                    .map(reason -> limited(reason.rule()))
                    .anyMatch(other -> other != null && !other.keepsOpen() && other.severity() == rule.severity());
        }
        // whoever edits the limit of a row states its clearing level beside it
        Double written = RuleFolder.isTable(one.rule().file())
                ? null
                : former.table().writtenLimit(one.rule().name());
        return limit > sign * former.find(drawn, one.facts(), false).limitOr(written == null ? rule.limit() : written);
    }

    /** Null for a rule without a limit that exceptions can set. */
    private ExceptionTable.Raised limited(RuleRef rule) {
        return table().writtenLimit(rule.name()) == null
                ? null
                : table().raisedBy(rule.name()).get(0);
    }

    /** Whether a row switches off a stored reason of an alert, whose rule may find nothing at present for lack of readings. */
    public boolean isOff(Alert alert, StoredFinding reason, boolean builtIn) {
        Severity own =
                reason.severity() == alert.severity() ? AppliedExceptions.ruleSeverity(alert) : reason.severity();
        if (!table().selects(alert.alertType(), own)) {
            return false;
        }
        Finding stored = new Finding(
                alert.alertType(),
                alert.subject(),
                alert.node(),
                own,
                reason.message(),
                null,
                null,
                null,
                Map.of(),
                alert.ownLabels(),
                reason.holdFor(),
                reason.quietFor(),
                null);
        return lookup.find(stored, reason.facts(), builtIn).off();
    }

    /** A copy of all that decides on the exceptions for some facts and nodes, which any thread may use. */
    public ExceptionLookup snapshot(List<Object> facts, List<String> nodes) {
        Map<String, List<Map<String, String>>> ofNodes = new HashMap<>();
        Map<String, Reading> ofTrends = new HashMap<>();
        if (!table().rows().isEmpty()) {
            nodes.forEach(node -> ofNodes.put(node, labels.forExceptions(node)));
            for (Object fact : facts) {
                if (fact instanceof Trend trend) {
                    ofTrends.put(trend.key(), reading(trend.key()));
                }
            }
        }
        return new ExceptionLookup(table(), cluster, node -> ofNodes.getOrDefault(node, List.of()), ofTrends::get);
    }
}

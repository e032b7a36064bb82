package io.tocsin.evaluate;

import io.tocsin.model.Reading;
import io.tocsin.tracking.ActiveFinding;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Takes nodes and series out of a {@link RuleSession} before they would expire. */
public final class SessionRemoval {
    private final RuleSession session;
    private final SessionFacts facts;

    SessionRemoval(RuleSession session, SessionFacts facts) {
        this.session = session;
        this.facts = facts;
    }

    /**
     * Removes a node with its checks, its readings and the count of its recurring alerts. Until {@link #endForgetting}, no
     * alert waits for its readings.
     */
    public void forget(String node) {
        facts.forget(node);
    }

    /**
     * Removes the series that a varying label distinguishes, as {@link #forget(String)} does.
     *
     * @param byKind where the label varies, by the kind of series
     * @return the newest reading of each series that they are without the label, to be put after {@link #endForgetting}
     */
    public Collection<Reading> forget(String label, Map<String, VaryingLabel> byKind) {
        Stream<UnreadSeries.Row> packed =
                facts.series().packed().filter(row -> row.labels().containsKey(label));
        List<String> distinguished = SeriesMap.newest(facts.series().unpacked().stream(), packed)
                .filter(one -> one.labels().containsKey(label)
                        && !one.head().infoLabels().contains(label)
                        && byKind.containsKey(one.kind())
                        && byKind.get(one.kind()).covers(one.node()))
                .map(Reading::key)
                .toList();
        Map<String, Reading> newest = new LinkedHashMap<>();
        // such series may have filled the heap, which then has no room to unpack all of them at once
        for (String key : distinguished) {
            Series one = facts.series().get(key);
            facts.forget(List.of(one));
            Reading reading = facts.varyingLabels().without(one.newest());
            newest.merge(reading.key(), reading, (a, b) -> a.receivedAt().isAfter(b.receivedAt()) ? a : b);
        }
        return newest.values();
    }

    /** Removes the series of a node whose newest reading passes a test, as {@link #forget(String)} does. */
    public void forget(String node, Predicate<Reading> gone) {
        if (facts.sources().labels().restoredGone(node, gone)) {
            facts.sources().endRestored(node);
        }
        facts.windows().forgetRestored(node, gone);
        facts.forget(facts.sources().seriesOf(node).stream()
                .filter(one -> gone.test(one.newest()))
                .toList());
    }

    /** Removes the series with these keys, as {@link #forget(String)} does. */
    public void forget(Set<String> keys) {
        facts.forget(
                keys.stream().map(facts.series()::get).filter(Objects::nonNull).toList());
    }

    /** Removes the groups of totals by node whose last series are gone for good. Their past would keep the alerts of a removed target open. */
    public void forgetEmptiedTotals(String node) {
        facts.windows().forgetGroups(node, group -> group.ended);
    }

    /** Ends {@link #forget}, and what an ended alert has removed, after the alerts were assessed. */
    public void endForgetting() {
        facts.endForgetting();
    }

    /** Removes the stale readings and silent sources under a finding, so that it does not hold any more. */
    public void removeStaleFacts(ActiveFinding standing) {
        facts.removeStale(standing.facts());
    }

    /** Ends a series that a healthy source no longer reports; see {@link Reading#ended}. A later reading begins it again. */
    public void end(String series) {
        facts.end(series, session.nowMs());
    }
}

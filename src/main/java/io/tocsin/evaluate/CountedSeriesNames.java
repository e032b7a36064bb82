package io.tocsin.evaluate;

import io.tocsin.evaluate.engine.AccumulatedFacts;
import io.tocsin.model.Because;
import io.tocsin.model.CountedSeries;
import io.tocsin.model.Trend;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Names the series that a finding counts, in a time that does not grow with their number. */
final class CountedSeriesNames {
    private final Set<String> readings = new TreeSet<>();
    private final Set<String> trends = new TreeSet<>();

    private CountedSeriesNames() {}

    /**
     * The series under the matches of a finding; null if the matches have all their facts themselves.
     *
     * @param matched the facts that they have themselves
     * @param ttls gives the time to live of a series by its key
     */
    static CountedSeries of(List<Object> matched, List<AccumulatedFacts> accumulated, Function<String, Duration> ttls) {
        List<AccumulatedFacts> counted = accumulated.stream()
                .filter(one -> one.isExists() ? one.anyMatch(fact -> Because.series(fact) != null) : !one.isCollected())
                .toList();
        if (counted.isEmpty()) {
            return null;
        }
        CountedSeriesNames names = new CountedSeriesNames();
        List<AccumulatedFacts> ofSeries = counted.stream()
                .filter(one -> one.isExists() || one.hasSeries())
                .toList();
        // each gets its share of the names, so that the slowest source of each is among them
        int share = Math.max(1, CountedSeries.MAX_NAMED / Math.max(1, ofSeries.size()));
        ofSeries.forEach(one -> names.add(one, share));
        boolean complete = ofSeries.stream().noneMatch(one -> one.isExists() || one.anyMatch(names::lacksRoomFor));
        if (!ofSeries.isEmpty()) {
            complete &= matched.stream().noneMatch(names::lacksRoomFor);
        }
        return new CountedSeries(
                List.copyOf(names.readings),
                List.copyOf(names.trends),
                complete,
                Stream.concat(names.readings.stream(), names.trends.stream())
                        .map(ttls)
                        .max(Duration::compareTo)
                        .orElse(Duration.ZERO),
                ofSeries.stream()
                        .filter(one -> !one.isExists())
                        .map(AccumulatedFacts::scope)
                        .distinct()
                        .sorted()
                        .limit(CountedSeries.MAX_NAMED)
                        .toList());
    }

    private void add(AccumulatedFacts facts, int share) {
        int limit = size() + share;
        facts.anyMatch(fact -> lacksRoomFor(fact) || size() >= limit);
    }

    /** Names the series of a fact, if it has one; true if there are too many already. */
    private boolean lacksRoomFor(Object fact) {
        String series = Because.series(fact);
        Set<String> named = fact instanceof Trend ? trends : readings;
        if (series == null || named.contains(series)) {
            return false;
        }
        return size() == CountedSeries.MAX_NAMED || !named.add(series);
    }

    private int size() {
        return readings.size() + trends.size();
    }
}

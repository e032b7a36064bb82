package io.tocsin.evaluate;

import io.tocsin.evaluate.engine.AccumulatedFacts;
import io.tocsin.model.FactScope;
import io.tocsin.model.Reading;
import io.tocsin.model.Trend;
import io.tocsin.tracking.CountedSeries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Names the series that a finding counts, in a time that does not grow with their number.
 *
 * @param newest gives the newest reading of a series by its key, or null
 * @param defaultTtl the time to live of a reading that has none
 */
record CountedSeriesNames(Function<String, Reading> newest, Duration defaultTtl) {
    /**
     * The series under the matches of a finding; null if the matches have all their facts themselves.
     *
     * @param matched the facts that they have themselves
     */
    CountedSeries of(List<Object> matched, List<AccumulatedFacts> accumulated) {
        if (accumulated.stream().noneMatch(one -> one.isAggregate() ? !one.isCollected() : one.hasSeries())) {
            return null;
        }
        List<AccumulatedFacts> counted = accumulated.stream()
                .filter(one -> one.hasSeries() && !one.isCollected())
                .toList();
        Names names = new Names();
        Set<CountedSeries.Family> families = new HashSet<>();
        for (AccumulatedFacts one : counted) {
            // each gets its share of the names, so that the slowest source of each is among them
            List<String> keys = names.add(one, Math.max(1, CountedSeries.MAX_NAMED / counted.size()));
            Set<String> about = one.about();
            readings(keys.stream()).forEach(reading -> families.add(CountedSeries.Family.of(reading, about)));
        }
        // An exists beside a reading is a guard, for which one series is enough. Alone, any series may be the reason.
        // An aggregate inside it may have gained series without the match being told.
        boolean guarded = matched.stream().anyMatch(fact -> FactScope.seriesOf(fact) != null);
        boolean complete = counted.stream().noneMatch(one -> one.anyMatch(names::lacksRoomFor))
                && (counted.isEmpty() || matched.stream().noneMatch(names::lacksRoomFor))
                && accumulated.stream()
                        .noneMatch(one -> one.isExists() && (one.isAggregate() || !guarded && one.hasSeries()));
        return new CountedSeries(
                List.copyOf(names.readings),
                List.copyOf(names.trends),
                complete,
                readings(Stream.concat(names.readings.stream(), names.trends.stream()))
                        .map(reading ->
                                Objects.requireNonNullElse(reading.head().ttl(), defaultTtl))
                        .max(Duration::compareTo)
                        .orElse(complete ? Duration.ZERO : defaultTtl),
                families.stream()
                        .sorted(Comparator.comparing(CountedSeries.Family::toString))
                        .limit(CountedSeries.MAX_NAMED)
                        .toList());
    }

    private Stream<Reading> readings(Stream<String> keys) {
        return keys.map(newest).filter(Objects::nonNull);
    }

    private static final class Names {
        private final Set<String> readings = new TreeSet<>();
        private final Set<String> trends = new TreeSet<>();

        /** Names the first series of an aggregate, and returns their keys. */
        List<String> add(AccumulatedFacts facts, int share) {
            List<String> keys = new ArrayList<>();
            facts.anyMatch(fact -> {
                if (FactScope.seriesOf(fact) != null) {
                    keys.add(FactScope.seriesOf(fact));
                }
                return lacksRoomFor(fact) || keys.size() == share;
            });
            return keys;
        }

        /** Names the series of a fact, if it has one; true if there are too many already. */
        boolean lacksRoomFor(Object fact) {
            String series = FactScope.seriesOf(fact);
            Set<String> named = fact instanceof Trend ? trends : readings;
            if (series == null || named.contains(series)) {
                return false;
            }
            return readings.size() + trends.size() == CountedSeries.MAX_NAMED || !named.add(series);
        }
    }
}

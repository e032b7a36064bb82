package io.tocsin.cli.rules.tune;

import io.tocsin.model.FactScope;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.model.TimedEvent;
import io.tocsin.model.Timing;
import io.tocsin.model.Topology;
import io.tocsin.model.Total;
import io.tocsin.model.Trend;
import io.tocsin.sources.CounterRate;
import io.tocsin.sources.SeriesEnd;
import io.tocsin.tracking.StoredFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** Selects, from the readings around an alert, those that may be enough to raise it. */
final class GuardReadings {
    /** A trend compares with the hour before its last minutes. */
    private static final Duration BASELINE = Duration.ofMinutes(75);

    private final List<Telemetry> all;
    private final List<Object> facts = new ArrayList<>();
    private final Set<String> named = new HashSet<>();
    private boolean namesAll = true;
    private boolean looksBack;

    /** @param around in the order of their receipt */
    GuardReadings(List<StoredFinding> reasons, List<Telemetry> around, Instant until) {

        for (StoredFinding because : reasons) {
            facts.addAll(because.facts());
            namesAll &= because.omitted() == 0
                    && (because.counted() == null || because.counted().complete());
            if (because.counted() != null) {
                named.addAll(because.counted().readings());
                named.addAll(because.counted().trends());
                looksBack |= !because.counted().trends().isEmpty();
            }
        }
        facts.stream().map(FactScope::seriesOf).filter(Objects::nonNull).forEach(named::add);
        namesAll &= facts.stream().noneMatch(Total.class::isInstance);
        looksBack |= !lookBack(reasons).isZero();
        all = around.stream()
                .filter(one -> !one.receivedAt().isAfter(until))
                .map(one -> one instanceof Reading || one instanceof Timing ? one : endOfNamed(one))
                .filter(Objects::nonNull)
                .toList();
    }

    /** The end of series that the rules have matched, without its instant, as a case has its own time; null for other events. */
    private Telemetry endOfNamed(Telemetry event) {
        List<String> keys = SeriesEnd.of(event) instanceof SeriesEnd.Named end
                ? end.keys().stream().filter(named::contains).sorted().toList()
                : List.of();
        return keys.isEmpty() ? null : new SystemState(event.head(), SeriesEnd.TYPE, Map.of(SystemState.SERIES, keys));
    }

    /** Whether a rule of the alert has used a window, total or trend. */
    boolean looksBack() {
        return looksBack;
    }

    /** How far the windows, totals, events and trends among the reasons of an alert look back; zero if there is none. */
    static Duration lookBack(List<StoredFinding> reasons) {
        return reasons.stream()
                .flatMap(because -> because.facts().stream())
                .map(fact -> fact instanceof Statistics window && !window.over().isEmpty()
                        ? Text.duration(window.over())
                        : fact instanceof TimedEvent event
                                ? Text.duration(event.over())
                                : fact instanceof Trend ? BASELINE : Duration.ZERO)
                .reduce(Duration.ZERO, (one, other) -> one.compareTo(other) > 0 ? one : other);
    }

    /** Whether a rule of the alert has used the configured nodes of the cluster. */
    boolean needsTopology() {
        return facts.stream().anyMatch(Topology.class::isInstance);
    }

    /** Different selections that are not empty, the smallest first: the series that the rules matched, their like, and all. */
    List<List<Telemetry>> selections() {
        List<List<Telemetry>> selections = new ArrayList<>();
        if (namesAll) {
            selections.add(select(reading -> named.contains(reading.key())));
        }
        if (!facts.isEmpty() && facts.stream().allMatch(Source.class::isInstance) && !all.isEmpty()) {
            // any one series shows that a node has stopped reporting
            String last = series(all.get(all.size() - 1));
            selections.add(select(reading -> reading.key().equals(last)));
        }
        Set<String> kinds = new HashSet<>();
        select(reading -> named.contains(reading.key())).stream()
                .filter(Reading.class::isInstance)
                .forEach(one -> kinds.add(((Reading) one).kind()));
        Set<String> metrics = new HashSet<>();
        facts.stream()
                .filter(Total.class::isInstance)
                .map(total -> ((Total) total).metric())
                .forEach(metric -> metrics.addAll(List.of(metric, CounterRate.nameOf(metric))));
        selections.add(select(reading -> kinds.contains(reading.kind()) || metrics.contains(reading.metric())));
        selections.add(all);
        return selections.stream().filter(one -> !one.isEmpty()).distinct().toList();
    }

    private List<Telemetry> select(Predicate<Reading> wanted) {
        return all.stream()
                .filter(one -> one instanceof Reading reading ? wanted.test(reading) : SeriesEnd.isOne(one))
                .toList();
    }

    /** Those from an instant on, after the newest one of each series that is still fresh then. */
    static List<Telemetry> from(List<Telemetry> readings, Instant begin) {
        Map<String, Telemetry> fresh = new LinkedHashMap<>();
        List<Telemetry> later = new ArrayList<>();
        for (Telemetry one : readings) {
            if (!one.receivedAt().isBefore(begin)) {
                later.add(one);
            } else if (one instanceof Reading
                    && one.head().ttl() != null
                    && one.receivedAt().plus(one.head().ttl()).isAfter(begin)) {
                fresh.put(series(one), one);
            }
        }
        later.stream()
                .filter(one -> one.receivedAt().isBefore(begin.plusSeconds(60)))
                .forEach(one -> fresh.remove(series(one)));
        later.addAll(0, fresh.values());
        return later;
    }

    static long countSeries(List<Telemetry> readings) {
        return readings.stream()
                .filter(one -> !SeriesEnd.isOne(one))
                .map(GuardReadings::series)
                .distinct()
                .count();
    }

    private static String series(Telemetry one) {
        if (SeriesEnd.isOne(one)) {
            return SeriesEnd.TYPE;
        }
        return one instanceof Reading reading ? reading.key() : one.node() + "|" + ((Timing) one).operation();
    }
}

package io.tocsin.monitor.lane;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Repeats a rule change on a copy of a monitor until the JVM has compiled the code. A cluster is not evaluated while its
 * rules change, and code that runs for the first time takes four times as long.
 */
final class RuleChangeWarmup {
    /** Below this number of series and findings the change is short anyway. */
    private static final int MIN_SIZE = 1000;

    /** Enough series and alerts to have all code compiled. */
    private static final int MAX_SIZE = 10_000;

    private static final Duration MAX_DURATION = Duration.ofSeconds(3);
    private static final Duration FAST_ENOUGH = Duration.ofMillis(80);

    private final MonitorSettings settings;
    private final ClusterSnapshot snapshot;
    private final List<Telemetry> readings;
    private final Instant now;

    private RuleChangeWarmup(ClusterMonitor monitor) {
        this.settings = monitor.settings();
        List<StoredAlert> open =
                monitor.registry().openLives().stream().limit(MAX_SIZE).toList();
        this.snapshot = ClusterSnapshot.of(monitor.epoch(), open);
        this.readings = new ArrayList<>(Math.min(MAX_SIZE, monitor.session().size()));
        monitor.session().lookup().eachRead(this::add);
        this.now = monitor.now();
    }

    /** Without receivers and actions; rules that are disabled stay so if they are among the new ones. */
    private MonitorSettings settingsUnder(RuleSet rules) {
        SessionSettings session = settings.session();
        Map<String, String> stuck = new HashMap<>(settings.stuck());
        stuck.keySet().removeIf(rule -> rules.rule(rule) == null);
        return new MonitorSettings(
                new SessionSettings(
                        session.cluster(),
                        session.topology(),
                        session.defaultTtl(),
                        session.staleAfter(),
                        new SeriesLimit(MAX_SIZE),
                        session.zone()),
                new Recipients(settings.receivers()),
                settings.timingWindow(),
                stuck,
                SilenceIndex.NONE,
                Map.of(),
                Set.of(),
                Set.of());
    }

    private void add(Reading reading) {
        if (readings.size() < MAX_SIZE) {
            readings.add(reading);
        }
    }

    /** Copies the largest monitor, on the lane's thread; empty if all are small. */
    static Optional<RuleChangeWarmup> of(Collection<ClusterMonitor> monitors) {
        return monitors.stream()
                .max(Comparator.comparing(RuleChangeWarmup::size))
                .filter(monitor -> size(monitor) >= MIN_SIZE)
                .map(RuleChangeWarmup::new);
    }

    private static int size(ClusterMonitor monitor) {
        return monitor.session().size() + monitor.session().conclusions().keyCount();
    }

    /** Changes the copy to these rules until that is fast, for a few seconds at most. Not on the lane's thread. */
    void run(RuleSet rules) {
        try (ClusterMonitor copy = new ClusterMonitor(rules, settingsUnder(rules), snapshot, now)) {
            copy.put(readings, now);
            copy.drain();
            long startNanos = System.nanoTime();
            long lastNanos = Long.MAX_VALUE;
            while (lastNanos > FAST_ENOUGH.toNanos() && System.nanoTime() - startNanos < MAX_DURATION.toNanos()) {
                long changeNanos = System.nanoTime();
                copy.reload(rules, now);
                copy.drain();
                lastNanos = System.nanoTime() - changeNanos;
            }
        }
    }
}

package io.tocsin.bench;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.model.Metric;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.registry.Step;
import io.tocsin.monitor.simulate.ClusterSimulator;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;

/** Processes readings as a lane does: rules, findings, alert lifecycle, notifications and commit, without a disk. */
final class WholeSession implements Contender {
    private final ClusterSimulator cluster;

    WholeSession(RuleSet rules) {
        SessionSettings session = new SessionSettings(
                Traffic.CLUSTER,
                null,
                Duration.ofSeconds(60),
                Duration.ofHours(24),
                new SeriesLimit(Integer.MAX_VALUE),
                ZoneOffset.UTC);
        cluster = new ClusterSimulator(rules);
        cluster.open(new MonitorSettings(session, Set.of("log")), Traffic.BEGIN);
    }

    @Override
    public void take(List<Metric> batch, Instant now) {
        cluster.monitor().put(List.copyOf(batch), now);
        cluster.commit();
    }

    /** Advances time and commits; returns the committed step. */
    Step advance(Instant to) {
        cluster.monitor().advance(to);
        return cluster.commit();
    }

    ClusterMonitor monitor() {
        return cluster.monitor();
    }

    @Override
    public void close() {
        cluster.close();
    }
}

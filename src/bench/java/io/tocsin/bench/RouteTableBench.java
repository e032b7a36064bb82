package io.tocsin.bench;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.simulate.ClusterSimulator;
import io.tocsin.platform.settings.ShippedFiles;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/**
 * Measures what a long table of routes adds to a new alert and to a reading under the shipped rules. Every alert fits a row and
 * has as many notifications as without the table. Both sides are measured in pairs, by the processor time of the thread.
 */
final class RouteTableBench {
    private static final Instant BEGIN = Instant.parse("2026-01-05T03:00:00Z");
    private static final Duration TTL = Duration.ofHours(1);
    private static final int BATCH = 100;

    /** One row in so many has an expression and no equal label, and one in so many has hours. */
    private static final int UNUSUAL = 20;

    private RouteTableBench() {}

    /** Processor time in microseconds. */
    private record Cost(double ofAlert, double ofReading) {}

    /** Measures some pairs, after half as many that warm up. */
    static Measurement measure(int alerts, int rows, int pairs, Consumer<String> progress) {
        progress.accept("routes: " + rows + " rows");
        List<Cost> without = new ArrayList<>();
        List<Cost> with = new ArrayList<>();
        try (RuleSet rules = shippedWith(table(rows))) {
            RuleSet plain = rules.withoutRouteTables();
            for (int pair = -pairs / 2; pair < pairs; pair++) {
                boolean tableFirst = pair % 2 == 0;
                Cost first = cost(tableFirst ? rules : plain, alerts, rows);
                Cost second = cost(tableFirst ? plain : rules, alerts, rows);
                if (pair >= 0) {
                    with.add(tableFirst ? first : second);
                    without.add(tableFirst ? second : first);
                }
            }
        }
        return new Measurement("routes", "new alerts and readings, without and with " + rows + " rows of routes")
                .with("alerts", alerts)
                .with(
                        "us_without",
                        Quantiles.median(without.stream().map(Cost::ofAlert).toList()))
                .with(
                        "us_with",
                        Quantiles.median(with.stream().map(Cost::ofAlert).toList()))
                .with("alert_percent_more", percentMore(with, without, Cost::ofAlert))
                .with("reading_percent_more", percentMore(with, without, Cost::ofReading));
    }

    /** The median of the pairs. */
    private static double percentMore(List<Cost> with, List<Cost> without, ToDoubleFunction<Cost> of) {
        List<Double> percent = new ArrayList<>();
        for (int pair = 0; pair < with.size(); pair++) {
            percent.add(100 * (of.applyAsDouble(with.get(pair)) / of.applyAsDouble(without.get(pair)) - 1));
        }
        return Quantiles.median(percent);
    }

    private static String table(int rows) {
        StringBuilder table = new StringBuilder("labels,hours,receivers,escalate\n");
        for (int row = 0; row < rows; row++) {
            table.append(row % UNUSUAL == 1 ? "team=~t" + row + "(-.+)?" : "team=t" + row)
                    .append(row % UNUSUAL == 2 ? ",mon-fri," : ",,")
                    .append("chat pager,")
                    .append(row % 2 == 0 ? "" : "ann after 5m; ann bob after 15m every 15m")
                    .append('\n');
        }
        return table.toString();
    }

    private static RuleSet shippedWith(String table) {
        Map<String, String> texts = new HashMap<>(Map.of("routing/teams.csv", table));
        try {
            ShippedFiles.read("rules").forEach((name, bytes) -> {
                if (RuleFolder.isRules(name)) {
                    texts.put(name.substring("rules/".length()), new String(bytes, StandardCharsets.UTF_8));
                }
            });
            return RuleSet.of(texts);
        } catch (IOException | RuleProblems broken) {
            throw new IllegalStateException("the shipped rules cannot be used", broken);
        }
    }

    private static Cost cost(RuleSet rules, int alerts, int teams) {
        SessionSettings session = new SessionSettings(
                "default", null, TTL, Duration.ofHours(24), new SeriesLimit(Integer.MAX_VALUE), ZoneOffset.UTC);
        try (ClusterSimulator cluster = new ClusterSimulator(rules)) {
            cluster.open(new MonitorSettings(session, Set.of("log", "slack", "pagerduty", "chat", "pager")), BEGIN);
            double ofAlert = perReading(cluster, alerts, teams, BEGIN.plusSeconds(1));
            return new Cost(ofAlert, perReading(cluster, alerts, teams, BEGIN.plusSeconds(2)));
        }
    }

    /** The first call opens an alert with each reading; later ones confirm them. */
    private static double perReading(ClusterSimulator cluster, int count, int teams, Instant at) {
        List<Telemetry> readings = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Head head = Head.of("default", "n" + i / 5, at, TTL).labelled(Map.of("team", "t" + i % teams));
            readings.add(new ComponentHealth(head, "part" + i % 5, HealthStatus.UNHEALTHY, null, null));
        }
        var threads = ManagementFactory.getThreadMXBean();
        long begun = threads.getCurrentThreadCpuTime();
        for (int from = 0; from < count; from += BATCH) {
            cluster.monitor().put(readings.subList(from, Math.min(count, from + BATCH)), at);
            cluster.commit();
        }
        return (threads.getCurrentThreadCpuTime() - begun) / 1e3 / count;
    }
}

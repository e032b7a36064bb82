package io.tocsin.scenario;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.collect.scrape.SimulatedTargets;
import io.tocsin.model.CheckResult;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.scenario.SeriesNotation.Kind;
import io.tocsin.scenario.SeriesNotation.Sample;
import io.tocsin.sources.CounterRate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes readings of the samples of a case. Those under {@code scraped} are read from pages. Those under {@code series} pass no mappings,
 * and each node counts as one target.
 */
final class SimulatedScraper {
    private final Map<ScenarioSeries, CounterRate> counters = new IdentityHashMap<>();

    /** The cluster and node of each target that has answered. */
    private final Set<List<String>> known = new HashSet<>();

    private final SimulatedEnds ends = new SimulatedEnds();

    private final Map<ScenarioTarget, SimulatedTargets.Target> targets = new IdentityHashMap<>();

    /** @param conversion may be null if the case has no targets */
    List<Telemetry> readings(Scenario.Scrape scrape, Conversion conversion, Instant now) {
        if (targets.size() < scrape.targets().size()) {
            SimulatedTargets all = new SimulatedTargets(conversion);
            scrape.targets().forEach(one -> targets.put(one, all.add(one.labels(), one.every(), now)));
        }
        List<Telemetry> readings = ofSeries(scrape, now);
        for (ScenarioTarget one : scrape.targets()) {
            if (one.isDown(scrape.interval())) {
                readings.addAll(targets.get(one).refuses(now));
            } else if (one.isScraped(scrape.interval())) {
                readings.addAll(targets.get(one).answers(one.page(scrape.interval()), now));
            }
        }
        return readings;
    }

    private List<Telemetry> ofSeries(Scenario.Scrape scrape, Instant now) {
        List<Telemetry> readings = new ArrayList<>();
        Set<List<String>> answered = new HashSet<>();
        for (ScenarioSeries series : scrape.series()) {
            Sample sample = series.samples().get(scrape.interval());
            if (sample.kind() == Kind.STALE) {
                counters.remove(series);
            } else if (sample.kind() == Kind.VALUE) {
                Telemetry message = series.message().at(now);
                if (message instanceof HealthCheck check) {
                    CheckResult result = sample.value() == 1 ? CheckResult.PASS : CheckResult.FAIL;
                    readings.add(new HealthCheck(check.head(), check.checkName(), result, null, Map.of(), null));
                } else {
                    answered.add(target(message));
                    read(series, (Metric) message, sample.value(), now, readings);
                }
            }
        }
        known.addAll(answered);
        readings.addAll(ends.after(scrape, now));
        return readings;
    }

    private static List<String> target(Telemetry message) {
        return Arrays.asList(message.cluster(), message.node());
    }

    private void read(ScenarioSeries series, Metric message, double value, Instant now, List<Telemetry> readings) {
        if (!series.counter()) {
            readings.add(new Metric(message.head(), message.name(), value));
            return;
        }
        CounterRate counter = counters.get(series);
        if (counter == null) {
            counter = new CounterRate();
            counters.put(series, counter);
            if (known.contains(target(message))) {
                counter.appeared();
            }
        }
        double rate = counter.take(value, now.toEpochMilli());
        if (Double.isFinite(rate)) {
            readings.add(new Metric(message.head(), message.name(), rate, counter.step()));
        }
    }
}

package io.tocsin.scenario;

import io.tocsin.model.CheckResult;
import io.tocsin.model.CounterRate;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.scenario.SeriesNotation.Kind;
import io.tocsin.scenario.SeriesNotation.Sample;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Makes readings of the samples of a case's series as a scrape job does, with each node as one target. */
final class SimulatedScraper {
    private final Map<ScenarioSeries, CounterRate> counters = new IdentityHashMap<>();

    /** The cluster and node of each target that has answered. */
    private final Set<List<String>> known = new HashSet<>();

    private final SimulatedEnds ends = new SimulatedEnds();

    List<Telemetry> readings(Scenario.Scrape scrape, Instant now) {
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

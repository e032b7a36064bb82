package io.tocsin.cli.rules.draft;

import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.model.CounterStep;
import io.tocsin.model.FactScope;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Statistics;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Total;
import io.tocsin.record.Excerpt;
import io.tocsin.record.RecordingEntry;
import io.tocsin.sources.CounterRate;
import java.time.Duration;
import java.time.Instant;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The course of the series behind an alert, as a few means. */
final class Sparklines {
    private static final String BARS = "▁▂▃▄▅▆▇█";
    private static final int PARTS = 12;

    private final Map<String, Course> byKey = new HashMap<>();

    /**
     * What is drawn.
     *
     * @param means of each part of the period, with null for one without readings; empty if there is no series
     * @param spread how far the readings within a part usually lie apart
     */
    record Bars(List<Double> means, double spread) {}

    /** One series by parts of the period: its values, and their growth per second if it is taken for a counter. */
    private static final class Course {
        private final DoubleSummaryStatistics[] values = new DoubleSummaryStatistics[PARTS];
        private final DoubleSummaryStatistics[] rates = new DoubleSummaryStatistics[PARTS];
        private Reading last;

        void add(Reading reading, int part) {
            add(values, part, reading.figure());
            long millis = last == null
                    ? 0
                    : Duration.between(last.receivedAt(), reading.receivedAt()).toMillis();
            if (millis > 0) {
                add(rates, part, Math.max(0, CounterStep.growth(last.figure(), reading.figure())) * 1000 / millis);
            }
            last = reading;
        }

        private static void add(DoubleSummaryStatistics[] parts, int part, double value) {
            parts[part] = Objects.requireNonNullElseGet(parts[part], DoubleSummaryStatistics::new);
            parts[part].accept(value);
        }

        DoubleSummaryStatistics[] parts(boolean growth) {
            return growth && last instanceof Metric && !last.metric().endsWith("_per_second") ? rates : values;
        }
    }

    /** Of the readings of one cluster from an instant on. */
    Sparklines(Excerpt excerpt, Instant from) {
        long length = Duration.between(from, excerpt.to()).toMillis() + 1;
        for (RecordingEntry entry : excerpt.entries()) {
            if (entry instanceof RecordingEntry.Put put && !put.at().isBefore(from)) {
                int part = (int) (Duration.between(from, put.at()).toMillis() * PARTS / length);
                put.batch().forEach(one -> add(one, part));
            }
        }
    }

    private void add(Telemetry one, int part) {
        if (one instanceof Reading reading && Double.isFinite(reading.figure())) {
            byKey.computeIfAbsent(reading.key(), any -> new Course()).add(reading, part);
        }
    }

    /**
     * The values of the first of some facts that has any; for a total, the sum of its series.
     *
     * @param windows what the rule asks of them; if that is the growth of a counter, the values are its rate
     */
    Bars of(List<Object> facts, List<WindowNeeds> windows) {
        for (Object fact : facts) {
            boolean growth = fact instanceof Statistics statistics
                    && windows.stream()
                            .anyMatch(one -> one.usesIncrease() && one.spec().equals(WindowSpec.of(statistics)));
            List<DoubleSummaryStatistics[]> series =
                    coursesOf(fact).stream().map(one -> one.parts(growth)).toList();
            if (!series.isEmpty()) {
                return new Bars(
                        IntStream.range(0, PARTS)
                                .mapToObj(part -> sumOfMeans(series, part))
                                .toList(),
                        series.stream()
                                .mapToDouble(Sparklines::medianSpread)
                                .max()
                                .orElseThrow());
            }
        }
        return new Bars(List.of(), 0);
    }

    private static Double sumOfMeans(List<DoubleSummaryStatistics[]> series, int part) {
        return series.stream()
                .map(one -> one[part])
                .filter(Objects::nonNull)
                .map(DoubleSummaryStatistics::getAverage)
                .reduce(Double::sum)
                .orElse(null);
    }

    private static double medianSpread(DoubleSummaryStatistics[] parts) {
        double[] spreads = Stream.of(parts)
                .filter(Objects::nonNull)
                .mapToDouble(one -> one.getMax() - one.getMin())
                .sorted()
                .toArray();
        return spreads.length == 0 ? 0 : spreads[spreads.length / 2];
    }

    private List<Course> coursesOf(Object fact) {
        if (!(fact instanceof Total total)) {
            return Stream.ofNullable(byKey.get(FactScope.seriesOf(fact))).toList();
        }
        WindowSpec spec = WindowSpec.of(total);
        List<String> names = List.of(total.metric(), CounterRate.nameOf(total.metric()));
        List<String> by = spec.groupLabels();
        Predicate<Reading> inGroup = spec.selector()
                .and(one -> by.stream()
                        .allMatch(label -> WindowSpec.label(one, label)
                                .equals(
                                        label.equals("node")
                                                ? total.node()
                                                : total.labels().getOrDefault(label, ""))));
        return byKey.values().stream()
                .filter(one -> names.contains(String.valueOf(one.last.metric())) && inGroup.test(one.last))
                .toList();
    }

    /**
     * Bars from the lowest value to the highest, and a blank where there is none. The scale is at least as wide as the spread, so
     * the means 80 and 84 of a series that alternates between 72 and 92 look level.
     */
    static String draw(List<Double> values, double spread) {
        DoubleSummaryStatistics range =
                values.stream().filter(Objects::nonNull).mapToDouble(one -> one).summaryStatistics();
        double margin = Math.max(0, spread - (range.getMax() - range.getMin())) / 2;
        double lowest = range.getMin() - margin;
        // the means of a constant differ in their last digits
        double span = Math.max(range.getMax() + margin - lowest, Math.abs(range.getMax()) * 1e-9);
        StringBuilder bars = new StringBuilder();
        values.forEach(one -> bars.append(
                one == null ? ' ' : BARS.charAt((int) Math.round((one - lowest) / span * (BARS.length() - 1)))));
        return bars.toString();
    }
}

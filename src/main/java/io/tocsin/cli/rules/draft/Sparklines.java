package io.tocsin.cli.rules.draft;

import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.model.Because;
import io.tocsin.model.CounterRate;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Total;
import io.tocsin.record.Excerpt;
import io.tocsin.record.RecordingEntry;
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

    private record Course(Reading first, double[] sums, int[] counts) {}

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
            Course course =
                    byKey.computeIfAbsent(reading.key(), any -> new Course(reading, new double[PARTS], new int[PARTS]));
            course.sums[part] += reading.figure();
            course.counts[part]++;
        }
    }

    /** The values of the first of some facts that has any; for a total, the sum of its series. */
    List<Double> of(List<Object> facts) {
        return facts.stream()
                .map(this::coursesOf)
                .filter(some -> !some.isEmpty())
                .findFirst()
                .map(some -> IntStream.range(0, PARTS)
                        .mapToObj(part -> some.stream()
                                .filter(one -> one.counts[part] > 0)
                                .map(one -> one.sums[part] / one.counts[part])
                                .reduce(Double::sum)
                                .orElse(null))
                        .toList())
                .orElse(List.of());
    }

    private List<Course> coursesOf(Object fact) {
        if (!(fact instanceof Total total)) {
            return Stream.ofNullable(byKey.get(Because.series(fact))).toList();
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
                .filter(one -> names.contains(String.valueOf(one.first.metric())) && inGroup.test(one.first))
                .toList();
    }

    /** Bars from the lowest value to the highest, and a blank where there is none. */
    static String draw(List<Double> values) {
        DoubleSummaryStatistics range =
                values.stream().filter(Objects::nonNull).mapToDouble(one -> one).summaryStatistics();
        // the means of a constant differ in their last digits
        double span = Math.max(range.getMax() - range.getMin(), Math.abs(range.getMax()) * 1e-9);
        StringBuilder bars = new StringBuilder();
        values.forEach(one -> bars.append(
                one == null
                        ? ' '
                        : BARS.charAt((int) Math.round((one - range.getMin()) / span * (BARS.length() - 1)))));
        return bars.toString();
    }
}

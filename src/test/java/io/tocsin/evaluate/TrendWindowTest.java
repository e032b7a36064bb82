package io.tocsin.evaluate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The trend from running sums equals the trend computed from the single samples. */
class TrendWindowTest {
    private static final long START = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private static final Offset<Double> SAME = within(1e-6);

    private record Sample(long at, double value) {}

    private TrendWindow window = new TrendWindow();
    private final List<Sample> samples = new ArrayList<>();
    /** Those since the window began, or restarted after a gap of more than 65 minutes. */
    private final List<Sample> sinceStart = new ArrayList<>();

    private void add(long at, double value) {
        window.add(at, value);
        if (!samples.isEmpty()
                && bucket(at) - bucket(samples.get(samples.size() - 1).at()) > 390) {
            sinceStart.clear();
        }
        samples.add(new Sample(at, value));
        sinceStart.add(new Sample(at, value));
    }

    /** Adds a sample every {@code step} seconds; {@code byMinute} gives the value from the minutes since the start. */
    private void feed(long fromSecond, long toSecond, long step, DoubleUnaryOperator byMinute) {
        for (long second = fromSecond; second < toSecond; second += step) {
            add(START + second * 1000, byMinute.applyAsDouble(second / 60.0));
        }
    }

    private long bucket(long at) {
        return at / 10_000;
    }

    /** The samples of the newest 30 ten-second buckets; if they are fewer than ten, the last ten within 50 minutes. */
    private List<Sample> recent() {
        long latest = samples.get(samples.size() - 1).at();
        long now = bucket(latest);
        List<Sample> inBuckets =
                samples.stream().filter(s -> bucket(s.at()) > now - 30).toList();
        List<Sample> lastTen = sinceStart.subList(Math.max(0, sinceStart.size() - 10), sinceStart.size());
        boolean slow = inBuckets.size() < 10
                && lastTen.size() == 10
                && latest - lastTen.get(0).at() <= 50 * 60_000;
        return slow ? lastTen : inBuckets;
    }

    /** The samples before the recent ones, in twelve five-minute buckets. */
    private List<Sample> past(List<Sample> recent) {
        long now = bucket(samples.get(samples.size() - 1).at());
        long newest = Math.min(
                (now - 30) * 10_000 / 300_000,
                recent.size() == 10 ? recent.get(0).at() / 300_000 : Long.MAX_VALUE);
        return samples.stream()
                .filter(s -> s.at() / 300_000 > newest - 12 && s.at() / 300_000 <= newest)
                .filter(s -> bucket(s.at()) <= now - 30 && !recent.contains(s))
                .toList();
    }

    private static double mean(List<Sample> some) {
        return some.stream().mapToDouble(Sample::value).average().orElse(Double.NaN);
    }

    private static double deviation(List<Sample> some) {
        double mean = mean(some);
        double squares =
                some.stream().mapToDouble(s -> Math.pow(s.value() - mean, 2)).sum();
        return some.size() < 2 ? 0 : Math.sqrt(squares / (some.size() - 1));
    }

    private static double slope(List<Sample> some) {
        double x = some.stream().mapToDouble(s -> s.at() / 60_000.0).average().orElse(0);
        double y = mean(some);
        double up = some.stream()
                .mapToDouble(s -> (s.at() / 60_000.0 - x) * (s.value() - y))
                .sum();
        double down = some.stream()
                .mapToDouble(s -> Math.pow(s.at() / 60_000.0 - x, 2))
                .sum();
        return up / down;
    }

    private void checkFigures() {
        TrendWindow.Figures figures = window.figures();
        List<Sample> recent = recent();
        List<Sample> past = past(recent);
        assertThat(figures.samples()).isEqualTo(recent.size());
        assertThat(figures.mean()).isCloseTo(mean(recent), SAME);
        assertThat(figures.deviation()).isCloseTo(deviation(recent), SAME);
        if (recent.size() > 1) {
            double slope = slope(recent);
            assertThat(figures.slope()).isCloseTo(slope, within(1e-6 * Math.max(1, Math.abs(slope))));
        }
        if (!past.isEmpty()) {
            assertThat(figures.baselineMean()).isCloseTo(mean(past), SAME);
            assertThat(figures.baselineDeviation()).isCloseTo(deviation(past), SAME);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 0.07, 15", "0.3, 0.07, 60", "12.5, 1e9, 1", "99.9, -3.3, 120", "1e12, 0.1, 7"})
    void seriesThatIsConstantAfterAStepHasNoSlope(double before, double after, int interval) {
        add(START, before);
        for (long second = interval; second < 20_000; second += interval) {
            add(START + second * 1000, after);
            if (second > 1500) {
                assertThat(window.figures().slope()).isZero();
                assertThat(window.figures().deviation()).isZero();
            }
        }
    }

    @Test
    void figuresEqualThoseOfTheSingleSamples() {
        Random random = new Random(7);
        long at = START + 3210;
        for (int i = 0; i < 3000; i++) {
            at += 200 + random.nextInt(9000);
            add(at, 40 + random.nextGaussian() * 15);
            if (i % 37 == 0) {
                checkFigures();
            }
        }
        checkFigures();
    }

    @Test
    void gapOfAnyLengthLeavesNoOldSamples() {
        Random random = new Random(11);
        long at = START;
        for (int i = 0; i < 1500; i++) {
            boolean gap = random.nextInt(25) == 0;
            at += gap ? random.nextInt(5_000_000) : 1000 + random.nextInt(20_000);
            add(at, random.nextDouble() * 100);
            checkFigures();
        }
    }

    @Test
    void slowSeriesIsJudgedByItsLastTenSamplesAndTheHourBefore() {
        for (int step : List.of(20, 31, 45, 60, 100, 180, 300)) {
            Random random = new Random(step);
            window = new TrendWindow();
            samples.clear();
            sinceStart.clear();
            long at = START + 777;
            for (int i = 0; i < 400; i++) {
                at += step * 1000L + random.nextInt(2000) - 1000;
                add(at, 40 + random.nextGaussian() * 15);
                checkFigures();
            }
            assertThat(window.figures().warm()).as("every %s s", step).isTrue();
            assertThat(window.figures().samples()).isGreaterThanOrEqualTo(10);
        }
    }

    @Test
    void samplesAtChangingIntervalsAreCountedOnce() {
        Random random = new Random(23);
        long at = START;
        int step = 5_000;
        for (int i = 0; i < 4000; i++) {
            step = random.nextInt(40) == 0 ? 1_000 + random.nextInt(400_000) : step;
            at += step;
            add(at, random.nextDouble() * 100);
            checkFigures();
        }
    }

    @ParameterizedTest
    @CsvSource({"10, 15", "30, 15", "60, 19", "180, 57", "300, 95"})
    void trendIsWarmWithTenReadingsAndTenBeforeThem(int stepSeconds, int minute) {
        long second = -stepSeconds;
        do {
            second += stepSeconds;
            add(START + second * 1000, 1);
        } while (!window.figures().warm() && second < 7200);
        assertThat(second).isEqualTo(minute * 60L);
    }

    @Test
    void singleOutlierHardlyMovesTheMeanOfASlowSeries() {
        feed(0, 7200, 60, minute -> 100);
        add(START + 7200_000, 500);
        TrendWindow.Figures figures = window.figures();
        assertThat(figures.warm()).isTrue();
        assertThat(figures.mean()).isCloseTo(140, within(0.1));
        assertThat(figures.baselineMean()).isCloseTo(100, within(0.1));
    }

    @Test
    void seriesThatReportsTooRarelyIsNeverWarm() {
        for (int i = 0; i < 200; i++) {
            add(START + i * 400_000L, 1);
            assertThat(window.figures().warm()).isFalse();
        }
    }

    @Test
    void slopeOfAStraightLineIsExact() {
        feed(0, 3600, 5, minute -> 20 + 0.25 * minute);
        assertThat(window.figures().slope()).isCloseTo(0.25, SAME);
    }

    @Test
    void smallSlopeOfLargeValuesIsNotLostToRounding() {
        feed(0, 7200, 5, minute -> 1e12 + 0.5 * minute);
        TrendWindow.Figures figures = window.figures();
        assertThat(figures.slope()).isCloseTo(0.5, within(1e-3));
        assertThat(figures.mean()).isCloseTo(1e12 + 0.5 * (120 - 2.5 - 5 / 120.0), within(0.1));
    }

    @Test
    void constantValueHasNoDeviation() {
        feed(0, 4000, 5, minute -> 0.1);
        TrendWindow.Figures figures = window.figures();
        assertThat(figures.deviation()).isZero();
        assertThat(figures.baselineDeviation()).isZero();
        assertThat(figures.slope()).isZero();
        assertThat(figures.baselineMean()).isCloseTo(0.1, SAME);
    }

    @Test
    void baselineIsTheHourBeforeTheLastFiveMinutes() {
        feed(0, 3900, 5, minute -> 10);
        feed(3900, 4200, 5, minute -> 90);
        assertThat(window.figures().mean()).isCloseTo(90, within(0.1));
        assertThat(window.figures().baselineMean()).isCloseTo(10, within(0.1));
        feed(4200, 4200 + 3900, 5, minute -> 90);
        assertThat(window.figures().baselineMean()).isCloseTo(90, within(0.1));
    }

    @Test
    void oneSampleHasNeitherSlopeNorDeviation() {
        add(START, 5);
        TrendWindow.Figures figures = window.figures();
        assertThat(figures.samples()).isEqualTo(1);
        assertThat(figures.mean()).isEqualTo(5);
        assertThat(figures.slope()).isZero();
        assertThat(figures.deviation()).isZero();
        assertThat(figures.warm()).isFalse();
    }

    @Test
    void trendIsWarmAfterFiveMinutesAndTenOfBaseline() {
        feed(0, 14 * 60, 10, minute -> 1);
        assertThat(window.figures().warm()).isFalse();
        feed(14 * 60, 15 * 60 + 10, 10, minute -> 1);
        assertThat(window.figures().warm()).isTrue();
    }

    @Test
    void requiredBaselineDoesNotDependOnTheStartTime() {
        for (long offset : List.of(0L, 100L, 170L, 250L, 290L)) {
            TrendWindow other = new TrendWindow();
            for (long second = 0; second <= 14 * 60; second += 10) {
                other.add(START + (offset + second) * 1000, 1);
            }
            assertThat(other.figures().warm())
                    .as("begun %s s after a full five minutes", offset)
                    .isFalse();
        }
    }

    @Test
    void trendIsColdAfterALongGap() {
        feed(0, 2000, 10, minute -> 1);
        assertThat(window.figures().warm()).isTrue();
        add(START + 2000_000 + 5 * 3_600_000L, 1);
        TrendWindow.Figures figures = window.figures();
        assertThat(figures.warm()).isFalse();
        assertThat(figures.samples()).isEqualTo(1);
    }
}

package io.tocsin.cli.rules.tune;

import io.tocsin.evaluate.rules.ExceptionAdvice;
import io.tocsin.evaluate.rules.ExceptionAdvice.Column;
import io.tocsin.model.Alert;
import io.tocsin.model.LimitType;
import io.tocsin.model.Text;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Proposes the holds and limits to try. All are more tolerant than the present ones, because only the readings around past
 * alerts are replayed, and those cannot show which further alerts a stricter rule would have raised.
 */
final class Variants {
    private static final int HOLDS_TRIED = 4;
    private static final List<Duration> USUAL_HOLDS = Stream.of("1m", "2m", "5m", "10m", "15m", "30m", "1h", "90m")
            .map(Text::duration)
            .toList();

    /** By which shares of the worst false value a limit lies beyond it. */
    private static final double[] MARGINS = {0.05, 0.25, 0.5};

    private final ExceptionAdvice advice;
    private final List<Alert> noise;

    /** The only node whose alerts are changed; null for all. */
    private final String node;

    /**
     * Changes one node if all false pages are its own. If only other nodes have had real alerts, it changes them too, since those alerts
     * would otherwise say nothing about the cost.
     *
     * @param noise the alerts to get rid of
     * @param real the other alerts
     */
    Variants(ExceptionAdvice advice, List<Alert> noise, List<Alert> real) {
        this.advice = advice;
        this.noise = noise;
        String first = noise.get(0).node();
        boolean oneNode = first != null
                && first.matches("[^*?,|=\"]+")
                && noise.stream().allMatch(alert -> first.equals(alert.node()))
                && (real.isEmpty() || real.stream().anyMatch(alert -> first.equals(alert.node())));
        this.node = oneNode ? first : null;
    }

    /** A few holds and then a few limits, each from the smallest change to the largest. */
    List<RuleVariant> proposed() {
        Stream<RuleVariant> ofHolds = USUAL_HOLDS.stream().map(this::hold).filter(Objects::nonNull);
        return Stream.concat(
                        ofHolds.limit(HOLDS_TRIED),
                        limitsToTry().mapToObj(this::limit).filter(Objects::nonNull))
                .toList();
    }

    /** With this hold in place of every shorter one; null if there is none. */
    RuleVariant hold(Duration hold) {
        return variant(Column.HOLD, hold.toMillis());
    }

    /** With this limit in place of every stricter one; null if there is none. */
    RuleVariant limit(double limit) {
        return variant(Column.LIMIT, limit);
    }

    /** Round numbers just beyond the median of the false values, and further and further beyond the worst. */
    private DoubleStream limitsToTry() {
        if (advice.side() == null) {
            return DoubleStream.empty();
        }
        int sign = advice.side() == LimitType.MAX ? 1 : -1;
        double[] bad = noise.stream()
                .map(Alert::firedValue)
                .filter(value -> value != null && Math.abs(value) < 1e300)
                .mapToDouble(value -> sign * value)
                .sorted()
                .toArray();
        if (bad.length == 0) {
            return DoubleStream.empty();
        }
        return DoubleStream.concat(
                        DoubleStream.of(beyond(bad[bad.length / 2], MARGINS[0])),
                        DoubleStream.of(MARGINS).map(margin -> beyond(bad[bad.length - 1], margin)))
                .distinct()
                .map(value -> sign * value + 0.0);
    }

    private static double beyond(double value, double margin) {
        return BigDecimal.valueOf(value + Math.abs(value) * margin)
                .round(new MathContext(2, RoundingMode.CEILING))
                .doubleValue();
    }

    private RuleVariant variant(Column column, double value) {
        ExceptionAdvice.Change change = advice.loosen(column, value, noise, node);
        return change == null ? null : new RuleVariant(column, value, node, change);
    }
}

package io.tocsin.cli.tune;

import io.tocsin.evaluate.rules.AlertTypeRules;
import io.tocsin.evaluate.rules.AlertTypeRules.Hold;
import io.tocsin.evaluate.rules.AlertTypeRules.Place;
import io.tocsin.evaluate.rules.AlertTypeRules.RowLimit;
import io.tocsin.model.Alert;
import io.tocsin.model.Text;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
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

    private final Map<String, String> texts;
    private final List<Hold> holds;
    private final List<RowLimit> limits;
    private final List<Alert> noise;

    /** @param noise the alerts to get rid of; of a table, only the rows that apply to them are changed */
    Variants(Map<String, String> texts, AlertTypeRules rules, List<Alert> noise) {
        this.texts = texts;
        this.holds = rules.holds(noise);
        this.limits = rules.limits(noise);
        this.noise = noise;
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
        List<Hold> shorter = holds.stream()
                .filter(one -> one.value().compareTo(hold) < 0)
                .sorted(Comparator.comparing(Hold::value))
                .toList();
        return variant(
                "hold",
                Text.duration(hold),
                shorter.stream().map(one -> Text.duration(one.value())),
                shorter.stream().map(Hold::place).toList());
    }

    /** With this limit in place of every stricter one; null if there is none. */
    RuleVariant limit(double limit) {
        List<RowLimit> stricter = limits.stream()
                .filter(one -> one.maximum() ? one.value() < limit : one.value() > limit)
                .toList();
        return variant(
                "limit",
                AlertTypeRules.number(limit),
                stricter.stream().map(one -> AlertTypeRules.number(one.value())),
                stricter.stream().map(RowLimit::place).toList());
    }

    /** Round numbers just beyond the median of the false values, and further and further beyond the worst. */
    private DoubleStream limitsToTry() {
        if (limits.isEmpty()) {
            return DoubleStream.empty();
        }
        int sign = limits.get(0).maximum() ? 1 : -1;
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

    private RuleVariant variant(String kind, String value, Stream<String> former, List<Place> places) {
        if (places.isEmpty()) {
            return null;
        }
        Map<String, LineEdit> edits = new LinkedHashMap<>();
        List<Place> ordered = new ArrayList<>(places);
        // from the right within a line, so that the offsets of the others stay valid
        ordered.sort(
                Comparator.comparing(Place::file).thenComparing(Place::line).thenComparing(place -> -place.from()));
        for (Place place : ordered) {
            String before = texts.get(place.file()).split("\n", -1)[place.line() - 1];
            edits.compute(
                    place.file() + ":" + place.line(),
                    (key, edit) -> new LineEdit(
                            place.file(),
                            place.line(),
                            before,
                            place.replace(edit == null ? before : edit.after(), value)));
        }
        return new RuleVariant(
                kind, value, former.distinct().collect(Collectors.joining(" and ")), List.copyOf(edits.values()));
    }
}

package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import net.jqwik.api.lifecycle.AfterContainer;

/**
 * Whatever readings are missing and however often the monitor restarts: an alert on several series is open exactly
 * while the last reading of any of them is bad, with the severity of the worst.
 */
@Tag(Slow.TAG)
class LostEvidenceProperties {
    private static final int TRIES = 400;
    private static final Map<Variant, RuleSet> RULES = new EnumMap<>(Variant.class);

    /** Which of the two rules match fresh readings only. */
    enum Variant {
        NEITHER("", ""),
        BOTH(", fresh", ", fresh"),
        WARNING(", fresh", ""),
        CRITICAL("", ", fresh");

        private final String warning;
        private final String critical;

        Variant(String warning, String critical) {
            this.warning = warning;
            this.critical = critical;
        }

        RuleSet compile() {
            String text = RuleTexts.LOG_RECEIVES_ALL + """
                    rule "high"
                    when
                        $m : Metric(value > 1%s)
                    then
                        insertLogical(Finding.of("x", $m.node()).warning("high"));
                    end
                    rule "very high"
                    when
                        $m : Metric(value > 10%s)
                    then
                        insertLogical(Finding.of("x", $m.node()).critical("very high").context("at", $m.value()));
                    end
                    """.formatted(warning, critical);
            try {
                return MonitorFixture.rules(text);
            } catch (io.tocsin.evaluate.parse.RuleProblems wrong) {
                throw new IllegalStateException(wrong);
            }
        }
    }

    /** A value of a series, and the severity that it should have. */
    enum Level {
        GOOD(0, null),
        HIGH(5, Severity.WARNING),
        HIGHER(6, Severity.WARNING),
        VERY_HIGH(20, Severity.CRITICAL);

        final double value;
        final Severity severity;

        Level(double value, Severity severity) {
            this.value = value;
            this.severity = severity;
        }
    }

    /** An event after a pause; without values, only time passes. */
    record Act(int pause, Map<String, Level> levels, int ttl, boolean restart) {}

    @Provide
    Arbitrary<List<Act>> acts() {
        Arbitrary<Integer> pause = Arbitraries.of(0, 1, 7, 29, 30, 31, 60, 61, 130, 900);
        Arbitrary<Map<String, Level>> levels = Arbitraries.maps(
                        Arbitraries.of("a", "b", "c"), Arbitraries.of(Level.class))
                .ofMinSize(1)
                .ofMaxSize(3);
        Arbitrary<Act> readings = Combinators.combine(pause, levels, Arbitraries.of(30, 60, 3000))
                .as((wait, values, ttl) -> new Act(wait, values, ttl, false));
        Arbitrary<Act> pauseOnly = pause.map(wait -> new Act(wait, Map.of(), 0, false));
        Arbitrary<Act> restart = pause.map(wait -> new Act(wait, Map.of(), 0, true));
        return Arbitraries.frequencyOf(Tuple.of(6, readings), Tuple.of(2, pauseOnly), Tuple.of(1, restart))
                .list()
                .ofMinSize(1)
                .ofMaxSize(40);
    }

    @Property(tries = TRIES, edgeCases = EdgeCasesMode.NONE)
    void alertIsOpenWhileTheLastReadingOfAnySeriesIsBad(@ForAll Variant variant, @ForAll("acts") List<Act> acts) {
        Map<String, Level> last = new java.util.TreeMap<>();
        double second = 0;
        double trusted = 0;
        try (MonitorFixture fixture = new MonitorFixture(RULES.computeIfAbsent(variant, Variant::compile))) {
            for (Act act : acts) {
                second += act.pause;
                play(fixture, act, second);
                last.putAll(act.levels);
                trusted = act.restart ? second + MonitorFixture.TTL.toSeconds() : trusted;
                Optional<Severity> is = open(fixture);
                if (second < trusted && is.isPresent() && worst(last).isPresent()) {
                    assertThat(is.get())
                            .as("after %s, last values %s, just restarted", act, last)
                            .isGreaterThanOrEqualTo(worst(last).get());
                } else {
                    assertThat(is).as("after %s, last values %s", act, last).isEqualTo(worst(last));
                }
                MonitorInvariants.checkState(fixture);
            }
            MonitorInvariants.checkHistory(fixture);
        }
    }

    private static void play(MonitorFixture fixture, Act act, double second) {
        if (act.restart) {
            fixture.restart(second);
        } else if (act.levels.isEmpty()) {
            fixture.advance(second);
        } else {
            fixture.put(
                    second,
                    act.levels.entrySet().stream()
                            .<Telemetry>map(one -> new Metric(
                                    Head.of("default", "n", MonitorFixture.at(second), Duration.ofSeconds(act.ttl)),
                                    one.getKey(),
                                    one.getValue().value))
                            .toList());
        }
    }

    private static Optional<Severity> open(MonitorFixture fixture) {
        assertThat(fixture.alerts()).allMatch(alert -> alert.state() != AlertState.PENDING);
        return fixture.alerts().stream().map(Alert::severity).findFirst();
    }

    private static Optional<Severity> worst(Map<String, Level> last) {
        return last.values().stream()
                .map(level -> level.severity)
                .filter(java.util.Objects::nonNull)
                .max(Severity::compareTo);
    }

    @AfterContainer
    static void discard() {
        RULES.values().forEach(RuleSet::close);
    }
}

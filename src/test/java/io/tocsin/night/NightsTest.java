package io.tocsin.night;

import io.tocsin.Release;
import io.tocsin.Slow;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays generated nights. {@link PlayNights} plays any other seeds, and {@link KeptNightsTest} the nights that have failed once. */
@Execution(ExecutionMode.CONCURRENT)
class NightsTest {
    private static final Simulation SIMULATION = new Simulation();

    @AfterAll
    static void close() {
        SIMULATION.close();
    }

    @Test
    void mixedNights() {
        play(NightKind.MIXED, 10_000, 50);
    }

    @Test
    @Slow
    void moreNightsOfAllKinds() {
        play(NightKind.MIXED, 10_050, 300);
    }

    @Release
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            MIXTURES,          600
            PLAIN,             600
            PHONE_TROUBLES,    300
            PREFERENCES,       300
            HAND_BACKS,        300
            CHAINS,            200
            DAYS_OFF,          200
            ALL_SETTINGS,      150
            RHYTHMS,           150
            OUTAGES,           100
            RESPONDED_OUTAGES, 100
            SLOW_RECEIVERS,    100
            """)
    void everyNightKeepsTheInvariants(NightKind kind, int nights) {
        play(kind, 1, nights);
    }

    @Release
    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"ccae0988", "bcbc7798"})
    void soDoesItWithTheRulesOfAnEarlyRelease(String release) {
        List<Event> rules = List.of(new Event.ReleasedRules(new Span(0, 0), release));
        for (long seed = 1; seed <= 150; seed++) {
            FailureReport.assertPasses(
                    SIMULATION, release + "-" + seed, NightGenerator.night(seed).with(rules));
        }
    }

    private static void play(NightKind kind, long first, int nights) {
        LongStream.range(first, first + nights)
                .forEach(seed -> FailureReport.assertPasses(SIMULATION, kind.nameOf(seed), kind.night(seed)));
    }
}

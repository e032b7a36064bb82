package io.tocsin.night;

import io.tocsin.Release;
import io.tocsin.Slow;
import java.util.Map;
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

    /** Fifty at a time, since the time limit that ends a hanging test applies to each of them. */
    @Slow
    @ParameterizedTest(name = "from {0}")
    @ValueSource(longs = {10_050, 10_100, 10_150, 10_200, 10_250, 10_300})
    void moreNightsOfAllKinds(long first) {
        play(NightKind.MIXED, first, 50);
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
            SECOND_MORNINGS,   200
            STEP_RULES,        200
            LATE_CLOCK,        100
            RELEASED_RULES,    200
            EARLY_RULES,       200
            """)
    void everyNightKeepsTheInvariants(NightKind kind, int nights) {
        play(kind, 1, nights);
    }

    private static void play(NightKind kind, long first, int nights) {
        FailureReport.assertAllPass(
                SIMULATION,
                LongStream.range(first, first + nights)
                        .mapToObj(seed -> Map.entry(kind.nameOf(seed), kind.night(seed))));
    }
}

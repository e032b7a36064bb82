package io.tocsin.night;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.night.ShortHistory.Move;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays every short history of the small sites, as random nights can miss a simple order of events for thousands of seeds. */
@Execution(ExecutionMode.CONCURRENT)
class ShortHistoriesTest {
    private static final Simulation SIMULATION = new Simulation();

    @AfterAll
    static void close() {
        SIMULATION.close();
    }

    @Test
    void eachOrderOfMovesIsPlayedUnlessItLacksAFaultToRespondTo() {
        assertThat(ShortHistory.all(List.of(Move.SERVER, Move.SILENCE, Move.ACK), 2))
                .map(ShortHistory::toString)
                .containsExactly("SERVER", "SERVER-SERVER", "SERVER-SILENCE", "SERVER-ACK", "SILENCE-SERVER");
    }

    @Test
    void serverStaysDownWhileItOrItsSwitchHasFailed() {
        ShortHistory history =
                new ShortHistory(List.of(Move.SWITCH, Move.SERVER, Move.SWITCH, Move.SERVER, Move.SWITCH));

        assertThat(history.spans(Move.SWITCH, Move.SERVER))
                .containsExactly(new Span(120, 480), new Span(600, history.end()));
    }

    @Slow
    @ParameterizedTest(name = "{0}")
    @EnumSource
    void everyHistoryOfFourEventsKeepsTheInvariants(SmallSite site) {
        play(site, 4);
    }

    @Release
    @ParameterizedTest(name = "{0}")
    @EnumSource
    void soDoesEveryHistoryOfFive(SmallSite site) {
        play(site, 5);
    }

    private static void play(SmallSite site, int events) {
        FailureReport.assertAllPass(SIMULATION, site.nights(events).entrySet().stream());
    }
}

package io.tocsin.monitor.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays histories to the pager alone, without rules, and holds each against the {@link Judges}. */
class JudgedHistoriesTest {
    @Test
    void everyHistoryOfTwoEventsKeepsThePromises() {
        assertAllPass(History.all(2), 143);
    }

    @Slow
    @Test
    void everyHistoryOfFourEventsKeepsThePromises() {
        assertAllPass(History.all(4), 17_303);
    }

    @Test
    void generatedHistoriesKeepThePromises() {
        assertAllPass(LongStream.range(0, 100).mapToObj(History::generated), 100);
    }

    /**
     * The judges object to one. In 616, an incident ends while an acknowledged alert still fails, which it has only listed. The manual has that
     * among the exceptions to the promises.
     */
    @Slow
    @Test
    void furtherGeneratedHistoriesBreakNoFurtherPromise() {
        assertThat(LongStream.range(100, 2000)
                        .boxed()
                        .flatMap(seed ->
                                Judges.violations(Play.of(History.generated(seed), Mutant.NONE)).keySet().stream()
                                        .map(promise -> seed + " " + promise)))
                .containsExactly("616 FAULT_OUTLASTS_NO_RESOLUTION");
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void judgesCatchAPagerThat(Mutant mutant) {
        assertThat(Stream.of(2, 3)
                        .flatMap(History::all)
                        .anyMatch(history ->
                                Judges.violations(Play.of(history, mutant)).containsKey(mutant.breaks)))
                .as("a history that breaks %s", mutant.breaks)
                .isTrue();
    }

    private static void assertAllPass(Stream<History> histories, int count) {
        assertThat(histories.toList())
                .hasSize(count)
                .allSatisfy(history -> assertThat(Judges.violations(Play.of(history, Mutant.NONE)))
                        .isEmpty());
    }
}

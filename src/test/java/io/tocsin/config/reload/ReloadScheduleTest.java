package io.tocsin.config.reload;

import static io.tocsin.config.reload.Part.CONFIGURATION;
import static io.tocsin.config.reload.Part.RULES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReloadScheduleTest {
    private final ReloadSchedule schedule = new ReloadSchedule();
    private long version;

    private static long at(int second) {
        return TimeUnit.SECONDS.toNanos(second);
    }

    private boolean save(Part part, int second) {
        return schedule.seen(part, ++version, at(second));
    }

    private Set<Part> due(int second) {
        return schedule.due(Set.of(), Set.of(), at(second));
    }

    @Test
    void fileThatIsStillWrittenWaitsAndIsOneEdit() {
        assertThat(save(RULES, 0)).isTrue();
        assertThat(due(2)).isEmpty();
        assertThat(save(RULES, 2)).isFalse();
        assertThat(due(4)).isEmpty();
        assertThat(due(5)).containsExactly(RULES);
        schedule.judged(RULES, version);
        assertThat(due(6)).isEmpty();
    }

    @Test
    void savesShortlyAfterEachOtherAreDueTogether() {
        save(CONFIGURATION, 0);
        save(RULES, 2);
        assertThat(due(4)).isEmpty();
        assertThat(due(5)).containsExactly(RULES, CONFIGURATION);
    }

    @Test
    void filesThatNeverRestDelayTheOtherPartByHalfAMinute() {
        save(RULES, 0);
        for (int second = 0; second < 30; second++) {
            save(CONFIGURATION, second);
            assertThat(due(second)).isEmpty();
        }
        assertThat(due(30)).containsExactly(RULES);
        Map<Part, Long> before = schedule.versions();
        save(CONFIGURATION, 31);
        assertThat(schedule.undisturbed(Set.of(RULES), before, at(31))).containsExactly(RULES);
    }

    @Test
    void saveDuringTheCheckHasBothPartsReadAgain() {
        save(RULES, 0);
        save(CONFIGURATION, 0);
        Map<Part, Long> before = schedule.versions();
        save(CONFIGURATION, 4);
        assertThat(schedule.undisturbed(Set.of(RULES, CONFIGURATION), before, at(15)))
                .isEmpty();
        assertThat(due(15)).containsExactly(RULES, CONFIGURATION);
    }

    @Test
    void partThatIsHeldBackIsReadWithTheOtherOnly() {
        assertThat(schedule.due(Set.of(), Set.of(RULES), at(0))).isEmpty();
        save(CONFIGURATION, 0);
        assertThat(schedule.due(Set.of(), Set.of(RULES), at(3))).containsExactly(RULES, CONFIGURATION);
    }

    @Test
    void retryDoesNotReadFilesThatAreBeingWritten() {
        save(RULES, 0);
        assertThat(schedule.due(Set.of(RULES), Set.of(), at(1))).isEmpty();
    }

    @Test
    void requestDoesNotSwallowALaterSave() {
        save(RULES, 0);
        long read = version;
        save(RULES, 1);
        schedule.judged(RULES, read);
        assertThat(due(4)).containsExactly(RULES);
    }
}

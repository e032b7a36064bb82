package io.tocsin.monitor.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Garbage;
import io.tocsin.model.AlertKey;
import io.tocsin.monitor.MonitorFixture;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class DeadlinesTest {
    private static final AlertKey MEMORY = new AlertKey("default", "memory_usage", "n1");
    private static final AlertKey DISK = new AlertKey("default", "disk_usage", "n1");

    private final Deadlines deadlines = new Deadlines();

    @Test
    void keysAreDueInTheOrderOfTheirLatestDeadlines() {
        deadlines.set(MEMORY, MonitorFixture.at(10));
        deadlines.set(DISK, MonitorFixture.at(20));
        deadlines.set(MEMORY, MonitorFixture.at(30));
        assertThat(deadlines.next()).isEqualTo(MonitorFixture.at(20));
        assertThat(deadlines.due(MonitorFixture.at(30))).containsExactly(DISK, MEMORY);
        assertThat(deadlines.next()).isNull();
    }

    @Test
    void deadlineThatHasComeIsRunThoughAnotherIsPlannedInThatInstant() {
        deadlines.plan(MEMORY, MonitorFixture.at(10), MonitorFixture.at(0));
        deadlines.plan(MEMORY, MonitorFixture.at(30), MonitorFixture.at(10));
        deadlines.plan(MEMORY, null, MonitorFixture.at(10));
        assertThat(deadlines.due(MonitorFixture.at(10))).containsExactly(MEMORY);
    }

    @Test
    void overdueDeadlineThatIsMetInTheSameInstantIsNotRunAgain() {
        deadlines.plan(MEMORY, MonitorFixture.at(5), MonitorFixture.at(10));
        assertThat(deadlines.next()).isEqualTo(MonitorFixture.at(10));
        deadlines.plan(MEMORY, MonitorFixture.at(30), MonitorFixture.at(10));
        assertThat(deadlines.next()).isEqualTo(MonitorFixture.at(30));
    }

    /** An alert that is silenced for a week and changes with each reading has a new deadline each time. */
    @Test
    void replacedDeadlineTakesNoMemory() {
        WeakReference<Object> replaced = setInAWeek();
        deadlines.set(MEMORY, MonitorFixture.at(15));
        Garbage.awaitFreed(replaced);
        assertThat(deadlines.next()).isEqualTo(MonitorFixture.at(15));
    }

    private WeakReference<Object> setInAWeek() {
        Instant at = MonitorFixture.START.plus(Duration.ofDays(7));
        deadlines.set(MEMORY, at);
        return new WeakReference<>((Object) at);
    }
}

package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.SystemState;
import io.tocsin.sources.SeriesEnd;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The alert about a degraded array that leaves the page ends only with a repair, a person's word or its target. */
class VanishedArrayTest extends TeamsFixture {
    private static final String DEGRADED = "linux_raid_degraded";
    private static final int DAY = 86_400;

    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    @BeforeEach
    void degrade() {
        target("db1:9100", "");
        run(90, any -> array(1));
    }

    private List<Metric> array(int active) {
        Head head = head("db1");
        Map<String, String> job = labels("job=node instance=db1:9100");
        return List.of(
                new Metric(head.labelled(labels("device=md0")).describedBy(job), "node_md_disks_required", 2),
                new Metric(head.labelled(labels("device=md0 state=active")).describedBy(job), "node_md_disks", active));
    }

    private void vanish() {
        run(30);
        List<Metric> gone = array(1);
        Set<String> keys = Set.of(gone.get(0).key(), gone.get(1).key());
        fixture.put(second, new SeriesEnd.Named(head("db1"), at(second - 30), keys).message());
        run(300);
    }

    private void assertStillOpen() {
        assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactly(DEGRADED);
        assertThat(fixture.kinds(DEGRADED)).containsOnlyOnce("FIRED").doesNotContain("RESOLVED");
    }

    @Test
    void outlastsStaleAfterAndRestartsUntilTheArrayIsWhole() {
        vanish();
        run(DAY + 600);
        assertStillOpen();
        assertThat(fixture.alert(DEGRADED).message()).isEqualTo("md0 has lost a disk, and has now vanished");
        fixture.restart(second);
        run(DAY + 600);
        assertStillOpen();
        run(90, any -> array(2));
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void outlastsARebootDuringWhichTocsinRestartsToo() {
        down.add("db1");
        run(300);
        fixture.restart(second);
        run(300);
        down.clear();
        vanish();
        run(600);
        assertStillOpen();
        assertThat(fixture.alert(DEGRADED).suppression()).isNull();
    }

    /** A collector that fails keeps Tocsin from ending a series that left while it was stopped. */
    @Test
    void outlastsStaleAfterAlthoughItsEndIsUnknown() {
        fixture.restart(second);
        run(DAY + 600);
        assertStillOpen();
        assertThat(fixture.alert(DEGRADED).message()).isEqualTo("md0 has 1 of 2 disks");
        fixture.resolve(second, fixture.alert(DEGRADED).id());
        run(600);
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void endsWhenItsTargetIsRemoved() {
        vanish();
        fixture.restart(second);
        Head target = head("db1").labelled(labels("job=node instance=db1:9100"));
        fixture.put(second, new SystemState(target, SystemState.SERIES_GONE, Map.of(SystemState.CHECK, "node")));
        fixture.advance(second + 600);
        assertThat(fixture.alerts()).isEmpty();
    }
}

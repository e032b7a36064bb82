package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Metric;
import io.tocsin.monitor.port.Command;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the scenarios of {@code exesdb_silent} cannot play: hours without Tocsin, and forgotten nodes. */
class SilentExesdbTest extends TeamsFixture {
    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    private void powerCut() throws Exception {
        run(600, any -> List.of(new Metric(head("es1"), "exesdb_members", 1), new Metric(head("web1"), "load", 1)));
        second += 6 * 3600;
        fixture.restart(second, shipped());
    }

    @Test
    void clusterThatStaysAwayAfterHoursWithoutTocsinPages() throws Exception {
        powerCut();
        run(30, any -> List.of());
        assertThat(fixture.alerts()).isEmpty();
        run(90, any -> List.of());
        assertThat(fixture.kinds("exesdb_silent")).containsExactly("FIRED");
    }

    @Test
    void forgottenClusterDoesNotPageWhenAnotherNodeIsSilent() throws Exception {
        powerCut();
        fixture.monitor().execute(new Command.Forget(null, "es1", "ann", null), MonitorFixture.at(second));
        run(120, any -> List.of());
        fixture.restart(second, shipped());
        run(120, any -> List.of());
        assertThat(fixture.isOpen("node_silent")).isTrue();
        assertThat(fixture.kinds("exesdb_silent")).isEmpty();
    }
}

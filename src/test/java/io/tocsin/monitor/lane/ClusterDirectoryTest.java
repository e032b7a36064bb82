package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterDirectoryTest {
    @Test
    void clusterThatIsClaimedWhileTheStoredOnesAreReadStaysKnown() {
        ClusterDirectory directory = new ClusterDirectory(1, Set.of("listed"));
        directory.monitored("gone");
        directory.replaceKnown(() -> {
            List<String> stored = List.of("stored");
            directory.monitored("claimed");
            return stored;
        });
        assertThat(directory.known()).containsExactlyInAnyOrder("listed", "stored", "claimed");
    }
}

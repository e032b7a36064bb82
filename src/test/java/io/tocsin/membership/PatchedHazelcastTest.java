package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.spi.properties.ClusterProperty;
import io.tocsin.Release;
import io.tocsin.client.MemberKey;
import io.tocsin.client.PatchedHazelcast;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Release
class PatchedHazelcastTest {
    private static final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

    private final ExecutorService alone = Executors.newSingleThreadExecutor();

    @AfterEach
    void stop() {
        alone.shutdownNow();
    }

    /** The kernel accepts connections and no process reads from them, as with a frozen member. */
    @ParameterizedTest(name = "with a key: {0}")
    @ValueSource(booleans = {false, true})
    void silentMemberUsesNoProcessorTimeOfOthers(boolean withKey) throws Exception {
        try (ServerSocket frozen = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            int port = frozen.getLocalPort();
            HazelcastSettings settings = MembershipFixtures.hazelcastSettings(
                    true, "frozen-" + port, "127.0.0.1", 0, List.of("127.0.0.1:" + port));
            Duration spent = Duration.ZERO;
            // on a busy machine, this thread may stand still while the other one joins
            for (int tries = 0; spent.isZero() && tries < 3; tries++) {
                spent = spentOnJoining(settings, withKey ? MemberKey.generate() : null);
            }
            assertThat(spent).isBetween(Duration.ofNanos(1), Duration.ofMillis(1500));
        }
    }

    private Duration spentOnJoining(HazelcastSettings settings, MemberKey key) throws InterruptedException {
        Config config = HazelcastConfig.of(settings, "127.0.0.1", settings.members())
                .setInstanceName(settings.clusterName())
                .setProperty(ClusterProperty.MAX_JOIN_SECONDS.getName(), "4");
        // it waits for the answer as long as allowed, then gives up
        Future<HazelcastInstance> joining = alone.submit(() -> PatchedHazelcast.start(config, key, refused -> {}));
        Duration spent = Duration.ZERO;
        while (!joining.isDone()) {
            Duration now = network(settings.clusterName());
            spent = now.compareTo(spent) > 0 ? now : spent;
            pause(joining);
        }
        return spent;
    }

    private static void pause(Future<?> joining) throws InterruptedException {
        try {
            joining.get(100, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            // the caller checks again
        }
    }

    /** The processor time of an instance's network threads. */
    private static Duration network(String name) {
        return Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(one -> one != null && one.getThreadName().contains(name + ".IO.thread"))
                .map(one -> Duration.ofNanos(threads.getThreadCpuTime(one.getThreadId())))
                .reduce(Duration.ZERO, Duration::plus);
    }
}

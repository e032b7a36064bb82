package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.spi.impl.executionservice.impl.ExecutionServiceImpl;
import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.client.PatchedHazelcast;
import java.util.List;
import java.util.concurrent.Delayed;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Fails if another version of Hazelcast schedules its poll in another way. */
@Slow
class FuturePollTest {
    @Test
    void idleMemberDoesNotPollTenTimesASecond() throws Exception {
        int port = FreePorts.free();
        HazelcastSettings settings = MembershipFixtures.hazelcastSettings(
                true, "poll-" + port, "127.0.0.1", port, List.of("127.0.0.1:" + port));
        HazelcastInstance member = PatchedHazelcast.start(
                HazelcastConfig.of(settings, "127.0.0.1", settings.members()), null, refused -> {});
        try {
            ScheduledThreadPoolExecutor scheduler = ((ExecutionServiceImpl) ((HazelcastInstanceProxy) member)
                            .getOriginal()
                            .node
                            .getNodeEngine()
                            .getExecutionService())
                    .getScheduledExecutorService();

            FuturePoll.slowDown(member);

            Future<List<Long>> millisUntilPolls = scheduler.submit(() -> scheduler.getQueue().stream()
                    .filter(task -> task.toString().contains("CompletableFutureTask") && !((Future<?>) task).isDone())
                    .map(task -> ((Delayed) task).getDelay(TimeUnit.MILLISECONDS))
                    .toList());
            assertThat(millisUntilPolls.get())
                    .singleElement()
                    .satisfies(millis -> assertThat(millis).isGreaterThan(1000));
        } finally {
            member.getLifecycleService().terminate();
        }
    }
}

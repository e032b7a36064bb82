package io.tocsin.membership;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.spi.impl.executionservice.impl.ExecutionServiceImpl;
import java.lang.reflect.Field;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Slows the task in which Hazelcast polls plain futures. It has no setting, and wakes three threads ten times a second, which is most
 * of what an idle member costs. Only map loaders, Jet and the Management Center have such futures, and Tocsin uses none of them.
 */
final class FuturePoll {
    private static final long EVERY_SECONDS = 5;

    private FuturePoll() {}

    /** Call it once, for a member that has started. */
    static void slowDown(HazelcastInstance member) {
        ExecutionServiceImpl executions = (ExecutionServiceImpl) ((HazelcastInstanceProxy) member)
                .getOriginal()
                .node
                .getNodeEngine()
                .getExecutionService();
        Runnable poll = pollOf(executions);
        ScheduledThreadPoolExecutor scheduler = executions.getScheduledExecutorService();
        // Hazelcast keeps no handle of the task. Only on the scheduler's one thread is it sure to be in the queue.
        scheduler.execute(() -> {
            for (Runnable planned : scheduler.getQueue()) {
                if (planned.toString().contains(poll.getClass().getSimpleName())
                        && ((Future<?>) planned).cancel(false)) {
                    executions.scheduleWithRepetition(poll, EVERY_SECONDS, EVERY_SECONDS, TimeUnit.SECONDS);
                }
            }
        });
    }

    private static Runnable pollOf(ExecutionServiceImpl executions) {
        try {
            Field field = ExecutionServiceImpl.class.getDeclaredField("completableFutureTask");
            field.setAccessible(true);
            return (Runnable) field.get(executions);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("the version of Hazelcast is pinned", impossible);
        }
    }
}

package io.tocsin.it;

import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Makes rules of this process wait until the test releases them. They use no processor time meanwhile: a rule may look
 * up a system property, and the lookup waits if the property has the name of a blocked node.
 */
public final class RuleBlocker implements AutoCloseable {
    /** A constraint on a fact's node: it does not return for a {@link #node()}, and is false for all others. */
    public static final String CONSTRAINT = "Boolean.getBoolean(node)";

    private static final AtomicInteger NUMBER = new AtomicInteger();

    /** Those in use, by node: tests run at the same time. */
    private static final Map<String, RuleBlocker> IN_USE = new ConcurrentHashMap<>();

    static {
        Properties waiting = new WaitingProperties();
        waiting.putAll(System.getProperties());
        System.setProperties(waiting);
    }

    private final String node = "blocked-" + NUMBER.incrementAndGet() + "-";
    private final CountDownLatch released = new CountDownLatch(1);
    private final AtomicInteger waits = new AtomicInteger();

    public RuleBlocker() {
        IN_USE.put(node, this);
    }

    /** The node for which rules wait; names that start with it have the same effect. */
    public String node() {
        return node;
    }

    /** Whether a rule has begun to wait. */
    public boolean reached() {
        return waits() > 0;
    }

    /** How often a rule has begun to wait. */
    public int waits() {
        return waits.get();
    }

    /** Lets all rules return, from now on at once. */
    public void release() {
        released.countDown();
    }

    @Override
    public void close() {
        release();
        IN_USE.remove(node);
    }

    /** As a rule that computes, it ignores interrupts. */
    private void awaitRelease() {
        waits.incrementAndGet();
        boolean interrupted = false;
        while (true) {
            try {
                released.await();
                break;
            } catch (InterruptedException ignored) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static final class WaitingProperties extends Properties {
        @Override
        public String getProperty(String key) {
            if (key.startsWith("blocked-")) {
                IN_USE.forEach((node, blocker) -> {
                    if (key.startsWith(node)) {
                        blocker.awaitRelease();
                    }
                });
            }
            return super.getProperty(key);
        }
    }
}

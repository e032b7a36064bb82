package io.tocsin.membership;

import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Completable;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this member's subscriptions on the bus complete. Vert.x stores them in a map of the cluster, from which every
 * member removes the entries of members that left. A process that was frozen believes that all others left, and may
 * rejoin them before it has finished removing their entries: then messages reach no subscriber, without any error. This
 * member therefore finishes the removal before it rejoins. Other applications may not, so it also registers its
 * subscriptions again for a while after any process has joined, and whenever it finds them missing.
 *
 * <p>It also runs the {@link SelectorRepair}, so that this member's messages reach the subscribers in other processes.
 */
final class RepairingClusterManager extends HazelcastClusterManager {
    private static final Logger log = LoggerFactory.getLogger(Membership.class);
    private static final long CHECK_MS = 1000;
    private static final Duration LONGEST_REMOVAL = Duration.ofSeconds(5);

    /** How often to register again: the process that removes the entries may not be done when the loss is noticed. */
    private static final int REGISTRATIONS = 5;

    /**
     * The selector is compared with the map at each of this many checks after the members have changed, as partitions
     * migrate then, and later once in this many checks.
     */
    private static final int COMPARISON_CHECKS = 30;

    private final HazelcastInstance hazelcast;
    private final Duration longestRemoval;

    /** The ids of the other processes, each kept until the work that follows its departure is done. */
    private final Set<String> others = new HashSet<>();

    private final AtomicBoolean checking = new AtomicBoolean();
    private final AtomicInteger registrationsLeft = new AtomicInteger();
    private final AtomicInteger checksSinceChange = new AtomicInteger();
    private final AtomicLong ownChanges = new AtomicLong();
    private volatile boolean hasMetOthers;
    private volatile boolean watching;
    private volatile SelectorRepair selectorRepair;

    /** @param hazelcast a started member */
    RepairingClusterManager(HazelcastInstance hazelcast) {
        this(hazelcast, LONGEST_REMOVAL);
    }

    /** The same with another limit for the removal of departed members before a merge. */
    RepairingClusterManager(HazelcastInstance hazelcast, Duration longestRemoval) {
        super(hazelcast);
        this.hazelcast = hazelcast;
        this.longestRemoval = longestRemoval;
        // replaces no listener: Vert.x sets one only for its high availability, which is off
        nodeListener(new NodeListener() {
            @Override
            public void nodeAdded(String id) {
                // memberAdded has handled it
            }

            @Override
            public void nodeLeft(String id) {
                departedMemberRemoved(id);
            }
        });
        others.addAll(present());
    }

    private Set<String> present() {
        Set<String> present = new HashSet<>();
        hazelcast.getCluster().getMembers().forEach(member -> present.add(member.getAttribute(MemberAnnouncer.ID)));
        return present;
    }

    /**
     * Starts to check that this member's subscription to {@code own} is in the map; no other member may subscribe to
     * it.
     */
    void watch(Vertx vertx, String own) {
        watching = true;
        vertx.setPeriodic(CHECK_MS, timer -> {
            if (watching && hasMetOthers() && checking.compareAndSet(false, true)) {
                getRegistrations(own, (found, failure) -> checked(failure == null && found.isEmpty()));
            }
            if (watching && comparisonIsDue()) {
                selectorRepair.compare();
            }
        });
    }

    /** Whether another process has ever been in the cluster. Until then, only this one changes the map, so nobody need poll it. */
    boolean hasMetOthers() {
        try {
            if (!hasMetOthers && hazelcast.getCluster().getMembers().size() > 1) {
                hasMetOthers = true;
            }
            return hasMetOthers;
        } catch (HazelcastInstanceNotActiveException stopped) {
            return true;
        }
    }

    /** How often this process has subscribed or unsubscribed. A change counts once the map shows it. */
    long ownChanges() {
        return ownChanges.get();
    }

    @Override
    public void addRegistration(String address, RegistrationInfo subscriber, Completable<Void> done) {
        super.addRegistration(address, subscriber, counted(done));
    }

    @Override
    public void removeRegistration(String address, RegistrationInfo subscriber, Completable<Void> done) {
        super.removeRegistration(address, subscriber, counted(done));
    }

    private Completable<Void> counted(Completable<Void> done) {
        return (result, failure) -> {
            ownChanges.incrementAndGet();
            done.complete(result, failure);
        };
    }

    private boolean comparisonIsDue() {
        int checks = checksSinceChange.incrementAndGet();
        return (checks < COMPARISON_CHECKS || checks % COMPARISON_CHECKS == 0)
                && hazelcast.getLifecycleService().isRunning()
                && hazelcast.getCluster().getMembers().size() > 1;
    }

    @Override
    public void registrationListener(RegistrationListener selector) {
        selectorRepair = new SelectorRepair(selector, super::getRegistrations);
        super.registrationListener(selectorRepair);
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> result) {
        super.getRegistrations(address, (found, failure) -> {
            if (failure == null) {
                selectorRepair.lookedUp(address, found);
            }
            result.complete(found, failure);
        });
    }

    private void checked(boolean missing) {
        if (watching && missing) {
            scheduleRegistration();
        }
        if (watching && registrationsLeft.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            // Vert.x registers again after a merge, and only then; it does so on a thread of its own
            super.stateChanged(new LifecycleEvent(LifecycleState.MERGED));
        }
        checking.set(false);
    }

    /** Ends the check; call it before the subscriptions end. */
    void stopWatching() {
        watching = false;
    }

    private void scheduleRegistration() {
        // a process that has just joined was removed by the others before, and registers again shortly
        if (registrationsLeft.compareAndSet(0, REGISTRATIONS)) {
            log.warn(
                    LogFamily.FAILURE,
                    "❌ the cluster had lost this member's subscriptions, registering them again: recent messages may be lost");
        }
    }

    @Override
    public void memberAdded(MembershipEvent event) {
        hasMetOthers = true;
        synchronized (others) {
            others.add(event.getMember().getAttribute(MemberAnnouncer.ID));
        }
        registrationsLeft.set(REGISTRATIONS);
        checksSinceChange.set(0);
        super.memberAdded(event);
    }

    /** Vert.x has removed all entries of a departed member. */
    private void departedMemberRemoved(String id) {
        checksSinceChange.set(0);
        synchronized (others) {
            others.remove(id);
            others.notifyAll();
        }
    }

    @Override
    public void stateChanged(LifecycleEvent event) {
        if (event.getState() == LifecycleState.MERGING) {
            registrationsLeft.set(REGISTRATIONS);
            awaitRemovals();
            return;
        }
        super.stateChanged(event);
        if (event.getState() == LifecycleState.MERGED) {
            checksSinceChange.set(0);
            synchronized (others) {
                // no event reports the processes that ended in the meantime
                others.retainAll(present());
            }
        }
    }

    /** Waits until departed members are removed; Hazelcast joins the others only after this returns. */
    private void awaitRemovals() {
        long deadline = System.nanoTime() + longestRemoval.toNanos();
        synchronized (others) {
            for (long left = longestRemoval.toNanos();
                    left > 0 && !present().containsAll(others);
                    left = deadline - System.nanoTime()) {
                try {
                    TimeUnit.NANOSECONDS.timedWait(others, left);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return;
                }
            }
        }
    }
}

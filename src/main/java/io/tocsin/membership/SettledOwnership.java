package io.tocsin.membership;

import io.tocsin.platform.log.LogFamily;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ownership among several members. A change takes effect once the view has been stable: for a tenth of a second if
 * members joined or left; for two seconds if only rules differ, as a rule change reaches one member after another. A
 * first member waits for others that may be starting too. A member that is cut off from most others that are alive
 * steps down, see {@link MinorityStepDown}.
 */
final class SettledOwnership implements Ownership {
    private static final Logger log = LoggerFactory.getLogger(Membership.class);
    private static final Duration SETTLE = Duration.ofMillis(100);
    private static final Duration SETTLE_RULES = Duration.ofSeconds(2);

    /** A change takes effect after this time even if the view is not stable. */
    private static final Duration MAX_SETTLE = Duration.ofSeconds(3);

    private final String self;
    private final Duration firstMemberDelay;
    private final WorkSharing sharing;
    private final Scheduler scheduler;
    private final LongSupplier nanos;
    private final MajorityCheck majority = new MajorityCheck();
    private final MinorityStepDown stepDown;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private Placement pending;
    private long differsSince;

    /** The hash of the most common rules in the latest view. It also changes while the placement stays. */
    private String leadingRules;

    private volatile Placement current = Placement.of(List.of());
    private volatile MemberSetup heeded;
    private volatile boolean minority;
    private volatile boolean steppedDown;

    /** Runs a task after a delay, on the thread that calls {@link #update}. */
    interface Scheduler {
        void schedule(Duration time, Runnable what);
    }

    /**
     * Nothing is owned yet.
     *
     * @param firstMemberDelay how long the first member waits for others
     * @param stepDown decides when this member steps down
     * @param sharing moves work away from members that cannot do it
     * @param nanos monotonic time
     */
    SettledOwnership(
            String self,
            Duration firstMemberDelay,
            MinorityStepDown stepDown,
            WorkSharing sharing,
            Scheduler scheduler,
            LongSupplier nanos) {
        this.self = self;
        this.firstMemberDelay = firstMemberDelay;
        this.stepDown = stepDown;
        this.sharing = sharing;
        this.scheduler = scheduler;
        this.nanos = nanos;
    }

    /** Updates ownership with a view, changed or not. For one thread. */
    void update(MemberTable.View view) {
        Set<String> left = view.departed().stream()
                .filter(one -> one.state() == MemberState.LEFT)
                .map(MemberView::place)
                .collect(Collectors.toSet());
        Set<String> places = view.activePlaces();
        places.add(self);
        majority.update(places, left, nanos.getAsLong());
        if (majority.most()) {
            stepDown.seesMost();
        }
        boolean before = minority;
        boolean wasSteppedDown = steppedDown;
        minority = majority.minority() || majority.half(nanos.getAsLong()) && stepDown.othersLive(places.size());
        steppedDown = stepDown.update(minority, places.size(), nanos.getAsLong());
        Placement seen = Placement.of(
                view.members().stream().map(MemberView::candidate).toList(), view.outvoted(), view.setups());
        leadingRules = seen.ruleHash();
        if (seen.equals(current)) {
            pending = null;
            heeded = view.setups().get(self);
        } else if (!seen.equals(pending)) {
            settle(seen);
        }
        if (steppedDown != wasSteppedDown) {
            logStepDown();
        }
        if (before != minority || steppedDown != wasSteppedDown) {
            listeners.forEach(Runnable::run);
        }
    }

    /**
     * Lets a second pass for {@link WorkSharing}. Any thread.
     *
     * @return the members to ask for their statements
     */
    Set<String> shareWork() {
        Placement placement = current;
        if (sharing.nextRound(placement)) {
            scheduler.schedule(Duration.ZERO, () -> listeners.forEach(Runnable::run));
        }
        return sharing.asked(placement);
    }

    /** Whether the ownership in force follows from this setup of this member. Any thread. */
    boolean heeds(MemberSetup own) {
        return Objects.equals(own, heeded);
    }

    /** Completes once the rules with a hash lead, or this member owns no cluster. Completing it yourself ends the wait. Any thread. */
    CompletableFuture<Void> whenRulesMayRun(String ruleHash) {
        CompletableFuture<Void> allowed = new CompletableFuture<>();
        scheduler.schedule(Duration.ZERO, () -> allowRules(ruleHash, allowed));
        return allowed;
    }

    private void allowRules(String ruleHash, CompletableFuture<Void> allowed) {
        if (ruleHash.equals(leadingRules) || !current.isOwner(self)) {
            allowed.complete(null);
        } else if (!allowed.isDone()) {
            scheduler.schedule(SETTLE, () -> allowRules(ruleHash, allowed));
        }
    }

    /** See {@link WorkSharing#linksToReport}. */
    Set<String> linksToReport(Set<String> silent) {
        return sharing.linksToReport(silent, current);
    }

    private void logStepDown() {
        if (steppedDown) {
            log.warn(
                    LogFamily.FAILURE,
                    "❌ member {} is cut off from most of the others, which are alive: it steps down, so that they take over",
                    self);
        } else {
            log.info(LogFamily.SUCCESS, "★ member {} takes part again", self);
        }
    }

    private void settle(Placement seen) {
        if (pending == null) {
            differsSince = nanos.getAsLong();
        }
        pending = seen;
        if (nanos.getAsLong() - differsSince > MAX_SETTLE.toNanos()) {
            apply();
        } else {
            scheduler.schedule(settleTime(seen), () -> {
                if (pending == seen) {
                    apply();
                }
            });
        }
    }

    private Duration settleTime(Placement seen) {
        if (seen.contains(self) && !current.contains(self) && seen.size() == 1) {
            return firstMemberDelay;
        }
        return seen.sameMembers(current) ? SETTLE_RULES : SETTLE;
    }

    private void apply() {
        current = pending;
        pending = null;
        listeners.forEach(Runnable::run);
    }

    @Override
    public String self() {
        return self;
    }

    @Override
    public String ownerOf(String cluster) {
        return steppedDown ? null : current.ownerOf(cluster);
    }

    @Override
    public boolean owns(String cluster) {
        return self.equals(ownerOf(cluster));
    }

    @Override
    public List<String> members() {
        return current.members();
    }

    @Override
    public boolean deliversTo(String receiver) {
        return does(Work.receiver(receiver));
    }

    @Override
    public boolean does(Work work) {
        return !steppedDown && self.equals(sharing.memberFor(work, current));
    }

    @Override
    public WorkSharing sharing() {
        return sharing;
    }

    @Override
    public boolean minority() {
        return minority;
    }

    @Override
    public void onChange(Runnable changed) {
        listeners.add(changed);
    }

    /**
     * Decides whether this member is in a minority: whether it sees fewer than half of the members. A member that left
     * in good order is not counted. A lost one is counted for five more minutes, as until then either it or this member
     * may be the one that is cut off.
     */
    private static final class MajorityCheck {
        /** How long a lost member is counted. */
        static final Duration LOST_COUNTS_FOR = Duration.ofMinutes(5);

        /** The time after which the store shows whether a lost half of the members is alive. */
        static final Duration STORE_DELAY = Duration.ofSeconds(2);

        private final Map<String, Long> lost = new HashMap<>();
        private Set<String> present = Set.of();
        private boolean minority;
        private boolean half;
        private long halfSince;

        /**
         * Updates the decision.
         *
         * @param now the places of the members that take part, this one always included
         * @param left the other members that left in good order
         * @param nanos monotonic time
         */
        void update(Set<String> now, Collection<String> left, long nanos) {
            present.stream().filter(place -> !now.contains(place)).forEach(place -> lost.putIfAbsent(place, nanos));
            lost.keySet().removeAll(now);
            lost.keySet().removeAll(left);
            lost.values().removeIf(since -> nanos - since > LOST_COUNTS_FOR.toNanos());
            present = Set.copyOf(now);
            minority = present.size() < lost.size();
            if (!half) {
                halfSince = nanos;
            }
            half = present.size() == lost.size();
        }

        /** Whether this member sees more than half. */
        boolean most() {
            return present.size() > lost.size();
        }

        /** Whether this member sees fewer than half. */
        boolean minority() {
            return minority;
        }

        /**
         * Whether it has seen exactly half of them for a while; whether that is a minority depends on whether the
         * others are alive.
         */
        boolean half(long nanos) {
            return half && nanos - halfSince >= STORE_DELAY.toNanos();
        }
    }
}

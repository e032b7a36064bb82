package io.tocsin.collect.metrics;

import io.tocsin.model.CounterRate;
import java.time.Duration;
import java.util.Arrays;

/**
 * Series whose samples make readings together, such as the buckets of a histogram. Samples with the same timestamp are a round;
 * they may arrive in several requests. The readings are made when all series have reported. Thread-safe.
 */
abstract class SeriesGroup implements ReadingSource {
    /** A series that has no sample for so long has ended without saying so. */
    private static final long ENDED_AFTER = Duration.ofMinutes(5).toMillis();

    /** Identifies the group. */
    final Object key;

    private final GroupRegistry registry;
    private GroupMember[] members = new GroupMember[0];
    private int size;
    private int reported;
    private boolean evaluated;

    /** The timestamp of the present round. */
    private long at;

    /** The timestamp of the last complete round; 0 if there is none. */
    private long before;

    private long waitingSince;
    private SampleBatch touched;

    SeriesGroup(Object key, GroupRegistry registry) {
        this.key = key;
        this.registry = registry;
    }

    /**
     * Makes the readings of a complete round.
     *
     * @param members by role and bound; only the first {@code size} ones count
     * @param before when the counters had the values before; 0 if they have none
     * @return whether that was possible; otherwise it is tried again when further series have reported
     */
    abstract boolean evaluate(GroupMember[] members, int size, long at, long before, SampleBatch batch);

    /** Whether the readings of a round can be made before all series have reported; they are made again then. */
    boolean isReady(GroupMember[] members, int size) {
        return false;
    }

    /** Whether these series, at least one, are enough for its readings. */
    boolean suffice(GroupMember[] members, int size) {
        return true;
    }

    @Override
    public Object id() {
        return key;
    }

    @Override
    public boolean goesOn() {
        SeriesGroup present = registry.find(key);
        return hasEnough() || present != null && present.hasEnough();
    }

    private synchronized boolean hasEnough() {
        return size > 0 && suffice(members, size);
    }

    /** The group has its first series. */
    void begun() {}

    /** The group has no series any more. */
    void emptied() {}

    /** The member with an id, which joins if there is none yet; null if the limit of series is reached. */
    synchronized GroupMember member(long id, int role, double bound) {
        for (int i = 0; i < size; i++) {
            if (members[i].id == id) {
                return members[i];
            }
        }
        GroupMember added = new GroupMember(this, id, role, bound);
        return join(added) ? added : null;
    }

    private boolean join(GroupMember member) {
        if (!registry.acquire(this)) {
            registry.forget(this, size == 0);
            return false;
        }
        if (size == members.length) {
            members = Arrays.copyOf(members, size < 4 ? 4 : size + size / 2);
        }
        int place = size;
        while (place > 0 && member.isBefore(members[place - 1])) {
            members[place] = members[place - 1];
            place--;
        }
        members[place] = member;
        if (++size == 1) {
            begun();
        }
        member.joined = true;
        return true;
    }

    /** Notes that a member without samples is new on a target that was known before. */
    synchronized void appeared(GroupMember member) {
        member.appeared = Double.isNaN(member.value);
    }

    synchronized void leave(GroupMember member) {
        if (!member.joined) {
            return;
        }
        int place = 0;
        while (members[place] != member) {
            place++;
        }
        System.arraycopy(members, place + 1, members, place, size - place - 1);
        members[--size] = null;
        reported -= member.reported ? 1 : 0;
        member.joined = false;
        member.reported = false;
        member.before = Double.NaN;
        member.appeared &= Double.isNaN(member.value);
        registry.release(this, size == 0);
        if (size == 0) {
            emptied();
        }
    }

    synchronized void add(GroupMember member, double value, long time, SampleBatch batch) {
        member.seen = true;
        if (!member.joined && !join(member) || time <= at - CounterRate.CLOSEST_MS) {
            return;
        }
        if (time >= at + CounterRate.CLOSEST_MS) {
            beginRound(time);
            member.seen = true;
        }
        if (!member.reported) {
            member.reported = true;
            member.value = value;
            reported++;
            // a new series may report after the others
            evaluated = false;
        } else if (time == at) {
            // the request that completed the round may have failed
            evaluated = false;
        }
        if (touched != batch) {
            touched = batch;
            batch.touched(this);
        }
    }

    private void beginRound(long time) {
        boolean complete = reported == size;
        if (!complete && time - waitingSince > ENDED_AFTER) {
            for (int i = size - 1; i >= 0; i--) {
                if (!members[i].seen) {
                    leave(members[i]);
                }
            }
        }
        boolean fresh = complete || time - waitingSince > ENDED_AFTER;
        for (int i = 0; i < size; i++) {
            GroupMember member = members[i];
            member.appeared &= !complete || Double.isNaN(member.before);
            member.before = complete ? member.value : member.before;
            member.seen &= !fresh;
            member.reported = false;
        }
        before = complete ? at : before;
        waitingSince = fresh ? time : waitingSince;
        reported = 0;
        evaluated = false;
        at = time;
    }

    /** Makes the readings of the round if a batch has completed it. */
    synchronized void finish(SampleBatch batch) {
        touched = null;
        boolean complete = reported == size;
        if (!evaluated && size > 0 && (complete || isReady(members, size))) {
            evaluated = evaluate(members, size, at, before, batch) && complete;
        }
    }

    /** Forgets all series if the newest sample is older than an instant, milliseconds since 1970. */
    synchronized void forget(long instant) {
        while (at < instant && size > 0) {
            leave(members[size - 1]);
        }
    }
}

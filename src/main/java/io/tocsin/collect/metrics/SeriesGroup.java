package io.tocsin.collect.metrics;

import io.tocsin.sources.CounterRate;
import java.time.Duration;
import java.util.Arrays;

/**
 * Series whose samples make readings together, such as the buckets of a histogram. Samples with the same timestamp are a round;
 * they may arrive in several requests. The readings are made when all series have reported. Thread-safe.
 *
 * <p>The gauges of a computed reading may have different timestamps: cAdvisor stamps the memory of a container with the time of its
 * last measurement, and the limit with none. So a gauge that no reading has used yet also counts in the next round.
 */
abstract class SeriesGroup implements ReadingSource {
    /** A series that has no sample for so long has ended without saying so. */
    private static final long ENDED_AFTER = Duration.ofMinutes(5).toMillis();

    /** The most by which the timestamps of gauges in one round differ. cAdvisor measures an idle container every one or two minutes. */
    private static final long MOST_APART = Duration.ofMinutes(3).toMillis();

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

    /** The timestamp with which a series has joined since the last complete round; 0 if none has. */
    private long grownAt;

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

    /** The name of its reading or metric. */
    abstract String name();

    /** Whether the readings of a round can be made before all series have reported; they are made again then. */
    boolean isReady(GroupMember[] members, int size) {
        return false;
    }

    /** Whether all its series are gauges, which need not have the same timestamp. */
    boolean hasOnlyGauges() {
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
        if (!registry.acquire(this, size == 0)) {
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
        member.unused = false;
        member.at = 0;
        member.before = Double.NaN;
        member.appeared &= Double.isNaN(member.value);
        registry.release(this, size == 0);
        if (size == 0) {
            emptied();
        }
    }

    /**
     * Adds a sample of a member. A group whose series have all ended is forgotten, so a new series may have begun another one with its key
     * before they return. They then move there, as each group would otherwise compute the reading from a part of the series.
     *
     * @return the member to use from now on
     */
    GroupMember add(GroupMember member, double value, long time, SampleBatch batch) {
        SeriesGroup successor;
        synchronized (this) {
            successor = member.joined ? null : registry.find(key);
            if (successor == null || successor == this) {
                addHere(member, value, time, batch);
                return member;
            }
        }
        GroupMember moved = moveTo(successor, member);
        return moved == null ? member : successor.add(moved, value, time, batch);
    }

    /** The place of one of its former members in the group that has its key now; null if the limit of series is reached. */
    GroupMember moveTo(SeriesGroup successor, GroupMember member) {
        return successor.member(member.id, member.role, member.bound);
    }

    private void addHere(GroupMember member, double value, long time, SampleBatch batch) {
        member.seen = true;
        boolean gauges = hasOnlyGauges();
        boolean late = gauges ? time < member.at || time < at - MOST_APART : time <= at - CounterRate.CLOSEST_MS;
        if (!member.joined && !join(member) || late) {
            return;
        }
        boolean first = member.at == 0;
        member.at = time;
        if (time >= at + CounterRate.CLOSEST_MS) {
            beginRound(time);
            member.seen = true;
        }
        if (gauges) {
            grownAt = first ? time : grownAt;
            member.value = value;
            member.unused = true;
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
        if (complete) {
            grownAt = 0;
        } else if (grownAt != 0 && at >= grownAt + CounterRate.CLOSEST_MS) {
            dropReplaced();
        }
        reported = 0;
        boolean fresh = complete || time - waitingSince > ENDED_AFTER;
        for (int i = 0; i < size; i++) {
            GroupMember member = members[i];
            member.appeared &= !complete || Double.isNaN(member.before);
            member.before = complete ? member.value : member.before;
            member.seen &= !fresh;
            member.reported = member.unused && member.at >= time - MOST_APART && hasOnlyGauges();
            reported += member.reported ? 1 : 0;
        }
        before = complete ? at : before;
        waitingSince = fresh ? time : waitingSince;
        evaluated = false;
        at = time;
    }

    /**
     * Drops the gauges that have missed both rounds since another one joined. OpenTelemetry sends no stale marker when the label
     * {@code mode} of a file system turns from {@code rw} to {@code ro}.
     */
    private void dropReplaced() {
        for (int i = size - 1; i >= 0; i--) {
            if (members[i].at != 0 && members[i].at <= grownAt - CounterRate.CLOSEST_MS) {
                leave(members[i]);
            }
        }
        grownAt = 0;
    }

    /** Gauges that are added up must be of one time. Otherwise they may be the same series, as two Prometheus servers send it. */
    private boolean addsUpOtherTimes() {
        for (int i = 1; i < size && hasOnlyGauges(); i++) {
            if (members[i].role == members[i - 1].role
                    && Math.abs(members[i].at - members[i - 1].at) >= CounterRate.CLOSEST_MS) {
                return true;
            }
        }
        return false;
    }

    /** Makes the readings of the round if a batch has completed it. */
    synchronized void finish(SampleBatch batch) {
        touched = null;
        boolean complete = reported == size && !addsUpOtherTimes();
        if (!evaluated && size > 0 && (complete || isReady(members, size))) {
            evaluated = evaluate(members, size, at, before, batch) && complete;
            for (int i = 0; evaluated && i < size; i++) {
                members[i].unused = false;
            }
        }
    }

    /** Forgets all series if the newest sample is older than an instant, milliseconds since 1970. */
    synchronized void forget(long instant) {
        while (at < instant && size > 0) {
            leave(members[size - 1]);
        }
    }
}

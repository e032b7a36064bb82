package io.tocsin.store.outbox;

import io.tocsin.store.outbox.OutboxRow.Fate;
import io.tocsin.store.outbox.OutboxRow.Key;
import io.tocsin.tracking.ChangeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The notifications that were given up, and when each is tried again, unless the receiver was notified of a newer change of
 * the alert. While the receiver refuses everything, the most urgent one tests it from time to time; once it accepts
 * something, the others follow. One that is refused although the receiver accepts others is tried less and less often. Not
 * thread-safe.
 */
final class RefusedNotifications {
    /** The interval of the tests. */
    static final Duration TEST_EVERY = Duration.ofMinutes(5);

    /** The interval of the tests after {@link #LONG}. */
    static final Duration TEST_SELDOM = Duration.ofHours(1);

    static final Duration LONG = Duration.ofDays(1);

    /** The longest interval for a notification that is refused while others are accepted. */
    private static final int MOST_HOURS = 24;

    private static final Comparator<Refused> MOST_URGENT_FIRST =
            Comparator.<Refused>comparingInt(one -> one.urgency).thenComparing(one -> one.key.alertId());

    private final Map<String, Refused> byAlert = new HashMap<>();
    /** How often the receiver has accepted something. */
    private long accepted;
    /** Since when it refuses everything; null if it does not. */
    private Instant since;

    private Instant testAt = Instant.MIN;

    private static final class Refused {
        private Key key;
        private int urgency;
        /** How often it was refused with something accepted in between. */
        private int times = 1;

        private long acceptedBefore;
        private Instant notBefore = Instant.MIN;
        /** Whether it waits for its next attempt. */
        private boolean waits;
        /** Whether it is about the end of the alert; it is dropped after {@link #LONG} then. */
        private boolean ends;

        private Instant until;
    }

    /**
     * Takes a row that was read from the database; those of an alert come by revision.
     *
     * @param before what the receiver was told before it
     */
    void load(OutboxRow row, Told before) {
        if (row.waits()) {
            waits(row.key());
        } else if (row.fate() == Fate.REFUSED && row.tried() && before.misses(row)) {
            put(row.key(), row.urgency(), row.change());
        } else {
            finished(row.key());
        }
    }

    private void put(Key key, int urgency, ChangeKind change) {
        Refused one = byAlert.computeIfAbsent(key.alertId(), any -> new Refused());
        if (one.key != null && one.key.revision() > key.revision()) {
            return;
        }
        one.key = key;
        one.urgency = urgency;
        one.waits = false;
        one.ends = change == ChangeKind.RESOLVED;
    }

    /** A notification was given up now. */
    void add(Key key, int urgency, ChangeKind change, Instant now) {
        boolean again = byAlert.containsKey(key.alertId());
        put(key, urgency, change);
        Refused one = byAlert.get(key.alertId());
        if (again && one.acceptedBefore < accepted) {
            one.times++;
            one.notBefore = now.plus(Duration.ofHours(Math.min(MOST_HOURS, 1L << Math.min(one.times - 2, 5))));
        }
        if (!again) {
            one.notBefore = now;
        }
        one.acceptedBefore = accepted;
        since = since == null || since.isAfter(now) ? now : since;
        testAt = now.plus(now.isBefore(since.plus(LONG)) ? TEST_EVERY : TEST_SELDOM);
    }

    /** Sets the next test of a receiver that refuses everything. */
    void testAt(Instant at) {
        testAt = at;
    }

    /** The receiver accepted something. */
    void accepted() {
        accepted++;
        since = null;
    }

    /** The receiver was notified of the alert, or a newer notification waits. */
    void remove(String alertId) {
        byAlert.remove(alertId);
    }

    /** This notification was sent or is not needed; a later one may still be refused. */
    void finished(Key key) {
        Refused one = byAlert.get(key.alertId());
        if (one != null && one.key.revision() <= key.revision()) {
            remove(key.alertId());
        }
    }

    /** A notification waits for its first or next attempt; it replaces an older one of its alert. */
    void waits(Key key) {
        Refused one = byAlert.get(key.alertId());
        if (one != null && one.key.equals(key)) {
            one.waits = true;
        } else if (one != null && one.key.revision() < key.revision()) {
            remove(key.alertId());
        }
    }

    /** What is to be tried again now, the most urgent first. */
    List<Key> due(Instant now, int limit) {
        if (byAlert.isEmpty()) {
            return List.of();
        }
        byAlert.values().removeIf(one -> one.ends && !one.waits && expired(one, now));
        List<Refused> ready = byAlert.values().stream()
                .filter(one -> !one.waits && !one.notBefore.isAfter(now))
                .sorted(MOST_URGENT_FIRST)
                .toList();
        List<Refused> due =
                ready.stream().filter(one -> one.acceptedBefore < accepted).toList();
        if (due.isEmpty() && !testAt.isAfter(now)) {
            due = ready.stream().limit(1).toList();
        }
        return due.stream().limit(limit).map(one -> one.key).toList();
    }

    private static boolean expired(Refused end, Instant now) {
        end.until = end.until == null ? now.plus(LONG) : end.until;
        return end.until.isBefore(now);
    }

    /** The clock has jumped; pauses last as long as planned. */
    void clockJumped(Duration by) {
        testAt = moved(testAt, by);
        since = moved(since, by);
        byAlert.values().forEach(one -> {
            one.notBefore = moved(one.notBefore, by);
            one.until = moved(one.until, by);
        });
    }

    private static Instant moved(Instant at, Duration by) {
        return at == null || at.equals(Instant.MIN) ? at : at.plus(by);
    }

    /** When {@link #due} next has something. */
    Optional<Instant> next() {
        return byAlert.values().stream()
                .filter(one -> !one.waits)
                .map(one -> one.acceptedBefore < accepted || one.notBefore.isAfter(testAt) ? one.notBefore : testAt)
                .min(Comparator.naturalOrder());
    }
}

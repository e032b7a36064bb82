package io.tocsin.store.outbox;

import io.tocsin.store.outbox.OutboxRow.Fate;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** One alert in a {@link DeliveryQueue}: what the receiver was told of it, and the rows since. */
final class QueuedAlert {
    final String id;

    /** By revision. */
    final List<Entry> entries = new ArrayList<>(2);

    /** What the receiver was told before the first entry. */
    Told told;

    /** As the queue lists it. */
    DeliveryPlan plan = DeliveryPlan.UP_TO_DATE;

    /** Whether the alert is over. */
    boolean over;

    /** A row, and how far the database and the sender have got with it. */
    static final class Entry {
        OutboxRow row;
        /** Whether the database has the row. */
        boolean stored;
        /** The last outcome, until it is written. */
        Outcome unwritten;
        /** Whether it may be on its way to the receiver. */
        boolean handedOut;
        /** Null until it becomes due. */
        QuietWait quietWait;
        /** Why another event of its incident has made it {@linkplain IncidentOrder obsolete}; null if none has. */
        String obsolete;

        /** Whether it waits, or the database does not say yet what has become of it. */
        boolean unsettled() {
            return row.waits() || !stored || unwritten != null;
        }

        void dueAt(Instant at) {
            Notification n = row.notification();
            row = row.with(row.fate(), false, n.after(n.attempts(), n.state(), n.stateDetail(), at));
        }
    }

    QueuedAlert(String id, Told told) {
        this.id = id;
        this.told = told;
    }

    /** The entry of a revision if it has its notification, and so is newer than the database's row; null otherwise. */
    Entry held(long revision) {
        for (Entry entry : entries) {
            if (entry.row.revision() == revision && entry.row.notification() != null) {
                return entry;
            }
        }
        return null;
    }

    /** The entry of the notification that is sent next; null if there is none. */
    Entry next() {
        return plan.next() == null ? null : held(plan.next().revision());
    }

    Stream<Entry> waiting() {
        return entries.stream().filter(entry -> entry.row.waits());
    }

    int unsettled() {
        int unsettled = 0;
        for (Entry entry : entries) {
            unsettled += entry.unsettled() ? 1 : 0;
        }
        return unsettled;
    }

    /** Adds a row, or replaces that of its revision. */
    Entry put(OutboxRow row, boolean stored) {
        Entry entry = new Entry();
        entry.row = row;
        entry.stored = stored;
        int at = entries.size();
        while (at > 0 && entries.get(at - 1).row.revision() > row.revision()) {
            at--;
        }
        if (at > 0 && entries.get(at - 1).row.revision() == row.revision()) {
            entries.set(at - 1, entry);
        } else {
            entries.add(at, entry);
        }
        return entry;
    }

    /** What the receiver was told before a revision. */
    Told toldBefore(long revision) {
        Told before = told;
        for (Entry entry : entries) {
            before = entry.row.revision() < revision ? before.after(entry.row) : before;
        }
        return before;
    }

    DeliveryPlan decide() {
        if (entries.isEmpty()) {
            return DeliveryPlan.UP_TO_DATE;
        }
        List<OutboxRow> rows = new ArrayList<>(entries.size());
        List<Outcome> skipped = new ArrayList<>(0);
        for (Entry entry : entries) {
            boolean dropped = entry.obsolete != null && entry.row.waits();
            rows.add(dropped ? entry.row.with(Fate.SUPERSEDED, false, null) : entry.row);
            if (dropped) {
                skipped.add(
                        new Outcome(entry.row.notification(), null, NotificationState.SKIPPED, entry.obsolete, null));
            }
        }
        DeliveryPlan decided = DeliveryPlan.of(told, rows);
        if (skipped.isEmpty()) {
            return decided;
        }
        skipped.addAll(decided.superseded());
        return new DeliveryPlan(decided.next(), decided.waiting(), skipped);
    }

    /** Leaves a waiting row to the database; that it may have been sent still counts. */
    void leave(Entry entry) {
        entries.remove(entry);
        told = told.after(entry.row);
    }

    /** Drops the notifications of settled rows, and sums up in {@link #told} the rows that no unsettled one precedes. */
    void compact() {
        while (!entries.isEmpty() && !entries.get(0).unsettled()) {
            OutboxRow row = entries.remove(0).row;
            told = told.after(row);
            over |= row.change() == ChangeKind.RESOLVED && !row.withdraws();
        }
        for (Entry entry : entries) {
            if (!entry.unsettled() && entry.row.notification() != null && !entry.row.withdraws()) {
                entry.row = entry.row.with(entry.row.fate(), false, null);
            }
        }
    }
}

package io.tocsin.store.outbox;

import io.tocsin.store.outbox.OutboxRow.Fate;
import io.tocsin.store.outbox.OutboxRow.Key;
import io.tocsin.store.outbox.QueuedAlert.Entry;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The alerts of which one receiver is still to be told something, the most urgent first. {@link DeliveryPlan} decides about each
 * alert; the queue keeps its rows, and says what has to be read from the database and written to it.
 *
 * <p>A limited number of alerts wait here; more wait in the database. An alert of which nothing waits is remembered only if it is
 * open and the receiver was told something else than {@link Told#FIRING}. Not thread-safe.
 */
public final class DeliveryQueue {
    /** The most alerts whose stored notifications wait in memory. */
    public static final int WINDOW = 10_000;

    private final int window;
    private final Map<String, QueuedAlert> alerts = new HashMap<>();
    private final RefusedNotifications refusals = new RefusedNotifications();

    /** The next notification of each alert, by urgency. */
    private final List<TreeSet<Notification>> order = IntStream.rangeClosed(0, DeliveryPriority.LEAST)
            .mapToObj(urgency -> new TreeSet<>(DeliveryPriority.ORDER))
            .toList();

    /** Alerts with superseded notifications that are not skipped yet. */
    private final Set<QueuedAlert> superseded = new LinkedHashSet<>();

    /** Skipped notifications whose rows do not say so yet. */
    private final List<Outcome> skipped = new ArrayList<>();

    /** Alerts whose earlier rows may wait in the database. */
    private final Set<String> unread = new HashSet<>();

    /** What the receiver was told of an alert that is not here, although it has earlier rows. */
    private Told assumed = Told.UNKNOWN;

    /** Null unless the database is being read. */
    private Reading reading;

    /** Null unless the receiver keeps incidents. */
    private IncidentOrder incidents;

    /** Null unless the receiver has a rate limit that a storm can use up. */
    private DeliveryTurns turns;

    private boolean moreStored;
    private long waiting;
    private int unwritten;

    /** What has happened since the database is being read, and may be missing from what is read. */
    private static final class Reading {
        /** These keep their finished rows, which may still wait in what is read. */
        private final Set<QueuedAlert> changed = new HashSet<>();

        private boolean leftToDatabase;
    }

    /**
     * An empty queue that knows nothing of the database, until it is {@link #takenOver}.
     *
     * @param window the most alerts whose stored notifications wait here, usually {@link #WINDOW}
     */
    public DeliveryQueue(int window) {
        this.window = window;
    }

    /** Sets whether the receiver keeps incidents, whose events are then {@linkplain IncidentOrder ordered} across alerts. */
    public void keepsIncidents(boolean keeps) {
        if (keeps != (incidents != null)) {
            incidents = keeps ? new IncidentOrder() : null;
            List.copyOf(alerts.values()).forEach(this::replan);
        }
    }

    /** Sets whether the types of alerts {@linkplain DeliveryTurns take turns} when more is due than can be sent. */
    public void takesTurns(boolean takes) {
        if (takes != (turns != null)) {
            turns = takes ? new DeliveryTurns() : null;
        }
    }

    /**
     * This process serves the receiver from now on; the last one may have sent all that waits. The caller has to {@link #load}
     * the open alerts of which the receiver was told something else than that they fire.
     */
    public void takenOver() {
        assumed = Told.FIRING;
        moreStored = true;
        for (QueuedAlert alert : List.copyOf(alerts.values())) {
            alert.waiting().forEach(entry -> entry.row = entry.row.with(Fate.WAITS, true, entry.row.notification()));
            replan(alert);
        }
    }

    /**
     * Adds a planned notification; again without harm.
     *
     * @param stored whether it is in the database
     */
    public void add(Notification n, boolean stored) {
        QueuedAlert alert = alert(n.alertId(), n.first());
        Entry known = alert.held(n.revision());
        OutboxRow row = OutboxRow.of(n);
        boolean idle = alert.unsettled() == 0;
        if (known != null) {
            known.stored |= stored;
        } else if (!row.waits()) {
            alert.put(row.withdraws() ? row : row.with(row.fate(), false, null), true);
        } else if (!idle || !stored || makeRoom(row.urgency())) {
            Entry entry = alert.put(row, stored);
            if (n.nextAttemptAt() == null) {
                entry.dueAt(n.createdAt());
            }
            refusals.waits(row.key());
            if (idle && !n.first()) {
                unread.add(alert.id);
            }
        }
        replan(alert);
    }

    private QueuedAlert alert(String id, boolean first) {
        return alerts.computeIfAbsent(id, any -> new QueuedAlert(id, first ? Told.NOTHING : assumed));
    }

    /** Lists an alert as it is now, or forgets it. Follows each change of an alert. */
    private void replan(QueuedAlert alert) {
        if (reading == null) {
            alert.compact();
        } else {
            reading.changed.add(alert);
        }
        DeliveryPlan before = alert.plan;
        DeliveryPlan plan = alert.decide();
        alert.plan = plan;
        waiting += plan.waiting() - before.waiting();
        if (before.next() != null) {
            order.get(DeliveryPriority.of(before.next())).remove(before.next());
        }
        if (plan.next() != null) {
            order.get(DeliveryPriority.of(plan.next())).add(plan.next());
        }
        if (!plan.superseded().isEmpty()) {
            superseded.add(alert);
        } else if (!before.superseded().isEmpty()) {
            superseded.remove(alert);
        }
        if (incidents != null) {
            incidents.changed(alert);
        }
        boolean usual = alert.entries.isEmpty() && (alert.over || alert.told.equals(Told.FIRING));
        // one that was forgotten during a read may be here anew
        if (usual && alerts.remove(alert.id, alert)) {
            unread.remove(alert.id);
        }
    }

    /** Whether one more alert can wait here. If the window is full, it or a less urgent one is left to the database. */
    private boolean makeRoom(int urgency) {
        if (listed() < window) {
            return true;
        }
        moreStored = true;
        if (reading != null) {
            reading.leftToDatabase = true;
        }
        for (int least = DeliveryPriority.LEAST; least > urgency; least--) {
            for (Notification next : order.get(least).descendingSet()) {
                QueuedAlert alert = alerts.get(next.alertId());
                Entry entry = alert.next();
                if (entry.stored && !entry.handedOut && entry.unwritten == null && alert.unsettled() == 1) {
                    alert.leave(entry);
                    replan(alert);
                    return true;
                }
            }
        }
        return false;
    }

    private int listed() {
        return order.stream().mapToInt(Set::size).sum();
    }

    /** An alert is over, so that nothing more will be added of it. */
    public void ended(String alertId) {
        QueuedAlert alert = alerts.get(alertId);
        if (alert != null) {
            alert.over = true;
            replan(alert);
        }
    }

    /** Whether the database must be read, as more waits there and little is left here. */
    public boolean runsLow() {
        return moreStored && listed() < window / 4;
    }

    /** Whether {@link #toRead} has to be read before more is sent. */
    public boolean lacksEarlier() {
        return moreStored && !unread.isEmpty();
    }

    /** The database is about to be read: {@link #load} follows, then {@link #read} or {@link #readAll}. */
    public void reading() {
        read(List.of()); // the last one may have failed
        reading = new Reading();
    }

    /**
     * The ids of the alerts whose rows must be read: those of unknown rows, and those whose earlier rows may decide what is sent.
     *
     * @param stored rows that wait in the database
     */
    public Set<String> toRead(Collection<Key> stored) {
        Set<String> ids = new LinkedHashSet<>();
        stored.stream().filter(key -> held(key) == null).forEach(key -> ids.add(key.alertId()));
        ids.addAll(unread);
        return ids;
    }

    private Entry held(Key key) {
        QueuedAlert alert = alerts.get(key.alertId());
        return alert == null ? null : alert.held(key.revision());
    }

    /**
     * Adds what the database has of an alert.
     *
     * @param rows by revision; all of the receiver's, or at least the finished ones after the last that left it at {@link
     *     Told#FIRING}
     */
    public void load(String alertId, List<OutboxRow> rows) {
        QueuedAlert alert = alert(alertId, true);
        OutboxRow newest = rows.get(rows.size() - 1);
        boolean fits =
                alert.unsettled() > 0 || !newest.waits() || held(newest.key()) != null || makeRoom(newest.urgency());
        rows.stream().filter(row -> alert.held(row.revision()) == null).forEach(row -> alert.put(row, true));
        alert.told = alert.entries.get(0).row.first() ? Told.NOTHING : Told.FIRING;
        Told told = alert.told;
        for (Entry entry : alert.entries) {
            refusals.load(entry.row, told);
            told = told.after(entry.row);
        }
        if (!fits) {
            alert.waiting().toList().forEach(alert::leave);
        }
        replan(alert);
    }

    /** These alerts were read; of the others as much waits in the database as before. */
    public void read(Collection<String> alertIds) {
        alertIds.forEach(unread::remove);
        Set<QueuedAlert> changed = reading == null ? Set.of() : reading.changed;
        reading = null;
        changed.forEach(this::replan);
    }

    /**
     * These alerts were read, which {@link #toRead} named for the most urgent rows that wait in the database.
     *
     * @param more whether more rows wait there
     */
    public void readAll(Collection<String> alertIds, boolean more) {
        boolean leftMeanwhile = reading == null || reading.leftToDatabase;
        read(alertIds);
        moreStored = more || leftMeanwhile || !unread.isEmpty();
    }

    /** Whether more may wait in the database. */
    public boolean moreStored() {
        return moreStored;
    }

    /** Marks superseded notifications as skipped, except those of alerts in flight. */
    public void skipSuperseded(Set<String> inFlight) {
        if (incidents != null) {
            incidents.dropEndedTriggers().forEach(this::replan);
        }
        for (QueuedAlert alert : List.copyOf(superseded)) {
            if (!inFlight.contains(alert.id)) {
                for (Outcome skip : alert.plan.superseded()) {
                    refusals.finished(apply(alert, skip, Fate.SUPERSEDED).key());
                    skipped.add(skip);
                }
                replan(alert);
            }
        }
    }

    /** The first skipped notifications whose rows do not say so yet. */
    public List<Outcome> skipped(int limit) {
        return List.copyOf(skipped.subList(0, Math.min(limit, skipped.size())));
    }

    /** The rows of so many {@link #skipped} notifications say so. */
    public void skipsWritten(int rows) {
        List<Outcome> written = skipped.subList(0, Math.min(rows, skipped.size()));
        written.forEach(this::written);
        written.clear();
    }

    /** The next notification of each alert that passes a test, due or not, to be sent with one that is due. */
    public List<Notification> joining(Predicate<Notification> joins) {
        List<Notification> joining = order.stream()
                .flatMap(Set::stream)
                .filter(n -> !(moreStored && unread.contains(n.alertId())))
                .filter(joins)
                .toList();
        joining.forEach(n -> alerts.get(n.alertId()).next().handedOut = true);
        return joining;
    }

    /**
     * The notifications to send now, one an alert, in the order of {@link DeliveryPriority}. Call {@link #skipSuperseded} before.
     *
     * @param limit how many; if the queue {@link #takesTurns}, triggers that {@linkplain MergedTriggers can be merged} count as one
     * @param inFlight ids of the alerts to leave out
     * @param databaseUnavailable whether the database cannot be read; alerts with unread rows are then not held back
     */
    public List<Notification> due(Instant now, int limit, Set<String> inFlight, boolean databaseUnavailable) {
        Set<String> heldBack = moreStored && !databaseUnavailable ? unread : Set.of();
        IncidentOrder.UnderWay underWay = new IncidentOrder.UnderWay();
        inFlight.forEach(id -> addUnderWay(id, underWay));
        Predicate<Notification> mayGo =
                n -> incidents == null || !incidents.holdsBack(n, underWay, !databaseUnavailable);
        Stream<Notification> ready = order.stream()
                .flatMap(urgency -> Stream.concat(due(urgency, now, false), due(urgency, now, true)))
                .filter(n -> !inFlight.contains(n.alertId()) && !heldBack.contains(n.alertId()));
        Stream<Notification> next = turns == null
                ? ready.filter(mayGo).limit(limit)
                : turns.next(ready.filter(mayGo).toList(), limit, incidents).stream()
                        // again, as each one that is handed out can hold back the following ones
                        .filter(mayGo);
        List<Notification> due = new ArrayList<>();
        next.forEachOrdered(n -> {
            due.add(n);
            alerts.get(n.alertId()).next().handedOut = true;
            addUnderWay(n.alertId(), underWay);
        });
        return due;
    }

    private void addUnderWay(String alertId, IncidentOrder.UnderWay underWay) {
        if (incidents != null && alerts.containsKey(alertId)) {
            underWay.add(alerts.get(alertId));
        }
    }

    /** What was given up repeatedly comes after the rest of the same urgency, as its text may be the reason. */
    private static Stream<Notification> due(TreeSet<Notification> urgency, Instant now, boolean givenUpRepeatedly) {
        return urgency.stream()
                .takeWhile(n -> !n.nextAttemptAt().isAfter(now))
                .filter(n -> n.timesGivenUp() > 1 == givenUpRepeatedly);
    }

    /** When something is next due, refused notifications apart. */
    public Optional<Instant> nextDue() {
        return order.stream()
                .filter(urgency -> !urgency.isEmpty())
                .map(urgency -> urgency.first().nextAttemptAt())
                .min(Comparator.naturalOrder());
    }

    /** Of the first notifications that are due, the ids of the alerts that may have to {@linkplain QuietWait wait}. */
    public List<String> unconfirmed(Instant now, int limit, Set<String> inFlight) {
        return order.stream()
                .flatMap(urgency -> due(urgency, now, false))
                .filter(n -> !inFlight.contains(n.alertId()))
                // with turns, any of them can be next
                .limit(turns == null ? limit : Integer.MAX_VALUE)
                .filter(QuietWait::concerns)
                .map(Notification::alertId)
                .filter(id -> alerts.get(id).next().quietWait != QuietWait.OVER)
                .toList();
    }

    /**
     * Postpones or confirms the notifications of {@link #unconfirmed} alerts.
     *
     * @param normalSince since when the readings under alerts are normal; without the others
     */
    public void confirm(List<String> alertIds, Map<String, Instant> normalSince, Instant now) {
        for (String id : alertIds) {
            QueuedAlert alert = alerts.get(id);
            Notification n = alert == null ? null : alert.plan.next();
            if (n == null || !QuietWait.concerns(n) || n.nextAttemptAt().isAfter(now)) {
                continue; // superseded meanwhile
            }
            Entry entry = alert.next();
            entry.quietWait = QuietWait.next(entry.quietWait, n, normalSince.get(id), now);
            if (entry.quietWait != QuietWait.OVER) {
                entry.dueAt(now.plus(QuietWait.PERIOD));
                replan(alert);
            }
        }
    }

    /** The clock has jumped: what waits is due as much later; earlier if it has jumped back. */
    public void clockJumped(Duration by) {
        for (QueuedAlert alert : List.copyOf(alerts.values())) {
            alert.waiting()
                    .forEach(entry ->
                            entry.dueAt(entry.row.notification().nextAttemptAt().plus(by)));
            replan(alert);
        }
        refusals.clockJumped(by);
    }

    /** Ends the pauses after failed attempts, and has a notification that was given up test the receiver. */
    public void retryNow(Instant now) {
        for (QueuedAlert alert : List.copyOf(alerts.values())) {
            alert.waiting()
                    .filter(entry -> !entry.row.notification().attempts().isEmpty())
                    .forEach(entry -> entry.dueAt(now));
            replan(alert);
        }
        refusals.testAt(now);
    }

    /** Takes an outcome that is about to be written. */
    public void record(Outcome outcome) {
        Notification n = outcome.notification();
        QueuedAlert alert = alert(n.alertId(), n.first());
        OutboxRow row = apply(alert, outcome, Fate.of(outcome.state(), false));
        replan(alert);
        if (row.waits()) {
            return;
        }
        Notification next = alert.plan.next();
        if (row.fate() == Fate.REFUSED
                && outcome.attempt() != null
                && alert.toldBefore(n.revision()).misses(row)
                && (next == null || next.revision() < n.revision())) {
            refusals.add(
                    row.key(),
                    DeliveryPriority.of(n),
                    n.change(),
                    outcome.attempt().at());
        } else {
            refusals.remove(alert.id);
        }
        if (outcome.state() == NotificationState.SENT) {
            refusals.accepted();
            if (incidents != null) {
                incidents.accepted(n, alert).forEach(this::replan);
            }
        }
    }

    private OutboxRow apply(QueuedAlert alert, Outcome outcome, Fate fate) {
        Entry entry = alert.held(outcome.notification().revision());
        entry = entry == null ? alert.put(OutboxRow.of(outcome.notification()), true) : entry;
        Notification n = entry.row.notification();
        entry.row = entry.row.with(
                fate,
                outcome.attempt() != null,
                n.after(outcome.attemptsAfter(n.attempts()), outcome.state(), outcome.detail(), outcome.due()));
        entry.handedOut = false;
        unwritten += entry.unwritten == null ? 1 : 0;
        entry.unwritten = outcome;
        return entry.row;
    }

    /** An outcome was written. */
    public void written(Outcome outcome) {
        Entry entry = held(Key.of(outcome.notification()));
        if (entry != null && entry.unwritten == outcome) {
            entry.unwritten = null;
            unwritten--;
            replan(alerts.get(outcome.notification().alertId()));
        }
    }

    /** The rows that were given up and are to wait again now, the most urgent first. */
    public List<Key> refused(Instant now, int limit) {
        return refusals.due(now, limit);
    }

    /** When {@link #refused} next has something. */
    public Optional<Instant> nextRefused() {
        return refusals.next();
    }

    /**
     * The alerts of {@link #refused} rows were read.
     *
     * @param found their rows; one that is missing is not tried again
     */
    public void readRefused(List<Key> refused, Map<String, List<OutboxRow>> found) {
        for (Key key : refused) {
            if (found.getOrDefault(key.alertId(), List.of()).stream().noneMatch(row -> key.equals(row.key()))) {
                refusals.finished(key);
            }
        }
        read(found.keySet());
    }

    /** A notification as it stands, if anything has become of it. */
    public Notification withCurrentState(Notification n) {
        Entry entry = held(Key.of(n));
        Notification now = entry == null ? null : entry.row.notification();
        return now == null || entry.row.waits() && now.attempts().isEmpty()
                ? n
                : n.after(now.attempts(), now.state(), now.stateDetail(), now.nextAttemptAt());
    }

    /** The notifications of an alert that wait, or whose rows do not say yet what has become of them. */
    public Stream<Notification> of(String alertId) {
        return Stream.ofNullable(alerts.get(alertId))
                .flatMap(alert -> alert.entries.stream())
                .filter(Entry::unsettled)
                .map(entry -> entry.row.notification());
    }

    /** The notifications that the database does not have. */
    public Stream<Notification> unstored() {
        return alerts.values().stream()
                .flatMap(alert -> alert.entries.stream())
                .filter(entry -> !entry.stored)
                .map(entry -> entry.row.notification());
    }

    /** How many notifications wait here. */
    public long backlog() {
        return waiting;
    }

    /** How many recorded outcomes are not written yet. */
    public int unwritten() {
        return unwritten - skipped.size();
    }

    /** Since when the oldest next notification waits. What is planned for later, and was not tried yet, waits from then on. */
    public Optional<Instant> oldest() {
        return order.stream()
                .flatMap(Set::stream)
                .map(n -> n.attempts().isEmpty() ? n.nextAttemptAt() : n.createdAt())
                .min(Comparator.naturalOrder());
    }
}

package io.tocsin.store.outbox;

import io.tocsin.store.outbox.OutboxRow.Fate;
import io.tocsin.store.outbox.OutboxRow.Key;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The rows of one receiver, which change as those of the table {@code notification} do. */
final class MemoryTable {
    private final Map<String, List<Row>> byAlert = new TreeMap<>();

    private static final class Row {
        private Notification n;
        private boolean unsure;
        private boolean superseded;

        boolean is(NotificationState state) {
            return n.state() == state;
        }

        void set(NotificationState state, Instant due) {
            n = n.after(n.attempts(), state, null, due);
        }

        OutboxRow read() {
            return new OutboxRow(
                    Key.of(n),
                    n.change(),
                    n.reason(),
                    n.first(),
                    DeliveryPriority.of(n),
                    Fate.of(n.state(), superseded),
                    unsure || !n.attempts().isEmpty(),
                    is(NotificationState.PENDING) ? n : null);
        }
    }

    void insert(Notification n) {
        Row row = new Row();
        row.n = n;
        byAlert.computeIfAbsent(n.alertId(), any -> new ArrayList<>()).add(row);
        if (row.is(NotificationState.PENDING) || row.is(NotificationState.SENT)) {
            waitingBefore(n).filter(older -> older.n.attempts().isEmpty()).forEach(older -> older.superseded = true);
        }
    }

    private Stream<Row> waitingBefore(Notification later) {
        return byAlert.get(later.alertId()).stream()
                .filter(row -> row.is(NotificationState.PENDING) && row.n.revision() < later.revision())
                .filter(row -> later.reason() != ChangeReason.CONSEQUENCES)
                .filter(row -> later.change() != ChangeKind.FELL
                        || row.n.change() != ChangeKind.ACKNOWLEDGED && row.n.change() != ChangeKind.ACK_EXPIRED);
    }

    /** Writes an outcome; one from the time of an outage skips what it supersedes. */
    void write(Outcome outcome, boolean fromMemory) {
        Row row = row(Key.of(outcome.notification()));
        row.n = row.n.after(outcome.attemptsAfter(row.n.attempts()), outcome.state(), null, outcome.due());
        row.superseded &= outcome.attempt() == null;
        if (fromMemory && row.is(NotificationState.SENT)) {
            waitingBefore(row.n).forEach(older -> older.set(NotificationState.SKIPPED, null));
        }
    }

    private Row row(Key key) {
        return byAlert.get(key.alertId()).stream()
                .filter(row -> row.n.revision() == key.revision())
                .findFirst()
                .orElseThrow();
    }

    void waitAgain(Key key, Instant now) {
        if (row(key).is(NotificationState.FAILED)) {
            row(key).set(NotificationState.PENDING, now);
        }
    }

    /** The last sender is gone. */
    void takeOver(Instant now) {
        pending().forEach(row -> {
            row.unsure |= !row.n.nextAttemptAt().isAfter(now);
            if (row.superseded) {
                row.set(NotificationState.SKIPPED, null);
            }
        });
    }

    private Stream<Row> pending() {
        return byAlert.values().stream().flatMap(List::stream).filter(row -> row.is(NotificationState.PENDING));
    }

    /** The most urgent rows that wait. */
    List<Key> waiting(int limit) {
        return pending()
                .filter(row -> !row.superseded)
                .map(row -> row.n)
                .sorted(DeliveryPriority.ORDER)
                .limit(limit)
                .map(Key::of)
                .toList();
    }

    Map<String, List<OutboxRow>> of(Collection<String> alerts) {
        Map<String, List<OutboxRow>> rows = new LinkedHashMap<>();
        byAlert.forEach((id, all) -> {
            if (alerts.contains(id)) {
                rows.put(id, all.stream().map(Row::read).toList());
            }
        });
        return rows;
    }

    /** The finished rows of each alert after the last that was sent, acknowledgements and falls of the severity apart. */
    Map<String, List<OutboxRow>> exceptions() {
        Map<String, List<OutboxRow>> rows = of(byAlert.keySet());
        rows.replaceAll((id, all) -> {
            List<OutboxRow> after = new ArrayList<>();
            for (OutboxRow row : all) {
                if (row.fate() == Fate.SENT
                        && row.change() != ChangeKind.ACKNOWLEDGED
                        && row.change() != ChangeKind.FELL) {
                    after.clear();
                } else if (!row.waits()) {
                    after.add(row);
                }
            }
            return after;
        });
        rows.values().removeIf(List::isEmpty);
        return rows;
    }
}

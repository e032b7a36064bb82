package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.at;
import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static io.tocsin.store.SampleTransactions.notification;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.PropertyRuns;
import io.tocsin.Slow;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.store.outbox.DeliveryPriority;
import io.tocsin.store.outbox.DeliveryQueue;
import io.tocsin.store.outbox.OutboxRow;
import io.tocsin.store.outbox.OutboxRow.Key;
import io.tocsin.store.outbox.Outcome;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** After any history of notifications and outcomes all outboxes have delivered the same, in order and completely. */
@Slow
class OutboxOrderTest {
    private static final int ALERTS = 3;
    private static final ChangeKind[] KINDS = {
        ChangeKind.FIRED, ChangeKind.ESCALATED, ChangeKind.ACKNOWLEDGED, ChangeKind.FELL
    };

    private static final Map<TestDatabase, Store> STORES = new EnumMap<>(TestDatabase.class);

    private static Path data;
    private static int histories;

    @BeforeAll
    static void open() throws IOException {
        data = Files.createTempDirectory("outbox");
        for (TestDatabase backing : TestDatabase.values()) {
            STORES.put(backing, backing.open(data.resolve(backing.name())));
        }
    }

    @AfterAll
    static void close() throws IOException {
        STORES.values().forEach(Store::close);
        STORES.clear();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Either a new notification of an alert, or an attempt of what is due, with its outcome. */
    record Event(boolean isNew, int alert, int delay, NotificationState outcome, boolean attempted) {}

    private Arbitrary<List<Event>> histories() {
        return Combinators.combine(
                        Arbitraries.of(true, true, false),
                        Arbitraries.integers().between(0, ALERTS - 1),
                        Arbitraries.integers().between(0, 4),
                        Arbitraries.of(NotificationState.values()),
                        Arbitraries.of(true, true, true, false))
                .as(Event::new)
                .list()
                .ofMaxSize(40);
    }

    @Test
    void theQueueDeliversAllNotificationsByRevision() {
        PropertyRuns.forAll(5_000, this::histories, history -> {
            TestedOutbox memory = new QueuedOutbox("history");
            int second = 0;
            for (Event event : history) {
                memory.apply(event, ++second);
            }
            memory.drain(second);
            memory.checkGuarantees();
        });
    }

    @Test
    void everyOutboxDeliversAllNotificationsByRevision() {
        PropertyRuns.forAll(60, this::histories, history -> {
            String name = "history" + ++histories;
            TestedOutbox memory = new QueuedOutbox(name);
            List<TestedOutbox> others = STORES.values().stream()
                    .<TestedOutbox>map(store -> new StoredOutbox(store, name))
                    .toList();
            int second = 0;
            for (Event event : history) {
                second++;
                memory.apply(event, second);
                for (TestedOutbox sql : others) {
                    sql.apply(event, second);
                    assertThat(texts(sql.delivered)).isEqualTo(texts(memory.delivered));
                    assertThat(sql.nextDue()).isEqualTo(memory.nextDue());
                    assertThat(sql.backlog()).isEqualTo(memory.backlog());
                }
            }
            memory.drain(second);
            for (TestedOutbox sql : others) {
                sql.drain(second);
                assertThat(texts(sql.all())).isEqualTo(texts(memory.all()));
            }
            memory.checkGuarantees();
        });
    }

    /** All but the alert, of which the database has only the present form once a notification is finished. */
    private static List<String> texts(List<Notification> notifications) {
        return notifications.stream()
                .map(n -> String.join(
                        " ",
                        n.alertId(),
                        "" + n.revision(),
                        n.change().wire(),
                        "first " + n.first(),
                        "answered " + n.answered(),
                        n.state().wire(),
                        "" + n.stateDetail(),
                        "" + n.nextAttemptAt(),
                        "" + n.attempts()))
                .toList();
    }

    /** An outbox with one receiver, and what was delivered to it. */
    private abstract static class TestedOutbox {
        final String name;
        private final Map<Integer, Long> revisions = new HashMap<>();
        private final List<Notification> delivered = new ArrayList<>();

        TestedOutbox(String name) {
            this.name = name;
        }

        abstract void add(StoredAlert life, Notification notification);

        abstract List<Notification> due(Instant now, int limit);

        abstract void record(
                Notification due, Notification.Attempt attempt, NotificationState state, Instant nextAttemptAt);

        abstract Optional<Instant> nextDue();

        abstract long backlog();

        abstract List<Notification> notifications(String alertId);

        private StoredAlert alert(int alert, long revision) {
            Severity severity = Severity.values()[(int) ((alert + revision) % 3)];
            return SampleTransactions.withSeverity(life(name, "n" + alert, 1, revision, AlertState.FIRING), severity);
        }

        void apply(Event event, int second) {
            if (event.isNew) {
                long revision = revisions.merge(event.alert, 1L, Long::sum);
                StoredAlert life = alert(event.alert, revision);
                ChangeKind kind = KINDS[(int) (revision % KINDS.length)];
                Notification notification = notification(life, name, kind, revision == 1, at(second + event.delay));
                add(life, notification);
                return;
            }
            List<Notification> due = due(at(second), 2);
            delivered.addAll(due);
            due.forEach(one -> attempt(one, event, second));
        }

        private void attempt(Notification due, Event event, int second) {
            boolean pending = event.outcome == NotificationState.PENDING;
            var attempt = event.attempted ? new Notification.Attempt(at(second), 1, "outcome", "") : null;
            record(due, attempt, event.outcome, pending ? at(second + event.delay) : null);
        }

        void drain(int second) {
            int now = second + 10;
            for (int i = 1; nextDue().isPresent(); i++) {
                assertThat(i).isLessThan(200);
                now = Math.max(
                        now + 1, (int) Duration.between(at(0), nextDue().get()).toSeconds());
                apply(new Event(false, 0, 0, NotificationState.SENT, true), now);
            }
            due(at(now), 1);
        }

        /** All notifications, each with its alert as of its revision: the store keeps that only while one waits. */
        List<Notification> all() {
            List<Notification> all = new ArrayList<>();
            for (int i = 0; i < ALERTS; i++) {
                int alert = i;
                notifications(alert(alert, 1).alert().id()).stream()
                        .map(one -> one.with(alert(alert, one.revision()).alert()))
                        .forEach(all::add);
            }
            return all;
        }

        /** What every outbox guarantees. */
        void checkGuarantees() {
            Map<String, Long> reached = new HashMap<>();
            for (Notification n : delivered) {
                assertThat(n.revision()).isGreaterThanOrEqualTo(reached.getOrDefault(n.alertId(), 0L));
                reached.put(n.alertId(), n.revision());
            }
            for (int alert = 0; alert < ALERTS; alert++) {
                List<Notification> all = notifications(alert(alert, 1).alert().id());
                assertThat(all).hasSize(revisions.getOrDefault(alert, 0L).intValue());
                assertThat(all).noneMatch(n -> n.state() == NotificationState.PENDING);
                if (!all.isEmpty()) {
                    assertThat(delivered)
                            .anyMatch(n -> n.alertId().equals(all.get(0).alertId()) && n.revision() == all.size());
                }
            }
        }
    }

    /** A {@link DeliveryQueue} over rows in memory. */
    private static final class QueuedOutbox extends TestedOutbox {
        private final DeliveryQueue queue = new DeliveryQueue(DeliveryQueue.WINDOW);
        private final Map<Key, Notification> rows = new LinkedHashMap<>();

        QueuedOutbox(String name) {
            super(name);
            queue.takenOver();
        }

        @Override
        void add(StoredAlert life, Notification notification) {
            rows.put(Key.of(notification), notification);
            queue.add(notification, true);
        }

        @Override
        List<Notification> due(Instant now, int limit) {
            queue.skipSuperseded(Set.of());
            List<Outcome> skipped = queue.skipped(100);
            skipped.forEach(this::write);
            queue.skipsWritten(skipped.size());
            List<Key> again = queue.refused(now, 100);
            again.forEach(key -> rows.computeIfPresent(key, (any, row) -> waiting(present(row), now)));
            queue.reading();
            Set<String> unread = queue.toRead(again);
            unread.forEach(alertId -> queue.load(alertId, stored(alertId)));
            queue.readAll(unread, false);
            return queue.due(now, limit, Set.of(), false);
        }

        private void write(Outcome outcome) {
            rows.compute(
                    Key.of(outcome.notification()),
                    (key, row) -> row.after(
                            outcome.attemptsAfter(row.attempts()), outcome.state(), outcome.detail(), outcome.due()));
        }

        private Notification present(Notification row) {
            List<Notification> all = notifications(row.alertId());
            Severity severity = all.get(all.size() - 1).alert().severity();
            return row.with(AlertBuilder.like(row.alert()).severity(severity).alert());
        }

        private static Notification waiting(Notification row, Instant now) {
            return new Notification(
                    row.alert(),
                    row.receiver(),
                    row.change(),
                    row.detail(),
                    row.first(),
                    row.createdAt(),
                    NotificationState.PENDING,
                    null,
                    now,
                    row.attempts());
        }

        private List<OutboxRow> stored(String alertId) {
            return notifications(alertId).stream()
                    .map(row -> new OutboxRow(
                            Key.of(row),
                            row.change(),
                            row.reason(),
                            row.first(),
                            DeliveryPriority.of(row),
                            OutboxRow.Fate.of(
                                    row.state(),
                                    row.attempts().isEmpty()
                                            && String.valueOf(row.stateDetail()).startsWith("superseded")),
                            !row.attempts().isEmpty(),
                            row.state() == NotificationState.PENDING ? row : null))
                    .toList();
        }

        @Override
        void record(Notification due, Notification.Attempt attempt, NotificationState state, Instant nextAttemptAt) {
            Outcome outcome = new Outcome(due, attempt, state, "why", nextAttemptAt);
            queue.record(outcome);
            write(outcome);
            queue.written(outcome);
        }

        @Override
        Optional<Instant> nextDue() {
            return Stream.of(queue.nextDue(), queue.nextRefused())
                    .flatMap(Optional::stream)
                    .min(Comparator.naturalOrder());
        }

        @Override
        long backlog() {
            return queue.backlog();
        }

        @Override
        List<Notification> notifications(String alertId) {
            return rows.values().stream()
                    .filter(row -> row.alertId().equals(alertId))
                    .sorted(Comparator.comparingLong(Notification::revision))
                    .toList();
        }
    }

    private static final class StoredOutbox extends TestedOutbox {
        private final Store store;
        private final long epoch;

        StoredOutbox(Store store, String name) {
            super(name);
            this.store = store;
            this.epoch = store.claim(name).epoch();
            done(store.outbox().acquire(name));
        }

        @Override
        void add(StoredAlert life, Notification notification) {
            done(store.commit(SampleTransactions.of(name, epoch, List.of(change(life)), List.of(notification))));
        }

        @Override
        List<Notification> due(Instant now, int limit) {
            return done(store.outbox().due(name, now, limit, Set.of()));
        }

        @Override
        void record(Notification due, Notification.Attempt attempt, NotificationState state, Instant nextAttemptAt) {
            done(store.outbox().record(due, attempt, state, "why", nextAttemptAt));
        }

        @Override
        Optional<Instant> nextDue() {
            return store.outbox().nextDue(name);
        }

        @Override
        long backlog() {
            return store.outbox().backlog(name);
        }

        @Override
        List<Notification> notifications(String alertId) {
            return store.history().notifications(alertId);
        }
    }
}

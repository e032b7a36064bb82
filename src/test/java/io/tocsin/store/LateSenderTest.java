package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static io.tocsin.store.SampleTransactions.notification;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.PropertyRuns;
import io.tocsin.Slow;
import io.tocsin.model.AlertState;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Senders freeze, lose their lease, thaw, send late and crash, in any order: at the end the last notification that a receiver
 * got of each alert is its current state.
 */
@Slow
class LateSenderTest {
    private static final int ALERTS = 2;
    private static final int PROCESSES = 2;

    private static Path data;
    private static final Map<TestDatabase, Peers> PEERS = new HashMap<>();
    private static int histories;

    @BeforeAll
    static void open() throws IOException {
        data = Files.createTempDirectory("late");
    }

    @AfterAll
    static void close() throws IOException {
        PEERS.values().forEach(peers -> peers.peers.forEach(PeerProcess::close));
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static Peers peers(TestDatabase backing) {
        return PEERS.computeIfAbsent(backing, any -> {
            List<PeerProcess> peers = new ArrayList<>();
            for (int i = 0; i < PROCESSES; i++) {
                // without a settle time, a process without a heartbeat at this moment counts as dead
                peers.add(new PeerProcess("p" + i, backing, data, Duration.ZERO));
            }
            peers.forEach(PeerProcess::tick);
            return new Peers(peers);
        });
    }

    private record Peers(List<PeerProcess> peers) {}

    enum Action {
        NOTIFY,
        READ,
        READ_AND_SEND,
        SEND,
        RECORD,
        FAIL,
        FREEZE_OR_THAW,
        CRASH
    }

    /** One process acts on one alert, or on its first notification in flight. */
    record Event(Action action, int process, int alert) {}

    private Arbitrary<List<Event>> histories() {
        return Combinators.combine(
                        Arbitraries.frequency(
                                Tuple.of(3, Action.NOTIFY),
                                Tuple.of(3, Action.READ),
                                Tuple.of(4, Action.READ_AND_SEND),
                                Tuple.of(2, Action.SEND),
                                Tuple.of(3, Action.RECORD),
                                Tuple.of(1, Action.FAIL),
                                Tuple.of(1, Action.FREEZE_OR_THAW),
                                Tuple.of(1, Action.CRASH)),
                        Arbitraries.integers().between(0, PROCESSES - 1),
                        Arbitraries.frequency(Tuple.of(4, 0), Tuple.of(1, 1)))
                .as(Event::new)
                .list()
                .ofMinSize(10)
                .ofMaxSize(30);
    }

    @Test
    void currentStateIsSentLastOnSqlite() {
        PropertyRuns.forAll(250, this::histories, history -> run(TestDatabase.SQLITE, history));
    }

    @Test
    void currentStateIsSentLastOnPostgresql() {
        PropertyRuns.forAll(60, this::histories, history -> run(TestDatabase.POSTGRESQL, history));
    }

    @Test
    void currentStateIsSentAgainIfAnOldOneArrivesMeanwhile() {
        run(
                TestDatabase.SQLITE,
                List.of(
                        new Event(Action.NOTIFY, 0, 0),
                        new Event(Action.READ, 0, 0),
                        new Event(Action.NOTIFY, 0, 0),
                        new Event(Action.READ_AND_SEND, 1, 0)));
    }

    private static void run(TestDatabase backing, List<Event> history) {
        Run run = new Run(peers(backing).peers, "history" + ++histories);
        history.forEach(run::apply);
        run.end();
    }

    /** A notification in flight. */
    private static final class InFlight {
        private final Notification notification;
        private boolean sent;

        InFlight(Notification notification) {
            this.notification = notification;
        }
    }

    /** A process that sends as the notifiers do: one notification of an alert at a time, the next after its outcome is recorded. */
    private static final class Sender {
        private final PeerProcess peer;
        private final List<InFlight> inFlight = new ArrayList<>();
        private boolean holds;
        private boolean frozen;
        private int acquisition;

        Sender(PeerProcess peer) {
            this.peer = peer;
        }

        Set<String> alertsInFlight() {
            return inFlight.stream().map(one -> one.notification.alertId()).collect(Collectors.toSet());
        }
    }

    /** One history of one receiver. */
    private static final class Run {
        private final String name;
        private final List<Sender> senders;
        private final long epoch;
        private final long[] revisions = new long[ALERTS];
        /** The last revision that the receiver got, by alert. */
        private final Map<String, Long> received = new HashMap<>();

        private int attempts;
        private int acquisitions;

        Run(List<PeerProcess> peers, String name) {
            this.name = name;
            this.senders = peers.stream().map(Sender::new).toList();
            this.epoch = peers.get(0).claim(name);
        }

        private StoredAlert alert(int number) {
            return life(name, "n" + number, 1, revisions[number], AlertState.FIRING);
        }

        void apply(Event event) {
            Sender sender = senders.get(event.process);
            sender.frozen ^= event.action == Action.FREEZE_OR_THAW;
            if (sender.frozen && event.action != Action.NOTIFY) {
                return;
            }
            switch (event.action) {
                case NOTIFY -> addNotification(event.alert);
                case READ -> readDue(sender);
                case READ_AND_SEND -> {
                    readDue(sender);
                    sendFirst(sender);
                }
                case SEND -> sendFirst(sender);
                case RECORD ->
                    sender.inFlight.stream()
                            .filter(one -> one.sent)
                            .findFirst()
                            .ifPresent(one -> record(sender, one, NotificationState.SENT));
                case FAIL ->
                    sender.inFlight.stream()
                            .findFirst()
                            .ifPresent(one -> record(sender, one, NotificationState.PENDING));
                case CRASH -> crash(sender);
                case FREEZE_OR_THAW -> {}
            }
        }

        private void addNotification(int alert) {
            revisions[alert]++;
            ChangeKind kind = revisions[alert] == 1 ? ChangeKind.FIRED : ChangeKind.ESCALATED;
            Notification one = notification(alert(alert), name, kind, revisions[alert] == 1, T0);
            done(senders.get(0)
                    .peer
                    .store
                    .commit(SampleTransactions.of(name, epoch, List.of(change(alert(alert), kind)), List.of(one))));
        }

        private void acquire(Sender sender) {
            if (!sender.inFlight.isEmpty()) {
                return;
            }
            sender.peer.tick();
            done(sender.peer.store.outbox().acquire(name));
            sender.holds = true;
            sender.acquisition = ++acquisitions;
        }

        private void readDue(Sender sender) {
            if (!sender.holds) {
                acquire(sender);
            }
            try {
                Set<String> alertsInFlight = sender.alertsInFlight();
                done(sender.peer.store.outbox().due(name, T0, 10, alertsInFlight)).stream()
                        .filter(due -> !alertsInFlight.contains(due.alertId()))
                        .forEach(due -> sender.inFlight.add(new InFlight(due)));
            } catch (FencedException | CompletionException lost) {
                sender.holds = false;
            }
        }

        private void sendFirst(Sender sender) {
            sender.inFlight.stream().filter(one -> !one.sent).findFirst().ifPresent(one -> send(sender, one));
        }

        /** Sends if the process still holds the lease. */
        private void send(Sender sender, InFlight one) {
            if (!done(sender.peer.store.outbox().holdsLease(name))) {
                sender.inFlight.remove(one);
                sender.holds = false;
                return;
            }
            one.sent = true;
            attempts++;
            received.put(one.notification.alertId(), one.notification.revision());
        }

        private void record(Sender sender, InFlight one, NotificationState state) {
            // a failed attempt may have arrived all the same
            if (!one.sent) {
                send(sender, one);
            }
            if (!sender.inFlight.remove(one)) {
                return;
            }
            var attempt = new Notification.Attempt(T0.plusMillis(attempts), 1, "outcome", "");
            try {
                done(sender.peer
                        .store
                        .outbox()
                        .record(
                                one.notification,
                                attempt,
                                state,
                                null,
                                state == NotificationState.PENDING ? T0 : null));
            } catch (FencedException lost) {
                sender.holds = false;
            }
        }

        /** The process loses what it has in flight. */
        private void crash(Sender sender) {
            sender.inFlight.clear();
            sender.holds = false;
        }

        /** All processes thaw and record their outcomes, the first holder first; then one process goes on alone. */
        void end() {
            List<Sender> oldest = new ArrayList<>(senders);
            oldest.sort(Comparator.comparing(sender -> sender.acquisition));
            for (Sender sender : oldest) {
                for (InFlight one : List.copyOf(sender.inFlight)) {
                    record(sender, one, NotificationState.SENT);
                }
            }
            Sender last = senders.get(PROCESSES - 1);
            acquire(last);
            int before = attempts;
            for (int i = 0; last.peer.store.outbox().backlog(name) > 0; i++) {
                assertThat(i).as("comes to an end").isLessThan(50);
                readDue(last);
                for (InFlight one : List.copyOf(last.inFlight)) {
                    record(last, one, NotificationState.SENT);
                }
            }
            assertThat(attempts - before).as("nothing is repeated for ever").isLessThan(40);
            for (int alert = 0; alert < ALERTS; alert++) {
                if (revisions[alert] > 0) {
                    assertThat(received).containsEntry(alert(alert).alert().id(), revisions[alert]);
                }
            }
        }
    }
}

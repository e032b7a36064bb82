package io.tocsin.store.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.store.outbox.QueueHistory.Event;
import io.tocsin.store.outbox.QueueHistory.What;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a receiver can rely on after any {@link QueueHistory}; with the small window, most alerts wait in the database. */
class QueueHistoriesTest {
    private static final int HISTORIES = Integer.getInteger("tocsin.histories", 200);

    @ParameterizedTest
    @ValueSource(ints = {4, DeliveryQueue.WINDOW})
    void receiverIsToldEachAlertOnceInOrderAndToItsEnd(int window) {
        for (int seed = 0; seed < HISTORIES; seed++) {
            List<Event> events = new QueueHistory(seed, window).events;
            Set<String> alerts = events.stream()
                    .filter(event -> event.what() == What.PLANNED)
                    .map(event -> event.notification().alertId())
                    .collect(Collectors.toSet());
            for (String id : alerts) {
                Receiver receiver = new Receiver("seed " + seed + ", alert " + id, window < DeliveryQueue.WINDOW);
                events.stream()
                        .filter(event -> event.what() == What.CRASH
                                || event.notification().alertId().equals(id))
                        .forEach(receiver::check);
                receiver.checkNothingIsLost();
            }
        }
    }

    /** What the receiver got of one alert. */
    private static final class Receiver {
        private final String name;
        private final boolean flooded;

        /** Whether something was sent while earlier rows may have waited in a database that could not be read. */
        private boolean blind;

        /** The newest change that the receiver needs, and the newest that it accepted or did not need. */
        private Notification needed;

        private long upToDate;

        /** The revision that was handed out last. */
        private long ordered;

        private boolean crashed;

        /** Whether it accepted something since the last crash, and at all. */
        private boolean recorded;

        private boolean knows;

        /** Whether people answered the alert at the receiver's service. */
        private boolean answered;

        Receiver(String name, boolean flooded) {
            this.flooded = flooded;
            this.name = name;
        }

        void check(Event event) {
            Notification n = event.notification();
            switch (event.what()) {
                case PLANNED -> planned(n);
                case HANDED_OUT -> handedOut(n);
                case HANDED_OUT_IN_OUTAGE -> {
                    blind |= flooded;
                    handedOut(n);
                }
                case ACCEPTED -> {
                    recorded = true;
                    knows = true;
                    upToDate = Math.max(upToDate, n.revision());
                }
                case CRASH -> {
                    crashed = true;
                    recorded = false;
                    // what was refused can be tried again before a later row is read, which then follows
                    ordered = flooded ? 0 : ordered;
                }
            }
        }

        private void planned(Notification n) {
            if (n.state() == NotificationState.PENDING) {
                needed = n.reason() == ChangeReason.CONSEQUENCES ? needed : n;
            } else {
                // the end of a suppression notifies anew
                needed = null;
                answered |= n.state() == NotificationState.SENT;
            }
        }

        private void handedOut(Notification n) {
            if (blind) {
                return;
            }
            assertThat(n.revision()).as("%s: in order", name).isGreaterThanOrEqualTo(ordered);
            assertThat(recorded && n.first())
                    .as("%s: no second beginning", name)
                    .isFalse();
            if (n.change() == ChangeKind.RESOLVED) {
                assertThat(knows && n.first() && upToDate < n.revision())
                        .as("%s: its end is not skipped", name)
                        .isFalse();
            }
            if (!n.first() && !answered) {
                boolean perhaps = !DeliveryPlan.callsForAction(n.change()) && (ordered > 0 || crashed);
                assertThat(knows || perhaps)
                        .as("%s: nothing follows before the beginning", name)
                        .isTrue();
            }
            ordered = n.revision();
        }

        void checkNothingIsLost() {
            // a refused end is tried again only if it is on record that the receiver knows the alert
            if (needed != null && (knows && !crashed || needed.change() != ChangeKind.RESOLVED)) {
                assertThat(upToDate).as("%s: nothing is lost", name).isGreaterThanOrEqualTo(needed.revision());
            }
        }
    }
}

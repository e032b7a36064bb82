package io.tocsin.monitor.plan;

import io.tocsin.model.Alert;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.plan.Notice.News;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;

/** The notifications of an alert that has ended before its receivers were notified of it. */
public final class UnannouncedEnds {
    /** After a maintenance, receivers of messages are notified this much later, of all alerts in one message. */
    private static final Duration SUMMARY_DELAY = Duration.ofSeconds(5);

    private UnannouncedEnds() {}

    /**
     * Those of an alert that fired and was back to normal during a maintenance. They count as created when they are due: until then
     * they are no backlog.
     *
     * @param over when nothing suppresses the alert any longer
     */
    public static List<Notification> afterMaintenance(Alert ended, Set<String> receivers, Instant over) {
        return receivers.stream()
                .sorted()
                .map(receiver -> {
                    String detail = Suppression.DURING + ended.suppression().id() + ": "
                            + ended.resolution().because();
                    Notice report = new Notice(
                            receiver, new News(ChangeKind.RESOLVED, ChangeReason.DURING_MAINTENANCE, detail));
                    return Addressing.atOnce(ended, report, true, summaryAt(over));
                })
                .toList();
    }

    /** When the message about a maintenance is due that is over at an instant. */
    static Instant summaryAt(Instant over) {
        return over.truncatedTo(ChronoUnit.SECONDS).plus(SUMMARY_DELAY);
    }

    /** Skipped ones, which tell the history who was not notified because the alert ended during the delay of their row. */
    public static List<Notification> duringDelay(Alert ended, Set<String> receivers, Instant now) {
        return receivers.stream()
                .map(receiver -> new Notice(
                                receiver,
                                new News(ChangeKind.RESOLVED, ended.resolution().because()))
                        .skipped("not sent: the alert ended during the delay of its row"))
                .map(notice -> Addressing.atOnce(ended, notice, true, now))
                .toList();
    }
}

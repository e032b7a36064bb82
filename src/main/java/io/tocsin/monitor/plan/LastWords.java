package io.tocsin.monitor.plan;

import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import io.tocsin.oncall.Recipients;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.LastNotification;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Records the {@link LastNotification} to each receiver of an alert, in the transaction of its notifications. The first row that fits applies:
 *
 * <pre>
 * in this step                                        the last word is
 * --------------------------------------------------  ---------------------------
 * the receiver is told of a response                  taken
 * the alert is held back, or its page is withdrawn    lapsed, if it was ringing
 * it is told of a fall                                the same, and less severe
 * it is paged, or counts as paged                     ringing
 * anything else                                       the same
 * </pre>
 */
public final class LastWords {
    private LastWords() {}

    /** An alert with a record for each receiver that knows it. Without one, a later rise of its severity would count as told. */
    public static StoredAlert completed(StoredAlert life, Recipients recipients, Instant now) {
        PagingState paging = life.tracking().paging();
        boolean hasLesserTeam = life.tracking().affected().stream()
                .anyMatch(team -> team.route().severity().compareTo(life.alert().severity()) < 0);
        return life.with(paging.withLastWords(byReceiver(life.tracking().heard(), recipients, receiver -> {
            LastNotification word = LastNotification.of(life, receiver);
            PagingState.Wait wait = paging.waiting().get(receiver);
            boolean isPostponed = hasLesserTeam && wait != null && wait.from().isAfter(now);
            return isPostponed && !paging.lastWords().containsKey(receiver)
                    ? new LastNotification(word.kind(), Severity.WARNING)
                    : word;
        })));
    }

    /** An alert after {@link Rerouting}. A receiver that takes an incident over without a message lacks what has waited for the removed one. */
    static StoredAlert rerouted(
            StoredAlert before, StoredAlert after, List<Notification> starts, Recipients recipients) {
        Map<String, LastNotification.Kind> said = new HashMap<>();
        starts.forEach(one -> said.put(
                one.receiver(),
                DeliveryPlan.callsForAction(one.change())
                        ? LastNotification.Kind.RINGING
                        : LastNotification.Kind.TAKEN));
        Function<String, LastNotification> word = receiver -> Objects.requireNonNullElse(
                LastNotification.of(before, receiver),
                new LastNotification(
                        said.getOrDefault(receiver, LastNotification.Kind.LAPSED),
                        after.alert().severity()));
        return after.with(after.tracking()
                .paging()
                .withLastWords(byReceiver(after.tracking().heard(), recipients, word)));
    }

    /**
     * The record after the notices of a step. An alert that has ended needs none.
     *
     * @param postponed the receivers whose notification waits for the end of quiet hours
     */
    static Map<String, LastNotification> after(Notices notices, Set<String> postponed) {
        return notices.life.alert().open()
                ? byReceiver(notices.heard(), notices.recipients, one -> after(notices, one, postponed.contains(one)))
                : Map.of();
    }

    private static Map<String, LastNotification> byReceiver(
            Set<String> names, Recipients recipients, Function<String, LastNotification> word) {
        Map<String, LastNotification> words = new HashMap<>();
        for (String name : names) {
            if (!recipients.isOnCall(name)) {
                words.put(name, word.apply(name));
            }
        }
        return words;
    }

    private static LastNotification after(Notices notices, String receiver, boolean isPostponed) {
        Alert alert = notices.life.alert();
        LastNotification before = notices.lastWord(receiver);
        Notice notice = notices.of(receiver);
        ChangeKind said = notice == null || notice.skipped() != null
                ? null
                : notice.news().kind();
        if (alert.acknowledged() || said == ChangeKind.ACKNOWLEDGED) {
            return new LastNotification(LastNotification.Kind.TAKEN, alert.severity());
        }
        if (before != null) {
            if (!notices.life.phase().mayNotify() || notice != null && notice.withdraws()) {
                return before.lapsed();
            }
            if (said == ChangeKind.FELL) {
                return new LastNotification(before.kind(), alert.severity());
            }
            if (!notices.isPaged(receiver)
                    || isPostponed && before.rings(alert.severity()) && !stillWaits(notices, receiver)) {
                return before;
            }
        }
        // a critical cause that waits for the morning, as its team has only warnings, has woken nobody
        return new LastNotification(
                LastNotification.Kind.RINGING, isPostponed ? notice.audience().severity() : alert.severity());
    }

    /** Whether an earlier page is not due yet, so that the outbox skips it for the new one. */
    private static boolean stillWaits(Notices notices, String receiver) {
        PagingState.Wait wait = notices.paging().waiting().get(receiver);
        return wait != null && !wait.due().isBefore(notices.now);
    }
}

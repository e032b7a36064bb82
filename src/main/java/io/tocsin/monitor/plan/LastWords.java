package io.tocsin.monitor.plan;

import io.tocsin.model.Alert;
import io.tocsin.model.ChangeKind;
import io.tocsin.model.LastWord;
import io.tocsin.model.Life;
import io.tocsin.model.Notification;
import io.tocsin.model.Paging;
import io.tocsin.model.Severity;
import io.tocsin.oncall.Recipients;
import io.tocsin.store.outbox.DeliveryPlan;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Records the {@link LastWord} to each receiver of an alert, in the transaction of its notifications. The first row that fits applies:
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
    public static Life completed(Life life, Recipients recipients, Instant now) {
        Paging paging = life.tracking().paging();
        boolean hasLesserTeam = life.tracking().affected().stream()
                .anyMatch(team -> team.route().severity().compareTo(life.alert().severity()) < 0);
        return life.with(paging.withLastWords(byReceiver(life.tracking().heard(), recipients, receiver -> {
            LastWord word = LastWord.of(life, receiver);
            Paging.Wait wait = paging.waiting().get(receiver);
            boolean isPostponed = hasLesserTeam && wait != null && wait.from().isAfter(now);
            return isPostponed && !paging.lastWords().containsKey(receiver)
                    ? new LastWord(word.kind(), Severity.WARNING)
                    : word;
        })));
    }

    /** An alert after {@link Rerouting}. A receiver that takes an incident over without a message lacks what has waited for the removed one. */
    static Life rerouted(Life before, Life after, List<Notification> starts, Recipients recipients) {
        Map<String, LastWord.Kind> said = new HashMap<>();
        starts.forEach(one -> said.put(
                one.receiver(),
                DeliveryPlan.callsForAction(one.change()) ? LastWord.Kind.RINGING : LastWord.Kind.TAKEN));
        Function<String, LastWord> word = receiver -> Objects.requireNonNullElse(
                LastWord.of(before, receiver),
                new LastWord(
                        said.getOrDefault(receiver, LastWord.Kind.LAPSED),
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
    static Map<String, LastWord> after(Notices notices, Set<String> postponed) {
        return notices.life.alert().open()
                ? byReceiver(notices.heard(), notices.recipients, one -> after(notices, one, postponed.contains(one)))
                : Map.of();
    }

    private static Map<String, LastWord> byReceiver(
            Set<String> names, Recipients recipients, Function<String, LastWord> word) {
        Map<String, LastWord> words = new HashMap<>();
        for (String name : names) {
            if (!recipients.isOnCall(name)) {
                words.put(name, word.apply(name));
            }
        }
        return words;
    }

    private static LastWord after(Notices notices, String receiver, boolean isPostponed) {
        Alert alert = notices.life.alert();
        LastWord before = notices.lastWord(receiver);
        Notice notice = notices.of(receiver);
        ChangeKind said = notice == null || notice.skipped() != null
                ? null
                : notice.news().kind();
        if (alert.acknowledged() || said == ChangeKind.ACKNOWLEDGED) {
            return new LastWord(LastWord.Kind.TAKEN, alert.severity());
        }
        if (before != null) {
            if (!notices.life.phase().mayNotify() || notice != null && notice.withdraws()) {
                return before.lapsed();
            }
            if (said == ChangeKind.FELL) {
                return new LastWord(before.kind(), alert.severity());
            }
            if (!notices.isPaged(receiver)
                    || isPostponed && before.rings(alert.severity()) && !stillWaits(notices, receiver)) {
                return before;
            }
        }
        // a critical cause that waits for the morning, as its team has only warnings, has woken nobody
        return new LastWord(
                LastWord.Kind.RINGING, isPostponed ? notice.audience().severity() : alert.severity());
    }

    /** Whether an earlier page is not due yet, so that the outbox skips it for the new one. */
    private static boolean stillWaits(Notices notices, String receiver) {
        Paging.Wait wait = notices.paging().waiting().get(receiver);
        return wait != null && !wait.due().isBefore(notices.now);
    }
}

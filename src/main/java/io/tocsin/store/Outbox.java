package io.tocsin.store;

import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Notifications that wait for delivery, per receiver. One process at a time holds the lease on a receiver and delivers to it. */
public interface Outbox {
    /**
     * Takes the lease on a receiver; needed before anything else. The last holder may have been killed between sending and
     * recording, so all that waits now counts as possibly sent: see {@link #due}. The stage fails with {@link
     * LeaseHeldException} while another live process holds the lease.
     */
    CompletionStage<Void> acquire(String receiver);

    /**
     * Releases the lease on a receiver, also one that a failed {@link #acquire} has taken, so that another process can acquire
     * it at once; nothing may be in flight. If the stage fails, this process still holds the lease.
     */
    CompletionStage<Void> release(String receiver);

    /**
     * The notifications that are due for a receiver: of each alert the oldest unfinished one only, as revisions are delivered
     * in order; the most urgent first, then the one that is due the longest. Before that, notifications that were never
     * attempted, or {@linkplain Notification#partlyDelivered partly delivered}, and have a later one of the same alert are
     * marked as skipped, except those of alerts in flight.
     *
     * <p>{@link Notification#first} is worked out now: none of the alert's earlier notifications was sent to this receiver. An
     * attempt without success, or one of another process that was not recorded, may have arrived all the same. The receiver
     * must neither miss an alert nor its end, so after such an attempt an open alert is still first, and an acknowledgement or
     * a resolution is not.
     *
     * <p>A notification that was given up waits again while its alert is open and nothing newer was sent: all of them once
     * the receiver accepts something, the most urgent one from time to time before that.
     *
     * <p>The stage fails with {@link FencedException} if this process does not hold the lease, as far as the store knows.
     *
     * @param limit the most notifications to return
     * @param inFlight alerts of which the caller is sending a notification; the result contains none of them
     */
    CompletionStage<List<Notification>> due(String receiver, Instant now, int limit, Set<String> inFlight);

    /**
     * Further notifications for a message that is about to be sent, whether they are due or not: of each alert the one that {@link
     * #due} would return next, if it passes a test. Call it right after that method, with nothing in flight. Never blocks.
     */
    default List<Notification> joining(String receiver, Predicate<Notification> joins) {
        return List.of();
    }

    /**
     * Sets whether a receiver keeps incidents. If so, {@link #due} also orders the events of alerts that share one: the resolve comes
     * after the triggers in flight, and those that still wait are skipped. Never blocks.
     */
    default void keepsIncidents(String receiver, boolean keeps) {}

    /**
     * Sets whether the types of alerts take turns at a receiver when more is due than {@link #due} may return. If so, and the receiver
     * keeps incidents, the triggers that {@link io.tocsin.store.outbox.MergedTriggers} can merge count as one against that limit.
     * Never blocks.
     */
    default void takesTurns(String receiver, boolean takes) {}

    /** When {@link #due} next has a notification, in the past if it has one now; empty if none waits. Never blocks. */
    Optional<Instant> nextDue(String receiver);

    /**
     * The clock has jumped: the notifications that wait for a receiver are due as much later; earlier if it has jumped back.
     */
    default CompletionStage<Void> clockJumped(String receiver, Duration by) {
        return CompletableFuture.completedStage(null);
    }

    /**
     * Whether the {@linkplain io.tocsin.store.outbox.DeliveryPlan#leavesReceiver end at a removed receiver} is early: its alert is open, and is to
     * be told to other receivers, none of which has it yet. True in degraded mode, as it cannot be known then.
     */
    default CompletionStage<Boolean> startWaits(Notification end) {
        return CompletableFuture.completedStage(false);
    }

    /** Makes the notifications of a receiver due that wait for another attempt, or were given up. Never blocks. */
    default void retryNow(String receiver, Instant now) {}

    /**
     * The {@link Notification.Attempt#progress} of the notifications of an alert that a receiver accepted, newest first; empty if
     * that is unknown.
     */
    default CompletionStage<List<Map<String, String>>> progress(String receiver, String alertId) {
        return CompletableFuture.completedStage(List.of());
    }

    /**
     * Records the outcome of an attempt, or a new state without one. Unknown notifications are ignored. The stage fails with
     * {@link FencedException} if this process does not hold the lease; then the outcome is not recorded, and as an old state
     * may have arrived after the current one, the current one waits again for the holder.
     *
     * @param attempt the attempt; null if none was made
     * @param state the new state
     * @param detail the reason, for failed and skipped notifications; null otherwise
     * @param nextAttemptAt when to try again, for pending notifications (null: at once); null otherwise
     */
    CompletionStage<Void> record(
            Notification notification,
            Notification.Attempt attempt,
            NotificationState state,
            String detail,
            Instant nextAttemptAt);

    /**
     * Makes sent notifications wait again, as their message has turned out not to have arrived. Needs no lease; its holder finds
     * them with the next {@link #due}.
     *
     * @param alertIds the alerts that the message was about
     * @param made whether the last attempt of a notification is that message
     * @return how many wait again
     */
    default CompletionStage<Integer> reopen(
            String receiver, Collection<String> alertIds, Predicate<Notification.Attempt> made, Instant now) {
        return CompletableFuture.completedStage(0);
    }

    /**
     * Whether this process still holds the lease, to be asked immediately before sending: a process that was frozen since
     * {@link #due} learns here that another one has taken over. True in degraded mode, as it cannot be known then; the stage
     * fails if the store does not answer.
     */
    default CompletionStage<Boolean> holdsLease(String receiver) {
        return CompletableFuture.completedStage(true);
    }

    /**
     * Whether notifications wait that only this process knows, because they are not stored in degraded mode. It then delivers
     * them itself through {@link #due}, even without the lease. Never blocks.
     */
    default boolean hasUnstored(String receiver) {
        return false;
    }

    /** The receivers for which stored notifications wait, whoever delivers to them. */
    default CompletionStage<Set<String>> receiversWithBacklog() {
        return CompletableFuture.completedStage(Set.of());
    }

    /** The receivers that have refused a notification of an open alert, which may be tried again. Reads all open alerts. */
    default CompletionStage<Set<String>> receiversWithRefusals() {
        return CompletableFuture.completedStage(Set.of());
    }

    /** Notifications of the alerts that may be open at a receiver, or whose end waits for it; several of one alert. Blocks. */
    default List<Notification> unclosed(String receiver) {
        return List.of();
    }

    /**
     * A critical alert that has reached nobody.
     *
     * @param alertId the alert's id
     * @param receivers those whose attempts have failed, sorted by name
     */
    record FailedPage(String alertId, List<String> receivers) {}

    /**
     * The oldest critical alert that fires unanswered and unsuppressed, that no receiver has taken as critical, and whose attempts fail;
     * empty if there is none. A notification that only waits has not failed, and failures before the last delivery of any message to
     * one of the failing receivers do not count. Needs no lease. The stage fails if the store cannot be read, and in degraded mode unless
     * an alert has turned critical and failed meanwhile.
     *
     * @param since the attempts must have been failing at this instant already
     * @param logs the receivers that reach nobody by taking an alert
     */
    default CompletionStage<Optional<FailedPage>> failedPage(Instant since, Set<String> logs) {
        return CompletableFuture.completedStage(Optional.empty());
    }

    /** An attempt to deliver a notification of an alert. */
    record StoredAttempt(String receiver, String alertId, Notification.Attempt attempt) {}

    /** Some attempts for each receiver, in any order, among which is that of its newest notification. Reads thousands of alerts. */
    default CompletionStage<List<StoredAttempt>> lastAttempts() {
        return CompletableFuture.completedStage(List.of());
    }

    /** The number of notifications that wait for a receiver. Blocks. */
    long backlog(String receiver);

    /** When the oldest of them was created; empty if none waits. Blocks. */
    Optional<Instant> oldest(String receiver);
}

package io.tocsin.tracking;

import io.tocsin.model.Alert;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Suppression;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One change of an alert for one receiver, with all delivery attempts. Unique by alert, revision and receiver.
 *
 * @param alert the alert as of that revision
 * @param receiver the receiver's name in the configuration
 * @param change what happened
 * @param reason what the change leaves open; null if nothing
 * @param detail one line for people about the change
 * @param first whether it is the receiver's first notification of this alert
 * @param answered whether the receiver's last notification of the alert, apart from a fall of its severity, was an
 *     acknowledgement, sent or skipped
 * @param routed whether the alert was routed or escalated to the receiver at that time; if not, it only follows up on
 *     earlier notifications
 * @param spared whether people get no message of its own: it is suppressed, or in the incident or message of other alerts
 * @param createdAt when it was decided
 * @param state its state
 * @param stateDetail the reason for failed and skipped ones; null otherwise
 * @param nextAttemptAt when the next attempt is due; null once it is sent, failed or skipped
 * @param attempts all attempts, oldest first
 * @param circumstances what the detail says, as fields; null to read them from the words of an earlier release
 */
public record Notification(
        Alert alert,
        String receiver,
        ChangeKind change,
        ChangeReason reason,
        String detail,
        boolean first,
        boolean answered,
        boolean routed,
        boolean spared,
        Instant createdAt,
        NotificationState state,
        String stateDetail,
        Instant nextAttemptAt,
        List<Attempt> attempts,
        List<Circumstance> circumstances) {
    public Notification {
        attempts = List.copyOf(attempts);
        circumstances = circumstances == null
                ? EarlierDetails.circumstances(change, detail, alert)
                : List.copyOf(circumstances);
    }

    /** For a receiver that the alert is routed to and that was sent no acknowledgement. */
    public Notification(
            Alert alert,
            String receiver,
            ChangeKind change,
            String detail,
            boolean first,
            Instant createdAt,
            NotificationState state,
            String stateDetail,
            Instant nextAttemptAt,
            List<Attempt> attempts) {
        this(
                alert,
                receiver,
                change,
                null,
                detail,
                first,
                false,
                true,
                false,
                createdAt,
                state,
                stateDetail,
                nextAttemptAt,
                attempts,
                null);
    }

    /**
     * One delivery attempt.
     *
     * @param at when it started
     * @param tookMs duration in milliseconds
     * @param outcome {@code sent}, {@code retry}, {@code failed} or {@code skipped}
     * @param detail the receiver's answer, without secrets
     * @param progress what the receiver needs to know of it later, by names of its own; stored
     */
    public record Attempt(Instant at, long tookMs, String outcome, String detail, Map<String, String> progress) {
        /** A name in the progress: some of the receiver's addresses have the message, and others do not. Stored in databases. */
        public static final String PARTLY_DELIVERED = "partly_delivered";

        /** Part of {@link #detail} if the message had several notifications; see {@link Notification#spared}. */
        public static final String IN_DIGEST = ", in a digest of ";

        public Attempt {
            progress = Map.copyOf(progress);
        }

        /** One that the receiver need not remember. */
        public Attempt(Instant at, long tookMs, String outcome, String detail) {
            this(at, tookMs, outcome, detail, Map.of());
        }

        /** Whether the notification was given up after this attempt. */
        public boolean gaveUp() {
            return outcome.equals("failed");
        }
    }

    /** The same with the alert marked as {@link Alert#asDegraded}. */
    public Notification asDegraded() {
        return with(alert.asDegraded());
    }

    /** The same with another form of the same revision of the alert. */
    public Notification with(Alert same) {
        return new Notification(
                same,
                receiver,
                change,
                reason,
                detail,
                first,
                answered,
                routed,
                spared,
                createdAt,
                state,
                stateDetail,
                nextAttemptAt,
                attempts,
                circumstances);
    }

    /** The same in another state, or with another detail. */
    public Notification planned(NotificationState other, String why, String text, Instant next) {
        return new Notification(
                alert,
                receiver,
                change,
                reason,
                text,
                first,
                answered,
                routed,
                spared,
                createdAt,
                other,
                why,
                next,
                attempts,
                circumstances);
    }

    /** The same after further attempts. */
    public Notification after(List<Attempt> all, NotificationState other, String why, Instant next) {
        return new Notification(
                alert,
                receiver,
                change,
                reason,
                detail,
                first,
                answered,
                routed,
                spared,
                createdAt,
                other,
                why,
                next,
                all,
                circumstances);
    }

    /** The same as the notification of another change, before any attempt. */
    public Notification as(ChangeKind other, String text) {
        return new Notification(
                alert,
                receiver,
                other,
                reason,
                text,
                first,
                answered,
                routed,
                spared,
                createdAt,
                state,
                stateDetail,
                nextAttemptAt,
                attempts,
                null);
    }

    /** The same with one more circumstance. */
    public Notification stating(Circumstance more) {
        return new Notification(
                alert,
                receiver,
                change,
                reason,
                detail,
                first,
                answered,
                routed,
                spared,
                createdAt,
                state,
                stateDetail,
                nextAttemptAt,
                attempts,
                Stream.concat(circumstances.stream(), Stream.of(more)).toList());
    }

    /** The same with another {@link #reason}. */
    public Notification because(ChangeReason other) {
        return new Notification(
                alert,
                receiver,
                change,
                other,
                detail,
                first,
                answered,
                routed,
                spared,
                createdAt,
                state,
                stateDetail,
                nextAttemptAt,
                attempts,
                circumstances);
    }

    /** The same after others of the same alert; see {@link #first} and {@link #answered}. */
    public Notification following(boolean none, boolean acknowledgement) {
        return new Notification(
                alert,
                receiver,
                change,
                reason,
                detail,
                none,
                acknowledgement,
                routed,
                spared,
                createdAt,
                state,
                stateDetail,
                nextAttemptAt,
                attempts,
                circumstances);
    }

    /** The same with another {@link #spared}. */
    public Notification spared(boolean other) {
        return new Notification(
                alert,
                receiver,
                change,
                reason,
                detail,
                first,
                answered,
                routed,
                other,
                createdAt,
                state,
                stateDetail,
                nextAttemptAt,
                attempts,
                circumstances);
    }

    /** Whether it announces an alert for which another one has woken people already, so that it has a low priority. */
    public boolean isQuiet() {
        return change == ChangeKind.FIRED && reason == ChangeReason.CONSEQUENCES;
    }

    /** Whether it only adds consequences to the messages about its alert. */
    public boolean addsConsequences() {
        return change != ChangeKind.FIRED && reason == ChangeReason.CONSEQUENCES;
    }

    /** Whether its alert was held back until now, while an incident that people may have acknowledged was open for it. */
    public boolean followsPause() {
        return ChangeReason.heldBack(reason) && (!first || GroupLink.of(alert).sharesIncident());
    }

    /** How often it was given up, perhaps because of what it says. */
    public long timesGivenUp() {
        return attempts.stream().filter(Attempt::gaveUp).count();
    }

    /** Whether it has reached some of the receiver's addresses and waits for others. */
    public boolean partlyDelivered() {
        return !attempts.isEmpty()
                && attempts.get(attempts.size() - 1).progress().containsKey(Attempt.PARTLY_DELIVERED);
    }

    /** What the attempts have left under a name, oldest first. */
    public List<String> progress(String name) {
        return attempts.stream()
                .map(attempt -> attempt.progress().get(name))
                .filter(Objects::nonNull)
                .toList();
    }

    /** The alert's id. */
    public String alertId() {
        return alert.id();
    }

    /** The alert's revision. */
    public long revision() {
        return alert.revision();
    }

    /** Whether one of its circumstances is of a kind. */
    public boolean has(Circumstance.Kind wanted) {
        return circumstances.stream().anyMatch(one -> one.kind() == wanted);
    }

    /** Whether it is the first that a team hears of a cause, which somebody is working on already. */
    public boolean isTaken() {
        return has(Circumstance.Kind.TAKEN);
    }

    /**
     * Whether it tells a person that a colleague has silenced the alert. It is an acknowledgement whose detail and note are
     * the {@link Suppression#text} of the silence, and which expires with it.
     */
    public boolean isSilenceNotice() {
        return change() == ChangeKind.ACKNOWLEDGED && alert().ack() != null && has(Circumstance.Kind.SILENCED);
    }
}

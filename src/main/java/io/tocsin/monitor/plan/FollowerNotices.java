package io.tocsin.monitor.plan;

import io.tocsin.model.Alert;
import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.LastNotification;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Takes the ring out of the notices of an alert that follows another one. Only the receivers that its leader pages are concerned:
 *
 * <pre>
 * the receiver                                         gets
 * ---------------------------------------------------  -----------------------------------------------------------------
 * keeps incidents                                      nothing, but the incident of the leader stays open for the alert
 * was told of it with another alert                    nothing, unless it would go on reading as acknowledged
 * is a call                                            nothing
 * is any other one                                     one message at a low priority, if the alert is critical
 * </pre>
 *
 * An incident, or a person who takes only calls, thus hears nothing of an alert that came late. {@link GroupState#unnamedSince} notes
 * that, so that they are paged for it after all.
 */
public final class FollowerNotices {
    private final Notices notices;
    private final StoredAlert life;
    private final StoredAlert leader;
    private final StoredAlert cause;
    private final Set<String> incidentReceivers;

    /**
     * For one follower in one step, after the notifications of its leader and its cause.
     *
     * @param leader null if it has resolved
     * @param cause its likely cause; null if it has none that is open
     */
    public FollowerNotices(Notices notices, StoredAlert leader, StoredAlert cause) {
        this.notices = notices;
        this.life = notices.life;
        this.leader = leader;
        this.cause = cause;
        this.incidentReceivers = notices.kinds.keepIncidents();
    }

    /**
     * Changes the notices, and returns what that changes of the alert.
     *
     * @param hasChanged whether the alert has a new revision, for which the history is to say who was not notified
     */
    public UnaryOperator<StoredAlert> plan(boolean hasChanged) {
        GroupState state = life.tracking().group();
        List<Notice> concerned =
                notices.all().stream().filter(this::isPagedByLeader).toList();
        boolean shares = life.link().sharesIncident() || mayShare(concerned);
        boolean unnamed = false;
        for (Notice notice : concerned) {
            String receiver = notice.receiver();
            boolean isIncident = incidentReceivers.contains(receiver);
            boolean isNews = leader != null && isNews(notice);
            if (!DeliveryPlan.callsForAction(notice.news().kind())) {
                if (isIncident
                        && shares
                        && leader != null
                        && life.alert().acknowledged()
                        && life.alert().open()
                        && leader.alert().acknowledged()) {
                    notices.withhold(receiver, "the incident is acknowledged with its first alert");
                }
            } else if ((isNews || stillReadsAsTaken(notice)) && !isIncident && !isCall(receiver)) {
                notices.quieten(receiver);
            } else if (isIncident ? shares : !(isNews && state.overdue() && isOnlyCalled(receiver))) {
                unnamed |= isNews && (isIncident || isOnlyCalled(receiver));
                notices.withhold(receiver, hasChanged ? "not sent: it is grouped with an alert that has paged" : null);
                if (isIncident) {
                    notices.countAsTold(receiver);
                }
            }
        }
        Instant since =
                unnamed && state.unnamedSince() == null && !state.overdue() ? announcedAt() : state.unnamedSince();
        return planned -> {
            StoredAlert joined = shares && !life.link().sharesIncident()
                    ? planned.with(planned.alert()
                            .in(Incident.of(planned.alert())
                                    .withId(leader.alert().incidentId())
                                    .with(planned.link().sharingIncident(true))))
                    : planned;
            return joined.with(joined.tracking().group().unnamed(since, state.overdue()));
        };
    }

    /** An alert that hours or an edit bring to PagerDuty after ten minutes has waited long enough for its incident. */
    private Instant announcedAt() {
        return notices.change.released != null
                ? notices.now
                : Collections.max(List.of(life.severeSince(), life.alert().levelSince()));
    }

    /** A colleague who passes the alert on wants somebody woken, and so do the steps of a late cause that its leader lacks. */
    private boolean isPagedByLeader(Notice notice) {
        // a problem that returns may be ahead of its leader, whose steps then have not reached the same people
        boolean waitsForLeader = life.tracking().group().paused()
                && life.tracking().escalatedTo().isEmpty();
        return notice.skipped() == null
                && notice.occasion() != Notice.Occasion.REQUEST
                && !tellsOfAStandIn(notice)
                && (notice.news().kind() != ChangeKind.ESCALATED
                        || life.tracking().group().paused())
                && (notice.audience() == null || notice.audience().team() == null)
                && (leader == null || waitsForLeader || knowsLeader(notice.receiver()));
    }

    /** A receiver whose hours have ended may still take the leader for acknowledged when it no longer is. */
    private boolean knowsLeader(String receiver) {
        LastNotification word = LastNotification.of(leader, receiver);
        return word != null
                && (word.kind() != LastNotification.Kind.TAKEN || leader.alert().acknowledged());
    }

    /**
     * Whether the alert has no incident yet, and the one of its leader is open at all receivers that it would open one at. An alert has one
     * key for all receivers, so it keeps its own if it opens an incident at a receiver that its leader does not page.
     */
    private boolean mayShare(List<Notice> concerned) {
        List<String> opened = opening(concerned);
        return !opened.isEmpty()
                && opened.containsAll(opening(notices.all()))
                && leader != null
                && leader.alert().incidentId() != null
                && leader.tracking().heard().containsAll(opened)
                && life.tracking().group().paused()
                && !life.tracking().group().overdue()
                && life.alert().id().equals(life.alert().incidentId())
                && life.tracking().heard().stream().noneMatch(incidentReceivers::contains);
    }

    private List<String> opening(Collection<Notice> some) {
        return some.stream()
                .filter(one -> one.skipped() == null
                        && DeliveryPlan.callsForAction(one.news().kind()))
                .map(Notice::receiver)
                .filter(incidentReceivers::contains)
                .toList();
    }

    /** Whether a critical alert is firing of which no message has told a receiver. */
    private boolean isNews(Notice notice) {
        String receiver = notice.receiver();
        Alert alert = life.alert();
        // whoever has last read that the alert is silenced does not know that it needs somebody again
        boolean knows = life.tracking().heard().contains(receiver)
                && notices.change.released == null
                && notice.news().kind() != ChangeKind.RAISED;
        return alert.severity() == Severity.CRITICAL
                && !alert.acknowledged()
                && !knows
                && Stream.of(leader, cause)
                        .noneMatch(other -> other != null
                                && other.phase().mayNotify()
                                && !other.alert().acknowledged()
                                && !isOnlyKnownAsTaken(other, receiver)
                                && !comesLater(other, notice)
                                && other.tracking().group().mentions().hasNamed(alert, receiver));
    }

    /**
     * Whether the message about another alert waits longer than a quiet one would, as when a hand-over has passed a waiting call on. Calls
     * and incidents have no quiet message, so they wait for that of the other alert.
     */
    private boolean comesLater(StoredAlert other, Notice notice) {
        String receiver = notice.receiver();
        PagingState.Wait wait = other.tracking().paging().waiting().get(receiver);
        return wait != null
                && !isCall(receiver)
                && !incidentReceivers.contains(receiver)
                && wait.due().isAfter(notices.now.plus(notices.audiences.own().delay(receiver)));
    }

    /** Whether the acknowledgement of a critical alert ends, and no message about its leader or its cause says so in that moment. */
    private boolean stillReadsAsTaken(Notice notice) {
        Instant ended = notices.now.truncatedTo(ChronoUnit.MICROS);
        return notice.news().kind() == ChangeKind.ACK_EXPIRED
                && leader != null
                && life.alert().severity() == Severity.CRITICAL
                && Stream.of(leader, cause)
                        .filter(other -> other != null && !other.alert().acknowledged())
                        .map(other -> other.tracking().group().mentions())
                        .noneMatch(told -> told.hasNamed(life.alert(), notice.receiver())
                                && !told.messages()
                                        .getOrDefault(notice.receiver(), Instant.MIN)
                                        .isBefore(ended));
    }

    /** A follower that is ahead of its leader tries people whom that one has not, so no other message says that they cannot be reached. */
    private boolean tellsOfAStandIn(Notice notice) {
        return notice.occasion() == Notice.Occasion.REPLACEMENT && !notices.recipients.isPersonal(notice.receiver());
    }

    /** A follower whose acknowledgement has ended may have had no message since, so that its last one still reads as handled. */
    private boolean isOnlyKnownAsTaken(StoredAlert other, String receiver) {
        Instant told = other.tracking().group().mentions().messages().get(receiver);
        return notices.change.released != null
                && other.link().follows()
                && told != null
                && told.isBefore(other.alert().levelSince().truncatedTo(ChronoUnit.MICROS));
    }

    private static boolean isCall(String receiver) {
        return ContactMethodKind.of(receiver).equals(Optional.of(ContactMethodKind.CALL));
    }

    private boolean isOnlyCalled(String receiver) {
        Optional<String> person = notices.recipients.personOf(receiver);
        return isCall(receiver)
                && notices.audiences.own().receivers().stream()
                        .noneMatch(other -> !isCall(other)
                                && notices.recipients.personOf(other).equals(person));
    }
}

package io.tocsin.monitor.plan;

import io.tocsin.model.Severity;
import io.tocsin.monitor.plan.Notice.Occasion;
import io.tocsin.oncall.Recipients;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Episode;
import io.tocsin.tracking.LastNotification;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Who is to hear what of one alert in one step. Planners add to it in turn, and {@link Addressing} reads it. A receiver gets one
 * {@link Notice} a step at most, and as a rule the first one stands.
 */
public final class Notices {
    /** The alert after the changes of the step, with the receivers that knew it before. */
    final StoredAlert life;

    /** The names that the rules route it to. */
    final Set<String> routes;

    /** The same, or for an alert that has ended, those that they routed it to until then. */
    final Set<String> lastRoutes;

    /** Whether it has gone on with an interrupted escalation in this step. A deadline does so at its own time, a little before the step ends. */
    final boolean hasResumed;

    final AlertChange change;
    final ReceiverTraits kinds;
    final Audiences audiences;
    final Recipients recipients;
    final Instant now;

    private final Map<String, Notice> byReceiver = new LinkedHashMap<>();
    private final Set<String> heard;
    private final Set<String> pagedOtherwise = new HashSet<>();
    private final Map<String, Instant> reminders;
    private PagingState paging;

    /**
     * None so far.
     *
     * @param life the alert after the changes of the step
     * @param routes the names that the rules route it to
     * @param recipients the receivers behind names; any other name is an address that is only displayed
     */
    public Notices(
            StoredAlert life,
            AlertChange change,
            Set<String> routes,
            Recipients recipients,
            ReceiverTraits kinds,
            Instant now) {
        this(life, change, routes, routes, recipients, kinds, now, now);
    }

    /**
     * The same for an alert that may have ended in the step.
     *
     * @param lastRoutes the names that the rules last routed it to while it was open
     * @param lastPlanned when the step before this one ended
     */
    public Notices(
            StoredAlert life,
            AlertChange change,
            Set<String> routes,
            Set<String> lastRoutes,
            Recipients recipients,
            ReceiverTraits kinds,
            Instant lastPlanned,
            Instant now) {
        Episode episode = life.tracking().episode();
        this.hasResumed = life.resumedAt(now)
                || episode != null
                        && episode.resumedAt() != null
                        && episode.resumedAt().isAfter(lastPlanned)
                        && episode.resumedAt().isBefore(now);
        this.lastRoutes = lastRoutes;
        this.life = life;
        this.change = change;
        this.kinds = kinds;
        this.routes = routes;
        this.recipients = recipients;
        this.now = now;
        this.audiences = new Audiences(life, routes, recipients, now);
        this.heard = new HashSet<>(life.tracking().heard());
        this.reminders = new HashMap<>(life.tracking().reminders());
        this.paging = life.tracking().paging();
    }

    /**
     * Adds a notice, unless its receiver has one. A colleague's request replaces any other, which may wait for a delay or the morning.
     * Whatever asks for an answer replaces a notice of further consequences, which only edits a message.
     */
    void add(Notice notice) {
        Notice earlier = byReceiver.get(notice.receiver());
        if (earlier == null
                || notice.occasion() == Occasion.REQUEST && earlier.occasion() != Occasion.REQUEST
                || notice.asksForAnswer() && earlier.news().reason() == ChangeReason.CONSEQUENCES) {
            put(notice);
        }
    }

    /** The same for some receivers of an audience. */
    void add(Audience audience, Set<String> receivers, Notice.News news, Occasion occasion) {
        receivers.forEach(receiver -> add(new Notice(receiver, audience, news, occasion)));
    }

    /** Adds a page that must not be lost. It takes the place of a notice that asks for no answer. */
    void addPage(Notice page) {
        if (!asksForAnswer(page.receiver())) {
            put(page);
        }
    }

    /** Adds a notice, unless its receiver has one that is sent. For example, a rise of the severity has made a silence match. */
    void addInPlaceOfSkipped(Notice notice) {
        Notice earlier = byReceiver.get(notice.receiver());
        if (earlier == null || earlier.skipped() != null) {
            put(notice);
        }
    }

    private void put(Notice notice) {
        byReceiver.put(notice.receiver(), notice);
        if (notice.skipped() == null) {
            heard.add(notice.receiver());
        }
    }

    /**
     * Takes back the notice of a receiver, as another alert pages it. It then knows no more of this one than before.
     *
     * @param why what the history says; null to leave no trace there
     */
    void withhold(String receiver, String why) {
        if (asksForAnswer(receiver)) {
            countAsPaged(receiver);
        }
        byReceiver.computeIfPresent(receiver, (any, notice) -> why == null ? null : notice.skipped(why));
        if (!life.tracking().heard().contains(receiver)) {
            heard.remove(receiver);
            // its rota must not count as told either, or the alert would not be routed there again
            heard.removeIf(name -> recipients.isOnCall(name)
                    && !life.tracking().heard().contains(name)
                    && Collections.disjoint(audiences.own().named(name).receivers(), heard));
        }
    }

    /** Makes the notice of a receiver a {@linkplain Notification#isQuiet quiet} one. */
    void quieten(String receiver) {
        countAsPaged(receiver);
        Notice.News news = new Notice.News(
                ChangeKind.FIRED, ChangeReason.CONSEQUENCES, life.alert().message());
        byReceiver.computeIfPresent(
                receiver, (any, notice) -> new Notice(receiver, notice.audience(), news, Occasion.CHANGE));
    }

    /** Counts a receiver as knowing the alert without a notice. */
    void countAsTold(String receiver) {
        heard.add(receiver);
    }

    /** Notes that a receiver which knows the alert needs no page of its own, as when its person has just passed the alert on. */
    void countAsPaged(String receiver) {
        pagedOtherwise.add(receiver);
    }

    /** Whether a receiver is paged in this step, or counts as that. */
    boolean isPaged(String receiver) {
        return asksForAnswer(receiver) || pagedOtherwise.contains(receiver);
    }

    /** The last word to a receiver before this step; null if it does not know the alert. After a release, no earlier page counts. */
    LastNotification lastWord(String receiver) {
        LastNotification word = LastNotification.of(life, receiver);
        return word == null || change.released == null ? word : word.lapsed();
    }

    /** The notice of a receiver; null if it has none. */
    Notice of(String receiver) {
        return byReceiver.get(receiver);
    }

    /** The receivers whose notice shows the alert anew with all that fails with it, so that a response there may cover those. */
    public List<String> shownTo() {
        return all().stream()
                .filter(one -> one.skipped() == null
                        && DeliveryPlan.callsForAction(one.news().kind()))
                .filter(one -> one.audience().team() == null || life.alert().node() == null)
                .filter(one -> {
                    boolean isUpdate = one.news().reason() == ChangeReason.CONSEQUENCES
                            && one.news().kind() != ChangeKind.FIRED;
                    // an open incident keeps its title
                    boolean opens = !life.tracking().heard().contains(one.receiver())
                            || one.news().kind() == ChangeKind.FIRED
                            || one.news().kind() == ChangeKind.ACK_EXPIRED;
                    return kinds.keepIncidents().contains(one.receiver())
                            ? opens
                            : !isUpdate || !kinds.isPhone().test(one.receiver());
                })
                .map(Notice::receiver)
                .toList();
    }

    /** Adds a clause to the notice that a receiver has. */
    void mention(String receiver, Notice.News clause) {
        byReceiver.computeIfPresent(receiver, (any, notice) -> notice.adding(clause.detail()));
        clause.circumstances()
                .forEach(fact -> byReceiver.computeIfPresent(receiver, (any, notice) -> notice.stating(fact)));
    }

    /** Whether a receiver has a notice that asks for an answer. */
    boolean asksForAnswer(String receiver) {
        Notice notice = byReceiver.get(receiver);
        return notice != null && notice.asksForAnswer();
    }

    /** Whether the notice of a receiver is a reminder. */
    boolean reminds(String receiver) {
        Notice notice = byReceiver.get(receiver);
        return notice != null && notice.occasion() == Occasion.REMINDER;
    }

    /** Whether a receiver gets the step of a team whose consequences are less severe than this. */
    boolean escalatesForLess(String receiver, Severity severity) {
        Notice notice = byReceiver.get(receiver);
        return notice != null
                && notice.asksForAnswer()
                && notice.news().kind() == ChangeKind.ESCALATED
                && notice.audience().severity().compareTo(severity) < 0;
    }

    Collection<Notice> all() {
        return byReceiver.values();
    }

    /** The receivers, rotas and people that know the alert, or will by these notices. */
    Set<String> heard() {
        return Collections.unmodifiableSet(heard);
    }

    /** Counts the rotas and people of an audience as told if they lead to one of some receivers, so that a hand-over notifies no one. */
    void countAsTold(Audience audience, Set<String> receivers) {
        for (String name : audience.names()) {
            if (recipients.isOnCall(name)
                    && !Collections.disjoint(audience.named(name).receivers(), receivers)) {
                heard.add(name);
            }
        }
    }

    /** Ends the reminders that earlier steps have planned for some receivers. */
    void stopReminders(Predicate<String> receivers) {
        reminders.keySet().removeIf(receivers);
    }

    /** The reminders of earlier steps that go on, by receiver. */
    Map<String, Instant> reminders() {
        return Collections.unmodifiableMap(reminders);
    }

    /** Sets on which people the alert counts from now on. */
    void countOn(PagingState others) {
        paging = others;
    }

    PagingState paging() {
        return paging;
    }
}

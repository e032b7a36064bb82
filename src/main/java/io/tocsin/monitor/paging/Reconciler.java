package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Certainty;
import io.tocsin.monitor.paging.Message.Kind;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rule 2: a receiver is paged when the ledger lacks the latest thing that is due, and the page names all alerts of the incident that are routed
 * there. It compares what is due with what was told, and never asks what has happened. So an edit of the rows, a restart or a missed moment
 * cannot lose a page.
 */
final class Reconciler {
    private final Round round;
    private final Incidents incidents;
    private final Sharing sharing;
    private final Waits waits;
    private final String receiver;
    private final boolean keepsIncidents;

    /** When the receiver was last due for each alert, if its turn has come. */
    private final Map<TrackedAlert, Instant> dues = new LinkedHashMap<>();

    /** Its pages that still ask for a response. */
    private final Set<Page> standing = new HashSet<>();

    /** The latest of those in each incident. */
    private final Map<Incidents.Id, Page> latest = new HashMap<>();

    /** @param routed the alerts that are routed to the receiver, be it only by a later step */
    Reconciler(Round round, Incidents incidents, String receiver, List<TrackedAlert> routed) {
        this.round = round;
        this.incidents = incidents;
        this.sharing = new Sharing(round, incidents);
        this.waits = new Waits(round, incidents);
        this.receiver = receiver;
        this.keepsIncidents = round.keepsIncidents(receiver);
        for (TrackedAlert alert : routed) {
            Instant due = round.dues(alert).get(receiver);
            if (due != null) {
                // PagerDuty escalates by itself, so it is due only once
                dues.put(alert, keepsIncidents ? OwnClock.FIRST : due);
            }
        }
        round.pages.stream()
                .filter(page -> page.receiver.equals(receiver) && stands(page))
                .forEach(this::noteStanding);
    }

    /** Pages for what no page pays for and nothing holds back, and then shares the pages with the rest. */
    void reconcile() {
        Map<TrackedAlert, List<TrackedAlert>> byTop =
                dues.keySet().stream().collect(Collectors.groupingBy(incidents::top));
        dues.forEach((alert, due) -> {
            LedgerEntry entry = alert.entry(receiver);
            if (alert.cover != null && !alert.muted && entry.page() == null) {
                TrackedAlert top = incidents.top(alert);
                LastWords.tellTakenByOthers(round, receiver, alert, top, byTop.get(top));
            } else if (isOwed(alert)) {
                entry = entry.owedSince() == null ? entry.withOwedSince(round.now.instant) : entry;
                alert.ledger.put(receiver, entry);
                if (!sharing.pays(latestPage(alert), alert, due) && !waits.holdBack(alert, entry, latestPage(alert))) {
                    page(alert);
                }
            }
        });
        dues.forEach((alert, due) -> {
            if (isOwed(alert) && sharing.pays(latestPage(alert), alert, due)) {
                sharing.share(latestPage(alert), alert, due);
            }
        });
    }

    private boolean isOwed(TrackedAlert alert) {
        return alert.needsResponse() && alert.failing && isUnpaid(alert);
    }

    private boolean isUnpaid(TrackedAlert alert) {
        LedgerEntry entry = alert.entry(receiver);
        if (entry.rank().isBelow(alert.rank)
                || dues.get(alert).isAfter(entry.paidUpTo()) && !sharing.leavesStepsToCause(alert)) {
            return true;
        }
        // a page that has not named the alert pays only while it stands, as a response to it leaves the alert out
        Page page = entry.page();
        return !page.hasNamed(alert) && (!standing.contains(page) || isGuessTooOld(alert, page));
    }

    /** PagerDuty may not tell us of a response, so a guess is trusted there for five minutes. */
    private boolean isGuessTooOld(TrackedAlert alert, Page page) {
        return keepsIncidents
                && incidents.root(alert) != incidents.root(round.alert(page.title))
                && !incidents.isOnlyGrouped(alert, page)
                && round.now.hasReached(alert.fired.plus(Sharing.SPAN));
    }

    private void page(TrackedAlert owed) {
        TrackedAlert title = title(owed);
        Set<TrackedAlert> own = own(owed);
        Rank worst = own.stream().map(alert -> alert.rank).reduce(Rank.NONE, Rank::max);
        Map<String, Rank> names = new HashMap<>();
        Stream.concat(own.stream(), incidents.around(owed).stream())
                .filter(alert -> isFree(alert) && !Collections.disjoint(own, incidents.chain(alert, Certainty.WAVE)))
                // a pending alert is shown at the severity of the page
                .forEach(alert -> names.put(alert.key, alert.isOpen() ? alert.rank : worst));
        Set<String> open =
                own.stream().filter(TrackedAlert::isOpen).map(one -> one.key).collect(Collectors.toSet());
        Page page = round.newPage(receiver, title.key, names, open);
        names.keySet().forEach(key -> page.tie(key, incidents.tie(round.alert(key), title)));
        round.send(page, keepsIncidents ? Kind.TRIGGER : Kind.RING, names);
        own.forEach(alert -> enter(alert, page));
        noteStanding(page);
    }

    /** A further page to a person keeps the title of the last one. Only the first page of an incident has a guess as its title. */
    private TrackedAlert title(TrackedAlert owed) {
        Page before = latestPage(owed);
        TrackedAlert start = owed;
        if (before != null && !keepsIncidents && !incidents.isOnlyGrouped(owed, before)) {
            TrackedAlert known = round.alert(before.title);
            start = known.failing && known.rank.isAtLeast(owed.rank) ? known : owed;
        }
        return incidents.chain(start, before == null ? Certainty.LIKELY : Certainty.WAVE).reversed().stream()
                .filter(cause -> isFree(cause) && cause.failing)
                .findFirst()
                .orElse(start);
    }

    /** The alerts of an incident for which a page asks the receiver, with their pending causes. */
    private Set<TrackedAlert> own(TrackedAlert owed) {
        List<TrackedAlert> linked = incidents.around(owed).stream()
                .filter(alert -> isOwn(alert) && (alert.isOpen() || incidents.followsACause(alert)))
                .toList();
        Stream<TrackedAlert> pendingCauses = linked.stream()
                .flatMap(alert -> alert.links().stream())
                .map(link -> round.alert(link.cause()))
                .filter(cause -> cause.isPending() && isOwn(cause));
        return Stream.concat(linked.stream(), pendingCauses).collect(Collectors.toSet());
    }

    private boolean isOwn(TrackedAlert alert) {
        return isFree(alert) && round.route(alert).contains(receiver);
    }

    /** Enters a new page in the ledger of one of its alerts. At PagerDuty, an alert leaves its earlier page only to ring again. */
    private void enter(TrackedAlert alert, Page page) {
        LedgerEntry entry = alert.entry(receiver);
        if (dues.containsKey(alert) && isUnpaid(alert)) {
            alert.ledger.put(receiver, LedgerEntry.paid(page, alert.rank, dues.get(alert)));
            page.rank = page.rank.max(alert.rank);
        } else if (keepsIncidents) {
            return;
        } else if (entry.page() != null) {
            alert.ledger.put(receiver, entry.withPage(page));
        }
        alert.titleTie = page.ties.get(alert.key);
    }

    private static boolean isFree(TrackedAlert alert) {
        return alert.cover == null && !alert.facts.muted();
    }

    private boolean stands(Page page) {
        return page.lastWord == null
                && !page.over
                && !round.alert(page.title).muted
                && page.own.stream().map(round::alert).noneMatch(alert -> alert.cover != null || alert.muted);
    }

    private void noteStanding(Page page) {
        standing.add(page);
        latest.put(incidents.of(round.alert(page.title)), page);
    }

    private Page latestPage(TrackedAlert alert) {
        return latest.get(incidents.of(alert));
    }
}

package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Certainty;
import io.tocsin.monitor.paging.Message.Kind;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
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
            Due due = round.dues(alert).get(receiver);
            if (due != null) {
                dues.put(alert, due.at());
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
        if (keepsIncidents) {
            repeatIncidents();
        }
    }

    /** PagerDuty escalates by itself, so a step opens no further incident. It repeats the open one, which somebody may have closed there. */
    private void repeatIncidents() {
        Map<Page, Map<String, Rank>> repeated = new LinkedHashMap<>();
        dues.forEach((alert, due) -> {
            LedgerEntry entry = alert.entry(receiver);
            if (alert.needsResponse()
                    && alert.isConfirmed()
                    && entry.rank().isAtLeast(alert.rank)
                    && due.isAfter(entry.paidUpTo())) {
                repeated.computeIfAbsent(entry.page(), _ -> new HashMap<>()).put(alert.key, alert.rank);
                alert.ledger.put(receiver, new LedgerEntry(entry.page(), entry.rank(), due, entry.paidAt(), null));
            }
        });
        repeated.forEach((page, names) -> {
            page.repeatedAt = round.now.instant;
            round.send(page, Kind.NOTE, Message.Occasion.STEP, names);
        });
    }

    private boolean isOwed(TrackedAlert alert) {
        return alert.needsResponse() && alert.isConfirmed() && isUnpaid(alert);
    }

    private boolean isUnpaid(TrackedAlert alert) {
        LedgerEntry entry = alert.entry(receiver);
        if (entry.rank().isBelow(alert.rank)
                || !keepsIncidents && dues.get(alert).isAfter(entry.paidUpTo()) && !sharing.leavesStepsToCause(alert)) {
            return true;
        }
        // a page that has not named the alert pays only while it stands, as a response to it leaves the alert out
        Page page = entry.page();
        boolean titleIsBack = page.over
                && !page.title.equals(alert.key)
                && round.alert(page.title).isConfirmed();
        return titleIsBack
                || alert.ties(entry).stream().anyMatch(this::hasLostItsTitle)
                || !page.hasNamed(alert)
                        && (!standing.contains(page) || hasLeft(alert, page) || isGuessTooOld(alert, page));
    }

    /** Whoever silences a cache is done with its page, which has also named the site. So the site needs a page of its own. */
    private boolean hasLostItsTitle(Tie tie) {
        return round.alert(tie.title()).isOpen() && !round.alert(tie.title()).needsResponse();
    }

    /** A page that has not named an alert stands for it only within one incident. */
    private boolean hasLeft(TrackedAlert alert, Page page) {
        return (keepsIncidents || !page.toldQuietly.contains(alert.key))
                && !incidents.of(alert).equals(incidents.of(round.alert(page.title)));
    }

    /** PagerDuty may not tell us of a response, so a guess is trusted there for five minutes. */
    private boolean isGuessTooOld(TrackedAlert alert, Page page) {
        return keepsIncidents
                && incidents.root(alert) != incidents.root(round.alert(page.title))
                && (incidents.root(alert) != incidents.top(alert) || !incidents.isOnlyGrouped(alert, page))
                && round.now.hasReached(alert.fired.plus(Sharing.SPAN));
    }

    private void page(TrackedAlert first) {
        // a warning that is due first must not be the title of a page for a critical alert
        TrackedAlert owed = own(first).stream()
                .filter(alert -> first.rank.isBelow(alert.rank) && dues.containsKey(alert) && isOwed(alert))
                .min(Comparator.comparing((TrackedAlert alert) -> alert.rank, Comparator.reverseOrder())
                        .thenComparingLong(alert -> alert.arrival))
                .orElse(first);
        TrackedAlert title = title(owed);
        Set<TrackedAlert> own = own(owed);
        Rank worst = own.stream().map(alert -> alert.rank).reduce(Rank.NONE, Rank::max);
        Map<String, Rank> names = new HashMap<>();
        Set<TrackedAlert> around = new HashSet<>(incidents.around(owed));
        Stream.concat(own.stream(), around.stream())
                .filter(alert -> isFree(alert) && !Collections.disjoint(own, incidents.chain(alert, Certainty.WAVE)))
                // a pending alert is shown at the severity of the page
                .forEach(alert ->
                        names.put(alert.key, alert.isPending() || !around.contains(alert) ? worst : alert.rank));
        // whoever has taken on a site, and reads that it is down because a database hangs, has read the worst of that
        // database
        List<TrackedAlert> explained = round.open.stream()
                .filter(alert -> title.isPendingAt(alert.rank) && alert.failing && alert.cover != null)
                .filter(alert -> alert.links().stream()
                        .anyMatch(link -> link.cause().equals(title.key) && link.certainty() == Certainty.LIKELY))
                .toList();
        explained.forEach(alert -> names.computeIfPresent(title.key, (_, shown) -> shown.max(alert.rank)));
        Set<String> open =
                own.stream().filter(TrackedAlert::isOpen).map(one -> one.key).collect(Collectors.toSet());
        Page page = round.newPage(receiver, title.key, names, open);
        page.explains = explained.stream()
                .map(alert -> new Tie(alert.key, incidents.recovery(title, alert)))
                .toList();
        names.keySet().forEach(key -> sharing.list(page, round.alert(key)));
        round.send(
                page,
                keepsIncidents ? Kind.TRIGGER : Kind.RING,
                round.dues(owed).get(receiver).occasion(),
                names);
        own.forEach(alert -> enter(alert, page));
        noteStanding(page);
    }

    /** A further page to a person keeps the title of the last one. Only the first page of an incident has a guess as its title. */
    private TrackedAlert title(TrackedAlert owed) {
        Page before = latestPage(owed);
        TrackedAlert start = owed;
        boolean isKnown = before != null && (before.hasShown(owed) || incidents.root(owed) != incidents.top(owed));
        if (isKnown && !keepsIncidents && !incidents.isOnlyGrouped(owed, before)) {
            TrackedAlert known = round.alert(before.title);
            start = known.failing && known.rank.isAtLeast(owed.rank) ? known : owed;
        }
        return incidents.recentCauses(start, before == null ? Certainty.LIKELY : Certainty.WAVE).reversed().stream()
                .filter(cause -> isFree(cause) && cause.failing)
                .findFirst()
                .orElse(start);
    }

    /** The alerts of an incident for which a page asks the receiver, with their pending causes. */
    private Set<TrackedAlert> own(TrackedAlert owed) {
        List<TrackedAlert> linked = incidents.around(owed).stream()
                .filter(alert -> isOwn(alert) && (alert.isOpen() || incidents.followsACause(alert)))
                .filter(alert ->
                        incidents.top(alert) == incidents.top(owed) || dues.containsKey(alert) && alert.failing)
                .toList();
        Stream<TrackedAlert> pendingCauses = linked.stream()
                .flatMap(alert -> alert.links().stream()
                        .filter(link -> link.certainty() == Certainty.LIKELY
                                ? round.alert(link.cause()).isPendingAt(alert.rank)
                                : round.alert(link.cause()).isPending())
                        .map(link -> round.alert(link.cause()))
                        .filter(this::isOwn));
        return Stream.concat(linked.stream(), pendingCauses).collect(Collectors.toSet());
    }

    private boolean isOwn(TrackedAlert alert) {
        return isFree(alert) && round.receivers(alert).contains(receiver);
    }

    /** Enters a new page in the ledger of one of its alerts. At PagerDuty, an alert leaves its earlier page only to ring again. */
    private void enter(TrackedAlert alert, Page page) {
        LedgerEntry entry = alert.entry(receiver);
        if (dues.containsKey(alert) && isUnpaid(alert)) {
            alert.ledger.put(receiver, LedgerEntry.paid(page, alert.rank, dues.get(alert)));
            page.rank = page.rank.max(alert.rank);
        } else if (!keepsIncidents && entry.page() != null) {
            alert.ledger.put(receiver, entry.withPage(page));
        }
        People.haveHeard(alert, receiver);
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

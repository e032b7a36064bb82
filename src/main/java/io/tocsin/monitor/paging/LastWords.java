package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.Message.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the last word about each page true, by quiet messages.
 *
 * <pre>
 * the alerts of the page                    a person or a chat reads  an incident is
 * ----------------------------------------  ------------------------  --------------
 * are all over                              resolved                  resolved
 * are over or calm, and the title is over   resolved                  as below
 * still fail in part, but the title not     partly resolved           as below
 * are all acknowledged, muted or over       taken                     acknowledged
 * </pre>
 */
final class LastWords {
    private LastWords() {}

    /** Compares the state of each page with the last word about it, and drops the pages that hold no open alert. */
    static void tell(Round round) {
        Map<Page, List<TrackedAlert>> members = new HashMap<>();
        for (TrackedAlert alert : round.alerts) {
            alert.ledger.values().stream()
                    .filter(entry -> entry.page() != null)
                    .forEach(entry -> members.computeIfAbsent(entry.page(), _ -> new ArrayList<>())
                            .add(alert));
        }
        for (Page page : List.copyOf(round.pages)) {
            tell(round, page, members.getOrDefault(page, List.of()));
        }
    }

    private static void tell(Round round, Page page, List<TrackedAlert> members) {
        page.over |= !round.alert(page.title).isOpen();
        boolean keepsIncidents = round.keepsIncidents(page.receiver);
        boolean isEmpty = members.stream().noneMatch(TrackedAlert::isOpen);
        Set<String> failing =
                members.stream().filter(one -> one.failing).map(one -> one.key).collect(Collectors.toSet());
        Kind word;
        if (isEmpty || page.over && !keepsIncidents) {
            word = failing.isEmpty() ? Kind.RESOLVED : Kind.PARTLY_RESOLVED;
        } else {
            word = members.stream().anyMatch(TrackedAlert::needsResponse) ? page.lastWord : Kind.TAKEN;
        }
        boolean isNews = word != page.lastWord || word == Kind.PARTLY_RESOLVED && !page.failing.containsAll(failing);
        if (page.lastWord == Kind.PARTLY_RESOLVED && word == Kind.RESOLVED) {
            // what was not back may have rung anew instead
            isNews = members.stream().anyMatch(alert -> page.failing.contains(alert.key));
        }
        // a person whose alerts have all moved on to a later page is told of their end there
        if (isNews && (keepsIncidents || !members.isEmpty())) {
            send(round, page, word, members, failing);
            page.failing = failing;
        }
        page.lastWord = word;
        for (TrackedAlert alert : members) {
            LedgerEntry entry = alert.entry(page.receiver);
            boolean isStillPaged = word == null || word == Kind.PARTLY_RESOLVED && page.failing.contains(alert.key);
            entry = isStillPaged ? entry : entry.withRank(Rank.NONE);
            alert.ledger.put(page.receiver, isEmpty ? entry.withPage(null) : entry);
        }
        if (isEmpty) {
            round.pages.remove(page);
        }
    }

    /** An alert that is still open is not called resolved, nor one taken that still asks for a response. */
    private static void send(Round round, Page page, Kind word, List<TrackedAlert> members, Set<String> failing) {
        Map<String, String> headings = new HashMap<>();
        for (TrackedAlert alert : members) {
            TrackedAlert heading = round.alert(page.headings.getOrDefault(alert.key, page.title));
            boolean isTrue = word == Kind.TAKEN ? !heading.needsResponse() : !heading.isOpen();
            headings.put(alert.key, word == Kind.PARTLY_RESOLVED ? page.title : isTrue ? heading.key : alert.key);
        }
        boolean keepsTitle = members.isEmpty() || headings.containsValue(page.title);
        String title = keepsTitle ? page.title : Collections.min(headings.values());
        round.send(new Message(
                round.now.instant, page, word, Message.Occasion.NEWS, title, ranks(members), headings, failing));
    }

    /**
     * Adds an alert that was covered before it could page to the receiver's page of its tree, so that the end of that names it. A team without
     * such a page is told once that somebody outside it has taken on its alerts.
     *
     * @param top the top of the tree of the covered alert
     * @param due all alerts of that tree for which the turn of the receiver has come
     */
    static void tellTakenByOthers(
            Round round, String receiver, TrackedAlert covered, TrackedAlert top, List<TrackedAlert> due) {
        String responder = covered.cover.response().message().page().receiver;
        boolean needsNoWord = round.receivers(covered).contains(responder) || round.keepsIncidents(receiver);
        List<TrackedAlert> taken =
                due.stream().filter(alert -> alert.cover != null).toList();
        Page page = taken.stream()
                .map(alert -> alert.entry(receiver).page())
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(() -> {
                    if (needsNoWord) {
                        return null;
                    }
                    Page quiet = round.newPage(receiver, top.key, Map.of(), Set.of());
                    quiet.lastWord = Kind.TAKEN;
                    send(round, quiet, Kind.TAKEN, taken, Set.of());
                    return quiet;
                });
        taken.stream()
                .filter(alert -> page != null && alert.entry(receiver).page() == null)
                .forEach(alert ->
                        alert.ledger.put(receiver, alert.entry(receiver).withPage(page)));
    }

    private static Map<String, Rank> ranks(List<TrackedAlert> alerts) {
        return alerts.stream().collect(Collectors.toMap(alert -> alert.key, alert -> alert.rank));
    }
}

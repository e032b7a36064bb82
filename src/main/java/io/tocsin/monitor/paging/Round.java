package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One decision about alerts that have to do with one another. {@link #decide} lists its steps. */
final class Round {
    final Now now;

    /** All its alerts in the order of their arrival, including those that are gone. */
    final List<TrackedAlert> alerts;

    /** Those that are pending or open. */
    final List<TrackedAlert> present;

    final List<TrackedAlert> open;

    /** The pages that hold its alerts, the oldest first. */
    final Set<Page> pages;

    private final Pager pager;
    private final Map<TrackedAlert, Set<String>> routes = new HashMap<>();
    private final Map<TrackedAlert, Set<String>> receivers = new HashMap<>();
    private final Map<TrackedAlert, Map<String, Due>> dues = new HashMap<>();
    private final List<Message> messages = new ArrayList<>();

    Round(Pager pager, Collection<TrackedAlert> related, Now now) {
        this.pager = pager;
        this.now = now;
        alerts = related.stream()
                .sorted(Comparator.comparingLong(alert -> alert.arrival))
                .toList();
        present = alerts.stream().filter(alert -> alert.facts != null).toList();
        open = present.stream().filter(TrackedAlert::isOpen).toList();
        pages = alerts.stream()
                .flatMap(alert -> alert.ledger.values().stream())
                .map(LedgerEntry::page)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingLong(page -> page.number))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns the messages to send, in their order. */
    List<Message> decide() {
        for (TrackedAlert alert : alerts) {
            alert.observe(
                    now,
                    alert.ties()
                            .anyMatch(tie ->
                                    tie.recovery() != null && alert(tie.title()).isOpen()));
        }
        present.forEach(alert -> Release.partFromCalmCauses(alert, this));
        open.forEach(alert -> Release.ifDue(alert, this));
        present.forEach(alert -> Release.partFromCalmCauses(alert, this));
        Incidents incidents = new Incidents(this);
        Coverage.extend(this, incidents);
        alerts.forEach(Round::voidOutdatedEntries);
        // a page that is taken or over pays for nothing, so its receiver is told that first
        LastWords.tell(this);
        byReceiver().forEach((name, routed) -> new Reconciler(this, incidents, name, routed).reconcile());
        LastWords.tell(this);
        return messages;
    }

    /** An alert is news again after a response or a silence has ended, and when it rises a second time. */
    private static void voidOutdatedEntries(TrackedAlert alert) {
        Rank limit = alert.cover != null || alert.muted ? Rank.NONE : alert.isOpen() ? alert.rank : Rank.CRITICAL;
        alert.ledger.replaceAll((_, entry) -> {
            LedgerEntry valid = limit.isBelow(entry.rank()) ? entry.withRank(limit) : entry;
            return alert.needsResponse() ? valid : valid.withOwedSince(null);
        });
    }

    private Map<String, List<TrackedAlert>> byReceiver() {
        Map<String, List<TrackedAlert>> routed = new TreeMap<>();
        for (TrackedAlert alert : present) {
            receivers(alert)
                    .forEach(name ->
                            routed.computeIfAbsent(name, _ -> new ArrayList<>()).add(alert));
        }
        return routed;
    }

    /** An alert that one of this round refers to. */
    TrackedAlert alert(String key) {
        return pager.alert(key);
    }

    /** All whom the present rows of an alert notify sooner or later. */
    Set<String> route(TrackedAlert alert) {
        return routes.computeIfAbsent(
                alert, _ -> alert.facts.rows().stream().flatMap(Row::everybody).collect(Collectors.toSet()));
    }

    /** The receivers for which those names stand at present. */
    Set<String> receivers(TrackedAlert alert) {
        return receivers.computeIfAbsent(
                alert,
                _ -> route(alert).stream()
                        .flatMap(name -> alert.facts.addressee(name).methods().stream())
                        .map(Addressee.Method::receiver)
                        .collect(Collectors.toSet()));
    }

    /** What was last due to each receiver by the clock of an alert. */
    Map<String, Due> dues(TrackedAlert alert) {
        return alert.isOpen() ? dues.computeIfAbsent(alert, _ -> People.dues(alert, now)) : Map.of();
    }

    boolean keepsIncidents(String receiver) {
        return pager.keepsIncidents(receiver);
    }

    Page newPage(String receiver, String title, Map<String, Rank> names, Set<String> own) {
        Page page = new Page(pager.nextNumber(), receiver, now.instant, title, names, own);
        pages.add(page);
        return page;
    }

    void send(Page page, Message.Kind kind, Message.Occasion occasion, Map<String, Rank> names) {
        Map<String, String> headings = new HashMap<>();
        names.keySet().forEach(key -> headings.put(key, page.headings.getOrDefault(key, page.title)));
        send(new Message(now.instant, page, kind, occasion, page.title, names, headings, Set.of()));
    }

    void send(Message message) {
        messages.add(message);
    }
}

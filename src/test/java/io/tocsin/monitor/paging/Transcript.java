package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.Message.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What has happened up to a moment, for the judges to look up. */
final class Transcript {
    /** A receiver and an alert. */
    record Pair(String name, String key) {}

    /** The seconds at which an alert has last opened, opened or risen, begun to fail and ceased to fail. */
    static final class Times {
        int opened;
        int fired;
        int began;
        Integer stopped;

        /** The longest time to recover among its links. */
        int recovery;

        /** All that it has ever been linked or grouped with. */
        final Set<String> relatives = new HashSet<>();
    }

    Moment now = Moment.BEFORE;
    Moment before = Moment.BEFORE;

    final Map<String, Times> alerts = new HashMap<>();
    final List<Message> sent = new ArrayList<>();

    /** The messages that wake somebody, by receiver. */
    final Map<String, List<Message>> loud = new HashMap<>();

    /** The last word about each page that has had one. */
    final Map<Page, Kind> words = new HashMap<>();

    /** The last message that spoke of an alert to a receiver. */
    final Map<Pair, Message> last = new HashMap<>();

    /** The severity at which a receiver was last told that an alert is open. */
    final Map<Pair, Rank> told = new HashMap<>();

    /** The alerts that have been added to an incident by a note. */
    final Set<String> noted = new HashSet<>();

    private final Map<Page, Set<String>> shown = new HashMap<>();
    private final Map<String, Set<String>> kin = new HashMap<>();

    /** @param wasOwed whether a page was owed before this moment */
    void see(Moment moment, Predicate<Pair> wasOwed) {
        before = now;
        now = moment;
        kin.clear();
        now.facts().keySet().forEach(key -> alerts.putIfAbsent(key, new Times()));
        alerts.forEach(this::see);
        now.sent().forEach(message -> see(message, wasOwed));
    }

    private void see(String key, Times times) {
        times.opened = now.isOpen(key) && !before.isOpen(key) ? now.at() : times.opened;
        times.fired = before.rank(key).compareTo(now.rank(key)) < 0 ? now.at() : times.fired;
        times.began = now.fails(key) && !before.fails(key) ? now.at() : times.began;
        if (before.fails(key) && !now.fails(key)) {
            times.stopped = now.at();
        }
        if (now.facts().containsKey(key)) {
            kin(key).stream().filter(one -> !one.equals(key)).forEach(times.relatives::add);
            times.recovery = now.facts().get(key).links().stream()
                    .mapToInt(link -> (int) link.recovery().toSeconds())
                    .max()
                    .orElse(0);
        }
    }

    private void see(Message message, Predicate<Pair> wasOwed) {
        Kind kind = message.kind();
        String name = message.page().receiver();
        sent.add(message);
        if (isLoud(message)) {
            loud.computeIfAbsent(name, _ -> new ArrayList<>()).add(message);
        } else if (kind != Kind.QUIET && kind != Kind.NOTE) {
            words.put(message.page(), kind);
        }
        message.names().forEach((key, rank) -> {
            Pair pair = new Pair(name, key);
            // an alert stays in its incident at PagerDuty, although a later one lists it too
            boolean staysInItsIncident = kind == Kind.TRIGGER
                    && last.containsKey(pair)
                    && !wasOwed.test(pair)
                    && words.get(last.get(pair).page()) != Kind.RESOLVED;
            if (!isLoud(message) || message.page().own().contains(key) && !staysInItsIncident) {
                last.put(pair, message);
            }
            if (kind != Kind.RESOLVED && kind != Kind.PARTLY_RESOLVED) {
                told.put(pair, rank == Rank.NONE ? Rank.CRITICAL : rank);
                shown.computeIfAbsent(message.page(), _ -> new HashSet<>()).add(key);
            }
            if (kind == Kind.NOTE) {
                noted.add(key);
            }
        });
    }

    static boolean isLoud(Message message) {
        return message.kind() == Kind.RING || message.kind() == Kind.TRIGGER;
    }

    List<Message> loud(String name) {
        return loud.getOrDefault(name, List.of());
    }

    /** Whether a page or a later word about it has shown an alert as open. */
    boolean shows(Message page, String key) {
        return shown.getOrDefault(page.page(), Set.of()).contains(key);
    }

    Set<String> kin(String key) {
        return kin.computeIfAbsent(key, now::kin);
    }

    Set<String> relatives(String key) {
        return alerts.get(key).relatives;
    }

    /** The alerts that have just ended or are calm, or that somebody has acknowledged or muted. */
    Set<String> settled() {
        return alerts.keySet().stream()
                .filter(key -> now.facts().containsKey(key) || before.facts().containsKey(key))
                .filter(key -> !now.fails(key) && alerts.get(key).stopped != null
                        || now.covers().containsKey(key)
                        || now.isMuted(key))
                .collect(Collectors.toSet());
    }
}

package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Certainty;
import io.tocsin.monitor.paging.AlertFacts.Link;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The trees that the links between alerts form at present. Each alert follows at most one cause, and the alerts of a tree or of an alert group
 * are an incident. Nothing is stored with an incident, so nothing is lost when trees merge or split.
 */
final class Incidents {
    /** Names an incident by its alert group, or else by the top of its tree. */
    record Id(String group, String top) {}

    private final Round round;
    private final Map<TrackedAlert, Link> followed = new HashMap<>();
    private final Map<TrackedAlert, TrackedAlert> tops = new HashMap<>();
    private final Map<Id, List<TrackedAlert>> members;

    Incidents(Round round) {
        this.round = round;
        for (TrackedAlert alert : round.present) {
            alert.links().stream()
                    .sorted(Comparator.comparing(link -> link.certainty() == Certainty.LIKELY))
                    .filter(link -> mayFollow(alert, link))
                    .findFirst()
                    .ifPresent(link -> followed.put(alert, link));
        }
        round.present.forEach(
                alert -> tops.put(alert, chain(alert, Certainty.LIKELY).getLast()));
        members = round.present.stream().collect(Collectors.groupingBy(this::of));
    }

    /** A guess may be wrong, so it counts only if the cause reaches all the people of the alert. */
    private boolean mayFollow(TrackedAlert alert, Link link) {
        TrackedAlert cause = round.alert(link.cause());
        return cause.isOpen()
                && !alert.outlasted.contains(cause.key)
                && cause.rank.isAtLeast(Rank.of(alert.facts.severity()))
                && !chain(cause, Certainty.LIKELY).contains(alert)
                && (link.certainty() != Certainty.LIKELY
                        || !cause.muted && round.route(cause).containsAll(round.route(alert)));
    }

    /** An alert and then its causes, as far as the links are at least so sure. */
    List<TrackedAlert> chain(TrackedAlert alert, Certainty atLeast) {
        List<TrackedAlert> chain = new ArrayList<>(List.of(alert));
        for (Link link = followed.get(alert);
                link != null && link.certainty().compareTo(atLeast) <= 0;
                link = followed.get(chain.getLast())) {
            chain.add(round.alert(link.cause()));
        }
        return chain;
    }

    /** The causes of which an alert is certainly a part, the nearest first. */
    Stream<TrackedAlert> certainCauses(TrackedAlert alert) {
        return chain(alert, Certainty.CERTAIN).stream().skip(1);
    }

    /** The highest cause of an alert that is no guess, or the alert itself. */
    TrackedAlert root(TrackedAlert alert) {
        return chain(alert, Certainty.WAVE).getLast();
    }

    /** The highest cause of an alert, or the alert itself; null for one that is gone. */
    TrackedAlert top(TrackedAlert alert) {
        return tops.get(alert);
    }

    boolean followsACause(TrackedAlert alert) {
        return followed.containsKey(alert);
    }

    Id of(TrackedAlert alert) {
        TrackedAlert top = top(alert);
        return top.facts.group() == null
                ? new Id(null, top.key)
                : new Id(top.facts.group().name(), null);
    }

    /** The alerts that are in one incident with an alert, including itself. */
    List<TrackedAlert> around(TrackedAlert alert) {
        return members.get(of(alert));
    }

    /** Whether an alert is in another tree than the title of a page, so that only an alert group can join them. */
    boolean isOnlyGrouped(TrackedAlert alert, Page page) {
        TrackedAlert other = top(round.alert(page.title));
        return other != null && other != top(alert);
    }

    /** How an alert depends on a title under which it is shown; null if it does not, as in a mere alert group. */
    Tie tie(TrackedAlert alert, TrackedAlert title) {
        TrackedAlert cause = top(alert) == top(title) || alert.isPending() ? title : top(alert);
        Stream<Link> back = title.links().stream().filter(link -> link.cause().equals(alert.key));
        Duration recovery = Stream.concat(alert.links().stream(), back)
                .map(Link::recovery)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return cause == alert ? null : new Tie(cause.key, recovery);
    }
}

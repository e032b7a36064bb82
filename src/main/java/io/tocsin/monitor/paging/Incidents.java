package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Certainty;
import io.tocsin.monitor.paging.AlertFacts.Link;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

    /** The same without the outages and places that have begun more than five minutes before the alert, as it is no part of their wave. */
    List<TrackedAlert> recentCauses(TrackedAlert alert, Certainty atLeast) {
        List<TrackedAlert> chain = chain(alert, atLeast);
        Instant began = chain(alert, Certainty.CERTAIN).getLast().fired;
        return IntStream.range(0, chain.size())
                .filter(i -> i == 0
                        || followed.get(chain.get(i - 1)).certainty() != Certainty.WAVE
                        || !began.isAfter(chain.get(i).fired.plus(Sharing.SPAN)))
                .mapToObj(chain::get)
                .toList();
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

    /** The title of a page, or for an alert that is only grouped with that, its own highest cause that pages. */
    String heading(TrackedAlert alert, Page page) {
        return !isOnlyGrouped(alert, page)
                ? page.title
                : chain(alert, Certainty.LIKELY).reversed().stream()
                        .filter(cause -> cause.needsResponse() && cause.failing)
                        .map(cause -> cause.key)
                        .findFirst()
                        .orElse(page.title);
    }

    /** How an alert depends on a title under which it is shown, and on its certain causes. The trees of a mere alert group do not on each other. */
    List<Tie> ties(TrackedAlert alert, TrackedAlert title) {
        TrackedAlert shownUnder = top(alert) == top(title) || alert.isPendingAt(title.rank) ? title : top(alert);
        // beside a title that is not above it, a quiet message has shown it under its own cause
        boolean isBeside = !chain(alert, Certainty.LIKELY).contains(shownUnder);
        Stream<TrackedAlert> causes = isBeside ? recentCauses(alert, Certainty.WAVE).stream() : certainCauses(alert);
        return Stream.concat(causes, Stream.of(shownUnder))
                .filter(other -> other != alert)
                .distinct()
                .map(other -> new Tie(other.key, recovery(alert, other)))
                .toList();
    }

    Duration recovery(TrackedAlert alert, TrackedAlert title) {
        if (root(alert) == root(title) && !chain(alert, Certainty.WAVE).contains(title)) {
            return null;
        }
        // behind a certain cause, only the links up to it count
        Stream<Link> own = root(alert) == root(title)
                ? chain(alert, Certainty.WAVE).stream()
                        .takeWhile(one -> one != title)
                        .map(followed::get)
                : chain(alert, Certainty.WAVE).stream().flatMap(one -> one.links().stream());
        Stream<Link> back = title.links().stream().filter(link -> link.cause().equals(alert.key));
        Duration drain = root(alert) == root(title) ? Duration.ZERO : alert.facts.drain();
        return Stream.concat(Stream.concat(own, back).map(Link::recovery), Stream.of(drain))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}

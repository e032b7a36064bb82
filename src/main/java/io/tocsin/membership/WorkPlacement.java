package io.tocsin.membership;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Decides which member does a piece of {@link Work}, given what the members say about their networks. A pure function, so members
 * that have heard the same statements agree.
 *
 * <p>Only the members count that have the most of the links which the {@linkplain Work.Kind kind of work} needs. Of these, the
 * first row that names one applies, and within a row the order of {@link Placement#ranking}:
 *
 * <ol>
 *   <li>the first member, unless it has given up something that the work needs;
 *   <li>a member that has given up nothing that the work needs, and has tried what the first one has given up;
 *   <li>a member that reaches that again;
 *   <li>the first member.
 * </ol>
 *
 * @param statements by {@code host:port}; a member that is not heard has none
 */
record WorkPlacement(Placement placement, Map<String, ReachStatement> statements) {
    /** {@code host:port} of the member that should do the work; null if there is no member. */
    String memberFor(Work work) {
        if (statements.values().stream().noneMatch(ReachStatement::movesWork)) {
            return placement.senderOf(work.placedAs());
        }
        List<String> ranked = linked(work, placement.ranking(work.placedAs()));
        if (ranked.isEmpty()) {
            return null;
        }
        String first = ranked.get(0);
        List<Long> needs = work.kind() == Work.Kind.RECEIVER
                ? List.of(ReachStatement.STORE, work.destination())
                : List.of(work.destination());
        List<Long> lacks = needs.stream().filter(of(first).givenUp()::contains).toList();
        Predicate<String> standsIn = one -> needs.stream().noneMatch(of(one).givenUp()::contains)
                && lacks.stream().allMatch(of(one)::mentions);
        Predicate<String> recovers = one -> needs.stream().noneMatch(of(one).missed()::contains)
                && lacks.stream().allMatch(of(one)::mentions);
        return ranked.stream()
                .filter(standsIn)
                .findFirst()
                .or(() -> ranked.stream().filter(recovers).findFirst())
                .orElse(first);
    }

    private List<String> linked(Work work, List<String> ranked) {
        return switch (work.kind()) {
            case RECEIVER -> ranked;
            case TARGET -> withMostLinks(ranked, owners(Collections.singleton(work.cluster())));
            case QUERIES -> withMostLinks(withMostLinks(ranked, owners(work.resultClusters())), ranked);
        };
    }

    /** One for each cluster that has an owner. */
    private List<String> owners(Collection<String> clusters) {
        return clusters.stream()
                .map(placement::ownerOf)
                .filter(Objects::nonNull)
                .toList();
    }

    /** The clusters whose owners get no results from the member that runs some queries, sorted. */
    List<String> unreachedClusters(Work queries, String member) {
        return queries.resultClusters().stream()
                .filter(cluster -> placement.ownerOf(cluster) != null && !hasLink(member, placement.ownerOf(cluster)))
                .sorted()
                .toList();
    }

    private List<String> withMostLinks(List<String> ranked, List<String> needed) {
        ToLongFunction<String> lacking =
                one -> needed.stream().filter(other -> !hasLink(one, other)).count();
        long fewest = ranked.stream().mapToLong(lacking).min().orElse(0);
        return ranked.stream().filter(one -> lacking.applyAsLong(one) == fewest).toList();
    }

    /** The word of either end is enough, as the other end may not be heard. */
    private boolean hasLink(String one, String other) {
        return !of(one).cutFrom().contains(other) && !of(other).cutFrom().contains(one);
    }

    /** What a member says. */
    ReachStatement of(String member) {
        return statements.getOrDefault(member, ReachStatement.NONE);
    }
}

package io.tocsin.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds members that differ from the majority in rules, version, clock, name or store. In a tie the oldest member is
 * right, unless its rules were {@linkplain Placement#leadingRules outvoted}. Only members that take part are checked and
 * counted: a starting one may still be refused, a draining one is about to go.
 */
final class ConsistencyCheck {
    /** A larger clock skew is reported, and the member then uses the cluster time instead of its own clock. */
    static final Duration MAX_SKEW = Duration.ofSeconds(2);

    private ConsistencyCheck() {}

    /**
     * The same members with their differences.
     *
     * @param oldestFirst the present Tocsin members
     * @param offsets by place, how far a clock is ahead of this member's; zero for this member itself
     */
    static List<MemberView> of(List<MemberView> oldestFirst, Map<String, Duration> offsets) {
        return of(oldestFirst, offsets, Set.of());
    }

    /** The same if the members at some places are outvoted. */
    static List<MemberView> of(List<MemberView> oldestFirst, Map<String, Duration> offsets, Set<String> outvoted) {
        List<MemberView> ready = oldestFirst.stream()
                .filter(one -> one.state() == MemberState.READY)
                .toList();
        String rules =
                Placement.leadingRules(ready.stream().map(MemberView::candidate).toList(), outvoted);
        String version = Placement.largestGroup(ready, MemberView::version);
        Duration reference = medianOffset(oldestFirst, offsets);
        List<MemberView> checked = new ArrayList<>();
        for (MemberView one : oldestFirst) {
            Duration offset = offsets.get(one.place());
            Duration skew = offset == null ? null : offset.minus(reference);
            Set<MemberDifference> differs = EnumSet.noneOf(MemberDifference.class);
            if (one.state() == MemberState.READY || one.state() == MemberState.AILING) {
                mark(differs, MemberDifference.RULES, !one.ruleHash().equals(rules));
                mark(differs, MemberDifference.VERSION, !one.version().equals(version));
                mark(differs, MemberDifference.CLOCK, skew != null && skew.abs().compareTo(MAX_SKEW) > 0);
                mark(
                        differs,
                        MemberDifference.NAME,
                        checked.stream().anyMatch(older -> sharesNameOfOtherHost(older, one)));
                mark(differs, MemberDifference.STORE, ready.size() > 1 && !one.shared());
            }
            checked.add(one.withDifferences(skew, differs));
        }
        return checked;
    }

    private static void mark(Set<MemberDifference> differs, MemberDifference what, boolean different) {
        if (different) {
            differs.add(what);
        }
    }

    /** Members on one host may share its name. */
    private static boolean sharesNameOfOtherHost(MemberView older, MemberView one) {
        return older.name().equals(one.name()) && !host(older).equals(host(one));
    }

    private static String host(MemberView one) {
        return one.place().substring(0, one.place().lastIndexOf(':'));
    }

    /** The median of the known clocks; of two middle ones that of the oldest member, or the one closer to it. */
    static Duration medianOffset(List<MemberView> oldestFirst, Map<String, Duration> offsets) {
        List<Duration> known = oldestFirst.stream()
                .map(one -> offsets.get(one.place()))
                .filter(Objects::nonNull)
                .toList();
        if (known.isEmpty()) {
            return Duration.ZERO;
        }
        List<Duration> sorted = known.stream().sorted().toList();
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1
                ? sorted.get(middle)
                : sorted.subList(middle - 1, middle + 1).stream()
                        .min(Comparator.comparing(one -> one.minus(known.get(0)).abs()))
                        .orElseThrow();
    }
}

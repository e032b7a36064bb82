package io.tocsin.night;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Counts what the judges find in the same nights on the monitor's own core, and on {@code monitor/paging}. */
final class CoreComparison {
    /** What is counted. A night has at most one violation of each invariant. */
    enum Count {
        LOST_PAGES,
        /** The page is missing in its time, but its receiver is called within a quarter of an hour. */
        LATE_PAGES,
        FALSE_ENDS,
        PAGES_OFF_THE_ROUTE,
        PAGES_AFTER_AN_ACKNOWLEDGEMENT,
        /** Surplus pages, and quiet messages that are wrong or missing. Their judges know only the monitor's own core. */
        OTHER_OBJECTIONS,
        RINGS,
        INCIDENTS
    }

    private static final Set<String> NO_PAGES = Set.of(
            "an end is not told",
            "a hold is cut short",
            "an alert stays open",
            "an incident stays open",
            "a silenced incident pages",
            "too few servers make an outage");

    private final Map<Count, Long> present = new EnumMap<>(Count.class);
    private final Map<Count, Long> byOwnClocks = new EnumMap<>(Count.class);

    /** Adds one play of a night. */
    void add(Night night, Transcript played, List<Violation> violations) {
        Map<Count, Long> counts = played.ownClocks ? byOwnClocks : present;
        violations.forEach(one -> counts.merge(kindOf(one, night, played), 1L, Long::sum));
        Loudness loudness = Loudness.of(played);
        counts.merge(Count.RINGS, loudness.rings(), Long::sum);
        counts.merge(Count.INCIDENTS, loudness.incidents(), Long::sum);
    }

    static Count kindOf(Violation violation, Night night, Transcript played) {
        return switch (violation.kind()) {
            case ThreePromises.LAST_WORD,
                    "an alert resolves without evidence",
                    "an outage is resolved against its readings" -> Count.FALSE_ENDS;
            case "somebody off the route is called", "the former person is called" -> Count.PAGES_OFF_THE_ROUTE;
            case "an acknowledged alert escalates" -> Count.PAGES_AFTER_AN_ACKNOWLEDGEMENT;
            case String kind when violation.unwanted() != null || NO_PAGES.contains(kind) -> Count.OTHER_OBJECTIONS;
            default -> comesLater(violation, new Manual(night, played)) ? Count.LATE_PAGES : Count.LOST_PAGES;
        };
    }

    private static boolean comesLater(Violation missing, Manual manual) {
        Span later = new Span(missing.during().until(), missing.during().until() + 15 * Span.MINUTE);
        return missing.receiver() != null
                && manual.transcript.messages.stream()
                        .anyMatch(one ->
                                one.calls() && later.contains(one.at()) && manual.wentTo(one, missing.receiver()));
    }

    @Override
    public String toString() {
        return present.isEmpty()
                ? ""
                : List.of(Count.values()).stream()
                        .map(count -> "%-32s %8d %8d%n"
                                .formatted(count, present.getOrDefault(count, 0L), byOwnClocks.getOrDefault(count, 0L)))
                        .collect(Collectors.joining("", "%-32s %8s %8s%n".formatted("", "present", "new"), ""));
    }
}

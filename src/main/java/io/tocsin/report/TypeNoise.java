package io.tocsin.report;

import io.tocsin.model.AlertKey;
import io.tocsin.model.Severity;
import io.tocsin.store.AlertSummary;
import io.tocsin.store.kept.Note;
import io.tocsin.tracking.Episode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** How much the alerts of one type have disturbed people in a period, and how often for nothing. */
final class TypeNoise {
    /** An alert that is over within this time, without anybody's help, has ended by itself. */
    static final Duration BRIEF = Duration.ofMinutes(10);

    final String alertType;

    /** All alerts of the type that fired. */
    int fired;

    /** Those that were folded under a cause. Like the silenced ones, they count for none of the figures below but the verdicts. */
    int consequences;

    /** Those that a silence or a maintenance window held back. */
    int silenced;

    /** The others, each the cause of a problem. */
    int problems;

    /** The problems about which somebody was paged, be it by the message of a consequence. */
    int paged;

    int pagedAtNight;

    /** The problems that ended within {@link #BRIEF} although nobody acted. */
    int brief;

    /** The problems that nobody acknowledged, resolved or silenced. */
    int nobodyActed;

    int markedNoise;
    int markedReal;

    /** The problems that were marked as noise, or that ended without anybody's action and were not marked as real. */
    int needless;

    int needlessPaged;
    int needlessAtNight;

    /** The id of the newest alert, preferably of a needless one. */
    String example;

    private TypeNoise(String alertType) {
        this.alertType = alertType;
    }

    /**
     * The types of alerts that fired in a period. The one to fix first is at the top: it has paged most often for nothing.
     *
     * @param problems the newest first
     * @param verdicts by the id of the alert
     */
    static List<TypeNoise> of(
            List<Problem> problems, List<Page> messages, Map<String, Note.Verdict> verdicts, Period period) {
        Set<String> paged = new HashSet<>();
        Set<String> atNight = new HashSet<>();
        for (Page page : messages) {
            if (page.woke()) {
                paged.addAll(page.message().alertIds());
                atNight.addAll(page.atNight() ? page.message().alertIds() : List.of());
            }
        }
        Map<String, TypeNoise> types = new TreeMap<>();
        // by key, when the next alert fired if somebody acted on it, or on a later one that took over from it
        Map<AlertKey, Instant> answeredReturns = new HashMap<>();
        for (Problem problem : problems) {
            boolean ignored =
                    isIgnored(problem, answeredReturns.remove(problem.alert().key()));
            if (!ignored) {
                answeredReturns.put(problem.alert().key(), problem.alert().firedAt());
            }
            boolean hasPaged = problem.alerts().anyMatch(one -> paged.contains(one.id()));
            boolean heldBack = problem.alert().isSilenced() && !hasPaged;
            problem.alerts().filter(one -> period.contains(one.firedAt())).forEach(one -> {
                TypeNoise type = types.computeIfAbsent(one.key().alertType(), TypeNoise::new);
                type.count(one, verdicts.get(one.id()));
                if (heldBack) {
                    type.silenced++;
                } else if (one != problem.alert()) {
                    type.consequences++;
                } else {
                    boolean night = hasPaged && problem.alerts().anyMatch(any -> atNight.contains(any.id()));
                    type.count(problem, verdicts.get(one.id()), hasPaged, night, ignored);
                }
            });
        }
        List<TypeNoise> sorted = new ArrayList<>(types.values());
        sorted.sort(Comparator.<TypeNoise>comparingInt(type -> type.needlessPaged)
                .thenComparingInt(type -> type.needlessAtNight)
                .thenComparingInt(type -> type.needless)
                .thenComparingInt(type -> type.problems)
                .thenComparingInt(type -> type.fired)
                .reversed());
        return sorted;
    }

    /**
     * Whether nobody acted on a problem. The first alerts of a crash loop are not ignored if somebody responds to the third.
     *
     * @param answeredReturn when the next alert of its key fired; null if there is none, or that one was ignored too
     */
    private static boolean isIgnored(Problem problem, Instant answeredReturn) {
        AlertSummary alert = problem.alert();
        boolean wentOn = answeredReturn != null
                && alert.severity() == Severity.CRITICAL
                && alert.resolvedAt() != null
                && Episode.isWithinGap(alert.resolvedAt(), answeredReturn);
        return !wentOn && problem.alerts().allMatch(one -> one.handling().actedBy() == null);
    }

    private void count(AlertSummary alert, Note.Verdict verdict) {
        fired++;
        markedNoise += verdict == Note.Verdict.NOISE ? 1 : 0;
        markedReal += verdict == Note.Verdict.REAL ? 1 : 0;
        example = example == null ? alert.id() : example;
    }

    private void count(Problem problem, Note.Verdict verdict, boolean hasPaged, boolean night, boolean ignored) {
        AlertSummary alert = problem.alert();
        boolean endedAlone = ignored && alert.resolvedAt() != null;
        problems++;
        paged += hasPaged ? 1 : 0;
        pagedAtNight += night ? 1 : 0;
        nobodyActed += ignored ? 1 : 0;
        brief += endedAlone && !alert.resolvedAt().isAfter(alert.firedAt().plus(BRIEF)) ? 1 : 0;
        if (verdict == Note.Verdict.NOISE || verdict == null && endedAlone) {
            example = needless == 0 ? alert.id() : example;
            needless++;
            needlessPaged += hasPaged ? 1 : 0;
            needlessAtNight += night ? 1 : 0;
        }
    }
}

package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Certainty;
import io.tocsin.monitor.paging.Message.Kind;
import io.tocsin.monitor.paging.Moment.Answer;
import io.tocsin.monitor.paging.Transcript.Pair;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Holds a played history against what people are promised. The judges read only {@link Moment}s, and call no decision of the pager. */
final class Judges {
    enum Promise {
        NOTHING_IS_LATE,
        NO_PAGE_IS_NEEDLESS,
        /** Everybody who is due for a critical alert hears of it within five minutes. */
        ITS_ROUTE_HEARS_OF_IT,
        RESPONSE_COVERS_WHAT_WAS_SHOWN,
        /** A critical alert that still fails has neither "resolved" as its last word, nor the response to a title that is long over. */
        FAULT_OUTLASTS_NO_RESOLUTION,
        /** Once all is repaired, each incident is resolved, and each receiver's last word is a resolution. */
        EVERY_PAGE_ENDS
    }

    /** A response that was found to cover an alert, up to a severity, from a second on. */
    private record Covered(int response, Rank rank, int since, boolean titleWasOver) {}

    private final Map<Promise, String> broken = new EnumMap<>(Promise.class);
    private final Transcript seen = new Transcript();
    private final Debts debts = new Debts(seen, this::fail);
    private final Map<String, Covered> covered = new HashMap<>();

    /** Since when each receiver has been due for a critical alert without having heard of it. */
    private Map<Pair, Integer> unheard = Map.of();

    private Judges() {}

    /** The first violation of each promise. */
    static Map<Promise, String> violations(List<Moment> moments) {
        Judges judges = new Judges();
        for (Moment moment : moments) {
            judges.seen.see(moment, judges.debts::isOwed);
            judges.debts.judge();
            judges.judgeHearing();
            judges.covered.keySet().retainAll(moment.covers().keySet());
            moment.covers().forEach(judges::judgeCover);
            judges.seen.last.forEach(judges::judgeLastWord);
        }
        judges.seen.loud.forEach(judges::judgeEnds);
        return judges.broken;
    }

    private void fail(Promise promise, String text) {
        broken.putIfAbsent(promise, seen.now.at() + ": " + text);
    }

    private boolean isCriticalFault(String key) {
        return seen.now.fails(key) && seen.now.rank(key) == Rank.CRITICAL && !seen.now.isMuted(key);
    }

    private void judgeHearing() {
        int at = seen.now.at();
        Map<Pair, Integer> still = new HashMap<>();
        debts.dues.forEach((key, names) -> {
            for (String name : isCriticalFault(key) ? names.keySet() : Set.<String>of()) {
                Pair pair = new Pair(name, key);
                boolean countsAnew = at - seen.before.at() > Play.TICK || seen.alerts.get(key).began == at;
                still.put(pair, hasHeard(pair) || countsAnew ? at : unheard.getOrDefault(pair, at));
                if (at - still.get(pair) > 300) {
                    fail(Promise.ITS_ROUTE_HEARS_OF_IT, name + " has not heard of " + key);
                }
            }
        });
        unheard = still;
    }

    private boolean hasHeard(Pair pair) {
        Answer answer = seen.now.covers().get(pair.key());
        List<Rank> ofRelatives = seen.relatives(pair.key()).stream()
                .map(one -> new Pair(pair.name(), one))
                .filter(seen.told::containsKey)
                .map(seen.told::get)
                .toList();
        boolean hasSureCause = !seen.now.causes(pair.key(), Certainty.WAVE).isEmpty();
        return seen.told.get(pair) == Rank.CRITICAL
                || debts.isLent(pair)
                || hasSureCause && ofRelatives.contains(Rank.CRITICAL)
                || answer != null
                        && (seen.told.containsKey(pair)
                                || !ofRelatives.isEmpty()
                                || SiteRow.keepsIncidents(pair.name())
                                || seen.now
                                        .route(pair.key())
                                        .contains(answer.message().page().receiver()));
    }

    private void judgeCover(String key, Answer answer) {
        Moment now = seen.now;
        if (!now.isOpen(key)) {
            return;
        }
        Message read = answer.message();
        Rank rank = now.rank(key);
        Covered was = covered.get(key);
        if (was == null || was.response != answer.number() || was.rank.compareTo(rank) < 0) {
            if (!mayCover(answer, key)) {
                fail(Promise.RESPONSE_COVERS_WHAT_WAS_SHOWN, key + " is covered by a response to " + read.names());
            }
            was = new Covered(answer.number(), rank, now.at(), !now.facts().containsKey(read.title()));
        }
        covered.put(key, new Covered(was.response, rank, was.since, was.titleWasOver));
        Rank shown =
                read.names().containsKey(key) && now.causes(key, Certainty.WAVE).isEmpty()
                        ? read.names().get(key)
                        : Collections.max(read.names().values());
        if (shown.compareTo(rank) < 0 || now.at() >= answer.until()) {
            fail(Promise.RESPONSE_COVERS_WHAT_WAS_SHOWN, key + " is worse than shown, or the response has ended");
        }
        if (!was.titleWasOver && hasOutlasted(key, read.title(), was.since)) {
            fail(Promise.FAULT_OUTLASTS_NO_RESOLUTION, key + " stays covered after the end of " + read.title());
        }
    }

    /** It was named, or one of the three exceptions applies. */
    private boolean mayCover(Answer answer, String key) {
        Moment now = seen.now;
        List<String> alike = now.facts().keySet().stream()
                .filter(one -> !one.equals(key)
                        && now.isOpen(one)
                        && answer.equals(now.covers().get(one)))
                .toList();
        Set<String> causes = now.causes(key, Certainty.WAVE);
        boolean isOfWave = seen.alerts.get(key).fired <= Moment.second(answer.message()) + 300
                && alike.stream()
                        .filter(one -> now.route(one).equals(now.route(key)))
                        .anyMatch(one ->
                                causes.contains(one) || !Collections.disjoint(causes, now.causes(one, Certainty.WAVE)));
        List<String> consequences = now.facts().keySet().stream()
                .filter(one -> now.rank(one).compareTo(now.rank(key)) >= 0 && !now.isMuted(one))
                .filter(one -> now.causes(one, Certainty.WAVE).contains(key)
                        && !now.route(one).isEmpty())
                .toList();
        return answer.message().names().getOrDefault(key, Rank.NONE).compareTo(now.rank(key)) >= 0
                || !Collections.disjoint(now.causes(key, Certainty.CERTAIN), alike)
                || isOfWave
                || !consequences.isEmpty()
                        && now.covers().keySet().containsAll(consequences)
                        && Set.of(SiteRow.DEFAULT)
                                .containsAll(now.facts().get(key).rows());
    }

    /** Whether an alert still fails on its own, three minutes after the title that was acknowledged with it has ended. */
    private boolean hasOutlasted(String key, String title, int coveredSince) {
        Moment now = seen.now;
        Set<String> relatives = new HashSet<>(seen.relatives(key));
        Integer ended = seen.alerts.get(title).stopped;
        return now.fails(key)
                && relatives.contains(title)
                && !now.isOpen(title)
                && ended != null
                && ended > coveredSince
                && now.facts().get(key).group() == null
                && relatives.stream()
                        .map(one -> seen.alerts.get(one).stopped)
                        .allMatch(stopped -> stopped == null || now.at() > stopped + 180)
                && now.causes(key, Certainty.WAVE).stream().noneMatch(now::fails)
                && now.facts().keySet().stream()
                        .noneMatch(one -> now.causes(one, Certainty.WAVE).contains(key));
    }

    private void judgeLastWord(Pair pair, Message last) {
        String key = pair.key();
        if (!isCriticalFault(key)
                || Moment.second(last) < seen.alerts.get(key).opened
                || last.names().get(key) == Rank.NONE) {
            return;
        }
        if (SiteRow.keepsIncidents(pair.name())) {
            if (seen.sent.stream()
                    .filter(one -> one.page().receiver().equals(pair.name())
                            && one.names().containsKey(key))
                    .allMatch(one -> seen.words.get(one.page()) == Kind.RESOLVED)) {
                fail(Promise.FAULT_OUTLASTS_NO_RESOLUTION, "no incident at " + pair.name() + " holds " + key);
            }
            return;
        }
        boolean readsOver = last.kind() == Kind.RESOLVED
                || last.kind() == Kind.PARTLY_RESOLVED && !last.failing().contains(key);
        boolean isPartOfAnOpenPage = debts.isPaid(pair)
                && !seen.now.causes(key, Certainty.WAVE).isEmpty()
                && seen.loud(pair.name()).stream().anyMatch(one -> !seen.words.containsKey(one.page()));
        if (readsOver && !isPartOfAnOpenPage) {
            fail(Promise.FAULT_OUTLASTS_NO_RESOLUTION, pair.name() + " last read that " + key + " is over");
        }
    }

    private void judgeEnds(String name, List<Message> pages) {
        Message last = seen.sent.reversed().stream()
                .filter(one -> one.page().receiver().equals(name))
                .findFirst()
                .orElseThrow();
        if (last.kind() != Kind.RESOLVED
                || SiteRow.keepsIncidents(name)
                        && pages.stream().anyMatch(one -> seen.words.get(one.page()) != Kind.RESOLVED)) {
            fail(Promise.EVERY_PAGE_ENDS, name + " is left with an open page");
        }
    }
}

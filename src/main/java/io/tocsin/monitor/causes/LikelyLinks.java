package io.tocsin.monitor.causes;

import io.tocsin.display.EffectsText;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.parse.CauseLink;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Statistics;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.alert.CauseChain;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.evidence.ProbePasses;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which of the likely links between alerts count, and how long an alert waits for a likely cause that is still pending. That wait is
 * all that a guess suppresses; {@code likely.AlertGroups} does the rest.
 */
public final class LikelyLinks {
    /** A probe that passes this long after the first link of a chain has stopped working does not depend on that chain. */
    private static final Duration OUTLIVES = Duration.ofMinutes(1);

    private final SessionView session;
    private final Function<String, StoredAlert> open;
    private final CauseLinks links;
    private final CauseFinder certain;
    private final FlappingCauses flapping;
    private final ProbePasses passes;

    /**
     * For the alerts of one cluster.
     *
     * @param open an open alert by its id; null if there is none
     */
    public LikelyLinks(
            SessionView session,
            Function<String, StoredAlert> open,
            CauseLinks links,
            CauseFinder certain,
            FlappingCauses flapping,
            ProbePasses passes) {
        this.session = session;
        this.open = open;
        this.links = links;
        this.certain = certain;
        this.flapping = flapping;
        this.passes = passes;
    }

    /** The open likely causes of an alert, those at the beginning of their chain first. */
    public List<StoredAlert> causes(StoredAlert life) {
        Set<String> ids = links.guesses(life.alert().id()).keySet();
        if (ids.isEmpty()) {
            return List.of();
        }
        // whatever passes once it has joined a group is recovering
        Instant passed = life.link().follows() ? null : passes.lastPass(life);
        return ids.stream()
                .map(open)
                .filter(cause -> cause != null
                        && (passed == null
                                || echoes(cause, life) && placeInChain(cause) == 0
                                || !passed.isAfter(chainStoppedAt(cause).plus(OUTLIVES))))
                .sorted(Comparator.comparing(this::placeInChain)
                        .thenComparing(StoredAlert::alert, CauseFinder.CAUSE_FIRST))
                .toList();
    }

    /**
     * The {@link #causes} that messages name. If a standby and nginx have both stopped, and neither explains the other, the site is blamed
     * on nginx alone.
     */
    public List<StoredAlert> blamed(StoredAlert life) {
        Map<String, Integer> layers =
                session.concluded().stoppedLayers(life.alert().id());
        List<StoredAlert> all = causes(life);
        if (Set.copyOf(layers.values()).size() < 2) {
            return all;
        }
        TreeMap<Integer, List<StoredAlert>> byLayer = all.stream()
                .filter(one -> !one.tracking().isNormal())
                .collect(Collectors.groupingBy(
                        one -> layers.getOrDefault(one.alert().id(), 0), TreeMap::new, Collectors.toList()));
        return all.stream()
                .filter(far ->
                        byLayer
                                .tailMap(layers.getOrDefault(far.alert().id(), Integer.MAX_VALUE), false)
                                .values()
                                .stream()
                                .flatMap(List::stream)
                                .allMatch(near -> isLessSevere(near, far.alert()) || explains(far, near)))
                .toList();
    }

    /**
     * Whether a likely cause only says that the requests of a probed site fail. That is the same fault seen from inside, and its window
     * outlasts a short recovery of the site.
     */
    public static boolean echoes(StoredAlert cause, StoredAlert consequence) {
        return EffectsText.isAboutAProbe(consequence.alert())
                && cause.alert().alertType().endsWith("_http_errors");
    }

    /** Whether a likely cause of an alert has stopped by a fault of its own. */
    public boolean hasStopped(StoredAlert cause, StoredAlert consequence) {
        return session.concluded()
                .stoppedLayers(consequence.alert().id())
                .containsKey(cause.alert().id());
    }

    /** The open alerts of which one is a likely cause, in the order of their ids. */
    public List<StoredAlert> consequences(StoredAlert cause) {
        return session.concluded().likelyConsequences(cause.alert().id()).stream()
                .sorted()
                .map(open)
                .filter(life -> life != null && explains(cause, life))
                .toList();
    }

    /** Whether one alert is a likely cause of another. */
    public boolean explains(StoredAlert cause, StoredAlert consequence) {
        return causes(consequence).stream()
                .anyMatch(one -> one.alert().id().equals(cause.alert().id()));
    }

    /** A number that is higher the further up its chain an alert is, as a site has more causes than its proxy. */
    public int placeInChain(StoredAlert life) {
        return session.concluded().likelyLinks(life.alert().id()).size();
    }

    /**
     * The longest {@code @wait_after_cause} of the likely links of an alert; null if none has one. The errors of a proxy are the cause of a
     * failing site, and their window has to drain all the same, so such an alert also takes the wait of its consequences.
     */
    public Duration waitAfterCause(StoredAlert life) {
        String id = life.alert().id();
        Stream<CauseLink> below = AlertEvidence.facts(life).stream().anyMatch(Statistics.class::isInstance)
                ? session.concluded().likelyConsequences(id).stream()
                        .map(one -> session.concluded().likelyLinks(one).get(id))
                : Stream.empty();
        return Stream.concat(session.concluded().likelyLinks(id).values().stream(), below)
                .map(CauseLink::waitAfterCause)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    /** When the first link of the chain that leads to an alert stopped working. */
    private Instant chainStoppedAt(StoredAlert last) {
        Instant first = stoppedAt(last);
        Set<String> seen = new HashSet<>(Set.of(last.alert().id()));
        Deque<String> next = new ArrayDeque<>(seen);
        while (!next.isEmpty()) {
            for (String id : session.concluded().likelyLinks(next.poll()).keySet()) {
                StoredAlert cause = seen.add(id) ? open.apply(id) : null;
                if (cause != null) {
                    first = Deadlines.earliest(first, stoppedAt(cause));
                    next.add(id);
                }
            }
        }
        return first;
    }

    /** The alert about a disk may be days old, so its present severity counts, or a change of its subject such as {@code disk_filled}. */
    private Instant stoppedAt(StoredAlert cause) {
        Alert alert = cause.alert();
        Instant severe = cause.tracking().holds().stream()
                .filter(hold -> hold.severity().compareTo(alert.severity()) >= 0)
                .map(LifecycleState.Hold::since)
                .max(Comparator.naturalOrder())
                .orElse(alert.since());
        return Stream.ofNullable(alert.node())
                .flatMap(node -> session.alertsAbout(node).stream())
                .map(open)
                .filter(other -> other != null
                        && other.alert().change()
                        && other.alert().subject().equals(alert.subject()))
                .map(change -> change.alert().since())
                .reduce(severe, (one, other) -> one.isAfter(other) ? one : other);
    }

    /** The wait of an alert that has fired for a likely cause, for which people may soon be paged; null if it does not wait. */
    Suppression awaited(StoredAlert life, Predicate<Alert> silenced, Instant now) {
        Alert alert = life.alert();
        if (life.link().follows() || CauseFinder.wasAnnounced(life, now)) {
            return null;
        }
        StoredAlert awaited = null;
        for (StoredAlert cause : blamed(life)) {
            CauseChain chain = CauseChain.from(cause, open);
            if (chain.members().stream()
                    .map(StoredAlert::alert)
                    .anyMatch(one ->
                            one.id().equals(alert.id()) || silenced.test(one) || certain.isHiddenForEverybody(one))) {
                continue;
            }
            if (!isComing(chain.top(), alert)) {
                if (chain.top().phase() == AlertPhase.ACTIVE && !isLessSevere(chain.top(), alert)) {
                    return null;
                }
            } else if (awaited == null && !explains(life, cause)) {
                // of two reports of one fault, the first has no reason to wait for the second
                awaited = cause;
            }
        }
        Instant until = awaited == null ? now : endOfWait(alert);
        return until.isAfter(now)
                ? new Suppression(
                        Suppression.Kind.POSSIBLE_CONSEQUENCE,
                        awaited.alert().id(),
                        null,
                        Incident.name(awaited.alert()),
                        now,
                        until,
                        null,
                        true,
                        null)
                : null;
    }

    /** Whether people may soon be paged for a cause, but are not yet. */
    private boolean isComing(StoredAlert cause, Alert alert) {
        if (cause.alert().state() == AlertState.PENDING
                || isLessSevere(cause, alert)
                || flapping.countsAsPending(cause)) {
            return !cause.alert().stale()
                    && cause.tracking().holds().stream()
                            .anyMatch(hold -> hold.severity().compareTo(alert.severity()) >= 0);
        }
        Suppression held = cause.alert().suppression();
        return held != null && held.kind() == Suppression.Kind.POSSIBLE_CONSEQUENCE;
    }

    /** Whether an alert has waited for a cause for which people are paged now. */
    boolean hasWaitedFor(StoredAlert life) {
        StoredAlert cause = open.apply(life.alert().suppression().id());
        return cause != null && !isComing(CauseChain.from(cause, open).top(), life.alert());
    }

    private static boolean isLessSevere(StoredAlert cause, Alert alert) {
        return cause.alert().severity().compareTo(alert.severity()) < 0;
    }

    /** An alert waits no longer than the alerts may that wait for it, so the waits of a chain do not add up. */
    private Instant endOfWait(Alert alert) {
        Instant until = CauseFinder.endOfWait(alert);
        Set<String> seen = new HashSet<>();
        Deque<String> next = new ArrayDeque<>(below(alert.id()));
        while (!next.isEmpty()) {
            StoredAlert life = open.apply(next.poll());
            Suppression held = life == null ? null : life.alert().suppression();
            if (held != null
                    && held.isByAlert()
                    && life.tracking().heard().isEmpty()
                    && seen.add(life.alert().id())) {
                until = Deadlines.earliest(until, CauseFinder.endOfWait(life.alert()));
                next.addAll(below(life.alert().id()));
            }
        }
        return until;
    }

    private List<String> below(String causeId) {
        return Stream.of(
                        session.concluded().consequences(causeId),
                        session.concluded().likelyConsequences(causeId))
                .flatMap(Set::stream)
                .toList();
    }
}

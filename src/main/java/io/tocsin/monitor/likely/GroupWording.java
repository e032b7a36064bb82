package io.tocsin.monitor.likely;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertNames;
import io.tocsin.model.AlertPhase;
import io.tocsin.model.AlertState;
import io.tocsin.model.EffectsText;
import io.tocsin.model.GroupLink;
import io.tocsin.model.GroupState;
import io.tocsin.model.Incident;
import io.tocsin.model.Life;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.ShownAlert;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.causes.LikelyLinks;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.monitor.registry.AlertFollower;
import io.tocsin.monitor.registry.AlertRegistry;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Says which other alerts of its fault the messages about an alert name, also the last one. */
public final class GroupWording implements AlertFollower {
    private static final String DOWN = " is down";

    private final AlertRegistry alerts;
    private final SessionView session;
    private final LikelyLinks links;
    private final GroupAgenda agenda;

    /** For the alerts of one cluster. */
    public GroupWording(AlertRegistry alerts, SessionView session, LikelyLinks links, GroupAgenda agenda) {
        this.alerts = alerts;
        this.session = session;
        this.links = links;
        this.agenda = agenda;
    }

    /**
     * The alerts that fail with one, in the order of their chain: its likely consequences, and those that follow it. Its own likely cause
     * has a line of its own. A consequence counts while it is pending, as Redis may fire a few seconds before its site.
     */
    public List<Alert> effects(Life life) {
        String id = life.alert().id();
        List<Life> followers = agenda.dependents(id);
        if (!life.phase().mayNotify()
                || followers.isEmpty() && !session.concluded().hasGuessed()) {
            return List.of();
        }
        Set<String> seen = new HashSet<>(Set.of(id));
        Stream.ofNullable(life.link().causeId()).forEach(seen::add);
        List<Life> effects = new ArrayList<>();
        Deque<Life> next = new ArrayDeque<>(List.of(life));
        while (!next.isEmpty()) {
            Life cause = next.poll();
            for (Life one : links.consequences(cause)) {
                if (isEffect(one, life.alert()) && seen.add(one.alert().id())) {
                    effects.add(one);
                    next.add(one);
                }
            }
            session.concluded().consequences(cause.alert().id()).stream()
                    .map(alerts::life)
                    .filter(one -> one != null
                            && Suppression.isConsequence(one.alert())
                            && seen.add(one.alert().id()))
                    .forEach(next::add);
        }
        followers.stream()
                .filter(one -> id.equals(one.link().leaderId())
                        && !one.tracking().isNormal()
                        && seen.add(one.alert().id()))
                .forEach(effects::add);
        effects.sort(Comparator.comparing(links::placeInChain).thenComparing(Life.OLDEST_FIRST));
        return effects.stream().map(Life::alert).toList();
    }

    private boolean isEffect(Life one, Alert cause) {
        Alert alert = one.alert();
        if (alert.state() == AlertState.PENDING) {
            return !alert.stale()
                    && alert.severity().compareTo(cause.severity()) <= 0
                    && !Rules.wasSent(alert)
                    && session.concluded().causes(alert.id()).isEmpty();
        }
        return !one.tracking().isNormal()
                && (one.phase().mayNotify() || alert.suppression().likely());
    }

    /** The alerts that a message about one names or counts beside itself. */
    public List<ShownAlert> named(Life life) {
        return Stream.concat(
                        effects(life).stream(),
                        Stream.ofNullable(alerts.life(life.link().causeId())).map(Life::alert))
                .map(ShownAlert::of)
                .toList();
    }

    /** Has the resolution of an alert name the critical alerts of its fault that still fail, so that it does not read as the end of all. */
    @Override
    public Life ending(Life life, Instant now) {
        if (life.alert().firedAt() == null
                || !session.concluded().hasGuessed()
                        && life.link().equals(GroupLink.NONE)
                        && life.tracking().group().mentions().named().isEmpty()) {
            return life;
        }
        Stream<Life> above = Stream.of(life.link().causeId(), life.link().leaderId())
                .map(alerts::life)
                .filter(Objects::nonNull);
        Stream<Life> below = Stream.concat(
                session.concluded().likelyConsequences(life.alert().id()).stream()
                        .sorted()
                        .map(alerts::life)
                        .filter(one -> one != null && one.link().causeId() != null),
                agenda.dependents(life.alert().id()).stream());
        // their links may have ended before the alert, but whoever has read its messages does not know that
        Stream<Life> named = life.tracking().group().mentions().named().keySet().stream()
                .map(one -> alerts.life(new AlertKey(life.alert().cluster(), one.type(), one.subject())))
                .filter(one -> one != null && one.alert().state() != AlertState.PENDING)
                .sorted(Life.OLDEST_FIRST);
        List<Life> failing = Stream.of(above, below, named)
                .flatMap(some -> some)
                .filter(one -> one.alert().severity() == Severity.CRITICAL
                        && (one.phase().mayNotify()
                                || staysQuietAfterItsSilence(one.alert())
                                || failsByItself(one.alert(), life.alert()))
                        && !one.tracking().isNormal())
                .distinct()
                .sorted(Comparator.comparing(links::placeInChain).reversed())
                .toList();
        if (failing.isEmpty()) {
            return life;
        }
        boolean waits = agenda.dependents(life.alert().id()).stream()
                .anyMatch(one -> pagesAfter(one, life) && failing.contains(one));
        // the servers that an outage has named already say more than the sites on them
        String text = Objects.requireNonNullElseGet(
                life.link().afterword(),
                () -> EffectsText.notBack(failing.stream().map(Life::alert).toList(), life.alert()));
        return life.with(life.link().endingWith(waits ? text + ". You are notified again if that lasts" : text));
    }

    private static boolean staysQuietAfterItsSilence(Alert held) {
        return held.acknowledged() && !held.suppression().isByAlert();
    }

    /** What failed before its servers were lost, and does so after their return, pages again, but hours may send that to other people. */
    private static boolean failsByItself(Alert held, Alert ended) {
        return SeveralNodes.isAboutSeveral(ended)
                && Suppression.isConsequence(held)
                && held.since().isBefore(ended.since())
                && held.node() != null
                && !SeveralNodes.isLoss(held)
                && !held.stale()
                && !Rules.wasSent(held);
    }

    private static boolean pagesAfter(Life dependent, Life ended) {
        return !dependent.alert().acknowledged()
                || new GroupState.Cover(ended.alert().id(), true)
                        .equals(dependent.tracking().group().cover());
    }

    /**
     * Why an alert pages after a repair: {@code Redis is back. shop still fails}.
     *
     * @param cause its likely cause; null if that has resolved, or it has none
     */
    static String afterRepair(Life life, Life cause) {
        String said = life.link().cause();
        String over;
        if (said == null
                || cause != null
                        && cause.phase() == AlertPhase.ACTIVE
                        && !cause.link().follows()
                        && cause.alert().severity() == life.alert().severity()) {
            over = "The alert that has paged for this one no longer does";
        } else {
            over = said.contains(DOWN) ? said.replace(DOWN, " is back") : "Its likely cause is over (" + said + ")";
        }
        return over + ". " + EffectsText.stillFails(life.alert());
    }

    /** One alert for a reader of another: {@code redis down on n1}. */
    static String name(Alert other, Alert reading) {
        return AlertNames.of(Incident.name(other), reading);
    }
}

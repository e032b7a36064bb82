package io.tocsin.monitor.likely;

import io.tocsin.display.EffectsText;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertNames;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Rules;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.causes.LikelyLinks;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.MentionedAlerts;
import io.tocsin.tracking.ShownAlert;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Says which other alerts of its fault the messages about an alert name. */
public final class GroupWording {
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
     * The alerts that fail with one, in the order of their chain: its likely consequences and pending causes, and those that follow it. Its own likely cause
     * has a line of its own. A consequence counts while it is pending, as Redis may fire a few seconds before its site.
     */
    public List<Alert> effects(StoredAlert life) {
        String id = life.alert().id();
        List<StoredAlert> followers = agenda.dependents(id);
        if (!life.phase().mayNotify()
                || followers.isEmpty() && !session.concluded().hasGuessed()) {
            return List.of();
        }
        Set<String> seen = new HashSet<>(Set.of(id));
        Stream.ofNullable(life.link().causeId()).forEach(seen::add);
        List<StoredAlert> effects = new ArrayList<>();
        Deque<StoredAlert> next = new ArrayDeque<>(List.of(life));
        while (!next.isEmpty()) {
            StoredAlert cause = next.poll();
            for (StoredAlert one : links.consequences(cause)) {
                if (isEffect(one, life.alert())
                        && isBlamed(cause, one)
                        && seen.add(one.alert().id())) {
                    effects.add(one);
                    next.add(one);
                }
            }
            links.causes(cause).stream()
                    .filter(one -> isQuietEcho(one, cause)
                            && isEffect(one, life.alert())
                            && seen.add(one.alert().id()))
                    .forEach(effects::add);
            session.concluded().consequences(cause.alert().id()).stream()
                    .map(alerts::life)
                    .filter(one -> one != null
                            && Suppression.isConsequence(one.alert())
                            && seen.add(one.alert().id()))
                    .forEach(next::add);
        }
        pendingCauses(life).filter(one -> seen.add(one.alert().id())).forEach(effects::add);
        followers.stream()
                .filter(one -> id.equals(one.link().leaderId())
                        && !one.tracking().isNormal()
                        && seen.add(one.alert().id()))
                .forEach(effects::add);
        effects.sort(Comparator.comparing(links::placeInChain).thenComparing(StoredAlert.OLDEST_FIRST));
        return effects.stream().map(StoredAlert::alert).toList();
    }

    /** That requests fail does not say why a site is down. Unless they have a page of their own, they are only named beside it. */
    static boolean isQuietEcho(StoredAlert cause, StoredAlert site) {
        return LikelyLinks.echoes(cause, site)
                && (cause.alert().state() == AlertState.PENDING || cause.link().follows());
    }

    private boolean isBlamed(StoredAlert cause, StoredAlert consequence) {
        return links.blamed(consequence).stream()
                .anyMatch(one -> one.alert().id().equals(cause.alert().id()));
    }

    /** The likely causes that messages about an alert name although they have not fired. */
    Stream<StoredAlert> pendingCauses(StoredAlert life) {
        return links.blamed(life).stream()
                .filter(one -> one.alert().state() == AlertState.PENDING
                        && isEffect(one, life.alert())
                        && !links.explains(life, one));
    }

    private boolean isEffect(StoredAlert one, Alert cause) {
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

    /**
     * The alerts that a message about one names or counts beside itself. One that is pending has no severity for its reader yet, and so is
     * shown with that of the message.
     */
    public List<ShownAlert> named(StoredAlert life) {
        return Stream.concat(
                        effects(life).stream(),
                        Stream.ofNullable(alerts.life(life.link().causeId())).map(StoredAlert::alert))
                .map(one -> one.state() == AlertState.PENDING
                        ? new ShownAlert(
                                one.alertType(), one.subject(), life.alert().severity())
                        : ShownAlert.of(one))
                .toList();
    }

    /**
     * The mentions of an alert that still count when a further message names some alerts. A site that has recovered, fails again and is left
     * out this time does not, as the reader may have seen only this message. Neither does one that is over at present,
     * if the message is the first for one of its receivers. One that is open and left out counts only for those who were told before.
     * Servers that return count by their waves instead.
     */
    public MentionedAlerts stillMentioned(
            StoredAlert life, Collection<ShownAlert> named, Collection<String> receivers, Instant now) {
        MentionedAlerts mentions = life.tracking().group().mentions();
        if (mentions.wentOnlyTo(RowRouting.LOG)) {
            // nobody has read what the log got during the delay of a row
            return mentions.without((one, at) -> life.alert().node() != null && !named.contains(one));
        }
        // a message that still waits is replaced by this one
        List<String> newReaders = receivers.stream()
                .filter(one -> !mentions.messages().containsKey(one)
                        || Stream.ofNullable(life.tracking().paging().waiting().get(one))
                                .anyMatch(wait -> !wait.due().isBefore(now)))
                .toList();
        Set<ShownAlert> again = Set.copyOf(named);
        boolean hasWaves = life.alert().node() == null;
        MentionedAlerts current = hasWaves
                ? mentions
                : mentions.without((one, at) -> {
                    StoredAlert present = present(life, one);
                    boolean isOutdated = present == null ? !newReaders.isEmpty() : beganAfter(present, at);
                    return isOutdated && !again.contains(one);
                });
        return current.leavingOut(newReaders, one -> {
            StoredAlert present = present(life, one);
            return present != null && !again.contains(one) && (!hasWaves || isHeldBack(present));
        });
    }

    /** The open alert that a mention in the messages about another one is about; null if there is none. */
    private StoredAlert present(StoredAlert life, ShownAlert mention) {
        return alerts.life(new AlertKey(life.alert().cluster(), mention.type(), mention.subject()));
    }

    private static boolean beganAfter(StoredAlert life, Instant at) {
        return life.alert().since().truncatedTo(ChronoUnit.MICROS).isAfter(at);
    }

    private static boolean isHeldBack(StoredAlert life) {
        return life.alert().suppression() != null && !SeveralNodes.isLoss(life.alert());
    }

    /**
     * Why an alert pages after a repair: {@code Redis is back. shop still fails}.
     *
     * @param cause its likely cause; null if that has resolved, or it has none
     */
    static String afterRepair(StoredAlert life, StoredAlert cause) {
        String said = life.link().cause();
        String over;
        if (said == null
                || cause != null
                        && cause.phase() == AlertPhase.ACTIVE
                        && !cause.link().follows()
                        && cause.alert().severity() == life.alert().severity()) {
            over = "Only a part of the fault is repaired";
        } else {
            over = said.contains(DOWN) ? said.replace(DOWN, " is back") : "A related fault is over (" + said + ")";
        }
        return over + ". " + EffectsText.stillFails(life.alert());
    }

    /** One alert for a reader of another: {@code redis down on n1}. */
    static String name(Alert other, Alert reading) {
        return AlertNames.of(Incident.name(other), reading);
    }
}

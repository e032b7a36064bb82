package io.tocsin.monitor.likely;

import io.tocsin.display.EffectsText;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.causes.LikelyLinks;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.ShownAlert;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Chooses the cause that follows "Probably because", and has people told of one that turns up after their page and is still pending. */
final class CauseNaming {
    /** Most causes fire or lapse within this time. */
    private static final Duration PENDING_FOR = Duration.ofSeconds(30);

    private final AlertRegistry alerts;
    private final GroupAgenda agenda;
    private final LikelyLinks links;
    private final GroupWording wording;

    CauseNaming(AlertRegistry alerts, GroupAgenda agenda, LikelyLinks links, GroupWording wording) {
        this.alerts = alerts;
        this.agenda = agenda;
        this.links = links;
        this.wording = wording;
    }

    /** Notes the likely cause of an alert for its messages, whether the two are in one group or not. */
    void nameCause(StoredAlert life, TransitionCause trigger, Instant now) {
        List<StoredAlert> pending = wording.pendingCauses(life).toList();
        StoredAlert cause = links.blamed(life).stream()
                .filter(one -> (one.alert().state() != AlertState.PENDING || pending.contains(one))
                        && !GroupWording.isQuietEcho(one, life)
                        && (!one.tracking().isNormal()
                                || one.alert().id().equals(life.link().causeId()))
                        && (!links.explains(life, one)
                                || one.alert().id().equals(life.link().leaderId())))
                .min(Comparator.comparing(links::placeInChain)
                        .thenComparing(one -> one.alert().severity(), Comparator.reverseOrder())
                        .thenComparing(pending::contains)
                        .thenComparing(one -> Suppression.isConsequence(one.alert()))
                        .thenComparing(
                                one -> !one.alert().id().equals(life.link().causeId())))
                .orElse(null);
        String causeId = cause == null ? null : cause.alert().id();
        // the message after a repair names the cause that is over
        if (Objects.equals(causeId, life.link().causeId())
                || life.tracking().group().repair() != null) {
            return;
        }
        if (cause == null) {
            alerts.replaceAndStore(life.with(life.link().withCause(null, null)));
        } else {
            StoredAlert named = life.with(life.link().withCause(causeId, EffectsText.of(cause.alert(), life.alert())));
            alerts.commandQuietly(
                    named, new Signal.Reroute("probably because of " + Incident.name(cause.alert()), trigger), now);
        }
    }

    /**
     * Has the receivers of an alert that has paged told quietly of a cause that is still pending, such as a lock with a
     * hold of five minutes.
     *
     * @return when to call it again; null if nothing waits
     */
    Instant tellPendingCause(StoredAlert life, TransitionCause trigger, Instant now) {
        StoredAlert cause = alerts.life(life.link().causeId());
        if (cause == null
                || cause.alert().state() != AlertState.PENDING
                || life.link().follows()
                || agenda.isFresh(life)
                || life.alert().severity() != Severity.CRITICAL
                || life.phase() != AlertPhase.ACTIVE
                || ShownAlert.of(cause.alert())
                        .orWorse()
                        .anyMatch(life.tracking().group().mentions().named()::containsKey)) {
            return null;
        }
        Instant due = cause.alert().since().plus(PENDING_FOR);
        if (due.isAfter(now)) {
            return due;
        }
        if (agenda.tellCause(life.alert().id())) {
            alerts.commandQuietly(
                    life,
                    new Signal.Reroute("its likely cause is pending: " + Incident.name(cause.alert()), trigger),
                    now);
        }
        return null;
    }
}

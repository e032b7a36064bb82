package io.tocsin.monitor.earlier;

import io.tocsin.display.EffectsText;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertNames;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Incident;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.alert.CauseChain;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.ShownAlert;
import io.tocsin.tracking.StoredAlert;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns the alerts that 0.2.0 has stored as suppressed by a likely cause into followers. They count as named, and an acknowledgement that
 * has held them back goes on covering them, so an upgrade pages nobody for a fault that people know.
 */
public final class StoredGuesses {
    private StoredGuesses() {}

    /** The same open alerts, in the same order. */
    public static List<StoredAlert> asGroups(List<StoredAlert> open) {
        if (open.stream().map(StoredAlert::alert).noneMatch(Suppression::isLikelyConsequence)) {
            return open;
        }
        Map<String, StoredAlert> stored = new LinkedHashMap<>();
        open.forEach(life -> stored.put(life.alert().id(), life));
        Map<String, StoredAlert> converted = new LinkedHashMap<>(stored);
        for (StoredAlert life : open) {
            if (Suppression.isLikelyConsequence(life.alert())) {
                StoredAlert top = CauseChain.from(life, stored::get).top();
                converted.put(life.alert().id(), following(life, top == life ? null : top));
                converted.computeIfPresent(
                        top.alert().id(), (id, leader) -> top == life ? leader : naming(leader, life.alert()));
            }
        }
        return List.copyOf(converted.values());
    }

    /** @param leader null if the cause has resolved */
    private static StoredAlert following(StoredAlert life, StoredAlert leader) {
        Alert alert = life.alert();
        Suppression held = alert.suppression();
        String leaderId = leader == null ? held.id() : leader.alert().id();
        String cause = leader == null ? AlertNames.of(held.comment(), alert) : EffectsText.of(leader.alert(), alert);
        Incident old = Incident.of(alert);
        // it has given its incident to the cause, or has never had one
        String incident = old.id() == null ? alert.id() + "." + (alert.revision() + 1) : old.id();
        Alert free = alert.suppressed(null)
                .in(new Incident(
                        incident,
                        old.consequences(),
                        old.more(),
                        old.continues(),
                        null,
                        old.teamAcks(),
                        old.effects(),
                        GroupLink.NONE.withCause(leaderId, cause).following(leaderId)));
        GroupState state = GroupState.NONE.pausing(true).waitingAfter(held.waitAfter());
        if (held.awaitsReading()) {
            state = state.waiting(new GroupState.Repair(held.since(), held.until(), GroupState.Repair.NEVER));
        }
        Ack ack = leader == null ? null : ackFor(alert, leader);
        return ack == null || alert.acknowledged() && old.continuedBy() == null
                ? life.with(free).with(state)
                : life.with(free.acknowledged(ack)).with(state.answered(null, new GroupState.Cover(leaderId, true)));
    }

    /** That of the whole cause, or of the team for which the alert stands, or of all its teams; null if there is none. */
    private static Ack ackFor(Alert alert, StoredAlert cause) {
        List<AffectedTeam> teams = cause.tracking().affected().stream()
                .filter(AffectedTeam::running)
                .toList();
        boolean all = teams.stream().allMatch(AffectedTeam::hasOwnAck)
                && cause.alert().escalationPaused();
        return cause.alert().acknowledged()
                ? cause.alert().ack()
                : teams.stream()
                        .filter(team -> team.hasOwnAck()
                                && (all || team.route().consequenceId().equals(alert.id())))
                        .map(AffectedTeam::ack)
                        .findFirst()
                        .orElse(null);
    }

    private static StoredAlert naming(StoredAlert leader, Alert follower) {
        GroupState state = leader.tracking().group();
        return leader.with(state.with(state.mentions()
                .after(
                        leader.tracking().heard(),
                        List.of(ShownAlert.of(follower)),
                        follower.suppression().since())));
    }
}

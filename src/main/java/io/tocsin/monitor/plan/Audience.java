package io.tocsin.monitor.plan;

import io.tocsin.model.AffectedTeam;
import io.tocsin.model.AlertState;
import io.tocsin.model.Life;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Names from which an alert waits for an acknowledgement: those of its own route, or those of a team that it affects.
 *
 * @param severity how severe the alert is for them
 * @param team null for the own route
 */
public record Audience(Set<String> names, Severity severity, AffectedTeam team) {
    /**
     * Those of an alert, the most severe first; none unless it fires and may notify.
     *
     * @param routes the names that the rules route it to
     */
    public static List<Audience> of(Life life, Set<String> routes) {
        Suppression suppression = life.alert().suppression();
        if (life.alert().state() != AlertState.FIRING
                || suppression != null && suppression.kind() != Suppression.Kind.FLAPPING) {
            return List.of();
        }
        Set<String> own = new TreeSet<>(routes);
        own.addAll(life.tracking().escalatedTo());
        List<Audience> all = new ArrayList<>();
        if (!life.alert().escalationPaused()) {
            all.add(new Audience(own, life.alert().severity(), null));
        }
        life.tracking().affected().stream()
                .filter(AffectedTeam::waitsForAnswer)
                .forEach(team -> all.add(new Audience(
                        new TreeSet<>(team.calledNames()), team.route().severity(), team)));
        all.sort(Comparator.comparing(Audience::severity).reversed());
        return all;
    }
}

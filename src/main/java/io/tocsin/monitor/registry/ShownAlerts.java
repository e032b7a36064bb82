package io.tocsin.monitor.registry;

import io.tocsin.evaluate.RuleSession;
import io.tocsin.model.Alert;
import io.tocsin.model.Suppression;
import io.tocsin.tracking.StoredAlert;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Makes the open alerts facts. Escalation rules match on the level of an alert, so they see it at the level of the route that they are to
 * escalate next: its own route without the steps of its rows, or the affected team for which a consequence stands.
 */
public final class ShownAlerts {
    private final RuleSession session;

    /** By id, the level at which the rules see an alert, where that is not its own. */
    private final Map<String, Integer> ownLevels = new HashMap<>();

    /** The level at which the rules see a consequence that stands for a team, by its id; only if it is above 0. */
    private final Map<String, Integer> teamLevels = new HashMap<>();

    public ShownAlerts(RuleSession session) {
        this.session = session;
    }

    /** Makes the latest revision of an open alert a fact. */
    public void show(Alert alert) {
        Integer level = ownLevels.get(alert.id());
        if (Suppression.isConsequence(alert)) {
            // its own level, which it may have reached before its cause fired, says nothing of its team
            int ofTeam = teamLevels.getOrDefault(alert.id(), 0);
            session.put(alert.level() == ofTeam ? alert : alert.atLevel(ofTeam));
        } else {
            session.put(level == null || level >= alert.level() ? alert : alert.atLevel(level));
        }
    }

    /** Has the rules see an alert at a level of its own route from now on. */
    public void showAtOwnLevel(Alert alert, int level) {
        Integer shown = level == alert.level() ? null : level;
        Integer before = shown == null ? ownLevels.remove(alert.id()) : ownLevels.put(alert.id(), shown);
        if (!Objects.equals(before, shown)) {
            show(alert);
        }
    }

    /**
     * Has the rules see a consequence at the level of its team; returns whether they have yet to fire for that.
     *
     * @param life the open alert with the id; null if it has ended
     */
    public boolean showAtTeamLevel(String id, StoredAlert life, int level) {
        Integer before = level == 0 ? teamLevels.remove(id) : teamLevels.put(id, level);
        if (life == null || !Suppression.isConsequence(life.alert()) || (before == null ? 0 : before) == level) {
            return false;
        }
        show(life.alert());
        return true;
    }

    /** Whether the rules see a consequence above level 0. */
    public boolean isAtTeamLevel(String id) {
        return teamLevels.containsKey(id);
    }

    /** Forgets the level of the own route of an alert that has ended. */
    void ended(String id) {
        ownLevels.remove(id);
    }
}

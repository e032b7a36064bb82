package io.tocsin.monitor.plan;

import io.tocsin.model.Ack;
import io.tocsin.model.AffectedTeam;
import io.tocsin.model.ChangeKind;
import io.tocsin.model.Incident;
import io.tocsin.model.Suppression;
import io.tocsin.model.Transition;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells the teams that a cause affects that another team has silenced it. Their own alerts are its consequences, so they would
 * otherwise hear nothing until the silence ends. It has the form of {@link SilenceNotices}, which calls nobody.
 *
 * <p>A team that has nothing but PagerDuty gets an incident that is acknowledged at once, as it does for a cause that somebody has taken.
 */
public final class SilencedCauseNotices {
    private SilencedCauseNotices() {}

    /**
     * Adds the notices.
     *
     * @param transitions what happened to the cause in the step
     * @param teams the keys of the teams to tell
     * @param incidentReceivers the names of the receivers that keep incidents
     */
    public static void plan(
            Notices notices, List<Transition> transitions, Set<String> teams, Set<String> incidentReceivers) {
        Suppression silence = notices.life.alert().suppression();
        if (teams.isEmpty()
                || !notices.life.alert().open()
                || silence == null
                || silence.kind() != Suppression.Kind.SILENCE) {
            return;
        }
        Ack ack = new Ack(notices.now, silence.by(), silence.text(), silence.until(), false);
        Notice.News news = new Notice.News(ChangeKind.ACKNOWLEDGED, null, silence.text(), ack);
        Notice.News taken = new Notice.News(
                ChangeKind.ACKNOWLEDGED, null, silence.text() + "; " + silence.by() + Incident.TAKEN, ack);
        for (Audience audience : notices.audiences.teams()) {
            AffectedTeam team = audience.team();
            if (!teams.contains(team.key())) {
                continue;
            }
            Audience routed = audience.named(team.route().receivers());
            Set<String> receivers =
                    new TreeSet<>(TeamNotifications.leastDisturbing(routed, notices.recipients, incidentReceivers));
            Set<String> incidents = new TreeSet<>(routed.receivers());
            incidents.retainAll(incidentReceivers);
            incidents.retainAll(receivers);
            // SilenceNotices acknowledges an incident that is open already
            incidents.removeAll(notices.heard());
            incidents.forEach(one -> notices.add(new Notice(one, routed, taken, Notice.Occasion.SILENCED_CAUSE)));
            receivers.removeAll(incidentReceivers);
            if (team.ack() == null && !SilenceNotices.beginsIn(transitions, silence)) {
                // they have been told already, for consequences of another severity
                receivers.removeAll(notices.paging().relieved());
            }
            receivers.forEach(one -> notices.add(new Notice(one, routed, news, Notice.Occasion.SILENCED_CAUSE)));
        }
    }
}

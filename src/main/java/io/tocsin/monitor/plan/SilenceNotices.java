package io.tocsin.monitor.plan;

import io.tocsin.model.Ack;
import io.tocsin.model.AlertState;
import io.tocsin.model.ChangeKind;
import io.tocsin.model.Life;
import io.tocsin.model.Suppression;
import io.tocsin.model.Transition;
import io.tocsin.oncall.Recipients;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells the people who were paged that a colleague has silenced their alert. Otherwise the pages would only stop, and they could not
 * know whether to get up. It also acknowledges the incidents of the alert, which would go on paging.
 *
 * <p>It goes out as an acknowledgement that only these notifications have. Every receiver, also on a member of an earlier release,
 * therefore sends it quietly and calls nobody. {@link SharedIncidents} skips it while another alert of the incident notifies.
 */
public final class SilenceNotices {
    private SilenceNotices() {}

    /**
     * Adds the notices, if a silence has begun to hold back an alert that waited for an answer.
     *
     * @param transitions what happened to the alert in the step
     * @param incidentReceivers the names of the receivers that keep incidents
     */
    public static void plan(Notices notices, List<Transition> transitions, Set<String> incidentReceivers) {
        Suppression silence = notices.life.alert().suppression();
        if (silence == null
                || silence.kind() != Suppression.Kind.SILENCE
                || notices.life.alert().state() != AlertState.FIRING) {
            return;
        }
        Ack ack = new Ack(notices.now, silence.by(), silence.text(), silence.until(), false);
        Notice.News news = new Notice.News(ChangeKind.ACKNOWLEDGED, null, silence.text(), ack);
        Recipients recipients = notices.recipients;
        Set<String> receivers = new TreeSet<>(notices.heard());
        receivers.retainAll(recipients.receivers());
        receivers.removeAll(notices.paging().relieved());
        // an incident also goes on paging while its alert is a consequence, or is in a maintenance window
        if (beginsIn(transitions, silence)) {
            receivers.stream()
                    .filter(incidentReceivers::contains)
                    .forEach(one -> notices.addInPlaceOfSkipped(
                            new Notice(one, notices.audiences.of(one), news, Notice.Occasion.SILENCE)));
        }
        if (!stopsPages(notices.life, transitions)) {
            return;
        }
        receivers.removeAll(incidentReceivers);
        receivers.removeIf(one -> !recipients.isPersonal(one) || recipients.belongsTo(one, silence.by()));
        for (String receiver : receivers) {
            Audience audience = notices.audiences.of(receiver);
            // by the morning the silence may be over
            if (!audience.isQuiet(receiver)
                    && !notices.audiences.hasHandedOver(receiver, notices.lastRoutes, notices.now)) {
                notices.add(new Notice(receiver, audience, news, Notice.Occasion.SILENCE));
            }
        }
    }

    /** Whether a silence has begun to hold an alert back in a step, perhaps in place of another one. */
    static boolean beginsIn(List<Transition> transitions, Suppression silence) {
        return transitions.stream()
                .anyMatch(
                        one -> one.kind() == ChangeKind.ROUTED && silence.text().equals(one.detail()));
    }

    /** A silence keeps the beginning of a suppression that it follows. Of those, only flapping has let people be paged. */
    private static boolean stopsPages(Life life, List<Transition> transitions) {
        Suppression silence = life.alert().suppression();
        return transitions.stream()
                .anyMatch(one -> one.kind() == ChangeKind.ROUTED
                        && (one.at().equals(silence.since())
                                || life.tracking().history().flaps()));
    }
}

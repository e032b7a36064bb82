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
 * know whether to get up.
 *
 * <p>It goes out as an acknowledgement that only these notifications have. Every receiver, also on a member of an earlier release,
 * therefore sends it quietly and calls nobody. Incidents are left alone, as their service would report an acknowledgement back.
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
        if (!beginsSilence(notices.life, transitions)) {
            return;
        }
        Suppression silence = notices.life.alert().suppression();
        Ack ack = new Ack(notices.now, silence.by(), silence.text(), silence.until(), false);
        Notice.News news = new Notice.News(ChangeKind.ACKNOWLEDGED, null, silence.text(), ack);
        Recipients recipients = notices.recipients;
        Set<String> receivers = new TreeSet<>(notices.heard());
        receivers.retainAll(recipients.receivers());
        receivers.removeAll(incidentReceivers);
        receivers.removeAll(notices.paging().relieved());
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

    /** A silence keeps the beginning of a suppression that it follows. Of those, only flapping has let people be paged. */
    private static boolean beginsSilence(Life life, List<Transition> transitions) {
        Suppression silence = life.alert().suppression();
        return silence != null
                && silence.kind() == Suppression.Kind.SILENCE
                && life.alert().state() == AlertState.FIRING
                && transitions.stream()
                        .anyMatch(one -> one.kind() == ChangeKind.ROUTED
                                && (one.at().equals(silence.since())
                                        || life.tracking().history().flaps()));
    }
}

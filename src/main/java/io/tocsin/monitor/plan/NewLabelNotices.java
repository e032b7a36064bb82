package io.tocsin.monitor.plan;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.ChangeKind;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells a team of an acknowledged alert that a new label routes to it. Somebody is working on the alert, so it goes out as that
 * acknowledgement, which calls nobody. Of an alert that is not acknowledged, {@link NotificationPlanner} notifies new routes as usual.
 */
public final class NewLabelNotices {
    private NewLabelNotices() {}

    /**
     * Adds the notices.
     *
     * @param formerRoutes the names that the alert was routed to before its labels changed; null if they have not changed in the step
     * @param incidentReceivers the names of the receivers that keep incidents
     */
    public static void plan(Notices notices, Set<String> formerRoutes, Set<String> incidentReceivers) {
        Alert alert = notices.life.alert();
        if (formerRoutes == null
                || !alert.acknowledged()
                || alert.suppression() != null
                || notices.life.tracking().isNormal()) {
            return;
        }
        Audience routed = notices.audiences.own().named(notices.routes);
        Set<String> names = new TreeSet<>(notices.routes);
        names.removeAll(formerRoutes);
        names.removeAll(notices.heard());
        Audience added = routed.named(names);
        Set<String> receivers = new TreeSet<>(added.receivers());
        receivers.retainAll(TeamNotifications.leastDisturbing(routed, notices.recipients, incidentReceivers));
        receivers.removeAll(notices.heard());
        Ack ack = alert.ack();
        Notice.News news = new Notice.News(
                ChangeKind.ACKNOWLEDGED,
                "a new label routes the alert to this receiver; " + ack.by() + " has acknowledged it");
        receivers.forEach(receiver -> notices.add(new Notice(receiver, added, news, Notice.Occasion.CHANGE)));
        notices.countAsTold(added, receivers);
    }
}

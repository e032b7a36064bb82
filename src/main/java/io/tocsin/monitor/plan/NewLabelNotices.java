package io.tocsin.monitor.plan;

import io.tocsin.model.Alert;
import io.tocsin.model.ChangeKind;
import io.tocsin.store.outbox.ChangeFilter;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells a team of an acknowledged alert that a new label routes to it. Somebody is working on the alert, so it goes out as that
 * acknowledgement, which calls nobody and opens no incident. Of an alert that is not acknowledged,
 * {@link NotificationPlanner} notifies new routes as usual.
 */
public final class NewLabelNotices {
    private static final String WOULD_PAGE = "the alert is acknowledged, and a new incident would page";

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
        Notice.News news = new Notice.News(
                ChangeKind.ACKNOWLEDGED, ChangeFilter.BY_NEW_LABEL + alert.ack().by() + " has acknowledged it");
        for (String receiver : receivers) {
            Notice notice = new Notice(receiver, added, news, Notice.Occasion.CHANGE);
            notices.add(incidentReceivers.contains(receiver) ? notice.skipped(WOULD_PAGE) : notice);
        }
        notices.countAsTold(added, notices.heard());
    }
}

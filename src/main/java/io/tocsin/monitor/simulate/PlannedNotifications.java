package io.tocsin.monitor.simulate;

import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;

/** Decides what the list {@code notifications} of scenarios and replays holds. Users' scenarios count its items, so its meaning is fixed. */
public final class PlannedNotifications {
    private PlannedNotifications() {}

    /**
     * Whether a notification that a step has just created is listed. The notice of a silence is not, because the alert's state has not
     * changed. A resolution for somebody whose shift has ended is listed, like any other that is planned and never sent.
     */
    public static boolean includes(Notification one) {
        return one.state() == NotificationState.SKIPPED
                ? one.change() == ChangeKind.RESOLVED
                        && one.stateDetail() != null
                        && one.stateDetail().endsWith(DeliveryPlan.OFF_DUTY)
                : !one.isSilenceNotice();
    }
}

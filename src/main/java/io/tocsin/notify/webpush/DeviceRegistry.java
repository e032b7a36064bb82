package io.tocsin.notify.webpush;

import io.tocsin.bus.LogFamily;
import io.tocsin.model.Text;
import io.tocsin.model.WayKind;
import io.tocsin.port.Ways;
import io.vertx.core.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds and removes devices, and lets the ways of their people follow: push works for a person who has a device. */
final class DeviceRegistry {
    static final String NO_DEVICE = "is not switched on on any device";
    static final String OTHER_PERSON = "another person has logged in there";

    private static final Logger LOG = LoggerFactory.getLogger(DeviceRegistry.class);

    private final DeviceStore store;
    private final Ways ways;

    DeviceRegistry(DeviceStore store, Ways ways) {
        this.store = store;
        this.ways = ways;
    }

    Future<Void> add(Device device) {
        return store.put(device)
                .compose(before -> before == null || before.person().equals(device.person())
                        ? Future.succeededFuture()
                        : ended(before, OTHER_PERSON))
                .compose(done -> ways.report(device.person(), WayKind.PUSH, null));
    }

    /** Removes a device on request. */
    Future<Void> remove(Device device) {
        return store.remove(device).compose(removed -> reportIfNoDevice(device.person()));
    }

    /**
     * Removes a device that its person has not given up, and tells the person once, on another way.
     *
     * @param why such as {@code the subscription has expired}
     */
    Future<Void> end(Device device, String why) {
        return store.remove(device).compose(removed -> removed ? ended(device, why) : Future.succeededFuture());
    }

    private Future<Void> ended(Device device, String why) {
        LOG.warn(
                LogFamily.ACTION,
                "⚠️ {} of {} gets no more push notifications: {}",
                Text.clean(device.name()),
                Text.clean(device.person()),
                why);
        String notice = device.name() + " gets no more push notifications from Tocsin: " + why
                + ". Switch them on again under How to reach me.";
        return reportIfNoDevice(device.person())
                .compose(reported -> ways.tellElsewhere(device.person(), WayKind.PUSH, notice))
                .otherwiseEmpty(); // the person may have left oncall.people
    }

    /** Never fails: the next delivery finds the same, and reports again. */
    Future<Void> reportIfNoDevice(String person) {
        return hasDevice(person)
                .compose(has -> has
                        ? Future.<Void>succeededFuture()
                        : ways.report(person, WayKind.PUSH, NO_DEVICE)
                                // one that was added meanwhile may have been reported before this
                                .compose(reported -> hasDevice(person))
                                .compose(added ->
                                        added ? ways.report(person, WayKind.PUSH, null) : Future.succeededFuture()))
                .otherwiseEmpty();
    }

    private Future<Boolean> hasDevice(String person) {
        return store.of(person).map(own -> !own.isEmpty());
    }
}

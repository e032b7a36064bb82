package io.tocsin.notify.webpush;

import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.service.Ways;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.recipients.ContactMethodKind;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps devices and their states, and lets the ways of their people follow: push works for a person with a device that does not fail. */
final class DeviceRegistry {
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
                .compose(done -> ways.report(device.person(), ContactMethodKind.PUSH, null));
    }

    /** Replaces the subscription of a device, which keeps its name and its age. */
    Future<Void> renew(Device before, Device after) {
        LOG.info(
                LogFamily.ACTION,
                "{} of {} has renewed its push subscription",
                Text.clean(before.name()),
                Text.clean(before.person()));
        return add(after).compose(added -> store.remove(before)).mapEmpty();
    }

    /**
     * Stores what an attempt says about a device, and tells its person on another way when it begins to fail. Never fails.
     *
     * @param missed ends the sentence of that notice; may be empty
     */
    Future<Void> record(Device device, DeliveryResult result, Instant now, String missed) {
        if (result == DeviceClient.EXPIRED) {
            return end(device, result.text() + missed).otherwiseEmpty();
        }
        if (device.state().after(result, now).equals(device.state())) {
            return Future.succeededFuture();
        }
        return store.change(device, state -> state.after(result, now))
                .compose(before -> before == null
                                || Objects.equals(
                                        before.toldAt(),
                                        before.after(result, now).toldAt())
                        ? Future.<Void>succeededFuture()
                        : refused(device, result, missed))
                .otherwiseEmpty();
    }

    private Future<Void> refused(Device device, DeliveryResult result, String missed) {
        LOG.warn(
                LogFamily.FAILURE,
                "⚠️ push notifications to {} of {} are refused: {}",
                Text.clean(device.name()),
                Text.clean(device.person()),
                result.text());
        String notice = "Push notifications from Tocsin to " + device.name() + " are refused" + missed
                + ". How to reach me says why.";
        return ways.tellElsewhere(device.person(), ContactMethodKind.PUSH, notice);
    }

    /** Removes a device on request. */
    Future<Void> remove(Device device) {
        return store.remove(device).compose(removed -> report(device.person()));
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
        return report(device.person())
                .compose(reported -> ways.tellElsewhere(device.person(), ContactMethodKind.PUSH, notice))
                .otherwiseEmpty(); // the person may have left oncall.people
    }

    /** Reports whether push reaches a person. Never fails: the next delivery finds the same, and reports again. */
    Future<Void> report(String person) {
        return problem(person)
                .compose(found -> ways.report(person, ContactMethodKind.PUSH, found)
                        // a change that was made meanwhile may have been reported before this
                        .compose(reported -> problem(person))
                        .compose(present -> Objects.equals(present, found)
                                ? Future.<Void>succeededFuture()
                                : ways.report(person, ContactMethodKind.PUSH, present)))
                .otherwiseEmpty();
    }

    /** Why push reaches no device of a person; null if it may reach one. */
    private Future<String> problem(String person) {
        return store.of(person).map(own -> {
            if (own.isEmpty()) {
                return PersonWays.NO_DEVICE;
            }
            Device first = own.get(0);
            return own.stream().allMatch(one -> one.state().fails())
                    ? "is refused for every device (" + first.name() + ": "
                            + first.state().problem() + ")"
                    : null;
        });
    }
}

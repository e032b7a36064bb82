package io.tocsin.notify.webpush;

import io.tocsin.model.Wire;
import io.tocsin.notify.DeliveryResult;
import java.time.Duration;
import java.time.Instant;

/**
 * What the push service of a device has answered last.
 *
 * @param since when the device got into this state; null while it is untested
 * @param problem the answer, for people and without secrets; null unless it is retrying or failing
 * @param toldAt when its person was last told that it fails; null if never
 */
record DeviceState(Kind kind, Instant since, String problem, Instant toldAt) {
    static final DeviceState UNTESTED = new DeviceState(Kind.UNTESTED, null, null, null);

    /** A device that fails and works in turns does not cost an SMS each time. */
    private static final Duration TOLD_ONCE_IN = Duration.ofDays(1);

    /** The states of a device. */
    enum Kind implements Wire {
        /** Nothing was sent to it yet. */
        UNTESTED,
        /** The service has accepted the last message. */
        OK,
        /** The service is down or throttles, which says nothing about the device. */
        RETRYING,
        /** The service has refused a message for good, and accepted none since. */
        FAILING
    }

    boolean fails() {
        return kind == Kind.FAILING;
    }

    /** The state after an attempt; an equal one if there is nothing to store. */
    DeviceState after(DeliveryResult result, Instant now) {
        if (result instanceof DeliveryResult.Delivered) {
            return kind == Kind.OK ? this : new DeviceState(Kind.OK, now, null, toldAt);
        }
        if (result instanceof DeliveryResult.Retry) {
            return fails() || kind == Kind.RETRYING ? this : new DeviceState(Kind.RETRYING, now, result.text(), toldAt);
        }
        if (result instanceof DeliveryResult.GiveUp && result != DeviceClient.TOO_LARGE) {
            boolean tells = !fails() && (toldAt == null || !now.isBefore(toldAt.plus(TOLD_ONCE_IN)));
            return new DeviceState(Kind.FAILING, fails() ? since : now, result.text(), tells ? now : toldAt);
        }
        return this;
    }
}

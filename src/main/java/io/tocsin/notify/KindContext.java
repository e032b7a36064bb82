package io.tocsin.notify;

import io.tocsin.membership.ApplianceClock;
import io.tocsin.oncall.service.Ways;
import io.tocsin.platform.call.Port;
import io.tocsin.store.Store;
import io.vertx.core.Vertx;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * What a {@link ReceiverKind} can use on a member.
 *
 * @param vertx of this member
 * @param clock the time and its timers
 * @param store {@link Store#documents} keeps the state of a kind, and shares it with the other members
 * @param deliversTo whether this member delivers to the receiver of a name at present
 * @param membersDiffer whether some member has other receivers or another session key
 * @param calls the ports of the other parts; a person's response goes to {@link NotifyPorts#answers}
 * @param ways the numbers of people, and where receivers report whether a contact method works
 * @param callback gets the requests at the kind's {@link ReceiverKind#callback}, which are answered with 404 unless it is served
 */
public record KindContext(
        Vertx vertx,
        ApplianceClock clock,
        Store store,
        Predicate<String> deliversTo,
        BooleanSupplier membersDiffer,
        NotifyCalls calls,
        Ways ways,
        Port<Callback> callback) {}

package io.tocsin.oncall.service;

import io.tocsin.recipients.ContactMethodKind;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * What the services behind people's ways ask and say about a person of {@code oncall.people}. A call that names anyone else fails
 * with {@link io.tocsin.bus.Failure#NOT_FOUND}.
 */
public interface Ways {
    /** The person's number in the format E.164: the one that a code has confirmed, else the configured one. Reads no database. */
    Future<Optional<String>> number(String person);

    /** The people who have a {@link #number}, by name; several can share a phone. Reads no database. */
    Future<List<String>> withNumber(String number);

    /**
     * Says whether a way reaches the person; one that does not is marked as failing, on all members. Push works only after such
     * a report. SMS and calls work until one, which ends with another number or a confirmed delivery. Report what lasts, such as a number
     * that does not exist, and not an outage of the service. Repeating a report writes nothing.
     *
     * @param problem for people, without the number, to follow the name of the way: {@code is not switched on on any device}; null if
     *     the way works
     */
    Future<Void> report(String person, ContactMethodKind way, String problem);

    /**
     * The same for a receiver of the person that is no way, such as a mailbox. It works until such a report.
     *
     * @throws UnsupportedOperationException unless it is the port of an appliance
     */
    default Future<Void> reportReceiver(String person, String receiver, String problem) {
        throw new UnsupportedOperationException("only ways are known");
    }

    /**
     * Tells the person something about a way by the first of the others that accepts it; never by a call. The caller limits how often.
     * Completes at once; what reaches no one is logged.
     *
     * @param about the way that is not used for it
     */
    Future<Void> tellElsewhere(String person, ContactMethodKind about, String text);
}

package io.tocsin.oncall;

import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.recipients.ContactMethodKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells the contact methods that only one person reads from those that others may read too. Only the first get a test page, and only
 * a response through one of them shows that this person was reached.
 *
 * @param routed the names that rules and routing tables notify
 */
public record OwnContacts(Recipients recipients, Set<String> routed) {
    /**
     * The only person who reads a receiver. It is empty if several people list the receiver, and if alerts reach it whoever is on
     * call, as they reach a team's chat: by its key {@code alerts} or {@code routed_like}, or because a route names it.
     */
    public Optional<String> owner(String receiver) {
        OnCallSettings settings = recipients.settings();
        return recipients
                .personOf(receiver)
                .filter(person -> ContactMethodKind.isWay(receiver)
                        || !settings.defaultRoutes().containsKey(receiver)
                                && !settings.routedLike().containsKey(receiver)
                                && (receiver.equals(person) || !routed.contains(receiver)));
    }

    /** Whether a receiver is read by this person alone. */
    public boolean belongsTo(String receiver, String person) {
        return owner(receiver).filter(person::equals).isPresent();
    }

    /**
     * The contact methods of a person that get a test page, in the person's order.
     *
     * @param confirming the receivers through which a test page can be confirmed
     */
    public List<String> testable(String person, Set<String> confirming) {
        return recipients.tried(person).stream()
                .map(Contact::receiver)
                .distinct()
                .filter(receiver -> confirming.contains(receiver) && belongsTo(receiver, person))
                .toList();
    }
}

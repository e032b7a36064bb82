package io.tocsin.notify.health;

import io.tocsin.notify.ReceiverSettings;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.Recipients;
import io.tocsin.recipients.ContactMethodKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The receivers that are the contact method of one person under {@code oncall.people}, each with its service and its mark. A receiver
 * that several people share, or that is the team's too, is none: its failure says nothing about a person. Immutable.
 */
public final class ContactMethods {
    /** Without people. */
    static final ContactMethods NONE = new ContactMethods();

    /** The names that the shipped rules route to. */
    private static final Set<String> OF_THE_TEAM = Set.of("log", "slack", "pagerduty");

    private final Map<String, Method> methods = new HashMap<>();
    private final List<PersonWays> unreachable = new ArrayList<>();
    private final List<Method> strayMarks = new ArrayList<>();
    private final List<ReceiverSettings> receivers;
    private final Recipients recipients;

    /**
     * One contact method.
     *
     * @param service what carries its messages: {@code phone}, {@code push}, {@code mail}, the preset of a webhook, else the receiver
     * @param server the same for methods that go through the same server; may contain a secret
     * @param problem why it is marked as failing; null if it is not
     */
    record Method(String receiver, PersonWays person, String service, String server, String problem) {
        /** What an account can fail for: the way, as SMS can be refused while calls work, else the server. */
        String kind() {
            return ContactMethodKind.of(receiver).map(ContactMethodKind::wire).orElse(server);
        }

        boolean isOfSamePerson(Method other) {
            return person.name().equals(other.person.name());
        }
    }

    private ContactMethods() {
        receivers = List.of();
        recipients = new Recipients(Set.of());
    }

    /** As they are in force now. */
    public ContactMethods(OnCall onCall, List<ReceiverSettings> receivers) {
        this.receivers = receivers;
        this.recipients = onCall.get();
        Map<String, ReceiverSettings> byName = new HashMap<>();
        receivers.forEach(one -> byName.put(one.name(), one));
        Set<String> shared = new HashSet<>(OF_THE_TEAM);
        shared.addAll(onCall.settings().routedLike().keySet());
        shared.addAll(onCall.settings().defaultRoutes().keySet());
        onCall.settings().personSettings().keySet().stream()
                .flatMap(name -> onCall.ways(name).stream())
                .forEach(person -> add(person, byName, shared));
        methods.keySet().removeAll(shared);
        strayMarks.removeIf(one -> has(one.receiver()));
    }

    private void add(PersonWays person, Map<String, ReceiverSettings> byName, Set<String> shared) {
        Map<String, String> marks = new HashMap<>();
        person.failing().forEach((contact, problem) -> marks.put(contact.receiver(), problem));
        if (!marks.isEmpty() && person.working().isEmpty()) {
            unreachable.add(person);
        }
        person.contacts().stream()
                .map(contact -> contact.receiver())
                .distinct()
                .filter(byName::containsKey)
                .forEach(name -> {
                    ReceiverSettings receiver = byName.get(name);
                    Method method = new Method(
                            name, person, receiver.serviceName(), receiver.serverIdentity(), marks.get(name));
                    if (methods.put(name, method) != null) {
                        shared.add(name);
                    }
                    if (method.problem() != null) {
                        strayMarks.add(method);
                    }
                });
    }

    /** Whether a method goes through a server that no other person uses. The services behind ways are everybody's. */
    boolean hasOwnServer(Method method) {
        return !ContactMethodKind.isWay(method.receiver())
                && all().stream()
                        .noneMatch(other -> other.server().equals(method.server()) && !other.isOfSamePerson(method));
    }

    /** Whether these are still the ones in force. */
    public boolean isOf(OnCall onCall, List<ReceiverSettings> inForce) {
        return recipients == onCall.get() && receivers == inForce;
    }

    /** Whether a receiver is a contact method. */
    public boolean has(String receiver) {
        return methods.containsKey(receiver);
    }

    /** Whether a receiver is a contact method that is marked as failing. */
    public boolean isMarked(String receiver) {
        return find(receiver).map(Method::problem).isPresent();
    }

    Optional<Method> find(String receiver) {
        return Optional.ofNullable(methods.get(receiver));
    }

    Collection<Method> all() {
        return methods.values();
    }

    /** The people who have a method that fails, and none that works. */
    List<PersonWays> unreachable() {
        return unreachable;
    }

    /** The receivers that were marked while they were one person's, and are shared by now. No delivery would clear these marks. */
    List<Method> strayMarks() {
        return strayMarks;
    }

    /** The names of the people whom a rota has on call. */
    Set<String> onCall(Instant at) {
        return recipients.schedules().values().stream()
                .map(schedule -> schedule.at(at))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    /** Whether a name is that of a receiver, and not of a way or contact method. */
    boolean isTeamReceiver(String name) {
        return recipients.receivers().contains(name) && !ContactMethodKind.isWay(name) && !has(name);
    }
}

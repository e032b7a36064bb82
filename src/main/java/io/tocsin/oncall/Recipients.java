package io.tocsin.oncall;

import io.tocsin.model.Alert;
import io.tocsin.model.Route;
import io.tocsin.model.Severity;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.recipients.DerivedReceiverName;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.silence.MatcherSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves the names that rules route and escalate to: a receiver, else a rota, else a person, and the receivers that are
 * routed like that name. A receiver with a label in its target leads to the {@link DerivedReceiverName} of an alert's value, so
 * methods that return receivers take the alert; null asks about the configuration alone. Immutable, so any thread may use it.
 *
 * <p>A contact method that has reported a failure reaches no one, so a rota passes over a person who has no other. It is still tried
 * for critical alerts, because that is how it is found to work again.
 */
public final class Recipients {
    /** After the name of a rota, this names the person who comes after the one on call: {@code oncall/next}. */
    public static final String NEXT = "/next";

    private final Set<String> receivers;
    private final OnCallSettings settings;
    private final List<RotaOverride> takeovers;
    private final TimeOff timeOff;
    private final Map<String, Schedule> schedules;

    /** The receivers that are notified of what is routed to a name, beside the one that has it. */
    private final Map<String, Set<String>> alike;

    /** The people who can be on call, by the receivers that notify them. */
    private final Map<String, Set<String>> personal;

    /** The label in the target of a receiver, by the receiver. */
    private final Map<String, String> targetLabels;

    /** By person, the contact methods that have reported a failure, each with the reason. */
    private final Map<String, Map<Contact, String>> failing;

    /** Names of receivers, and nothing else. */
    public Recipients(Set<String> receivers) {
        this(receivers, OnCallSettings.NONE, List.of());
    }

    /**
     * For a configuration.
     *
     * @param receivers the names of the configured receivers
     * @param takeovers who is on call instead of the person whom the rota names
     */
    public Recipients(Set<String> receivers, OnCallSettings settings, Collection<RotaOverride> takeovers) {
        this(receivers, settings, takeovers, Map.of(), List.of());
    }

    /** The same where people are away. */
    public Recipients(
            Set<String> receivers,
            OnCallSettings settings,
            Collection<RotaOverride> takeovers,
            Map<String, Map<Contact, String>> failing,
            List<Absence> absences) {
        this.timeOff = new TimeOff(settings.holidays(), absences);
        this.failing = Map.copyOf(failing);
        this.receivers = Set.copyOf(receivers);
        this.settings = settings;
        this.takeovers = List.copyOf(takeovers);
        this.schedules = new LinkedHashMap<>();
        this.alike = new HashMap<>();
        this.personal = new HashMap<>();
        this.targetLabels = new HashMap<>();

        receivers.forEach(
                name -> DerivedReceiverName.of(name).ifPresent(one -> targetLabels.put(one.receiver(), one.label())));
        for (String receiver : settings.routedLike().keySet()) {
            Set<String> passed = new HashSet<>(Set.of(receiver));
            String name = settings.routedLike().get(receiver);
            while (receivers.contains(receiver) && name != null && passed.add(name)) {
                alike.computeIfAbsent(name, any -> new TreeSet<>()).add(receiver);
                name = settings.routedLike().get(name);
            }
        }
        // a person who was removed from the configuration cannot be reached
        settings.rotas()
                .forEach((name, rota) -> schedules.put(
                        name, new Schedule(rota, takeovers, timeOff, this::reaches, this::isUnreachable)));
        people().forEach(person -> tried(person)
                .forEach(contact -> personal.computeIfAbsent(contact.receiver(), any -> new HashSet<>())
                        .add(person)));
        for (String name : receivers) {
            DerivedReceiverName.of(name)
                    .map(one -> personal.get(one.receiver()))
                    .ifPresent(people -> personal.put(name, people));
        }
    }

    /** One for each value of the label, if the sources of the alert's node disagree about it. */
    private List<String> targets(Alert alert, String receiver) {
        String label = alert == null ? null : targetLabels.get(receiver);
        if (label == null) {
            return List.of(receiver);
        }
        return alert.perLabelSet().stream()
                .map(one -> new DerivedReceiverName(receiver, label, MatcherSet.label(one, label)).toString())
                .map(derived -> receivers.contains(derived) ? derived : receiver)
                .toList();
    }

    /** The names of the configured receivers. */
    public Set<String> receivers() {
        return receivers;
    }

    /** The people and rotas, with the contact methods that work. */
    public OnCallSettings settings() {
        return settings;
    }

    /** The overrides that the schedules follow. */
    public List<RotaOverride> takeovers() {
        return takeovers;
    }

    /** The holidays and absences that the schedules follow. */
    public TimeOff timeOff() {
        return timeOff;
    }

    /**
     * Who is notified where a route or a step says a name. That is the name itself, unless it is a person who is away. It is then the
     * first of some other names that leads to a person who is there. If there is none, the person who is away is still notified.
     *
     * @param others gives the further names of the same alert, the nearest first
     */
    public String inPlaceOf(String name, Supplier<Stream<String>> others, Instant at) {
        return timeOff.isAway(name, at)
                ? others.get()
                        .filter(other -> leadsToSomebodyPresent(other, at))
                        .findFirst()
                        .orElse(name)
                : name;
    }

    /** Whether a name is that of a rota or a person, and leads to somebody who can be reached and is not away. */
    public boolean leadsToSomebodyPresent(String name, Instant at) {
        String person =
                isOnCall(name) || personal.getOrDefault(name, Set.of()).contains(name) ? person(name, at) : null;
        return person != null && reaches(person) && !timeOff.isAway(person, at);
    }

    /** By person, the contact methods that have reported a failure, each with the reason. */
    public Map<String, Map<Contact, String>> failingContacts() {
        return failing;
    }

    /** The schedules of the rotas by name, in the order of the configuration. */
    public Map<String, Schedule> schedules() {
        return schedules;
    }

    /** The names of all who are or can be on call. */
    public Set<String> people() {
        Set<String> people = new TreeSet<>(settings.people().keySet());
        settings.rotas().values().forEach(rota -> people.addAll(rota.people(this::reaches)));
        return people;
    }

    /** How to reach a person; one without an entry can be named like a receiver. */
    public List<Contact> contacts(String person) {
        List<Contact> own = settings.people().get(person);
        return (own == null ? List.of(new Contact(person, Duration.ZERO)) : own)
                .stream()
                        .filter(contact -> receivers.contains(contact.receiver()))
                        .toList();
    }

    /** The contacts of a person that a critical alert goes to: those that work, and failing ones that can be tried. */
    public List<Contact> tried(String person) {
        Map<Contact, String> failed = failing.getOrDefault(person, Map.of());
        if (failed.isEmpty()) {
            return contacts(person);
        }
        List<Contact> all = new ArrayList<>(contacts(person));
        failed.forEach((contact, why) -> {
            if (receivers.contains(contact.receiver()) && !why.equals(PersonWays.NO_DEVICE)) {
                all.add(contact);
            }
        });
        return all;
    }

    /** Whether any contact method has reported a failure. */
    public boolean hasFailures() {
        return !failing.isEmpty();
    }

    /** Whether there are rotas or people at all. */
    public boolean hasPeople() {
        return !schedules.isEmpty() || !settings.people().isEmpty();
    }

    /** Whether a receiver is no contact method that has reported a failure. */
    public boolean works(String receiver) {
        return failing.values().stream()
                .flatMap(contacts -> contacts.keySet().stream())
                .noneMatch(contact -> contact.receiver().equals(receiver));
    }

    /** Whether every contact method that a person has set up has reported a failure. */
    public boolean isUnreachable(String person) {
        return !failing.getOrDefault(person, Map.of()).isEmpty() && !reaches(person);
    }

    /** Whether a person wants alerts of a severity, and all contact methods that take them have reported a failure. */
    public boolean misses(String person, Severity severity) {
        return failing.getOrDefault(person, Map.of()).keySet().stream().anyMatch(contact -> contact.takes(severity))
                && contacts(person).stream().noneMatch(contact -> contact.takes(severity));
    }

    /** Who is behind a name for an alert of a severity: the next one of the rota if the person on call {@link #misses} it. */
    public String person(String name, Severity severity, Instant at) {
        String person = person(name, at);
        return person == null || !misses(person, severity)
                ? person
                : nextPeople(List.of(name), at).stream()
                        .filter(other -> !misses(other, severity))
                        .findFirst()
                        .orElse(person);
    }

    /** The {@linkplain #isUnreachable unreachable} people whom a name would lead to at an instant, in their order. */
    public List<String> unreachable(String name, Instant at) {
        if (failing.isEmpty() || !isOnCall(name) || rotaOfNext(name) != null) {
            return List.of();
        }
        Schedule schedule = schedules.get(name);
        return (schedule == null ? List.of(name) : schedule.passedOver(at))
                .stream().filter(this::isUnreachable).toList();
    }

    /** Whether names lead to people who cannot be reached, and to no one who can. Receivers among them do not count. */
    public boolean leadOnlyToUnreachable(Collection<String> names, Instant at) {
        return names.stream().anyMatch(name -> !unreachable(name, at).isEmpty())
                && names.stream().noneMatch(name -> isOnCall(name) && leadsToReceiver(name, at));
    }

    /** Says why a person is unreachable: {@code ann cannot be reached (ann/sms does not work: the number is invalid)}. */
    public String whyUnreachable(String person) {
        return failing.getOrDefault(person, Map.of()).entrySet().stream()
                .map(one -> one.getKey().receiver() + " " + one.getValue())
                .collect(Collectors.joining("; ", person + " cannot be reached (", ")"));
    }

    /** Whether a person has a receiver that works. */
    public boolean reaches(String person) {
        return !contacts(person).isEmpty();
    }

    /** Whether others know the same names, whoever is on call there and however people are reached. */
    public boolean hasSameNames(Recipients others) {
        return this == others
                || receivers.equals(others.receivers)
                        && alike.equals(others.alike)
                        && settings.defaultRoutes().equals(others.settings.defaultRoutes())
                        && schedules.keySet().equals(others.schedules.keySet())
                        && settings.people()
                                .keySet()
                                .equals(others.settings.people().keySet());
    }

    /**
     * The names to which a default rule routes when it says this name. A {@linkplain DefaultRoute#isSelector selector} stands for the
     * receivers with that key {@code alerts}, and the rota for itself if it exists. A receiver {@code slack} or {@code pagerduty} that has
     * the key goes by it instead, and one that is missing is left out once any receiver has the key.
     */
    public List<String> ofDefaultRule(String name) {
        Map<String, DefaultRoute> routes = settings.defaultRoutes();
        if (DefaultRoute.isSelector(name)) {
            List<String> names = new ArrayList<>(routes.size());
            routes.forEach((receiver, route) -> {
                if (route.nameInRules().equals(name)) {
                    names.add(receiver);
                }
            });
            return names;
        }
        boolean leftOut = DefaultRoute.NAMES.contains(name)
                ? routes.containsKey(name) || !routes.isEmpty() && !knows(name)
                : name.equals(DefaultRoute.ROTA) && !knows(name);
        return leftOut ? List.of() : List.of(name);
    }

    /** The names in the default routing rules that lead to no receiver. */
    public Set<String> missingDefaultNames() {
        return Stream.concat(DefaultRoute.NAMES.stream(), DefaultRoute.OPTIONAL.stream())
                .filter(name -> ofDefaultRule(name).stream().noneMatch(this::knows))
                .collect(Collectors.toSet());
    }

    /** Whether a name can lead to a receiver, or is one of the default rules that the key {@code alerts} has made unnecessary. */
    public boolean covers(String name) {
        return knows(name) || !ofDefaultRule(name).contains(name);
    }

    /** Whether a name can lead to a receiver. */
    public boolean knows(String name) {
        return receivers.contains(name) || alike.containsKey(name) || isOnCall(name);
    }

    /** The known name that differs from an unknown one only in letter case. */
    public Optional<String> inOtherCase(String name) {
        return Stream.of(
                        receivers.stream(),
                        alike.keySet().stream(),
                        settings.people().keySet().stream(),
                        schedules.keySet().stream().flatMap(rota -> Stream.of(rota, rota + NEXT)))
                .flatMap(names -> names)
                .filter(name::equalsIgnoreCase)
                .min(String::compareTo);
    }

    /** Whether a name is that of a rota or person, and of no receiver. */
    public boolean isOnCall(String name) {
        return !receivers.contains(name)
                && (schedules.containsKey(name) || settings.people().containsKey(name) || rotaOfNext(name) != null);
    }

    /** The rota whose {@linkplain #NEXT next person} a name is; null for any other name. */
    private String rotaOfNext(String name) {
        String rota = name.endsWith(NEXT) ? name.substring(0, name.length() - NEXT.length()) : null;
        return rota != null && schedules.containsKey(rota) && !receivers.contains(rota) ? rota : null;
    }

    /** The same names without that of a next person who does not exist, where the rota itself is named too. */
    public List<String> withoutMissingNext(List<String> names, Instant at) {
        return names.stream()
                .filter(name -> !name.endsWith(NEXT)
                        || !names.contains(name.substring(0, name.length() - NEXT.length()))
                        || leadsToReceiver(name, at))
                .toList();
    }

    /** The people who can be asked after those on call in the rotas among some names, in their order. */
    public List<String> nextPeople(Collection<String> names, Instant at) {
        return names.stream()
                .map(name -> Objects.requireNonNullElse(rotaOfNext(name), name))
                .filter(name -> isOnCall(name) && schedules.containsKey(name))
                .flatMap(rota -> schedules.get(rota).next(at).stream())
                .distinct()
                .toList();
    }

    /** The next instant after another at which a name may lead to someone else; {@link Instant#MAX} if there is none. */
    public Instant nextChange(Instant after) {
        return schedules.values().stream()
                .map(schedule -> schedule.nextChange(after))
                .min(Instant::compareTo)
                .orElse(Instant.MAX);
    }

    /** Whether a receiver notifies a person who can be on call. */
    public boolean isPersonal(String receiver) {
        return personal.containsKey(receiver) || ContactMethodKind.isWay(receiver);
    }

    /** The person whom a receiver notifies; empty for none, and if several people share it. */
    public Optional<String> personOf(String receiver) {
        if (ContactMethodKind.isWay(receiver)) {
            return Optional.of(ContactMethodKind.person(receiver));
        }
        Set<String> people = personal.getOrDefault(receiver, Set.of());
        return people.size() == 1 ? people.stream().findAny() : Optional.empty();
    }

    /** Whether a receiver notifies this person and no other. */
    public boolean belongsTo(String receiver, String person) {
        return personOf(receiver)
                .filter(one -> one.equals(person)
                        || person != null && PersonNames.fit(one, person) && one.equals(personMeant(person)))
                .isPresent();
    }

    /** The person who signs with a name, such as ann for {@code Ann@laptop}; the name itself unless exactly one person fits. */
    public String personMeant(String name) {
        return receivers.contains(name) ? name : PersonNames.meant(name, people());
    }

    /** The names that lead to no receiver at an instant. */
    public Set<String> unreached(Collection<String> names, Instant at) {
        if (receivers.containsAll(names)) {
            return Set.of();
        }
        Set<String> unreached = new TreeSet<>(names);
        unreached.removeIf(name -> leadsToReceiver(name, at));
        return unreached;
    }

    /** Whether a name leads to a receiver at an instant. */
    public boolean leadsToReceiver(String name, Instant at) {
        return receivers.contains(name)
                || alike.containsKey(name)
                || isOnCall(name) && !of(null, List.of(name), at).isEmpty();
    }

    /** The same groups by the receivers that their names lead to. */
    public Set<Route> grouped(Alert alert, Set<Route> routes, Instant at) {
        if (routes.isEmpty()
                || routes.stream()
                        .noneMatch(route -> alike.containsKey(route.receiver())
                                || targetLabels.containsKey(route.receiver())
                                || isOnCall(route.receiver()))) {
            return routes;
        }
        Set<Route> found = new HashSet<>();
        for (Route route : routes) {
            of(alert, Set.of(route.receiver()), at)
                    .keySet()
                    .forEach(receiver ->
                            found.add(new Route(route.alertId(), receiver, route.grouping(), route.group())));
        }
        return found;
    }

    /** The receivers that names lead to, without those of people on call. */
    public Set<String> withoutPeople(Alert alert, Collection<String> names) {
        Set<String> found = new TreeSet<>(names);
        found.retainAll(receivers);
        names.forEach(name -> found.addAll(alike.getOrDefault(name, Set.of())));
        return found.stream()
                .flatMap(name -> targets(alert, name).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The receivers that names lead to at an instant, each with how long its notification waits for an acknowledgement. */
    public Map<String, Duration> of(Alert alert, Collection<String> names, Instant at) {
        return of(alert, alert == null ? null : alert.severity(), names, at);
    }

    /**
     * The same for an alert that has another severity for these names, as a cause has for a team that it affects.
     *
     * @param severity null for the receivers that work, whatever they are limited to
     */
    public Map<String, Duration> of(Alert alert, Severity severity, Collection<String> names, Instant at) {
        Map<String, Duration> found = new TreeMap<>();
        for (String name : names) {
            if (receivers.contains(name)) {
                targets(alert, name).forEach(target -> found.put(target, Duration.ZERO));
            } else if (isOnCall(name)) {
                for (Contact contact : contacts(name, severity, at)) {
                    for (String target : targets(alert, contact.receiver())) {
                        found.merge(target, contact.after(), (one, other) -> one.compareTo(other) < 0 ? one : other);
                    }
                }
            }
            for (String receiver : alike.getOrDefault(name, Set.of())) {
                targets(alert, receiver).forEach(target -> found.put(target, Duration.ZERO));
            }
        }
        return found;
    }

    private List<Contact> contacts(String name, Severity severity, Instant at) {
        String person = severity == null ? person(name, at) : person(name, severity, at);
        if (severity == Severity.CRITICAL) {
            return Stream.concat(unreachable(name, at).stream(), Stream.ofNullable(person))
                    .flatMap(one -> tried(one).stream())
                    .toList();
        }
        return Stream.ofNullable(person)
                // with no one to stand in, a failing method is better than none
                .flatMap(one -> (severity != null && misses(one, severity) ? tried(one) : contacts(one)).stream())
                .filter(contact -> severity == null || contact.takes(severity))
                .toList();
    }

    /** The receivers that names lead to at an instant and that their people want repeated, each with its interval. */
    public Map<String, Duration> intervals(Alert alert, Severity severity, Collection<String> names, Instant at) {
        Map<String, Duration> found = new TreeMap<>();
        for (String name : names) {
            String person = isOnCall(name) ? person(name, severity, at) : null;
            for (Contact contact : person == null ? List.<Contact>of() : contacts(person)) {
                if (contact.every() != null && contact.takes(severity)) {
                    targets(alert, contact.receiver()).forEach(target -> found.putIfAbsent(target, contact.every()));
                }
            }
        }
        return found;
    }

    /** The quiet hours of a receiver's person; null if there are none, or the receiver is not one person's. */
    public PersonSettings.QuietHours quietHours(String receiver) {
        return personOf(receiver)
                .map(settings.personSettings()::get)
                .map(PersonSettings::quietHours)
                .orElse(null);
    }

    /**
     * The quiet hours that hold for a receiver; null if none do. Its own always hold.
     *
     * @param named whether a route names the receiver itself. Others may then read it too, so its person's hours do not hold
     */
    public PersonSettings.QuietHours quietHours(String receiver, boolean named) {
        DefaultRoute route = settings.defaultRoutes()
                .get(DerivedReceiverName.of(receiver)
                        .map(DerivedReceiverName::receiver)
                        .orElse(receiver));
        if (route != null && route.quietHours() != null) {
            return route.quietHours();
        }
        return named ? null : quietHours(receiver);
    }

    /** All receivers that names can lead to at any time. */
    public Set<String> possibleReceivers(Alert alert, Collection<String> names) {
        Set<String> found = new TreeSet<>(of(alert, names, Instant.EPOCH).keySet());
        for (String name : names) {
            if (isOnCall(name)) {
                OnCallSettings.Rota rota = settings.rotas().get(Objects.requireNonNullElse(rotaOfNext(name), name));
                (rota == null ? Set.of(name) : rota.people(this::reaches))
                        .stream()
                                .flatMap(person -> tried(person).stream())
                                .forEach(contact -> found.addAll(targets(alert, contact.receiver())));
            }
        }
        return found;
    }

    /** The people who have covered a shift in the rotas among some names until an instant, as far as their overrides are kept. */
    public Set<String> coveredBy(Collection<String> names, Instant until) {
        return takeovers.stream()
                .filter(one -> names.contains(one.rota()) && !one.startsAt().isAfter(until))
                .map(RotaOverride::person)
                .collect(Collectors.toSet());
    }

    /** Who is behind the name of a rota or person at an instant; null if no one is. */
    public String person(String name, Instant at) {
        String rota = rotaOfNext(name);
        if (rota != null) {
            return schedules.get(rota).next(at).stream().findFirst().orElse(null);
        }
        Schedule schedule = schedules.get(name);
        return schedule == null ? name : schedule.at(at);
    }

    /** Names for people, each rota with who is on call: {@code oncall (ann), manager}. */
    public String text(Collection<String> names, Instant at) {
        return names.stream().map(name -> text(name, at)).collect(Collectors.joining(", "));
    }

    /** The end of the reason for an escalation: {@code ; to oncall (ann)}. It leaves out the names that nobody has, and may be empty. */
    public String addressees(Collection<String> names, Instant at) {
        List<String> known = names.stream().filter(this::knows).toList();
        return known.isEmpty() ? "" : "; to " + text(known, at);
    }

    private String text(String name, Instant at) {
        if (!isOnCall(name)) {
            return name;
        }
        String person = person(name, at);
        if (leadOnlyToUnreachable(List.of(name), at)) {
            return name + (person == null ? " (no one can be reached)" : " (cannot be reached)");
        }
        if (schedules.containsKey(name) || rotaOfNext(name) != null) {
            return name + " (" + (person == null ? "no one is on call" : person) + ")";
        }
        return contacts(person).isEmpty() ? name + " (without a receiver)" : name;
    }
}

package io.tocsin.notify.health;

import io.tocsin.model.HealthCheck;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.health.ContactMethods.Method;
import io.tocsin.notify.health.FaultAttribution.Blame;
import io.tocsin.notify.health.FaultAttribution.Failure;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonWays;
import io.tocsin.recipients.ContactMethodKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides which health checks follow from the reports about receivers and the marks of contact methods. A receiver of the team has a
 * check of its own. The failure of a contact method shows in exactly one check:
 *
 * <ul>
 *   <li>{@code ann/sms} if it is marked as failing while another method of the person works;
 *   <li>{@code ann/all} if it is marked and no other works;
 *   <li>{@code phone/service} if the failure is {@linkplain FaultAttribution attributed} to the service.
 * </ul>
 *
 * <p>These three say their severity, so that the rules of earlier releases do not make them critical. Not thread-safe.
 */
final class ReceiverChecks {
    private static final String PERSON = "/all";
    private static final String SERVICE = "/service";

    /** As for the other receivers: a short outage is not worth waking anyone. */
    private static final Duration CRITICAL_AFTER = Duration.ofMinutes(5);

    private static final int NAMED_METHODS = 5;
    private static final int LONGEST_ERROR = 1000;

    /** Since when each service fails. */
    private final Map<String, Instant> failingSince = new HashMap<>();

    /**
     * The result of a check.
     *
     * @param error why it fails; may be null
     */
    record Result(boolean passes, String error, Map<String, Object> details) {
        static final Result PASS = new Result(true, null, Map.of());

        static Result of(ReceiverHealth health) {
            return new Result(
                    health.up(),
                    health.reason(),
                    health.alertId() == null ? Map.of() : Map.of("alert_id", health.alertId()));
        }

        static Result ofContact(String what, Severity severity, String error) {
            return new Result(
                    false,
                    Text.cut(error, LONGEST_ERROR),
                    Map.of(HealthCheck.CONTACT, what, HealthCheck.SEVERITY, severity.wire()));
        }
    }

    /** The results by the name of their check, without {@link HealthCheck#RECEIVER}. */
    Map<String, Result> of(
            Map<String, ReceiverReport> reports, List<Failure> failures, ContactMethods methods, Instant now) {
        Map<String, Result> checks = new HashMap<>();
        Set<String> services = new HashSet<>();
        reports.forEach((name, report) -> {
            Method method = methods.find(name).orElse(null);
            if (method == null
                    ? !ContactMethodKind.isWay(name)
                    : report.health().up() && method.problem() == null) {
                checks.put(name, Result.of(report.health()));
            }
            if (method != null) {
                services.add(method.service());
            }
        });
        addMarks(checks, methods, FaultAttribution.withRefusedSender(failures));
        failingSince.keySet().retainAll(services);
        List<Failure> ofServices =
                failures.stream().filter(one -> one.blame() != Blame.PERSON).toList();
        services.forEach(service -> checks.put(service + SERVICE, ofService(service, ofServices, methods, now)));
        return checks;
    }

    /** @param ofSender the marks that show in the check of their service instead */
    private static void addMarks(Map<String, Result> checks, ContactMethods methods, Set<String> ofSender) {
        Set<String> unreachable = new HashSet<>();
        for (PersonWays person : methods.unreachable()) {
            if (person.failing().keySet().stream().anyMatch(contact -> ofSender.contains(contact.receiver()))) {
                continue;
            }
            List<String> reasons = new ArrayList<>();
            person.failing().forEach((contact, problem) -> reasons.add(sentence(contact.receiver(), problem)));
            String error = person.name() + " cannot be reached: " + String.join("; ", reasons);
            checks.put(person.name() + PERSON, Result.ofContact("person", Severity.WARNING, error));
            unreachable.add(person.name());
        }
        for (Method method : methods.all()) {
            // who has switched push off, and is reached otherwise, has no problem
            if (method.problem() != null
                    && !method.problem().equals(PersonWays.NO_DEVICE)
                    && !ofSender.contains(method.receiver())
                    && !unreachable.contains(method.person().name())) {
                String error = sentence(method.receiver(), method.problem());
                checks.put(method.receiver(), Result.ofContact("method", Severity.WARNING, error));
            }
        }
    }

    private static String sentence(String receiver, String problem) {
        return receiver + " " + problem;
    }

    /** @param ofServices the failures of all services, as a person may depend on two that fail */
    private Result ofService(String service, List<Failure> ofServices, ContactMethods methods, Instant now) {
        List<Failure> failures = ofServices.stream()
                .filter(one -> one.method().service().equals(service))
                .sorted(Comparator.comparing(one -> one.method().receiver()))
                .toList();
        if (failures.isEmpty()) {
            failingSince.remove(service);
            return Result.PASS;
        }
        Instant since = failingSince.computeIfAbsent(service, any -> now);
        List<String> cutOff = cutOff(failures, ofServices, methods, now);
        Failure latest = failures.stream()
                .max(Comparator.comparing(one -> one.report().at()))
                .orElseThrow();
        String error = "notifications by " + service + " fail ("
                + named(failures.stream().map(one -> one.method().receiver()).toList())
                + "): " + latest.report().health().reason()
                + (cutOff.isEmpty() ? "" : "; nothing else reaches " + named(cutOff));
        // without their marks nobody stands in for these people, so the alert cannot wait
        boolean lifted = failures.stream().anyMatch(one -> one.blame() == Blame.EVERYBODY);
        boolean critical =
                !cutOff.isEmpty() && (lifted || !since.plus(CRITICAL_AFTER).isAfter(now));
        return Result.ofContact("service", critical ? Severity.CRITICAL : Severity.WARNING, error);
    }

    /** The people who are on call or were to be notified, and whom the failures leave without a method that works. */
    private static List<String> cutOff(
            List<Failure> failures, List<Failure> ofServices, ContactMethods methods, Instant now) {
        Set<String> needed = new HashSet<>(methods.onCall(now));
        failures.forEach(one -> needed.add(one.method().person().name()));
        Map<String, PersonWays> people = new TreeMap<>();
        methods.all().stream()
                .map(Method::person)
                .filter(person -> needed.contains(person.name()))
                .forEach(person -> people.put(person.name(), person));
        Set<String> ofSender = FaultAttribution.withRefusedSender(failures);
        return people.values().stream()
                .filter(person -> (person.working().stream().anyMatch(one -> isAffected(one, failures, methods))
                                || person.failing().keySet().stream()
                                        .anyMatch(one -> ofSender.contains(one.receiver())))
                        && person.working().stream().allMatch(one -> isAffected(one, ofServices, methods)))
                .map(PersonWays::name)
                .toList();
    }

    private static boolean isAffected(Contact contact, List<Failure> failures, ContactMethods methods) {
        return methods.find(contact.receiver())
                .filter(method -> failures.stream().anyMatch(one -> one.affects(method)))
                .isPresent();
    }

    private static String named(List<String> names) {
        return names.stream().limit(NAMED_METHODS).collect(Collectors.joining(", "))
                + (names.size() > NAMED_METHODS ? " and " + (names.size() - NAMED_METHODS) + " more" : "");
    }

    /** Whether only a delivery can tell the result of a check, so that its alert stays open while none is known. */
    static boolean awaitsDelivery(String check, ContactMethods methods) {
        return methods.isTeamReceiver(check)
                || methods.all().stream().anyMatch(method -> check.equals(method.service() + SERVICE));
    }

    /** Why a check has ended, for the resolution of its alert. */
    static String whyGone(String check, ContactMethods methods) {
        if (check.endsWith(PERSON)) {
            String person = ContactMethodKind.person(check);
            return methods.all().stream().anyMatch(one -> one.person().name().equals(person))
                    ? person + " can be reached again"
                    : person + " has no contact method of their own any more";
        }
        if (check.endsWith(SERVICE)) {
            return "no contact method is known to fail there any more";
        }
        return methods.find(check)
                .map(method -> methods.unreachable().contains(method.person())
                        ? "the alert about " + method.person().name() + " goes on in its place"
                        : check + " is no longer marked as failing")
                .orElse("receiver " + check + " is no longer configured or used");
    }
}

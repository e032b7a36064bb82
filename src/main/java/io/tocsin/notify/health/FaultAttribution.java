package io.tocsin.notify.health;

import io.tocsin.notify.ReceiverHealth.Fault;
import io.tocsin.notify.health.ContactMethods.Method;
import io.tocsin.oncall.PersonWays;
import io.tocsin.recipients.ContactMethodKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides whether the failure of a contact method belongs to its person or to its service, by comparing people. A refusal is the
 * person's, unless another person gets the same one and nobody is reached in between. An outage or a fault of the account is the
 * service's, unless it outlasts a delivery to another person, or nobody else uses the server. Every member gets the same reports,
 * and so decides alike. Not thread-safe.
 */
final class FaultAttribution {
    /** Several times the longest pause between retries: without a failure for so long, nothing waits for the method any more. */
    private static final Duration RETRIED_WITHIN = Duration.ofMinutes(20);

    /** The status or error code of a provider in a reason, which may also name a device or an address. */
    private static final Pattern CODE = Pattern.compile("(?:^|error |HTTP |: )(\\d{3,6})\\b");

    private final Map<String, Streak> streaks = new HashMap<>();

    /**
     * The history of a receiver.
     *
     * @param failingSince the first of the failures that have followed each other up to the latest report
     * @param workedAt its last success; {@link Instant#MIN} if none is known
     */
    private record Streak(ReceiverReport latest, Instant failingSince, Instant workedAt) {
        Streak after(ReceiverReport next) {
            boolean goesOn =
                    !latest.health().up() && latest.at().plus(RETRIED_WITHIN).isAfter(next.at());
            return new Streak(
                    next, goesOn ? failingSince : next.at(), next.health().up() ? next.at() : workedAt);
        }
    }

    /** To whom a failure belongs. */
    enum Blame {
        /** The method is to be marked, or is marked already. */
        PERSON,
        /** It shows in the check of the service. */
        SERVICE,
        /** The same for a mail server that refuses the account or its sender. The method is marked too, as its mail is lost for good. */
        SENDER,
        /** It shows in the check of the service, as several people get the same refusal; the marks for it are lifted. */
        EVERYBODY
    }

    /** The latest report about a contact method, which is a failure that still counts. */
    record Failure(Method method, ReceiverReport report, Blame blame) {
        /** Whether it is a failure of another method too, if it is one of the service. */
        boolean affects(Method other) {
            return FaultAttribution.affects(method, report, other);
        }

        /** Whether a mark, or null, says the same. */
        boolean explains(String problem) {
            return problem != null
                    && !problem.equals(PersonWays.NO_DEVICE)
                    && code(problem).equals(code(report.health().reason()));
        }
    }

    private record Use(Method method, Streak streak) {
        Fault fault() {
            return streak.latest.health().fault();
        }
    }

    /** The failures among the latest reports. To be called after each new report. */
    List<Failure> of(Map<String, ReceiverReport> reports, ContactMethods methods, Instant now) {
        streaks.keySet().retainAll(reports.keySet());
        List<Use> uses = new ArrayList<>();
        reports.forEach((name, report) -> methods.find(name).ifPresent(method -> {
            Streak before = streaks.getOrDefault(name, new Streak(report, report.at(), Instant.MIN));
            streaks.put(name, before.after(report));
            uses.add(new Use(method, streaks.get(name)));
        }));
        List<Use> failing =
                uses.stream().filter(one -> stillFails(one, uses, now)).toList();
        List<Use> suspects =
                failing.stream().filter(one -> !failsAlone(one, uses)).toList();
        return failing.stream()
                .map(one -> new Failure(one.method, one.streak.latest, blame(one, suspects, methods)))
                .toList();
    }

    /** The receivers of the failures that are blamed on the {@link Blame#SENDER}, as a new set. */
    static Set<String> withRefusedSender(List<Failure> failures) {
        return failures.stream()
                .filter(one -> one.blame == Blame.SENDER)
                .map(one -> one.method.receiver())
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Whether the latest report of a receiver, which may be null, is of an outage through which it is still retried. */
    static boolean isRetried(ReceiverReport latest, Instant now) {
        return latest != null
                && !latest.health().up()
                && latest.health().fault() == Fault.OUTAGE
                && latest.at().plus(RETRIED_WITHIN).isAfter(now);
    }

    /** A later delivery at the same service may mean that a failure is over, which only the next attempt can tell. */
    private static boolean stillFails(Use one, List<Use> uses, Instant now) {
        ReceiverReport report = one.streak.latest;
        return !report.health().up()
                && !report.at().equals(ReceiverReport.UNDATED)
                && (one.fault() != Fault.OUTAGE || isRetried(report, now))
                && uses.stream()
                        .noneMatch(other -> other.streak.workedAt.isAfter(report.at())
                                && affects(one.method, report, other.method));
    }

    private static boolean affects(Method failed, ReceiverReport report, Method other) {
        return report.health().fault() == Fault.OUTAGE
                ? other.server().equals(failed.server())
                : other.kind().equals(failed.kind());
    }

    /** Whether another person was reached in the same way while it went on failing. */
    private static boolean failsAlone(Use one, List<Use> uses) {
        return uses.stream()
                .anyMatch(other -> isComparable(one, other) && other.streak.workedAt.isAfter(one.streak.failingSince));
    }

    private static boolean isComparable(Use one, Use other) {
        return one.method.kind().equals(other.method.kind()) && !one.method.isOfSamePerson(other.method);
    }

    /** @param suspects the failures that no delivery to another person has disproved as those of the service */
    private static Blame blame(Use one, List<Use> suspects, ContactMethods methods) {
        boolean suspect = suspects.contains(one);
        if (suspect && suspects.stream().anyMatch(other -> areRefusedAlike(one, other))) {
            return Blame.EVERYBODY;
        }
        if (suspect
                && one.fault() == Fault.ACCOUNT
                && one.method.service().equals("mail")
                && !methods.hasOwnServer(one.method)) {
            return Blame.SENDER;
        }
        if (one.method.problem() != null) {
            return Blame.PERSON;
        }
        if (one.fault() == Fault.REFUSAL || one.fault() == Fault.ADDRESS) {
            // a way is marked for a refusal by its service; if that has not happened, the failure must still show
            return ContactMethodKind.isWay(one.method.receiver()) ? Blame.SERVICE : Blame.PERSON;
        }
        return suspect && !methods.hasOwnServer(one.method) ? Blame.SERVICE : Blame.PERSON;
    }

    private static boolean areRefusedAlike(Use one, Use other) {
        return one.fault() == Fault.REFUSAL
                && other.fault() == Fault.REFUSAL
                && isComparable(one, other)
                && code(one.streak.latest.health().reason())
                        .equals(code(other.streak.latest.health().reason()));
    }

    /** Empty if there is none. Push services differ in whether a bad signature is 401 or 403. */
    private static String code(String reason) {
        Matcher code = CODE.matcher(String.valueOf(reason));
        return code.find() ? code.group(1).replaceFirst("^401$", "403") : "";
    }
}

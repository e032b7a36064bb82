package io.tocsin.notify.health;

import io.tocsin.model.Text;
import io.tocsin.notify.health.ContactMethods.Method;
import io.tocsin.notify.health.FaultAttribution.Blame;
import io.tocsin.notify.health.FaultAttribution.Failure;
import io.tocsin.oncall.service.Ways;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.recipients.ContactMethodKind;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks a contact method as failing when a failure is {@linkplain FaultAttribution attributed} to its person, and clears the mark
 * when that was wrong or the method works. The services behind ways mark what they refuse themselves. All calls are to be repeated,
 * as the store may be unavailable. Thread-safe.
 */
final class FailureMarks {
    private static final Logger LOG = LoggerFactory.getLogger(FailureMarks.class);
    private static final String FAILS = "does not work: ";

    private final Ways ways;
    private final Set<String> underWay = ConcurrentHashMap.newKeySet();

    /** The receivers whose mark could not be stored, which is logged once. */
    private final Set<String> unstored = ConcurrentHashMap.newKeySet();

    FailureMarks(Ways ways) {
        this.ways = ways;
    }

    /** Brings the mark of a method in line with its failure. */
    void follow(Failure failure) {
        Method method = failure.method();
        if ((failure.blame() == Blame.PERSON || failure.blame() == Blame.SENDER) && method.problem() == null) {
            store(method, FAILS + failure.report().health().reason());
        } else if (failure.blame() == Blame.EVERYBODY && failure.explains(method.problem())) {
            store(method, null);
        }
    }

    /** Clears the mark of a method whose latest report is a success. The service of a way knows more, such as of a reply STOP. */
    void works(Method method) {
        if (method.problem() != null && (!ContactMethodKind.isWay(method.receiver()) || isPushMarkedHere(method))) {
            store(method, null);
        }
    }

    /** Whether it is push, and its mark is not about the devices. */
    static boolean isPushMarkedHere(Method method) {
        return ContactMethodKind.of(method.receiver()).equals(Optional.of(ContactMethodKind.PUSH))
                && method.problem() != null
                && method.problem().startsWith(FAILS);
    }

    private void store(Method method, String problem) {
        String name = method.receiver();
        String person = method.person().name();
        if (!underWay.add(name)) {
            return;
        }
        ContactMethodKind.of(name)
                .map(way -> ways.report(person, way, problem))
                .orElseGet(() -> ways.reportReceiver(person, name, problem))
                .onComplete(done -> {
                    underWay.remove(name);
                    if (done.succeeded()) {
                        unstored.remove(name);
                    } else if (unstored.add(name)) {
                        LOG.warn(
                                LogFamily.FAILURE,
                                "❌ the state of {} could not be stored: {}; retrying",
                                name,
                                Text.clean(String.valueOf(done.cause().getMessage())));
                    }
                });
    }
}

package io.tocsin.notify.health;

import io.tocsin.oncall.service.Ways;
import io.tocsin.recipients.ContactMethodKind;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * The port for the services behind ways, which see one person at a time. It leaves out the reports that a comparison of people has
 * overruled; otherwise each retry would set or clear a mark for a moment, and wake a stand-in.
 */
record ScreenedWays(Ways ways, ReceiverHealthReporter health) implements Ways {
    @Override
    public Future<Void> report(String person, ContactMethodKind way, String problem) {
        if (way == ContactMethodKind.SMS && problem == null) {
            health.smsArrived(way.receiver(person));
        }
        return health.overrules(way.receiver(person), problem)
                ? Future.succeededFuture()
                : ways.report(person, way, problem);
    }

    @Override
    public Future<Void> reportReceiver(String person, String receiver, String problem) {
        return ways.reportReceiver(person, receiver, problem);
    }

    @Override
    public Future<Optional<String>> number(String person) {
        return ways.number(person);
    }

    @Override
    public Future<List<String>> withNumber(String number) {
        return ways.withNumber(number);
    }

    @Override
    public Future<Void> tellElsewhere(String person, ContactMethodKind about, String text) {
        return ways.tellElsewhere(person, about, text);
    }
}

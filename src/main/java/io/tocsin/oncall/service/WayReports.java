package io.tocsin.oncall.service;

import io.tocsin.model.Text;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.StoredWays.Report;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.recipients.ContactMethodKind;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the services behind people's ways, and takes their reports. */
final class WayReports implements Ways {
    private static final Logger LOG = LoggerFactory.getLogger(WayReports.class);
    private static final int MAX_PROBLEM = 300;

    private final OnCall onCall;
    private final PersonStore store;
    private final TestMessages messages;

    WayReports(OnCall onCall, PersonStore store, TestMessages messages) {
        this.onCall = onCall;
        this.store = store;
        this.messages = messages;
    }

    @Override
    public Future<Optional<String>> number(String person) {
        return store.find(person).map(ways -> Optional.ofNullable(ways.number()));
    }

    @Override
    public Future<List<String>> withNumber(String number) {
        return Future.succeededFuture(onCall.settings().personSettings().keySet().stream()
                .filter(person -> onCall.ways(person)
                        .map(PersonWays::number)
                        .filter(number::equals)
                        .isPresent())
                .sorted()
                .toList());
    }

    @Override
    public Future<Void> report(String person, ContactMethodKind way, String problem) {
        String why = plain(problem);
        return store.find(person).compose(ways -> {
            Report report =
                    way.needsNumber() && why == null ? null : new Report(why, way.needsNumber() ? ways.number() : null);
            if (Objects.equals(report, ways.stored().reports().get(way))) {
                return Future.succeededFuture();
            }
            return store.changeWays(person, stored -> stored.with(way, report))
                    .onSuccess(stored -> logProblem(person, way.receiver(person), why));
        });
    }

    @Override
    public Future<Void> reportReceiver(String person, String receiver, String problem) {
        String why = plain(problem);
        return store.find(person)
                .compose(ways -> Objects.equals(why, ways.stored().failing().get(receiver))
                        ? Future.succeededFuture()
                        : store.changeWays(person, stored -> stored.withFailure(receiver, why))
                                .onSuccess(stored -> logProblem(person, receiver, why)));
    }

    private static String plain(String problem) {
        return problem == null ? null : Text.cut(Text.clean(problem), MAX_PROBLEM);
    }

    private void logProblem(String person, String receiver, String problem) {
        if (problem != null) {
            boolean reachable = onCall.ways(person)
                    .filter(ways -> !ways.working().isEmpty())
                    .isPresent();
            LOG.warn(
                    LogFamily.ACTION,
                    "⚠️ {} {}{}",
                    receiver,
                    problem,
                    reachable ? "" : "; " + person + " cannot be reached, and nobody waits for an answer");
        }
    }

    @Override
    public Future<Void> tellElsewhere(String person, ContactMethodKind about, String text) {
        return store.find(person).map(ways -> {
            List<String> others = Stream.concat(
                            ways.contacts().stream().map(Contact::receiver), ways.offered().stream())
                    .distinct()
                    .filter(one ->
                            !one.equals(about.receiver(person)) && !one.equals(ContactMethodKind.CALL.receiver(person)))
                    .filter(one -> ways.problem(one).isEmpty())
                    .toList();
            tell(ways, others, text);
            return null;
        });
    }

    private void tell(PersonWays ways, List<String> receivers, String text) {
        if (receivers.isEmpty()) {
            LOG.warn(LogFamily.FAILURE, "⚠️ {} could not be told: {}", ways.name(), Text.clean(text));
            return;
        }
        String first = receivers.get(0);
        SendResult.of(messages, first, text(ways, first, PlainText.Purpose.NOTICE, text))
                .onSuccess(result -> {
                    if (result.state() == SendResult.State.FAILED) {
                        tell(ways, receivers.subList(1, receivers.size()), text);
                    }
                });
    }

    /** A text for a way or receiver of a person, with the number if that needs it. */
    static PlainText text(PersonWays ways, String receiver, PlainText.Purpose purpose, String text) {
        boolean byPhone = ContactMethodKind.of(receiver)
                .filter(ContactMethodKind::needsNumber)
                .isPresent();
        return new PlainText(purpose, text, byPhone ? ways.number() : null);
    }
}

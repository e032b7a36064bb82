package io.tocsin.oncall.service;

import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.service.PlainText.Purpose;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.DocumentStore;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delivers the notices and tests for a person, who may also be only a receiver that a rota names. For one event loop. */
record PersonMessages(OnCall onCall, DocumentStore documents, TestMessages messages, Context context) {
    /** The pause after a notice that no contact method has accepted. */
    static final Duration RETRY_AFTER = Duration.ofMinutes(15);

    /** So often, a notice is tried. */
    static final int MAX_ATTEMPTS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(PersonMessages.class);

    /**
     * Sends a notice to the first contact method that accepts it, never by a call. Never fails.
     *
     * @param allowed whether a receiver may get it
     * @return that receiver; empty if none has accepted it
     */
    Future<Optional<String>> tell(String person, String title, String text, Predicate<String> allowed) {
        // what the person keeps for critical alerts comes last, after that only what the person has not chosen
        Stream<String> chosen = onCall.get().contacts(person).stream()
                .sorted(Comparator.comparing(contact -> !contact.takes(Severity.WARNING)))
                .map(Contact::receiver);
        Stream<String> others = onCall.ways(person).stream()
                .flatMap(ways ->
                        ways.offered().stream().filter(one -> ways.problem(one).isEmpty()));
        List<String> receivers = Stream.concat(chosen, others)
                .distinct()
                .filter(one -> !one.equals(ContactMethodKind.CALL.receiver(person)) && allowed.test(one))
                .toList();
        return tell(person, title, text, receivers);
    }

    private Future<Optional<String>> tell(String person, String title, String text, List<String> receivers) {
        if (receivers.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        String first = receivers.get(0);
        return SendResult.of(messages, first, new PlainText(Purpose.NOTICE, text, number(person, first), title, null))
                .compose(result -> result.state() == SendResult.State.FAILED
                        ? tell(person, title, text, receivers.subList(1, receivers.size()))
                        : Future.succeededFuture(Optional.of(first)));
    }

    /**
     * Sends a test that is stored already, and stores the result of each way.
     *
     * @param occasion a sentence that says why the person gets a test page
     */
    void test(String person, WayTestResults test, String occasion) {
        for (SendResult begun : test.results()) {
            if (begun.state() == SendResult.State.SENDING) {
                SendResult.of(messages, begun.receiver(), text(person, begun.receiver(), test, occasion))
                        .compose(result -> store(person, test, result))
                        .onFailure(fault -> unrecorded(person, fault));
            }
        }
    }

    private PlainText text(String person, String receiver, WayTestResults test, String occasion) {
        String number = number(person, receiver);
        if (!test.paged().contains(receiver)) {
            return new PlainText(
                    Purpose.TEST, "This is a test of how Tocsin reaches " + person + ". Nothing is wrong.", number);
        }
        String text = "This is a test page, and nothing is wrong. " + occasion
                + " Please confirm it with your phone as it is at night, and only if this would wake you.";
        return new PlainText(Purpose.TEST_PAGE, text, number, null, test.at());
    }

    private Future<Void> store(String person, WayTestResults test, SendResult result) {
        if (result.state() == SendResult.State.FAILED) {
            // the answer is left out, as it can quote a phone number
            LOG.warn(LogFamily.FAILURE, "⚠️ the test for {} was not delivered by {}", person, result.receiver());
        }
        return PersonDocument.change(documents, context, person, document -> {
            if (document.test().at().equals(test.at())) {
                document.set(document.test().with(result));
            }
            return null;
        });
    }

    /** Null unless the receiver needs one. */
    private String number(String person, String receiver) {
        return ContactMethodKind.of(receiver)
                .filter(ContactMethodKind::needsNumber)
                .flatMap(any -> onCall.ways(person))
                .map(PersonWays::number)
                .orElse(null);
    }

    /** Logs that the result of a message is lost. */
    static void unrecorded(String person, Throwable fault) {
        LOG.warn(
                LogFamily.FAILURE,
                "❌ the result of a message to {} could not be stored: {}",
                person,
                Text.clean(String.valueOf(fault.getMessage())));
    }
}

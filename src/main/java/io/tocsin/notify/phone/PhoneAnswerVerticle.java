package io.tocsin.notify.phone;

import io.tocsin.bus.Failure;
import io.tocsin.model.Limit;
import io.tocsin.notify.Answer;
import io.tocsin.notify.Callback;
import io.tocsin.notify.ReceiverAnswers;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.phone.PhoneMessage.Named;
import io.tocsin.notify.phone.PhoneProvider.Event;
import io.tocsin.oncall.service.Ways;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.PhoneStore.Present;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the provider's requests on every member: the turns of calls, delivery reports, and the SMS that people send. */
final class PhoneAnswerVerticle extends VerticleBase implements Callback {
    private static final Logger LOG = LoggerFactory.getLogger(PhoneAnswerVerticle.class);

    /** Each response costs an SMS, and a phone may answer automatically. */
    @Limit("SMS of a person in an hour that get a response")
    private static final int MOST_RESPONSES = 10;

    /** Providers wait for 15 seconds. */
    private static final Duration COMMAND = Duration.ofSeconds(5);

    private final Map<String, PhoneSettings.Way> receivers;
    private final PhoneProvider provider;
    private final PhoneLogs logs;
    private final Ways ways;
    private final PhoneAnswers answers;
    private final CallDialogue dialogue;
    private final Port<Callback> port;

    /**
     * For the receivers of one section {@code phone} that {@linkplain PhoneSettings#takesAnswers takes answers}.
     *
     * @param receivers at least one
     */
    PhoneAnswerVerticle(
            List<PhoneSettings.Way> receivers,
            ReceiverServices services,
            PhoneLogs logs,
            Ways ways,
            Port<ReceiverAnswers> answerPort,
            Port<Callback> phone) {
        this.receivers = receivers.stream().collect(Collectors.toMap(PhoneSettings.Way::name, Function.identity()));
        provider = receivers.get(0).phone().provider(services);
        this.logs = logs;
        this.ways = ways;
        answers = new PhoneAnswers(answerPort.caller(COMMAND), logs);
        dialogue = new CallDialogue(logs, answers);
        port = phone;
    }

    @Override
    public Future<?> start() {
        port.serve(context, this);
        return Future.succeededFuture();
    }

    @Override
    public Future<Response> receive(Request request) {
        return Future.succeededFuture(request).map(provider::read).compose(event -> {
            if (event instanceof Event.Turn turn) {
                CallbackToken token = token(turn.token());
                return dialogue.next(receivers.get(token.receiver()), token, turn)
                        .map(speech -> provider.say(
                                speech.text(),
                                speech.next() == null ? null : speech.next().text()));
            }
            if (event instanceof Event.Status status) {
                return take(token(status.token()), status).map(taken -> provider.respond(null));
            }
            if (event instanceof Event.OptOut optOut) {
                return forPeople(
                        optOut.number(), way -> optOut(way, optOut.stopped()).mapEmpty());
            }
            Event.Reply reply = (Event.Reply) event;
            return forPeople(reply.number(), way -> reply(way, reply));
        });
    }

    private CallbackToken token(String text) {
        return CallbackToken.parse(text)
                .filter(token -> receivers.containsKey(token.receiver()))
                .orElseThrow(() ->
                        Refusals.of(Failure.NOT_FOUND, "about: names no call or SMS to a person of oncall.people"));
    }

    /** Stores a report, and wakes the member that waits for it. */
    private Future<?> take(CallbackToken token, Event.Status status) {
        Instant now = logs.clock().instant();
        return logs.change(
                        token.receiver(),
                        log -> log.find(token.message()).filter(message -> {
                            boolean late = message.assumed;
                            message.awaitsCallback = false;
                            return message.take(status.report(), now) && late;
                        }))
                .onSuccess(stored -> logs.announce(token.receiver()))
                // nobody waits for a late one
                .compose(late -> late.isPresent()
                        ? health(receivers.get(token.receiver())).update()
                        : Future.succeededFuture());
    }

    private PhoneHealth health(PhoneSettings.Way way) {
        return new PhoneHealth(way, ways, logs);
    }

    /** Acts for the people who have a number, and responds with their texts. A stranger gets no response. */
    private Future<Response> forPeople(String number, Function<PhoneSettings.Way, Future<String>> action) {
        return ways.withNumber(number).compose(people -> {
            if (people.isEmpty()) {
                LOG.info(LogFamily.ACTION, "an SMS from a number that no person has is ignored");
            }
            Map<String, Future<String>> texts = new LinkedHashMap<>();
            people.stream()
                    .map(person -> receivers.get(ContactMethodKind.SMS.receiver(person)))
                    .filter(Objects::nonNull)
                    .forEach(way -> texts.put(way.person(), action.apply(way)));
            return Future.all(List.copyOf(texts.values())).map(done -> provider.respond(response(texts)));
        });
    }

    /** One SMS of the completed texts by person, with the names if they differ; null if there is none. */
    private static String response(Map<String, Future<String>> texts) {
        List<String> different = texts.values().stream()
                .map(Future::result)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        if (different.size() < 2) {
            return different.isEmpty() ? null : SmsText.plain(different.get(0));
        }
        return SmsText.plain(texts.entrySet().stream()
                .filter(one -> one.getValue().result() != null)
                .map(one -> one.getKey() + ": " + one.getValue().result())
                .collect(Collectors.joining(" ")));
    }

    private Future<Void> optOut(PhoneSettings.Way way, boolean stopped) {
        if (!stopped) {
            return health(way).works();
        }
        String undo = "sending START to the same number undoes that";
        return health(way)
                .fails(
                        "is switched off by a reply STOP; " + undo,
                        "You have replied STOP, and get no SMS; " + undo + ".");
    }

    /**
     * What a reply is about.
     *
     * @param messages the SMS that the person has not answered yet
     * @param responds whether the person gets a response
     * @param testPage the id of the latest test page of the last day; null if there was none
     * @param followsTest whether no SMS has asked about an alert since the test page
     */
    private record Replied(List<PhoneMessage> messages, boolean responds, String testPage, boolean followsTest) {}

    /** Answers the alerts of the SMS that the person has got, once. Returns the response; null for none. */
    private Future<String> reply(PhoneSettings.Way way, Event.Reply reply) {
        Instant now = logs.clock().instant();
        return logs.change(
                        way.name(),
                        log -> log.addReply(reply.reference(), now)
                                ? new Replied(
                                        log.recent(now)
                                                .filter(sms -> sms.reached() || !sms.state.over())
                                                .toList(),
                                        log.repliesInLastHour(now) <= MOST_RESPONSES,
                                        log.testPage(now).orElse(null),
                                        log.endsWithTestPage())
                                : null)
                .compose(replied -> {
                    if (replied == null) {
                        return Future.succeededFuture();
                    }
                    return response(way, reply.text(), replied).map(text -> replied.responds ? text : null);
                });
    }

    /** The word alone decides between a test page and alerts, so that a reply that crosses an SMS is never taken for the other. */
    private Future<String> response(PhoneSettings.Way way, String text, Replied replied) {
        boolean asked = !asked(replied.messages).isEmpty();
        if (SmsReply.confirmsTest(text)) {
            Future<String> confirmed = replied.testPage == null
                    ? Future.succeededFuture("No test page waits for your reply.")
                    : answers.confirmTest(way, replied.testPage);
            return confirmed.map(said -> asked ? said + " To acknowledge an alert, reply ACK." : said);
        }
        Future<String> answered = SmsReply.of(text)
                .map(what -> meant(replied.messages).compose(meant -> answer(way, what, meant)))
                .orElseGet(() -> Future.succeededFuture("Reply ACK to acknowledge, or NEXT for the next person."));
        boolean mayMeanTest = replied.testPage != null && (!asked || replied.followsTest);
        return answered.map(said -> mayMeanTest ? said + " To confirm a test page, reply AWAKE." : said);
    }

    /** An SMS without a receipt may have crossed the reply, so it counts only if those that have arrived need no answer. */
    private Future<List<PhoneMessage>> meant(List<PhoneMessage> messages) {
        List<PhoneMessage> arrived =
                messages.stream().filter(PhoneMessage::reached).toList();
        Set<String> asked = asked(arrived).keySet();
        return arrived.size() == messages.size()
                ? Future.succeededFuture(messages)
                : logs.states(asked)
                        .map(states -> states.size() < asked.size()
                                        || states.values().stream().anyMatch(Present::unanswered)
                                ? arrived
                                : messages);
    }

    /** Each alert as the latest of these SMS has named it. */
    private static Map<String, Named> asked(List<PhoneMessage> messages) {
        Map<String, Named> asked = new LinkedHashMap<>();
        for (int i = messages.size() - 1; i >= 0; i--) {
            messages.get(i).asked().forEach(asked::putIfAbsent);
        }
        return asked;
    }

    private Future<String> answer(PhoneSettings.Way way, Answer what, List<PhoneMessage> messages) {
        return answers.carryOut(way, what, asked(messages))
                .compose(result -> logs.change(way.name(), log -> {
                    if (result.settled() && what == Answer.ACK) {
                        messages.forEach(sms -> log.find(sms.id).ifPresent(PhoneMessage::answered));
                    }
                    return result.text();
                }));
    }
}

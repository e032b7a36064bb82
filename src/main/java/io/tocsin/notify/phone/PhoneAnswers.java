package io.tocsin.notify.phone;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.notify.Answer;
import io.tocsin.notify.ReceiverAnswer;
import io.tocsin.notify.ReceiverAnswers;
import io.tocsin.notify.phone.PhoneMessage.Named;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.PhoneStore.Present;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out a key or a reply for the alerts that were named, and words the result for the person. For one event loop. */
final class PhoneAnswers {
    private static final Logger LOG = LoggerFactory.getLogger(PhoneAnswers.class);

    /** So many commands are under way at once; the person waits for the first of these batches only. */
    private static final int BATCH = 200;

    private final ReceiverAnswers answers;
    private final PhoneLogs logs;

    PhoneAnswers(ReceiverAnswers answers, PhoneLogs logs) {
        this.answers = answers;
        this.logs = logs;
    }

    /**
     * What an answer has achieved.
     *
     * @param settled false if the person may try again
     * @param text a sentence for the person
     */
    record Result(boolean settled, String text) {}

    /**
     * Answers the alerts that still need it and have not got worse since they were named. A critical one that has resolved may have
     * come back or still do so, which only its owner knows. Never fails.
     */
    Future<Result> carryOut(PhoneSettings.Way way, Answer what, Map<String, Named> named) {
        List<String> all = List.copyOf(named.keySet());
        return logs.states(all).compose(states -> {
            List<String> open = all.stream()
                    .filter(id -> !states.containsKey(id) || states.get(id).unanswered())
                    .toList();
            List<String> present = open.stream()
                    .filter(id -> !isWorse(states.get(id), named.get(id)))
                    .toList();
            List<String> ids = Stream.concat(
                            present.stream(), all.stream().filter(id -> mayReturn(states.get(id), named.get(id))))
                    .toList();
            return batch(way, what, ids, 0).compose(replies -> {
                if (present.isEmpty() && replies.stream().allMatch(PhoneAnswers::isRefused)) {
                    rest(way, what, ids, BATCH);
                    return open.isEmpty()
                            ? refused(way, what, all, replies)
                            : Future.succeededFuture(new Result(true, "It has got worse meanwhile."));
                }
                Result result = result(way, what, present.size(), replies);
                if (result.settled) {
                    rest(way, what, ids, BATCH);
                }
                return Future.succeededFuture(result);
            });
        });
    }

    /** Confirms a test page, and returns what the person is told. Never fails. */
    Future<String> confirmTest(PhoneSettings.Way way, String testPage) {
        return carryOut(way, Answer.ACK, testPage)
                .map(result -> result.getString("notice"))
                .otherwise(fault -> Refusals.isFinal(fault)
                        ? "That is not possible: " + fault.getMessage() + "."
                        : "That did not work. Please try again.");
    }

    private Future<JsonObject> carryOut(PhoneSettings.Way way, Answer what, String id) {
        Answer.Way how = way.way() == ContactMethodKind.CALL ? PhoneKind.KEY : PhoneKind.REPLY;
        String person = way.person();
        return answers.carryOut(new ReceiverAnswer(way.name(), how, what, id, person, person, person, true, true));
    }

    /** All named alerts have ended. If a problem is back and has no next person, for example, it must not sound as if it were over. */
    private Future<Result> refused(
            PhoneSettings.Way way, Answer what, List<String> ids, List<Future<JsonObject>> replies) {
        return latestOfFirst(ids)
                .map(alerts -> !replies.isEmpty() && alerts.stream().anyMatch(one -> one.state() == AlertState.FIRING)
                        ? result(way, what, 0, replies)
                        : new Result(true, answeredAlready(ids, alerts)));
    }

    private static boolean mayReturn(Present present, Named named) {
        return present != null && present.state() == AlertState.RESOLVED && named.severity() == Severity.CRITICAL;
    }

    private static boolean isRefused(Future<JsonObject> reply) {
        return reply.failed() && Refusals.isFinal(reply.cause());
    }

    private static boolean isWorse(Present present, Named named) {
        return present != null && present.severity().compareTo(named.severity()) > 0;
    }

    /** Says who has acknowledged alerts that need no answer any more; the first ones count. */
    Future<String> answeredAlready(List<String> ids) {
        return latestOfFirst(ids).map(alerts -> answeredAlready(ids, alerts));
    }

    private Future<List<Alert>> latestOfFirst(List<String> ids) {
        return logs.latestReturns(ids.subList(0, Math.min(ids.size(), 3)));
    }

    private static String answeredAlready(List<String> ids, List<Alert> alerts) {
        return alerts.stream()
                .filter(alert -> alert.open() && alert.acknowledged())
                .findFirst()
                .map(alert -> already(alert.ack().by()))
                .orElse(ids.isEmpty() ? "No alert waits for your answer." : "It is over already.");
    }

    private static String already(String by) {
        return "Already acknowledged by " + Text.clean(by) + ".";
    }

    /** Completes with the completed replies. */
    private Future<List<Future<JsonObject>>> batch(PhoneSettings.Way way, Answer what, List<String> ids, int from) {
        List<Future<JsonObject>> replies = ids.subList(from, Math.min(from + BATCH, ids.size())).stream()
                .map(id -> carryOut(way, what, id))
                .toList();
        return Future.join(replies).transform(all -> Future.succeededFuture(replies));
    }

    private void rest(PhoneSettings.Way way, Answer what, List<String> ids, int from) {
        if (from < ids.size()) {
            batch(way, what, ids, from).onSuccess(replies -> {
                long lost = replies.stream().filter(PhoneAnswers::mayWorkLater).count();
                if (lost > 0) {
                    LOG.warn(
                            LogFamily.FAILURE,
                            "⚠️ the answer by {} has no effect on {}, which go on escalating",
                            Text.clean(way.name()),
                            Text.counted(lost, "alert"));
                }
                rest(way, what, ids, from + BATCH);
            });
        }
    }

    private static boolean mayWorkLater(Future<JsonObject> reply) {
        return reply.failed() && !Refusals.isFinal(reply.cause());
    }

    /** @param count how many open alerts are responded to, also by later batches */
    private static Result result(PhoneSettings.Way way, Answer what, int count, List<Future<JsonObject>> replies) {
        if (replies.stream().anyMatch(PhoneAnswers::mayWorkLater)) {
            return new Result(false, "That did not work. Please try again.");
        }
        List<JsonObject> alerts =
                replies.stream().map(Future::result).filter(Objects::nonNull).toList();
        if (alerts.isEmpty()) {
            return new Result(
                    false, "That is not possible: " + replies.get(0).cause().getMessage() + ".");
        }
        // the responses to two alerts of one episode go to the same one
        int done = Math.max(0, count - replies.size())
                + (int) alerts.stream()
                        .map(alert -> alert.getString("id"))
                        .distinct()
                        .count();
        String many = count <= 1 && done == 1 ? "." : ": " + Summary.alerts(done) + ".";
        if (what == Answer.NEXT_PERSON) {
            return new Result(true, "Passed on to the next person" + many);
        }
        List<String> by =
                alerts.stream().map(alert -> alert.getString("acknowledged_by")).toList();
        return new Result(true, by.contains(way.person()) ? "Acknowledged" + many : already(by.get(0)));
    }
}

package io.tocsin.notify.phone;

import io.tocsin.model.Text;
import io.tocsin.notify.phone.PhoneProvider.State;
import io.tocsin.oncall.service.Ways;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.recipients.ContactMethodKind;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports whether calls, or SMS, reach a person. Only what fails at the person's number counts: an unanswered call, a missing receipt
 * and a fault of the provider or the account do not. Works on any member. No future fails.
 */
record PhoneHealth(PhoneSettings.Way way, Ways ways, PhoneLogs logs) {
    private static final Logger LOG = LoggerFactory.getLogger(PhoneHealth.class);

    /** The messages that have ended since the last look, oldest first, and the log with them. */
    private record Ended(List<PhoneMessage> messages, PhoneLog log) {}

    /** Draws the consequences from each end of a message once, whichever member has learnt of it. Returns the log. */
    Future<PhoneLog> update() {
        return logs.change(way.name(), log -> {
                    List<PhoneMessage> ended =
                            log.messages.stream().filter(one -> one.unjudged).toList();
                    ended.forEach(one -> one.unjudged = false);
                    return new Ended(ended, log);
                })
                .compose(ended -> {
                    ended.messages.forEach(this::warn);
                    return report(ended)
                            .compose(reported -> Future.all(
                                    ended.messages.stream().map(this::reopen).toList()))
                            .map(ended.log);
                });
    }

    private void warn(PhoneMessage message) {
        String name = Text.clean(way.name());
        if (message.failedLate) {
            LOG.warn(LogFamily.FAILURE, "⚠️ {} was not reached by the SMS of {}: {}", name, message.at, message.detail);
        } else if (!message.reached()) {
            LOG.warn(LogFamily.FAILURE, "⚠️ {} was not reached: {}", name, message.detail);
        } else if (message.callbackRefusal != null) {
            LOG.warn(LogFamily.FAILURE, "⚠️ {}: {}", name, message.callbackProblem());
        }
    }

    private Future<Void> report(Ended ended) {
        if (ended.messages.isEmpty()) {
            return Future.succeededFuture();
        }
        PhoneMessage latest = ended.messages.get(ended.messages.size() - 1);
        if (latest.reached()) {
            return latest.confirmed() ? worked(latest, ended.log) : Future.succeededFuture();
        }
        Optional<String> failure = latest.state == State.REFUSED || latest.state == State.BAD_NUMBER
                ? ended.log.failure(logs.clock().instant())
                : Optional.empty();
        return failure.map(this::fails).orElseGet(Future::succeededFuture);
    }

    /** The notifications of an SMS that has failed late count as sent; they get its real result by another attempt. */
    Future<Void> reopen(PhoneMessage message) {
        return message.failedLate ? logs.reopen(way.name(), message) : Future.succeededFuture();
    }

    /** A message has reached the person, which counts unless something has failed since. */
    Future<Void> worked(PhoneMessage message, PhoneLog log) {
        return log.hasFailedSince(message) ? Future.succeededFuture() : works();
    }

    /** The provider has refused a request, for another reason than the number. */
    Future<Void> refused() {
        Instant now = logs.clock().instant();
        return logs.change(way.name(), log -> log.failedAt = now).mapEmpty();
    }

    /** A message has reached the person. */
    Future<Void> works() {
        return ways.report(way.person(), way.way(), null).otherwiseEmpty();
    }

    /** The number cannot be reached, for a reason that people can read. */
    Future<Void> fails(String reason) {
        String what = way.way() == ContactMethodKind.CALL ? "Calls" : "SMS";
        return fails("does not work: " + reason, what + " to you do not work: " + reason + ".");
    }

    /**
     * Marks the contact method as failing, and tells the person by another one, at most once a day.
     *
     * @param problem as in {@link Ways#report}
     */
    Future<Void> fails(String problem, String notice) {
        Instant now = logs.clock().instant();
        return ways.report(way.person(), way.way(), problem)
                .otherwiseEmpty()
                .compose(reported -> logs.change(way.name(), log -> {
                    log.failedAt = now;
                    return log.tellOfFailure(now);
                }))
                .compose(due -> due ? ways.tellElsewhere(way.person(), way.way(), notice) : Future.succeededFuture())
                .otherwiseEmpty();
    }
}

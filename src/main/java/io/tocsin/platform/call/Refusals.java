package io.tocsin.platform.call;

import io.tocsin.bus.Failure;
import io.tocsin.model.Text;
import io.vertx.core.Future;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.concurrent.CompletionException;

/** Makes and reads the failures of calls, to a {@link Port} or to another member: a code of {@link Failure} and a reason. */
public final class Refusals {
    private Refusals() {}

    /** A refusal; its reason is shown to people. */
    public static ReplyException of(int code, String reason) {
        return new ReplyException(ReplyFailure.RECIPIENT_FAILURE, code, reason);
    }

    /** A future that has failed with a refusal. */
    public static <T> Future<T> failed(int code, String reason) {
        return Future.failedFuture(of(code, reason));
    }

    /** The code of a refusal; -1 for another failure. */
    public static int code(Throwable failure) {
        return failure instanceof ReplyException reply ? reply.failureCode() : -1;
    }

    /** Whether the request itself was refused, so that a repetition does not help. */
    public static boolean isFinal(Throwable failure) {
        return code(failure) >= Failure.INVALID && code(failure) < 500;
    }

    /** Whether the port or the address was not served, so that the request had no effect. */
    public static boolean isUnserved(Throwable failure) {
        return failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.NO_HANDLERS;
    }

    /** A failure as another member gets it: a refusal as it is, anything else as {@link Failure#BUSY}. */
    static ReplyException forMember(Throwable failure) {
        if (failure instanceof CompletionException && failure.getCause() != null) {
            // its own message begins with the name of a class
            return forMember(failure.getCause());
        }
        if (code(failure) > 0) {
            return (ReplyException) failure;
        }
        // the message of the bus names its internal addresses
        String reason = failure instanceof ReplyException ? "" : ": " + Text.clean(failure.getMessage());
        return of(Failure.BUSY, "no response, try again in a second" + reason);
    }

    /** The same for a client, to which {@link Failure#ELSEWHERE} is {@link Failure#BUSY} too. */
    static ReplyException forClient(Throwable failure) {
        return code(failure) == Failure.ELSEWHERE ? of(Failure.BUSY, failure.getMessage()) : forMember(failure);
    }

    /** Replies to a client, with the result or the reason of a failure. */
    public static void reply(Message<?> message, Future<?> answer) {
        answer.onComplete(message::reply, failure -> fail(message, forClient(failure)));
    }

    /** As {@link #reply}, but a member learns that the cluster is {@linkplain Failure#ELSEWHERE elsewhere}, and tries again. */
    public static void replyToMember(Message<?> message, Future<?> answer) {
        answer.onComplete(message::reply, failure -> fail(message, forMember(failure)));
    }

    private static void fail(Message<?> message, ReplyException refusal) {
        message.fail(refusal.failureCode(), refusal.getMessage());
    }
}

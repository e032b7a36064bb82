package io.tocsin.collect.webhook;

import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.sources.WebhookMessage;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Passes messages to the owner of the alerts, and retries them while it starts, changes or is overloaded, as some senders never do. The
 * messages of one key keep their order, and no key waits for another. They are only in memory. Thread-safe.
 */
final class MessageQueue {
    @Limit("bodies of all incoming webhooks that wait on a member")
    static final int MOST_WAITING = 2_000;

    /** After so long a sender is told to repeat its request. Its message waits on. */
    static final Duration RESPOND_WITHIN = Duration.ofSeconds(30);

    /** After so long a message is dropped, as another member may have passed on later ones of its key. */
    static final Duration KEEP_FOR = Duration.ofMinutes(15);

    private static final Duration RETRY_EVERY = Duration.ofSeconds(1);

    private final Function<WebhookMessage, Future<JsonObject>> owner;
    private final TimerClock clock;
    private final BiConsumer<WebhookMessage, String> dropped;

    /** The first message of each key is under way, unless the key is {@link #paused}. */
    private final Map<Key, Deque<Waiting>> waiting = new HashMap<>();

    /** The keys whose last attempt has failed. They take turns to retry, so as not to slow down a start, and one success resumes all. */
    private final Deque<Key> paused = new ArrayDeque<>();

    private int size;
    private boolean retryIsSet;

    /** @param key null for the refusals of the webhook */
    private record Key(String webhook, String key) {}

    private record Waiting(WebhookMessage message, long sinceNanos, Promise<JsonObject> answer) {}

    /** @param dropped is told of each message that has waited in vain, with the reason */
    MessageQueue(
            Function<WebhookMessage, Future<JsonObject>> owner,
            TimerClock clock,
            BiConsumer<WebhookMessage, String> dropped) {
        this.owner = owner;
        this.clock = clock;
        this.dropped = dropped;
    }

    /** Completes as the owner does. Fails at once if the queue is full, and after {@link #RESPOND_WITHIN} if the message still waits. */
    synchronized Future<JsonObject> send(WebhookMessage message) {
        if (size >= MOST_WAITING) {
            return Future.failedFuture(MOST_WAITING + " bodies wait already");
        }
        Promise<JsonObject> answer = Promise.promise();
        Runnable cancel = clock.after(
                RESPOND_WITHIN,
                () -> answer.tryFail("it still waits for the monitor after " + Text.duration(RESPOND_WITHIN)));
        Key key = new Key(message.webhook(), message.key());
        Deque<Waiting> ofKey = waiting.computeIfAbsent(key, any -> new ArrayDeque<>());
        ofKey.add(new Waiting(message, clock.nanos(), answer));
        size++;
        if (ofKey.size() == 1) {
            attempt(key);
        }
        return answer.future().andThen(done -> cancel.run());
    }

    /** Drops what still waits. */
    synchronized void close() {
        paused.clear();
        while (size > 0) {
            dropFirst(waiting.keySet().iterator().next(), "this member stops");
        }
    }

    private void attempt(Key key) {
        dropExpired(key);
        Waiting first = first(key);
        if (first != null) {
            owner.apply(first.message).onComplete(result -> finish(key, first, result));
        }
    }

    private synchronized void finish(Key key, Waiting sent, AsyncResult<JsonObject> result) {
        if (first(key) != sent) {
            // the queue was closed meanwhile
            return;
        }
        if (result.failed() && retryMayHelp(result.cause())) {
            paused.add(key);
            retryLater();
            return;
        }
        removeFirst(key);
        List<Key> resumed = List.copyOf(paused);
        paused.clear();
        attempt(key);
        resumed.forEach(this::attempt);
        if (result.succeeded()) {
            sent.answer.tryComplete(result.result());
        } else {
            sent.answer.tryFail(result.cause());
        }
    }

    /** A start that has been notified without the store is not repeated, as that could end its acknowledgement. */
    private static boolean retryMayHelp(Throwable failure) {
        return !Refusals.isFinal(failure) && !WebhookMessage.NOT_STORED.equals(failure.getMessage());
    }

    private void retryLater() {
        if (!retryIsSet && !paused.isEmpty()) {
            retryIsSet = true;
            clock.after(RETRY_EVERY, this::retry);
        }
    }

    private synchronized void retry() {
        retryIsSet = false;
        paused.forEach(this::dropExpired);
        paused.retainAll(waiting.keySet());
        if (!paused.isEmpty()) {
            attempt(paused.remove());
        }
        retryLater();
    }

    private void dropExpired(Key key) {
        while (first(key) != null
                && clock.nanos() - first(key).sinceNanos
                        >= patience(first(key).message).toNanos()) {
            dropFirst(key, "no monitor has taken it within " + Text.duration(patience(first(key).message)));
        }
    }

    /** An end without a time cannot be ordered, so a late one could end a newer start that another member has passed on. */
    private static Duration patience(WebhookMessage message) {
        return message.kind() == WebhookMessage.Kind.END && message.time() == null ? RESPOND_WITHIN : KEEP_FOR;
    }

    private void dropFirst(Key key, String reason) {
        Waiting one = removeFirst(key);
        dropped.accept(one.message, reason);
        one.answer.tryFail(reason);
    }

    /** Null if no message of the key waits. */
    private Waiting first(Key key) {
        return waiting.containsKey(key) ? waiting.get(key).peek() : null;
    }

    private Waiting removeFirst(Key key) {
        Deque<Waiting> ofKey = waiting.get(key);
        if (ofKey.size() == 1) {
            waiting.remove(key);
        }
        size--;
        return ofKey.remove();
    }
}

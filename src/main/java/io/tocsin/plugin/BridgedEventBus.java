package io.tocsin.plugin;

import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.MessageConsumerOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.eventbus.impl.EventBusImpl;
import io.vertx.core.eventbus.impl.HandlerHolder;
import io.vertx.core.eventbus.impl.MessageConsumerImpl;
import io.vertx.core.eventbus.impl.MessageImpl;
import io.vertx.core.impl.VertxImpl;
import io.vertx.core.impl.utils.ConcurrentCyclicSequence;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The event bus of a verticle's own Vert.x instance, which extends Tocsin's bus as a clustered bus extends a local one. Each consumer
 * has a twin on Tocsin's bus, local if it is local, and what the verticle sends is sent there. The verticle's code never runs on
 * Tocsin's threads, and what waits in either direction has a bound.
 */
final class BridgedEventBus extends EventBusImpl {
    @Limit("messages that wait for a verticle, and that it has under way; ten readings count as one")
    static final int MAX_WAITING = 10_000;

    private static final int READINGS_AS_ONE = 10;
    private static final String REPLY = "__vertx.reply.";

    /** The codecs up to this id carry JSON, texts, numbers and bytes. The others carry objects of the verticle's classes. */
    private static final int LAST_PLAIN_CODEC = 15;

    private final String subject;
    private final Context tocsin;
    private final EventBus tocsinBus;
    private final Future<Void> takesReadings;
    private final VerticleHealth health;
    private final Map<HandlerHolder<?>, Twin> twins = new ConcurrentHashMap<>();
    private final AtomicLong routes = new AtomicLong();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicInteger waitingMessages = new AtomicInteger();
    private final AtomicInteger underWay = new AtomicInteger();
    private volatile boolean cut;

    /**
     * @param subject of the alerts about this verticle, without the member
     * @param tocsin the context on which Tocsin's bus is used
     * @param takesReadings completes when Tocsin's start has come so far; readings wait until then
     */
    BridgedEventBus(
            VertxInternal own, String subject, Context tocsin, Future<Void> takesReadings, VerticleHealth health) {
        super(own);
        this.subject = subject;
        this.tocsin = tocsin;
        this.tocsinBus = tocsin.owner().eventBus();
        this.takesReadings = takesReadings;
        this.health = health;
    }

    /**
     * Becomes the bus of its Vert.x instance, which has no option for that. A wrapper around the instance would not do, since the
     * verticles that a verticle deploys get the instance itself.
     */
    void install() {
        try {
            Field bus = VertxImpl.class.getDeclaredField("eventBus");
            bus.setAccessible(true);
            bus.set(vertx, this);
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException("this version of Vert.x keeps its event bus elsewhere", changed);
        }
        // a blocked thread that wakes up after the cut must not work off its backlog beside its successor
        addInboundInterceptor(delivery -> {
            if (!cut) {
                delivery.next();
            }
        });
        start(Promise.promise());
    }

    /** Completes when the present consumers get messages, or have failed to register. */
    Future<?> registered() {
        return Future.join(twins.values().stream()
                        .map(twin -> twin.registered.future())
                        .toList())
                .otherwiseEmpty();
    }

    /** Ends all traffic, whether or not the verticle responds. What still waits for it counts as lost. */
    void cut() {
        cut = true;
        twins.values().forEach(Twin::end);
        int lost = waitingMessages.get();
        if (lost > 0) {
            health.dropped(lost, "it was stopped while they waited");
        }
    }

    @Override
    protected <T> void onLocalRegistration(HandlerHolder<T> holder, Completable<Void> done) {
        String address = holder.getHandler().address();
        if (Address.isReserved(address)) {
            String what = "listens at " + Text.clean(Text.cut(address, 80))
                    + ", where only Tocsin may; listen at published addresses, such as " + Address.ALERTS;
            health.misuses(what);
            done.fail(new IllegalArgumentException("this address is reserved"));
            return;
        }
        Twin twin = new Twin(holder);
        twins.put(holder, twin);
        if (holder.getHandler() instanceof MessageConsumerImpl<T> consumer) {
            consumer.discardHandler(message -> {
                if (twins.containsKey(holder)) {
                    health.dropped(1, "a paused consumer did not take them");
                }
            });
        }
        twin.begin().onComplete(result -> unlessClosed(() -> done.complete(null, result.cause())));
    }

    @Override
    protected <T> void onLocalUnregistration(HandlerHolder<T> holder, Completable<Void> done) {
        Twin twin = twins.remove(holder);
        if (twin != null) {
            twin.end();
        }
        done.succeed();
    }

    @Override
    protected <T> void sendOrPub(
            ContextInternal sender, MessageImpl<?, T> message, DeliveryOptions options, Promise<Void> written) {
        if (staysInside(message)) {
            sendLocally(message, written);
            return;
        }
        if (cut) {
            written.tryFail(busy("the verticle has been stopped"));
            return;
        }
        // these are copies, as the sender may change its objects once this returns
        Object body = message.body();
        DeliveryOptions copy = new DeliveryOptions(options)
                .setHeaders(MultiMap.caseInsensitiveMultiMap().addAll(message.headers()));
        int weight = weight(body);
        if (underWay.get() >= MAX_WAITING) {
            health.dropped(1, "it had sent " + MAX_WAITING + " that were still under way");
            written.tryFail(busy("too many messages of this verticle are under way"));
            return;
        }
        underWay.addAndGet(weight);
        Future<Void> ready = message.address().equals(Address.TELEMETRY) ? takesReadings : Future.succeededFuture();
        ready.onComplete(any -> onTocsinsThread(
                () -> forward(message, body, copy, written).onComplete(done -> underWay.addAndGet(-weight))));
    }

    /** A request to one of its own consumers stays inside too, as the reply may have one of its own codecs. */
    private boolean staysInside(MessageImpl<?, ?> message) {
        String address = message.address();
        int codec = message.codec().systemCodecID();
        return codec < 0
                || codec > LAST_PLAIN_CODEC
                || address.startsWith(REPLY)
                || message.isSend() && handlerMap.containsKey(address) && !Address.isReserved(address);
    }

    /** Completes when the message has left, or a request has its reply. */
    private Future<?> forward(Message<?> message, Object body, DeliveryOptions options, Promise<Void> written) {
        String address = message.address();
        if (message.replyAddress() == null) {
            return (message.isSend() ? tocsinBus.sender(address, options) : tocsinBus.publisher(address, options))
                    .write(body)
                    .onComplete(
                            sent -> unlessClosed(written::tryComplete),
                            fault -> unlessClosed(() -> written.tryFail(fault)));
        }
        return tocsinBus
                .request(address, body, options)
                .onComplete(
                        reply -> unlessClosed(() -> sendLocally(new Inbound(message.replyAddress(), reply), written)),
                        fault -> unlessClosed(() -> written.tryFail(fault)));
    }

    private static ReplyException busy(String why) {
        return new ReplyException(ReplyFailure.RECIPIENT_FAILURE, Failure.BUSY, why);
    }

    /** Readings are published in arrays of up to 10,000, so the number of messages alone would be no bound. */
    private static int weight(Object body) {
        return body instanceof JsonArray many ? Math.max(1, many.size() / READINGS_AS_ONE) : 1;
    }

    /** A verticle that throws at every resolved alert would otherwise raise this one again by its resolution, for ever. */
    private boolean isAboutThisVerticle(Message<?> message) {
        return message.body() instanceof JsonObject alert
                && "member_problem".equals(alert.getValue("alert_type"))
                && alert.getValue("subject") instanceof String about
                && about.endsWith("/" + subject);
    }

    private void onTocsinsThread(Runnable work) {
        unlessClosed(() -> tocsin.runOnContext(any -> work.run()));
    }

    private static void unlessClosed(Runnable handOver) {
        try {
            handOver.run();
        } catch (RejectedExecutionException closed) {
            // the other side has stopped, so nobody waits for this any more
        }
    }

    /** The consumer on Tocsin's bus that stands for one consumer of the verticle. */
    private final class Twin {
        private final HandlerHolder<?> holder;

        /** An address at which this consumer alone listens. The others at its address have twins of their own. */
        private final String route = "__tocsin.route." + routes.incrementAndGet();

        private final Promise<Void> registered = Promise.promise();

        /** Only used on Tocsin's context. */
        private MessageConsumer<Object> consumer;

        Twin(HandlerHolder<?> holder) {
            this.holder = holder;
        }

        @SuppressWarnings("rawtypes")
        Future<Void> begin() {
            handlerMap.put(route, new ConcurrentCyclicSequence<HandlerHolder>().add(holder));
            MessageConsumerOptions options = new MessageConsumerOptions()
                    .setAddress(holder.getHandler().address())
                    .setLocalOnly(holder.isLocalOnly());
            onTocsinsThread(() -> {
                if (cut) {
                    registered.fail("the verticle has been stopped");
                } else {
                    consumer = tocsinBus.consumer(options, this::pass);
                    consumer.completion().onComplete(registered);
                }
            });
            return registered.future();
        }

        void end() {
            handlerMap.remove(route);
            onTocsinsThread(() -> {
                if (consumer != null) {
                    consumer.unregister();
                    consumer = null;
                }
            });
        }

        private void pass(Message<Object> message) {
            if (cut || isAboutThisVerticle(message)) {
                return;
            }
            if (waiting.get() >= MAX_WAITING) {
                health.dropped(1, MAX_WAITING + " waited for it already");
                message.reply(busy("too many messages wait for " + subject));
                return;
            }
            int weight = weight(message.body());
            waiting.addAndGet(weight);
            waitingMessages.incrementAndGet();
            unlessClosed(() -> {
                deliverMessageLocally(new Inbound(route, message));
                // a context keeps the order, so this runs when the handler has had the message
                holder.getContext().runOnContext(any -> {
                    waiting.addAndGet(-weight);
                    waitingMessages.decrementAndGet();
                });
            });
        }
    }

    /** A message of Tocsin's bus on this one. A reply goes straight back. */
    private final class Inbound extends MessageImpl<Object, Object> {
        private final Message<?> original;

        /** @param route where it is delivered; its consumer sees the original address */
        Inbound(String route, Message<?> original) {
            super(BridgedEventBus.this);
            this.original = original;
            this.address = route;
            this.headers = original.headers();
            this.receivedBody = original.body();
            this.send = original.isSend();
        }

        @Override
        public MessageImpl<Object, Object> copyBeforeReceive() {
            return new Inbound(original.address(), original);
        }

        @Override
        public String replyAddress() {
            return original.replyAddress();
        }

        @Override
        public void reply(Object body, DeliveryOptions options) {
            // Tocsin logs the reason of a receiver's failure
            original.reply(
                    body instanceof ReplyException failure
                            ? new ReplyException(
                                    failure.failureType(), failure.failureCode(), health.redacted(failure.getMessage()))
                            : body,
                    options);
        }

        @Override
        @SuppressWarnings("unchecked")
        public <R> Future<Message<R>> replyAndRequest(Object body, DeliveryOptions options) {
            Promise<Message<R>> onOwnThread = vertx.promise();
            original.replyAndRequest(body, options)
                    .map(next -> (Message<R>) new Inbound(next.address(), next))
                    .onComplete(result -> unlessClosed(() -> onOwnThread.handle(result)));
            return onOwnThread.future();
        }
    }
}

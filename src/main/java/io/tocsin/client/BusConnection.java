package io.tocsin.client;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.LifecycleEvent;
import io.tocsin.bus.Failure;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One membership of an application: a lite member of Hazelcast with a clustered Vert.x on it. It is never repaired, since a process
 * that was alone has lost its subscriptions, and would remove those of the others when it merges with them.
 */
final class BusConnection {
    private static final Logger log = System.getLogger(BusConnection.class.getPackageName());

    /** Above the ports of members, which may start later on the same host. */
    private static final int FIRST_PORT = 5710;

    private static final int HANDLER_FAILED = 500;
    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

    private final HazelcastInstance hazelcast;
    private final Set<CompletableFuture<?>> unanswered = ConcurrentHashMap.newKeySet();
    private Vertx vertx;
    private Context context;
    private volatile boolean ended;

    private BusConnection(HazelcastInstance hazelcast) {
        this.hazelcast = hazelcast;
    }

    /**
     * Joins and subscribes. Blocks.
     *
     * @param subscriptions their handlers are called on the event loop of the connection
     * @param services likewise; their results may complete on any thread
     * @throws IOException if that is not possible at present; the message is for people
     */
    static BusConnection open(
            JoinSettings settings, List<Handlers.Subscription> subscriptions, List<Handlers.Service> services)
            throws IOException {
        // read for each join, so that an application which a new key has locked out returns once its file is replaced
        MemberKey key = settings.keyFile() == null ? null : MemberKey.read(settings.keyFile());
        MemberProbe.Reached reached = MemberProbe.reach(settings.members(), key);
        String host = settings.host() == null
                ? reached.localAddress()
                : InetAddress.getByName(settings.host()).getHostAddress();
        Config config = config(settings, host, reached.members());
        AtomicReference<String> oldest = new AtomicReference<>();
        BusConnection connection = null;
        try {
            connection = new BusConnection(
                    key == null
                            ? Hazelcast.newHazelcastInstance(config)
                            : PatchedHazelcast.start(
                                    config,
                                    key,
                                    peer -> log.log(Level.DEBUG, "refused a connection: " + peer),
                                    oldest::set));
            if (oldest.get() != null) {
                throw new IllegalStateException(oldest.get() + ", the oldest process of the cluster, has another key");
            }
            // the oldest process looks for separated members, also for those that did not answer just now
            settings.members()
                    .forEach(member ->
                            config.getNetworkConfig().getJoin().getTcpIpConfig().addMember(member.toString()));
            connection.startBus(settings, host, key, subscriptions);
            for (Handlers.Service one : services) {
                connection.serve(one);
            }
            return connection;
        } catch (ExecutionException | TimeoutException | RuntimeException | LinkageError failure) {
            if (connection != null) {
                connection.close(false);
            }
            throw new IOException(reason(failure), failure);
        }
    }

    private static Config config(JoinSettings settings, String host, List<String> members) {
        Config config = new Config().setClusterName(settings.clusterName()).setLiteMember(true);
        CommonHazelcastConfig.applyTo(config);
        config.setProperty("hazelcast.local.localAddress", host);
        config.getMemberAttributeConfig()
                .setAttribute(
                        CommonHazelcastConfig.NODE_ID_ATTRIBUTE,
                        UUID.randomUUID().toString());
        JoinConfig join = config.getNetworkConfig()
                .setPort(settings.port() == 0 ? FIRST_PORT : settings.port())
                .setPortAutoIncrement(settings.port() == 0)
                .setReuseAddress(true)
                .getJoin();
        join.getMulticastConfig().setEnabled(false);
        join.getAutoDetectionConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setConnectionTimeoutSeconds(2).setMembers(members);
        return config;
    }

    private void startBus(JoinSettings settings, String host, MemberKey key, List<Handlers.Subscription> subscriptions)
            throws ExecutionException, TimeoutException {
        if (members().isEmpty()) {
            throw new IllegalStateException("Hazelcast answers, but no member of Tocsin is in the cluster \""
                    + settings.clusterName() + "\"; check that this is its hazelcast.cluster_name");
        }
        VertxOptions options = new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(4);
        EventBusOptions bus = options.getEventBusOptions();
        bus.setHost(host);
        bus.setPort(settings.busPort());
        bus.setClusterPublicHost(host);
        bus.setConnectTimeout(2000);
        bus.setClusterPingInterval(2000);
        bus.setClusterPingReplyInterval(10_000);
        if (key != null) {
            MemberTls.secure(bus, key);
        }
        vertx = await(
                Vertx.builder().with(options).withClusterManager(new Manager()).buildClustered(), START_LIMIT);
        context = vertx.getOrCreateContext();
        for (Handlers.Subscription one : subscriptions) {
            Consumer<Object> handler = one.handler();
            await(
                    registered(vertx.eventBus().consumer(one.address(), message -> handler.accept(message.body()))),
                    START_LIMIT);
        }
    }

    private void serve(Handlers.Service service) throws ExecutionException, TimeoutException {
        Handler<Message<Object>> handler = request -> service.handler()
                .apply(request.body())
                // on the connection's context, for the same reason as a request
                .whenComplete((reply, failure) -> context.runOnContext(now -> {
                    if (failure == null) {
                        request.reply(reply);
                    } else {
                        request.fail(
                                HANDLER_FAILED, Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
                    }
                }));
        await(registered(vertx.eventBus().consumer(service.address(), handler)), START_LIMIT);
    }

    /** Completes when the cluster has the subscription. Vert.x 4 has no {@code completion()}, but takes a handler. */
    private static Future<Void> registered(MessageConsumer<?> consumer) {
        try {
            Promise<Void> done = Promise.promise();
            Handler<AsyncResult<Void>> handler = result -> done.handle(result);
            MessageConsumer.class.getMethod("completionHandler", Handler.class).invoke(consumer, handler);
            return done.future();
        } catch (NoSuchMethodException vertx5) {
            return consumer.completion();
        } catch (ReflectiveOperationException failure) {
            return Future.failedFuture(failure);
        }
    }

    /** The ids of Tocsin's members in the cluster; empty if the connection has ended. */
    Set<String> members() {
        try {
            return ended ? Set.of() : ofTocsin(hazelcast.getCluster().getMembers());
        } catch (HazelcastInstanceNotActiveException stopped) {
            return Set.of();
        }
    }

    private static Set<String> ofTocsin(Collection<Member> members) {
        return members.stream()
                .filter(member -> member.getAttribute(CommonHazelcastConfig.TOCSIN_ATTRIBUTE) != null)
                .map(member -> member.getUuid().toString())
                .collect(Collectors.toSet());
    }

    /** Sends a request. The result always completes, at the latest when the connection is closed. */
    <T> CompletableFuture<T> request(String address, Object body, Duration timeout) {
        CompletableFuture<T> reply = new CompletableFuture<>();
        unanswered.add(reply);
        reply.whenComplete((any, failure) -> unanswered.remove(reply));
        if (ended) {
            reply.completeExceptionally(notJoined());
            return reply;
        }
        DeliveryOptions options = new DeliveryOptions().setSendTimeout(timeout.toMillis());
        // on the connection's context, as Vert.x would use that of the caller, which belongs to another instance
        context.runOnContext(now -> {
            try {
                vertx.eventBus()
                        .<T>request(address, body, options)
                        .onSuccess(message -> reply.complete(message.body()))
                        .onFailure(reply::completeExceptionally);
            } catch (RuntimeException unsendable) {
                reply.completeExceptionally(unsendable);
            }
        });
        return reply;
    }

    /** The failure of a request without a connection. */
    static ReplyException notJoined() {
        return new ReplyException(ReplyFailure.NO_HANDLERS, Failure.BUSY, "not joined to Tocsin; try again later");
    }

    /**
     * Ends the connection. Blocks for a few seconds.
     *
     * @param orderly whether the members are there to be told
     */
    void close(boolean orderly) {
        ended = true;
        List.copyOf(unanswered).forEach(reply -> reply.completeExceptionally(notJoined()));
        try {
            if (vertx != null) {
                await(vertx.close(), CLOSE_LIMIT);
            }
        } catch (ExecutionException | TimeoutException stuck) {
            // what Vert.x waits for fails once Hazelcast has ended
            log.log(Level.DEBUG, "Vert.x did not close in order", stuck);
        }
        if (orderly) {
            hazelcast.shutdown();
        } else {
            hazelcast.getLifecycleService().terminate();
        }
    }

    private static <T> T await(Future<T> future, Duration limit) throws ExecutionException, TimeoutException {
        try {
            return future.toCompletionStage().toCompletableFuture().get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new ExecutionException(stopped);
        }
    }

    /** The innermost message of a failure. */
    static String reason(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root.getMessage() == null ? root.toString() : root.getMessage();
    }

    /** Leaves the subscriptions of other processes alone once this one is cut off, as they may all be alive. */
    private final class Manager extends HazelcastClusterManager {
        Manager() {
            super(hazelcast);
        }

        @Override
        public void memberRemoved(MembershipEvent event) {
            if (ofTocsin(event.getMembers()).isEmpty()) {
                ended = true;
            }
            if (!ended) {
                super.memberRemoved(event);
            }
        }

        @Override
        public void stateChanged(LifecycleEvent event) {
            if (event.getState() == LifecycleEvent.LifecycleState.MERGING) {
                ended = true;
            }
        }
    }
}

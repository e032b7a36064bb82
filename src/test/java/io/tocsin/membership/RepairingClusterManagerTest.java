package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.multimap.impl.MultiMapService;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.FreePorts;
import io.tocsin.OwnThread;
import io.tocsin.Slow;
import io.tocsin.client.PatchedHazelcast;
import io.tocsin.notify.LogCapture;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Subscriptions get lost, as when a process was frozen and believes that the others have left. */
@Timeout(600)
@Slow
class RepairingClusterManagerTest {
    private static final String ADDRESS = "there";

    private final String name = "registrations-" + System.nanoTime();
    private final int port = FreePorts.free();
    private final List<Membership> members = new ArrayList<>();
    private final List<HazelcastInstance> instances = new ArrayList<>();
    private final List<Vertx> applications = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (Vertx application : applications) {
            of(application.close());
        }
        for (Membership one : members) {
            of(one.stop());
        }
        instances.forEach(one -> one.getLifecycleService().terminate());
    }

    @Test
    void lostSubscriptionsAreRegisteredAgain() throws Exception {
        Vertx first = member(port);
        Vertx second = member(FreePorts.free());
        HazelcastClusterManager late = new HazelcastClusterManager(instance(FreePorts.free()));
        application(late);
        second.eventBus().consumer(ADDRESS, message -> message.reply("here"));
        await().until(() -> answers(first));

        // what an application does that was frozen and rejoined before it had removed all entries
        HazelcastInstance its = instances.get(0);
        Member forgotten = its.getCluster().getMembers().stream()
                .filter(one -> Membership.place(one).equals(members.get(1).address()))
                .findFirst()
                .orElseThrow();
        MembershipEvent left = new MembershipEvent(
                its.getCluster(),
                forgotten,
                MembershipEvent.MEMBER_REMOVED,
                its.getCluster().getMembers());
        try (LogCapture log = LogCapture.open()) {
            // for a while after a process has joined, the loss would be repaired without a log line
            await().until(() -> {
                late.memberRemoved(left);
                return log.lines().stream().anyMatch(line -> line.contains("had lost this member's subscriptions"));
            });
        }
        await().until(() -> answers(first));
    }

    @Test
    void subscriberWhoseEventWasLostReceivesMessages() throws Exception {
        Vertx tocsin = member(port);
        Vertx other = application(new HazelcastClusterManager(instance(FreePorts.free())));
        // from here on, no process hears of changes in the map
        ((HazelcastInstanceProxy) instances.get(0))
                .getOriginal()
                .node
                .getNodeEngine()
                .getEventService()
                .deregisterAllListeners(MultiMapService.SERVICE_NAME, "__vertx.subs", 0);
        of(tocsin.eventBus().consumer(ADDRESS, message -> message.reply("here")).completion());
        await().until(() -> answers(tocsin));

        AtomicBoolean received = new AtomicBoolean();
        of(other.eventBus().consumer(ADDRESS, message -> received.set(true)).completion());
        await().until(() -> {
            tocsin.eventBus().publish(ADDRESS, "alert");
            return received.get();
        });
    }

    @Test
    void memberThatIsAloneLooksSubscribersUpOnlyAfterAChange() throws Exception {
        RepairingClusterManager here = new RepairingClusterManager(instance(port));
        Vertx own = application(here);
        SubscriberCache cache = new SubscriberCache(here);
        LongSupplier lookups = () -> instances
                .get(0)
                .getMultiMap("__vertx.subs")
                .getLocalMultiMapStats()
                .getGetOperationCount();
        awaitAnswer(cache, ADDRESS, false);
        long before = lookups.getAsLong();
        assertThat(before).isPositive();

        for (int more = 0; more < 10; more++) {
            awaitAnswer(cache, "other-" + more, false);
        }
        assertThat(lookups.getAsLong() - before)
                .as("one lookup for each new address")
                .isEqualTo(10);

        MessageConsumer<Object> consumer = own.eventBus().consumer(ADDRESS, message -> {});
        awaitAnswer(cache, ADDRESS, true);
        of(consumer.unregister());
        awaitAnswer(cache, ADDRESS, false);
        application(new HazelcastClusterManager(instance(FreePorts.free())))
                .eventBus()
                .consumer(ADDRESS, message -> {});
        awaitAnswer(cache, ADDRESS, true);
    }

    private static void awaitAnswer(SubscriberCache cache, String address, boolean subscribed) {
        await().until(() -> {
            cache.refresh();
            return cache.hasSubscriber(address) == subscribed;
        });
    }

    @Test
    void departedMembersAreRemovedBeforeAMerge() throws Exception {
        RepairingClusterManager here = new RepairingClusterManager(instance(port), Duration.ofMinutes(1));
        application(here);
        Vertx other = application(new HazelcastClusterManager(instance(FreePorts.free())));
        other.eventBus().consumer(ADDRESS, message -> message.reply("here"));
        await().until(() -> !registered(here).isEmpty());

        CompletableFuture<Void> merging;
        // Vert.x removes no entries while its manager's lock is held
        synchronized (here) {
            instances.get(1).getLifecycleService().terminate();
            await().until(() -> instances.get(0).getCluster().getMembers().size() == 1);
            merging = OwnThread.run(() -> here.stateChanged(new LifecycleEvent(LifecycleState.MERGING)));
            assertThatThrownBy(() -> merging.get(500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        }
        merging.get(60, TimeUnit.SECONDS);
        assertThat(registered(here)).isEmpty();
    }

    private static boolean answers(Vertx from) throws TimeoutException {
        return of(from.eventBus()
                .request(ADDRESS, "", new DeliveryOptions().setSendTimeout(500))
                .map(true)
                .otherwise(false));
    }

    private static List<RegistrationInfo> registered(HazelcastClusterManager manager) throws Exception {
        CompletableFuture<List<RegistrationInfo>> found = new CompletableFuture<>();
        manager.getRegistrations(ADDRESS, (registrations, failure) -> {
            if (failure == null) {
                found.complete(registrations);
            } else {
                found.completeExceptionally(failure);
            }
        });
        return found.get(60, TimeUnit.SECONDS);
    }

    private HazelcastSettings settings(int at) {
        return MembershipFixtures.hazelcastSettings(true, name, "127.0.0.1", at, List.of("127.0.0.1:" + port));
    }

    private Vertx member(int at) throws TimeoutException {
        Membership one = new Membership(
                settings(at),
                MembershipFixtures.localMember("here", "1", true, Instant::now),
                new VertxOptions(),
                new SimpleMeterRegistry());
        members.add(one);
        return of(one.start());
    }

    private HazelcastInstance instance(int at) {
        HazelcastInstance instance = PatchedHazelcast.start(
                HazelcastConfig.of(settings(at), "127.0.0.1", settings(at).members()), null, refused -> {});
        instances.add(instance);
        return instance;
    }

    private Vertx application(HazelcastClusterManager manager) throws TimeoutException {
        EventBusOptions bus = new EventBusOptions().setHost("127.0.0.1");
        Vertx application = of(Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(bus))
                .withClusterManager(manager)
                .buildClustered());
        applications.add(application);
        return application;
    }

    private static <T> T of(Future<T> future) throws TimeoutException {
        return future.await(60, TimeUnit.SECONDS);
    }
}

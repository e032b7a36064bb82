package io.tocsin.membership;

import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.client.MemberKey;
import io.tocsin.client.MemberTls;
import io.tocsin.client.PatchedHazelcast;
import io.tocsin.model.Loopback;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogBlock;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxBuilder;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The membership of this process: starts Vert.x, local or as a member of a Hazelcast cluster as the settings say, and
 * stops it.
 */
public final class Membership {
    /** The monitored cluster whose nodes are the members. */
    public static final String CLUSTER = "tocsin";

    private static final Logger log = LoggerFactory.getLogger(Membership.class);
    private static final long STOP_SECONDS = 5;
    private static final long HAND_OVER_SECONDS = 10;
    private static final int BUS_CONNECT_MS = 2000;
    private static final long BUS_PING_MS = 2000;

    /** As long as Hazelcast waits for a frozen member. */
    private static final long BUS_PING_REPLY_MS = 10_000;

    private final HazelcastSettings settings;
    private final LocalMember self;
    private final VertxOptions options;
    private final MeterRegistry registry;

    private MembersSeen seen = MembersSeen.all();
    private volatile MemberKey key;

    /** The oldest process of the others, if its key has kept this member from joining them; it may be an application. */
    private volatile String refusingOldest;

    private volatile Vertx vertx;
    private volatile HazelcastInstance hazelcast;
    private volatile RepairingClusterManager manager;
    private volatile String address;
    private volatile SubscriberCache subscribers = SubscriberCache.local();
    private volatile MemberSession session;
    private volatile ReplicatedBlocks blocks;
    private volatile Announcement localAnnouncement;

    /**
     * Starts nothing yet.
     *
     * @param settings whether to join a cluster, and which
     * @param self this process as the other members see it
     * @param options all other options of Vert.x; the event bus is bound to the host of the settings
     * @param registry where Vert.x registers its metrics
     */
    public Membership(HazelcastSettings settings, LocalMember self, VertxOptions options, MeterRegistry registry) {
        this.settings = settings;
        this.self = self;
        this.options = new VertxOptions(options);
        this.registry = registry;
    }

    /** Whether settings name a member other than the one with this numeric address and host name. Blocks, as it may resolve a name. */
    public static boolean namesOthers(HazelcastSettings settings, String address, String name) {
        return settings.serviceDns() != null
                || settings.members().size() > 1
                || settings.members().stream()
                        // the default entry is no other member once this one is bound to a network
                        .filter(one -> Loopback.is(address) || !one.startsWith("127."))
                        .anyMatch(one -> !ConfiguredMembers.isMe(one, settings, address, name));
    }

    /** Has members that are still being set up reported as degraded, not as unhealthy. Call it before {@link #start}. */
    public Membership remembering(MembersSeen known) {
        seen = known;
        return this;
    }

    /**
     * Starts Vert.x. First resolves the host, checks the port and contacts the listed members, which can block for some
     * seconds. Starts a new cluster if no listed member answers.
     *
     * @return Vert.x; failed with an {@link IllegalStateException} whose message is for the user if the address cannot
     *     be bound, if the key cannot be read, or if this member or another one has a store that the others cannot reach
     */
    public Future<Vertx> start() {
        if (!settings.enabled()) {
            vertx = builder().build();
            localAnnouncement = MemberSession.announcement(self.name(), self.name(), self);
            return Future.succeededFuture(vertx);
        }
        HazelcastLog.use();
        try {
            key = readKey();
            String host = BindAddress.of(settings);
            bus(options.getEventBusOptions(), host);
            List<String> list = new ArrayList<>(settings.members());
            MemberGreetings greetings = MemberGreetings.of(settings.members(), key);
            list.removeAll(greetings.silent());
            if (greetings.keyProblem() != null) {
                log.error(LogFamily.FAILURE, "❌ {}", greetings.keyProblem());
            }
            // not a chain of Vert.x futures: their thread ends when a refused member leaves
            CompletableFuture<Vertx> done = new CompletableFuture<>();
            Config config = HazelcastConfig.of(settings, host, list);
            start("tocsin-join", () -> join(config, done));
            return Future.fromCompletionStage(done);
        } catch (IllegalStateException e) {
            return Future.failedFuture(e);
        }
    }

    private MemberKey readKey() {
        try {
            return settings.keyFile() == null ? null : MemberKey.read(settings.keyFile());
        } catch (IOException unusable) {
            throw new IllegalStateException("hazelcast.key_file: " + Text.clean(unusable.getMessage()), unusable);
        }
    }

    /**
     * Messages to a member whose port cannot be reached are kept until the attempt to connect ends, and those to one that no longer
     * answers until its connection is closed: by default after a minute, in which they would fill the memory.
     */
    private void bus(EventBusOptions bus, String host) {
        bus.setHost(host)
                .setPort(settings.busPort())
                .setClusterPublicHost(host)
                .setConnectTimeout(BUS_CONNECT_MS)
                .setClusterPingInterval(BUS_PING_MS)
                .setClusterPingReplyInterval(BUS_PING_REPLY_MS);
        if (key != null) {
            MemberTls.secure(bus, key);
        }
    }

    private void join(Config config, CompletableFuture<Vertx> done) {
        RefusedPeers refused = new RefusedPeers(registry, self.nanos());
        try {
            hazelcast = PatchedHazelcast.start(config, key, refused, this::startsApart);
            // also those that did not respond: Hazelcast looks for them every few seconds and merges the clusters
            config.getNetworkConfig().getJoin().getTcpIpConfig().setMembers(settings.members());
        } catch (RuntimeException e) {
            done.completeExceptionally(startFailure(e, refused));
            return;
        }
        FuturePoll.slowDown(hazelcast);
        manager = new RepairingClusterManager(hazelcast);
        builder()
                .withClusterManager(manager)
                .buildClustered()
                .onSuccess(clustered -> completeJoin(clustered, done))
                .onFailure(failure -> {
                    hazelcast.getLifecycleService().terminate();
                    done.completeExceptionally(startFailure(failure, refused));
                });
    }

    private void startsApart(String oldest) {
        refusingOldest = oldest;
        log.error(
                LogFamily.FAILURE,
                "❌ {}, the oldest process of the cluster, has another key, so this member runs apart from the others; stop"
                        + " that process, or give it the same key",
                Text.clean(oldest));
    }

    private static Thread start(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** {@code host:port} of this member, such as {@code 127.0.0.1:5701}; null if the bus is local. */
    public String address() {
        return address;
    }

    /** The address of this member; the name of its host if the bus is local. */
    public String memberName() {
        return address == null ? self.name() : address;
    }

    /** The id of the key in use, which is no secret; null without one. */
    public String keyId() {
        return key == null ? null : key.id();
    }

    /**
     * Greets processes, and says which of them this member cannot join because of the keys. Blocks for some seconds at most.
     *
     * @param places their {@code host:port}
     * @return a text for the user; null if the keys are not the reason
     */
    public String keyProblem(Collection<String> places) {
        Set<String> asked = new LinkedHashSet<>(places);
        if (refusingOldest != null && !places.isEmpty()) {
            asked.add(refusingOldest);
        }
        return settings.enabled() ? MemberGreetings.of(asked, key).keyProblem() : null;
    }

    /** Whether this process is part of its cluster; always true if the bus is local. */
    public boolean joined() {
        return !settings.enabled() || (manager != null && manager.isActive());
    }

    /** The number of processes in the cluster, other applications included; 1 if the bus is local. */
    public int size() {
        return hazelcast == null || manager == null || !manager.isActive()
                ? 1
                : hazelcast.getCluster().getMembers().size();
    }

    /**
     * Which member owns what; available once {@link #start} has completed. This member owns nothing until it is ready.
     */
    public Ownership ownership() {
        MemberSession joined = session;
        return joined == null ? Ownership.alone(address) : joined.ownership();
    }

    /**
     * Publishes the state of this member. A {@link MemberState#READY} member can own clusters that its rules allow; a
     * {@link MemberState#DRAINING} one hands over what it owns.
     *
     * @param ruleHash the hash of the rules in force here
     * @return completes once the other members can read it
     */
    public Future<Void> announce(String ruleHash, MemberState state) {
        MemberSession joined = session;
        if (joined == null) {
            localAnnouncement = localAnnouncement.with(ruleHash, state);
            return Future.succeededFuture();
        }
        return joined.announce(ruleHash, state);
    }

    /** Publishes what this member has of a configuration, which decides what it may own and deliver to. */
    public void announce(MemberSetup setup) {
        if (session != null) {
            session.announce(setup);
        }
    }

    /** Whether {@link #ownership} follows from the setup that this member has announced last. That takes about three seconds. */
    public boolean heedsSetup() {
        return session == null || session.heedsSetup();
    }

    /**
     * Completes once rules that this member has announced are the most common ones, or it has given its clusters to the members that have
     * those. That takes about two seconds, and ten at most. Never fails.
     */
    public Future<Void> whenRulesMayRun(String ruleHash) {
        if (session == null) {
            return Future.succeededFuture();
        }
        CompletableFuture<Void> allowed =
                session.whenRulesMayRun(ruleHash).orTimeout(HAND_OVER_SECONDS, TimeUnit.SECONDS);
        return Future.fromCompletionStage(allowed, vertx.getOrCreateContext())
                .onFailure(late -> log.warn(
                        LogFamily.FAILURE,
                        "⚠️ this member could not hand its clusters over within {} s, and runs its new rules on them",
                        HAND_OVER_SECONDS))
                .otherwiseEmpty();
    }

    /** The members whose configuration differs. */
    public List<SetupDifference> setupDifferences() {
        return session == null ? List.of() : SetupDifference.among(session.setups());
    }

    /** All processes: members, this one included, the oldest first; then other applications; then departed members. */
    public List<MemberView> members() {
        MemberSession joined = session;
        return joined == null ? List.of(MemberView.of(localAnnouncement)) : joined.members();
    }

    /**
     * The time that all members share, so that order and deadlines do not depend on one wall clock; available once
     * {@link #start} has completed. Null if the bus is local.
     */
    public AgreedClock clock() {
        MemberSession joined = session;
        return joined == null ? null : joined.clock();
    }

    /** Data that members keep for one another in memory; null if the bus is local. */
    public ReplicatedBlocks blocks() {
        return blocks;
    }

    /** Which addresses of the bus have subscribers. */
    public SubscriberCache subscribers() {
        return subscribers;
    }

    /**
     * Closes Vert.x and everything deployed on it, then leaves the cluster. Takes a few seconds at most: a member that
     * hangs is terminated.
     */
    public Future<Void> stop() {
        if (vertx == null) {
            return Future.succeededFuture();
        }
        if (manager != null) {
            manager.stopWatching();
        }
        CompletableFuture<Void> closed = announceDeparture()
                .compose(any -> vertx.close())
                .toCompletionStage()
                .toCompletableFuture()
                .thenCompose(any -> leave())
                .orTimeout(STOP_SECONDS, TimeUnit.SECONDS)
                .handle((done, failure) -> {
                    if (failure != null) {
                        terminate(failure);
                    }
                    return null;
                });
        return Future.fromCompletionStage(closed);
    }

    /**
     * Runs after Vert.x has closed, so that no pending call fails, and on a thread of its own, as those of Vert.x have
     * ended.
     */
    private CompletableFuture<Void> leave() {
        CompletableFuture<Void> left = new CompletableFuture<>();
        if (hazelcast == null) {
            left.complete(null);
            return left;
        }
        start("tocsin-leave", () -> {
            hazelcast.shutdown();
            left.complete(null);
        });
        return left;
    }

    /** Announces the departure, so that the others do not report a lost member. A failure does not delay the stop. */
    private Future<Void> announceDeparture() {
        MemberSession joined = session;
        return joined == null ? Future.succeededFuture() : joined.leave().otherwiseEmpty();
    }

    private VertxBuilder builder() {
        // a registry name of its own, as Vert.x keeps registries by name for the whole process. The default
        // labels have few values; addresses, paths and remotes have too many.
        options.setMetricsOptions(new MicrometerMetricsOptions()
                .setRegistryName("tocsin-" + UUID.randomUUID())
                .setEnabled(true));
        return Vertx.builder().with(options).withMetrics(new MicrometerMetricsFactory(registry));
    }

    private void completeJoin(Vertx clustered, CompletableFuture<Vertx> done) {
        vertx = clustered;
        clustered.exceptionHandler(new UnhandledExceptionLog(self.nanos()));
        address = place(hazelcast.getCluster().getLocalMember());
        subscribers = SubscriberCache.clustered(clustered, manager);
        List<String> present = hazelcast.getCluster().getMembers().stream()
                .map(Membership::place)
                .toList();
        hazelcast.getCluster().addMembershipListener(new MembershipLog());
        LogBlock block = LogBlock.of("★ member " + address + " active")
                .with("Cluster", settings.clusterName())
                .with(
                        "Members",
                        present.size() > 1
                                ? present.size() + ": " + String.join(", ", present)
                                : describeFirstMember());
        log.info(LogFamily.SUCCESS, "{}", block);
        blocks = new ReplicatedBlocks(hazelcast);
        session = new MemberSession(settings, self, clustered, hazelcast, seen);
        session.join(registry)
                .onSuccess(admitted -> {
                    manager.watch(clustered, ClockSync.address(address));
                    done.complete(clustered);
                })
                .onFailure(refused -> stop().onComplete(left -> done.completeExceptionally(refused)));
    }

    private String describeFirstMember() {
        String others = settings.members().stream()
                .filter(member -> !member.equals(address) && !member.equals(settings.host() + ":" + settings.port()))
                .map(Text::clean)
                .collect(Collectors.joining(", "));
        return others.isEmpty()
                ? "1: this one"
                : "1: no response from " + others + ", so this member starts a new cluster";
    }

    static String place(com.hazelcast.cluster.Member member) {
        return member.getAddress().getHost() + ":" + member.getAddress().getPort();
    }

    /** Vert.x registers listeners with every process of the cluster, so one with another key makes its start time out. */
    private IllegalStateException startFailure(Throwable failure, RefusedPeers refused) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        if (root instanceof BindException && settings.busPort() > 0) {
            return new IllegalStateException(
                    "hazelcast.bus_port: " + Text.clean(settings.host()) + ":" + settings.busPort()
                            + " cannot be bound (" + Text.clean(root.getMessage())
                            + "); set another port, or 0 for any free one",
                    failure);
        }
        return new IllegalStateException(
                "hazelcast: the member could not be started at " + Text.clean(settings.host()) + ":" + settings.port()
                        + (refused.latest() == null ? "" : " (a connection was refused: " + refused.latest() + ")")
                        + ": " + Text.clean(root.getMessage()),
                failure);
    }

    private void terminate(Throwable failure) {
        log.warn(
                LogFamily.FAILURE,
                "❌ member {} did not stop within {} s and is terminated: {}",
                address,
                STOP_SECONDS,
                Text.clean(failure.toString()));
        if (hazelcast != null) {
            start("tocsin-terminate", () -> hazelcast.getLifecycleService().terminate());
        }
    }

    /** Logs one line for each process that joins or leaves. */
    private static final class MembershipLog implements MembershipListener {
        @Override
        public void memberAdded(MembershipEvent event) {
            log.info(
                    LogFamily.SUCCESS,
                    "★ {} joins the cluster: {} members",
                    Membership.place(event.getMember()),
                    event.getMembers().size());
        }

        @Override
        public void memberRemoved(MembershipEvent event) {
            // applications do none of Tocsin's work
            long left = event.getMembers().stream()
                    .filter(member -> member.getAttribute(MemberAnnouncer.VERSION) != null)
                    .count();
            log.warn(
                    LogFamily.FAILURE,
                    "💀 {} left the cluster, which goes on with {} of Tocsin",
                    Membership.place(event.getMember()),
                    Text.counted(left, "member"));
        }
    }

    /** Checks that the configured address can be bound and explains why not. */
    private static final class BindAddress {
        private BindAddress() {}

        /**
         * The numeric address of {@code settings.host}, after a check that its port is free. Blocks for a moment.
         *
         * @throws IllegalStateException with a message for the user that names the key
         */
        static String of(HazelcastSettings settings) {
            String address = resolved(settings);
            tryPort(settings, address);
            return address;
        }

        private static String resolved(HazelcastSettings settings) {
            try {
                InetAddress address = InetAddress.getByName(settings.host());
                if (address.isAnyLocalAddress()) {
                    throw new IllegalStateException("hazelcast.host: " + Text.clean(settings.host())
                            + " stands for every interface, but a member announces the address that it binds; write one address of this"
                            + " host, such as 127.0.0.1");
                }
                return address.getHostAddress();
            } catch (UnknownHostException e) {
                throw new IllegalStateException(
                        "hazelcast.host: \"" + Text.clean(settings.host())
                                + "\" cannot be resolved; write one address of this host, such as 127.0.0.1",
                        e);
            }
        }

        /** Hazelcast reports a port in use only after seconds, and less clearly. */
        private static void tryPort(HazelcastSettings settings, String address) {
            try (ServerSocket socket = new ServerSocket()) {
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(address, settings.port()));
            } catch (IOException e) {
                String place = Text.clean(settings.host()) + ":" + settings.port();
                throw new IllegalStateException(
                        String.valueOf(e.getMessage()).contains("assign")
                                ? "hazelcast.host: " + Text.clean(settings.host())
                                        + " is not an address of this host; write one, such as 127.0.0.1"
                                : "hazelcast.port: " + place + " cannot be bound (" + Text.clean(e.getMessage())
                                        + "); stop the process that uses it, choose another hazelcast.port, or set"
                                        + " hazelcast.enabled: false",
                        e);
            }
        }
    }
}

package io.tocsin.membership;

import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The participation of this member in a cluster that it has joined: announces it, observes the others and derives
 * ownership.
 */
final class MemberSession {
    private static final Logger log = LoggerFactory.getLogger(Membership.class);

    /** How long members that start at the same time wait for one another. */
    private static final Duration START_TOGETHER = Duration.ofSeconds(1);

    /** How long to wait for the clocks of older processes: other applications have none. */
    private static final Duration CLOCK_TIMEOUT = Duration.ofMillis(1200);

    /**
     * How long to wait for the announcements of older members, which repeat them every five seconds, and for their clocks. A
     * member that begins with a wrong time of its own sends waiting notifications early.
     */
    private static final Duration ANNOUNCEMENT_TIMEOUT = Duration.ofSeconds(12);

    private static final Duration ADMISSION_CHECK = Duration.ofMillis(25);
    private static final long LEAVE_TIMEOUT_MS = 500;

    private final HazelcastSettings settings;
    private final LocalMember self;
    private final Vertx vertx;
    private final HazelcastInstance hazelcast;
    private final String place;
    private final MembersSeen seen;
    private final AgreedClock agreedClock;
    private Map<String, Set<MemberDifference>> differences = Map.of();
    private volatile MemberAnnouncer announcer;
    private volatile SettledOwnership ownership;

    MemberSession(
            HazelcastSettings settings, LocalMember self, Vertx vertx, HazelcastInstance hazelcast, MembersSeen seen) {
        this.seen = seen;
        this.settings = settings;
        this.self = self;
        this.vertx = vertx;
        this.hazelcast = hazelcast;
        this.place = Membership.place(hazelcast.getCluster().getLocalMember());
        this.agreedClock = new AgreedClock(() -> self.clock().get().toEpochMilli(), self.nanos());
    }

    /**
     * Announces this member. Fails with an {@link IllegalStateException} whose message is for the user if this member's
     * store or that of another member is not shared.
     */
    Future<Void> join(MeterRegistry registry) {
        return vertx.<Void>executeBlocking(() -> {
                    begin(registry);
                    return null;
                })
                .compose(begun -> {
                    Promise<Void> admitted = Promise.promise();
                    long begin = System.nanoTime();
                    announcer.schedule(ADMISSION_CHECK, () -> admit(admitted, begin));
                    return admitted.future();
                });
    }

    /** Resolves host names, so it can block. */
    private void begin(MeterRegistry registry) {
        ClockSync clocks = new ClockSync(vertx, place, agreedClock, registry);
        ConfiguredMembers configured = new ConfiguredMembers(
                settings.members().size() > 1 ? settings.members() : List.of(),
                task -> vertx.executeBlocking(Executors.callable(task)));
        announcer = new MemberAnnouncer(
                hazelcast, new AnnouncementMap(hazelcast, registry), clocks, agreedClock, configured);
        boolean others =
                settings.serviceDns() != null || settings.members().stream().anyMatch(member -> !isMe(member));
        ownership = new SettledOwnership(
                place,
                others ? START_TOGETHER : Duration.ZERO,
                new MinorityStepDown(self.alive()),
                new WorkSharing(place, others, () -> !self.alive().get().isEmpty()),
                announcer::schedule,
                System::nanoTime);
        MemberReadings readings = new MemberReadings(configured, agreedClock.instant(), seen);
        MemberReports reports = new MemberReports(vertx, ownership, readings, registry);
        ownership.onChange(() -> reports.reportIfDue(announcer.view(), agreedClock::instant, System.nanoTime()));
        MemberMeters.register(registry, announcer::view, ownership);
        StatementExchange statements = new StatementExchange(vertx, ownership.sharing(), registry);
        statements.start(place);
        shareWorkEverySecond(statements);
        BusReachability reachability = new BusReachability(vertx, hazelcast);
        announcer.start(announcement(place, node(), self), view -> {
            ownership.update(view);
            configured.resolveNames(view, System.nanoTime());
            seen.present(
                    view.members().stream()
                            .filter(one -> one.state() == MemberState.READY)
                            .map(configured::node)
                            .toList(),
                    configured.nodes());
            reports.reportIfDue(view, agreedClock::instant, System.nanoTime());
            reachability.check(ownership.linksToReport(clocks.silent()));
            logDifferences(view);
        });
    }

    /** Rounds that were missed in a pause are not made up for, as the others could not be heard in them. */
    private void shareWorkEverySecond(StatementExchange statements) {
        vertx.setTimer(1000, due -> {
            shareWorkEverySecond(statements);
            statements.ask(ownership.shareWork());
        });
    }

    static Announcement announcement(String place, String node, LocalMember self) {
        return new Announcement(
                place,
                node,
                self.name(),
                self.version(),
                "none",
                MemberState.STARTING,
                self.sharedStore(),
                self.clock().get().truncatedTo(ChronoUnit.MILLIS),
                false,
                null);
    }

    /**
     * Members that were there first have priority: two members whose stores do not know each other must not both write.
     */
    private void admit(Promise<Void> admitted, long begin) {
        String refusal = refusal();
        if (refusal != null) {
            Future.fromCompletionStage(announcer.withdraw())
                    .timeout(LEAVE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .onComplete(any -> admitted.fail(new IllegalStateException(refusal)));
        } else if (knowsOlderMembers(System.nanoTime() - begin)) {
            announcer.takePart();
            admitted.complete();
        } else {
            announcer.schedule(ADMISSION_CHECK, () -> admit(admitted, begin));
        }
    }

    private boolean knowsOlderMembers(long waitedNanos) {
        return announcer.awaitsOlderMember()
                ? waitedNanos > ANNOUNCEMENT_TIMEOUT.toNanos()
                : announcer.olderMembersAreKnown() || waitedNanos > CLOCK_TIMEOUT.toNanos();
    }

    private String refusal() {
        List<MemberView> members = announcer.view().members();
        int own = members.stream().map(MemberView::place).toList().indexOf(place);
        List<MemberView> before = members.stream()
                .filter(one -> !one.place().equals(place))
                .filter(one -> one.state() == MemberState.READY || members.indexOf(one) < own)
                .toList();
        if (before.isEmpty()) {
            return null;
        }
        String advice =
                "; give all members one PostgreSQL database (store.url: postgresql://…), or run this one alone with"
                        + " hazelcast.enabled: false or another hazelcast.cluster_name";
        if (!self.sharedStore()) {
            return "store.url: " + before.get(0).place() + " is in the cluster " + Text.clean(settings.clusterName())
                    + " already, and the store of this member is a file that other members cannot use" + advice;
        }
        return before.stream()
                .filter(one -> !one.shared())
                .findFirst()
                .map(one -> "store.url: the store of " + one.place() + ", which is in the cluster "
                        + Text.clean(settings.clusterName()) + " already, is a file that other members cannot use"
                        + advice)
                .orElse(null);
    }

    Ownership ownership() {
        return ownership;
    }

    AgreedClock clock() {
        return agreedClock;
    }

    List<MemberView> members() {
        return announcer.view().all();
    }

    Future<Void> announce(String ruleHash, MemberState state) {
        return Future.fromCompletionStage(announcer.announce(ruleHash, state));
    }

    void announce(MemberSetup setup) {
        announcer.announce(setup);
    }

    Map<String, MemberSetup> setups() {
        return announcer.view().setups();
    }

    CompletableFuture<Void> whenRulesMayRun(String ruleHash) {
        return ownership.whenRulesMayRun(ruleHash);
    }

    boolean heedsSetup() {
        return ownership.heeds(announcer.announcement().setup());
    }

    /** Announces the departure, unless that was done; completes within half a second. */
    Future<Void> leave() {
        if (announcer == null) {
            return Future.succeededFuture();
        }
        Announcement mine = announcer.announcement();
        boolean present = mine != null && (mine.state() == MemberState.READY || mine.state() == MemberState.AILING);
        Future<Void> announced =
                present ? announce(mine.ruleHash(), MemberState.DRAINING) : Future.succeededFuture((Void) null);
        return announced.timeout(LEAVE_TIMEOUT_MS, TimeUnit.MILLISECONDS).onComplete(any -> announcer.close());
    }

    /** Logs one line for a member that starts or stops differing from the others. */
    private void logDifferences(MemberTable.View view) {
        Map<String, Set<MemberDifference>> now = new TreeMap<>();
        view.members().stream()
                .filter(one -> one.state() != MemberState.STARTING)
                .forEach(one -> now.put(one.place(), one.differs()));
        now.forEach((who, what) -> {
            Set<MemberDifference> before = differences.getOrDefault(who, Set.of());
            if (!what.isEmpty() && !what.equals(before)) {
                log.warn(LogFamily.FAILURE, "⚠️ member {} differs from the others: {}", who, join(what));
            } else if (what.isEmpty() && !before.isEmpty()) {
                log.info(LogFamily.SUCCESS, "★ member {} no longer differs from the others", who);
            }
        });
        differences = now;
    }

    private static String join(Set<MemberDifference> what) {
        return what.stream().map(MemberDifference::wire).sorted().collect(Collectors.joining(", "));
    }

    /** This member as its own member list names it, so that it is the same node before and after a restart. */
    private String node() {
        return settings.members().stream().filter(this::isMe).findFirst().orElse(place);
    }

    private boolean isMe(String member) {
        return ConfiguredMembers.isMe(member, settings, place.substring(0, place.lastIndexOf(':')), self.name());
    }

    /**
     * Gauges: {@code tocsin_members{state}}, {@code tocsin_members_foreign}, {@code tocsin_members_away{state}}, {@code
     * tocsin_members_differ{reason}}, {@code tocsin_members_clock_skew_seconds} (the largest), {@code
     * tocsin_members_minority}.
     */
    private static final class MemberMeters {
        private MemberMeters() {}

        static void register(MeterRegistry registry, Supplier<MemberTable.View> view, Ownership ownership) {
            for (MemberState state : MemberState.values()) {
                boolean present = state.announced();
                gauge(
                                present ? "tocsin_members" : "tocsin_members_away",
                                present ? "Members by state" : "Members that left in order, or were lost",
                                () -> (present
                                                ? view.get().members()
                                                : view.get().departed())
                                        .stream()
                                                .filter(one -> one.state() == state)
                                                .count())
                        .tag("state", state.wire())
                        .register(registry);
            }
            for (MemberDifference what : MemberDifference.values()) {
                gauge(
                                "tocsin_members_differ",
                                "Members with another clock, name, rule set, store or version",
                                () -> view.get().members().stream()
                                        .filter(one -> one.differs().contains(what))
                                        .count())
                        .tag("reason", what.wire())
                        .register(registry);
            }
            FunctionCounter.builder("tocsin_hazelcast_log_lines_counted_total", view, any -> HazelcastLog.suppressed())
                    .description("Repeated warnings of Hazelcast that were not logged")
                    .register(registry);
            gauge(
                            "tocsin_members_foreign",
                            "Processes in the Hazelcast cluster that are not members",
                            () -> view.get().foreign().size())
                    .register(registry);
            gauge("tocsin_members_clock_skew_seconds", "Largest clock difference of a member", () -> worst(view.get()))
                    .register(registry);
            gauge(
                            "tocsin_members_minority",
                            "1 while this member is cut off from most others",
                            () -> ownership.minority() ? 1 : 0)
                    .register(registry);
        }

        private static Gauge.Builder<Supplier<Number>> gauge(String name, String help, Supplier<Number> value) {
            return Gauge.builder(name, value).description(help);
        }

        private static double worst(MemberTable.View view) {
            return view.members().stream()
                            .map(MemberView::skew)
                            .filter(Objects::nonNull)
                            .map(Duration::abs)
                            .mapToLong(Duration::toMillis)
                            .max()
                            .orElse(0)
                    / 1000.0;
        }
    }

    /**
     * Sends the {@link MemberReadings} to the intake if this member owns the cluster {@code tocsin}: after every
     * change, and every 20 s. A failed report is repeated after a second.
     *
     * <p>Counter: {@code tocsin_members_reports_dropped_total{reason}}, reports that were not evaluated.
     */
    private static final class MemberReports {
        private static final Duration EVERY = Duration.ofSeconds(20);
        private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

        private final Vertx vertx;
        private final Ownership ownership;
        private final MemberReadings readings;
        private final MeterRegistry registry;
        private List<String> reported = List.of();
        private long dueAt = Long.MIN_VALUE;

        MemberReports(Vertx vertx, Ownership ownership, MemberReadings readings, MeterRegistry registry) {
            this.vertx = vertx;
            this.ownership = ownership;
            this.readings = readings;
            this.registry = registry;
        }

        /** Sends the readings if they changed or are due. */
        synchronized void reportIfDue(MemberTable.View view, Supplier<Instant> clock, long nanos) {
            if (!ownership.owns(Membership.CLUSTER)) {
                reported = List.of();
                return;
            }
            List<Telemetry> now = readings.of(view, ownership.minority(), clock.get());
            List<String> summary = now.stream().map(MemberReports::summary).collect(Collectors.toList());
            if (!summary.equals(reported) || nanos >= dueAt) {
                reported = summary;
                dueAt = nanos + EVERY.toNanos();
                send(now);
            }
        }

        /** The reading without values that change all the time. */
        private static String summary(Telemetry one) {
            if (one instanceof ComponentHealth health) {
                return health.key() + health.status() + health.details().get("state");
            }
            return one instanceof Metric metric ? metric.key() + Math.round(metric.value()) : one.type();
        }

        private void send(List<Telemetry> readings) {
            vertx.eventBus()
                    .request(Address.INTAKE, new TelemetryBatch(readings), Address.LOCAL)
                    .onFailure(this::failed);
        }

        private synchronized void failed(Throwable fault) {
            String reason = fault instanceof ReplyException reply
                    ? reply.failureType().name().toLowerCase(Locale.ROOT)
                    : "broken";
            registry.counter("tocsin_members_reports_dropped_total", "reason", reason)
                    .increment();
            dueAt = System.nanoTime() + RETRY_AFTER.toNanos();
        }
    }
}

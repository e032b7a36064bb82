package io.tocsin.notify.part;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.membership.ApplianceClock;
import io.tocsin.membership.Membership;
import io.tocsin.membership.Ownership;
import io.tocsin.membership.Work;
import io.tocsin.membership.WorkSharing;
import io.tocsin.notify.AnswerPaths;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.KindContext;
import io.tocsin.notify.NotifyCalls;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.ReceiverKinds;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.WaySettings;
import io.tocsin.notify.WayUpkeepVerticle;
import io.tocsin.notify.dispatch.DailyQuota;
import io.tocsin.notify.dispatch.DispatchVerticle;
import io.tocsin.notify.dispatch.MessageRecorder;
import io.tocsin.notify.dispatch.ReceiverCounters;
import io.tocsin.notify.dispatch.ReceiverStatusVerticle;
import io.tocsin.notify.dispatch.TestMessageVerticle;
import io.tocsin.notify.health.ContactMethods;
import io.tocsin.notify.health.ReceiverHealthReporter;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.service.Ways;
import io.tocsin.platform.call.AppliancePart;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.serve.Routes;
import io.tocsin.store.Store;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Deploys a dispatcher for each receiver, and the routes and verticles of the kinds of receiver. {@link #apply} runs at
 * the start and at each reload, and touches only what has changed. Its methods block, and are called one at a time.
 */
public final class NotifyPart implements AppliancePart<NotifySettings> {
    private final Vertx vertx;
    private final Store store;
    private final Membership members;
    private final Ownership ownership;
    private final ReceiverKinds kinds;
    private final NotifyCalls calls;
    private final Routes routes;
    private final ApplianceClock clock;
    private final MeterRegistry registry;
    private final AnswerPaths answerPaths;
    private final OnCall onCall;
    private final MessageRecorder sentMessages;
    private final Deployments delivering;
    private final Deployments answering;
    private final Deployments ofKinds;
    private final Map<ReceiverSettings.DailyLimit, DailyQuota> quotas = new HashMap<>();

    /** By the name of the receiver; also those of removed receivers, until they are {@linkplain #stop stopped}. */
    private final Map<String, Dispatcher> dispatchers = new ConcurrentHashMap<>();

    private volatile List<String> names = List.of();
    private volatile List<ReceiverSettings> configured = List.of();
    private volatile ContactMethods methods;
    private volatile WayUpkeepVerticle wayUpkeep;
    private RunningKinds running;
    private ReceiverHealthReporter health;
    private ReceiverStatusVerticle status;
    private TestMessageVerticle tests;
    private ProxySettings proxies;
    private volatile Connector connector;

    /** A deployed dispatcher, and what its receiver was made of. */
    private record Dispatcher(DispatchVerticle verticle, ReceiverSettings settings, ProxySettings proxies) {}

    /**
     * The member that the part runs on.
     *
     * @param vertx runs its verticles
     * @param store has the outbox, and the state of the kinds
     * @param members decide which of them delivers to a receiver
     * @param clock the time and its timers
     * @param registry takes its metrics
     */
    public record Member(Vertx vertx, Store store, Membership members, ApplianceClock clock, MeterRegistry registry) {}

    /**
     * Creates the part; nothing runs before {@link #start}.
     *
     * @param routes the table of the API, to which the callbacks of the kinds are added
     * @param answerPaths see {@link ReceiverServices#answerPaths}
     * @param onCall the people and rotas in force
     */
    public NotifyPart(
            Member member,
            ReceiverKinds kinds,
            NotifyCalls calls,
            Routes routes,
            AnswerPaths answerPaths,
            OnCall onCall) {
        this.vertx = member.vertx();
        this.store = member.store();
        this.members = member.members();
        this.ownership = members.ownership();
        this.clock = member.clock();
        this.registry = member.registry();
        this.kinds = kinds;
        this.calls = calls;
        this.routes = routes;
        this.onCall = onCall;
        this.answerPaths = answerPaths;
        sentMessages =
                new MessageRecorder(store.messages(), receiver -> onCall.get().personOf(receiver));
        delivering = new Deployments(vertx);
        answering = new Deployments(vertx);
        ofKinds = new Deployments(vertx);
    }

    /** Deploys what every configuration has, then what this one has. */
    @Override
    public void start(NotifySettings settings) throws StartFailure {
        health = ReceiverHealthReporter.start(
                vertx, settings.healthCluster(), settings.healthNode(), clock, registry, ownership::deliversTo);
        Ways ways = calls.people().ways().caller();
        health.follow(this::contactMethods, ways);
        Ways screened = health.screening(ways);
        running = new RunningKinds(
                kinds,
                kind -> new KindContext(
                        vertx,
                        clock,
                        store,
                        ownership::deliversTo,
                        () -> !members.setupDifferences().isEmpty(),
                        calls,
                        screened,
                        calls.own().callback(kind)));
        routes.add(kinds.routes(calls.own(), registry, clock));
        connect(settings.proxies());
        status = new ReceiverStatusVerticle(
                        List.of(),
                        members.memberName(),
                        ownership.self(),
                        ownership::members,
                        calls.own().receivers())
                .withContactHealth(health::ofContactMethod)
                .withStore(store.outbox());
        ownership.onChange(status::membersChanged);
        tests = new TestMessageVerticle(
                        List.of(),
                        one -> running.create(one, unfencedServices()),
                        screened,
                        clock::followedInstant,
                        calls.people().testMessages())
                .onAccepted(this::tested)
                .recordedBy(sentMessages);
        ownership.onChange(this::recheck);
        apply(settings);
        answering.deploy(status);
        answering.deploy(tests);
        ownership.onChange(() -> health.endLeftovers(store.history()));
        health.endLeftovers(store.history());
    }

    /** Puts the receivers of a configuration in force. The dispatcher of one that it lacks goes on until {@link #stop}. */
    @Override
    public void apply(NotifySettings settings) throws StartFailure {
        connect(settings.proxies());
        List<String> former = names;
        configured = settings.receivers();
        names = settings.receivers().stream().map(ReceiverSettings::name).toList();
        for (ReceiverSettings receiver : settings.receivers()) {
            dispatch(receiver.name(), receiver, settings.sharedStore());
        }
        former.stream().filter(name -> !names.contains(name)).forEach(health::forget);
        status.replace(
                names.stream().map(name -> dispatchers.get(name).verticle()).toList());
        tests.replace(settings.receivers());
        running.apply(settings.receivers(), unfencedServices(), ofKinds);
        boolean hasWays = names.stream().anyMatch(ContactMethodKind::isWay);
        answering.keep("ways", hasWays ? "any" : null, () -> {
            wayUpkeep = new WayUpkeepVerticle(store.outbox(), clock, this::keepWaysReady);
            return wayUpkeep;
        });
        wayUpkeep = hasWays ? wayUpkeep : null;
    }

    /** Wakes the ways that have a backlog, and those of the people on call, whose first message is not to wait for a lease. */
    private void keepWaysReady(Set<String> withBacklog) {
        Recipients present = onCall.get();
        Set<String> onCall =
                present.of(null, present.schedules().keySet(), clock.instant()).keySet();
        Stream.concat(withBacklog.stream(), onCall.stream())
                .filter(ContactMethodKind::isWay)
                .map(dispatchers::get)
                .filter(Objects::nonNull)
                .forEach(one -> one.verticle().wake());
    }

    /** Stops the dispatcher of a receiver that was removed, if it has one. */
    public void stop(String receiver) {
        offer(receiver, List.of());
        delivering.remove(receiver);
        Dispatcher stopped = dispatchers.remove(receiver);
        if (stopped != null) {
            stopped.verticle().removeGauges();
        }
    }

    private void connect(ProxySettings through) {
        if (!through.equals(proxies)) {
            proxies = through;
            // its lookups do not wait for those of probes
            connector = new Connector(vertx, "tocsin-receiver-lookup", through);
        }
    }

    /** Reaches the services of receivers, through the proxies in force. */
    public Connector connector() {
        return connector;
    }

    /** Delivers what is addressed to a name with these settings, which are those of its successor if it was renamed. */
    public void dispatch(String name, ReceiverSettings settings, boolean shared) throws StartFailure {
        Dispatcher former = dispatchers.get(name);
        if (former != null
                && former.settings().equals(settings)
                && former.proxies().equals(proxies)) {
            return;
        }
        Receiver receiver = running.create(settings, services(name));
        DailyQuota quota = settings.dailyLimit()
                .map(limit -> quotas.computeIfAbsent(limit, DailyQuota::new))
                .orElse(null);
        if (former != null) {
            Deployments.await(former.verticle().replace(settings, receiver, quota), "receiver " + name);
            dispatchers.put(name, new Dispatcher(former.verticle(), settings, proxies));
            return;
        }
        if (!(settings instanceof WaySettings)) {
            ReceiverCounters.register(registry, settings);
        }
        DispatchVerticle verticle = new DispatchVerticle(
                        name, settings, receiver, store.outbox(), clock, registry, this::report)
                .sendingWhen(() -> ownership.deliversTo(name), shared)
                .suspecting(() -> ownership.sharing().suspect(Work.receiver(name)))
                .figuresFrom(calls.monitor().queries())
                .limitedBy(quota)
                .recordedBy(sentMessages)
                .succeeding(() -> formerNames(name))
                .contactMethodWhen(
                        () -> contactMethods().has(name), () -> contactMethods().isMarked(name));
        if (settings instanceof WaySettings) {
            verticle.onDemand();
        }
        delivering.keep(name, name, () -> verticle);
        dispatchers.put(name, new Dispatcher(verticle, settings, proxies));
        offer(name, List.of(new WorkSharing.Offer(Work.receiver(name), verticle::tryConnection)));
        // ownership may have changed while it started
        verticle.recheck();
    }

    private void offer(String receiver, List<WorkSharing.Offer> work) {
        ownership.sharing().offer("receiver " + receiver, work);
    }

    /** The dispatchers of the removed receivers that have the same incidents as a receiver. Any thread. */
    private List<DispatchVerticle> formerNames(String receiver) {
        Dispatcher own = dispatchers.get(receiver);
        if (own == null || !own.settings().keepsIncidents()) {
            return List.of();
        }
        return dispatchers.entrySet().stream()
                .filter(other -> other.getValue().settings().hasSameIncidents(own.settings()))
                .filter(other -> !other.getKey().equals(receiver) && !names.contains(other.getKey()))
                .map(other -> other.getValue().verticle())
                .toList();
    }

    private ReceiverServices services(String receiver) {
        FencingCheck fence = () -> Future.fromCompletionStage(store.outbox().holdsLease(receiver));
        return new ReceiverServices(
                connector,
                clock::followedInstant,
                fence,
                alertId -> store.outbox().progress(receiver, alertId),
                answerPaths,
                () -> new Recipients(Set.of()));
    }

    /** For what any member may send, such as a test message. */
    private ReceiverServices unfencedServices() {
        return ReceiverServices.of(connector, clock::followedInstant).answeredAt(answerPaths);
    }

    /** A removed receiver or unused way that fails raises no alert. */
    private void report(ReceiverHealth news) {
        String name = news.receiver();
        if (names.contains(name)
                && (!ContactMethodKind.isWay(name) || contactMethods().has(name))) {
            health.report(news);
        }
    }

    /** A contact method that fails gets few notifications, so a test must be able to end its alert. */
    private void tested(String receiver) {
        if (contactMethods().has(receiver)) {
            health.report(ReceiverHealth.working(receiver));
        }
    }

    /** Any thread. */
    private ContactMethods contactMethods() {
        ContactMethods present = methods;
        if (present == null || !present.isOf(onCall, configured)) {
            present = new ContactMethods(onCall, configured);
            methods = present;
        }
        return present;
    }

    private void recheck() {
        dispatchers.values().forEach(one -> one.verticle().recheck());
        WayUpkeepVerticle upkeep = wayUpkeep;
        if (upkeep != null) {
            upkeep.recheck();
        }
        running.membersChanged();
    }

    /** Takes no more answers; then the dispatchers finish their deliveries, all at the same time. */
    @Override
    public void close() {
        ofKinds.close();
        answering.close();
        delivering.close();
    }
}

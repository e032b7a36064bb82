package io.tocsin.notify;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.membership.ApplianceClock;
import io.tocsin.membership.Membership;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Notification;
import io.tocsin.model.WayKind;
import io.tocsin.monitor.port.MonitorPorts;
import io.tocsin.notify.health.ContactMethods;
import io.tocsin.notify.health.ReceiverHealthReporter;
import io.tocsin.notify.pagerduty.IncidentKeys;
import io.tocsin.notify.pagerduty.PagerDutyAnswerVerticle;
import io.tocsin.notify.pagerduty.PagerDutySettings;
import io.tocsin.notify.phone.PhoneAnswerVerticle;
import io.tocsin.notify.phone.PhoneLogs;
import io.tocsin.notify.phone.PhoneSettings;
import io.tocsin.notify.slack.SlackAnswerVerticle;
import io.tocsin.notify.slack.SlackSettings;
import io.tocsin.notify.webpush.DeviceStore;
import io.tocsin.notify.webpush.DeviceVerticle;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.service.OnCallPorts;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.Store;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Deploys a dispatcher for each receiver, and the verticles that take what people answer at the services. {@link #apply} runs at
 * the start and at each reload, and touches only what has changed. Its methods block, and are called one at a time.
 */
public final class Notifiers implements io.tocsin.platform.call.AppliancePart<NotifySettings> {
    private final Vertx vertx;
    private final Store store;
    private final Membership members;
    private final Ownership ownership;
    private final NotifyPorts ports;
    private final MonitorPorts monitor;
    private final OnCallPorts people;
    private final ApplianceClock clock;
    private final MeterRegistry registry;
    private final Function<Notification, Optional<String>> answerPaths;
    private final DeviceStore devices;
    private final OnCall onCall;
    private final PhoneLogs phoneLogs;
    private final Deployments delivering = new Deployments();
    private final Deployments answering = new Deployments();
    private final Map<ReceiverSettings.DailyLimit, DailyQuota> quotas = new HashMap<>();

    /** By the name of the receiver; also those of removed receivers, until they are {@linkplain #stop stopped}. */
    private final Map<String, Dispatcher> dispatchers = new ConcurrentHashMap<>();

    private volatile List<String> names = List.of();
    private volatile List<ReceiverSettings> configured = List.of();
    private volatile ContactMethods methods;
    private volatile SlackAnswerVerticle slackAnswers;
    private volatile WayUpkeepVerticle wayUpkeep;
    private ReceiverHealthReporter health;
    private ReceiverStatusVerticle status;
    private TestMessageVerticle tests;
    private ProxySettings proxies;
    private Connector connector;

    /** A deployed dispatcher, and what its receiver was made of. */
    private record Dispatcher(DispatchVerticle verticle, ReceiverSettings settings, ProxySettings proxies) {}

    /** The ports that the notifiers serve or call. */
    public record Calls(NotifyPorts own, MonitorPorts monitor, OnCallPorts people) {}

    public Notifiers(
            Vertx vertx,
            Store store,
            Membership members,
            Calls calls,
            ApplianceClock clock,
            MeterRegistry registry,
            Function<Notification, Optional<String>> answerPaths,
            OnCall onCall) {
        this.onCall = onCall;
        this.vertx = vertx;
        this.store = store;
        this.members = members;
        this.ownership = members.ownership();
        this.ports = calls.own();
        this.monitor = calls.monitor();
        this.people = calls.people();
        this.clock = clock;
        this.registry = registry;
        this.answerPaths = answerPaths;
        this.devices = new DeviceStore(vertx, store.documents(DocumentKind.PUSH));
        this.phoneLogs = new PhoneLogs(vertx, store.phone(), monitor.queries(), clock);
        delivering.on(vertx);
        answering.on(vertx);
    }

    /** Deploys what every configuration has, then what this one has. */
    public void start(NotifySettings settings) throws StartFailure {
        health = ReceiverHealthReporter.start(
                vertx, settings.healthCluster(), settings.healthNode(), clock, registry, ownership::deliversTo);
        health.follow(this::contactMethods, people.ways().caller());
        connect(settings.proxies());
        status = new ReceiverStatusVerticle(
                        List.of(), members.memberName(), ownership.self(), ownership::members, ports.receivers())
                .withContactHealth(health::ofContactMethod);
        tests = new TestMessageVerticle(List.of(), testServices(), people.testMessages()).onAccepted(this::tested);
        ownership.onChange(this::recheck);
        apply(settings);
        answering.deploy(status);
        answering.deploy(tests);
        answering.deploy(
                new DeviceVerticle(this::inForce, devices, clock, people.ways().caller(), ports.pushDevices()));
        ownership.onChange(() -> health.endLeftovers(store.history()));
        health.endLeftovers(store.history());
    }

    /** Puts the receivers of a configuration in force. The dispatcher of one that it lacks goes on until {@link #stop}. */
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
        tests.replace(settings.receivers(), testServices());
        takeAnswers(settings);
        boolean hasWays = names.stream().anyMatch(WayKind::isWay);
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
                .filter(WayKind::isWay)
                .map(dispatchers::get)
                .filter(Objects::nonNull)
                .forEach(one -> one.verticle().wake());
    }

    private List<ReceiverSettings> inForce() {
        return names.stream()
                .map(dispatchers::get)
                .filter(Objects::nonNull)
                .map(Dispatcher::settings)
                .toList();
    }

    /** Stops the dispatcher of a receiver that was removed, if it has one. */
    public void stop(String receiver) {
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
        Receiver receiver = ReceiverFactory.of(settings, services(name));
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
                .figuresFrom(monitor.queries())
                .limitedBy(quota)
                .succeeding(() -> formerNames(name))
                .contactMethodWhen(
                        () -> contactMethods().has(name), () -> contactMethods().isMarked(name));
        if (settings instanceof WaySettings) {
            verticle.onDemand();
        }
        delivering.keep(name, name, () -> verticle);
        dispatchers.put(name, new Dispatcher(verticle, settings, proxies));
        // ownership may have changed while it started
        verticle.recheck();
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
                health.screening(people.ways().caller()),
                devices,
                phoneLogs);
    }

    private ReceiverServices testServices() {
        return ReceiverServices.of(connector, clock::followedInstant)
                .answeredAt(answerPaths)
                .reaching(health.screening(people.ways().caller()))
                .pushingTo(devices)
                .calling(phoneLogs);
    }

    /** A removed receiver or unused way that fails raises no alert. */
    private void report(ReceiverHealth news) {
        String name = news.receiver();
        if (names.contains(name) && (!WayKind.isWay(name) || contactMethods().has(name))) {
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
        SlackAnswerVerticle slack = slackAnswers;
        if (slack != null) {
            slack.recheck();
        }
    }

    /** Takes what people answer at the services of receivers. */
    private void takeAnswers(NotifySettings settings) throws StartFailure {
        List<SlackSettings> slack = ofType(settings, SlackSettings.class, one -> one.answers() != null);
        answering.keep("slack", slack.isEmpty() ? null : List.of(slack, proxies), () -> {
            slackAnswers = new SlackAnswerVerticle(
                    slack, connector, serviceTime(), ownership::deliversTo, ports.slack(), ports.answers());
            return slackAnswers;
        });
        slackAnswers = slack.isEmpty() ? null : slackAnswers;
        List<PagerDutySettings> pagerDuty = ofType(settings, PagerDutySettings.class, one -> one.answers() != null);
        answering.keep(
                "pagerduty",
                pagerDuty.isEmpty() ? null : List.of(pagerDuty, proxies),
                () -> new PagerDutyAnswerVerticle(
                        pagerDuty,
                        new IncidentKeys(vertx, store.serviceIncidents(), connector, clock),
                        () -> Duration.between(clock.followedInstant(), clock.instant()),
                        ports.pagerDuty(),
                        monitor.queries(),
                        ports.answers(),
                        monitor.commands()));
        List<PhoneSettings.Way> phones =
                ofType(settings, PhoneSettings.Way.class, one -> one.phone().takesAnswers());
        answering.keep(
                "phone",
                phones.isEmpty() ? null : phones,
                () -> new PhoneAnswerVerticle(phones, testServices(), ports.answers(), ports.phone()));
    }

    /** The time as other services have it; may go backward. */
    private Clock serviceTime() {
        return ((InstantSource) clock::followedInstant).withZone(ZoneOffset.UTC);
    }

    private static <T extends ReceiverSettings> List<T> ofType(
            NotifySettings settings, Class<T> type, Predicate<T> which) {
        return settings.receivers().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .filter(which)
                .toList();
    }

    /** Takes no more answers; then the dispatchers finish their deliveries, all at the same time. */
    @Override
    public void close() {
        answering.close();
        delivering.close();
    }
}

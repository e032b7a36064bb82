package io.tocsin.notify.health;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.ReceiverHealth.Fault;
import io.tocsin.notify.health.ContactMethods.Method;
import io.tocsin.notify.health.FaultAttribution.Blame;
import io.tocsin.notify.health.FaultAttribution.Failure;
import io.tocsin.notify.health.ReceiverChecks.Result;
import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.service.Ways;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.History;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reports the health of receivers as {@linkplain ReceiverChecks health checks}, so that rules alert on it like on anything else. A
 * check belongs to this host or, where several members take turns in delivering, to all of them together. It is repeated, so that a
 * report made before the router listened is not lost, and an alert that was open before a restart ends on the first success after
 * it. Members share their reports: the next member that delivers to a receiver goes on from the last one's. A receiver
 * without any delivery yet has no check. Thread-safe.
 *
 * <p>Counter: {@code tocsin_receiver_health_dropped_total{reason}}, checks that were not evaluated and reports of other
 * members that were invalid.
 */
public final class ReceiverHealthReporter {
    private static final Duration EVERY = Duration.ofSeconds(20);

    /** How soon a mark, or a report of another member, shows in the checks. */
    private static final Duration REVIEW_EVERY = Duration.ofSeconds(1);

    /** A receiver may get no message for a day; with a shorter time to live its check would be a silent source meanwhile. */
    private static final Duration TTL = Duration.ofHours(24);

    private static final int MOST_RECEIVERS = 1000;

    private final Vertx vertx;
    private final String cluster;
    private final String node;
    private final TimerClock clock;
    private final MeterRegistry registry;
    private final Predicate<String> sends;
    private final Map<String, ReceiverReport> known = new HashMap<>();
    private final ReceiverChecks checks = new ReceiverChecks();

    private final FaultAttribution attribution = new FaultAttribution();

    /** The failures of contact methods at the latest review. */
    private List<Failure> failures = List.of();

    /** The receivers with a report that were marked at the latest review. */
    private final Set<String> marked = new HashSet<>();

    /** The results of the latest review, by the name of their check. */
    private Map<String, Result> results = Map.of();

    /** The checks whose end has not been taken in yet. */
    private final Set<String> ended = new HashSet<>();

    private Supplier<ContactMethods> methods = () -> ContactMethods.NONE;
    private FailureMarks marks;

    /**
     * Reports for one member.
     *
     * @param host the cluster and node that the checks belong to
     * @param sends whether this member delivers to a receiver, or speaks for another check
     */
    ReceiverHealthReporter(
            Vertx vertx,
            String cluster,
            String node,
            TimerClock clock,
            MeterRegistry registry,
            Predicate<String> sends) {
        this.vertx = vertx;
        this.cluster = cluster;
        this.node = node;
        this.clock = clock;
        this.registry = registry;
        this.sends = sends;
    }

    /** Starts one that shares its reports with other members and repeats them. */
    public static ReceiverHealthReporter start(
            Vertx vertx,
            String cluster,
            String node,
            TimerClock clock,
            MeterRegistry registry,
            Predicate<String> sends) {
        ReceiverHealthReporter reporter = new ReceiverHealthReporter(vertx, cluster, node, clock, registry, sends);
        vertx.eventBus().<Object>consumer(Address.MEMBER_RECEIVERS, message -> reporter.receive(message.body()));
        reporter.schedule(EVERY, reporter::repeat);
        return reporter;
    }

    /**
     * Reports on the contact methods of people too from now on, and keeps their marks. Called once.
     *
     * @param inForce called often
     */
    public synchronized void follow(Supplier<ContactMethods> inForce, Ways ways) {
        methods = inForce;
        marks = new FailureMarks(ways);
        schedule(REVIEW_EVERY, this::review);
    }

    /** Runs an action on an event loop until Vert.x is closed. Runs that were missed in a pause are not made up for. */
    private void schedule(Duration interval, Runnable action) {
        vertx.runOnContext(any -> clock.after(interval, () -> {
            schedule(interval, action);
            action.run();
        }));
    }

    /** The port through which receivers report on ways. */
    public Ways screening(Ways ways) {
        return new ScreenedWays(ways, this);
    }

    /** Whether a report of a way's service, as in {@link Ways#report}, contradicts the attribution of a failure. */
    synchronized boolean overrules(String receiver, String problem) {
        return methods.get()
                .find(receiver)
                .filter(method -> problem == null
                        // the devices are in order after an attempt that has met an outage
                        ? FailureMarks.isPushMarkedHere(method) && mayStillFail(receiver)
                        : failures.stream()
                                .anyMatch(one ->
                                        one.blame() == Blame.EVERYBODY && one.affects(method) && one.explains(problem)))
                .isPresent();
    }

    /** Also after a delivery to another person, as the report on the devices can overtake that of the next failed attempt. */
    private boolean mayStillFail(String receiver) {
        return FaultAttribution.isRetried(known.get(receiver), clock.instant())
                || failures.stream().anyMatch(one -> one.method().receiver().equals(receiver));
    }

    /** Ends the failure of a receiver whose SMS is found to have arrived after the attempt is over. */
    synchronized void smsArrived(String receiver) {
        if (methods.get().has(receiver)
                && (!known.containsKey(receiver)
                        || !known.get(receiver).health().up())) {
            report(ReceiverHealth.working(receiver));
        }
    }

    /** Takes a report of a delivery or a test. */
    public synchronized void report(ReceiverHealth health) {
        ReceiverReport report = new ReceiverReport(health, clock.instant().truncatedTo(ChronoUnit.MILLIS));
        known.put(health.receiver(), report);
        share(report);
        review();
    }

    /** The health of a contact method by its mark, else by its latest report; empty if it has neither, and for other receivers. */
    public synchronized Optional<ReceiverHealth> ofContactMethod(String receiver) {
        ContactMethods present = methods.get();
        return present.find(receiver).flatMap(method -> {
            boolean switchedOff = PersonWays.NO_DEVICE.equals(method.problem())
                    && !known.containsKey(receiver)
                    && !present.unreachable().contains(method.person());
            return method.problem() == null || switchedOff
                    ? Optional.ofNullable(known.get(receiver)).map(ReceiverReport::health)
                    : Optional.of(new ReceiverHealth(receiver, false, method.problem(), null, Fault.REFUSAL));
        });
    }

    /** Sends all reports and checks that this member speaks for once more. */
    synchronized void repeat() {
        known.values().stream().filter(one -> sends.test(one.receiver())).forEach(this::share);
        results.forEach(this::send);
    }

    /** Ends the check of a receiver that was removed, and with it an alert about its failure. */
    public synchronized void forget(String receiver) {
        known.remove(receiver);
        review();
    }

    /**
     * Ends the open alerts of checks that have ended while no member spoke for them, as when a person was removed before a restart.
     * To be called after the start and after a change of the members; returns at once.
     */
    public void endLeftovers(History history) {
        History.Query open = new History.Query(
                Set.of(AlertState.PENDING, AlertState.FIRING, AlertState.ACKNOWLEDGED),
                Set.of(),
                cluster,
                node,
                null,
                null,
                MOST_RECEIVERS);
        vertx.executeBlocking(() -> history.alerts(open).alerts())
                .onSuccess(this::endLeftovers)
                // the store reports its own failure
                .onFailure(unavailable -> clock.after(EVERY, () -> endLeftovers(history)));
    }

    private synchronized void endLeftovers(List<Alert> open) {
        String prefix = "/" + HealthCheck.RECEIVER;
        open.stream()
                .map(Alert::subject)
                .filter(subject -> subject.contains(prefix))
                .map(subject -> subject.substring(subject.indexOf(prefix) + prefix.length()))
                .filter(check -> !ReceiverChecks.awaitsDelivery(check, methods.get()))
                .forEach(ended::add);
    }

    /** Sends the checks that have changed, and the end of those that are no more. */
    private synchronized void review() {
        ContactMethods present = methods.get();
        known.keySet().removeIf(name -> ContactMethodKind.isWay(name) && !present.has(name));
        forgetEndedFailures(present);
        Set<String> refusedBefore = FaultAttribution.withRefusedSender(failures);
        failures = attribution.of(known, present, clock.instant());
        // a delivery to one person shows that the server takes the sender again
        failures.forEach(one -> refusedBefore.remove(one.method().receiver()));
        refusedBefore.stream()
                .filter(sends)
                .flatMap(name -> present.find(name).stream())
                .forEach(one -> marks.works(one));
        failures.stream().filter(one -> sends.test(one.method().receiver())).forEach(one -> marks.follow(one));
        Stream<Method> working = known.values().stream()
                .filter(report -> report.health().up())
                .flatMap(report -> present.find(report.receiver()).stream());
        Stream.concat(working, present.strayMarks().stream())
                .filter(one -> sends.test(one.receiver()))
                .forEach(one -> marks.works(one));
        Map<String, Result> before = results;
        results = checks.of(known, failures, present, clock.instant());
        results.forEach((name, result) -> {
            if (!result.equals(before.get(name))) {
                send(name, result);
            }
        });
        ended.addAll(before.keySet());
        ended.removeIf(name -> results.containsKey(name) || !sends.test(name));
        List<String> ending = List.copyOf(ended);
        ended.clear();
        ending.forEach(name -> end(name, ReceiverChecks.whyGone(name, present)));
    }

    /** The report of a failure must not outlast its mark, which also ends with another number or device, unless it was lifted. */
    private void forgetEndedFailures(ContactMethods present) {
        marked.removeIf(present::isMarked);
        failures.stream()
                .filter(one -> one.blame() == Blame.EVERYBODY)
                .forEach(one -> marked.remove(one.method().receiver()));
        known.values().removeIf(report -> !report.health().up() && marked.contains(report.receiver()));
        marked.clear();
        known.keySet().stream().filter(present::isMarked).forEach(marked::add);
    }

    private void share(ReceiverReport report) {
        vertx.eventBus().publish(Address.MEMBER_RECEIVERS, report.json());
    }

    /** Takes the report of another member; of a receiver that this one delivers to only a newer one, which is that of a test. */
    private synchronized void receive(Object body) {
        ReceiverReport report = ReceiverReport.read(body)
                .filter(one -> known.size() < MOST_RECEIVERS || known.containsKey(one.receiver()))
                .orElse(null);
        if (report == null) {
            dropped("no word of a receiver");
            return;
        }
        ReceiverReport own = known.get(report.receiver());
        boolean tested = report.health().up()
                && methods.get().has(report.receiver())
                && (own == null || report.at().isAfter(own.at()));
        if (!report.equals(own) && (tested || !sends.test(report.receiver()))) {
            known.put(report.receiver(), report);
            review();
        }
    }

    private HealthCheck check(String name, Result result) {
        return new HealthCheck(
                Head.of(cluster, node, clock.instant(), TTL),
                HealthCheck.RECEIVER + name,
                result.passes() ? CheckResult.PASS : CheckResult.FAIL,
                null,
                result.details(),
                result.error());
    }

    private void send(String name, Result result) {
        if (sends.test(name)) {
            send(check(name, result));
        }
    }

    private void end(String name, String why) {
        send(SystemState.gone(check(name, Result.PASS), why, clock.instant())).onFailure(lost -> endAgain(name));
    }

    private synchronized void endAgain(String name) {
        ended.add(name);
    }

    private Future<?> send(Telemetry message) {
        return vertx.eventBus()
                .request(Address.INTAKE, new TelemetryBatch(List.of(message)), Address.LOCAL)
                .onFailure(fault -> dropped(reason(fault)));
    }

    private void dropped(String reason) {
        registry.counter("tocsin_receiver_health_dropped_total", "reason", reason)
                .increment();
    }

    private static String reason(Throwable fault) {
        return fault instanceof ReplyException reply
                ? reply.failureType().name().toLowerCase(Locale.ROOT)
                : "broken";
    }
}

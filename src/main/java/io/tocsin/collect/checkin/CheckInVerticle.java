package io.tocsin.collect.checkin;

import io.tocsin.bus.Address;
import io.tocsin.collect.CollectorContext;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Finding;
import io.tocsin.model.Head;
import io.tocsin.model.JobOutput;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.serve.Routes;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryOptions;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches jobs that check in. What they report is stored before it is answered. One member evaluates all jobs every ten
 * seconds and sends an alert for each that is late, has failed or takes too long; the member that a job reports to evaluates
 * it at once.
 */
public final class CheckInVerticle extends VerticleBase {
    /** The type of the alerts. */
    static final String ALERT_TYPE = JobOutput.ALERT_TYPE;

    private static final Logger log = LoggerFactory.getLogger(CheckInVerticle.class);
    private static final Duration EVERY = Duration.ofSeconds(10);
    private static final Duration TTL = EVERY.multipliedBy(6);
    /** The clocks of members differ by less. */
    private static final Duration MOST_AHEAD = Duration.ofMinutes(1);

    private static final String MOVED = "its job has moved to another node";
    private static final String REMOVED = "its job was removed";

    private static final DeliveryOptions LOCAL =
            new DeliveryOptions().setLocalOnly(true).setSendTimeout(EVERY.toMillis());

    /**
     * Where all members keep what jobs have reported.
     *
     * @param update changes the document of a job
     * @param all reads all documents by name; blocks
     */
    public record Documents(Update update, Supplier<Map<String, String>> all) {}

    /** Changes the document of a job. */
    public interface Update {
        /**
         * Returns the document as it is stored; null if there is none.
         *
         * @param limited whether it is added only if there are not too many
         */
        CompletionStage<String> apply(String name, boolean limited, UnaryOperator<String> change);
    }

    /** Tells which alerts would be silenced. */
    public interface Silences {
        /** Gives a function that says until when the alert of a finding in a cluster would be silenced, or null. Never fails. */
        Future<Function<Finding, Instant>> in(String cluster);
    }

    private volatile Map<String, CheckInSettings> configured;
    private final Documents documents;
    private final Routes routes;
    private final CollectorContext collector;
    private final BooleanSupplier isResponsible;
    private Runnable removeRoutes;
    private StoredCheckIns store;

    /** The alerts that this member sent last, by series; the end of one whose job is gone stays until it is delivered. */
    private Map<String, ExternalAlert> openAlerts = Map.of();

    /** The jobs that have reported here since the last read began; what was read of them is outdated. */
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    private Supplier<ZoneId> timeZone = () -> ZoneOffset.UTC;
    private Silences silences = cluster -> Future.succeededFuture(finding -> null);
    private Duration every = EVERY;
    private boolean reading;
    private String readError;

    /**
     * For one member.
     *
     * @param configured the jobs of the configuration by name
     * @param isResponsible whether this member evaluates all jobs
     */
    public CheckInVerticle(
            Map<String, CheckInSettings> configured,
            Documents documents,
            Routes routes,
            CollectorContext collector,
            BooleanSupplier isResponsible) {
        this.configured = Map.copyOf(configured);
        this.documents = documents;
        this.routes = routes;
        this.collector = collector;
        this.isResponsible = isResponsible;
    }

    /** Expects other jobs from now on; one that is left out keeps the plan that its calls said. Any thread. */
    public void replace(Map<String, CheckInSettings> others) {
        configured = Map.copyOf(others);
    }

    /** Has it warn a job whose schedule is read in UTC, while the installation has this zone. Call it before the deployment. */
    public CheckInVerticle inZone(Supplier<ZoneId> zone) {
        timeZone = zone;
        return this;
    }

    /** Has the list of jobs say which are silenced. Call it before the deployment. */
    public CheckInVerticle silencedBy(Silences others) {
        silences = others;
        return this;
    }

    /** Until when a missed run would be silenced, by the names of the jobs for which it would. */
    Future<Map<String, Instant>> silencedUntil(Map<String, CheckIn> jobs, Instant now) {
        Map<String, Future<Function<Finding, Instant>>> byCluster = new HashMap<>();
        jobs.forEach((name, job) -> byCluster.computeIfAbsent(place(name, job).cluster(), silences::in));
        return Future.all(List.copyOf(byCluster.values())).map(known -> {
            Map<String, Instant> until = new HashMap<>();
            jobs.forEach((name, job) -> {
                ExternalAlert alert = alert(name, job, now);
                Severity severity = Objects.requireNonNullElse(plan(name, job).severity(), Severity.WARNING);
                Finding missed = Finding.of(ALERT_TYPE, alert).severity(severity, alert.message());
                var ofCluster = byCluster.get(alert.cluster());
                until.put(name, ofCluster == null ? null : ofCluster.result().apply(missed));
            });
            return until;
        });
    }

    ZoneId timeZone() {
        return timeZone.get();
    }

    /** Evaluates all jobs at this interval instead of every 10 s. */
    CheckInVerticle evaluateEvery(Duration interval) {
        every = interval;
        return this;
    }

    @Override
    public Future<?> start() {
        store = new StoredCheckIns(vertx, documents, collector.clock());
        removeRoutes = routes.add(new CheckInRoutes(this, store, collector).routes());
        vertx.eventBus().<Long>localConsumer(Address.CLOCK, jump -> clockJumped(Duration.ofMillis(jump.body())));
        collector.clock().every(every.dividedBy(10), every, this::evaluateAll);
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        removeRoutes.run();
        return Future.succeededFuture();
    }

    /** The plan that counts: that of the configuration, or else what the job's calls said. */
    CheckInSettings plan(String name, CheckIn job) {
        return configured.getOrDefault(name, job == null ? CheckInSettings.NONE : job.plan());
    }

    private CheckIn.Place place(String name, CheckIn job) {
        return CheckIn.Place.of(plan(name, job));
    }

    boolean isConfigured(String name) {
        return configured.containsKey(name);
    }

    /**
     * Changes what is known of a job, null if nothing is, and evaluates it. Completes once rules have seen the result.
     *
     * @return the job as it is stored; null if it was removed, or cannot be added as there are too many
     */
    Future<CheckIn> change(String name, UnaryOperator<CheckIn> change) {
        UnaryOperator<CheckIn> atFormerPlace = before -> {
            CheckIn after = change.apply(before);
            return after == null ? null : after.at(before == null ? place(name, after) : before.place());
        };
        return store.change(name, !isConfigured(name), atFormerPlace).compose(job -> {
            reported.add(name);
            return job == null
                    ? Future.succeededFuture()
                    : report(name, job, collector.now()).map(job);
        });
    }

    /**
     * Sends the alert of a job. If the job has moved to another node, also ends the alert at the former one. The new node is
     * stored only when that end was delivered; until then, each call of the job sends it again.
     */
    private Future<Void> report(String name, CheckIn job, Instant now) {
        ExternalAlert present = alert(name, job, now);
        CheckIn.Place former = job.place();
        CheckIn.Place place = place(name, job);
        return former.equals(place)
                ? send(List.of(present))
                : deliver(List.of(ended(alert(name, job, former, now), MOVED), present))
                        .compose(taken -> store.change(
                                name,
                                false,
                                last -> last == null || !last.place().equals(former) ? last : last.at(place)))
                        .<Void>mapEmpty()
                        .otherwiseEmpty();
    }

    /** Ends the alert of a job that was removed, also at its former node. */
    Future<Void> forgotten(String name, CheckIn last) {
        Instant now = collector.now();
        return send(Stream.of(last.place(), place(name, last))
                .distinct()
                .map(place -> ended(alert(name, last, place, now), REMOVED))
                .toList());
    }

    /** Intervals last as long as planned. After a jump back, {@link #evaluate} corrects what is in the future. */
    private void clockJumped(Duration by) {
        if (!by.isNegative() && isResponsible.getAsBoolean()) {
            reading = true;
            store.read()
                    .compose(all -> Future.join(all.keySet().stream()
                            .map(name -> store.change(
                                    name,
                                    false,
                                    job -> job == null ? null : job.later(by).notAfter(collector.now())))
                            .toList()))
                    .onComplete(moved -> reading = false);
        }
    }

    private void evaluateAll() {
        if (reading) {
            return;
        }
        reading = true;
        reported.clear();
        // before the read, so that this does not outdate what a job reports meanwhile
        Instant now = collector.now();
        store.read().onComplete(read -> {
            reading = false;
            String problem = read.failed() ? String.valueOf(read.cause().getMessage()) : null;
            if (problem != null && readError == null) {
                log.error(LogFamily.FAILURE, "❌ check-ins cannot be read: {}; trying again", Text.clean(problem));
            }
            readError = problem;
            if (problem == null) {
                evaluate(read.result(), now);
            }
        });
    }

    private void evaluate(Map<String, CheckIn> all, Instant now) {
        if (!isResponsible.getAsBoolean()) {
            openAlerts = Map.of();
            return;
        }
        // a job of the configuration is expected from the time at which it is first seen
        configured.keySet().stream()
                .filter(name -> !all.containsKey(name))
                .forEach(name -> change(name, job -> job == null ? CheckIn.since(now) : job));
        // the configuration has another node for it than before
        all.forEach((name, job) -> {
            if (!job.place().equals(place(name, job))) {
                change(name, same -> same);
            }
        });
        // the clock was ahead when it reported: it would not be missed until that time
        all.forEach((name, job) -> {
            if (job != job.notAfter(now.plus(MOST_AHEAD))) {
                change(name, same -> same == null ? null : same.notAfter(collector.now()));
            }
        });
        Map<String, ExternalAlert> found = new LinkedHashMap<>();
        all.forEach((name, job) -> {
            ExternalAlert alert = alert(name, job, now);
            found.put(alert.key(), alert);
        });
        List<ExternalAlert> messages = found.values().stream()
                .filter(alert -> !reported.contains(alert.labels().get(ALERT_TYPE)))
                .collect(Collectors.toCollection(ArrayList::new));
        Map<String, ExternalAlert> open = new LinkedHashMap<>(found);
        open.values().removeIf(ExternalAlert::ended);
        // jobs that were removed, or have moved to another node
        openAlerts.forEach((key, alert) -> {
            if (!found.containsKey(key)) {
                Head head = alert.head().withTimes(now, now);
                ExternalAlert end =
                        ended(alert.with(head), all.containsKey(alert.labels().get(ALERT_TYPE)) ? MOVED : REMOVED);
                messages.add(end);
                open.put(key, end);
            }
        });
        openAlerts = open;
        if (!messages.isEmpty()) {
            deliver(messages).onSuccess(taken -> open.values().removeIf(ExternalAlert::ended));
        }
    }

    /** A job's alert, or the end of it. */
    private ExternalAlert alert(String name, CheckIn job, Instant now) {
        return alert(name, job, place(name, job), now);
    }

    private ExternalAlert alert(String name, CheckIn job, CheckIn.Place place, Instant now) {
        CheckInState state = CheckInState.of(name, place.node(), job, plan(name, job), now);
        Head head = Head.of(place.cluster(), place.node(), now, TTL)
                .labelled(Map.of(ALERT_TYPE, name))
                .describedBy(plan(name, job).labels());
        Map<String, Object> context = new LinkedHashMap<>();
        context.put("state", state.kind().wire());
        put(context, "due_at", state.dueAt());
        put(context, "last_success_at", job.results().succeededAt());
        put(context, JobOutput.CONTEXT, output(state, job));
        return new ExternalAlert(
                head,
                ALERT_TYPE,
                state.isAlert() ? state.severity() : Severity.INFO,
                state.isAlert() ? state.message() : name + " is fine",
                context,
                "",
                !state.isAlert());
    }

    /** The output of a run that has failed, or what one has logged that does not end; else null. */
    private static String output(CheckInState state, CheckIn job) {
        if (state.kind() == CheckInState.Kind.FAILED) {
            return job.results().output();
        }
        return state.isAlert() ? job.open().log() : null;
    }

    private static void put(Map<String, Object> context, String name, Object value) {
        if (value != null) {
            context.put(name, value.toString());
        }
    }

    /** The end of an alert. That of a job which is not fine is closed unconfirmed, for this reason. */
    private static ExternalAlert ended(ExternalAlert alert, String because) {
        Map<String, Object> context = new LinkedHashMap<>(alert.context());
        if (!alert.ended()) {
            context.put(ExternalAlert.UNCONFIRMED, because);
        }
        return new ExternalAlert(alert.head(), alert.alertType(), alert.severity(), alert.message(), context, "", true);
    }

    /** Never fails: the present state is sent again within ten seconds. */
    private Future<Void> send(List<ExternalAlert> messages) {
        return deliver(messages).otherwiseEmpty();
    }

    /** Completes once rules have seen the messages; fails if they were not delivered. */
    private Future<Void> deliver(List<ExternalAlert> messages) {
        return vertx.eventBus()
                .request(Address.INTAKE, new TelemetryBatch(List.copyOf(messages)), LOCAL)
                .onFailure(lost -> collector
                        .registry()
                        .counter("tocsin_collect_dropped_total", "source", "checkin", "reason", "unreachable")
                        .increment(messages.size()))
                .mapEmpty();
    }
}

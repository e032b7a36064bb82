package io.tocsin.config.reload;

import io.tocsin.bus.LogFamily;
import io.tocsin.config.Settings;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.monitor.OutputSettings;
import io.tocsin.monitor.RecoveryAction;
import io.tocsin.monitor.health.MemberProblems;
import io.tocsin.monitor.lane.ReceiverHold;
import io.tocsin.monitor.plan.RemovedReceiver;
import io.tocsin.monitor.simulate.CriticalRouting;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.service.StoredRotas;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.recover.RecoverySettings;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.History;
import io.tocsin.store.Store;
import io.tocsin.store.StoreException;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives reloaded settings to the parts of the appliance, downstream ones first: monitors learn of a receiver once its dispatcher
 * runs, and the dispatcher of a removed one goes on for a while, so that alerts can leave it.
 */
public final class Reconfiguration implements ConfigTarget, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Reconfiguration.class);

    private static final Duration REMOVED_GOES_ON = Duration.ofHours(1);

    /** How often the stored receivers are read, which other members change too. */
    private static final Duration REVIEW_EVERY = Duration.ofSeconds(30);

    /** So many open critical alerts are tried under a changed configuration. */
    private static final int MOST_TRIED = 50;

    /** Not a thread of Vert.x: a verticle that is deployed there would end with the verticle of that thread. */
    private static final Executor OWN_THREAD = work -> new Thread(work, "tocsin-reload").start();

    /** A part of the appliance that takes reloaded settings. */
    @FunctionalInterface
    public interface Part {
        /** Changes what differs from the last call or the start, and nothing else. May block. */
        void apply(Settings next) throws StartFailure;
    }

    /** See {@code Notifiers.dispatch}. */
    @FunctionalInterface
    public interface Dispatch {
        void start(String name, ReceiverSettings settings, boolean shared) throws StartFailure;
    }

    /** A receiver whose dispatcher goes on. */
    private record Removed(ReceiverSettings settings, boolean personal) {}

    private final OnCall onCall;
    private final Store store;
    private final Consumer<String> stopDispatcher;
    private final MemberProblems problems;
    private final TimerClock clock;
    private final ReceiverHold hold = new ReceiverHold();
    private final List<Part> parts = new ArrayList<>();
    private final Map<String, Removed> removed = new HashMap<>();

    /** How often a review was asked for that has not ended yet. */
    private final AtomicInteger reviewsWanted = new AtomicInteger();

    /** True once all parts run; false if the appliance ends before. */
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();

    private volatile Settings inForce;
    private volatile OutputSettings outputs;
    private Runnable rotasChanged = () -> {};
    private Instant inForceSince;
    private FormerReceivers memory;
    private Dispatch dispatch;
    private Map<String, FormerReceivers.Former> formerReceivers = Map.of();
    private Runnable endReviews = () -> {};
    private volatile boolean closed;

    /** @param stopDispatcher stops the dispatcher of a receiver, if it has one */
    public Reconfiguration(
            Settings atStart,
            OnCall onCall,
            Store store,
            Consumer<String> stopDispatcher,
            MemberProblems problems,
            TimerClock clock) {
        this.inForce = atStart;
        this.onCall = onCall;
        this.store = store;
        this.stopDispatcher = stopDispatcher;
        this.problems = problems;
        this.clock = clock;
        this.outputs = outputs(atStart);
    }

    /** Adds a part, which gets settings after those that were added before. Only during the start. */
    public void add(Part part) {
        parts.add(part);
    }

    /**
     * Ends the incidents of receivers that were removed before this start too. Only during the start, before monitors run.
     *
     * @param since this process has sent nothing before
     */
    public void follow(FormerReceivers stored, Dispatch dispatchers, Instant since) {
        inForceSince = since;
        memory = stored;
        dispatch = dispatchers;
        review();
        endReviews = clock.every(REVIEW_EVERY, this::reviewSoon);
    }

    /** Looks again which former receivers this member has to deliver for. Returns at once; one review runs at a time. */
    public void reviewSoon() {
        if (reviewsWanted.getAndIncrement() == 0) {
            OWN_THREAD.execute(this::reviewWhileWanted);
        }
    }

    private void reviewWhileWanted() {
        int wanted = reviewsWanted.get();
        try {
            review();
        } finally {
            if (reviewsWanted.addAndGet(-wanted) > 0) {
                OWN_THREAD.execute(this::reviewWhileWanted);
            }
        }
    }

    /** Reads the store without the lock, so that a database that hangs delays neither a reload nor a stop. */
    private void review() {
        Settings settings;
        Instant since;
        List<ReceiverSettings> own;
        Predicate<String> personal;
        synchronized (this) {
            if (closed || memory == null || !store.reachable()) {
                return;
            }
            settings = inForce;
            since = inForceSince;
            own = ownReceivers();
            personal = onCall.get()::isPersonal;
        }
        try {
            deliverFor(memory.review(settings, since, own, personal, clock.instant()), settings, own);
        } catch (StartFailure | StoreException fault) {
            if (!closed) {
                LOG.warn(
                        LogFamily.FAILURE,
                        "❌ the incidents of former receivers are looked for again in {}: {}",
                        Text.duration(REVIEW_EVERY),
                        Text.clean(Deployments.reason(fault)));
            }
        }
    }

    /** The configured receivers, and the removed ones that still deliver with their own settings. */
    private List<ReceiverSettings> ownReceivers() {
        List<ReceiverSettings> own = new ArrayList<>(inForce.receivers());
        removed.values().forEach(one -> own.add(one.settings()));
        return own;
    }

    /** Does nothing if the reviewed receivers have changed meanwhile: each change is followed by another review. */
    private synchronized void deliverFor(
            Map<String, FormerReceivers.Former> next, Settings reviewed, List<ReceiverSettings> own)
            throws StartFailure {
        if (closed || inForce != reviewed || !ownReceivers().equals(own)) {
            return;
        }
        Set<String> unneeded = new HashSet<>(formerReceivers.keySet());
        unneeded.removeAll(names(own, any -> true));
        for (Map.Entry<String, FormerReceivers.Former> one : next.entrySet()) {
            if (one.getValue().successor() != null) {
                dispatch.start(
                        one.getKey(),
                        one.getValue().successor(),
                        inForce.store().shared());
                unneeded.remove(one.getKey());
            }
        }
        formerReceivers = next;
        outputs = outputs(inForce);
        unneeded.forEach(stopDispatcher);
    }

    /** Sets what is called once changed rotas are stored and in force. Only during the start. */
    public void onRotasChanged(Runnable listener) {
        rotasChanged = listener;
    }

    /** All parts run; a reload waits until then. */
    public void started() {
        started.complete(true);
    }

    /** The settings in force. Any thread. */
    public Settings inForce() {
        return inForce;
    }

    /** What monitors know of them. Any thread. */
    public OutputSettings outputs() {
        return outputs;
    }

    /** Tells lanes which receivers go with their rules during a reload. */
    public ReceiverHold hold() {
        return hold;
    }

    @Override
    public Runnable holdReceivers(RuleSet rules) {
        return hold.begin(rules, onCall.get(), outputs);
    }

    @Override
    public CriticalRouting criticalRouting() {
        return new CriticalRouting(inForce.rules().zone(), clock.instant(), openCriticalAlerts());
    }

    private List<Alert> openCriticalAlerts() {
        History.Query query = new History.Query(
                Set.of(AlertState.FIRING, AlertState.ACKNOWLEDGED),
                Set.of(Severity.CRITICAL),
                null,
                null,
                null,
                null,
                MOST_TRIED);
        try {
            return store.reachable() ? store.history().alerts(query).alerts() : List.of();
        } catch (StoreException unavailable) {
            // a receiver must be changeable while the store is away
            return List.of();
        }
    }

    @Override
    public CriticalRouting.Receivers receivers(Settings settings) {
        return new CriticalRouting.Receivers(
                onCall.under(names(settings.receivers(), any -> true), settings.onCall()),
                names(settings.receivers(), LogSettings.class::isInstance));
    }

    @Override
    public List<String> warnings(Settings next) {
        return inForce.receivers().stream()
                .filter(ReceiverSettings::keepsIncidents)
                .filter(former -> next.receivers().stream().noneMatch(former::hasSameIncidents)
                        && next.receivers().stream().anyMatch(one -> one.name().equals(former.name())))
                .map(former -> "receivers." + former.name() + ": incidents that are open under the former key"
                        + " do not end with their alerts; resolve them there")
                .toList();
    }

    @Override
    public CompletionStage<Void> apply(Settings next) {
        return started.thenRunAsync(
                () -> {
                    try {
                        applyNow(next);
                    } catch (StartFailure fault) {
                        throw new CompletionException(fault);
                    }
                },
                OWN_THREAD);
    }

    private synchronized void applyNow(Settings next) throws StartFailure {
        if (closed) {
            throw new StartFailure("Tocsin is stopping", null);
        }
        Set<String> names = names(next.receivers(), any -> true);
        Map<String, Rota> rotas = storeChangedRotas(inForce, next);
        Instant since = clock.instant();
        try {
            applyToParts(next);
        } catch (StartFailure | RuntimeException fault) {
            takeBack(next);
            throw fault;
        }
        removed.keySet().removeAll(names);
        inForce.receivers().stream().filter(one -> !names.contains(one.name())).forEach(this::remove);
        outputs = outputs(next);
        onCall.reconfigure(names, next.onCall(), rotas);
        inForce = next;
        inForceSince = since;
        reviewSoon();
        if (!rotas.isEmpty()) {
            rotasChanged.run();
        }
    }

    private void applyToParts(Settings settings) throws StartFailure {
        for (Part part : parts) {
            part.apply(settings);
        }
    }

    /** Returns to the settings in force from those that only some parts have taken. */
    private void takeBack(Settings failed) {
        try {
            applyToParts(inForce);
            Set<String> added = new HashSet<>(names(failed.receivers(), any -> true));
            added.removeAll(names(inForce.receivers(), any -> true));
            added.removeAll(removed.keySet());
            added.forEach(stopDispatcher);
            if (!storeChangedRotas(failed, inForce).isEmpty()) {
                rotasChanged.run();
            }
        } catch (StartFailure | RuntimeException fault) {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ parts of a configuration that has failed are in force until the next reload: {}",
                    Text.clean(Deployments.reason(fault)));
        }
    }

    /** Only those that this edit changes: the others may be in force as another member has changed them. */
    private Map<String, Rota> storeChangedRotas(Settings former, Settings next) throws StartFailure {
        Set<String> receivers = names(next.receivers(), any -> true);
        Map<String, Rota> changed = new HashMap<>(next.onCall().rotas());
        changed.entrySet().removeAll(former.onCall().rotas().entrySet());
        if (changed.isEmpty()) {
            return changed;
        }
        if (!store.reachable()) {
            throw new StartFailure("a changed rota has to be stored, and the store is unavailable", null);
        }
        Map<String, Rota> stored = Deployments.await(
                Future.fromCompletionStage(StoredRotas.store(
                        changed.values(),
                        onCall.under(receivers, next.onCall()),
                        store.documents(DocumentKind.ON_CALL),
                        clock.instant())),
                "rotas");
        changed.replaceAll(stored::getOrDefault);
        return changed;
    }

    private void remove(ReceiverSettings receiver) {
        Removed entry = new Removed(receiver, onCall.get().isPersonal(receiver.name()));
        removed.put(receiver.name(), entry);
        clock.after(REMOVED_GOES_ON, () -> OWN_THREAD.execute(() -> stop(entry)));
    }

    private synchronized void stop(Removed entry) {
        String name = entry.settings().name();
        // it may have been configured again, and removed again
        if (closed || removed.get(name) != entry) {
            return;
        }
        removed.remove(name);
        outputs = outputs(inForce);
        if (store.outbox().nextDue(name).isPresent()) {
            LOG.warn(
                    LogFamily.FAILURE,
                    "❌ receiver {} was removed {} ago: what still waits for it is not sent, and incidents may be open there",
                    name,
                    Text.duration(REMOVED_GOES_ON));
        }
        stopDispatcher.accept(name);
        reviewSoon();
    }

    private OutputSettings outputs(Settings settings) {
        List<ReceiverSettings> receivers = settings.receivers();
        Set<String> incidents = new HashSet<>(names(receivers, ReceiverSettings::keepsIncidents));
        Map<String, RemovedReceiver> leaving = new HashMap<>();
        Set<String> configured = names(receivers, any -> true);
        formerReceivers.forEach((name, one) -> {
            if (!configured.contains(name)) {
                // without a successor, alerts stay with it, and their ends wait for its key to return
                incidents.add(name);
                if (one.successor() != null) {
                    Set<String> same = names(receivers, one.successor()::hasSameIncidents);
                    leaving.put(name, new RemovedReceiver(true, one.personal(), same));
                }
            }
        });
        removed.forEach((name, one) -> {
            boolean keepsIncidents = one.settings().keepsIncidents();
            leaving.put(
                    name,
                    new RemovedReceiver(
                            keepsIncidents, one.personal(), names(receivers, one.settings()::hasSameIncidents)));
            if (keepsIncidents) {
                incidents.add(name);
            }
        });
        return new OutputSettings(
                settings.recovery().stream().collect(Collectors.toMap(RecoverySettings::name, Reconfiguration::known)),
                names(receivers, ReceiverSettings::updatesInPlace),
                incidents,
                leaving);
    }

    /** The names of some receivers. */
    public static Set<String> names(Collection<ReceiverSettings> receivers, Predicate<ReceiverSettings> which) {
        return receivers.stream().filter(which).map(ReceiverSettings::name).collect(Collectors.toSet());
    }

    /** A recovery action as monitors know it. */
    private static RecoveryAction known(RecoverySettings action) {
        return new RecoveryAction(
                action.name(),
                action.text(),
                action.target().shown(),
                action.nodes(),
                action.timeout(),
                action.dryRun());
    }

    @Override
    public void report(String problem) {
        problems.report("configuration", problem);
    }

    /** Waits for settings that are being applied; takes no others. */
    @Override
    public synchronized void close() {
        closed = true;
        endReviews.run();
        started.complete(false);
    }
}

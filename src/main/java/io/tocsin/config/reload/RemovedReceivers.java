package io.tocsin.config.reload;

import io.tocsin.config.Settings;
import io.tocsin.model.Text;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.plan.RemovedReceiver;
import io.tocsin.monitor.recovery.RecoveryAction;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.oncall.OnCall;
import io.tocsin.platform.call.AppliancePart;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.recover.RecoverySettings;
import io.tocsin.store.Store;
import io.tocsin.store.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the dispatcher of a removed receiver running until open alerts have left it, and tells monitors which receivers there are.
 * It is the part after the notifiers, so monitors learn of a receiver only once its dispatcher runs. It calls the notifiers only
 * with the lock of {@link Reconfiguration}, which guards its own state too.
 */
public final class RemovedReceivers implements AppliancePart<Settings> {
    private static final Logger LOG = LoggerFactory.getLogger(RemovedReceivers.class);

    private static final Duration REMOVED_GOES_ON = Duration.ofHours(1);

    /** How often the stored receivers are read, which other members change too. */
    private static final Duration REVIEW_EVERY = Duration.ofSeconds(30);

    /** Starts the dispatcher of a name, or changes its settings. */
    @FunctionalInterface
    public interface Dispatch {
        /** @param shared whether other members use the same store */
        void start(String name, ReceiverSettings settings, boolean shared) throws StartFailure;
    }

    private final Reconfiguration reloads;
    private final FormerReceivers memory;
    private final Dispatch dispatch;
    private final Consumer<String> stopDispatcher;
    private final OnCall onCall;
    private final Store store;
    private final TimerClock clock;

    /** By name, those that a reload has removed within the last hour. */
    private final Map<String, GoneReceiver> removed = new HashMap<>();

    /** How often a review was asked for that has not ended yet. */
    private final AtomicInteger reviewsWanted = new AtomicInteger();

    /** By name, those that only the store knows of. */
    private Map<String, GoneReceiver> former = Map.of();

    private Settings inForce;
    private Instant inForceSince;
    private Settings tried;
    private Instant triedSince;
    private Settings applied;
    private volatile OutputSettings outputs;
    private Runnable endReviews = () -> {};

    /**
     * Create it before the notifiers start: it takes for granted that this process has sent nothing before.
     *
     * @param stopDispatcher stops the dispatcher of a receiver, if it has one
     */
    public RemovedReceivers(
            Reconfiguration reloads,
            FormerReceivers memory,
            Dispatch dispatch,
            Consumer<String> stopDispatcher,
            OnCall onCall,
            Store store,
            TimerClock clock) {
        this.reloads = reloads;
        this.memory = memory;
        this.dispatch = dispatch;
        this.stopDispatcher = stopDispatcher;
        this.onCall = onCall;
        this.store = store;
        this.clock = clock;
        this.inForceSince = clock.instant();
    }

    /** Looks for the receivers that were removed before this start, so that their incidents are ended too. */
    @Override
    public void start(Settings settings) {
        inForce = settings;
        outputs = describeOutputs();
        review();
        endReviews = clock.every(REVIEW_EVERY, this::reviewSoon);
    }

    /** What monitors know of the receivers and recovery actions in force. Any thread. */
    public OutputSettings outputs() {
        return outputs;
    }

    @Override
    public void prepare(Settings settings) {
        tried = settings;
        triedSince = clock.instant();
    }

    @Override
    public void apply(Settings settings) {
        applied = settings;
    }

    @Override
    public void commit() {
        if (applied == inForce) {
            stopAdded();
        } else {
            Set<String> names = ReceiverNames.of(applied.receivers());
            removed.keySet().removeAll(names);
            inForce.receivers().stream()
                    .filter(one -> !names.contains(one.name()))
                    .forEach(this::remove);
            inForce = applied;
            inForceSince = triedSince;
            outputs = describeOutputs();
            reviewSoon();
        }
        tried = null;
    }

    /** Stops the dispatchers that only a reload that was taken back has had. */
    private void stopAdded() {
        if (tried != null) {
            Set<String> added = new HashSet<>(ReceiverNames.of(tried.receivers()));
            added.removeAll(ReceiverNames.of(ownReceivers()));
            added.forEach(stopDispatcher);
        }
    }

    private void remove(ReceiverSettings receiver) {
        GoneReceiver entry = new GoneReceiver(
                receiver, receiver.keepsIncidents(), onCall.get().isPersonal(receiver.name()));
        removed.put(receiver.name(), entry);
        clock.after(
                REMOVED_GOES_ON,
                () -> Reconfiguration.OWN_THREAD.execute(() -> {
                    synchronized (reloads) {
                        stop(receiver.name(), entry);
                    }
                }));
    }

    private void stop(String name, GoneReceiver entry) {
        // it may have been configured again, and removed again
        if (reloads.closed() || removed.get(name) != entry) {
            return;
        }
        removed.remove(name);
        outputs = describeOutputs();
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

    /** Looks again which former receivers this member has to deliver for. Returns at once; one review runs at a time. */
    public void reviewSoon() {
        if (reviewsWanted.getAndIncrement() == 0) {
            Reconfiguration.OWN_THREAD.execute(this::reviewWhileWanted);
        }
    }

    private void reviewWhileWanted() {
        int wanted = reviewsWanted.get();
        try {
            review();
        } finally {
            if (reviewsWanted.addAndGet(-wanted) > 0) {
                Reconfiguration.OWN_THREAD.execute(this::reviewWhileWanted);
            }
        }
    }

    /** Reads the store without the lock, so that a database that hangs delays neither a reload nor a stop. */
    private void review() {
        Settings settings;
        Instant since;
        List<ReceiverSettings> own;
        Predicate<String> personal;
        synchronized (reloads) {
            if (reloads.closed() || !store.reachable()) {
                return;
            }
            settings = inForce;
            since = inForceSince;
            own = ownReceivers();
            personal = onCall.get()::isPersonal;
        }
        try {
            Map<String, GoneReceiver> found = memory.review(settings, since, own, personal, clock.instant());
            synchronized (reloads) {
                deliverFor(found, settings, own);
            }
        } catch (StartFailure | StoreException fault) {
            if (!reloads.closed()) {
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
        removed.values().forEach(one -> own.add(one.sendsWith()));
        return own;
    }

    /** Does nothing if the reviewed receivers have changed meanwhile: each change is followed by another review. */
    private void deliverFor(Map<String, GoneReceiver> next, Settings reviewed, List<ReceiverSettings> own)
            throws StartFailure {
        if (reloads.closed() || inForce != reviewed || !ownReceivers().equals(own)) {
            return;
        }
        Set<String> unneeded = new HashSet<>(former.keySet());
        unneeded.removeAll(ReceiverNames.of(own));
        for (Map.Entry<String, GoneReceiver> one : next.entrySet()) {
            if (one.getValue().sendsWith() != null) {
                dispatch.start(
                        one.getKey(),
                        one.getValue().sendsWith(),
                        inForce.store().shared());
                unneeded.remove(one.getKey());
            }
        }
        former = next;
        outputs = describeOutputs();
        unneeded.forEach(stopDispatcher);
    }

    private OutputSettings describeOutputs() {
        List<ReceiverSettings> receivers = inForce.receivers();
        Map<String, GoneReceiver> gone = new HashMap<>(former);
        gone.keySet().removeAll(ReceiverNames.of(receivers));
        gone.putAll(removed);
        Set<String> incidents = new HashSet<>(ReceiverNames.of(receivers, ReceiverSettings::keepsIncidents));
        Map<String, RemovedReceiver> leaving = new HashMap<>();
        gone.forEach((name, one) -> {
            if (one.keepsIncidents()) {
                incidents.add(name);
            }
            // if nothing can be sent there, alerts stay with it, and their ends wait for its key to return
            if (one.sendsWith() != null) {
                Set<String> same = ReceiverNames.of(receivers, one.sendsWith()::hasSameIncidents);
                leaving.put(name, new RemovedReceiver(one.keepsIncidents(), one.personal(), same));
            }
        });
        return new OutputSettings(
                inForce.recovery().stream().collect(Collectors.toMap(RecoverySettings::name, RemovedReceivers::known)),
                ReceiverNames.of(receivers, ReceiverSettings::updatesInPlace),
                incidents,
                leaving,
                receivers.stream().collect(Collectors.toMap(ReceiverSettings::name, ReceiverSettings::deliveryTraits)));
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
    public void close() {
        endReviews.run();
    }
}

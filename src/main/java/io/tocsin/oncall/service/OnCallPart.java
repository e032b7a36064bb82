package io.tocsin.oncall.service;

import io.tocsin.membership.Membership;
import io.tocsin.membership.Ownership;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.platform.call.AppliancePart;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.silence.Silence;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.DocumentStore;
import io.tocsin.store.Store;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Starts what keeps people, rotas and overrides in force and tells people of their shifts. At a reload, changed rotas are stored
 * before any part changes, and come into force last, when the receivers of all their people run.
 */
public final class OnCallPart implements AppliancePart<OnCallPart.Settings> {
    private final OnCall onCall;
    private final Store store;
    private final DocumentStore documents;
    private final Ownership ownership;
    private final OnCallPorts ports;
    private final Supplier<List<Silence>> silences;
    private final TimerClock clock;
    private final Deployments verticles;

    /** By name, the rotas that this reload has stored, as they go on from the running shift. */
    private final Map<String, Rota> changed = new HashMap<>();

    /** The configured rotas that were stored last. */
    private Map<String, Rota> stored;

    private Supplier<ZoneId> timeZone = () -> ZoneOffset.UTC;
    private Supplier<Map<String, Set<String>>> rows = Map::of;
    private Supplier<Set<String>> routed = Set::of;
    private volatile Settings applied;
    private OnCallVerticle rotas;
    private ShiftNoticeVerticle notices;

    /**
     * What this part reads of the configuration.
     *
     * @param onCall the people and rotas
     * @param receivers the names of all receivers
     * @param keepingIncidents the names of those that keep incidents, which get no shift notices
     * @param confirming the names of those through which a test page can be confirmed
     * @param testedRotas the names of the rotas with {@code test_page}
     */
    public record Settings(
            OnCallSettings onCall,
            Set<String> receivers,
            Set<String> keepingIncidents,
            Set<String> confirming,
            Set<String> testedRotas) {}

    /**
     * Nothing runs before {@link #start}.
     *
     * @param onCall what this part keeps up to date, and other parts read
     * @param silences the silences that people have created, which shift notices mention
     */
    public OnCallPart(
            Vertx vertx,
            OnCall onCall,
            Store store,
            Ownership ownership,
            OnCallPorts ports,
            Supplier<List<Silence>> silences,
            TimerClock clock) {
        this.onCall = onCall;
        this.store = store;
        this.documents = store.documents(DocumentKind.ON_CALL);
        this.ownership = ownership;
        this.ports = ports;
        this.silences = silences;
        this.clock = clock;
        this.verticles = new Deployments(vertx);
    }

    /** Has requests read times that name no zone in this one instead of UTC. Call it before {@link #start}. */
    public void readTimesIn(Supplier<ZoneId> zone) {
        timeZone = zone;
    }

    /**
     * Has absences warn of the gaps that they leave in routing tables too. Call it before {@link #start}.
     *
     * @param names gives, by the place of each row in force, all names that it can notify
     */
    public void warnOfGapsIn(Supplier<Map<String, Set<String>>> names) {
        rows = names;
    }

    /**
     * Keeps test pages from the receivers that routes name, as others may read those too. Call it before {@link #start}.
     *
     * @param names gives the names that the rules in force notify
     */
    public void spareFromTests(Supplier<Set<String>> names) {
        routed = names;
    }

    /**
     * Stores the configured rotas, and puts them in force with the stored contact methods, absences and overrides. Call it before monitors
     * start, so that their first notification reaches the right person. Blocks.
     */
    public void load() throws StartFailure {
        Map<String, String> all = documents.all();
        PersonStore.load(onCall, all);
        Absences.load(onCall, all);
        Deployments.await(Future.fromCompletionStage(StoredRotas.adopt(onCall, documents, clock.instant())), "rotas");
        onCall.replace(store.takeovers().all(), clock.instant());
    }

    @Override
    public void start(Settings settings) throws StartFailure {
        applied = settings;
        stored = settings.onCall().rotas();
        rotas = new OnCallVerticle(onCall, store.takeovers(), documents, ownership, clock::instant, ports);
        TestPageTargets targets =
                new TestPageTargets(onCall, store.history(), this::routedNames, () -> applied.confirming());
        verticles.deploy(rotas.inZone(timeZone)
                .withRows(rows)
                .paging(person -> targets.methodsUnlessPaged(person, clock.instant())));
        BooleanSupplier inCharge = () -> ownership.owns(Membership.CLUSTER);
        notices = new ShiftNoticeVerticle(
                onCall,
                documents,
                store.history(),
                silences,
                inCharge,
                clock::instant,
                clock::every,
                ports.testMessages());
        notices.avoid(settings.keepingIncidents());
        verticles.deploy(notices);
        verticles.deploy(
                new TestPageVerticle(onCall, documents, targets, () -> applied.testedRotas(), inCharge, clock, ports));
    }

    /** With those in the escalation steps of rows. */
    private Set<String> routedNames() {
        Set<String> names = new HashSet<>(routed.get());
        rows.get().values().forEach(names::addAll);
        return names;
    }

    @Override
    public void prepare(Settings settings) throws StartFailure {
        storeChangedRotas(settings);
    }

    @Override
    public void apply(Settings settings) throws StartFailure {
        applied = settings;
        notices.avoid(settings.keepingIncidents());
        // there are any only if a reload is taken back
        storeChangedRotas(settings);
    }

    /** Only those that this edit changes: the others may be in force as another member has changed them. */
    private void storeChangedRotas(Settings next) throws StartFailure {
        Map<String, Rota> edited = new HashMap<>(next.onCall().rotas());
        edited.entrySet().removeAll(stored.entrySet());
        if (!edited.isEmpty()) {
            if (!store.reachable()) {
                throw new StartFailure("a changed rota has to be stored, and the store is unavailable", null);
            }
            Map<String, Rota> all = Deployments.await(
                    Future.fromCompletionStage(StoredRotas.store(
                            edited.values(),
                            onCall.under(next.receivers(), next.onCall()),
                            documents,
                            clock.instant())),
                    "rotas");
            edited.replaceAll(all::getOrDefault);
            changed.putAll(edited);
        }
        stored = next.onCall().rotas();
    }

    @Override
    public void commit() {
        onCall.reconfigure(applied.receivers(), applied.onCall(), changed);
        if (!changed.isEmpty()) {
            changed.clear();
            rotas.rotasChanged();
        }
    }

    @Override
    public void close() {
        verticles.close();
    }
}

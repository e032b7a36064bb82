package io.tocsin.oncall.service;

import io.tocsin.bus.Failure;
import io.tocsin.membership.IdPrefix;
import io.tocsin.membership.MemberRefresh;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.oncall.Absence;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.Schedule;
import io.tocsin.oncall.Shift;
import io.tocsin.oncall.service.OnCallResponse.AbsenceEffects;
import io.tocsin.oncall.service.OnCallResponse.ContactEntry;
import io.tocsin.oncall.service.OnCallResponse.Feed;
import io.tocsin.oncall.service.OnCallResponse.NewAbsence;
import io.tocsin.oncall.service.OnCallResponse.PersonEntry;
import io.tocsin.oncall.service.OnCallResponse.RotaEntry;
import io.tocsin.oncall.service.OnCallResponse.ShiftEntry;
import io.tocsin.oncall.service.OnCallResponse.SwapEntry;
import io.tocsin.oncall.service.OnCallResponse.TakeoverEntry;
import io.tocsin.oncall.service.PersonResponse.LastReached;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.time.TimeParser;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.silence.AccountScope;
import io.tocsin.store.DocumentStore;
import io.tocsin.store.RotaLookup;
import io.tocsin.store.SharedDocuments;
import io.tocsin.store.kept.RecordStore;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Answers the API's queries about who is on call, and creates and ends takeovers, absences and feeds of calendars. A change is stored,
 * then put in force on all members, then answered. Also serves the ports about the ways of people.
 */
final class OnCallVerticle extends VerticleBase implements OnCallRequests {
    @Limit("overrides that have not ended")
    private static final int MAX_TAKEOVERS = 1000;

    /** How far a change of the person is looked for. */
    private static final Duration HORIZON = Duration.ofDays(92);

    private final OnCall onCall;
    private final RecordStore<RotaOverride> store;
    private final DocumentStore documents;
    private final Ownership ownership;
    private final Supplier<Instant> clock;
    private final OnCallPorts ports;
    private final Duration patience;
    private Supplier<ZoneId> zone = () -> ZoneOffset.UTC;
    private Supplier<Map<String, Set<String>>> rows = Map::of;
    private Function<String, List<String>> pageable = person -> List.of();
    private SharedDocuments shared;
    private Calendars calendars;
    private Absences absences;

    OnCallVerticle(
            OnCall onCall,
            RecordStore<RotaOverride> store,
            DocumentStore documents,
            Ownership ownership,
            Supplier<Instant> clock,
            OnCallPorts ports) {
        this(onCall, store, documents, ownership, clock, ports, MemberRefresh.PATIENCE);
    }

    /** @param patience how long a change waits for members that do not answer */
    OnCallVerticle(
            OnCall onCall,
            RecordStore<RotaOverride> store,
            DocumentStore documents,
            Ownership ownership,
            Supplier<Instant> clock,
            OnCallPorts ports,
            Duration patience) {
        this.onCall = onCall;
        this.store = store;
        this.documents = documents;
        this.ownership = ownership;
        this.clock = clock;
        this.ports = ports;
        this.patience = patience;
    }

    /** Has it read times that name no zone in this one instead of UTC. Call it before the deployment. */
    OnCallVerticle inZone(Supplier<ZoneId> timeZone) {
        zone = timeZone;
        return this;
    }

    /** Has it look for the gaps that absences leave in these {@linkplain RowGaps rows}. Call it before the deployment. */
    OnCallVerticle withRows(Supplier<Map<String, Set<String>>> names) {
        rows = names;
        return this;
    }

    /**
     * Has the tests that people ask for send test pages. Call it before the deployment.
     *
     * @param methods gives the contact methods of a person that may get one now; may block
     */
    OnCallVerticle paging(Function<String, List<String>> methods) {
        pageable = methods;
        return this;
    }

    private TimeParser times() {
        return new TimeParser(zone.get(), clock.get());
    }

    @Override
    public Future<?> start() {
        shared = new SharedDocuments(vertx, ownership, documents, new InForce(), patience);
        calendars = new Calendars(onCall, documents, shared, context);
        absences = new Absences(onCall, shared, context, rows);
        ports.requests().serve(context, this);
        PersonStore people = new PersonStore(onCall, documents, shared, context);
        TestMessages messages = ports.testMessages().caller(SendResult.LONGEST);
        ports.ways().serve(context, new WayReports(onCall, people, messages));
        ports.wayRequests()
                .serve(
                        context,
                        new WayChanges(
                                onCall,
                                people,
                                new PersonMessages(onCall, documents, messages, context),
                                person -> vertx.executeBlocking(() -> pageable.apply(person)),
                                clock));
        // the others follow the rotas that this member has stored; its start does not wait for them
        shared.tellOthers();
        return shared.start(TimerClock.of(vertx, clock));
    }

    /** Puts rotas, ways, absences and feeds in force on this member, and the takeovers with them, as one hint announces them all. */
    private final class InForce implements SharedDocuments.Listener {
        @Override
        public void replace(Map<String, String> all) {
            onCall.replace(store.all(), clock.get());
            onCall.replace(new StoredRotas(all.get(RotaLookup.ROTAS)).rotas());
            PersonStore.load(onCall, all);
            Absences.load(onCall, all);
            calendars.load(all);
        }

        /** Leaves the rotas alone: a reload may have put newer ones in force than were read last. */
        @Override
        public void changed(String name, Map<String, String> all) {
            if (name.startsWith(PersonDocument.PREFIX)) {
                onCall.put(name.substring(PersonDocument.PREFIX.length()), new PersonDocument(all.get(name)).ways());
            } else if (name.equals(Absences.NAME)) {
                Absences.load(onCall, all);
            } else {
                calendars.load(all);
            }
        }
    }

    /** Has this member and the others read the rotas that a reload has stored. Any thread; returns at once. */
    void rotasChanged() {
        context.runOnContext(turn -> latest().onComplete(read -> shared.tellOthers()));
    }

    /** Refreshes this member, unless the store is unavailable: then those that are known here stay in force. */
    private Future<Void> latest() {
        return shared.refresh().otherwiseEmpty();
    }

    @Override
    public Future<TakeoverEntry> takeOver(JsonObject request, AccountScope scope) {
        RotaOverride takeover = new TakeoverRequest(request, onCall.settings(), onCall.get(), times()).read();
        return onCall.takeovers().size() >= MAX_TAKEOVERS
                ? failed(Failure.CONFLICT, "there are " + MAX_TAKEOVERS + " takeovers already; end some")
                : allowed(takeover.rota(), scope)
                        .compose(allowed -> TakeoverRequest.repeatedBy(takeover, onCall.takeovers())
                                .map(Future::succeededFuture)
                                .orElseGet(() -> save(takeover).map(takeover)))
                        .map(TakeoverEntry::of);
    }

    @Override
    public Future<TakeoverEntry> endTakeover(String id, AccountScope scope) {
        // another member may have created it a moment ago
        return shared.refresh()
                .compose(fresh -> IdPrefix.find(onCall.takeovers(), RotaOverride::id, id, "takeover"))
                .compose(found -> allowed(found.rota(), scope).map(found))
                .map(this::ended)
                .compose(ended -> save(ended).map(saved -> TakeoverEntry.of(ended)));
    }

    /** Fails unless an account is that of a person, or is on every rota and row that the person's absence changes. */
    private Future<Void> allowedPerson(String person, AccountScope scope) {
        if (!scope.isLimited() || person.equals(scope.account())) {
            return Future.succeededFuture();
        }
        Map<String, Rota> all = onCall.settings().rotas();
        Predicate<String> leadsToAccount =
                name -> scope.allowsRota(all.containsKey(name) ? all.get(name).members() : Set.of(name));
        for (Map.Entry<String, Set<String>> row : rows.get().entrySet()) {
            if (row.getValue().contains(person) && row.getValue().stream().noneMatch(leadsToAccount)) {
                return failed(
                        Failure.FORBIDDEN,
                        row.getKey() + " names " + person + " but not " + scope.account()
                                + "; an account with matchers enters an absence only for somebody whose rotas and rows it is on");
            }
        }
        List<Future<Void>> rotas = all.values().stream()
                .filter(rota -> rota.members().contains(person)
                        || onCall.takeovers().stream()
                                .anyMatch(one -> one.rota().equals(rota.name())
                                        && one.person().equals(person)))
                .map(rota -> allowed(rota.name(), scope))
                .toList();
        return rotas.isEmpty()
                ? failed(Failure.FORBIDDEN, scope.account() + " shares no rota with " + person)
                : Future.all(rotas).mapEmpty();
    }

    /** Fails unless an account may change a rota. To cover a shift in it is not enough. */
    private Future<Void> allowed(String name, AccountScope scope) {
        Rota rota = onCall.settings().rotas().get(name);
        return scope.allowsRota(rota == null ? Set.of() : rota.members())
                ? Future.succeededFuture()
                : failed(Failure.FORBIDDEN, scope.refusalOfRota(name).getMessage());
    }

    /** The store ignores a change that is older than what it has, and that of a swap may lie a moment ahead. */
    private RotaOverride ended(RotaOverride takeover) {
        RotaOverride ended = takeover.endedAt(clock.get());
        return ended.updatedAt().isBefore(takeover.updatedAt())
                ? new RotaOverride(
                        ended.id(),
                        ended.rota(),
                        ended.person(),
                        ended.startsAt(),
                        ended.endsAt(),
                        ended.createdBy(),
                        takeover.updatedAt())
                : ended;
    }

    @Override
    public Future<SwapEntry> swap(JsonObject request, AccountScope scope) {
        return shared.refresh().compose(fresh -> {
            Recipients known = onCall.get();
            if (known.takeovers().size() + 2 > MAX_TAKEOVERS) {
                return failed(
                        Failure.CONFLICT, "there are " + known.takeovers().size() + " takeovers already; end some");
            }
            return vertx.executeBlocking(new SwapRequest(request, onCall.settings(), known, times())::read)
                    .recover(fault -> fault instanceof IllegalArgumentException
                            ? failed(Failure.INVALID, fault.getMessage())
                            : Future.failedFuture(fault))
                    .compose(swap -> allowed(swap.first().rota(), scope).map(swap))
                    .compose(swap -> saveUnlessChanged(swap, known.takeovers()));
        });
    }

    /** @param known the takeovers from which the shifts of the swap were computed */
    private Future<SwapEntry> saveUnlessChanged(Swap swap, List<RotaOverride> known) {
        Instant now = clock.get();
        Set<RotaOverride> rivals = swap.rivals(known, now);
        return Future.fromCompletionStage(
                        store.saveAllIf(
                                swap.both(), stored -> swap.rivals(stored, now).equals(rivals)),
                        context)
                .compose(
                        saved -> saved
                                ? putInForce(swap.both()).map(inForce -> SwapEntry.of(swap))
                                : failed(
                                        Failure.CONFLICT,
                                        "someone has just changed one of these shifts, so nothing was swapped; look at the rota again"));
    }

    @Override
    public Future<SwapEntry> undoSwap(String id, AccountScope scope) {
        return shared.refresh()
                .compose(fresh ->
                        IdPrefix.find(Swap.among(onCall.takeovers()).entrySet(), Map.Entry::getKey, id, "swap"))
                .compose(
                        found -> allowed(found.getValue().first().rota(), scope).map(found))
                .map(found -> new Swap(
                        ended(found.getValue().first()), ended(found.getValue().second())))
                .compose(ended -> Future.fromCompletionStage(store.saveAllIf(ended.both(), any -> true), context)
                        .compose(saved -> putInForce(ended.both()))
                        .map(inForce -> SwapEntry.of(ended)));
    }

    private Future<Void> save(RotaOverride takeover) {
        return Future.fromCompletionStage(store.save(takeover), context)
                .compose(saved -> putInForce(List.of(takeover)));
    }

    /** Puts stored takeovers in force here, also if they cannot be read again, and on all members that answer. */
    private Future<Void> putInForce(List<RotaOverride> stored) {
        return shared.refresh()
                .recover(unreadable -> vertx.executeBlocking(() -> {
                    onCall.put(stored, clock.get());
                    return null;
                }))
                .compose(inForce -> shared.tellOthers());
    }

    @Override
    public Future<NewAbsence> addAbsence(JsonObject request, AccountScope scope) {
        Absence absence = absences.read(request, times());
        return allowedPerson(absence.person(), scope).compose(allowed -> absences.add(absence, clock.get()));
    }

    @Override
    public Future<AbsenceEffects> previewAbsence(JsonObject request) {
        return absences.preview(absences.read(request, times()));
    }

    @Override
    public Future<Absence> endAbsence(String id, AccountScope scope) {
        return shared.refresh().compose(fresh -> absences.end(id, clock.get(), person -> allowedPerson(person, scope)));
    }

    @Override
    public Future<OnCallResponse> list(Duration ahead) {
        return latest().compose(fresh -> vertx.executeBlocking(() -> describe(ahead)));
    }

    private OnCallResponse describe(Duration ahead) {
        Instant now = clock.get();
        Recipients recipients = onCall.get();
        OnCallSettings settings = onCall.settings();
        List<RotaOverride> takeovers = onCall.takeovers();
        Map<String, Swap> swaps = Swap.among(takeovers);
        return new OnCallResponse(
                settings.rotas().values().stream()
                        .map(rota -> describe(rota, recipients, now, now.plus(ahead)))
                        .toList(),
                recipients.people().stream()
                        .map(person -> describe(person, recipients))
                        .toList(),
                settings.ackFor(),
                calendars.list(),
                Absences.list(recipients, now),
                Absences.gaps(recipients, now, now.plus(HORIZON)),
                absences.rowGaps(recipients, now),
                new TreeSet<>(settings.holidays()),
                takeovers.stream()
                        .map(one -> TakeoverEntry.of(one, swaps.get(one.id())))
                        .toList());
    }

    private PersonEntry describe(String person, Recipients recipients) {
        return new PersonEntry(
                person,
                recipients.contacts(person).stream()
                        .map(one -> new ContactEntry(one.receiver(), one.after(), PersonResponse.orAny(one.least())))
                        .toList(),
                LastReached.of(new PersonDocument(shared.inForce().get(PersonDocument.PREFIX + person))));
    }

    private static RotaEntry describe(Rota rota, Recipients recipients, Instant now, Instant until) {
        Schedule schedule = recipients.schedules().get(rota.name());
        Instant horizon = now.plus(HORIZON);
        List<Shift> coming = schedule.between(now, horizon);
        Function<Shift, ShiftEntry> shown = shift -> ShiftEntry.of(shift, now, until);
        return new RotaEntry(
                rota.name(),
                rota.zone(),
                rota.members().stream().sorted().toList(),
                ShiftEntry.of(coming.getFirst(), now, horizon),
                coming.size() == 1 ? null : ShiftEntry.of(coming.get(1), now, horizon),
                schedule.between(now, until).stream().map(shown).toList(),
                schedule.turns(now, until).stream().map(shown).toList());
    }

    @Override
    public Future<Feed> addFeed(String rota, String tokenHash, String by, AccountScope scope) {
        var known = TakeoverRequest.rota(onCall.settings(), rota);
        return allowed(known, scope).compose(allowed -> calendars.add(known, tokenHash, by, clock.get()));
    }

    @Override
    public Future<Feed> revokeFeed(String id, AccountScope scope) {
        return shared.refresh().compose(fresh -> calendars.revoke(id, rota -> allowed(rota, scope)));
    }

    @Override
    public Future<String> calendar(String name, String hash) {
        BooleanSupplier open =
                () -> onCall.settings().rotas().containsKey(name) && (hash == null || calendars.opens(name, hash));
        Future<String> none = failed(Failure.NOT_FOUND, "there is no rota " + name);
        // a wrong token does not reach the store; a right one may just have been revoked on another member
        return open.getAsBoolean()
                ? shared.refresh()
                        .transform(read ->
                                open.getAsBoolean() ? calendars.text(name, read.succeeded(), clock.get()) : none)
                : none;
    }

    private static <T> Future<T> failed(int code, String reason) {
        return Refusals.failed(code, Text.clean(reason));
    }
}

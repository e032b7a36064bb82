package io.tocsin.monitor.owner;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.membership.IdPrefix;
import io.tocsin.membership.MemberRefresh;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.monitor.lane.ClusterDirectory;
import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.monitor.port.SilenceJson;
import io.tocsin.monitor.port.SilenceRequests;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.call.RequestFields;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.time.TimeParser;
import io.tocsin.serve.BusCommand;
import io.tocsin.serve.CommandKeys;
import io.tocsin.silence.AccountScope;
import io.tocsin.silence.MaintenanceSettings;
import io.tocsin.silence.MatcherSet;
import io.tocsin.silence.Silence;
import io.tocsin.silence.Silences;
import io.tocsin.store.kept.RecordStore;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates, edits, ends and lists silences for the API and for applications on the bus. A change is stored, then put in force on
 * all members, then answered.
 */
public final class SilenceVerticle extends VerticleBase implements SilenceRequests {
    @Limit("silences that have not ended")
    private static final int MAX_SILENCES = 10_000;

    /** The expressions of all silences may take an eighth of the heap, at about 80 bytes for each character that is written out. */
    private static final long MAX_SIZE = Runtime.getRuntime().maxMemory() / 8 / 80;

    /** A silence takes no more than one of so many parts of what is left, so that large ones leave room for small ones. */
    private static final int PARTS = 4;

    /** How many of the nodes and alerts that it counts a preview names. */
    private static final int MAX_LISTED = 50;

    private static final int MAX_NAME = 256;

    private static final Duration QUERY_LIMIT = Duration.ofSeconds(3);

    /** How often all silences are read, which drops those from memory that have ended or that the store no longer keeps. */
    private static final Duration TIDY_EVERY = Duration.ofMinutes(10);

    private static final List<String> STATES = List.of("active", "pending", "expired");

    /** By state, then what ends first; of those that ended the last one first. */
    private static final Comparator<JsonObject> ORDER = Comparator.comparingInt(
                    (JsonObject one) -> STATES.indexOf(one.getString("state")))
            .thenComparing((one, other) -> {
                int byEnd = one.getString("ends_at").compareTo(other.getString("ends_at"));
                return one.getString("state").equals("expired") ? -byEnd : byEnd;
            });

    private final Silences silences;
    private final RecordStore<Silence> store;
    private final ClusterDirectory directory;
    private final Ownership ownership;
    private final Supplier<Instant> clock;
    private final MeterRegistry registry;
    private final Port<SilenceRequests> port;
    private final Queries queries;
    private Supplier<ZoneId> zone = () -> ZoneOffset.UTC;
    private MemberRefresh members;

    /** For one member. Once deployed, it serves the requests about silences, and keeps {@code silences} up to date. */
    public SilenceVerticle(
            Silences silences,
            RecordStore<Silence> store,
            ClusterDirectory directory,
            Ownership ownership,
            Supplier<Instant> clock,
            MeterRegistry registry,
            Port<SilenceRequests> silencePort,
            Port<Queries> queries) {
        this.silences = silences;
        this.store = store;
        this.directory = directory;
        this.ownership = ownership;
        this.clock = clock;
        this.registry = registry;
        this.port = silencePort;
        this.queries = queries.caller(QUERY_LIMIT);
    }

    /** Has it read times that name no zone in this one instead of UTC. Call it before the deployment. */
    public SilenceVerticle inZone(Supplier<ZoneId> timeZone) {
        zone = timeZone;
        return this;
    }

    @Override
    public Future<?> start() {
        Gauge.builder("tocsin_silences_active", silences, this::active)
                .description("Active silences and maintenance windows")
                .register(registry);
        port.serve(context, this);
        CommandKeys keys = CommandKeys.SILENCE.with("matchers", "all");
        new BusCommand(Address.COMMAND_SILENCE, "silence", "created_by", keys::ignored)
                .serve(vertx, request -> add(request, AccountScope.ALL));
        new BusCommand(
                        Address.COMMAND_EDIT_SILENCE,
                        "edit_silence",
                        "created_by",
                        keys.with("silence_id", "extend")::check)
                .serve(vertx, this::editAsRequested);
        new BusCommand(
                        Address.COMMAND_EXPIRE_SILENCE,
                        "expire_silence",
                        "expired_by",
                        CommandKeys.of("silence_id", "expired_by")::ignored)
                .serve(vertx, this::expireAsRequested);
        members = new MemberRefresh(
                vertx,
                ownership,
                Address.MEMBER_SILENCES,
                () -> silences.replace(store.all(), clock.get()),
                id -> store.find(id).ifPresent(silence -> silences.put(silence, clock.get())),
                MemberRefresh.PATIENCE);
        members.start(TimerClock.of(vertx, clock));
        vertx.setPeriodic(TIDY_EVERY.toMillis(), any -> members.here());
        return Future.succeededFuture();
    }

    private double active(Silences all) {
        Instant now = clock.get();
        return all.stored().stream().filter(silence -> silence.active(now)).count()
                + all.windows().stream()
                        .map(window -> window.next(now))
                        .filter(next -> next != null && !next.from().isAfter(now))
                        .count();
    }

    private Future<JsonObject> editAsRequested(JsonObject request) {
        JsonObject changes =
                request.copy().put("created_by", RequestFields.text(request, "created_by", MAX_NAME, true));
        changes.remove(MAY_PAUSE);
        return edit(RequestFields.text(request, "silence_id", MAX_NAME, true), changes, AccountScope.ALL);
    }

    @Override
    public Future<JsonObject> add(JsonObject request, AccountScope scope) {
        return write(request, null, scope);
    }

    @Override
    public Future<JsonObject> edit(String id, JsonObject changes, AccountScope scope) {
        return changeable(id, scope).compose(former -> {
            if (former.earlyEnd() != null) {
                return failed(Failure.CONFLICT, howItEnded(former) + " before you add a new one");
            }
            try {
                return write(changes, former, scope);
            } catch (IllegalArgumentException invalid) {
                return failed(Failure.INVALID, invalid.getMessage());
            }
        });
    }

    private String howItEnded(Silence silence) {
        String how = silence.earlyEnd() == null
                ? "this silence has run out"
                : Objects.requireNonNullElse(silence.earlyEnd().by(), "somebody")
                        + " has ended or replaced this silence";
        return how + " at " + new TimeParser(zone.get(), clock.get()).text(silence.endsAt())
                + "; look for a successor in the list of silences";
    }

    /** @param former the silence that is edited; null for a new one */
    private Future<JsonObject> write(JsonObject request, Silence former, AccountScope scope) {
        Instant now = clock.get();
        Silence silence;
        try {
            silence = SilenceRequest.read(request, former, scope, directory.known(), zone.get(), now);
        } catch (AccountScope.Refused outside) {
            return failed(Failure.FORBIDDEN, outside.getMessage());
        }
        // one that has run out stays as it was, and a new one follows it
        boolean replaces = former != null && former.endsAt().isAfter(now);
        if (!(replaces && former.matchesAs(silence)) && !hasRoomFor(MatcherSet.size(silence.matchers()), now)) {
            return failed(
                    Failure.CONFLICT,
                    "the regular expressions of all silences have their share of the heap; end some, use smaller"
                            + " counts than in {1000}, or use matchers with =");
        }
        return (replaces ? replace(former, silence) : insert(silence, now))
                // it is in force, so a lane that does not answer is no failure
                .compose(saved -> count(saved.matchers())
                        .otherwise(new JsonObject())
                        .map(count -> {
                            JsonObject answer = SilenceJson.encode(saved, clock.get());
                            return count.isEmpty() ? answer : answer.put("alerts", count.getLong("alerts"));
                        }))
                .compose(answer -> scope.isLimited() && request.getValue("matchers") != null
                        ? withLeftOut(answer, SilenceRequest.matchers(request), silence, scope)
                        : Future.succeededFuture(answer));
    }

    private Future<Silence> insert(Silence silence, Instant now) {
        return Future.fromCompletionStage(store.addWithin(silence, MAX_SILENCES, now), context)
                .compose(stored -> stored
                        ? putInForce(silence).map(silence)
                        : failed(
                                Failure.CONFLICT,
                                "there are " + MAX_SILENCES
                                        + " silences already; end some, or use fewer with a matcher =~"));
    }

    /**
     * Stores an edit in one transaction, which members read at once, so none of them sees a gap. The silence keeps its id if it can,
     * because an outage remembers by that id which of its servers the author was shown.
     */
    private Future<Silence> replace(Silence former, Silence next) {
        Instant now = next.createdAt();
        List<Silence> changed = former.matchesAs(next) && (next.active(now) || !former.active(now))
                ? List.of(former.editedTo(next))
                : List.of(next, former.endedBy(next.createdBy(), now));
        return Future.fromCompletionStage(store.saveAllIf(changed, all -> all.contains(former)), context)
                .compose(stored -> stored
                        ? members.everywhere(
                                        MemberRefresh.ALL, () -> changed.forEach(one -> silences.put(one, clock.get())))
                                .map(changed.get(0))
                        : failed(Failure.CONFLICT, "somebody else has just changed this silence; look at it again"));
    }

    private boolean hasRoomFor(long size, Instant now) {
        return size == 0
                || PARTS * size
                                + silences.stored().stream()
                                        .filter(other -> other.endsAt().isAfter(now))
                                        .mapToLong(other -> MatcherSet.size(other.matchers()))
                                        .sum()
                        <= MAX_SIZE;
    }

    /** Warns if the matchers of the account keep a silence from open alerts, or from all the nodes, that were asked for. */
    private Future<JsonObject> withLeftOut(
            JsonObject answer, List<LabelMatcher> asked, Silence silence, AccountScope scope) {
        return preview(asked)
                .compose(wanted -> preview(silence.matchers()).map(covered -> {
                    long alerts = wanted.getLong("alerts") - covered.getLong("alerts");
                    long nodes = covered.getLong("nodes", 0L) + covered.getLong("alerts") == 0
                            ? wanted.getLong("nodes", 0L)
                            : 0;
                    if (alerts <= 0 && nodes == 0) {
                        return answer;
                    }
                    return CommandKeys.warned(
                            answer,
                            List.of("the silence leaves out "
                                    + (alerts > 0 ? Text.counted(alerts, "open alert") : Text.counted(nodes, "node"))
                                    + ", as " + Text.clean(scope.account()) + " may silence only what matches "
                                    + scope));
                }))
                .otherwise(answer);
    }

    @Override
    public Future<JsonObject> preview(JsonObject request, AccountScope scope) {
        List<LabelMatcher> asked = SilenceRequest.matchers(request);
        try {
            List<LabelMatcher> ofAccount = scope.forSilence(asked);
            return preview(AccountScope.together(asked, ofAccount))
                    .map(found -> ofAccount.isEmpty()
                            ? found
                            : found.put("account_matchers", SilenceJson.matchers(ofAccount)));
        } catch (AccountScope.Refused outside) {
            return failed(Failure.FORBIDDEN, outside.getMessage());
        }
    }

    private Future<JsonObject> preview(List<LabelMatcher> matchers) {
        return query(Query.matching(matchers, MAX_LISTED))
                .map(lanes -> counts(matchers, lanes)
                        .put("alert_ids", first(lanes, "alert_ids"))
                        .put("nodes", sum(lanes, "nodes"))
                        .put("node_list", first(lanes, "node_list"))
                        .put("needs_all", MatcherSet.of(matchers).needsConfirmation(directory.known())));
    }

    private static JsonArray first(List<JsonObject> lanes, String field) {
        return new JsonArray(lanes.stream()
                .flatMap(lane -> lane.getJsonArray(field).stream())
                .limit(MAX_LISTED)
                .toList());
    }

    private Future<JsonObject> expireAsRequested(JsonObject request) {
        String id = RequestFields.text(request, "silence_id", MAX_NAME, true);
        return expire(id, RequestFields.text(request, "expired_by", MAX_NAME, true), AccountScope.ALL);
    }

    @Override
    public Future<JsonObject> expire(String id, String by, AccountScope scope) {
        return changeable(id, scope).compose(silence -> {
            Instant now = clock.get();
            if (!silence.endsAt().isAfter(now)) {
                // a repeated request is no failure, but a successor may still mute the alerts
                List<String> warnings = List.of(howItEnded(silence));
                return Future.succeededFuture(CommandKeys.warned(SilenceJson.encode(silence, now), warnings));
            }
            Silence ended = silence.endedBy(Text.clean(by), now);
            return Future.fromCompletionStage(store.save(ended), context)
                    .compose(stored -> putInForce(ended))
                    .map(done -> SilenceJson.encode(ended, clock.get()));
        });
    }

    /** As {@link #find}, unless it is a maintenance window or the scope does not allow it. */
    private Future<Silence> changeable(String id, AccountScope scope) {
        if (silences.windows().stream().anyMatch(window -> window.name().equals(id))) {
            return failed(
                    Failure.CONFLICT,
                    id + " is a maintenance window of the configuration; change it there, under maintenance");
        }
        return find(id).compose(silence -> scope.allowsSilence(silence.matchers(), silence.createdBy())
                ? Future.succeededFuture(silence)
                : failed(
                        Failure.FORBIDDEN,
                        scope.refusalOfSilence(silence.createdBy()).getMessage()));
    }

    /** The silence with an id or the beginning of one, from the store, as another member may have changed it a moment ago. */
    private Future<Silence> find(String id) {
        return members.here(id)
                .compose(fresh -> silences.find(id)
                        .map(Future::succeededFuture)
                        .orElseGet(() -> members.here()
                                .compose(all -> IdPrefix.find(silences.stored(), Silence::id, id, "silence"))));
    }

    /** Puts a stored silence in force here, also if it cannot be read again, and on all members that answer. */
    private Future<Void> putInForce(Silence silence) {
        return members.everywhere(silence.id(), () -> silences.put(silence, clock.get()));
    }

    /** How many open alerts matchers match, as {@code {alerts, open}}. */
    private Future<JsonObject> count(List<LabelMatcher> matchers) {
        return query(Query.matching(matchers)).map(lanes -> counts(matchers, lanes));
    }

    private static JsonObject counts(List<LabelMatcher> matchers, List<JsonObject> lanes) {
        return new JsonObject()
                .put("matchers", SilenceJson.matchers(matchers))
                .put("alerts", sum(lanes, "alerts"))
                .put("open", sum(lanes, "open"));
    }

    private static long sum(List<JsonObject> counts, String field) {
        return counts.stream().mapToLong(count -> count.getLong(field, 0L)).sum();
    }

    private Future<List<JsonObject>> query(Query<JsonArray> query) {
        return queries.ask(query)
                .map(found -> found.stream().map(JsonObject.class::cast).toList());
    }

    /**
     * All silences and maintenance windows: what is in force first, then what begins next, then what ended last. They are
     * listed without their numbers of alerts if a lane does not answer.
     */
    @Override
    public Future<JsonObject> list() {
        return members.here()
                .otherwiseEmpty()
                .compose(fresh -> query(Query.silenced()).map(Optional::of))
                .otherwise(Optional.empty())
                .map(counts -> {
                    Map<String, Long> alerts = new HashMap<>();
                    counts.orElse(List.of())
                            .forEach(one -> alerts.merge(one.getString("id"), one.getLong("alerts"), Long::sum));
                    Instant now = clock.get();
                    List<JsonObject> all = Stream.concat(
                                    silences.windows().stream()
                                            .filter(window -> window.next(now) != null)
                                            .map(window -> encode(window, now)),
                                    silences.stored().stream().map(silence -> SilenceJson.encode(silence, now)))
                            .map(one -> counts.isEmpty()
                                    ? one
                                    : one.put("alerts", alerts.getOrDefault(one.getString("id"), 0L)))
                            .sorted(ORDER)
                            .toList();
                    return new JsonObject().put("silences", new JsonArray(all));
                });
    }

    private static JsonObject encode(MaintenanceSettings window, Instant now) {
        MaintenanceSettings.Occurrence next = window.next(now);
        return new JsonObject()
                .put("id", window.name())
                .put("kind", "maintenance")
                .put("state", next.from().isAfter(now) ? "pending" : "active")
                .put("matchers", SilenceJson.matchers(window.matchers()))
                .put("starts_at", next.from().toString())
                .put("ends_at", next.to().toString())
                .putNull("created_by")
                .put("comment", window.comment())
                .putNull("updated_at");
    }

    private static <T> Future<T> failed(int code, String reason) {
        return Refusals.failed(code, Text.clean(reason));
    }
}

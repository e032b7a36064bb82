package io.tocsin.replay;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Alert;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.MonitorPorts;
import io.tocsin.monitor.port.Query;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.process.HeapNearlyFull;
import io.tocsin.record.Excerpt;
import io.tocsin.record.ReadingSelection;
import io.tocsin.replay.ExcerptCutter.Request;
import io.tocsin.store.Store;
import io.tocsin.store.StoreException;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@link Replays}. Each member records the clusters that it owns, so every question goes to all members, and their answers are
 * joined. A member that does not answer is named, as it may have what is missing.
 */
public final class ReplayVerticle extends VerticleBase implements Replays {
    private static final Logger LOG = LoggerFactory.getLogger(ReplayVerticle.class);
    private static final Duration REPORT_EVERY = Duration.ofSeconds(2);
    private static final Duration STATUS_LIMIT = Duration.ofSeconds(3);
    private static final Duration MEMBER_LIMIT = TIME_LIMIT.plusSeconds(3);

    /** Half of the time, so that the parts can still be joined. */
    private static final Duration CUT_LIMIT = TIME_LIMIT.dividedBy(2);

    /** No further excerpt is added to an answer of this size, since it may have to cross the bus. */
    private static final int MAX_BYTES_OF_SEVERAL = 16 << 20;

    private final LocalRecording recording;
    private final Member member;
    private final BooleanSupplier crowded;
    private final Port<Replays> port;
    private final MeterRegistry registry;
    private final HeapNearlyFull heap = new HeapNearlyFull();
    private ReplayThread thread;
    private boolean keeping;
    private volatile boolean stopping;

    /**
     * What it needs of the member that it runs in.
     *
     * @param rules those in force at present
     * @param pages whether a receiver reaches a person on call, or keeps incidents
     * @param zone in which times are read and written
     * @param problem is told why nothing is recorded, or null
     */
    public record Member(
            Store store,
            Ownership ownership,
            MonitorPorts ports,
            Supplier<RuleSet> rules,
            Predicate<String> pages,
            Supplier<ZoneId> zone,
            Consumer<String> problem,
            TimerClock clock) {}

    /**
     * Once deployed, it serves the port.
     *
     * @param crowded whether series fill the heap; reading the recording needs room for the names and labels of all of them
     */
    public ReplayVerticle(
            LocalRecording recording,
            Member member,
            BooleanSupplier crowded,
            Port<Replays> port,
            MeterRegistry registry) {
        this.recording = recording;
        this.member = member;
        this.crowded = crowded;
        this.port = port;
        this.registry = registry;
    }

    @Override
    public Future<?> start() {
        thread = new ReplayThread(vertx, TIME_LIMIT);
        port.serve(context, this);
        startKeeper();
        if (recording.recorder() != null) {
            vertx.setPeriodic(
                    REPORT_EVERY.toMillis(),
                    any -> member.problem.accept(recording.recorder().problem()));
        }
        String self = member.ownership.self();
        return self == null
                ? Future.succeededFuture()
                : vertx.eventBus()
                        .consumer(
                                Address.MEMBER_REPLAY + self, message -> Refusals.reply(message, here(message.body())))
                        .completion();
    }

    private void startKeeper() {
        ExcerptKeeper keeper = new ExcerptKeeper(recording, member.store, member.pages, crowded, registry);
        WorkerExecutor worker = vertx.createSharedWorkerExecutor("excerpt-keeper", 1, 2, TimeUnit.MINUTES);
        member.clock.every(ExcerptKeeper.EVERY, () -> {
            if (!keeping) {
                keeping = true;
                worker.executeBlocking(() -> {
                            keeper.pass(member.clock.instant(), () -> stopping);
                            return null;
                        })
                        .onFailure(fault -> LOG.debug("the readings behind alerts are kept by the next pass", fault))
                        .onComplete(any -> keeping = false);
            }
        });
    }

    @Override
    public Future<?> stop() {
        stopping = true;
        thread.close();
        return Future.succeededFuture();
    }

    @Override
    public Future<JsonObject> whyNot(String rule, String node, String cluster, String at, ZoneId wanted) {
        ZoneId zone = wanted == null ? member.zone.get() : wanted;
        Instant instant = PastTime.parse(at, member.clock.instant(), zone);
        Future<String> named = cluster != null
                ? Future.succeededFuture(cluster)
                : member.ports.queries().caller().ask(Query.clusterOf(node));
        return named.compose(name -> {
            JsonObject request = JsonObject.of(
                    "what", "why-not", "rule", rule, "node", node, "cluster", name, "at", instant.toString());
            return askAll(request.put("time_zone", zone.getId()), MEMBER_LIMIT)
                    .compose(answers -> chosen(answers, name, instant, zone));
        });
    }

    /** A member that was suspended may have recorded a cluster that it had lost, so the highest epoch counts. */
    private Future<JsonObject> chosen(Map<String, Future<Object>> answers, String cluster, Instant at, ZoneId zone) {
        Optional<String> best = answers.keySet().stream()
                .filter(name -> answers.get(name).result() instanceof JsonObject json && json.containsKey("answer"))
                .max(Comparator.comparing(
                        name -> ((JsonObject) answers.get(name).result()).getLong("epoch")));
        if (best.isPresent()) {
            JsonObject answer = ((JsonObject) answers.get(best.get()).result()).getJsonObject("answer");
            answer.getJsonObject("recording").put("member", answers.size() > 1 ? best.get() : null);
            return Future.succeededFuture(answer);
        }
        Optional<Throwable> refusal = answers.values().stream()
                .filter(answer -> answer.failed() && Refusals.code(answer.cause()) > 0)
                .map(Future::cause)
                .max(Comparator.comparing(Refusals::isFinal));
        if (refusal.isPresent()) {
            return Future.failedFuture(refusal.get());
        }
        String reasons = answers.entrySet().stream()
                .filter(answer -> answer.getValue().succeeded())
                .map(answer -> (answers.size() > 1 ? "on " + answer.getKey() + " " : "")
                        + ((JsonObject) answer.getValue().result()).getString("missing"))
                .collect(Collectors.joining("; "));
        return elsewhere(answers)
                .compose(others -> Refusals.failed(
                        Failure.NOT_FOUND,
                        "cluster " + Text.clean(Text.cut(cluster, 80)) + " is not recorded at "
                                + PastTime.text(at, zone) + ": " + reasons + others));
    }

    /** The end of a sentence that names the members which have not answered; empty if all have. */
    private Future<String> elsewhere(Map<String, Future<Object>> answers) {
        return unanswered(answers).map(names -> names.isEmpty() ? "" : "; " + mayBeOn(names));
    }

    private static String mayBeOn(List<String> members) {
        return "it may be on " + String.join(" or ", members) + ", which is down, busy or runs an earlier version";
    }

    /** The members that were asked in vain, and those that have left. */
    private Future<List<String>> unanswered(Map<String, Future<Object>> answers) {
        List<String> names = answers.keySet().stream()
                .filter(name -> answers.get(name).failed())
                .collect(Collectors.toCollection(ArrayList::new));
        if (member.ownership.self() == null) {
            return Future.succeededFuture(names);
        }
        return member.ports
                .members()
                .caller(STATUS_LIMIT)
                .get()
                .map(status -> {
                    status.getJsonArray("members").stream()
                            .map(JsonObject.class::cast)
                            .filter(one -> Set.of("left", "lost").contains(one.getString("state")))
                            .map(one -> one.getString("member"))
                            .filter(name -> !answers.containsKey(name))
                            .forEach(names::add);
                    return names;
                })
                .otherwise(names);
    }

    @Override
    public Future<Buffer> behind(String alertId, List<String> also, Duration lead) {
        return vertx.executeBlocking(() -> lives(alertId, also), false).compose(lives -> {
            Instant now = member.clock.instant();
            List<Request> requests = lives.stream()
                    .map(life -> new Request(
                            life,
                            life.alert().since().minus(lead),
                            Collections.min(List.of(AlertScope.end(life.alert()), now))))
                    .toList();
            List<JsonObject> asked = requests.stream()
                    .map(one -> JsonObject.of(
                            "alert_id",
                            one.alert().id(),
                            "from",
                            one.from().toString(),
                            "to",
                            one.to().toString()))
                    .toList();
            JsonObject request = asked.getFirst()
                    .put("what", "excerpt")
                    .put("also", new JsonArray(List.copyOf(asked.subList(1, asked.size()))));
            return askAll(request, MEMBER_LIMIT).compose(answers -> {
                Future<Object> own = answers.values().iterator().next();
                if (own.failed()) {
                    return Future.failedFuture(own.cause());
                }
                List<JsonObject> parts = answers.values().stream()
                        .filter(Future::succeeded)
                        .map(part -> part.result() instanceof JsonObject several
                                ? several
                                : JsonObject.of(alertId, part.result()))
                        .toList();
                return unanswered(answers)
                        .compose(unanswered -> thread.submit(checkTime -> {
                            List<JsonObject> excerpts = requests.stream()
                                    .filter(one -> parts.stream()
                                            .allMatch(part ->
                                                    part.containsKey(one.alert().id())))
                                    .map(one -> joined(one, parts, unanswered))
                                    .toList();
                            JsonObject first = excerpts.getFirst();
                            return (also.isEmpty()
                                            ? first
                                            : first.put("also", new JsonArray(excerpts.subList(1, excerpts.size()))))
                                    .toBuffer();
                        }));
            });
        });
    }

    /** The first alert, and those of the others that are stored. */
    private List<StoredAlert> lives(String first, List<String> also) {
        Stream<StoredAlert> others = also.stream()
                .distinct()
                .filter(id -> !id.equals(first))
                .flatMap(id -> member.store.history().life(id).stream());
        return Stream.concat(Stream.of(stored(first)), others).toList();
    }

    /** @param parts of each member, the bytes of its excerpts by the ids of their alerts */
    private static JsonObject joined(Request request, List<JsonObject> parts, List<String> unanswered) {
        Alert alert = request.alert();
        Excerpt whole = Excerpt.join(parts.stream()
                .map(part -> Excerpt.read(part.getBinary(alert.id()), alert.cluster(), request.from(), request.to()))
                .toList());
        return JsonObject.of("alert_id", alert.id())
                .mergeIn(withMembers(whole, unanswered).json())
                .put("unanswered", new JsonArray(unanswered));
    }

    @Override
    public Future<Buffer> ofMetrics(String cluster, ReadingSelection selection, Duration period) {
        Instant now = member.clock.instant();
        Future<JsonObject> excerpt = period.isZero()
                ? newest(cluster, selection)
                : recorded(new MetricCutter.Request(cluster, selection, now.minus(period), now));
        return excerpt.compose(json -> vertx.executeBlocking(json::toBuffer, false));
    }

    private Future<JsonObject> newest(String cluster, ReadingSelection selection) {
        return member.ports
                .queries()
                .caller(CUT_LIMIT)
                .ask(Query.newestReadings(cluster, selection.json(), ExcerptCutter.maxReadings()));
    }

    private Future<JsonObject> recorded(MetricCutter.Request request) {
        return askAll(request.json().put("what", "metrics"), MEMBER_LIMIT).compose(answers -> {
            Future<Object> own = answers.values().iterator().next();
            if (own.failed()) {
                return Future.failedFuture(own.cause());
            }
            List<JsonObject> parts = answers.values().stream()
                    .filter(Future::succeeded)
                    .map(part -> (JsonObject) part.result())
                    .toList();
            return thread.submit(checkTime -> MetricCutter.join(parts, ExcerptCutter.maxReadings()))
                    .compose(joined -> elsewhere(answers).compose(others -> orNewest(joined, request, others)));
        });
    }

    private Future<JsonObject> orNewest(JsonObject recorded, MetricCutter.Request request, String elsewhere) {
        Optional<String> outdated = MetricCutter.whyOutdated(recorded);
        if (outdated.isPresent()) {
            return newest(request.cluster(), request.selection())
                    .map(json ->
                            withNote(json, "there are only the newest readings, as " + outdated.get() + elsewhere));
        }
        boolean whole = elsewhere.isEmpty() || recorded.getJsonArray("gaps").isEmpty();
        return Future.succeededFuture(whole ? recorded : withNote(recorded, "a part is missing" + elsewhere));
    }

    private static JsonObject withNote(JsonObject excerpt, String note) {
        return excerpt.put("notes", excerpt.getJsonArray("notes").copy().add(note));
    }

    private static Excerpt withMembers(Excerpt excerpt, List<String> unanswered) {
        return unanswered.isEmpty() ? excerpt : excerpt.withHint(mayBeOn(unanswered));
    }

    private StoredAlert stored(String alertId) {
        return member.store
                .history()
                .life(alertId)
                .orElseThrow(() -> Refusals.of(Failure.NOT_FOUND, "there is no alert " + Text.quoted(alertId, 80)));
    }

    @Override
    public Future<JsonObject> recordings() {
        return askAll(JsonObject.of("what", "reach"), STATUS_LIMIT).compose(answers -> {
            JsonArray members = new JsonArray();
            answers.forEach((name, answer) -> {
                if (answer.succeeded()) {
                    members.add(JsonObject.of("member", member.ownership.self() == null ? null : name)
                            .mergeIn((JsonObject) answer.result()));
                }
            });
            return unanswered(answers)
                    .map(names -> JsonObject.of("members", members, "unanswered", new JsonArray(names)));
        });
    }

    /** The completed answers by member, this one first. */
    private Future<Map<String, Future<Object>>> askAll(JsonObject request, Duration limit) {
        String self = member.ownership.self();
        Map<String, Future<Object>> answers = new LinkedHashMap<>();
        answers.put(self == null ? "this member" : self, here(request));
        DeliveryOptions options = new DeliveryOptions().setSendTimeout(limit.toMillis());
        for (String other : self == null ? List.<String>of() : member.ownership.members()) {
            answers.computeIfAbsent(
                    other,
                    name -> vertx.eventBus()
                            .request(Address.MEMBER_REPLAY + name, request, options)
                            .map(reply -> reply.body()));
        }
        return Future.join(List.copyOf(answers.values())).transform(any -> Future.succeededFuture(answers));
    }

    /** Answers from the recording of this member. Any application on the bus can send a request. */
    private Future<Object> here(Object body) {
        try {
            JsonObject request = (JsonObject) body;
            Future<Object> answer = switch (request.getString("what")) {
                case "reach" -> vertx.executeBlocking(recording::json, false);
                case "why-not" -> whyNotHere(request);
                case "excerpt" -> excerptHere(request);
                case "metrics" -> metricsHere(MetricCutter.Request.of(request));
                default -> throw new IllegalArgumentException("unknown request");
            };
            return answer.recover(fault -> Refusals.code(fault) > 0
                    ? Future.failedFuture(fault)
                    : Refusals.failed(Failure.BUSY, "the replay failed: " + Text.clean(String.valueOf(fault))));
        } catch (ClassCastException | IllegalArgumentException | NullPointerException | DateTimeException invalid) {
            return Refusals.failed(Failure.INVALID, "a field of the request is missing or has the wrong type");
        }
    }

    private Future<Object> whyNotHere(JsonObject request) {
        var question = new PastWhyNot.Question(
                request.getString("rule"),
                request.getString("node"),
                request.getString("cluster"),
                Instant.parse(request.getString("at")));
        ZoneId zone = ZoneId.of(request.getString("time_zone", member.zone.get().getId()));
        return thread.submit(checkTime -> whyNot(question, zone, PastWhyNot.Limits.ofHeap(checkTime, heap)));
    }

    /** A reload closes the rules that were in force, so a replay that it has overtaken is repeated. */
    private JsonObject whyNot(PastWhyNot.Question question, ZoneId zone, PastWhyNot.Limits limits) throws IOException {
        while (true) {
            RuleSet rules = member.rules.get();
            JsonObject answer = PastWhyNot.ask(question, recording, this::history, rules, zone, limits);
            if (member.rules.get() == rules) {
                return answer;
            }
        }
    }

    private List<Transition> history(String alertId) {
        try {
            return member.store.history().transitions(alertId);
        } catch (StoreException unavailable) {
            LOG.debug("a replay does without the history of an alert, and so takes longer", unavailable);
            return List.of();
        }
    }

    private Future<Object> metricsHere(MetricCutter.Request request) {
        long began = System.nanoTime();
        DoubleSupplier timeUsed = () -> {
            checkHeap();
            return stopping ? 1 : (System.nanoTime() - began) / (double) CUT_LIMIT.toNanos();
        };
        return thread.submit(checkTime -> MetricCutter.cut(recording, request, ExcerptCutter.maxReadings(), timeUsed)
                .json());
    }

    /** The bytes of the excerpt, or with {@code also} those of each by the id of its alert. */
    private Future<Object> excerptHere(JsonObject request) {
        List<Wanted> wanted = Stream.concat(
                        Stream.of(request),
                        request.getJsonArray("also", JsonArray.of()).stream()
                                .limit(MAX_ALSO)
                                .map(JsonObject.class::cast))
                .map(one -> new Wanted(
                        one.getString("alert_id"),
                        Instant.parse(one.getString("from")),
                        Instant.parse(one.getString("to"))))
                .toList();
        long end = System.nanoTime() + CUT_LIMIT.toNanos();
        return thread.submit(checkTime -> {
            List<Request> requests = wanted.stream()
                    .map(one -> new Request(stored(one.alertId), one.from, one.to))
                    .toList();
            JsonObject excerpts = new JsonObject();
            Map<String, Excerpt> found = ExcerptKeeper.behind(recording, requests, () -> {
                checkHeap();
                return stopping || System.nanoTime() - end >= 0;
            });
            long size = 0;
            for (String id : found.keySet()) {
                if (size < MAX_BYTES_OF_SEVERAL) {
                    byte[] bytes = found.get(id).bytes();
                    excerpts.put(id, bytes);
                    size += bytes.length;
                }
            }
            return wanted.size() > 1 ? excerpts : excerpts.getBinary(wanted.getFirst().alertId);
        });
    }

    /** Is called after each frame that is read from the recording. */
    private void checkHeap() {
        if (crowded.getAsBoolean()) {
            throw Refusals.of(
                    Failure.BUSY, "the heap is too full to read the recording; try again later, or raise -Xmx");
        }
    }

    private record Wanted(String alertId, Instant from, Instant to) {}
}

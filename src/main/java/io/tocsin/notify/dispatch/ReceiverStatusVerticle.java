package io.tocsin.notify.dispatch;

import io.tocsin.bus.Address;
import io.tocsin.model.WayKind;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.store.Outbox;
import io.tocsin.store.Outbox.StoredAttempt;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Answers how deliveries to each receiver go. The member that delivers to a receiver knows what
 * waits; the latest answer can be that of its predecessor, or a stored one. Members that do not answer in time are left out, and so are
 * the ways of people that were not used and do not fail. A contact method that is marked as failing is shown so, whatever its last answer.
 */
public final class ReceiverStatusVerticle extends VerticleBase {
    private static final DeliveryOptions TIMEOUT = new DeliveryOptions().setSendTimeout(2_000);

    private volatile List<DispatchVerticle> dispatchers;
    private final String name;
    private final String self;
    private final Supplier<List<String>> members;
    private final Port<StatusReport> port;

    /** By receiver, the last failed attempt of a connection that this member keeps to its service. */
    private final Map<String, JsonObject> disconnected = new HashMap<>();

    private Function<String, Optional<ReceiverHealth>> contactHealth = receiver -> Optional.empty();

    private Supplier<CompletionStage<List<StoredAttempt>>> store = () -> CompletableFuture.completedStage(List.of());

    /** By receiver, the last answer that the store had when it was read; null while it has to be read. */
    private volatile Future<Map<String, JsonObject>> stored;

    /**
     * For one member.
     *
     * @param dispatchers one for each receiver
     * @param name of this member, for people
     * @param self {@code host:port} of this member; null if there are no others
     * @param members the same of all members
     */
    public ReceiverStatusVerticle(
            List<DispatchVerticle> dispatchers,
            String name,
            String self,
            Supplier<List<String>> members,
            Port<StatusReport> port) {
        this.dispatchers = List.copyOf(dispatchers);
        this.name = name;
        this.self = self;
        this.members = members;
        this.port = port;
    }

    /**
     * Sets what is known of contact methods beside their answers. Called before it is deployed.
     *
     * @param health by the name of a receiver, from its mark or a test; empty for one that is no contact method
     */
    public ReceiverStatusVerticle withContactHealth(Function<String, Optional<ReceiverHealth>> health) {
        contactHealth = health;
        return this;
    }

    /** Sets where the answers from before the start of the members are. Called before it is deployed. */
    public ReceiverStatusVerticle withStore(Outbox outbox) {
        store = outbox::lastAttempts;
        return this;
    }

    /** Has the store read again, as a member that leaves takes its answers with it. Any thread. */
    public void membersChanged() {
        stored = null;
    }

    /** Answers for other receivers from now on. Any thread. */
    public void replace(List<DispatchVerticle> others) {
        dispatchers = List.copyOf(others);
    }

    @Override
    public Future<?> start() {
        port.serve(context, this::all);
        vertx.eventBus()
                .<JsonObject>localConsumer(
                        Address.RECEIVER_CONNECTION,
                        message -> disconnected.compute(
                                message.body().getString("receiver"),
                                (receiver, before) -> message.body().containsKey("at") ? message.body() : null));
        return self == null
                ? Future.succeededFuture()
                : vertx.eventBus()
                        .consumer(Address.MEMBER_RECEIVER_STATUS + self, message -> message.reply(own()))
                        .completion();
    }

    private JsonArray own() {
        JsonArray own = new JsonArray();
        dispatchers.stream()
                .map(DispatchVerticle::status)
                .forEach(one -> own.add(
                        one.put("member", name).put("disconnected", disconnected.get(one.getString("receiver")))));
        return own;
    }

    private Future<JsonObject> all() {
        List<JsonArray> answers = new ArrayList<>(List.of(own()));
        List<Future<?>> others = new ArrayList<>();
        for (String member : self == null ? List.<String>of() : members.get()) {
            if (!member.equals(self)) {
                others.add(vertx.eventBus()
                        .<JsonArray>request(Address.MEMBER_RECEIVER_STATUS + member, "", TIMEOUT)
                        .onSuccess(reply -> answers.add(reply.body())));
            }
        }
        Future<Map<String, JsonObject>> earlier = storedAnswers()
                .timeout(TIMEOUT.getSendTimeout(), TimeUnit.MILLISECONDS)
                .otherwise(Map.of());
        return Future.join(others)
                .transform(any -> earlier)
                .map(known -> new JsonObject().put("receivers", merged(answers, known, contactHealth)));
    }

    private Future<Map<String, JsonObject>> storedAnswers() {
        Future<Map<String, JsonObject>> read = stored;
        if (read == null || read.failed()) {
            read = Future.fromCompletionStage(store.get(), context).map(ReceiverStatusVerticle::lastAnswers);
            stored = read;
        }
        return read;
    }

    private static Map<String, JsonObject> lastAnswers(List<StoredAttempt> attempts) {
        return attempts.stream()
                .filter(one -> !one.attempt().outcome().equals("skipped"))
                .sorted(Comparator.comparing(one -> one.attempt().at()))
                .collect(Collectors.toMap(
                        StoredAttempt::receiver,
                        one -> DeliveryStatus.answer(one.alertId(), one.attempt()),
                        (earlier, later) -> later));
    }

    /**
     * One status for each receiver.
     *
     * @param answers of this member first, whose configuration gives the order
     * @param stored by receiver, its last answer in the store
     */
    static JsonArray merged(
            List<JsonArray> answers,
            Map<String, JsonObject> stored,
            Function<String, Optional<ReceiverHealth>> contactHealth) {
        JsonArray merged = new JsonArray();
        Map<String, List<JsonObject>> byName = answers.stream()
                .flatMap(JsonArray::stream)
                .map(JsonObject.class::cast)
                .collect(Collectors.groupingBy(
                        one -> one.getString("receiver"), LinkedHashMap::new, Collectors.toList()));
        for (List<JsonObject> all : byName.values()) {
            JsonObject own = all.get(0);
            JsonObject delivering = all.stream()
                    .filter(one -> one.getBoolean("delivers"))
                    .findFirst()
                    .orElse(null);
            JsonObject shown = (delivering == null ? own.copy().putNull("member") : delivering.copy());
            shown.remove("delivers");
            JsonObject answer = latest(all, "last_answer");
            JsonObject before = stored.get(own.getString("receiver"));
            boolean restored =
                    before != null && (answer == null || answer.getInstant("at").isBefore(before.getInstant("at")));
            answer = restored ? before.copy() : answer == null ? null : answer.copy();
            // a call that nobody has taken says nothing for or against the contact method
            boolean unanswered = answer != null
                    && answer.remove(DeliveryStatus.SERVICE_WORKS) != null
                    && WayKind.of(own.getString("receiver")).orElse(null) == WayKind.CALL;
            // nor does a failure before a restart, which may have mended it
            boolean open =
                    unanswered || restored && !answer.getString("outcome").equals("sent");
            String problem = problem(
                    open ? null : answer,
                    contactHealth.apply(own.getString("receiver")).orElse(null));
            if (WayKind.isWay(own.getString("receiver"))
                    && answer == null
                    && problem == null
                    && shown.getLong("waiting") == 0) {
                continue;
            }
            merged.add(shown.put("last_answer", answer)
                    .put("state", problem != null ? "failing" : answer == null || open ? "unknown" : "ok")
                    .put("problem", problem)
                    .put("disconnected", whyDisconnected(latest(all, "disconnected"), answer))
                    .put(
                            "given_up",
                            all.stream()
                                    .mapToInt(one -> one.getInteger("given_up"))
                                    .sum())
                    .put("last_given_up", latest(all, "last_given_up")));
        }
        return merged;
    }

    private static JsonObject latest(List<JsonObject> all, String what) {
        return all.stream()
                .map(one -> one.getJsonObject(what))
                .filter(Objects::nonNull)
                .max(Comparator.comparing(one -> Instant.parse(one.getString("at"))))
                .orElse(null);
    }

    /** The pauses between attempts to connect are long, so a later answer says more. Either argument may be null. */
    private static String whyDisconnected(JsonObject failure, JsonObject answer) {
        return failure != null && (answer == null || answer.getInstant("at").isBefore(failure.getInstant("at")))
                ? failure.getString("text")
                : null;
    }

    /** Why a receiver fails; null if nothing says that it does. Either argument may be null. */
    private static String problem(JsonObject answer, ReceiverHealth health) {
        if (health != null && !health.up()) {
            return health.reason();
        }
        String outcome = answer == null ? "sent" : answer.getString("outcome");
        // each refusal is reported, so a contact method that is up has passed a test since
        boolean over = outcome.equals("sent") || outcome.equals("failed") && health != null;
        return over ? null : answer.getString("text");
    }
}

package io.tocsin.notify.dispatch;

import io.tocsin.bus.Address;
import io.tocsin.monitor.port.ReceiversResponse;
import io.tocsin.monitor.port.ReceiversResponse.Attempt;
import io.tocsin.monitor.port.ReceiversResponse.ReceiverStatus;
import io.tocsin.monitor.port.ReceiversResponse.State;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.dispatch.MemberDeliveryStatus.ConnectionFailure;
import io.tocsin.notify.dispatch.MemberDeliveryStatus.LastAnswer;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.recipients.ContactMethodKind;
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
    private final Map<String, ConnectionFailure> disconnected = new HashMap<>();

    private Function<String, Optional<ReceiverHealth>> contactHealth = receiver -> Optional.empty();

    private Supplier<CompletionStage<List<StoredAttempt>>> store = () -> CompletableFuture.completedStage(List.of());

    /** By receiver, the last answer that the store had when it was read; null while it has to be read. */
    private volatile Future<Map<String, Attempt>> stored;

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
        vertx.eventBus().<JsonObject>localConsumer(Address.RECEIVER_CONNECTION, message -> {
            ConnectionFailure last = JsonBinder.fromJson(message.body(), ConnectionFailure.class);
            disconnected.put(last.receiver(), last.at() == null ? null : last);
        });
        return self == null
                ? Future.succeededFuture()
                : vertx.eventBus()
                        .consumer(
                                Address.MEMBER_RECEIVER_STATUS + self,
                                message -> message.reply(JsonBinder.toJsonArray(own())))
                        .completion();
    }

    private List<MemberDeliveryStatus> own() {
        return dispatchers.stream().map(one -> one.status(name, disconnected)).toList();
    }

    private Future<JsonObject> all() {
        List<MemberDeliveryStatus> answers = new ArrayList<>(own());
        List<Future<?>> others = new ArrayList<>();
        for (String member : self == null ? List.<String>of() : members.get()) {
            if (!member.equals(self)) {
                others.add(vertx.eventBus()
                        .<JsonArray>request(Address.MEMBER_RECEIVER_STATUS + member, "", TIMEOUT)
                        .map(reply ->
                                answers.addAll(JsonBinder.listFromJson(reply.body(), MemberDeliveryStatus.class))));
            }
        }
        Future<Map<String, Attempt>> earlier = storedAnswers()
                .timeout(TIMEOUT.getSendTimeout(), TimeUnit.MILLISECONDS)
                .otherwise(Map.of());
        return Future.join(others)
                .transform(any -> earlier)
                .map(known -> JsonBinder.toJson(new ReceiversResponse(merged(answers, known, contactHealth))));
    }

    private Future<Map<String, Attempt>> storedAnswers() {
        Future<Map<String, Attempt>> read = stored;
        if (read == null || read.failed()) {
            read = Future.fromCompletionStage(store.get(), context).map(ReceiverStatusVerticle::lastAnswers);
            stored = read;
        }
        return read;
    }

    private static Map<String, Attempt> lastAnswers(List<StoredAttempt> attempts) {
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
    static List<ReceiverStatus> merged(
            List<MemberDeliveryStatus> answers,
            Map<String, Attempt> stored,
            Function<String, Optional<ReceiverHealth>> contactHealth) {
        List<ReceiverStatus> merged = new ArrayList<>();
        answers.stream()
                .collect(Collectors.groupingBy(MemberDeliveryStatus::receiver, LinkedHashMap::new, Collectors.toList()))
                .forEach((receiver, all) -> merged.add(merged(
                        all, stored.get(receiver), contactHealth.apply(receiver).orElse(null))));
        merged.removeIf(one -> ContactMethodKind.isWay(one.receiver())
                && one.lastAnswer() == null
                && one.problem() == null
                && one.waiting() == 0);
        return merged;
    }

    /** The stored answer and the health may be null. */
    private static ReceiverStatus merged(List<MemberDeliveryStatus> all, Attempt stored, ReceiverHealth health) {
        MemberDeliveryStatus shown =
                all.stream().filter(MemberDeliveryStatus::delivers).findFirst().orElse(all.getFirst());
        LastAnswer last = latest(
                all, MemberDeliveryStatus::lastAnswer, one -> one.attempt().at());
        boolean restored =
                stored != null && (last == null || last.attempt().at().isBefore(stored.at()));
        Attempt answer = restored ? stored : last == null ? null : last.attempt();
        // a call that nobody has taken says nothing for or against the contact method
        boolean unanswered = !restored
                && last != null
                && last.serviceWorks()
                && ContactMethodKind.of(shown.receiver()).orElse(null) == ContactMethodKind.CALL;
        // nor does a failure before a restart, which may have mended it
        boolean open = unanswered || restored && !answer.outcome().equals("sent");
        String problem = problem(open ? null : answer, health);
        return new ReceiverStatus(
                shown.receiver(),
                shown.type(),
                shown.waiting(),
                shown.oldestAt(),
                answer,
                all.stream().mapToInt(MemberDeliveryStatus::givenUp).sum(),
                latest(all, MemberDeliveryStatus::lastGivenUp, Attempt::at),
                shown.delivers() ? shown.member() : null,
                whyDisconnected(latest(all, MemberDeliveryStatus::disconnected, ConnectionFailure::at), answer),
                problem != null ? State.FAILING : answer == null || open ? State.UNKNOWN : State.OK,
                problem);
    }

    private static <T> T latest(
            List<MemberDeliveryStatus> all, Function<MemberDeliveryStatus, T> what, Function<T, Instant> at) {
        return all.stream()
                .map(what)
                .filter(Objects::nonNull)
                .max(Comparator.comparing(at))
                .orElse(null);
    }

    /** The pauses between attempts to connect are long, so a later answer says more. Either argument may be null. */
    private static String whyDisconnected(ConnectionFailure failure, Attempt answer) {
        return failure != null && (answer == null || answer.at().isBefore(failure.at())) ? failure.text() : null;
    }

    /** Why a receiver fails; null if nothing says that it does. Either argument may be null. */
    private static String problem(Attempt answer, ReceiverHealth health) {
        if (health != null && !health.up()) {
            return health.reason();
        }
        String outcome = answer == null ? "sent" : answer.outcome();
        // each refusal is reported, so a contact method that is up has passed a test since
        boolean over = outcome.equals("sent") || outcome.equals("failed") && health != null;
        return over ? null : answer.text();
    }
}

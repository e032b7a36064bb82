package io.tocsin.notify.phone;

import static io.tocsin.notify.Eventually.await;
import static io.tocsin.notify.SampleNotifications.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.AlertJson;
import io.tocsin.bus.Failure;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.fake.SignedRequest;
import io.tocsin.fake.TwilioWebhooks;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.notify.Answer;
import io.tocsin.notify.Callback;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.ReceiverAnswer;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.dispatch.DispatchFixtures;
import io.tocsin.notify.phone.twilio.TwilioSettings;
import io.tocsin.oncall.service.PlainText;
import io.tocsin.oncall.service.Ways;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.secret.Secret;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.Store;
import io.tocsin.store.StoreFixtures;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Episode;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * One way of ann with a real outbox and dispatcher, at a fake Twilio. The requests of Twilio reach another member, which shares only
 * the store and the bus with the one that calls.
 */
final class PhoneFixture implements AutoCloseable {
    static final String ANN = "+436641234567";
    static final String LINK = "https://tocsin.example.org";
    static final String WEBHOOK = LINK + PhoneKind.CALLBACK_PATH;

    private static final Duration POLL = Duration.ofSeconds(5);

    final FakeTwilio twilio;
    final Queue<ReceiverAnswer> answers = new ConcurrentLinkedQueue<>();
    final List<String> toldElsewhere = new CopyOnWriteArrayList<>();

    /** Those that change something. */
    final List<String> reports = new CopyOnWriteArrayList<>();

    final List<ReceiverHealth> health = new CopyOnWriteArrayList<>();
    volatile String number = ANN;

    /** Who has that number. */
    volatile List<String> people = List.of("ann");

    /** The code with which answers are refused; 0 if they are carried out. */
    volatile int refusal;

    /** Has the timers of the receiver alone, so that a test can tell when it waits. */
    private final ManualClock clock = new ManualClock(T0);

    private final ManualClock dispatcherClock = new ManualClock(T0);
    private final Map<String, Alert> alerts = new ConcurrentHashMap<>();
    private final TestPorts ports = new TestPorts(new ManualClock(T0));
    private final Vertx vertx;

    /** Null until an alert has come back. */
    private volatile Episode episode;

    private final Store store;
    private final long epoch;
    private final ContactMethodKind way;
    private PhoneSettings.Way settings;
    private PhoneLogs alone;
    private String answering;
    private String dispatching;

    PhoneFixture(Vertx vertx, Store store, ContactMethodKind way) {
        this.vertx = vertx;
        this.store = store;
        this.way = way;
        epoch = store.claim("default").epoch();
        twilio = new FakeTwilio(vertx, dispatcherClock::instant);
        twilio.webhooks().through(this::receive);
        ports.answers.serve(vertx.getOrCreateContext(), this::carryOut);
        ports.queries.serve(vertx.getOrCreateContext(), new Owner());
    }

    /** One member calls and takes the requests, and the store of its logs refuses everything. */
    PhoneFixture withLogsIn(Store closed) {
        alone = new PhoneLogs(vertx, closed.phone(), ports.queries, clock);
        return this;
    }

    PhoneFixture start() {
        return start(LINK, 100);
    }

    PhoneFixture start(String link, int perHour) {
        var account = new TwilioSettings(
                FakeTwilio.ACCOUNT,
                Secret.of(FakeTwilio.TOKEN),
                FakeTwilio.FROM,
                twilio.address(),
                null,
                null,
                null,
                null);
        return start(new PhoneSettings(account, link, perHour, perHour, link));
    }

    PhoneFixture start(PhoneSettings phone) {
        settings = new PhoneSettings.Way(phone, "ann", way, ZoneOffset.UTC);
        var other = new PhoneSettings.Way(settings.phone(), "abe", way, ZoneOffset.UTC);
        answering = vertx.deployVerticle(new PhoneAnswerVerticle(
                        List.of(settings, other), services(), logs(), new People(), ports.answers, ports.phone))
                .await();
        dispatch();
        return this;
    }

    private ReceiverServices services() {
        return ReceiverServices.of(ConnectFixtures.connector(vertx), clock::instant)
                .answeredAt(one -> Optional.of("/answer/" + "t".repeat(85)));
    }

    private PhoneLogs logs() {
        return alone == null ? new PhoneLogs(vertx, store.phone(), ports.queries, clock) : alone;
    }

    private void dispatch() {
        dispatching = vertx.deployVerticle(DispatchFixtures.dispatchVerticle(
                        settings,
                        new PhoneReceiver(settings, services(), logs(), new People()),
                        store.outbox(),
                        dispatcherClock,
                        new SimpleMeterRegistry(),
                        health::add))
                .await();
    }

    /** Sends a text that is about no alert. */
    Future<DeliveryResult> send(PlainText text) {
        Promise<DeliveryResult> result = Promise.promise();
        vertx.runOnContext(go -> new PhoneReceiver(settings, services(), logs(), new People())
                .deliver(text)
                .onComplete(result));
        return result.future();
    }

    /** Resolves the alerts in the store, and sends nothing about that yet. */
    void resolveAll() {
        List<Alert> resolved = alerts.values().stream().map(this::resolved).toList();
        commit(ChangeKind.RESOLVED, Duration.ofDays(1), resolved)
                .toCompletableFuture()
                .join();
    }

    /** The alert of a node resolves, and its notification is due at once. */
    void resolve(String node) {
        commit(ChangeKind.RESOLVED, Duration.ZERO, List.of(resolved(alerts.get(id(node)))))
                .toCompletableFuture()
                .join();
    }

    private Alert resolved(Alert alert) {
        return next(alert)
                .state(AlertState.RESOLVED)
                .resolution(new Resolution(clock.instant(), "back to normal", null))
                .alert();
    }

    /** The resolved alert of a node fires again as the second one of its episode, of which nobody has been told yet. */
    void comeBack(String node) {
        Alert first = alerts.get(id(node));
        Alert second = AlertBuilder.like(alert(node, Severity.CRITICAL))
                .id(first.key().id(2))
                .revision(1, clock.instant().plusSeconds(1))
                .alert();
        episode = Episode.of(first.id());
        commit(ChangeKind.FIRED, Duration.ofDays(1), List.of(next(first).alert(), second))
                .toCompletableFuture()
                .join();
    }

    /** A member that remembers nothing takes the receiver over. */
    void takeOver() {
        vertx.undeploy(dispatching).await();
        dispatch();
    }

    private TwilioWebhooks.Response receive(SignedRequest request) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().addAll(request.headers());
        try {
            var callback = new Callback.Request(URI.create(request.path()).getRawQuery(), headers, request.body());
            return new TwilioWebhooks.Response(
                    200, ports.phone.caller().receive(callback).await().body());
        } catch (ReplyException refused) {
            return new TwilioWebhooks.Response(refused.failureCode(), refused.getMessage());
        }
    }

    /** As a monitor does: an alert that is acknowledged stays as it is. */
    private Future<JsonObject> carryOut(ReceiverAnswer answer) {
        if (refusal > 0) {
            return Refusals.failed(
                    refusal, refusal == Failure.CONFLICT ? "there is no one else to escalate to" : "busy");
        }
        Alert alert = alerts.get(answer.alertId());
        if (answer.what() != Answer.ACK || alert.acknowledged()) {
            answers.add(answer);
            return Future.succeededFuture(AlertJson.encode(alert));
        }
        Alert acknowledged = acknowledged(alert, answer.actor());
        return Future.fromCompletionStage(
                        commit(ChangeKind.ACKNOWLEDGED, Duration.ZERO, List.of(acknowledged)),
                        vertx.getOrCreateContext())
                .onSuccess(stored -> answers.add(answer))
                .map(AlertJson.encode(acknowledged));
    }

    private Alert acknowledged(Alert alert, String by) {
        return next(alert)
                .state(AlertState.ACKNOWLEDGED)
                .ack(new Ack(clock.instant(), by, "", null, false))
                .alert();
    }

    private StoredAlert life(Alert alert) {
        StoredAlert life = AlertBuilder.like(alert).life().with(alert);
        return episode == null
                ? life
                : AlertBuilder.inEpisode(life, alert.id().equals(episode.firstId()) ? 1 : 2, episode);
    }

    private AlertBuilder next(Alert alert) {
        return AlertBuilder.like(alert).revision(alert.revision() + 1, clock.instant());
    }

    static Alert alert(String node, Severity severity) {
        return SampleNotifications.alert(node, severity, AlertState.FIRING, 1);
    }

    private static String id(String node) {
        return alert(node, Severity.INFO).id();
    }

    /** Critical alerts fire. */
    void fire(String... nodes) {
        fire(
                Duration.ZERO,
                Stream.of(nodes).map(node -> alert(node, Severity.CRITICAL)).toList());
    }

    /** @param due how long their notifications wait */
    void fire(Duration due, List<Alert> fired) {
        commit(ChangeKind.FIRED, due, fired).toCompletableFuture().join();
    }

    /** The alert of a node escalates, or becomes critical. */
    void change(String node, ChangeKind change) {
        Alert changed = next(alerts.get(id(node))).severity(Severity.CRITICAL).alert();
        commit(change, Duration.ZERO, List.of(changed)).toCompletableFuture().join();
    }

    void acknowledge(String node, String by) {
        commit(ChangeKind.ACKNOWLEDGED, Duration.ZERO, List.of(acknowledged(alerts.get(id(node)), by)))
                .toCompletableFuture()
                .join();
    }

    /** Bob silences the alert of a node, or another alert turns out to be its cause; neither is notified. */
    void suppress(String node, Suppression.Kind kind) {
        var suppression = new Suppression(kind, "1", "bob", "", clock.instant(), null);
        alerts.compute(id(node), (id, alert) -> alert.suppressed(suppression));
    }

    /** Another person's acknowledgement is carried out, and not stored yet. */
    void acknowledgeUnstored(String node, String by) {
        alerts.compute(id(node), (id, alert) -> acknowledged(alert, by));
    }

    private CompletionStage<?> commit(ChangeKind change, Duration due, List<Alert> changed) {
        return commit(change, due, changed, null);
    }

    /** The first notification of an alert is that it is acknowledged, as for a team that it affects only afterwards. */
    void affectLate(String node, String by) {
        Alert acknowledged = acknowledged(alert(node, Severity.CRITICAL), by);
        commit(ChangeKind.ACKNOWLEDGED, Duration.ZERO, List.of(acknowledged), by + Incident.TAKEN)
                .toCompletableFuture()
                .join();
    }

    /** @param firstDetail null unless the notifications are the first ones of their alerts and have this detail */
    private CompletionStage<?> commit(ChangeKind change, Duration due, List<Alert> changed, String firstDetail) {
        changed.forEach(alert -> alerts.put(alert.id(), alert));
        List<Transaction.Change> changes = changed.stream()
                .map(alert -> new Transaction.Change(life(alert), List.of(), false))
                .toList();
        List<Notification> notifications = changed.stream()
                .map(alert -> SampleNotifications.notification(settings.name(), alert, change, clock.instant()))
                .map(one ->
                        firstDetail == null ? one : one.as(change, firstDetail).following(true, false))
                .map(one -> one.planned(
                        one.state(), null, one.detail(), one.createdAt().plus(due)))
                .toList();
        return store.commit(StoreFixtures.transaction(
                        "default",
                        epoch,
                        clock.instant(),
                        changes,
                        notifications,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        0))
                .thenRun(() -> vertx.eventBus().publish(Address.OUTBOX + settings.name(), ""));
    }

    /** The nodes whose alerts are acknowledged. */
    List<String> acknowledged() {
        return alerts.values().stream()
                .filter(Alert::acknowledged)
                .map(Alert::subject)
                .sorted()
                .toList();
    }

    /** Waits until the receiver has nothing to do but ask the provider in five seconds. */
    void awaitSleep() {
        await().until(() -> clock.next().equals(Optional.of(clock.instant().plus(POLL))));
    }

    /** Waits until the dispatcher has nothing to do for exactly so long. */
    void awaitDispatcherSleep(Duration time) {
        await().until(() -> dispatcherClock
                .next()
                .equals(Optional.of(dispatcherClock.instant().plus(time))));
    }

    /** Lets five seconds pass so often while the receiver waits for a report. */
    void poll(int times) {
        for (int i = 0; i < times; i++) {
            awaitSleep();
            pass(POLL);
        }
    }

    /** Lets time pass while no attempt is under way. */
    void pass(Duration time) {
        clock.advance(time);
        dispatcherClock.advance(time);
    }

    /** Waits until the first notification about a node has had so many attempts. */
    Notification awaitAttempts(String node, int attempts) {
        return awaitAttempts(node, 1, attempts);
    }

    Notification awaitAttempts(String node, int revision, int attempts) {
        await().untilAsserted(() ->
                assertThat(notification(node, revision).attempts()).hasSize(attempts));
        return notification(node, revision);
    }

    /** Waits until a notification about a node is no longer pending. */
    Notification awaitResult(String node, int revision) {
        await().until(() -> notification(node, revision).state() != NotificationState.PENDING);
        return notification(node, revision);
    }

    private Notification notification(String node, int revision) {
        return store.history().notifications(id(node)).stream()
                .filter(one -> one.revision() == revision)
                .findFirst()
                .orElseThrow();
    }

    /** Waits until nothing is left to deliver. */
    void awaitEmptyOutbox() {
        await().until(() -> store.outbox().backlog(settings.name()) == 0);
    }

    @Override
    public void close() {
        vertx.undeploy(answering).await();
        vertx.undeploy(dispatching).await();
        store.close();
        assertThat(twilio.violations()).isEmpty();
    }

    /** Answers the query for figures. */
    private final class Owner implements Queries {
        @Override
        public <R> Future<R> ask(Query<R> query) {
            JsonArray figures = new JsonArray();
            for (Object id : query.json().getJsonObject("known").getJsonArray("default")) {
                Alert alert = alerts.get(id.toString());
                figures.add(AlertJson.figures(alert).put("suppression", AlertJson.suppression(alert.suppression())));
            }
            return Future.succeededFuture(query.result().cast(figures));
        }
    }

    private final class People implements Ways {
        @Override
        public Future<Optional<String>> number(String person) {
            return Future.succeededFuture(Optional.ofNullable(number));
        }

        @Override
        public Future<List<String>> withNumber(String other) {
            return Future.succeededFuture(other.equals(number) ? people : List.of());
        }

        @Override
        public Future<Void> report(String person, ContactMethodKind about, String problem) {
            String works = about.receiver(person) + " works";
            String report = problem == null ? works : about.receiver(person) + " " + problem;
            if (!report.equals(reports.isEmpty() ? works : reports.get(reports.size() - 1))) {
                reports.add(report);
            }
            return Future.succeededFuture();
        }

        @Override
        public Future<Void> tellElsewhere(String person, ContactMethodKind about, String text) {
            toldElsewhere.add(text);
            return Future.succeededFuture();
        }
    }
}

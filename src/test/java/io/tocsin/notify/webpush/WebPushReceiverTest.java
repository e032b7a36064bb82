package io.tocsin.notify.webpush;

import static io.tocsin.notify.SampleNotifications.T0;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakePushService;
import io.tocsin.fake.Fault;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.notify.AnswerPaths;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.DeliveryResult.Retry;
import io.tocsin.notify.Digest;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.webpush.PushDevices.Subscription;
import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.service.PlainText;
import io.tocsin.oncall.service.Ways;
import io.tocsin.platform.secret.Secret;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.DocumentStore;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the devices of a person get, and what follows from each answer of a push service. */
@ExtendWith(VertxExtension.class)
class WebPushReceiverTest {
    private static final Notification FIRED = change("n1", 1, ChangeKind.FIRED);

    private final Documents documents = new Documents();
    private final People people = new People();
    private volatile Instant now = T0;
    private Vertx vertx;
    private Context context;
    private FakePushService service;
    private DeviceStore store;
    private WebPushReceiver receiver;
    private FakePushService.Device phone;

    @BeforeEach
    void setUp(Vertx vertx) {
        this.vertx = vertx;
        context = vertx.getOrCreateContext();
        service = FakePushService.start(vertx, () -> now);
        start(new WebPushSettings(null, List.of(service.address())));
        phone = subscribe("phone");
    }

    @AfterEach
    void contractIsKept() {
        assertThat(service.violations()).isEmpty();
    }

    /** As another member does, or this one after a restart. */
    private void start(WebPushSettings settings) {
        store = new DeviceStore(vertx, documents);
        receiver = new WebPushReceiver(
                new PushWaySettings("ann", ZoneOffset.UTC, settings),
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> now).answeredAt(new AnswerPaths() {
                    @Override
                    public Optional<String> path(Notification one) {
                        return Optional.of("/answer/token")
                                .filter(any -> one.alert().open());
                    }

                    @Override
                    public Optional<String> path(NamedAlerts named) {
                        return Optional.of("/answer/of-" + named.severities().size());
                    }
                }),
                store,
                people);
    }

    private FakePushService.Device subscribe(String name) {
        FakePushService.Device device = service.subscribe(result(store::key).publicKey());
        JsonObject json = device.subscription();
        JsonObject keys = json.getJsonObject("keys");
        Subscription subscription = new Subscription(
                "ann",
                true,
                name,
                "https://tocsin.example.org",
                Secret.of(json.getString("endpoint")),
                Secret.of(keys.getString("p256dh")),
                Secret.of(keys.getString("auth")));
        result(() -> new DeviceRegistry(store, people).add(new Device(subscription, now)));
        return device;
    }

    private <T> T result(Supplier<Future<T>> call) {
        Promise<T> done = Promise.promise();
        context.runOnContext(
                turn -> Future.succeededFuture().compose(any -> call.get()).onComplete(done));
        return done.future().toCompletionStage().toCompletableFuture().join();
    }

    private DeliveryResult deliver(Notification notification) {
        return result(() -> receiver.deliver(notification));
    }

    private JsonObject digest(int from, int to, ChangeKind change) {
        List<Notification> all = IntStream.range(from, to)
                .mapToObj(i -> change("n" + i, change == ChangeKind.FIRED ? 1 : 2, change))
                .toList();
        assertThat(result(() -> receiver.deliver(new Digest(all, now)))).isInstanceOf(DeliveryResult.Delivered.class);
        return phone.last();
    }

    @Test
    void notificationAboutAGroupDistinguishesTheAlertsThatItNames() {
        Digest pods = new Digest(
                SampleNotifications.crashingPods().notifications().stream()
                        .filter(one -> one.alert().labels().get("pod").equals("cart-0"))
                        .toList(),
                now);
        result(() -> receiver.deliver(pods));
        assertThat(phone.last().getString("body"))
                .contains("shop/cart-0, container app", "shop/cart-0, container proxy");
    }

    private static Notification change(String node, long revision, ChangeKind change) {
        return SampleNotifications.notification("ann/push", node, revision, change)
                .following(revision == 1, false);
    }

    @Test
    void alertRingsWithButtonsAndItsChangesReplaceTheNotification() {
        assertThat(deliver(FIRED)).isEqualTo(new DeliveryResult.Delivered("phone: HTTP 201"));
        assertThat(phone.last().getString("title")).isEqualTo("🚨 n1: memory at 96 %");
        assertThat(phone.last().getString("body")).contains("Critical since");
        deliver(change("n1", 2, ChangeKind.ESCALATED));
        deliver(change("n1", 3, ChangeKind.ACKNOWLEDGED));
        deliver(change("n1", 4, ChangeKind.RESOLVED));

        assertThat(phone.received())
                .allMatch(push -> push.json().getString("tag").equals(FIRED.alertId()))
                .allMatch(push -> push.claims().getString("sub").equals("https://tocsin.example.org"))
                .extracting(push -> String.join(
                        " ",
                        push.json().getString("show"),
                        push.headers().get("Urgency"),
                        push.json().getString("answer"),
                        push.json().getString("page")))
                .containsExactly(
                        "urgent high answer/token answer/token",
                        "urgent high answer/token answer/token",
                        "quiet normal null answer/token",
                        "over normal null #/alerts/" + FIRED.alertId());
    }

    @Test
    void textIsShownWithoutButtons() {
        result(() -> receiver.deliver(new PlainText(PlainText.Purpose.TEST, "Nothing is wrong.", null)));

        assertThat(phone.last().getMap())
                .containsEntry("body", "Nothing is wrong.")
                .containsEntry("show", "ring")
                .containsEntry("answer", null);
    }

    @Test
    void testPageIsAsUrgentAsACriticalAlertAndHasAButton() {
        result(() ->
                receiver.deliver(new PlainText(PlainText.Purpose.TEST_PAGE, "Nothing is wrong.", null, null, now)));

        assertThat(phone.last().getMap())
                .containsEntry("tag", "test_page")
                .containsEntry("title", "Test page from Tocsin")
                .containsEntry("show", "urgent")
                .containsEntry("answer", "answer/of-1");
    }

    @Test
    void longTextIsCutToWhatServicesTake() {
        Alert alert = SampleNotifications.alert(
                "n1", Severity.WARNING, AlertState.FIRING, 1, "\u0001界".repeat(3000), Map.of());

        deliver(SampleNotifications.notification("ann/push", alert, ChangeKind.FIRED));

        assertThat(phone.last().toBuffer().length()).isBetween(1000, 2700);
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 410})
    void expiredSubscriptionIsDroppedAndThePersonIsTold(int status) {
        FakePushService.Device laptop = subscribe("laptop");
        phone.play(Fault.answer(status, "{request}"));

        assertThat(deliver(FIRED)).isInstanceOf(DeliveryResult.Delivered.class);
        await().until(() -> people.told.size() == 1);
        assertThat(people.told.get(0))
                .startsWith("phone gets no more push notifications from Tocsin: the subscription has expired,"
                        + " so it has missed \"🚨 n1: memory at 96 %\".");
        assertThat(people.state).isEqualTo("works");

        laptop.expire();
        assertThat(deliver(change("n1", 2, ChangeKind.ESCALATED)))
                .isEqualTo(new DeliveryResult.Skip("laptop: the subscription has expired"));
        await().until(() -> people.told.size() == 2);
        assertThat(people.state).isEqualTo(PersonWays.NO_DEVICE);
        assertThat(phone.requests()).isEqualTo(1);
        assertThat(documents.all()).containsOnlyKeys("key");
    }

    @Test
    void messageThatIsTooLargeFollowsWithoutItsText() {
        phone.play(Fault.answer(413, ""));
        assertThat(deliver(FIRED)).isInstanceOf(DeliveryResult.Delivered.class);
        assertThat(phone.last().getMap()).containsEntry("body", "").containsEntry("answer", "answer/token");

        phone.play(Fault.answer(413, ""), Fault.answer(413, ""));
        assertThat(deliver(FIRED)).isEqualTo(new DeliveryResult.GiveUp("phone: HTTP 413: the message is too large"));
    }

    /** Waits until the devices, by name, are in these states. */
    private void awaitStates(String... states) {
        await().untilAsserted(() -> assertThat(result(store::all))
                .extracting(device -> device.name() + " " + device.shown().getString("state"))
                .containsExactlyInAnyOrder(states));
    }

    @Test
    void deviceThatIsRefusedFailsAloneAndItsPersonIsToldOnceADay() {
        subscribe("laptop");
        awaitStates("phone untested", "laptop untested");
        for (Duration later : List.of(Duration.ZERO, Duration.ofHours(1), Duration.ofHours(24))) {
            now = T0.plus(later);
            phone.refuses(true);
            assertThat(deliver(FIRED)).isInstanceOf(DeliveryResult.Delivered.class);
            awaitStates("phone failing", "laptop ok");
            assertThat(result(store::all).stream().map(Device::shown))
                    .anyMatch(
                            shown -> String.valueOf(shown.getString("problem")).startsWith("HTTP 403")
                                    && shown.getInstant("state_since").equals(now));
            assertThat(people.state).isEqualTo("works");

            phone.refuses(false);
            deliver(FIRED);
            awaitStates("phone ok", "laptop ok");
        }
        assertThat(people.told)
                .hasSize(2)
                .containsOnly("Push notifications from Tocsin to phone are refused, so it has missed"
                        + " \"🚨 n1: memory at 96 %\". How to reach me says why.");
    }

    @Test
    void pushFailsWhileAllDevicesAreRefusedAlsoAtAnotherMember() {
        FakePushService.Device laptop = subscribe("laptop");
        phone.refuses(true);
        laptop.expire();
        assertThat(deliver(FIRED)).isInstanceOf(DeliveryResult.GiveUp.class);
        await().until(() -> people.state.startsWith("is refused for every device (phone: HTTP 403"));

        start(new WebPushSettings(null, List.of(service.address())));
        people.state = "not reported since";
        phone.play(Fault.serverError());
        assertThat(deliver(FIRED)).isInstanceOf(Retry.class);
        await().until(() -> people.state.startsWith("is refused for every device"));

        phone.refuses(false);
        result(() -> receiver.deliver(new PlainText(PlainText.Purpose.TEST, "Nothing is wrong.", null)));
        await().until(() -> people.state.equals("works"));
        awaitStates("phone ok");
    }

    @Test
    void outageOfTheServiceIsShownButMarksNobody() {
        for (Fault fault : List.of(Fault.serverError(), Fault.reset(), Fault.answer(406, ""))) {
            people.state = "not reported since";
            phone.play(fault);
            assertThat(deliver(FIRED)).isInstanceOf(Retry.class);
            await().until(() -> people.state.equals("works"));
            awaitStates("phone retrying");
        }
        assertThat(people.told).isEmpty();
    }

    @Test
    void deviceOfAnEarlierVersionIsUntestedAndNotified() {
        documents.stored.replaceAll((name, document) -> {
            if (name.equals("key")) {
                return document;
            }
            JsonObject json = new JsonObject(document);
            json.fieldNames().removeAll(List.of("state", "state_since", "problem", "told_at"));
            return json.encode();
        });
        awaitStates("phone untested");
        deliver(FIRED);
        awaitStates("phone ok");
    }

    @ParameterizedTest
    @ValueSource(ints = {406, 429})
    void deviceWhoseServiceAsksForAPauseWaitsAloneAndGetsTheMessageLater(int status) {
        FakePushService.Device laptop = subscribe("laptop");
        Duration pause = Duration.ofSeconds(40);
        phone.play(status == 406 ? Fault.throttled(pause) : Fault.rateLimited(pause));

        Retry retry = (Retry) deliver(FIRED);
        assertThat(retry.after()).contains(Duration.ofSeconds(40));
        assertThat(retry.cause()).isEqualTo(Retry.Cause.MESSAGE);

        now = T0.plusSeconds(10);
        assertThat(((Retry) deliver(change("n2", 1, ChangeKind.FIRED))).after()).contains(Duration.ofSeconds(30));
        assertThat(phone.requests()).isEqualTo(1);

        now = T0.plusSeconds(40);
        Notification.Attempt first = new Notification.Attempt(T0, 0, "retry", retry.text(), retry.progress());
        assertThat(deliver(FIRED.after(List.of(first), NotificationState.PENDING, null, now)))
                .isEqualTo(new DeliveryResult.Delivered("phone: HTTP 201"));
        assertThat(laptop.received()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"429, Retry", "503, Retry", "400, GiveUp", "403, GiveUp", "307, GiveUp"})
    void otherAnswersKeepTheDeviceAndQuoteNoSecret(int status, String kind) {
        phone.play(Fault.answer(status, "{request}"));

        DeliveryResult result = deliver(FIRED);

        assertThat(result.getClass().getSimpleName()).isEqualTo(kind);
        assertThat(result.text()).startsWith("phone: HTTP " + status).doesNotContain("SECRETMARK");
        assertThat(result(store::all)).hasSize(1);
    }

    @Test
    void stormIsOneNotificationThatEndsWithItsLastAlert() {
        deliver(change("n9999", 1, ChangeKind.FIRED));
        JsonObject storm = digest(0, 5000, ChangeKind.FIRED);
        assertThat(storm.getString("title")).startsWith("🚨 5,000 alerts, first n");
        assertThat(storm.getMap()).containsEntry("tag", "digest").containsEntry("show", "urgent");
        assertThat(storm.getMap()).containsEntry("answer", "answer/of-4").containsEntry("page", "answer/of-4");
        assertThat(digest(5000, 9999, ChangeKind.FIRED).getString("tag")).isEqualTo("digest");

        JsonObject half = digest(5000, 10_000, ChangeKind.RESOLVED);
        assertThat(half.getString("show")).isEqualTo("quiet");
        assertThat(half.getString("answer")).isNull();
        assertThat(half.getJsonArray("removes"))
                .contains(change("n9999", 1, ChangeKind.FIRED).alertId());

        digest(1, 5000, ChangeKind.RESOLVED);
        deliver(change("n0", 2, ChangeKind.RESOLVED));
        assertThat(phone.last().getJsonArray("removes")).containsExactly("digest");
    }

    @Test
    void anotherMemberSignsWithTheSameKey() {
        start(new WebPushSettings("mailto:ops@example.org", List.of(service.address())));

        assertThat(deliver(FIRED)).isInstanceOf(DeliveryResult.Delivered.class);
        assertThat(phone.received().get(0).claims().getString("sub")).isEqualTo("mailto:ops@example.org");
    }

    @Test
    void tokenServesForAnHourAndIsRenewedBeforeItExpires() {
        for (Duration later : List.of(Duration.ZERO, Duration.ofHours(1), Duration.ofHours(13))) {
            now = T0.plus(later);
            deliver(FIRED);
        }

        assertThat(phone.received())
                .extracting(push -> push.claims().getLong("exp") - T0.getEpochSecond())
                .containsExactly(12 * 3600L, 12 * 3600L, 25 * 3600L);
    }

    @Test
    void deliversWhileTheStoreIsUnavailable() {
        result(store::all);
        FakePushService.Device laptop = subscribe("laptop");
        documents.away = true;

        assertThat(deliver(FIRED)).isInstanceOf(DeliveryResult.Delivered.class);
        assertThat(List.of(phone, laptop)).allMatch(device -> device.received().size() == 1);
    }

    @Test
    void serviceThatIsNoLongerAllowedIsNotCalled() {
        start(new WebPushSettings(null, List.of()));

        assertThat(deliver(FIRED).text()).endsWith("is not a known push service; to allow it, add it to push.services");
        assertThat(phone.requests()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "https://fcm.googleapis.com/fcm/send/x, true",
        "https://FCM.googleapis.com:443/wp/x, true",
        "https://updates.push.services.mozilla.com/wpush/v2/x, true",
        "https://web.push.apple.com/x, true",
        "https://wns2-db5p.notify.windows.com/w/?token=x, true",
        "https://jmt17.google.com/fcm/send/x, true",
        "https://sites.google.com/fcm/send/x, false",
        "http://fcm.googleapis.com/x, false",
        "https://fcm.googleapis.com:8443/x, false",
        "https://storage.googleapis.com/x, false",
        "https://web.push.apple.com.example.org/x, false",
        "https://notpush.apple.com/x, false",
        "https://example.org/web.push.apple.com, false"
    })
    void knowsTheServicesOfBrowsers(URI endpoint, boolean known) {
        assertThat(new WebPushSettings(null, List.of()).allows(WebPushSettings.origin(endpoint)))
                .isEqualTo(known);
    }

    private static final class Documents implements DocumentStore {
        private final Map<String, String> stored = new ConcurrentHashMap<>();
        private volatile boolean away;

        @Override
        public DocumentKind kind() {
            return DocumentKind.PUSH;
        }

        @Override
        public CompletionStage<String> update(String name, boolean limited, UnaryOperator<String> change) {
            return CompletableFuture.completedStage(stored.compute(name, (same, before) -> change.apply(before)));
        }

        @Override
        public String read(String name) {
            return all().get(name);
        }

        @Override
        public Map<String, String> all() {
            if (away) {
                throw new IllegalStateException("the store is unavailable");
            }
            return Map.copyOf(stored);
        }
    }

    private static final class People implements Ways {
        private final List<String> told = new CopyOnWriteArrayList<>();
        private volatile String state;

        @Override
        public Future<Optional<String>> number(String person) {
            return Future.succeededFuture(Optional.empty());
        }

        @Override
        public Future<List<String>> withNumber(String number) {
            return Future.succeededFuture(List.of());
        }

        @Override
        public Future<Void> report(String person, ContactMethodKind way, String problem) {
            state = problem == null ? "works" : problem;
            return Future.succeededFuture();
        }

        @Override
        public Future<Void> tellElsewhere(String person, ContactMethodKind about, String text) {
            told.add(text);
            return Future.succeededFuture();
        }
    }
}

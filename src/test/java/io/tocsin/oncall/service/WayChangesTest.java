package io.tocsin.oncall.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tocsin.membership.Ownership;
import io.tocsin.model.Severity;
import io.tocsin.monitor.lane.FixedOwnership;
import io.tocsin.monitor.owner.MemoryDocuments;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.store.MemoryRecords;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two members; ann is on call before bob, and has a number in the configuration. */
@ExtendWith(VertxExtension.class)
class WayChangesTest {
    private static final Instant START = Instant.parse("2026-03-02T10:00:00Z");
    private static final String CONFIGURED = "+436601111111";
    private static final String OTHER = "+436602222222";

    private final TestPorts ports = TestPorts.create();
    private final WayRequests requests = ports.wayRequests.caller();
    private final Ways services = ports.ways.caller();
    private final List<OnCall> members = List.of(onCall(), onCall());
    private final MemoryDocuments documents = new MemoryDocuments();
    private final BlockingQueue<Message> sent = new LinkedBlockingQueue<>();
    private volatile Instant now = START;

    private record Message(String receiver, PlainText text, Promise<JsonObject> result) {
        void answer(boolean accepted, String answer) {
            result.complete(JsonObject.of("accepted", accepted, "answer", answer));
        }

        String code() {
            return text.text().replaceAll("\\D", "");
        }
    }

    private static OnCall onCall() {
        List<Contact> chain = List.of(
                new Contact("ann/push", Duration.ZERO),
                new Contact("ann/sms", Duration.ofMinutes(2)),
                new Contact("ann/call", Duration.ofMinutes(5)));
        Layer layer = OnCallFixtures.layer(
                List.of("ann", "bob"), LocalDateTime.parse("2026-03-02T09:00"), Duration.ofDays(7), true, List.of());
        return new OnCall(
                Set.of("ann/push", "ann/sms", "ann/call", "bob"),
                OnCallFixtures.onCallSettings(
                        Map.of(),
                        Map.of("ann", chain),
                        Map.of("oncall", new Rota("oncall", ZoneOffset.UTC, List.of(layer))),
                        Map.of(
                                "ann",
                                OnCallFixtures.personSettings(
                                        CONFIGURED, chain, null, ZoneOffset.UTC, Set.of(ContactMethodKind.values())))));
    }

    @BeforeEach
    void start(Vertx vertx) {
        ports.testMessages.serve(vertx.getOrCreateContext(), new TestMessages() {
            @Override
            public Future<JsonObject> send(String receiver) {
                return Future.failedFuture("not used");
            }

            @Override
            public Future<JsonObject> sendText(String receiver, PlainText text) {
                Message message = new Message(receiver, text, Promise.promise());
                sent.add(message);
                return message.result.future();
            }
        });
        FixedOwnership ownership = new FixedOwnership();
        List<Ownership> views = List.of(ownership.of("a"), ownership.of("b"));
        MemoryRecords<RotaOverride> takeovers = new MemoryRecords<>(RotaOverride::id);
        for (int i = 0; i < 2; i++) {
            vertx.deployVerticle(new OnCallVerticle(
                            members.get(i),
                            takeovers,
                            documents,
                            views.get(i),
                            () -> now,
                            ports.all.onCall(),
                            Duration.ofMinutes(1)))
                    .await();
        }
    }

    /** Asserts what the rota leads to on both members, each receiver with its delay in minutes. */
    private void assertNotified(String... expected) {
        assertThat(members)
                .allSatisfy(member -> assertThat(
                                member.get().of(null, Set.of("oncall"), now).entrySet())
                        .extracting(one -> one.getKey() + " " + one.getValue().toMinutes())
                        .containsExactlyInAnyOrder(expected));
    }

    private Message next() {
        await().until(() -> !sent.isEmpty());
        return sent.remove();
    }

    private String codeFor(String number) {
        requests.sendCode("ann", number, null).await();
        return next().code();
    }

    private List<String> results() {
        return requests
                .show("ann")
                .map(JsonBinder::toJson)
                .await()
                .getJsonObject("test")
                .getJsonArray("results")
                .stream()
                .map(JsonObject.class::cast)
                .map(one -> one.getString("way") + " " + one.getString("state") + ": " + one.getString("answer"))
                .toList();
    }

    @Test
    void waysMoveUpUntilPushIsSwitchedOnAndAPersonWithoutAWayIsPassedOver() {
        assertNotified("ann/sms 0", "ann/call 3");
        services.report("ann", ContactMethodKind.PUSH, null).await();
        assertNotified("ann/push 0", "ann/sms 2", "ann/call 5");
        for (ContactMethodKind way : ContactMethodKind.values()) {
            services.report("ann", way, "is gone").await();
        }
        assertNotified("bob 0");
        assertThat(requests.show("ann").await().reachable()).isFalse();
    }

    @Test
    void choiceWinsOverTheConfigurationUntilItIsReset() {
        requests.choose("ann", List.of("call every 10m", "sms after 1m"), "22:00-07:00", "Asia/Tokyo")
                .await();
        assertNotified("ann/call 0", "ann/sms 1");
        OnCall restarted = onCall();
        PersonStore.load(restarted, documents.all());
        assertThat(restarted.get().intervals(null, Severity.CRITICAL, Set.of("ann"), now))
                .isEqualTo(Map.of("ann/call", Duration.ofMinutes(10)));
        assertThat(restarted.get().quietHours("ann/sms").endAfter(Instant.parse("2026-03-02T14:00:00Z")))
                .isEqualTo("2026-03-02T22:00:00Z");
        requests.resetWays("ann").await();
        assertNotified("ann/sms 0", "ann/call 3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ann | cal           |             | ways: cal is not set up for ann; did you mean call?
            ann | bob           |             | ways: bob is not set up for ann
            ann | call;call     |             | ways: lists call more than once
            ann | call every 5s |             | ways: 5s is too short; allowed: 1m to
            ann | call          | 22:00-25:00 | quiet_hours: expected two times of day
            an  | call          |             | an is not under oncall.people in the configuration; did you mean ann?
            """)
    void mistakeIsRefusedAndChangesNothing(String person, String ways, String quiet, String reason) {
        assertThatThrownBy(() -> requests.choose(person, List.of(ways.split(";")), quiet, null)
                        .await())
                .hasMessageStartingWith(reason);
        assertNotified("ann/sms 0", "ann/call 3");
    }

    @ParameterizedTest
    @CsvSource({"+882 1234 5678", "+49 170 1234567", "+423 660 1234"})
    void withoutAListOfCountriesOnlyThoseInUseGetACode(String number) {
        assertThatThrownBy(() -> requests.sendCode("ann", number, null).await())
                .hasMessageEndingWith("not in oncall.country_codes; allowed: +43");
        assertThat(sent).isEmpty();
    }

    @Test
    void numberCountsOnceItsCodeIsEntered() {
        services.report("ann", ContactMethodKind.SMS, "the number does not exist")
                .await();
        requests.sendCode("ann", "+43 (0)660 222 22-22", null).await();
        Message message = next();
        assertThat(message.receiver() + " " + message.text().number()).isEqualTo("ann/sms " + OTHER);
        assertThat(services.number("ann").await()).contains(CONFIGURED);
        requests.confirm("ann", message.code()).await();
        assertThat(services.withNumber(OTHER).await()).containsExactly("ann");
        assertNotified("ann/sms 0", "ann/call 3");
        assertThatThrownBy(() -> requests.confirm("ann", message.code()).await())
                .hasMessageContaining("no code is valid");
        requests.removeNumber("ann").await();
        assertThat(services.number("ann").await()).contains(CONFIGURED);
    }

    @Test
    void codeEndsAfterFiveWrongTriesAndAfterTenMinutes() {
        String guessed = codeFor(OTHER);
        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> requests.confirm("ann", "wrong").await()).hasMessageStartingWith("code: is wrong");
        }
        assertThatThrownBy(() -> requests.confirm("ann", guessed).await()).hasMessageContaining("no code is valid");
        String late = codeFor(OTHER);
        now = now.plus(Duration.ofMinutes(10));
        assertThatThrownBy(() -> requests.confirm("ann", late).await()).hasMessageContaining("no code is valid");
        assertThat(services.number("ann").await()).contains(CONFIGURED);
    }

    @Test
    void tenCodesAreSentInADay() {
        for (int i = 0; i < 10; i++) {
            codeFor(OTHER);
            requests.removeNumber("ann").await();
        }
        now = now.plus(Duration.ofHours(23));
        assertThatThrownBy(() -> codeFor(OTHER)).hasMessage("10 codes were sent in 24 hours; try again in 1h");
        now = now.plus(Duration.ofHours(1));
        assertThat(codeFor(OTHER)).hasSize(6);
    }

    @Test
    void testHasTheResultOfEachWayAndLeavesTheMarkToItsService() {
        services.report("ann", ContactMethodKind.CALL, "the number does not exist")
                .await();
        requests.test("ann").await();
        assertThat(results())
                .containsExactly(
                        "push failed: is not switched on on any device", "sms sending: null", "call sending: null");
        assertThatThrownBy(() -> requests.test("ann").await()).hasMessageContaining("under way");
        next().answer(false, "out of credit");
        next().answer(true, "answered");
        await().untilAsserted(() -> {
            assertThat(results()).endsWith("sms failed: out of credit", "call delivered: answered");
        });
        // only the service knows whether the message has arrived
        assertNotified("ann/sms 0");
        services.report("ann", ContactMethodKind.CALL, null).await();
        assertNotified("ann/sms 0", "ann/call 3");
    }

    @Test
    void testTriesPushThatHasFailed() {
        services.report("ann", ContactMethodKind.PUSH, "is refused on every device")
                .await();
        requests.test("ann").await();
        assertThat(results()).startsWith("push sending: null");
        assertThat(next().receiver()).isEqualTo("ann/push");
    }

    @Test
    void sixTestsAreSentInAnHour() {
        for (int i = 0; i < 6; i++) {
            requests.test("ann").await();
            now = now.plus(Duration.ofMinutes(5));
        }
        assertThatThrownBy(() -> requests.test("ann").await())
                .hasMessage("there were 6 tests in an hour; try again in 30m");
        now = now.plus(Duration.ofMinutes(10));
        assertThat(results()).contains("call failed: the result is unknown");
    }

    @Test
    void noticeGoesByTheFirstOtherWayThatAcceptsIt() {
        services.report("ann", ContactMethodKind.PUSH, null).await();
        services.tellElsewhere("ann", ContactMethodKind.CALL, "Calls are held back.")
                .await();
        Message first = next();
        first.answer(false, "gone");
        assertThat(List.of(first, next()))
                .extracting(one -> one.receiver() + " " + one.text().number())
                .containsExactly("ann/push null", "ann/sms " + CONFIGURED);
    }
}

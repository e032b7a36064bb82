package io.tocsin.oncall.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.monitor.owner.MemoryDocuments;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.PersonSettings;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.recipients.RotaOverride;
import io.vertx.core.Future;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Three members that all take themselves to be in charge. Ann is always on call, and bob takes over some hours of tomorrow. */
@ExtendWith(VertxExtension.class)
class ShiftNoticeVerticleTest {
    private static final Instant START = Instant.parse("2026-03-02T10:00:00Z");

    private final ManualClock clock = new ManualClock(START);
    private final TestPorts ports = TestPorts.create();
    private final MemoryDocuments documents = new MemoryDocuments();
    private final OnCall onCall = onCall();
    private final List<String> attempts = new CopyOnWriteArrayList<>();
    private volatile String accepting;

    private static OnCall onCall() {
        List<Contact> ways = Stream.of("ann/call", "pager", "ann/sms if critical", "mail")
                .map(text -> Contact.parse(text, "way"))
                .toList();
        Layer layer = OnCallFixtures.layer(
                List.of("ann"), LocalDateTime.parse("2026-03-02T09:00"), Duration.ofDays(7), true, List.of());
        PersonSettings ann = OnCallFixtures.personSettings(
                "+436601111111", ways, null, ZoneOffset.UTC, Set.of(ContactMethodKind.SMS, ContactMethodKind.CALL));
        return new OnCall(
                Set.of("ann/sms", "ann/call", "pager", "mail", "bob"),
                new OnCallSettings(
                        Map.of(),
                        Map.of("ann", ways),
                        Map.of("oncall", new Rota("oncall", ZoneOffset.UTC, List.of(layer))),
                        Map.of("ann", ann),
                        null,
                        true,
                        Map.of(),
                        null,
                        null,
                        Set.of()));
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
                attempts.add(receiver);
                return Future.succeededFuture(JsonObject.of("accepted", receiver.equals(accepting), "answer", ""));
            }
        });
        for (int i = 0; i < 3; i++) {
            // no shift begins, so no alerts are read
            ShiftNoticeVerticle member = new ShiftNoticeVerticle(
                    onCall, documents, null, List::of, () -> true, clock::instant, clock::every, ports.testMessages);
            member.avoid(Set.of("pager"));
            vertx.deployVerticle(member).await();
        }
        await().until(() -> documents.read(ShiftNoticeDocument.NAME) != null);
    }

    private void bobTakesOver() {
        Instant tomorrow = START.plus(Duration.ofDays(1));
        onCall.put(
                List.of(new RotaOverride(
                        "t", "oncall", "bob", tomorrow, tomorrow.plusSeconds(3600), "bob", clock.instant())),
                START);
    }

    /** Lets time pass until there are these attempts, and then another hour in which there are no more. */
    private void assertAttempts(String... receivers) {
        await().pollInterval(Duration.ofMillis(5)).until(() -> {
            clock.advance(Duration.ofSeconds(30));
            return attempts.size() >= receivers.length;
        });
        Instant end = clock.instant().plus(Duration.ofHours(1));
        await().pollInterval(Duration.ofMillis(5)).until(() -> {
            clock.advance(Duration.ofSeconds(30));
            return clock.instant().isAfter(end);
        });
        assertThat(attempts).containsExactly(receivers);
    }

    @Test
    void oneMemberSendsTheNoticeToTheFirstReceiverThatAcceptsItAndRingsNoPhone() {
        accepting = "ann/sms";
        bobTakesOver();
        assertAttempts("mail", "ann/sms");
    }

    @Test
    void whoGetsBackTheOverrideOfARemovedPersonIsTold() {
        accepting = "mail";
        bobTakesOver();
        assertAttempts("mail");
        onCall.reconfigure(Set.of("ann/sms", "ann/call", "pager", "mail"), onCall.settings(), Map.of());
        assertAttempts("mail", "mail");
        assertThat(documents.read(ShiftNoticeDocument.NAME)).doesNotContain("bob");
    }

    @Test
    void noticeThatNoReceiverAcceptsIsTriedThreeTimes() {
        bobTakesOver();
        assertAttempts("mail", "ann/sms", "mail", "ann/sms", "mail", "ann/sms");
    }
}

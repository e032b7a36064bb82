package io.tocsin.oncall.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.membership.Ownership;
import io.tocsin.monitor.lane.FixedOwnership;
import io.tocsin.monitor.owner.MemoryDocuments;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.silence.AccountScope;
import io.tocsin.store.MemoryRecords;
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
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class OnCallVerticleTest {
    private static final Instant NOW = Instant.parse("2026-03-02T10:00:00Z");

    private final MemoryDocuments documents = new MemoryDocuments();

    private final TestPorts ports = TestPorts.create();
    private final OnCallRequests requests = ports.onCall.caller();

    private static OnCall onCall() {
        Layer layer = OnCallFixtures.layer(
                List.of("ann", "bob"), LocalDateTime.parse("2026-03-02T09:00"), Duration.ofDays(7), true, List.of());
        Map<String, Rota> rotas = Map.of("oncall", new Rota("oncall", ZoneOffset.UTC, List.of(layer)));
        return new OnCall(Set.of("ann", "bob"), OnCallFixtures.onCallSettings(Map.of(), Map.of(), rotas));
    }

    private JsonObject takeOver() {
        return requests.takeOver(JsonObject.of("for", "1h", "created_by", "bob"), AccountScope.ALL)
                .map(JsonBinder::toJson)
                .await();
    }

    @Test
    void takeoverIsInForceOnAllMembersOnceItIsAnswered(Vertx vertx) {
        FixedOwnership members = new FixedOwnership();
        List<Ownership> views = List.of(members.of("a"), members.of("b"));
        MemoryRecords<RotaOverride> store = new MemoryRecords<>(RotaOverride::id);
        List<OnCall> states = List.of(onCall(), onCall());
        for (int i = 0; i < 2; i++) {
            vertx.deployVerticle(new OnCallVerticle(
                            states.get(i),
                            store,
                            documents,
                            views.get(i),
                            () -> NOW,
                            ports.all.onCall(),
                            Duration.ofMinutes(1)))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
        JsonObject taken = takeOver();
        assertThat(states)
                .allSatisfy(one ->
                        assertThat(one.get().of(null, Set.of("oncall"), NOW)).containsOnlyKeys("bob"));
        store.unreadable = true;
        JsonObject list =
                requests.list(Duration.ofDays(1)).map(JsonBinder::toJson).await();
        JsonObject rota = list.getJsonArray("rotas").getJsonObject(0);
        assertThat(rota.getJsonObject("now").getString("person"))
                .as("also without the store")
                .isEqualTo("bob");
        store.unreadable = false;
        requests.endTakeover(taken.getString("id"), AccountScope.ALL).await();
        assertThat(states)
                .allSatisfy(one ->
                        assertThat(one.get().of(null, Set.of("oncall"), NOW)).containsOnlyKeys("ann"));
    }

    @Test
    void takeoverOrAbsenceThatIsAskedForAgainIsStoredOnce(Vertx vertx) {
        MemoryRecords<RotaOverride> store = new MemoryRecords<>(RotaOverride::id);
        AtomicReference<Instant> now = new AtomicReference<>(NOW);
        OnCall state = onCall();
        vertx.deployVerticle(new OnCallVerticle(
                        state, store, documents, Ownership.alone(null), now::get, ports.all.onCall()))
                .await();

        for (String person : List.of("bob", "bob", "ann", "bob")) {
            now.set(now.get().plusSeconds(5));
            requests.takeOver(JsonObject.of("until", "18:00", "created_by", person), AccountScope.ALL)
                    .await();
        }
        assertThat(store.all()).extracting(RotaOverride::person).containsExactlyInAnyOrder("bob", "ann", "bob");

        for (String until : List.of("18:00", "18:00", "19:00")) {
            now.set(now.get().plusSeconds(5));
            requests.addAbsence(JsonObject.of("until", until, "created_by", "ann"), AccountScope.ALL)
                    .await();
        }
        assertThat(state.get().timeOff().absences()).hasSize(2);
    }

    @Test
    void storedTakeoverIsInForceAndAnsweredThoughItCannotBeReadAgain(Vertx vertx) {
        MemoryRecords<RotaOverride> store = new MemoryRecords<>(RotaOverride::id);
        OnCall state = onCall();
        vertx.deployVerticle(new OnCallVerticle(
                        state, store, documents, Ownership.alone(null), () -> NOW, ports.all.onCall()))
                .await();
        store.unreadable = true;

        takeOver();

        assertThat(state.get().of(null, Set.of("oncall"), NOW)).containsOnlyKeys("bob");
    }

    /** The others tell only members that take part. */
    @Test
    void memberThatBeginsToTakePartReadsTheTakeovers(Vertx vertx) {
        FixedOwnership members = new FixedOwnership();
        MemoryRecords<RotaOverride> store = new MemoryRecords<>(RotaOverride::id);
        OnCall state = onCall();
        vertx.deployVerticle(
                        new OnCallVerticle(state, store, documents, members.of("a"), () -> NOW, ports.all.onCall()))
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        store.save(new RotaOverride("t1", "oncall", "bob", NOW, NOW.plusSeconds(3600), "bob", NOW));

        members.assign("c1", "a");

        await().untilAsserted(() ->
                assertThat(state.get().of(null, Set.of("oncall"), NOW)).containsOnlyKeys("bob"));
    }

    @Test
    void runningMemberFollowsTheRotasOfOneThatStarts(Vertx vertx) {
        FixedOwnership members = new FixedOwnership();
        List<Ownership> views = List.of(members.of("a"), members.of("b"));
        MemoryRecords<RotaOverride> store = new MemoryRecords<>(RotaOverride::id);
        OnCall running = onCall();
        StoredRotas.adopt(running, documents, NOW);
        vertx.deployVerticle(new OnCallVerticle(running, store, documents, views.get(0), () -> NOW, ports.all.onCall()))
                .await();
        Layer alone = OnCallFixtures.layer(
                List.of("ann"), LocalDateTime.parse("2026-03-02T09:00"), Duration.ofDays(7), true, List.of());
        Map<String, Rota> rotas = Map.of("oncall", new Rota("oncall", ZoneOffset.UTC, List.of(alone)));
        OnCall starting = new OnCall(Set.of("ann", "bob"), running.settings().withRotas(rotas));

        StoredRotas.adopt(starting, documents, NOW);
        vertx.deployVerticle(
                        new OnCallVerticle(starting, store, documents, views.get(1), () -> NOW, ports.all.onCall()))
                .await();

        await().untilAsserted(() -> assertThat(running.get().of(null, Set.of("oncall"), NOW.plus(Duration.ofDays(7))))
                .containsOnlyKeys("ann"));
    }

    @Test
    void onlyEventsThatChangeGetAHigherSequence(Vertx vertx) {
        MemoryRecords<RotaOverride> store = new MemoryRecords<>(RotaOverride::id);
        AtomicReference<Instant> now = new AtomicReference<>(NOW);
        vertx.deployVerticle(new OnCallVerticle(
                        onCall(), store, documents, Ownership.alone(null), now::get, ports.all.onCall()))
                .await();

        assertThat(calendar()).contains(event("0302T09", "0302T10", 0), event("0309T09", "0302T10", 0));

        now.set(NOW.plusSeconds(3600));
        takeOver();
        assertThat(calendar())
                .contains(event("0302T09", "0302T11", 1), event("0302T11", "0302T11", 0))
                .contains(event("0309T09", "0302T10", 0));

        now.set(NOW.plusSeconds(3 * 3600));
        String afterTheTakeover = calendar();
        assertThat(afterTheTakeover).contains(event("0302T09", "0302T11", 1), event("0302T11", "0302T11", 0));
        store.unreadable = true;
        assertThat(calendar()).isEqualTo(afterTheTakeover);
    }

    private String calendar() {
        return requests.calendar("oncall", null).await();
    }

    private static String event(String start, String modified, int sequence) {
        return "LAST-MODIFIED:2026%s0000Z\r\nSEQUENCE:%d\r\nDTSTART:2026%s0000Z".formatted(modified, sequence, start);
    }
}

package io.tocsin.monitor.owner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.membership.Ownership;
import io.tocsin.model.ModelFixtures;
import io.tocsin.monitor.lane.ClusterDirectory;
import io.tocsin.monitor.lane.FixedOwnership;
import io.tocsin.monitor.port.SilenceRequests;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.silence.AccountScope;
import io.tocsin.silence.MaintenanceSettings;
import io.tocsin.silence.Silence;
import io.tocsin.silence.Silences;
import io.tocsin.store.MemoryRecords;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Silences while no lane answers how many alerts they match. */
@ExtendWith(VertxExtension.class)
class SilenceVerticleTest {
    private static final String LARGE = "a{1000}b{1000}c{1000}d{1000}e{1000}f{1000}g{1000}".repeat(7);
    private static final Instant NOW = Instant.parse("2026-03-02T10:00:00Z");

    private final TestPorts ports = TestPorts.create();
    private final SilenceRequests silences = ports.silences.caller();
    private final MemoryRecords<Silence> store = new MemoryRecords<>(Silence::id);

    @BeforeEach
    void deploy(Vertx vertx) {
        deploy(vertx, Ownership.alone(null), ports);
    }

    /** Starts a member, and returns the silences that are in force there. */
    private Silences deploy(Vertx vertx, Ownership ownership, TestPorts served) {
        Silences inForce = new Silences(List.of());
        ClusterDirectory directory = new ClusterDirectory(1, Set.of());
        directory.replaceKnown(List.of("default"));
        SilenceVerticle verticle = new SilenceVerticle(
                inForce,
                store,
                directory,
                ownership,
                () -> NOW,
                new SimpleMeterRegistry(),
                served.silences,
                served.queries);
        vertx.deployVerticle(verticle).await();
        return inForce;
    }

    private JsonObject add() {
        return add("for", "1h");
    }

    private JsonObject add(String end, String value) {
        return silences.add(
                        new JsonObject()
                                .put("matchers", JsonArray.of("node=n1"))
                                .put(end, value)
                                .put("created_by", "ann"),
                        AccountScope.ALL)
                .await();
    }

    private JsonObject addWith(List<String> matchers) {
        JsonObject request = JsonObject.of("matchers", new JsonArray(matchers), "for", "1h", "created_by", "ann");
        return silences.add(request, AccountScope.ALL).await();
    }

    @Test
    void largeExpressionsCountTogetherInASilence() {
        assertThatThrownBy(() -> addWith(List.of("a=~" + LARGE, "b=~" + LARGE)))
                .hasMessageContaining("allowed: 60000 in all");
        assertThat(store.stored()).isEmpty();
    }

    @Test
    void storedExpressionsOfAnEarlierReleaseOpenAndLeaveRoomOnlyForSilencesWithoutOne() {
        List<LabelMatcher> large = Collections.nCopies(32, new LabelMatcher("a", LARGE, true, true));
        long fit = Runtime.getRuntime().maxMemory() / 8 / 80 / (32 * 49_000);
        for (int i = 0; i <= fit; i++) {
            store.save(ModelFixtures.silence("old" + i, large, NOW, NOW.plusSeconds(60), "ann", "", NOW));
        }
        assertThat(silences.list().await().getJsonArray("silences")).hasSize((int) fit + 1);

        assertThatThrownBy(() -> addWith(List.of("node=~web-.+"))).hasMessageContaining("their share of the heap");
        assertThat(addWith(List.of("node=~web-1|web-2")).getString("state")).isEqualTo("active");
    }

    @Test
    void storedSilenceIsAnsweredWithoutItsNumberOfAlerts() {
        JsonObject silence = add();

        assertThat(silence.getString("state")).isEqualTo("active");
        assertThat(silence.containsKey("alerts")).isFalse();
        assertThat(store.stored()).extracting(Silence::id).containsExactly(silence.getString("id"));
    }

    @Test
    void storedSilenceIsInForceAndAnsweredThoughItCannotBeReadAgain() {
        store.unreadable = true;

        String id = add().getString("id");

        assertThat(store.stored()).extracting(Silence::id).containsExactly(id);
        assertThat(silences.list().await().getJsonArray("silences"))
                .extracting(one -> ((JsonObject) one).getString("id"))
                .containsExactly(id);
    }

    /** The command line, the page, both HTTP APIs and the bus all ask here. */
    @Test
    void silenceOfAllThatLackALabelNeedsAConfirmation() {
        JsonObject request = new JsonObject()
                .put("matchers", JsonArray.of("instance="))
                .put("for", "1h")
                .put("created_by", "ann");
        assertThatThrownBy(() -> silences.add(request, AccountScope.ALL).await())
                .hasMessageContaining("lacks a label; confirm this with --all");
        assertThat(store.stored()).isEmpty();

        silences.add(request.put("all", true), AccountScope.ALL).await();
        assertThat(store.stored()).hasSize(1);
    }

    @Test
    void endThatCannotBeStoredIsRefused() {
        assertThat(add("ends_at", "9999-12-31T23:59:59Z").getString("ends_at")).isEqualTo("9999-12-31T23:59:59Z");
        assertThatThrownBy(() -> add("ends_at", "+999999999-12-31T23:59:59Z"))
                .isInstanceOfSatisfying(
                        ReplyException.class,
                        refusal -> assertThat(refusal.failureCode()).isEqualTo(Failure.INVALID))
                .hasMessageStartingWith("ends_at: found \"+999999999-12-31T23:59:59Z\"; allowed: times such as ");
    }

    @Test
    void silencesInForceAreListedWhileTheStoreIsUnavailable() {
        String id = add().getString("id");
        store.unreadable = true;

        JsonArray listed = silences.list().await().getJsonArray("silences");

        assertThat(listed).singleElement().satisfies(one -> {
            assertThat(((JsonObject) one).getString("id")).isEqualTo(id);
            assertThat(((JsonObject) one).containsKey("alerts")).isFalse();
        });
    }

    private static JsonObject request() {
        return JsonObject.of("matchers", JsonArray.of("node=n1"), "for", "1h", "created_by", "ann");
    }

    private void storeSilence(String id) {
        store.save(ModelFixtures.silence(
                id, List.of(LabelMatcher.equal("node", id)), NOW, NOW.plusSeconds(60), "ann", "", NOW));
    }

    @Test
    void changeReachesAllMembersWithoutReadingTheOtherSilences(Vertx vertx) {
        FixedOwnership ownership = new FixedOwnership();
        TestPorts first = TestPorts.create();
        deploy(vertx, ownership.of("a"), first);
        Silences second = deploy(vertx, ownership.of("b"), TestPorts.create());
        store.listable = false;

        String id =
                first.silences.caller().add(request(), AccountScope.ALL).await().getString("id");
        assertThat(second.get().isInForce(id, NOW)).isTrue();
        first.silences.caller().expire(id, "bob", AccountScope.ALL).await();
        assertThat(second.get().isInForce(id, NOW)).isFalse();
    }

    @Test
    void olderMemberThatNamesNoSilenceHasAllOfThemRead(Vertx vertx) {
        Silences inForce = deploy(vertx, new FixedOwnership().of("a"), TestPorts.create());
        storeSilence("of-older-member");

        vertx.eventBus().request(Address.MEMBER_SILENCES + "a", "").await();

        assertThat(inForce.get().isInForce("of-older-member", NOW)).isTrue();
    }

    @Test
    void silenceThatThisMemberHasNotSeenIsEndedByTheBeginningOfItsId() {
        storeSilence("0123456789abcdef");

        assertThat(silences.expire("01234567", "bob", AccountScope.ALL).await().getString("state"))
                .isEqualTo("expired");
    }

    private JsonObject edit(String id, String changes) {
        return silences.edit(id, new JsonObject(changes).put("created_by", "bob"), AccountScope.ALL)
                .await();
    }

    @Test
    void editReachesAnotherMemberWithoutAGapAlsoIfItsClockIsBehind(Vertx vertx) {
        FixedOwnership ownership = new FixedOwnership();
        TestPorts first = TestPorts.create();
        deploy(vertx, ownership.of("a"), first);
        Silences second = deploy(vertx, ownership.of("b"), TestPorts.create());
        Instant begin = NOW.minusSeconds(600);
        store.save(ModelFixtures.silence(
                "s", List.of(LabelMatcher.equal("node", "n1")), begin, NOW.plusSeconds(60), "ann", "disks", begin));
        SilenceRequests member = first.silences.caller();

        member.edit("s", JsonObject.of("extend", true, "for", "1h", "created_by", "bob"), AccountScope.ALL)
                .await();
        assertThat(second.get().silences())
                .containsExactly(new Silence(
                        "s",
                        List.of(LabelMatcher.equal("node", "n1")),
                        begin,
                        NOW.plusSeconds(3660),
                        "bob",
                        "disks",
                        NOW,
                        List.of(),
                        begin,
                        null));

        member.edit("s", JsonObject.of("matchers", JsonArray.of("node=~n1|n2"), "created_by", "cem"), AccountScope.ALL)
                .await();
        for (Instant at : List.of(NOW.minusNanos(1), NOW, NOW.plusSeconds(3659))) {
            assertThat(second.stored()).filteredOn(one -> one.active(at)).hasSize(1);
        }
        assertThat(second.find("s").orElseThrow().earlyEnd().by()).isEqualTo("cem");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            {"matchers": ["instance="]}             ; confirm this with --all
            {"matchers": ["node=~("]}               ; matchers:
            {"until": "2026-03-02T09:00:00Z"}       ; is not after the present time
            {"for": "1h", "until": "18:00"}         ; for: cannot be combined with until
            {"extend": true}                        ; for: is missing
            {"extend": "yes", "for": "5m"}          ; allowed: true or false
            {"extend": true, "until": "10:30"}      ; lasts until 2026-03-02 11:00 UTC already
            {"from": "22:00", "for": "3h"}          ; the silence has begun
            """)
    void refusedEditChangesNothing(String changes, String reason) {
        String id = add().getString("id");
        List<Silence> before = store.stored();

        assertThatThrownBy(() -> edit(id, changes))
                .isInstanceOfSatisfying(
                        ReplyException.class,
                        refusal -> assertThat(refusal.failureCode()).isEqualTo(Failure.INVALID))
                .hasMessageContaining(reason);
        assertThat(store.stored()).isEqualTo(before);
    }

    @Test
    void editDoesNotBringBackASilenceThatAColleagueEndsMeanwhile() {
        String id = add().getString("id");
        store.beforeSaving = () -> store.save(store.stored().get(0).endedBy("cem", NOW));

        assertThatThrownBy(() -> edit(id, "{\"for\": \"2h\"}")).hasMessageContaining("has just changed");
        assertThatThrownBy(() -> edit(id, "{\"for\": \"2h\"}"))
                .hasMessageStartingWith("cem has ended or replaced this silence");
        assertThat(store.stored()).noneMatch(one -> one.active(NOW));
    }

    @Test
    void expiringASilenceThatHasRunOutSaysSo() {
        Instant begin = NOW.minusSeconds(600);
        store.save(ModelFixtures.silence(
                "s", List.of(LabelMatcher.equal("node", "n1")), begin, NOW.minusSeconds(60), "ann", "disks", begin));

        assertThat(silences.expire("s", "bob", AccountScope.ALL).await().encode())
                .contains("this silence has run out at");
    }

    @Test
    void silenceThatHasRunOutIsExtendedFromNowByANewOne() {
        Instant begin = NOW.minusSeconds(600);
        store.save(ModelFixtures.silence(
                "s", List.of(LabelMatcher.equal("node", "n1")), begin, NOW.minusSeconds(60), "ann", "disks", begin));

        assertThat(edit("s", "{\"extend\": true, \"for\": \"1h\"}").getInstant("ends_at"))
                .isEqualTo(NOW.plusSeconds(3600));
        assertThat(store.stored()).extracting(Silence::startsAt).containsExactly(begin, NOW);
    }

    @Test
    void maintenanceWindowIsNeitherEditedNorEnded(Vertx vertx) {
        TestPorts served = TestPorts.create();
        MaintenanceSettings window = new MaintenanceSettings(
                "backup",
                Set.of(DayOfWeek.MONDAY),
                LocalTime.MIN,
                LocalTime.NOON,
                ZoneOffset.UTC,
                List.of(LabelMatcher.equal("node", "n1")),
                "",
                null);
        deploy(vertx, Ownership.alone(null), served).replaceWindows(List.of(window), NOW);
        SilenceRequests member = served.silences.caller();

        assertThatThrownBy(
                        () -> member.edit("backup", request(), AccountScope.ALL).await())
                .hasMessageStartingWith("backup is a maintenance window");
        assertThatThrownBy(
                        () -> member.expire("backup", "bob", AccountScope.ALL).await())
                .hasMessageStartingWith("backup is a maintenance window");
    }

    @Test
    void concurrentClientsDoNotGetPastTheLimit() {
        for (int i = 0; i < 9997; i++) {
            storeSilence("s" + i);
        }

        List<Future<JsonObject>> answers = Stream.generate(() -> silences.add(request(), AccountScope.ALL))
                .limit(8)
                .toList();
        Future.join(answers).otherwiseEmpty().await();

        assertThat(store.stored()).hasSize(10_000);
        assertThat(answers)
                .filteredOn(Future::failed)
                .hasSize(5)
                .allSatisfy(answer ->
                        assertThat(answer.cause()).hasMessageStartingWith("there are 10000 silences already"));
    }
}

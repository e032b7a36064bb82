package io.tocsin.oncall.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.monitor.lane.FixedOwnership;
import io.tocsin.monitor.owner.MemoryDocuments;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.platform.call.Refusals;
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
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two members with a weekly rota of ann, bob and cem. Ann's week began on 16 March, and the clocks change in bob's. */
@ExtendWith(VertxExtension.class)
class SwapTest {
    private static final ZoneId VIENNA = ZoneId.of("Europe/Vienna");
    private static final Instant NOW = Instant.parse("2026-03-18T10:00:00Z");
    private static final String REGULAR = "ann bob cem ann bob";

    private final MemoryRecords<RotaOverride> store = new MemoryRecords<>(RotaOverride::id);
    private final List<OnCall> members = List.of(onCall(), onCall());
    private final TestPorts ports = TestPorts.create();
    private final OnCallRequests requests = ports.onCall.caller();

    private static OnCall onCall() {
        Layer layer = OnCallFixtures.layer(
                List.of("ann", "bob", "cem"),
                LocalDateTime.parse("2026-03-16T09:00"),
                Duration.ofDays(7),
                true,
                List.of());
        Layer alone = OnCallFixtures.layer(List.of("dora"), layer.first(), Duration.ofDays(7), true, List.of());
        Map<String, Rota> rotas = Map.of(
                "db", new Rota("db", VIENNA, List.of(layer)), "manager", new Rota("manager", VIENNA, List.of(alone)));
        return new OnCall(
                Set.of("ann", "bob", "cem", "dora"), OnCallFixtures.onCallSettings(Map.of(), Map.of(), rotas));
    }

    @BeforeEach
    void start(Vertx vertx) {
        FixedOwnership ownership = new FixedOwnership();
        MemoryDocuments documents = new MemoryDocuments();
        var views = List.of(ownership.of("a"), ownership.of("b"));
        for (int i = 0; i < 2; i++) {
            vertx.deployVerticle(new OnCallVerticle(
                                    members.get(i),
                                    store,
                                    documents,
                                    views.get(i),
                                    () -> NOW,
                                    ports.all.onCall(),
                                    Duration.ofMinutes(1))
                            .inZone(() -> VIENNA))
                    .await();
        }
    }

    private JsonObject swap(String fields) {
        return requests.swap(new JsonObject("{" + fields + "}").put("created_by", "ann"), AccountScope.ALL)
                .map(JsonBinder::toJson)
                .await();
    }

    /** Who is on call on this and the next four Wednesdays, on both members. */
    private void assertWeeks(String people) {
        assertThat(members)
                .allSatisfy(member -> assertThat(IntStream.range(0, 5)
                                .mapToObj(week -> member.get().person("db", NOW.plus(Duration.ofDays(7L * week))))
                                .collect(Collectors.joining(" ")))
                        .isEqualTo(people));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "with": "bob"                                               | ann ann cem bob bob
            "with": "cem", "person": "Bob"                              | ann cem bob ann bob
            "with": "bob", "give": "2026-03-18", "take": "2026-04-15"   | bob bob cem ann ann
            "with": "bob", "give": "11:00", "take": "2026-03-30 08:59"  | bob ann cem ann bob
            "with": "cem", "give": {"until": "2026-03-19"}, "take": {"from": "2026-04-01", "until": "2026-04-01"} | cem bob ann ann bob
            """)
    void swapIsInForceOnAllMembersUntilItIsUndone(String fields, String weeks) {
        JsonObject swap = swap(fields);
        assertWeeks(weeks);
        requests.undoSwap(swap.getString("id").substring(0, 8), AccountScope.ALL)
                .await();
        assertWeeks(REGULAR);
    }

    @Test
    void shiftsBeginAndEndAtTheHandOverAcrossAChangeOfSummerTime() {
        swap("\"with\": \"bob\"");
        assertThat(store.stored())
                .extracting(one -> one.person() + " " + one.startsAt() + " " + one.endsAt())
                .containsExactly(
                        "ann 2026-03-23T08:00:00Z 2026-03-30T07:00:00Z",
                        "bob 2026-04-06T07:00:00Z 2026-04-13T07:00:00Z");
    }

    @Test
    void weekThatWasSwappedIsSwappedOnByItself() {
        swap("\"with\": \"bob\"");
        // ann now has two weeks in a row, and the clock has not moved
        String second = swap("\"with\": \"cem\"").getString("id");
        assertWeeks("ann cem ann bob bob");
        requests.undoSwap(second, AccountScope.ALL).await();
        assertWeeks("ann ann cem bob bob");
    }

    @Test
    void swapIsRefusedIfAnotherMemberHasJustChangedOneOfItsShifts() {
        Instant tuesday = Instant.parse("2026-03-24T08:00:00Z");
        store.beforeSaving = () -> store.save(
                new RotaOverride("other", "db", "cem", tuesday, tuesday.plus(Duration.ofDays(2)), "cem", NOW));
        assertThatThrownBy(() -> swap("\"with\": \"bob\"")).hasMessageContaining("nothing was swapped");
        assertThat(store.stored()).extracting(RotaOverride::id).containsExactly("other");
    }

    @Test
    void nothingChangesWithoutTheStore() {
        store.beforeSaving = () -> store.unavailable = true;
        assertThatThrownBy(() -> swap("\"with\": \"bob\"")).isNotNull();
        assertThat(store.stored()).isEmpty();
        assertWeeks(REGULAR);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "with": "ann"                                    | 400 | with: found ann on both sides
            "with": "eve"                                    | 400 | with: "eve" is not in oncall.people; allowed:
            "person": "bob"                                  | 400 | with: expected 1 to 256 characters
            "with": "dora"                                   | 400 | rota: is missing; there are
            "with": "bob", "give": "soon"                    | 400 | give: found "soon"; allowed: times such as
            "with": "bob", "give": {"untill": "2026-03-19"}  | 400 | allowed: the key until
            "with": "bob", "give": {"until": "2026-03-01"}   | 400 | give.until: 2026-03-02 00:00 CET is not between
            "with": "dora", "rota": "db"                     | 409 | dora has no coming shift in db
            "with": "bob", "take": "2026-04-01"              | 409 | at "2026-04-01"; the next one begins 2026-03-23 09:00 CET
            "with": "bob", "give": "2026-02-25"              | 409 | give: ann has no present or coming shift in db
            "with": "bob", "give": {"until": "2026-03-24"}   | 409 | bob is on call in db at 2026-03-23 09:00 CET, not ann
            "with": "ann", "person": "dora", "rota": "manager", "give": "2026-04-01" | 409 | does not end within a year
            """)
    void wrongSwapIsRefusedWithTheReason(String fields, int status, String reason) {
        assertThatThrownBy(() -> swap(fields))
                .hasMessageContaining(reason)
                .satisfies(fault -> assertThat(Refusals.code(fault)).isEqualTo(status));
        assertThat(store.stored()).isEmpty();
    }
}

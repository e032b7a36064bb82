package io.tocsin.oncall.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.monitor.owner.MemoryDocuments;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.Shift;
import io.tocsin.store.RotaLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rotas as they are written, through starts with the same store. */
@Slow
class StoredRotasTest {
    private static final Instant MONDAY = Instant.parse("2026-03-02T09:00:00Z");

    /** In the third week. */
    private static final Instant WEDNESDAY = Instant.parse("2026-03-18T12:00:00Z");

    private static final Set<String> RECEIVERS = Set.of("ann", "bob", "cat", "dan", "eve", "fay", "zoë");

    @TempDir
    Path folder;

    private final MemoryDocuments store = new MemoryDocuments();
    private Set<String> receivers = RECEIVERS;

    private OnCallSettings settings(String rota) throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"), "oncall: {zone: UTC, rotas: {oncall: {" + rota + "}}}");
        return ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .onCall();
    }

    private OnCall start(String rota, Instant now) throws Exception {
        OnCall onCall = new OnCall(receivers, settings(rota));
        StoredRotas.adopt(onCall, store, now).toCompletableFuture().join();
        // as a member that only reads the store
        OnCall other = new OnCall(receivers, settings("people: [fay]"));
        other.replace(new StoredRotas(store.read(RotaLookup.ROTAS)).rotas());
        assertThat(other.settings()).isEqualTo(onCall.settings());
        return onCall;
    }

    private String announced(String rota, Instant now) throws Exception {
        OnCallSettings settings = settings(rota);
        return new StoredRotas(store.read(RotaLookup.ROTAS))
                .differences(settings.rotas().values(), new Recipients(receivers, settings, List.of()), now)
                .get("oncall");
    }

    private static List<Shift> shifts(OnCall onCall, Instant from) {
        return onCall.get().schedules().get("oncall").between(from, from.plus(Duration.ofDays(200)));
    }

    private static String people(OnCall onCall, Instant from, int shifts) {
        return shifts(onCall, from).stream()
                .map(Shift::person)
                .filter(Objects::nonNull)
                .limit(shifts)
                .collect(Collectors.joining(" "));
    }

    private static String weekly(String people) {
        return "people: [" + people + "], from: 2026-03-02";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            people: [ann, bob, cat, dan, eve, fay, zoë], every: 1d, restrict: mon-fri 09:00-17:00 | ann bob cat dan eve fay zoë ann
            people: [ann, bob], every: 12h, restrict: 22:00-06:00                                 | ann bob ann bob ann bob ann bob
            people: [ann, bob, cat], every: 4h, restrict: 09:00-17:00                             | ann bob cat ann bob cat ann bob
            people: [ann, bob, cat], every: 1d, restrict: "sat,sun 09:00-21:00"                   | ann bob cat ann bob cat ann bob
            people: [ann, bob], every: 12h, restrict: 20:00-08:00                                 | ann ann bob bob ann ann bob bob
            people: [ann, bob], every: 1w, restrict: mon-fri 09:00-17:00                          | ann ann ann ann ann bob bob bob
            """)
    void turnsAreCountedThroughTheHours(String rota, String expected) throws Exception {
        assertThat(people(start(rota + ", from: 2026-03-02", MONDAY), MONDAY, 8))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            handover: first mon 09:00                    | 2026-04-06T09:00:00Z 2026-05-04T09:00:00Z
            handover: Last Friday 17:00, every: 2mo      | 2026-03-27T17:00:00Z 2026-05-29T17:00:00Z
            every: 1mo                                   | 2026-04-01T09:00:00Z 2026-05-01T09:00:00Z
            every: 1mo, from: 2026-01-31                 | 2026-03-31T09:00:00Z 2026-04-30T09:00:00Z
            """)
    void handOverCanFollowTheCalendar(String keys, String expected) throws Exception {
        List<Shift> shifts = shifts(start("people: [ann, bob], " + keys, MONDAY), MONDAY);
        assertThat(shifts.get(0).to() + " " + shifts.get(1).to()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ann, bob, cat      | ann, bob, cat, dan      | cat dan ann bob cat
            ann, bob, cat      | dan, ann, bob, cat      | cat dan ann bob cat
            ann, bob, cat      | ann, dan, bob, cat      | cat ann dan bob cat
            ann, bob, cat      | bob, cat                | cat bob cat bob cat
            ann, bob, cat      | bob, ann                | cat ann bob ann bob
            ann, bob, cat      | cat, bob, ann           | cat bob ann cat bob
            ann, bob, cat      | dan, eve                | cat dan eve dan eve
            ann, bob, ann, cat | ann, bob, ann, dan, cat | ann dan cat ann bob
            """)
    void changeOfPeopleLeavesTheRunningShiftAlone(String before, String after, String expected) throws Exception {
        List<Shift> past = shifts(start(weekly(before), MONDAY), MONDAY).subList(0, 3);

        OnCall changed = start(weekly(after), WEDNESDAY);

        assertThat(people(changed, WEDNESDAY, 5)).isEqualTo(expected);
        assertThat(shifts(changed, MONDAY).subList(0, 3)).isEqualTo(past);
        Instant later = WEDNESDAY.plus(Duration.ofDays(100));
        assertThat(announced(weekly(after), later)).isNull();
        assertThat(shifts(start(weekly(after), later), later)).isEqualTo(shifts(changed, later));
    }

    @Test
    void changeSaysWhoComesInsteadOfWhom() throws Exception {
        assertThat(announced(weekly("ann, bob, cat"), MONDAY)).isNull();
        start(weekly("ann, bob, cat"), MONDAY);

        assertThat(announced(weekly("ann, bob, cat, dan"), WEDNESDAY))
                .isEqualTo("cat keeps the running shift; then dan instead of ann from Mon 2026-03-23 09:00, ann instead"
                        + " of bob from Mon 2026-03-30 09:00, bob instead of cat from Mon 2026-04-06 09:00, and so on"
                        + " (UTC)");
        receivers = Set.of("ann", "bob");
        assertThat(announced(weekly("ann, bob"), WEDNESDAY)).startsWith("ann instead of cat at once, ");
    }

    @Test
    void changeThatIsTakenBackInTheSameShiftLeavesNoTrace() throws Exception {
        List<Shift> planned = shifts(start(weekly("ann, bob, cat"), MONDAY), MONDAY);
        start(weekly("dan, ann, bob"), WEDNESDAY);

        assertThat(shifts(start(weekly("ann, bob, cat"), WEDNESDAY.plusSeconds(60)), MONDAY))
                .isEqualTo(planned);
    }

    @Test
    void layerGoesOnWhenAnotherIsPutBeforeItAndItsHandOverMoves() throws Exception {
        start("people: [ann, bob, cat], handover: mon 09:00", MONDAY);
        String onCall = people(start("people: [ann, bob, cat], handover: mon 09:00", WEDNESDAY), WEDNESDAY, 1);

        OnCall changed =
                start("layers: [{people: [eve]}, {people: [ann, bob, cat, dan], handover: fri 16:00}]", WEDNESDAY);

        assertThat(shifts(changed, WEDNESDAY).get(0))
                .isEqualTo(new Shift(onCall, WEDNESDAY, Instant.parse("2026-03-20T16:00:00Z")));
    }

    @Test
    void anotherFirstDateCountsAfresh() throws Exception {
        start(weekly("ann, bob, cat"), MONDAY);

        assertThat(people(start("people: [ann, bob, cat], from: 2026-03-16", WEDNESDAY), WEDNESDAY, 3))
                .isEqualTo("ann bob cat");
    }

    /** Earlier versions had cat on call on each Wednesday and eve on each Friday; fay and zoë never. */
    @ParameterizedTest
    @CsvSource({"2026-03-18T12:00:00Z, cat dan eve fay zoë ann", "2026-03-22T12:00:00Z, fay zoë ann bob cat dan"})
    void upgradeLeavesTheRunningShiftAlone(Instant now, String expected) throws Exception {
        String rota = weekly("ann, bob, cat, dan, eve, fay, zoë") + ", every: 1d, restrict: mon-fri 09:00-17:00";
        store.update(RotaLookup.ROTAS, none -> RotaLookup.OF_EARLIER_VERSION);
        assertThat(announced(rota, now)).contains("fay instead of ann from Mon 2026-03-23 09:00");

        assertThat(people(start(rota, now), now, 6)).isEqualTo(expected);
        assertThat(people(start(rota, now.plusSeconds(60)), now, 6)).isEqualTo(expected);
    }
}

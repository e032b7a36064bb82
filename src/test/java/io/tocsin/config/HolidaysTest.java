package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.cli.run.check.ReferenceCheck;
import io.tocsin.cli.run.check.RotaCheck;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.Schedule;
import io.tocsin.oncall.service.OnCallJson;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.silence.MaintenanceSettings;
import io.tocsin.silence.SilenceIndex;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The holiday is Thursday, 14 May 2026. */
class HolidaysTest {
    private static final String HOLIDAY = "holidays: [2026-05-14]\n";
    private static final Instant MARCH = Instant.parse("2026-03-02T00:00:00Z");

    @TempDir
    Path folder;

    private LoadedConfig load(String yaml) throws Exception {
        String people = "receivers: {ann: {type: log}, bob: {type: log}, eve: {type: log}}\n";
        return ConfigLoader.load(
                Files.writeString(folder.resolve("tocsin.yaml"), yaml + people), Map.of(), Map.of(), Overrides.NONE);
    }

    private static String rota(String layers) {
        return "oncall: {rotas: {oncall: {layers: [" + layers + "]}}}\n";
    }

    private Schedule schedule(String yaml) throws Exception {
        return ReferenceCheck.recipients(load(yaml)).schedules().get("oncall");
    }

    private static Instant may(String dayAndHour) {
        return Instant.parse("2026-05-" + dayAndHour + ":00:00Z");
    }

    @Test
    void dateMovesNoOtherShift() throws Exception {
        String days = rota("{people: [ann, bob, eve], every: 1d, restrict: 'mon-fri 09:00-17:00'}");
        Schedule usual = schedule(days);
        Schedule actual = schedule(HOLIDAY + days);
        assertThat(usual.at(may("14T12"))).isNotNull();
        assertThat(actual.at(may("14T12"))).isNull();
        assertThat(actual.between(MARCH, may("14T00"))).isEqualTo(usual.between(MARCH, may("14T00")));
        assertThat(actual.between(may("15T00"), may("31T00"))).isEqualTo(usual.between(may("15T00"), may("31T00")));
    }

    @Test
    void shiftThatCrossesMidnightBelongsToTheDayOnWhichItBegins() throws Exception {
        Schedule nights = schedule(
                HOLIDAY
                        + rota(
                                "{people: [ann], restrict: 'mon-fri 22:00-06:00'}, {people: [bob], restrict: 'sat,sun 22:00-06:00'}"));
        assertThat(List.of("13T23", "14T05", "14T23", "15T05", "15T23").stream().map(at -> nights.at(may(at))))
                .containsExactly("ann", "ann", "bob", "bob", "ann");
    }

    @Test
    void layerForHolidaysIsFoundWeeksBeforeTheNextHandOver() throws Exception {
        Schedule schedule = schedule(
                HOLIDAY + rota("{people: [ann], every: 12mo}, {people: [eve], every: 12mo, restrict: holiday}"));
        assertThat(schedule.between(MARCH, may("31T00")))
                .extracting(shift -> shift.person() + " until " + shift.to())
                .containsExactly("ann until " + may("14T00"), "eve until " + may("15T00"), "ann until " + may("31T00"));
    }

    @Test
    void checkNamesTheGapThatADateOpens() throws Exception {
        String layers = "{people: [ann], restrict: ['mon-fri 06:00-22:00', 'sun-fri 22:00-06:00', sat]}";
        String whole = rota(layers + ", {people: [bob], restrict: 'sun 00:00-22:00'}");
        assertThat(RotaCheck.gaps(load(HOLIDAY + whole), MARCH)).isEmpty();
        String open = rota(
                "{people: [ann], restrict: 'mon-fri 06:00-06:00'}, {people: [bob], restrict: ['sat,sun', 'mon 00:00-06:00']}");
        assertThat(RotaCheck.gaps(load(open), MARCH)).isEmpty();
        assertThat(RotaCheck.gaps(load(HOLIDAY + open), MARCH))
                .singleElement()
                .asString()
                .contains(
                        "tocsin.yaml:1:",
                        "the holiday 2026-05-14 leaves no one on call in oncall from Fri 2026-05-15 00:00 to Fri 2026-05-15 06:00");
    }

    @Test
    void windowGoesByTheRealWeekdayAndMayNameHolidays() throws Exception {
        List<MaintenanceSettings> windows = load(HOLIDAY + """
                        maintenance:
                          a: {days: [thu], from: "01:00", until: "02:00", matchers: [node=a]}
                          b: {days: [sun], from: "01:00", until: "02:00", matchers: [node=b]}
                          c: {days: [holiday], from: "01:00", until: "02:00", matchers: [node=c]}
                        """).settings().maintenance();
        assertThat(windows)
                .extracting(one -> one.next(may("13T12")).from())
                .containsExactly(may("14T01"), may("17T01"), may("14T01"));
        assertThat(windows.get(2).next(may("15T00"))).isNull();
        assertThat(SilenceIndex.of(List.of(), windows).nextStart(may("15T00"))).isEqualTo(may("17T01"));
    }

    @Test
    void recordingKeepsDatesAndHours() throws Exception {
        OnCallSettings settings = load(HOLIDAY + rota("{people: [eve], restrict: 'sat,holiday 08:00-12:00'}"))
                .settings()
                .onCall();
        OnCallSettings read =
                OnCallJson.settings(JsonBinder.decode(JsonBinder.encode(OnCallJson.of(settings)), OnCallJson.class));
        assertThat(List.of(read.holidays(), read.rotas())).isEqualTo(List.of(settings.holidays(), settings.rotas()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"12-25", "2026-02-30", "25.12.2026", "'+999999999-12-31'"})
    void otherTextsAreRefused(String text) {
        assertThat(catchThrowableOfType(ConfigProblems.class, () -> load("holidays: [" + text + "]\n"))
                        .problems())
                .singleElement()
                .asString()
                .contains("tocsin.yaml:1:", "is not a date; write each day with its year");
    }
}

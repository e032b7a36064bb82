package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.model.Severity;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.OnCallSettings.Hours;
import io.tocsin.oncall.PersonSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnCallConfigTest {
    private static final String RECEIVERS =
            "receivers: {ann-phone: {type: log}, ann-mail: {type: log}, bob: {type: log}}\n";

    private static final String PHONE =
            "phone: {account_sid: AC00000000000000000000000000000000, auth_token: x, from: \"+15551234567\", link: none}\n";

    @TempDir
    Path folder;

    private LoadedConfig load(String text) throws Exception {
        Path file = folder.resolve("tocsin.yaml");
        Files.writeString(file, RECEIVERS + text);
        return ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE);
    }

    @Test
    void testedRotaWarnsOfANightInUtcUnlessAZoneIsNamed() throws Exception {
        String rota = "oncall: {rotas: {oncall: {people: [bob], test_page: true}}}\n";
        assertThat(load(rota).warnings()).singleElement().asString().contains("test_page", "set time_zone");
        assertThat(load("time_zone: UTC\n" + rota).warnings()).isEmpty();
    }

    @Test
    void nightOfSomebodyWhoNamesNoZoneIsInThatOfTheirReceiver() throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), """
                time_zone: Europe/Vienna
                receivers:
                  bob: {type: webhook, preset: ntfy, url: "https://h/bob", time_zone: America/New_York}
                  far: {type: webhook, preset: ntfy, url: "https://h/far", time_zone: Asia/Tokyo}
                oncall:
                  people: {ann: {receivers: [far]}, cy: {receivers: [far], time_zone: Europe/Lisbon}, dee: {receivers: [log]}}
                  rotas: {oncall: {people: [ann, bob, cy, dee], test_page: true}}
                """);
        OnCall onCall = new OnCall(
                Set.of("bob", "far", "log"),
                ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                        .settings()
                        .onCall());
        assertThat(List.of("ann", "bob", "cy", "dee"))
                .map(person -> onCall.night(person).zone().getId())
                .containsExactly("Asia/Tokyo", "America/New_York", "Europe/Lisbon", "Europe/Vienna");
    }

    @Test
    void problemsNumberLayersAsTheyAreListed() {
        ConfigProblems problems = catchThrowableOfType(
                ConfigProblems.class,
                () -> load("oncall: {rotas: {o: {layers: [bob, {people: [bob], restrict: someday}]}}}"));
        assertThat(problems.problems())
                .extracting(ConfigProblem::toString)
                .satisfiesExactly(
                        first -> assertThat(first).contains("oncall.rotas.o.layers.1: expected keys"),
                        second -> assertThat(second).contains("oncall.rotas.o.layers.2.restrict: \"someday\""));
    }

    @Test
    void personWithAMistakeInOneWayKeepsTheOthers() throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"), "oncall: {people: {ann: {ways: [push after 1m every 10m, fax]}}}");
        Settings settings = ConfigLoader.loadValidParts(file, Map.of(), Map.of(), Overrides.NONE)
                .settings();
        assertThat(settings.onCall().people().get("ann"))
                .containsExactly(new Contact("ann/push", Duration.ofMinutes(1), Duration.ofMinutes(10), null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            22:00-07:00 | 2026-03-02T20:59:59Z |
            22:00-07:00 | 2026-03-02T21:00:00Z | 2026-03-03T06:00:00Z
            22:00-07:00 | 2026-03-03T05:59:59Z | 2026-03-03T06:00:00Z
            22:00-07:00 | 2026-03-03T06:00:00Z |
            22:00-07:00 | 2026-03-28T22:00:00Z | 2026-03-29T05:00:00Z
            22:00-02:30 | 2026-10-24T22:00:00Z | 2026-10-25T01:30:00Z
            9:00-24:00  | 2026-03-02T12:00:00Z | 2026-03-02T23:00:00Z
            12:00-14:00 | 2026-03-02T14:00:00Z |
            """)
    void quietHoursFollowTheWallClockOfThePerson(String hours, Instant at, Instant end) throws Exception {
        LoadedConfig loaded =
                load("oncall: {people: {ann: {time_zone: Europe/Vienna, quiet_hours: \"" + hours + "\"}}}");
        assertThat(loaded.settings()
                        .onCall()
                        .personSettings()
                        .get("ann")
                        .quietHours()
                        .endAfter(at))
                .isEqualTo(end);
    }

    @Test
    void peopleAndLayersAreRead() throws Exception {
        LoadedConfig loaded = load("""
                rules: {zone: Europe/Vienna}
                oncall:
                  people:
                    ann: {receivers: [ann-phone, ann-mail after 5m]}
                  rotas:
                    oncall:
                      layers:
                        - {people: [ann, bob], every: 1w, handover: "mon 08:30", from: 2026-12-21}
                        - {people: bob, every: 1d, restrict: "mon-fri 09:00-17:00"}
                        - {people: [ann], every: 12h, restrict: ["fri-sun", "wed 22:00-24:00"]}
                    manager: {people: [bob]}
                """);
        assertThat(loaded.warnings()).isEmpty();
        OnCallSettings onCall = loaded.settings().onCall();
        assertThat(onCall.people())
                .containsExactly(Map.entry(
                        "ann",
                        List.of(
                                new Contact("ann-phone", Duration.ZERO),
                                new Contact("ann-mail", Duration.ofMinutes(5)))));
        assertThat(onCall.rotas().get("oncall").zone()).isEqualTo(ZoneId.of("Europe/Vienna"));
        LocalDateTime anyMonday = LocalDateTime.parse("2024-01-01T09:00");
        assertThat(onCall.rotas().get("oncall").layers())
                .containsExactly(
                        OnCallFixtures.layer(
                                List.of("ann", "bob"),
                                LocalDateTime.parse("2026-12-21T08:30"),
                                Duration.ofDays(7),
                                true,
                                List.of()),
                        OnCallFixtures.layer(
                                List.of("bob"),
                                anyMonday,
                                Duration.ofDays(1),
                                false,
                                List.of(new Hours(
                                        EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY),
                                        LocalTime.of(9, 0),
                                        LocalTime.of(17, 0),
                                        false))),
                        OnCallFixtures.layer(
                                List.of("ann"),
                                anyMonday,
                                Duration.ofHours(12),
                                false,
                                List.of(
                                        new Hours(
                                                EnumSet.range(DayOfWeek.FRIDAY, DayOfWeek.SUNDAY),
                                                LocalTime.MIDNIGHT,
                                                LocalTime.MIDNIGHT,
                                                false),
                                        new Hours(
                                                EnumSet.of(DayOfWeek.WEDNESDAY),
                                                LocalTime.of(22, 0),
                                                LocalTime.MIDNIGHT,
                                                false))));
        assertThat(onCall.rotas().get("manager").layers())
                .containsExactly(OnCallFixtures.layer(List.of("bob"), anyMonday, Duration.ofDays(7), false, List.of()));
    }

    @Test
    void namesMayHaveAnyLetter() throws Exception {
        Path file = Files.writeString(folder.resolve("letters.yaml"), """
                receivers: {zoë-phone: {type: log}, 李明: {type: log}}
                oncall: {people: {zoë: {receivers: [zoë-phone]}}, rotas: {büro: {people: [zoë, 李明]}}}
                """);
        LoadedConfig loaded = ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE);
        assertThat(loaded.warnings()).isEmpty();
        assertThat(loaded.settings().onCall().rotas()).containsOnlyKeys("büro");
    }

    @Test
    void maintenanceEndsAtMidnightAsHoursDo() throws Exception {
        LoadedConfig loaded =
                load("maintenance: {m: {from: \"22:00\", until: \"24:00\", message: backup, matchers: [node=n1]}}");
        assertThat(loaded.settings().maintenance().get(0).comment()).isEqualTo("backup");
        assertThat(loaded.settings().maintenance().get(0).to()).isEqualTo(LocalTime.MIDNIGHT);
    }

    @Test
    void receiverTakesOverTheKeysOfAnother() throws Exception {
        Path secret = Files.writeString(folder.resolve("secret"), "x");
        Path file = folder.resolve("like.yaml");
        Files.writeString(file, """
                receivers:
                  bob: {like: ann, to: [bob@example.org]}
                  ann: {like: mail, to: [ann@example.org], password_file: %s}
                  mail: {server: "smtp.example.org:587", from: t@example.org, to: [all@example.org], user: t, password: p,
                         routed_like: slack}
                """.formatted(secret));
        Settings settings =
                ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE).settings();
        assertThat(settings.receivers()).extracting(ReceiverSettings::type).containsOnly("log", "mail");
        assertThat(settings.receivers().get(1).toString()).contains("smtp.example.org", "bob@example.org");
        assertThat(settings.onCall().routedLike()).containsExactly(Map.entry("mail", "slack"));
    }

    @Test
    void personIsNotifiedByTheReceiversWithoutAMistake() throws Exception {
        Path file = folder.resolve("tocsin.yaml");
        Files.writeString(
                file,
                RECEIVERS + "oncall: {people: {ann: {receivers: [ann-phone, ann-mail after 5 min, bob after 2h]}}}");
        Settings settings = ConfigLoader.loadValidParts(file, Map.of(), Map.of(), Overrides.NONE)
                .settings();
        assertThat(settings.onCall().people())
                .containsExactly(Map.entry("ann", List.of(new Contact("ann-phone", Duration.ZERO))));
        assertThat(settings.mistakes()).anyMatch(line -> line.contains("\"ann-mail after 5 min\" is not a receiver"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            people: {ann: {receivers: [ann-fone]}}                     | people.ann.receivers: names ann-fone, which is not a receiver; did you mean ann-phone?
            people: {ann: {}}                                          | people.ann.receivers: is empty, so ann is not notified
            people: {ann: {ways: [push, call]}}                        | people.ann.ways: names call, which is not used, as the section phone does not set it up
            people: {ann: {ways: [push], phone: "+436601234567"}}      | people.ann.phone: has no effect without the section phone
            rotas: {oncall: {people: [cid]}}                           | rotas.oncall.people: names cid, who is not under oncall.people and is not notified
            rotas: {bob: {people: [bob]}}                              | rotas.bob: is also the name of a receiver, which takes precedence in rules; choose another name
            """)
    void whatReachesNoOneIsAWarning(String text, String warning) throws Exception {
        assertThat(load("oncall: {" + text + "}").warnings())
                .singleElement()
                .asString()
                .contains("oncall." + warning);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            people: {ann: {receivers: [ann-phone soon]}}               | people.ann.receivers: "ann-phone soon" is not a receiver; write its name, or NAME after 5m
            people: {ann: {receivers: [ann-phone after 2h]}}           | people.ann.receivers: 2h is too long; allowed: 0s to 1h
            people: {ann: {ways: [psuh]}}                              | people.ann.ways: psuh is not a contact method; did you mean push?
            people: {ann: {ways: [push, push after 1m]}}               | people.ann.ways: lists push more than once
            people: {ann: {ways: [push every 10s]}}                    | people.ann.ways: 10s is too short; allowed: 1m to
            people: {ann: {phone: "0660 1234567"}}                     | people.ann.phone: is not a phone number with its country code
            people: {ann: {quiet_hours: nights}}                       | people.ann.quiet_hours: expected two times of day
            rotas: {o: {every: 1w}}                                    | rotas.o.people: is missing; list who takes turns, such as [ann, bob]
            rotas: {o: {people: [bob], every: 5m}}                     | rotas.o.every: 5m is not a shift length; allowed: 1h to 52w, in whole minutes
            rotas: {o: {people: [bob], handover: noon}}                | rotas.o.handover: is not a time; allowed: "09:00", for weeks "mon 09:00", for months "first mon 09:00"
            rotas: {o: {people: [bob], every: 1mo, handover: mon 9:00}} | rotas.o.handover: does not say which mon of the month
            rotas: {o: {people: [bob], every: 4w, handover: first mon 9:00}} | rotas.o.handover: names a day of the month; write every: 1mo
            rotas: {o: {people: [bob], handover: first mon 9:00, from: 2026-12-14}} | rotas.o.from: 2026-12-14 is a mon, but the hand-over is on the first mon of a month; write 2027-01-04
            rotas: {o: {people: [bob], every: 1d, handover: mon 9:00}} | rotas.o.handover: names a day, but shifts of 1d begin on any day
            rotas: {o: {people: [bob], handover: mon 9:00, from: 2026-12-23}} | rotas.o.from: 2026-12-23 is a wed, but the hand-over is on mon; write 2026-12-28
            rotas: {o: {people: [bob], restrict: by day}}              | rotas.o.restrict: "by day" contains no hours; allowed: "mon-fri 09:00-17:00", "22:00-06:00" or "sat,sun"
            rotas: {o: {layers: [{people: [bob], restrict: someday}]}} | rotas.o.layers.1.restrict: "someday" is not a day; allowed: mon, tue, wed, thu, fri, sat, sun, holiday
            rotas: {o: {people: [bob], repeat: 1w}}                    | rotas.o.repeat: unknown key
            """)
    void mistakeIsReportedWithWhatIsAllowed(String text, String problem) {
        ConfigProblems problems = catchThrowableOfType(ConfigProblems.class, () -> load("oncall: {" + text + "}"));
        assertThat(problems.problems()).singleElement().asString().contains("oncall." + problem);
    }

    @Test
    void withoutTheSettingsForAllEveryWayTakesEveryAlertAndOwnQuietHoursHoldBackAllWarnings() throws Exception {
        OnCallSettings onCall = load(PHONE
                        + "oncall: {calls_for: info, quiet_hours: none, shift_notices: false, people: {ann: {}, eve: {quiet_hours: \"23:00-06:00\"}}}")
                .settings()
                .onCall();
        assertThat(onCall.personSettings().get("ann").contacts()).hasSize(3).allMatch(one -> one.least() == null);
        assertThat(onCall.personSettings().get("ann").quietHours()).isNull();
        assertThat(onCall.personSettings().get("eve").quietHours().passUnknownImpact())
                .isFalse();
        assertThat(onCall.shiftNotices()).isFalse();
        assertThat(onCall.countryCodes()).isNull();
    }

    @Test
    void testPageIsAKeyOfTheRotaWithOrWithoutLayers() throws Exception {
        Settings settings = load("""
                        oncall:
                          people: {ann: {receivers: [ann-mail]}}
                          rotas:
                            plain: {people: [ann], test_page: true}
                            layered: {test_page: true, layers: [{people: [ann]}]}
                            untested: {people: [ann]}
                        """).settings();
        assertThat(settings.testedRotas()).containsExactlyInAnyOrder("plain", "layered");
    }

    @Test
    void settingsForAllApplyWhereAPersonSaysNothing() throws Exception {
        Map<String, PersonSettings> people =
                load(PHONE + "oncall:\n" + """
                          people:
                            ann: {time_zone: Asia/Tokyo, ways: [sms if warning, call after 5m every 10m]}
                            eve: {quiet_hours: none, ways: [call if info], receivers: [ann-mail after 1m if critical]}
                        """).settings().onCall().personSettings();
        assertThat(people.get("ann").contacts())
                .extracting(Contact::least)
                .containsExactly(Severity.WARNING, Severity.CRITICAL);
        assertThat(people.get("ann").quietHours().endAfter(Instant.parse("2026-03-02T14:00:00Z")))
                .isEqualTo("2026-03-02T22:00:00Z");
        assertThat(people.get("eve").contacts())
                .extracting(Contact::least)
                .containsExactly(Severity.INFO, Severity.CRITICAL);
        assertThat(people.get("eve").quietHours()).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            people: {ann: {ways: [push if urgent]}} | oncall.people.ann.ways: "urgent" is not a severity; allowed: if critical,
            calls_for: page                         | oncall.calls_for:
            quiet_hours: night                      | oncall.quiet_hours: expected two times of day
            country_codes: ["+43", "0049"]          | oncall.country_codes: "0049" is not a country code
            """)
    void mistakeNamesItsKeyAndWhatIsAllowed(String keys, String error) {
        assertThat(catchThrowableOfType(ConfigProblems.class, () -> load("oncall: {" + keys + "}"))
                        .problems())
                .singleElement()
                .asString()
                .contains(error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [+43, "49"]      | [+43, +49]
            ["+43", Germany] | [+43]
            Austria          | []
            {at: 43}         | []
            []               | []
            """)
    void mistakeInTheCountryCodesAllowsNoFurtherCountry(String written, String inForce) throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), "oncall: {country_codes: " + written + "}");
        assertThat(ConfigLoader.loadValidParts(file, Map.of(), Map.of(), Overrides.NONE)
                        .settings()
                        .onCall()
                        .countryCodes())
                .hasToString(inForce);
    }

    @Test
    void phoneNumbersMayHaveTheDirectionMarksThatCopyingAdds() throws Exception {
        String copied = "\u202a+43 (0)660 123\u20114567\u202c\u200e";
        Settings settings = load(PHONE.replace(
                                "+15551234567\"", "\u2066+15551234567\u2069\", sms_from: \"\u200f+15551234568\"")
                        + "oncall: {people: {ann: {phone: \"" + copied + "\"}}}")
                .settings();

        assertThat(settings.onCall().personSettings().get("ann").phone()).isEqualTo("+436601234567");
        // the API, and with it the command line and the web UI, reads numbers here
        assertThat(PersonSettings.number(copied)).isEqualTo("+436601234567");
    }
}

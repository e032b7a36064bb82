package io.tocsin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.api.access.AccountChanges;
import io.tocsin.cli.CliFixture.Result;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands about a person's account and contact methods, against a fake member. */
class PeopleCommandsTest {
    private static final String HASH = "$2a$12$" + "a".repeat(53);
    private static final String DEVICES = """
            {"devices": [{"id": "d1", "name": "Chrome on Android", "service": "fcm.googleapis.com", "created_at": "2026-01-01T00:00:00Z"}]}""";

    @TempDir
    Path folder;

    private final CliFixture cli = new CliFixture();
    private final FakeApi api = new FakeApi();
    private Path users;
    private Path config;
    private String password;

    @BeforeEach
    void write() throws IOException {
        users = Files.writeString(
                folder.resolve("users"), "ann responder " + HASH + "\n# the boss\nbob admin " + HASH + "\n");
        Path tokens = folder.resolve("tokens");
        AccountChanges.createToken(tokens, "ann", "responder", null);
        password = Files.writeString(folder.resolve("password"), "a new and long password\n")
                .toString();
        config = Files.writeString(folder.resolve("tocsin.yaml"), """
                accounts: {users_file: '%s', tokens_file: '%s'}
                phone: {account_sid: AC00000000000000000000000000000000, auth_token: x, from: "+15551234567", link: none}
                receivers:
                  slack: {token: xoxb-1, channel: C0123456789, app_token: xapp-1, accounts: {U012ABC: ann}}
                oncall:
                  people: {ann: {phone: "+436601111111"}, eve: {phone: "+436602222222"}}
                  rotas: {oncall: {people: [ann, eve]}}
                """.formatted(users, tokens));
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private String[] configured(String... words) {
        return Stream.concat(Stream.of(words), Stream.of("--config", config.toString()))
                .toArray(String[]::new);
    }

    @Test
    void removalWarnsThatThePersonIsOnCallAndNamesWhatRemains() {
        api.answer("/api/v1/oncall", 200, """
                {"rotas": [{"name": "oncall", "now": {"person": "ann", "ends_at": "2026-01-05T09:00:00Z"}}],
                 "takeovers": [{"id": "t1", "rota": "db", "person": "ann", "created_by": "bob"}, {"id": "other", "person": "eve", "created_by": "eve"}],
                 "feeds": [{"id": "f1", "rota": "oncall", "created_by": "ann"}, {"id": "other", "created_by": "anna"}]}""");
        api.answer("/api/v1/silences", 200, """
                {"silences": [{"id": "s1", "state": "active", "created_by": "ann"}, {"id": "other", "state": "expired", "created_by": "ann"}]}""");
        api.answer("/api/v1/alerts", 200, """
                {"alerts": [{"id": "a1", "acknowledged_by": "ann"}, {"id": "other", "acknowledged_by": "eve"}]}""");
        api.answer("/api/v1/oncall/people/ann", 200, "{\"phone_chosen\": true, \"phone\": \"+436603333333\"}");
        Result result = cli.ask(api, configured("user", "remove", "ann"));
        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.err())
                .contains(
                        "warning: ann is on call now in the rota oncall, until 2026-01-05 09:00 UTC",
                        "warning: ann still has shifts in the rota oncall",
                        "oncall end t1",
                        "remains: oncall.people.ann",
                        "receivers.slack.accounts.U012ABC",
                        "token revoke ann",
                        "feed --revoke f1",
                        "silence expire s1",
                        "open alert a1",
                        "oncall phone ann --remove")
                .doesNotContain("other", "+43", "not checked");
        assertThat(AccountChanges.hasUser(users, "ann")).isFalse();
    }

    @Test
    void userIsRemovedAlsoIfTheMemberRefusesAndWhatIsUnknownIsSaid() {
        api.answer("/api/v1/oncall", 401, "{\"error\": \"a token is needed\"}");
        Result result = cli.ask(api, configured("user", "remove", "bob"));
        assertThat(result.code()).isZero();
        assertThat(result.err())
                .contains("removed user bob", "not checked: overrides")
                .doesNotContain("warning:", "remains:");
    }

    @ParameterizedTest
    @CsvSource({"y, -q, true", "n, --color=never, false", ", --color=never, false", ", --remove-devices, true"})
    @Slow
    void passwordChangesInItsLineAndDevicesAreRemovedOnlyOnRequest(String typed, String option, boolean removed)
            throws IOException {
        api.answer("/api/v1/push", 200, DEVICES).answer("/api/v1/push/devices/d1", 200, "{}");
        cli.onTerminal = typed != null;
        cli.keyboard = typed == null ? null : new ByteArrayInputStream((typed + "\n").getBytes(StandardCharsets.UTF_8));
        Result result = cli.ask(api, configured("user", "password", "ann", "--password-file", password, option));
        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.out()).contains(option.equals("-q") ? "d1" : "Chrome on Android");
        assertThat(result.err()).contains("token revoke ann", (removed ? "removed" : "kept") + " 1 push device");
        assertThat(api.requests).startsWith("GET /api/v1/push?person=ann").hasSize(removed ? 2 : 1);
        List<String> lines = Files.readAllLines(users);
        assertThat(lines.get(0)).startsWith("ann responder $2").doesNotContain(HASH);
        assertThat(lines).hasSize(3).endsWith("# the boss", "bob admin " + HASH);
    }

    @Test
    void devicesThatCannotBeRemovedFailTheCommandAfterThePasswordHasChanged() throws IOException {
        api.answer("/api/v1/push", 403, "{\"error\": \"person: the devices of others need the role admin\"}");
        Result result =
                cli.ask(api, configured("user", "password", "ann", "--password-file", password, "--remove-devices"));
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("changed the password", "need the role admin");
        assertThat(Files.readAllLines(users).get(0)).doesNotContain(HASH);
    }

    @Test
    void unknownUserAndShortPasswordChangeNothing() throws IOException {
        String before = Files.readString(users);
        assertThat(cli.ask(api, configured("user", "password", "an", "--password-file", password))
                        .code())
                .isEqualTo(1);
        Files.writeString(Path.of(password), "x");
        assertThat(cli.ask(api, configured("user", "password", "ann", "--password-file", password))
                        .code())
                .isEqualTo(2);
        assertThat(users).hasContent(before);
        assertThat(api.requests).isEmpty();
    }

    @Test
    void changeOfTheZoneKeepsSeveritiesAndTheAbsenceOfQuietHours() {
        String person = """
                {"reachable": true, "quiet_hours": null, "default_quiet_hours": "22:00-07:00",
                 "ways": [{"receiver": "ann/push", "way": "push", "after_ms": 0, "min_severity": "info"},
                          {"receiver": "ann/sms", "way": "sms", "after_ms": 0, "min_severity": "warning"},
                          {"receiver": "ann/call", "way": "call", "after_ms": 300000, "min_severity": "info"}],
                 "offered": [{"receiver": "ann/push", "min_severity": "info"}, {"receiver": "ann/call", "min_severity": "critical"}]}""";
        api.answer("/api/v1/oncall/people/ann", 200, person).answer("/api/v1/oncall/people/ann/ways", 200, person);
        assertThat(cli.ask(api, "oncall", "ways", "ann", "--time-zone", "Asia/Tokyo")
                        .out())
                .contains("now if warning");
        assertThat(api.requests.get(1))
                .contains(
                        "[\"ann/push now\",\"ann/sms now if warning\",\"ann/call after 5m if info\"]",
                        "\"quiet_hours\":\"none\"");
    }
}

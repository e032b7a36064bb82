package io.tocsin.cli.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.cli.CliFixture;
import io.tocsin.cli.CliFixture.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code check} says about the default routes, and about critical alerts that reach nobody. */
@Slow
class CriticalAlertCheckTest {
    private static final String CHAT = "receivers: {chat: {type: slack, url: 'https://chat.example.org/x'}}\n";
    private static final String SLACK = "receivers: {slack: {url: 'https://chat.example.org/x'}}\n";

    private final CliFixture cli = new CliFixture();

    @TempDir
    Path project;

    @BeforeEach
    void install() {
        cli.rules = RuleCheck::check;
        assertThat(cli.run("init", project.toString()).code()).isZero();
    }

    private List<String> warnings(String config) throws IOException {
        Files.writeString(project.resolve("config/tocsin.yaml"), config);
        Result result = cli.run("check", project.toString());
        assertThat(result.code()).as(result.out()).isZero();
        return result.out().lines().toList();
    }

    @Test
    void newInstallationIsToldOnceThatOnlyTheLogIsNotified() throws IOException {
        assertThat(warnings(Files.readString(Path.of("config/tocsin.yaml"))))
                .containsExactly(
                        project.resolve("config/tocsin.yaml")
                                + ": warning: a critical alert would reach only the log; add a receiver, see ./tocsin help notifications");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "receivers: {slack: {url: 'https://chat.example.org/x'}}",
                "receivers: {chat: {type: slack, url: 'https://chat.example.org/x', routed_like: pagerduty}}",
                CHAT + "oncall: {people: {oncall: {receivers: [chat]}, manager: {receivers: [chat]}}}"
            })
    void oneReceiverThatIsReachedIsEnough(String config) throws IOException {
        assertThat(warnings(config)).isEmpty();
    }

    @Test
    void rowsForTeamsLeaveOtherAlertsToTheLogUntilARowTakesAll() throws IOException {
        Path table = project.resolve("rules/routing/teams.csv");
        Files.writeString(table, "labels,receivers,escalate\nteam=db,chat,never\n");
        assertThat(warnings(CHAT))
                .singleElement()
                .asString()
                .contains("a critical alert without labels would reach only the log");
        Files.writeString(table, "labels,receivers,escalate\nteam=db,chat,never\n,chat,never\n");
        assertThat(warnings(CHAT)).isEmpty();
    }

    @Test
    void editedRouteStillNamesItsMissingReceiver() throws IOException {
        Path route = project.resolve("rules/routing/pagerduty.drl");
        Files.writeString(route, Files.readString(route).replace("\"30s\"", "\"1m\""));
        assertThat(warnings("receivers: {slack: {url: 'https://chat.example.org/x'}}"))
                .singleElement()
                .asString()
                .contains("pagerduty.drl:", "receiver \"pagerduty\" is not configured");
    }

    @Test
    void whoeverHasPeopleLearnsWhichLevelsReachNobody() throws IOException {
        assertThat(warnings(SLACK + "oncall: {people: {ann: {receivers: [slack]}}}"))
                .satisfiesExactly(line -> assertThat(line).contains("\"oncall\" is not a rota, person or receiver"));
    }

    @Test
    void teamOfTwoNeedsNoManager() throws IOException {
        assertThat(warnings(SLACK + "oncall: {people: {ann: {receivers: [slack]}, bob: {receivers: [slack]}},"
                        + " rotas: {oncall: {people: [ann, bob]}}}"))
                .isEmpty();
    }

    @Test
    void editedEscalationStillNamesWhoIsMissing() throws IOException {
        Path ladder = project.resolve("rules/escalation/ladder_warning.drl");
        Files.writeString(ladder, Files.readString(ladder).replace("minutes(15)", "minutes(20)"));
        assertThat(warnings(SLACK))
                .singleElement()
                .asString()
                .contains("ladder_warning.drl:", "\"oncall\" is not a rota, person or receiver");
    }

    @Test
    void rowThatReliesOnTheDefaultEscalationLearnsThatItReachesNobody() throws IOException {
        Files.writeString(project.resolve("rules/routing/teams.csv"), "labels,receivers\nteam=db,slack\n");
        assertThat(warnings(SLACK)).singleElement().asString().contains("teams.csv:2:", "oncall");
    }

    @ParameterizedTest
    @ValueSource(strings = {"9947d939", "ccae0988", "a869089e", "bcbc7798", "9ca00f9b", "0.2.0", "0.3.0", "0.4.0"})
    void routesOfEarlierReleasesCountAsUnedited(String release) throws IOException {
        List<String> escalations =
                List.of("escalation/ladder_critical.drl", "escalation/ladder_warning.drl", "escalation/quorum_top.drl");
        List<String> files = new ArrayList<>(escalations);
        files.addAll(List.of("routing/slack.drl", "routing/pagerduty.drl"));
        for (String file : files) {
            Files.copy(
                    Releases.rules(release).resolve(file),
                    project.resolve("rules").resolve(file),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        assertThat(DefaultRoutes.uneditedIn(project.resolve("rules"))).containsExactly("pagerduty", "slack");
        assertThat(DefaultRoutes.uneditedEscalationsIn(project.resolve("rules")))
                .containsExactlyElementsOf(escalations);
    }

    @Test
    void rowThatTakesAllAlertsFromAPhoneIsNamed() throws IOException {
        String config = """
                receivers:
                  chat: {type: slack, url: 'https://chat.example.org/x'}
                  phone: {type: webhook, preset: ntfy, url: 'https://ntfy.example.org/x', alerts: critical}
                http: {link: 'https://tocsin.example.org'}
                """;
        Path table = project.resolve("rules/routing/teams.csv");
        Files.writeString(table, "severity,receivers,escalate\nwarning,chat,never\n,chat,never\n");
        assertThat(warnings(config))
                .singleElement()
                .asString()
                .contains("teams.csv:3:", "every critical alert, so none goes to phone;");
        Files.writeString(table, "severity,receivers,escalate\nwarning,chat,never\n,chat phone,never\n");
        assertThat(warnings(config)).isEmpty();
    }
}

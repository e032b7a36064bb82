package io.tocsin.cli.oncall;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.cli.CliFixture;
import io.tocsin.cli.CliFixture.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code route test} on files. It is Friday, 04:04 in Vienna. */
@Slow
class RouteCommandTest {
    private final CliFixture cli = new CliFixture();

    @TempDir
    Path project;

    @BeforeEach
    void write() throws IOException {
        for (String file : List.of("routing/log.drl", "routing/slack.drl", "escalation/ladder_warning.drl")) {
            Path copy = project.resolve("rules").resolve(file);
            Files.createDirectories(copy.getParent());
            Files.copy(Path.of("rules", file), copy);
        }
        Files.writeString(project.resolve("rules/routing/teams.csv"), """
                labels,severity,hours,receivers,escalate,continue
                team=db,,,db-chat,,yes
                team=db,critical,,db-oncall,db-oncall after 5m; db-oncall manager after 15m every 15m,
                team=shop,,mon-fri 09:00-17:00,db-chat,,
                team=web,,,web-chat,vacant after 0s; ann after 1h,
                severity=page,,,ann,never,
                """);
        Files.writeString(project.resolve("tocsin.yaml"), """
                rules: {zone: Europe/Vienna}
                receivers:
                  slack: {type: log}
                  db-chat: {type: log}
                  ann-phone: {type: log}
                  ann-mail: {type: log}
                oncall:
                  people:
                    ann: {receivers: [ann-phone, ann-mail after 5m]}
                  rotas:
                    db-oncall: {people: [ann]}
                    vacant: {people: [ann], from: 2030-01-07}
                maintenance:
                  patch: {days: [mon], from: "02:00", until: "04:00", zone: Europe/Vienna, matchers: [node=db1]}
                """);
    }

    private Result run(String... words) {
        List<String> all = new ArrayList<>(List.of("route", "test"));
        all.addAll(List.of("--config", project.resolve("tocsin.yaml").toString()));
        all.addAll(List.of("--rules", project.resolve("rules").toString()));
        all.addAll(List.of(words));
        return cli.run(all.toArray(String[]::new));
    }

    /** The lines with bars between columns, and without the names of rules. */
    private List<String> lines(String... words) {
        Result result = run(words);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out()
                .lines()
                .map(line ->
                        line.replaceFirst("(\\.\\w+:\\d+)  .*", "$1").strip().replaceAll(" {2,}", " | "))
                .toList();
    }

    @Test
    void namesReceiversPeopleTimesAndRows() {
        assertThat(lines("team=db", "severity=critical", "--at", "sat 03:00"))
                .containsExactly(
                        "severity=critical type=test cluster=default team=db",
                        "fires Sat 2026-01-03 03:00 Europe/Vienna; if no one acknowledges it until Sun 03:00:",
                        "",
                        "WHEN | WHAT | TO | RECEIVERS | ROW OR RULE",
                        "Sat 03:00 | fired | db-chat | db-chat | routing/teams.csv:2",
                        "db-oncall (ann) | ann-phone, ann-mail after 5m | routing/teams.csv:3",
                        "log | log | routing/log.drl:9",
                        "Sat 03:05 | escalated after 5m | db-oncall (ann) | ann-mail, ann-phone | routing/teams.csv:3",
                        "Sat 03:15 | escalated after 15m, every 15m | db-oncall (ann) | ann-mail, ann-phone | routing/teams.csv:3",
                        "manager | none: not configured | routing/teams.csv:3",
                        "",
                        "applies: routing/teams.csv:2",
                        "applies: routing/teams.csv:3");
    }

    @Test
    void pageToTheRotaIsExplainedByItsOwnRule() throws IOException {
        Files.copy(Path.of("rules/routing/oncall_rota.drl"), project.resolve("rules/routing/oncall_rota.drl"));
        Files.copy(Path.of("rules/routing/pagerduty.drl"), project.resolve("rules/routing/pagerduty.drl"));
        Files.writeString(project.resolve("tocsin.yaml"), """
                receivers: {ann: {type: log}, pagerduty: {type: log}}
                oncall: {rotas: {oncall: {people: [ann]}}}
                """);

        assertThat(lines("severity=critical"))
                .anyMatch(line -> line.startsWith("oncall (ann) | ann |") && line.endsWith("routing/oncall_rota.drl:8"))
                .anyMatch(line -> line.startsWith("pagerduty |") && line.endsWith("routing/pagerduty.drl:11"));
    }

    @Test
    void printsInTimeZoneAndSaysIfAtWasReadInAnother() {
        Result result = run("team=db", "--at", "sat 03:00", "--set", "time_zone=Asia/Tokyo");
        assertThat(result.out()).contains("fires Sat 2026-01-03 11:00 Asia/Tokyo");
        assertThat(result.err()).contains("--at without an offset is in rules.zone, Europe/Vienna");
        assertThat(run("team=db", "--at", "sat 03:00").err()).doesNotContain("rules.zone");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fitsEightyColumnsAndKeepsTheNamesOfRules(boolean terminal) {
        String[] alert = {"team=db", "severity=critical", "--at", "sat 03:00", "--color=never"};
        List<String> rules = run(alert)
                .out()
                .lines()
                .filter(line -> line.contains("routing/"))
                .map(line -> line.substring(line.indexOf("routing/")).replaceAll(" +", " "))
                .toList();
        cli.env.remove("COLUMNS");
        cli.onTerminal = terminal;
        cli.width = 80;
        String narrow = run(alert).out();
        assertThat(narrow.lines())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80))
                .containsSubsequence(
                        "Sat 03:00  fired",
                        "  → db-chat",
                        "  → db-oncall (ann): ann-phone, ann-mail after 5m",
                        "Sat 03:15  escalated after 15m, every 15m",
                        "  → manager: none: not configured");
        assertThat(rules).hasSizeGreaterThan(5);
        assertThat(narrow.replaceAll("\\s+", " ")).containsSubsequence(rules);
    }

    @Test
    void showsARowWhenItsDelayIsOver() throws IOException {
        Files.writeString(
                project.resolve("rules/routing/teams.csv"), "receivers,delay,escalate\ndb-chat,10m,slack after 5m\n");
        assertThat(lines("team=db", "--at", "sat 03:00"))
                .containsSubsequence(
                        "Sat 03:00 | fired | log | log | routing/log.drl:9",
                        "Sat 03:10 | routed after 10m | db-chat | db-chat | routing/teams.csv:2",
                        "Sat 03:15 | escalated after 15m | slack | slack | routing/teams.csv:2")
                .anyMatch(line -> line.startsWith("routing/teams.csv:2 has a delay of 10m."));
    }

    @Test
    void showsTheShippedRoutingUntilTheHoursOfARowBegin() {
        assertThat(lines("team=shop", "--at", "08:50"))
                .containsSubsequence(
                        "slack | slack | routing/slack.drl:11",
                        "Fri 09:00 | routed after 10m | db-chat | db-chat | routing/teams.csv:4",
                        "Fri 09:05 | escalated after 15m | oncall | none: not configured | escalation/ladder_warning.drl:12",
                        "does not apply (outside its hours): routing/teams.csv:4");
    }

    @Test
    void showsWhatStandsInForNamesThatReachNoOne() {
        assertThat(lines("team=web", "severity=critical"))
                .containsSubsequence(
                        "slack | slack | routing/slack.drl:11",
                        "web-chat | none: not configured | routing/teams.csv:5",
                        "Fri 04:04 | escalated | vacant | none: no one is on call | routing/teams.csv:5",
                        "Fri 04:04 | escalated | ann | ann-phone, ann-mail after 5m | routing/teams.csv:5",
                        "The rows reach no one but the log, so this critical alert follows the shipped routing too.");
    }

    @Test
    void showsTheShippedEscalationInPlaceOfStepsThatReachNoOne() throws IOException {
        Path ladder = Path.of("rules/escalation/ladder_critical.drl");
        Files.copy(ladder, project.resolve(ladder));
        Files.writeString(project.resolve("rules/routing/teams.csv"), "receivers,escalate\ngone,gone after 1m\n");
        assertThat(lines("team=db", "severity=critical"))
                .filteredOn(line -> line.contains("escalated"))
                .first()
                .asString()
                .contains("escalated after 5m | oncall", "escalation/ladder_critical.drl");
    }

    @ParameterizedTest
    @CsvSource({"team=ops, slack:team=ops", "team=other, slack"})
    void namesTheTargetThatALabelChooses(String label, String receiver) throws IOException {
        Files.writeString(project.resolve("tocsin.yaml"), """
                receivers:
                  slack: {token: xoxb-fake, channel: "#{{label.team}}", allowed: [ops], default: "#alerts"}
                """);
        assertThat(lines(label)).contains("slack | " + receiver + " | routing/slack.drl:11");
    }

    @Test
    void maintenancePostponesEverything() {
        assertThat(lines("team=db", "node=db1", "--at", "2026-01-05 03:30"))
                .containsSubsequence(
                        "Mon 03:30 | fired | db-chat | none | routing/teams.csv:2",
                        "Mon 04:00 | fired after 30m | db-chat | db-chat after 5s | routing/teams.csv:2",
                        "Mon 03:30: nothing is sent, in maintenance patch until 04:00 CET");
    }

    @Test
    void escalationThatStartsOverAfterMaintenanceIsNoRepetition() {
        assertThat(lines("team=db", "node=db1", "severity=critical", "--at", "2026-01-04 14:00"))
                .anyMatch(line -> line.startsWith("Sun 14:05 | escalated after 5m | "))
                .anyMatch(line -> line.startsWith("Sun 14:15 | escalated after 15m, every 15m until Mon "))
                .anyMatch(line -> line.startsWith("Mon 04:05 | escalated after 14h5m | "));
    }

    /** All shipped rules, and scraped servers of two teams. */
    private void writeServers() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("rules"))) {
            for (Path file : files.filter(one -> one.toString().matches(".*\\.(drl|csv)"))
                    .toList()) {
                Files.createDirectories(project.resolve(file).getParent());
                Files.copy(file, project.resolve(file), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.writeString(project.resolve("rules/routing/teams.csv"), """
                labels,node,severity,receivers,escalate
                env=test,,,nobody,never
                team=db,,,db-chat,ann after 5m
                team=shop,,,shop-chat,
                ,cache-*,critical,ann,never
                """);
        Path targets = Files.writeString(project.resolve("targets.yml"), """
                - {targets: ["db-1:9100", "db-2:9100"], labels: {team: db}}
                - {targets: ["test-1:9100"], labels: {team: db, env: test}}
                """);
        Files.writeString(project.resolve("tocsin.yaml"), """
                rules: {zone: Europe/Vienna}
                collect:
                  scrape:
                    node: {files: ["%s"]}
                    shop: {targets: ["db-2:8080"], labels: {team: shop}}
                receivers: {slack: {type: log}, db-chat: {type: log}, shop-chat: {type: log}, ann-phone: {type: log}}
                oncall: {people: {ann: {receivers: [ann-phone]}}}
                """.formatted(targets));
    }

    @Test
    void deadNodeReachesTheTeamOfItsTarget() throws IOException {
        writeServers();
        assertThat(lines("db-1", "--at", "sat 03:00"))
                .startsWith(
                        "db-1 dies Sat 2026-01-03 03:00 Europe/Vienna",
                        "severity=critical type=node_failure cluster=default node=db-1 instance=db-1:9100 job=node team=db")
                .filteredOn(line -> line.contains("teams.csv"))
                .containsExactly(
                        "Sat 03:00 | fired after 54s | db-chat | db-chat | routing/teams.csv:3",
                        "Sat 03:05 | escalated after 5m54s | ann | ann-phone | routing/teams.csv:3",
                        "applies: routing/teams.csv:3");
        assertThat(run("test-1", "--quiet").out().lines()).containsExactly("log");
        assertThat(run("db-2", "--quiet").out().lines()).containsExactly("db-chat", "log", "shop-chat");
        assertThat(run("db1").err()).contains("found \"db1\"", "such as db-1", "--live");
    }

    @Test
    void alertOfAnotherTeamOnADeadNodeIsToldAsItsCause() throws IOException {
        writeServers();
        assertThat(lines("db-1", "alertname=AppDown", "instance=db-1:8080", "team=shop", "severity=page"))
                .anyMatch(line -> line.startsWith("shop-chat for AppDown db-1 |"))
                .anyMatch(
                        line -> line.endsWith("nothing is sent about AppDown db-1, consequence of node_failure db-1"));
    }

    @Test
    void nodeAndSeverityFollowFromTheLabelsOfPrometheus() throws IOException {
        writeServers();
        assertThat(run("instance=cache-1:9100", "severity=page", "--quiet")
                        .out()
                        .lines())
                .containsExactly("ann-phone", "log");
        assertThat(lines("instance=cache-1:9100", "severity=pgae"))
                .startsWith(
                        "severity=warning type=test cluster=default node=cache-1 instance=cache-1:9100 severity=pgae")
                .contains("The severity \"pgae\" is not known, so it counts as a warning.");
    }

    @Test
    void onlyAlertsOfTocsinGetTheLabelsOfTheirNode() throws IOException {
        writeServers();
        assertThat(run("node=db-1", "type=disk_usage", "--quiet").out().lines()).containsExactly("db-chat", "log");
        assertThat(run("instance=db-1:9100", "--quiet").out().lines()).containsExactly("log", "slack");
    }

    @Test
    void warnsOfARowThatFallsBackToAMissingRota() {
        assertThat(lines("team=db"))
                .anyMatch(line -> line.startsWith("Warning: routing/teams.csv:2: the row has no escalate"));
        assertThat(lines("team=db", "severity=critical")).noneMatch(line -> line.startsWith("Warning"));
    }

    @Test
    void quietPrintsTheFirstReceivers() {
        assertThat(run("label.severity=page", "--quiet").out().lines()).containsExactly("ann-phone", "ann-mail", "log");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            team                  | found "team"; allowed: one name=value
            team=~db              | found "team=~db"; allowed: one name=value
            team=db,env=prod      | found "team=db,env=prod"; allowed: one name=value
            team=a team=b         | "team" is given twice
            --at=25:00            | at: found "25:00"; allowed: times such as
            --at=2026-02-30T03:00 | at: found "2026-02-30T03:00"
            --live                | a running member answers by its active rules and configuration
            """)
    void wrongQuestionIsRefused(String words, String message) {
        Result result = run(words.split(" "));
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).startsWith("tocsin: " + message);
    }

    @Test
    void mistakeInATableIsNamed() throws IOException {
        Files.writeString(project.resolve("rules/routing/teams.csv"), "labels,receivers\nteam=db\n");
        Result result = run("team=db");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("routing/teams.csv:2:8: the row has 1 column, it needs 2");
    }

    @Test
    void receiverWithAlertsIsNamedInPlaceOfTheDefaultsAndGivesWayToRows() throws IOException {
        Files.copy(Path.of("rules/routing/receiver_alerts.drl"), project.resolve("rules/routing/receiver_alerts.drl"));
        Files.writeString(project.resolve("rules/routing/teams.csv"), "labels,receivers\nenv=test,slack\n");
        Files.writeString(project.resolve("tocsin.yaml"), """
                time_zone: Asia/Tokyo
                oncall: {quiet_hours: "23:00-08:00"}
                receivers:
                  phone: {type: log, alerts: critical_and_daytime_warnings}
                  slack: {type: log, alerts: critical}
                  spare: {like: phone}
                """);
        assertThat(lines("severity=warning", "--at", "03:00"))
                .anyMatch(line -> line.startsWith("phone | phone after 5h"))
                .noneMatch(line -> line.startsWith("slack"));
        assertThat(run("severity=critical", "-q").out().lines()).containsExactly("log", "phone", "slack");
        assertThat(run("severity=critical", "env=test", "-q").out().lines()).containsExactly("log", "slack");
    }
}

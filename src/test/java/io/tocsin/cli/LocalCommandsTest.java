package io.tocsin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.CliFixture.Result;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Json;
import io.tocsin.config.Settings;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.tables.ExternalReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalCommandsTest {
    private static final String KEY = "SECRETMARKSECRETMARKSECRETMARK12";

    private final CliFixture cli = new CliFixture();

    @TempDir
    Path project;

    private Path rules;
    private Path config;

    @BeforeEach
    void project() throws IOException {
        rules = Files.createDirectories(project.resolve("rules/threshold")).getParent();
        config = Files.createDirectories(project.resolve("config")).resolve("tocsin.yaml");
        Files.writeString(config, "http: {port: 9000}\n");
        Files.writeString(rules.resolve("threshold/memory.drl"), "");
        Files.writeString(rules.resolve("threshold/memory.scenario.yaml"), "");
    }

    @Test
    void runPassesTheConfigurationToTheAppliance() {
        List<Object> got = new ArrayList<>();
        cli.appliance = (settings, warnings, output) -> {
            got.addAll(List.of(settings, warnings, output));
            return 7;
        };
        Result result = cli.run("run", "--config", config.toString(), "--data", "d", "--rules", "r", "-o", "json");
        assertThat(result).isEqualTo(new Result(7, "", ""));
        Settings settings = (Settings) got.get(0);
        assertThat(settings.http().port()).isEqualTo(9000);
        assertThat(settings.rules().path()).isEqualTo(Path.of("r"));
        assertThat(settings.store().url()).isEqualTo("sqlite:d/tocsin.db");
        assertThat(got.get(2)).isEqualTo(new ProductServices.OutputOptions(false, true, false));
    }

    @Test
    void runReportsAllConfigurationErrorsAndDoesNotStart() {
        cli.appliance = (settings, warnings, output) -> {
            throw new AssertionError("started");
        };
        cli.env.put("TOCSIN__HTTP__HOST", "0.0.0.0");
        Result result = cli.run("run", "--config", config.toString(), "--set", "http.prot=1", "--set", "store.url=x");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err())
                .contains(
                        "--set http.prot: unknown key; did you mean port?\n",
                        "--set store.url: ",
                        "TOCSIN__HTTP__HOST: http.host: ")
                .endsWith("tocsin: not started: 3 errors in the configuration\n");
    }

    @Test
    void restartLeavesOutAReceiverWithAMistake() throws IOException {
        List<Settings> started = new ArrayList<>();
        cli.appliance = (settings, warnings, output) -> {
            started.add(settings);
            return 0;
        };
        String[] run = {
            "run", "--config", config.toString(), "--data", project.toString(), "--set", "receivers.slack.url=x"
        };
        assertThat(cli.run(run).code()).as("a first start").isEqualTo(2);
        Files.writeString(project.resolve("tocsin.lock"), "1");
        assertThat(cli.run(run).code()).isZero();
        assertThat(started).hasSize(1);
        assertThat(started.get(0).receivers()).extracting("name").containsExactly("log");
        assertThat(started.get(0).mistakes()).hasSize(2).first().asString().contains("receivers.slack.url");
    }

    @Test
    void checkReportsMistakesInAccountFiles() throws IOException {
        Path tokens = project.resolve("tokens");
        Files.writeString(config, "accounts: {tokens_file: '" + tokens + "'}\n");
        cli.run("token", "create", "shop", "--role", "ingest", "--config", config.toString());
        Files.writeString(tokens, Files.readString(tokens).replace("ingest", "king"));
        Result result = cli.run("check", project.toString());
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).containsPattern("tokens:\\d+:1: \"king\" is not a role; allowed: .*admin");
    }

    @Test
    void tokenIsCreatedListedInEachFormAndRevoked() {
        String file = "--file=" + project.resolve("tokens");
        Result created = cli.run("token", "create", "shop", "--role", "ingest", "--expires", "1d", file);
        assertThat(created.out()).hasLineCount(1);
        assertThat(created.err()).startsWith("created token shop with role ingest, valid until 2026-01-03 03:04 UTC;");
        assertThat(cli.run("token", "list", file).out())
                .isEqualTo("NAME  ROLE    EXPIRES\nshop  ingest  2026-01-03 03:04 UTC\n");
        assertThat(cli.run("token", "list", "-q", file).out()).isEqualTo("shop\n");
        assertThat(json(cli.run("token", "list", "-q", "-o", "json", file).out()))
                .isEqualTo(json("[{\"name\":\"shop\",\"role\":\"ingest\",\"expires_at\":\"2026-01-03T03:04:05Z\"}]"));
        assertThat(cli.run("token", "revoke", "shop", "-q", file)).isEqualTo(new Result(0, "", ""));
        assertThat(cli.run("token", "list", file)).isEqualTo(new Result(1, "", ""));
    }

    @Test
    void errorMessageHasNoControlCharacters() {
        assertThat(cli.run("replay", "--rules", "a\u001b[2J\nb", "x").err())
                .isEqualTo("tocsin: --rules a\\u001b[2J\\nb: no such folder\n");
    }

    @Test
    void missingConfigFileIsAnError() {
        Result result = cli.run("run", "--config", project.resolve("no.yaml").toString());
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("no.yaml: no such file or folder");
    }

    @Test
    void checkOfAValidProjectExitsWithZero() {
        cli.rules = (folder, alone) -> new ProductServices.CheckResult(List.of(), 1, 3, List.of());
        Result result = cli.run("check", project.toString());
        assertThat(result.code()).isZero();
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).isEqualTo(config + ", 3 rules in 1 file: 0 errors, 0 warnings\n");
    }

    @Test
    void checkReportsProblemsOfConfigurationAndRules() throws IOException {
        Files.writeString(config, "http:\n  prot: 1\n");
        List<Path> asked = new ArrayList<>();
        cli.rules = (folder, alone) -> {
            asked.add(folder);
            return new ProductServices.CheckResult(
                    List.of(new RuleProblem(
                            "threshold/memory.drl", 3, 9, "no such field usage", "did you mean x", false)),
                    2,
                    1,
                    List.of());
        };
        Result result = cli.run("check", project.toString());
        assertThat(result.code()).isEqualTo(1);
        assertThat(asked).containsExactly(rules);
        assertThat(result.out().lines())
                .containsExactly(
                        config + ":2:3: http.prot: unknown key; did you mean port?",
                        rules + "/threshold/memory.drl:3:9: no such field usage; did you mean x");
        var document = json(cli.run("check", project.toString(), "-o", "json").out());
        assertThat(document.path("errors").asInt()).isEqualTo(2);
        assertThat(document.path("problems").get(1).path("line").asInt()).isEqualTo(3);
    }

    private static ExternalReference named(ExternalReference.Kind kind, String name, int line) {
        return new ExternalReference(kind, name, "threshold/memory.drl", line, 5);
    }

    @Test
    void unconfiguredReceiverIsAWarningAtTheRule() {
        cli.rules = (folder, alone) -> new ProductServices.CheckResult(
                List.of(),
                1,
                1,
                List.of(
                        named(ExternalReference.Kind.ROUTE, "log", 2),
                        named(ExternalReference.Kind.ROUTE, "slack", 3),
                        named(ExternalReference.Kind.ESCALATION, "oncall", 4),
                        named(ExternalReference.Kind.ESCALATION, "oncall", 5),
                        named(ExternalReference.Kind.RUNBOOK, "docs/none.md", 6),
                        named(ExternalReference.Kind.RUNBOOK, "https://example.org/x", 7)));
        Result result = cli.run("check", project.toString());
        String file = rules.resolve("threshold/memory.drl") + ":";
        assertThat(result.code()).isZero();
        assertThat(result.out().lines())
                .containsExactly(
                        file + "3:5: warning: receiver \"slack\" is not configured, so it gets no notifications; add"
                                + " receivers.slack to " + config + "; configured: log",
                        file + "4:5: warning: \"oncall\" is not a rota, person or receiver, so this level is shown but"
                                + " notifies no one (and in 1 more); add oncall.rotas.oncall or oncall.people.oncall to "
                                + config + ", see ./tocsin help alerts#on-call-and-escalation; receivers: log",
                        file
                                + "6:5: warning: runbook docs/none.md does not exist; create the file, or change the reference");
    }

    @Test
    void eachRowWithAnUnknownReceiverIsNamed() {
        cli.rules = (folder, alone) -> new ProductServices.CheckResult(
                List.of(),
                1,
                3,
                List.of(
                        named(ExternalReference.Kind.ROW, "log", 2),
                        named(ExternalReference.Kind.ROW, "lgo", 3),
                        named(ExternalReference.Kind.ROW, "lgo", 4)));
        assertThat(cli.run("check", project.toString()).out().lines())
                .hasSize(2)
                .allMatch(line -> line.matches(".*:[34]:5: warning: \"lgo\" is not a receiver.*did you mean log\\?"));
    }

    @Test
    void rowThatFallsBackToAMissingRotaIsNamedWhileARuleEscalatesThere() {
        ExternalReference row =
                new ExternalReference(ExternalReference.Kind.FALLBACK, "oncall", "routing/teams.csv", 2, 1);
        cli.rules = (folder, alone) -> new ProductServices.CheckResult(List.of(), 1, 1, List.of(row));
        assertThat(cli.run("check", project.toString()).out()).doesNotContain("teams.csv");
        cli.rules = (folder, alone) -> new ProductServices.CheckResult(
                List.of(), 1, 1, List.of(row, named(ExternalReference.Kind.ESCALATION, "oncall", 4)));
        assertThat(cli.run("check", project.toString()).out())
                .contains(
                        "teams.csv:2:1: warning: the row has no escalate, so its alerts escalate as shipped to \"oncall\"");
    }

    @Test
    void receiverWithoutARouteIsAWarningInTheConfiguration() throws IOException {
        Files.writeString(config, "receivers:\n  pagerduty: {routing_key: " + KEY + "}\n");
        cli.rules = (folder, alone) -> new ProductServices.CheckResult(
                List.of(), 1, 1, List.of(named(ExternalReference.Kind.ROUTE, "log", 2)));
        Result result = cli.run("check", project.toString());
        assertThat(result.code()).isZero();
        assertThat(result.out())
                .startsWith(config + ":2:")
                .contains(
                        ": warning: no rule routes to receiver pagerduty, so it gets no notifications; give it alerts: critical");
        cli.rules = (folder, alone) -> new ProductServices.CheckResult(
                List.of(),
                1,
                1,
                List.of(named(ExternalReference.Kind.ROUTE, "log", 2), named(ExternalReference.Kind.ROUTE, "", 3)));
        assertThat(cli.run("check", project.toString()).out()).isEmpty();
    }

    @Test
    void receiverRoutedLikeAMisspeltNameIsAnError() throws IOException {
        Files.writeString(config, "receivers:\n  team: {type: log, routed_like: slakc}\n");
        cli.rules = (folder, alone) -> new ProductServices.CheckResult(
                List.of(), 1, 1, List.of(named(ExternalReference.Kind.ROUTE, "slack", 2)));
        Result result = cli.run("check", project.toString());
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out())
                .contains(config + ":2:", "receivers.team.routed_like: no rule routes to slakc; did you mean slack?")
                .doesNotContain("no rule routes to receiver team");
    }

    @Test
    void rotaWithGapsIsAWarning() throws IOException {
        Files.writeString(config, """
                receivers: {ann: {type: log}}
                oncall:
                  rotas:
                    always: {people: [ann]}
                    nights: {people: [ann], restrict: "22:00-06:00"}
                """);
        cli.rules = (folder, alone) -> new ProductServices.CheckResult(
                List.of(), 1, 1, List.of(named(ExternalReference.Kind.ESCALATION, "nights", 2)));
        assertThat(cli.run("check", project.toString()).out().lines())
                .singleElement()
                .asString()
                .startsWith(config + ":5:")
                .contains(
                        "no one is on call in nights from Fri 2026-01-02 06:00 to Fri 2026-01-02 22:00 (UTC), and ",
                        " more times within 4 weeks; add a layer");
    }

    @Test
    void changeOfARotaIsAWarningAtItsPlace() throws IOException {
        Files.writeString(config, "receivers: {ann: {type: log}}\noncall: {rotas: {nights: {people: [ann]}}}\n");
        cli.rules = (folder, alone) -> new ProductServices.CheckResult(
                List.of(), 1, 1, List.of(named(ExternalReference.Kind.ESCALATION, "nights", 2)));
        cli.rotas = (settings, recipients, now) -> Map.of("nights", "ann instead of bob at once");
        assertThat(cli.run("check", project.toString()).out())
                .startsWith(config + ":2:")
                .contains("warning: rota nights changes with this file: ann instead of bob at once");
    }

    @Test
    void checkOfOneFileReportsOnlyItsProblems() throws IOException {
        Files.writeString(rules.resolve("threshold/cpu.drl"), "");
        cli.rules = (folder, alone) -> new ProductServices.CheckResult(
                List.of(
                        new RuleProblem("threshold/cpu.drl", 1, 1, "one", "", false),
                        new RuleProblem("threshold/memory.drl", 1, 1, "other", "", false)),
                2,
                2,
                List.of());
        Result result = cli.run("check", rules.resolve("threshold/memory.drl").toString());
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).isEqualTo(rules.resolve("threshold/memory.drl") + ":1:1: other\n");
    }

    @Test
    void checkRejectsUnrelatedFiles() throws IOException {
        for (String name : List.of("rules/notes.txt", "rules/threshold/orphan.scenario.yaml", "config/other.yaml")) {
            Path file = project.resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "x: y");
            Result result = cli.run("check", file.toString());
            assertThat(result.code()).as(name).isEqualTo(2);
            assertThat(result.err()).contains(file + ": cannot be checked; expected a rule file");
        }
        Path config = project.resolve("config/other.yaml");
        Files.writeString(config, "http: {prt: 1}");
        Result asConfig = cli.run("check", config.toString(), "--config", config.toString());
        assertThat(asConfig.code()).isEqualTo(1);
        assertThat(asConfig.out()).contains("prt");
    }

    @Test
    void checkFindsTheConfigurationOfAnExporterByAnyPath() throws IOException {
        Path exporters = Files.createDirectories(project.resolve("config/exporters"));
        Files.writeString(exporters.resolve("node.yaml"), "prefix: node_\nmetrics: 5\n");
        for (String folder : List.of("config/exporters", "config/./exporters", "rules/../config/exporters")) {
            Path file = project.resolve(folder).resolve("node.yaml");
            Result result = cli.run("check", file.toString(), "--config", config.toString());
            assertThat(result.code()).as(result.err()).isEqualTo(1);
            assertThat(result.out()).startsWith(exporters.resolve("node.yaml") + ":");
        }
    }

    @Test
    void checkOfAFileOutsideARulesFolderSkipsSubfolders() throws IOException {
        List<String> asked = new ArrayList<>();
        cli.rules = (folder, alone) -> {
            asked.add(folder + " " + alone);
            return new ProductServices.CheckResult(List.of(), 1, 1, List.of());
        };
        Path lonely = Files.writeString(project.resolve("x.drl"), "");
        cli.run("check", lonely.toString());
        cli.run("check", rules.resolve("threshold/memory.drl").toString());
        assertThat(asked).containsExactly(project + " true", rules + " false");
    }

    @Test
    void checkMarksTheProblemInTheSourceLineOnATerminal() throws IOException {
        Files.writeString(rules.resolve("threshold/memory.drl"), "\ufefffirst\r\n\t\"😀\" usge > 5\r\n");
        cli.rules = (folder, alone) -> new ProductServices.CheckResult(
                List.of(new RuleProblem("threshold/memory.drl", 2, 6, "no field usge", "did you mean usage", false)),
                1,
                1,
                List.of());
        assertThat(cli.run("check", project.toString()).out().lines()).hasSize(1);
        cli.onTerminal = true;
        cli.env.put("NO_COLOR", "1");
        assertThat(cli.run("check", project.toString()).out().lines())
                .containsExactly(
                        rules + "/threshold/memory.drl:2:6: no field usge; did you mean usage",
                        "    2 │     \"😀\" usge > 5",
                        "      │          ^^^^");
    }

    @Test
    void rulesAreListedAndShown() throws IOException {
        Path listed = Files.createDirectories(rules.resolve("listed/threshold")).getParent();
        String a = "rule \"a is high\"\nwhen $u : ResourceUsage()\n"
                + "then insertLogical(Finding.of(\"a\", $u).warning(\"a\"));\nend\n";
        String row = "b,*,max,5,4,1m,warning,b.md\n";
        Files.writeString(listed.resolve("threshold/a.drl"), "package rules;\n\n/** What a means. */\n" + a);
        Files.writeString(
                listed.resolve("threshold/limits.csv"),
                "metric,node,direction,limit,clear,hold,severity,runbook\n" + row);
        String folder = "--rules=" + listed;
        assertThat(cli.run("rules", "list", folder).out())
                .isEqualTo(
                        "threshold/a.drl:4       a is high\nthreshold/limits.csv:2  b of any node is too high, warning\n");
        assertThat(cli.run("rules", "show", "a is high", folder).out())
                .isEqualTo("a is high\n" + listed + "/threshold/a.drl:4\n  What a means.\n\n" + a);
        assertThat(cli.run("rules", "show", "threshold/limits.csv:2", "-q", folder)
                        .out())
                .isEqualTo(row);
        assertThat(cli.run("rules", "show", "b", "--drl", "-q", folder).out())
                .contains("rule \"b of any node is too high, warning\"");
        Result unknown = cli.run("rules", "show", "high", folder);
        assertThat(unknown.code()).isEqualTo(1);
        assertThat(unknown.err()).contains("did you mean one of these? a is high; b of any node is too high");
    }

    @Test
    void checkAcceptsARulesFolder() throws IOException {
        List<Path> asked = new ArrayList<>();
        cli.rules = (folder, alone) -> {
            asked.add(folder);
            return new ProductServices.CheckResult(List.of(), 1, 1, List.of());
        };
        assertThat(cli.run("check", rules.toString()).code()).isZero();
        assertThat(cli.run(
                                "check",
                                project.toString(),
                                "--rules",
                                rules.resolve("threshold").toString())
                        .code())
                .isZero();
        assertThat(asked).containsExactly(rules, rules.resolve("threshold"));
        assertThat(cli.run("check", project.resolve("none").toString()).code()).isEqualTo(2);
    }

    @Test
    void checkPrintsTheConfigurationWithoutSecrets() throws IOException {
        Files.writeString(config, "receivers: {pagerduty: {routing_key: " + KEY + "}}\n");
        Result table = cli.run("check", project.toString(), "--show");
        Result json = cli.run("check", project.toString(), "--show", "-o", "json");
        assertThat(table.out()).contains("http.port = 8626  # default", "receivers.pagerduty.routing_key = ***");
        assertThat(json(json.out()).path("config").path("http.port").asText()).isEqualTo("8626");
        assertThat(table.out() + table.err() + json.out()).doesNotContain("SECRETMARK");
    }

    @Test
    void testPassesItsOptions() {
        List<ProductServices.TestOptions> got = new ArrayList<>();
        cli.scenarios = (options, terminal, output) -> {
            got.add(options);
            return 1;
        };
        assertThat(cli.run("test", rules.toString()).code()).isEqualTo(1);
        cli.run("test", "--rules", rules.toString(), "--case", "dip", "--case", "rise", "--junit", "x.xml", "-v", "-w");
        assertThat(got)
                .containsExactly(
                        new ProductServices.TestOptions(List.of(rules), null, List.of(), null, false, false, null),
                        new ProductServices.TestOptions(
                                List.of(rules), rules, List.of("dip", "rise"), Path.of("x.xml"), true, true, null));
        assertThat(cli.run("test", "no/such").code()).isEqualTo(2);
        assertThat(cli.run("test", "--rules", "no/such", rules.toString()).code())
                .isEqualTo(2);
        assertThat(cli.run("test", rules.toString(), "--watch", "-o", "json").code())
                .isEqualTo(2);
        assertThat(got).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alert                    | unknown command alert; did you mean alerts?
            silence lst              | unknown command lst; did you mean list?
            xyzzy                    | unknown command xyzzy
            alerts --stat open       | unknown option --stat; did you mean --state?
            alerts --token=hidden    | unknown option --token; did you mean --token-file?
            alerts --limit many      | --limit many: is not a whole number
            alerts --node            | --node has no value; write --node NAME
            alerts --node --type t   | --node has no value; write --node NAME
            alerts --node a --node b | --node is given more than once
            alerts -o yaml           | --output yaml: allowed: table, json
            -o json alerts           | '-o belongs after the command; write ./tocsin alerts -o table|json'
            -q silence list          | -q belongs after the command; write ./tocsin silence list -q
            silence --for 1h add a=b | --for belongs after the command; write ./tocsin silence add --for DURATION
            --url=http://a:b@c status | --url belongs after the command; write ./tocsin status --url URL
            --bogus alerts           | unknown option --bogus
            help silence lst         | unknown command lst; did you mean list?
            why                      | ID is missing
            why ab12 now             | unexpected argument "now"; put a text with blanks in quotes
            replay a.csv             | --rules is missing
            hands-off                | name either an alert by its id, or a node with --node
            run --set http.port      | --set http.port: has no value; write http.port=VALUE
            """)
    void wrongUsageIsOneSentence(String command, String sentence) {
        Result result = cli.run(command.split(" "));
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).startsWith("tocsin: " + sentence + "\n");
    }

    @Test
    void replayFollowsTheConfiguredTimeForAStuckRule(@TempDir Path home) throws IOException {
        List<Duration> limits = new ArrayList<>();
        cli.replays = (past, terminal, output) -> {
            limits.add(past.stuckAfter());
            return 0;
        };
        String file = Files.writeString(home.resolve("tocsin.yaml"), "rules: {stuck_after: 45s}")
                .toString();
        cli.run("replay", "--rules", "rules", "--config", file, "past.csv");
        cli.run("replay", "--rules", "rules", "--set", "rules.stuck_after=2m", "past.csv");
        Result wrong = cli.run("replay", "--rules", "rules", "--set", "rules.stuck_after=soon", "past.csv");
        assertThat(limits).containsExactly(Duration.ofSeconds(45), Duration.ofMinutes(2));
        assertThat(wrong.err()).contains("rules.stuck_after", "soon");
    }

    @Test
    void commonOptionsAreExplainedOnce() {
        assertThat(cli.run("--help").out()).contains("--token-file=FILE", "--color=auto");
        assertThat(cli.run("silence", "add", "--help").out())
                .contains("--node=NAME", "Also --url, --token-file, --ca-cert, -o, -q, --color;")
                .doesNotContain("TOCSIN_TOKEN");
        assertThat(cli.run("replay", "--help").out())
                .startsWith("Usage: tocsin replay --rules=DIR [OPTIONS] FILE...")
                .doesNotContain("--url");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "run",
                "check",
                "test",
                "alerts",
                "ack",
                "escalate",
                "resolve",
                "why",
                "status",
                "watch",
                "new",
                "new rule",
                "backup",
                "restore",
                "rules",
                "rules list",
                "rules show",
                "bench",
                "bench engine",
                "bench ingest",
                "bench latency",
                "bench storm",
                "bench growth",
                "bench idle",
                "bench cluster"
            })
    void everyCommandPrintsHelpToStdout(String command) {
        Result result = cli.run((command + " --help").strip().split(" "));
        assertThat(result.code()).isZero();
        assertThat(result.out())
                .startsWith(("Usage: tocsin " + command).strip())
                .doesNotContain("\u001b");
        assertThat(result.err()).isEmpty();
    }

    @Test
    void similarCommandsAndOptionsAreSuggested() {
        assertThat(cli.run("alrets").err()).contains("did you mean alerts");
        assertThat(cli.run("run", "--confg", "x").err()).contains("did you mean --config");
        assertThat(cli.run("alrets").code()).isEqualTo(2);
        assertThat(cli.run().code()).isEqualTo(2);
    }

    @Test
    void unexpectedExceptionExitsWithTwoAndAStackTrace() {
        cli.appliance = (settings, warnings, output) -> {
            throw new IllegalStateException("broken");
        };
        Result result = cli.run("run", "--config", config.toString());
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("IllegalStateException: broken");
    }

    private static com.fasterxml.jackson.databind.JsonNode json(String text) {
        try {
            return Json.parse(text);
        } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
            throw new AssertionError("no JSON: " + text, e);
        }
    }
}

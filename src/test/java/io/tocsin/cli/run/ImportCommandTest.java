package io.tocsin.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.cli.CliFixture;
import io.tocsin.cli.rules.test.TestRun;
import io.tocsin.cli.run.check.RuleCheck;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.Overrides;
import io.tocsin.docs.CodeBlocks;
import io.tocsin.evaluate.routes.RoutesFixtures;
import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.slack.SlackSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code import}, without the real amtool. In the cases, {@code ¶} ends a line. */
@Slow
class ImportCommandTest {
    static final Path SHOP = Path.of("src/test/resources/io/tocsin/cli/alertmanager/shop.yml");

    private static final String TABLE = "rules/routing/alertmanager.csv";
    private static final String MONDAY_NOON = "2026-01-05T12:00:00Z";
    private static final String RECEIVERS = """
            receivers:
            - {name: none}
            - {name: genie, victorops_configs: [{api_key: hush}]}
            - {name: ops, webhook_configs: [{url: "https://hooks.example/ops"}]}
            - {name: db, webhook_configs: [{url: "https://hooks.example/db"}]}
            - {name: db-pager, webhook_configs: [{url: "https://hooks.example/pager"}]}
            """;

    private final CliFixture cli = new CliFixture();

    @TempDir
    Path folder;

    private Path target() {
        return folder.resolve("new");
    }

    private CliFixture.Result importFile(Path file, String... options) {
        return cli.run(Stream.concat(Stream.of("import", file.toString(), target().toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private CliFixture.Result importText(String text, String... options) throws IOException {
        return importFile(Files.writeString(folder.resolve("am.yml"), text.replace('¶', '\n')), options);
    }

    private String written(String file) throws IOException {
        return Files.readString(target().resolve(file));
    }

    private Set<String> receivers(String labels, String at) throws IOException {
        RouteFiles files = new RouteFiles(Map.of("routing/t.csv", written(TABLE)));
        assertThat(files.problems()).isEmpty();
        Map<String, String> all = Arrays.stream(labels.split(" "))
                .map(label -> label.split("="))
                .collect(Collectors.toMap(label -> label[0], label -> label[1]));
        return RoutesFixtures.receiversOfWarning(files.table(), all, Instant.parse(at));
    }

    private List<Path> filesBelow(Path top) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void labelsLeadToTheReceiversOfTheirRoutes() throws IOException {
        assertThat(importFile(SHOP).code()).isZero();
        assertThat(receivers("team=other", MONDAY_NOON)).containsExactly("ops");
        assertThat(receivers("team=db", MONDAY_NOON)).containsExactly("db-team-email", "db-team-slack");
        // a child that continues keeps its parent and the default from being notified
        assertThat(receivers("team=db severity=page", MONDAY_NOON)).containsExactly("db-pager");
        assertThat(receivers("team=db severity=page service=pg-1 audit=yes env=prod", MONDAY_NOON))
                .containsExactly("archive", "db-pager", "db-team-email", "db-team-slack");
        assertThat(receivers("audit=yes env=prod", MONDAY_NOON)).containsExactly("archive");
        // a child that does not continue ends the search below a parent that does
        assertThat(receivers("team=web env=test service=cdn severity=page", MONDAY_NOON))
                .isEmpty();
        assertThat(receivers("team=web severity=page", MONDAY_NOON)).containsExactly("web-telegram", "web-webhook");
        // a muted route ends the search too; 21:00 UTC is 22:00 in Vienna
        assertThat(receivers("team=batch", "2026-01-05T20:59:00Z")).containsExactly("web-telegram", "web-webhook");
        assertThat(receivers("team=batch", "2026-01-05T21:00:00Z")).isEmpty();
        assertThat(receivers("team=batch", "2026-01-10T12:00:00Z")).isEmpty();
        assertThat(written(TABLE))
                .contains(
                        "archive,30s,none,archive after 4h every 4h,yes", ",1m,service,db-pager after 30m", "every 7d");
    }

    @Test
    void namesEachLineThatIsNotTranslated() throws IOException {
        List<String> source = Files.readAllLines(SHOP);
        List<String> output = importFile(SHOP).out().lines().toList();
        Map.of(
                        "receiver: genie", "goes to its parent's receivers: web-telegram",
                        "team=batch, env=prod", "no alert reaches this route",
                        "days_of_month", "notify all the same",
                        "icon_emoji", "no such setting",
                        "channel: '#", "allowed values",
                        "reReplaceAll", "its own text is used",
                        "http://chat-bridge", "allow_http: true permits it",
                        "api_key", "no such receiver")
                .forEach((line, note) -> assertThat(output)
                        .filteredOn(printed -> printed.contains(note))
                        .singleElement()
                        .satisfies(printed -> assertThat(source.get(Integer.parseInt(printed.split(":")[1]) - 1))
                                .contains(line)));
    }

    @Test
    void secretsAreInFilesOfTheirOwnOnly() throws IOException {
        var result = importFile(SHOP);
        assertThat(result.out() + result.err()).doesNotContain("hush");
        Path secrets = target().resolve("secrets");
        for (Path file : filesBelow(target())) {
            if (file.startsWith(secrets)) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo("rw-------");
            } else {
                assertThat(Files.readString(file)).as("%s", file).doesNotContain("hush");
            }
        }
        assertThat(secrets.resolve("db-team-email.password")).hasContent("hush-mail");
        assertThat(secrets.resolve("ops.url")).hasContent("https://hooks.slack.example/services/hush-slack");
        assertThat(secrets.resolve("web-telegram.url"))
                .hasContent("https://telegram.example/bot1:hush-bot/sendMessage");
        assertThat(secrets.resolve("archive.authorization")).hasContent("Basic c2hvcDpodXNoLXBhc3N3b3Jk");
    }

    @Test
    void trialConfigurationHasTheSameReceiversAndNotifiesNoOne() throws Exception {
        importFile(SHOP);
        List<ReceiverSettings> real = configured("config/tocsin.yaml");
        List<ReceiverSettings> trial = configured("config/trial.yaml");
        assertThat(real)
                .filteredOn(receiver -> receiver.name().equals("ops"))
                .singleElement()
                .isInstanceOfSatisfying(
                        SlackSettings.class, ops -> assertThat(ops.channel()).isEqualTo("#ops"));
        assertThat(written("config/tocsin.yaml")).contains("to: [\"db@example.org\", \"dba@example.org\"]");
        assertThat(trial).extracting(ReceiverSettings::type).containsOnly("log");
        assertThat(trial)
                .extracting(ReceiverSettings::name)
                .containsAll(real.stream().map(ReceiverSettings::name).toList());
    }

    private List<ReceiverSettings> configured(String file) throws ConfigProblems {
        return ConfigLoader.load(target().resolve(file), Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .receivers();
    }

    @Test
    void checkAndTestAcceptTheFolder() throws IOException {
        importFile(SHOP);
        assertCheckAndTestAccept("15 passed");
    }

    @Test
    void scenariosHoldForAlertsWithoutASeverity() throws IOException {
        importText("route: {receiver: ops, routes: [{matchers: [severity=~warning|info], receiver: none}]}¶"
                + "inhibit_rules: [{source_matchers: [alertname=RaidBroken], target_matchers: ['severity=\"\"']}]¶"
                + RECEIVERS);
        assertThat(written("rules/routing/alertmanager.scenario.yaml")).contains("severity_assumed");
        assertCheckAndTestAccept("4 passed");
    }

    private void assertCheckAndTestAccept(String passed) throws IOException {
        // the other shipped rules take long to compile and have tests of their own
        for (Path file : filesBelow(target().resolve("rules"))) {
            if (!file.getFileName().toString().matches("(alertmanager|external|log)\\..*")) {
                Files.delete(file);
            }
        }
        cli.rules = RuleCheck::check;
        cli.scenarios = TestRun::run;
        var checked = cli.run(
                "check", target().toString(), "--data", folder.resolve("data").toString());
        assertThat(checked.code()).as(checked.out()).isZero();
        assertThat(checked.out()).doesNotContain("alertmanager.");
        var tested = cli.run(
                "test",
                "--rules=" + target().resolve("rules"),
                target().resolve("rules/routing/alertmanager.scenario.yaml").toString(),
                target().resolve("rules/cause").toString());
        assertThat(tested.code()).as(tested.out()).isZero();
        assertThat(tested.out() + tested.err()).contains(passed);
    }

    @ParameterizedTest
    @CsvSource({"300, 1", "40, 2", "40, 3"})
    void generatedTreeIsTranslatedExactly(int routes, long seed) throws IOException {
        var result = importText(GeneratedRoutes.of(routes, seed));
        assertThat(result.out()).contains(routes + " routes", "same receivers as the route tree for 1000 label sets");
        assertThat(result.code()).isZero();
        assertThat(new RouteFiles(Map.of("routing/t.csv", written(TABLE))).problems())
                .isEmpty();
    }

    @Test
    void exampleOfTheManualGivesItsTable() throws IOException {
        Path page = Path.of("docs/guides/from-prometheus.md");
        String routes = CodeBlocks.of(page).stream()
                .map(CodeBlocks.Block::text)
                .filter(text -> text.startsWith("route:"))
                .findFirst()
                .orElseThrow();
        importText(routes);
        assertThat(written(TABLE).lines().filter(line -> !line.startsWith("#")))
                .containsExactlyElementsOf(CodeBlocks.lines(page, "csv"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', textBlock = """
            ops   § {match: {a: b}, receiver: genie}                                                  § ops
            ops   § {match: {a: b}, receiver: none, routes: [{match: {c: d}, receiver: genie}]}       § ops
            none  § {match: {a: b}, receiver: genie}                                                  § genie
            ops   § {match_re: {a: '(?=b)b'}, receiver: db}, {receiver: none}                         § ops
            ops   § {match: {a: b}, receiver: db, active_time_intervals: [first]}                     § db
            ops   § {match: {a: b}, receiver: db, mute_time_intervals: [first]}                       § db
            """)
    void routeThatIsNotTranslatedNeverGoesToNobody(String first, String routes, String notified) throws IOException {
        var result = importText("route: {receiver: " + first + ", group_by: [alertname], routes: [" + routes + "]}¶"
                + "time_intervals: [{name: first, time_intervals: [{days_of_month: ['1']}]}]¶" + RECEIVERS);
        assertThat(receivers("a=b c=d", MONDAY_NOON)).containsExactly(notified);
        assertThat(result.out()).containsPattern("am.yml:[12]: ");
        assertThat(result.code()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"[instance]; ,instance any_type,", "[alertname, instance]; ,instance,"})
    void groupWithoutAlertnameSpansTypes(String list, String cell) throws IOException {
        importText("route: {receiver: ops, group_by: " + list + "}¶" + RECEIVERS);
        assertThat(written(TABLE)).contains(cell);
    }

    @Test
    void missingSeverityAndClusterAreSeenAsInAlertmanager() throws IOException {
        var result = importText("route: {receiver: none, routes: [{match: {severity: warning}, receiver: ops},"
                + " {match: {cluster: ''}, receiver: db}]}¶" + RECEIVERS);
        assertThat(receivers("severity=warning", MONDAY_NOON)).containsExactly("ops");
        assertThat(receivers("team=a", MONDAY_NOON)).containsExactly("db");
        assertThat(receivers("cluster=default", MONDAY_NOON)).isEmpty();
        assertThat(result.out()).contains("✅ same receivers", "a critical one goes to nobody; add a row");
    }

    /** The root notifies ops. The last two columns are who gets an alert of Tocsin, and one of Prometheus with the same labels. */
    @ParameterizedTest
    @CsvSource(delimiter = '§', quoteCharacter = '`', textBlock = """
            {match: {severity: page}, receiver: db-pager}                                       § severity=critical § db-pager ops § ops
            {match: {severity: page}, receiver: db-pager}                                       § severity=warning  § ops § ops
            {match_re: {severity: 'P[01]'}, receiver: db-pager}                                 § severity=critical § db-pager ops § ops
            {matchers: [severity!=page], receiver: none}                                        § severity=critical § ops §
            {matchers: [severity!~"page|ticket"], receiver: db}                                 § severity=critical § db ops § db
            {match: {severity: error}, receiver: none}                                          § severity=critical § ops § ops
            {match: {severity: critical}, receiver: db}, {match: {severity: page}, receiver: db-pager} § severity=critical § db db-pager § db
            {match: {severity: page}, receiver: db-pager, continue: true}, {match: {team: db}, receiver: db} § severity=critical team=db § db db-pager § db
            {match: {team: db}, receiver: db, routes: [{match: {severity: page}, receiver: db-pager}]} § severity=critical team=db § db db-pager § db
            {match: {team: db, severity: page}, receiver: db-pager}, {match: {severity: critical}, receiver: db} § severity=critical § db § db
            {match: {env: test}, receiver: none}, {match: {severity: page}, receiver: db-pager} § severity=critical env=test § §
            {match: {severity: p2}, receiver: db-pager}, {match: {severity: p3}, receiver: db}  § severity=warning  § db ops § ops
            {match: {severity: p2}, receiver: db-pager}, {match: {severity: warning}, receiver: db} § severity=warning § db § db
            {match_re: {severity: p1|p2}, receiver: db-pager}                                   § severity=warning  § ops § ops
            {match: {severity: notice}, receiver: db}                                           § severity=info     § db ops § ops
            """)
    void ownAlertsReachTheRoutesForOtherWordsOfTheirSeverity(String routes, String labels, String own, String sent)
            throws IOException {
        assertThat(importText("route: {receiver: ops, group_wait: 0s, routes: [" + routes + "]}¶" + RECEIVERS)
                        .out())
                .contains("✅ same receivers");
        assertThat(routed(labels + " node=db1")).as("Tocsin's").isEqualTo(own);
        assertThat(routed(labels + " instance=db1:9100")).as("Prometheus'").isEqualTo(sent);
    }

    /** Whom {@code route test} names with the imported table alone; null for nobody. */
    private String routed(String labels) throws IOException {
        Path rules = Files.createDirectories(folder.resolve("table"));
        Files.writeString(rules.resolve("routes.csv"), written(TABLE));
        Files.writeString(rules.resolve("log.drl"), Files.readString(Path.of("rules/routing/log.drl")));
        Files.writeString(rules.resolve("external.drl"), Files.readString(Path.of("rules/threshold/external.drl")));
        String options = "route test --quiet --rules " + rules + " --config " + target().resolve("config/tocsin.yaml");
        var result = cli.run((options + " " + labels).split(" "));
        assertThat(result.code()).as(result.err()).isZero();
        return result.out()
                .lines()
                .filter(name -> !name.equals("log"))
                .sorted()
                .reduce((a, b) -> a + " " + b)
                .orElse(null);
    }

    @Test
    void saysThatOwnCriticalAlertsReachTheRouteForPages() throws IOException {
        assertThat(importText("route: {receiver: none, routes: [{match: {severity: page}, receiver: db-pager}]}¶"
                                + RECEIVERS)
                        .out())
                .contains("a critical one goes to db-pager.");
    }

    @ParameterizedTest
    @CsvSource({"ops, 10m, true", "ops, 11m, false", "chat, 1m, false"})
    void webhookThatIsRepeatedOftenIsADeadMansSwitch(String receiver, String interval, boolean marked)
            throws IOException {
        var result = importText("route: {receiver: none, routes: [{match: {a: b}, receiver: " + receiver
                + ", group_wait: 2h, repeat_interval: " + interval + "}]}¶" + RECEIVERS
                + "- {name: chat, slack_configs: [{api_url: 'https://hooks.example/chat'}]}");
        var row = new RouteFiles(Map.of("routing/t.csv", written(TABLE)))
                .table()
                .rows()
                .get(0)
                .target();
        assertThat(row.heartbeat()).isEqualTo(marked);
        assertThat(row.delay()).hasHours(2);
        assertThat(written(TABLE))
                .as("the later alerts of a group do not wait twice")
                .doesNotContain("group_wait");
        assertThat(result.out().contains("counts as a dead man's switch")).isEqualTo(marked);
    }

    @ParameterizedTest
    @CsvSource({"--amtool-sets=0, 0", "--strict, 1"})
    void routeThatReachesNoPersonTakesTheGreenMarkAndIsSaidLast(String option, int code) throws IOException {
        var result = importText(
                "route:¶  receiver: none¶  routes:¶  - {match: {a: b}, receiver: pager}¶" + RECEIVERS
                        + "- {name: pager, victorops_configs: [{api_key: hush}]}",
                option);
        assertThat(result.out()).doesNotContain("✅");
        assertThat(result.out().lines()).last().asString().contains("1 route", "reach no person: line 4 (pager)");
        assertThat(result.code()).isEqualTo(code);
    }

    @Test
    void fileThatIsNestedTooDeepSaysSo() throws IOException {
        var result = importText("route: " + "{receiver: ops, routes: [".repeat(60) + "]}".repeat(60) + "¶" + RECEIVERS);
        assertThat(result.err()).contains("is nested too deep; allowed: 100 levels");
    }

    @Test
    void differenceFromAmtoolIsPrintedAndFails() throws IOException {
        Path amtool = Files.writeString(folder.resolve("amtool"), "#!/bin/sh\necho db\n");
        Files.setPosixFilePermissions(amtool, PosixFilePermissions.fromString("rwx------"));
        cli.env.put("PATH", folder.toString());
        var result = importText("route: {receiver: ops}¶" + RECEIVERS, "--amtool-sets=1", "-o", "json");
        assertThat(result.code()).isEqualTo(1);
        JsonObject compared =
                new JsonObject(result.out()).getJsonArray("comparisons").getJsonObject(1);
        assertThat(compared.getJsonArray("differences").getString(0)).endsWith("amtool says db, the table says ops");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', quoteCharacter = '`', textBlock = """
            [{{ .Status | toUpper }}] {{ .GroupLabels.job }}                          § [{{status}}] {{labels.job}}
            {{ range .Alerts.Firing }}{{ .Annotations.summary }}{{ end }}             § {{^resolved}}{{annotations.summary}}{{/resolved}}
            a {{- /* b */ -}} c{{ range .CommonLabels.SortedPairs }} {{ .Name }}{{ end }} § ac{{#labels}} {{name}}{{/labels}}
            {{ if ne .Status "firing" }}a{{ else if .CommonLabels.b }}c{{ end }}      § {{#resolved}}a{{/resolved}}{{^resolved}}{{#labels.b}}c{{/labels.b}}{{/resolved}}
            {{ range $k, $v := .CommonLabels }}{{ $k }}={{ $v }};{{ end }}            § {{#labels}}{{name}}={{value}};{{/labels}}
            at {{ range $i, $a := .Alerts }}{{ $a.Labels.job }}{{ end }}              § at {{labels.job}}
            prod: {{ template "slack.default.title" . }}                              § prod: {{title}}
            see {{ .CommonAnnotations.dashboard }}                                    § see {{annotations.dashboard}}
            in <{{ .ExternalURL }}|{{ .Receiver }}>                                   § in {{receiver}}
            {{ if .Status }} without end                                              §
            {{ template "unknown" . }}                                                §
            """)
    void templateIsTranslatedOrLeftOut(String template, String translated) throws IOException {
        var result = importText("route: {receiver: a}¶receivers:¶- name: a¶  slack_configs:¶"
                + "  - api_url: https://hooks.example/a¶    title: '" + template + "'");
        if (translated == null) {
            assertThat(result.out()).contains("am.yml:6: title: ", "its own title is used");
            assertThat(written("config/tocsin.yaml")).contains("url_file").doesNotContain("title");
        } else {
            assertThat(written("config/tocsin.yaml")).contains("title: \"" + translated + "\"");
        }
    }

    @Test
    void globalKeysPlainHttpAndPushoverAreTranslated() throws Exception {
        var result = importText("""
                global:
                  mattermost_webhook_url: http://chat.invalid/hooks/hush
                  slack_api_url: https://slack.invalid/api/chat.postMessage
                  slack_app_url: https://slack.invalid/api/chat.postMessage
                  slack_app_token: xoxb-hush
                route: {receiver: chat}
                receivers:
                - {name: chat, mattermost_configs: [{channel: db_team}]}
                - {name: app, slack_configs: [{channel: ops}]}
                - {name: phone, pushover_configs: [{token: hush-token, user_key: hush-user}]}
                - {name: genie, opsgenie_configs: [{api_key: hush-key, responders: [{type: teams, name: "db,web"}]}]}
                """);
        assertThat(result.out())
                .contains("4 of 4 integrations", "am.yml:2: ", "allow_http: true")
                .doesNotContain("hush");
        assertThat(configured("config/tocsin.yaml")).hasSize(5);
        assertThat(written("config/tocsin.yaml"))
                .containsOnlyOnce("allow_http: true")
                .contains(
                        "db_team",
                        "https://slack.invalid/api",
                        "token_file",
                        "user_file",
                        "api_key_file",
                        "team:db, team:web")
                .doesNotContain("hush");
        assertThat(target().resolve("secrets/app.token")).hasContent("xoxb-hush");
    }

    @Test
    void endingServicesAreNamedAndARelayAndATopicAreKept() throws Exception {
        var result = importText("""
                route: {receiver: teams}
                receivers:
                - {name: teams, msteams_configs: [{webhook_url: "https://acme.webhook.office.com/hush"}]}
                - {name: genie, opsgenie_configs: [{api_key: hush-key}]}
                - {name: chat, telegram_configs: [{bot_token: hush, chat_id: -100, message_thread_id: 13}]}
                - {name: mail, email_configs: [{smarthost: "relay:25", require_tls: false, from: a@b.org, to: c@d.org}]}
                """);
        assertThat(result.out())
                .contains("retiring the connectors of Teams", "5 April 2027")
                .doesNotContain("hush", "require_tls", "message_thread_id");
        assertThat(configured("config/tocsin.yaml")).hasSize(5);
        assertThat(written("config/tocsin.yaml"))
                .containsPattern("encryption: \"?none")
                .containsPattern("message_thread_id: \"?13");
    }

    @Test
    void templateWithThousandsOfBlanksIsTranslated() throws IOException {
        String blanks = " ".repeat(3000);
        importText("route: {receiver: a}¶receivers:¶- name: a¶  slack_configs:¶  - api_url: https://hooks.example/a¶"
                + "    title: 'is {{" + blanks + ".Status" + blanks + "}}'¶    text: '{{" + blanks + "x'");
        assertThat(written("config/tocsin.yaml")).contains("title: \"is {{status}}\"");
    }

    @Test
    void namesBecomeValidAndStayApart() throws IOException {
        String hook = "', webhook_configs: [{url: 'https://hooks.example/a'}]}¶";
        importText(
                "route: {receiver: log, routes: [{match: {a: '1'}, receiver: ../a b}, {match: {a: '2'}, receiver: a/b}]}¶"
                        + "receivers:¶- {name: 'log" + hook + "- {name: '../a b" + hook + "- {name: 'a/b" + hook);
        assertThat(receivers("a=0", MONDAY_NOON)).containsExactly("log-2");
        assertThat(receivers("a=1", MONDAY_NOON)).containsExactly("a-b");
        assertThat(receivers("a=2", MONDAY_NOON)).containsExactly("a-b-2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', quoteCharacter = '`', textBlock = """
            ``                                                                § am.yml:1: route: is missing
            just a text                                                       § am.yml:1: the file: expected keys
            global:¶  smtp_auth_password: "hush                               § am.yml:2: is not one valid YAML document
            global:¶  smtp_auth_password: *hush                               § am.yml:2: is not one valid YAML document
            route: {receiver: opps}¶receivers: [{name: ops}]                  § am.yml:1: receiver: there is no receiver opps; did you mean ops
            route: {receiver: a}¶receivers: [{name: a}, {name: a}]            § am.yml:2: name: each receiver needs a name of its own
            receivers: [{name: a}]¶route: {receiver: a, group_wait: soon}     § am.yml:2: group_wait: "soon" is not a duration
            receivers: [{name: a}]¶route: {receiver: a, match: {a: b}}        § am.yml:2: route: the first route takes every alert
            receivers: [{name: a}]¶route: {receiver: a, routes: {a: b}}       § am.yml:2: routes: expected a list
            receivers: [{name: a}]¶route: &r {receiver: a, routes: [*r]}      § aliases expand to more than
            receivers: [{name: a}]¶route: {receiver: a, routes: [{mute_time_intervals: [x]}]} § am.yml:2: mute_time_intervals: there is no time interval x
            """)
    void wrongFileIsRefusedAndNothingIsWritten(String text, String message) throws IOException {
        var result = importText(text);
        assertThat(result.err()).contains(message).doesNotContain("hush");
        assertThat(result.code()).isEqualTo(2);
        assertThat(target()).doesNotExist();
    }

    @Test
    void folderWithContentIsLeftAlone() throws IOException {
        Path own = Files.writeString(Files.createDirectory(target()).resolve("own"), "mine");
        var result = importFile(SHOP);
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("exists and is no empty folder");
        assertThat(filesBelow(target())).containsExactly(own);
    }
}

package io.tocsin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.FreePorts;
import io.tocsin.cli.CliFixture.Result;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.run.demo.DemoStory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientCommandsTest {
    private static final String ALERT = """
            {"id":"ab12cd34","key":"k","cluster":"default","alert_type":"memory_usage","severity":"warning",
             "message":"memory at 89.5 %","subject":"memory","node":"n1","state":"firing","stale":false,"value":89.5,
             "limit":85,"limit_type":"max","escalation_level":1,"since":"2026-01-02T03:00:00Z","revision":3,
             "next_escalation_at":null,"acknowledged_by":"alice@h","ack_expires_at":null}""".replace("\n", "");
    private static final String OTHER = ALERT.replace("ab12cd34", "ab99").replace("warning", "critical");

    private final FakeApi api = new FakeApi();
    private final CliFixture cli = new CliFixture();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void alertsArePrintedAsATable() {
        alerts(ALERT, OTHER);
        Result result = cli.ask(api, "alerts");
        assertThat(result.code()).isZero();
        assertThat(result.out().lines().toList().get(0))
                .matches("ID +SEVERITY +STATE +TYPE +SUBJECT +SINCE +LEVEL +MESSAGE");
        assertThat(result.out())
                .contains("⚠️ warning", "🚨 critical", "firing", "4m5s", "memory at 89.5 %", "n1 memory");
        assertThat(result.out()).as("no colour when piped").doesNotContain("\u001b");
        assertThat(result.err()).isEmpty();
    }

    @Test
    void openAlertsAreListedByDefault() {
        alerts(ALERT);
        cli.ask(api, "alerts");
        cli.ask(api, "alerts", "--state", "all", "--severity", "critical,warning", "--node", "a b", "--type", "t");
        assertThat(api.requests.get(0)).contains("state=pending%2Cfiring%2Cacknowledged");
        assertThat(api.requests.get(1))
                .doesNotContain("state=")
                .contains("severity=critical%2Cwarning", "node=a%20b", "alert_type=t");
    }

    @Test
    void allPagesAreLoadedUpToTheLimit() {
        api.answer("/api/v1/alerts", 200, "{\"alerts\":[" + ALERT + "],\"next_cursor\":\"c1\"}")
                .answer("/api/v1/alerts", 200, "{\"alerts\":[" + OTHER + "],\"next_cursor\":null}");
        assertThat(cli.ask(api, "alerts", "-q").out()).isEqualTo("ab12cd34\nab99\n");
        assertThat(api.requests.get(1)).contains("cursor=c1");
    }

    @Test
    void cutListSaysHowManyThereAre() {
        api.answer("/api/v1/alerts", 200, "{\"alerts\":[" + ALERT + "],\"next_cursor\":\"c1\"}")
                .answer("/api/v1/alerts", 200, "{\"alerts\":[" + ALERT + "],\"next_cursor\":\"c1\",\"total\":20037}");
        assertThat(cli.ask(api, "alerts", "--limit", "1", "-o", "json").err())
                .isEqualTo("1 of 20,037 alerts; --limit 20037 shows all\n");
        assertThat(api.requests.get(1)).contains("total=true", "state=pending%2Cfiring%2Cacknowledged");
    }

    @Test
    void memberThatDoesNotCountAlertsListsThem() {
        api.answer("/api/v1/alerts", 200, "{\"alerts\":[" + ALERT + "],\"next_cursor\":\"c1\"}")
                .answer("/api/v1/alerts", 400, "{\"error\":\"parameter \\\"total\\\" is unknown\"}");
        Result result = cli.ask(api, "alerts", "--limit", "1", "--state", "all");
        assertThat(result.code()).isZero();
        assertThat(result.out()).contains("ab12cd34");
    }

    @Test
    void limitKeepsTheMostUrgentProblemAlthoughItIsTheOldestAlert() {
        ObjectNode cause = ((ObjectNode) json(ALERT)).put("fired_at", "2026-01-02T03:00:00Z");
        ObjectNode pending =
                cause.deepCopy().put("id", "cc").put("state", "pending").putNull("fired_at");
        ObjectNode consequence = cause.deepCopy().put("id", "dd").put("alert_type", "slow");
        consequence.putObject("suppression").put("kind", "consequence").put("id", "ab12cd34");
        alerts(pending.toString(), consequence.toString(), cause.toString());
        Result result = cli.ask(api, "alerts", "--limit", "1", "--state", "pending,firing");
        assertThat(result.out()).contains("ab12cd34", "└ 1 consequence: slow").hasLineCount(3);
        assertThat(result.err()).contains("1 of 2 rows; --limit 2 shows all", "1 problem with 2 alerts, and 1 pending");
    }

    @Test
    void pendingAlertIsCountedButNotListedAsAProblem() {
        ObjectNode firing = ((ObjectNode) json(ALERT)).put("fired_at", "2026-01-02T03:00:00Z");
        String pending = firing.deepCopy()
                .put("id", "cc77")
                .put("state", "pending")
                .putNull("fired_at")
                .toString();
        alerts(pending, firing.toString());
        alerts(pending);
        Result both = cli.ask(api, "alerts");
        assertThat(both.out()).contains("ab12cd34").doesNotContain("cc77");
        assertThat(both.err()).contains("1 problem with 1 alert, and 1 pending");
        assertThat(cli.ask(api, "alerts"))
                .isEqualTo(new Result(1, "", "no problems, and 1 pending; --unfold lists each alert\n"));
        assertThat(cli.ask(api, "alerts", "--unfold").out()).contains("cc77");
    }

    @Test
    void exitCodeIsOneWithoutAlerts() {
        alerts();
        Result result = cli.ask(api, "alerts");
        assertThat(result).isEqualTo(new Result(1, "", "no alerts\n"));
        assertThat(json(cli.ask(api, "alerts", "-o", "json").out()).path("alerts"))
                .isEmpty();
    }

    @Test
    void messageIsCutOnlyOnATerminal() {
        alerts(ALERT.replace("89.5 %", "89.5 % ".repeat(40)));
        assertThat(cli.ask(api, "alerts").out()).doesNotContain("…");
        cli.onTerminal = true;
        Result result = cli.ask(api, "alerts", "--color", "never");
        assertThat(result.out()).contains("…");
        assertThat(result.out().lines()).allMatch(line -> Columns.of(line) <= cli.width);
    }

    @Test
    void coloursAreUsedOnATerminalUnlessDisabled() {
        alerts(ALERT);
        cli.onTerminal = true;
        assertThat(cli.ask(api, "alerts").out()).contains("\u001b[33m");
        assertThat(cli.ask(api, "alerts", "--color=never").out()).doesNotContain("\u001b");
        cli.env.put("NO_COLOR", "1");
        assertThat(cli.ask(api, "alerts").out()).doesNotContain("\u001b");
        cli.onTerminal = false;
        assertThat(cli.ask(api, "alerts", "--color", "always").out()).contains("\u001b[33m");
    }

    @Test
    void controlCharactersAreReplaced() {
        alerts(ALERT.replace("memory at", "\\u001b]0;evil\\u0007\\n"));
        Result result = cli.ask(api, "alerts");
        assertThat(result.out()).doesNotContain("\u001b").contains("\\u001b]0;evil");
        assertThat(result.out().lines()).hasSize(2);
    }

    @Test
    void ackSendsNameMessageAndDuration() {
        api.answer("/api/v1/alerts/ab12cd34", 200, ALERT).answer("/api/v1/alerts/ab12cd34/ack", 200, ALERT);
        Result result = cli.ask(api, "ack", "ab12cd34", "-m", "on it", "--for", "120m");
        assertThat(result.code()).isZero();
        assertThat(result.out()).contains("acknowledged ab12cd34", "memory_usage", "n1");
        String sent = api.requests.get(1);
        JsonNode body = json(sent.substring(sent.indexOf('{')));
        assertThat(body.path("acknowledged_by").asText()).startsWith("alice@").hasSizeGreaterThan("alice@".length());
        assertThat(body.path("ack_message").asText()).isEqualTo("on it");
        assertThat(body.path("ack_for").asText()).isEqualTo("2h");
        assertThat(cli.ask(api, "ack", "ab12cd34", "-m", "x", "-q").out()).isEqualTo("ab12cd34\n");
        assertThat(json(cli.ask(api, "ack", "ab12cd34", "-m", "x", "-o", "json").out())
                        .path("id")
                        .asText())
                .isEqualTo("ab12cd34");
    }

    @Test
    void escalateSendsWhomItNamesAndTellsARefusal() {
        api.answer("/api/v1/alerts/ab12cd34", 200, ALERT).answer("/api/v1/alerts/ab12cd34/escalate", 200, ALERT);
        api.answer("/api/v1/alerts/ab12cd34/escalate", 409, "{\"error\": \"there is no one else to escalate to\"}");
        Result named = cli.ask(api, "escalate", "ab12cd34", "--to", "db", "--by", "ann");
        assertThat(named.code()).isZero();
        assertThat(named.out()).contains("escalated ab12cd34", "to db");
        assertThat(api.requests.get(1)).endsWith("{\"requested_by\":\"ann\",\"to\":\"db\"}");

        Result refused = cli.ask(api, "escalate", "ab12cd34");
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("there is no one else to escalate to");
        assertThat(api.requests.get(3)).doesNotContain("\"to\"");
    }

    @Test
    void ackNeedsNoMessage() {
        api.answer("/api/v1/alerts/ab12cd34", 200, ALERT).answer("/api/v1/alerts/ab12cd34/ack", 200, ALERT);
        assertThat(cli.ask(api, "ack", "ab12cd34").code()).isZero();
        assertThat(api.requests.get(1)).contains("\"ack_message\":\"\"");
    }

    @Test
    void idPrefixIsLookedUpByTheMemberAmongOpenAlertsFirst() {
        matching(1, "ab12-2");
        api.answer("/api/v1/alerts/ab12-2/resolve", 200, ALERT);
        assertThat(cli.ask(api, "resolve", "AB1", "--by", "bob").code()).isZero();
        assertThat(api.requests.get(1)).contains("id=ab1&", "state=pending,firing,acknowledged", "limit=5");
        assertThat(api.requests).as("its earlier alerts are not meant").hasSize(3);
    }

    @Test
    void whyShowsATotalWithItsContributors() {
        alerts(ALERT);
        api.answer("/api/v1/alerts/ab12cd34", 200, ALERT);
        String total = """
                {"type":"value","text":"total of errors","statistics":{"type":"total","metric":"errors","over":"1h",
                 "increase":25,"contributors":{"p2/errors":20,"p1/errors":5},"fresh":true}}""";
        api.answer("/api/v1/alerts/ab12cd34/why", 200, why().replace("\"facts\":[", "\"facts\":[" + total + ","));
        assertThat(cli.ask(api, "why", "ab12cd34").out())
                .containsSubsequence(
                        "matched  total", "increase          25", "contributors      20", "p2/errors", "p1/errors");
    }

    @Test
    void idPrefixOfOneProblemMeansItsLatestAlert() {
        matching(0);
        matching(70, "ab12-70", "ab12-69", "ab12-68", "ab12-67", "ab12-66");
        Result result = cli.ask(api, "why", "ab1", "-q");
        assertThat(result)
                .isEqualTo(new Result(0, "ab12-70\n", "ab12-70 is the latest of 70 alerts of this problem\n"));
        assertThat(api.requests.get(2)).doesNotContain("state=");
    }

    @Test
    void idPrefixThatAlsoMatchesAnOlderProblemIsAmbiguous() {
        matching(0);
        matching(71, "ab12-70", "ab12-69", "ab12-68", "ab12-67", "ab12-66");
        matching(70, "ab12-70");
        Result result = cli.ask(api, "why", "ab1");
        assertThat(result.code()).isOne();
        assertThat(result.err()).contains("ab1 matches 71 alerts", "and 66 more");
        assertThat(api.requests).last().asString().contains("id=ab12-");
    }

    @Test
    void ambiguousIdPrefixListsTheAlertsAndChangesNothing() {
        matching(2, "ab12-1", "ab99-4");
        assertThat(cli.ask(api, "resolve", "ab")).isEqualTo(new Result(1, "", """
                tocsin: ab matches 2 open alerts; type more of the id:
                  ab12-1  firing  n1 memory: memory at 89.5 %
                  ab99-4  firing  n1 memory: memory at 89.5 %
                """));
        assertThat(api.requests).noneMatch(request -> request.startsWith("POST"));
    }

    @Test
    void unknownIdIsNotTakenForALaterAlert() {
        matching(0);
        matching(0);
        matching(1, "0123456789ab-12");
        assertThat(cli.ask(api, "ack", "zz").err()).contains("no alert zz");
        assertThat(cli.ask(api, "ack", "0123456789ab-1")).satisfies(none -> {
            assertThat(none.code()).isOne();
            assertThat(none.err()).contains("no alert 0123456789ab-1;");
        });
    }

    @Test
    void missingTokenIsNotTakenForAnUnknownAlert() {
        api.answer("/api/v1/alerts/0123456789ab-1", 401, "{\"error\":\"a token is needed\"}");
        Result result = cli.ask(api, "ack", "0123456789ab-1");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("requires a token").doesNotContain("no alert");
    }

    @Test
    void statusWithoutATokenSaysWhyItsFiguresAreMissing() {
        api.answer("/-/ready", 200, "{\"ready\":true}")
                .answer("/api/v1/rules", 401, "{\"error\":\"a token is needed\"}");
        Result result = cli.ask(api, "status");
        assertThat(result.code()).isZero();
        assertThat(result.err()).contains("requires a token");
    }

    @Test
    void memberOfAnEarlierVersionNeedsTheWholeId() {
        api.answer("/api/v1/alerts", 400, "{\"error\":\"parameter \\\"id\\\" is unknown\"}");
        assertThat(cli.ask(api, "why", "ab12").err()).contains("earlier version", "whole id");
    }

    /** The next answer to a search for ids. */
    private void matching(int total, String... ids) {
        String page = Stream.of(ids).map(id -> ALERT.replace("ab12cd34", id)).collect(Collectors.joining(","));
        api.answer("/api/v1/alerts", 200, "{\"alerts\":[" + page + "],\"total\":" + total + "}");
    }

    @Test
    void emptyIdMatchesNoAlert() {
        alerts(ALERT);
        api.answer("/api/v1/alerts/ab12cd34/ack", 200, ALERT);
        for (String empty : List.of("", " ")) {
            Result result = cli.ask(api, "ack", empty);
            assertThat(result.code()).isEqualTo(2);
            assertThat(result.err())
                    .isEqualTo("tocsin: the alert id is empty; ./tocsin alerts lists the open alerts\n");
        }
        assertThat(api.requests).isEmpty();
    }

    @Test
    void refusedCommandExitsWithOneAndTheReason() {
        api.answer("/api/v1/alerts/ab12cd34", 200, ALERT)
                .answer("/api/v1/alerts/ab12cd34/resolve", 409, "{\"error\":\"a fresh reading supports it\"}");
        Result result = cli.ask(api, "resolve", "ab12cd34");
        assertThat(result).isEqualTo(new Result(1, "", "tocsin: a fresh reading supports it\n"));
    }

    @Test
    void refusedFieldIsNamedByItsOption() {
        api.answer("/api/v1/oncall/takeovers", 400, "{\"error\":\"person: is missing\"}");
        assertThat(cli.ask(api, "oncall", "take", "6h")).isEqualTo(new Result(2, "", "tocsin: --person: is missing\n"));
    }

    @Test
    void forgetNamesTheResolvedAlerts() {
        api.answer(
                "/api/v1/clusters/main/nodes/web/3/forget",
                200,
                "{\"cluster\":\"main\",\"node\":\"web/3\",\"resolved\":[" + ALERT + "]}");
        Result result = cli.ask(api, "forget", "web/3", "--cluster", "main", "--by", "bob", "-m", "replaced");
        assertThat(result.code()).isZero();
        assertThat(result.out()).contains("forgotten node web/3  1 alert resolved", "ab12cd34", "memory_usage");
        assertThat(api.requests).last().asString().contains("{\"forgotten_by\":\"bob\",\"reason\":\"replaced\"}");
    }

    @Test
    void changeOfManyNodesIsSentInPartsAndWarnsOfUnknownOnes() {
        api.answer("/api/v1/changes", 200, "{\"cluster\":\"default\",\"alert_ids\":[],\"unknown_nodes\":[\"s7\"]}");
        List<String> words = new ArrayList<>(List.of("change", "-m", "deployed"));
        IntStream.range(0, 1000).forEach(i -> words.add("s" + i));
        Result result = cli.ask(api, words.toArray(String[]::new));
        assertThat(result.code()).isZero();
        assertThat(result.out()).contains("reported deployed", "nodes");
        assertThat(result.err()).contains("cluster default has no readings of s7");
        assertThat(api.requests).hasSize(5).last().asString().contains("\"s800\"", "\"s999\"");
    }

    @Test
    void notifyTestFailsWithTheAnswerAndWhatToDo() {
        api.answer(
                "/api/v1/receivers/mail/test",
                200,
                "{\"receiver\":\"mail\",\"type\":\"mail\",\"accepted\":false,\"answer\":\"550 no such user\",\"advice\":\"correct it\",\"took_ms\":3}");
        Result result = cli.ask(api, "notify", "test", "mail");
        assertThat(result.code()).isOne();
        assertThat(result.out()).contains("mail: 550 no such user", "correct it");
    }

    @Test
    void notifyStatusNamesTheReceiverThatFails() {
        String receivers = """
                {"receivers":[
                  {"receiver":"log","type":"log","state":"unknown","member":null,"waiting":0,"oldest_at":null,"last_answer":null,
                   "given_up":0,"last_given_up":null},
                  {"receiver":"slack","type":"slack","state":"failing","member":"a:1","waiting":7,
                   "oldest_at":"2026-01-02T03:00:00Z","given_up":2,"last_given_up":null,"last_answer":
                   {"at":"2026-01-02T03:00:00Z","alert_id":"a-1","text":"HTTP 403","outcome":"failed"}}]}""";
        api.answer("/api/v1/receivers", 200, receivers);
        Result result = cli.ask(api, "notify", "status");
        assertThat(result.code()).as("one fails").isOne();
        assertThat(result.out().lines().skip(1).map(line -> line.replaceAll(" +", " ")))
                .containsExactly("log unknown 0 0 - - -", "slack failing 7 2 2026-01-02 03:00 UTC a:1 HTTP 403");
    }

    @Test
    void notifyPreviewShowsTheMostSevereAlertInTheWordingOfTheFile(@TempDir Path folder) throws Exception {
        Path config = Files.writeString(
                folder.resolve("tocsin.yaml"), "receivers: {slack: {url: 'https://h/x', title: 'my {{type}}'}}");
        cli.previews = (receivers, alert, now) -> Map.of(
                receivers.get(0).name(),
                receivers.get(0).wording().title() + " " + (alert == null ? "invented" : alert.getString("id")));
        api.answer("/api/v1/alerts", 200, """
                {"alerts":[{"id":"w-1","severity":"warning"},{"id":"c-1","severity":"critical"}],"next_cursor":null}""");
        Result shown = cli.ask(api, "notify", "preview", "slack", "--config", config.toString());
        assertThat(shown.out()).isEqualTo("── slack ──\nmy {{type}} c-1\n\n");
        assertThat(cli.ask(api, "notify", "preview", "slak", "--config", config.toString())
                        .err())
                .contains("no receiver slak; configured: log, slack");
        assertThat(api.requests).noneMatch(request -> request.startsWith("POST"));

        Result alone = cli.run("notify", "preview", "slack", "--config", config.toString(), "--url", unusedAddress());
        assertThat(alone.code()).isZero();
        assertThat(alone.out()).contains("my {{type}} invented");
        assertThat(alone.err()).contains("showing a sample alert: cannot reach");

        Files.writeString(config, "receivers: {slack: {url: 'https://h/x', title: '{{typ}}'}}");
        assertThat(cli.run("notify", "preview", "--config", config.toString()).err())
                .contains("receivers.slack.title: unknown field {{typ}}; did you mean {{type}}?");
    }

    private static final String SILENCE = """
            {"id":"6f1c5c0e-0b7e-4a52-9d0c-0d3f3c1f7d11","kind":"silence","state":"active","matchers":["node=\\"n3\\""],
             "starts_at":"2026-01-02T03:00:00Z","ends_at":"2026-01-02T05:00:00Z","created_by":"bob","comment":"new disks",
             "updated_at":"2026-01-02T03:00:00Z","alerts":2}""".replace("\n", "");

    @Test
    void silenceAddSaysHowLongAndHowMany() {
        api.answer("/api/v1/silences", 200, SILENCE);
        Result result = cli.ask(
                api,
                "silence",
                "add",
                "node=n3",
                "severity=~warning|info",
                "--for",
                "2h",
                "--by",
                "bob",
                "-m",
                "new disks");
        assertThat(result.code()).isZero();
        assertThat(result.out()).contains("silenced until 2026-01-02 05:00 UTC  2 open alerts  6f1c5c0e-");
        assertThat(api.requests)
                .last()
                .asString()
                .contains(
                        "{\"matchers\":[\"node=n3\",\"severity=~warning|info\"],\"created_by\":\"bob\",\"comment\":\"new"
                                + " disks\",\"for\":\"2h\"}");
    }

    @Test
    void silenceCanBeTriedWithoutEffect() {
        api.answer("/api/v1/silence-preview", 200, "{\"matchers\":[],\"alerts\":3,\"open\":12}");
        assertThat(cli.ask(api, "silence", "add", "node=n3", "--dry-run").out())
                .startsWith("matches 3 of 12 open alerts");
        assertThat(cli.ask(api, "silence", "add", "node=n3").err()).contains("set either --for or --until");
    }

    @Test
    void silencesAreListedAndEnded() {
        String over = SILENCE.replace("active", "expired").replace("6f1c5c0e", "0ver0000");
        api.answer("/api/v1/silences", 200, "{\"silences\":[" + SILENCE + "," + over + "]}")
                .answer("/api/v1/silences/6f1c", 200, over);
        assertThat(cli.ask(api, "silence", "list").out())
                .contains("6f1c5c0e  active", "2026-01-02 05:00 UTC", "node=\"n3\"", "new disks")
                .doesNotContain("0ver0000");
        assertThat(cli.ask(api, "silence", "list", "--expired", "-q").out().lines())
                .hasSize(2);
        Result ended = cli.ask(api, "silence", "expire", "6f1c", "--by", "bob");
        assertThat(ended.code()).isZero();
        assertThat(api.requests).last().isEqualTo("DELETE /api/v1/silences/6f1c?expired_by=bob");
        assertThat(cli.ask(api, "silence", "expire", "none").code()).isOne();
    }

    private static final String TAKEOVER = """
            {"id":"6f1c5c0e-0b7e-4a52-9d0c-0d3f3c1f7d11","rota":"oncall","person":"ann","starts_at":"2026-01-02T03:00:00Z",
             "ends_at":"2026-01-02T17:00:00Z","created_by":"ann"}""".replace("\n", "");

    @Test
    void onCallShowsNowAndNext() {
        String next = "{\"person\":\"bob\",\"starts_at\":\"2026-01-02T17:00:00Z\",\"ends_at\":null}";
        String rota = "{\"rotas\":[{\"name\":\"oncall\",\"now\":{\"person\":%s,\"ends_at\":\"2026-01-02T17:00:00Z\"},"
                + "\"next\":" + next + "}],\"takeovers\":[" + TAKEOVER + "]}";
        api.answer("/api/v1/oncall", 200, rota.formatted("\"ann\""));
        Result result = cli.ask(api, "oncall");
        assertThat(result.code()).isZero();
        assertThat(result.out().lines().toList())
                .anyMatch(line -> line.matches("oncall +ann +2026-01-02 17:00 UTC +bob +- *"))
                .anyMatch(line ->
                        line.matches("6f1c5c0e +oncall +ann +2026-01-02 03:00 UTC +2026-01-02 17:00 UTC +ann *"));
    }

    @Test
    void onCallFailsIfNoOneIs() {
        String rota = "{\"name\":\"oncall\",\"now\":{\"person\":null,\"ends_at\":null},\"next\":null}";
        api.answer("/api/v1/oncall", 200, "{\"rotas\":[" + rota + "],\"takeovers\":[]}");
        Result result = cli.ask(api, "oncall");
        assertThat(result.code()).isOne();
        assertThat(result.out()).contains("(no one)");
    }

    @Test
    void takeoverLastsForATimeOrUntilOne() {
        api.answer("/api/v1/oncall/takeovers", 200, TAKEOVER);
        assertThat(cli.ask(api, "oncall", "take", "until", "18:00", "--by", "ann")
                        .out())
                .contains("ann is on call in oncall until 2026-01-02 17:00 UTC");
        assertThat(api.requests).last().asString().contains("{\"until\":\"18:00\",\"created_by\":\"ann\"}");
        cli.ask(api, "oncall", "take", "6h", "--by", "ann", "--rota", "night", "--person", "bob");
        assertThat(api.requests)
                .last()
                .asString()
                .contains("{\"for\":\"6h\",\"created_by\":\"ann\",\"rota\":\"night\",\"person\":\"bob\"}");
        cli.ask(api, "oncall", "take", "--from", "14:00", "--until", "18:00", "--by", "ann");
        assertThat(api.requests).last().asString().contains("\"until\":\"18:00\"", "\"starts_at\":\"14:00\"");
        assertThat(cli.ask(api, "oncall", "take", "until").err()).contains("expected a duration such as 6h");
        assertThat(cli.ask(api, "oncall", "take", "18:00").err()).contains("or until 18:00");
    }

    private Result silenceAtFourPastThree(String from, String until) {
        api.answer("/-/healthy", 200, "{}");
        api.answer(
                "/api/v1/silences",
                201,
                "{\"id\":\"s\",\"state\":\"active\",\"alerts\":1,\"ends_at\":\"2026-01-02T07:00:00Z\"}");
        return cli.ask(api, "silence", "add", "team=db", "--from", from, "--until", until);
    }

    @ParameterizedTest
    @CsvSource({
        "03:00, true",
        "2:05, true",
        "fri 03:00, true",
        "02:04, false",
        "03:04, false",
        "04:00, false",
        "tomorrow 03:00, false",
        "soon, false"
    })
    void silenceFromATimeThatHasJustPassedBeginsNow(String from, boolean meansNow) {
        Result result = silenceAtFourPastThree(from, "07:00");

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.err().contains(from + " has just passed, so the silence begins now"))
                .isEqualTo(meansNow);
        assertThat(api.requests.get(api.requests.size() - 1).contains("starts_at"))
                .isEqualTo(!meansNow);
    }

    @Test
    void silenceWhoseWholeTimeHasJustPassedIsRefused() {
        Result result = silenceAtFourPastThree("02:30", "03:00");

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("nothing is silenced", "--from \"2026-01-03 02:30 UTC\"");
        assertThat(api.requests).noneMatch(request -> request.contains("/api/v1/silences"));
    }

    @Test
    void optionsBeforeTheSubcommandOfOncallApplyToo() {
        api.answer("/api/v1/oncall/takeovers", 200, TAKEOVER);
        try (FakeApi other = new FakeApi()) {
            cli.env.put("TOCSIN_URL", other.url());
            Result result = cli.run("oncall", "--url", api.url(), "-o", "json", "take", "6h");
            assertThat(result.code()).as(result.err()).isZero();
            assertThat(json(result.out()).path("person").asText()).isEqualTo("ann");
            assertThat(other.requests).isEmpty();
        }
    }

    @Test
    void silencedAlertIsMarkedInTheList() {
        alerts(ALERT.replace(
                "\"value\"",
                "\"suppression\":{\"kind\":\"silence\",\"by\":\"ann\",\"until\":\"2026-01-02T16:00:00Z\"},\"value\""));
        assertThat(cli.ask(api, "alerts").out())
                .contains("firing (silenced)", "memory at 89.5 % (silenced by ann until 2026-01-02 16:00 UTC)");
    }

    @Test
    void whyFitsEightyColumnsAndLosesNoWord() {
        String rule = "critical alerts with team=db go to db-oncall, and escalate to the manager after 15m";
        String detail = "nobody has acknowledged the alert within five minutes, so the next level is notified";
        String routed = """
                "routed_by":[{"kind":"route","to":["db-oncall"],
                 "rule":{"file":"routing/teams.csv","line":3,"name":"%s"}}],"transitions\"""".formatted(rule);
        api.answer("/api/v1/alerts/ab12cd34", 200, ALERT)
                .answer(
                        "/api/v1/alerts/ab12cd34/why",
                        200,
                        why().replace("\"transitions\"", routed)
                                .replace("nobody answered", detail)
                                .replace("200 ok", "200 \\u001b[2Jok"));
        cli.env.remove("COLUMNS");
        String out = cli.ask(api, "why", "ab12cd34").out();
        assertThat(out.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        assertThat(out).doesNotContain("…", "\u001b");
        assertThat(out.replaceAll("\\s+", " "))
                .containsSubsequence(
                        "route → db-oncall routing/teams.csv:3 " + rule,
                        "2026-01-02 (UTC) 03:00:00.000 +0ms ● escalated (r3) → oncall " + detail,
                        "+1s slack ← escalated (r3) 12 ms retry: 429");
    }

    @Test
    void whyDoesNotCallAStaleAlertSuppressed() {
        api.answer("/api/v1/alerts/ab12cd34", 200, ALERT)
                .answer("/api/v1/alerts/ab12cd34/why", 200, why().replace("\"kind\":\"hold\"", "\"kind\":\"stale\""));
        assertThat(cli.ask(api, "why", "ab12cd34").out())
                .contains("  state\n    stale  ")
                .doesNotContain("suppressed");
    }

    @Test
    void whyShowsRuleFactsTimelineAndNotifications() {
        api.answer("/api/v1/alerts/ab12cd34", 200, ALERT).answer("/api/v1/alerts/ab12cd34/why", 200, why());
        Result result = cli.ask(api, "why", "ab12cd34");
        assertThat(result.code()).isZero();
        assertThat(result.out())
                .contains(
                        "memory_usage  n1 memory  firing",
                        "value    89.5, limit 85 max",
                        "  rule \"memory is above 85 percent\"  threshold/memory.drl:7",
                        "finding: \"memory at 89.5 %\", fires after 30s",
                        "     7  rule \"memory is above 85 percent\"\n",
                        "  ▸   9      ResourceUsage(usagePercent > 85)",
                        "matched  resource_usage of n1",
                        "usage_percent     89.5  limit 85 max, 4.5 past it",
                        "now      resource_usage of n1",
                        "usage_percent     93",
                        "suppressed by\n    hold         until noon",
                        "slack ← escalated (r3)",
                        "retry: 429",
                        "● escalated (r3)",
                        "→ oncall");
        assertThat(result.out()).doesNotContain("\u001b");
        assertThat(result.out().lines().filter(line -> line.startsWith("  acked ")))
                .as("no colon without a message")
                .singleElement()
                .asString()
                .doesNotMatch(".*: *");
        assertThat(result.out().lines().filter(line -> line.matches(".*\\+\\d.*")))
                .as("what happened and who was told, in the order of time")
                .hasSize(3)
                .anyMatch(line -> line.matches(".*\\+3s +slack.* 9 ms +sent: 200 ok"));
        assertThat(json(cli.ask(api, "why", "ab12cd34", "-o", "json").out())).isEqualTo(json(why()));
    }

    /** An alert that predicts a value, as {@code disk_full} does, or that says when it ends. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "100 | max | limit 100 max, 10.5 short of it",
                "90  | min | limit 90 min, 0.5 past it",
                "80  | min | limit 80 min, 9.5 short of it",
                "89.5 | min | limit 89.5 min\n",
            })
    void whySaysOnWhichSideOfTheLimitTheValueIs(String limit, String type, String expected) {
        String alert = ALERT.replace("\"limit\":85", "\"limit\":" + limit).replace("\"max\"", '"' + type + '"');
        api.answer("/api/v1/alerts/ab12cd34", 200, alert).answer("/api/v1/alerts/ab12cd34/why", 200, why());
        assertThat(cli.ask(api, "why", "ab12cd34").out()).contains("usage_percent     89.5  " + expected);
    }

    @Test
    void whyNotMarksFailingConstraintsWithTheDifference() {
        api.answer("/api/v1/rules/a \"b\"/c%/why-not", 200, whyNot(true));
        Result result = cli.ask(api, "why-not", "a \"b\"/c%", "--node", "n 1", "--cluster", "c&d");
        assertThat(result.code()).isZero();
        assertThat(api.requests)
                .containsExactly("GET /api/v1/rules/a%20%22b%22%2Fc%25/why-not?node=n%201&cluster=c%26d");
        assertThat(result.out())
                .contains(
                        "✗ does not hold  rule \"r\" for n1  threshold/memory.drl:7",
                        "usagePercent > 85: is 71.2, 13.8 short",
                        "  ▸   9      ResourceUsage(usagePercent > 85)",
                        "n1  would conclude warning memory_usage \"memory at 71.2 %\" after 30s",
                        "key    default/memory_usage/n1",
                        "✗ fails  usagePercent > 85  is 71.2, 13.8 short",
                        "resource_usage of n1, received 5s ago, not fresh for 1s")
                .doesNotContain("\u001b");
        assertThat(cli.ask(api, "why-not", "a \"b\"/c%", "--color", "always").out())
                .contains("\u001b[31m✗ fails");
    }

    @Test
    void whyNotExitsWithOneForAnUnknownNode() {
        api.answer("/api/v1/rules/r/why-not", 200, whyNot(false));
        assertThat(cli.ask(api, "why-not", "r", "-n", "n9").code()).isEqualTo(1);
    }

    @Test
    void whyNotSuggestsSimilarRules() {
        api.answer(
                "/api/v1/rules/memry/why-not", 404, "{\"error\":\"there is no rule \\\"memry\\\"; did you mean x?\"}");
        Result result = cli.ask(api, "why-not", "memry");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).isEqualTo("tocsin: there is no rule \"memry\"; did you mean x?\n");
    }

    @Test
    void whyStatesThatThereAreNoNotifications() {
        api.answer("/api/v1/alerts/ab12cd34", 200, ALERT)
                .answer("/api/v1/alerts/ab12cd34/why", 200, "{\"because\":[],\"transitions\":[],\"notifications\":[]}");
        assertThat(cli.ask(api, "why", "ab12cd34").out()).contains("no notifications");
    }

    @Test
    void statusOfAReadyMemberExitsWithZero() {
        for (int total : List.of(1, 12, 0, 3, 13, 1, 12, 0, 3)) {
            api.answer("/api/v1/alerts", 200, "{\"alerts\":[],\"next_cursor\":null,\"total\":" + total + "}");
        }
        status(200, "{\"ready\":true,\"joined\":true,\"store\":true,\"rules\":true}");
        Result result = cli.ask(api, "status");
        assertThat(result.code()).isZero();
        assertThat(result.out())
                .contains(
                        "tocsin  ★ ready",
                        "1 🚨 critical  12 ⚠️ warning  3 pending",
                        "2 in 1 file  hash abc",
                        "1 quarantined")
                .contains("slack  3 sent, 1 failed", "main", "healthy", "3 of 3");
        JsonNode document = json(cli.ask(api, "status", "-o", "json").out());
        assertThat(document.path("ready").asBoolean()).isTrue();
        assertThat(document.path("open_alerts").path("critical").asInt()).isEqualTo(1);
    }

    @Test
    void statusListsMembersWithTheirClustersAndReceivers() {
        status(200, "{\"ready\":true,\"joined\":true,\"store\":true,\"rules\":true}");
        api.answer("/api/v1/members", 200, """
                {"member":"10.0.0.1:5701","minority":false,"strangers":["10.0.0.9:5701"],"members":[
                 {"member":"10.0.0.1:5701","state":"ready","version":"1.2","rule_hash":"4abfda386784","since":"2026-01-02T03:00:00Z",
                  "clock_skew_seconds":0.001,"differs":[],"clusters":2,"receivers":["log","slack"],"beat_age_seconds":0.1},
                 {"member":"10.0.0.2:5701","state":"ailing","version":"1.2","rule_hash":"4abfda386784","since":"2026-01-02T03:00:00Z",
                  "clock_skew_seconds":3600.2,"differs":["clock","name"],"clusters":0,"receivers":[],"beat_age_seconds":7.3},
                 {"member":"10.0.0.7:5701","state":"foreign","version":null,"rule_hash":null,"since":null,
                  "clock_skew_seconds":null,"differs":[]},
                 {"member":"10.0.0.3:5701","state":"lost","version":"1.2","rule_hash":"4abfda386784","since":"2026-01-02T03:00:00Z",
                  "clock_skew_seconds":null,"differs":[],"clusters":0,"receivers":[],"beat_age_seconds":null}]}
                """);
        String out = cli.ask(api, "status").out();
        assertThat(out.lines())
                .anyMatch(line -> line.matches("  members +1 ailing, 1 foreign, 1 lost, 1 ready"))
                .anyMatch(line -> line.matches("10.0.0.1:5701 ◂ +ready +1.2 +4abfda386784 +in sync +ok +2 +log, slack"))
                .anyMatch(line -> line.matches(
                        "10.0.0.2:5701 +ailing .* \\+1h +7s ago +0 +different clock, same name as another member"))
                .anyMatch(line -> line.matches("10.0.0.7:5701 +foreign +application on the event bus"))
                .anyMatch(line -> line.matches("10.0.0.3:5701 +lost .* since 4m5s"))
                .anyMatch(line -> line.equals("❌ 10.0.0.9:5701 uses the same store, but is not one of the members"))
                .anyMatch(line -> line.matches("CLUSTER +STATUS +HEALTHY +QUORUM +EPOCH +OWNER"));
    }

    @Test
    void targetsListsFailingOnesFirstWithTheReason() {
        api.answer("/api/v1/targets", 200, """
                {"targets":[
                 {"job":"node","target":"web-1:9100","url":"http://web-1:9100/metrics","cluster":"default","node":"web-1","up":true,
                  "last_scrape":"2026-01-02T03:04:00Z","duration_ms":31.4,"samples":1248,"error":null,"problem":null,"member":null,
                  "watched":["disk_usage","memory_usage"],"switched_off":["cpu_usage"]},
                 {"job":"node","target":"web-2:9100","url":"http://web-2:9100/metrics","cluster":"shop","node":"web-2","up":false,
                  "last_scrape":"2026-01-02T03:03:55Z","duration_ms":2,"samples":0,"error":"the connection was refused",
                  "problem":null,"member":"10.0.0.2:5701","watched":[],"switched_off":[]},
                 {"job":"node","target":"web-3:9100","url":"http://web-3:9100/metrics","cluster":"default","node":"web-3","up":null,
                  "last_scrape":null,"duration_ms":null,"samples":0,"error":null,"problem":null,"member":null}],
                 "problems":[{"job":"shop","problem":"shop.internal does not resolve"}]}
                """);
        CliFixture.Result listed = cli.ask(api, "targets");
        assertThat(listed.code()).isZero();
        assertThat(listed.out().lines().skip(1).map(line -> line.replaceAll(" {2,}", "|")))
                .containsExactly(
                        "node|web-2:9100|shop/web-2|down|10s ago|2ms|0|nothing|10.0.0.2:5701|the connection was refused",
                        "node|web-1:9100|web-1|up|5s ago|31ms|1248|2 alerts|-",
                        "node|web-3:9100|web-3|new|-|-|0|-|-",
                        "",
                        "No rule reads the metrics of web-2:9100 (job node). Only a failed scrape raises an alert.",
                        "",
                        "Watched on web-1:9100 (job node):",
                        "|disk_usage, memory_usage",
                        "Switched off by limit exceptions on web-1:9100 (job node):",
                        "|cpu_usage");
        assertThat(listed.err()).isEqualTo("job shop: shop.internal does not resolve\n");
    }

    @Test
    void targetsExitsWithOneIfNothingIsScraped() {
        api.answer("/api/v1/targets", 200, "{\"targets\":[],\"problems\":[]}");
        CliFixture.Result listed = cli.ask(api, "targets");
        assertThat(listed.code()).isEqualTo(1);
        assertThat(listed.err()).contains("collect.scrape");
    }

    @Test
    void statusOfAMemberThatIsNotReadyExitsWithOne() {
        status(503, "{\"ready\":false,\"joined\":true,\"store\":false,\"rules\":true}");
        Result result = cli.ask(api, "status");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).contains("❌ not ready: waiting for store", "alerts    unavailable");
    }

    @Test
    void watchPrintsEachChangeOnce() {
        String later = ALERT.replace("\"revision\":3", "\"revision\":4");
        api.answer("/api/v1/alerts", 200, page(ALERT))
                .answer("/api/v1/alerts", 200, page(ALERT))
                .answer("/api/v1/alerts", 200, page(later))
                .answer("/api/v1/alerts", 503, "{\"error\":\"busy\"}")
                .answer("/api/v1/alerts", 200, page())
                .answer(
                        "/api/v1/alerts/ab12cd34",
                        200,
                        later.replace("firing", "resolved").replace(":4,", ":5,"));
        Result result = cli.ask(api, "watch", "--severity", "warning", "--every", "1ms", "--times", "5", "-o", "json");
        assertThat(result.code()).isZero();
        List<Integer> revisions = result.out()
                .lines()
                .map(line -> json(line).path("revision").asInt())
                .toList();
        assertThat(revisions).containsExactly(3, 4, 5);
        assertThat(result.err()).isEqualTo("tocsin: busy\ntocsin: reconnected\n");
    }

    @Test
    void watchDoesNotAskForResolvedAlertsThatAreNoLongerListed() {
        String resolved = ALERT.replace("firing", "resolved");
        api.answer("/api/v1/alerts", 200, page(resolved)).answer("/api/v1/alerts", 200, page());
        Result result = cli.ask(
                api, "watch", "--state", "all", "--severity", "warning", "--every", "1ms", "--times", "2", "-q");
        assertThat(result).isEqualTo(new Result(0, "ab12cd34\n", ""));
        assertThat(api.requests).noneMatch(request -> request.contains("ab12cd34"));
    }

    @Test
    void demoAcknowledgesAgainIfTheMemberWasUnavailable() {
        String failure = ALERT.replace("memory_usage", "node_failure")
                .replace("\"subject\":\"memory\"", "\"subject\":\"" + DemoStory.DEGRADED + "\"");
        alerts();
        IntStream.range(0, DemoStory.STEPS).forEach(step -> alerts(failure));
        alerts(failure.replace("firing", "resolved"));
        api.answer("/api/v1/telemetry", 202, "{\"accepted\":1,\"rejected\":[]}")
                .answer("/api/v1/alerts/ab12cd34/ack", 503, "{\"error\":\"try again in a second\"}")
                .answer("/api/v1/alerts/ab12cd34/ack", 200, failure.replace("firing", "acknowledged"));
        Result result = cli.ask(api, "demo", "--minutes", "0.05");
        assertThat(result.code()).as(result.err()).isZero();
        assertThat(api.requests).filteredOn(request -> request.contains("/ack")).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"alerts", "status", "watch", "demo", "why x", "why-not x", "resolve x", "ack x -m y"})
    void connectionFailureExplainsHowToStartTocsin(String command) {
        String url = unusedAddress();
        cli.env.put("TOCSIN_URL", url);
        Result result = cli.run(command.split(" "));
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err())
                .startsWith("tocsin: cannot reach " + url + ": ")
                .contains("is it running? Start it with ./tocsin run");
    }

    @Test
    void otherServerAtTheAddressIsAnError() {
        api.answer("/api/v1/alerts", 200, "<html>hello</html>");
        Result result = cli.ask(api, "alerts");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("is not JSON; is this a Tocsin member?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "alerts --state burning",
                "alerts --severity fatal",
                "alerts --limit 0",
                "alerts --url ftp://x",
                "ack x -m y --for soon",
                "watch --every often",
                "demo --minutes 0",
                "demo --minutes many",
                "demo --cluster a/b",
                "demo --seed x",
                "alerts --sevrity info",
                "alerts -o xml"
            })
    void wrongUsageIsReportedBeforeAnyRequest(String command) {
        Result result = cli.run(command.split(" "));
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).startsWith("tocsin: ").doesNotContain("cannot reach");
    }

    /** Nothing listens there; the port of a closed server may soon be that of another test. */
    private static String unusedAddress() {
        return "http://127.0.0.1:" + FreePorts.free();
    }

    private void alerts(String... alerts) {
        api.answer("/api/v1/alerts", 200, page(alerts));
    }

    private static String page(String... alerts) {
        return "{\"alerts\":[" + String.join(",", alerts) + "],\"next_cursor\":null}";
    }

    private void status(int status, String body) {
        api.answer("/-/ready", status, body);
        if (status == 200) {
            api.answer(
                            "/api/v1/clusters",
                            200,
                            "[{\"cluster\":\"main\",\"status\":\"healthy\",\"healthy_nodes\":3,\"total_nodes\":3,"
                                    + "\"quorum_status\":\"available\",\"owner\":null,\"epoch\":1}]")
                    .answer(
                            "/api/v1/rules",
                            200,
                            "{\"rule_hash\":\"abc\",\"rules\":[{\"file\":\"a\",\"state\":\"active\"},"
                                    + "{\"file\":\"a\",\"state\":\"quarantined\"}]}")
                    .answer("/api/v1/stats", 200, "{\"by_receiver\":{\"slack\":{\"sent\":3,\"failed\":1}}}");
        }
    }

    private static String whyNot(boolean known) {
        return """
                {"rule":{"name":"r","file":"threshold/memory.drl","line":7},"cluster":"default","node":"n1","holds":false,
                 "says":"usagePercent > 85: is 71.2, 13.8 short","about_nodes":true,"node_known":KNOWN,"complete":true,"omitted":0,
                 "text":"rule \\"r\\"\\nwhen\\n    ResourceUsage(usagePercent > 85)\\nthen\\n    x\\nend","suppressed_by":[],
                 "attempts":[{"about":"n1","holds":false,"says":"","key":"default/memory_usage/n1","alert":null,
                  "would_say":{"kind":"finding","alert_type":"memory_usage","severity":"warning","message":"memory at 71.2 %","hold_for":"30s"},
                  "steps":[{"kind":"match","text":"ResourceUsage(usagePercent > 85)","line":9,"verdict":"fails","says":"","constraints":[],
                   "seen":[{"matches":false,"fact":{"type":"resource_usage","node":"n1","fresh":false,"received_at":"2026-01-02T03:04:00Z",
                    "fresh_until":"2026-01-02T03:04:04Z"},
                    "constraints":[{"text":"usagePercent > 85","line":9,"verdict":"fails","says":"is 71.2, 13.8 short"}]}]}]}]}
                """.replace("KNOWN", Boolean.toString(known));
    }

    private static String why() {
        return "{\"alert\":" + ALERT + """
                ,"because":[{"rule":{"name":"memory is above 85 percent","file":"threshold/memory.drl","line":7},"message":"memory at 89.5 %","hold_for":"30s",
                  "text":"rule \\"memory is above 85 percent\\"\\nwhen\\n    ResourceUsage(usagePercent > 85)\\nend",
                  "facts":[{"type":"resource_usage","node":"n1","usage_percent":89.5,"labels":{},"ttl":null}],"omitted":0,
                  "present_facts":[{"type":"resource_usage","node":"n1","usage_percent":93}]}],
                 "suppressed_by":[{"kind":"hold","text":"until noon","since":null,"until":null}],
                 "transitions":[{"at":"2026-01-02T03:00:00Z","revision":3,"kind":"escalated","by":null,
                  "to":["oncall"],"detail":"nobody answered"}],
                 "notifications":[{"receiver":"slack","revision":3,"change":"escalated","state":"sent","attempts":[
                  {"at":"2026-01-02T03:00:01Z","took_ms":12,"outcome":"retry","detail":"429"},
                  {"at":"2026-01-02T03:00:03Z","took_ms":9,"outcome":"sent","detail":"200 ok"}]}]}""";
    }

    private static JsonNode json(String text) {
        try {
            return Json.parse(text);
        } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
            throw new AssertionError("no JSON: " + text, e);
        }
    }
}

package io.tocsin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.InstalledProgram;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.scenario.CaseResult;
import io.tocsin.scenario.ScenarioReader;
import io.tocsin.scenario.ScenarioRunner;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The bodies in the guide on other tools, filled in as each tool does, open an alert, keep it for days and end it. */
@Slow
class OtherToolsDocTest {
    private static final Path GUIDE = Path.of("docs/guides/other-tools.md");
    private static final String AWKWARD = "no \"ok\" in C:\\spool\nsecond line";

    /** The acknowledgement shows the alert just before a repetition. After the end, not even a silent node may follow. */
    private static final String SCENARIO = """
            cases:
            - name: opens, stands for three days and ends
              timeline:
              - {at: 0s, send: %1$s}
              - {at: 1s, expect: {alerts: [{node: shop, state: firing, severity: %2$s}]}}
              - {at: 2s, send: %3$s}
              - at: %6$ds
                every: {from: %5$ds, until: 72h, step: %5$ds, send: %3$s}
                ack: {node: shop, by: ann}
                expect: {alerts: [{node: shop, state: acknowledged, severity: critical, stale: false}]}
              - {at: %7$ds, send: %4$s}
              - {at: 73h, expect: {alerts: [{node: shop, state: resolved, resolved_because: back to normal}]}}
              - {at: 80h, expect: {alerts: []}}
            """;

    private static RuleSet rules;

    @BeforeAll
    static void load() throws Exception {
        rules = RuleSet.load(Path.of("rules"));
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    @Test
    void uptimeKuma() throws Exception {
        assertLife(kuma(0), "critical", kuma(0), kuma(1), minutes("Uptime Kuma", "checks in (\\d+) minutes"));
    }

    @Test
    void gatus() throws Exception {
        assertThat(block("yaml")).contains("send-on-resolved: true");
        String triggered = gatus("TRIGGERED");
        assertLife(triggered, "critical", triggered, gatus("RESOLVED"), minutes("Gatus", "interval: (\\d+)m"));
    }

    @Test
    void zabbix() throws Exception {
        assertLife(zabbix(2, 1), "warning", zabbix(4, 1), zabbix(4, 0), minutes("Zabbix", "duration of `(\\d+)m`"));
    }

    @Test
    void netdata() throws Exception {
        Duration repetition = minutes("Netdata", "repeat critical = (\\d+)m");
        assertLife(netdata("WARNING"), "warning", netdata("CRITICAL"), netdata("CLEAR"), repetition);
    }

    private static void assertLife(String first, String severity, String critical, String end, Duration repetition)
            throws Exception {
        long step = repetition.toSeconds();
        long next = Duration.ofDays(3).toSeconds() + step;
        String scenario = SCENARIO.formatted(json(first), severity, json(critical), json(end), step, next - 1, next);
        CaseResult result = new ScenarioRunner(rules)
                .run("tool", ScenarioReader.read("tool", scenario).cases().get(0));
        assertThat(result.failures()).as(scenario).isEmpty();
    }

    /** Fails for a body that YAML would accept, but that is no JSON. */
    private static String json(String body) {
        return new JsonObject(body).encode();
    }

    /** Does what Liquid does with the tags of the guide, for a heartbeat whose status is 0 (down) or 1 (up). */
    private static String kuma(int status) {
        return block("liquid")
                .replaceFirst(
                        "\\{% if heartbeatJSON.status == 1 %}(\\w+)\\{% else %}(\\w+)\\{% endif %}",
                        status == 1 ? "$1" : "$2")
                .replaceFirst("(?s)\\{% if heartbeatJSON %}(.*)\\{% else %}.*\\{% endif %}", "$1")
                .replace("{{ msg | json }}", Json.encode(AWKWARD))
                .replace("{{ monitorJSON.name | json }}", Json.encode("shop"))
                .replace("{{ monitorJSON.id }}", "7");
    }

    /** Gatus replaces text. It refuses quotes and backslashes in these names, and an endpoint need not have a group. */
    private static String gatus(String state) {
        String settings = block("yaml");
        return settings.substring(settings.indexOf("body: |") + "body: |".length())
                .replace("[ENDPOINT_NAME]", "shop")
                .replace("[ENDPOINT_GROUP]", "")
                .replace("[ALERT_DESCRIPTION]", found(settings, "description: ([^}]+)"))
                .replace("[RESULT_ERRORS]", AWKWARD.replace("\"", "\\\""))
                .replace("[RESULT_CONDITIONS]", AWKWARD)
                .replace("[ALERT_TRIGGERED_OR_RESOLVED]", found(settings, state + ": \"(\\w+)\""));
    }

    /** Zabbix calls the script as a function of its parameters, which are all texts. */
    private static String zabbix(int severity, int value) throws Exception {
        Map<String, String> macros = Map.of(
                "HOST.HOST",
                "shop",
                "TRIGGER.ID",
                "23133",
                "EVENT.NAME",
                AWKWARD,
                "EVENT.NSEVERITY",
                String.valueOf(severity),
                "EVENT.VALUE",
                String.valueOf(value));
        JsonObject parameters = new JsonObject();
        for (MatchResult one : Pattern.compile("`(\\w+)` =\\s`\\{([A-Z.]+)}`")
                .matcher(CodeBlocks.section(GUIDE, "Zabbix"))
                .results()
                .toList()) {
            parameters.put(one.group(1), macros.get(one.group(2)));
        }
        return output("node", "-e", """
                class HttpRequest { addHeader() {} post(url, body) { console.log(body); } getStatus() { return 202; } }
                (function (value) { %s })(process.argv[1]);
                """.formatted(block("js")), parameters.encode());
    }

    /** Netdata reads the file with bash, and calls the function with the alert in variables. */
    private static String netdata(String status) throws Exception {
        return output("bash", "-c", block("bash") + """
                exec 3>&1
                docurl() { cat >&3; echo 202; }
                status=$1 info=$2 name=queue_long host=shop chart=postfix.queue value_string='99 %'
                custom_sender tocsin
                """, "alarm-notify.sh", status, AWKWARD);
    }

    private static String output(String program, String... arguments) throws Exception {
        ProcessBuilder command =
                new ProcessBuilder(InstalledProgram.find(program).toString());
        command.command().addAll(List.of(arguments));
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(errors).isZero();
        return output;
    }

    private static String block(String language) {
        return String.join("\n", CodeBlocks.lines(GUIDE, language)) + "\n";
    }

    private static Duration minutes(String tool, String pattern) {
        return Duration.ofMinutes(Long.parseLong(found(CodeBlocks.section(GUIDE, tool), pattern)));
    }

    private static String found(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("the guide has nothing like " + pattern))
                .group(1);
    }
}

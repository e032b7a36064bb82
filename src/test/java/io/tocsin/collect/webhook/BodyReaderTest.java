package io.tocsin.collect.webhook;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.Overrides;
import io.tocsin.model.Severity;
import io.tocsin.sources.WebhookMessage;
import io.tocsin.sources.WebhookMessage.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What bodies mean under the settings of a configuration file. The samples are written from the documents of the services. */
class BodyReaderTest {
    private static final String OWN = "{key: /id, message: /title, severity: /level, link: /url, time: /at}";

    @TempDir
    Path folder;

    private IncomingWebhook webhook(String settings) throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), "collect: {webhooks: {w: " + settings + "}}");
        return ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .webhooks()
                .get(0);
    }

    private Meaning read(String settings, String body) throws Exception {
        return BodyReader.read(webhook(settings), body.getBytes(UTF_8), UnaryOperator.identity());
    }

    private WebhookMessage message(String settings, String body) throws Exception {
        return ((Meaning.Change) read(settings, body)).message();
    }

    private static String sample(String name) throws Exception {
        return Files.readString(Path.of("src/test/resources/io/tocsin/collect/webhook", name + ".json"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cloudwatch | cloudwatch   | Checkout returns errors: Threshold Crossed | 2026-03-02T09:00:12.345Z
            azure      | azure        | Orders database is busy: CPU above 95 %    | 2026-03-02T09:00:12.3456789Z
            azure-activity | azure-activity | Machines are healthy: Unavailable; Host failure | 2026-03-02T09:00:12.304Z
            google     | google       | Search disk fills up: Disk utilization     | 2026-03-02T09:00:12Z
            sentry     | sentry       | Payment errors: 250 events                 | 2026-03-02T09:00:12Z
            sentry     | sentry-issue | TypeError: cart is undefined               | 2026-03-02T09:00:12.677Z
            """)
    void presetGivesStartAndEndOneKey(String preset, String sample, String text, Instant time) throws Exception {
        Meaning.Change start = (Meaning.Change) read("{preset: " + preset + "}", sample(sample + "-start"));
        WebhookMessage end = message("{preset: " + preset + "}", sample(sample + "-end"));

        assertThat(start.warnings()).isEmpty();
        assertThat(start.message().content().message()).startsWith(text);
        assertThat(start.message().content().severity()).isEqualTo(Severity.CRITICAL);
        assertThat(start.message().time()).isEqualTo(time);
        assertThat(end.kind()).isEqualTo(Kind.END);
        assertThat(end.key()).isEqualTo(start.message().key());
    }

    /** Checks what a body is with each of some values, which commas separate. */
    private void assertEachIs(String expected, String preset, String values, String body) throws Exception {
        IncomingWebhook webhook = webhook("{preset: " + preset + "}");
        for (String value : values.split(", ")) {
            Meaning meaning =
                    BodyReader.read(webhook, body.replace("VALUE", value).getBytes(UTF_8), UnaryOperator.identity());
            String found = "nothing";
            if (meaning instanceof Meaning.Change change) {
                found = change.message().kind() == Kind.END
                        ? "end"
                        : change.message().content().severity().wire();
            }
            assertThat(found).as(value).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cloudwatch | ALARM       | critical | ALARM
            cloudwatch | ALARM       | end      | OK
            cloudwatch | ALARM       | nothing  | INSUFFICIENT_DATA
            azure      | Fired       | end      | Resolved
            azure      | Sev1        | critical | Sev0, Sev1, a new one
            azure      | Sev1        | warning  | Sev2, Sev3
            azure      | Sev1        | info     | Sev4
            azure      | Platform    | critical | Platform, Log Alerts V2, Log Analytics, Application Insights, Prometheus, a new one
            google     | open        | end      | closed
            google     | No severity | critical | Critical, Error, No severity, a new one
            google     | No severity | warning  | Warning
            sentry     | critical    | critical | critical, open, triggered
            sentry     | critical    | warning  | warning
            sentry     | critical    | end      | resolved, archived, ignored
            sentry     | critical    | nothing  | created, assigned, unresolved, updated, deleted, completed, root_cause_started, pr_created
            """)
    void presetKnowsEachStateOfItsService(String preset, String inSample, String expected, String values)
            throws Exception {
        assertEachIs(expected, preset, values, sample(preset + "-start").replace(inSample, "VALUE"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            end      | error   | status_resolved, status_resolved_in_release, status_resolved_in_commit, status_resolved_by_age, status_ignored
            critical | error   | status_unresolved, status_regression, status_escalating, a new one
            warning  | warning | status_regression
            critical | ''      | a new one
            nothing  | error   | seer_root_cause_started, seer_root_cause_completed, seer_solution_started, seer_solution_completed
            nothing  | error   | seer_coding_started, seer_coding_completed, seer_pr_created, seer_pr_ready_for_review
            nothing  | error   | seer_pr_iteration_started, seer_pr_iteration_completed, appeared_in_pull_request
            """)
    void sentryPresetKnowsEachActivity(String expected, String level, String types) throws Exception {
        assertEachIs(expected, "sentry", types, """
                {"action": "triggered", "data": {"issue": {"id": "31", "level": "%s"}, "activity": {"type": "VALUE"}}}""".formatted(level));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            end      | VALUE    | currentHealthStatus | Available | Active, InProgress, Updated, Resolved
            critical | Updated  | currentHealthStatus | VALUE     | Unavailable, Degraded, Unknown, a new one
            critical | VALUE    | currentHealthStatus | Degraded  | Active, InProgress, Updated, a new one
            end      | Resolved | currentHealthStatus | VALUE     | Unavailable, Degraded, Unknown
            end      | Active   | stage               | VALUE     | Resolved, RCA, Complete, Canceled
            critical | Active   | stage               | VALUE     | Active, Planned, InProgress, Rescheduled, a new one
            critical | VALUE    | eventCategory       | Policy    | Started, Succeeded, Failed, Active
            """)
    void azureActivityPresetKnowsEachHealthAndStage(
            String expected, String status, String property, String value, String values) throws Exception {
        assertEachIs(expected, "azure-activity", values, """
                {"data": {"essentials": {"alertId": "1", "monitorCondition": "Fired"},
                          "alertContext": {"status": "%s", "properties": {"%s": "%s"}}}}""".formatted(status, property, value));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cloudwatch     | account 111122223333; region eu-central-1 | ?region=eu-central-1#alarmsV2:alarm/Checkout%20returns%20errors | AWS/ApplicationELB HTTPCode_Target_5XX_Count
            azure          | Percentage CPU; value 98.5; threshold 95; subscription 0000 | /alertId/%2Fsubscriptions%2F | Orders database is busy
            azure-activity | subscription 0000         | /alertId/%2Fsubscriptions%2F | Machines are healthy
            google         | 94.000; project shop-prod | /incidents/0.k3x9shop01      | Search disk fills up
            sentry         | project shop              | /rules/details/12/           | Payment errors
            """)
    void presetGivesThePlaceALinkAndAGroup(String preset, String text, String link, String group) throws Exception {
        WebhookMessage.Content start =
                message("{preset: " + preset + "}", sample(preset + "-start")).content();

        assertThat(start.message()).contains(text);
        assertThat(start.link()).contains(link);
        assertThat(start.group()).isEqualTo(group);
    }

    @Test
    void onlyAContributorChangesTheKeyOfAnAlarm() throws Exception {
        String arn = "arn:aws-cn:cloudwatch:cn-north-1:1:alarm:a&b";
        String body = "{\"Message\": {\"AlarmArn\": \"" + arn
                + "\", \"AlarmName\": \"a&b\", \"NewStateValue\": \"ALARM\"%s}}";
        WebhookMessage one = message(
                "{preset: cloudwatch}",
                body.formatted(
                        ", \"AlarmContributorId\": \"7\", \"AlarmContributorAttributes\": {\"Queue\": \"mail\"}"));

        assertThat(message("{preset: cloudwatch}", body.formatted("")).key()).isEqualTo(arn);
        assertThat(one.key()).isEqualTo(arn + " 7");
        assertThat(one.content().message()).isEqualTo("a&b: Queue=mail; region cn-north-1");
        assertThat(one.content().group()).isEqualTo("a&b");
        assertThat(one.content().link())
                .startsWith("https://console.amazonaws.cn/")
                .endsWith("/a%26b");
    }

    @Test
    void detailThatIsMissingOrHugeCostsNoOther() throws Exception {
        String body = """
                {"id": 1, "long": "%s", "empty": [], "dimensions": [{"name": "disk", "value": "C"}, {}, "b"]}""".formatted("x".repeat(9000));

        assertThat(message("{key: /id, message: /title, details: [/none, /long, /empty, 'at {/dimensions}']}", body)
                        .content()
                        .message())
                .startsWith("w reports 1: xxx")
                .endsWith("…; at disk=C, b")
                .hasSizeBetween(1900, 2000);
    }

    @Test
    void ownMessageGetsNoDetailsOfThePreset() throws Exception {
        assertThat(message("{preset: google, message: /incident/condition_name}", sample("google-start"))
                        .content()
                        .message())
                .isEqualTo("Disk above 90 %");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "[]", "[{}]"})
    void emptyConditionEndsNothing(String condition) throws Exception {
        assertThat(message("{key: /id, ended_if: " + condition + "}", "{\"id\": 1}")
                        .kind())
                .isEqualTo(Kind.START);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"eusc-de-east-1.amazonaws.eu", "cn-northwest-1.amazonaws.com.cn", "us-gov-west-1.amazonaws.com"})
    void eachPartitionOfAwsCanSubscribe(String host) throws Exception {
        assertThat(read(OWN, sample("sns-subscription").replace("eu-central-1.amazonaws.com", host)))
                .isInstanceOf(Meaning.Subscription.class);
    }

    @Test
    void incidentsOfServiceHealthUnderOneRuleAreSeparateAlerts() throws Exception {
        String body = """
                {"data": {"essentials": {"alertId": "%s", "alertRule": "Azure is healthy", "severity": "Sev4", "monitorCondition": "Fired",
                                         "alertTargetIDs": ["/subscriptions/1"]},
                          "alertContext": {"status": "%s", "properties": {"trackingId": "%s", "title": "Storage is slow"}}}}""";
        String preset = "{preset: azure-activity}";
        WebhookMessage start = message(preset, body.formatted("1", "Active", "AB-1"));

        assertThat(start.content().severity()).isEqualTo(Severity.CRITICAL);
        assertThat(message(preset, body.formatted("2", "Active", "CD-2")).key()).isNotEqualTo(start.key());
        assertThat(message(preset, body.formatted("3", "Resolved", "AB-1")))
                .returns(Kind.END, WebhookMessage::kind)
                .returns(start.key(), WebhookMessage::key);
    }

    @Test
    void issueAndMetricAlertOfSentryWithOneNumberAreTwoAlerts() throws Exception {
        assertThat(message("{preset: sentry}", sample("sentry-issue-end")).key())
                .isNotEqualTo(
                        message("{preset: sentry}", sample("sentry-start")).key());
    }

    @Test
    void stateThatIsNeitherStartNorEndChangesNothing() throws Exception {
        assertThat(read("{preset: cloudwatch}", sample("cloudwatch-neither")))
                .isEqualTo(new Meaning.Nothing(
                        "/Message/NewStateValue is \"INSUFFICIENT_DATA\", which is neither a start nor an end"));
        assertThat(read("{preset: sentry}", "{\"action\": \"created\", \"data\": {\"installation\": {}}}"))
                .isInstanceOf(Meaning.Nothing.class);
    }

    @Test
    void keysOfAWebhookWinOverItsPresetAndItsLabelsAreAdded() throws Exception {
        WebhookMessage start = message(
                "{preset: cloudwatch, severity: warning, node: shop, labels: {team: web}, ends_after: 2d}",
                sample("cloudwatch-start"));

        assertThat(start.content().severity()).isEqualTo(Severity.WARNING);
        assertThat(start.content().node()).isEqualTo("shop");
        assertThat(start.content().endsAfter()).hasDays(2);
        assertThat(start.content().labels()).containsKeys("alarm", "account", "team", "webhook");
        assertThat(start.fixedLabels()).isEqualTo(Map.of("team", "web", "webhook", "w"));
    }

    @Test
    void conditionComparesTextsNumbersAndTruthValuesInAnyCase() throws Exception {
        String settings = "{key: /id, ended_if: {/open: false, /code: [0, no]}}";

        assertThat(message(settings, "{\"id\": 1, \"open\": false, \"code\": 0}")
                        .kind())
                .isEqualTo(Kind.END);
        assertThat(message(settings, "{\"id\": 1, \"open\": \"False\", \"code\": \"NO\"}")
                        .kind())
                .isEqualTo(Kind.END);
        assertThat(message(settings, "{\"id\": 1, \"open\": false}").kind()).isEqualTo(Kind.START);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://example.org/1", "javascript:alert(1)", "https://example.org/<b>"})
    void partsThatCannotBeUsedCostNoPage(String link) throws Exception {
        Meaning.Change start = (Meaning.Change) read(
                OWN, "{\"id\": 7, \"level\": \"purple\", \"at\": \"2026-03-02 09:00\", \"url\": \"" + link + "\"}");

        assertThat(start.message().content().message()).isEqualTo("w reports 7");
        assertThat(start.message().content().severity()).isEqualTo(Severity.CRITICAL);
        assertThat(start.message().content().link()).isNull();
        assertThat(start.message().time()).isNull();
        assertThat(start.warnings()).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1772442012",
                "1772442012.0",
                "1772442012000",
                "\"1772442012000000000\"",
                "\"2026-03-02T10:00:12+01:00\"",
                "\"2026-03-02 09:00:12.000+0000\""
            })
    void timeMayBeWrittenInSeveralWays(String time) throws Exception {
        assertThat(message(OWN, "{\"id\": 7, \"at\": " + time + "}").time()).isEqualTo("2026-03-02T09:00:12Z");
    }

    @Test
    void titleStaysTextInOneLineWithoutTheSecret() throws Exception {
        byte[] body = "{\"id\": 7, \"title\": \"<b>*Menü*</b>\n\\u001b[31m at /hook/w/s3cret\"}".getBytes(ISO_8859_1);

        for (byte[] encoded : new byte[][] {body, new String(body, ISO_8859_1).getBytes(UTF_16)}) {
            Meaning meaning = BodyReader.read(webhook(OWN), encoded, text -> text.replace("s3cret", "***"));
            assertThat(((Meaning.Change) meaning).message().content().message())
                    .isEqualTo("<b>*Menü*</b> \\u001b[31m at /hook/w/***");
        }
    }

    @Test
    void longKeysStayDifferent() throws Exception {
        String begin = "{\"id\": \"" + "k".repeat(100_000);

        assertThat(message(OWN, begin + "1\"}").key())
                .hasSizeLessThan(1000)
                .isNotEqualTo(message(OWN, begin + "2\"}").key());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {key: /a/id}         | {"a": {"name": 1, "state": 2}} | its key is missing: nothing is at /a/id, as /a has name, state
            {key: /id}           | {"id": {"n": 1}}               | its key is missing: nothing is at /id, as /id has n
            {key: /id}           | [{"id": 1}, {"id": 2}]         | its key is missing: nothing is at /id, as the body is a list of 2 items
            {key: /id}           | {"id": " "}                    | its key is missing: nothing is at /id, as /id is empty
            {key: /id}           | id=1                           | the body is not JSON in line 1
            {key: /id}           | ''                             | the body is empty
            {key: /id}           | {"id": 1} {"id": 2}            | the body goes on after its JSON in line 1, column 11
            {key: /id}           | {"id": 1e99999999999}          | the body has a number with too large an exponent
            {preset: cloudwatch} | {"Message": "disk is full"}    | its state is missing: nothing is at /Message/NewStateValue, as /Message is "disk is full"
            {preset: cloudwatch} | {"Type": "UnsubscribeConfirmation", "TopicArn": "t"} | SNS has ended the subscription to t
            """)
    void bodyThatDoesNotFitIsRefusedWithTheReason(String settings, String body, String reason) {
        assertThatThrownBy(() -> read(settings, body))
                .isInstanceOf(UnfitBodyException.class)
                .hasMessageStartingWith(reason);
    }

    @Test
    void bodyThatIsTooDeepOrTooLargeIsRefusedAlsoInsideAText() {
        String deep = "[".repeat(100_000);

        assertThatThrownBy(() -> read(OWN, deep)).hasMessageContaining("more than 64 levels");
        assertThatThrownBy(() -> read("{key: /m/id}", "{\"m\": \"" + deep + "\"}"))
                .isInstanceOf(UnfitBodyException.class);
        assertThatThrownBy(() -> read(OWN, " ".repeat(1024 * 1024) + "{}")).hasMessageContaining("larger than 1 MiB");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://sns.eu-central-1.amazonaws.com/",
                "https://sns.eu-central-1.amazonaws.com.example.org/",
                "https://sns.eu-central-1.amazonaws.com@example.org/",
                "https://sns.s3.amazonaws.com/",
                "https://sns.s3.cn-north-1.amazonaws.com.cn/",
                "https://sns.eusc-de-east-1.amazonaws.eu.example.org/",
                "https://sns.s3-us-west-2.amazonaws.com/",
                "https://example.org/https://sns.eu-central-1.amazonaws.com/"
            })
    void confirmationLinkMustLeadToSns(String elsewhere) throws Exception {
        String body = sample("sns-subscription");

        assertThat(read(OWN, body)).isInstanceOf(Meaning.Subscription.class);
        assertThatThrownBy(() -> read(OWN, body.replace("https://sns.eu-central-1.amazonaws.com/", elsewhere)))
                .hasMessageContaining("does not lead to")
                .hasMessageNotContaining("0123abcd");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {message: /title}                    | w: set preset, such as cloudwatch, or key
            {preset: cloudwach}                  | did you mean cloudwatch?
            {key: id}                            | w.key: "id" is not a JSON pointer
            {key: /id, message: title}           | w.message: "title" is not a JSON pointer
            {key: "{/id"}                        | lacks a }
            {key: /id, severity: level}          | or write critical, warning or info
            {key: /id, link: "http://a/{/id}"}   | or with https://
            {key: /id, ended_if: closed}         | w.ended_if: expected a pointer with its value
            {key: /id, ended_if: {state: ok}}    | w.ended_if: "state" is not a JSON pointer
            {key: /id, ended_if: [{/a: b}, c]}   | w.ended_if: expected a pointer with its value
            {key: /id, ignored_if: [{a: b}]}     | w.ignored_if: "a" is not a JSON pointer
            {key: /id, details: reason}          | w.details: "reason" is not a JSON pointer
            {key: /id, started_if: {/state: []}} | /state needs a value or a list
            {key: /id, labels: {severity: /s}}   | w.labels.severity: is a label that Tocsin sets
            """)
    void mistakeInTheSettingsIsOneProblem(String settings, String problem) {
        assertThatThrownBy(() -> webhook(settings))
                .isInstanceOfSatisfying(
                        ConfigProblems.class,
                        found -> assertThat(found.problems())
                                .singleElement()
                                .asString()
                                .contains(problem));
    }
}

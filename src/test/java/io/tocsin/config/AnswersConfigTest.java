package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.notify.pagerduty.PagerDutySettings;
import io.tocsin.notify.slack.SlackSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What receivers need so that people can answer at their services. */
class AnswersConfigTest {
    private static final String SLACK = "slack: {token: xoxb-1, channel: C0123";
    private static final String PAGERDUTY = "pagerduty: {routing_key: " + "x".repeat(32);

    @TempDir
    Path folder;

    private LoadedConfig load(String receivers) throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), "receivers: {" + receivers + "}\n");
        return ConfigLoader.loadValidParts(file, Map.of(), Map.of(), Overrides.NONE);
    }

    @Test
    void secretAllowsAnswersAndIsNeverShown() throws Exception {
        LoadedConfig config = load(SLACK + ", signing_secret: SECRETMARK, accounts: {U012ABC: ann}}, " + PAGERDUTY
                + ", webhook_secret: SECRETMARK, accounts: {PABC123: bob}}");
        SlackSettings slack = (SlackSettings) config.settings().receivers().get(1);
        PagerDutySettings pagerDuty =
                (PagerDutySettings) config.settings().receivers().get(2);
        assertThat(slack.answers().signingSecret().reveal()).isEqualTo("SECRETMARK");
        assertThat(slack.answers().accounts()).isEqualTo(Map.of("U012ABC", "ann"));
        assertThat(pagerDuty.answers().webhookSecret().reveal()).isEqualTo("SECRETMARK");
        assertThat(pagerDuty.answers().accounts()).isEqualTo(Map.of("PABC123", "bob"));
        assertThat(config.values().toString() + config.settings()).doesNotContain("SECRETMARK");
    }

    @Test
    void answersNeedASecret() throws Exception {
        LoadedConfig config = load(SLACK + ", accounts: {U012ABC: ann}}, " + PAGERDUTY + "}");
        assertThat(((SlackSettings) config.settings().receivers().get(1)).answers())
                .isNull();
        assertThat(((PagerDutySettings) config.settings().receivers().get(2)).answers())
                .isNull();
        assertThat(config.warnings().toString())
                .contains("receivers.slack.accounts: has no effect without app_token_file or signing_secret_file");
    }

    @Test
    void linksThatPhonesDoNotReachAreNamedOnce() throws Exception {
        String mail = "mail: {server: \"127.0.0.1:25\", encryption: none, from: a@example.org, to: [b@example.org]";
        String ntfy = "ntfy: {type: webhook, preset: ntfy, url: \"https://ntfy.sh/topic\"";
        assertThat(load(mail + "}, " + ntfy + "}").warnings())
                .singleElement()
                .asString()
                .contains("links in messages of mail and ntfy lead to this host's own address");
        assertThat(load(mail + "}, " + ntfy + "}, " + ntfy.replace("ntfy:", "team:") + "}")
                        .warnings()
                        .toString())
                .contains("messages of mail, ntfy and team lead");
        String link = ", link: \"https://tocsin.example.org\"}";
        assertThat(load(mail + link + ", " + ntfy + link).warnings()).isEmpty();
        assertThat(load(mail + ", link: none}").warnings()).isEmpty();
    }

    @Test
    void webhookWithoutAnswerLinkNeedsNoAddressThatPhonesReach() throws Exception {
        String hook = "hook: {type: webhook, url: \"https://example.org/\", routed_like: log";
        assertThat(load(hook + ", preset: alertmanager}").warnings()).isEmpty();
        assertThat(load(hook + ", body: \"{{title}}\"}").warnings()).isEmpty();
        for (String own : List.of("}", ", body: \"{{answer_link}}\"}", ", preset: teams, text: \"{{answer_link}}\"}")) {
            assertThat(load(hook + own).warnings().toString()).contains("messages of hook lead");
        }
    }

    @Test
    void socketNeedsAnAppLevelToken() throws Exception {
        SlackSettings slack = (SlackSettings)
                load(SLACK + ", app_token: xapp-1}").settings().receivers().get(1);
        assertThat(slack.answers().appToken().reveal()).isEqualTo("xapp-1");
        assertThat(slack.answers().signingSecret()).isNull();
        assertThat(load(SLACK + ", app_token: xoxb-1}").settings().mistakes().toString())
                .contains("receivers.slack.app_token: is not an app-level token");
    }

    @Test
    void wrongPersonIsLeftOutAndDoesNotEndTheStart() throws Exception {
        LoadedConfig config = load(SLACK + ", signing_secret: s, accounts: {ann: U012ABC, U1234: bob}}");
        assertThat(config.settings().mistakes().toString())
                .contains("receivers.slack.accounts.ann: is not the id of a member of Slack, such as U012ABC");
        assertThat(((SlackSettings) config.settings().receivers().get(1))
                        .answers()
                        .accounts())
                .isEqualTo(Map.of("U1234", "bob"));
        assertThat(load(SLACK + ", signing_secret: s, accounts: ann}")
                        .settings()
                        .receivers())
                .hasSize(2);
    }

    @Test
    void secondTopicNeedsNoAddressAndIsCheckedWithoutBeingShown() throws Exception {
        String ntfy = "ntfy: {type: webhook, preset: ntfy, url: \"https://ntfy.example.org/SECRETMARK-of-pages\", ";
        assertThat(load(ntfy + "ack_topic: SECRETMARK-of-presses}").warnings()).isEmpty();
        Map<String, String> mistakes = Map.of(
                "ack_topic: SECRETMARK}", "16 to 64 letters",
                "ack_topic: SECRETMARK-of-pages}", "is the topic of url",
                "ack_topic: SECRETMARK-of-presses, headers: {X-Actions: mine}}", "your own header",
                "phone_url: \"https://ntfy.example.org\"}", "needs ack_topic");
        for (Map.Entry<String, String> one : mistakes.entrySet()) {
            assertThat(load(ntfy + one.getKey()).settings().mistakes().toString())
                    .contains(one.getValue())
                    .doesNotContain("SECRETMARK");
        }
    }

    @Test
    void missingFileOfTheSecondTopicIsTheOnlyMistake() throws Exception {
        LoadedConfig config = load("ntfy: {type: webhook, preset: ntfy, url: \"https://ntfy.example.org/pages\","
                + " phone_url: \"https://ntfy.example.org\", ack_topic_file: \"" + folder.resolve("missing") + "\"}");

        assertThat(config.settings().mistakes().toString())
                .contains("ack_topic_file", "does not exist")
                .doesNotContain("needs ack_topic");
    }
}

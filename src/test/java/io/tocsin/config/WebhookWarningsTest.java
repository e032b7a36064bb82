package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code check} says of a webhook that is valid, but will not do what its author expects. */
class WebhookWarningsTest {
    @TempDir
    Path folder;

    private String warnings(String keys) throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"), "receivers: {chat: {type: webhook, link: none, " + keys + "}}\n");
        return ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .warnings()
                .toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            preset: teams, url: "https://acme.webhook.office.com/hush"                         | retiring the connectors of Teams
            preset: opsgenie, url: "https://api.eu.opsgenie.com/v2/alerts", fields: {api_key: hush} | 5 April 2027
            preset: telegram, url: "https://t.invalid/hush", fields: {chat: "1", topic: hush}  | no template reads topic, so it is not sent; this receiver reads chat, message_thread_id
            url: "https://h.invalid/", title: "{{fields.teams}}", fields: {teams: a, team: hush} | no template reads team,
            """)
    void endingServiceAndUnreadFieldAreNamed(String keys, String warning) throws Exception {
        assertThat(warnings(keys)).contains(warning).doesNotContain("hush");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "preset: teams, url: \"https://webhook.office.com.example.org/x\"",
                "preset: telegram, url: \"https://t.invalid/x\", fields: {chat: \"1\", message_thread_id: 13}",
                "preset: mattermost, url: \"https://m.invalid/x\", fields: {channel: db}",
                "preset: opsgenie, url: \"https://j.invalid/x\", fields: {api_key: k, tags: \"{{fields.a}}\", a: b}",
                "url: \"https://h.invalid/x\", headers: {X-Key: \"{{fields.key}}\"}, fields: {key: k}"
            })
    void whatIsReadGetsNoWarning(String keys) throws Exception {
        assertThat(warnings(keys)).isEqualTo("[]");
    }
}

package io.tocsin.notify.slack;

import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import java.time.Duration;
import java.util.Map;

/**
 * A receiver of type {@code slack}.
 *
 * @param name the name that rules route to
 * @param url the incoming webhook's address, which is a secret; null for an app
 * @param link base address of Tocsin's page, for links to alerts; null for none
 * @param token the bot token of an app, a secret; null for a webhook
 * @param channel the id or {@code #name} of the channel to post in; null for that of the webhook
 * @param api base address of Slack's Web API; null for a webhook
 * @param answers how people answer by the buttons of its messages; null for messages without buttons
 * @param wording the title and text of messages
 * @param allowHttp whether its addresses may be {@code http://} to another host
 * @param mrkdwn whether the configured text is written in Slack's markup
 * @param mention the ids at Slack of the people whom messages mention while they are on call, by their names
 */
public record SlackSettings(
        String name,
        Secret url,
        String link,
        Secret token,
        String channel,
        String api,
        SlackAnswerSettings answers,
        WordingSettings wording,
        boolean allowHttp,
        boolean mrkdwn,
        Map<String, String> mention)
        implements ReceiverSettings {
    public SlackSettings {
        mention = Map.copyOf(mention);
    }

    /** An app updates its messages, a webhook cannot. */
    @Override
    public boolean updatesInPlace() {
        return token != null;
    }

    @Override
    public boolean confirmsTests(boolean signing) {
        return answers != null;
    }

    @Override
    public String type() {
        return SlackKind.NAME;
    }

    /** Slack accepts one message a second for each webhook or channel: https://docs.slack.dev/apis/web-api/rate-limits. */
    @Override
    public Rate rate() {
        return new Rate(1, Duration.ofSeconds(1));
    }
}

package io.tocsin.notify.slack;

import io.tocsin.platform.secret.Secret;
import java.util.Map;

/**
 * How people answer alerts by the buttons of an app's messages.
 *
 * @param signingSecret the app's signing secret, which proves requests of Slack; null if Slack sends none
 * @param appToken the app's token for Socket Mode, a secret; null without a socket
 * @param accounts the accounts of people by their id at Slack, such as {@code U012ABC}
 */
public record SlackAnswerSettings(Secret signingSecret, Secret appToken, Map<String, String> accounts) {
    public SlackAnswerSettings {
        accounts = Map.copyOf(accounts);
    }
}

package io.tocsin.notify.slack;

import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import java.util.Map;

/** Creates values of this package with defaults for what most tests leave open. */
public final class SlackFixtures {
    private SlackFixtures() {}

    /** For an incoming webhook. */
    public static SlackSettings slackSettings(String name, Secret url, String link) {
        return new SlackSettings(
                name, url, link, null, null, null, null, WordingSettings.BUILT_IN, false, false, Map.of());
    }

    /** For messages without buttons. */
    public static SlackSettings slackSettings(
            String name, Secret url, String link, Secret token, String channel, String api) {
        return new SlackSettings(
                name, url, link, token, channel, api, null, WordingSettings.BUILT_IN, false, false, Map.of());
    }
}

package io.tocsin.notify.webhook;

import io.tocsin.notify.template.TextFormat;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import java.util.List;
import java.util.Map;

/** Creates values of this package with defaults for what most tests leave open. */
public final class WebhookFixtures {
    private WebhookFixtures() {}

    /** With the limits of the preset. */
    public static WebhookSettings webhookSettings(
            String name,
            Secret url,
            String link,
            String preset,
            String method,
            Map<String, Secret> headers,
            String body,
            TextFormat format,
            Map<String, Secret> fields,
            Secret signingKey,
            WordingSettings wording) {
        return new WebhookSettings(
                name,
                url,
                link,
                preset,
                method,
                headers,
                body,
                format,
                fields,
                signingKey,
                wording,
                new WebhookSettings.LimitSettings(null, null),
                false,
                new WebhookSettings.GroupSettings(List.of(), 0, null),
                new WebhookSettings.ButtonSettings(null, null));
    }
}

package io.tocsin.notify.pagerduty;

import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;

/** Creates values of this package with defaults for what most tests leave open. */
public final class PagerDutyFixtures {
    private PagerDutyFixtures() {}

    /** For incidents that have no effect here. */
    public static PagerDutySettings pagerDutySettings(String name, Secret routingKey, String url, String link) {
        return new PagerDutySettings(name, routingKey, url, link, null, WordingSettings.BUILT_IN, false);
    }
}

package io.tocsin.notify.pagerduty;

import io.tocsin.platform.secret.Secret;
import java.util.Map;

/**
 * How people answer alerts in PagerDuty.
 *
 * @param webhookSecret the secret of the webhook subscription, which proves requests of PagerDuty
 * @param accounts the accounts of people by their id at PagerDuty, such as {@code PABC123}
 * @param apiKey a key of the REST API, which may be read-only; null for none
 * @param api base address of the REST API, such as {@code https://api.pagerduty.com}; null without a key
 */
public record PagerDutyAnswerSettings(Secret webhookSecret, Map<String, String> accounts, Secret apiKey, String api) {
    public PagerDutyAnswerSettings {
        accounts = Map.copyOf(accounts);
    }
}

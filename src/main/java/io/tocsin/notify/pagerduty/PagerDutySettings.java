package io.tocsin.notify.pagerduty;

import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.store.outbox.DeliveryTraits;
import java.time.Duration;
import java.util.Optional;

/**
 * A receiver of type {@code pagerduty}.
 *
 * @param name the name that rules route to
 * @param routingKey the integration's key, 32 characters, a secret
 * @param url where events are sent
 * @param link base address of Tocsin's page, for links to alerts; null for none
 * @param answers how people answer there; null if what they do there changes nothing here
 * @param wording the title is the summary of an incident, the text the message in its details
 * @param allowHttp whether its addresses may be {@code http://} to another host
 */
public record PagerDutySettings(
        String name,
        Secret routingKey,
        String url,
        String link,
        PagerDutyAnswerSettings answers,
        WordingSettings wording,
        boolean allowHttp)
        implements ReceiverSettings {
    @Override
    public String type() {
        return PagerDutyKind.NAME;
    }

    @Override
    public boolean updatesInPlace() {
        return true;
    }

    @Override
    public boolean keepsIncidents() {
        return true;
    }

    @Override
    public Optional<Secret> incidentKey() {
        return Optional.of(routingKey);
    }

    /** PagerDuty accepts about 120 events a minute for a key: https://developer.pagerduty.com/docs/events-api-rate-limits. */
    @Override
    public Rate rate() {
        return new Rate(100, Duration.ofMinutes(1));
    }

    @Override
    public DeliveryTraits deliveryTraits() {
        return new DeliveryTraits(
                answers() == null ? ChangeFilter.PAGERDUTY : ChangeFilter.PAGERDUTY_WITH_ANSWERS, false, takesEnds());
    }
}

package io.tocsin.notify.webhook;

import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverType;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.RecordBuilder;

/** The receivers of type {@code webhook}. */
public final class WebhookKind implements ReceiverType<WebhookSettings> {
    static final String NAME = "webhook";

    private static final int LEAST_PER_DAY = 10;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Class<WebhookSettings> settingsClass() {
        return WebhookSettings.class;
    }

    @Override
    public WebhookSettings read(ConfigSection entry, RecordBuilder keys) {
        Addresses.checkEncrypted(entry, entry, "url");
        Integer perDay = entry.value("messages_per_day");
        if (perDay != null && perDay > 0 && perDay < LEAST_PER_DAY) {
            entry.problem(
                    "messages_per_day",
                    perDay + " leaves nothing for critical alerts; allowed: " + LEAST_PER_DAY
                            + " or more, or 0 for no limit");
        }
        entry.section("fields").skipRest();
        return keys.build(WebhookSettings.class);
    }

    @Override
    public boolean hasAnswerLink(WebhookSettings settings) {
        return settings.hasAnswerLink();
    }

    @Override
    public Receiver create(WebhookSettings settings, ReceiverServices services) {
        if (!settings.grouping().groups().isEmpty()) {
            return new GroupWebhook(settings, services);
        }
        if (!settings.keepsIncidents()) {
            return new WebhookReceiver(settings, services);
        }
        return new OpsgenieReceiver(
                settings, services, TimerClock.of(services.connector().vertx(), services.now()));
    }
}

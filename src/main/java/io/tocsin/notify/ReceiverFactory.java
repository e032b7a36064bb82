package io.tocsin.notify;

import io.tocsin.connect.Connector;
import io.tocsin.notify.log.LogReceiver;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.notify.mail.MailReceiver;
import io.tocsin.notify.mail.MailSettings;
import io.tocsin.notify.pagerduty.PagerDutyReceiver;
import io.tocsin.notify.pagerduty.PagerDutySettings;
import io.tocsin.notify.phone.PhoneReceiver;
import io.tocsin.notify.phone.PhoneSettings;
import io.tocsin.notify.slack.SlackAppReceiver;
import io.tocsin.notify.slack.SlackReceiver;
import io.tocsin.notify.slack.SlackSettings;
import io.tocsin.notify.webhook.OpsgenieReceiver;
import io.tocsin.notify.webhook.WebhookReceiver;
import io.tocsin.notify.webhook.WebhookSettings;
import io.tocsin.notify.webpush.PushWaySettings;
import io.tocsin.notify.webpush.WebPushReceiver;
import io.tocsin.platform.clock.TimerClock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.function.Supplier;

/** Creates receivers from their settings. A new kind of receiver is added here. */
public final class ReceiverFactory {
    private ReceiverFactory() {}

    /**
     * The receiver for these settings.
     *
     * @throws IllegalArgumentException naming the config key, if its address is invalid or not allowed
     */
    public static Receiver of(ReceiverSettings settings, ReceiverServices services) {
        Connector connector = services.connector();
        Supplier<Instant> now = services.now();
        FencingCheck fence = services.fence();
        if (settings instanceof LogSettings) {
            return new LogReceiver();
        }
        if (settings instanceof SlackSettings slack) {
            return slack.token() == null
                    ? new SlackReceiver(connector, slack, now, fence)
                    : new SlackAppReceiver(connector, slack, now, fence, services.progress());
        }
        if (settings instanceof PagerDutySettings pagerDuty) {
            return new PagerDutyReceiver(connector, pagerDuty, now, fence);
        }
        if (settings instanceof WebhookSettings webhook) {
            return webhook.keepsIncidents()
                    ? new OpsgenieReceiver(
                            webhook,
                            services,
                            TimerClock.of(connector.vertx(), ((InstantSource) now::get).withZone(ZoneOffset.UTC)))
                    : new WebhookReceiver(webhook, services);
        }
        if (settings instanceof PushWaySettings push) {
            return new WebPushReceiver(push, services);
        }
        if (settings instanceof MailSettings mail) {
            return new MailReceiver(mail, services);
        }
        if (settings instanceof PhoneSettings.Way phone) {
            return new PhoneReceiver(phone, services);
        }
        throw new IllegalArgumentException("receivers." + settings.name() + ".type: no receiver of type "
                + settings.type() + "; allowed: log, mail, slack, pagerduty and webhook");
    }
}

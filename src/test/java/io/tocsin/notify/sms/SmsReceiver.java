package io.tocsin.notify.sms;

import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.WebhookClient;
import io.tocsin.notify.template.Wording;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** Sends text messages to a phone. The gateway cannot detect repetitions, so after an unknown result one may arrive twice. */
public final class SmsReceiver implements Receiver {
    private static final int LONGEST = 300;

    private final SmsSettings settings;
    private final Wording wording;
    private final WebhookClient client;

    /** @throws IllegalArgumentException if the address is invalid or not allowed */
    public SmsReceiver(SmsSettings settings, ReceiverServices services) {
        this.settings = settings;
        wording = new Wording(settings.name(), settings.wording(), services.links(null));
        Endpoint endpoint = Endpoint.secret("receivers." + settings.name() + ".url", settings.url());
        client = new WebhookClient(services.connector(), endpoint, services.now(), services.fence());
    }

    @Override
    public Future<DeliveryResult> deliver(Notification notification) {
        return send(preview(notification));
    }

    @Override
    public String preview(Notification notification) {
        String text = wording.text(notification).orElseGet(() -> NotificationText.message(notification));
        return wording.headline(notification) + ": " + text;
    }

    @Override
    public int digest() {
        return 5_000;
    }

    @Override
    public Future<DeliveryResult> deliver(Digest digest) {
        return send("Tocsin: " + String.join("; ", digest.counts()));
    }

    private Future<DeliveryResult> send(String text) {
        JsonObject message = new JsonObject().put("to", settings.to()).put("text", Text.cut(Text.clean(text), LONGEST));
        return client.post(message, WebhookClient.Answer::result);
    }

    @Override
    public Optional<DeliveryResult.Skip> skips(Notification notification) {
        return Receiver.skipsMessage(notification, "no text message was sent about the alert");
    }

    @Override
    public Future<Void> close() {
        return client.close();
    }
}

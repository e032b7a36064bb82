package io.tocsin.notify.slack;

import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.WebhookClient;
import io.tocsin.notify.WebhookClient.Answer;
import io.tocsin.notify.template.Wording;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Posts to an incoming webhook of Slack. Slack cannot detect repeated messages, so after an unknown result a message
 * may appear twice.
 */
final class SlackReceiver implements Receiver {
    /** Enough to report a storm within seconds, few enough to hold in memory. */
    static final int MAX_DIGEST = 5000;

    private static final Duration DEFAULT_RETRY_AFTER = Duration.ofSeconds(30);
    private static final Set<String> TEMPORARY_ERRORS = Set.of(
            "rate_limited",
            "ratelimited",
            "service_unavailable",
            "request_timeout",
            "fatal_error",
            "internal_error",
            "team_added_to_org",
            "org_login_required",
            "external_channel_migrating");
    private static final Set<String> FORMAT_ERRORS = Set.of(
            "invalid_arguments",
            "invalid_attachments",
            "attachment_payload_limit_exceeded",
            "invalid_blocks",
            "invalid_blocks_format",
            "msg_too_long",
            "msg_blocks_too_long",
            "too_many_attachments",
            "no_text");

    private final SlackSettings settings;
    private final Wording wording;
    private final SlackMentions mentions;
    private final WebhookClient webhook;

    /**
     * For one webhook.
     *
     * @throws IllegalArgumentException if its address is invalid or not allowed
     */
    SlackReceiver(SlackSettings settings, ReceiverServices services) {
        this.settings = settings;
        this.wording = SlackMessage.wording(settings);
        this.mentions = new SlackMentions(settings.mention(), services);
        this.webhook = new WebhookClient(
                services.connector(),
                Endpoint.secret("receivers." + settings.name() + ".url", settings.url(), settings.allowHttp()),
                services.now(),
                services.fence());
    }

    @Override
    public Future<DeliveryResult> deliver(Notification notification) {
        boolean plain = plain(notification);
        JsonObject message =
                plain ? SlackMessage.fallback(notification, wording) : SlackMessage.of(notification, wording);
        return post(mentions.addTo(message, List.of(notification)), plain);
    }

    @Override
    public String preview(Notification notification) {
        return SlackPreview.of(SlackMessage.of(notification, wording));
    }

    @Override
    public int digest() {
        return MAX_DIGEST;
    }

    @Override
    public Future<DeliveryResult> deliver(Digest digest) {
        boolean plain = digest.notifications().stream().anyMatch(SlackReceiver::plain);
        JsonObject message = plain ? SlackDigest.fallback(digest, wording) : SlackDigest.of(digest, wording);
        return post(mentions.addTo(message, digest.notifications()), plain);
    }

    /** A legacy webhook posts in the channel that a message names; that of an app ignores it. */
    private Future<DeliveryResult> post(JsonObject message, boolean plain) {
        if (settings.channel() != null) {
            message.put("channel", settings.channel());
        }
        return webhook.post(message, answer -> classify(answer, plain));
    }

    @Override
    public Optional<DeliveryResult.Skip> skips(Notification notification) {
        return skip(notification);
    }

    static Optional<DeliveryResult.Skip> skip(Notification notification) {
        return Receiver.skipsMessage(notification, "Slack was not notified of the alert");
    }

    static boolean plain(Notification notification) {
        return DeliveryResult.Retry.isPlainText(notification);
    }

    @Override
    public Future<?> tryConnection() {
        return webhook.tryConnection();
    }

    @Override
    public Future<Void> close() {
        return webhook.close();
    }

    static DeliveryResult classify(Answer answer, boolean plain) {
        int status = answer.status();
        if (status == 200) {
            return posted(answer, plain);
        }
        if (status == 429) {
            return new DeliveryResult.Retry(
                    answer.text(), Optional.of(answer.pause().orElse(DEFAULT_RETRY_AFTER)));
        }
        if (status == 400 || status == 413) {
            return malformed(answer, plain);
        }
        if (status > 400 && status < 500 && status != 408 && status != 425) {
            return new DeliveryResult.GiveUp(
                    answer.text() + "; a Slack administrator has to check the webhook and its channel");
        }
        return new DeliveryResult.Retry(answer.text(), answer.retryAfter());
    }

    private static DeliveryResult posted(Answer answer, boolean plain) {
        if (answer.body().strip().equals("ok")) {
            return new DeliveryResult.Delivered(plain ? "ok, as plain text" : "ok");
        }
        Optional<JsonObject> json = answer.json();
        if (json.isEmpty() || !(json.get().getValue("ok") instanceof Boolean ok)) {
            return DeliveryResult.Retry.of("HTTP 200 without ok: " + answer.quote());
        }
        if (ok) {
            return new DeliveryResult.Delivered("ok");
        }
        String error = String.valueOf(json.get().getValue("error"));
        if (TEMPORARY_ERRORS.contains(error)) {
            return new DeliveryResult.Retry(
                    answer.text(), Optional.of(answer.pause().orElse(DEFAULT_RETRY_AFTER)));
        }
        if (error.equals("update_failed")) {
            return DeliveryResult.Retry.of(answer.text(), DeliveryResult.Retry.Cause.MESSAGE);
        }
        return FORMAT_ERRORS.contains(error)
                ? malformed(answer, plain)
                : new DeliveryResult.GiveUp(answer.text() + advice(error));
    }

    private static String advice(String error) {
        return switch (error) {
            case "channel_not_found", "not_in_channel" -> "; check channel, and invite the app to it";
            case "is_archived" -> "; the channel is archived: restore it, or set another channel";
            default -> "";
        };
    }

    private static DeliveryResult malformed(Answer answer, boolean plain) {
        return plain
                ? new DeliveryResult.GiveUp(answer.text() + ", as plain text too")
                : DeliveryResult.Retry.asPlainText(answer.text());
    }
}

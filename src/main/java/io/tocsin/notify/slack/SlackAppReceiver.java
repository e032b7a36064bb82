package io.tocsin.notify.slack;

import io.tocsin.connect.Connector;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.WebhookClient;
import io.tocsin.notify.WebhookClient.Answer;
import io.tocsin.notify.template.Wording;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Posts as a Slack app: one message an alert, which is updated in place. Each change is a reply in the thread of the message;
 * changes that need attention are shown in the channel too. An alert gets a new message if the old one cannot be
 * updated or is not in the configured channel. After an unknown result a message or reply may appear twice.
 */
final class SlackAppReceiver implements Receiver {
    /** The channel and time stamp of a message, by which Slack finds it. Stored in databases. */
    private static final String CHANNEL = "channel";

    private static final String TIMESTAMP = "ts";

    /** The channel of the configuration, if Slack has named another one, as it does for a person. Stored in databases. */
    private static final String CONFIGURED = "configured_channel";

    private static final DeliveryResult GONE = new DeliveryResult.GiveUp("the message is gone");
    private static final Set<String> NOT_UPDATABLE = Set.of(
            "message_not_found",
            "cant_update_message",
            "edit_window_closed",
            "channel_not_found",
            "not_in_channel",
            "is_archived");
    private static final Set<ChangeKind> NEED_ATTENTION =
            Set.of(ChangeKind.FIRED, ChangeKind.RAISED, ChangeKind.ESCALATED, ChangeKind.ACK_EXPIRED);

    private final SlackSettings settings;
    private final Wording wording;
    private final SlackMentions mentions;
    private final WebhookClient post;
    private final WebhookClient update;
    private final Function<String, CompletionStage<List<Map<String, String>>>> progress;

    /** The place of a message at Slack. */
    private record Place(String channel, String timestamp) {}

    /**
     * For one channel.
     *
     * @throws IllegalArgumentException if the address of the API is invalid or not allowed
     */
    SlackAppReceiver(SlackSettings settings, ReceiverServices services) {
        this.settings = settings;
        this.wording = SlackMessage.wording(settings);
        this.mentions = new SlackMentions(settings.mention(), services);
        this.progress = services.progress();
        this.post = client(services.connector(), settings, "/chat.postMessage", services.now(), services.fence());
        this.update = client(services.connector(), settings, "/chat.update", services.now(), services.fence());
    }

    /** A method of Slack's Web API, called as the app's bot. */
    static WebhookClient client(
            Connector connector, SlackSettings settings, String method, Supplier<Instant> now, FencingCheck fence) {
        return client(connector, settings, method, settings.token(), now, fence);
    }

    /** The same with another token. */
    static WebhookClient client(
            Connector connector,
            SlackSettings settings,
            String method,
            Secret token,
            Supplier<Instant> now,
            FencingCheck fence) {
        String base = settings.api().replaceAll("(?<!/)/+$", "");
        Endpoint endpoint =
                Endpoint.open("receivers." + settings.name() + ".api", base + method, settings.allowHttp(), token);
        return new WebhookClient(connector, endpoint, now, fence, token);
    }

    @Override
    public Future<DeliveryResult> deliver(Notification notification) {
        if (notification.first()) {
            return post(notification);
        }
        return Future.fromCompletionStage(progress.apply(notification.alertId()))
                .otherwise(List.of())
                .compose(all -> update(all, notification, notification.change() != ChangeKind.ROUTED));
    }

    @Override
    public Future<DeliveryResult> continueMessage(List<Map<String, String>> earlier, Notification cause) {
        return update(earlier, cause, false);
    }

    /** Changes the newest message among some, or posts one if there is none. */
    private Future<DeliveryResult> update(List<Map<String, String>> sent, Notification notification, boolean replies) {
        return sent.stream()
                .filter(one -> one.containsKey(TIMESTAMP))
                .findFirst()
                .filter(one -> settings.channel().equals(one.getOrDefault(CONFIGURED, one.get(CHANNEL))))
                .map(one -> update(new Place(one.get(CHANNEL), one.get(TIMESTAMP)), notification, replies))
                .orElseGet(() -> post(notification));
    }

    private JsonObject message(Notification notification) {
        return SlackReceiver.plain(notification)
                ? SlackMessage.fallback(notification, wording)
                : withButtons(SlackMessage.of(notification, wording), notification);
    }

    private JsonObject withButtons(JsonObject message, Notification notification) {
        return settings.answers() == null ? message : SlackButton.addTo(message, notification.alert());
    }

    private Future<DeliveryResult> post(Notification notification) {
        boolean plain = SlackReceiver.plain(notification);
        JsonObject message = mentions.addTo(message(notification), List.of(notification));
        return post.post(message.put("channel", settings.channel()), answer -> classify(answer, plain));
    }

    private Future<DeliveryResult> update(Place place, Notification notification, boolean replies) {
        boolean plain = SlackReceiver.plain(notification);
        JsonObject message = message(notification).put("channel", place.channel).put("ts", place.timestamp);
        List.of("mrkdwn", "unfurl_links", "unfurl_media").forEach(message::remove);
        if (!settings.mention().isEmpty()) {
            // an edit notifies nobody, so the mention moves to the reply
            message.put("blocks", new JsonArray());
        }
        if (plain) {
            // Slack keeps attachments that an update leaves out
            message.put("attachments", new JsonArray());
        }
        return update.post(message, answer -> isGone(answer) ? GONE : classify(answer, plain))
                .compose(outcome -> {
                    if (outcome == GONE) {
                        return post(notification);
                    }
                    return outcome instanceof DeliveryResult.Delivered && replies
                            ? reply(place, notification, outcome)
                            : Future.succeededFuture(outcome);
                });
    }

    /** Tells the change in the thread of the message. */
    private Future<DeliveryResult> reply(Place place, Notification notification, DeliveryResult updated) {
        JsonObject reply = mentions.addTo(SlackMessage.fallback(notification, wording), List.of(notification))
                .put("channel", place.channel)
                .put("thread_ts", place.timestamp)
                .put("reply_broadcast", NEED_ATTENTION.contains(notification.change()));
        return post.post(reply, answer -> classify(answer, true))
                .map(outcome -> outcome instanceof DeliveryResult.Delivered ? updated : outcome);
    }

    private static boolean isGone(Answer answer) {
        return answer.json()
                .filter(json -> NOT_UPDATABLE.contains(String.valueOf(json.getValue("error"))))
                .isPresent();
    }

    private DeliveryResult classify(Answer answer, boolean plain) {
        JsonObject json = answer.json().orElse(new JsonObject());
        DeliveryResult outcome = SlackReceiver.classify(answer, plain);
        if (!(outcome instanceof DeliveryResult.Delivered) || json.getValue(TIMESTAMP) == null) {
            return outcome;
        }
        String channel = String.valueOf(json.getValue(CHANNEL));
        String timestamp = String.valueOf(json.getValue(TIMESTAMP));
        return new DeliveryResult.Delivered(
                "posted " + channel + " " + timestamp,
                channel.equals(settings.channel())
                        ? Map.of(CHANNEL, channel, TIMESTAMP, timestamp)
                        : Map.of(CHANNEL, channel, TIMESTAMP, timestamp, CONFIGURED, settings.channel()));
    }

    @Override
    public String preview(Notification notification) {
        return SlackPreview.of(SlackMessage.of(notification, wording));
    }

    /** An update and a reply follow one another, each with a limit of its own. */
    @Override
    public Duration longestAttempt() {
        return Duration.ofMinutes(1);
    }

    @Override
    public int digest() {
        return SlackReceiver.MAX_DIGEST;
    }

    @Override
    public Future<DeliveryResult> deliver(Digest digest) {
        boolean plain = digest.notifications().stream().anyMatch(SlackReceiver::plain);
        JsonObject message = plain
                ? SlackDigest.fallback(digest, wording)
                : settings.answers() == null
                        ? SlackDigest.of(digest, wording)
                        : SlackDigest.withButton(digest, wording);
        mentions.addTo(message, digest.notifications());
        // no later change of one of the alerts may replace this message, so its place is not recorded
        return post.post(message.put("channel", settings.channel()), answer -> SlackReceiver.classify(answer, plain));
    }

    @Override
    public Optional<DeliveryResult.Skip> skips(Notification notification) {
        return SlackReceiver.skip(notification);
    }

    @Override
    public Future<?> tryConnection() {
        return post.tryConnection();
    }

    @Override
    public Future<Void> close() {
        return post.close().eventually(() -> update.close());
    }
}

package io.tocsin.notify.webhook;

import io.tocsin.model.Sha256;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.PartialFailure;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.WebhookClient;
import io.tocsin.notify.WebhookClient.Answer;
import io.tocsin.notify.template.Medium;
import io.tocsin.notify.template.MessageTemplate;
import io.tocsin.notify.template.TextFormat;
import io.tocsin.notify.template.Wording;
import io.tocsin.notify.webhook.MessageWriter.Message;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.secret.Secret;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages to a web address as templates say. If a template fails or the service refuses what it wrote, a plain text is
 * sent. Most services cannot detect repeated messages, so after an unknown result a message may appear twice.
 */
final class WebhookReceiver implements Receiver {
    private static final Logger LOG = LoggerFactory.getLogger(WebhookReceiver.class);
    private static final Duration DEFAULT_RETRY_AFTER = Duration.ofSeconds(30);

    private final WebhookSettings settings;
    private final MessageLinks links;
    private final Wording wording;
    private final MessageWriter writer;
    private final Endpoint endpoint;
    private final WebhookClient client;
    private final ReceiverServices services;
    private final Secret[] secrets;
    private final Supplier<Instant> now;
    private final Pattern accepted;
    private final int digest;
    private final Preset preset;

    /** Null for a service that repeats no messages. */
    private final EmergencyPriority emergency;

    /** Null for another service. */
    private final NtfyHeaders ntfy;

    private Runnable rateLimited = () -> {};

    /** The value of the field of {@link Preset#moved} as the service has named it; null until it does. */
    private volatile String movedTo;

    /**
     * For one address.
     *
     * @throws IllegalArgumentException if it is invalid or not allowed
     */
    WebhookReceiver(WebhookSettings settings, ReceiverServices services) {
        this.settings = settings;
        this.services = services;
        this.now = services.now();
        this.links = services.links(settings.link());
        wording = new Wording(settings.name(), settings.wording(), links, settings.fields());
        writer = new MessageWriter(settings);
        secrets = Stream.of(
                        settings.headers().values(),
                        settings.fields().values(),
                        signingKey(settings),
                        Stream.ofNullable(settings.button().ackTopic()).toList())
                .flatMap(Collection::stream)
                .toArray(Secret[]::new);
        endpoint =
                Endpoint.secret("receivers." + settings.name() + ".url", settings.url(), settings.allowHttp(), secrets);
        client = new WebhookClient(services.connector(), endpoint, now, services.fence());
        preset = Preset.of(settings.preset());
        String answer = preset.accepted();
        accepted = answer == null ? null : Pattern.compile(answer);
        digest = writer.maxDigestSize();
        ntfy = settings.isNtfy() ? new NtfyHeaders(settings, services) : null;
        emergency = preset.emergency() == null || writer.medium() != Medium.FORM
                ? null
                : new EmergencyPriority(
                        settings, preset.emergency(), services, cancelled -> classify(cancelled, true, ""));
    }

    /** Tells of each 429. Called before the first delivery. */
    WebhookReceiver onRateLimit(Runnable listener) {
        rateLimited = listener;
        return this;
    }

    private static Collection<Secret> signingKey(WebhookSettings settings) {
        return settings.signingKey() == null ? List.of() : List.of(settings.signingKey());
    }

    @Override
    public Future<DeliveryResult> deliver(Notification notification) {
        return send(
                List.of(notification),
                writer.fields(notification, wording),
                notification.alertId() + "." + notification.revision() + "." + settings.name());
    }

    @Override
    public int digest() {
        return digest;
    }

    /** Without digests, a storm takes as many messages as it has alerts. */
    @Override
    public int concurrency() {
        return digest == 1 && emergency == null ? 4 : 1;
    }

    /** Before the end of a storm, each message that still repeats is cancelled by a request of its own. */
    @Override
    public Duration longestAttempt() {
        return emergency == null ? Receiver.super.longestAttempt() : Duration.ofMinutes(2);
    }

    @Override
    public Future<DeliveryResult> deliver(Digest several) {
        return send(several.notifications(), writer.fields(several, wording), several.id() + "." + settings.name());
    }

    @Override
    public String preview(Notification notification) {
        Map<String, Secret> hidden = new HashMap<>(settings.fields());
        hidden.replaceAll((name, secret) -> Secret.of("***"));
        Map<String, Object> fields =
                writer.fields(notification, new Wording(settings.name(), settings.wording(), links, hidden));
        Message message;
        try {
            message = writer.write(fields);
        } catch (RuntimeException mistake) {
            message = writer.plain(fields);
        }
        StringBuilder text = new StringBuilder(method()).append('\n');
        message.headers().forEach((name, value) -> {
            boolean secret = settings.headers().keySet().stream().anyMatch(name::equalsIgnoreCase);
            text.append(name).append(": ").append(secret ? "***" : value).append('\n');
        });
        return text.append('\n').append(message.body()).toString();
    }

    private Future<DeliveryResult> send(List<Notification> all, Map<String, Object> fields, String id) {
        boolean plain = all.stream().anyMatch(WebhookReceiver::plain);
        DeliveryResult unsent = withoutMessage(all);
        Function<UnaryOperator<Message>, Future<DeliveryResult>> send =
                finish -> unsent == null ? send(fields, plain, id, finish) : Future.succeededFuture(unsent);
        if (ntfy != null) {
            return ntfy.deliver(all, fields, id, send);
        }
        return emergency == null ? send.apply(UnaryOperator.identity()) : emergency.deliver(all, send);
    }

    /** The result for ends that only cancel what repeats; null if the notifications need a message. */
    private DeliveryResult withoutMessage(List<Notification> all) {
        if (all.stream().allMatch(DeliveryPlan::onlyCancels)) {
            return new DeliveryResult.Skip(DeliveryPlan.ONLY_CANCELS);
        }
        return settings.wording().sendResolved()
                        || all.stream().anyMatch(one -> one.alert().open())
                ? null
                : END_NOT_WANTED;
    }

    /** Sends a body that no template has written, and that has no plain form. The headers are those of the first notification. */
    Future<DeliveryResult> send(List<Notification> all, Buffer body) {
        Message message = writer.withBody(writer.fields(all.get(0), wording), body);
        if (settings.signingKey() != null) {
            Signature.add(
                    message, settings.signingKey(), new Digest(all, now.get()).id() + "." + settings.name(), now.get());
        }
        return client.send(
                method(),
                message.headers(),
                message::body,
                answer -> classify(
                        answer, true, answer.status() == 413 ? "; max_alerts makes the messages smaller" : ""));
    }

    /** Sends again at once if the service answers that the destination has moved. */
    private Future<DeliveryResult> send(
            Map<String, Object> fields, boolean plain, String id, UnaryOperator<Message> finish) {
        String before = movedTo;
        return sendOnce(withField(fields, before), plain, id, finish)
                .compose(result -> result instanceof DeliveryResult.Delivered || Objects.equals(before, movedTo)
                        ? Future.succeededFuture(result)
                        : sendOnce(withField(fields, movedTo), plain, id, finish));
    }

    private Map<String, Object> withField(Map<String, Object> fields, String moved) {
        if (moved == null) {
            return fields;
        }
        Map<Object, Object> own = new HashMap<>((Map<?, ?>) fields.get("fields"));
        own.put(preset.moved().field(), moved);
        Map<String, Object> all = new HashMap<>(fields);
        all.put("fields", own);
        return all;
    }

    /** Takes the new destination that a refusal names. */
    private void follow(Answer refusal) {
        Object to = preset.moved() == null
                ? null
                : refusal.json()
                        .map(JsonPointer.from(preset.moved().to())::queryJson)
                        .orElse(null);
        if (to instanceof Number id && !id.toString().equals(movedTo)) {
            movedTo = id.toString();
            LOG.warn(LogFamily.ACTION, "⚠️ receiver {}: {}", settings.name(), moved());
        }
    }

    private String moved() {
        String field = preset.moved().field();
        return "the " + field + " has the new id " + movedTo + ", which is used; write it in receivers."
                + settings.name() + ".fields." + field;
    }

    private Future<DeliveryResult> sendOnce(
            Map<String, Object> fields, boolean plain, String id, UnaryOperator<Message> finish) {
        String how = plain ? ", as plain text" : "";
        Message message = null;
        if (!plain) {
            try {
                message = writer.write(fields);
            } catch (RuntimeException mistake) {
                how = ", as plain text: " + mistake.getMessage();
            }
        }
        boolean simple = message == null;
        Message sent = finish.apply(simple ? writer.plain(fields) : message);
        if (settings.signingKey() != null) {
            Signature.add(sent, settings.signingKey(), id, now.get());
        }
        String suffix = how;
        WebhookClient to = preset.transactionPath() == null ? client : transaction(fields, id);
        return to.send(method(), sent.headers(), sent::body, answer -> classify(answer, simple, suffix))
                .onComplete(done -> {
                    if (to != client) {
                        to.close();
                    }
                });
    }

    private String method() {
        return preset.transactionPath() == null ? settings.method() : "PUT";
    }

    /** For one message. Its id has the alert's start, as the ids of alerts begin anew with a new store. */
    private WebhookClient transaction(Map<String, Object> fields, String id) {
        String url = settings.base()
                + new MessageTemplate(preset.transactionPath(), Medium.FORM, TextFormat.PLAIN).write(fields)
                + Sha256.hex(id + " " + fields.get("since"));
        return new WebhookClient(
                services.connector(),
                Endpoint.open("receivers." + settings.name() + ".url", url, settings.allowHttp(), secrets),
                now,
                services.fence());
    }

    /** Whether the service refused the layout of the notification before. */
    private static boolean plain(Notification notification) {
        return DeliveryResult.Retry.isPlainText(notification);
    }

    private DeliveryResult classify(Answer answer, boolean plain, String how) {
        int status = answer.status();
        String text = "HTTP " + status + reason(answer);
        if (preset.refused() != null && preset.refused().matches(status, answer.body())) {
            String why = preset.refused().why();
            return new DeliveryResult.GiveUp(why == null ? text : text + "; " + why);
        }
        if (status >= 200 && status < 300) {
            return accepted == null || accepted.matcher(answer.body()).find()
                    ? new DeliveryResult.Delivered("HTTP " + status + how + notes())
                    : DeliveryResult.Retry.of(text + ", which is not a response of " + settings.preset());
        }
        Preset.Daily daily = preset.limits().daily();
        if (status == 429
                && daily != null
                && Pattern.compile(daily.usedUp()).matcher(answer.body()).find()) {
            // as a refusal it raises an alert, and the open alerts follow once a message is accepted again
            return new DeliveryResult.GiveUp(
                    text + "; the messages of this day are used up: use an account or a server of your own");
        }
        if (status == 429) {
            rateLimited.run();
            return new DeliveryResult.Retry(text, Optional.of(answer.pause().orElse(DEFAULT_RETRY_AFTER)));
        }
        if (preset.partial().contains(status)) {
            return PartialFailure.of(text);
        }
        if (status >= 500 || status == 408 || status == 425) {
            return new DeliveryResult.Retry(
                    text,
                    answer.retryAfter()
                            .or(() -> Optional.ofNullable(preset.limits().pauseSeconds())
                                    .map(Duration::ofSeconds)));
        }
        if (status == 400 || status == 413 || status == 422) {
            follow(answer);
            return plain ? new DeliveryResult.GiveUp(text + how) : DeliveryResult.Retry.asPlainText(text);
        }
        return new DeliveryResult.GiveUp(
                status < 400 ? text + "; redirects are not followed, write the address that they lead to" : text);
    }

    private String notes() {
        return (preset.note() == null ? "" : "; " + preset.note()) + (movedTo == null ? "" : "; " + moved());
    }

    /** What the service says about an error: the message in a JSON answer, otherwise its first line. */
    private String reason(Answer answer) {
        String reason = answer.json()
                .flatMap(WebhookReceiver::message)
                .orElseGet(() -> answer.body()
                        .lines()
                        .filter(line -> !line.isBlank())
                        .findFirst()
                        .orElse(""));
        return reason.isEmpty() ? "" : " " + endpoint.quote(reason);
    }

    private static Optional<String> message(JsonObject json) {
        JsonObject error = json.getValue("error") instanceof JsonObject inner ? inner : json;
        return List.of("description", "message", "error", "errors", "info").stream()
                .map(error::getValue)
                .map(value -> value instanceof JsonArray list && list.size() == 1 ? list.getValue(0) : value)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .findFirst()
                .or(() -> Optional.of(json.encode()));
    }

    @Override
    public Optional<DeliveryResult.Skip> skips(Notification notification) {
        return settings.changeFilter()
                .skips(notification, settings.name() + " was not notified of the alert")
                .map(DeliveryResult.Skip::new);
    }

    @Override
    public Future<?> tryConnection() {
        return client.tryConnection();
    }

    @Override
    public Future<Void> close() {
        return client.close();
    }
}

package io.tocsin.notify.webhook;

import io.tocsin.model.Alert;
import io.tocsin.model.BoundedMap;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.DeliveryResult.Delivered;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.WebhookClient;
import io.tocsin.notify.WebhookClient.Answer;
import io.tocsin.notify.template.Wording;
import io.tocsin.notify.webhook.MessageWriter.Message;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.secret.Secret;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, acknowledges and closes alerts under one alias, through the Alert API of Opsgenie or Jira Service Management. Each request
 * can be repeated. Requests are processed later, so a delivery waits a few seconds for the result of a creation: an end that overtook
 * it would close nothing.
 */
final class OpsgenieReceiver implements Receiver {
    private static final Logger LOG = LoggerFactory.getLogger(OpsgenieReceiver.class);
    private static final String REQUEST = "request";
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration TIME_TO_CLOSE = Duration.ofSeconds(5);
    private static final String UNKNOWN = "accepted; its result is unknown: ";
    private static final int STATUS_REQUESTS = 5;
    private static final int MOST_REOPENED = 1000;

    private final WebhookSettings settings;
    private final ReceiverServices services;
    private final TimerClock timers;
    private final MessageWriter writer;
    private final Wording wording;

    /** The latest incidents whose acknowledgement was taken back, with the time of that decision. */
    private final Map<String, Instant> reopened = Collections.synchronizedMap(BoundedMap.lastAdded(MOST_REOPENED));

    /**
     * For one API key.
     *
     * @param timers for the pauses while the service processes a request
     * @throws IllegalArgumentException if the address is invalid or not allowed
     */
    OpsgenieReceiver(WebhookSettings settings, ReceiverServices services, TimerClock timers) {
        this.timers = timers;
        this.settings = settings;
        this.services = services;
        writer = new MessageWriter(settings);
        wording = new Wording(settings.name(), settings.wording(), MessageLinks.of(settings.link()), settings.fields());
        endpoint("");
    }

    @Override
    public Duration longestAttempt() {
        return Duration.ofMinutes(2);
    }

    @Override
    public Future<?> tryConnection() {
        return new WebhookClient(services.connector(), endpoint(""), services.now()).tryConnectionAndClose();
    }

    @Override
    public int concurrency() {
        return 4;
    }

    @Override
    public Optional<DeliveryResult.Skip> skips(Notification one) {
        return ChangeFilter.OPSGENIE
                .skips(one, settings.name() + " was not notified of the alert")
                .map(DeliveryResult.Skip::new);
    }

    @Override
    public Future<DeliveryResult> deliver(Notification one) {
        Instant again = reopened.get(one.alert().incidentId());
        if (one.change() == ChangeKind.ACKNOWLEDGED
                && again != null
                && one.createdAt().isBefore(again)) {
            return Future.succeededFuture(new DeliveryResult.Skip("the incident has notified people again since"));
        }
        if (one.isTaken()) {
            return then(create(one), () -> act(one, "acknowledge"));
        }
        return switch (one.change()) {
            case ACKNOWLEDGED -> act(one, "acknowledge");
            case RESOLVED -> act(one, "close");
            default -> page(one);
        };
    }

    /** Creating an alert that is open changes neither its priority nor its acknowledgement. */
    private Future<DeliveryResult> page(Notification one) {
        Future<DeliveryResult> result = create(one);
        boolean worse = one.change() == ChangeKind.RAISED && !one.first();
        if (worse) {
            JsonObject priority =
                    JsonObject.of("priority", OpsgenieAlert.priority(settings, one.alert(), wording.fields(one)));
            result = then(
                    result, () -> request(one, "PUT", path(one.alert(), "priority"), priority, this::classifyPriority));
        }
        if (worse || one.answered() || one.change() == ChangeKind.ACK_EXPIRED || one.followsPause()) {
            reopened.put(one.alert().incidentId(), one.createdAt());
            result = then(result, () -> unacknowledge(one));
        }
        return result;
    }

    /** Jira Service Management does not document this call. If it is refused, a new alert takes the place of the acknowledged one. */
    private Future<DeliveryResult> unacknowledge(Notification one) {
        return act(one, "unacknowledge")
                .compose(result -> result instanceof DeliveryResult.GiveUp
                        ? then(closeAndWait(one), () -> create(one))
                        : Future.succeededFuture(result));
    }

    /**
     * A creation that overtook the closing would be closed with the old alert. So if the service does not say that it has closed it,
     * as to a key without read access, it gets some more time.
     */
    private Future<DeliveryResult> closeAndWait(Notification one) {
        return act(one, "close")
                .compose(accepted -> accepted instanceof Delivered
                        ? processed(one, accepted.progress().get(REQUEST), 0)
                                .compose(result -> result.text().startsWith(UNKNOWN)
                                        ? timers.passed(TIME_TO_CLOSE).map(accepted)
                                        : Future.succeededFuture(accepted))
                        : Future.succeededFuture(accepted));
    }

    /** Jira Service Management does not document this call, and its refusal must not leave a worse alert acknowledged. */
    private DeliveryResult classifyPriority(Answer answer) {
        DeliveryResult result = classify(answer);
        if (!(result instanceof DeliveryResult.GiveUp)) {
            return result;
        }
        LOG.warn(
                LogFamily.FAILURE,
                "⚠️ receiver {}: an alert keeps its former priority: {}",
                settings.name(),
                result.text());
        return new Delivered(result.text());
    }

    private static Future<DeliveryResult> then(Future<DeliveryResult> first, Supplier<Future<DeliveryResult>> next) {
        return first.compose(result -> result instanceof Delivered ? next.get() : Future.succeededFuture(result));
    }

    private Future<DeliveryResult> create(Notification one) {
        boolean plain = DeliveryResult.Retry.isPlainText(one);
        Function<Answer, DeliveryResult> classify =
                answer -> !plain && (answer.status() == 400 || answer.status() == 422)
                        ? DeliveryResult.Retry.asPlainText(answer.text())
                        : classify(answer);
        return request(one, "POST", "", creation(one, wording), classify)
                .compose(result -> result.progress().containsKey(REQUEST)
                        ? processed(one, result.progress().get(REQUEST), 0)
                        : Future.succeededFuture(result));
    }

    private JsonObject creation(Notification one, Wording worded) {
        Map<String, Object> fields = worded.fields(one);
        JsonObject written;
        try {
            Message message = DeliveryResult.Retry.isPlainText(one) ? writer.plain(fields) : writer.write(fields);
            written = message.body().toJsonObject();
        } catch (RuntimeException mistake) {
            // ./tocsin check names it, and the alert still has a message
            written = new JsonObject();
        }
        return OpsgenieAlert.creation(written, settings, one.alert(), fields);
    }

    /** The status is unknown (404) until the request is processed, and a key may lack the right to read it. */
    private Future<DeliveryResult> processed(Notification one, String request, int asked) {
        return timers.passed(FIRST_PAUSE.multipliedBy(1L << asked))
                .compose(due -> request(one, "GET", "/requests/" + request, null, this::status))
                .compose(result -> !(result instanceof DeliveryResult.Retry || result instanceof DeliveryResult.Unsent)
                        ? Future.succeededFuture(result)
                        : result instanceof DeliveryResult.Retry retry
                                        && retry.cause() == DeliveryResult.Retry.Cause.MESSAGE
                                        && asked + 1 < STATUS_REQUESTS
                                ? processed(one, request, asked + 1)
                                : Future.succeededFuture(new Delivered(UNKNOWN + result.text())));
    }

    private DeliveryResult status(Answer answer) {
        if (answer.status() == 200
                && answer.json().map(json -> json.getValue("data")).orElse(null) instanceof JsonObject data) {
            String status = endpoint("").quote(String.valueOf(data.getValue("status")));
            return Boolean.FALSE.equals(data.getValue("success"))
                    ? new DeliveryResult.GiveUp("accepted, but no alert was created: " + status)
                    : new Delivered(status);
        }
        return answer.status() == 404
                ? DeliveryResult.Retry.of("not processed yet", DeliveryResult.Retry.Cause.MESSAGE)
                : DeliveryResult.Retry.of("HTTP " + answer.status());
    }

    private Future<DeliveryResult> act(Notification one, String action) {
        JsonObject body = JsonObject.of("source", "Tocsin");
        return request(one, "POST", path(one.alert(), action), body, OpsgenieReceiver::classify);
    }

    private String path(Alert alert, String action) {
        return "/" + OpsgenieAlert.alias(settings, alert) + "/" + action + "?identifierType=alias";
    }

    /** A 2xx without the id of the request may be a proxy's. */
    private static DeliveryResult classify(Answer answer) {
        if (answer.status() >= 300) {
            return answer.result();
        }
        return answer.json().map(json -> json.getValue("requestId")).orElse(null) instanceof String id
                        && id.matches("[\\w-]{1,100}")
                ? new Delivered("accepted", Map.of(REQUEST, id))
                : DeliveryResult.Retry.of(answer.text() + ", which is not a response of opsgenie");
    }

    private Future<DeliveryResult> request(
            Notification one, String method, String path, JsonObject body, Function<Answer, DeliveryResult> classify) {
        WebhookClient client =
                new WebhookClient(services.connector(), endpoint(path), services.now(), services.fence());
        return client.send(
                        method,
                        writer.plain(wording.fields(one)).headers(),
                        body == null ? Buffer::buffer : body::toBuffer,
                        classify)
                .onComplete(done -> client.close());
    }

    private Endpoint endpoint(String path) {
        Secret[] secrets = Stream.concat(settings.fields().values().stream(), settings.headers().values().stream())
                .toArray(Secret[]::new);
        return Endpoint.open(
                "receivers." + settings.name() + ".url", settings.base() + path, settings.allowHttp(), secrets);
    }

    @Override
    public String preview(Notification one) {
        if (one.change() == ChangeKind.ACKNOWLEDGED || one.change() == ChangeKind.RESOLVED) {
            return "POST " + path(one.alert(), one.change() == ChangeKind.RESOLVED ? "close" : "acknowledge");
        }
        Map<String, Secret> hidden = new HashMap<>(settings.fields());
        hidden.replaceAll((name, secret) -> Secret.of("***"));
        return creation(one, new Wording(settings.name(), settings.wording(), wording.links(), hidden))
                .encodePrettily();
    }
}

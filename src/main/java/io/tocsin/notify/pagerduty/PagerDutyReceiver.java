package io.tocsin.notify.pagerduty;

import io.tocsin.connect.Connector;
import io.tocsin.model.BoundedMap;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.WebhookClient;
import io.tocsin.notify.WebhookClient.Answer;
import io.tocsin.notify.template.Wording;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Opens, acknowledges and resolves incidents at PagerDuty through its Events API v2. */
final class PagerDutyReceiver implements Receiver {
    /**
     * The progress of a delivery that closed the old incident but did not open the new one: the next attempt must not close again.
     * Stored in databases.
     */
    private static final Map<String, String> CLOSED = Map.of("incident", "closed");

    private static final String NOT_NOTIFIED = "PagerDuty was not notified of the alert";
    private static final String OPENED_SINCE = "the incident was opened again since";
    private static final Duration DEFAULT_RETRY_AFTER = Duration.ofMinutes(1);

    /** Of changes of an incident within this time, the first one pages. */
    private static final Duration TOGETHER = Duration.ofSeconds(1);

    private static final int MOST_OPENED_AGAIN = 1000;

    private final PagerDutySettings settings;
    private final Wording wording;
    private final WebhookClient webhook;

    private record Page(String alertId, Instant decidedAt) {
        static Page of(Notification notification) {
            return new Page(notification.alertId(), notification.createdAt());
        }
    }

    /** The latest incidents that were closed to be opened again, each with the page that did so. */
    private final Map<String, Page> openedAgain = Collections.synchronizedMap(BoundedMap.lastAdded(MOST_OPENED_AGAIN));

    /**
     * For one integration.
     *
     * @throws IllegalArgumentException if its address is invalid or not allowed
     */
    PagerDutyReceiver(Connector connector, PagerDutySettings settings, Supplier<Instant> now, FencingCheck fence) {
        this(
                settings,
                WebhookClient.ofRepeatable(
                        connector,
                        Endpoint.open(
                                "receivers." + settings.name() + ".url",
                                settings.url(),
                                settings.allowHttp(),
                                settings.routingKey()),
                        now,
                        fence));
    }

    PagerDutyReceiver(PagerDutySettings settings, WebhookClient webhook) {
        this.settings = settings;
        this.wording = new Wording(settings.name(), settings.wording(), MessageLinks.of(settings.link()));
        this.webhook = webhook;
    }

    /** The end of an incident and the event that opens it again follow one another, each with a limit of its own. */
    @Override
    public Duration longestAttempt() {
        return Duration.ofMinutes(1);
    }

    @Override
    public int concurrency() {
        return 4;
    }

    @Override
    public Future<?> tryConnection() {
        return webhook.tryConnection();
    }

    @Override
    public Future<Void> close() {
        return webhook.close();
    }

    @Override
    public Optional<DeliveryResult.Skip> skips(Notification notification) {
        return settings.deliveryTraits()
                .filter()
                .skips(notification, NOT_NOTIFIED)
                .or(() -> openedSince(notification) ? Optional.of(OPENED_SINCE) : Optional.empty())
                .map(DeliveryResult.Skip::new);
    }

    /** Whether an acknowledgement is older than the page of another alert that opened the incident again. */
    private boolean openedSince(Notification notification) {
        Page opened = openedAgain.get(notification.alert().incidentId());
        return notification.change() == ChangeKind.ACKNOWLEDGED
                && opened != null
                && notification.createdAt().isBefore(opened.decidedAt);
    }

    @Override
    public Future<DeliveryResult> deliver(Notification notification) {
        if (openedSince(notification)) { // by a page that was due at the same time
            return Future.succeededFuture(new DeliveryResult.Skip(OPENED_SINCE));
        }
        if (notification.isTaken()) {
            return openAcknowledged(notification);
        }
        return switch (notification.change()) {
            case ACKNOWLEDGED, RESOLVED, FELL ->
                webhook.post(event(notification, settings.routingKey().reveal()), PagerDutyReceiver::classify);
            default -> triggerPage(notification);
        };
    }

    /** PagerDuty drops an acknowledgement without an incident. Both events can be repeated without paging anyone again. */
    private Future<DeliveryResult> openAcknowledged(Notification notification) {
        return trigger(notification)
                .compose(outcome -> outcome instanceof DeliveryResult.Delivered
                        ? webhook.post(event(notification, settings.routingKey().reveal()), PagerDutyReceiver::classify)
                        : Future.succeededFuture(outcome));
    }

    private JsonObject event(Notification notification, String key) {
        return switch (notification.change()) {
            case ACKNOWLEDGED -> PagerDutyEvent.acknowledge(notification, key);
            case RESOLVED -> PagerDutyEvent.resolve(notification, key);
            default -> PagerDutyEvent.trigger(notification, key, settings.link(), wording);
        };
    }

    @Override
    public String preview(Notification notification) {
        return event(notification, "***").encodePrettily();
    }

    /**
     * Triggers a page. PagerDuty does not page again for an acknowledged incident, so that one is resolved and a new
     * one opened; once for the alerts of an incident that change together.
     */
    private Future<DeliveryResult> triggerPage(Notification notification) {
        String incident = notification.alert().incidentId();
        Page page = Page.of(notification);
        if (!mayBeAcknowledged(notification) || isOpenedAgain(incident, page)) {
            return trigger(notification);
        }
        openedAgain.put(incident, page);
        boolean closed = notification.attempts().stream()
                .anyMatch(attempt -> attempt.progress().equals(CLOSED));
        return closed ? trigger(notification) : closeAndTrigger(notification);
    }

    private Future<DeliveryResult> closeAndTrigger(Notification notification) {
        return webhook.post(
                        PagerDutyEvent.resolve(
                                notification, settings.routingKey().reveal()),
                        PagerDutyReceiver::classify)
                .onComplete(done -> {
                    if (!(done.result() instanceof DeliveryResult.Delivered)) {
                        openedAgain.remove(notification.alert().incidentId(), Page.of(notification));
                    }
                })
                .compose(outcome -> outcome instanceof DeliveryResult.Delivered
                        ? trigger(notification).map(PagerDutyReceiver::afterClosing)
                        : Future.succeededFuture(outcome));
    }

    /** Whether the incident may be acknowledged. After a silence that is unknown: people can do so at PagerDuty alone. */
    private boolean mayBeAcknowledged(Notification notification) {
        if (notification.change() == ChangeKind.ACK_EXPIRED
                && notification.circumstances().contains(Circumstance.withdrawnAt(settings.name()))) {
            // PagerDuty pages already, and a new incident would begin its escalation policy again
            return false;
        }
        return notification.answered()
                || notification.change() == ChangeKind.ACK_EXPIRED
                || notification.followsPause();
    }

    /** A later page of the same alert counts however soon it comes, as people have acknowledged and withdrawn in between. */
    private boolean isOpenedAgain(String incident, Page page) {
        Page last = openedAgain.get(incident);
        return last != null
                && !page.decidedAt.isAfter(
                        last.alertId.equals(page.alertId) ? last.decidedAt : last.decidedAt.plus(TOGETHER));
    }

    private static DeliveryResult afterClosing(DeliveryResult outcome) {
        return outcome instanceof DeliveryResult.Retry retry
                ? new DeliveryResult.Retry(
                        "acknowledged incident closed, no new one yet: " + retry.reason(),
                        retry.after(),
                        CLOSED,
                        retry.cause())
                : outcome;
    }

    private Future<DeliveryResult> trigger(Notification notification) {
        JsonObject event =
                PagerDutyEvent.trigger(notification, settings.routingKey().reveal(), settings.link(), wording);
        return webhook.post(event, PagerDutyReceiver::classify);
    }

    static DeliveryResult classify(Answer answer) {
        int status = answer.status();
        if (status == 202 || status >= 200 && status < 300 && saysSuccess(answer)) {
            return new DeliveryResult.Delivered("accepted");
        }
        if (status == 429) {
            return new DeliveryResult.Retry(
                    answer.text(), Optional.of(answer.retryAfter().orElse(DEFAULT_RETRY_AFTER)));
        }
        // a 2xx without the word of success may be a proxy's
        return status < 300 ? new DeliveryResult.Retry(answer.text(), answer.retryAfter()) : answer.result();
    }

    private static boolean saysSuccess(Answer answer) {
        return answer.json()
                .map(body -> "success".equals(body.getValue("status")))
                .orElse(false);
    }
}

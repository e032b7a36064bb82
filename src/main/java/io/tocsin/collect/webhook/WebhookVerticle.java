package io.tocsin.collect.webhook;

import io.tocsin.bus.Failure;
import io.tocsin.collect.CollectorContext;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.secret.Secret;
import io.tocsin.serve.Access;
import io.tocsin.serve.BodyLimit;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestBody;
import io.tocsin.serve.Responses;
import io.tocsin.serve.Routes;
import io.tocsin.sources.WebhookAlert;
import io.tocsin.sources.WebhookMessage;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the addresses of incoming webhooks. A sender gets 200 only once what it has said is stored, and 503 whenever a repetition may
 * help. The secret in the path is compared and goes nowhere else, and no address in a body is ever opened.
 */
public final class WebhookVerticle extends VerticleBase {
    private static final Logger log = LoggerFactory.getLogger(WebhookVerticle.class);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);
    private static final String OUTCOME = "outcome";
    private static final int TOO_LARGE = 413;

    /**
     * What the webhooks use of the rest of a member.
     *
     * @param owner has the owner of the alerts carry out a message, and completes with {@code {outcome, alert_id}} once that is stored
     * @param storeIsTemporary whether the store is a temporary copy, which a restart of the host would lose
     * @param link gives the key {@code http.link}, or null
     */
    public record Member(
            Function<WebhookMessage, Future<JsonObject>> owner,
            BooleanSupplier storeIsTemporary,
            Supplier<String> link) {}

    private final WebhookAddresses addresses;
    private final Member member;
    private final Routes routes;
    private final CollectorContext collector;
    private final BodyLimit limit;
    private final MessageQueue queue;
    private volatile Map<String, IncomingWebhook> configured = Map.of();
    private final DurationUpdates durations = new DurationUpdates(this::withAddress, this::toOwner);
    private Runnable removeRoutes = () -> {};
    private Runnable stopDurations = () -> {};

    /** Whether a failure was logged and no message has been stored since. */
    private volatile boolean failing;

    /** Has no webhook until {@link #replace}. */
    public WebhookVerticle(WebhookAddresses addresses, Member member, Routes routes, CollectorContext collector) {
        this.addresses = addresses;
        this.member = member;
        this.routes = routes;
        this.collector = collector;
        this.limit = BodyLimit.shared(JsonBody.MOST_BYTES, null, collector.bodyBytes());
        this.queue = new MessageQueue(member.owner(), collector.clock(), this::dropped);
    }

    /** Reads bodies by other settings from now on. The alerts of a webhook that is left out stay as they are. Any thread. */
    public void replace(List<IncomingWebhook> webhooks) {
        configured = webhooks.stream().collect(Collectors.toUnmodifiableMap(IncomingWebhook::name, one -> one));
        if (context != null) {
            context.runOnContext(any -> durations.send());
        }
    }

    /** Only these can have alerts. */
    private Collection<IncomingWebhook> withAddress() {
        return configured.values().stream()
                .filter(webhook -> addresses.has(webhook.name()))
                .toList();
    }

    @Override
    public Future<?> start() {
        List<HttpRoute> all = new ArrayList<>(
                new AddressRoutes(addresses, () -> configured.keySet(), member, collector.clock()).routes());
        all.add(HttpRoute.post(WebhookAddresses.PREFIX + ":name/:secret", Access.LINK, this::post)
                .body(null)
                .rateLimited(429));
        removeRoutes = routes.add(all);
        stopDurations = collector.clock().every(DurationUpdates.EVERY, durations::send);
        return addresses.start(collector.clock());
    }

    @Override
    public Future<?> stop() {
        removeRoutes.run();
        stopDurations.run();
        queue.close();
        return Future.succeededFuture();
    }

    private void post(RoutingContext ctx) {
        String name = ctx.pathParam("name");
        Secret secret = Secret.of(ctx.pathParam("secret"));
        if (!addresses.areKnown()) {
            throw HttpFault.busy("the store has not been read yet; send it again");
        }
        if (!addresses.opens(name, secret.reveal())) {
            collector
                    .registry()
                    .counter("tocsin.http.refused", "reason", "webhook address")
                    .increment();
            throw HttpFault.notFound("this is not the address of a webhook; ./tocsin webhook address NAME prints it");
        }
        IncomingWebhook webhook = configured.get(name);
        (webhook == null ? unconfigured(name) : take(ctx, webhook, secret)).onComplete((answer, failure) -> {
            if (failure == null) {
                count(answer.getString(OUTCOME));
                Responses.json(ctx, 200, answer);
            } else {
                fail(ctx, name, failure);
            }
        });
    }

    /** The entry may have a mistake, or may not have reached this member yet, so the sender is to try again. */
    private Future<JsonObject> unconfigured(String name) {
        String reason =
                "it is not among the active entries of collect.webhooks, but a service still posts to its address";
        return refuse(
                WebhookMessage.refusal(name, Map.of(WebhookAlert.LABEL, name), reason),
                new HttpFault(Failure.BUSY, "refused", "the webhook " + name + " is not configured at present"));
    }

    private Future<JsonObject> take(RoutingContext ctx, IncomingWebhook webhook, Secret secret) {
        RequestBody body = new RequestBody(ctx, limit);
        return body.read(collector.clock())
                .compose(bytes ->
                        vertx.executeBlocking(() -> BodyReader.read(webhook, bytes.getBytes(), secret::redact), false))
                .andThen(read -> body.release())
                .compose(meaning -> carryOut(webhook.name(), meaning), failure -> unread(webhook, failure));
    }

    private Future<JsonObject> carryOut(String name, Meaning meaning) {
        if (meaning instanceof Meaning.Change change) {
            return send(change.message())
                    .map(done -> change.warnings().isEmpty()
                            ? done
                            : done.put("warnings", new JsonArray(change.warnings())));
        }
        if (meaning instanceof Meaning.Subscription asked) {
            return addresses.keep(name, asked, collector.now()).compose(kept -> {
                log.info(
                        LogFamily.ACTION,
                        "SNS asks to confirm that the webhook {} subscribes to {}; ./tocsin webhook address {} shows the link",
                        name,
                        asked.topic(),
                        name);
                return ifLasting(JsonObject.of(OUTCOME, "subscription"));
            });
        }
        return Future.succeededFuture(JsonObject.of(OUTCOME, "ignored", "reason", ((Meaning.Nothing) meaning).why()));
    }

    /** A body that was too slow, or came at a bad moment, raises nothing, as it may well fit when it is sent again. */
    private Future<JsonObject> unread(IncomingWebhook webhook, Throwable failure) {
        boolean tooLarge = failure instanceof HttpFault fault && fault.status() == TOO_LARGE;
        if (!tooLarge && !(failure instanceof UnfitBodyException)) {
            return Future.failedFuture(failure);
        }
        String reason = (tooLarge ? JsonBody.tooLarge() : failure).getMessage();
        return refuse(
                WebhookMessage.refusal(webhook.name(), webhook.fixedLabels(), reason),
                new HttpFault(tooLarge ? TOO_LARGE : Failure.INVALID, "refused", reason));
    }

    private Future<JsonObject> refuse(WebhookMessage warning, HttpFault answer) {
        return send(warning).compose(stored -> Future.failedFuture(answer));
    }

    private Future<JsonObject> send(WebhookMessage message) {
        return queue.send(message).compose(this::ifLasting).onSuccess(stored -> failing = false);
    }

    /** On a temporary copy a body is carried out, so that it pages, but its sender is not told that it is safe. */
    private Future<JsonObject> ifLasting(JsonObject answer) {
        return member.storeIsTemporary().getAsBoolean()
                ? Future.failedFuture("the data folder cannot be written, so only a temporary copy of the store has it")
                : Future.succeededFuture(answer);
    }

    private Future<JsonObject> toOwner(WebhookMessage message) {
        return member.owner().apply(message);
    }

    /** Each one is logged, as this line may be all that is left of a page. */
    private void dropped(WebhookMessage message, String reason) {
        count("dropped");
        log.error(
                LogFamily.FAILURE,
                "❌ a body for the webhook {} is dropped, as {}; it was the {} of {}",
                message.webhook(),
                reason,
                message.kind().wire(),
                Objects.toString(message.key(), "a body that does not fit"));
    }

    private void fail(RoutingContext ctx, String name, Throwable failure) {
        if (!(failure instanceof HttpFault) && !failing) {
            failing = true;
            log.error(
                    LogFamily.FAILURE,
                    "❌ a body for the webhook {} is not stored, so its sender is asked to repeat it: {}; others are not logged until one is",
                    name,
                    Text.clean(String.valueOf(failure.getMessage())));
        }
        // the reason may name members and the database, which are not the sender's business
        HttpFault fault = failure instanceof HttpFault own ? own : HttpFault.busy("it is not stored; send it again");
        count("refused".equals(fault.reason()) ? "refused" : "failed");
        if (fault.status() == Failure.BUSY) {
            Responses.retryAfter(ctx, RETRY_AFTER);
        }
        ctx.fail(fault);
    }

    private void count(String outcome) {
        collector
                .registry()
                .counter("tocsin_webhook_bodies_total", OUTCOME, outcome)
                .increment();
    }
}

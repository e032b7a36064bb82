package io.tocsin.api;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.api.access.RateLimiter;
import io.tocsin.bus.LogFamily;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.notify.Callback;
import io.tocsin.notify.phone.PhoneCallbacks;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.Refusals;
import io.tocsin.serve.Access;
import io.tocsin.serve.BodyLimit;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestBody;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts the requests in which Slack, PagerDuty and the provider of calls report that a person answered an alert. The receivers check the
 * signatures, as they have the secrets.
 */
final class CallbackRoutes {
    private static final Logger log = LoggerFactory.getLogger(CallbackRoutes.class);

    @Limit("bytes of a request of Slack or PagerDuty")
    private static final int MAX_BYTES = 256 * 1024;

    /** PagerDuty waits for 5 seconds. */
    private static final Duration TIMEOUT = Duration.ofMillis(4_500);

    /** Twilio waits for 15 seconds. */
    private static final Duration PHONE_TIMEOUT = Duration.ofSeconds(14);

    private final PhoneCallbacks phone;
    private final Callback slack;
    private final Callback pagerDuty;
    private final MeterRegistry registry;
    private final Clock clock;

    /** A wrong secret refuses every request; the log tells it once a minute. */
    private final RateLimiter logged = new RateLimiter(1, 1 / 60.0);

    CallbackRoutes(
            Port<Callback> slack,
            Port<Callback> pagerDuty,
            Port<PhoneCallbacks> phone,
            MeterRegistry registry,
            Clock clock) {
        this.slack = slack.caller(TIMEOUT);
        this.pagerDuty = pagerDuty.caller(TIMEOUT);
        this.phone = phone.caller(PHONE_TIMEOUT);
        this.registry = registry;
        this.clock = clock;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.post(PhoneCallbacks.PATH, Access.SIGNED, this::phone),
                HttpRoute.post("/api/v1/slack/actions", Access.SIGNED, this::slack)
                        .body(BodyLimit.of(MAX_BYTES)),
                HttpRoute.post("/api/v1/pagerduty/events", Access.SIGNED, this::pagerDuty)
                        .body(BodyLimit.of(MAX_BYTES)));
    }

    private void slack(RoutingContext ctx) {
        Future<Void> received = slack.receive(
                RequestBody.of(ctx), header(ctx, "X-Slack-Signature"), header(ctx, "X-Slack-Request-Timestamp"));
        respond(ctx, "slack", "receivers.NAME.signing_secret_file", received);
    }

    private void pagerDuty(RoutingContext ctx) {
        Future<Void> received = pagerDuty.receive(RequestBody.of(ctx), header(ctx, "X-PagerDuty-Signature"), null);
        respond(ctx, "pagerduty", "receivers.NAME.webhook_secret_file", received);
    }

    private void phone(RoutingContext ctx) {
        MultiMap headers =
                MultiMap.caseInsensitiveMultiMap().addAll(ctx.request().headers());
        phone.receive(new PhoneCallbacks.Request(ctx.request().query(), headers, RequestBody.of(ctx)))
                .onSuccess(next -> ctx.response()
                        .putHeader(HttpHeaders.CONTENT_TYPE, next.contentType())
                        .end(next.body()))
                .onFailure(fault ->
                        refuse(ctx, "the phone provider", fault, "calls and SMS take no answers; set phone.link"));
    }

    /** All values of a header, with commas; null if it is missing. */
    private static String header(RoutingContext ctx, String name) {
        List<String> values = ctx.request().headers().getAll(name);
        return values.isEmpty() ? null : String.join(",", values);
    }

    private void respond(RoutingContext ctx, String service, String key, Future<Void> received) {
        // without a body, which Slack would show to the person
        received.onSuccess(done -> ctx.response().end())
                .onFailure(fault ->
                        refuse(ctx, service, fault, "no receiver of type " + service + " takes answers; set " + key));
    }

    /** @param unserved the reason if nothing takes the requests of this service */
    private void refuse(RoutingContext ctx, String service, Throwable fault, String unserved) {
        Throwable failure = failure(fault, unserved);
        if (failure instanceof HttpFault refusal) {
            reportRefusal(service, refusal);
        }
        ctx.fail(failure);
    }

    /** Counts and logs a refusal, as the service shows its reason to no person. */
    private void reportRefusal(String service, HttpFault refusal) {
        registry.counter("tocsin.http.refused", "reason", "callback").increment();
        if (logged.acquire(service, clock.instant()).isZero()) {
            log.warn(LogFamily.FAILURE, "❌ a request of {} was refused: {}", service, Text.clean(refusal.getMessage()));
        }
    }

    private static Throwable failure(Throwable fault, String unserved) {
        if (Refusals.isUnserved(fault)) {
            return HttpFault.notFound(unserved);
        }
        return Refusals.isFinal(fault) ? new HttpFault(Refusals.code(fault), fault.getMessage()) : fault;
    }
}

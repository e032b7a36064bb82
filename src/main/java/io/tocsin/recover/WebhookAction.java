package io.tocsin.recover;

import io.tocsin.connect.Connector;
import io.tocsin.connect.HttpTarget;
import io.tocsin.connect.SecretFilter;
import io.tocsin.connect.UnreadHeadersException;
import io.tocsin.model.Text;
import io.tocsin.platform.process.ProductVersion;
import io.tocsin.tracking.RecoveryLog.Outcome;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Posts an alert to a web address that recovers from it; status 200 to 299 is a success. A request that was sent and not
 * answered in time may have had its effect, so its outcome is unknown. Redirects are not followed.
 */
final class WebhookAction {
    private static final int LONGEST_ANSWER = 64 * 1024;
    private static final int LONGEST_LINE = 200;

    private final Duration timeout;
    private final HttpTarget target;
    private final SecretFilter filter;
    private final Map<String, String> headers = new HashMap<>();
    private final String host;

    WebhookAction(Connector connector, RecoverySettings.Webhook webhook, Duration timeout) {
        this.timeout = timeout;
        URI url = URI.create(webhook.url().reveal());
        this.host = url.getHost();
        this.target = new HttpTarget(connector, url, timeout);
        headers.put("User-Agent", "tocsin/" + ProductVersion.running().version());
        headers.put("Content-Type", "application/json; charset=utf-8");
        List<String> secrets = new ArrayList<>(List.of(url.toString()));
        if (url.getRawPath() != null) {
            secrets.add(url.getRawPath());
        }
        if (url.getRawQuery() != null) {
            secrets.add(url.getRawQuery());
        }
        webhook.headers().forEach((name, value) -> {
            headers.put(name, value.reveal());
            secrets.add(value.reveal());
            secrets.add(value.reveal().replaceFirst("^\\S+\\s+", ""));
        });
        this.filter = new SecretFilter(secrets);
    }

    private record Answer(int status, Buffer body) {}

    /** Posts once. The future never fails. */
    Future<ActionResult> run(JsonObject alert) {
        Promise<HttpClientRequest> connected = Promise.promise();
        return target.request(HttpMethod.POST, headers)
                .onComplete(connected)
                // the body is read in the same step as the head: a later step could find the response already over
                .compose(request -> request.send(alert.toBuffer()).compose(WebhookAction::read))
                .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .map(this::classify)
                .otherwise(fault -> unanswered(fault, connected.future().succeeded()))
                .onComplete(done -> connected
                        .future()
                        .onSuccess(request -> request.connection().close()));
    }

    private static Future<Answer> read(HttpClientResponse response) {
        Promise<Answer> read = Promise.promise();
        Buffer body = Buffer.buffer();
        response.exceptionHandler(fault -> {
            if (fault instanceof UnreadHeadersException) {
                read.tryComplete(new Answer(response.statusCode(), body));
            }
            read.tryFail(fault);
        });
        response.endHandler(end -> read.tryComplete(new Answer(response.statusCode(), body)));
        response.handler(part -> {
            body.appendBuffer(part, 0, Math.min(part.length(), LONGEST_ANSWER - body.length()));
            if (body.length() == LONGEST_ANSWER) {
                response.pause();
                read.tryComplete(new Answer(response.statusCode(), body));
            }
        });
        return read.future();
    }

    private ActionResult classify(Answer answer) {
        boolean success = answer.status() >= 200 && answer.status() < 300;
        String body = answer.body()
                .toString()
                .lines()
                .map(line -> filter.quote(line, LONGEST_LINE))
                .collect(Collectors.joining("\n"));
        return ActionResult.of(
                success ? Outcome.DONE : Outcome.FAILED, host + " returned status " + answer.status(), body);
    }

    private ActionResult unanswered(Throwable fault, boolean sent) {
        String reason = fault instanceof TimeoutException
                ? "within " + Text.duration(timeout)
                : "(" + filter.quote(String.valueOf(fault.getMessage()), LONGEST_LINE) + ")";
        return sent
                ? new ActionResult(
                        Outcome.UNKNOWN,
                        "no response from " + host + " " + reason + ", so it is unknown whether it ran")
                : new ActionResult(Outcome.FAILED, "no connection to " + host + " " + reason);
    }

    void close() {
        target.close();
    }
}

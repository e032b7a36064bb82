package io.tocsin.collect.probe;

import io.tocsin.connect.ClientTls;
import io.tocsin.connect.ConnectError;
import io.tocsin.connect.Connector;
import io.tocsin.connect.HttpTarget;
import io.tocsin.connect.SecretFilter;
import io.tocsin.connect.TlsError;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;

/**
 * An HTTP GET on a new connection, so that the time includes what a new client experiences. Redirects are not followed.
 * Reads at most 64 KiB of the body, and only if the probe has an expression for it.
 */
final class HttpProbe implements Probe {
    private static final int LONGEST_BODY = 64 * 1024;

    private final Vertx vertx;
    private final ProbeSettings.Http settings;
    private final Duration timeout;
    private final BodySearch wanted;
    private final Connector connector;
    private final ProbeTls tls;

    /** That of the running or last check. */
    private HttpTarget target;

    private final Map<String, String> headers = new LinkedHashMap<>();
    private final SecretFilter filter;
    private final String shown;

    HttpProbe(Vertx vertx, Connector connector, ProbeSettings.Http settings, Duration timeout) {
        this.vertx = vertx;
        this.settings = settings;
        this.timeout = timeout;
        this.wanted = settings.body() == null ? null : new BodySearch(settings.body());
        this.shown = shown(settings.url());
        this.connector = connector;
        this.tls = settings.usesTls() ? new ProbeTls(vertx, settings.tls()) : null;
        this.target = tls == null ? new HttpTarget(connector, settings.url(), timeout) : null;
        this.filter = new SecretFilter(settings.secrets());
        settings.headers().forEach((name, value) -> headers.put(name, value.reveal()));
    }

    /** Without the query, which may contain secrets. */
    private static String shown(URI url) {
        return url.getScheme() + "://" + url.getRawAuthority() + (url.getRawPath() == null ? "" : url.getRawPath());
    }

    @Override
    public Future<ProbeResult> check() {
        return tls == null ? get(Promise.promise()) : tls.current().compose(this::getWithTls);
    }

    /** Uses a new client, as the last one would resume its TLS session and never see a renewed or expired certificate. */
    private Future<ProbeResult> getWithTls(ClientTls trust) {
        target = new HttpTarget(connector, settings.url(), timeout, trust);
        Promise<HttpClientRequest> sent = Promise.promise();
        Future<SSLSession> session =
                sent.future().map(request -> request.connection().sslSession());
        // the request fails too, as when the server refuses the client's certificate, so a log line would only repeat
        // that
        sent.future().onSuccess(request -> request.connection().exceptionHandler(reported -> {}));
        return get(sent)
                .map(result -> session.succeeded() ? result.with(trust.path(session.result())) : result)
                .onComplete(done -> close());
    }

    /** @param sent completed once there is a connection */
    private Future<ProbeResult> get(Promise<HttpClientRequest> sent) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("url", shown);
        if (target.proxy() != null) {
            details.put("proxy", target.proxy());
        }
        return target.request(HttpMethod.GET, headers)
                .onComplete(sent)
                // the body is read in the same step as the head: a later step could find the response already over
                .compose(request -> request.send().compose(response -> read(response, details)))
                .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .compose(body -> evaluate(details, body))
                .otherwise(cause -> lost(details, cause, sent.future().succeeded()))
                .onComplete(done ->
                        sent.future().onSuccess(request -> request.connection().close()));
    }

    @Override
    public void close() {
        if (target != null) {
            target.close();
        }
    }

    private Future<Buffer> read(HttpClientResponse response, Map<String, Object> details) {
        details.put("status", response.statusCode());
        if (wanted == null || !expected(response.statusCode())) {
            // the connection is closed on purpose, which is not worth a log line
            response.exceptionHandler(closed -> {});
            return Future.succeededFuture(Buffer.buffer());
        }
        Promise<Buffer> read = Promise.promise();
        Buffer body = Buffer.buffer();
        response.exceptionHandler(read::tryFail);
        response.endHandler(end -> read.tryComplete(body));
        response.handler(chunk -> {
            int room = LONGEST_BODY - body.length();
            body.appendBuffer(chunk, 0, Math.min(room, chunk.length()));
            if (chunk.length() >= room) {
                response.pause();
                details.put("body_cut_at", LONGEST_BODY);
                read.tryComplete(body);
            }
        });
        return read.future();
    }

    private Future<ProbeResult> evaluate(Map<String, Object> details, Buffer body) {
        int status = (int) details.get("status");
        if (!expected(status)) {
            String allowed = settings.status() == 0 ? "200 to 299" : String.valueOf(settings.status());
            // the answer may be the proxy's own
            String through = target.proxy() == null ? "" : " through proxy " + target.proxy();
            return Future.succeededFuture(
                    ProbeResult.fail(details, shown + " returned status " + status + through + ", expected " + allowed)
                            .with(HttpTarget.connection(status)));
        }
        if (wanted == null) {
            return Future.succeededFuture(ProbeResult.pass(details));
        }
        String text = body.toString();
        String returned = shown + " returned a body of " + text.length() + " characters";
        return vertx.executeBlocking(() -> wanted.in(text), false).map(result -> switch (result) {
            case FOUND -> ProbeResult.pass(details);
            case NOT_FOUND ->
                ProbeResult.fail(
                        details,
                        returned + " without a match of /" + settings.body() + "/, it begins \""
                                + filter.quote(text, 80) + "\"");
            case TOO_COSTLY ->
                ProbeResult.fail(
                        details,
                        returned + ", in which the search for /" + settings.body()
                                + "/ takes too long; simplify the expression, or"
                                + " write it in RE2 syntax, without lookaround and backreferences");
        });
    }

    private ProbeResult lost(Map<String, Object> details, Throwable cause, boolean connected) {
        ProbeResult result = ConnectError.isLate(cause)
                ? ProbeResult.timeout(details, shown + ": " + ConnectError.late(timeout))
                : ProbeResult.fail(
                        details,
                        shown + ": " + filter.quote(ConnectError.words(cause), 300)
                                + (TlsError.is(cause) ? "" : ", expected a response"));
        return result.with(target.connection(cause, connected)).with(TlsError.expired(cause));
    }

    private boolean expected(int status) {
        return settings.status() == 0 ? status >= 200 && status < 300 : status == settings.status();
    }
}

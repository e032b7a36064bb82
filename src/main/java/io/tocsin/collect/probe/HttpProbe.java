package io.tocsin.collect.probe;

import io.tocsin.connect.ClientTls;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.ConnectError;
import io.tocsin.connect.Connector;
import io.tocsin.connect.HttpTarget;
import io.tocsin.connect.SecretFilter;
import io.tocsin.connect.SteppedTimeout;
import io.tocsin.connect.TlsError;
import io.tocsin.connect.UnreadHeadersException;
import io.tocsin.connect.UrlAuthority;
import io.tocsin.model.Connection;
import io.tocsin.model.Text;
import io.tocsin.platform.process.ProductVersion;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLSession;

/**
 * An HTTP request on a new connection, so that the time includes what a new client experiences. The time limit is for the
 * whole check, including the {@link Redirects} that it follows. A probe that checks the text has a {@link PageReader}. Any other only
 * makes sure that a body of a stated length begins to arrive.
 */
final class HttpProbe implements Probe {
    /** The detail with the last address of a check that has followed a redirect. */
    static final String REDIRECTED_TO = "redirected_to";

    private static final String CONTENT_TYPE = "Content-Type";
    private static final String USER_AGENT = "User-Agent";

    private final Vertx vertx;
    private final ProbeSettings.Http settings;
    private final Duration timeout;
    private final Connector connector;
    private final ProbeTls tls;

    /** Null without a check of the text. */
    private final PageReader reader;

    /** For other servers, which get neither the client's certificate nor {@code server_name}. */
    private final ProbeTls tlsElsewhere;

    /** The client of the configured address, which serves all checks; null with TLS. */
    private final HttpTarget plain;

    /** That of the running or last request. */
    private HttpTarget target;

    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final SecretFilter filter;
    private final String shown;

    /**
     * One request of a check.
     *
     * @param redirects how many have led to it
     * @param onServer whether none of them has left the configured server, so that the request has the probe's credentials
     * @param beganAtNanos when the first request of the check began, by {@link System#nanoTime}
     * @param cookies what the responses of this check have set
     */
    private record Hop(
            URI url, ProbeRequest request, int redirects, boolean onServer, long beganAtNanos, CookieJar cookies) {
        Hop to(URI next, int status) {
            boolean stays = onServer && Redirects.staysOnServer(url, next);
            return new Hop(next, request.after(status), redirects + 1, stays, beganAtNanos, cookies);
        }

        Duration timeLeft(Duration timeout) {
            long leftNanos = beganAtNanos + timeout.toNanos() - System.nanoTime();
            return Duration.ofMillis(Math.max(1, TimeUnit.NANOSECONDS.toMillis(leftNanos)));
        }

        Duration timeUntil(long nanos) {
            return Duration.ofNanos(nanos - beganAtNanos);
        }
    }

    HttpProbe(Vertx vertx, Connector connector, ProbeSettings.Http settings, Duration timeout) {
        this(vertx, connector, settings, timeout, PageMemory.of(vertx));
    }

    HttpProbe(Vertx vertx, Connector connector, ProbeSettings.Http settings, Duration timeout, PageMemory memory) {
        this.vertx = vertx;
        this.settings = settings;
        this.timeout = timeout;
        this.reader = settings.checksText() ? new PageReader(vertx, memory, settings) : null;
        this.shown = shown(settings.url());
        this.connector = connector;
        this.tls = new ProbeTls(vertx, settings.tls());
        this.tlsElsewhere =
                new ProbeTls(vertx, new ClientTlsSettings(settings.tls().ca(), null, null, null));
        this.plain = settings.usesTls() ? null : new HttpTarget(connector, settings.url(), timeout);
        this.filter = new SecretFilter(settings.secrets());
        settings.headers().forEach((name, value) -> headers.put(name, value.reveal()));
        // firewalls such as AWS WAF refuse a request without one
        headers.putIfAbsent(USER_AGENT, "tocsin/" + ProductVersion.running().version());
    }

    /** Without the query, which may contain secrets. */
    private static String shown(URI url) {
        return url.getScheme() + "://" + url.getRawAuthority() + (url.getRawPath() == null ? "" : url.getRawPath());
    }

    @Override
    public Future<ProbeResult> check() {
        return reader == null ? request() : reader.withMemory(this::request);
    }

    @Override
    public boolean isQueued() {
        return reader != null && reader.isQueued();
    }

    private Future<ProbeResult> request() {
        return plain == null
                ? tls.current().compose(trust -> getWithNewClient(firstHop(), trust, timeout))
                : get(firstHop(), plain, timeout, Promise.promise());
    }

    private Hop firstHop() {
        return new Hop(settings.url(), settings.request(), 0, true, System.nanoTime(), new CookieJar());
    }

    /** Uses a new client, as the last one would resume its TLS session and never see a renewed or expired certificate. */
    private Future<ProbeResult> getWithNewClient(Hop hop, ClientTls trust, Duration limit) {
        HttpTarget once = new HttpTarget(connector, hop.url(), limit, trust);
        Promise<HttpClientRequest> sent = Promise.promise();
        Future<SSLSession> session =
                sent.future().map(request -> request.connection().sslSession());
        UrlAuthority server = UrlAuthority.of(hop.url());
        String host = SeenCertificate.host(trust.certifiedName(server.host()), server.port());
        return get(hop, once, limit, sent)
                .map(result -> result.with(
                        host,
                        !hop.onServer(),
                        session.result() == null
                                ? Optional.ofNullable(session.cause()).flatMap(TlsError::expired)
                                : trust.path(session.result())))
                .onComplete(done -> once.close());
    }

    /** @param sent completed once there is a connection */
    private Future<ProbeResult> get(Hop hop, HttpTarget client, Duration limit, Promise<HttpClientRequest> sent) {
        target = client;
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("url", shown);
        if (hop.redirects() > 0) {
            details.put(REDIRECTED_TO, destination(hop));
        }
        if (target.proxy() != null) {
            details.put("proxy", target.proxy());
        }
        // the request fails too, as when the server refuses the client's certificate, so a log line would only repeat
        // that
        sent.future().onSuccess(request -> request.connection().exceptionHandler(reported -> {}));
        Promise<Void> over = Promise.promise();
        over.future()
                .onComplete(any ->
                        sent.future().onSuccess(request -> request.connection().close()));
        Future<Void> inTime = SteppedTimeout.limit(vertx, limit, over.future());
        // is completed in the turn in which the headers arrive, so that the body can still be read
        Promise<HttpClientResponse> head = Promise.promise();
        inTime.onFailure(head::tryFail);
        Future<ProbeResult> result = head.future()
                .compose(
                        response -> {
                            details.put("status", response.statusCode());
                            // the connection is closed on purpose, which is not worth a log line
                            response.exceptionHandler(closed -> {});
                            if (isFollowed(response)) {
                                over.complete();
                                return follow(hop, response, details);
                            }
                            noteUnexpectedHost(hop, details);
                            return evaluate(hop, details, response, inTime);
                        },
                        cause -> Future.succeededFuture(
                                lost(hop, details, cause, sent.future().succeeded())));
        target.request(HttpMethod.valueOf(hop.request().method()), headers(hop))
                .onComplete(sent)
                .onComplete(
                        request -> send(request, hop.request()).onComplete(head::tryComplete, head::tryFail),
                        head::tryFail);
        return result.andThen(any -> over.tryComplete())
                .map(one -> one.took() == null ? one.took(hop.timeUntil(System.nanoTime())) : one);
    }

    private static Future<HttpClientResponse> send(HttpClientRequest request, ProbeRequest what) {
        // failures arrive through the response, and need no line in the log
        request.exceptionHandler(reported -> {});
        return what.body() == null ? request.send() : request.send(what.body().reveal());
    }

    /** Of the configured headers, another server gets only the name of the client. */
    private Map<String, String> headers(Hop hop) {
        Map<String, String> sent = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        sent.putAll(hop.onServer() ? headers : Map.of(USER_AGENT, headers.get(USER_AGENT)));
        // some servers refuse a request without one
        sent.putIfAbsent("Accept", "*/*");
        if (hop.request().body() != null) {
            sent.putIfAbsent(CONTENT_TYPE, hop.request().usualType());
        } else if (settings.request().body() != null) {
            sent.remove(CONTENT_TYPE);
        }
        String cookies = hop.cookies().header(hop.url());
        if (!cookies.isEmpty()) {
            sent.merge("Cookie", cookies, (configured, set) -> configured + "; " + set);
        }
        return sent;
    }

    /** The check still passes there, and the rules decide what that is worth. */
    private void noteUnexpectedHost(Hop last, Map<String, Object> details) {
        String host = Redirects.normalHost(UrlAuthority.of(last.url()).host());
        List<String> written = settings.checks().landsOn();
        String own = UrlAuthority.of(settings.url()).host();
        boolean expected = written.isEmpty()
                ? Redirects.isSameSite(own, host)
                : written.stream().map(Redirects::normalHost).anyMatch(host::equals);
        if (!expected) {
            details.put(
                    "unexpected_host", filter.quote(UrlAuthority.of(last.url()).host(), 200));
            details.put("expected_host", written.isEmpty() ? own : String.join(" or ", written));
        }
    }

    private boolean isFollowed(HttpClientResponse response) {
        return settings.followRedirects()
                && Redirects.STATUSES.contains(response.statusCode())
                && response.getHeader("Location") != null;
    }

    private Future<ProbeResult> follow(Hop from, HttpClientResponse response, Map<String, Object> details) {
        from.cookies().take(from.url(), response.cookies());
        Hop next = Redirects.resolve(from.url(), response.getHeader("Location"))
                .map(url -> from.to(url, response.statusCode()))
                .orElse(null);
        String error = refusal(from, next);
        if (error != null) {
            return Future.succeededFuture(ProbeResult.fail(details, error).with(Connection.ACCEPTED));
        }
        return (next.onServer() ? tls : tlsElsewhere)
                .current()
                .compose(trust -> getWithNewClient(next, trust, next.timeLeft(timeout)));
    }

    /** Why a redirect is not followed; null if it is. */
    private String refusal(Hop from, Hop next) {
        if (next == null) {
            return named(from) + " redirects to something that is no http:// or https:// address";
        }
        if (next.redirects() > Redirects.MOST) {
            return shown + " redirects more than " + Redirects.MOST + " times, last to " + destination(next)
                    + "; is it a loop?";
        }
        return next.onServer() || next.request().onlyReads()
                ? null
                : shown + " redirects to " + destination(next) + ", but the "
                        + next.request().method()
                        + " goes only to the configured server; probe that address if you trust it";
    }

    /** Without the parameters of the path, such as {@code ;jsessionid=…}. */
    private String destination(Hop hop) {
        return filter.quote(shown(hop.url()).replaceFirst(";.*", ""), 200);
    }

    /** The address of a request as errors have it. */
    private String named(Hop hop) {
        String method = hop.request().equals(settings.request()) ? "" : " as a GET";
        return hop.redirects() == 0 ? shown : shown + " (redirected to " + destination(hop) + method + ")";
    }

    @Override
    public void close() {
        if (reader != null) {
            reader.close();
        }
        if (plain != null) {
            plain.close();
        }
        if (target != null && target != plain) {
            target.close();
        }
    }

    /** @param inTime fails when the time limit is over */
    private Future<ProbeResult> evaluate(
            Hop hop, Map<String, Object> details, HttpClientResponse response, Future<Void> inTime) {
        int status = response.statusCode();
        if (!expected(status)) {
            String allowed = settings.status() == 0 ? "200 to 299" : String.valueOf(settings.status());
            // the answer may be the proxy's own
            String through = target.proxy() == null ? "" : " through proxy " + target.proxy();
            return Future.succeededFuture(ProbeResult.fail(
                            details, named(hop) + " returned status " + status + through + ", expected " + allowed)
                    .with(HttpTarget.connection(status)));
        }
        return reader == null ? checkLength(hop, details, response, inTime) : checkText(hop, details, response, inTime);
    }

    /** Fails only if the body ends or stalls before its {@code Content-Length} and within its beginning. */
    private Future<ProbeResult> checkLength(
            Hop hop, Map<String, Object> details, HttpClientResponse response, Future<Void> inTime) {
        ProbeResult passed = ProbeResult.pass(details).took(hop.timeUntil(System.nanoTime()));
        ResponseBody body = new ResponseBody(response, null);
        if (!body.hasLength()) {
            return Future.succeededFuture(passed);
        }
        Promise<Void> arrives = Promise.promise();
        body.begun().onComplete(arrives::tryComplete, arrives::tryFail);
        inTime.onFailure(late -> stillFlows(body).onComplete(arrives::tryComplete, arrives::tryFail));
        return arrives.future()
                .map(passed)
                .otherwise(cause ->
                        cause instanceof UnreadHeadersException ? passed : incomplete(hop, details, body, cause));
    }

    /** A body that is unfinished at the time limit may be a slow stream. It has stalled once it is silent for half that limit. */
    private Future<Void> stillFlows(ResponseBody body) {
        Duration patience = timeout.dividedBy(2).minus(body.silence());
        return patience.isNegative()
                ? Future.failedFuture(new TimeoutException())
                : SteppedTimeout.limit(vertx, patience, body.movesOn());
    }

    private Future<ProbeResult> checkText(
            Hop hop, Map<String, Object> details, HttpClientResponse response, Future<Void> inTime) {
        ResponseBody body = reader.receive(response);
        inTime.onFailure(body::fail);
        // the server would go on sending while the page is searched
        body.whole().onComplete(any -> response.request().connection().close());
        return reader.read(response, body, hop.onServer())
                .map(judged -> {
                    PageJudge.Verdict verdict = judged.verdict();
                    if (verdict.error() != null && verdict.cut()) {
                        details.put("body_cut_at", ResponseBody.MOST_BYTES);
                    }
                    ProbeResult result = verdict.error() == null
                            ? ProbeResult.pass(details)
                            : ProbeResult.fail(details, named(hop) + " " + verdict.error());
                    return result.with(verdict.values()).took(hop.timeUntil(judged.atNanos()));
                })
                // any other failure is Tocsin's own, and says nothing about the site
                .recover(cause -> cause == body.whole().cause() && !(cause instanceof PageReader.NotKept)
                        ? Future.succeededFuture(incomplete(hop, details, body, cause))
                        : Future.failedFuture(cause));
    }

    private ProbeResult incomplete(Hop hop, Map<String, Object> details, ResponseBody body, Throwable cause) {
        if (cause instanceof UnreadHeadersException) {
            return lost(hop, details, cause, true);
        }
        String sent = named(hop) + " sent " + body.progress() + ", and ";
        String broken = cause instanceof HttpClosedException
                ? "the connection was closed"
                : filter.quote(ConnectError.words(cause), 300);
        ProbeResult result = ConnectError.isLate(cause)
                ? ProbeResult.timeout(details, sent + "did not finish within " + Text.duration(timeout))
                : ProbeResult.fail(details, sent + "then " + broken);
        return result.with(Connection.ACCEPTED);
    }

    private ProbeResult lost(Hop hop, Map<String, Object> details, Throwable cause, boolean connected) {
        ProbeResult result = ConnectError.isLate(cause)
                ? ProbeResult.timeout(details, named(hop) + ": " + ConnectError.late(cause, timeout))
                : ProbeResult.fail(
                        details,
                        named(hop) + ": " + filter.quote(ConnectError.words(cause), 300)
                                + (TlsError.is(cause) ? "" : ", expected a response"));
        if (hop.redirects() > 0) {
            // the node has answered, with a redirect
            return result.with(Connection.ACCEPTED);
        }
        return result.causedBy(cause).with(target.connection(cause, connected));
    }

    private boolean expected(int status) {
        return settings.status() == 0 ? status >= 200 && status < 300 : status == settings.status();
    }
}

package io.tocsin.collect.probe;

import io.tocsin.bus.ProductVersion;
import io.tocsin.connect.ClientTls;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.ConnectError;
import io.tocsin.connect.Connector;
import io.tocsin.connect.HttpTarget;
import io.tocsin.connect.SecretFilter;
import io.tocsin.connect.SteppedTimeout;
import io.tocsin.connect.TlsError;
import io.tocsin.model.Connection;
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
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;

/**
 * An HTTP GET on a new connection, so that the time includes what a new client experiences. The time limit is for the
 * whole check, including the {@link Redirects} that it follows.
 * Reads at most 64 KiB of the body, and only if the probe has an expression for it.
 */
final class HttpProbe implements Probe {
    private static final int LONGEST_BODY = 64 * 1024;
    private static final String USER_AGENT = "User-Agent";

    private final Vertx vertx;
    private final ProbeSettings.Http settings;
    private final Duration timeout;
    private final BodySearch wanted;
    private final Connector connector;
    private final ProbeTls tls;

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
     * @param deadline the end of the check's time limit, by {@link System#nanoTime}
     * @param cookies what the responses of this check have set
     */
    private record Hop(URI url, int redirects, boolean onServer, long deadline, CookieJar cookies) {
        Hop to(URI next) {
            return new Hop(next, redirects + 1, onServer && Redirects.staysOnServer(url, next), deadline, cookies);
        }

        Duration timeLeft() {
            return Duration.ofMillis(Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())));
        }
    }

    /** A response, with its header {@code Location} or null, and its headers {@code Set-Cookie}. */
    private record Page(int status, String location, List<String> cookies, Buffer body) {}

    HttpProbe(Vertx vertx, Connector connector, ProbeSettings.Http settings, Duration timeout) {
        this.vertx = vertx;
        this.settings = settings;
        this.timeout = timeout;
        this.wanted = settings.body() == null ? null : new BodySearch(settings.body());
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
        return plain == null
                ? tls.current().compose(trust -> getWithNewClient(firstHop(), trust, timeout))
                : get(firstHop(), plain, timeout, Promise.promise());
    }

    private Hop firstHop() {
        return new Hop(settings.url(), 0, true, System.nanoTime() + timeout.toNanos(), new CookieJar());
    }

    /**
     * Uses a new client, as the last one would resume its TLS session and never see a renewed or expired certificate. The result has
     * the certificate of the configured address only.
     */
    private Future<ProbeResult> getWithNewClient(Hop hop, ClientTls trust, Duration limit) {
        HttpTarget once = new HttpTarget(connector, hop.url(), limit, trust);
        Promise<HttpClientRequest> sent = Promise.promise();
        Future<SSLSession> session =
                sent.future().map(request -> request.connection().sslSession());
        // the request fails too, as when the server refuses the client's certificate, so a log line would only repeat
        // that
        sent.future().onSuccess(request -> request.connection().exceptionHandler(reported -> {}));
        return get(hop, once, limit, sent)
                .map(result -> hop.redirects() == 0 && session.succeeded()
                        ? result.with(trust.path(session.result()))
                        : result)
                .onComplete(done -> once.close());
    }

    /** @param sent completed once there is a connection */
    private Future<ProbeResult> get(Hop hop, HttpTarget client, Duration limit, Promise<HttpClientRequest> sent) {
        target = client;
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("url", shown);
        if (hop.redirects() > 0) {
            details.put("redirected_to", destination(hop));
        }
        if (target.proxy() != null) {
            details.put("proxy", target.proxy());
        }
        Future<Page> fetched = target.request(HttpMethod.GET, headers(hop))
                .onComplete(sent)
                // the body is read in the same step as the head: a later step could find the response already over
                .compose(request -> request.send()
                        .compose(response -> read(response, details)
                                .map(body -> new Page(
                                        response.statusCode(),
                                        response.getHeader("Location"),
                                        response.cookies(),
                                        body))));
        return SteppedTimeout.limit(vertx, limit, fetched)
                .andThen(done ->
                        sent.future().onSuccess(request -> request.connection().close()))
                .compose(
                        page -> isFollowed(page) ? follow(hop, page, details) : evaluate(hop, details, page),
                        cause -> Future.succeededFuture(
                                lost(hop, details, cause, sent.future().succeeded())));
    }

    /** Of the configured headers, another server gets only the name of the client. */
    private Map<String, String> headers(Hop hop) {
        Map<String, String> sent = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        sent.putAll(hop.onServer() ? headers : Map.of(USER_AGENT, headers.get(USER_AGENT)));
        String cookies = hop.cookies().header(hop.url());
        if (!cookies.isEmpty()) {
            sent.merge("Cookie", cookies, (configured, set) -> configured + "; " + set);
        }
        return sent;
    }

    private boolean isFollowed(Page page) {
        return settings.followRedirects() && Redirects.STATUSES.contains(page.status()) && page.location() != null;
    }

    private Future<ProbeResult> follow(Hop from, Page page, Map<String, Object> details) {
        from.cookies().take(from.url(), page.cookies());
        Hop next = Redirects.resolve(from.url(), page.location()).map(from::to).orElse(null);
        if (next == null || next.redirects() > Redirects.MOST) {
            String error = next == null
                    ? named(from) + " redirects to something that is no http:// or https:// address"
                    : shown + " redirects more than " + Redirects.MOST + " times, last to " + destination(next)
                            + "; is it a loop?";
            return Future.succeededFuture(ProbeResult.fail(details, error).with(Connection.ACCEPTED));
        }
        return (next.onServer() ? tls : tlsElsewhere)
                .current()
                .compose(trust -> getWithNewClient(next, trust, next.timeLeft()));
    }

    /** Without the parameters of the path, such as {@code ;jsessionid=…}. */
    private String destination(Hop hop) {
        return filter.quote(shown(hop.url()).replaceFirst(";.*", ""), 200);
    }

    /** The address of a request as errors have it. */
    private String named(Hop hop) {
        return hop.redirects() == 0 ? shown : shown + " (redirected to " + destination(hop) + ")";
    }

    @Override
    public void close() {
        if (plain != null) {
            plain.close();
        }
        if (target != null && target != plain) {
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

    private Future<ProbeResult> evaluate(Hop hop, Map<String, Object> details, Page page) {
        int status = page.status();
        if (!expected(status)) {
            String allowed = settings.status() == 0 ? "200 to 299" : String.valueOf(settings.status());
            // the answer may be the proxy's own
            String through = target.proxy() == null ? "" : " through proxy " + target.proxy();
            return Future.succeededFuture(ProbeResult.fail(
                            details, named(hop) + " returned status " + status + through + ", expected " + allowed)
                    .with(HttpTarget.connection(status)));
        }
        if (wanted == null) {
            return Future.succeededFuture(ProbeResult.pass(details));
        }
        String text = page.body().toString();
        String returned = named(hop) + " returned a body of " + text.length() + " characters";
        return vertx.executeBlocking(() -> wanted.in(text), false).map(result -> switch (result) {
            case FOUND -> ProbeResult.pass(details);
            case NOT_FOUND ->
                ProbeResult.fail(
                        details, returned + " without a match of /" + settings.body() + "/" + beginning(hop, text));
            case TOO_COSTLY ->
                ProbeResult.fail(
                        details,
                        returned + ", in which the search for /" + settings.body()
                                + "/ takes too long; simplify the expression, or"
                                + " write it in RE2 syntax, without lookaround and backreferences");
        });
    }

    /** Quotes only the configured server, so that a site cannot bring a page of the internal network into an alert. */
    private String beginning(Hop hop, String text) {
        return hop.onServer() ? ", it begins \"" + filter.quote(text, 80) + "\"" : "";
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
        return result.causedBy(cause).with(target.connection(cause, connected)).with(TlsError.expired(cause));
    }

    private boolean expected(int status) {
        return settings.status() == 0 ? status >= 200 && status < 300 : status == settings.status();
    }
}

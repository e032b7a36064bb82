package io.tocsin.collect.probe;

import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.Connector;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.YamlNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Probes that request a URL, and check the status and the body of the response. */
public final class HttpProbeKind extends ProbeKind<ProbeSettings.Http> {
    /** A probe waits for a slow page, as a visitor does. */
    private static final Duration VISITOR_TIMEOUT = Duration.ofSeconds(10);

    /** Creates the kind {@code http}. */
    public HttpProbeKind() {
        super(
                "http",
                ProbeSettings.Http.class,
                "method",
                "request_body",
                "status",
                "body",
                "body_not",
                "json",
                "json_metrics",
                "follow_redirects",
                "lands_on",
                "headers",
                "tls");
    }

    /**
     * The result of a single check.
     *
     * @param error null if it has passed
     * @param redirectedTo the last address, without secrets; null if no redirect was followed
     */
    public record Trial(String error, String redirectedTo) {
        private static final Pattern HOST =
                Pattern.compile("\\w+://([\\w.-]{1,253}|\\[[\\p{XDigit}:.]+])(:\\d*)?(/.*)?");

        /** The host of {@code redirectedTo}; empty if there is none, or if a part of it is hidden as a secret. */
        public Optional<String> host() {
            return Optional.ofNullable(redirectedTo)
                    .map(HOST::matcher)
                    .filter(Matcher::matches)
                    .map(found -> Redirects.normalHost(found.group(1)));
        }
    }

    /** Checks a page once, as its probe would. Call it on a context of Vert.x. */
    public static Future<Trial> tryOnce(ProbeSettings.Http page, Duration timeout, Connector connector) {
        Probe probe = new HttpProbe(connector.vertx(), connector, page, timeout);
        return probe.check()
                .map(result ->
                        new Trial(result.error(), (String) result.details().get(HttpProbe.REDIRECTED_TO)))
                .andThen(any -> probe.close());
    }

    @Override
    ProbeSettings.Http read(ConfigSection entry) {
        ClientTlsSettings tls = ProbeTls.settings(entry);
        Secret text = entry.secret("http");
        int status = entry.byDefault("status", 0).value("status");
        String body = entry.text("body");
        Map<String, Secret> headers = entry.value("headers");
        boolean follows = entry.byDefault("follow_redirects", entry.has("http")).value("follow_redirects");
        ProbeRequest request = request(entry);
        PageChecks checks = checks(entry);
        URI url = text == null ? null : ProbeSettings.Http.parse(text.reveal()).orElse(null);
        if (text != null && url == null) {
            entry.problem(
                    "http",
                    "is not a web address; write http://host/path or https://host/path, with %40 for an @ in a password");
        } else if (url != null && ProbeSettings.Http.hasLogin(url) && headers.containsKey("Authorization")) {
            entry.problem("http", "contains a user name, and headers.Authorization is set; set one of them");
        }
        ProbeSettings.Http http =
                url == null ? null : new ProbeSettings.Http(url, status, body, headers, tls, follows, request, checks);
        // a redirect may lead from http to https
        boolean forRedirects = http != null && http.followRedirects() && tls != null;
        if (http != null && entry.has("tls") && http.usesTls() != (tls != null) && !forRedirects) {
            entry.problem(
                    "tls",
                    http.usesTls()
                            ? "cannot be switched off for an https:// address; to trust its certificate, set tls.ca"
                            : "has no effect on an http:// address; write https://");
        }
        entry.show("http", http == null ? null : shown(http.url()));
        return http;
    }

    private static ProbeRequest request(ConfigSection entry) {
        Secret body = entry.secret("request_body");
        String method = entry.byDefault("method", entry.has("request_body") ? "POST" : "GET")
                .text("method");
        ProbeRequest request = new ProbeRequest(method, body);
        if (body != null && (method.equals("GET") || request.isHead())) {
            entry.problem("method", method + " sends no request_body; write POST, or leave the method out");
        }
        for (String key : List.of("body", "body_not", "json", "json_metrics")) {
            if (request.isHead() && entry.has(key)) {
                entry.problem(key, "cannot be checked, as the response to HEAD has no body; leave the method out");
            }
        }
        return request;
    }

    private static PageChecks checks(ConfigSection entry) {
        for (String key : List.of("body", "body_not")) {
            if (entry.node(key) != null && !entry.has(key)) {
                entry.warning(
                        key, "has no value, so it checks nothing; write the text in quotes, as # begins a comment");
            }
        }
        if (entry.node("json") instanceof YamlNode.Mapping written) {
            written.entries().keySet().stream()
                    .filter(pointer -> !entry.section("json").has(pointer))
                    .forEach(pointer -> entry.section("json")
                            .problem(pointer, "has no value; write the expected text, and \"null\" in quotes"));
        }
        Map<String, String> metrics = entry.value("json_metrics");
        metrics.forEach((name, pointer) -> {
            if (!pointer.startsWith("/")) {
                entry.section("json_metrics")
                        .problem(name, "is not a JSON pointer; write a / before each key, as in /queue/depth");
            }
        });
        return new PageChecks(entry.text("body_not"), entry.value("json"), metrics, entry.list("lands_on"));
    }

    @Override
    Set<String> metrics(ProbeSettings.Http target) {
        return target.checks().jsonMetrics().keySet();
    }

    @Override
    Duration usualTimeout(ConfigSection entry) {
        return VISITOR_TIMEOUT;
    }

    @Override
    Probe probe(ProbeSettings.Http target, Duration timeout, Vertx vertx, Connector connector) {
        return new HttpProbe(vertx, connector, target, timeout);
    }

    @Override
    public boolean connectsToNode() {
        return true;
    }

    @Override
    public boolean usesProxies() {
        return true;
    }

    @Override
    String tlsServer(ProbeSettings.Http target) {
        return target.usesTls() ? target.url().getRawAuthority() : null;
    }

    /** Without the query, which may contain secrets. */
    private static String shown(URI url) {
        return url.getRawQuery() == null ? url.toString() : url.toString().replace(url.getRawQuery(), "***");
    }
}

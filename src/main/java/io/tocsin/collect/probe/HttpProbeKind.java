package io.tocsin.collect.probe;

import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.Connector;
import io.tocsin.model.Secret;
import io.tocsin.platform.settings.ConfigSection;
import io.vertx.core.Vertx;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

/** Probes that request a URL, and check the status and the body of the response. */
public final class HttpProbeKind extends ProbeKind<ProbeSettings.Http> {
    /** From this value of {@code defaults} on, a probe follows redirects and waits for a slow page, as a visitor does. */
    private static final int LIKE_A_VISITOR = 3;

    private static final Duration VISITOR_TIMEOUT = Duration.ofSeconds(10);

    /** Creates the kind {@code http}. */
    public HttpProbeKind() {
        super("http", ProbeSettings.Http.class, "status", "body", "follow_redirects", "headers", "tls");
    }

    @Override
    ProbeSettings.Http read(ConfigSection entry) {
        ClientTlsSettings tls = ProbeTls.settings(entry);
        Secret text = entry.secret("http");
        int status = entry.byDefault("status", 0).value("status");
        String body = entry.text("body");
        Map<String, Secret> headers = entry.value("headers");
        boolean follows = entry.value("follow_redirects");
        URI url = text == null ? null : ProbeSettings.Http.parse(text.reveal()).orElse(null);
        if (text != null && url == null) {
            entry.problem(
                    "http",
                    "is not a web address; write http://host/path or https://host/path, with %40 for an @ in a password");
        } else if (url != null && ProbeSettings.Http.hasLogin(url) && headers.containsKey("Authorization")) {
            entry.problem("http", "contains a user name, and headers.Authorization is set; set one of them");
        }
        ProbeSettings.Http http = url == null ? null : new ProbeSettings.Http(url, status, body, headers, tls, follows);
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

    @Override
    void setDefaults(ConfigSection entry, int defaults) {
        entry.byDefault("follow_redirects", defaults >= LIKE_A_VISITOR && entry.has("http"));
    }

    @Override
    Duration usualTimeout(int defaults) {
        return defaults >= LIKE_A_VISITOR ? VISITOR_TIMEOUT : USUAL_TIMEOUT;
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

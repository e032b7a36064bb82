package io.tocsin.collect.scrape;

import io.tocsin.collect.scrape.TargetSource.Listing;
import io.tocsin.connect.Connector;
import io.tocsin.connect.HttpTarget;
import io.tocsin.model.Sha256;
import io.tocsin.model.Text;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** Requests the targets of a job from a server, by the protocol of Prometheus' {@code http_sd_configs}. */
final class TargetServer {
    private static final Pattern JSON = Pattern.compile("application/json(\\s*;\\s*charset=\"?utf-8\"?)?");
    private static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofSeconds(15);

    private final String url;
    private final HttpDiscoverySettings settings;
    private final Connector connector;
    private final WorkerExecutor workers;
    private final AtomicLong bodyBytes;
    private final ScrapeRequest.Wanted wanted;

    /** @param bodyBytes the bytes of all bodies that are being read or decoded */
    TargetServer(
            String url,
            HttpDiscoverySettings settings,
            Connector connector,
            WorkerExecutor workers,
            AtomicLong bodyBytes) {
        this.url = url;
        this.settings = settings;
        this.connector = connector;
        this.workers = workers;
        this.bodyBytes = bodyBytes;
        String seconds = Text.number(settings.every().toMillis() / 1000.0);
        this.wanted = new ScrapeRequest.Wanted(
                Map.of("Accept", "application/json", "X-Prometheus-Refresh-Interval-Seconds", seconds),
                settings.headers(),
                atMostEvery(LONGEST_TIMEOUT),
                TargetGroup.MAX_BYTES,
                "of a list of targets",
                type -> JSON.matcher(type).matches(),
                "application/json",
                Set.of(200));
    }

    private Duration atMostEvery(Duration longest) {
        return Collections.min(List.of(longest, settings.every()));
    }

    TargetSource source() {
        // the query may contain secrets
        String name = "http_sd " + Sha256.hex(url);
        return new TargetSource(
                name,
                settings.every(),
                atMostEvery(RETRY),
                before -> Future.succeededFuture()
                        .compose(any -> request())
                        .map(groups -> Listing.of(name, groups))
                        .otherwise(cause ->
                                Listing.failed(before, HttpDiscoverySettings.shown(url) + ": " + reason(cause))));
    }

    /** Each request has a client of its own, which reads the files with certificates anew. */
    private Future<List<TargetGroup>> request() {
        ScrapeRequest request = new ScrapeRequest(
                wanted, new HttpTarget(connector, URI.create(url), wanted.timeout(), settings.tls()), bodyBytes);
        return request.send()
                .compose(answer -> workers.executeBlocking(() -> groups(request.text(answer)), false))
                .onComplete(any -> {
                    request.release();
                    request.close();
                });
    }

    private static List<TargetGroup> groups(ScrapeRequest.Body body) {
        return TargetGroup.parse(Arrays.copyOf(body.bytes(), body.length()), TargetGroup.JSON);
    }

    private static String reason(Throwable cause) {
        if (cause instanceof ScrapeRequest.Skipped) {
            return "was skipped: too many bodies are being read";
        }
        return cause instanceof IllegalArgumentException ? "the response: " + cause.getMessage() : cause.getMessage();
    }
}

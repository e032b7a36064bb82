package io.tocsin.api;

import io.tocsin.serve.Access;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.Responses;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.regex.Pattern;

/** Serves health, readiness, metrics and the API description. */
final class ServiceRoutes {
    private static final int MAX_SCRAPES = 20;
    private static final String METRICS_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private static final Pattern FORMER_NAMES =
            Pattern.compile("(?m)^(# (HELP|TYPE) )?(process_cpu_time_ns_total|system_cpu_count) .*\n");

    private final BlockingReads reads;
    private final ApiSources sources;

    ServiceRoutes(BlockingReads reads, ApiSources sources) {
        this.reads = reads;
        this.sources = sources;
    }

    List<HttpRoute> routes() {
        Buffer description = Buffer.buffer(PageFiles.resource("openapi.json"));
        return List.of(
                HttpRoute.get("/api/openapi.json", Access.VIEWER, ctx -> Responses.json(ctx, 200, description)),
                HttpRoute.get("/-/healthy", Access.OPEN, this::healthy),
                HttpRoute.get("/-/ready", Access.OPEN, this::ready),
                HttpRoute.get("/metrics", Access.VIEWER, this::metrics));
    }

    /** Process supervisors restart the appliance if this fails. */
    private void healthy(RoutingContext ctx) {
        Readiness now = sources.readiness().get();
        JsonObject answer = new JsonObject().put("healthy", now.healthy());
        Responses.json(
                ctx, now.healthy() ? 200 : 503, now.healthy() ? answer : answer.put("reason", now.restartReason()));
    }

    private void ready(RoutingContext ctx) {
        Readiness now = sources.readiness().get();
        JsonObject answer = new JsonObject()
                .put("ready", now.ready())
                .put("joined", now.joined())
                .put("store", now.store())
                .put("rules", now.rules());
        if (!now.restored()) {
            answer.put("restore", false);
        }
        if (now.restoring() > 0) {
            answer.put("restoring", now.restoring());
        }
        Responses.json(
                ctx, now.ready() ? 200 : 503, now.healthy() ? answer : answer.put("reason", now.restartReason()));
    }

    private void metrics(RoutingContext ctx) {
        // a gauge may read the store
        String accept = ctx.request().getHeader("Accept");
        boolean scraper = accept != null && accept.contains("version=");
        reads.read(() -> Buffer.buffer(scraper ? scrape() : withoutFormerNames(scrape())))
                .onSuccess(text -> Responses.write(ctx, 200, METRICS_TYPE, text))
                .onFailure(ctx::fail);
    }

    /**
     * Without two metrics whose names Prometheus' linter rejects. Dashboards written for version 0.1.0 use them, so that
     * scrapers, which name a format version, get them as well as the two that replace them.
     */
    private static String withoutFormerNames(String metrics) {
        return FORMER_NAMES.matcher(metrics).replaceAll("");
    }

    /** Micrometer lists a row twice while it is replaced, and then refuses the scrape; a retry succeeds. */
    private String scrape() {
        for (int attempt = 1; ; attempt++) {
            try {
                return sources.metrics().scrape();
            } catch (IllegalArgumentException replaced) {
                if (attempt == MAX_SCRAPES) {
                    throw replaced;
                }
            }
        }
    }
}

package io.tocsin.api;

import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Set;

/** Serves the live stream as server-sent events. */
final class StreamRoutes {
    private static final Set<StreamTopic> DEFAULT_TOPICS = Set.of(StreamTopic.ALERTS, StreamTopic.CLUSTERS);
    private static final String LAST_EVENT_ID = "Last-Event-ID";

    private final StreamHub hub;

    StreamRoutes(StreamHub hub) {
        this.hub = hub;
    }

    List<HttpRoute> routes() {
        return List.of(HttpRoute.get("/api/v1/stream", Access.VIEWER, this::stream)
                .parameters("topics", "cluster", "node", "type", "last_event_id")
                .streaming());
    }

    private void stream(RoutingContext ctx) {
        RequestParameters parameters = RequestParameters.of(ctx);
        Set<StreamTopic> topics = parameters.constants("topics", StreamTopic.values());
        StreamFilter filter = new StreamFilter(
                topics.isEmpty() ? DEFAULT_TOPICS : topics,
                parameters.text("cluster"),
                parameters.text("node"),
                parameters.text("type"));
        if (filter.has(StreamTopic.READINGS) && filter.cluster() == null) {
            throw HttpFault.invalid("cluster: is missing; the topic readings needs one, such as cluster=default");
        }
        // the header is newer: a browser reconnects to the same URL
        String header = ctx.request().getHeader(LAST_EVENT_ID);
        String lastId = header == null || header.isBlank() ? parameters.text("last_event_id") : header;
        HttpServerResponse response = ctx.response();
        if (!ctx.request().method().equals(HttpMethod.HEAD)) {
            hub.checkLimits(ctx);
        }
        response.putHeader(HttpHeaders.CONTENT_TYPE, "text/event-stream; charset=utf-8")
                // compression would delay events until a block is full
                .putHeader(HttpHeaders.CONTENT_ENCODING, HttpHeaders.IDENTITY)
                .putHeader("X-Accel-Buffering", "no");
        if (ctx.request().method().equals(HttpMethod.HEAD)) {
            response.end();
            return;
        }
        hub.open(ctx, filter, lastId);
    }
}

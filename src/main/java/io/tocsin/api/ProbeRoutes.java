package io.tocsin.api;

import io.tocsin.collect.probe.ProbeHistory;
import io.tocsin.model.Limit;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/** Serves the history of probes. Any member can, as it is in the store. */
final class ProbeRoutes {
    @Limit("probes whose history one request asks for")
    private static final int MOST_PROBES = 100;

    private final BlockingReads reads;
    private final ProbeHistory history;

    ProbeRoutes(BlockingReads reads, ProbeHistory history) {
        this.reads = reads;
        this.history = history;
    }

    List<HttpRoute> routes() {
        return List.of(HttpRoute.get("/api/v1/checks/history", Access.VIEWER, this::history)
                .parameters("name", "hours"));
    }

    private void history(RoutingContext ctx) {
        RequestParameters parameters = RequestParameters.of(ctx);
        List<String> names = parameters.texts("name");
        if (names.size() > MOST_PROBES) {
            throw HttpFault.invalid("name: given " + names.size() + " times; allowed: at most " + MOST_PROBES);
        }
        boolean hours = parameters.flag("hours", false);
        Responses.send(ctx, reads.read(() -> {
            List<String> wanted = names.isEmpty() ? history.names() : names;
            List<String> first = wanted.subList(0, Math.min(wanted.size(), MOST_PROBES));
            return JsonObject.of("probes", history.read(first, hours), "omitted", wanted.size() - first.size());
        }));
    }
}

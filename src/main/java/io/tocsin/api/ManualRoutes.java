package io.tocsin.api;

import io.tocsin.api.manual.Manual;
import io.tocsin.api.manual.ManualPage;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Serves the manual from the jar: its pages, its pictures and a search. */
final class ManualRoutes {
    /** Relative, so that a proxy may serve the web UI below any path. */
    private static final String PICTURES = "api/v1/manual/images/";

    private static final int HITS = 10;

    private final BlockingReads reads;
    private final Manual manual = new Manual();

    /** Empty until somebody searches. */
    private Optional<Future<Manual>> searchable = Optional.empty();

    ManualRoutes(BlockingReads reads) {
        this.reads = reads;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/manual", Access.VIEWER, this::page).parameters("page"),
                HttpRoute.get("/api/v1/manual/contents", Access.VIEWER, this::contents),
                HttpRoute.get("/api/v1/manual/search", Access.VIEWER, this::search)
                        .parameters("q"),
                HttpRoute.get("/" + PICTURES + ":image", Access.VIEWER, this::picture));
    }

    private void page(RoutingContext ctx) {
        String name = Objects.requireNonNullElse(RequestParameters.of(ctx).text("page"), Manual.INDEX);
        Responses.send(ctx, reads.read(() -> {
            ManualPage page = manual.page(name)
                    .orElseThrow(() -> HttpFault.notFound("the manual has no page " + HttpFault.quoted(name)
                            + "; allowed: a name such as guides/silence"));
            return json(page).put("html", page.html(PICTURES)).toBuffer();
        }));
    }

    private void contents(RoutingContext ctx) {
        Responses.send(ctx, reads.read(() -> {
            List<String> handbook = manual.handbook();
            List<JsonObject> pages = manual.contents().stream()
                    .map(page -> json(page).put("handbook", handbook.contains(page.name())))
                    .toList();
            return JsonObject.of("pages", new JsonArray(pages));
        }));
    }

    private void search(RoutingContext ctx) {
        String words = Objects.requireNonNullElse(RequestParameters.of(ctx).text("q"), "");
        Responses.send(
                ctx,
                searchable()
                        .compose(ready -> reads.read(() -> JsonObject.of(
                                "results",
                                new JsonArray(ready.search(words, HITS).stream()
                                        .map(ManualRoutes::json)
                                        .toList())))));
    }

    /** Each typed letter is a search. Those that wait for the index must not take the threads which also serve acknowledgements. */
    private synchronized Future<Manual> searchable() {
        if (searchable.filter(known -> !known.failed()).isEmpty()) {
            searchable = Optional.of(reads.read(() -> {
                manual.prepareSearch();
                return manual;
            }));
        }
        return searchable.orElseThrow();
    }

    private void picture(RoutingContext ctx) {
        String file = ctx.pathParam("image");
        reads.read(() -> manual.picture(file)
                        .orElseThrow(() -> HttpFault.notFound("the manual has no picture " + HttpFault.quoted(file))))
                .onSuccess(content -> Responses.write(
                        ctx, 200, file.endsWith(".svg") ? "image/svg+xml" : "image/png", Buffer.buffer(content)))
                .onFailure(ctx::fail);
    }

    private static JsonObject json(ManualPage page) {
        return new JsonObject().put("page", page.name()).put("title", page.title());
    }

    private static JsonObject json(Manual.Hit hit) {
        return new JsonObject()
                .put("page", hit.page())
                .put("title", hit.title())
                .put("section", hit.section().map(ManualPage.Section::anchor).orElse(null))
                .put("heading", hit.section().map(ManualPage.Section::heading).orElse(null))
                .put("excerpt", hit.excerpt());
    }
}

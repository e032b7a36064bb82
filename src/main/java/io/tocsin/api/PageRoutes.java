package io.tocsin.api;

import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.Responses;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/** Serves the page and its files. */
final class PageRoutes {
    private static final String IMMUTABLE = "public, max-age=31536000, immutable";
    private static final String REVALIDATE = "no-cache";

    private final PageFiles files;

    PageRoutes(PageFiles files) {
        this.files = files;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/", Access.OPEN, ctx -> send(ctx, files.index(), REVALIDATE)),
                HttpRoute.get("/favicon.ico", Access.OPEN, ctx -> send(ctx, files.file("tocsin.svg"), REVALIDATE)),
                HttpRoute.get("/manifest.webmanifest", Access.OPEN, ctx -> app(ctx, "manifest.webmanifest")),
                HttpRoute.get("/service-worker.js", Access.OPEN, ctx -> app(ctx, "service-worker.js")),
                HttpRoute.get("/icons/:icon", Access.OPEN, ctx -> app(ctx, "icons/" + ctx.pathParam("icon"))),
                HttpRoute.get("/assets/:version/:file", Access.OPEN, ctx -> asset(ctx, ctx.pathParam("file"))),
                HttpRoute.get(
                        "/assets/:version/lib/:file", Access.OPEN, ctx -> asset(ctx, "lib/" + ctx.pathParam("file"))));
    }

    private static PageFile found(PageFile file, String name) {
        if (file == null) {
            throw HttpFault.notFound("the page has no file " + HttpFault.quoted(name));
        }
        return file;
    }

    private void app(RoutingContext ctx, String name) {
        send(ctx, found(files.appFile(name), name), REVALIDATE);
    }

    private void asset(RoutingContext ctx, String name) {
        PageFile file = found(files.file(name), name);
        // a page that was loaded before an upgrade still requests the old version
        boolean current = files.version().equals(ctx.pathParam("version"));
        send(ctx, file, current ? IMMUTABLE : REVALIDATE);
    }

    private static void send(RoutingContext ctx, PageFile file, String caching) {
        HttpServerRequest request = ctx.request();
        boolean gzip = acceptsGzip(request.getHeader(HttpHeaders.ACCEPT_ENCODING));
        String tag = '"' + file.etag() + (gzip ? "-gzip\"" : "\"");
        HttpServerResponse response = ctx.response()
                .putHeader(HttpHeaders.CACHE_CONTROL, caching)
                .putHeader(HttpHeaders.ETAG, tag)
                .putHeader(HttpHeaders.VARY, "Accept-Encoding");
        String known = request.getHeader(HttpHeaders.IF_NONE_MATCH);
        if (known != null && (known.contains(tag) || known.strip().equals("*"))) {
            response.setStatusCode(304).end();
            return;
        }
        if (gzip) {
            response.putHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
        }
        Responses.write(ctx, 200, file.type(), gzip ? file.gzip() : file.plain());
    }

    private static boolean acceptsGzip(String encodings) {
        return encodings != null
                && encodings.matches("(?i)(.*[,\\s])?gzip\\s*(;\\s*q=(?!0(\\.0*)?\\s*(,|$))[0-9.]+\\s*)?(,.*)?");
    }
}

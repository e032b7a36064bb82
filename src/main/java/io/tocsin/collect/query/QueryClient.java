package io.tocsin.collect.query;

import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.scrape.ScrapeRequest;
import io.tocsin.connect.Connector;
import io.tocsin.connect.HttpTarget;
import io.tocsin.connect.SecretFilter;
import io.tocsin.connect.SharedHttpClient;
import io.tocsin.membership.Work;
import io.tocsin.membership.WorkSharing;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sends instant queries as scrapes are sent, so they have the same log-ins, TLS, proxies and limits of memory. Each request has a
 * client of its own, which reads the files with certificates anew.
 */
record QueryClient(Vertx vertx, Connector connector, CollectorContext collector) {
    /** The statuses with which servers explain an error in the body. */
    private static final Set<Integer> READ = Set.of(200, 400, 401, 422, 429, 500, 503);

    /** An expression that costs nothing, in PromQL and in Loki's LogQL. */
    private static final String TRIVIAL = "vector(1)";

    private static final Duration TRIVIAL_TIMEOUT = Duration.ofSeconds(10);

    /** Evaluates a query; fails with a {@link QueryFailure}, or with {@link ScrapeRequest.Skipped}. */
    Future<QueryAnswer> ask(QuerySettings query) {
        return ask(query, query.expr(), query.timeout());
    }

    /** Tests whether the server answers at all, with the log-in of a query; fails as {@link #ask} does. */
    Future<QueryAnswer> check(QuerySettings query) {
        return ask(query, TRIVIAL, Collections.min(List.of(query.timeout(), TRIVIAL_TIMEOUT)));
    }

    /** Lets members find out which of them reaches the server of a query. */
    WorkSharing.Offer offer(QuerySettings query, Work work) {
        return new WorkSharing.Offer(
                work,
                () -> new SharedHttpClient(
                                connector,
                                WorkSharing.CONNECT_LIMIT,
                                query.endpoint().tls(),
                                null)
                        .tryConnection(URI.create(query.server())));
    }

    private Future<QueryAnswer> ask(QuerySettings query, String expression, Duration timeout) {
        var wanted = new ScrapeRequest.Wanted(
                Map.of("Accept", "application/json"),
                query.endpoint().headers(),
                timeout,
                query.limits().bodySizeLimit(),
                "body_size_limit",
                anyType -> true,
                "application/json",
                READ);
        return Future.succeededFuture()
                .map(any -> new HttpTarget(
                        connector,
                        address(query, expression, timeout),
                        timeout,
                        query.endpoint().tls()))
                .compose(target -> send(new ScrapeRequest(wanted, target, collector.bodyBytes()), query))
                .recover(cause -> Future.failedFuture(classified(cause)))
                .onFailure(cause -> {
                    if (cause instanceof QueryFailure failure && !failure.isOfQuery()) {
                        collector.sharing().suspect(Work.queries(query.server()));
                    }
                });
    }

    private Future<QueryAnswer> send(ScrapeRequest request, QuerySettings query) {
        return request.send()
                .compose(answer -> vertx.executeBlocking(
                        () -> {
                            ScrapeRequest.Body body = request.text(answer);
                            return new AnswerParser(
                                            query.limits().resultLimit(), query.harmlessWarnings(), secrets(query))
                                    .parse(answer.status(), body.bytes(), body.length());
                        },
                        false))
                .onComplete(any -> {
                    request.release();
                    request.close();
                });
    }

    private static Throwable classified(Throwable cause) {
        if (cause instanceof QueryFailure || cause instanceof ScrapeRequest.Skipped) {
            return cause;
        }
        if (cause instanceof ScrapeRequest.Failed) {
            return cause instanceof ScrapeRequest.TooLarge
                    ? QueryFailure.refused("the answer has " + cause.getMessage())
                    : QueryFailure.unanswered(cause.getMessage());
        }
        // its message may repeat the URL
        return QueryFailure.unanswered(
                "the request failed with " + cause.getClass().getSimpleName());
    }

    /** Servers that know {@code limit} stop at one result more than is allowed, which is enough to refuse the answer. */
    private URI address(QuerySettings query, String expression, Duration timeout) {
        StringBuilder url = new StringBuilder(query.server())
                .append("/api/v1/query?query=")
                .append(URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .append("&timeout=")
                .append(seconds(timeout.toMillis()))
                .append("&limit=")
                .append(query.limits().resultLimit() + 1);
        if (!query.offset().isZero()) {
            url.append("&time=")
                    .append(seconds(collector.now().minus(query.offset()).toEpochMilli()));
        }
        return URI.create(query.parameters().isEmpty() ? url.toString() : url + "&" + query.parameters());
    }

    private static String seconds(long millis) {
        return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString();
    }

    /** A server may repeat a header, the token or password in it, or a parameter. */
    private static SecretFilter secrets(QuerySettings query) {
        List<String> secrets = new ArrayList<>(List.of(query.parameters().split("(^|&)[^=&]*=")));
        for (Secret header : query.endpoint().headers().values()) {
            String credentials = header.reveal().replaceFirst("^(Basic|Bearer) ", "");
            secrets.add(credentials);
            if (header.reveal().matches("Basic ([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?")) {
                String login = new String(Base64.getDecoder().decode(credentials), StandardCharsets.UTF_8);
                secrets.add(login.substring(login.indexOf(':') + 1));
            }
        }
        return new SecretFilter(secrets);
    }
}

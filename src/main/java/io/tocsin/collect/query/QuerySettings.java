package io.tocsin.collect.query;

import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.model.Sha256;
import io.tocsin.platform.secret.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * One entry of {@code collect.queries}: an expression that a server with Prometheus' query API evaluates at an interval.
 *
 * @param name the entry's name, which is the metric of its readings
 * @param endpoint where it is sent, and with which log-in
 * @param expr the expression, which gives an instant vector or a scalar
 * @param every the interval
 * @param timeout the time limit of one request
 * @param offset how far in the past the expression is evaluated; zero for the present time of the server
 * @param labels labels of all results, which replace those of the same name, and of the alerts about this query
 * @param limits what an answer may have; a larger one is refused as a whole
 * @param allowEmpty whether an answer without results is healthy; otherwise it raises {@code query_empty} once there have been some
 * @param harmlessWarnings a warning of the server that contains one of these texts does not make its answer partial
 */
public record QuerySettings(
        String name,
        Endpoint endpoint,
        String expr,
        Duration every,
        Duration timeout,
        Duration offset,
        Map<String, String> labels,
        Limits limits,
        boolean allowEmpty,
        List<String> harmlessWarnings) {

    /**
     * How a server is reached.
     *
     * @param url such as {@code http://prometheus:9090}; its query string is sent too, and is never shown
     * @param tls how the server is verified
     * @param headers headers of the requests, each value a secret
     */
    public record Endpoint(String url, ClientTlsSettings tls, Map<String, Secret> headers) {
        public Endpoint {
            headers = Map.copyOf(headers);
        }
    }

    /**
     * Limits for each answer.
     *
     * @param resultLimit the most results
     * @param bodySizeLimit the most bytes, decompressed
     */
    public record Limits(int resultLimit, int bodySizeLimit) {}

    public QuerySettings {
        labels = Map.copyOf(labels);
        harmlessWarnings = List.copyOf(harmlessWarnings);
    }

    /** The URL below which the API is, without a query string. Queries with the same one have one server. */
    String server() {
        String url = endpoint.url().replaceFirst("\\?.*", "");
        int end = url.length();
        while (end > 0 && url.charAt(end - 1) == '/') {
            end--;
        }
        return url.substring(0, end).replaceFirst("/api/v1(/query)?$", "");
    }

    /** The query string of the URL, which may contain secrets; empty if it has none. */
    String parameters() {
        String url = endpoint.url();
        return url.contains("?") ? url.substring(url.indexOf('?') + 1) : "";
    }

    /** When it runs within each interval. That follows from its name, so it is the same on all members. */
    Duration phase() {
        // names that differ in their last letter have neighbouring hash codes
        long hash = Long.parseLong(Sha256.hex(name).substring(0, 12), 16);
        return Duration.ofMillis(hash % every.toMillis());
    }

    /** How long a result is fresh: three intervals, like a scraped sample. */
    Duration ttl() {
        return every.multipliedBy(3).plus(timeout);
    }
}

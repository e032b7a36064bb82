package io.tocsin.collect.scrape;

import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.platform.secret.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code collect.scrape.JOB.http_sd}: servers that list the targets of a job, as for Prometheus' {@code http_sd_configs}.
 *
 * @param urls an http or https URL for each list; empty if the job has none
 * @param every the interval at which each is requested
 * @param tls how these servers are verified
 * @param headers headers of the requests, each value a secret; targets do not get them
 */
public record HttpDiscoverySettings(
        List<String> urls, Duration every, ClientTlsSettings tls, Map<String, Secret> headers)
        implements ScrapeSettings.Discovery {
    /** No server, and the defaults. */
    public static final HttpDiscoverySettings NONE =
            new HttpDiscoverySettings(List.of(), Duration.ofMinutes(1), ClientTlsSettings.DEFAULT, Map.of());

    public HttpDiscoverySettings {
        urls = List.copyOf(urls);
        headers = Map.copyOf(headers);
    }

    /** Why a text is not the URL of a list; empty if it is one. */
    public static Optional<String> problem(String url) {
        return url.matches("(?s)https?://[^/]*@.*")
                ? Optional.of("contains a user name; write it in username")
                : url.matches("(?s)https?://.*") && ScrapeSettings.problem(url).isEmpty()
                        ? Optional.empty()
                        : Optional.of("is not a URL; write http://host:port/path or https://host:port/path");
    }

    /** A valid URL without its query, which may contain secrets. */
    public static String shown(String url) {
        return url.replaceFirst("\\?.*", "?…");
    }
}

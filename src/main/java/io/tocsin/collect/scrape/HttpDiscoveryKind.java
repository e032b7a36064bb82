package io.tocsin.collect.scrape;

import io.tocsin.platform.settings.ConfigSection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Requests targets from servers, as Prometheus' {@code http_sd_configs} does. */
public final class HttpDiscoveryKind extends DiscoveryKind<HttpDiscoverySettings> {
    /** Creates the kind {@code http_sd}. */
    public HttpDiscoveryKind() {
        super("http_sd", HttpDiscoverySettings.class);
    }

    @Override
    Optional<HttpDiscoverySettings> read(ConfigSection job) {
        if (!job.has("http_sd")) {
            return Optional.empty();
        }
        ConfigSection section = job.section("http_sd");
        List<String> shown = new ArrayList<>();
        for (String url : section.list("url")) {
            HttpDiscoverySettings.problem(url)
                    .ifPresentOrElse(
                            why -> section.problem("url", why), () -> shown.add(HttpDiscoverySettings.shown(url)));
        }
        section.show("url", shown);
        return Optional.of(ScrapeReader.request(section).build(HttpDiscoverySettings.class));
    }

    @Override
    List<TargetSource> sources(HttpDiscoverySettings settings, TargetDiscovery.Scope scope) {
        return settings.urls().stream()
                .map(url -> new TargetServer(
                                url,
                                settings,
                                scope.connector(),
                                scope.workers(),
                                scope.collector().bodyBytes())
                        .source())
                .toList();
    }
}

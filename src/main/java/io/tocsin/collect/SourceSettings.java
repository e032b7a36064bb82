package io.tocsin.collect;

import io.tocsin.collect.alertmanager.AlertmanagerSettings;
import io.tocsin.collect.checkin.CheckInSettings;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.collect.push.PushSettings;
import io.tocsin.collect.query.QuerySettings;
import io.tocsin.collect.scrape.ScrapeSettings;
import java.util.List;
import java.util.Map;

/**
 * Settings of the sources that speak the protocols of other monitoring systems.
 *
 * @param mapping which labels name the cluster and the node, for all of them
 * @param exporters how the metrics of known exporters become readings
 * @param scrape the jobs whose targets are scraped
 * @param alertmanager alerts of Prometheus and others
 * @param push remote write and OTLP
 * @param checkIns when jobs are expected to check in, by name
 * @param queries the expressions that other servers evaluate
 */
public record SourceSettings(
        MappingSettings mapping,
        ExporterSettings exporters,
        List<ScrapeSettings> scrape,
        AlertmanagerSettings alertmanager,
        PushSettings push,
        Map<String, CheckInSettings> checkIns,
        List<QuerySettings> queries) {
    public SourceSettings {
        queries = List.copyOf(queries);
        checkIns = Map.copyOf(checkIns);
        scrape = List.copyOf(scrape);
    }

    /** Nothing is configured. */
    public static final SourceSettings DEFAULT = new SourceSettings(
            MappingSettings.DEFAULT,
            ExporterSettings.NONE,
            List.of(),
            AlertmanagerSettings.DEFAULT,
            PushSettings.DEFAULT,
            Map.of(),
            List.of());
}

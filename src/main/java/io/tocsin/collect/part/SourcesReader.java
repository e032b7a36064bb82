package io.tocsin.collect.part;

import io.tocsin.collect.SourceSettings;
import io.tocsin.collect.checkin.CheckInSettings;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.collect.query.QueryReader;
import io.tocsin.collect.scrape.DiscoveryKind;
import io.tocsin.collect.scrape.ScrapeReader;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.Key;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads those keys of {@code collect} that concern the protocols of other monitoring systems, and check-ins. */
public final class SourcesReader {
    private static final String LABELS = "labels";

    private SourcesReader() {}

    /**
     * Reads the sources. Mistakes are reported to the section.
     *
     * @param exporters the mappings of exporters, which are read from files of their own
     * @param discoveries the ways in which scrape jobs can find their targets
     * @param timeZone the key {@code time_zone}, which the schedules of jobs do not follow
     */
    public static SourceSettings read(
            ConfigSection collect, ExporterSettings exporters, List<DiscoveryKind<?>> discoveries, ZoneId timeZone) {
        Map<String, CheckInSettings> checkIns = new HashMap<>();
        collect.section("checkins").entries().forEach((name, entry) -> checkIns.put(name, checkIn(entry, timeZone)));
        return collect.with("exporters", exporters)
                .with("scrape", collect.entries("scrape", job -> ScrapeReader.read(job, discoveries)))
                .with("queries", collect.entries("queries", QueryReader::read))
                .with("checkIns", checkIns)
                .build(SourceSettings.class);
    }

    /** The values are checked as those in the call of a job are. */
    private static CheckInSettings checkIn(ConfigSection entry, ZoneId timeZone) {
        CheckInSettings plan = CheckInSettings.NONE.labelled(entry.value(LABELS));
        for (Key key : entry.keys()) {
            if (key.name().equals(LABELS)) {
                continue;
            }
            CheckInSettings before = plan;
            plan = Objects.requireNonNullElse(
                    entry.parsed(key.name(), entry.text(key.name()), text -> before.with(key.name(), text)), before);
        }
        if (entry.has("every") == entry.has("cron")) {
            entry.problem(
                    entry.has("every")
                            ? "every and cron are set; set one of them"
                            : "set every, such as 1d, or cron, such as \"0 3 * * mon-fri\"");
        }
        if (!entry.has("zone") && plan.lacksZone(timeZone)) {
            entry.warning(
                    "cron",
                    "is read in UTC, although time_zone is " + timeZone + "; set collect.checkins." + entry.name()
                            + ".zone to the zone of the job's host, such as " + timeZone + " or UTC");
        }
        return plan;
    }
}

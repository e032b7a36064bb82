package io.tocsin.drill;

import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.collect.probe.RecordedProbe;
import io.tocsin.config.Settings;
import io.tocsin.connect.CertificateValidity;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Connection;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Reading;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** Collects the readings of an incident with the product's scraper and probe, by the configuration that {@code add} has written. */
final class SiteReadings {
    private static final int TICK_SECONDS = 5;

    private final RecordedSite site = new RecordedSite();
    private final Path home;
    private final Settings settings;

    SiteReadings(Path home, Settings settings) {
        this.home = home;
        this.settings = settings;
    }

    /**
     * The readings by the time of their arrival.
     *
     * @param arrayIsDegraded when a disk of the machine web has failed, which has nothing to do with any incident
     */
    NavigableMap<Instant, List<Telemetry>> of(OrdinaryIncident incident, Predicate<Instant> arrayIsDegraded)
            throws Exception {
        Duration every = settings.sources().scrape().get(0).every();
        NavigableMap<Instant, SiteMoment> moments = moments(incident, every);
        Map<String, PageCollector.Exporter> exporters = new TreeMap<>();
        settings.sources()
                .scrape()
                .forEach(job -> job.targets()
                        .forEach(target -> exporters.put(
                                target + " ",
                                new PageCollector.Exporter(job.job(), target, site.types(target), null))));
        List<PageCollector.Exporter> all = List.copyOf(exporters.values());
        NavigableMap<Instant, List<Telemetry>> readings = new TreeMap<>();
        try (PageCollector collector = new PageCollector(
                home,
                PageCollector.configure(home, all, every),
                all,
                OrdinaryIncident.START.minus(every),
                every,
                false)) {
            for (Instant now : moments.keySet()) {
                SiteMoment moment = moments.get(now);
                if (arrayIsDegraded.test(now)) {
                    moment.set("web", "node_md_disks{device=\"md0\",state=\"active\"}", 1);
                }
                exporters.forEach((instance, exporter) -> exporter.page = page(moment, instance));
                List<Telemetry> scraped = new ArrayList<>(collector.next());
                scraped.replaceAll(one -> one instanceof HealthCheck check && check.connection() != null
                        ? failedScrape(check, moment)
                        : one);
                // the scrapes of one instant end in any order
                scraped.sort(Comparator.comparing(one -> one instanceof Reading reading ? reading.key() : ""));
                scraped.add(checkIn(moment, now));
                scraped.forEach(one -> readings.computeIfAbsent(
                                one.receivedAt().isAfter(now) ? one.receivedAt() : now, at -> new ArrayList<>())
                        .add(one));
            }
        }
        probe(incident, moments)
                .forEach(one -> readings.computeIfAbsent(one.receivedAt(), at -> new ArrayList<>())
                        .add(one));
        return readings;
    }

    /** The site at each scrape. */
    private NavigableMap<Instant, SiteMoment> moments(OrdinaryIncident incident, Duration every) {
        NavigableMap<Instant, SiteMoment> moments = new TreeMap<>();
        Map<String, Double> counters = new HashMap<>();
        for (Instant now = OrdinaryIncident.START; now.isBefore(incident.end()); now = now.plusSeconds(TICK_SECONDS)) {
            // a scrape just misses what happens at its instant
            OrdinaryIncident.Phase phase = incident.at(moments.isEmpty() ? now : now.minusSeconds(1));
            site.count(phase.state(), TICK_SECONDS, counters);
            if (now.getEpochSecond() % every.toSeconds() == 0) {
                double progress = (double) phase.from().until(now, ChronoUnit.SECONDS)
                        / phase.from().until(phase.until(), ChronoUnit.SECONDS);
                moments.put(now, new SiteMoment(site.samples(phase.state(), counters), progress));
                moments.get(now).hanging = site.hanging(phase.state());
                if (phase.written() != null) {
                    phase.written().accept(moments.get(now));
                }
            }
        }
        return moments;
    }

    private static Map<String, Double> page(SiteMoment moment, String instance) {
        Map<String, Double> page = new TreeMap<>();
        moment.samples.forEach((series, value) -> {
            if (series.startsWith(instance)) {
                page.put(series.substring(instance.length()), value);
            }
        });
        return page.isEmpty() || instance.startsWith(moment.dead + ":") || instance.equals(moment.hanging + " ")
                ? null
                : page;
    }

    /** A replayed exporter has a random port, and can only refuse a connection, which a dead machine or a frozen program does not. */
    private static HealthCheck failedScrape(HealthCheck check, SiteMoment moment) {
        Map<String, Object> details = new LinkedHashMap<>(check.details());
        String error =
                check.error().replaceAll(check.node() + ":\\d+", check.labels().get("instance"));
        details.put("url", "http://" + check.labels().get("instance") + "/metrics");
        details.remove("address");
        if (check.node().equals(moment.dead)) {
            details.put(HealthCheck.CONNECTION, Connection.NONE.wire());
            error = error.replaceAll(": .*", ": no route to host");
        }
        if (check.labels().get("instance").equals(moment.hanging)) {
            Instant end = check.receivedAt().plus(Recorder.SCRAPE_TIMEOUT);
            details.replace(HealthCheck.CONNECTION, Connection.REFUSED.wire(), Connection.ACCEPTED.wire());
            return new HealthCheck(
                    check.head().withTimes(end, end),
                    check.checkName(),
                    CheckResult.TIMEOUT,
                    (double) Recorder.SCRAPE_TIMEOUT.toMillis(),
                    details,
                    error.replaceAll(
                            ": .*", ": no complete response within " + Text.duration(Recorder.SCRAPE_TIMEOUT)));
        }
        return new HealthCheck(check.head(), check.checkName(), check.result(), 0.0, details, error);
    }

    /** Written as the verticle of check-ins reports a job. */
    private static ExternalAlert checkIn(SiteMoment moment, Instant now) {
        Head head =
                Head.of(Head.DEFAULT_CLUSTER, "db2", now, Duration.ofMinutes(1)).labelled(Map.of("checkin", "backup"));
        return moment.backupHasFailed
                ? new ExternalAlert(
                        head,
                        "checkin",
                        Severity.WARNING,
                        "backup failed on db2 with exit code 1",
                        Map.of("state", "failed"),
                        "",
                        false)
                : new ExternalAlert(head, "checkin", Severity.INFO, "backup is fine", Map.of("state", "ok"), "", true);
    }

    private List<Reading> probe(OrdinaryIncident incident, NavigableMap<Instant, SiteMoment> moments) {
        ProbeSettings added = settings.probes().get(0);
        ProbeSettings probe = incident.hasDependsOn
                ? added
                : new ProbeSettings(
                        added.name(),
                        added.cluster(),
                        added.node(),
                        added.component(),
                        added.target(),
                        added.every(),
                        added.timeout(),
                        Map.of());
        AtomicInteger checks = new AtomicInteger();
        return RecordedProbe.replay(
                probe,
                OrdinaryIncident.START,
                incident.end(),
                at -> site.probe(incident.at(at).state(), checks.getAndIncrement()),
                at -> {
                    Instant end = OrdinaryIncident.BEGIN.plus(
                            Duration.ofDays(moments.floorEntry(at).getValue().certificateDays));
                    return new CertificateValidity("CN=shop.example.org", end.minus(Duration.ofDays(90)), end);
                });
    }
}

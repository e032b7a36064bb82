package io.tocsin.collect.scrape;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.Conversion;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.scrape.PageReader.Scraped;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Connection;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.HeapBudget;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** Scrapes targets whose pages are given, with the code that reads real ones. It has no network and no clock. Not thread-safe. */
public final class SimulatedTargets {
    private static final int MOST_SERIES = 1_000_000;
    private static final CollectorContext HERE = new CollectorContext(Head.DEFAULT_CLUSTER, "localhost", null, null);

    private final MappingSettings mapping;
    private final MetricsMapper mapper;
    private final SharedLines lines = new SharedLines();

    /** By job, cluster and node. */
    private final Map<List<String>, Target> firstOfNode = new HashMap<>();

    /** Begins without targets. */
    public SimulatedTargets(Conversion conversion) {
        this.mapping = conversion.mapping();
        this.mapper = new MetricsMapper(
                mapping,
                conversion.exporters(),
                conversion.infoLabels(),
                MOST_SERIES,
                HeapBudget.unlimited(),
                new SimpleMeterRegistry());
    }

    /**
     * Adds a target of a job that has the default settings.
     *
     * @param labels those of the target, with its {@code job}, and its address as {@code instance}
     */
    public Target add(Map<String, String> labels, Duration every, Instant now) {
        Duration timeout = Collections.min(List.of(every, ScrapeReader.TIMEOUT));
        ScrapeSettings job = new ScrapeSettings(
                labels.get("job"),
                List.of(),
                List.of(),
                every,
                timeout,
                "http",
                "/metrics",
                null,
                Map.of(),
                Map.of(),
                false,
                List.of(),
                ScrapeSettings.Limits.DEFAULT,
                true,
                null);
        ScrapeTarget target = ScrapeTarget.of(job, labels.get("instance"), labels, mapping, HERE);
        Target added = new Target(job, target, now);
        Target first = firstOfNode.putIfAbsent(List.of(job.job(), target.cluster(), target.node()), added);
        if (first != null) {
            first.checks.sharesNode(true);
            added.checks.sharesNode(true);
        }
        return added;
    }

    /** One target. Each call is a scrape, and returns the messages that the monitor gets of it. */
    public final class Target {
        private final PageReader reader;
        private final TargetCheck checks;
        private boolean announced;

        private Target(ScrapeSettings job, ScrapeTarget target, Instant now) {
            this.reader = new PageReader(mapping, mapper, job, target, lines, new HashSet<>(), now);
            this.checks = new TargetCheck(mapping, job, target);
        }

        /** The target answers with a page in the text format of Prometheus. */
        public List<Telemetry> answers(String page, Instant now) {
            byte[] text = page.getBytes(StandardCharsets.UTF_8);
            Scraped scraped = reader.read(new ScrapeRequest.Body(text, text.length), false, now);
            return messages(scraped, check(CheckResult.PASS, null, null, now));
        }

        /** The target refuses the connection. */
        public List<Telemetry> refuses(Instant now) {
            return messages(
                    new Scraped(List.of(), new ParsedScrape()),
                    check(CheckResult.FAIL, Connection.REFUSED, "connection refused", now));
        }

        private HealthCheck check(CheckResult result, Connection connection, String error, Instant now) {
            return checks.of(result, 0, checks.evidence(result, connection, reader.describesHost()), error, now);
        }

        private List<Telemetry> messages(Scraped scraped, HealthCheck check) {
            List<Telemetry> messages = new ArrayList<>();
            if (!announced) {
                announced = true;
                messages.add(checks.labels(check, mapper));
            }
            messages.addAll(scraped.telemetry());
            messages.addAll(reader.pages()
                    .finish(scraped.parsed(), check.receivedAt(), check.head().ttl()));
            messages.add(check);
            return messages;
        }
    }
}

package io.tocsin.collect.scrape;

import io.tocsin.bus.InvalidMessage;
import io.tocsin.bus.SeriesChecks;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.DropList;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.collect.metrics.MetricSeries;
import io.tocsin.collect.metrics.MetricType;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.OwnLabels;
import io.tocsin.collect.metrics.ReportedNode;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.model.Head;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.sources.HeapBudget;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Makes readings of the pages of one target, under the mappings that were in force when it was created. Used by one thread at a time. */
final class PageReader {
    private final MappingSettings mapping;
    private final MetricsMapper mapper;
    private final ScrapeSettings job;
    private final ScrapeTarget target;
    private final DropList dropped;
    private final Set<ReportedNode> otherNodes;
    private final ExpositionParser<MetricSeries> parser;
    private final PageSeries pages;
    private final TargetPrograms programs;
    private boolean describesHost;

    /** Whether the parser has read all of the last answer, so that a series which it does not know is new on the target. */
    private boolean knowsAllSeries;

    /** What a scrape has found. */
    record Scraped(List<Telemetry> telemetry, ParsedScrape parsed) {}

    /** @param otherNodes gets what the target reports apart from its own series */
    PageReader(
            MappingSettings mapping,
            MetricsMapper mapper,
            ScrapeSettings job,
            ScrapeTarget target,
            SharedLines lines,
            Set<ReportedNode> otherNodes,
            Instant now) {
        this.mapping = mapping;
        this.mapper = mapper;
        this.job = job;
        this.target = target;
        this.otherNodes = otherNodes;
        this.parser = new ExpositionParser<>(
                this::series,
                mapper.budget(),
                lines,
                job.limits().samples(),
                job.honorTimestamps() ? MetricSeries::isOld : null);
        this.programs = new TargetPrograms(mapper.programs());
        this.pages = new PageSeries(mapper, job, target, now);
        this.dropped = new DropList(job.drop());
    }

    Scraped read(ScrapeRequest.Body text, boolean openMetrics, Instant now) {
        SampleBatch batch = mapper.batch(now, job.ttl()).scraped();
        ParsedScrape parsed =
                parser.parse(text.bytes(), text.length(), openMetrics, now.toEpochMilli(), pages.into(batch, now));
        boolean full = parsed.isFull();
        if (full) {
            pages.lostTrack();
            String what = (parsed.rejected().containsKey(ParsedScrape.NO_ROOM) ? "" : "rates of ")
                    + "new series of the target " + target.name() + " of job " + job.job();
            mapper.budget().refused(what, () -> new HeapBudget.Refusal(what, null, false));
        }
        knowsAllSeries =
                !full && parsed.limit() == null && (knowsAllSeries || parsed.samples() > 0 || parsed.problem() == null);
        return new Scraped(batch.telemetry(), parsed);
    }

    /** Releases what the conversion knows of the series. */
    void end(Instant now) {
        parser.end(mapper.batch(now, job.ttl())::add);
    }

    PageSeries pages() {
        return pages;
    }

    TargetPrograms programs() {
        return programs;
    }

    /** Whether the target has a metric of {@link ExporterSettings#OF_HOST}. */
    boolean describesHost() {
        return describesHost;
    }

    /** The series of a sample, with the labels of the target. */
    private MetricSeries series(String name, MetricType type, Map<String, String> own) throws SeriesText.Unreadable {
        describesHost |= ExporterSettings.OF_HOST.contains(name);
        programs.found(name);
        Map<String, String> labels = labelsOf(name, own);
        if (dropped.hasAllOf(name) || dropped.selects(name, labels)) {
            return pages.found(mapper.dropped(name, type, labels));
        }
        check("name of the metric", name.length(), job.limits().labelName(), "label_name_length_limit");
        check("number of labels of " + name, labels.size(), job.limits().labels(), "label_limit");
        for (Map.Entry<String, String> label : own.entrySet()) {
            check(
                    "name of a label of " + name,
                    label.getKey().length(),
                    job.limits().labelName(),
                    "label_name_length_limit");
            check(
                    "length of label " + label.getKey() + " of " + name,
                    label.getValue().length(),
                    job.limits().labelValue(),
                    "label_value_length_limit");
        }
        checkName(name, mapping.clusterOf(labels));
        checkName(name, mapping.nodeOf(labels));
        boolean relayed = isRelayed(labels);
        if (relayed) {
            labels.put(Head.RELAYED, "");
            mapper.ownLabels().noteFormerName(labels);
        }
        boolean elsewhere = relayed
                || !target.cluster()
                        .equals(Objects.requireNonNullElse(mapping.clusterOf(labels), Head.DEFAULT_CLUSTER));
        if (elsewhere && otherNodes.size() < ReportedNode.MOST) {
            otherNodes.add(ReportedNode.of(labels, mapping));
        }
        MetricSeries series = mapper.series(name, type, labels);
        if (knowsAllSeries && !series.ignored() && !pages.isMissing(series)) {
            series.appeared();
        }
        return pages.found(series);
    }

    /** A sample that has an {@code instance} comes from elsewhere, as by federation, so its node and cluster are those of a target. */
    private Map<String, String> labelsOf(String name, Map<String, String> own) {
        Map<String, String> arrived = target.labelsOf(own, job.honorLabels());
        OwnLabels ownLabels = mapper.ownLabels();
        List<String> colliding = ownLabels.of(name, own, !job.honorLabels() && !own.containsKey("instance"));
        if (colliding.isEmpty()) {
            return arrived;
        }
        Map<String, String> taken = target.labelsOf(OwnLabels.exported(own, colliding), job.honorLabels());
        ownLabels.moved(arrived, taken);
        return taken;
    }

    /** Whether a sample says that it is of another node or process than the target, so that it gives its node no labels. */
    private boolean isRelayed(Map<String, String> labels) {
        String node = mapping.nodeOf(labels);
        return node != null && !node.equals(target.node())
                || !Objects.equals(labels.get("job"), target.labels().get("job"))
                || !Objects.equals(labels.get("instance"), target.labels().get("instance"));
    }

    private static void check(String what, int found, int most, String key) throws SeriesText.Unreadable {
        if (found > most) {
            throw new SeriesText.Unreadable(
                    Text.cut(what, 200) + ": " + found, "at most " + most + ", the limit " + key);
        }
    }

    /** Checks the name of a cluster or node as those of all messages are. */
    private static void checkName(String metric, String name) throws SeriesText.Unreadable {
        try {
            if (name != null) {
                SeriesChecks.name(metric, "labels", Text.clean(name));
            }
        } catch (InvalidMessage fault) {
            throw new SeriesText.Unreadable(fault);
        }
    }
}

package io.tocsin.cli.rules.replay;

import io.tocsin.cli.output.Exit;
import io.tocsin.model.Limit;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.record.MetricExcerpt;
import io.tocsin.record.ReadingSelection;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingException;
import io.tocsin.record.RecordingHeader;
import io.tocsin.record.SelectionFilter;
import io.tocsin.record.SlidingExcerpt;
import io.tocsin.replay.EntryBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Cuts the readings of some metrics out of the files that {@code replay} takes, as a member does with its recording. */
public final class FileExcerpts {
    @Limit("readings of a cluster that try holds, for each MiB of its heap")
    private static final int MAX_READINGS_PER_MB = 1000;

    private final ReadingSelection selection;
    private final Duration period;
    private final Map<String, Cluster> clusters = new TreeMap<>();
    private RecordingHeader header;
    private Instant begin;
    private Instant end = Instant.MIN;
    private long readings;

    private record Cluster(SelectionFilter filter, SlidingExcerpt latest) {}

    private FileExcerpts(ReadingSelection selection, Duration period) {
        this.selection = selection;
        this.period = period;
    }

    /** The most readings of one cluster that a command keeps in memory. */
    public static long maxReadings() {
        return (Runtime.getRuntime().maxMemory() >> 20) * MAX_READINGS_PER_MB;
    }

    /**
     * One excerpt for each cluster in the files.
     *
     * @param period how much before their end is wanted; null for all
     * @throws Exit if a file cannot be read
     */
    public static List<MetricExcerpt> cut(
            List<Path> files, ReadingSelection selection, Duration period, ProgressBar progress) {
        FileExcerpts cutter = new FileExcerpts(selection, period);
        SelectionFilter names = new SelectionFilter(selection);
        try (EntrySource source = InputFiles.open(files, Set.of("log"), names::reads)) {
            for (EntryBatch batch = source.next(); batch != null; batch = source.next()) {
                cutter.header = batch.header() == null ? cutter.header : batch.header();
                batch.entries().forEach(cutter::take);
                progress.show(source.progress(), cutter.readings);
            }
            return cutter.excerpts(names.known(), source.notes());
        } catch (ReplayFault | RecordingException fault) {
            throw Exit.failure(fault.getMessage());
        } catch (IOException fault) {
            throw Exit.failure(FileErrors.text(fault));
        }
    }

    private void take(RecordingEntry entry) {
        end = entry.at().isAfter(end) ? entry.at() : end;
        if (entry.cluster() == null) {
            return;
        }
        begin = begin == null ? entry.at() : begin;
        readings += entry instanceof RecordingEntry.Put put ? put.batch().size() : 0;
        Cluster cluster = clusters.computeIfAbsent(entry.cluster(), name -> {
            SelectionFilter filter = new SelectionFilter(selection);
            return new Cluster(filter, new SlidingExcerpt(name, filter, maxReadings()));
        });
        cluster.latest.add(
                entry instanceof RecordingEntry.Closed
                        ? new RecordingEntry.Gap(
                                0, entry.at(), 0, 0, "Tocsin was stopped, or another member had the cluster")
                        : entry);
        cluster.latest.dropBefore(from());
    }

    private Instant from() {
        return period == null ? begin : end.minus(period);
    }

    private List<MetricExcerpt> excerpts(Set<String> skipped, List<String> notes) {
        return clusters.values().stream()
                .map(one -> new MetricExcerpt(
                        one.latest.excerpt(header, from(), end),
                        Stream.concat(skipped.stream(), one.filter.known().stream())
                                .collect(Collectors.toSet()),
                        true,
                        Stream.concat(notes.stream(), one.latest.notes().stream())
                                .toList()))
                .toList();
    }
}

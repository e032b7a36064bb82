package io.tocsin.replay;

import io.tocsin.record.ClusterScan;
import io.tocsin.record.Excerpt;
import io.tocsin.record.MetricExcerpt;
import io.tocsin.record.ReadingSelection;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingFolder;
import io.tocsin.record.SelectionFilter;
import io.tocsin.record.SlidingExcerpt;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Cuts the readings of some metrics out of recordings. If they are too many or take too long, it gives up the oldest. Blocks. */
final class MetricCutter {
    private static final String TOO_SLOW = "reading the recording took too long";

    private final Request request;
    private final SelectionFilter filter;
    private final SlidingExcerpt latest;
    private ClusterScan scan;
    private Instant reached;
    private boolean late;

    /** What one member asks of all. */
    record Request(String cluster, ReadingSelection selection, Instant from, Instant to) {
        JsonObject json() {
            return selection
                    .json()
                    .put("cluster", cluster)
                    .put("from", from.toString())
                    .put("to", to.toString());
        }

        static Request of(JsonObject json) {
            return new Request(
                    Objects.requireNonNull(json.getString("cluster")),
                    ReadingSelection.of(json),
                    Instant.parse(json.getString("from")),
                    Instant.parse(json.getString("to")));
        }
    }

    private MetricCutter(Request request, long maxReadings) {
        this.request = request;
        this.filter = new SelectionFilter(request.selection);
        this.latest = new SlidingExcerpt(request.cluster, filter, maxReadings);
    }

    /**
     * What this member has recorded.
     *
     * @param timeUsed the share of its time that is over. If it has not read most of the period after half of it, it begins again
     *     with as many of the newest files as it can manage
     */
    static MetricExcerpt cut(LocalRecording recording, Request request, long maxReadings, DoubleSupplier timeUsed)
            throws IOException {
        List<Path> files = recording.filesUntil(request.to);
        // the state with which a file begins comes a moment after its first entry
        files = files.subList(Math.max(0, RecordingFolder.covering(files, request.from.minusSeconds(5))), files.size());
        MetricCutter cutter = new MetricCutter(request, maxReadings);
        Instant wellOn = request.from.plus(
                Duration.between(request.from, request.to).multipliedBy(3).dividedBy(5));
        cutter.read(files, at -> timeUsed.getAsDouble() >= (at.isAfter(wellOn) ? 1 : 0.5));
        if (cutter.late) {
            int managed = Math.max(1, RecordingFolder.covering(files, cutter.reached) * 3 / 4);
            cutter = new MetricCutter(request, maxReadings);
            cutter.latest.add(gap(request.from, "the oldest part is left out, as " + TOO_SLOW));
            cutter.read(files.subList(files.size() - managed, files.size()), at -> timeUsed.getAsDouble() >= 1);
        }
        String off = recording.whyNotRecording();
        Excerpt excerpt = cutter.scan.header() == null
                ? Excerpt.empty(
                        request.cluster, request.from, request.to, off == null ? "nothing is recorded yet" : off)
                : cutter.latest.fitting(cutter.scan.header(), request.from, request.to);
        boolean endsEarly = cutter.scan.header() != null
                && excerpt.gaps().stream().anyMatch(gap -> gap.to().equals(request.to));
        return new MetricExcerpt(
                off != null && endsEarly ? excerpt.withHint(off) : excerpt,
                cutter.filter.known(),
                true,
                cutter.latest.notes());
    }

    private void read(List<Path> files, Predicate<Instant> timeIsUp) {
        reached = request.from;
        scan = new ClusterScan(request.cluster, request.to, this::take, () -> {
            if (!late && timeIsUp.test(reached)) {
                late = true;
                latest.add(gap(reached, TOO_SLOW));
                scan.stop();
            }
        });
        scan.skipUnread((_, name) -> filter.reads(name));
        scan.read(files);
    }

    private void take(RecordingEntry entry) {
        reached = entry.at();
        latest.add(entry);
        latest.dropBefore(request.from);
    }

    private static RecordingEntry gap(Instant at, String reason) {
        return new RecordingEntry.Gap(0, at, 0, 0, reason);
    }

    /**
     * Joins what several members have cut, within the limits of one excerpt.
     *
     * @param parts at least one, each the JSON of a {@link MetricExcerpt}, as is the result
     */
    static JsonObject join(List<JsonObject> parts, long maxReadings) {
        if (parts.size() == 1) {
            return parts.get(0);
        }
        List<MetricExcerpt> all = parts.stream().map(MetricExcerpt::of).toList();
        Excerpt joined = Excerpt.join(all.stream().map(MetricExcerpt::excerpt).toList());
        SlidingExcerpt latest = new SlidingExcerpt(joined.cluster(), any -> true, maxReadings);
        joined.entries().forEach(latest::add);
        return new MetricExcerpt(
                        latest.fitting(joined.header(), joined.from(), joined.to()),
                        all.stream().flatMap(one -> one.known().stream()).collect(Collectors.toSet()),
                        true,
                        all.stream()
                                .flatMap(one -> one.notes().stream())
                                .distinct()
                                .toList())
                .json();
    }

    /** Why such an excerpt ends more than a minute before the end of its time; empty if it does not. */
    static Optional<String> whyOutdated(JsonObject excerpt) {
        Instant to = Instant.parse(excerpt.getString("to"));
        return excerpt.getJsonArray("gaps").stream()
                .map(JsonObject.class::cast)
                .filter(gap -> Instant.parse(gap.getString("to")).equals(to))
                .filter(gap -> gap.getString("from").equals(excerpt.getString("from"))
                        || Instant.parse(gap.getString("from")).isBefore(to.minusSeconds(60)))
                .map(gap -> gap.getString("reason"))
                .findFirst();
    }
}

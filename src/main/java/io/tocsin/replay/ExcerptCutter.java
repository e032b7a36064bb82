package io.tocsin.replay;

import io.tocsin.model.Alert;
import io.tocsin.model.Limit;
import io.tocsin.model.Telemetry;
import io.tocsin.record.ClusterScan;
import io.tocsin.record.Excerpt;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingFolder;
import io.tocsin.record.RecordingHeader;
import io.tocsin.tracking.StoredAlert;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Cuts the readings behind an alert out of the recording of this member. If they are too many, it gives up the time before the alert
 * first, and then its end. Each cutter is for one alert, and several can share a pass over the files. Blocks.
 */
final class ExcerptCutter {
    @Limit("readings behind one alert")
    private static final int MAX_READINGS = 500_000;

    /** A reading takes about 130 bytes, so on a small heap they take an eighth of it. */
    private static final int MAX_READINGS_PER_MB = 1000;

    /** A replay needs ticks only to date its notifications. */
    private static final Duration BETWEEN_TICKS = Duration.ofSeconds(1);

    private final AlertScope scope;
    private final Instant from;
    private final Instant to;
    private final long maxReadings;
    private final List<RecordingEntry> entries = new ArrayList<>();
    private final ClusterScan scan;
    private RecordingHeader header;
    private boolean inSpan;
    private boolean stopped;
    private long readings;
    private Instant lastTick = Instant.MIN;
    private Instant reached;

    /** The time of an alert whose readings are wanted. */
    record Request(AlertScope scope, Instant from, Instant to) {
        Request(StoredAlert life, Instant from, Instant to) {
            this(new AlertScope(life), from, to);
        }

        Alert alert() {
            return scope.alert();
        }
    }

    private ExcerptCutter(Request request, long maxReadings, Runnable afterFrame) {
        this.scope = request.scope;
        this.from = request.from;
        this.to = request.to;
        this.maxReadings = maxReadings;
        this.scan = new ClusterScan(request.alert().cluster(), to, this::take, afterFrame);
        scan.onlyMetricsOf(scope::mayInclude);
    }

    /** The most readings of an excerpt in this process. */
    static long maxReadings() {
        return Math.min(MAX_READINGS, (Runtime.getRuntime().maxMemory() >> 20) * MAX_READINGS_PER_MB);
    }

    /**
     * What the recording has for the first request, by the id of its alert. Another one is answered too if it begins in the same file, and
     * as far as all have room in {@code maxReadings} and in the time.
     *
     * @param timeIsUp ends the first excerpt with a gap
     */
    static Map<String, Excerpt> cut(
            LocalRecording recording, List<Request> requests, long maxReadings, BooleanSupplier timeIsUp)
            throws IOException {
        List<Path> files = recording.filesUntil(requests.stream()
                .map(Request::to)
                .max(Comparator.naturalOrder())
                .orElseThrow());
        int first = firstFile(files, requests.getFirst());
        Map<String, Excerpt> excerpts = new HashMap<>();
        List<ExcerptCutter> cutters = new ArrayList<>();
        for (Request request : requests) {
            if (RecordingFolder.covering(files, request.to) < 0) {
                String off = files.isEmpty() ? recording.whyNotRecording() : null;
                excerpts.put(
                        request.alert().id(),
                        Excerpt.empty(
                                request.alert().cluster(),
                                request.from,
                                request.to,
                                off == null ? Excerpt.BEFORE_THE_RECORDING : off));
            } else if (firstFile(files, request) == first) {
                cutters.add(new ExcerptCutter(request, maxReadings, () -> keepWithinLimits(cutters, timeIsUp)));
            }
        }
        if (excerpts.containsKey(requests.getFirst().alert().id())) {
            return excerpts;
        }
        ClusterScan.readTogether(
                cutters.stream().map(cutter -> cutter.scan).toList(), files.subList(first, files.size()));
        cutters.forEach(cutter -> excerpts.put(cutter.scope.alert().id(), cutter.excerpt()));
        return excerpts;
    }

    private static int firstFile(List<Path> files, Request request) {
        // the state with which a file begins comes a moment after its first entry
        return Math.max(0, RecordingFolder.covering(files, request.from.minusSeconds(5)));
    }

    /** Gives up the last cutters first, and never the first one. */
    private static void keepWithinLimits(List<ExcerptCutter> cutters, BooleanSupplier timeIsUp) {
        ExcerptCutter first = cutters.getFirst();
        boolean late = timeIsUp.getAsBoolean();
        while (cutters.size() > 1
                && (late
                        || cutters.stream()
                                        .mapToLong(one -> one.readings + one.entries.size())
                                        .sum()
                                > first.maxReadings)) {
            ExcerptCutter last = cutters.removeLast();
            last.scan.stop();
            last.entries.clear();
        }
        if (late && !first.scan.hasEnded()) {
            first.stop("reading the recording took too long");
        }
    }

    private Excerpt excerpt() {
        String cluster = scope.alert().cluster();
        if (inSpan) {
            entries.add(new RecordingEntry.Tick(0, to));
        }
        return header == null
                ? Excerpt.empty(cluster, from, to, "the recording has nothing of this cluster at that time")
                : new Excerpt(scope.narrowed(header), cluster, from, to, entries);
    }

    private void take(RecordingEntry entry) {
        Instant at = entry.at();
        reached = at;
        if (entry instanceof RecordingEntry.Opened opened) {
            open(opened);
        } else if (entry instanceof RecordingEntry.Gap gap) {
            entries.add(new RecordingEntry.Gap(0, at, 0, 0, gap.reason()));
            inSpan = false;
        } else if (inSpan && entry instanceof RecordingEntry.Put put) {
            put(put);
        } else if (inSpan && entry instanceof RecordingEntry.Command command) {
            entries.add(new RecordingEntry.Command(0, at, command.cluster(), command.body(), command.key()));
        } else if (inSpan && entry instanceof RecordingEntry.Reconfigured change) {
            entries.add(new RecordingEntry.Reconfigured(0, at, change.cluster(), change.settings()));
        } else if (inSpan && !at.isBefore(lastTick.plus(BETWEEN_TICKS))) {
            entries.add(new RecordingEntry.Tick(0, at));
            lastTick = at;
        }
    }

    private void open(RecordingEntry.Opened opened) {
        boolean tooEarly = !opened.at().isAfter(from);
        if (tooEarly || readings > maxReadings / 3 && isBeforeTheAlert(opened.at())) {
            entries.clear();
            readings = 0;
            inSpan = false;
            if (!tooEarly) {
                entries.add(new RecordingEntry.Gap(0, from, 0, 0, tooMany()));
            }
        }
        if (!inSpan) {
            header = header == null ? scan.header() : header;
            RecordingEntry.Opened narrowed = scope.narrowed(opened);
            entries.add(narrowed);
            readings += narrowed.readings().size();
            inSpan = true;
        }
    }

    private boolean isBeforeTheAlert(Instant at) {
        return at.isBefore(scope.alert().since());
    }

    private void put(RecordingEntry.Put put) {
        List<Telemetry> batch = put.batch().stream().filter(scope::includes).toList();
        readings += batch.size();
        if (readings <= maxReadings) {
            if (!batch.isEmpty()) {
                entries.add(new RecordingEntry.Put(0, put.at(), put.cluster(), batch));
            }
        } else if (isBeforeTheAlert(put.at())) {
            // a later state may still begin an excerpt that reaches the alert
            endSpan(tooMany());
        } else {
            stop(tooMany());
        }
    }

    private String tooMany() {
        return "there are more than " + maxReadings + " readings behind the alert";
    }

    private void stop(String reason) {
        if (!stopped) {
            stopped = true;
            endSpan(reason);
            scan.stop();
        }
    }

    private void endSpan(String reason) {
        entries.add(new RecordingEntry.Gap(0, reached == null ? from : reached, 0, 0, reason));
        inSpan = false;
    }
}

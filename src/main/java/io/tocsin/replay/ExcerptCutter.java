package io.tocsin.replay;

import io.tocsin.model.Limit;
import io.tocsin.model.Telemetry;
import io.tocsin.record.ClusterScan;
import io.tocsin.record.Excerpt;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingFolder;
import io.tocsin.record.RecordingHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Cuts the readings behind an alert out of the recording of this member. If they are too many, it gives up the time before the alert
 * first, and then its end. For one alert. Blocks.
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
    private final long maxReadings;
    private final List<RecordingEntry> entries = new ArrayList<>();
    private ClusterScan scan;
    private RecordingHeader header;
    private boolean inSpan;
    private boolean stopped;
    private long readings;
    private Instant lastTick = Instant.MIN;
    private Instant reached;

    private ExcerptCutter(AlertScope scope, Instant from, long maxReadings) {
        this.scope = scope;
        this.from = from;
        this.maxReadings = maxReadings;
    }

    /** The most readings of an excerpt in this process. */
    static long maxReadings() {
        return Math.min(MAX_READINGS, (Runtime.getRuntime().maxMemory() >> 20) * MAX_READINGS_PER_MB);
    }

    /**
     * What the recording has of a time.
     *
     * @param timeIsUp ends the excerpt with a gap
     */
    static Excerpt cut(
            LocalRecording recording,
            AlertScope scope,
            Instant from,
            Instant to,
            long maxReadings,
            BooleanSupplier timeIsUp)
            throws IOException {
        String cluster = scope.alert().cluster();
        List<Path> files = recording.filesUntil(to);
        if (RecordingFolder.covering(files, to) < 0) {
            String off = files.isEmpty() ? recording.whyNotRecording() : null;
            return Excerpt.empty(cluster, from, to, off == null ? Excerpt.BEFORE_THE_RECORDING : off);
        }
        ExcerptCutter cutter = new ExcerptCutter(scope, from, maxReadings);
        cutter.scan = new ClusterScan(cluster, to, cutter::take, () -> {
            if (timeIsUp.getAsBoolean()) {
                cutter.stop("reading the recording took too long");
            }
        });
        cutter.scan.onlyMetricsOf(scope::mayInclude);
        // the state with which a file begins comes a moment after its first entry
        int first = RecordingFolder.covering(files, from.minusSeconds(5));
        cutter.scan.read(files.subList(Math.max(0, first), files.size()));
        if (cutter.inSpan) {
            cutter.entries.add(new RecordingEntry.Tick(0, to));
        }
        if (cutter.header == null) {
            return Excerpt.empty(cluster, from, to, "the recording has nothing of this cluster at that time");
        }
        return new Excerpt(scope.narrowed(cutter.header), cluster, from, to, cutter.entries);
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

package io.tocsin.collect.push;

import io.tocsin.bus.Decoded;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.bus.Rejected;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.collect.RequestBudget;
import io.tocsin.collect.TelemetryIntake;
import io.tocsin.collect.metrics.MetricSeries;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.model.Telemetry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The samples of one request: turns them into telemetry and counts what is taken and refused. A reading counts as fresh for
 * three intervals of its series. Not thread-safe.
 */
final class PushedSamples {
    /** Times to live in seconds; the shortest one counts that covers three intervals. */
    private static final int[] TTLS = {60, 120, 300, 900, 3600, 14_400, 86_400};

    /** The interval of a series that reports for the first time: Prometheus, too, waits five minutes for the next sample. */
    private static final long UNKNOWN_INTERVAL_MS = 100_000;

    /** How long a timestamp may stay the same; longer than senders keep a backlog. */
    private static final Duration OLDEST = Duration.ofDays(7);

    /** An earlier timestamp is of a clock that was never set, or in seconds; it tells no age. Milliseconds since 1970. */
    private static final long EARLIEST_SET =
            Instant.parse("2001-01-01T00:00:00Z").toEpochMilli();

    /** What a reading or a refusal takes beside its text. */
    private static final int SAMPLE_BYTES = 100;

    /** Labels of more bytes may be thousands, each of which takes about so many times its bytes once it is decoded. */
    private static final int LONG_LABELS = 8 * 1024;

    private static final int DECODED_LABELS = 16;

    private final MetricsMapper mapper;
    private final Instant receivedAt;
    private final long latest;
    private final int most;
    private final RequestBudget budget;
    private final SampleBatch[] batches = new SampleBatch[TTLS.length];
    private final List<Telemetry> gone = new ArrayList<>();
    private final List<Rejected> rejected = new ArrayList<>();
    private final PushedScrapes scrapes;
    private int taken;
    private int histograms;
    private int exemplars;

    /**
     * For one request.
     *
     * @param most the most samples that it may have
     */
    PushedSamples(MetricsMapper mapper, Instant receivedAt, int most, RequestBudget budget) {
        this.budget = budget;
        this.mapper = mapper;
        this.receivedAt = receivedAt;
        this.latest = receivedAt.plus(TelemetryJson.MAX_AHEAD).toEpochMilli();
        this.most = most;
        this.scrapes = new PushedScrapes(receivedAt);
    }

    /** For what decoders allocate. */
    RequestBudget budget() {
        return budget;
    }

    /** Spends what it takes to decode labels of so many bytes, if that is worth counting. */
    void spendOnLabels(int bytes) {
        if (bytes > LONG_LABELS) {
            budget.spend((long) DECODED_LABELS * bytes);
        }
    }

    /** Adds a sample, with its timestamp in milliseconds since 1970; 0 if it has none. */
    void add(KnownSeries found, double value, long timestamp) {
        KnownSeries series = settled(found, timestamp);
        if (accepts(series, timestamp)) {
            batch(series, timestamp).add(series.series(), value, timestamp);
            scrapes.add(series, value, timeMs(timestamp));
            // a sender's clock may be ahead, and be set back
            long at = Math.min(timeMs(timestamp), receivedAt.toEpochMilli());
            if (series.up() != null) {
                gone.addAll(series.up().take(value, at, receivedAt));
            }
        }
    }

    /** Adds the increase of a counter between two instants. */
    void addIncrease(KnownSeries found, double increase, long since, long timestamp) {
        KnownSeries series = settled(found, timestamp);
        if (accepts(series, timestamp)) {
            batch(series, timestamp).addIncrease(series.series(), increase, since, timestamp);
        }
    }

    /** Adds a histogram, as {@link SampleBatch#addHistogram} takes it. */
    void addHistogram(
            KnownSeries found, double[] bounds, long[] cumulativeCounts, double sum, long timestamp, boolean delta) {
        KnownSeries series = settled(found, timestamp);
        // a histogram keeps the counts of two samples
        if (series != null && !found.keep(2 * Long.BYTES * cumulativeCounts.length)) {
            refuse(TelemetryIntake.TOO_MANY_SERIES);
        } else if (accepts(series, timestamp)) {
            taken--;
            histograms++;
            series.present(timeMs(timestamp));
            batch(series, timestamp).addHistogram(series.series(), bounds, cumulativeCounts, sum, timestamp, delta);
        }
    }

    /** Counts an exemplar. Nothing uses it, but a sender takes one that is not counted for a failure. */
    void addExemplar() {
        exemplars++;
    }

    private KnownSeries settled(KnownSeries found, long timestamp) {
        budget.spend(SAMPLE_BYTES + found.sampleBytes());
        return found.settled(receivedAt.toEpochMilli(), timeMs(timestamp));
    }

    /** @param series null while it waits for its target; its sample then gives no reading, as the first one of a counter does */
    private boolean accepts(KnownSeries series, long timestamp) {
        if (series == null) {
            count();
            taken++;
            return false;
        }
        if (series.fault() != null) {
            refuse(series.fault());
            return false;
        }
        if (timestamp < 0 || timestamp > latest) {
            refuse("timestamp: expected milliseconds since 1970, at most 100 years ahead, found " + timestamp);
            return false;
        }
        if (isOld(series.series(), timestamp)) {
            refuse("timestamp: expected one at most " + OLDEST.toDays() + " days back, found "
                    + Instant.ofEpochSecond(timestamp / 1000));
            return false;
        }
        count();
        taken++;
        return true;
    }

    private boolean isOld(MetricSeries series, long timestamp) {
        long now = receivedAt.toEpochMilli();
        return timestamp >= EARLIEST_SET
                && now - timestamp > OLDEST.toMillis()
                && !series.ignored()
                && series.isOld(timestamp, now, OLDEST);
    }

    /** Refuses a sample. */
    void refuse(String fault) {
        budget.spend(SAMPLE_BYTES + fault.length());
        count();
        rejected.add(new Rejected(rejected.size(), fault));
    }

    private void count() {
        if (taken + histograms + rejected.size() >= most) {
            throw new InvalidMessage(
                    "the request has more than " + most + " samples, the most allowed (collect.push.max_samples)");
        }
    }

    /** The time of a sample, milliseconds since 1970: its timestamp or, without one, when it was received. */
    private long timeMs(long timestamp) {
        return timestamp == 0 ? receivedAt.toEpochMilli() : timestamp;
    }

    private SampleBatch batch(KnownSeries series, long timestamp) {
        series.arrived(receivedAt.toEpochMilli());
        long interval = series.intervalAt(timeMs(timestamp));
        // a series ends four intervals after its last sample, and a node that Kubernetes has removed must not fall
        // silent before
        int intervals = series.series().describesKubernetesNode() ? 6 : 3;
        long needed = intervals * (interval == 0 ? UNKNOWN_INTERVAL_MS : interval);
        int i = 0;
        while (i < TTLS.length - 1 && needed > TTLS[i] * 1000L) {
            i++;
        }
        if (batches[i] == null) {
            batches[i] = mapper.batch(receivedAt, Duration.ofSeconds(TTLS[i]));
        }
        return batches[i];
    }

    /** The telemetry of all samples, and a text for each that was refused. Call it once, after the last sample. */
    Decoded decoded() {
        List<Telemetry> telemetry = List.of();
        for (SampleBatch batch : batches) {
            if (batch != null) {
                List<Telemetry> part = batch.telemetry();
                if (telemetry.isEmpty()) {
                    telemetry = part;
                } else {
                    telemetry = new ArrayList<>(telemetry);
                    telemetry.addAll(part);
                }
            }
        }
        gone.addAll(scrapes.finish());
        if (!gone.isEmpty()) {
            telemetry = new ArrayList<>(telemetry);
            telemetry.addAll(gone);
        }
        return new Decoded(telemetry, rejected);
    }

    /** The result after the telemetry was evaluated; some of it may have been refused then. */
    PushResult result(Decoded evaluated) {
        int late = evaluated.rejected().size() - rejected.size();
        // samples without readings, such as the first ones of counters, are taken even if all telemetry was refused
        boolean allRefused = late > 0 && evaluated.accepted().isEmpty();
        return new PushResult(Math.max(0, taken - late), allRefused ? 0 : histograms, exemplars, evaluated.rejected());
    }

    /** Notes that its telemetry was not evaluated. */
    void failed() {
        scrapes.undelivered();
    }
}

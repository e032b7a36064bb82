package io.tocsin.record;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.files.PrivateFiles;
import io.tocsin.platform.log.LogFamily;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the entries of all lanes to files, on a thread of its own. Lanes never wait for the disk: what exceeds the bounded
 * queue is dropped and replaced by a {@link RecordingEntry.Gap}. After a disk failure, a new file is tried every 10 s.
 *
 * <p>A file begins at each quarter of an hour, by the time of the entries, and when the last one is full. When the disk runs short,
 * the oldest files are deleted; if that is not enough, nothing is recorded until there is room again.
 */
public final class Recorder implements AutoCloseable {
    static final String QUEUE_FULL = "too many readings waited for the disk";
    static final String DISK_FAILED = "the disk failed";
    static final String DISK_FULL = "the disk was nearly full";

    private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);

    @Limit("readings that wait to be recorded")
    private static final int MAX_QUEUED = 200_000;

    @Limit("minutes of one recording file")
    private static final int FILE_MINUTES = 15;

    /** So much room ends a pause, so that it does not begin again at once. */
    private static final long ROOM_TO_RESUME = 8 << 20;

    /** A lane ticks once a second, and its tick is flushed within another, or sooner if it is awaited. */
    private static final long MAX_WRITE_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(2500);

    private static final long FLUSH_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long MAX_CLOSE_MS = 4000;

    private final RecordingSettings settings;
    private final LinkedBlockingQueue<RecordingEntry> queue = new LinkedBlockingQueue<>();
    /** The weight of the queue, in readings. */
    private final AtomicInteger queued = new AtomicInteger();
    /** Increases with each new file and each gap; lanes then record their state. */
    private final AtomicInteger snapshotGeneration = new AtomicInteger();

    private final int maxQueued;
    private final LongSupplier room;
    private final MeterRegistry registry;
    private final Counter readings;
    private final Counter bytes;
    private final Thread thread = new Thread(this::run, "recorder");
    private RecordingHeader header;
    /** Null while the disk fails. */
    private RecordingFileWriter file;

    private long flushedAtNanos;
    private long failedAtNanos;
    /** The bytes of the file that are counted already. */
    private long countedBytes;

    private RecordingEntry.Gap lostToDisk;
    private volatile boolean closing;

    /** The quarter of an hour of the current file, counted from 1970. */
    private long quarter;

    /** By lane, the time of its last entry. */
    private final Map<Integer, Instant> written = new HashMap<>();

    /** All entries before this instant can be read. */
    private volatile Instant flushedUntil = Instant.MIN;

    /** Somebody waits for the entries up to this instant; null if nobody does. */
    private volatile Instant awaited;

    /** Why there is no file: {@link #DISK_FAILED} or {@link #DISK_FULL}. */
    private String outage = DISK_FAILED;

    private volatile String problem;

    private Recorder(
            RecordingSettings settings,
            RecordingHeader header,
            MeterRegistry registry,
            int maxQueued,
            LongSupplier room) {
        this.room = room;
        this.quarter = quarter(header.recording());
        this.settings = settings;
        this.header = header;
        this.registry = registry;
        this.maxQueued = maxQueued;
        this.readings = registry.counter("tocsin_recording_readings_total");
        this.bytes = registry.counter("tocsin_recording_bytes_total");
        Gauge.builder("tocsin_recording_waiting", queued, Number::doubleValue)
                .description("Readings that wait to be recorded")
                .register(registry);
    }

    /**
     * Starts a recording.
     *
     * @param header the header of its first file
     * @throws IOException if the first file cannot be written
     */
    public static Recorder start(RecordingSettings settings, RecordingHeader header, MeterRegistry registry)
            throws IOException {
        return start(settings, header, registry, MAX_QUEUED);
    }

    static Recorder start(RecordingSettings settings, RecordingHeader header, MeterRegistry registry, int maxQueued)
            throws IOException {
        return start(settings, header, registry, maxQueued, () -> RecordingFolder.room(settings.folder()));
    }

    /** @param room as {@link RecordingFolder#room} */
    static Recorder start(
            RecordingSettings settings,
            RecordingHeader header,
            MeterRegistry registry,
            int maxQueued,
            LongSupplier room)
            throws IOException {
        Recorder recorder = new Recorder(settings, header, registry, maxQueued, room);
        PrivateFiles.createFolder(settings.folder());
        if (recorder.makeRoom(0)) {
            recorder.openFile();
        } else {
            recorder.pause();
        }
        recorder.thread.setDaemon(true);
        recorder.thread.start();
        return recorder;
    }

    /** The recording of one lane. */
    public LaneRecording lane(int lane) {
        return new LaneRecording(lane);
    }

    /** The current file; null while the disk fails. */
    public synchronized Path file() {
        return file == null ? null : file.path();
    }

    /** Why nothing is recorded at present, for people; null if all is well. */
    public String problem() {
        return problem;
    }

    /** Waits until the entries up to an instant of the past can be read, for less than three seconds. */
    public void awaitWritten(Instant until) {
        long end = System.nanoTime() + MAX_WRITE_WAIT_NANOS;
        awaited = until;
        while (!flushedUntil.isAfter(until) && problem == null && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(FLUSH_NANOS / 50);
        }
        awaited = null;
    }

    private static long quarter(Instant at) {
        return Math.floorDiv(at.getEpochSecond(), 60L * FILE_MINUTES);
    }

    private boolean offer(RecordingEntry entry) {
        int weight = entry.weight();
        // an entry that exceeds the limit by itself may wait alone
        if (queued.addAndGet(weight) > maxQueued && queued.get() > weight || closing) {
            queued.addAndGet(-weight);
            return false;
        }
        return queue.offer(entry);
    }

    private void run() {
        flushedAtNanos = System.nanoTime();
        while (!closing || !queue.isEmpty()) {
            try {
                RecordingEntry entry = queue.poll(FLUSH_NANOS / 4, TimeUnit.NANOSECONDS);
                if (entry != null) {
                    queued.addAndGet(-entry.weight());
                }
                process(entry);
            } catch (InterruptedException interrupted) {
                break;
            }
        }
        endFile();
    }

    /** Writes an entry, if there is one, and does what is due: reopen after a failure, flush, begin the next file. */
    private synchronized void process(RecordingEntry entry) {
        try {
            if (file == null && (closing || System.nanoTime() - failedAtNanos > RETRY_NANOS)) {
                reopen();
            }
            if (entry != null) {
                beginQuarter(quarter(entry.at()));
                write(entry);
            }
            if (file != null && (System.nanoTime() - flushedAtNanos > FLUSH_NANOS || hasWhatIsAwaited())) {
                file.flush();
                flushedAtNanos = System.nanoTime();
                flushedUntil = writtenUntil();
                countBytes();
                if (!makeRoom(0)) {
                    pause();
                }
            }
            if (file != null
                    && (file.sizeWithoutState() >= (long) settings.fileMb() << 20 || file.hasTooManySeries())) {
                nextFile();
                snapshotGeneration.incrementAndGet();
            }
        } catch (IOException | RuntimeException failure) {
            // also of an entry that cannot be encoded, so that the next file has the later ones
            closeFailedFile(failure);
        }
    }

    private Instant writtenUntil() {
        return written.values().stream().min(Instant::compareTo).orElse(Instant.MIN);
    }

    private boolean hasWhatIsAwaited() {
        Instant until = awaited;
        return until != null && !flushedUntil.isAfter(until) && writtenUntil().isAfter(until);
    }

    /** Each lane sees for itself that a quarter has begun, and records its state. Another lane may still be in the one before. */
    private void beginQuarter(long next) throws IOException {
        if (next > quarter || next < quarter - 1) {
            quarter = next;
            if (file != null) {
                nextFile();
            }
        }
    }

    private void nextFile() throws IOException {
        file.end();
        countBytes();
        file.close();
        header = header.next();
        openFile();
    }

    /** Deletes the oldest files while the disk has less room than wanted; whether it has enough now. */
    private boolean makeRoom(long wanted) throws IOException {
        long free = room.getAsLong();
        if (free >= wanted) {
            return true;
        }
        long used = RecordingFolder.bytes(RecordingFolder.files(settings.folder()));
        if (used < wanted - free) {
            // something else fills the disk, and the past would be lost without curing that
            return false;
        }
        countDeleted(
                DISK_FULL,
                RecordingFolder.trim(settings.folder(), file == null ? null : file.path(), used - (wanted - free)));
        return room.getAsLong() >= wanted;
    }

    private void pause() {
        endFile();
        outage = DISK_FULL;
        failedAtNanos = System.nanoTime();
        problem = "nothing is recorded, as the disk of "
                + Text.clean(settings.folder().toString())
                + " is nearly full; free some space, or set telemetry.record_dir to another disk";
        LOG.warn(LogFamily.FAILURE, "❌ {}", problem);
    }

    private void write(RecordingEntry entry) throws IOException {
        long size = readings(entry);
        if (file == null) {
            countDropped(outage, size);
            lostToDisk = RecordingEntry.Gap.add(lostToDisk, entry.lane(), entry, outage);
            return;
        }
        if (entry instanceof RecordingEntry.Gap) {
            snapshotGeneration.incrementAndGet();
        }
        file.write(entry);
        written.put(entry.lane(), entry.at());
        readings.increment(size);
    }

    private static long readings(RecordingEntry entry) {
        return entry instanceof RecordingEntry.Put put ? put.batch().size() : 0;
    }

    private void countDropped(String reason, long lostReadings) {
        registry.counter("tocsin_recording_dropped_total", "reason", reason).increment(Math.max(1, lostReadings));
    }

    private void countBytes() {
        bytes.increment(file.size() - countedBytes);
        countedBytes = file.size();
    }

    private synchronized void openFile() throws IOException {
        file = new RecordingFileWriter(
                RecordingFolder.file(settings.folder(), header.recording(), header.number()), header);
        countedBytes = 0;
        long allowed = ((long) settings.totalMb() << 20) - RecordingFolder.bytes(KeptExcerpts.files(settings));
        countDeleted(
                "more than telemetry.record_total_mb", RecordingFolder.trim(settings.folder(), file.path(), allowed));
    }

    private void countDeleted(String reason, int files) {
        if (files > 0) {
            registry.counter("tocsin_recording_files_deleted_total", "reason", reason)
                    .increment(files);
        }
    }

    private void reopen() throws IOException {
        failedAtNanos = System.nanoTime();
        PrivateFiles.createFolder(settings.folder());
        if (!makeRoom(ROOM_TO_RESUME)) {
            return;
        }
        header = header.next();
        openFile();
        snapshotGeneration.incrementAndGet();
        problem = null;
        LOG.info(
                LogFamily.SUCCESS,
                "★ recording continues in {}",
                Text.clean(file.path().toString()));
        if (lostToDisk != null) {
            file.write(lostToDisk);
            lostToDisk = null;
        }
    }

    private void closeFailedFile(Exception failure) {
        outage = DISK_FAILED;
        problem = "nothing is recorded, as " + Text.clean(settings.folder().toString()) + " cannot be written: "
                + Text.clean(String.valueOf(failure.getMessage()));
        if (file != null) {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ recording to {} failed: {}; telemetry is not recorded until a new file can be written",
                    Text.clean(file.path().toString()),
                    Text.clean(String.valueOf(failure)));
            try {
                file.close();
            } catch (IOException again) {
                LOG.debug("closing the file failed too", again);
            }
        }
        file = null;
        failedAtNanos = System.nanoTime();
    }

    private synchronized void endFile() {
        try {
            if (file != null) {
                file.end();
                countBytes();
                file.close();
            }
        } catch (IOException failure) {
            closeFailedFile(failure);
        }
        file = null;
    }

    /** Writes the queued entries, for a few seconds at most, and ends the file. */
    @Override
    public void close() {
        closing = true;
        try {
            thread.join(MAX_CLOSE_MS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** The recording of one lane. Used only on the lane's thread; never blocks. */
    public final class LaneRecording {
        private final int lane;
        private int generation = snapshotGeneration.get();
        /** What was dropped since the last entry; recorded before the next one. */
        private RecordingEntry.Gap gap;

        /** The quarter of an hour of its last entry; null before the first. */
        private Long lastQuarter;

        private boolean inNewQuarter;

        private LaneRecording(int lane) {
            this.lane = lane;
        }

        public int lane() {
            return lane;
        }

        /**
         * Whether a file has begun or entries were lost since the last call. The lane then records the state of its
         * monitors, so that replay can start there.
         */
        public boolean needsSnapshots() {
            int current = snapshotGeneration.get();
            boolean needed = current != generation || inNewQuarter;
            generation = current;
            inNewQuarter = false;
            return needed;
        }

        /** Whether the next call of {@link #needsSnapshots} will say yes. */
        public boolean awaitsSnapshots() {
            return inNewQuarter || snapshotGeneration.get() != generation;
        }

        /** Counts trends, windows and totals that a snapshot lacks, as there are too many. */
        public void stateLeftOut(int entries) {
            registry.counter("tocsin_recording_state_left_out_total").increment(entries);
        }

        /** Queues an entry, or drops and counts it if the queue is full. */
        public void add(RecordingEntry entry) {
            long present = quarter(entry.at());
            if (lastQuarter == null || lastQuarter != present) {
                inNewQuarter = lastQuarter != null;
                lastQuarter = present;
            }
            if (gap != null && offer(gap)) {
                gap = null;
            }
            if (gap != null || !offer(entry)) {
                countDropped(QUEUE_FULL, readings(entry));
                gap = RecordingEntry.Gap.add(gap, lane, entry, QUEUE_FULL);
            }
        }
    }
}

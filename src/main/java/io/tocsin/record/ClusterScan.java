package io.tocsin.record;

import io.tocsin.platform.files.FileErrors;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reads the entries of one cluster from successive files, up to an instant. What it passes on is a sequence of unbroken spans. Each
 * begins with an {@link RecordingEntry.Opened}. It ends with a {@link RecordingEntry.Gap} that has its last instant and the reason,
 * whether the cluster was closed, entries were lost, or a file is missing, cut off or damaged. Only a span that reaches the instant
 * has no such end. A further gap between spans has a better reason.
 */
public final class ClusterScan {
    /** How far beyond the instant it looks for the end of a gap. */
    private static final Duration LOOK_AHEAD = Duration.ofMinutes(2);

    private final String cluster;
    private final Instant until;
    private final Consumer<RecordingEntry> consumer;
    private final Runnable afterFrame;
    private BiPredicate<String, String> isRead = (node, name) -> true;
    private Predicate<String> wantsNode = node -> true;
    private RecordingHeader header;
    private boolean lastFileComplete;

    /** The last instant of the present span; null between spans. */
    private Instant reached;

    private int lane;
    private Instant lastEntry;
    private Instant firstBeyond;
    private Instant resumesAt;
    private boolean done;

    /**
     * For one pass.
     *
     * @param afterFrame may throw to end a scan that takes too long
     */
    public ClusterScan(String cluster, Instant until, Consumer<RecordingEntry> consumer, Runnable afterFrame) {
        this.cluster = cluster;
        this.until = until;
        this.consumer = consumer;
        this.afterFrame = afterFrame;
    }

    /**
     * Leaves out nearly all series of exporters that no rule reads. Enough remain for nodes to keep their labels and signs of life.
     *
     * @param isRead whether a rule reads a metric, given its node, which may be null, and its name
     */
    public void skipUnread(BiPredicate<String, String> isRead) {
        this.isRead = isRead;
    }

    /**
     * Leaves out the plain metrics of other nodes, but for results of queries, without decoding them. They are most of the recording of a large cluster.
     *
     * @param nodes whether the metrics of a node are wanted; it is given null for a metric without a node
     */
    public void onlyMetricsOf(Predicate<String> nodes) {
        wantsNode = nodes;
    }

    /** Reads files, oldest first, as far as needed. */
    public void read(List<Path> files) {
        readTogether(List.of(this), files);
    }

    /** The same for several scans, in one pass. Each is also given the metrics that only another one wants. */
    public static void readTogether(List<ClusterScan> scans, List<Path> files) {
        List<ClusterScan> running = new ArrayList<>(scans);
        for (int i = 0; i < files.size() && anyRuns(running); i++) {
            read(running, files.get(i));
        }
        for (ClusterScan scan : running) {
            if (scan.reached != null && scan.reached.isBefore(scan.until)) {
                scan.interrupt(Excerpt.AFTER_THE_RECORDING);
            }
        }
    }

    /** Removes the scans that have ended. */
    private static boolean anyRuns(List<ClusterScan> scans) {
        scans.removeIf(scan -> scan.done);
        return !scans.isEmpty();
    }

    /** Ends the scan after the present entry. */
    public void stop() {
        done = true;
    }

    /** Whether it has reached its instant, or was stopped. */
    public boolean hasEnded() {
        return done;
    }

    /** The header of the file of the present entry. */
    public RecordingHeader header() {
        return header;
    }

    /** When the next span begins, if the instant is in a gap; null if that is not known. */
    public Instant resumesAt() {
        return resumesAt;
    }

    private static void read(List<ClusterScan> scans, Path file) {
        String failure;
        try (RecordingFileReader reader = new RecordingFileReader(file)) {
            reader.skipUnread((node, name) -> scans.stream().anyMatch(scan -> scan.isRead.test(node, name)));
            reader.onlyMetricsOf(node -> scans.stream().anyMatch(scan -> scan.wantsNode.test(node)));
            scans.forEach(scan -> scan.begin(reader.header()));
            for (List<RecordingEntry> frame = reader.next();
                    frame != null;
                    frame = anyRuns(scans) ? reader.next() : null) {
                for (ClusterScan scan : scans) {
                    scan.take(frame);
                }
            }
            scans.forEach(scan -> scan.lastFileComplete = reader.complete());
            return;
        } catch (NoSuchFileException deleted) {
            failure = " was deleted";
        } catch (IOException fault) {
            failure = " cannot be read: " + FileErrors.reason(fault);
        } catch (RecordingException fault) {
            failure = fault.isEmpty() ? " is empty" : " is damaged, or of a newer version";
        }
        for (ClusterScan scan : scans) {
            scan.unreadable("the file " + file.getFileName() + failure);
        }
    }

    private void take(List<RecordingEntry> frame) {
        for (int i = 0; i < frame.size() && !done; i++) {
            take(frame.get(i));
        }
        afterFrame.run();
    }

    private void unreadable(String reason) {
        if (reached == null && lastEntry != null && !lastEntry.isAfter(until)) {
            consumer.accept(new RecordingEntry.Gap(lane, lastEntry, 0, 0, reason));
        }
        interrupt(reason);
    }

    private void begin(RecordingHeader next) {
        if (header != null && !header.recording().equals(next.recording())) {
            interrupt("Tocsin was not running, or did not record");
        } else if (header != null && !lastFileComplete) {
            interrupt(Recorder.DISK_FAILED);
        } else if (header != null && next.number() != header.number() + 1) {
            interrupt("a file is missing");
        }
        header = next;
    }

    private void take(RecordingEntry entry) {
        lastEntry = entry.at();
        boolean beyond = entry.at().isAfter(until);
        if (entry instanceof RecordingEntry.Gap gap) {
            if (reached != null && (gap.ofAllLanes() || gap.lane() == lane)) {
                done = beyond && gap.lane() == lane;
                interrupt(gap.reason());
            } else if (reached == null && gap.ofAllLanes() && !beyond) {
                consumer.accept(new RecordingEntry.Gap(lane, gap.at(), 0, 0, gap.reason()));
            }
        } else if (entry instanceof RecordingEntry.Opened opened && cluster.equals(opened.cluster())) {
            open(opened, beyond);
        } else if (reached == null) {
            firstBeyond = firstBeyond == null && beyond ? entry.at() : firstBeyond;
            done = beyond && entry.at().isAfter(firstBeyond.plus(LOOK_AHEAD));
        } else if (entry.lane() == lane && (entry.cluster() == null || cluster.equals(entry.cluster()))) {
            done = beyond;
            if (!beyond) {
                pass(entry);
            }
        }
    }

    private void open(RecordingEntry.Opened opened, boolean beyond) {
        if (!opened.continued()) {
            interrupt("the cluster was restored");
        }
        if (beyond) {
            resumesAt = reached == null ? opened.at() : null;
            done = true;
        } else if (!done) {
            lane = opened.lane();
            reached = opened.at();
            consumer.accept(opened);
        }
    }

    private void pass(RecordingEntry entry) {
        reached = entry.at().isAfter(reached) ? entry.at() : reached;
        if (entry instanceof RecordingEntry.Closed) {
            interrupt("Tocsin was stopped, or another member had the cluster");
        } else {
            consumer.accept(entry);
        }
    }

    private void interrupt(String reason) {
        if (done || reached == null) {
            return;
        }
        if (reached.isBefore(until)) {
            consumer.accept(new RecordingEntry.Gap(lane, reached, 0, 0, reason));
            reached = null;
        } else {
            done = true;
        }
    }
}

package io.tocsin.cli.rules.replay;

import io.tocsin.model.Limit;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.platform.files.FileText;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingException;
import io.tocsin.record.RecordingFileReader;
import io.tocsin.record.RecordingFolder;
import io.tocsin.record.RecordingHeader;
import io.tocsin.replay.EntryBatch;
import io.tocsin.store.ClusterSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Opens the input of a replay: recordings, or CSV files and responses of Prometheus, recognized by their first bytes. */
final class InputFiles {
    private static final int BYTES_TO_RECOGNIZE = 4096;
    private static final int LINES_TO_RECOGNIZE = 5;

    private enum Format {
        RECORDING,
        PROMETHEUS,
        CSV
    }

    private InputFiles() {}

    /**
     * Opens all files as one input.
     *
     * @param paths files, or folders of recordings
     * @param receivers the configured receivers, for files that do not record them
     * @throws ReplayFault if a file is not valid
     */
    static EntrySource open(List<Path> paths, Set<String> receivers) throws IOException {
        return open(paths, receivers, any -> true);
    }

    /** The same, where a recording may skip most series of the metrics that are not read. */
    static EntrySource open(List<Path> paths, Set<String> receivers, Predicate<String> isRead) throws IOException {
        Set<Path> files = new TreeSet<>();
        List<String> notes = new ArrayList<>();
        for (Path path : paths) {
            if (Files.isDirectory(path)) {
                files.addAll(recordings(path, notes));
            } else if (!Files.exists(path)) {
                throw new ReplayFault(name(path) + ": no such file or folder");
            } else {
                files.add(path);
            }
        }
        List<Path> recordings = new ArrayList<>();
        List<Path> others = new ArrayList<>();
        ImportedMessages imported = new ImportedMessages();
        for (Path file : files) {
            Format format = format(file);
            (format == Format.RECORDING ? recordings : others).add(file);
            if (format == Format.PROMETHEUS) {
                PrometheusImport.read(file, imported);
            } else if (format == Format.CSV) {
                CsvImport.read(file, imported);
            }
        }
        if (!recordings.isEmpty() && !others.isEmpty()) {
            throw new ReplayFault(name(others.get(0)) + ": is not a recording, but " + name(recordings.get(0))
                    + " is one; replay them separately");
        }
        return recordings.isEmpty()
                ? new ImportSource(imported, receivers)
                : new RecordingSource(recordings, notes, isRead);
    }

    /** The files of a folder, without those that have no entries, as after a full disk. */
    private static List<Path> recordings(Path folder, List<String> notes) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path file : RecordingFolder.files(folder)) {
            try (RecordingFileReader reader = new RecordingFileReader(file)) {
                found.add(reader.path());
            } catch (RecordingException fault) {
                if (!fault.isEmpty()) {
                    throw fault;
                }
                notes.add(fault.getMessage());
            }
        }
        if (found.isEmpty()) {
            throw new ReplayFault(name(folder) + ": contains no recording; recordings end in .tocsin and are written"
                    + " while telemetry.record is true"
                    + (notes.isEmpty() ? "" : "; " + String.join("; ", notes)));
        }
        return found;
    }

    private static Format format(Path file) throws IOException {
        byte[] begin;
        try (InputStream in = Files.newInputStream(file)) {
            begin = in.readNBytes(BYTES_TO_RECOGNIZE);
        }
        if (RecordingFileReader.isRecording(begin)) {
            return Format.RECORDING;
        }
        String text = FileText.beginning(begin).strip();
        if (text.startsWith("{")) {
            return Format.PROMETHEUS;
        }
        // the first lines may be empty, or name the separator
        boolean hasHeader = text.lines()
                .limit(LINES_TO_RECOGNIZE)
                .map(line -> line.toLowerCase(Locale.ROOT))
                .anyMatch(line -> line.contains("timestamp") && line.matches("(?>.*?[,;\t|]).*"));
        if (hasHeader) {
            return Format.CSV;
        }
        throw new ReplayFault(name(file) + ": is "
                + (begin.length == 0 ? "empty" : "neither a recording nor CSV nor a response of Prometheus")
                + "; allowed: a file that telemetry.record wrote (.tocsin), CSV whose first line names columns with"
                + " timestamp, type and node, or the JSON of Prometheus' query_range");
    }

    /** A path as shown in messages. */
    static String name(Path path) {
        return Text.clean(path.toString());
    }

    /** Imported messages as if they had been recorded: received at their own time, with a tick every second. */
    private static final class ImportSource implements EntrySource {
        private static final Duration STALE_AFTER = Duration.ofHours(24);
        private static final Duration TTL = Duration.ofSeconds(60);
        private static final int MAX_SERIES = 10_000_000;
        private static final int MAX_ENTRIES = 4096;
        private static final int MAX_MESSAGES_PER_ENTRY = 10_000;

        /** Each second takes a tick, also without readings. */
        @Limit("days without readings in a replay from CSV or Prometheus")
        private static final int MAX_DAYS_WITHOUT_READINGS = 366;

        private final ImportedMessages imported;
        private final List<Telemetry> messages;
        private final Set<String> receivers;
        private int next;
        private Instant now;

        ImportSource(ImportedMessages imported, Set<String> receivers) {
            this.imported = imported;
            this.messages = imported.inOrder();
            this.receivers = receivers;
            if (messages.isEmpty()) {
                throw new ReplayFault("the files contain no readings"
                        + (imported.notes().isEmpty() ? "" : " (" + String.join("; ", imported.notes()) + ")"));
            }
            for (int i = 1; i < messages.size(); i++) {
                refuseGap(messages.get(i - 1).timestamp(), messages.get(i).timestamp());
            }
        }

        private static void refuseGap(Instant from, Instant to) {
            if (Duration.between(from, to).toDays() > MAX_DAYS_WITHOUT_READINGS) {
                throw new ReplayFault("the files contain no readings between " + from + " and " + to + ", more than "
                        + MAX_DAYS_WITHOUT_READINGS + " days: correct the times, or replay the parts separately");
            }
        }

        @Override
        public EntryBatch next() {
            if (next == messages.size()) {
                return null;
            }
            List<RecordingEntry> entries = new ArrayList<>();
            RecordingHeader header = null;
            if (now == null) {
                now = messages.get(0).timestamp();
                header = new RecordingHeader(
                        now,
                        1,
                        "",
                        TTL,
                        STALE_AFTER,
                        MAX_SERIES,
                        TelemetrySettings.TIMING_WINDOW,
                        receivers,
                        Map.of(),
                        ZoneOffset.UTC,
                        List.of(),
                        OnCallSettings.NONE);
                ClusterSnapshot empty = ClusterSnapshot.of(1, List.of());
                for (String cluster : imported.clusters()) {
                    entries.add(new RecordingEntry.Opened(0, now, cluster, "", empty, false, Map.of(), null));
                }
            }
            while (next < messages.size() && entries.size() < MAX_ENTRIES) {
                addEntries(entries);
            }
            return new EntryBatch(header, false, entries);
        }

        /** Adds the next tick, with the messages of its time. */
        private void addEntries(List<RecordingEntry> entries) {
            Instant at = messages.get(next).timestamp();
            Instant tick = now.plusSeconds(1);
            now = tick.isBefore(at) ? tick : at;
            entries.add(new RecordingEntry.Tick(0, now));
            if (tick.isBefore(at)) {
                return;
            }
            Map<String, List<Telemetry>> byCluster = new LinkedHashMap<>();
            for (int size = 0;
                    size < MAX_MESSAGES_PER_ENTRY
                            && next < messages.size()
                            && messages.get(next).timestamp().equals(at);
                    size++) {
                Telemetry message = messages.get(next++);
                byCluster
                        .computeIfAbsent(message.cluster(), cluster -> new ArrayList<>())
                        .add(message);
            }
            byCluster.forEach((cluster, batch) -> entries.add(new RecordingEntry.Put(0, at, cluster, batch)));
        }

        @Override
        public double progress() {
            return (double) next / messages.size();
        }

        @Override
        public List<String> notes() {
            return imported.notes();
        }

        @Override
        public void close() {
            // the files were read whole and closed
        }
    }

    /** Recording files in the order in which they were written. */
    private static final class RecordingSource implements EntrySource {
        private record Part(Path path, RecordingHeader header, long length) {}

        private final List<String> notes;
        private final Iterator<Part> parts;
        private final Predicate<String> isRead;
        private final long totalLength;
        private long readBefore;
        private Part last;
        private RecordingFileReader reader;

        /**
         * Reads the header of each file.
         *
         * @param notes of what was left out already
         */
        RecordingSource(List<Path> files, List<String> notes, Predicate<String> isRead) throws IOException {
            this.isRead = isRead;
            this.notes = new ArrayList<>(notes);
            List<Part> all = new ArrayList<>();
            for (Path file : files) {
                try (RecordingFileReader head = new RecordingFileReader(file)) {
                    all.add(new Part(file, head.header(), head.length()));
                }
            }
            all.sort(Comparator.comparing((Part part) -> part.header.recording())
                    .thenComparing(part -> part.header.number()));
            totalLength = Math.max(1, all.stream().mapToLong(Part::length).sum());
            parts = all.iterator();
        }

        @Override
        public EntryBatch next() throws IOException {
            RecordingHeader header = null;
            boolean breaks = false;
            while (true) {
                List<RecordingEntry> entries = reader == null ? null : reader.next();
                if (entries != null) {
                    entries.forEach(this::noteGap);
                    return new EntryBatch(header, breaks, entries);
                }
                if (reader != null) {
                    closeFile();
                }
                if (!parts.hasNext()) {
                    return null;
                }
                Part part = parts.next();
                breaks |= !continues(part);
                header = part.header;
                last = part;
                reader = new RecordingFileReader(part.path);
                reader.skipUnread((_, name) -> isRead.test(name));
            }
        }

        /** Whether a file continues the one before. */
        private boolean continues(Part part) {
            if (last == null || !last.header.recording().equals(part.header.recording())) {
                return false;
            }
            int missing = part.header.number() - last.header.number() - 1;
            if (missing > 0) {
                notes.add(missing + (missing == 1 ? " file is" : " files are") + " missing before " + name(part.path)
                        + "; the replay continues from the state at its beginning");
            }
            return missing == 0;
        }

        private void noteGap(RecordingEntry entry) {
            if (entry instanceof RecordingEntry.Gap gap) {
                notes.add("the recording has a gap at " + gap.at() + ": " + Text.counted(gap.readings(), "reading")
                        + " and " + gap.entries() + (gap.entries() == 1 ? " entry" : " entries") + " are missing, "
                        + Text.clean(gap.reason()));
            }
        }

        private void closeFile() throws IOException {
            if (reader.truncated()) {
                notes.add(name(reader.path()) + " ends in the middle of a frame, at byte " + reader.position() + " of "
                        + reader.length() + "; it was replayed up to there");
            } else if (!reader.complete()) {
                notes.add(
                        name(reader.path()) + " was not closed: it is still being written, or its process was killed");
            }
            readBefore += reader.length();
            reader.close();
            reader = null;
        }

        @Override
        public double progress() {
            return (readBefore + (reader == null ? 0 : reader.position())) / (double) totalLength;
        }

        @Override
        public List<String> notes() {
            return notes;
        }

        @Override
        public void close() throws IOException {
            if (reader != null) {
                reader.close();
            }
        }
    }
}

package io.tocsin.record;

import io.tocsin.model.AlertKey;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.store.ClusterSnapshot;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Reads one recording file, frame by frame. A file that ends within a frame is read up to there and {@link #truncated};
 * other damage is a {@link RecordingException}.
 */
public final class RecordingFileReader implements AutoCloseable {
    private final Path path;
    private final long length;
    private final DataInputStream in;
    private final EntryReader entries = new EntryReader();
    private final Inflater inflater = new Inflater();
    private final CRC32C crc = new CRC32C();
    private final RecordingHeader header;
    private byte[] deflated = new byte[0];
    private byte[] bytes = new byte[0];
    private long at;
    private boolean complete;
    private boolean truncated;

    /**
     * Opens a file and reads its header.
     *
     * @throws RecordingException if the file is not a recording, or of a newer version
     */
    public RecordingFileReader(Path path) throws IOException {
        this(path, Files.size(path), new BufferedInputStream(Files.newInputStream(path), 1 << 16));
    }

    /** Reads some bytes in place of a file; {@code path} names them in messages. */
    RecordingFileReader(Path path, long length, InputStream bytes) throws IOException {
        this.path = path;
        this.length = length;
        this.in = new DataInputStream(bytes);
        try {
            this.header = readHeader();
        } catch (IOException | RuntimeException fault) {
            close();
            throw fault;
        }
    }

    /** Whether a file that begins with these bytes is a recording. */
    public static boolean isRecording(byte[] begin) {
        return begin.length >= FrameFormat.MAGIC.length
                && Arrays.equals(FrameFormat.MAGIC, Arrays.copyOf(begin, FrameFormat.MAGIC.length));
    }

    private RecordingHeader readHeader() throws IOException {
        byte[] magic = in.readNBytes(FrameFormat.MAGIC.length);
        boolean tooShort = magic.length < FrameFormat.MAGIC.length;
        if (!isRecording(magic)
                && !(tooShort && Arrays.equals(magic, Arrays.copyOf(FrameFormat.MAGIC, magic.length)))) {
            throw new RecordingException(name() + ": is not a recording of Tocsin");
        }
        at = FrameFormat.FILE_HEADER_BYTES;
        if (length < at) {
            throw RecordingException.empty(
                    name() + ": ends after " + length + " bytes, before its header; it has no entries");
        }
        int version = in.readUnsignedShort();
        if (version > FrameFormat.VERSION) {
            throw new RecordingException(
                    name() + ": is a recording of version " + version + "; this Tocsin reads versions up to "
                            + FrameFormat.VERSION + ", so replay it with the version that wrote it or a newer one");
        }
        int size = readFrame(FrameFormat.HEADER);
        if (size < 0) {
            throw RecordingException.empty(
                    name() + ": ends after " + length + " bytes, in its header; it has no entries");
        }
        try {
            return RecordingHeader.read(new String(bytes, 0, size, StandardCharsets.UTF_8));
        } catch (RuntimeException fault) {
            throw damaged("the header cannot be read");
        }
    }

    public RecordingHeader header() {
        return header;
    }

    public Path path() {
        return path;
    }

    /** The size of the file in bytes. */
    public long length() {
        return length;
    }

    /** The end of the last complete frame, in bytes. */
    public long position() {
        return at;
    }

    /** Whether the file ends within a frame. */
    public boolean truncated() {
        return truncated;
    }

    /** Whether the file was closed properly. */
    public boolean complete() {
        return complete;
    }

    /** As {@link ClusterScan#skipUnread}. Call it before {@link #next}. */
    public void skipUnread(BiPredicate<String, String> isRead) {
        entries.telemetry.skipUnread(isRead);
    }

    /** As {@link ClusterScan#onlyMetricsOf}. Call it before {@link #next}. */
    void onlyMetricsOf(Predicate<String> nodes) {
        entries.telemetry.onlyMetricsOf(nodes);
    }

    /** The entries of the next frame; null at the end. */
    public List<RecordingEntry> next() throws IOException {
        int size = complete ? -1 : readFrame(FrameFormat.ENTRIES);
        if (size < 0) {
            return null;
        }
        try {
            return entries.read(bytes, size);
        } catch (RuntimeException fault) {
            throw damaged(String.valueOf(fault.getMessage()));
        }
    }

    /** Reads a frame into {@link #bytes}. Returns its inflated size, or -1 at the end of the file. */
    private int readFrame(int expectedKind) throws IOException {
        if (at == length) {
            return -1;
        }
        if (length - at < FrameFormat.FRAME_HEADER_BYTES) {
            truncated = true;
            return -1;
        }
        int kind = in.readUnsignedByte();
        int deflatedSize = in.readInt();
        int size = in.readInt();
        int sum = in.readInt();
        if (kind == 0 && deflatedSize == 0 && size == 0) {
            // after a power failure, a file may end in zeros
            truncated = true;
            return -1;
        }
        if (kind != expectedKind && kind != FrameFormat.END
                || deflatedSize < 0
                || size < 0
                || size > FrameFormat.MAX_FRAME) {
            throw damaged("no frame begins here");
        }
        if (deflatedSize > length - at - FrameFormat.FRAME_HEADER_BYTES) {
            truncated = true;
            return -1;
        }
        deflated = deflated.length < deflatedSize ? new byte[deflatedSize * 3 / 2] : deflated;
        try {
            in.readFully(deflated, 0, deflatedSize);
        } catch (EOFException shorter) {
            truncated = true;
            return -1;
        }
        crc.reset();
        crc.update(deflated, 0, deflatedSize);
        if ((int) crc.getValue() != sum) {
            if (at + FrameFormat.FRAME_HEADER_BYTES + deflatedSize == length) {
                truncated = true;
                return -1;
            }
            throw damaged("its checksum is wrong");
        }
        inflate(deflatedSize, size);
        at += FrameFormat.FRAME_HEADER_BYTES + deflatedSize;
        complete = kind == FrameFormat.END;
        return complete ? -1 : size;
    }

    private void inflate(int deflatedSize, int size) {
        bytes = bytes.length < size ? new byte[size] : bytes;
        inflater.reset();
        inflater.setInput(deflated, 0, deflatedSize);
        try {
            int done = 0;
            while (done < size) {
                int more = inflater.inflate(bytes, done, size - done);
                if (more == 0) {
                    throw damaged("it is shorter than its header says");
                }
                done += more;
            }
        } catch (DataFormatException fault) {
            throw damaged("it cannot be inflated");
        }
    }

    private RecordingException damaged(String how) {
        return new RecordingException(name() + ": the frame at byte " + at + " of " + length + " is damaged: "
                + Text.clean(how) + "; replay the files before it, or take this file from a backup");
    }

    private String name() {
        return Text.clean(path.toString());
    }

    @Override
    public void close() throws IOException {
        inflater.end();
        in.close();
    }

    /** Decodes what {@link EntryWriter} encoded. */
    private static final class EntryReader {
        private final BinaryReader in = new BinaryReader();
        private final StringTable strings = new StringTable();
        private final TelemetryReader telemetry = new TelemetryReader(in, strings);
        /** The blocks of the next {@link RecordingEntry.Opened}. */
        private final Map<Integer, byte[]> state = new HashMap<>();

        private final SettingsCodec settings = new SettingsCodec();
        /** That of the next {@link RecordingEntry.Opened}; null if it has none. */
        private RecordingEntry.Detail detail;

        /** The entries of the next frame. Frames must come in order, since they share strings and series. */
        List<RecordingEntry> read(byte[] bytes, int length) {
            in.setBytes(bytes, length);
            List<RecordingEntry> entries = new ArrayList<>();
            while (in.hasMore()) {
                int kind = in.readByte();
                int lane = (int) in.readVarint();
                Instant at = in.readDeltaInstant();
                if (kind == EntryWriter.STATE) {
                    state.put((int) in.readVarint(), in.readBytes());
                } else if (kind == EntryWriter.DETAIL) {
                    detail = detail(at);
                } else {
                    entries.add(entry(kind, lane, at));
                }
            }
            return entries;
        }

        private RecordingEntry entry(int kind, int lane, Instant at) {
            return switch (kind) {
                case EntryWriter.PUT -> put(lane, at);
                case EntryWriter.TICK -> new RecordingEntry.Tick(lane, at);
                case EntryWriter.OPENED -> opened(lane, at);
                case EntryWriter.COMMAND -> command(lane, at);
                case EntryWriter.RECONFIGURED ->
                    new RecordingEntry.Reconfigured(lane, at, strings.read(in), settings.read(in.readText()));
                case EntryWriter.CLOSED -> new RecordingEntry.Closed(lane, at, strings.read(in));
                case EntryWriter.GAP ->
                    new RecordingEntry.Gap(lane, at, in.readVarint(), in.readVarint(), in.readText());
                default -> throw new IllegalStateException("an entry of kind " + kind + " is not known");
            };
        }

        private RecordingEntry put(int lane, Instant at) {
            String cluster = strings.read(in);
            return new RecordingEntry.Put(lane, at, cluster, messages(at));
        }

        private List<Telemetry> messages(Instant at) {
            int size = in.readCount();
            List<Telemetry> messages = new ArrayList<>(size);
            for (int i = 0; i < size; i++) {
                Telemetry one = telemetry.read(at);
                if (one != null) {
                    messages.add(one);
                }
            }
            return messages;
        }

        private RecordingEntry opened(int lane, Instant at) {
            String cluster = strings.read(in);
            String hash = strings.read(in);
            boolean continued = in.readByte() == 1;
            ClusterSnapshotJson written = JsonBinder.decode(in.readText(), ClusterSnapshotJson.class);
            ClusterSnapshot snapshot = written.snapshot(cluster, state);
            state.clear();
            RecordingEntry.Detail own = detail;
            detail = null;
            return new RecordingEntry.Opened(lane, at, cluster, hash, snapshot, continued, written.texts(), own);
        }

        private RecordingEntry.Detail detail(Instant at) {
            RecordedSettings inForce = settings.read(in.readText());
            DetailJson written = JsonBinder.decode(in.readText(), DetailJson.class);
            List<Reading> readings =
                    messages(at).stream().map(Reading.class::cast).toList();
            return written.detail(inForce, readings);
        }

        private RecordingEntry command(int lane, Instant at) {
            String cluster = strings.read(in);
            String body = in.readText();
            String type = strings.read(in);
            String subject = strings.read(in);
            return new RecordingEntry.Command(
                    lane, at, cluster, body, type == null ? null : new AlertKey(cluster, type, subject));
        }
    }
}

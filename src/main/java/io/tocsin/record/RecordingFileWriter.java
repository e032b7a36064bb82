package io.tocsin.record;

import io.tocsin.platform.binary.BinaryWriter;
import io.tocsin.platform.files.PrivateFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;

/** Writes one recording file, frame by frame. If the process dies, only the last frame is lost. */
final class RecordingFileWriter implements AutoCloseable {
    private static final int FRAME_BYTES = 256 << 10;
    private static final int MAX_SERIES = 2_000_000;

    /** More than the labels of all series that the heap has room for, so that only those which come and go end a file. */
    private static final long MAX_CHARACTERS = Runtime.getRuntime().maxMemory() / 6;

    private final Path path;
    private final WritableByteChannel channel;
    private final EntryWriter entries = new EntryWriter();
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    private final CRC32C crc = new CRC32C();
    private byte[] deflated = new byte[FRAME_BYTES];
    private long size;
    private long stateBytes;

    /** Creates the file with its header; deletes it again if that fails. */
    RecordingFileWriter(Path path, RecordingHeader header) throws IOException {
        this.path = path;
        this.channel = FileChannel.open(
                path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), PrivateFiles.ownerOnly(path));
        try {
            writeHeader(header);
        } catch (IOException fault) {
            close();
            Files.deleteIfExists(path);
            throw fault;
        }
    }

    /** Writes to a stream in place of a file. */
    RecordingFileWriter(OutputStream out, RecordingHeader header) throws IOException {
        this.path = null;
        this.channel = Channels.newChannel(out);
        writeHeader(header);
    }

    private void writeHeader(RecordingHeader header) throws IOException {
        ByteBuffer magic = ByteBuffer.allocate(FrameFormat.FILE_HEADER_BYTES)
                .put(FrameFormat.MAGIC)
                .putShort((short) FrameFormat.VERSION);
        writeBytes(magic.flip());
        byte[] text = header.write().getBytes(StandardCharsets.UTF_8);
        writeFrame(FrameFormat.HEADER, text, text.length);
    }

    Path path() {
        return path;
    }

    /** The bytes written so far. */
    long size() {
        return size;
    }

    /** The bytes that count for the size at which the next file begins: each file begins with the state, however large it is. */
    long sizeWithoutState() {
        return size - stateBytes;
    }

    void write(RecordingEntry entry) throws IOException {
        if (entry instanceof RecordingEntry.Opened opened
                && (!opened.snapshot().state().isEmpty() || opened.detail() != null)) {
            writeState(opened);
        }
        entries.write(entry);
        flushIfFull();
    }

    private void writeState(RecordingEntry.Opened opened) throws IOException {
        flush();
        long before = size;
        for (Map.Entry<Integer, byte[]> block : opened.snapshot().state().entrySet()) {
            entries.writeState(opened, block.getKey(), block.getValue());
            flushIfFull();
        }
        if (opened.detail() != null) {
            entries.writeDetail(opened);
        }
        flush();
        stateBytes += size - before;
    }

    private void flushIfFull() throws IOException {
        if (entries.buffer().size() >= FRAME_BYTES) {
            flush();
        }
    }

    /** Whether the next file should begin, since each series takes memory while its file is written. */
    boolean hasTooManySeries() {
        return entries.series() > MAX_SERIES || entries.characters() > MAX_CHARACTERS;
    }

    /** Writes the buffered entries as a frame. */
    void flush() throws IOException {
        BinaryWriter out = entries.buffer();
        if (out.size() > 0) {
            writeFrame(FrameFormat.ENTRIES, out.bytes(), out.size());
            out.clear();
        }
    }

    private void writeFrame(int kind, byte[] bytes, int length) throws IOException {
        deflater.reset();
        deflater.setInput(bytes, 0, length);
        deflater.finish();
        int deflatedLength = 0;
        while (!deflater.finished()) {
            if (deflatedLength == deflated.length) {
                deflated = Arrays.copyOf(deflated, deflated.length * 2);
            }
            deflatedLength += deflater.deflate(deflated, deflatedLength, deflated.length - deflatedLength);
        }
        crc.reset();
        crc.update(deflated, 0, deflatedLength);
        ByteBuffer framed = ByteBuffer.allocate(FrameFormat.FRAME_HEADER_BYTES + deflatedLength)
                .put((byte) kind)
                .putInt(deflatedLength)
                .putInt(length)
                .putInt((int) crc.getValue())
                .put(deflated, 0, deflatedLength);
        writeBytes(framed.flip());
    }

    private void writeBytes(ByteBuffer bytes) throws IOException {
        size += bytes.remaining();
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** Writes the buffered entries and the end of the file. */
    void end() throws IOException {
        flush();
        writeFrame(FrameFormat.END, new byte[0], 0);
    }

    @Override
    public void close() throws IOException {
        deflater.end();
        channel.close();
    }
}

package io.tocsin.evaluate;

import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A few trends, windows and totals that are saved together, as one row of the store or one entry of a recording.
 *
 * <p>The stored form is the version (one byte), the entries, and the CRC-32C of both (four bytes, big-endian). An entry is its
 * {@link Savable.Header}, its {@link Savable#shiftMs} and its state with the length. A block without entries has no bytes.
 */
final class StateBlock {
    /** Few enough that a row takes some tens of kilobytes, and enough that 100,000 series take few rows. */
    static final int CAPACITY = 32;

    private static final int VERSION = 1;
    private static final Savable.Kind[] KINDS = Savable.Kind.values();

    final int number;
    final List<Savable> entries = new ArrayList<>();
    /** Whether it differs from what the store has. */
    boolean changed;

    StateBlock(int number) {
        this.number = number;
    }

    /** Encodes blocks, with buffers that it uses again. */
    static final class Encoder {
        private final BinaryWriter out = new BinaryWriter();
        private final BinaryWriter state = new BinaryWriter();

        byte[] encode(List<? extends Savable> entries, long now) {
            if (entries.isEmpty()) {
                return new byte[0];
            }
            out.clear();
            out.writeByte(VERSION);
            entries.forEach(entry -> write(entry, now));
            byte[] bytes = Arrays.copyOf(out.bytes(), out.size() + Integer.BYTES);
            ByteBuffer.wrap(bytes).putInt(out.size(), checksum(bytes, out.size()));
            return bytes;
        }

        private void write(Savable entry, long now) {
            Savable.Header header = entry.header();
            out.writeByte(header.kind().ordinal());
            out.writeText(header.key());
            out.writeText(header.node() == null ? "" : header.node());
            out.writeText(header.metric());
            out.writeSigned(header.updatedAt());
            out.writeSigned(entry.shiftMs());
            state.clear();
            entry.write(state, now);
            out.writeBytes(state.bytes(), state.size());
        }
    }

    /**
     * The entries of a stored block.
     *
     * @throws IllegalStateException if the block is damaged or of a newer version
     */
    static List<RestoredState> decode(byte[] bytes) {
        if (bytes.length == 0) {
            return List.of();
        }
        int length = bytes.length - Integer.BYTES;
        if (length < 1 || ByteBuffer.wrap(bytes).getInt(length) != checksum(bytes, length)) {
            throw new IllegalStateException("the checksum is wrong");
        }
        BinaryReader in = new BinaryReader();
        in.setBytes(bytes, length);
        int version = in.readByte();
        if (version != VERSION) {
            throw new IllegalStateException("found version " + version + ", this Tocsin reads version " + VERSION);
        }
        List<RestoredState> entries = new ArrayList<>();
        while (in.hasMore()) {
            entries.add(new RestoredState(readHeader(in), in.readSigned(), in.readBytes()));
        }
        return entries;
    }

    private static Savable.Header readHeader(BinaryReader in) {
        int kind = in.readByte();
        if (kind >= KINDS.length) {
            throw new IllegalStateException("an entry of kind " + kind + " is not known");
        }
        String key = in.readText();
        String node = in.readText();
        return new Savable.Header(KINDS[kind], key, node.isEmpty() ? null : node, in.readText(), in.readSigned());
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }
}

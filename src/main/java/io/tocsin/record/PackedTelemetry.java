package io.tocsin.record;

import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The binary format of telemetry between members: the version (one byte), the CRC-32C of the rest (four bytes, big-endian),
 * an instant, the number of messages, and the messages as in a recording. Compared to JSON, it takes a tenth of the space
 * and of the CPU time.
 *
 * <p>The samples of counters follow all messages, each after the position of its message, where earlier releases do not read.
 */
public final class PackedTelemetry {
    private static final int VERSION = 1;
    private static final int HEADER_BYTES = 5;

    private PackedTelemetry() {}

    public static byte[] of(List<? extends Telemetry> messages) {
        BinaryWriter out = new BinaryWriter();
        Instant at = messages.isEmpty() ? Instant.EPOCH : messages.get(0).head().receivedAt();
        out.writeDeltaInstant(at);
        out.writeVarint(messages.size());
        TelemetryWriter writer = new TelemetryWriter(out, new StringTable(), false);
        for (Telemetry message : messages) {
            writer.write(message, at);
        }
        int position = 0;
        for (Telemetry message : messages) {
            if (message instanceof Metric metric && metric.counter() != null) {
                out.writeVarint(position);
                writer.write(metric.counter());
            }
            position++;
        }
        byte[] packed = new byte[HEADER_BYTES + out.size()];
        System.arraycopy(out.bytes(), 0, packed, HEADER_BYTES, out.size());
        ByteBuffer.wrap(packed).put((byte) VERSION).putInt(checksum(packed));
        return packed;
    }

    /**
     * The messages.
     *
     * @throws RecordingException if {@link #of} did not produce these bytes
     */
    public static List<Telemetry> read(byte[] packed) {
        if (packed.length < HEADER_BYTES || packed[0] != VERSION) {
            throw new RecordingException(
                    packed.length < HEADER_BYTES ? "too short" : "version " + packed[0] + ", expected " + VERSION);
        }
        if (ByteBuffer.wrap(packed, 1, Integer.BYTES).getInt() != checksum(packed)) {
            throw new RecordingException("damaged: the checksum is wrong");
        }
        BinaryReader in = new BinaryReader();
        in.setBytes(Arrays.copyOfRange(packed, HEADER_BYTES, packed.length), packed.length - HEADER_BYTES);
        try {
            Instant at = in.readDeltaInstant();
            int count = in.readCount();
            TelemetryReader reader = new TelemetryReader(in, new StringTable());
            List<Telemetry> messages = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                messages.add(reader.read(at));
            }
            while (in.hasMore()) {
                int position = (int) in.readVarint();
                messages.set(position, reader.readCounter(messages.get(position)));
            }
            return messages;
        } catch (RuntimeException invalid) {
            throw new RecordingException("damaged: " + invalid.getMessage());
        }
    }

    private static int checksum(byte[] packed) {
        CRC32C checksum = new CRC32C();
        checksum.update(packed, HEADER_BYTES, packed.length - HEADER_BYTES);
        return (int) checksum.getValue();
    }
}

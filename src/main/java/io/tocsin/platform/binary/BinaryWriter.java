package io.tocsin.platform.binary;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;

/** A growing buffer with compact encodings of numbers, texts and instants. {@link BinaryReader} is the inverse. */
public final class BinaryWriter {
    /** The lowest two bits of an encoded double: how the rest is encoded. */
    static final int RAW = 0;

    static final int INTEGER = 1;
    static final int HUNDREDTHS = 2;
    static final int NO_DOUBLE = 3;

    private static final int INITIAL_BYTES = 1 << 16;
    private static final int MAX_KEPT_BYTES = 1 << 22;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long MAX_SHORT_DOUBLE = 1L << 45;

    private byte[] bytes = new byte[INITIAL_BYTES];
    private int size;
    private long lastNanos;

    /** The buffer; its first {@link #size} bytes are written. */
    public byte[] bytes() {
        return bytes;
    }

    public int size() {
        return size;
    }

    /** Empties the buffer. Instants stay relative to the last one written. */
    public void clear() {
        size = 0;
        if (bytes.length > MAX_KEPT_BYTES) {
            bytes = new byte[INITIAL_BYTES];
        }
    }

    public void writeByte(int value) {
        ensureRoom(1);
        bytes[size++] = (byte) value;
    }

    /** Writes an unsigned number; small ones take fewer bytes. */
    public void writeVarint(long value) {
        ensureRoom(10);
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
    }

    /** Writes a signed number; those near zero take fewer bytes. */
    public void writeSigned(long value) {
        writeVarint(zigzag(value));
    }

    private static long zigzag(long value) {
        return (value << 1) ^ (value >> 63);
    }

    public void writeOptional(Long value) {
        writeVarint(value == null ? 0 : zigzag(value) + 1);
    }

    /** Writes a double exactly. Integers and numbers with two decimals take fewer than eight bytes. */
    public void writeDouble(double value) {
        double hundredfold = value * 100;
        boolean negativeZero = value == 0 && Double.doubleToRawLongBits(value) != 0;
        if (!negativeZero && value == Math.rint(value) && Math.abs(value) < MAX_SHORT_DOUBLE) {
            writeVarint(zigzag((long) value) << 2 | INTEGER);
        } else if (!negativeZero && Math.abs(hundredfold) < MAX_SHORT_DOUBLE && Math.rint(hundredfold) / 100 == value) {
            writeVarint(zigzag((long) Math.rint(hundredfold)) << 2 | HUNDREDTHS);
        } else {
            writeByte(RAW);
            writeRawLong(Double.doubleToRawLongBits(value));
        }
    }

    public void writeOptional(Double value) {
        if (value == null) {
            writeByte(NO_DOUBLE);
        } else {
            writeDouble(value);
        }
    }

    private void writeRawLong(long value) {
        ensureRoom(Long.BYTES);
        for (int shift = 0; shift < 64; shift += 8) {
            bytes[size++] = (byte) (value >>> shift);
        }
    }

    public void writeText(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        writeBytes(utf8, utf8.length);
    }

    /** Writes bytes with their number. */
    public void writeBytes(byte[] some, int length) {
        writeVarint(length);
        writeRaw(some, length);
    }

    /** Writes bytes as they are. */
    public void writeRaw(byte[] some, int length) {
        ensureRoom(length);
        System.arraycopy(some, 0, bytes, size, length);
        size += length;
    }

    /** Writes an instant as the difference from the last one. */
    public void writeDeltaInstant(Instant at) {
        long nanos = Math.addExact(Math.multiplyExact(at.getEpochSecond(), NANOS_PER_SECOND), at.getNano());
        long delta = nanos - lastNanos;
        lastNanos = nanos;
        if (delta % NANOS_PER_MILLI == 0) {
            writeVarint(zigzag(delta / NANOS_PER_MILLI) << 1);
        } else {
            writeVarint(zigzag(delta) << 1 | 1);
        }
    }

    /** Writes an instant in full; may be null. */
    public void writeOptionalInstant(Instant at) {
        if (at == null) {
            writeByte(0);
        } else {
            writeVarint(at.getNano() + 1L);
            writeSigned(at.getEpochSecond());
        }
    }

    private void ensureRoom(int more) {
        if (bytes.length - size < more) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, size + more));
        }
    }
}

package io.tocsin.platform.binary;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;

/**
 * Reads what {@link BinaryWriter} wrote. Other bytes give an {@link IllegalStateException} or wrong values, but never an
 * endless loop.
 */
public final class BinaryReader {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private byte[] bytes = new byte[0];
    private int end;
    private int position;
    private long lastNanos;

    /** Continues with other bytes. Instants stay relative to the last one read. */
    public void setBytes(byte[] next, int length) {
        bytes = next;
        end = length;
        position = 0;
    }

    public boolean hasMore() {
        return position < end;
    }

    public int readByte() {
        if (position >= end) {
            throw new IllegalStateException("ends in the middle of an entry");
        }
        return bytes[position++] & 0xff;
    }

    public long readVarint() {
        int first = readByte();
        if (first < 0x80) {
            return first;
        }
        long value = first & 0x7f;
        for (int shift = 7; shift < 64; shift += 7) {
            int next = readByte();
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw new IllegalStateException("a number is too long");
    }

    /** The number of following elements, each of at least one byte; so never more than the bytes that are left. */
    public int readCount() {
        long count = readVarint();
        if (count < 0 || count > end - position) {
            throw new IllegalStateException("a length of " + count + " exceeds the frame");
        }
        return (int) count;
    }

    public long readSigned() {
        return unzigzag(readVarint());
    }

    private static long unzigzag(long value) {
        return (value >>> 1) ^ -(value & 1);
    }

    public Long readOptionalLong() {
        long value = readVarint();
        return value == 0 ? null : Long.valueOf(unzigzag(value - 1));
    }

    public double readDouble() {
        return decodeDouble(readVarint());
    }

    public Double readOptionalDouble() {
        long value = readVarint();
        return value == BinaryWriter.NO_DOUBLE ? null : Double.valueOf(decodeDouble(value));
    }

    private double decodeDouble(long value) {
        return switch ((int) value & 3) {
            case BinaryWriter.INTEGER -> unzigzag(value >>> 2);
            case BinaryWriter.HUNDREDTHS -> unzigzag(value >>> 2) / 100.0;
            case BinaryWriter.RAW -> Double.longBitsToDouble(readRawLong());
            default -> throw new IllegalStateException("a number is missing");
        };
    }

    private long readRawLong() {
        if (end - position < Long.BYTES) {
            throw new IllegalStateException("ends in the middle of an entry");
        }
        long value = 0;
        for (int shift = 0; shift < 64; shift += 8) {
            value |= (bytes[position++] & 0xffL) << shift;
        }
        return value;
    }

    public String readText() {
        int length = readCount();
        String text = new String(bytes, position, length, StandardCharsets.UTF_8);
        position += length;
        return text;
    }

    public byte[] readBytes() {
        int length = readCount();
        position += length;
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    public Instant readDeltaInstant() {
        long value = readVarint();
        lastNanos += (value & 1) == 0 ? unzigzag(value >>> 1) * NANOS_PER_MILLI : unzigzag(value >>> 1);
        return Instant.ofEpochSecond(
                Math.floorDiv(lastNanos, NANOS_PER_SECOND), Math.floorMod(lastNanos, NANOS_PER_SECOND));
    }

    public Instant readOptionalInstant() {
        long nanos = readVarint();
        return nanos == 0 ? null : Instant.ofEpochSecond(readSigned(), nanos - 1);
    }
}

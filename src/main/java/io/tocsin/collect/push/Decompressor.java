package io.tocsin.collect.push;

import io.tocsin.bus.InvalidMessage;
import io.tocsin.collect.RequestBudget;
import io.tocsin.serve.BodyLimit;
import io.tocsin.serve.HttpFault;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/**
 * Decompresses bodies within limits that are checked before memory is taken. Thread-safe.
 */
final class Decompressor {
    /** How a body is compressed. */
    enum Encoding {
        NONE,
        GZIP,
        /** The block format of remote write, which begins with the length. */
        SNAPPY
    }

    private static final int CHUNK = 64 * 1024;

    private final BodyLimit limit;

    /** @param limit of a body after decompression */
    Decompressor(BodyLimit limit) {
        this.limit = limit;
    }

    /** The decompressed body. */
    byte[] open(byte[] body, Encoding encoding, RequestBudget budget) {
        return switch (encoding) {
            case NONE -> body;
            case GZIP -> gunzip(body, budget);
            case SNAPPY -> decodeSnappy(body, budget);
        };
    }

    /** Counts more bytes of a body that has some already. */
    private void count(int some, int more, RequestBudget budget) {
        if ((long) some + more > limit.bytes()) {
            throw new HttpFault(
                    413,
                    "too_large",
                    "the body has more than " + limit.bytes() + " bytes after decompression, the most allowed ("
                            + limit.setting() + ")");
        }
        budget.spend(more);
    }

    private byte[] decodeSnappy(byte[] body, RequestBudget budget) {
        int length = declaredLength(body);
        count(0, length, budget);
        byte[] plain = new byte[length];
        int found;
        try {
            found = new SnappyBlock(body, plain).decode();
        } catch (IndexOutOfBoundsException broken) {
            throw new InvalidMessage("the body is not compressed by snappy in its block format");
        }
        if (found != length) {
            throw new InvalidMessage(
                    "the body ends early: expected " + length + " bytes after decompression, found " + found);
        }
        return plain;
    }

    /** The length after decompression, with which a body begins. */
    private int declaredLength(byte[] body) {
        long length = 0;
        for (int i = 0; i < Math.min(5, body.length); i++) {
            length |= (long) (body[i] & 0x7f) << 7 * i;
            if (body[i] >= 0) {
                return (int) Math.min(length, Integer.MAX_VALUE);
            }
        }
        throw new InvalidMessage("the body is not compressed by snappy in its block format");
    }

    private byte[] gunzip(byte[] body, RequestBudget budget) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(body), CHUNK)) {
            ByteArrayOutputStream plain = new ByteArrayOutputStream(Math.min(4 * body.length, CHUNK));
            byte[] chunk = new byte[CHUNK];
            for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
                count(plain.size(), read, budget);
                plain.write(chunk, 0, read);
            }
            return plain.toByteArray();
        } catch (IOException broken) {
            throw new InvalidMessage("the body is not compressed by gzip, or ends early");
        }
    }

    /**
     * Decodes snappy's block format from one array to another. Netty's decoder works on buffers of any kind, and takes nearly
     * twice the processor time. An invalid block fails with an {@link IndexOutOfBoundsException}.
     */
    private static final class SnappyBlock {
        private final byte[] in;
        private final byte[] out;
        private int from;
        private int to;

        SnappyBlock(byte[] in, byte[] out) {
            this.in = in;
            this.out = out;
        }

        /** Returns the number of decoded bytes. */
        int decode() {
            while (in[from++] < 0) {
                // the length, which the caller has read
            }
            while (from < in.length) {
                int tag = in[from++] & 0xff;
                switch (tag & 3) {
                    case 0 -> literal(tag >> 2);
                    case 1 -> repeat((tag >> 2 & 7) + 4, (tag >> 5) << 8 | number(1));
                    case 2 -> repeat((tag >> 2) + 1, number(2));
                    default -> repeat((tag >> 2) + 1, number(4));
                }
            }
            return to;
        }

        private int number(int bytes) {
            int number = 0;
            for (int i = 0; i < bytes; i++) {
                number |= (in[from++] & 0xff) << 8 * i;
            }
            return number;
        }

        /** Longer ones than 60 bytes have their length in up to four bytes of its own. */
        private void literal(int size) {
            int length = (size < 60 ? size : number(size - 59)) + 1;
            System.arraycopy(in, from, out, to, length);
            from += length;
            to += length;
        }

        /** Repeats bytes that were decoded before; they may overlap with their copy. */
        private void repeat(int length, int distance) {
            int source = to - distance;
            if (distance <= 0 || source < 0) {
                throw new IndexOutOfBoundsException(distance);
            }
            if (distance >= length) {
                System.arraycopy(out, source, out, to, length);
                to += length;
            } else {
                for (int i = 0; i < length; i++) {
                    out[to++] = out[source + i];
                }
            }
        }
    }
}

package io.tocsin.collect.probe;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/**
 * The text of a page, unpacked and decoded as a browser does it.
 *
 * @param cut whether the page may go on after this text
 * @param remark what an error should add about the charset; mostly empty
 */
record PageText(String text, boolean cut, String remark) {
    /** Browsers know these, and Java has no decoder for them. Any other unknown name, such as {@code none}, is ignored by both. */
    private static final Set<String> UNSUPPORTED = Set.of("br", "zstd");

    private static final Set<String> SUPPORTED = Set.of("gzip", "x-gzip", "deflate");

    /** A proxy may pack a packed page again. Without a bound, a page that unpacks to itself would keep a thread busy. */
    private static final int MOST_LAYERS = 3;

    /** The page has no text that could be checked. The message follows the address of the page. */
    static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1;

        Unreadable(String message) {
            super(message, null, false, false);
        }
    }

    private record Bytes(byte[] bytes, boolean cut) {}

    /** Does without the checksum after the last block, as browsers do. A page that lacks a block still ends early. */
    private static final class LenientGzip extends GZIPInputStream {
        LenientGzip(InputStream packed, int bufferBytes) throws IOException {
            super(packed, bufferBytes);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            try {
                return super.read(into, offset, length);
            } catch (EOFException early) {
                if (inf.finished()) {
                    return -1;
                }
                throw early;
            }
        }
    }

    /**
     * Reads at most {@link ResponseBody#MOST_BYTES} of the unpacked page. Can take a while, so it must not run on an event loop.
     *
     * @param type the header {@code Content-Type}; null for none
     * @param encodings the headers {@code Content-Encoding}
     */
    static PageText of(ResponseBody.Received body, String type, List<String> encodings) throws Unreadable {
        Bytes page = new Bytes(body.bytes(), body.cut());
        String[] names = String.join(",", encodings).toLowerCase(Locale.ROOT).split(",");
        int layers = 0;
        for (int i = names.length - 1; i >= 0 && page.bytes().length > 0; i--) {
            String name = names[i].strip();
            if (UNSUPPORTED.contains(name)) {
                throw new Unreadable("returned a body in the encoding " + name
                        + ", which a probe cannot unpack; allowed: gzip, deflate or none");
            }
            if (SUPPORTED.contains(name)) {
                if (++layers > MOST_LAYERS) {
                    throw new Unreadable("returned a body that is packed more than " + MOST_LAYERS + " times");
                }
                page = unpacked(page, name);
            }
        }
        PageCharset.Decoded decoded = PageCharset.decode(page.bytes(), type);
        return new PageText(decoded.text(), page.cut(), decoded.remark());
    }

    private static Bytes unpacked(Bytes packed, String encoding) throws Unreadable {
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        InputStream source = new ByteArrayInputStream(packed.bytes());
        Inflater inflater = new Inflater(!hasZlibHeader(packed.bytes()));
        byte[] part = new byte[8192];
        try (InputStream in = encoding.equals("deflate")
                ? new InflaterInputStream(source, inflater, part.length)
                : new LenientGzip(source, part.length)) {
            for (int read = in.read(part); read >= 0; read = in.read(part)) {
                int room = ResponseBody.MOST_BYTES - plain.size();
                plain.write(part, 0, Math.min(read, room));
                if (read > room) {
                    return new Bytes(plain.toByteArray(), true);
                }
            }
        } catch (IOException broken) {
            boolean endsEarly = broken instanceof EOFException;
            if (!endsEarly || !packed.cut()) {
                throw new Unreadable(
                        endsEarly
                                ? "returned a body in " + encoding + " that ends early"
                                : "returned a body that is not valid " + encoding
                                        + ", although its Content-Encoding says so");
            }
        } finally {
            inflater.end();
        }
        return new Bytes(plain.toByteArray(), packed.cut());
    }

    /** The encoding {@code deflate} should have the header of RFC 1950, but browsers also accept it without. */
    private static boolean hasZlibHeader(byte[] bytes) {
        return bytes.length >= 2 && (bytes[0] & 0x0f) == 8 && ((bytes[0] & 0xff) << 8 | bytes[1] & 0xff) % 31 == 0;
    }
}

package io.tocsin.serve;

import io.tocsin.model.Limit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How much of the body of a request is read.
 *
 * @param bytes the most bytes
 * @param setting what determines them, as refusals name it; null if they are fixed
 * @param held the bytes of all bodies that share {@link #MOST_HELD} with this one; null if it does not count there
 * @param keepsEnd whether the last bytes are kept of a body that is too long, too slow or broken off, which is then never refused
 */
public record BodyLimit(int bytes, String setting, AtomicLong held, boolean keepsEnd) {
    /** The most bytes of all bodies of telemetry together, as they are held before their messages can be counted. */
    public static final long MOST_HELD =
            Math.max(64L * 1024 * 1024, Runtime.getRuntime().maxMemory() / 8);

    /** A request that takes no more than this may use a reserve, so that large ones cannot keep an alert out. */
    public static final int SMALL = 1024 * 1024;

    /** The same as {@link #MOST_HELD}, with that reserve. */
    public static final long MOST_WITH_RESERVE = MOST_HELD + MOST_HELD / 16;

    @Limit("bytes of the body of a command")
    private static final int COMMAND_BYTES = 64 * 1024;

    /** The limit of a route that names no other. */
    public static final BodyLimit COMMAND = of(COMMAND_BYTES);

    /** Refuses a longer body. */
    public static BodyLimit of(int bytes) {
        return new BodyLimit(bytes, null, null, false);
    }

    /** Refuses a longer body, and any while too many are held. A body that could never be held is too long. */
    public static BodyLimit shared(int bytes, String setting, AtomicLong held) {
        return bytes <= MOST_HELD
                ? new BodyLimit(bytes, setting, held, false)
                : new BodyLimit((int) MOST_HELD, "an eighth of the heap, at least 64 MiB", held, false);
    }

    /** Keeps the end of any body. */
    public static BodyLimit last(int bytes) {
        return new BodyLimit(bytes, null, null, true);
    }

    /**
     * Counts more bytes as held, until they are released.
     *
     * @param ofRequest the bytes of its request, with these
     * @throws HttpFault with status 503 if too many are
     */
    public void hold(long more, long ofRequest) {
        if (held != null && held.addAndGet(more) > (ofRequest > SMALL ? MOST_HELD : MOST_WITH_RESERVE)) {
            release(more);
            throw new HttpFault(503, "full", "too many bodies are being read; try again in a second");
        }
    }

    /** Ends {@link #hold}. */
    public void release(long fewer) {
        if (held != null) {
            held.addAndGet(-fewer);
        }
    }
}

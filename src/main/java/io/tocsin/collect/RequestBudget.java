package io.tocsin.collect;

import io.tocsin.serve.BodyLimit;
import io.tocsin.serve.HttpFault;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The bytes that decoding one request may take. A decoder {@linkplain #spend spends} what it is about to allocate, which then counts
 * among all bodies in memory until the request is evaluated. Used by one thread at a time.
 */
public final class RequestBudget {
    /** The reason of the refusal of a request that can never fit. */
    static final String TOO_LARGE = "too_large";

    /** With its body, one request leaves a quarter of the room for bodies to the others. */
    private static final long MOST = BodyLimit.MOST_HELD / 4 * 3;

    /** Bytes are held in steps, so that spending mostly costs an addition. The first step is not held. */
    private static final int STEP = 64 * 1024;

    /** About what an object, an array, and a further member of either take once they are parsed. */
    private static final int OBJECT = 150;

    private static final int ARRAY = 80;
    private static final int MEMBER = 60;

    private final BodyLimit all;
    private final long most;
    private long spent;
    private long covered = STEP;

    /** @param held the bytes of all bodies, among which those of this body are already */
    RequestBudget(AtomicLong held, long bodyBytes) {
        this.all = BodyLimit.shared(0, null, held);
        this.most = MOST - bodyBytes;
    }

    /** For a request that shares nothing with others. */
    public static RequestBudget withRoomFor(int bytes) {
        return new RequestBudget(null, MOST - bytes);
    }

    /**
     * Counts bytes before they are allocated.
     *
     * @throws HttpFault with status 413 if they are too many for one request, or 503 if others hold too many at present
     */
    public void spend(long bytes) {
        spent += bytes;
        if (spent > covered) {
            if (spent > most) {
                throw new HttpFault(
                        413,
                        TOO_LARGE,
                        "the request would take more than " + (MOST >> 20)
                                + " MiB of memory to decode, the most allowed; send smaller ones, or raise -Xmx");
            }
            all.hold(spent + STEP - covered, spent);
            covered = spent + STEP;
        }
    }

    /** The length to which a full array grows, after spending its bytes. */
    public int doubled(int length, int bytesOfEach) {
        spend(2L * length * bytesOfEach);
        return 2 * length;
    }

    /** Spends what a text of JSON takes once it is parsed, which is fifty times its length for {@code [{},{},…]}. Returns the text. */
    public byte[] json(byte[] text) {
        long bytes = 2L * text.length;
        for (int at = 0; at < text.length; at++) {
            switch (text[at]) {
                case '"' -> at = endOfString(text, at);
                case '{' -> bytes += OBJECT;
                case '[' -> bytes += ARRAY;
                case ',' -> bytes += MEMBER;
                default -> {}
            }
        }
        spend(bytes);
        return text;
    }

    /** A line ends it too, as the lines after a broken one are still read. */
    private static int endOfString(byte[] text, int quote) {
        int at = quote + 1;
        while (at < text.length && text[at] != '"' && text[at] != '\n') {
            at += text[at] == '\\' && at + 1 < text.length && text[at + 1] != '\n' ? 2 : 1;
        }
        return at;
    }

    /** Gives all back. */
    void release() {
        all.release(covered - STEP);
        covered = STEP;
    }
}

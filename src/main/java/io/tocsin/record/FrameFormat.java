package io.tocsin.record;

/**
 * The format of a recording file: eight magic bytes, the version (two bytes), then frames. A frame consists of its kind
 * (one byte), the deflated length, the inflated length and the CRC-32C of the deflated bytes (four bytes each,
 * big-endian), and the deflated bytes.
 */
final class FrameFormat {
    static final byte[] MAGIC = {(byte) 0x89, 'T', 'O', 'C', '\r', '\n', 0x1a, '\n'};
    /**
     * Version 2 has added the entries with the state of trends, windows and totals. Version 3 has added the settings of monitors, and
     * the newest readings at the beginning of a file.
     */
    static final int VERSION = 3;

    static final int FILE_HEADER_BYTES = MAGIC.length + 2;
    static final int FRAME_HEADER_BYTES = 13;

    /** The first frame: the {@link RecordingHeader}. */
    static final int HEADER = 'P';

    /** A frame of entries. */
    static final int ENTRIES = 'E';

    /** The last frame of a file that was closed properly; empty. */
    static final int END = 'Z';

    /** The greatest inflated length that a reader accepts. */
    static final int MAX_FRAME = 1 << 30;

    private FrameFormat() {}
}

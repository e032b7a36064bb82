package io.tocsin.evaluate;

import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;

/** Saved state that is not decoded yet, as its series has not reported since the cluster was claimed. */
final class RestoredState extends Savable {
    private Header header;
    private long shiftMs;
    private final byte[] bytes;

    RestoredState(Header header, long shiftMs, byte[] bytes) {
        this.header = header;
        this.shiftMs = shiftMs;
        this.bytes = bytes;
    }

    @Override
    Header header() {
        return header;
    }

    @Override
    long shiftMs() {
        return shiftMs;
    }

    /** Moves all its instants by some milliseconds, negative for back. */
    void shift(long byMs) {
        shiftMs += byMs;
        header = new Header(header.kind(), header.key(), header.node(), header.metric(), header.updatedAt() + byMs);
    }

    void rename(String key) {
        header = new Header(header.kind(), key, header.node(), header.metric(), header.updatedAt());
        markUnsaved();
    }

    /** Whether a reading that was received at an instant is part of the state, as one of the previous owner may be. */
    boolean includes(long receivedAt) {
        return receivedAt <= header.updatedAt();
    }

    /** Reads what the {@link Savable} wrote. */
    BinaryReader reader() {
        BinaryReader in = new BinaryReader();
        in.setBytes(bytes, bytes.length);
        return in;
    }

    @Override
    void write(BinaryWriter out, long now) {
        out.writeRaw(bytes, bytes.length);
    }
}

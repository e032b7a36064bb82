package io.tocsin.monitor.lane;

import java.util.List;

/**
 * Hands the latest readings of a cluster from one owner to the next, in numbered blocks. Losing a block is harmless: its
 * readings return with the next telemetry. All methods except {@link #hasReaders} may block for a second, so call them on a
 * worker thread. None throws.
 */
public interface ReadingHandover {
    /** For a single member: keeps nothing. */
    ReadingHandover NONE = new ReadingHandover() {
        @Override
        public boolean hasReaders() {
            return false;
        }

        @Override
        public boolean write(String cluster, long epoch, int number, byte[] block) {
            return true;
        }

        @Override
        public List<byte[]> read(String cluster, long before) {
            return List.of();
        }

        @Override
        public void deleteBefore(String cluster, long epoch) {}
    };

    /** Whether there is another member that could become the next owner. */
    boolean hasReaders();

    /** The same, but also counts a member that is still starting. Does not block. */
    default boolean mayGetReaders() {
        return hasReaders();
    }

    /** Writes a block of the owner with this epoch, in place of its previous one with the same number; false on failure. */
    boolean write(String cluster, long epoch, int number, byte[] block);

    /** The readable blocks of the last owner before an epoch. */
    List<byte[]> read(String cluster, long before);

    /** Deletes the blocks of all owners before an epoch. */
    void deleteBefore(String cluster, long epoch);
}

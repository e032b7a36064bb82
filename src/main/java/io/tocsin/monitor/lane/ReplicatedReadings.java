package io.tocsin.monitor.lane;

import io.tocsin.membership.Membership;
import io.tocsin.membership.ReplicatedBlocks;
import java.util.List;
import java.util.stream.LongStream;

/** Keeps the latest readings of each monitored cluster in the members' memory, for the cluster's next owner. */
public final class ReplicatedReadings implements ReadingHandover {
    /** An owner that lived for less than a second has written nothing, so a few before it are read too. */
    private static final long OWNERS_BACK = 4;

    private final ReplicatedBlocks blocks;
    private final Membership members;

    private ReplicatedReadings(ReplicatedBlocks blocks, Membership members) {
        this.blocks = blocks;
        this.members = members;
    }

    /** Without other members nothing is kept. */
    public static ReadingHandover of(Membership members) {
        ReplicatedBlocks blocks = members.blocks();
        return blocks == null ? ReadingHandover.NONE : new ReplicatedReadings(blocks, members);
    }

    @Override
    public boolean hasReaders() {
        return members.ownership().hasOthers();
    }

    @Override
    public boolean mayGetReaders() {
        return hasReaders() || members.size() > 1;
    }

    @Override
    public boolean write(String cluster, long epoch, int number, byte[] block) {
        return blocks.put(name(cluster, epoch), number, block);
    }

    @Override
    public List<byte[]> read(String cluster, long before) {
        return epochsBefore(before)
                .mapToObj(epoch -> blocks.read(name(cluster, epoch)))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    @Override
    public void deleteBefore(String cluster, long before) {
        epochsBefore(before).forEach(epoch -> blocks.remove(name(cluster, epoch)));
    }

    /** The newest first. */
    private static LongStream epochsBefore(long epoch) {
        return LongStream.rangeClosed(1, Math.min(OWNERS_BACK, epoch)).map(back -> epoch - back);
    }

    private static String name(String cluster, long epoch) {
        return epoch + "|" + cluster;
    }
}

package io.tocsin.monitor.query;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The budget of charts that all lanes of a member share. A chart is refused only if charts of its own rank and of higher ones have used
 * up the budget. Those of lower ranks give way when their cluster is next sampled. Thread-safe.
 */
public final class ChartLimit {
    private static final int MAX_CHARTS = 50_000;
    private static final int BYTES_PER_CHART = 2300;
    /** Raw metrics would fill any budget and are rarely looked at, so they get a quarter of it at most. */
    private static final int RAW_PART = 4;

    private final int max;
    private final Map<Integer, Share> lanes = new HashMap<>();
    private final int[] used = new int[Rank.values().length];

    /** How much a chart is needed, most first. */
    enum Rank {
        /** An alert has rested on it within the last hour, or it is that of a total. */
        ALERT,
        /** The usage of a CPU, memory, disk or network. */
        USAGE,
        /** A rule reads it, or it does not come from an exporter. */
        READ,
        /** A metric of an exporter that no rule reads. */
        RAW
    }

    ChartLimit(int max) {
        this.max = max;
    }

    /** A twentieth of the heap, or {@value #MAX_CHARTS} charts if that is less. */
    public static ChartLimit ofHeap(long bytes) {
        return new ChartLimit((int) Math.min(MAX_CHARTS, bytes / 20 / BYTES_PER_CHART));
    }

    /** The share of a lane that starts. It frees the charts of the lane that it replaces, whose thread may be stuck. */
    public synchronized Share forLane(int lane) {
        Share share = new Share();
        Share former = lanes.put(lane, share);
        if (former != null) {
            Arrays.setAll(used, rank -> used[rank] - former.held[rank]);
            former.replaced = true;
        }
        return share;
    }

    /** How many more charts of a rank fit; negative if so many have to give way. */
    private synchronized int room(Rank rank) {
        int room = max;
        for (int i = 0; i <= rank.ordinal(); i++) {
            room -= used[i];
        }
        return rank == Rank.RAW ? Math.min(room, max / RAW_PART - used[rank.ordinal()]) : room;
    }

    /** The charts of one lane. */
    public final class Share {
        private final int[] held = new int[used.length];
        private boolean replaced;

        private Share() {}

        /** Reserves room for one chart; returns false if there is none. */
        boolean reserve(Rank rank) {
            synchronized (ChartLimit.this) {
                boolean fits = room(rank) > 0;
                if (fits) {
                    count(rank, 1);
                }
                return fits;
            }
        }

        void release(Rank rank, int charts) {
            count(rank, -charts);
        }

        /** Counts a chart under another rank, even if it has to give way there. */
        void move(Rank from, Rank to) {
            count(from, -1);
            count(to, 1);
        }

        boolean hasRoom(Rank rank) {
            return room(rank) > 0;
        }

        /** Whether a chart of a rank has to give way. */
        boolean isExceeded(Rank rank) {
            return room(rank) < 0;
        }

        private void count(Rank rank, int more) {
            synchronized (ChartLimit.this) {
                if (!replaced) {
                    held[rank.ordinal()] += more;
                    used[rank.ordinal()] += more;
                }
            }
        }
    }
}

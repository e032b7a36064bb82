package io.tocsin.evaluate;

import io.tocsin.model.Reading;
import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The series that add most to a total. A reading is compared with these few only, so it touches no other series. When one of them
 * falls behind, the next one takes its place with its next reading. A series that has ended stays while its past counts.
 */
final class Contributors {
    private static final int MOST = 5;

    private final List<Share> largest = new ArrayList<>(MOST);

    /** What one series adds to one total. */
    static final class Share {
        /** The newest value for a total of the present, NaN while the series is not fresh; else the sum of the amounts. */
        double amount = Double.NaN;

        /** What the {@link GrowingCounters} of its total know of it; null for nothing. */
        Sample.Pace pace;

        /** Null until it is among the largest. */
        private String subject;

        /** By the slots of the total's buckets; null while the series has added nothing. */
        private float[] amounts;

        private long oldest;

        /** Adds an amount to a bucket of the total, which has to be within its period. */
        void add(long bucket, double more, long oldestBucket) {
            advance(oldestBucket);
            if (more != 0) {
                amounts = amounts == null ? new float[Buckets.SLOTS] : amounts;
                amounts[Buckets.slot(bucket)] += (float) more;
                amount += more;
            }
        }

        private void advance(long oldestBucket) {
            if (amounts == null) {
                amount = 0;
            } else if (oldestBucket > oldest) {
                for (long number = oldest; number < Math.min(oldestBucket, oldest + Buckets.SLOTS); number++) {
                    amounts[Buckets.slot(number)] = 0;
                }
                amount = 0;
                for (float one : amounts) {
                    amount += one;
                }
            }
            oldest = oldestBucket;
        }
    }

    /** The share of a series that joins a total over a period: the one that it had before a restart or a gap, or a new one. */
    Share shareOf(Reading reading) {
        String subject = largest.isEmpty() ? null : reading.subject();
        return largest.stream()
                .filter(one -> one.subject.equals(subject))
                .findFirst()
                .orElseGet(Share::new);
    }

    /** Takes note of a share that has changed. */
    void offer(Share share, Reading reading) {
        Share smallest = null;
        for (Share one : largest) {
            if (one == share) {
                return;
            }
            smallest = smallest == null || one.amount < smallest.amount ? one : smallest;
        }
        if (largest.size() == MOST) {
            if (share.amount <= smallest.amount) {
                return;
            }
            largest.remove(smallest);
        }
        share.subject = share.subject == null ? reading.subject() : share.subject;
        largest.add(share);
    }

    void remove(Share share) {
        largest.remove(share);
    }

    /** Drops what has left the period of the total. */
    void advance(long oldestBucket) {
        largest.forEach(one -> one.advance(oldestBucket));
        largest.removeIf(one -> one.amount == 0);
    }

    /** What each adds, by subject. */
    Map<String, Double> amounts() {
        Map<String, Double> amounts = new HashMap<>();
        largest.forEach(one -> amounts.merge(one.subject, one.amount, Double::sum));
        return amounts;
    }

    /** Writes those of a total over a period. */
    void write(BinaryWriter out) {
        out.writeVarint(largest.size());
        for (Share share : largest) {
            out.writeText(share.subject);
            for (int i = 0; i < Buckets.SLOTS; i++) {
                out.writeDouble(share.amounts[Buckets.slot(share.oldest + i)]);
            }
        }
    }

    /** Reads what {@link #write} wrote when the total had this oldest bucket. */
    static Contributors read(BinaryReader in, long oldestBucket) {
        Contributors read = new Contributors();
        for (int left = Math.min(MOST, in.readCount()); left > 0; left--) {
            Share share = new Share();
            share.subject = in.readText();
            for (int i = 0; i < Buckets.SLOTS; i++) {
                share.add(oldestBucket + i, in.readDouble(), oldestBucket);
            }
            if (share.amount != 0) {
                read.largest.add(share);
            }
        }
        return read;
    }
}

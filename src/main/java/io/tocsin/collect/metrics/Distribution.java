package io.tocsin.collect.metrics;

import io.tocsin.model.CounterStep;
import java.util.Arrays;
import java.util.List;

/** The series of a classic histogram or of a summary. */
final class Distribution extends SeriesGroup {
    static final int COUNT = 0;
    static final int SUM = 1;
    static final int QUANTILE = 2;
    static final int BUCKET = 3;

    private final DistributionReadings readings;
    private final boolean declared;

    /** @param declared whether the source says that it is one; otherwise only the names of the series do */
    Distribution(Object key, GroupRegistry registry, DistributionReadings readings, boolean declared) {
        super(key, registry);
        this.readings = readings;
        this.declared = declared;
    }

    @Override
    boolean evaluate(GroupMember[] members, int size, long at, long before, SampleBatch batch) {
        GroupMember last = members[size - 1];
        GroupMember count = last.role == BUCKET ? last : members[0].role == COUNT ? members[0] : null;
        if (size == 1 && !declared && last.role <= SUM) {
            // others may still arrive in the first round
            if (before > 0) {
                readings.plain(last.role == COUNT ? "_count" : "_sum", last.value, at, batch);
            }
        } else if (count == null) {
            quantiles(members, size, Double.NaN, at, batch);
        } else if (before > 0) {
            double operations = CounterStep.increase(count.before, count.value);
            if (operations >= 0) {
                readings.rate(CounterStep.of(count.before, count.value, count.appeared), at - before, at, batch);
            }
            if (operations >= 0 && last.role == BUCKET && readings.keepsBuckets()) {
                buckets(members, size, at - before, at, batch);
            }
            if (operations > 0) {
                statistics(members, size, operations, at, batch);
            }
        }
        return true;
    }

    private void buckets(GroupMember[] members, int size, long millis, long at, SampleBatch batch) {
        List<GroupMember> buckets = Arrays.stream(members, 0, size)
                .filter(one -> one.role == BUCKET)
                .toList();
        GroupMember all = members[size - 1];
        // their first values count only if that of the count does
        boolean appeared = CounterStep.of(all.before, all.value, all.appeared).kind() == CounterStep.Kind.APPEARED;
        readings.buckets(
                buckets.stream().mapToDouble(one -> one.bound).toArray(),
                buckets.stream()
                        .map(one -> CounterStep.of(one.before, one.value, appeared))
                        .toList(),
                millis,
                at,
                batch);
    }

    private void statistics(GroupMember[] members, int size, double operations, long at, SampleBatch batch) {
        if (members[size - 1].role == BUCKET) {
            percentiles(members, size, at, batch);
        } else if (members[size - 1].role == QUANTILE) {
            quantiles(members, size, operations, at, batch);
        } else if (members[size - 1].role == SUM) {
            readings.average(
                    CounterStep.increase(members[size - 1].before, members[size - 1].value), operations, at, batch);
        }
    }

    private void quantiles(GroupMember[] members, int size, double operations, long at, SampleBatch batch) {
        for (int i = 0; i < size; i++) {
            if (members[i].role == QUANTILE && Double.isFinite(members[i].value)) {
                readings.quantile(members[i].bound, members[i].value, operations, at, batch);
            }
        }
    }

    private void percentiles(GroupMember[] members, int size, long at, SampleBatch batch) {
        int first = 0;
        double sum = Double.NaN;
        while (members[first].role != BUCKET) {
            if (members[first].role == SUM) {
                sum = CounterStep.increase(members[first].before, members[first].value);
            }
            first++;
        }
        boolean restarted = members[size - 1].value < members[size - 1].before;
        double[] bounds = new double[size - first];
        double[] counts = new double[size - first];
        for (int i = first; i < size; i++) {
            bounds[i - first] = members[i].bound;
            counts[i - first] = restarted ? members[i].value : members[i].value - members[i].before;
            if (Double.isNaN(counts[i - first])) {
                return;
            }
        }
        readings.percentiles(bounds, counts, sum, at, batch);
    }

    @Override
    String name() {
        return readings.name();
    }

    @Override
    public Origin origin() {
        return readings.origin();
    }

    @Override
    public synchronized List<String> keys() {
        return readings.keys();
    }

    @Override
    public synchronized boolean hasGivenAll() {
        return readings.hasGivenAll();
    }
}

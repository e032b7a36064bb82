package io.tocsin.collect.metrics;

import io.tocsin.collect.NetworkSpeed;
import io.tocsin.collect.ZfsPools;
import io.tocsin.collect.metrics.ExporterSettings.Computed;
import io.tocsin.collect.metrics.ExporterSettings.Term;
import io.tocsin.collect.metrics.ExporterSettings.Type;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Connection;
import io.tocsin.model.CounterStep;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.ThroughputMetric;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The series of one computed reading. The role of a member is the set of terms that it belongs to, a bit each. */
final class ComputedGroup extends SeriesGroup {
    private final Computed formula;
    private final List<Term> terms;
    private final List<Term> outerTerms;
    private final Object device;
    private final Alternatives alternatives;
    private final Origin identity;
    private final String dataset;
    private final ZfsPools pools;

    /** The terms that are series of the host itself, a bit each; 0 unless the reading tells which targets answer. */
    private final int hostTerms;

    /** The terms whose series are counters, a bit each. */
    private int counters;

    /** The labels that all series have in common. */
    private Map<String, String> common;

    /** Whether those are the labels of a scrape target instead. */
    private boolean hasLabelsOfTarget;

    private Origin origin;
    private String seriesKey;
    private double highest;

    /** Whether something was free once, so that it is no image that is full by nature. */
    private boolean hadRoom;

    /** What its pool knows of it; null for nothing. */
    private ZfsPools.Dataset pooled;

    /** The timestamp of the last round that was evaluated, complete or not; 0 if there is none. */
    private long evaluatedAt;

    /** The time between that round and the one before, milliseconds; 0 if there was only one. */
    private long interval;

    /** The interval before; two replicas of a Prometheus may scrape shortly after one another. */
    private long formerInterval;

    /**
     * The number of rounds in a row for which one of these two intervals was long. A single gap, such as a restart of
     * Prometheus, causes two.
     */
    private int roundsWithGap;

    /** Whether the target has been scraped often, apart from single gaps. */
    private boolean frequent;

    /** Whether an answer of the target proves that its node is up. */
    private boolean onNode;

    /**
     * For one reading.
     *
     * @param identity the labels that distinguish it
     * @param device what further readings may be about, so that one is enough; null for none
     * @param dataset the name of the dataset of ZFS that it is about; null for none
     */
    ComputedGroup(
            Object key,
            GroupRegistry registry,
            Computed formula,
            Origin identity,
            Object device,
            Alternatives alternatives,
            String dataset,
            ZfsPools pools) {
        super(key, registry);
        this.formula = formula;
        this.outerTerms = formula.outerTerms();
        this.terms = Term.leaves(outerTerms);
        this.hostTerms = formula.ofTargets() ? -1 << terms.size() - ExporterSettings.OF_HOST.size() : 0;
        for (int term = 0; term < terms.size(); term++) {
            counters |= terms.get(term).figure() == Term.Figure.RATE ? 1 << term : 0;
        }
        this.identity = identity;
        this.device = device;
        this.alternatives = alternatives;
        this.dataset = dataset;
        this.pools = pools;
    }

    /** The member for a series; null if the limit of series is reached. */
    synchronized GroupMember member(long id, int role, boolean counter, Map<String, String> labels) {
        counters |= counter ? role : 0;
        // the newest series "up" has the present labels of a target, also while series with its former ones are left
        boolean ofTarget = hostTerms != 0 && !isOfHost(role);
        int size = common == null || ofTarget ? -1 : common.size();
        if (size < 0) {
            common = new HashMap<>(labels);
            formula.labels().values().forEach(common::remove);
            hasLabelsOfTarget = ofTarget;
        } else if (!hasLabelsOfTarget) {
            common.entrySet().retainAll(labels.entrySet());
        }
        if (common.size() != size) {
            Map<String, String> all = new HashMap<>(common);
            all.remove(Head.RELAYED);
            all.putAll(identity.labels());
            Set<String> info = new HashSet<>(common.keySet());
            info.removeAll(identity.labels().keySet());
            origin = new Origin(identity.cluster(), identity.node(), Map.copyOf(all), Set.copyOf(info));
        }
        return member(id, role, 0);
    }

    @Override
    GroupMember moveTo(SeriesGroup successor, GroupMember member) {
        boolean counter;
        Map<String, String> labels;
        synchronized (this) {
            counter = (counters & member.role) == member.role;
            labels = new HashMap<>(common);
        }
        return ((ComputedGroup) successor).member(member.id, member.role, counter, labels);
    }

    @Override
    void begun() {
        if (device != null) {
            alternatives.add(device, this);
        }
    }

    @Override
    void emptied() {
        if (device != null) {
            alternatives.remove(device, this);
        }
        if (pooled != null) {
            pools.forget(pooled);
            pooled = null;
        }
        hadRoom = false;
    }

    @Override
    boolean hasOnlyGauges() {
        return counters == 0 && hostTerms == 0;
    }

    /** What makes it the first among alternatives. */
    String rank() {
        String labels = String.join(",", identity.labels().values());
        return String.format(Locale.ROOT, "%06d %s", labels.length(), labels);
    }

    @Override
    boolean evaluate(GroupMember[] members, int size, long at, long before, SampleBatch batch) {
        int begun = 0;
        double[] sums = new double[terms.size()];
        int found = 0;
        boolean appeared = false;
        for (int i = 0; i < size; i++) {
            GroupMember member = members[i];
            found |= member.role;
            double rate = Double.NaN;
            if ((counters & member.role) != 0) {
                boolean isNew = member.appeared && before != 0;
                appeared |= isNew;
                double increase = isNew ? firstIncrease(member) : CounterStep.increase(member.before, member.value);
                rate = Double.isNaN(increase) && member.before > 0 ? 0 : increase * 1000 / (at - before);
            }
            for (int term = 0; term < sums.length; term++) {
                if ((member.role >> term & 1) != 0) {
                    double value = (counters >> term & 1) != 0 ? rate : member.value;
                    sums[term] = terms.get(term).with(sums[term], value, (begun >> term & 1) == 0);
                }
            }
            begun = found;
        }
        if (!TermValues.suffice(outerTerms, found)) {
            return false;
        }
        if (at != evaluatedAt) {
            formerInterval = interval;
            interval = evaluatedAt == 0 ? 0 : at - evaluatedAt;
            evaluatedAt = at;
            // scrapes are not exactly on time
            boolean often = Math.max(interval, formerInterval) < 2 * ExporterSettings.PROOF_EVERY.toMillis();
            roundsWithGap = often ? 0 : roundsWithGap + 1;
            frequent = often ? frequent || formerInterval > 0 : frequent && roundsWithGap <= 2;
        }
        onNode = isOfHost(found) && (frequent || roundsWithGap == 0);
        if (device == null || alternatives.isFirst(device, this)) {
            Reading reading = reading(new TermValues(sums, found), batch, at);
            if (appeared && reading instanceof Metric rate && rate.name().endsWith("_per_second")) {
                // a window knows no interval for the first reading of a series, and would count nothing
                reading = new Metric(
                        rate.head(), rate.name(), rate.value(), CounterStep.delta(rate.value() * (at - before) / 1000));
            }
            if (reading != null) {
                seriesKey = reading.key();
                report(reading, batch);
            }
        }
        return true;
    }

    /**
     * The increase of a counter that is new on its target. Its first value counts with its second sample, except in a share, whose
     * parts would then cover different times.
     */
    private double firstIncrease(GroupMember member) {
        boolean counts = formula.type() == Type.METRIC
                && formula.total().isEmpty()
                && formula.free().isEmpty();
        return Double.isNaN(member.before)
                ? 0
                : CounterStep.of(member.before, member.value, counts).increaseSince(Double.NaN);
    }

    @Override
    boolean suffice(GroupMember[] members, int size) {
        int found = 0;
        for (int i = 0; i < size; i++) {
            found |= members[i].role;
        }
        return TermValues.suffice(outerTerms, found);
    }

    @Override
    String name() {
        return formula.name();
    }

    @Override
    public Origin origin() {
        return identity;
    }

    @Override
    public synchronized List<String> keys() {
        Head head = identity.head();
        return List.of((formula.type() == Type.RESOURCE_USAGE ? share(head, 0, 1) : value(head, 1)).key());
    }

    @Override
    public synchronized boolean hasGivenAll() {
        return seriesKey != null;
    }

    private void report(Reading reading, SampleBatch batch) {
        if (dataset != null && reading instanceof ResourceUsage usage) {
            pooled = new ZfsPools.Dataset(dataset, usage);
            batch.addDataset(pooled);
        } else {
            batch.addReading(reading);
        }
    }

    /** Whether there are series of the host itself among some terms, a bit each. */
    private boolean isOfHost(int found) {
        return (found & hostTerms) != 0;
    }

    /** A target that does not answer has no series of its host any more. */
    @Override
    boolean isReady(GroupMember[] members, int size) {
        boolean ready = hostTerms != 0;
        for (int i = 0; ready && i < size; i++) {
            ready = members[i].reported || isOfHost(members[i].role);
        }
        return ready;
    }

    /** Null if there is none, as a counter has no rate yet, the source is inactive, or a value is not a number. */
    private Reading reading(TermValues sums, SampleBatch batch, long at) {
        double used = sums.largest(formula.used());
        TermValues ofFree = sums.rest();
        double free = sums.largest(formula.free());
        double total = sums.take(formula.total());
        boolean madeUp = sums.take(formula.totalIf()) <= 0;
        boolean inactive = sums.take(formula.active()) == 0;
        double readOnly = sums.take(formula.readOnly());
        double per = sums.take(formula.per());
        hadRoom |= free > 0;
        if (inactive || readOnly > 0 && free <= 0 && !hadRoom) {
            return null;
        }
        Head head = origin.head(batch.observed(at), batch.receivedAt(), batch.ttl(), seriesKey);
        boolean share =
                !formula.free().isEmpty() || !formula.total().isEmpty() || formula.type() == Type.RESOURCE_USAGE;
        if (!share) {
            double value = formula.per().isEmpty() ? used : per == 0 ? 0 : used / per;
            return Double.isFinite(value) ? value(head, value) : null;
        }
        if (formula.type() == Type.RESOURCE_USAGE
                && formula.name().equals(ResourceType.MEMORY.wire())
                && !formula.free().isEmpty()
                && !formula.total().isEmpty()) {
            return memory(head, used, ofFree, total);
        }
        if (formula.type() == Type.RESOURCE_USAGE && formula.name().equals(ResourceType.NETWORK.wire())) {
            highest = used > highest ? used : highest;
            total = total > 0 && !madeUp ? total : NetworkSpeed.assumed((long) highest);
        }
        total = formula.total().isEmpty() && !formula.free().isEmpty() ? used + free : total;
        used = formula.used().isEmpty() ? total - free : used;
        return total > 0 && Double.isFinite(used) && Double.isFinite(total) ? share(head, used, total) : null;
    }

    /**
     * Memory from what is free and a total. A container's page mixes its own figures with those of its host: an LXC guest of 2 GB
     * shows the host's ZFS cache of 6 GB, and its huge pages. So a further sum of what is free counts only if each of its parts fits
     * into the total, and the total is at least what is surely in use plus the first of these sums.
     *
     * @param least what is surely in use; NaN if the mapping does not say
     */
    private Reading memory(Head head, double least, TermValues ofFree, double stated) {
        double free = ofFree.take(formula.free().get(0));
        boolean bounded = !formula.used().isEmpty();
        double total = bounded ? Math.max(stated, least + free) : stated;
        for (List<Term> further : formula.free().subList(1, formula.free().size())) {
            boolean fits = ofFree.fit(further, total);
            double sum = ofFree.take(further);
            free = fits ? Math.max(free, sum) : free;
        }
        double used = bounded ? Math.max(least, total - free) : total - free;
        return total > 0 && Double.isFinite(used) ? share(head, used, total) : null;
    }

    private Reading value(Head head, double value) {
        return switch (formula.type()) {
            case THROUGHPUT -> new ThroughputMetric(head, formula.name(), null, null, value);
            case HEALTH_CHECK ->
                new HealthCheck(
                        head,
                        formula.name(),
                        value == 0 ? CheckResult.FAIL : CheckResult.PASS,
                        null,
                        details(value != 0),
                        value == 0 ? formula.used().get(0).get(0).metric() + " is 0" : null);
            default -> new Metric(head, formula.name(), value);
        };
    }

    /** Whoever scraped the target does not say how far it got. */
    private Map<String, Object> details(boolean answers) {
        if (!answers) {
            return Map.of(HealthCheck.CONNECTION, Connection.UNKNOWN.wire());
        }
        return onNode ? Map.of(HealthCheck.ANSWERED_BY_NODE, true) : Map.of();
    }

    private Reading share(Head head, double used, double total) {
        double percent = Math.rint(Math.max(0, used) / total * 10_000) / 100;
        if (formula.type() != Type.RESOURCE_USAGE) {
            return new Metric(head, formula.name(), percent);
        }
        ResourceType resource = ResourceType.valueOf(formula.name().toUpperCase(Locale.ROOT));
        boolean bytes = resource != ResourceType.CPU;
        return new ResourceUsage(
                head,
                resource,
                Math.min(100, percent),
                bytes ? Long.valueOf((long) total) : null,
                bytes ? Long.valueOf((long) Math.max(0, used)) : null);
    }
}

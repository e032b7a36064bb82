package io.tocsin.evaluate;

import io.tocsin.model.CounterStep;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.sources.SeriesKeyParts;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Up to {@value #MOST_ROWS} series of one node that no rule reads, each as a row of some arrays. A row has its numbers, and refers to
 * what it shares with others: its name, its labels, and the times of its last scrape. The page has one entry in the expiry wheel,
 * which is due with the first of its rows. Rows never move, so they stay in the order in which their source reports them.
 */
final class UnreadPage implements ExpiryWheel.Target {
    static final int ROW_BITS = 9;
    static final int MOST_ROWS = 1 << ROW_BITS;

    private static final int NO_ROW = -1;

    /** The value, and the two samples of a counter. */
    private static final int FIGURES = 3;

    private static final List<CounterStep.Kind> KINDS = List.of(CounterStep.Kind.values());

    /** The flags that have the position of a counter's kind plus one; 0 for a gauge. */
    private static final int COUNTER = 7;

    private static final int FRESH = 8;
    private static final int REPEATED = 16;
    private static final int PRESUMED = 32;
    private static final int CHANGED = 64;

    final int id;
    final SourceState node;

    /** Null while the page is being expired. */
    ExpiryWheel.Entry expiry;

    /** Whether {@link UnreadSeries} lists it among those with another reading. */
    boolean changed;

    private final SessionSettings settings;

    /** Null in a free row. */
    private String[] names = {};

    private Labels[] labels = {};
    private Report[] reports = {};
    private double[] figures = {};
    private long[] freshSince = {};

    /** The {@link Series#number} of a row; for a free one, the next free row. */
    private long[] numbers = {};

    private byte[] flags = {};

    /** How many rows were ever taken, and how many are now. */
    private int used;

    private int size;
    private int firstFree = NO_ROW;
    private Report lastReport;

    /** The labels of the row that was freed last. A series that turns stale is packed again at once, and need not search for them. */
    private Labels lastFreed;

    /** What the rows with the same labels have in common. */
    private record Labels(String cluster, String node, Map<String, String> all, Set<String> info, SeriesKeyParts key) {
        boolean areOf(Head head) {
            return all.equals(head.labels())
                    && node.equals(head.node())
                    && info.equals(head.infoLabels())
                    && cluster.equals(head.cluster());
        }

        boolean fit(Metric metric) {
            return key.give(metric.key(), metric.name()) && areOf(metric.head());
        }
    }

    /** What the rows of one scrape have in common. The last two are milliseconds since 1970. */
    private record Report(Instant observed, Instant received, Duration ttl, long round, long at, long expiresAt) {
        boolean isOf(Head head, long itsRound) {
            return round == itsRound
                    && received.equals(head.receivedAt())
                    && Objects.equals(observed, head.timestamp())
                    && Objects.equals(ttl, head.ttl());
        }

        Instant order() {
            return observed == null || observed.isAfter(received) ? received : observed;
        }
    }

    UnreadPage(int id, SourceState node, SessionSettings settings) {
        this.id = id;
        this.node = node;
        this.settings = settings;
    }

    /** Whether a row would have all that is known of a series. That is not so if it was restored or has ended, for example. */
    static boolean canHold(Series one, SessionSettings settings) {
        Head head = one.reading.head();
        return one.unread
                && one.node != null
                && one.wasFresh
                && one.trend == null
                && one.fresh == head.fresh()
                && !one.reading.ended()
                && one.lastReport == head.receivedAt().toEpochMilli()
                && one.expiresAt == expiresAt(head, settings)
                && one.expiry != null
                && one.expiry.at() <= (one.fresh ? one.expiresAt : removal(one.lastReport, settings));
    }

    private static long expiresAt(Head head, SessionSettings settings) {
        return head.receivedAt().toEpochMilli()
                + Objects.requireNonNullElse(head.ttl(), settings.defaultTtl()).toMillis();
    }

    private static long removal(long lastReport, SessionSettings settings) {
        return lastReport + settings.staleAfter().toMillis();
    }

    boolean isFull() {
        return size == MOST_ROWS;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** The rows that have a series. */
    IntStream rows() {
        return IntStream.range(0, used).filter(row -> names[row] != null);
    }

    /**
     * Adds a series that it {@link #canHold}, and returns its row: the one that was freed last, if there is one.
     *
     * @param shared returns an equal text, which other pages may have too
     */
    int add(Series one, UnaryOperator<String> shared) {
        Metric metric = (Metric) one.reading;
        Labels own = labelsOf(metric, shared);
        int row = freeRow();
        names[row] = metric.name();
        labels[row] = own;
        freshSince[row] = one.freshSince;
        numbers[row] = one.number;
        flags[row] = (byte) ((one.fresh ? FRESH : 0)
                | (one.repeated ? REPEATED : 0)
                | (one.evidence == Series.Evidence.PRESUMED ? PRESUMED : 0));
        set(row, metric, one.round);
        size++;
        return row;
    }

    private Labels labelsOf(Metric metric, UnaryOperator<String> shared) {
        Head head = metric.head();
        if (lastFreed != null && lastFreed.fit(metric)) {
            return lastFreed;
        }
        // collectors share equal labels, so other maps are compared only with the latest rows
        for (int row = used - 1; row >= 0; row--) {
            Labels other = labels[row];
            if (other != null && (other.all == head.labels() || row >= used - 8) && other.fit(metric)) {
                return other;
            }
        }
        return new Labels(
                head.cluster(), head.node(), head.labels(), head.infoLabels(), SeriesKeyParts.of(metric, shared));
    }

    private int freeRow() {
        int row = firstFree;
        if (row != NO_ROW) {
            firstFree = (int) numbers[row];
            return row;
        }
        if (used == names.length) {
            int length = Math.min(MOST_ROWS, used + used / 4 + 2);
            names = Arrays.copyOf(names, length);
            labels = Arrays.copyOf(labels, length);
            reports = Arrays.copyOf(reports, length);
            figures = Arrays.copyOf(figures, FIGURES * length);
            freshSince = Arrays.copyOf(freshSince, length);
            numbers = Arrays.copyOf(numbers, length);
            flags = Arrays.copyOf(flags, length);
        }
        return used++;
    }

    void remove(int row) {
        lastFreed = labels[row];
        names[row] = null;
        labels[row] = null;
        reports[row] = null;
        numbers[row] = firstFree;
        firstFree = row;
        size--;
    }

    /** Whether a row has the series of a key. */
    boolean has(int row, String key) {
        return labels[row].key.give(key, names[row]);
    }

    /** Whether a metric is of the series in a row, which may be any number, and differs in nothing but its value and times. */
    boolean continues(int row, Metric metric) {
        return row < used
                && metric.name().equals(names[row])
                && is(row, FRESH)
                && metric.fresh()
                && labels[row].areOf(metric.head());
    }

    /** Takes a metric that {@link #continues} a row, with the effect that {@link SessionFacts#renew} has on a {@link Series}. */
    PutResult renew(int row, Metric metric, long round) {
        Report before = reports[row];
        if (before.round == round) {
            return PutResult.AGAIN;
        }
        if (before.order().isAfter(metric.head().order())) {
            return PutResult.OLDER;
        }
        set(row, metric, round);
        flags[row] |= REPEATED;
        if (!is(row, PRESUMED) || node.presumesHeard()) {
            node.seen(lastReport.at);
        }
        return PutResult.TAKEN;
    }

    private void set(int row, Metric metric, long round) {
        Head head = metric.head();
        if (lastReport == null || !lastReport.isOf(head, round)) {
            long at = head.receivedAt().toEpochMilli();
            lastReport =
                    new Report(head.timestamp(), head.receivedAt(), head.ttl(), round, at, expiresAt(head, settings));
        }
        reports[row] = lastReport;
        figures[FIGURES * row] = metric.value();
        CounterStep counter = metric.counter();
        flags[row] = (byte)
                (flags[row] & ~COUNTER | (counter == null ? 0 : counter.kind().ordinal() + 1));
        if (counter != null) {
            figures[FIGURES * row + 1] = counter.from();
            figures[FIGURES * row + 2] = counter.to();
        }
    }

    private boolean is(int row, int flag) {
        return (flags[row] & flag) != 0;
    }

    /** Whether a row has had another reading since the last {@link #setChanged}. */
    boolean isChanged(int row) {
        return is(row, CHANGED);
    }

    void setChanged(int row, boolean isChanged) {
        flags[row] = (byte) (isChanged ? flags[row] | CHANGED : flags[row] & ~CHANGED);
    }

    String key(int row) {
        return labels[row].key.key(names[row]);
    }

    String name(int row) {
        return names[row];
    }

    Map<String, String> labels(int row) {
        return labels[row].all;
    }

    Set<String> infoLabels(int row) {
        return labels[row].info;
    }

    boolean isFresh(int row) {
        return is(row, FRESH);
    }

    boolean isPresumed(int row) {
        return is(row, PRESUMED);
    }

    long lastReport(int row) {
        return reports[row].at;
    }

    long expiresAt(int row) {
        return reports[row].expiresAt;
    }

    long number(int row) {
        return numbers[row];
    }

    long round(int row) {
        return reports[row].round;
    }

    /** A reading that equals the one which a row has taken last. */
    Metric reading(int row, String key) {
        Labels own = labels[row];
        Report report = reports[row];
        int at = FIGURES * row;
        int kind = (flags[row] & COUNTER) - 1;
        return new Metric(
                new Head(
                        own.cluster,
                        own.node,
                        report.observed,
                        report.received,
                        own.all,
                        report.ttl,
                        is(row, FRESH),
                        key,
                        own.info),
                names[row],
                figures[at],
                kind < 0 ? null : new CounterStep(figures[at + 1], figures[at + 2], KINDS.get(kind)));
    }

    /** A {@linkplain Series#isCopy copy} of the series in a row. */
    Series copy(int row, String key) {
        Series one = new Series(key);
        one.isCopy = true;
        one.unread = true;
        one.take(reading(row, key), settings.defaultTtl());
        one.takeLabels();
        one.node = node;
        one.number = numbers[row];
        one.round = round(row);
        one.fresh = is(row, FRESH);
        one.wasFresh = true;
        one.freshSince = freshSince[row];
        one.repeated = is(row, REPEATED);
        return one;
    }

    /** When a row turns stale or, if it is so, may be removed; milliseconds since 1970. */
    long due(int row) {
        return is(row, FRESH) ? reports[row].expiresAt : removal(reports[row].at, settings);
    }

    /** When the first of its rows is due. */
    long due() {
        long first = Long.MAX_VALUE;
        for (int row = 0; row < used; row++) {
            first = names[row] == null ? first : Math.min(first, due(row));
        }
        return first;
    }

    @Override
    public long dueAt(long pushed) {
        return Math.max(pushed, due());
    }
}

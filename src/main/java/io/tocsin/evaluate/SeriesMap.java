package io.tocsin.evaluate;

import io.tocsin.evaluate.UnreadSeries.Row;
import io.tocsin.evaluate.rules.ReadMetrics;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The series of a session by key. Each is either a {@link Series} or, if no rule reads it, usually packed into a row of
 * {@link UnreadSeries}. Readers get a copy of a packed series. To change one, {@link #unpack} it first.
 *
 * <p>Sources report their series in the same order again and again, so the series that followed the last time is tried before the key
 * is looked up: one object that is needed anyway, instead of a search in a large table.
 */
public final class SeriesMap {
    private static final Comparator<Listed> FIRST_APPEARANCE = Comparator.comparingLong(Listed::number);

    private final Map<String, Series> series = new LinkedHashMap<>();
    private final UnreadSeries packed;
    private final ExpiryWheel expiries;
    private final SeriesLimit limit;
    private final SeriesRoom room;
    private final LastingReadings lasting = new LastingReadings(series::get);
    private final List<String> removed = new ArrayList<>();

    /** Null while changes are not tracked. */
    private List<Series> changed;

    private Series last;
    private long nextNumber;

    /** A series in either form. */
    interface Listed {
        /** Rises with the order in which the series of a session have appeared. */
        long number();

        /** Its newest reading. For a packed series it is made anew, which the other methods avoid. */
        Reading newest();

        /** Null unless it is a series of a {@link Metric}. */
        String metricName();

        Map<String, String> labels();

        Set<String> infoLabels();

        boolean isFresh();

        /** Milliseconds since 1970. */
        long lastReport();

        /** When its reading stops being fresh, milliseconds since 1970. */
        long expiresAt();
    }

    SeriesMap(SessionSettings settings, ExpiryWheel expiries) {
        this.packed = new UnreadSeries(settings, expiries);
        this.expiries = expiries;
        this.limit = settings.limit();
        this.room = new SeriesRoom(limit);
    }

    /** The series of a key, or a copy of it if it is packed; null if there is none. */
    Series get(String key) {
        Series one = series.get(key);
        Row row = one == null ? packed.find(key) : null;
        return row == null ? one : row.page().copy(row.row(), key);
    }

    /** The newest reading of a series; null if there is none. */
    Reading reading(String key) {
        Series one = series.get(key);
        if (one != null) {
            return one.reading;
        }
        Row row = packed.find(key);
        return row == null ? null : row.page().reading(row.row(), key);
    }

    /** See {@link UnreadSeries#renew}. */
    PutResult renewPacked(Metric metric, long round) {
        return packed.renew(metric, round);
    }

    /** The series of a reading that comes in, unpacked; null if there is none yet. */
    Series ofNextReading(String key) {
        Series next = last == null ? null : last.successor;
        if (next == null || next.isRemoved() || !next.key.equals(key)) {
            next = unpack(get(key));
            if (last != null) {
                last.successor = next;
            }
        }
        last = next;
        return next;
    }

    /** Packs a series if it can be packed. The object is of no use then. */
    void pack(Series one) {
        if (packed.add(one)) {
            one.node.unlink(one);
            drop(one);
        }
    }

    /** The series itself for a copy. Returns any other series, and null, as they are. */
    Series unpack(Series one) {
        return one == null || !one.isCopy ? one : unpackWithExpiry(packed.find(one.key), one.key);
    }

    private Series unpackWithExpiry(Row row, String key) {
        long due = row.page().due(row.row());
        Series one = unpack(row, key);
        one.expiry = expiries.push(due, one);
        return one;
    }

    private Series unpack(Row row, String key) {
        Series one = row.page().copy(row.row(), key);
        one.isCopy = false;
        one.counted = one.reading;
        if (row.page().isChanged(row.row())) {
            markChanged(one);
        }
        packed.remove(row, key);
        series.put(key, one);
        one.node.link(one);
        return one;
    }

    /** Has the series of a page that are due expired one by one. Those that remain are packed again. */
    void expire(UnreadPage page, long at, Consumer<Series> expire) {
        packed.expire(page, at, row -> {
            Series one = unpack(row, page.key(row.row()));
            expire.accept(one);
            if (!one.isRemoved()) {
                pack(one);
            }
        });
    }

    /** Unpacks the series that other rules read, and notes in each series which rules read it. */
    void use(ReadMetrics read) {
        for (UnreadPage page : packed.pages().toList()) {
            for (int row :
                    page.rows().filter(one -> read.contains(page.name(one))).toArray()) {
                unpackWithExpiry(new Row(page, row), page.key(row));
            }
        }
        // rules get their facts in the same order, whether these were packed or not
        List<Series> sorted = series.values().stream().sorted(FIRST_APPEARANCE).toList();
        series.clear();
        for (Series one : sorted) {
            series.put(one.key, one);
            one.use(read);
            lasting.touch(one);
        }
    }

    void add(Series one) {
        one.number = nextNumber++;
        series.put(one.key, one);
        one.counted = one.reading;
        room.add(one.counted);
    }

    void remove(Series one) {
        room.remove(one.counted);
        lasting.touch(one);
        drop(one);
        removed.add(one.key);
    }

    private void drop(Series one) {
        series.remove(one.key);
        one.markRemoved();
        one.successor = null;
    }

    /** Continues a series under a key that no other has. */
    void rename(Series one, String key) {
        lasting.touch(one);
        series.remove(one.key);
        removed.add(one.key);
        one.key = key;
        room.remove(one.counted);
        add(one);
    }

    /** Notes that a series has another reading. */
    void markChanged(Series one) {
        if (one.counted != null) {
            room.renew(one.counted, one.reading);
            one.counted = one.reading;
        }
        lasting.touch(one);
        if (changed != null && !one.changed) {
            one.changed = true;
            changed.add(one);
        }
    }

    /** The newest reading of each series that has another one since the last call; null at the first call, which starts the tracking. */
    public List<Reading> drainChanged() {
        List<Series> drained = changed;
        changed = new ArrayList<>();
        List<Reading> readings = new ArrayList<>();
        packed.drainChanged(readings);
        if (drained == null) {
            return null;
        }
        for (Series one : drained) {
            one.changed = false;
            if (!one.isRemoved()) {
                readings.add(one.reading);
            }
        }
        return readings;
    }

    /** Ends the tracking for {@link #drainChanged}. */
    public void stopTrackingChanges() {
        if (changed != null) {
            drainChanged();
            changed = null;
            packed.stopTrackingChanges();
        }
    }

    /** The keys of the series that were removed since the last call. */
    public List<String> drainRemoved() {
        if (removed.isEmpty()) {
            return List.of();
        }
        List<String> keys = List.copyOf(removed);
        removed.clear();
        return keys;
    }

    /**
     * The newest reading of each series, in the order of their first appearance. Those of packed series have to be made, so if the
     * heap has no room for all, a few {@linkplain UnreadSeries#examples examples} stand for those that are not wanted.
     *
     * @param wanted tests the name of a metric
     * @param most how many packed series of the wanted names are listed then
     */
    public List<Reading> listReadings(Predicate<String> wanted, long most) {
        Stream<Row> rows = limit.hasRoomToList()
                ? packed()
                : Stream.concat(
                        packed().filter(row -> wanted.test(row.metricName())).limit(most),
                        packed.examples(wanted.negate()));
        return newest(series.values().stream(), rows).toList();
    }

    /** Adds the newest readings to a list, with all that a rule reads, and to a second one if the series has a warm and fresh trend. */
    public void listReadings(List<Reading> all, List<Reading> withTrend) {
        all.addAll(listReadings(_ -> false, 0));
        for (Series one : series.values()) {
            if (one.trend != null && one.trend.isFresh()) {
                withTrend.add(one.reading);
            }
        }
    }

    /** See {@link FactLookup#since}. */
    Stream<Reading> readings(long round, String node, String type) {
        Stream<Series> unpacked = series.values().stream()
                .filter(one -> one.round >= round)
                .filter(one -> node == null || node.equals(one.reading.node()))
                .filter(one -> type == null || type.equals(one.reading.type()));
        Stream<UnreadPage> pages = packed.pages()
                .filter(page ->
                        (node == null || node.equals(page.node.node)) && (type == null || type.equals(Metric.TYPE)));
        return newest(
                unpacked, UnreadSeries.rows(pages).filter(row -> row.page().round(row.row()) >= round));
    }

    /** The readings of some series, in the order of their first appearance. Each is made only when the stream reaches it. */
    static Stream<Reading> newest(Stream<Series> unpacked, Stream<Row> rows) {
        return Stream.<Listed>concat(unpacked, rows).sorted(FIRST_APPEARANCE).map(Listed::newest);
    }

    /** The series that are not packed. All that a rule reads are among them, in the order of their first appearance. */
    Collection<Series> unpacked() {
        return series.values();
    }

    /** The rows of all other series. */
    Stream<Row> packed() {
        return UnreadSeries.rows(packed.pages());
    }

    SeriesRoom room() {
        return room;
    }

    LastingReadings lasting() {
        return lasting;
    }

    int size() {
        return series.size() + packed.size();
    }
}

package io.tocsin.evaluate;

import io.tocsin.model.BoundedMap;
import io.tocsin.model.Limit;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The series of a session that no rule reads, packed into {@linkplain UnreadPage pages} by node. A row does one thing by itself: it
 * takes the next reading of a fresh series. For all else, {@link SeriesMap} unpacks it to a {@link Series}, so that there is one way
 * in which a series turns stale, returns, ends or gets other labels.
 */
final class UnreadSeries {
    private static final int SHARED_TEXTS = 1024;

    @Limit("examples of the series that no rule reads, while the heap is full")
    private static final int MOST_EXAMPLES = 10_000;

    private final SessionSettings settings;
    private final ExpiryWheel expiries;

    /** By id; null if the id is free. */
    private final List<UnreadPage> pages = new ArrayList<>();

    private final Deque<Integer> freeIds = new ArrayDeque<>(0);

    /** The page and row of each series by the hash code of its key. Of keys with the same hash code, only one is packed. */
    private final HashIndex index = new HashIndex();

    /** Parts of keys that were met lately. Servers have most of them in common. */
    private final Map<String, String> texts = BoundedMap.lastAdded(SHARED_TEXTS);

    /** The pages with rows that have another reading; null while changes are not tracked. */
    private List<UnreadPage> changed;

    /** Sources report their series in the same order again and again, so the row after the last one is tried first. */
    private UnreadPage lastPage;

    private int lastRow;

    /** A packed series, until the next change of the session. */
    record Row(UnreadPage page, int row) implements SeriesMap.Listed {
        @Override
        public long number() {
            return page.number(row);
        }

        @Override
        public Reading newest() {
            return page.reading(row, page.key(row));
        }

        @Override
        public String metricName() {
            return page.name(row);
        }

        @Override
        public Map<String, String> labels() {
            return page.labels(row);
        }

        @Override
        public Set<String> infoLabels() {
            return page.infoLabels(row);
        }

        @Override
        public boolean isFresh() {
            return page.isFresh(row);
        }

        @Override
        public long lastReport() {
            return page.lastReport(row);
        }

        @Override
        public long expiresAt() {
            return page.expiresAt(row);
        }

        /** A {@linkplain Series#isCopy copy} of it. */
        Series copy() {
            return page.copy(row, page.key(row));
        }
    }

    UnreadSeries(SessionSettings settings, ExpiryWheel expiries) {
        this.settings = settings;
        this.expiries = expiries;
    }

    int size() {
        return index.size();
    }

    /** Takes the next reading of a packed series. Returns null if it is of no such series, or changes more than value and times. */
    PutResult renew(Metric metric, long round) {
        if (lastPage != null && lastPage.continues(lastRow + 1, metric)) {
            lastRow++;
        } else {
            int place = size() == 0 ? HashIndex.NONE : index.get(metric.key().hashCode());
            if (place == HashIndex.NONE || !pageAt(place).continues(rowAt(place), metric)) {
                return null;
            }
            lastPage = pageAt(place);
            lastRow = rowAt(place);
        }
        PutResult result = lastPage.renew(lastRow, metric, round);
        if (result == PutResult.TAKEN) {
            markChanged(lastPage, lastRow);
            expireBy(lastPage, lastPage.due(lastRow));
        }
        return result;
    }

    private UnreadPage pageAt(int place) {
        return pages.get(place >> UnreadPage.ROW_BITS);
    }

    private static int rowAt(int place) {
        return place & UnreadPage.MOST_ROWS - 1;
    }

    /** The row of a key; null if that series is not packed. */
    Row find(String key) {
        int place = size() == 0 || key == null ? HashIndex.NONE : index.get(key.hashCode());
        return place != HashIndex.NONE && pageAt(place).has(rowAt(place), key)
                ? new Row(pageAt(place), rowAt(place))
                : null;
    }

    /** Takes over a series with its expiry, if a row can hold it. Returns whether it did. */
    boolean add(Series one) {
        if (!one.unread || !UnreadPage.canHold(one, settings) || index.get(one.key.hashCode()) != HashIndex.NONE) {
            return false;
        }
        UnreadPage page = pageWithRoom(one.node);
        int row = page.add(one, text -> texts.computeIfAbsent(text, same -> same));
        index.add(one.key.hashCode(), page.id << UnreadPage.ROW_BITS | row);
        if (one.changed) {
            markChanged(page, row);
        }
        expiries.cancel(one.expiry);
        expireBy(page, page.due(row));
        return true;
    }

    private UnreadPage pageWithRoom(SourceState node) {
        if (node.openPage == null || node.openPage.isFull()) {
            node.openPage = node.pages.stream()
                    .filter(page -> !page.isFull())
                    .findFirst()
                    .orElseGet(() -> addPage(node));
        }
        return node.openPage;
    }

    private UnreadPage addPage(SourceState node) {
        if (freeIds.isEmpty()) {
            freeIds.push(pages.size());
            pages.add(null);
        }
        UnreadPage page = new UnreadPage(freeIds.pop(), node, settings);
        pages.set(page.id, page);
        node.pages.add(page);
        return page;
    }

    /** Gives up a row. The next series of its node takes its place, so one that is packed again at once keeps it. */
    void remove(Row row, String key) {
        UnreadPage page = row.page;
        index.remove(key.hashCode());
        page.remove(row.row);
        page.node.openPage = page.isEmpty() ? null : page;
        if (page.isEmpty()) {
            if (page.expiry != null) {
                expiries.cancel(page.expiry);
            }
            page.node.pages.remove(page);
            pages.set(page.id, null);
            freeIds.push(page.id);
        }
    }

    /** Visits the rows that are due in a page which the expiry wheel has given up, and puts the page back for the others. */
    void expire(UnreadPage page, long at, Consumer<Row> due) {
        page.expiry = null;
        try {
            for (int row : page.rows().filter(one -> page.due(one) <= at).toArray()) {
                due.accept(new Row(page, row));
            }
        } finally {
            if (!page.isEmpty()) {
                expireBy(page, page.due());
            }
        }
    }

    private void expireBy(UnreadPage page, long at) {
        if (page.expiry == null || at < page.expiry.at()) {
            if (page.expiry != null) {
                expiries.cancel(page.expiry);
            }
            page.expiry = expiries.push(at, page);
        }
    }

    private void markChanged(UnreadPage page, int row) {
        if (changed != null) {
            page.setChanged(row, true);
            if (!page.changed) {
                page.changed = true;
                changed.add(page);
            }
        }
    }

    /** Adds the newest reading of each row that has another one since the last call. The first call starts the tracking. */
    void drainChanged(List<Reading> readings) {
        for (UnreadPage page : Objects.requireNonNullElse(changed, List.<UnreadPage>of())) {
            page.changed = false;
            page.rows().filter(page::isChanged).forEach(row -> {
                page.setChanged(row, false);
                readings.add(page.reading(row, page.key(row)));
            });
        }
        changed = new ArrayList<>();
    }

    /** Ends the tracking, after a last {@link #drainChanged}. */
    void stopTrackingChanges() {
        changed = null;
    }

    Stream<UnreadPage> pages() {
        return pages.stream().filter(Objects::nonNull);
    }

    /** The first row of each page and of each name, among the names that pass a test. They show which nodes and names there are. */
    Stream<Row> examples(Predicate<String> names) {
        Set<Object> met = new HashSet<>();
        return rows(pages())
                .filter(row -> names.test(row.metricName()) && met.add(row.page()) | met.add(row.metricName()))
                .limit(MOST_EXAMPLES);
    }

    /** The rows of some pages. */
    static Stream<Row> rows(Stream<UnreadPage> pages) {
        return pages.flatMap(page -> page.rows().mapToObj(row -> new Row(page, row)));
    }
}

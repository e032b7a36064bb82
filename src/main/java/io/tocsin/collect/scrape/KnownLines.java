package io.tocsin.collect.scrape;

import io.tocsin.collect.metrics.MetricType;
import io.tocsin.sources.HeapBudget;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The lines of a target's last page, in their order, with the series of each. Targets list their series in the same order each
 * time, so a known line is found by one comparison of bytes and allocates nothing. Between scrapes a line costs its target two
 * references, as the text is {@linkplain SharedLines shared} and an index exists only while a page that differs is read.
 * New lines beyond the page's share of the budget are parsed at each scrape, and not remembered.
 */
final class KnownLines<S> {
    /** What the references to a line take, what its text takes beside its bytes, and what its series takes. */
    private static final int LINE_BYTES = 12;

    private static final int TEXT_BYTES = 80;
    private static final int SERIES_BYTES = 200;

    /** A page that is too large to fit whole gets one of so many parts of what is free. */
    private static final int OVERSIZED_PARTS = 16;

    /** One that fits may hold so many times what is still free, as any sender may. */
    private static final int SHARE = 3;

    /** Lines that are not remembered may take so many times the bytes of their page, by which {@link PageQueue} goes. */
    private static final int GROWTH = 8;

    /** Any smaller page counts as one of so many bytes for that. */
    private static final int SMALL_PAGE = 64 << 10;

    private final Naming<S> naming;
    private final HeapBudget budget;
    private final SharedLines shared;
    private final DeclaredTypes types = new DeclaredTypes();

    /** While a page is read, new lines are appended, and those that end leave a null. */
    private List<LineText> texts = new ArrayList<>();

    private List<S> series = new ArrayList<>();

    /** What the lines hold of the budget, and their number. */
    private long heldBytes;

    private int held;

    KnownLines(Naming<S> naming, HeapBudget budget, SharedLines shared) {
        this.naming = naming;
        this.budget = budget;
        this.shared = shared;
    }

    /** Finds the series of a sample. */
    @FunctionalInterface
    interface Naming<S> {
        /**
         * The series, kept until it ends; null if its samples are not wanted.
         *
         * @param labels as they are written; an empty value says that the series has no such label
         * @throws SeriesText.Unreadable if it exceeds a limit
         */
        S series(String name, MetricType type, Map<String, String> labels) throws SeriesText.Unreadable;
    }

    /**
     * Begins to read a page.
     *
     * @param ended takes the series that end, because they are missing or the type of their metric has changed
     */
    Cursor begin(Consumer<S> ended) {
        return new Cursor(ended);
    }

    /** Goes through the lines of one page. */
    final class Cursor {
        private final Consumer<S> ended;
        private final BitSet seen = new BitSet(texts.size());
        private int expected;
        private S current;
        private boolean repeated;
        private int lines;

        /** Whether a new line has found no room, so that the rest of the page gets none either. */
        private boolean full;

        /** The bytes that are left for the lines that are not remembered, which they take until the page is evaluated. */
        private long passing;

        private boolean refused;

        /** The position of each line; null as long as the page is like the last one. */
        private Map<LineText, Integer> index;

        /** The positions in the order of this page; null as long as {@link #index} is. */
        private IntStream.Builder order;

        private Cursor(Consumer<S> ended) {
            this.ended = ended;
        }

        /** Moves to the line that begins at a place of the page, and parses it if it is new. */
        LineText next(byte[] page, int at, int length) throws SeriesText.Unreadable {
            lines++;
            refused = false;
            LineText likely = expected < texts.size() ? texts.get(expected) : null;
            return likely != null && likely.isAt(page, at, length) ? moveTo(expected) : lookUp(page, at, length);
        }

        /** The series of the current line; null for a comment, or if its samples are not wanted. */
        S series() {
            return current;
        }

        /** Whether this page had the current line before. */
        boolean isRepeated() {
            return repeated;
        }

        /** Whether some lines of the page are not remembered. */
        boolean isFull() {
            return full;
        }

        /** Whether the current line is new and left out, as there is no room even to read it. */
        boolean isRefused() {
            return refused;
        }

        private LineText moveTo(int position) {
            current = series.get(position);
            repeated = seen.get(position);
            if (!repeated) {
                seen.set(position);
                expected = position + 1;
                if (order != null) {
                    order.add(position);
                }
            }
            return texts.get(position);
        }

        private LineText lookUp(byte[] page, int at, int length) throws SeriesText.Unreadable {
            int end = SeriesText.endOfLine(page, at, length);
            int textEnd = page[at] == '#' ? end : SeriesText.end(page, at, end);
            LineText text = new LineText(page, at, textEnd);
            if (index == null) {
                buildIndex();
            }
            Integer known = index.get(text);
            if (known != null) {
                return moveTo(known);
            }
            repeated = false;
            if (!full && !hasRoom(text, (double) textEnd / length)) {
                full = true;
                passing = roomToPass(page, length);
            }
            refused = full && passing <= 0;
            current = refused || text.isComment()
                    ? null
                    : seriesOf(SeriesText.read(page, at, textEnd == at ? end : textEnd));
            if (full) {
                if (!refused) {
                    declare(text);
                    passing -= current == null ? 0 : passingBytes(1, text.length());
                }
                return text;
            }
            LineText kept = shared.intern(text);
            // the labels of a line that no other target has are not shared either
            long own = kept == text ? TEXT_BYTES + text.length() : 0;
            hold(1, LINE_BYTES + (current == null ? own : SERIES_BYTES + 3 * own));
            return append(kept);
        }

        /** @param read the fraction of the page up to the end of the line */
        private boolean hasRoom(LineText text, double read) {
            long free = budget.free(false);
            long bytes = heldBytes + SERIES_BYTES + text.length();
            double ofWholePage = (double) bytes / (held + 1) * lines / read;
            return bytes <= free / OVERSIZED_PARTS || bytes <= SHARE * free && ofWholePage <= free + heldBytes;
        }

        /** Nothing for a page that not even the whole budget could hold, as it would only fill the session with its first lines. */
        private long roomToPass(byte[] page, int length) {
            long all = IntStream.range(0, length).filter(at -> page[at] == '\n').count();
            return passingBytes(all, length) > budget.size()
                    ? 0
                    : Math.min(budget.free(true), (long) GROWTH * Math.max(length, SMALL_PAGE));
        }

        private void buildIndex() {
            index = new HashMap<>(2 * texts.size());
            for (int position = 0; position < texts.size(); position++) {
                LineText text = texts.get(position);
                index.put(text, position);
                if (text != null && text.declaration() != null) {
                    types.restore(
                            text.declaration().metric(), text.declaration().type());
                }
            }
            order = IntStream.builder();
            seen.stream().forEach(order);
        }

        private S seriesOf(SeriesText sample) throws SeriesText.Unreadable {
            MetricType type = types.of(sample.name());
            return type == null ? null : naming.series(sample.name(), type, sample.labels());
        }

        private void declare(LineText text) {
            LineText.Declaration declared = text.declaration();
            if (declared != null && types.declare(declared.metric(), declared.type())) {
                endSamplesOf(declared.metric());
            }
        }

        private LineText append(LineText text) {
            declare(text);
            index.put(text, texts.size());
            texts.add(text);
            series.add(current);
            return moveTo(texts.size() - 1);
        }

        private void endSamplesOf(String metric) {
            byte[] name = metric.getBytes(StandardCharsets.UTF_8);
            for (int position = 0; position < texts.size(); position++) {
                LineText text = texts.get(position);
                if (text != null && !text.isComment() && text.startsWith(name)) {
                    index.remove(text);
                    end(position);
                }
            }
        }

        /**
         * Remembers the lines in the order of this page.
         *
         * @param whole whether the lines that it lacks end; otherwise they stay known
         */
        void finish(boolean whole) {
            if (order == null && expected == texts.size()) {
                return;
            }
            if (whole) {
                missing().forEach(this::end);
            }
            int[] kept = IntStream.concat(order == null ? seen.stream() : order.build(), missing())
                    .filter(position -> texts.get(position) != null)
                    .toArray();
            texts = select(texts, kept);
            series = select(series, kept);
            types.release(kept.length);
        }

        private IntStream missing() {
            return IntStream.range(0, texts.size())
                    .filter(position -> !seen.get(position) && texts.get(position) != null);
        }

        private void end(int position) {
            texts.set(position, null);
            hold(-1, -heldBytes / held);
            if (series.get(position) != null) {
                ended.accept(series.get(position));
            }
        }
    }

    /** What so many lines with so much text take as labels and readings. */
    private static long passingBytes(long lines, long textBytes) {
        return lines * (SERIES_BYTES + 2 * TEXT_BYTES) + 2 * textBytes;
    }

    private void hold(int lines, long bytes) {
        held += lines;
        heldBytes += bytes;
        budget.add(bytes);
    }

    private static <T> List<T> select(List<T> all, int[] positions) {
        List<T> selected = new ArrayList<>(positions.length);
        for (int position : positions) {
            selected.add(all.get(position));
        }
        return selected;
    }
}

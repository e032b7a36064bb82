package io.tocsin.collect.scrape;

import io.tocsin.collect.SeriesPlaces;
import io.tocsin.collect.metrics.MetricType;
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
 */
final class KnownLines<S> {
    private final Naming<S> naming;
    private final SeriesPlaces places;
    private final SharedLines shared;
    private final DeclaredTypes types = new DeclaredTypes();

    /** While a page is read, new lines are appended, and those that end leave a null. */
    private List<LineText> texts = new ArrayList<>();

    private List<S> series = new ArrayList<>();

    KnownLines(Naming<S> naming, SeriesPlaces places, SharedLines shared) {
        this.naming = naming;
        this.places = places;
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

        /** The position of each line; null as long as the page is like the last one. */
        private Map<LineText, Integer> index;

        /** The positions in the order of this page; null as long as {@link #index} is. */
        private IntStream.Builder order;

        private Cursor(Consumer<S> ended) {
            this.ended = ended;
        }

        /** Moves to the line that begins at a place of the page, and parses it if it is new. */
        LineText next(byte[] page, int at, int length) throws SeriesText.Unreadable {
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
            current = text.isComment() ? null : seriesOf(SeriesText.read(page, at, textEnd == at ? end : textEnd));
            return text.isComment() || places.acquire() ? append(shared.intern(text)) : text;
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

        private LineText append(LineText text) {
            LineText.Declaration declared = text.declaration();
            if (declared != null && types.declare(declared.metric(), declared.type())) {
                endSamplesOf(declared.metric());
            }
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
            LineText text = texts.set(position, null);
            places.release(text.isComment() ? 0 : 1);
            if (series.get(position) != null) {
                ended.accept(series.get(position));
            }
        }
    }

    private static <T> List<T> select(List<T> all, int[] positions) {
        List<T> selected = new ArrayList<>(positions.length);
        for (int position : positions) {
            selected.add(all.get(position));
        }
        return selected;
    }
}

package io.tocsin.collect.scrape;

import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.model.Text;
import io.tocsin.sources.HeapBudget;
import java.time.Duration;
import java.time.Instant;

/**
 * Parses the metrics of one target: the Prometheus text format 0.0.4 and OpenMetrics 1.0. Takes the valid lines and reports the
 * others. Accepts more blanks than the formats allow, and skips exemplars. Used by one thread at a time.
 */
final class ExpositionParser<S> {
    /** How far a time stamp may be ahead; clocks differ by less. */
    private static final long AHEAD_MS = 600_000;

    /** How long a time stamp may stay the same; about as far back as Prometheus takes samples. */
    private static final Duration OLDEST = Duration.ofHours(1);

    private static final double LONGEST = 1e15;

    private final KnownLines<S> lines;
    private final int mostSamples;
    private final Age<S> age;
    private final DecimalReader decimals = new DecimalReader();

    /** Takes the samples. */
    @FunctionalInterface
    interface Output<S> {
        /**
         * One sample.
         *
         * @param value {@link SampleBatch#END} if the target does not report the series any more
         * @param timestampMillis milliseconds since 1970; 0 if the target does not say
         */
        void add(S series, double value, long timestampMillis);

        /** Whether the samples of a series count as taken, and towards the limit. */
        default boolean counts(S series) {
            return true;
        }
    }

    /** Tells the samples that say nothing about the present. */
    @FunctionalInterface
    interface Age<S> {
        /** Whether a series has had this time stamp for longer than a limit; both instants in milliseconds since 1970. */
        boolean isOld(S series, long timestampMillis, long now, Duration limit);
    }

    /**
     * For one target.
     *
     * @param budget for the lines that are remembered
     * @param shared the lines of other targets
     * @param mostSamples how many samples of a scrape are taken
     * @param age null to ignore time stamps
     */
    ExpositionParser(KnownLines.Naming<S> naming, HeapBudget budget, SharedLines shared, int mostSamples, Age<S> age) {
        this.age = age;
        this.lines = new KnownLines<>(naming, budget, shared);
        this.mostSamples = mostSamples;
    }

    /**
     * Parses a scrape. Series of the last one that are missing end.
     *
     * @param body holds the text in its first {@code length} bytes
     * @param openMetrics whether it is OpenMetrics: time stamps in seconds, {@code # EOF} at the end
     * @param now milliseconds since 1970
     */
    ParsedScrape parse(byte[] body, int length, boolean openMetrics, long now, Output<S> output) {
        Scrape scrape = new Scrape(body, openMetrics, now, output);
        int at = 0;
        while (at < length && !scrape.finished && scrape.result.limit() == null) {
            scrape.number++;
            at = SeriesText.skipBlanks(body, at, length);
            at = 1 + (at == length || body[at] == '\n' ? at : scrape.line(at, length));
        }
        boolean cutOff = openMetrics && !scrape.finished && scrape.result.limit() == null;
        if (cutOff) {
            // what is missing may follow in the next scrape
            scrape.reject("invalid", "the end of the text", "# EOF; the rest may be missing");
        }
        scrape.cursor.finish(!cutOff);
        if (scrape.cursor.isFull()) {
            scrape.result.filled();
        }
        return scrape.result;
    }

    /** Ends all series, as the target is gone. */
    void end(Output<S> output) {
        lines.begin(series -> output.add(series, SampleBatch.END, 0)).finish(true);
    }

    /** The state of one scrape. */
    private final class Scrape {
        private final byte[] body;
        private final boolean openMetrics;
        private final long now;
        private final Output<S> output;
        private final ParsedScrape result = new ParsedScrape();
        private final KnownLines<S>.Cursor cursor = lines.begin(this::end);
        private int number;
        private boolean finished;

        private Scrape(byte[] body, boolean openMetrics, long now, Output<S> output) {
            this.body = body;
            this.openMetrics = openMetrics;
            this.now = now;
            this.output = output;
        }

        private void reject(String reason, String found, String expected) {
            result.reject(number, reason, "found " + found + ", expected " + expected);
        }

        private void end(S series) {
            output.add(series, SampleBatch.END, 0);
        }

        /** Reads the line that begins here; returns its end. */
        private int line(int at, int length) {
            LineText line;
            try {
                line = cursor.next(body, at, length);
            } catch (SeriesText.Unreadable e) {
                result.reject(number, "invalid", e.getMessage());
                return SeriesText.endOfLine(body, at, length);
            }
            int value = at + line.length();
            if (line.isComment()) {
                finished = openMetrics && line.length() == 5 && body[at + 2] == 'E';
                return value;
            }
            int end = SeriesText.endOfLine(body, value, length);
            if (cursor.isRefused()) {
                result.reject(number, ParsedScrape.NO_ROOM, "a new series, but the page has its share of the heap");
            }
            if (cursor.series() == null) {
                return end;
            }
            if (cursor.isRepeated()) {
                reject("duplicate", SeriesText.quote(body, at, value) + " a second time", "each series once");
            } else if (result.samples() == mostSamples && output.counts(cursor.series())) {
                result.limitReached("more than " + mostSamples + " samples, the limit sample_limit");
            } else {
                sample(cursor.series(), value, end);
            }
            return end;
        }

        /** Reads the value and the time stamp. */
        private void sample(S series, int from, int end) {
            int value = SeriesText.skipBlanks(body, from, end);
            int valueEnd = SeriesText.endOfWord(body, value, end);
            if (!decimals.read(body, value, valueEnd)) {
                reject("invalid", SeriesText.quote(body, value, end), "a number");
                return;
            }
            double figure = decimals.value;
            int time = SeriesText.skipBlanks(body, valueEnd, end);
            long millis = 0;
            if (time < end && body[time] != '#') {
                int timeEnd = SeriesText.endOfWord(body, time, end);
                if (!decimals.read(body, time, timeEnd) || !(Math.abs(decimals.value) < LONGEST)) {
                    String unit = openMetrics ? "seconds" : "milliseconds";
                    reject("invalid", SeriesText.quote(body, time, end), "a time stamp in " + unit);
                    return;
                }
                int rest = SeriesText.skipBlanks(body, timeEnd, end);
                if (rest < end && body[rest] != '#') {
                    reject("invalid", SeriesText.quote(body, rest, end), "the end of the line");
                    return;
                }
                millis = age == null ? 0 : Math.round(openMetrics ? decimals.value * 1000 : decimals.value);
            }
            if (millis > now + AHEAD_MS) {
                String allowed = "one at most " + AHEAD_MS / 1000 + " s ahead";
                reject("future", "a time stamp that is " + (millis - now) / 1000 + " s ahead", allowed);
                return;
            }
            if (millis > 0 && age.isOld(series, millis, now, OLDEST)) {
                String allowed = "one at most " + Text.duration(OLDEST) + " back, or honor_timestamps: false";
                reject("old", "a time stamp of " + Instant.ofEpochSecond(millis / 1000), allowed);
                end(series);
                return;
            }
            if (output.counts(series)) {
                result.taken();
            }
            output.add(series, figure, millis);
        }
    }
}

package io.tocsin.collect.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tocsin.collect.metrics.MetricType;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.sources.HeapBudget;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A line is parsed once for each target and kept once for all of them, however the pages change. */
class KnownLinesTest {
    private static final int BYTES = 1 << 30;
    private static final int SMALL = 1_000_000;

    private final SharedLines shared = new SharedLines();
    private HeapBudget budget = new HeapBudget(BYTES, 0, () -> false);
    private final List<String> parsed = new ArrayList<>();
    private final List<MetricType> types = new ArrayList<>();
    private ExpositionParser<String> parser = parser();

    private ExpositionParser<String> parser() {
        return new ExpositionParser<>(
                (name, type, labels) -> {
                    parsed.add(name);
                    types.add(type);
                    return name;
                },
                budget,
                shared,
                Integer.MAX_VALUE,
                null);
    }

    private void within(long bytes, long reserve) {
        budget = new HeapBudget(bytes, reserve, () -> false);
        parser = parser();
    }

    private static byte[] page(List<String> names) {
        return names.stream()
                .map(name -> name + " 1\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void targetsShareTheTextOfALineButNotItsSeries() throws Exception {
        byte[] page = page(List.of("load"));
        var one = new KnownLines<>((name, type, labels) -> "web-1", HeapBudget.unlimited(), shared).begin(any -> {});
        var other = new KnownLines<>((name, type, labels) -> "web-2", HeapBudget.unlimited(), shared).begin(any -> {});

        assertThat(one.next(page, 0, page.length)).isSameAs(other.next(page, 0, page.length));
        assertThat(List.of(one.series(), other.series())).containsExactly("web-1", "web-2");
    }

    @Test
    void onlyNewLinesAreParsedAndOnlyMissingOnesEnd() {
        Random random = new Random(1);
        Set<String> known = new HashSet<>();
        for (int scrape = 0; scrape < 500; scrape++) {
            List<String> names = random.ints(random.nextInt(30), 0, 12)
                    .sorted()
                    .mapToObj(i -> "m" + i)
                    .collect(Collectors.toList());
            if (random.nextInt(4) == 0) {
                Collections.shuffle(names, random);
            }
            List<String> distinct = names.stream().distinct().toList();
            byte[] page = page(random.nextBoolean() ? names : distinct);
            boolean lacksEof = random.nextInt(5) == 0;
            List<String> taken = new ArrayList<>();
            List<String> ended = new ArrayList<>();
            parsed.clear();

            parser.parse(
                    page,
                    page.length,
                    lacksEof,
                    0,
                    (name, value, at) -> (SampleBatch.isEnd(value) ? ended : taken).add(name));

            assertThat(taken).isEqualTo(distinct);
            assertThat(parsed)
                    .isEqualTo(distinct.stream()
                            .filter(name -> !known.contains(name))
                            .toList());
            assertThat(ended)
                    .containsExactlyInAnyOrderElementsOf(known.stream()
                            .filter(name -> !lacksEof && !names.contains(name))
                            .toList());
            known.addAll(names);
            ended.forEach(known::remove);
        }
        parser.end((series, value, time) -> {});
        assertThat(budget.free(false)).isEqualTo(BYTES);
    }

    /** Returns the samples that are taken of a page with so many series. */
    private int scrape(int series) {
        byte[] page = IntStream.range(0, series)
                .mapToObj(i -> "m" + (100_000 + i) + " 1\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
        return parser.parse(page, page.length, false, 0, (one, value, time) -> {})
                .samples();
    }

    @Test
    void oversizedPageGetsLittleHoweverOftenItIsScrapedAndIsNotParsedBeyondThat() {
        within(SMALL, 0);
        int taken = scrape(20_000);

        assertThat(taken).isBetween(100, 300);
        assertThat(scrape(20_000)).isEqualTo(taken);
        assertThat(parsed).hasSize(taken);
        assertThat(budget.free(false)).isGreaterThan(875_000);
    }

    @Test
    void largePageThatFitsIsTakenWholeAndKeepsItsSeriesWhenTheRoomRunsOut() {
        within(SMALL, 0);
        assertThat(scrape(1000)).isEqualTo(1000);
        budget.add(BYTES);

        assertThat(scrape(1001)).isEqualTo(1000);
    }

    @Test
    void pageThatTakesMoreThanHalfOfTheBudgetIsRememberedWhole() {
        within(SMALL, 0);

        assertThat(List.of(scrape(1500), scrape(1500))).containsOnly(1500);
        assertThat(parsed).hasSize(1500);
    }

    @Test
    void linesWithoutRoomAreReadWithTheirTypesAsFarAsTheReserveGoesAndHoldNothing() {
        within(SMALL, SMALL / 16);
        budget.add(SMALL);
        byte[] page = "# TYPE jobs_total gauge\njobs_total 1\n".getBytes(StandardCharsets.UTF_8);
        parser.parse(page, page.length, false, 0, (one, value, time) -> {});

        assertThat(types).containsExactly(MetricType.GAUGE);
        assertThat(List.of(scrape(100), scrape(100))).containsOnly(100);
        assertThat(scrape(2000)).isBetween(100, 200);
        assertThat(budget.free(false)).isZero();
    }

    @Test
    void knownPageOf200000SeriesAllocatesLessThanAByteForEach() {
        int count = 200_000;
        byte[] page = page(IntStream.range(0, count).mapToObj(i -> "m" + i).toList());
        ExpositionParser.Output<String> nowhere = (name, value, at) -> {};
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        parser.parse(page, page.length, false, 0, nowhere);

        long before = threads.getCurrentThreadAllocatedBytes();
        ParsedScrape second = parser.parse(page, page.length, false, 0, nowhere);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(count);
        assertThat(second.samples()).isEqualTo(count);
    }
}

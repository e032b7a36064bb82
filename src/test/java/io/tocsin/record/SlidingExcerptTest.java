package io.tocsin.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.store.ClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** What remains of the readings of a metric when their oldest part is dropped. */
@Slow
class SlidingExcerptTest {
    private static final Instant BEGIN = Instant.parse("2026-01-05T13:00:00Z");
    private static final Instant END = BEGIN.plusSeconds(3600);

    private static Head head(String node, int second) {
        return Head.of("east", node, BEGIN.plusSeconds(second), Duration.ofHours(2));
    }

    /** Of readings in the order of their receipt, under default settings and without a gap. */
    private static Excerpt whole(List<Telemetry> readings) {
        List<RecordingEntry> entries = new ArrayList<>();
        entries.add(new RecordingEntry.Opened(
                0, BEGIN, "east", "", ClusterSnapshot.of(1, List.of()), false, Map.of(), null));
        readings.forEach(one -> entries.add(new RecordingEntry.Put(0, one.receivedAt(), "east", List.of(one))));
        entries.add(new RecordingEntry.Tick(0, END));
        return new Excerpt(Excerpt.empty("east", BEGIN, END, "").header(), "east", BEGIN, END, entries);
    }

    private static Excerpt cut(List<Telemetry> messages, Instant from) {
        Excerpt all = whole(messages);
        SlidingExcerpt latest = new SlidingExcerpt(
                "east", new SelectionFilter(new ReadingSelection(Set.of("load"), Set.of())), 500_000);
        all.entries().forEach(latest::add);
        return Excerpt.fromJson(latest.fitting(all.header(), from, END).json());
    }

    @Test
    void seriesThatWereRemovedBeforeThePeriodDoNotReturn() {
        Map<String, String> job = Map.of("job", "mail");
        Metric single = new Metric(head("single", 0), "load", 1);
        Metric staying = new Metric(head("target", 0), "load", 1);
        Head result = head("query", 0).without(Set.of(Head.QUERIED));
        List<Telemetry> messages = List.of(
                single,
                staying,
                new Metric(head("target", 0).labelled(job), "load", 1),
                new Metric(head("gone", 0), "load", 1),
                new Metric(result, "load", 1),
                new SystemState(result, SystemState.RESULT_GONE, Map.of(SystemState.QUERY, "load")),
                SystemState.gone(single, "removed", BEGIN.plusSeconds(1)),
                new SystemState(head("target", 1).labelled(job), SystemState.SERIES_GONE, Map.of()),
                new SystemState(head("gone", 1), SystemState.NODE_GONE, Map.of()));

        assertThat(cut(messages, BEGIN).readings()).hasSameSizeAs(messages);
        assertThat(cut(messages, BEGIN.plusSeconds(60)).readings()).containsExactly(staying);
    }

    @Test
    void oldestPartIsDroppedBeyondEightMibAndTheGapSaysSo() {
        SplittableRandom random = new SplittableRandom(1);
        List<Telemetry> readings = new ArrayList<>();
        byte[] incompressible = new byte[3000];
        for (int second = 1; second <= 3600; second++) {
            random.nextBytes(incompressible);
            Map<String, String> build = Map.of("build", Base64.getEncoder().encodeToString(incompressible));
            readings.add(new Metric(head("n1", second).describedBy(build), "load", second));
        }

        Excerpt excerpt = cut(readings, BEGIN);

        assertThat(excerpt.bytes().length).isBetween(5 << 20, 8 << 20);
        assertThat(excerpt.readings()).last().extracting(Telemetry::receivedAt).isEqualTo(END);
        assertThat(excerpt.gaps())
                .containsExactly(new Excerpt.Gap(
                        BEGIN,
                        excerpt.readings().get(0).receivedAt(),
                        "the oldest part is left out, as the readings take more than 8 MiB"));
    }
}

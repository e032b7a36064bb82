package io.tocsin.silence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.Slow;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Suppression;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SilenceIndexTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final Alert ALERT = AlertBuilder.of(new AlertKey("main", "disk_usage", "n3/data"), NOW)
            .node("n3")
            .labels(Map.of("rack", "r1", "subject", "own"))
            .alert();

    private static Silence silence(String id, long begins, long ends, String... matchers) {
        return ModelFixtures.silence(
                id,
                List.of(matchers).stream().map(LabelMatcher::parse).toList(),
                NOW.plusSeconds(begins),
                NOW.plusSeconds(ends),
                "ann",
                "",
                NOW);
    }

    private static boolean matches(String... matchers) {
        return SilenceIndex.of(List.of(silence("one", 0, 60, matchers))).find(ALERT, NOW) != null;
    }

    @Test
    void listOfIdsMatchesThoseAlertsAndNoLaterOneOfTheirSubjects() {
        List<String> later = IntStream.rangeClosed(2, LabelMatcher.MAX_ALERTS)
                .mapToObj(ALERT.key()::id)
                .toList();
        String matcher = LabelMatcher.ofAlerts(later).toString();

        assertThat(matches(new String[] {matcher})).isFalse();
        assertThat(matches(new String[] {matcher.replaceFirst("\\|", "|" + ALERT.id() + "|")}))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node=n3",
                "node=\"n3\"",
                "node!=n4",
                "node=~n3|n4",
                "node=~\"n[0-9]\"",
                "node!~n4.*",
                "alertname=disk_usage",
                "cluster=main",
                "severity=warning",
                "subject=own",
                "rack=~r.",
                "missing=\"\"",
                "missing!=x",
                "missing=~.*",
            })
    void matches(String matcher) {
        assertThat(matches(new String[] {matcher})).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node=n",
                "node=N3",
                "node=~n",
                "node=~\"3\"",
                "node!=n3",
                "node!~n.",
                "node!~n3|n4",
                "subject=n3/data",
                "missing=x",
                "missing=~.+",
                "rack=\"\"",
            })
    void doesNotMatch(String matcher) {
        assertThat(matches(new String[] {matcher})).isFalse();
    }

    @Test
    void allMatchersCount() {
        assertThat(matches("node=n3", "rack=r1")).isTrue();
        assertThat(matches("node=n3", "rack=r2")).isFalse();
    }

    @Test
    void silenceActsFromItsBeginningUntilBeforeItsEnd() {
        SilenceIndex silences = SilenceIndex.of(List.of(silence("one", 10, 20, "node=n3")));
        assertThat(silences.find(ALERT, NOW.plusSeconds(9))).isNull();
        assertThat(silences.nextStart(NOW)).isEqualTo(NOW.plusSeconds(10));
        assertThat(silences.find(ALERT, NOW.plusSeconds(10))).isNotNull();
        assertThat(silences.find(ALERT, NOW.plusSeconds(20))).isNull();
    }

    @Test
    void longestOfSeveralSilencesIsNamed() {
        SilenceIndex silences = SilenceIndex.of(List.of(
                silence("short", 0, 10, "node=n3"),
                silence("long", 0, 30, "rack=~r.*"),
                silence("other", 0, 60, "node=n4")));
        assertThat(silences.find(ALERT, NOW).id()).isEqualTo("long");
        assertThat(silences.ids(ALERT, NOW)).containsExactlyInAnyOrder("short", "long");
    }

    @Test
    void alertIsComparedWithFewOfManySilences() {
        List<Silence> many = IntStream.range(0, 10_000)
                .mapToObj(i -> silence("s" + i, 0, 60, "cluster=main", "node=n" + i, "alertname=~disk.*"))
                .toList();
        SilenceIndex silences = SilenceIndex.of(many);
        assertThat(silences.ids(ALERT, NOW)).containsExactly("s3");
        assertThat(silences.candidates(ALERT)).isOne();
    }

    @Test
    void tenTimesAsManySilencesAreIndexedAboutTenTimesAsOften() {
        assertThat(indexedWhileEntering(10_000)).isLessThan(16 * indexedWhileEntering(1000));
    }

    private static long indexedWhileEntering(int count) {
        Silences silences = new Silences(List.of());
        long indexed = 0;
        for (int i = 0; i < count; i++) {
            silences.put(silence("s" + i, 0, 60, "node=n" + i), NOW);
            indexed += silences.get().lastIndexed();
        }
        assertThat(silences.get().ids(ALERT, NOW)).containsExactly("s3");
        return indexed;
    }

    @Test
    @Slow
    void indexThatIsChangedStepByStepAnswersAsTheListOfSilencesDoes() {
        Random random = new Random(1);
        Silences silences = new Silences(List.of());
        Map<String, Silence> all = new HashMap<>();
        for (int step = 0; step < 2000; step++) {
            Instant now = NOW.plusSeconds(step);
            SilenceIndex before = silences.get();
            List<Suppression> foundBefore = before.all(ALERT, now);
            String id = "s" + random.nextInt(300);
            if (random.nextInt(20) == 0) {
                all.remove(id);
                silences.replace(List.copyOf(all.values()), now);
            } else {
                long ends = (step / 100 + 2 + random.nextInt(9)) * 100L;
                Silence one = silence(id, step + random.nextInt(50), ends, "node=n" + random.nextInt(9));
                all.put(id, random.nextInt(4) == 0 ? one.endedBy(null, now) : one);
                silences.put(all.get(id), now);
            }

            List<Silence> matching = all.values().stream()
                    .filter(one -> one.active(now) && one.matchersText().equals("node=\"n3\""))
                    .sorted(Comparator.comparing(Silence::endsAt).reversed().thenComparing(Silence::id))
                    .toList();
            SilenceIndex index = silences.get();
            assertThat(index.all(ALERT, now).stream().map(Suppression::id))
                    .containsExactlyInAnyOrderElementsOf(
                            matching.stream().map(Silence::id).toList());
            if (!matching.isEmpty()) {
                assertThat(index.find(ALERT, now).id())
                        .isEqualTo(matching.get(0).id());
            }
            assertThat(index.isInForce(id, now))
                    .isEqualTo(all.containsKey(id) && all.get(id).active(now));
            assertThat(index.nextStart(now))
                    .isEqualTo(all.values().stream()
                            .filter(one ->
                                    one.startsAt().isAfter(now) && one.endsAt().isAfter(now))
                            .map(Silence::startsAt)
                            .min(Comparator.naturalOrder())
                            .orElse(null));
            assertThat(before.all(ALERT, now)).isEqualTo(foundBefore);
        }
        silences.replace(List.copyOf(all.values()), NOW.plusSeconds(5000));
        assertThat(silences.get().isEmpty()).isTrue();
        assertThat(silences.stored()).hasSameSizeAs(all.values());
    }

    @Test
    void matcherOfANodeDoesNotMatchEveryAlertBeforeTheFirstTelemetry() {
        MatcherSet node = MatcherSet.of(List.of(LabelMatcher.parse("node=n3")));
        assertThat(node.needsConfirmation(List.of())).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "node=~.*, true",
        "cluster=main, true",
        "cluster=~main|other, true",
        "severity=~critical|warning|info, true",
        "node!=n3, true",
        "cluster=other, false",
        "node=~.+, false",
        "severity!=info, true",
        "instance=, true",
        "instance=~|web-1, true",
        "instance!~.+, true",
        "alertname=, true",
        "cluster=main instance=, true",
        "instance!=, false",
        "alertname=disk_usage instance=, false",
        "alertname=disk_usage, false",
    })
    void matchersThatNameNothingNeedAConfirmation(String matchers, boolean needed) {
        MatcherSet set = MatcherSet.of(
                Stream.of(matchers.split(" ")).map(LabelMatcher::parse).toList());
        assertThat(set.needsConfirmation(List.of("main"))).isEqualTo(needed);
    }

    @Test
    void nameMayBeQuoted() {
        assertThat(LabelMatcher.parse("\"node\" = n3")).hasToString("node=\"n3\"");
        for (String name : List.of("disk name", "a=b", "{a,b}", "say \"a\\b\"", "a\\b", "größe", "x ".repeat(50_000))) {
            LabelMatcher matcher = new LabelMatcher(name, "a=\"b\"", true, false);
            assertThat(LabelMatcher.parse(matcher.toString())).isEqualTo(matcher);
        }
        for (String wrong : List.of("\"\"=a", "\"a=b", "\"a\"b=c")) {
            assertThatThrownBy(() -> LabelMatcher.parse(wrong)).hasMessageContaining("allowed: name=value");
        }
    }
}

package io.tocsin.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.model.Incident;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The default alerts, on the pages of the drills. {@code -Dtocsin.drills=redis} plays only the files whose names have that in them. */
class SavedPagesTest {
    /** The cases that have failed once, which are in every sample. */
    private static final Set<String> REGRESSIONS = Set.of("redis/password.pages RELABELLED");

    private static RuleSet rules;

    /** The same for all cases, so that those with the same jobs share their configuration. */
    @TempDir
    static Path home;

    @BeforeAll
    static void loadRules() throws Exception {
        rules = RuleSet.of(RuleFolder.read(Path.of("rules"), false).texts());
    }

    static List<SavedPages> pages() throws IOException {
        Pattern chosen = Pattern.compile(System.getProperty("tocsin.drills", ""));
        try (Stream<Path> files = Files.walk(SavedPages.FOLDER)) {
            return files.filter(file -> file.toString().endsWith(".pages")
                            && chosen.matcher(file.toString()).find())
                    .sorted()
                    .map(SavedPages::read)
                    .toList();
        }
    }

    /** Each file has its turn at one way, so that a sample has all files and all ways. */
    private static boolean isSample(SavedPages pages, Playback.Way way) {
        return REGRESSIONS.contains(pages + " " + way)
                || Math.floorMod(pages.toString().hashCode(), Playback.Way.values().length) == way.ordinal();
    }

    private static Stream<Arguments> cases(boolean sample) throws IOException {
        return pages().stream()
                .flatMap(pages -> Stream.of(Playback.Way.values())
                        .filter(way -> isSample(pages, way) == sample)
                        .map(way -> Arguments.of(pages, way)));
    }

    static Stream<Arguments> oneWay() throws IOException {
        return cases(true);
    }

    static Stream<Arguments> otherWays() throws IOException {
        return cases(false);
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("otherWays")
    @Release
    void soItIsInTheOtherWays(SavedPages pages, Playback.Way way) throws Exception {
        aFaultIsOneNotificationAndItsRepairAnother(pages, way);
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("oneWay")
    @Slow
    void aFaultIsOneNotificationAndItsRepairAnother(SavedPages pages, Playback.Way way) throws Exception {
        SoftAssertions softly = new SoftAssertions();
        try (Playback playback = new Playback(home, rules, pages, way)) {
            String open = null;
            Set<String> reused = new HashSet<>();
            for (SavedPages.Step step : pages.steps()) {
                List<Notification> sent = withoutReused(playback.play(step), reused);
                softly.assertThat(sent.stream()
                                .map(SavedPagesTest::summary)
                                .sorted()
                                .toList())
                        .as(step.name())
                        .isEqualTo(expected(open, step.alert()));
                sent.stream()
                        .filter(one -> summary(one).equals(step.alert()))
                        .forEach(one -> softly.assertThat(one.alert().message())
                                .as(step.name())
                                .contains(step.header().get("says")));
                open = step.alert();
            }
            assertThat(playback.faults()).isEmpty();
            softly.assertAll();
            assertThat(playback.openAlerts()).isEmpty();
        }
    }

    @Test
    void threeHundredFailedUnitsAreOneMessageAtOnceAndOneForTheRest() throws Exception {
        Map<String, Double> units = new HashMap<>();
        for (int i = 0; i < 300; i++) {
            units.put("node_systemd_unit_state{name=\"job@" + i + ".service\",state=\"failed\"}", 1.0);
        }
        SavedPages.Step failed = new SavedPages.Step("all fail", Map.of("for", "5m"), units);
        SavedPages pages = new SavedPages(
                "systemd/many", Instant.parse("2026-01-05T03:00:00Z"), List.of(), Map.of(), List.of(failed));
        try (Playback playback = new Playback(home, rules, pages, Playback.Way.SCRAPED)) {
            assertThat(playback.play(failed).stream()
                            .collect(Collectors.groupingBy(
                                    one -> Duration.between(one.createdAt(), one.nextAttemptAt()),
                                    Collectors.counting())))
                    .isEqualTo(Map.of(Duration.ZERO, 1L, Duration.ofSeconds(30), 299L));
        }
    }

    /**
     * A cause that fires soon after its consequence reuses the message of that, so the two are one message and have one end.
     *
     * @param reused the ids of such consequences so far, to which this adds
     */
    private static List<Notification> withoutReused(List<Notification> planned, Set<String> reused) {
        planned.forEach(one -> reused.addAll(Incident.of(one.alert()).continues()));
        return planned.stream()
                .filter(one ->
                        !(reused.contains(one.alertId()) && (one.first() || one.change() == ChangeKind.RESOLVED)))
                .toList();
    }

    private static String summary(Notification one) {
        return one.alert().alertType() + " "
                + (one.change() == ChangeKind.RESOLVED
                        ? "resolved"
                        : one.alert().severity().wire());
    }

    private static List<String> expected(String open, String next) {
        List<String> expected = new ArrayList<>();
        if (open != null && (next == null || !type(open).equals(type(next)))) {
            expected.add(type(open) + " resolved");
        }
        if (next != null && !next.equals(open)) {
            expected.add(next);
        }
        return expected.stream().sorted().toList();
    }

    private static String type(String alert) {
        return alert.split(" ")[0];
    }
}

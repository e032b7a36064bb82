package io.tocsin.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.drill.SiteReceivers.Message;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.model.Telemetry;
import io.tocsin.tracking.ChangeKind;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What the person on call gets during the {@link OrdinaryIncidents}. Each is judged, and compared with its approved transcript. The present
 * ones are written to {@code target/incidents}, and {@code -Dtocsin.incidents=redis} plays only those with that in their names.
 */
@Slow
class OrdinaryIncidentsTest {
    private static final Path APPROVED = RecordedSite.FOLDER.getParent();
    private static final Path PLAYED = Path.of("target/incidents");
    private static final String UNRELATED = "linux_raid_degraded";

    /** It tells of something that has happened, which no repair takes back. */
    private static final String EVENT = "linux_oom_kill";

    /** After a repair, each source has a good reading within this time. */
    private static final Duration NEXT_READING = Duration.ofSeconds(15);

    private enum Way {
        UNANSWERED("Nobody responds"),
        ACKNOWLEDGED("Acknowledged at once"),
        SECOND_FAULT("With an unrelated fault");

        final String heading;

        Way(String heading) {
            this.heading = heading;
        }
    }

    private static RuleSet rules;
    private static SiteReceivers receivers;
    private static SiteReadings readings;

    private final SoftAssertions softly = new SoftAssertions();

    @BeforeAll
    static void setUp(@TempDir Path home, @TempDir Path targets) throws Exception {
        rules = RuleSet.of(RuleFolder.read(Path.of("rules"), false).texts());
        receivers = new SiteReceivers(home);
        readings = new SiteReadings(targets, receivers.settings);
    }

    @AfterAll
    static void close() {
        receivers.close();
        rules.close();
    }

    static Stream<Arguments> incidents() {
        Predicate<String> chosen =
                Pattern.compile(System.getProperty("tocsin.incidents", "")).asPredicate();
        return Stream.concat(
                        OrdinaryIncidents.twenty().stream().map(one -> Arguments.of(one, true)),
                        OrdinaryIncidents.variations().stream().map(one -> Arguments.of(one, false)))
                .filter(one -> chosen.test(one.get()[0].toString()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("incidents")
    void ringsOnceIsQuietAfterItsRepairAndEndsWithGoodNews(OrdinaryIncident incident, boolean alsoWithSecondFault)
            throws Exception {
        NavigableMap<Instant, List<Telemetry>> alone = readings.of(incident, any -> false);
        List<String> parts = new ArrayList<>(List.of(play(incident, Way.UNANSWERED, alone, Map.of())));
        if (parts.get(0).contains(SiteReceivers.NTFY)) {
            parts.add(play(incident, Way.ACKNOWLEDGED, alone, Map.of()));
        }
        if (alsoWithSecondFault) {
            Instant from = OrdinaryIncident.BEGIN.plusSeconds(45);
            Instant until = from.plus(Duration.ofMinutes(5));
            parts.add(play(
                    incident,
                    Way.SECOND_FAULT,
                    readings.of(incident, at -> at.isAfter(from) && !at.isAfter(until)),
                    Map.of(
                            from,
                            "A disk in the mirror of web fails. (written, not recorded)",
                            until,
                            "The mirror is whole again.")));
        }
        Path played =
                Files.writeString(Files.createDirectories(PLAYED).resolve(incident + ".txt"), String.join("\n", parts));
        softly.assertAll();
        assertThat(played)
                .as("read the differences, and copy the file to %s if they are right", APPROVED)
                .usingCharset(StandardCharsets.UTF_8)
                .hasSameTextualContentAs(APPROVED.resolve(played.getFileName()), StandardCharsets.UTF_8);
    }

    private String play(
            OrdinaryIncident incident,
            Way way,
            NavigableMap<Instant, List<Telemetry>> collected,
            Map<Instant, String> story) {
        try (IncidentReplay replay = new IncidentReplay(rules, receivers)) {
            replay.play(incident, collected, way == Way.ACKNOWLEDGED);
            story.forEach(replay::tell);
            List<Message> all = replay.inbox.messages;
            judgeRings(incident, way, all);
            softly.assertThat(all)
                    .as("%s: after the repair", way)
                    .filteredOn(one -> one.at().isAfter(incident.repair().plus(NEXT_READING))
                            && !one.tells(ChangeKind.RESOLVED)
                            && !isAbout(one, EVENT))
                    .extracting(Message::text)
                    .isEmpty();
            softly.assertThat(replay.inbox.openIncidents)
                    .as("%s: open incidents", way)
                    .isEmpty();
            Stream.of(SiteReceivers.NTFY, SiteReceivers.SLACK).forEach(service -> judgeLastWord(way, all, service));
            return "# " + way.heading + "\n" + note(incident, way) + "\n" + replay.transcript();
        }
    }

    private static String note(OrdinaryIncident incident, Way way) {
        return incident.lateCause == null
                ? ""
                : "# " + incident.lateCause + ", so the first page has not named it.\n"
                        + (way == Way.ACKNOWLEDGED
                                ? "# It rings, because a response covers only what its author was shown (promise 2).\n"
                                : "# It gets a second incident, because Tocsin may not learn that somebody has acknowledged the first one at PagerDuty.\n");
    }

    private void judgeRings(OrdinaryIncident incident, Way way, List<Message> all) {
        int incidents = incident.rings + (incident.lateCause == null ? 0 : 1);
        int rings = way == Way.ACKNOWLEDGED ? incidents : incident.rings;
        Map.of(SiteReceivers.RINGS, rings, SiteReceivers.OPENS, incidents).forEach((how, expected) -> {
            Set<String> rung = new HashSet<>();
            // an escalation is a further ring unless its own alert has rung before
            Map<Boolean, List<Instant>> loud = all.stream()
                    .filter(one -> one.how().equals(how)
                            && (rung.add(one.about().get(0).alertId()) || !one.tells(ChangeKind.ESCALATED)))
                    .collect(Collectors.partitioningBy(
                            OrdinaryIncidentsTest::isUnrelated, Collectors.mapping(Message::at, Collectors.toList())));
            softly.assertThat(loud.get(false)).as("%s: %s", way, how).hasSize(expected);
            softly.assertThat(loud.get(true))
                    .as("%s: the unrelated fault %s", way, how)
                    .hasSize(way == Way.SECOND_FAULT ? 1 : 0);
            loud.get(false).stream()
                    .findFirst()
                    .ifPresent(first -> softly.assertThat(first)
                            .as("%s: first %s", way, how)
                            .isBetween(OrdinaryIncident.BEGIN, OrdinaryIncident.BEGIN.plus(incident.ringsWithin)));
        });
    }

    private void judgeLastWord(Way way, List<Message> all, String service) {
        all.stream()
                .filter(one -> one.service().equals(service))
                .collect(Collectors.toMap(OrdinaryIncidentsTest::isUnrelated, Message::text, (earlier, later) -> later))
                .values()
                .forEach(last -> softly.assertThat(last)
                        .as("%s: the last word to %s", way, service)
                        .containsIgnoringCase("resolved")
                        .doesNotContain("Not back"));
    }

    private static boolean isUnrelated(Message message) {
        return isAbout(message, UNRELATED);
    }

    private static boolean isAbout(Message message, String type) {
        return message.about().stream().allMatch(one -> one.alert().alertType().equals(type));
    }
}

package io.tocsin.drill;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.model.Telemetry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.Stream;

/**
 * Plays the {@link OrdinaryIncidents} with {@code monitor/paging} in place of the monitor's own notifications. It prints those whose rings and
 * incidents differ in number from their approved transcripts, and writes all to {@code target/incidents-by-own-clocks}.
 */
final class CompareIncidents {
    private static final Path PLAYED = Path.of("target/incidents-by-own-clocks");

    private CompareIncidents() {}

    /** @param names the incidents to play; none for all */
    static void main(String[] names) throws Exception {
        Files.createDirectories(PLAYED);
        try (RuleSet rules = RuleSet.of(RuleFolder.read(Path.of("rules"), false).texts());
                SiteReceivers receivers = new SiteReceivers(Files.createTempDirectory(PLAYED, "home"))) {
            SiteReadings readings = new SiteReadings(Files.createTempDirectory(PLAYED, "targets"), receivers.settings);
            long before = 0;
            long after = 0;
            for (OrdinaryIncident incident : Stream.concat(
                            OrdinaryIncidents.twenty().stream(), OrdinaryIncidents.variations().stream())
                    .filter(one -> names.length == 0 || List.of(names).contains(one.toString()))
                    .toList()) {
                List<String> approved = approved(incident);
                List<String> played = new ArrayList<>();
                NavigableMap<Instant, List<Telemetry>> alone = readings.of(incident, _ -> false);
                for (String way : approved) {
                    try (IncidentReplay replay = new IncidentReplay(rules, receivers, true)) {
                        replay.play(
                                incident,
                                way.startsWith("With") ? withSecondFault(readings, incident) : alone,
                                way.startsWith("Acknowledged"));
                        String heading = way.lines().findFirst().orElseThrow();
                        played.add("# " + heading + "\n" + replay.transcript());
                        before += loud(way);
                        after += loud(played.getLast());
                        if (loud(way) != loud(played.getLast())) {
                            IO.println(incident + ", " + heading + ": " + loud(way) + " -> " + loud(played.getLast()));
                        }
                    }
                }
                Files.write(PLAYED.resolve(incident + ".txt"), played);
            }
            IO.println("rings and incidents: " + before + " -> " + after);
        }
    }

    /** The transcript of each way in which an incident is played, beginning with its heading. */
    private static List<String> approved(OrdinaryIncident incident) throws IOException {
        String text = Files.readString(RecordedSite.FOLDER.resolveSibling(incident + ".txt"));
        return Stream.of(text.split("(?m)^# (?=Nobody responds|Acknowledged at once|With an unrelated fault)"))
                .skip(1)
                .toList();
    }

    private static NavigableMap<Instant, List<Telemetry>> withSecondFault(
            SiteReadings readings, OrdinaryIncident incident) throws Exception {
        Instant from = OrdinaryIncident.BEGIN.plusSeconds(45);
        Instant until = from.plus(Duration.ofMinutes(5));
        return readings.of(incident, at -> at.isAfter(from) && !at.isAfter(until));
    }

    private static long loud(String transcript) {
        return transcript
                .lines()
                .filter(line -> line.contains(" " + SiteReceivers.RINGS + ":")
                        || line.contains(" " + SiteReceivers.OPENS + ":"))
                .count();
    }
}

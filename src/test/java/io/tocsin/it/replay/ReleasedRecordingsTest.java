package io.tocsin.it.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.Releases;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.record.RecordingFolder;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Recordings that released versions wrote by {@code upgrade/record.sh} give the results that those versions got. {@link io.tocsin.it.upgrade.UpgradeIT}
 * has those of 0.1.0.
 */
class ReleasedRecordingsTest {
    private static final List<String> OLDER = Releases.olderSince("9947d939");
    private static final List<String> WITHOUT_SETTINGS = List.of("9947d939", "ccae0988");
    private static final List<String> RULES = List.of(
            "threshold/memory.drl", "threshold/external.drl", "routing/log.drl", "escalation/ladder_critical.drl");

    @TempDir
    Path folder;

    @Test
    void replayAndWhyNotSeeWhatThePreviousReleaseSaw() throws IOException {
        replayAndWhyNotSeeWhatTheReleaseSaw(Releases.PREVIOUS);
    }

    @ParameterizedTest
    @FieldSource("OLDER")
    @Release
    void replayAndWhyNotSeeWhatTheReleaseSaw(String release) throws IOException {
        Path released = Releases.folder(release);
        Path rules = folder.resolve("rules");
        for (String file : RULES) {
            copy(released.resolve("rules/" + file), rules.resolve(file));
        }
        JsonObject then = new JsonObject(Files.readString(released.resolve("replay.json")));

        PackagedJar.Result replay = LocalAppliance.command(
                Map.of(),
                "replay",
                "--rules",
                rules.toString(),
                "-o",
                "json",
                released.resolve("recordings").toString());

        assertThat(replay.code()).as(replay.err()).isZero();
        JsonObject now = new JsonObject(replay.out());
        assertThat(now.getJsonObject("past").getMap())
                .containsAllEntriesOf(then.getJsonObject("past").getMap());
        assertThat(alerts(now)).hasSize(3).isEqualTo(alerts(then));

        Instant end = Instant.parse(then.getJsonObject("past").getString("end"));
        ManualClock anHourLater = new ManualClock(end.plus(Duration.ofHours(1)));
        try (LocalAppliance tocsin =
                new LocalAppliance(folder, rules).set("telemetry.record=false").withClock(anHourLater)) {
            for (Path file : RecordingFolder.files(released.resolve("recordings"))) {
                copy(file, tocsin.data().resolve("recordings").resolve(file.getFileName()));
            }
            String at = end.minusSeconds(1).toString();
            PackagedJar.Result answer = tocsin.start()
                    .run("why-not", "memory is above", "--cluster", "main", "--node", "web-1", "--at", at);

            assertThat(answer.all()).contains("is 40, 45 short");
            assertThat(answer.all().contains("an earlier version wrote this recording"))
                    .isEqualTo(WITHOUT_SETTINGS.contains(release));
            assertThat(tocsin.run("status").out()).containsPattern("recording +off.*reaches back");
        }
    }

    /** What became of each alert, without the texts for people. */
    private static List<String> alerts(JsonObject replay) {
        return replay.getJsonArray("alerts").stream()
                .map(JsonObject.class::cast)
                .map(alert -> {
                    JsonObject life = alert.getJsonObject("rules");
                    List<Object> notifications = life.getJsonArray("notifications").stream()
                            .map(JsonObject.class::cast)
                            .<Object>map(one -> List.of(
                                    one.getString("receiver"), one.getString("change"), one.getString("created_at")))
                            .toList();
                    return String.join(
                            " ",
                            alert.getString("alert_type"),
                            alert.getString("subject"),
                            life.getString("severity"),
                            life.getString("fired_at"),
                            life.getString("resolved_at"),
                            notifications.toString());
                })
                .toList();
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        Files.copy(from, to);
    }
}

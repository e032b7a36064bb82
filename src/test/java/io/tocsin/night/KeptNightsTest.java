package io.tocsin.night;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays every night that has failed once. Those in {@code surplus.txt} may have a surplus message, and no other fault. */
@Slow
class KeptNightsTest {

    private static final Simulation SIMULATION = new Simulation();

    @AfterAll
    static void close() {
        SIMULATION.close();
    }

    static List<String> names() throws IOException {
        return NightFile.below(KeptNights.FOLDER).stream().map(NightFile::name).toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("names")
    void nightPasses(String name) {
        assertThat(SIMULATION.violations(KeptNights.read(name)))
                .filteredOn(violation -> !KeptNights.isKnown(name, violation))
                .isEmpty();
    }

    /** No judge asks for this line, as that server also pages by itself. */
    @Test
    void endOfAnOutageNamesAServerThatHasDiedDuringAResponse() {
        Transcript transcript =
                SIMULATION.play(KeptNights.read("server-that-died-during-a-response-outlasts-its-outage"));

        assertThat(TranscriptText.of(transcript).lines().filter(line -> line.contains("slack: resolved nodes_down")))
                .singleElement()
                .asString()
                .contains("Not back yet: n4 and site1");
    }

    /** No judge asks for this page, as the shop has had one while these servers were only silent. */
    @Test
    void teamIsPagedWhenItsSilentServersDieInASecondOutage() {
        Transcript transcript = SIMULATION.play(KeptNights.read("silent-servers-of-two-teams-die-one-by-one"));

        assertThat(TranscriptText.of(transcript).lines().filter(line -> line.contains("shop-pager: fired")))
                .anyMatch(line -> line.contains("node_failure n18"));
    }

    /** No judge counts a page for the silence of these servers as surplus. */
    @Test
    void silencedSwitchStaysQuietWhenItReturnsWithTheSameServers() {
        Transcript transcript = SIMULATION.play(KeptNights.read("silenced-switch-of-a-configured-cluster-returns"));

        assertThat(TranscriptText.of(transcript).lines().filter(line -> line.contains("pagerduty: fired")))
                .singleElement()
                .asString()
                .startsWith("03:05");
    }

    /** No judge counts a page at the end of this silence as surplus. */
    @Test
    void stepToAnotherPersonLeavesWhatAChatWasShown() {
        Transcript transcript = SIMULATION.play(KeptNights.read("step-comes-while-a-follower-is-silenced"));

        assertThat(TranscriptText.of(transcript).lines().filter(line -> line.contains("-pager: fired")))
                .singleElement()
                .asString()
                .startsWith("03:08:30");
    }

    /** A command does not say whose messages its author has read. */
    @Test
    void commandCoversNoFollowerThatAStepHasLeftOut() {
        Transcript transcript =
                SIMULATION.play(KeptNights.read("command-acknowledges-after-a-step-has-left-out-a-follower"));

        assertThat(TranscriptText.of(transcript)).contains("03:20:00 web-pager: fired haproxy_backend_down n2/");
    }

    @Test
    void routeThatHoursBringCanAcknowledgeWhatItsFirstMessageNames() {
        Transcript transcript = SIMULATION.play(KeptNights.read("new-route-acknowledges-what-its-first-message-names"));

        assertThat(TranscriptText.of(transcript))
                .contains("03:16:00 noc: acknowledged haproxy_backend_down n1/")
                .doesNotContain(": fired haproxy_backend_down n2/", ": escalated haproxy_backend_down n2/");
    }

    /** The judges allow a level to come later when rows have changed. */
    @Test
    void hoursOfARowThatHasNeverAppliedDelayNoLevel() {
        Transcript transcript = SIMULATION.play(KeptNights.read("dead-server-moves-to-a-row-after-its-hours"));

        assertThat(TranscriptText.of(transcript))
                .contains("03:17:00 ops-a-phone: escalated", "03:18:35 manager-phone: escalated");
    }

    @ParameterizedTest
    @CsvSource({"hours, 03:13:00", "delay, 03:13:10"})
    void widerCauseBringsNoDefaultLevelForward(String wait, String due) {
        Transcript transcript =
                SIMULATION.play(KeptNights.read("default-level-counts-from-its-" + wait + "-under-a-switch"));

        assertThat(TranscriptText.of(transcript).lines().filter(line -> line.contains("ops-a-phone: escalated")))
                .first()
                .asString()
                .startsWith(due);
    }

    /** No judge follows an incident whose key changes hands. */
    @Test
    void pagerThatOnlyAFollowerHasCalledGetsTheEndOfThatFollower() {
        Transcript transcript =
                SIMULATION.play(KeptNights.read("follower-with-a-pager-of-its-own-outlasts-its-leader"));

        assertThat(TranscriptText.of(transcript).lines().filter(line -> line.contains("ownpager: resolved")))
                .singleElement()
                .asString()
                .startsWith("04:10:00 shop-b-ownpager: resolved postgresql_down")
                .endsWith("incident 1");
    }

    @Test
    void silencedFailureOfAConsequenceUsesUpNoneOfItsDelay() {
        Transcript transcript = SIMULATION.play(KeptNights.read("silenced-failure-uses-up-no-delay"));

        assertThat(TranscriptText.of(transcript))
                .contains("db-chat: fired node_failure")
                .doesNotContain("shop-pager");
    }

    @Test
    void listExcusesOnlySurplusMessagesOfItsOwnNights() throws IOException {
        String listed = "step-after-a-silence-is-repeated-early";
        Violation surplus = new Violation("a call is repeated", "", null, "ann", null);
        Violation lost = new Violation("a step is missed", "", null, "ann", null);

        assertThat(names()).containsAll(KeptNights.withSurplus());
        assertThat(KeptNights.isKnown(listed, surplus)).isTrue();
        assertThat(KeptNights.isKnown(listed, lost)).isFalse();
        assertThat(KeptNights.isKnown("silenced-failure-uses-up-no-delay", surplus))
                .isFalse();
    }

    @Test
    void nightIsReadAsItWasWritten(@TempDir Path folder) throws IOException {
        for (long seed = 0; seed < 60; seed++) {
            Night night = NightKind.MIXED.night(seed);
            Path file = Files.writeString(folder.resolve(seed + NightFile.SUFFIX), NightFile.text(night, "any"));

            assertThat(NightFile.read(file)).isEqualTo(night);
        }
    }
}

package io.tocsin.night;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.night.CoreComparison.Count;
import io.tocsin.night.Transcript.Message;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays nights with {@code monitor/paging} in place of the monitor's own notifications. */
@Slow
class OwnClocksTest {
    private static final Simulation SIMULATION = new Simulation();

    @AfterAll
    static void close() {
        SIMULATION.close();
    }

    /** Each of these nights needs one detail of sharing, coverage, release or people. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "acknowledged-alert-outlasts-its-silenced-server",
                "colleague-refuses-and-hears-the-end",
                "consequence-of-a-follower-is-released",
                "database-keeps-the-incident-of-a-proxy-when-silenced",
                "database-outlasts-the-quorum-of-another-team",
                "delayed-page-leaves-out-a-silenced-follower-before-a-restart",
                "disk-is-repaired-as-its-window-ends",
                "flapping-switch-returns-before-its-servers-without-a-team",
                "hours-end-while-a-site-is-back-before-its-proxy",
                "named-alert-outlasts-a-resolution",
                "outage-of-exporters-is-announced-again",
                "press-before-the-wider-cause",
                "restart-brings-a-reminder-forward",
                "returning-switch-holds-back-an-escalated-alert",
                "second-method-works-again",
                "second-outage-begins-behind-a-switch-of-the-first",
                "silent-server-dies-before-a-late-press-on-a-lost-network",
                "step-of-a-warning-reaches-a-new-shift",
                "warning-takes-a-shared-step"
            })
    void noPageIsLostLateOrMisdirected(String name) {
        Night night = KeptNights.read(name);
        assertThat(faults(night, SIMULATION.playByOwnClocks(night))).isEmpty();
    }

    @Test
    void judgesMissTheQuietMessageOfALateCause() {
        assertMissed(
                "end-after-quiet-hours-reaches-a-former-route",
                one -> one.sent().isQuiet());
    }

    @Test
    void judgesMissThePageOnWhichAQuietMessageRelies() {
        assertMissed(
                "button-of-a-reused-message",
                one -> one.calls() && one.receiver().equals("web-chat"));
    }

    @Test
    void judgesMissAStepThatAPageOfTenMinutesAgoWouldHaveToPayFor() {
        assertMissed(
                "hours-bring-an-old-follower-to-the-pager",
                one -> one.calls() && one.receiver().equals("manager-phone"));
    }

    private static void assertMissed(String name, Predicate<Message> lost) {
        Night night = KeptNights.read(name);
        Transcript played = SIMULATION.playByOwnClocks(night);
        assertThat(faults(night, played)).isEmpty();
        played.messages.removeIf(lost);
        assertThat(faults(night, played)).isNotEmpty();
    }

    private static List<Violation> faults(Night night, Transcript played) {
        return Invariant.violations(night, played).stream()
                .filter(one -> CoreComparison.kindOf(one, night, played) != Count.OTHER_OBJECTIONS)
                .toList();
    }
}

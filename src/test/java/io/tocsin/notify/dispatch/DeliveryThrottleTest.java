package io.tocsin.notify.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.ReceiverSettings.Rate;
import io.tocsin.notify.SampleNotifications;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeliveryThrottleTest {
    private static final Instant T0 = SampleNotifications.T0;
    private static final DeliveryResult FAILED = DeliveryResult.Retry.of("no answer");

    private final DeliveryThrottle throttle = new DeliveryThrottle(new Rate(1000, Duration.ofSeconds(1)));

    @Test
    void noMinuteExceedsTheRateByMoreThanATenth() {
        DeliveryThrottle pagerDuty = new DeliveryThrottle(new Rate(100, Duration.ofMinutes(1)));
        int sent = 0;
        for (int ms = 0; ms < 60_000; ms += 10) {
            Instant at = T0.plusMillis(ms);
            for (; pagerDuty.room(at) > 0; sent++) {
                pagerDuty.take(at);
            }
        }
        assertThat(sent).isBetween(100, 110);
    }

    @Test
    void askingForRoomUsesNoneOfTheRate() {
        DeliveryThrottle slack = new DeliveryThrottle(new Rate(1, Duration.ofSeconds(1)));
        slack.take(T0);
        for (long micros = 0; micros < 1_000_000; micros += 900) {
            assertThat(slack.room(T0.plus(micros, ChronoUnit.MICROS))).isZero();
        }
        assertThat(slack.room(T0.plusSeconds(1))).isEqualTo(1);
    }

    @Test
    void clockSetBackNeitherRefillsNorBlocksTheRate() {
        DeliveryThrottle slack = new DeliveryThrottle(new Rate(1, Duration.ofSeconds(1)));
        slack.take(T0);
        Instant back = T0.minusSeconds(3600);
        assertThat(slack.room(back)).isZero();
        assertThat(slack.nextStartAt(back)).isEqualTo(back.plusSeconds(1));
    }

    @Test
    void halfOpenCircuitAllowsOneAttemptAndAFailureOpensItAgain() {
        for (int i = 0; i < 4; i++) {
            assertThat(throttle.answered(FAILED, T0)).isFalse();
        }
        assertThat(throttle.answered(FAILED, T0)).isTrue();
        assertThat(throttle.room(T0.plusSeconds(29))).isZero();
        Instant later = T0.plusSeconds(30);
        assertThat(throttle.room(later)).isEqualTo(1);
        throttle.take(later);
        assertThat(throttle.room(later)).isZero();
        assertThat(throttle.answered(FAILED, later)).isFalse();
        assertThat(throttle.nextStartAt(later)).isEqualTo(later.plusSeconds(30));
    }

    @Test
    void pausesLastAsLongAsPlannedIfTheClockJumps() {
        throttle.answered(new DeliveryResult.Retry("429", Optional.of(Duration.ofSeconds(60))), T0);
        for (int i = 0; i < 5; i++) {
            throttle.answered(FAILED, T0);
        }
        throttle.clockJumped(Duration.ofHours(-1));
        Instant back = T0.minusSeconds(3600);
        assertThat(throttle.nextStartAt(back)).isEqualTo(back.plusSeconds(60));
        assertThat(throttle.room(back.plusSeconds(60))).isEqualTo(1);
    }

    @Test
    void anyAnswerResetsTheFailureCount() {
        for (int i = 0; i < 4; i++) {
            throttle.answered(FAILED, T0);
        }
        throttle.answered(new DeliveryResult.GiveUp("HTTP 400"), T0);
        assertThat(throttle.answered(FAILED, T0)).isFalse();
    }

    @Test
    void skippedNotificationDoesNotCountAsSuccessOrFailure() {
        for (int i = 0; i < 5; i++) {
            throttle.answered(FAILED, T0);
        }
        throttle.answered(new DeliveryResult.Skip("already open"), T0);
        assertThat(throttle.open()).isTrue();
    }

    @Test
    void longestRequestedPauseApplies() {
        throttle.answered(new DeliveryResult.Retry("429", Optional.of(Duration.ofSeconds(60))), T0);
        throttle.answered(new DeliveryResult.Retry("429", Optional.of(Duration.ofSeconds(10))), T0);
        assertThat(throttle.nextStartAt(T0)).isEqualTo(T0.plusSeconds(60));
        assertThat(throttle.open()).isFalse();
    }

    @Test
    void backoffGrowsToFiveMinutes() {
        assertThat(new Backoff(() -> 0).after(1)).isEqualTo(Duration.ofSeconds(1));
        assertThat(new Backoff(() -> 0.999).after(1)).isLessThan(Duration.ofSeconds(2));
        assertThat(new Backoff(() -> 0.999).after(5)).isBetween(Duration.ofSeconds(31), Duration.ofSeconds(32));
        assertThat(new Backoff(() -> 0.999).after(1000)).isBetween(Duration.ofSeconds(299), Duration.ofMinutes(5));
    }
}

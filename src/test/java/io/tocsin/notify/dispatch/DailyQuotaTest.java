package io.tocsin.notify.dispatch;

import static io.tocsin.notify.SampleNotifications.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.notify.ReceiverSettings.DailyLimit;
import io.tocsin.notify.dispatch.DailyQuota.Urgency;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DailyQuotaTest {
    private final DailyQuota quota = new DailyQuota(new DailyLimit("ntfy.sh", 250));

    @Test
    void eachUrgencyLeavesMessagesForTheHigherOnes() {
        assertThat(List.of(Urgency.values()))
                .extracting(urgency -> IntStream.range(0, 250)
                        .filter(any -> quota.take(urgency, T0))
                        .count())
                .containsExactly(50L, 30L, 5L, 15L);
    }

    @Test
    void stormOfAWholeDayStaysWithinTheLimitAndIsNeverSilentForLong() {
        List<Integer> sent = new ArrayList<>();
        for (int second = 0; second < 86_400; second += 5) {
            if (quota.take(Urgency.CRITICAL, T0.plusSeconds(second))) {
                sent.add(second);
            }
        }
        assertThat(sent).hasSizeBetween(230, 250);
        assertThat(IntStream.range(1, sent.size()).map(i -> sent.get(i) - sent.get(i - 1)))
                .allMatch(pause -> pause <= 600);
    }
}

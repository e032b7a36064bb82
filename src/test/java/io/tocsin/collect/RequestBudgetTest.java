package io.tocsin.collect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.serve.BodyLimit;
import io.tocsin.serve.HttpFault;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RequestBudgetTest {
    private final AtomicLong held = new AtomicLong();

    private static void assertRefused(int status, Runnable decoding) {
        assertThatThrownBy(decoding::run)
                .isInstanceOfSatisfying(
                        HttpFault.class, fault -> assertThat(fault.status()).isEqualTo(status));
    }

    @Test
    void requestThatCanNeverFitIsNotToBeRepeated() {
        assertRefused(413, () -> new RequestBudget(held, 0).spend(BodyLimit.MOST_HELD));
        assertThat(held).hasValue(0);
    }

    @Test
    void largeRequestWaitsForOthersWhileASmallOneHasAReserve() {
        held.set(BodyLimit.MOST_HELD);
        RequestBudget budget = new RequestBudget(held, 0);

        budget.spend(BodyLimit.SMALL);
        assertRefused(503, () -> budget.spend(BodyLimit.SMALL));

        budget.release();
        assertThat(held).hasValue(BodyLimit.MOST_HELD);
    }

    @Test
    void jsonCountsByItsValuesAndNotByWhatItsTextsContain() {
        String objects = "{},".repeat(100_000);

        RequestBudget.withRoomFor(1 << 20).json(("[\"\\\"" + objects + "\"]").getBytes(StandardCharsets.UTF_8));
        for (String json : new String[] {"[" + objects + "{}]", "\"broken line\\\n[" + objects + "{}]"}) {
            assertRefused(413, () -> RequestBudget.withRoomFor(1 << 20).json(json.getBytes(StandardCharsets.UTF_8)));
        }
    }
}

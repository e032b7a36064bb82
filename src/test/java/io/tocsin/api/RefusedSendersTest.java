package io.tocsin.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusedSendersTest {
    private final List<String> reports = new ArrayList<>();
    private final RefusedSenders senders = new RefusedSenders(reports::add);

    private void refuse(String address, int... seconds) {
        for (int second : seconds) {
            senders.refused(address, "/api/v2/alerts", Instant.ofEpochSecond(second));
            senders.review(Instant.ofEpochSecond(second));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, 1",
        "::1, 1",
        "10.0.0.5, 1",
        "fd00::5, 1",
        "100.101.0.5, 1",
        "203.0.113.5, 0",
        "2001:db8::5, 0",
        "unknown, 0"
    })
    void onlyPrivateAddressesCountUnseen(String address, int warnings) {
        refuse(address, 0, 60, 120);

        assertThat(reports).hasSize(warnings);
    }

    @Test
    void publicAddressThatHasSentBeforeWarnsUntilAnHourIsQuiet() {
        senders.accepted("203.0.113.5");
        refuse("203.0.113.5", 0, 1, 29);
        assertThat(reports).isEmpty();

        refuse("203.0.113.5", 30, 3000);
        senders.review(Instant.ofEpochSecond(6600));
        assertThat(reports).singleElement().asString().contains("203.0.113.5 has no valid token for /api/v2/alerts");

        senders.review(Instant.ofEpochSecond(6601));
        assertThat(reports).hasSize(2).last().isNull();
    }

    @Test
    void floodChangesTheWarningOnlyUntilItHasNamedThree() {
        for (int i = 0; i < 2000; i++) {
            refuse("10.0." + i / 250 + "." + i % 250, 0, 60);
        }

        assertThat(reports)
                .hasSize(4)
                .last()
                .asString()
                .contains("10.0.0.2", "and others")
                .doesNotContain("10.0.0.3");
    }
}

package io.tocsin.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertState;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.StoredAlert;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PackedLifeTest {
    /** {@link #LIFE} as the first version with packed alerts stored it. Never change it: databases are full of such. */
    private static final String STORED =
            "Ab3WwQ6DIAwA0C9yKUXU+B07LfHg4tn/PwodsS0KI8aYeCGWAKF9NIqHblh6dF90MAv9AvqavjXQyEejV2E/F/1k+2"
                    + "hYqd/ZPTB+XumL/P3SS14fvW+sX6yfCN3BJuwasA2Yt4ER/Icvg7Z13SeDVtJO3kFXugUQW6gxrTRfYZcEWrnQQUGf"
                    + "aSrejPl46nXnNWRKpr/+Q2SU/gEjJZzK0kTJUl4wn6gLjurulNCyipUQThs=";

    private static final StoredAlert LIFE = SampleTransactions.life("main", "n1", 1, 2, AlertState.ACKNOWLEDGED);

    private final PackedLife packed = new PackedLife();

    @Test
    void packedAlertStaysReadable() {
        assertThat(packed.life(Base64.getDecoder().decode(STORED))).isEqualTo(LIFE);
    }

    @Test
    void pendingAlertIsReadThoughItIsNotCompressed() {
        StoredAlert pending = SampleTransactions.life("main", "n1", 1, 1, AlertState.PENDING);
        byte[] bytes = packed.pack(pending);
        assertThat(packed.life(bytes)).isEqualTo(pending);
        assertThat(new String(bytes, StandardCharsets.ISO_8859_1)).contains("\"state\":\"pending\"");
    }

    @Test
    void packedAlertIsReadInWholeAndAlone() {
        assertThat(packed.life(packed.pack(LIFE))).isEqualTo(LIFE);
        assertThat(packed.alert(packed.pack(LIFE))).isEqualTo(LIFE.alert());
        assertThat(packed.alert(packed.pack(LIFE.alert(), List.of()))).isEqualTo(LIFE.alert());
    }

    @Test
    void textThatCannotBeCompressedFits() {
        StringBuilder noise = new StringBuilder();
        new Random(7).ints(100_000, 0x4e00, 0x9fff).forEach(noise::appendCodePoint);
        StoredAlert noisy = LIFE.with(AlertBuilder.like(LIFE.alert())
                .says(Severity.WARNING, noise.toString())
                .alert());
        assertThat(packed.life(packed.pack(noisy))).isEqualTo(noisy);
    }

    @Test
    void whatCannotBeReadIsRefusedWithTheReason() {
        byte[] bytes = packed.pack(LIFE);
        assertThatThrownBy(() -> packed.life(Arrays.copyOf(bytes, bytes.length / 2)))
                .hasMessageContaining("cut off after " + bytes.length / 2 + " bytes");
        bytes[0] = 9;
        assertThatThrownBy(() -> packed.life(bytes)).hasMessageContaining("version 9, not 1");
        assertThatThrownBy(() -> packed.life(packed.pack(LIFE.alert(), List.of())))
                .hasMessageContaining("found 2 of 3 parts");
    }

    @Test
    void factsComeBackWhateverTheirWords() {
        List<Circumstance> facts = List.of(new Circumstance(Circumstance.Kind.RETURNED, "any\nwords", "3m"));
        Suppression.CauseName cause = new Suppression.CauseName("High load", "rack r1");
        Alert alert = AlertBuilder.of(LIFE.alert().key(), Instant.EPOCH)
                .resolution(new Resolution(Instant.EPOCH, "any words", null, null, Resolution.Basis.RULES))
                .alert()
                .suppressed(new Suppression(
                        Suppression.Kind.CONSEQUENCE, "1", null, "any words", Instant.EPOCH, null, null, false, cause));

        byte[] bytes = packed.pack(alert, facts);

        assertThat(packed.circumstances(bytes)).isEqualTo(facts);
        assertThat(packed.alert(bytes).resolution()).isEqualTo(alert.resolution());
        assertThat(packed.alert(bytes).suppression().cause()).isEqualTo(cause);
        assertThat(packed.circumstances(packed.pack(LIFE))).isNull();
    }
}

package io.tocsin.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextTest {
    @ParameterizedTest
    @CsvSource({
        "firing,firing,0",
        "fring,firing,1",
        "frinig,firing,2",
        "metirc,metric,1",
        "Disk-Usage,disk_usage,0",
        "'',ab,2"
    })
    void editsAreLettersToAddDropChangeOrSwap(String one, String other, int edits) {
        assertThat(Text.edits(one, other)).isEqualTo(edits);
        assertThat(Text.edits(other, one)).isEqualTo(edits);
    }

    @Test
    void aBoundOnTheEditsChangesNothingWithinIt() {
        Random random = new Random(1);
        for (int i = 0; i < 5000; i++) {
            String one = Integer.toString(random.nextInt(1 << random.nextInt(16)), 3);
            String other = Integer.toString(random.nextInt(1 << random.nextInt(16)), 3);
            int most = random.nextInt(5);
            assertThat(Math.min(Text.edits(one, other, most), most + 1))
                    .as("%s and %s within %d", one, other, most)
                    .isEqualTo(Math.min(Text.edits(one, other), most + 1));
        }
    }

    @Test
    void nearestWordIsTheFirstWithTheFewestEdits() {
        List<String> words = List.of("critical", "info", "warning");
        assertThat(Text.nearest("wraning", words, 2)).contains("warning");
        assertThat(Text.nearest("abc", List.of("abd", "abe"), 1)).contains("abd");
        assertThat(Text.nearest("urgent", words, 2)).isEmpty();
        assertThat(Text.nearest("x".repeat(1_000_000), words, 2)).isEmpty();
    }
}

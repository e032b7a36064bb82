package io.tocsin.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Lines are broken at blanks, and continue below their text. */
class LineBreaksTest {
    @Test
    void valueContinuesBelowItselfAndNotBelowItsName() {
        assertThat(LineBreaks.fit("  acked    ann at noon: the disk is replaced tomorrow", 40))
                .containsExactly("  acked    ann at noon: the disk is", "           replaced tomorrow");
    }

    @Test
    void longAddressStaysWhole() {
        String address = "https://wiki.example.org/" + "x".repeat(40);
        assertThat(LineBreaks.fit("  runbook  " + address + " first", 40))
                .containsExactly("  runbook  " + address, "           first");
    }

    @Test
    void coloursTakeNoRoomAndWideLettersTakeTwoColumns() {
        String red = new AnsiStyle(true).red("x".repeat(20)) + " " + "y".repeat(19);
        assertThat(LineBreaks.fit(red, 40)).containsExactly(red);
        assertThat(LineBreaks.fit("監".repeat(18) + " disk", 40)).containsExactly("監".repeat(18), "disk");
    }
}

package io.tocsin.evaluate.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CsvNumberTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            85        | 85        | 85
            -0.5      | -0.5      | -0.5
            0,5       | 0.5       | 0.5
            +1,5E+03  | +1.5E+03  | +1.5E+03
            .5        | .5        | .5
            0.125     | 0.125     | 0.125
            0,125     | 0.125     | 0.125
            12.34     | 12.34     | 12.34
            1.234     | 1.234     | 2
            1,234     | 2         | 2
            1.234,5   | 1234.5    | 1234.5
            1,234.5   | 1234.5    | 1234.5
            1.234.567 | 1234567   | 1234567
            1 234,5   | 1234.5    | 1234.5
            1'234     | 1234      | 1234
            \u22125   | -5        | -5
            1,2,3     | -         | -
            1.2,3     | -         | -
            12,       | 12.       | 12.
            5m        | -         | -
            100%      | -         | -
            ,         | -         | -
            """)
    void numberIsReadUnlessItHasTwoMeanings(String text, String withCommas, String withSemicolons) {
        check(text, ',', withCommas);
        check(text, ';', withSemicolons);
    }

    private static void check(String text, char separator, String expected) {
        if ("2".equals(expected)) {
            assertThatThrownBy(() -> CsvNumber.plain(text, separator))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("\"" + text + "\" is 1234 or 1.234; write 1234, or 1.2340");
        } else {
            assertThat(CsvNumber.plain(text, separator)).isEqualTo(expected);
        }
    }

    @Test
    void groupsMayStandApartByNarrowSpaces() {
        assertThat(CsvNumber.plain("12\u202f345\u202f678,9", ';')).isEqualTo("12345678.9");
        assertThat(CsvNumber.plain("1\u00a0000", '\t')).isEqualTo("1000");
    }
}

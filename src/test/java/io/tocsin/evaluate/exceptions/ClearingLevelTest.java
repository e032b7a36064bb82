package io.tocsin.evaluate.exceptions;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClearingLevelTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # limit | clear | in force | clears at
            16      | 8     | 40       | 32
            16      | 12    | 8        | 4
            16      | 12    | 7        | 5.25
            16      | 8     | 4        | 2
            16      | 16    | 4        | 4
            0.5     | 0.4   | 0.3      | 0.2
            3       | 0     | 5        | 0
            16      | 8     | 0        | 0
            # lower limits
            10      | 15    | 20       | 25
            10      | 15    | 4        | 6
            10      | 15    | 0        | 0
            20      | 60    | 50       | 90
            # negative limits
            -80     | -70   | -60      | -50
            -80     | -70   | -8       | -7
            -20     | -30   | -4       | -6
            -20     | -30   | 4        | 2
            # a limit of zero has no proportion
            0       | 5     | 2        | 7
            0       | -5    | -1       | -6
            """)
    void keepsItsDistanceUpToHalfOfTheLimitAndItsProportionOtherwise(
            double limit, double clear, double inForce, double expected) {
        assertThat(ClearingLevel.under(limit, clear, inForce)).isEqualTo(expected);
    }
}

package io.tocsin.monitor.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ChartFiguresTest {
    private static final int SLOTS = 70;

    @Test
    void holdsWhatAnArrayWouldBeforeAndAfterTheFigureChanges() {
        Random random = new Random(1);
        double[] choices = {0.0, Double.NaN, -0.0, 7.5};
        double[] expected = new double[SLOTS];
        Arrays.fill(expected, Double.NaN);
        expected[3] = 0.0;
        ChartFigures figures = new ChartFigures(SLOTS, 3, 0.0);
        for (int step = 0; step < 400; step++) {
            int slot = random.nextInt(SLOTS);
            expected[slot] = choices[random.nextInt(step < 200 ? 2 : choices.length)];
            figures.set(slot, expected[slot]);
            assertThat(figures.copy()).isEqualTo(expected);
            assertThat(figures.isEmpty(slot)).isEqualTo(Double.isNaN(expected[slot]));
        }
    }
}

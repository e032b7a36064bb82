package io.tocsin.evaluate.tables;

import io.tocsin.model.Metric;

/** What a row of a limit table can limit of a metric whose value is a timestamp. */
enum TimestampFigure {
    /** How long ago it was. */
    AGE("age of", "age", "ageSeconds"),
    /** How long it is until then. */
    TIME_LEFT("time until", "time_left", "secondsLeft");

    /** What stands before the name in the column {@code metric}. */
    final String words;

    /** Its part in the type of an alert. */
    final String inType;

    /** Its field of {@link Metric} in DRL. */
    final String field;

    TimestampFigure(String words, String inType, String field) {
        this.words = words;
        this.inType = inType;
        this.field = field;
    }

    /** The figure that a cell begins with; null if it only names a metric. */
    static TimestampFigure before(String cell) {
        for (TimestampFigure figure : values()) {
            if (cell.regionMatches(true, 0, figure.words + " ", 0, figure.words.length() + 1)) {
                return figure;
            }
        }
        return null;
    }

    /** Its value in seconds. */
    double of(Metric metric) {
        return this == AGE ? metric.ageSeconds() : metric.secondsLeft();
    }
}

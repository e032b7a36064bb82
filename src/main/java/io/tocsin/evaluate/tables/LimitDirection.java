package io.tocsin.evaluate.tables;

import io.tocsin.model.LimitType;
import io.tocsin.model.Wire;

/** Which values a row of a limit table takes for bad. */
public enum LimitDirection implements Wire {
    /** Those above its limit. */
    MAX(">", "high", LimitType.MAX),
    /** Those below its limit. */
    MIN("<", "low", LimitType.MIN),
    /** The one that it names, such as the code of a state. */
    EQUALS("==", "equals", null),
    /** None: it is bad that no value arrives. */
    ABSENT(null, "absent", null);

    /** Compares a bad value with the limit in DRL. */
    final String operator;

    /** The end of the type of its alerts. */
    final String ending;

    /** How alerts show the limit; null if they show none. */
    final LimitType shown;

    LimitDirection(String operator, String ending, LimitType shown) {
        this.operator = operator;
        this.ending = ending;
        this.shown = shown;
    }

    /** False for NaN. */
    boolean isBad(double value, double limit) {
        return switch (this) {
            case MAX -> value > limit;
            case MIN -> value < limit;
            case EQUALS -> value == limit;
            case ABSENT -> false;
        };
    }
}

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
    /** Its limit and those above. */
    AT_LEAST(">=", "high", LimitType.MAX),
    /** Its limit and those below. */
    AT_MOST("<=", "low", LimitType.MIN),
    /** All but the one that it names. */
    NOT_EQUALS("!=", "not_equals", null),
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

    /** Signs stand where words would mislead: beside {@code min}, "at least" would seem to name the good values. */
    @Override
    public String wire() {
        return switch (this) {
            case AT_LEAST, AT_MOST, NOT_EQUALS -> operator;
            default -> Wire.super.wire();
        };
    }

    /** The same side of the limit without the limit itself. Rows exclude one another, and clear, by this direction. */
    LimitDirection strict() {
        return switch (this) {
            case AT_LEAST -> MAX;
            case AT_MOST -> MIN;
            default -> this;
        };
    }

    /** The direction of the values that it takes for good; it must have a side. */
    LimitDirection opposite() {
        return switch (this) {
            case MAX -> AT_MOST;
            case MIN -> AT_LEAST;
            case AT_LEAST -> MIN;
            case AT_MOST -> MAX;
            default -> throw new IllegalStateException(this + " has no side");
        };
    }

    /** Whether its limit is a single value, such as the code of a state. */
    boolean isOfState() {
        return this == EQUALS || this == NOT_EQUALS;
    }

    /** False for NaN. */
    boolean isBad(double value, double limit) {
        return switch (this) {
            case MAX -> value > limit;
            case MIN -> value < limit;
            case EQUALS -> value == limit;
            case AT_LEAST -> value >= limit;
            case AT_MOST -> value <= limit;
            case NOT_EQUALS -> value < limit || value > limit;
            case ABSENT -> false;
        };
    }
}

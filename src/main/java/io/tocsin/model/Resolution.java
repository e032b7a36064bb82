package io.tocsin.model;

import java.time.Instant;

/**
 * The end of an alert.
 *
 * @param at when it was resolved
 * @param because the reason, one line for people
 * @param by the person who resolved it; null if evidence, rules or time did
 * @param value the value at that time, back within its limit; null if there is none or it is unknown
 * @param basis what the end rests on; null to read it from the words of an earlier release. It is stored, and not sent
 */
public record Resolution(Instant at, String because, String by, Double value, Basis basis) {
    /** What an end can rest on. */
    public enum Basis {
        /** A good reading, or the word of the alert's sender. */
        RECOVERY,
        /** The rules have changed. */
        RULES,
        /** No reading has arrived for too long. */
        NO_DATA,
        /** The source no longer reports the series. */
        SERIES_ENDED,
        /** The sender has sent no end in time. */
        TIMEOUT,
        /** A person has ended the alert, or what it is about was removed. */
        REMOVAL
    }

    public Resolution {
        basis = basis == null ? EarlierTexts.basis(because, by) : basis;
    }

    /** An end at an unknown value. */
    public Resolution(Instant at, String because, String by) {
        this(at, because, by, null, null);
    }
}

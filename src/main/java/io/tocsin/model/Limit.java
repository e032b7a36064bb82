package io.tocsin.model;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a constant as a limit of size, count or nesting that users of Tocsin can reach. {@code docs/reference/limits.md} lists them all,
 * and a test compares that table with the constants.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Limit {
    /** What is limited, with the unit, as the table names it: {@code characters of a name}. */
    String value();
}

package io.tocsin;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that {@code mvn -B verify} leaves out and {@code .ci/run} adds. Such a test takes more than about two seconds, or needs
 * a program beside Java: a browser, Prometheus, PostgreSQL or npm.
 */
@Tag(Slow.TAG)
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Slow {
    /** The name of the tag, for the tests of jqwik, which has an annotation of its own. */
    String TAG = "slow";
}

package io.tocsin;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that only {@code .ci/release} runs: a long story, the full size of a generated test, or a test of a release before the
 * previous one. Such a test is {@link Slow} too, so it may use other programs. On a method, this mark wins over that of the class.
 */
@Tag(Slow.TAG)
@Tag(Release.TAG)
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Release {
    /** The name of the tag, for the tests of jqwik, which need {@link Slow#TAG} beside it. */
    String TAG = "release";
}

package io.tocsin.it.upgrade;

import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Path;

/** Finds the jar of the previous release, which {@code .ci/release upgrade} builds and names with {@code -Dtocsin.previous}. */
final class PreviousJar {
    private PreviousJar() {}

    /** Without one, the test fails if the variable {@code CI} is set, and is skipped otherwise. */
    static Path find() {
        String jar = System.getProperty("tocsin.previous");
        if (jar != null) {
            return Path.of(jar).toAbsolutePath();
        }
        String missing = "this test needs the previous release: run .ci/release upgrade, or add -Dtocsin.previous=JAR";
        if (System.getenv("CI") != null) {
            throw new AssertionError(missing);
        }
        return abort(missing);
    }
}

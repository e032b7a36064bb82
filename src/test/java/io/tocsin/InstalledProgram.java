package io.tocsin;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds a program that a test needs and that {@code .ci/run} installs. */
public final class InstalledProgram {
    private InstalledProgram() {}

    /** Returns its file. Without one, the test fails if the variable {@code CI} is set, and is skipped otherwise. */
    public static Path find(String name) {
        OtherPrograms.need(name);
        return Stream.concat(Stream.of(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseGet(() -> {
                    if (System.getenv("CI") != null) {
                        throw new AssertionError(name + " is not installed");
                    }
                    return abort(name + " is not installed");
                });
    }
}

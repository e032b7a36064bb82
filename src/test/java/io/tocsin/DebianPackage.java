package io.tocsin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Programs of other projects that tests run, from Debian's packages. They are extracted, not installed. */
public final class DebianPackage {
    /** Beside the other downloads of the build, so that a clean one needs no network; Maven gives tests this property. */
    private static final Path FOLDER =
            Path.of(System.getProperty("localRepository", "target"), ".cache", "tocsin-packages");

    private DebianPackage() {}

    /**
     * A program of a package. The system property {@code tocsin.packages} names a folder of extracted packages that come first.
     *
     * @param path its path when it is installed, such as {@code /usr/bin/prometheus}
     * @param packages the package that contains it, and those that it needs beside it
     */
    public static Path program(String path, String... packages) {
        OtherPrograms.need(path);
        String other = System.getProperty("tocsin.packages");
        if (other != null && Files.isExecutable(Path.of(other + path))) {
            return Path.of(other + path);
        }
        List<String> command = new ArrayList<>(List.of("bash", "src/test/packages/extract.sh", FOLDER.toString()));
        command.addAll(List.of(packages));
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            String root = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.waitFor() != 0) {
                throw new IllegalStateException("cannot get " + String.join(", ", packages) + ", see the output above");
            }
            Path program = Path.of(root + path);
            if (!Files.isExecutable(program)) {
                throw new IllegalStateException("there is no program " + program);
            }
            return program;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}

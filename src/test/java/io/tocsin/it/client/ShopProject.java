package io.tocsin.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.it.PackagedJar;
import io.tocsin.it.TestClassPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Builds {@code docs/examples/shop} as its guide says: Maven installs the client's release files, and then builds a copy of the
 * project. The client gets a version of its own in the local repository, which is deleted afterwards.
 */
final class ShopProject {
    private ShopProject() {}

    /**
     * Builds it in a new folder.
     *
     * @param options for Maven, such as {@code -Dvertx.version=4.5.14}
     * @return its jar, which has its libraries in {@code lib} beside it
     */
    static Path build(Path folder, String... options) throws IOException {
        Files.createDirectories(folder);
        for (String part : List.of("pom.xml", "src")) {
            run(folder, "cp", "-r", ShopProcess.PROJECT.resolve(part).toString(), ".");
        }
        String version = "0-test-" + UUID.randomUUID();
        String script =
                PackagedJar.PROJECT.resolve("src/package/client-files.sh").toString();
        run(folder, "bash", script, PackagedJar.PROJECT.resolve("target").toString(), version, ".");
        String name = "tocsin-client-" + version;
        try {
            maven(
                    folder,
                    Stream.of(
                            "org.apache.maven.plugins:maven-install-plugin:3.1.4:install-file",
                            "-Dfile=" + name + ".jar",
                            "-DpomFile=" + name + ".pom",
                            "-Dsources=" + name + "-sources.jar",
                            "-Dversion=" + version));
            maven(folder, Stream.concat(Stream.of("package", "-Dtocsin.version=" + version), Stream.of(options)));
        } finally {
            delete(repository().resolve("io/tocsin/tocsin-client").resolve(version));
        }
        return folder.resolve("target/shop.jar");
    }

    /** The local repository that the libraries of this test come from. */
    private static Path repository() {
        String jar = TestClassPath.of("vertx-core").path();
        return Path.of(jar.substring(0, jar.lastIndexOf("/io/vertx/")));
    }

    private static void maven(Path folder, Stream<String> words) {
        Stream<String> program = Stream.of("mvn", "-B", "-q", "-Dmaven.repo.local=" + repository());
        run(folder, Stream.concat(program, words).toArray(String[]::new));
    }

    private static void run(Path folder, String... command) {
        PackagedJar.Result result = PackagedJar.finish(folder, Map.of(), List.of(command));
        assertThat(result.code()).as(result.all()).isZero();
    }

    private static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}

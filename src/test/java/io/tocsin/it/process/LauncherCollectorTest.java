package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.it.PackagedJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which garbage collector {@code ./tocsin} chooses. The real Java gets its options, and prints the collector. */
@Slow
class LauncherCollectorTest {
    private static final int COMPLETE_JAR = 6_000_000;

    @TempDir
    Path folder;

    @BeforeEach
    void install() throws IOException {
        Files.copy(PackagedJar.PROJECT.resolve("tocsin"), folder.resolve("tocsin"));
        Files.copy(
                PackagedJar.PROJECT.resolve("config/tocsin.yaml"),
                Files.createDirectory(folder.resolve("config")).resolve("tocsin.yaml"));
        Files.createDirectory(folder.resolve("data"));
        try (JarOutputStream jar = new JarOutputStream(
                Files.newOutputStream(
                        Files.createDirectory(folder.resolve("lib")).resolve("tocsin.jar")),
                new Manifest())) {
            jar.setLevel(0);
            jar.putNextEntry(new JarEntry("libraries"));
            jar.write(new byte[COMPLETE_JAR]);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Serial   |                           | ./tocsin run
            Serial   | -Xmx128m                  | ./tocsin run
            Serial   | -Xms256m -Xmx256m         | ./tocsin run
            G1       |                           | touch data/tocsin.lock; ./tocsin run
            Serial   |                           | touch data/tocsin.lock; echo small >data/site-size; ./tocsin run
            G1       |                           | touch data/site-size; ./tocsin run
            G1       |                           | mkdir 'a b'; echo large >'a b/site-size'; ./tocsin run --data 'a b'
            G1       |                           | echo large >site-size; ./tocsin run --data=.
            G1       |                           | echo small >data/site-size; ./tocsin run --set store.url=postgresql://db/tocsin
            G1       |                           | TOCSIN__STORE__URL=postgresql://db/tocsin ./tocsin run
            G1       |                           | echo "store: {url: 'postgresql://db/tocsin'}" >>config/tocsin.yaml; ./tocsin run
            G1       |                           | echo "store: {url: 'postgresql://db/tocsin'}" >own.yaml; ./tocsin run --config own.yaml
            G1       | -XX:+UseG1GC              | ./tocsin run
            G1       |                           | JAVA_TOOL_OPTIONS=-XX:+UseG1GC ./tocsin run
            Serial   | -XX:+UseSerialGC          | echo large >data/site-size; ./tocsin run
            Parallel | -XX:+UseParallelGC        | ./tocsin run
            Parallel | @options                  | echo -XX:-UseG1GC -XX:+UseParallelGC >options; ./tocsin run
            """)
    void onlyASmallOrNewSiteGetsTheSerialCollector(String collector, String options, String commands) {
        assertCollector(collector, options, commands);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Serial   |                    | ./tocsin status
            Parallel |                    | ./tocsin replay
            G1       |                    | ./tocsin bench
            G1       | -XX:+UseG1GC       | ./tocsin status
            G1       | -XX:+UseG1GC       | ./tocsin backup
            G1       | -XX:+UseG1GC       | ./tocsin replay
            Serial   | -XX:+UseSerialGC   | ./tocsin bench
            G1       |                    | JAVA_TOOL_OPTIONS=-XX:+UseG1GC ./tocsin ack
            Parallel | @options           | echo -XX:+UseParallelGC >options; ./tocsin status
            """)
    void otherCommandsTakeTheCollectorThatTheUserHasNamed(String collector, String options, String commands) {
        assertCollector(collector, options, commands);
    }

    private void assertCollector(String collector, String options, String commands) {
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "TOCSIN_JAVA_OPTS",
                Objects.toString(options, "") + " -Xlog:gc -version");

        PackagedJar.Result result = PackagedJar.finish(folder, environment, List.of("sh", "-c", commands));

        assertThat(result.code()).as(result.all()).isZero();
        assertThat(result.out()).contains("Using " + collector).doesNotContain("warning");
    }
}

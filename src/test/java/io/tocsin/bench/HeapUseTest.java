package io.tocsin.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Measures in a separate process, as a full collection would stop all tests for a second. */
class HeapUseTest {
    private static final int BYTES = 20_000_000;

    private static volatile byte[] held;

    public static void main(String[] arguments) {
        long before = HeapUse.used();
        held = new byte[2 * BYTES];
        held = new byte[BYTES];
        System.out.print(HeapUse.used() - before);
    }

    @Test
    void garbageDoesNotCount() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseG1GC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        HeapUseTest.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String grown = new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);

        assertThat(process.waitFor()).isZero();
        assertThat(Integer.parseInt(grown)).isCloseTo(BYTES, withinPercentage(30));
    }
}

package io.tocsin.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Fills the heap of a separate process. */
@Timeout(600)
class HeapNearlyFullTest {
    private static final int MB = 1 << 20;

    public static void main(String[] arguments) {
        HeapNearlyFull nearlyFull = new HeapNearlyFull();
        System.out.print(nearlyFull.getAsBoolean());
        List<byte[]> held = new ArrayList<>();
        boolean garbage = arguments[0].equals("garbage");
        for (int i = 0; i < (garbage ? 52 : 60); i++) {
            held.add(new byte[MB - 64]);
        }
        if (garbage) {
            held.clear();
            System.out.print(" " + nearlyFull.getAsBoolean());
            return;
        }
        System.gc();
        System.out.print(" " + nearlyFull.getAsBoolean());
        held.subList(20, 60).clear();
        System.gc();
        System.out.print(" " + nearlyFull.getAsBoolean() + " " + held.size());
    }

    @Test
    void heapIsNearlyFullUntilACollectionFindsRoom() throws Exception {
        for (String collector : List.of("-XX:+UseG1GC", "-XX:+UseParallelGC", "-XX:+UseSerialGC")) {
            assertThat(answers(collector, "data")).as(collector).isEqualTo("false true false 20");
        }
    }

    @Test
    void garbageThatWaitsForAFullCollectionDoesNotCount() throws Exception {
        for (String collector : List.of("-XX:+UseParallelGC", "-XX:+UseSerialGC")) {
            assertThat(answers(collector, "garbage")).as(collector).isEqualTo("false false");
        }
    }

    private static String answers(String collector, String filling) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xms64m",
                        "-Xmx64m",
                        "-XX:NewSize=1m",
                        "-XX:MaxNewSize=1m",
                        collector,
                        "-cp",
                        System.getProperty("java.class.path"),
                        HeapNearlyFullTest.class.getName(),
                        filling)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return output;
    }
}

package io.tocsin.bench.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The threads of a process at one moment, as Linux reports them.
 *
 * @param sleeps how often each thread has gone to sleep, by its ID; empty on other systems
 */
public record ThreadActivity(Map<String, Long> sleeps) {
    private static final String SLEEPS = "voluntary_ctxt_switches:";

    /** Of a running process. */
    public static ThreadActivity of(MemberProcess process) throws IOException {
        return in(Path.of("/proc", Long.toString(process.pid()), "task"));
    }

    static ThreadActivity in(Path tasks) throws IOException {
        Map<String, Long> sleeps = new HashMap<>();
        if (Files.isDirectory(tasks)) {
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(tasks)) {
                threads.forEach(thread -> add(thread, sleeps));
            }
        }
        return new ThreadActivity(sleeps);
    }

    private static void add(Path thread, Map<String, Long> sleeps) {
        try {
            Files.readAllLines(thread.resolve("status")).stream()
                    .filter(line -> line.startsWith(SLEEPS))
                    .forEach(line -> sleeps.put(
                            thread.getFileName().toString(),
                            Long.parseLong(line.substring(SLEEPS.length()).strip())));
        } catch (IOException ended) {
            // the thread has ended since its folder was listed
        }
    }

    /** The number of threads; NaN where the system does not tell. */
    public double threads() {
        return sleeps.isEmpty() ? Double.NaN : sleeps.size();
    }

    /** The wake-ups since an earlier moment, without those of threads that have ended; NaN where the system does not tell. */
    public double wakeUpsSince(ThreadActivity before) {
        return sleeps.isEmpty()
                ? Double.NaN
                : sleeps.entrySet().stream()
                        .mapToLong(thread -> thread.getValue() - before.sleeps.getOrDefault(thread.getKey(), 0L))
                        .sum();
    }
}

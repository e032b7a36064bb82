package io.tocsin.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

/** The recorded site at one instant, with the means to write what the drill cannot break: disks, memory, machines, the job and the certificate. */
final class SiteMoment {
    private static final double DISK_BYTES = 100e9;

    /** Each begins with its instance. */
    final Map<String, Double> samples;

    /** The machine that responds to nothing; null for none. */
    String dead;

    /** The instance of the exporter whose scrape times out; null for none. */
    String hanging;

    boolean backupHasFailed;
    int certificateDays = 60;

    private final double progress;

    /** @param progress how much of the present phase is over, from 0 to 1 */
    SiteMoment(Map<String, Double> samples, double progress) {
        this.samples = samples;
        this.progress = progress;
        disk("", 50, 50);
    }

    /** Lets the usage of a machine's disk go from one percentage to another during the phase. */
    void disk(String machine, double from, double to) {
        set(machine, "node_filesystem_size_bytes", DISK_BYTES);
        set(machine, "node_filesystem_free_bytes", DISK_BYTES * freeShare(from, to));
        set(machine, "node_filesystem_avail_bytes", DISK_BYTES * freeShare(from, to));
    }

    /** The same for its memory. */
    void memory(String machine, double from, double to) {
        set(
                machine,
                "node_memory_MemAvailable_bytes",
                samples.get(machine + ":9100 node_memory_MemTotal_bytes") * freeShare(from, to));
    }

    private double freeShare(double from, double to) {
        return 1 - (from + (to - from) * progress) / 100;
    }

    /** Sets the samples of a machine that have some text in them. An empty name stands for all machines. */
    void set(String machine, String text, double value) {
        List<String> chosen = samples.keySet().stream()
                .filter(one -> one.startsWith(machine) && one.contains(text))
                .toList();
        assertThat(chosen).as(text).isNotEmpty();
        chosen.forEach(series -> samples.put(series, value));
    }
}

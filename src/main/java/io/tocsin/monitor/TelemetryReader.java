package io.tocsin.monitor;

import io.tocsin.evaluate.TransientNodeSettings;
import io.tocsin.platform.settings.ConfigSection;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Reads {@code telemetry}: what readings count as, how many there may be, and whether they are recorded. */
public final class TelemetryReader {
    private TelemetryReader() {}

    /** @param data the folder for all files that Tocsin writes */
    public static TelemetrySettings read(ConfigSection section, Path data) {
        TelemetrySettings read = section.byDefault("record_dir", data.resolve("recordings"))
                .with("transientNodes", section.entries("transient_nodes", TelemetryReader::transientNodes))
                .build(TelemetrySettings.class);
        int least = 2 * read.record().fileMb();
        if (read.record().totalMb() < least) {
            section.problem(
                    "record_total_mb",
                    read.record().totalMb() + " is less than two files of record_file_mb; allowed: " + least
                            + " or more");
        }
        return read;
    }

    private static TransientNodeSettings transientNodes(ConfigSection entry) {
        Map<String, String> labels = new HashMap<>();
        entry.list("labels").stream()
                .map(label -> label.split("=", 2))
                .forEach(label -> labels.put(label[0], label[1]));
        if (!entry.has("node") && labels.isEmpty()) {
            entry.problem("node", "is missing; write a pattern such as web-*, or labels such as [kind=pod]");
        }
        return entry.with("labels", labels).build(TransientNodeSettings.class);
    }
}

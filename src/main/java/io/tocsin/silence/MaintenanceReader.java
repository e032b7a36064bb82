package io.tocsin.silence;

import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.Key;
import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.SettingProblem;
import io.tocsin.platform.settings.YamlNode;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Consumer;

/** Reads {@code maintenance}: times that recur in which receivers are not notified of some alerts. */
public final class MaintenanceReader {
    private MaintenanceReader() {}

    /** The windows below the key {@code maintenance} of another file; their default zone is UTC. */
    public static List<MaintenanceSettings> read(YamlNode.Mapping keys, Consumer<SettingProblem> problems) {
        ProblemCollector report = new ProblemCollector();
        ConfigSection root = new ConfigSection(Key.COMMON, keys, report);
        List<MaintenanceSettings> windows = read(root, ZoneOffset.UTC);
        root.section("maintenance").close();
        report.problems().forEach(problems);
        return report.failed() ? List.of() : windows;
    }

    /** The windows; {@code defaultZone} applies to those without a zone. */
    public static List<MaintenanceSettings> read(ConfigSection root, ZoneId defaultZone) {
        return root.entries("maintenance", entry -> window(entry.byDefault("zone", defaultZone)));
    }

    /** Null, after reporting why, if its days or matchers are invalid. */
    private static MaintenanceSettings window(ConfigSection entry) {
        if (LocalTime.MIDNIGHT.equals(entry.value("from"))
                && entry.node("from").plain().toString().contains("24")) {
            entry.problem("from", "\"24:00\" is the end of a day; write \"00:00\" and the next day");
        }
        try {
            return entry.build(MaintenanceSettings.class);
        } catch (IllegalArgumentException invalid) {
            if (entry.isValid("days") && entry.isValid("matchers")) {
                entry.problem("matchers", invalid.getMessage());
            }
            return null;
        }
    }
}

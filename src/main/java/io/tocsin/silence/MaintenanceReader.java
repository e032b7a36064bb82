package io.tocsin.silence;

import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.Key;
import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.SettingProblem;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.platform.time.WeekTime;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reads {@code maintenance}: times that recur in which receivers are not notified of some alerts. */
public final class MaintenanceReader {
    /** The warning wherever days include {@code holiday} in vain. */
    public static final String NO_HOLIDAYS =
            "names holiday, but no date is one; list the dates in holidays, such as [2026-12-25, 2027-01-01]";

    private MaintenanceReader() {}

    /** The windows below the key {@code maintenance} of another file; their default zone is UTC. */
    public static List<MaintenanceSettings> read(
            YamlNode.Mapping keys, Set<LocalDate> holidays, Consumer<SettingProblem> problems) {
        ProblemCollector report = new ProblemCollector();
        ConfigSection root = new ConfigSection(Key.COMMON, keys, report);
        List<MaintenanceSettings> windows = read(root, ZoneOffset.UTC, holidays);
        root.section("maintenance").close();
        report.problems().forEach(problems);
        return report.failed() ? List.of() : windows;
    }

    /** The windows; {@code defaultZone} applies to those without a zone. */
    public static List<MaintenanceSettings> read(ConfigSection root, ZoneId defaultZone, Set<LocalDate> holidays) {
        return root.entries("maintenance", entry -> window(entry.byDefault("zone", defaultZone), holidays));
    }

    /** Null, after reporting why, if its days or matchers are invalid. */
    private static MaintenanceSettings window(ConfigSection entry, Set<LocalDate> holidays) {
        List<Object> named =
                entry.parsedBy("days", MaintenanceReader::dayOrHoliday).value("days");
        boolean onHolidays = named.contains(WeekTime.HOLIDAY);
        if (onHolidays && holidays.isEmpty()) {
            entry.warning("days", NO_HOLIDAYS);
        }
        if (LocalTime.MIDNIGHT.equals(entry.value("from"))
                && entry.node("from").plain().toString().contains("24")) {
            entry.problem("from", "\"24:00\" is the end of a day; write \"00:00\" and the next day");
        }
        try {
            return entry.with(
                            "days",
                            named.stream().filter(DayOfWeek.class::isInstance).collect(Collectors.toSet()))
                    .with("holidays", onHolidays ? holidays : null)
                    .build(MaintenanceSettings.class);
        } catch (IllegalArgumentException invalid) {
            if (entry.isValid("days") && entry.isValid("matchers")) {
                entry.problem("matchers", invalid.getMessage());
            }
            return null;
        }
    }

    private static Object dayOrHoliday(String text) {
        return WeekTime.dayOrHoliday(text).<Object>map(day -> day).orElse(WeekTime.HOLIDAY);
    }
}

package io.tocsin.config;

import io.tocsin.oncall.TimeZones;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.KindKeys;
import io.tocsin.platform.settings.YamlNode;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** Reads {@code time_zone} and {@code rules.zone}, each of which can be the default of the other. */
final class TimeZonesReader {
    /** The lowest value of {@code defaults} with which {@code rules.zone} follows {@code time_zone}. */
    private static final int UNIFIED_FROM = 3;

    private TimeZonesReader() {}

    /** Returns the zones, and warns of windows and rotas that stay in UTC although {@code time_zone} is another zone. */
    static TimeZones read(ConfigSection root, ConfigSection rules, int defaults) {
        boolean unified = defaults >= UNIFIED_FROM && root.has("time_zone");
        if (unified) {
            rules.byDefault("zone", root.byDefault("time_zone", "UTC").value("time_zone"));
        }
        ZoneId ofRules = rules.value("zone");
        ZoneId ofReaders = root.byDefault("time_zone", ofRules).value("time_zone");
        List<String> inUtc = rules.has("zone") || ofRules.getRules().equals(ofReaders.getRules())
                ? List.of()
                : hoursWithoutZone(root);
        if (!inUtc.isEmpty()) {
            root.warning(
                    "time_zone",
                    "does not apply to " + KindKeys.listed(inUtc, " and ")
                            + ", whose hours are in UTC; set rules.zone: " + ofReaders
                            + " or defaults: 3 to move them, or rules.zone: UTC to keep them");
        }
        return new TimeZones(ofRules, ofReaders, unified);
    }

    private static List<String> hoursWithoutZone(ConfigSection root) {
        List<String> keys = new ArrayList<>();
        if (root.node("maintenance") instanceof YamlNode.Mapping windows) {
            windows.entries().forEach((name, entry) -> {
                if (entry.value() instanceof YamlNode.Mapping window && window.get("zone") == null) {
                    keys.add("maintenance." + name);
                }
            });
        }
        if (root.node("oncall") instanceof YamlNode.Mapping onCall
                && onCall.get("rotas") != null
                && onCall.get("zone") == null) {
            keys.add("oncall.rotas");
        }
        return keys;
    }
}

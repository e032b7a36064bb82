package io.tocsin.config;

import io.tocsin.oncall.TimeZones;
import io.tocsin.platform.settings.ConfigSection;
import java.time.ZoneId;

/** Reads {@code time_zone} and {@code rules.zone}, each of which is the default of the other. */
final class TimeZonesReader {
    private TimeZonesReader() {}

    static TimeZones read(ConfigSection root, ConfigSection rules) {
        boolean unified = root.has("time_zone");
        if (unified) {
            rules.byDefault("zone", root.byDefault("time_zone", "UTC").value("time_zone"));
        }
        ZoneId ofRules = rules.value("zone");
        return new TimeZones(ofRules, root.byDefault("time_zone", ofRules).value("time_zone"), unified);
    }
}

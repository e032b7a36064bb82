package io.tocsin.evaluate.routes;

import io.tocsin.oncall.OnCallSettings;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What the configuration adds to the meaning of the rows in all tables of routes.
 *
 * @param zone that of hours without one of their own
 * @param holidays the dates that count as Sundays in hours
 */
public record RowSettings(ZoneId zone, Set<LocalDate> holidays) {
    /** Those of a configuration that names nothing but the zone. */
    public static RowSettings in(ZoneId zone) {
        return new RowSettings(zone, Set.of());
    }

    /** Those of a configuration. The zone stays if it has none, as in a scenario. */
    public RowSettings under(OnCallSettings settings) {
        return new RowSettings(settings.rulesZone(zone), settings.holidays());
    }

    /** What the rows say that apply to one alert. If all say {@code nobody}, the alert is spared the default escalation. */
    public List<RowTarget> targets(List<RouteRow> applying) {
        boolean never =
                applying.stream().allMatch(row -> row.target().receivers().isEmpty());
        List<RowTarget> targets = new ArrayList<>(applying.size());
        applying.forEach(row -> targets.add(never ? row.target().withoutDefaultEscalation() : row.target()));
        return targets;
    }
}

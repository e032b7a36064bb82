package io.tocsin.oncall;

import java.time.ZoneId;
import java.util.Map;

/**
 * The time zones of hours that name none. A reload can change them.
 *
 * @param rules that of the hours in files: rules, routing tables, maintenance windows and rotas
 * @param readers that of messages and commands, which is the key {@code time_zone}
 * @param unified whether {@code time_zone} is set. If not, a time of day in an override is read in the zone of its rota
 * @param nights by person, the zone that a receiver of theirs names, if they name neither a zone nor quiet hours themselves
 */
public record TimeZones(ZoneId rules, ZoneId readers, boolean unified, Map<String, ZoneId> nights) {
    public TimeZones {
        nights = Map.copyOf(nights);
    }

    /** Where no receiver names a zone. */
    public TimeZones(ZoneId rules, ZoneId readers, boolean unified) {
        this(rules, readers, unified, Map.of());
    }
}

package io.tocsin.oncall;

import java.time.ZoneId;

/**
 * The time zones of hours that name none. A reload can change them.
 *
 * @param rules that of the hours in files: rules, routing tables, maintenance windows and rotas
 * @param readers that of messages and commands, which is the key {@code time_zone}
 * @param unified whether {@code time_zone} is set and governs all hours, as it does from {@code defaults: 3} on. If not, a time
 *     of day in an override is read in the zone of its rota
 */
public record TimeZones(ZoneId rules, ZoneId readers, boolean unified) {}

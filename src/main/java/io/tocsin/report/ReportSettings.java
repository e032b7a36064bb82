package io.tocsin.report;

import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.platform.settings.ConfigSection;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;

/**
 * The section {@code report} of the configuration.
 *
 * @param to the receivers of the weekly report; empty if it is not sent
 * @param at when it is sent on Monday, by the wall clock of the zone
 * @param zone the key {@code time_zone}, which says where days and weeks begin
 */
public record ReportSettings(List<String> to, LocalTime at, ZoneId zone) {
    /** No message, and days in UTC. */
    public static final ReportSettings DEFAULT = new ReportSettings(List.of(), LocalTime.of(8, 0), ZoneOffset.UTC);

    public ReportSettings {
        to = List.copyOf(to);
    }

    /**
     * Reads the section, and reports its problems there.
     *
     * @param receivers the names of the entries of {@code receivers}
     * @param keepingIncidents those of them that keep incidents
     */
    public static ReportSettings read(
            ConfigSection section, ZoneId zone, Set<String> receivers, Set<String> keepingIncidents) {
        List<String> to = section.list("to");
        section.checkDistinct("to", to);
        for (String name : to) {
            if (!receivers.contains(name)) {
                section.problem(
                        "to", "there is no receiver " + Text.quoted(name, 60) + DidYouMean.hint(name, receivers));
            } else if (keepingIncidents.contains(name)) {
                section.problem(
                        "to",
                        name + " would open an incident, which may wake somebody; name a chat or a mail receiver");
            }
        }
        return new ReportSettings(to, section.value("at"), zone);
    }
}

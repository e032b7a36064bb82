package io.tocsin.model;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Set;

/**
 * Servers of one cluster that were lost together. It is a fact while it is ongoing or its alert is open, if some rule asks for it.
 *
 * @param name the subject of its alert, such as {@code db-1 and others}; the same when most of its servers are lost again soon
 * @param servers all that it has hit, sorted
 * @param down those that are not back yet, sorted
 * @param clusterSize how many servers the cluster has; probed web sites and Tocsin count only if it has hit such a node
 * @param began when the first of them was last heard
 * @param severity the highest that the loss of one of them has
 * @param sharedLabels up to three labels that all of its servers have and no other node that is up, such as {@code hypervisor=h3}
 * @param answering whether all of them have gone on accepting or refusing connections, so that only their data is missing
 * @param ongoing whether {@code @outage_size} of them are down, or more than half; false also five minutes after the last return, if half are back
 * @param certain false while an outage that flaps may be returning, but too few of its servers are lost so far
 * @param parts the ids of the alerts about racks, switches and the like that it includes
 * @param cause the id of an alert that has turned out to explain it; null if there is none
 */
public record Outage(
        String name,
        List<String> servers,
        List<String> down,
        int clusterSize,
        Instant began,
        Severity severity,
        List<String> sharedLabels,
        boolean answering,
        boolean ongoing,
        boolean certain,
        List<String> parts,
        String cause) {
    /** The type of its alert. */
    public static final String ALERT_TYPE = "nodes_down";

    public Outage {
        servers = List.copyOf(servers);
        down = List.copyOf(down);
        sharedLabels = List.copyOf(sharedLabels);
        parts = List.copyOf(parts);
    }

    /** Whether an alert is about an outage. */
    public static boolean isAbout(Alert alert) {
        return alert.node() == null && alert.alertType().equals(ALERT_TYPE);
    }

    /** The servers that the alert about an outage lists as back. */
    public static List<String> returnedOf(Alert alert) {
        return alert.symptom().context().get("returned") instanceof List<?> returned
                ? returned.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** When the present wave of an outage began; when its alert did, if an edited rule leaves that out of the context. */
    public static Instant beganOf(Alert alert) {
        try {
            return Instant.parse(Rules.text(alert.symptom().context(), "began"));
        } catch (DateTimeParseException missing) {
            return alert.since();
        }
    }

    /** Those of its servers that are back, sorted. */
    public List<String> returned() {
        Set<String> stillDown = Set.copyOf(down);
        return servers.stream().filter(node -> !stillDown.contains(node)).toList();
    }

    /** Whether the alert about an outage says that only the data of its servers is missing. */
    public static boolean isAnswering(Alert alert) {
        return alert.symptom().context().get("answering") instanceof Boolean answering
                ? answering
                : EarlierTexts.saysAnswering(alert.message());
    }
}

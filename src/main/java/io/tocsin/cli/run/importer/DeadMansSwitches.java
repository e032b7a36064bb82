package io.tocsin.cli.run.importer;

import io.tocsin.model.Text;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the routes that feed a dead man's switch. Alertmanager stops repeating an alert when Prometheus dies, and such a switch
 * relies on that; Tocsin would go on reminding of the stale alert.
 */
final class DeadMansSwitches {
    private static final String WATCHDOG = "Watchdog";
    private static final Duration SLOWEST = Duration.ofMinutes(10);

    private final Set<SourceRoute> routes = Collections.newSetFromMap(new IdentityHashMap<>());

    /** @param sourceReceivers the section {@code receivers} */
    DeadMansSwitches(SourceRoute root, SourceNode sourceReceivers, Receivers receivers, Notes notes) {
        Set<String> webhooks = sourceReceivers.items().stream()
                .filter(receiver -> !receiver.get("webhook_configs").items().isEmpty())
                .map(receiver -> receiver.get("name").text())
                .collect(Collectors.toSet());
        List<SourceRoute> ofWatchdog = root.match(Map.of("alertname", WATCHDOG, "severity", "none"));
        root.all().forEach(route -> {
            Duration interval = route.timing().repeatInterval();
            boolean isSwitch = webhooks.contains(route.receiver()) && interval.compareTo(SLOWEST) <= 0;
            List<String> names = route.condition().terms().stream()
                    .filter(term ->
                            term.label().equals("alertname") && term.matcher().isEqual())
                    .flatMap(term -> term.values().stream())
                    .toList();
            if (isSwitch) {
                routes.add(route);
            }
            if (isSwitch && !names.equals(List.of(WATCHDOG))) {
                notes.add(
                        route.line(),
                        "a webhook that is repeated every " + Text.duration(interval)
                                + " counts as a dead man's switch,"
                                + " so its row has heartbeat=yes and its reminders stop while Prometheus is silent;"
                                + " empty that cell if it notifies people");
            }
            if (names.contains(WATCHDOG) && !receivers.all(route.receiver()).isEmpty()
                    || isSwitch && ofWatchdog.stream().anyMatch(one -> one == route)) {
                notes.add(
                        route.line(),
                        WATCHDOG
                                + " is a heartbeat here and is not sent on; for a dead man's switch set watchdog.url_file");
            }
        });
    }

    /** Whether a route repeats to a webhook so often that it counts as one. */
    boolean include(SourceRoute route) {
        return routes.contains(route);
    }
}

package io.tocsin.collect.alertmanager;

import java.util.Set;

/**
 * Settings for alerts that come in as at an Alertmanager.
 *
 * @param enabled whether they are accepted
 * @param heartbeats names of alerts that fire all the time to show that their Prometheus works
 */
public record AlertmanagerSettings(boolean enabled, Set<String> heartbeats) {
    /** Alerts are accepted, and {@code Watchdog} is no problem. */
    public static final AlertmanagerSettings DEFAULT = new AlertmanagerSettings(true, Set.of("Watchdog"));

    public AlertmanagerSettings {
        heartbeats = Set.copyOf(heartbeats);
    }
}

package io.tocsin.monitor;

import io.tocsin.monitor.plan.RemovedReceiver;
import java.util.Map;
import java.util.Set;

/**
 * What monitors know of the receivers and recovery actions of the configuration, beside the names that lead to receivers. A reload
 * replaces it.
 *
 * @param recovery the recovery actions by name
 * @param updatingReceivers the names of the receivers that show further consequences of an alert in place
 * @param incidentReceivers the names of the receivers that keep incidents, removed ones included
 * @param removed by name, the receivers that open alerts are to leave
 */
public record OutputSettings(
        Map<String, RecoveryAction> recovery,
        Set<String> updatingReceivers,
        Set<String> incidentReceivers,
        Map<String, RemovedReceiver> removed) {
    /** No recovery actions, and receivers that only take messages. */
    public static final OutputSettings NONE = new OutputSettings(Map.of(), Set.of(), Set.of(), Map.of());

    public OutputSettings {
        recovery = Map.copyOf(recovery);
        updatingReceivers = Set.copyOf(updatingReceivers);
        incidentReceivers = Set.copyOf(incidentReceivers);
        removed = Map.copyOf(removed);
    }
}

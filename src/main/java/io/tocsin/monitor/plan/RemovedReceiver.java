package io.tocsin.monitor.plan;

import java.util.Set;

/**
 * A receiver that a reload has taken out of the configuration, and that still gets what waits for it.
 *
 * @param keepsIncidents whether its incidents have to be ended
 * @param personal whether it notified a person who can be on call
 * @param sameIncidents the configured receivers whose incidents are the same at the service, as after a change of its name
 */
public record RemovedReceiver(boolean keepsIncidents, boolean personal, Set<String> sameIncidents) {
    public RemovedReceiver {
        sameIncidents = Set.copyOf(sameIncidents);
    }
}

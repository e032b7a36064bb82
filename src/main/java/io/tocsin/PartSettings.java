package io.tocsin;

import io.tocsin.bus.Limits;
import io.tocsin.collect.part.CollectSettings;
import io.tocsin.config.Settings;
import io.tocsin.membership.Membership;
import io.tocsin.notify.NotifySettings;

/** Takes the settings of each part out of the whole configuration, so that no part needs to know the others. */
final class PartSettings {
    private PartSettings() {}

    static NotifySettings notifiers(Settings all) {
        boolean shared = all.store().shared();
        // several members take turns in delivering to a receiver, so its health belongs to all of them together
        String node = shared ? Membership.CLUSTER : all.host().node();
        return new NotifySettings(
                all.receivers(), all.proxies(), shared, all.host().cluster(), node);
    }

    static CollectSettings collectors(Settings all) {
        Limits limits = new Limits(
                all.httpIntake().maxMessages(),
                all.telemetry().defaultTtl(),
                all.telemetry().infoLabels());
        return new CollectSettings(
                all.host(),
                all.httpIntake(),
                all.busIntake(),
                all.probes(),
                all.sources(),
                all.proxies(),
                limits,
                all.telemetry().maxSeries());
    }
}

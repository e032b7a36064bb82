package io.tocsin;

import io.tocsin.bus.Limits;
import io.tocsin.collect.part.CollectSettings;
import io.tocsin.config.ConfiguredNodes;
import io.tocsin.config.Settings;
import io.tocsin.config.reload.ReceiverNames;
import io.tocsin.membership.Membership;
import io.tocsin.monitor.part.MonitoringSettings;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.notify.part.NotifySettings;
import io.tocsin.notify.watchdog.WatchdogPart;
import io.tocsin.oncall.service.OnCallPart;
import io.tocsin.recover.RecoveryPart;
import java.util.Set;
import java.util.stream.Collectors;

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

    static RecoveryPart.Settings recovery(Settings all) {
        return new RecoveryPart.Settings(all.recovery(), all.proxies());
    }

    static MonitoringSettings monitor(Settings all) {
        return new MonitoringSettings(
                all.telemetry(), all.rules(), all.clusters(), ConfiguredNodes.mapping(all), all.maintenance());
    }

    static OnCallPart.Settings onCall(Settings all) {
        return new OnCallPart.Settings(
                all.onCall(),
                ReceiverNames.of(all.receivers()),
                ReceiverNames.of(all.receivers(), ReceiverSettings::keepsIncidents),
                ReceiverNames.confirmingTests(all.receivers(), all.http().answerLinks()),
                all.testedRotas());
    }

    static WatchdogPart.Settings watchdog(Settings all) {
        return new WatchdogPart.Settings(all.watchdog(), all.proxies());
    }

    /** The names of the receivers that only write to the log. */
    static Set<String> logs(Settings all) {
        return all.receivers().stream()
                .filter(LogSettings.class::isInstance)
                .map(ReceiverSettings::name)
                .collect(Collectors.toSet());
    }

    static CollectSettings collectors(Settings all) {
        Limits limits = new Limits(
                all.httpIntake().maxMessages(),
                all.telemetry().defaultTtl(),
                all.telemetry().infoLabels());
        return new CollectSettings(
                all.host(),
                new CollectSettings.Intake(all.httpIntake(), all.busIntake(), all.webhooks()),
                all.probes(),
                all.sources(),
                all.proxies(),
                limits,
                all.telemetry().maxSeries(),
                !all.origin().hasLeftOutAnyOf("collect"));
    }
}

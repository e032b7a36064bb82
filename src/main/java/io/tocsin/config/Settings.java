package io.tocsin.config;

import io.tocsin.api.HttpSettings;
import io.tocsin.collect.SourceSettings;
import io.tocsin.collect.bus.BusIntakeSettings;
import io.tocsin.collect.host.HostSettings;
import io.tocsin.collect.http.HttpIntakeSettings;
import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.collect.webhook.IncomingWebhook;
import io.tocsin.connect.ProxySettings;
import io.tocsin.evaluate.RulesSettings;
import io.tocsin.membership.HazelcastSettings;
import io.tocsin.model.Topology;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.WaySettings;
import io.tocsin.notify.watchdog.WatchdogSettings;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.plugin.PluginSettings;
import io.tocsin.recover.RecoverySettings;
import io.tocsin.report.ReportSettings;
import io.tocsin.silence.MaintenanceSettings;
import io.tocsin.store.StoreSettings;
import java.util.List;
import java.util.Set;

/**
 * The complete, valid configuration. The record of each section belongs to the package that it configures.
 *
 * @param recovery the recovery actions that rules can name, default none
 * @param sources protocols of other monitoring systems
 * @param onCall the names that rules can route to beside those of receivers
 * @param mistakes the mistakes of the configuration that did not prevent the start, a line each
 * @param origin what they were read from
 * @param report the weekly report, and the time zone of periods
 * @param link {@code http.link}, under which people reach the web UI; null unless it is set to an address
 * @param verticles the users' own verticles, default none
 * @param webhooks {@code collect.webhooks}, in the order of the file
 * @param testedRotas the names of the rotas with {@code test_page: true}
 * @param movedHours the hours that an earlier release took in another time zone
 * @param unverifiedStore what is wrong with a database on another host while nobody has chosen {@code store.tls}; else empty
 */
public record Settings(
        HttpSettings http,
        RulesSettings rules,
        StoreSettings store,
        HazelcastSettings hazelcast,
        TelemetrySettings telemetry,
        HostSettings host,
        HttpIntakeSettings httpIntake,
        BusIntakeSettings busIntake,
        List<ProbeSettings> probes,
        List<ReceiverSettings> receivers,
        List<Topology> clusters,
        WatchdogSettings watchdog,
        ProxySettings proxies,
        List<MaintenanceSettings> maintenance,
        List<RecoverySettings> recovery,
        SourceSettings sources,
        OnCallSettings onCall,
        List<String> mistakes,
        ConfigOrigin origin,
        ReportSettings report,
        String link,
        List<PluginSettings> verticles,
        List<IncomingWebhook> webhooks,
        Set<String> testedRotas,
        MovedHours movedHours,
        String unverifiedStore) {
    public Settings {
        maintenance = List.copyOf(maintenance);
        recovery = List.copyOf(recovery);
        mistakes = List.copyOf(mistakes);
        probes = List.copyOf(probes);
        receivers = List.copyOf(receivers);
        clusters = List.copyOf(clusters);
        verticles = List.copyOf(verticles);
        webhooks = List.copyOf(webhooks);
        testedRotas = Set.copyOf(testedRotas);
    }

    /** The log and the entries of {@code receivers}, without the receivers that are derived for the ways of people. */
    public List<ReceiverSettings> receiversWithoutWays() {
        return receivers.stream().filter(one -> !(one instanceof WaySettings)).toList();
    }

    /** The same settings with another origin. */
    Settings with(ConfigOrigin other) {
        return with(mistakes, watchdog, other);
    }

    /** The same settings with mistakes and another watchdog, null for none. */
    Settings withMistakes(List<String> found, WatchdogSettings heartbeat) {
        return with(found, heartbeat, ConfigOrigin.NONE);
    }

    private Settings with(List<String> found, WatchdogSettings heartbeat, ConfigOrigin other) {
        return new Settings(
                http,
                rules,
                store,
                hazelcast,
                telemetry,
                host,
                httpIntake,
                busIntake,
                probes,
                receivers,
                clusters,
                heartbeat,
                proxies,
                maintenance,
                recovery,
                sources,
                onCall,
                found,
                other,
                report,
                link,
                verticles,
                webhooks,
                testedRotas,
                movedHours,
                unverifiedStore);
    }
}

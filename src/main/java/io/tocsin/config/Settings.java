package io.tocsin.config;

import io.tocsin.api.HttpSettings;
import io.tocsin.collect.SourceSettings;
import io.tocsin.collect.bus.BusIntakeSettings;
import io.tocsin.collect.host.HostSettings;
import io.tocsin.collect.http.HttpIntakeSettings;
import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.connect.ProxySettings;
import io.tocsin.evaluate.RulesSettings;
import io.tocsin.membership.HazelcastSettings;
import io.tocsin.model.Topology;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.WaySettings;
import io.tocsin.notify.watchdog.WatchdogSettings;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.platform.settings.ExtraSettings;
import io.tocsin.plugin.PluginReader;
import io.tocsin.plugin.PluginSettings;
import io.tocsin.record.RecordingSettings;
import io.tocsin.recover.RecoverySettings;
import io.tocsin.report.ReportSettings;
import io.tocsin.silence.MaintenanceSettings;
import io.tocsin.store.StoreSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * The complete, valid configuration. The record of each section belongs to the package that it configures. It has
 * no parts between itself and the sections, as programs that start an appliance use its constructors and accessors.
 *
 * @param rehearse has no effect; earlier releases ran sample alerts after the start
 * @param recovery the recovery actions that rules can name, default none
 * @param sources protocols of other monitoring systems
 * @param onCall the names that rules can route to beside those of receivers
 * @param mistakes the mistakes of the configuration that did not prevent the start, a line each
 * @param origin what they were read from
 * @param report the weekly report, and the time zone of periods
 * @param link {@code http.link}, under which people reach the web UI; null unless it is set to an address
 * @param extras the sections and keys that have no component; a new one goes there, so that it needs no constructor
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
        boolean rehearse,
        ProxySettings proxies,
        List<MaintenanceSettings> maintenance,
        List<RecoverySettings> recovery,
        SourceSettings sources,
        OnCallSettings onCall,
        List<String> mistakes,
        ConfigOrigin origin,
        ReportSettings report,
        String link,
        ExtraSettings extras) {
    public Settings {
        maintenance = List.copyOf(maintenance);
        recovery = List.copyOf(recovery);
        mistakes = List.copyOf(mistakes);
        probes = List.copyOf(probes);
        receivers = List.copyOf(receivers);
        clusters = List.copyOf(clusters);
        Objects.requireNonNull(extras, "extras");
    }

    /** With the defaults of all {@link #extras} but the verticles. */
    public Settings(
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
            boolean rehearse,
            ProxySettings proxies,
            List<MaintenanceSettings> maintenance,
            List<RecoverySettings> recovery,
            SourceSettings sources,
            OnCallSettings onCall,
            List<String> mistakes,
            ConfigOrigin origin,
            ReportSettings report,
            String link,
            List<PluginSettings> verticles) {
        this(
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
                watchdog,
                rehearse,
                proxies,
                maintenance,
                recovery,
                sources,
                onCall,
                mistakes,
                origin,
                report,
                link,
                ExtraSettings.DEFAULTS.with(PluginReader.SLOT, List.copyOf(verticles)));
    }

    /** Without verticles. */
    public Settings(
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
            boolean rehearse,
            ProxySettings proxies,
            List<MaintenanceSettings> maintenance,
            List<RecoverySettings> recovery,
            SourceSettings sources,
            OnCallSettings onCall,
            List<String> mistakes,
            ConfigOrigin origin,
            ReportSettings report,
            String link) {
        this(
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
                watchdog,
                rehearse,
                proxies,
                maintenance,
                recovery,
                sources,
                onCall,
                mistakes,
                origin,
                report,
                link,
                List.of());
    }

    /** Without a weekly report and a link. */
    public Settings(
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
            boolean rehearse,
            ProxySettings proxies,
            List<MaintenanceSettings> maintenance,
            List<RecoverySettings> recovery,
            SourceSettings sources,
            OnCallSettings onCall,
            List<String> mistakes,
            ConfigOrigin origin) {
        this(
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
                watchdog,
                rehearse,
                proxies,
                maintenance,
                recovery,
                sources,
                onCall,
                mistakes,
                origin,
                ReportSettings.DEFAULT,
                null);
    }

    /** Settings that cannot be reloaded. */
    public Settings(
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
            boolean rehearse,
            ProxySettings proxies,
            List<MaintenanceSettings> maintenance,
            List<RecoverySettings> recovery,
            SourceSettings sources,
            OnCallSettings onCall,
            List<String> mistakes) {
        this(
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
                watchdog,
                rehearse,
                proxies,
                maintenance,
                recovery,
                sources,
                onCall,
                mistakes,
                ConfigOrigin.NONE);
    }

    /** Without a proxy, maintenance windows, recovery actions and mistakes. */
    public Settings(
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
            boolean rehearse) {
        this(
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
                watchdog,
                rehearse,
                ProxySettings.NONE,
                List.of(),
                List.of(),
                SourceSettings.DEFAULT,
                OnCallSettings.NONE,
                List.of());
    }

    /** The users' own verticles, default none. */
    public List<PluginSettings> verticles() {
        return extras.get(PluginReader.SLOT);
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
                rehearse,
                proxies,
                maintenance,
                recovery,
                sources,
                onCall,
                found,
                other,
                report,
                link,
                extras);
    }

    /**
     * Settings with the same rules and limits for an appliance that is reachable from this host only, joins no others
     * and writes to one folder. Its {@link #extras} are the defaults.
     */
    public Settings isolated(Path folder, List<ReceiverSettings> others) {
        return new Settings(
                new HttpSettings("127.0.0.1", 0, false),
                rules,
                new StoreSettings("sqlite:" + folder.resolve("tocsin.db"), folder),
                new HazelcastSettings(false, hazelcast.clusterName(), "127.0.0.1", 1, List.of()),
                new TelemetrySettings(
                        telemetry.defaultTtl(),
                        new RecordingSettings(false, folder, 1, 2),
                        telemetry.maxClusters(),
                        telemetry.maxSeries(),
                        telemetry.timingWindow(),
                        telemetry.infoLabels(),
                        telemetry.transientNodes()),
                new HostSettings(false, host.every(), host.cluster(), host.node()),
                httpIntake,
                new BusIntakeSettings(false),
                List.of(),
                others,
                List.of(),
                null,
                false);
    }

    /** The name that {@link #isolated} has in version 0.1.0. */
    public Settings inside(Path folder, List<ReceiverSettings> others) {
        return isolated(folder, others);
    }
}

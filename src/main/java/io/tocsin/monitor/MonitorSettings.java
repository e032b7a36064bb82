package io.tocsin.monitor;

import io.tocsin.evaluate.SessionSettings;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.recovery.RecoveryAction;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.SilenceIndex;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * Settings of a {@link ClusterMonitor}.
 *
 * @param session settings of its rule session
 * @param recipients the configured receivers, and the names that lead to them
 * @param timingWindow the length of time over which timings are aggregated to throughput and latency
 * @param stuck rules that are excluded from the start because they did not return before, each with the reason
 * @param silences the silences and maintenance windows in force at the start
 * @param outputs the kinds of the receivers, and the recovery actions
 */
public record MonitorSettings(
        SessionSettings session,
        Recipients recipients,
        Duration timingWindow,
        Map<String, String> stuck,
        SilenceIndex silences,
        OutputSettings outputs) {
    public MonitorSettings {
        stuck = Map.copyOf(stuck);
    }

    /** With the parts of {@link OutputSettings} that a monitor decides by. */
    public MonitorSettings(
            SessionSettings session,
            Recipients recipients,
            Duration timingWindow,
            Map<String, String> stuck,
            SilenceIndex silences,
            Map<String, RecoveryAction> recovery,
            Set<String> updatingReceivers,
            Set<String> incidentReceivers) {
        this(
                session,
                recipients,
                timingWindow,
                stuck,
                silences,
                new OutputSettings(recovery, updatingReceivers, incidentReceivers, Map.of()));
    }

    /** With receivers that only take messages, and the default of all else. */
    public MonitorSettings(SessionSettings session, Set<String> receivers) {
        this(
                session,
                new Recipients(receivers),
                TelemetrySettings.TIMING_WINDOW,
                Map.of(),
                SilenceIndex.NONE,
                Map.of(),
                Set.of(),
                Set.of());
    }

    /** The same with other silences. */
    public MonitorSettings with(SilenceIndex other) {
        return new MonitorSettings(session, recipients, timingWindow, stuck, other, outputs);
    }

    /** The same with other receivers and recovery actions. */
    MonitorSettings with(Recipients others, OutputSettings changed) {
        return new MonitorSettings(session, others, timingWindow, stuck, silences, changed);
    }

    /** The names of the configured receivers. */
    public Set<String> receivers() {
        return recipients.receivers();
    }

    /** The recovery actions of the configuration, by name. */
    public Map<String, RecoveryAction> recovery() {
        return outputs.recovery();
    }

    String cluster() {
        return session.cluster();
    }
}

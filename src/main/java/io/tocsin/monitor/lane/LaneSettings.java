package io.tocsin.monitor.lane;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.labels.LabelMapping;
import io.tocsin.model.Topology;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.SilenceIndex;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The settings that all lanes of a member share.
 *
 * @param rules the rules in force at the start
 * @param telemetry limits and times to live
 * @param staleAfter how long readings, sources and the alerts on them stay without new telemetry
 * @param topologies the configured topologies by cluster
 * @param recipients the configured receivers, and the names that lead to them at present; another object after each change
 * @param seriesLimit limits the series of all lanes together
 * @param zone the time zone in which rules ask for the time of day
 * @param outputs the kinds of the receivers and the recovery actions at present; they change before the recipients do
 * @param mapping how the labels of other systems name clusters and nodes
 * @param hold the receivers that go with the former rules while a reload changes both
 */
public record LaneSettings(
        RuleSet rules,
        TelemetrySettings telemetry,
        Duration staleAfter,
        Map<String, Topology> topologies,
        Supplier<Recipients> recipients,
        SeriesLimit seriesLimit,
        ZoneId zone,
        Supplier<OutputSettings> outputs,
        LabelMapping mapping,
        ReceiverHold hold) {
    public LaneSettings {
        topologies = Map.copyOf(topologies);
    }

    /** The time zone of the rules at present, which a reload may have changed. */
    @Override
    public ZoneId zone() {
        return recipients.get().settings().rulesZone(zone);
    }

    /** The names of the configured receivers. */
    public Set<String> receivers() {
        return recipients.get().receivers();
    }

    /** The receivers and recovery actions for a monitor that runs some rules. */
    ReceiverHold.Receivers receiversUnder(RuleSet running) {
        // in this order, so that the kind of each receiver is known
        return hold.under(running, new ReceiverHold.Receivers(recipients.get(), outputs.get()));
    }

    /** The same for one lane, with its current rules and its share of the series limit. */
    LaneSettings forLane(RuleSet current, SeriesLimit share) {
        return new LaneSettings(
                current, telemetry, staleAfter, topologies, recipients, share, zone, outputs, mapping, hold);
    }

    /** The settings of one monitor; {@code stuckRules} are disabled, each with the reason. */
    MonitorSettings forCluster(String cluster, Map<String, String> stuckRules, SilenceIndex silences) {
        ReceiverHold.Receivers receivers = receiversUnder(rules);
        return new MonitorSettings(
                new SessionSettings(
                        cluster,
                        topologies.get(cluster),
                        telemetry.defaultTtl(),
                        staleAfter,
                        seriesLimit,
                        zone(),
                        telemetry.transientNodes()),
                receivers.recipients(),
                telemetry.timingWindow(),
                stuckRules,
                silences,
                receivers.outputs());
    }
}

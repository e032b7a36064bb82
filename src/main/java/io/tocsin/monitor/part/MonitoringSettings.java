package io.tocsin.monitor.part;

import io.tocsin.evaluate.RulesSettings;
import io.tocsin.labels.LabelMapping;
import io.tocsin.model.Topology;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.silence.MaintenanceSettings;
import java.util.List;

/**
 * The sections of the configuration that {@link MonitorPart} reads. A reload changes only the maintenance windows.
 *
 * @param telemetry limits, times to live, and where telemetry is recorded
 * @param rules how rules are run
 * @param clusters the configured topologies
 * @param mapping how the labels of other systems name clusters and nodes
 * @param maintenance the recurring maintenance windows
 */
public record MonitoringSettings(
        TelemetrySettings telemetry,
        RulesSettings rules,
        List<Topology> clusters,
        LabelMapping mapping,
        List<MaintenanceSettings> maintenance) {}

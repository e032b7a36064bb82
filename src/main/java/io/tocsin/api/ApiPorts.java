package io.tocsin.api;

import io.tocsin.monitor.port.MonitorPorts;
import io.tocsin.notify.NotifyPorts;
import io.tocsin.oncall.service.OnCallPorts;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.replay.Replays;

/**
 * The parts of a member that the API calls. {@link ApiVerticle} gives each group of routes the ports that it needs.
 *
 * @param monitor alerts, clusters and silences
 * @param onCall people and rotas
 * @param notifiers receivers, and what people answer at their services
 * @param targets the scraped targets, as {@code {targets: [...], problems: [{job, problem}]}}
 * @param rules reloads; not served if the rules were given compiled
 * @param replays what the recordings say of the past
 */
public record ApiPorts(
        MonitorPorts monitor,
        OnCallPorts onCall,
        NotifyPorts notifiers,
        Port<StatusReport> targets,
        Port<RuleReloads> rules,
        Port<Replays> replays) {}

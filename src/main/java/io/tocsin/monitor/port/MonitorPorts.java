package io.tocsin.monitor.port;

import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.platform.clock.TimerClock;

/**
 * The ports that the monitors of a member serve. Only the code that wires the parts
 * sees this record; a verticle takes the single ports or interfaces that it uses.
 *
 * @param commands commands for alerts and clusters
 * @param queries questions about the present state
 * @param silences creating, listing and expiring silences
 * @param members {@code {member, minority, members: [...], strangers: [...]}}
 */
public record MonitorPorts(
        Port<Commands> commands, Port<Queries> queries, Port<SilenceRequests> silences, Port<StatusReport> members) {
    /**
     * Creates ports that are not served yet.
     *
     * @param clock ends the calls that take too long
     */
    public MonitorPorts(TimerClock clock) {
        this(
                new Port<>(Commands.class, clock),
                new Port<>(Queries.class, clock),
                new Port<>(SilenceRequests.class, clock),
                new Port<>(StatusReport.class, clock));
    }
}

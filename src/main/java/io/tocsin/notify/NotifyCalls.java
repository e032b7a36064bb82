package io.tocsin.notify;

import io.tocsin.monitor.port.MonitorPorts;
import io.tocsin.oncall.service.OnCallPorts;

/**
 * The ports that the notifiers serve or call.
 *
 * @param own those between the notifiers and the API
 * @param monitor alerts and silences
 * @param people people, their contact methods, and test messages
 */
public record NotifyCalls(NotifyPorts own, MonitorPorts monitor, OnCallPorts people) {}

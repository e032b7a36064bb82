package io.tocsin.notify;

import io.tocsin.monitor.port.MonitorPorts;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.service.OnCallPorts;
import java.util.function.Supplier;

/**
 * The ports that the notifiers serve or call.
 *
 * @param own those between the notifiers and the API
 * @param monitor alerts and silences
 * @param people people, their contact methods, and test messages
 * @param onCall who is on call, as this member knows it
 */
public record NotifyCalls(NotifyPorts own, MonitorPorts monitor, OnCallPorts people, Supplier<Recipients> onCall) {}

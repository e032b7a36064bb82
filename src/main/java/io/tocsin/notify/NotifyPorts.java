package io.tocsin.notify;

import io.tocsin.notify.phone.PhoneCallbacks;
import io.tocsin.notify.webpush.PushDevices;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.platform.clock.TimerClock;

/**
 * The ports between the notifiers and the API. Only the code that wires the parts
 * sees this record; a verticle takes the single ports or interfaces that it uses.
 *
 * @param slack clicks in Slack, served if a receiver takes them
 * @param pagerDuty PagerDuty's webhooks, served if a receiver takes them
 * @param phone callbacks of calls and SMS, served if they can be answered
 * @param answers what people answered at a service; the API serves this port, as it knows the accounts
 * @param receivers {@code {receivers: [...]}}, how deliveries to each go
 * @param pushDevices the devices that get push notifications
 */
public record NotifyPorts(
        Port<Callback> slack,
        Port<Callback> pagerDuty,
        Port<PhoneCallbacks> phone,
        Port<ReceiverAnswers> answers,
        Port<StatusReport> receivers,
        Port<PushDevices> pushDevices) {
    /**
     * Creates ports that are not served yet.
     *
     * @param clock ends the calls that take too long
     */
    public NotifyPorts(TimerClock clock) {
        this(
                new Port<>(Callback.class, clock),
                new Port<>(Callback.class, clock),
                new Port<>(PhoneCallbacks.class, clock),
                new Port<>(ReceiverAnswers.class, clock),
                new Port<>(StatusReport.class, clock),
                new Port<>(PushDevices.class, clock));
    }
}

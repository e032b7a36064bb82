/**
 * Delivers notifications from the outbox to receivers: in order for each alert, within the receiver's rate, with retries, and with
 * a reason when one is given up. It knows no kind of receiver. Each kind has a package below this one, and {@code notify.part} runs
 * the kinds that it is given.
 *
 * <p>This package may not import {@code api} or {@code config}. It delivers what was decided, so it may not import
 * {@code monitor.plan} either.
 *
 * <p>To add a kind:
 *
 * <ol>
 *   <li>Write its settings record, its {@link io.tocsin.notify.Receiver} and its {@link io.tocsin.notify.ReceiverType} in a new
 *       package, and declare its keys in the file that {@link io.tocsin.notify.ReceiverKind#keys} names. A service that reaches people
 *       directly is a {@link io.tocsin.notify.WayService} instead.
 *   <li>If the service reports back, give the kind a {@link io.tocsin.notify.CallbackRoute}, and a {@link
 *       io.tocsin.notify.RunningKind} whose verticle serves it. State goes into documents of its own {@link
 *       io.tocsin.store.DocumentKind}; {@link io.tocsin.notify.KindContext} has the store.
 *   <li>Add the kind to the list in {@code config/Kinds.java}.
 * </ol>
 *
 * <p>{@code docs/development/write-a-receiver.md} has an example.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Receiver} is what a kind of receiver implements, and {@link io.tocsin.notify.dispatch.DispatchVerticle} sends what is due to one
 *       receiver.
 *   <li>{@link io.tocsin.notify.dispatch.DeliveryDecision} decides whether a failed delivery is repeated or given up, and {@link io.tocsin.notify.dispatch.Backoff} how
 *       long the next attempt waits.
 *   <li>{@link io.tocsin.notify.dispatch.DeliveryThrottle}, {@link io.tocsin.notify.dispatch.CircuitBreaker} and {@link io.tocsin.notify.dispatch.DailyQuota} limit the rate, the failures and the
 *       daily number of a receiver.
 *   <li>{@link io.tocsin.notify.dispatch.GroupDelivery} collects the alerts of a group for a webhook that gets them as from Alertmanager.
 *   <li>{@link NotificationText} has the titles and lines that all receivers share, and the subject of a mail.
 *       {@link MessageLinks} has the links.
 *   <li>{@link Answer} lists the responses that people can give, with their captions.
 *   <li>{@link TargetsByLabel} puts a label into the target of a receiver.
 *   <li>{@link WebhookClient} has the time limits and statuses of all HTTP receivers.
 *   <li>{@link io.tocsin.notify.dispatch.TestMessageVerticle} sends test messages, and {@link io.tocsin.notify.dispatch.DispatchMeters} exports the metrics of deliveries.
 * </ul>
 */
package io.tocsin.notify;

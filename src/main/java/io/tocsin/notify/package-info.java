/**
 * Delivers notifications from the outbox to receivers: in order for each alert, within the receiver's rate, with retries, and with
 * a reason when one is given up. It knows no kind of receiver. Each kind has a package below this one, and {@code notify.part} runs
 * the kinds that it is given.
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
 */
package io.tocsin.notify;

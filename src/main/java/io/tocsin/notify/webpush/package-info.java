/**
 * Web Push (RFC 8030, 8291 and 8292): keeps the devices of people, and sends them encrypted notifications through the push
 * services of their browsers. Imports no other kind of receiver.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link PushComposer} words a push notification, and {@code app/service-worker.js} shows it on the device.
 * </ul>
 */
package io.tocsin.notify.webpush;

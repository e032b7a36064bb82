/**
 * The receiver {@code bus}, which sends each notification as a request to a user's verticle. This package imports no other kind of
 * receiver.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link BusReceiver} writes the JSON of a notification, sends it, and judges the reply.
 * </ul>
 */
package io.tocsin.notify.bus;

/**
 * The receiver {@code log}, which writes each change of an alert to the log. This package imports no other kind of
 * receiver.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link LogReceiver} writes the line of an alert. The layout of the log is in {@code platform/log/}.
 * </ul>
 */
package io.tocsin.notify.log;

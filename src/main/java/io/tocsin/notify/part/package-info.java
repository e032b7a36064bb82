/**
 * Starts, reconfigures and stops the notifiers, for the kinds of receiver that it is given, and shows previews without an
 * appliance. It imports no kind of receiver, and nothing else in {@code notify} imports it.
 */
package io.tocsin.notify.part;

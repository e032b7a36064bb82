/**
 * A dead man's switch. {@link WatchdogVerticle} reports to an external service, at an interval, that the appliance
 * works from end to end. This package imports no kind of receiver.
 */
package io.tocsin.notify.watchdog;

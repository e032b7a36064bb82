/**
 * Reports how deliveries to receivers and contact methods go, as readings that rules judge like any others. This
 * package imports no kind of receiver.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link ReceiverChecks} leads to the alerts about receivers, contact methods and people who cannot be reached.
 *   <li>{@link FaultAttribution} decides whether the person or the service has failed, and {@link FailureMarks} marks
 *       the contact method.
 * </ul>
 */
package io.tocsin.notify.health;

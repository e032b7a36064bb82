/**
 * The receiver {@code pagerduty}, which sends to the Events API v2 and takes what people respond there. This package
 * imports no other kind of receiver.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link PagerDutyEvent} writes an event, and {@link PagerDutyReceiver} sends it.
 *   <li>{@link PagerDutyAnswerVerticle} takes what people respond at PagerDuty.
 * </ul>
 */
package io.tocsin.notify.pagerduty;

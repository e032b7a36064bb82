/**
 * Lets {@link io.tocsin.monitor.paging.Pager} page for a simulated monitor, so that the same night can be played on both cores. The monitor
 * opens the alerts, finds their links and applies the silences. Its own notifications are discarded, and it gets no acknowledgement.
 *
 * <p>Three things stand in for what the pager lacks. It lives through a restart, as it has no stored form. The default escalation is written
 * here as steps, and is not concluded by rules. Messages do not pass the outbox.
 */
package io.tocsin.monitor.trial;

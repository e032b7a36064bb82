package io.tocsin.config.reload;

import io.tocsin.notify.ReceiverSettings;

/**
 * A receiver that is no longer configured, and that open alerts may still have to leave.
 *
 * @param sendsWith its own settings during the hour after a reload has removed it; later, or after a restart, those of the
 *     configured receiver with the same key; null if there is none
 * @param keepsIncidents whether incidents may be open there
 * @param personal whether it notified a person who can be on call
 */
record GoneReceiver(ReceiverSettings sendsWith, boolean keepsIncidents, boolean personal) {}

/**
 * Decides what a receiver must still be told, from its queued notifications. No SQL, no threads and no clock.
 */
package io.tocsin.store.outbox;

/**
 * Accepts telemetry over the event bus from any Vert.x application of the cluster. It imports no other source.
 */
package io.tocsin.collect.bus;

/**
 * Answers queries of the API from the cluster monitors of a lane: nodes, charts, health, and why a rule does not fire.
 * Changes nothing. Must not import the other packages of {@code owner}.
 */
package io.tocsin.monitor.query;

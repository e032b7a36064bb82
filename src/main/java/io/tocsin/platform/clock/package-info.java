/**
 * The clock and the timers of a part as one argument, so that a test sets both, and rates over time. Knows no other package of
 * Tocsin.
 */
package io.tocsin.platform.clock;

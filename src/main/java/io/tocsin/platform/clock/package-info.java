/**
 * Gives a part its clock and timers as one argument, {@link TimerClock}, so that a test sets both. {@link TokenBucket}
 * limits a rate. This package may import no other package of Tocsin.
 */
package io.tocsin.platform.clock;

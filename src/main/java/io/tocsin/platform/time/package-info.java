/**
 * Reads and writes times for people. {@link TimeParser} reads those that they type, {@link WeekTime} weekdays and times
 * of day, and {@link TimeText} writes times in messages. This package has no clock, and may import only {@code model}.
 */
package io.tocsin.platform.time;

package io.tocsin.scenario;

import io.tocsin.model.Text;
import java.time.Duration;

/**
 * What happened at one time of a case.
 *
 * @param at after the beginning of the case
 * @param what one word: telemetry, a change of an alert such as fired, notified, ack, resolve, restart, expect or failed
 * @param text one line without control characters
 * @param line the line of the scenario file with this action; 0 for an effect
 */
public record TimelineEvent(Duration at, String what, String text, int line) {
    @Override
    public String toString() {
        return String.format("%9s  %-12s %s", Text.duration(at), what, text).stripTrailing();
    }
}

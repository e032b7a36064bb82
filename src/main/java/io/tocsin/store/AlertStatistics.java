package io.tocsin.store;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Statistics of alerts that fired.
 *
 * @param fired their number
 * @param resolved how many of them are resolved
 * @param meanAckSeconds mean time from firing to the first acknowledgement; null if none was acknowledged
 * @param meanResolveSeconds mean time from firing to resolution; null if none resolved
 */
public record AlertStatistics(long fired, long resolved, Double meanAckSeconds, Double meanResolveSeconds) {
    /** The names of some statistics, those with the most alerts first. */
    public static List<String> mostFiredFirst(Map<String, AlertStatistics> byName) {
        return byName.keySet().stream()
                .sorted(Comparator.<String>comparingLong(name -> -byName.get(name).fired)
                        .thenComparing(name -> name))
                .toList();
    }

    /** The sums that the means are computed from. */
    static final class Sums {
        private long fired;
        private long acknowledged;
        private double ackMicros;
        private long resolved;
        private double resolveMicros;

        void add(long alerts, long acknowledged, double ackMicros, long resolved, double resolveMicros) {
            this.fired += alerts;
            this.acknowledged += acknowledged;
            this.ackMicros += ackMicros;
            this.resolved += resolved;
            this.resolveMicros += resolveMicros;
        }

        /** Adds one alert; null if it was not acknowledged or resolved. */
        void add(long firedAt, Long acknowledgedAt, Long resolvedAt) {
            add(
                    1,
                    acknowledgedAt == null ? 0 : 1,
                    acknowledgedAt == null ? 0 : acknowledgedAt - firedAt,
                    resolvedAt == null ? 0 : 1,
                    resolvedAt == null ? 0 : resolvedAt - firedAt);
        }

        AlertStatistics statistics() {
            return new AlertStatistics(fired, resolved, mean(ackMicros, acknowledged), mean(resolveMicros, resolved));
        }

        private static Double mean(double micros, long count) {
            return count == 0 ? null : micros / count / 1e6;
        }
    }
}

package io.tocsin.sources;

import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.DebugTrace;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.PerformanceAnalysis;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Source;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.ThroughputMetric;
import java.util.Collection;
import java.util.Map;

/**
 * Estimates what readings take in memory, for a {@link HeapBudget}. The estimate of an ordinary series is low, as series share their
 * labels, and that of long texts is high, as they are copied when they are stored. Meant for Tocsin itself, as any version may change
 * it.
 */
public final class HeapEstimate {
    /** A series that no rule reads. */
    public static final int SERIES = 250;

    /** A series that is a fact, or a window. */
    public static final int FACT = 1500;

    /** A series with the alert that it raises. */
    private static final int ALERT = 4000;

    /** The {@link #text} of a container in Kubernetes is below it. */
    private static final int ORDINARY_TEXT = 3000;

    /** What a text or another value takes beside its characters. */
    private static final int VALUE = 20;

    private HeapEstimate() {}

    /** The bytes that the series of a reading takes. */
    public static long of(Reading reading) {
        return reading instanceof ExternalAlert
                ? ALERT + 2 * text(reading)
                : (reading instanceof Metric ? SERIES : FACT) + 2 * Math.max(0, text(reading) - ORDINARY_TEXT);
    }

    /** Whether a message has no other text than its name and labels. */
    public static boolean isFigure(Telemetry message) {
        return message instanceof Metric
                || message instanceof ResourceUsage
                || message instanceof LatencyMetric
                || message instanceof ThroughputMetric;
    }

    /** About the characters of a message beyond those of an ordinary one. For most it takes no more than a look at the key. */
    public static long excess(Telemetry message) {
        Head head = message.head();
        boolean isShort = isFigure(message)
                && head.key().length() < ORDINARY_TEXT / 3
                && head.infoLabels().size() <= 8;
        return isShort ? 0 : Math.max(0, text(message) - ORDINARY_TEXT);
    }

    /** About the characters of a message, of a source, or of a value as JSON has them. */
    public static long text(Object value) {
        if (value instanceof String text) {
            return VALUE + text.length();
        }
        if (value instanceof Telemetry message) {
            return text(message.head().key()) + text(message.labels()) + content(message);
        }
        if (value instanceof Source source) {
            return text(source.labels());
        }
        long sum = VALUE;
        if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                sum += text(entry.getKey()) + text(entry.getValue());
            }
        } else if (value instanceof Collection<?> items) {
            for (Object item : items) {
                sum += text(item);
            }
        }
        return sum;
    }

    private static long content(Telemetry message) {
        if (message instanceof ExternalAlert alert) {
            return text(alert.message())
                    + text(alert.context())
                    + text(alert.posting() == null ? null : alert.posting().annotations());
        } else if (message instanceof HealthCheck check) {
            return text(check.details()) + text(check.error());
        } else if (message instanceof ComponentHealth health) {
            return text(health.details());
        } else if (message instanceof ClusterHealth health) {
            return text(health.degradedNodes()) + text(health.unhealthyNodes());
        } else if (message instanceof PerformanceAnalysis analysis) {
            return text(analysis.results());
        } else if (message instanceof DebugTrace trace) {
            return text(trace.data());
        }
        return message instanceof SystemState state ? text(state.stateData()) : 0;
    }
}

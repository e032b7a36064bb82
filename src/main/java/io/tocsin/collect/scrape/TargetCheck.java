package io.tocsin.collect.scrape;

import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Connection;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.TargetLabels;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Makes the health check that says whether a target answers, and what that proves about its node. Not thread-safe. */
final class TargetCheck {
    private final MappingSettings mapping;
    private final ScrapeSettings job;
    private final ScrapeTarget target;
    private boolean sharesNode;

    /** Whether it runs on its node, as far as is known: other exporters may run elsewhere. */
    private boolean isOnNode;

    TargetCheck(MappingSettings mapping, ScrapeSettings job, ScrapeTarget target) {
        this.mapping = mapping;
        this.job = job;
        this.target = target;
        this.isOnNode = target.address().host().equals(target.node())
                || ExporterSettings.PORTS_OF_HOST.contains(target.address().port());
    }

    /** Says whether another target of the job reports about the same node. */
    void sharesNode(boolean shares) {
        sharesNode = shares;
    }

    /** @param error null if it has passed */
    HealthCheck of(CheckResult result, double tookMs, Map<String, Object> details, String error, Instant now) {
        Map<String, String> labels = new HashMap<>(target.labels());
        mapping.node().forEach(label -> labels.remove(label, target.node()));
        mapping.cluster().forEach(label -> labels.remove(label, target.cluster()));
        Set<String> information = new HashSet<>(labels.keySet());
        if (sharesNode) {
            information.removeAll(ScrapeTarget.IDENTITY);
        }
        information.remove(ScrapeTarget.PROBED_BY);
        Head head = new Head(target.cluster(), target.node(), now, now, labels, job.ttl(), true, null, information);
        String shown = error == null ? null : target.address().shown() + ": " + error;
        return new HealthCheck(head, job.job(), result, tookMs, details, shown);
    }

    /**
     * The details of a check that tell of the node.
     *
     * @param connection how far a scrape got that has heard nothing; else null
     * @param describesHost see {@link PageReader#describesHost}
     */
    Map<String, Object> evidence(CheckResult result, Connection connection, boolean describesHost) {
        Map<String, Object> details = new LinkedHashMap<>();
        if (target.isProbed() && result != CheckResult.PASS) {
            details.put(HealthCheck.CONNECTION, Connection.UNKNOWN.wire());
        } else if (connection != null) {
            isOnNode |= describesHost;
            details.put(HealthCheck.CONNECTION, (isOnNode ? connection : Connection.UNKNOWN).wire());
        }
        if (result == CheckResult.PASS && describesHost && job.every().compareTo(ExporterSettings.PROOF_EVERY) <= 0) {
            details.put(HealthCheck.ANSWERED_BY_NODE, true);
        }
        return details;
    }

    /** The message that announces the labels of the target, given its check. */
    Telemetry labels(HealthCheck check, MetricsMapper mapper) {
        Head head = Head.of(target.cluster(), target.node(), check.receivedAt(), null);
        return new TargetLabels(
                        head.labelled(check.labels()),
                        job.job(),
                        target.address().shown(),
                        sharesNode,
                        job.honorLabels(),
                        mapper.infoLabels(),
                        mapper.computedNames())
                .message();
    }
}

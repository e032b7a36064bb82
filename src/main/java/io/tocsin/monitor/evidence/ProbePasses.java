package io.tocsin.monitor.evidence;

import io.tocsin.display.EffectsText;
import io.tocsin.evaluate.FactLookup;
import io.tocsin.model.Alert;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Rules;
import io.tocsin.model.Source;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Remembers when each probe last passed. A site that still worked two minutes after a disk had filled does not fail because of that disk.
 * Nothing is stored, so after a restart a probe counts as not having passed.
 */
public final class ProbePasses {
    /** Beyond so many, the probes that have not passed for longest are forgotten. */
    private static final int MOST = 50_000;

    private static final String BLACKBOX = "probe_success";

    private final Map<String, Instant> checks = BoundedMap.lastUsed(MOST);
    private final Map<String, Instant> subjects = BoundedMap.lastUsed(MOST);
    private final FactLookup lookup;

    /** For the readings of one cluster. */
    public ProbePasses(FactLookup lookup) {
        this.lookup = lookup;
    }

    /** Takes note of a reading that has just arrived. */
    public void note(Reading reading, Instant now) {
        if (reading instanceof HealthCheck check && check.result() == CheckResult.PASS) {
            checks.put(Source.name(check.node(), check.checkName()), now);
        } else if (reading instanceof ComponentHealth health && health.status() == HealthStatus.HEALTHY
                || reading instanceof Metric metric && metric.name().equals(BLACKBOX) && metric.value() == 1) {
            subjects.put(reading.subject(), now);
        }
    }

    /** When the probe behind an alert last passed; null if that is unknown, or the alert is about no probe. */
    public Instant lastPass(StoredAlert life) {
        Alert alert = life.alert();
        if (!EffectsText.isAboutAProbe(alert) || alert.node() == null) {
            return null;
        }
        // a component stays healthy during the first failures of its check, so the check knows better
        return checkNames(life)
                .map(name -> checks.get(Source.name(alert.node(), name)))
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(subjects.get(alert.subject()));
    }

    private Stream<String> checkNames(StoredAlert life) {
        return AlertEvidence.facts(life).stream()
                .flatMap(fact ->
                        fact instanceof Source source ? lookup.hearingNothing(source.node()).stream() : Stream.of(fact))
                .map(fact -> fact instanceof HealthCheck check
                        ? check.checkName()
                        : fact instanceof ComponentHealth health ? Rules.text(health.details(), "check") : "")
                .filter(name -> !name.isEmpty());
    }
}

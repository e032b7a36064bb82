package io.tocsin.collect.probe;

import io.tocsin.labels.LabelSets;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The health of the components that this process probes. A component has one health, the worst that any of its probes
 * found. Shared by all probes; thread-safe.
 *
 * <p>A passed check means healthy, a failed one degraded, the third failure in a row unhealthy: a restart of the
 * component should not page anybody. A component that cannot be reached takes one failure more.
 *
 * <p>After a start, nothing tells a first failure from the hundredth, and "degraded" would resolve the alert on a component that
 * is still unhealthy. A component therefore has no health until it is unhealthy, or each of its probes has passed once.
 */
public final class ComponentHealthState {
    private static final int UNHEALTHY_AFTER = 3;

    private record Component(String cluster, String node, String component) {}

    private record Check(
            HealthStatus status,
            int failures,
            String error,
            Object connection,
            Map<String, Object> page,
            double tookMs,
            Duration ttl,
            Map<String, String> labels) {}

    private final Map<Component, Map<String, Check>> components = new HashMap<>();

    /** The probes of each component that have neither passed nor made it unhealthy since they were configured. */
    private final Map<Component, Set<String>> undecided = new HashMap<>();

    /** Takes the probes that run from now on, before they start. One that stays with its component keeps its count of failures. */
    public synchronized void configure(List<ProbeSettings> probes) {
        Map<Component, Set<String>> names = new HashMap<>();
        probes.stream()
                .filter(probe -> !(probe.target() instanceof ProbeSettings.Nagios))
                .forEach(probe -> names.computeIfAbsent(key(probe), any -> new HashSet<>())
                        .add(probe.name()));
        components.keySet().retainAll(names.keySet());
        undecided.keySet().retainAll(names.keySet());
        names.forEach((component, present) -> {
            Set<String> known = components
                    .computeIfAbsent(component, any -> new TreeMap<>())
                    .keySet();
            Set<String> waiting = undecided.computeIfAbsent(component, any -> new HashSet<>());
            known.retainAll(present);
            waiting.retainAll(present);
            present.stream().filter(name -> !known.contains(name)).forEach(waiting::add);
        });
    }

    /** Adds a probe's result and returns the health of its component; null while that is unknown. */
    synchronized ComponentHealth update(
            ProbeSettings probe, ProbeResult answer, double tookMs, Duration ttl, Instant now) {
        var checks = components.computeIfAbsent(key(probe), key -> new TreeMap<>());
        Check last = checks.get(probe.name());
        int failures = answer.result() == CheckResult.PASS ? 0 : last == null ? 1 : last.failures + 1;
        // by then the node is known to be down, which is one alert and not one for each component
        Object connection = answer.details().get(HealthCheck.CONNECTION);
        HealthStatus status = failures == 0
                ? HealthStatus.HEALTHY
                : failures < UNHEALTHY_AFTER + (connection == null ? 0 : 1)
                        ? HealthStatus.DEGRADED
                        : HealthStatus.UNHEALTHY;
        checks.put(
                probe.name(),
                new Check(
                        status,
                        failures,
                        answer.error(),
                        connection,
                        failedPage(probe, answer),
                        tookMs,
                        ttl,
                        probe.labels()));
        Set<String> waiting = undecided.computeIfAbsent(key(probe), any -> new HashSet<>());
        if (status != HealthStatus.DEGRADED) {
            waiting.remove(probe.name());
        }
        return current(probe, now);
    }

    /** The health of a probe's component by the latest results; null while that is unknown, or the probe has none. */
    synchronized ComponentHealth current(ProbeSettings probe, Instant now) {
        Map<String, Check> checks = components.getOrDefault(key(probe), Map.of());
        if (!checks.containsKey(probe.name())) {
            return null;
        }
        ComponentHealth health = health(probe, checks, now);
        return undecided.getOrDefault(key(probe), Set.of()).isEmpty() || health.status() == HealthStatus.UNHEALTHY
                ? health
                : null;
    }

    /** Removes a probe that cannot run; its last result no longer counts. */
    synchronized void forget(ProbeSettings probe) {
        undecided.getOrDefault(key(probe), new HashSet<>()).remove(probe.name());
        var checks = components.get(key(probe));
        if (checks != null && checks.remove(probe.name()) != null && checks.isEmpty()) {
            components.remove(key(probe));
        }
    }

    private static ComponentHealth health(ProbeSettings probe, Map<String, Check> checks, Instant now) {
        String name = probe.name();
        Check worst = checks.get(name);
        // the slowest probe decides the time to live, or the health would become stale between its checks
        Duration ttl = worst.ttl;
        for (var other : checks.entrySet()) {
            if (other.getValue().status.compareTo(worst.status) > 0) {
                name = other.getKey();
                worst = other.getValue();
            }
            ttl = other.getValue().ttl.compareTo(ttl) > 0 ? other.getValue().ttl : ttl;
        }
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("check", name);
        details.put("response_time_ms", worst.tookMs);
        if (worst.error != null) {
            details.put("error", worst.error);
        }
        details.putAll(worst.page);
        if (worst.connection != null) {
            details.put(HealthCheck.CONNECTION, worst.connection);
        }
        Map<String, String> labels =
                LabelSets.agreed(checks.values().stream().map(Check::labels).toList());
        Head head = Head.of(probe.cluster(), probe.node(), now, ttl).describedBy(labels);
        return new ComponentHealth(head, probe.component(), worst.status, details, now);
    }

    /** What rules need to word the failure of a page and to choose its runbook; empty for a pass, and for other probes. */
    private static Map<String, Object> failedPage(ProbeSettings probe, ProbeResult answer) {
        Map<String, Object> found = answer.details();
        if (answer.result() == CheckResult.PASS
                || !(probe.target() instanceof ProbeSettings.Http http)
                || !found.containsKey("url")) {
            return Map.of();
        }
        int status = found.get("status") instanceof Number number ? number.intValue() : 0;
        boolean isError = status >= 400 && status != http.status();
        String otherwise = answer.result() == CheckResult.TIMEOUT ? "timeout" : status == 0 ? "connection" : "content";
        Map<String, Object> page =
                new TreeMap<>(Map.of("url", found.get("url"), "failure", isError ? "status" : otherwise));
        // otherwise the status may be that of another address
        if (isError && !found.containsKey(HttpProbe.REDIRECTED_TO) && !found.containsKey("proxy")) {
            page.put("status", status);
        }
        return page;
    }

    private static Component key(ProbeSettings probe) {
        return new Component(probe.cluster(), probe.node(), probe.component());
    }
}

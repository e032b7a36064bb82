package io.tocsin.monitor.readings;

import io.tocsin.model.Alert;
import io.tocsin.model.Finding;
import io.tocsin.model.Symptom;
import io.tocsin.model.Text;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tocsin's own findings about the clocks of nodes. Three or more clocks that are wrong by the same are one finding, as the
 * clock that differs may be Tocsin's. It is Tocsin's if it has jumped by as much and at least half of the nodes differ.
 */
public final class ClockFindings {

    private static final String OFFSET = "behind_seconds";
    private static final String NODES = "nodes";
    private static final String JUMPS = "tocsin_jumped_seconds";
    private static final int MIN_NODES = 3;
    private static final int MAX_NAMES = 50;
    private static final Duration SAME = Duration.ofMinutes(1);

    private ClockFindings() {}

    /**
     * The findings about some clocks of a monitored cluster.
     *
     * @param wrong by node, how far its clock is behind; negative if it is ahead
     * @param nodes how many nodes there are
     * @param jumps how far Tocsin's own clock has jumped in sum; negative for back
     */
    static List<ActiveFinding> of(String cluster, Map<String, Duration> wrong, int nodes, Duration jumps) {
        List<Duration> sorted = wrong.values().stream().sorted().toList();
        Duration median = sorted.isEmpty() ? Duration.ZERO : sorted.get(sorted.size() / 2);
        Map<String, Duration> alike = new TreeMap<>(wrong);
        alike.values().removeIf(one -> one.minus(median).abs().compareTo(SAME) > 0);
        List<ActiveFinding> findings = new ArrayList<>();
        boolean own = !jumps.isZero()
                && !alike.isEmpty()
                && median.minus(jumps).abs().compareTo(SAME) <= 0
                && 2 * alike.size() >= nodes;
        boolean together = own || alike.size() >= MIN_NODES;
        if (together) {
            findings.add(several(cluster, List.copyOf(alike.keySet()), median, own ? jumps : null));
        }
        wrong.forEach((node, behind) -> {
            if (!together || !alike.containsKey(node)) {
                findings.add(one(cluster, node, behind));
            }
        });
        return findings;
    }

    private static ActiveFinding one(String cluster, String node, Duration behind) {
        String whose = node.isEmpty() ? "a sender without a node" : node;
        Finding finding = node.isEmpty()
                ? Finding.ofCluster(InternalFindings.CLOCK_NODE, cluster)
                : Finding.of(InternalFindings.CLOCK_NODE, node);
        return standing(
                finding.warning("the clock of " + whose + " is " + text(behind)
                        + (behind.isNegative() ? "" : ", or its readings take that long")),
                behind);
    }

    /** {@code jumps} is null unless Tocsin's own clock is known to be the wrong one. */
    private static ActiveFinding several(String cluster, List<String> nodes, Duration behind, Duration jumps) {
        String names = Text.cut(String.join(", ", nodes), 200);
        String message = jumps == null
                ? "the clocks of " + nodes.size() + " nodes are " + text(behind)
                        + ": check the clock of Tocsin first, then theirs: " + names
                : "the clock of Tocsin's host has jumped and is " + text(behind.negated())
                        + ": set it; it differs from " + names;
        Finding finding = Finding.ofCluster(InternalFindings.CLOCK_SEVERAL, cluster)
                .warning(message)
                .context(NODES, nodes.subList(0, Math.min(nodes.size(), MAX_NAMES)));
        return standing(jumps == null ? finding : finding.context(JUMPS, jumps.toMillis() / 1000.0), behind);
    }

    private static String text(Duration behind) {
        return Text.duration(Duration.ofSeconds(behind.abs().toSeconds()))
                + (behind.isNegative() ? " ahead" : " behind");
    }

    /** The hold spares machines that resume and correct their clocks at once, and lets Tocsin's own clock be corrected. */
    private static ActiveFinding standing(Finding finding, Duration behind) {
        return new ActiveFinding(
                finding.context(OFFSET, behind.toMillis() / 1000.0)
                        .holdFor("45s")
                        .quietFor("15s")
                        .runbook("docs/runbooks/built-in/node_clock.md"),
                InternalFindings.TELEMETRY,
                List.of(),
                0);
    }

    /** How far Tocsin's own clock had jumped according to restored alerts. */
    public static Duration jumps(List<StoredAlert> restored) {
        return restored.stream()
                .filter(life -> life.alert().alertType().equals(InternalFindings.CLOCK_SEVERAL))
                .map(life -> life.alert().symptom().context().get(JUMPS))
                .filter(Number.class::isInstance)
                .map(seconds -> Duration.ofMillis(Math.round(((Number) seconds).doubleValue() * 1000)))
                .findFirst()
                .orElse(Duration.ZERO);
    }

    /** An open alert by Tocsin's clock after that has jumped; the same if it is not about clocks. */
    public static Alert afterJump(Alert alert, Duration by) {
        Symptom symptom = alert.symptom();
        if (by.isZero()
                || !InternalFindings.CLOCK_TYPES.contains(alert.alertType())
                || !(symptom.context().get(OFFSET) instanceof Number seconds)) {
            return alert;
        }
        Map<String, Object> context = new HashMap<>(symptom.context());
        context.put(OFFSET, seconds.doubleValue() + by.toMillis() / 1000.0);
        return alert.saying(symptom.withContext(context));
    }

    /** Lets an open alert about clocks go on after a restart. */
    public static void restore(Alert alert, LateReadings late, Instant now) {
        if (!InternalFindings.CLOCK_TYPES.contains(alert.alertType())
                || !(alert.symptom().context().get(OFFSET) instanceof Number seconds)) {
            return;
        }
        Duration behind = Duration.ofMillis(Math.round(seconds.doubleValue() * 1000));
        if (alert.symptom().context().get(NODES) instanceof List<?> nodes) {
            nodes.forEach(node -> late.restore(node.toString(), behind, now));
        } else {
            late.restore(alert.node() == null ? "" : alert.node(), behind, now);
        }
    }
}

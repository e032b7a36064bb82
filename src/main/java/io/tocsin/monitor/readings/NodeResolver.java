package io.tocsin.monitor.readings;

import io.tocsin.evaluate.NodeNames;
import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Alert;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Loopback;
import io.tocsin.model.Reading;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds the known node that a reading is about if it names the machine in another way: by its full or short name, an alert of a
 * monitoring system also by its address or as {@code localhost}. A name is kept in doubt, if a node or an open alert has it
 * already, and if a silence or a rule asks for it. Two names that report the same series are two machines, and a
 * new name ends no silence of a node.
 */
public final class NodeResolver {
    private static final int MAX_NAMES = 10_000;

    /** The label with the name under which a reading of another node has arrived. It distinguishes no series. */
    private static final String REPORTED_AS = "reported_as";

    private final SessionView session;
    private final Supplier<SilenceIndex> silences;

    /** By node with a short name, the full name that led to it: another one is another machine. */
    private final Map<String, String> fullNames = new HashMap<>();

    /** By a name or address that led to a node: that node, as its address is known only later after a restart. */
    private final Map<String, String> resolved = new HashMap<>();

    /** By a name under which telemetry arrives, the other node that it is about. */
    private final Map<String, String> aliases = new HashMap<>();

    /** By a name in doubt, the nodes that it may mean. */
    private final Map<String, Set<String>> doubts = new TreeMap<>();

    private boolean changed;

    public NodeResolver(SessionView session, Supplier<SilenceIndex> silences) {
        this.session = session;
        this.silences = silences;
    }

    /**
     * The same reading, about the node that it means.
     *
     * @param twoMachines called with a name that turns out to be another machine, to forget what {@link #reportedAs} it
     */
    Reading resolve(Reading reading, Instant now, Consumer<String> twoMachines) {
        if (reading.head().isQueried()) {
            return resolveResult(reading, now);
        }
        Reading resolved = reading;
        if (reading.node() != null && !session.knowsNode(reading.node())) {
            resolved = reading instanceof ExternalAlert alert && alert.repeatedBy() != null
                    ? resolveAlert(alert, now)
                    : resolveTelemetry(reading, now, twoMachines);
        }
        if (resolved instanceof HealthCheck check && check.details().get("address") instanceof String address) {
            session.sources().names().reached(check.node(), address);
        }
        return resolved;
    }

    /** An address leads to no node here: after a restart it is known only later, and the series would change their node. */
    private Reading resolveTelemetry(Reading reading, Instant now, Consumer<String> twoMachines) {
        String name = reading.node();
        Set<String> meant = session.sources().names().namedAlike(name);
        if (meant.isEmpty()) {
            aliases.remove(name);
            return reading;
        }
        String node = meant.iterator().next();
        Reading there = about(node, reading, name);
        Reading known = session.lookup().reading(there.key());
        if (meant.size() > 1
                || !NodeNames.areOne(name, fullNames.getOrDefault(node, name))
                || known != null && !name.equals(known.labels().get(REPORTED_AS))
                || !aliases.containsKey(name) && session.wouldEndSilence(there)) {
            doubt(name, meant);
            if (aliases.containsKey(name)) {
                twoMachines.accept(name);
                aliases.remove(name);
            }
            return reading;
        }
        if (!node.equals(aliases.get(name))) {
            if (aliases.size() >= MAX_NAMES || isAskedFor(reading, there, now)) {
                return reading;
            }
            aliases.put(name, node);
            remember(name, node);
        }
        return there;
    }

    /** The series of a query keeps the node with which it began, as the query knows it under one name only. */
    private Reading resolveResult(Reading result, Instant now) {
        String name = result.node();
        Reading known = knownResult(result);
        if (known != null || name == null || session.knowsNode(name)) {
            return known == null ? result : known;
        }
        Set<String> meant = session.sources().names().meant(name);
        if (meant.size() != 1 || resolved.size() >= MAX_NAMES) {
            return result;
        }
        String node = meant.iterator().next();
        Reading there = about(node, result, name);
        if (!NodeNames.areOne(name, fullNames.getOrDefault(node, name))
                || session.lookup().contains(there.key())
                || !node.equals(resolved.get(name)) && isAskedFor(result, there, now)) {
            return result;
        }
        remember(name, node);
        return there;
    }

    /** The result of a query as a reading of the series that it continues; null if there is no such series. */
    Reading knownResult(Reading result) {
        if (session.lookup().contains(result.key())) {
            return result;
        }
        String node = resolved.get(result.node());
        Reading there = node == null ? null : about(node, result, result.node());
        Reading last = there == null ? null : session.lookup().reading(there.key());
        return last != null && result.node().equals(last.labels().get(REPORTED_AS)) ? there : null;
    }

    /** The node that has the telemetry which arrives under a name. */
    String nodeOf(String name) {
        return session.knowsNode(name) ? name : aliases.getOrDefault(name, name);
    }

    /** Selects the readings that have arrived under a name, and satisfy a condition as they arrived. */
    static Predicate<Reading> reportedAs(String name, Predicate<Reading> which) {
        return reading -> name.equals(reading.labels().getOrDefault(REPORTED_AS, reading.node()))
                && which.test(name.equals(reading.node()) ? reading : about(name, reading, null));
    }

    /** A reading under the name of the node with which it has arrived. */
    static Reading asReported(Reading reading) {
        String name = reading.labels().get(REPORTED_AS);
        return name == null ? reading : about(name, reading, null);
    }

    /** Ends the doubt about the name of a node that is gone. */
    void forget(String node) {
        changed |= doubts.remove(node) != null;
    }

    private Reading resolveAlert(ExternalAlert alert, Instant now) {
        String name = alert.node();
        String host = Loopback.is(name) ? host(alert.repeatedBy()) : name;
        Set<String> meant = session.knowsNode(host)
                ? Set.of(host)
                : session.sources().names().meant(host);
        boolean open = session.lookup().contains(alert.key());
        Set<String> candidates = new TreeSet<>(meant);
        if (resolved.containsKey(host)) {
            candidates.add(resolved.get(host));
        }
        for (String node : open ? Set.<String>of() : candidates) {
            Reading other = about(node, alert, null);
            if (session.lookup().contains(other.key())) {
                return other;
            }
        }
        changed |= alert.ended() && doubts.remove(name) != null;
        if (alert.ended() || meant.isEmpty()) {
            return alert;
        }
        String node = meant.iterator().next();
        if (meant.size() > 1 || !NodeNames.areOne(host, fullNames.getOrDefault(node, host))) {
            doubt(name, meant);
            return alert;
        }
        Reading there = about(node, alert, null);
        if (open || isAskedFor(alert, there, now)) {
            return alert;
        }
        remember(host, node);
        return there;
    }

    private void doubt(String name, Set<String> nodes) {
        if (doubts.size() < MAX_NAMES) {
            Set<String> sorted = new TreeSet<>(nodes);
            changed |= !sorted.equals(doubts.put(name, sorted));
        }
    }

    private void remember(String host, String node) {
        if (resolved.size() < MAX_NAMES) {
            resolved.put(host, node);
            if (host.startsWith(node + ".")) {
                fullNames.put(node, host);
            }
        }
    }

    /** Continues with a restored alert: one about a name in doubt, or one whose other name led to its node. */
    public void restore(StoredAlert life) {
        Alert alert = life.alert();
        for (Object fact : AlertEvidence.facts(life)) {
            if (fact instanceof Reading reading && reading.labels().containsKey(REPORTED_AS)) {
                if (!reading.head().isQueried()) {
                    aliases.put(reading.labels().get(REPORTED_AS), reading.node());
                }
                remember(reading.labels().get(REPORTED_AS), reading.node());
            }
            if (fact instanceof ExternalAlert one
                    && one.repeatedBy() != null
                    && one.labels().get("instance") != null) {
                String host = host(one.labels().get("instance"));
                if (one.node() != null && !host.equals(one.node()) && !Loopback.is(host)) {
                    remember(host, one.node());
                }
            }
        }
        if (alert.alertType().equals(InternalFindings.DOUBTFUL_NODE)
                && alert.symptom().context().get("nodes") instanceof List<?> nodes
                && !nodes.isEmpty()) {
            doubt(alert.subject(), nodes.stream().map(Object::toString).collect(Collectors.toSet()));
        }
    }

    private static String host(String system) {
        return system.replaceFirst(":\\d+$", "").replaceAll("^\\[|]$", "");
    }

    /** Whether a silence, a rule or a setting asks for the name that a reading has, and not for that of the other node. */
    private boolean isAskedFor(Reading reading, Reading there, Instant now) {
        String quoted = '"' + reading.node() + '"';
        return silences.get().matchesOnly(names(reading), names(there), now)
                || session.distinguishes(reading, there.node())
                || session.rules().rules().stream().anyMatch(rule -> rule.text().contains(quoted));
    }

    private static Map<String, String> names(Reading reading) {
        return Map.of("node", reading.node(), "subject", reading.subject());
    }

    /** The same about another node; with the label {@link #REPORTED_AS} unless its value is null. */
    private static Reading about(String node, Reading reading, String reportedAs) {
        Head head = reading.head();
        Map<String, String> labels = new HashMap<>(head.labels());
        Set<String> infoLabels = new HashSet<>(head.infoLabels());
        if (reportedAs != null) {
            labels.put(REPORTED_AS, reportedAs);
            infoLabels.add(REPORTED_AS);
        }
        return reading.with(new Head(
                head.cluster(),
                node,
                head.timestamp(),
                head.receivedAt(),
                labels,
                head.ttl(),
                head.fresh(),
                null,
                infoLabels));
    }

    /** The findings about names in doubt; null if they are the same as at the last call. */
    List<ActiveFinding> drainDoubts() {
        if (!changed) {
            return null;
        }
        changed = false;
        return doubts.entrySet().stream()
                .map(one -> InternalFindings.doubtful(one.getKey(), one.getValue()))
                .toList();
    }
}

package io.tocsin.monitor.outage;

import io.tocsin.evaluate.SessionView;
import io.tocsin.labels.LabelSets;
import io.tocsin.model.Alert;
import io.tocsin.model.Outage;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Works out what an outage says from the losses of its servers: its severity, their labels, and the alerts above and below it. */
final class OutageReview {
    /** An outage rises so long before its first server does, which would otherwise be released for being more severe. */
    private static final Duration AHEAD = Duration.ofSeconds(1);

    /** It falls only after so long. If the scraped servers return just before those that report by themselves, that is no news. */
    private static final Duration FALLS_AFTER = Duration.ofMinutes(1);

    private static final int NAMED_LABELS = 3;

    private final SessionView session;
    private final NodeLosses losses;
    private final Function<String, StoredAlert> open;
    private final Supplier<Stream<String>> lostElsewhere;

    /** @param lostElsewhere gives the nodes that are lost or unreachable, and belong to no outage */
    OutageReview(
            SessionView session,
            NodeLosses losses,
            Function<String, StoredAlert> open,
            Supplier<Stream<String>> lostElsewhere) {
        this.session = session;
        this.losses = losses;
        this.open = open;
        this.lostElsewhere = lostElsewhere;
    }

    /**
     * Brings an outage up to date, and returns it as a fact.
     *
     * @param down the losses of its servers that are down
     */
    Outage run(TrackedOutage outage, List<Loss> down, Instant now) {
        outage.parts.removeIf(id -> open.apply(id) == null || outage.causesOfOthers.contains(id));
        if (outage.isOngoing()) {
            findCause(outage, down);
            findParts(outage, down);
            findSeverity(outage, down, now);
        }
        outage.answering &= down.stream().allMatch(losses::answers);
        if (outage.sharedLabels == null) {
            outage.clusterSize = Math.max(
                    outage.servers.size(),
                    Objects.requireNonNullElseGet(
                            outage.storedClusterSize, () -> session.sources().serverCount(outage.servers)));
            outage.sharedLabels = sharedLabels(outage);
        }
        return new Outage(
                outage.name,
                List.copyOf(outage.servers),
                List.copyOf(outage.down),
                outage.clusterSize,
                outage.began,
                outage.severity,
                outage.sharedLabels,
                outage.answering,
                outage.isOngoing(),
                outage.returnExpectedUntil == null,
                outage.parts.stream().sorted().toList(),
                outage.cause);
    }

    /**
     * A cause may fire after the outage, as when the last of its servers to fall silent is their router. It remains the cause while they
     * return, although it then explains fewer and fewer of them.
     */
    private void findCause(TrackedOutage outage, List<Loss> down) {
        if (outage.cause != null && open.apply(outage.cause) != null && !outage.hasGrown) {
            return;
        }
        outage.hasGrown = false;
        Map<String, Set<String>> explained = new TreeMap<>(NodeLosses.explained(down, losses::linkedCausesOf));
        outage.cause = explained.keySet().stream()
                .filter(id -> TrackedOutage.isExplained(
                        explained.get(id).size(), outage.servers.size(), outage.fewest.getAsInt()))
                .filter(id -> !isBelow(open.apply(id).alert(), outage))
                // a new cause would begin that escalation again
                .filter(id -> !outage.escalates || id.equals(outage.cause))
                .max(Comparator.comparing(id -> explained.get(id).size()))
                .orElse(null);
    }

    /** An alert that the outage stands for already does not become its cause, as that would notify people again. */
    private boolean isBelow(Alert alert, TrackedOutage outage) {
        return outage.parts.contains(alert.id())
                || session.concluded().causes(alert.id()).stream()
                        .map(open)
                        .anyMatch(cause ->
                                cause != null && cause.alert().subject().equals(outage.name));
    }

    private void findParts(TrackedOutage outage, List<Loss> down) {
        down.stream()
                .flatMap(loss -> losses.alertsOf(loss.node()))
                .flatMap(life -> session.concluded().causes(life.alert().id()).stream())
                .distinct()
                .filter(id -> !id.equals(outage.cause) && !outage.parts.contains(id))
                .map(open)
                // a response to the outage does not end the escalation of a rack that people were told of apart from it
                .filter(life -> life != null && (outage.responses.isEmpty() || !NodeLosses.isKnown(life)))
                .map(StoredAlert::alert)
                .filter(alert -> NodeLosses.isAboutAPlace(alert) && isMostlyAmong(session.nodesOf(alert), outage))
                .filter(alert -> !outage.causesOfOthers.contains(alert.id()))
                .forEach(alert -> outage.parts.add(alert.id()));
    }

    private static boolean isMostlyAmong(List<String> nodes, TrackedOutage outage) {
        return nodes.stream().filter(outage.servers::contains).count() * 2 > nodes.size();
    }

    private void findSeverity(TrackedOutage outage, List<Loss> down, Instant now) {
        Stream<StoredAlert> alerts = Stream.concat(
                down.stream()
                        .flatMap(loss -> losses.alertsOf(loss.node()))
                        .filter(life -> NodeLosses.isLoss(life.alert().alertType())),
                outage.parts.stream().map(open).filter(life -> life.tracking().clearSince() == null));
        Severity worst = Stream.concat(
                        alerts.map(life -> severitySoon(life, outage, now)),
                        down.stream().filter(Loss::suspected).map(losses::expectedSeverity))
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(Severity.INFO);
        if (outage.severity != null && worst.compareTo(outage.severity) < 0) {
            outage.milderSince = Objects.requireNonNullElse(outage.milderSince, now);
            if (outage.milderSince.plus(FALLS_AFTER).isAfter(now)) {
                outage.reviewBy(outage.milderSince.plus(FALLS_AFTER));
                return;
            }
        }
        outage.severity = worst;
        outage.milderSince = null;
    }

    /** The severity that an alert has or is about to get; null if it has none yet. Plans a review for the holds that end later. */
    private static Severity severitySoon(StoredAlert life, TrackedOutage outage, Instant now) {
        Severity worst = NodeLosses.isPresent(life) ? life.alert().severity() : null;
        for (StoredFinding because : life.because()) {
            for (LifecycleState.Hold hold : life.tracking().holds()) {
                boolean raises = hold.rule().equals(because.rule().name())
                        && hold.severity() == because.severity()
                        && (worst == null || hold.severity().compareTo(worst) > 0);
                Instant from = hold.since().plus(because.holdFor()).minus(AHEAD);
                if (raises && from.isAfter(now)) {
                    outage.reviewBy(from);
                } else if (raises) {
                    worst = hold.severity();
                }
            }
        }
        return worst;
    }

    /** The test machines of a dead hypervisor belong to no outage, but they do not speak against its label either. */
    private List<String> sharedLabels(TrackedOutage outage) {
        List<Map<String, String>> ofServers = labelsOf(outage.servers.stream());
        Map<String, String> shared = LabelSets.agreed(ofServers);
        if (shared.isEmpty()) {
            return List.of();
        }
        List<Map<String, String>> ofOthers =
                labelsOf(lostElsewhere.get().filter(node -> !outage.servers.contains(node)));
        return new TreeMap<>(shared)
                .entrySet().stream()
                        .filter(label -> {
                            int nodes = session.sources().nodesWith(label.getKey(), label.getValue());
                            return nodes < outage.clusterSize && nodes <= ofServers.size() + count(ofOthers, label);
                        })
                        .limit(NAMED_LABELS)
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .toList();
    }

    private List<Map<String, String>> labelsOf(Stream<String> nodes) {
        return nodes.filter(session::knowsNode)
                .map(node ->
                        LabelSets.agreed(Rules.given(session.sources().labels().of(node), List.of())))
                .toList();
    }

    private static long count(Collection<Map<String, String>> nodes, Map.Entry<String, String> label) {
        return nodes.stream().filter(one -> one.entrySet().contains(label)).count();
    }
}

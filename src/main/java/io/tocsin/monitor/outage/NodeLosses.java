package io.tocsin.monitor.outage;

import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Connection;
import io.tocsin.model.FailedNode;
import io.tocsin.model.Finding;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Outage;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.coverage.ResponseCoverage;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.sources.SeenSource;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.OutageResponse;
import io.tocsin.tracking.ShownAlert;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads from the alerts about a node whether it is lost, whether that counts towards an outage, and what explains it already.
 *
 * <p>Servers that die in one instant get their alerts over a whole scrape interval. When the first one fires, the others have already
 * missed two scrapes. They are <i>suspected</i> and count too, so that the very first message is about all of them.
 */
final class NodeLosses {
    private static final String FAILURE = "node_failure";
    private static final String SILENCE = "node_silent";
    private static final Set<String> LOSSES = Set.of(FAILURE, SILENCE);
    private static final Set<String> CHECKS = Set.of("health_check_failed", "health_check_timeout");

    private final SessionView session;
    private final Function<String, StoredAlert> open;
    private final BiPredicate<String, Instant> isSilenced;
    private final Instant startedAt;

    NodeLosses(
            SessionView session,
            Function<String, StoredAlert> open,
            BiPredicate<String, Instant> isSilenced,
            Instant startedAt) {
        this.startedAt = startedAt;
        this.session = session;
        this.open = open;
        this.isSilenced = isSilenced;
    }

    /** Whether the alerts of a type say that their node is lost. */
    static boolean isLoss(String alertType) {
        return LOSSES.contains(alertType);
    }

    /** Whether an alert may say that its node is lost or suspected. */
    static boolean matters(Alert alert) {
        return alert.node() != null && (isLoss(alert.alertType()) || CHECKS.contains(alert.alertType()));
    }

    /** Whether an alert is about the nodes of one rack, switch or proxy. An outage may include several of these. */
    static boolean isAboutAPlace(Alert alert) {
        return isAboutSeveral(alert) && !alert.labels().containsKey("observer");
    }

    /** The same, or about those of one observer. */
    static boolean isAboutSeveral(Alert alert) {
        return SeveralNodes.isPlace(alert);
    }

    /** Whether somebody has been notified of an alert. */
    static boolean isKnown(StoredAlert life) {
        return namesSomebody(life.tracking().heard());
    }

    /** The open alerts about a node that {@link #matters matter}. */
    Stream<StoredAlert> alertsOf(String node) {
        return session.alertsAbout(node).stream()
                .map(open)
                .filter(life -> life != null && matters(life.alert()))
                .filter(life -> life.tracking().clearSince() == null);
    }

    /** When an alert first said, outside a silence, that a node is lost, which may be long before its death; empty if none has fired. */
    Optional<Instant> firstFiredAt(String node) {
        return alertsOf(node)
                .map(StoredAlert::alert)
                .filter(alert -> isLoss(alert.alertType()) && alert.firedAt() != null)
                .filter(alert ->
                        !isSilenced(alert) || alert.suppression().since().isAfter(alert.firedAt()))
                .map(Alert::firedAt)
                .min(Instant::compareTo);
    }

    /** Null if the node is neither lost nor suspected. */
    Loss of(String node, Instant now) {
        StoredAlert fired = alertsOf(node)
                .filter(life -> isLoss(life.alert().alertType()) && isPresent(life))
                .min(Comparator.comparing(
                                (StoredAlert life) -> !life.alert().alertType().equals(FAILURE))
                        .thenComparing(StoredAlert.OLDEST_FIRST))
                .orElse(null);
        Source source = session.sources().node(node);
        if (fired != null) {
            return new Loss(
                    node,
                    allowingForRestart(node, lastHeard(source, fired.alert().since())),
                    fired,
                    false);
        }
        if (source == null || source.lastSeen() == null) {
            return null;
        }
        return alertsOf(node)
                .filter(life -> failedChecks(life)
                        .anyMatch(check -> hasMissedTwoRounds(source, check, now) && !hasOutlived(source, life, check)))
                .min(StoredAlert.OLDEST_FIRST)
                .map(life -> new Loss(node, allowingForRestart(node, source.lastSeen()), life, true))
                .orElse(null);
    }

    /**
     * The time at which a working node was last heard is stored only every minute. So a node that is found lost after a start counts
     * from the end of that minute, unless the start or a failed check came sooner. It would otherwise join an older outage.
     */
    private Instant allowingForRestart(String node, Instant lastHeard) {
        if (!lastHeard.isBefore(startedAt)) {
            return lastHeard;
        }
        List<Alert> before = alertsOf(node)
                .map(StoredAlert::alert)
                .filter(alert -> alert.since().isBefore(startedAt))
                .toList();
        if (before.stream().anyMatch(alert -> isLoss(alert.alertType()))) {
            return lastHeard;
        }
        Instant firstSign =
                before.stream().map(Alert::since).min(Instant::compareTo).orElse(startedAt);
        Instant latest = Collections.min(List.of(firstSign, lastHeard.plus(SeenSource.STORED_EVERY)));
        return latest.isAfter(lastHeard) ? latest : lastHeard;
    }

    /**
     * Whether Tocsin has started after an instant, and no alert shows that a node was lost by then. An alert that began before the node was
     * last heard shows nothing, as the node has outlived it.
     */
    boolean mayHaveDiedUnseenAfter(Instant at, Loss loss) {
        return startedAt.isAfter(at)
                && alertsOf(loss.node())
                        .map(life -> life.alert().since())
                        .allMatch(since -> since.isAfter(at) || since.isBefore(loss.lastHeard()));
    }

    /** A node that others call failed may still be heard, and one of the configuration may never have reported. */
    static Instant lastHeard(Source source, Instant otherwise) {
        return source == null || source.heard() || source.lastSeen() == null ? otherwise : source.lastSeen();
    }

    static boolean isPresent(StoredAlert life) {
        return life.alert().state() != AlertState.PENDING
                && !life.tracking().isNormal()
                && !FailedNode.hasReportedAgain(life.alert());
    }

    /** Whether a check finds no connection to a node or to its exporter, so that time alone can make it a suspect. */
    boolean isUnreachable(String node) {
        return alertsOf(node).flatMap(NodeLosses::failedChecks).findAny().isPresent();
    }

    /** Whether a server has only its {@code node_silent} so far, but a check finds no connection to it any more. */
    boolean isAboutToFail(Loss loss) {
        return loss.life().alert().alertType().equals(SILENCE)
                && session.lookup().hearingNothing(loss.node()).stream()
                        .anyMatch(one -> one instanceof HealthCheck check && check.connection() == Connection.NONE);
    }

    private static Stream<HealthCheck> failedChecks(StoredAlert life) {
        return life.because().stream()
                .flatMap(because -> because.facts().stream())
                .filter(HealthCheck.class::isInstance)
                .map(HealthCheck.class::cast)
                .filter(check -> (check.connection() == Connection.NONE || isRefusedScrape(check))
                        && CHECKS.contains(life.alert().alertType()));
    }

    private static boolean isRefusedScrape(HealthCheck check) {
        return check.connection() == Connection.REFUSED && !check.details().containsKey(HealthCheck.COMPONENT);
    }

    /** Whether a node is suspected only because its exporter has stopped, so that a warning {@code node_silent} is coming. */
    static boolean isFallingSilent(Loss loss) {
        return loss.suspected() && failedChecks(loss.life()).allMatch(NodeLosses::isRefusedScrape);
    }

    /** Whether a lost server still accepts or refuses connections, so that only its data is missing. */
    boolean answers(Loss loss) {
        Source source = session.sources().node(loss.node());
        return isFallingSilent(loss) || source != null && !source.heard() && !source.silent();
    }

    /** Whether a server that is dead now had at most stopped reporting at an instant. */
    boolean hasDiedSince(Instant at, Loss loss) {
        return alertsOf(loss.node())
                .anyMatch(one -> ResponseCoverage.hasDiedSince(
                        at, one.alert(), loss.life().alert()));
    }

    /** A loss as a message about its outage shows it: as a server that went down, or as one that stopped reporting. */
    ShownAlert shownAs(Loss loss, Severity severity) {
        boolean hasFailed = loss.life().alert().alertType().equals(FAILURE);
        return ResponseCoverage.server(!hasFailed && answers(loss) ? SILENCE : FAILURE, loss.node(), severity);
    }

    /** The severity that a loss has, or is about to get. */
    Severity severity(Loss loss) {
        return loss.suspected()
                ? Objects.requireNonNullElse(expectedSeverity(loss), Severity.INFO)
                : loss.life().alert().severity();
    }

    private static boolean isFailing(Loss loss) {
        return loss.suspected() && !isFallingSilent(loss);
    }

    /** A result lives for three rounds. In a large fleet, a few servers have always missed a single one. */
    private static boolean hasMissedTwoRounds(Source source, HealthCheck check, Instant now) {
        return !source.lastSeen()
                .plus(Rules.patience(check).multipliedBy(2).dividedBy(3))
                .isAfter(now);
    }

    /** A node that reports every minute is alive between its reports, although a firewall has kept a probe from it for hours. */
    private static boolean hasOutlived(Source source, StoredAlert failed, HealthCheck check) {
        return source.lastSeen()
                .isAfter(failed.alert().since().plus(Rules.patience(check).dividedBy(3)));
    }

    /** Whether a loss would notify somebody if there were no outage, by its own message or by that of a place or a router. */
    boolean counts(Loss loss, Instant now) {
        Source source = session.sources().node(loss.node());
        if (source != null && source.monitoringSystem() || session.sources().isTransient(loss.node())) {
            return false;
        }
        boolean notifies = loss.suspected()
                ? !isSilenced.test(loss.node(), now) && wouldNotify(loss, now)
                : !isSilenced(loss.life().alert()) && notifies(loss.life().alert());
        return notifies && causesOf(loss).stream().allMatch(cause -> mayBeIncluded(cause, loss, now));
    }

    /** Whether a silence or a maintenance window holds an alert back. */
    static boolean isSilenced(Alert alert) {
        Suppression suppression = alert.suppression();
        return suppression != null && !suppression.isByAlert() && suppression.kind() != Suppression.Kind.FLAPPING;
    }

    /** Any other cause keeps its nodes, such as a lost quorum, an inhibition, or a router whose reboot was announced. */
    private boolean mayBeIncluded(Alert cause, Loss loss, Instant now) {
        boolean isRouter = isLoss(cause.alertType()) && !loss.node().equals(cause.node());
        return !isSilenced(cause) && (isAboutAPlace(cause) || isRouter && !isSilenced.test(cause.node(), now));
    }

    private boolean notifies(Alert alert) {
        AlertConclusions concluded = session.concluded();
        return namesSomebody(concluded.routes(alert.id()))
                || !concluded.escalations(alert.id()).isEmpty()
                || concluded.targetsAndSteps(alert.id()).stream().anyMatch(row -> namesSomebody(row.names()));
    }

    private static boolean namesSomebody(Collection<String> names) {
        return names.stream().anyMatch(name -> !name.equals(RowRouting.LOG));
    }

    /** Asks the tables about the alert that a suspected node is about to get. */
    private boolean wouldNotify(Loss loss, Instant now) {
        Severity severity = expectedSeverity(loss);
        if (severity == null) {
            return false;
        }
        return expectedRows(loss, severity, now).stream()
                .anyMatch(rows -> severity != Severity.INFO && !RowRouting.escalate(rows)
                        || rows.stream().anyMatch(row -> namesSomebody(row.names())));
    }

    /** The rows that will apply to the failure of a suspected node, for each of its label sets. */
    private List<List<RowTarget>> expectedRows(Loss loss, Severity severity, Instant now) {
        List<List<RowTarget>> rows = new ArrayList<>();
        for (Map<String, String> set : labelSets(loss.node())) {
            Map<String, String> labels = new HashMap<>(set);
            labels.put("alertname", isFailing(loss) ? FAILURE : SILENCE);
            labels.put("cluster", loss.life().alert().cluster());
            labels.put("node", loss.node());
            labels.put("subject", Source.name(loss.node(), null));
            rows.add(session.rowSettings()
                    .targets(session.rules().routes().applyingTo(labels, severity, now, session.rowSettings())));
        }
        return rows;
    }

    /** The routing of the failure of a suspected node, as far as the tables tell it. The rules name its receivers only once it fires. */
    OutageResponse.Routing expectedRouting(Loss loss, Instant now) {
        Severity severity = Objects.requireNonNullElse(expectedSeverity(loss), Severity.CRITICAL);
        Set<String> rows = new HashSet<>();
        expectedRows(loss, severity, now).forEach(some -> some.forEach(row -> rows.add(row.key())));
        return new OutageResponse.Routing(rows, Set.of(), Set.of());
    }

    /** The labels of a node, once for each of its sources that disagree; never an empty list. */
    List<Map<String, String>> labelSets(String node) {
        List<Map<String, String>> sets = session.sources().labels().of(node);
        return sets == null || sets.isEmpty() ? List.of(Map.of()) : sets;
    }

    /** The severity that the failure of a suspected node will have; null if an exception switches it off or holds it back. */
    Severity expectedSeverity(Loss loss) {
        ActiveFinding expected = new ActiveFinding(
                isFailing(loss)
                        ? Finding.of(FAILURE, loss.node()).critical(FAILURE)
                        : Finding.of(SILENCE, loss.node()).warning(SILENCE),
                loss.life().because().get(0).rule(),
                List.of(),
                0);
        return session.exceptions().apply(List.of(expected), false, null).stream()
                .map(ActiveFinding::finding)
                .filter(finding -> finding.holdFor().isZero())
                .map(Finding::severity)
                .findFirst()
                .orElse(null);
    }

    /** The alerts that hold a loss back, directly or through others, or that will do so if it is only suspected. */
    List<Alert> causesOf(Loss loss) {
        Suppression suppression = loss.life().alert().suppression();
        return loss.suspected() || suppression != null && suppression.isByAlert() ? linkedCausesOf(loss) : List.of();
    }

    /** The alerts that rules name as its causes, directly or through others, and that are severe enough. Outages are left out. */
    List<Alert> linkedCausesOf(Loss loss) {
        Alert own = loss.life().alert();
        Severity least = isFailing(loss) ? Severity.CRITICAL : loss.suspected() ? Severity.WARNING : own.severity();
        Set<String> seen = new HashSet<>(Set.of(own.id()));
        Deque<Alert> causes = new ArrayDeque<>();
        Deque<String> next = new ArrayDeque<>(seen);
        for (Alert router : isFailing(loss) ? failedRouters(own) : List.<Alert>of()) {
            seen.add(router.id());
            causes.add(router);
            next.add(router.id());
        }
        while (!next.isEmpty()) {
            String id = next.poll();
            session.concluded().causes(id).stream()
                    .filter(seen::add)
                    .map(open)
                    .filter(Objects::nonNull)
                    .map(StoredAlert::alert)
                    .filter(cause -> cause.severity().compareTo(least) >= 0
                            || session.concluded().inhibits(cause.id(), id))
                    .filter(cause -> !cause.alertType().equals(Outage.ALERT_TYPE))
                    // the coming node_failure will stand above all alerts about its node
                    .filter(cause -> !isFailing(loss) || !loss.node().equals(cause.node()))
                    .forEach(cause -> {
                        causes.add(cause);
                        next.add(cause.id());
                    });
        }
        return List.copyOf(causes);
    }

    /**
     * The failures of the nodes that a suspected one is behind, also through a chain. No rule links them before it has failed too, and a
     * router that is probed fails 20 seconds before the servers that are scraped through it.
     */
    private List<Alert> failedRouters(Alert failedCheck) {
        List<Alert> failures = new ArrayList<>();
        Set<String> passed = new HashSet<>(Set.of(failedCheck.node()));
        String router = routerOf(failedCheck.node());
        for (; router != null && passed.add(router); router = routerOf(router)) {
            alertsOf(router)
                    .filter(life -> life.alert().alertType().equals(FAILURE) && isPresent(life))
                    .map(StoredAlert::alert)
                    .filter(failure -> Rules.beganTogether(failure.since(), failedCheck.since()))
                    .forEach(failures::add);
        }
        return failures;
    }

    /** Null if the node has no label {@code behind}. */
    private String routerOf(String node) {
        List<Map<String, String>> sets = session.sources().labels().of(node);
        return sets == null || sets.isEmpty() ? null : sets.get(0).get("behind");
    }

    /**
     * The nodes that each alert explains, by its id. The loss of a router also explains the router itself.
     *
     * @param causes gives the causes of a loss
     */
    static Map<String, Set<String>> explained(Collection<Loss> losses, Function<Loss, List<Alert>> causes) {
        Map<String, Set<String>> nodes = new HashMap<>();
        for (Loss loss : losses) {
            for (Alert cause : causes.apply(loss)) {
                Set<String> ofCause = nodes.computeIfAbsent(cause.id(), any -> new HashSet<>());
                ofCause.add(loss.node());
                Stream.ofNullable(cause.node()).forEach(ofCause::add);
            }
        }
        return nodes;
    }
}

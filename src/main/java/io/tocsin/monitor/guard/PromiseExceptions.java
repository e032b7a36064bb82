package io.tocsin.monitor.guard;

import io.tocsin.evaluate.SessionView;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Outage;
import io.tocsin.model.RuleRef;
import io.tocsin.model.SentLabels;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.StoredAlert;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The cases in which a critical alert may stay without a message of its own. {@code notification-stages.md} gives the reason for each. */
public final class PromiseExceptions {
    private static final String SILENT = "node_silent";
    private static final Set<String> LOSSES = Set.of("node_failure", SILENT);

    private final SessionView session;
    private final Function<String, StoredAlert> open;
    private final Supplier<SilenceIndex> silences;

    /** Whether a rule is a default one, by its title. */
    private final Map<String, Boolean> shipped = BoundedMap.lastUsed(1000);

    /**
     * For one cluster.
     *
     * @param open an open alert by its id; null if there is none
     * @param silences gives the silences in force
     */
    public PromiseExceptions(SessionView session, Function<String, StoredAlert> open, Supplier<SilenceIndex> silences) {
        this.session = session;
        this.open = open;
        this.silences = silences;
    }

    /** Whether a silence or a maintenance window matches an alert, or the failure of each node for which it stands. */
    boolean isSilenced(Alert alert, Instant now) {
        SilenceIndex all = silences.get();
        if (all.isEmpty()) {
            return false;
        }
        List<String> nodes = alert.node() == null ? session.nodesOf(alert) : List.of();
        return all.find(alert, now) != null
                || !nodes.isEmpty()
                        && nodes.stream().allMatch(node -> all.find(failuresOf(node, alert.cluster()), now) != null);
    }

    private List<UnaryOperator<String>> failuresOf(String node, String cluster) {
        List<Map<String, String>> sets = session.sources().labels().of(node);
        String id = session.alertsAbout(node).stream()
                .filter(one -> open.apply(one) != null
                        && open.apply(one).alert().alertType().equals("node_failure"))
                .findFirst()
                .orElse("");
        Map<String, String> own = Map.of(
                "alertname",
                "node_failure",
                "cluster",
                cluster,
                "node",
                node,
                "subject",
                Source.name(node, null),
                "severity",
                Severity.CRITICAL.wire(),
                LabelMatcher.ALERT_ID,
                id);
        return (sets == null || sets.isEmpty() ? List.of(Map.<String, String>of()) : sets)
                .stream()
                        .map(set -> SentLabels.ofOwnAlert(name -> own.getOrDefault(name, set.getOrDefault(name, ""))))
                        .toList();
    }

    /** Whether the silence that holds a cause back was made from that alert, and not by matchers that a person has written. */
    boolean isSilencedAsShown(Alert cause, Instant now) {
        return silences.get().naming(cause.key(), cause.id(), now).stream()
                .anyMatch(one -> one.id().equals(cause.suppression().id())
                        && (Outage.isAbout(cause) || !one.createdAt().isBefore(cause.since())));
    }

    /** Whether a certain cause stands for an alert whatever people have been told of the two. */
    boolean standsFor(Alert cause, Alert alert) {
        if (Outage.isAbout(alert)) {
            // an outage has no cause of its own, only that of its servers
            return alert.namedNodes().stream()
                    .flatMap(node -> session.alertsAbout(node).stream())
                    .map(open)
                    .anyMatch(life -> life != null
                            && LOSSES.contains(life.alert().alertType())
                            && leadsTo(life.alert(), cause, new HashSet<>()));
        }
        return cause.node() != null && cause.node().equals(alert.node())
                || isSameService(cause, alert)
                || cause.node() != null
                        && LOSSES.contains(alert.alertType())
                        && alert.labels().containsKey("behind")
                // what one Prometheus has reported
                || cause.alertType().equals(SILENT) && alert.alertType().equals(SILENT)
                || cause.alertType().equals(SilenceIndex.QUORUM_LOST)
                || session.concluded().inhibits(cause.id(), alert.id())
                || !session.concluded().linkRules(alert.id(), cause.id()).stream()
                        .allMatch(this::isShipped);
    }

    private boolean leadsTo(Alert alert, Alert cause, Set<String> seen) {
        return session.concluded().causes(alert.id()).stream()
                .filter(seen::add)
                .map(open)
                .filter(above -> above != null && !Outage.isAbout(above.alert()))
                .map(StoredAlert::alert)
                .anyMatch(
                        above -> above.id().equals(cause.id()) ? standsFor(cause, alert) : leadsTo(above, cause, seen));
    }

    /** The alerts of one program begin with its name. A replica names its primary, and ExESDB's alerts are about its whole cluster. */
    private static boolean isSameService(Alert cause, Alert alert) {
        String program = cause.alertType().split("_", 2)[0] + "_";
        return !program.startsWith("node") && (alert.alertType().startsWith(program) || program.equals("exesdb_"))
                || cause.node() != null && cause.node().equals(alert.labels().get("master_host"));
    }

    private boolean isShipped(String rule) {
        return shipped.computeIfAbsent(rule, title -> {
            RuleRef ref = session.rules().ref(title);
            try (InputStream file =
                    PromiseExceptions.class.getResourceAsStream("/io/tocsin/shipped/rules/" + ref.file())) {
                return file != null
                        && new String(file.readAllBytes(), StandardCharsets.UTF_8).contains("rule \"" + title + '"');
            } catch (IOException unreadable) {
                // a default rule excuses less than one of the site
                return true;
            }
        });
    }
}

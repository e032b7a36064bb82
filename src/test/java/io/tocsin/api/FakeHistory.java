package io.tocsin.api;

import io.tocsin.display.RuleInfo;
import io.tocsin.model.Alert;
import io.tocsin.store.AlertStatistics;
import io.tocsin.store.History;
import io.tocsin.store.kept.Diagnostics;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A store in memory that records the last query. */
final class FakeHistory implements History {
    final Map<String, StoredAlert> lives = new LinkedHashMap<>();
    final List<Transition> transitions = new ArrayList<>();
    final List<Notification> notifications = new ArrayList<>();
    final Map<String, RuleInfo> rules = new LinkedHashMap<>();
    final List<Diagnostics.Entry> diagnostics = new ArrayList<>();
    volatile Query lastQuery;
    volatile Diagnostics.Query lastDiagnosticsQuery;
    volatile Instant since;
    volatile Instant until;
    volatile String thread;
    volatile Exception fault;

    @Override
    public Page alerts(Query query) {
        visit();
        lastQuery = query;
        if ("broken".equals(query.cursor())) {
            throw new IllegalArgumentException("cursor");
        }
        List<Alert> found = lives.values().stream()
                .map(StoredAlert::alert)
                .filter(alert -> query.states().isEmpty() || query.states().contains(alert.state()))
                .filter(alert ->
                        query.severities() == null || query.severities().contains(alert.severity()))
                .filter(alert -> query.cluster() == null || query.cluster().equals(alert.cluster()))
                .filter(alert -> query.node() == null || query.node().equals(alert.node()))
                .filter(alert -> query.alertType() == null || query.alertType().equals(alert.alertType()))
                .toList();
        boolean more = found.size() > query.limit();
        return new Page(more ? found.subList(0, query.limit()) : found, more ? "next" : null);
    }

    @Override
    public Long count(Query query) {
        visit();
        return (long) lives.size();
    }

    @Override
    public Optional<StoredAlert> life(String alertId) {
        visit();
        return Optional.ofNullable(lives.get(alertId));
    }

    @Override
    public List<Transition> transitions(String alertId) {
        return transitions.stream().filter(t -> t.alertId().equals(alertId)).toList();
    }

    @Override
    public List<Notification> notifications(String alertId) {
        return notifications.stream().filter(n -> n.alertId().equals(alertId)).toList();
    }

    @Override
    public Optional<RuleInfo> rule(String ruleHash, String name) {
        return Optional.ofNullable(rules.get(ruleHash + name));
    }

    @Override
    public Diagnostics.Page diagnostics(Diagnostics.Query query) {
        visit();
        lastDiagnosticsQuery = query;
        return new Diagnostics.Page(List.copyOf(diagnostics), null);
    }

    @Override
    public Optional<Diagnostics.Entry> diagnostic(String id) {
        visit();
        return diagnostics.stream().filter(one -> one.id().equals(id)).findFirst();
    }

    @Override
    public List<StoredAlert> followers(Alert leader, int limit) {
        return List.of();
    }

    @Override
    public List<StoredAlert> endedSince(String cluster, Instant since) {
        throw new AssertionError("the API does not ask this");
    }

    @Override
    public long resolvedSince(Instant since) {
        visit();
        return 7;
    }

    @Override
    public Stats stats(Instant from, Instant to) {
        visit();
        until = to;
        since = from;
        return new Stats(
                new AlertStatistics(3, 1, 12.5, null),
                Map.of(
                        "memory is above 85 percent",
                        new AlertStatistics(2, 1, 12.5, 60.0),
                        "memory is at 95 percent or more",
                        new AlertStatistics(1, 0, null, null)),
                Map.of("memory_usage", 3L),
                Map.of(
                        "warning",
                        new AlertStatistics(2, 1, 12.5, 60.0),
                        "critical",
                        new AlertStatistics(1, 0, null, null)),
                Map.of("n1", new AlertStatistics(3, 1, 12.5, 60.0)),
                Map.of("slack", Map.of("sent", 3L)),
                Map.of(),
                Map.of());
    }

    private void visit() {
        thread = Thread.currentThread().getName();
        if (fault != null) {
            FakeHistory.<RuntimeException>raise(fault);
        }
    }

    /** Throws also what the interface does not declare, as a read that takes too long ends in a checked exception. */
    @SuppressWarnings("unchecked")
    private static <T extends Exception> void raise(Exception fault) throws T {
        throw (T) fault;
    }
}

package io.tocsin.store;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Reading;
import io.tocsin.model.Resolution;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.SeenSource;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Builds alerts, notifications and transactions. */
final class SampleTransactions {
    static final Instant T0 = Instant.parse("2026-03-01T10:00:00.123456Z");

    private SampleTransactions() {}

    static Instant at(long seconds) {
        return T0.plusSeconds(seconds);
    }

    /** An alert of node {@code subject}, begun at {@link #T0}. */
    static StoredAlert life(String cluster, String subject, long life, long revision, AlertState state) {
        return life(cluster, subject, life, revision, state, T0, "memory at 90 %");
    }

    static StoredAlert life(
            String cluster, String subject, long life, long revision, AlertState state, Instant since, String message) {
        AlertKey key = new AlertKey(cluster, "memory_usage", subject);
        boolean fired = state != AlertState.PENDING;
        boolean resolved = state == AlertState.RESOLVED;
        boolean answered = state == AlertState.ACKNOWLEDGED;
        Alert alert = AlertBuilder.of(key, since)
                .id(key.id(life))
                .says(Severity.WARNING, message)
                .value(90.0, 85.0, null)
                .quietFor(Duration.ofSeconds(30))
                .state(state)
                .firedAt(fired ? since.plusSeconds(30) : null)
                .ack(answered ? new Ack(since.plusSeconds(90), "ann", "on it", null, false) : null)
                .resolution(resolved ? new Resolution(since.plusSeconds(150), "back to normal", null) : null)
                .revision(revision, since.plusSeconds(revision))
                .alert();
        return new StoredAlert(alert, ModelFixtures.tracking(life, List.of(), null, Set.of(), Set.of()), List.of());
    }

    /** The same alert with rules. */
    static StoredAlert withRules(StoredAlert life, String... rules) {
        RuleRef[] refs =
                Stream.of(rules).map(rule -> new RuleRef(rule, "x.drl", 1)).toArray(RuleRef[]::new);
        return life.with(AlertBuilder.like(life.alert()).rules(refs).alert());
    }

    /** The same alert with another severity. */
    static StoredAlert withSeverity(StoredAlert life, Severity severity) {
        return life.with(AlertBuilder.like(life.alert()).severity(severity).alert());
    }

    /** The same alert, resolved by a user. */
    static StoredAlert resolvedBy(StoredAlert life, String by) {
        Resolution resolution = new Resolution(life.alert().resolution().at(), "resolved by " + by, by);
        return life.with(AlertBuilder.like(life.alert()).resolution(resolution).alert());
    }

    static Transition transition(StoredAlert life, ChangeKind kind) {
        Alert alert = life.alert();
        return ModelFixtures.transition(
                alert.id(),
                alert.revision(),
                kind,
                alert.updatedAt(),
                TransitionCause.READING,
                "because",
                null,
                List.of());
    }

    static Transaction.Change change(StoredAlert life, ChangeKind... kinds) {
        List<Transition> transitions =
                List.of(kinds).stream().map(kind -> transition(life, kind)).toList();
        return new Transaction.Change(life, transitions, false);
    }

    static Transaction.Change discard(StoredAlert life) {
        return new Transaction.Change(life, List.of(transition(life, ChangeKind.LAPSED)), true);
    }

    static Notification notification(StoredAlert life, String receiver, ChangeKind kind, boolean first, Instant due) {
        return new Notification(
                life.alert(), receiver, kind, "detail", first, T0, NotificationState.PENDING, null, due, List.of());
    }

    static Transaction of(String cluster, long epoch, Transaction.Change... changes) {
        return StoreFixtures.transaction(
                cluster, epoch, T0, List.of(changes), List.of(), List.of(), List.of(), List.of(), List.of(), 0);
    }

    static Transaction of(
            String cluster, long epoch, List<Transaction.Change> changes, List<Notification> notifications) {
        return StoreFixtures.transaction(
                cluster, epoch, T0, changes, notifications, List.of(), List.of(), List.of(), List.of(), 0);
    }

    static Transaction sources(String cluster, long epoch, List<SeenSource> sources, List<String> gone) {
        return StoreFixtures.transaction(
                cluster, epoch, T0, List.of(), List.of(), sources, gone, List.of(), List.of(), 0);
    }

    static Transaction diagnostics(String cluster, long epoch, List<Telemetry> diagnostics) {
        return StoreFixtures.transaction(
                cluster, epoch, T0, List.of(), List.of(), List.of(), List.of(), diagnostics, List.of(), 0);
    }

    /** The result of a stage; throws its failure. */
    static <T> T done(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(2, TimeUnit.MINUTES);
        } catch (ExecutionException fault) {
            if (fault.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new AssertionError(fault.getCause());
        } catch (InterruptedException | TimeoutException fault) {
            throw new AssertionError(fault);
        }
    }

    /** A step that only changes the stored readings. */
    static Transaction readings(String cluster, long epoch, List<Reading> stored, List<String> gone) {
        return new Transaction(
                cluster, epoch, T0, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), 0, stored, gone);
    }
}

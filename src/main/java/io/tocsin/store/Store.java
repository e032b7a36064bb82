package io.tocsin.store;

import io.tocsin.display.RuleInfo;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.silence.Silence;
import io.tocsin.store.kept.AuditLog;
import io.tocsin.store.kept.NoteStore;
import io.tocsin.store.kept.RecordStore;
import io.tocsin.store.kept.ServiceIncident;
import io.tocsin.store.kept.UsedLink;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The durable state of the product. The result of one step of a cluster's monitor is one {@link Transaction}; nothing of it
 * leaves the process before it is committed, except in degraded mode: see {@link #commit(Transaction, Runnable)}. Methods
 * that return a stage never block.
 */
public interface Store extends AutoCloseable {
    /** Notifications that wait for delivery. */
    Outbox outbox();

    /** Alerts with what happened to them, rules and diagnostics, to read. */
    History history();

    /** The alerts of a period, for reports. */
    AlertSummaries summaries();

    /** The messages that were sent; kept as long as the history. */
    MessageLog messages();

    /** Who has been on call; kept as long as the history. */
    DutyLog duties();

    /** How the probes have been; kept for 30 days. */
    ProbeRows probes();

    /** Actions of users and programs. */
    AuditLog audit();

    /** What people wrote about alerts; kept as long as the alert, and at least as long as the audit log. */
    NoteStore notes();

    /** Times in which receivers are not notified of some alerts, by their end; kept for 30 days after it. */
    RecordStore<Silence> silences();

    /** Times in which another person is on call than the rota says, by their beginning; kept for 30 days after their end. */
    RecordStore<RotaOverride> takeovers();

    /** The documents of a kind. {@link SharedDocuments} keeps them in force on all members. */
    DocumentStore documents(DocumentKind kind);

    /** The calls and SMS that people have had, and the alerts that wait for further ones. */
    PhoneStore phone();

    /** Links of notifications that were used. */
    RecordStore<UsedLink> usedLinks();

    /** Incidents at PagerDuty; kept for 90 days. */
    RecordStore<ServiceIncident> serviceIncidents();

    /** Which process holds which cluster and receiver. */
    Leases leases();

    /** Whether the database has gone back in time. */
    Rewinds rewinds();

    /**
     * Stores the whole state of a cluster after all earlier writes, as the database has gone back. The stage says whether the epoch was
     * still the cluster's, and fails with a {@link StoreException} if the store is unavailable.
     *
     * @param held the alerts and sources of the owner, after its last commit
     * @param end ends an alert that is open in the database only, whose waiting triggers are cancelled; runs on a thread of the store
     */
    CompletionStage<Boolean> storeAgain(String cluster, ClusterSnapshot held, Function<StoredAlert, Transaction> end);

    /**
     * Takes the lease on a monitored cluster: raises its epoch and reads what is stored of it, after all earlier writes.
     * Blocks.
     *
     * @throws LeaseHeldException if another process holds the lease and its heartbeat has not stood still for the settle
     *     time; nothing has changed then
     * @throws StoreException if the store does not answer within 30 seconds, at once during an outage, or if a stored alert
     *     cannot be read
     */
    ClusterSnapshot claim(String cluster);

    /**
     * Releases the lease on a monitored cluster after all earlier writes, so that another process can claim it at once. Does
     * nothing if the epoch is not the cluster's.
     */
    CompletionStage<Void> release(String cluster, long epoch);

    /**
     * Releases the lease on a monitored cluster if this process holds it, also at an epoch that it does not know: a {@link
     * #claim} that failed may have taken it. Do not call it while the cluster is in use here.
     */
    CompletionStage<Void> release(String cluster);

    /**
     * Releases the lease on a monitored cluster of which nothing is left: {@link #clusters} omits it until it is claimed
     * again. Does nothing if the epoch is not the cluster's.
     */
    CompletionStage<Void> retire(String cluster, long epoch);

    /**
     * Writes a transaction, in one group with others that wait. The stage completes after the commit, in the order of the
     * calls for one cluster, on a thread of the store that must not be blocked. It fails with
     *
     * <ul>
     *   <li>{@link FencedException} if the epoch is not the cluster's
     *   <li>{@link StoreException} if the database refuses this transaction, if the store is closed, or, at once, if too many
     *       wait; a temporary fault is retried
     * </ul>
     *
     * After a failure all later transactions of the same cluster and epoch fail too, as they build on a missing decision,
     * until the cluster is claimed again. Writing the same transaction twice changes nothing: an older revision of an alert
     * never replaces a newer one.
     *
     * @param degraded called at most once, before the stage completes and on the same thread, if the store is unavailable for
     *     longer than the grace period: the decision may then be published, marked as degraded, though it is not stored. It
     *     stays in memory and is written after the outage, which completes the stage; it is lost if the process ends before.
     */
    CompletionStage<Void> commit(Transaction transaction, Runnable degraded);

    /** Writes a transaction that is not to be published before it is stored. */
    default CompletionStage<Void> commit(Transaction transaction) {
        return commit(transaction, () -> {});
    }

    /**
     * Saves some blocks of a cluster's {@link ClusterSnapshot#state} in one transaction, and deletes those without bytes. Commits
     * wait for it, so keep it small. It is tried once, and fails with a {@link FencedException} if the epoch is not the cluster's,
     * or with a {@link StoreException}, at once during an outage. Later commits are not affected by a failure.
     */
    CompletionStage<Void> saveState(String cluster, long epoch, Map<Integer, byte[]> blocks);

    /**
     * The process starts. Until {@link #endStart}, a write that finds the SQLite file full or read-only does not fail: the store
     * goes on with a temporary copy, which {@link #problem} reports. {@link #claim} does the same at any time.
     */
    void beginStart();

    /** The start is complete. */
    void endStart();

    /** Whether the write queue is so long that no more telemetry should be accepted. Never blocks. */
    boolean full();

    /** The clusters that are leased or have a stored source or an open alert, sorted. Blocks. */
    List<String> clusters();

    /**
     * Stores a rule set that comes into force under its hash, so that an alert can be explained after its rule was changed.
     * Blocks.
     *
     * @param files the files that it consists of, by name, for {@link #lastRules}
     */
    void saveRules(String ruleHash, List<RuleInfo> rules, Map<String, String> files);

    /** The files of the rule set that was stored last, by any member, by name; empty if there is none. Blocks. */
    Map<String, String> lastRules();

    /** Whether the database answered the last read and the last write. Never blocks. */
    boolean reachable();

    /**
     * The reason why stored data may be lost, for people: the data directory cannot be written, so the database is in another
     * one. Empty if all is well. Never blocks.
     */
    Optional<String> problem();

    /** Whether writes go to a temporary copy of the database, which a restart of the host would lose. Never blocks. */
    default boolean isTemporary() {
        return false;
    }

    /**
     * Deletes what is past its {@linkplain RetentionSettings retention}: alerts with their transitions and notifications,
     * diagnostics, also those beyond the newest 100,000, and audit entries; silences and takeovers 30 days after their end;
     * used links 7 days after their expiry; notes whose alerts are gone; rule sets that no alert refers to;
     * the saved state of retired clusters; the history of probes after 30 days.
     * The number of lives of a key is never deleted.
     * Returns the number of deleted rows. Blocks.
     */
    int purge(Instant now);

    /** Deletes the diagnostics beyond the newest 100,000; cheap enough for every minute. Returns their number. Blocks. */
    int trimDiagnostics();

    /**
     * Converts some of the alerts that an earlier version stored into the present, smaller form; cheap enough for every minute.
     * Does nothing while a process of an earlier version shares the store. Returns their number; 0 once all are converted.
     * Blocks.
     */
    int packOldAlerts();

    /**
     * Adds what reports read to some of the alerts that an earlier version stored; cheap enough for every minute. Returns their
     * number; 0 once all have it. Blocks.
     */
    int summarizeOldAlerts();

    /** Writes what waits, then closes. Blocks for a few seconds at most. */
    @Override
    void close();
}

package io.tocsin.store;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.display.RuleInfo;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.silence.Silence;
import io.tocsin.store.kept.AuditLog;
import io.tocsin.store.kept.NoteStore;
import io.tocsin.store.kept.RecordStore;
import io.tocsin.store.kept.ServiceIncident;
import io.tocsin.store.kept.UsedLink;
import io.tocsin.tracking.StoredAlert;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The store in SQLite or PostgreSQL: one thread writes in groups, a pool of connections reads. {@link DegradedMode} bridges outages. */
public final class SqlStore implements Store {
    private static final Logger LOG = LoggerFactory.getLogger(SqlStore.class);
    private static final String CLUSTERS = "SELECT cluster FROM owner WHERE released <> " + LeaseClaims.RETIRED + """
                 OR EXISTS (SELECT 1 FROM source WHERE source.cluster = owner.cluster)
                OR EXISTS (SELECT 1 FROM alert WHERE alert.cluster = owner.cluster
                    AND alert.state IN ('pending', 'firing', 'acknowledged'))""";
    private static final String RULE_SET = """
            INSERT INTO rule_set (hash, saved_at) VALUES (?, ?)
            ON CONFLICT (hash) DO UPDATE SET saved_at = excluded.saved_at""";
    private static final String RULE = """
            INSERT INTO rule (hash, name, file, line, family, doc, drl) VALUES (?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (hash, name) DO NOTHING""";
    private static final String DELETE_FILES = "DELETE FROM rule_file";
    private static final String RULE_FILE =
            "INSERT INTO rule_file (hash, name, content) VALUES (?, ?, ?) ON CONFLICT (hash, name) DO NOTHING";
    static final String LAST_FILES = """
            SELECT name, content FROM rule_file WHERE hash = (
                SELECT rule_set.hash FROM rule_set WHERE EXISTS (SELECT 1 FROM rule_file f WHERE f.hash = rule_set.hash)
                ORDER BY saved_at DESC, rule_set.hash LIMIT 1)""";

    private final Supplier<Optional<String>> problem;
    private final Supplier<Optional<String>> fileProblem;
    private final Clock clock;
    private final Outage outage;
    private final WriteQueue queue = new WriteQueue();
    private final WriteThread writer;
    private final ReadPool reader;
    private final Leases leases;
    private final Rewinds rewinds;
    private final ClusterLeases clusters;
    private final SeriesStates states;
    private final Heartbeat heartbeat;
    private final SqlOutbox outbox;
    private final SqlHistory history;
    private final AlertSummaries summaries;
    private final MessageLog messages;
    private final DutyLog duties;
    private final ProbeRows probes;
    private final SqlAudit audit;
    private final NoteStore notes;
    private final RecordStore<Silence> silences;
    private final RecordStore<RotaOverride> takeovers;
    private final PhoneStore phone;
    private final RecordStore<UsedLink> usedLinks;
    private final RecordStore<ServiceIncident> serviceIncidents;
    private final Retention retention;
    private final EarlierAlertPacker earlierAlerts;
    private final PackedLife packedLife = new PackedLife();

    /** What {@link #close} closes, the last one first. */
    private final Deque<AutoCloseable> resources;

    /** The number of diagnostics that this process was given to write. */
    private final AtomicLong diagnostics = new AtomicLong();

    private SqlStore(
            Database database,
            StoreSettings settings,
            MeterRegistry registry,
            Clock clock,
            SharedStoreMode mode,
            Deque<AutoCloseable> resources,
            Supplier<String> lockProblem) {
        this.fileProblem = () -> database.openFile().map(SqliteFile::problem);
        this.problem = () -> this.fileProblem.get().or(() -> Optional.ofNullable(lockProblem.get()));
        StoreMeters meters = new StoreMeters(registry);
        this.clock = clock;
        this.resources = resources;
        Rows rows = new Rows();
        this.outage = new Outage(database.toString(), clock);
        WriteCounter counter = settings.shared()
                ? new WriteCounter(settings.data(), mode.self().place())
                : null;
        this.rewinds = new Rewinds(counter, mode.nanos(), clock);
        resources.push(rewinds::upkeep);
        this.reader = new ReadPool(database, rewinds::checkReader);
        resources.push(reader);
        this.leases = new Leases(mode, reader);
        CompletionThread completions = new CompletionThread();
        DeliveryQueues queues = new DeliveryQueues();
        DegradedMode degradedMode = new DegradedMode(
                settings.degradedAfter(),
                outage,
                meters,
                queue,
                completions,
                queues,
                () -> fileProblem.get().isPresent());
        this.writer = new WriteThread(
                new WriterConnection(database, rewinds, leases),
                new GroupWriter(),
                queue,
                degradedMode,
                completions,
                outage,
                meters);
        resources.push(writer);
        this.clusters = new ClusterLeases(leases, writer, reader, rows, outage, clock);
        this.states = new SeriesStates(database, writer);
        this.heartbeat = new Heartbeat(leases, writer, outage, clock);
        resources.push(heartbeat);
        heartbeat.start();
        this.outbox = new SqlOutbox(
                new ReceiverLeases(leases, reader, writer, degradedMode, clock),
                reader,
                writer,
                degradedMode,
                queues,
                rows,
                meters,
                clock,
                rewinds,
                mode.alone());
        this.history = new SqlHistory(reader, degradedMode, rows);
        this.summaries = new AlertSummaries(reader, writer, rows);
        this.messages = new MessageLog(reader, writer);
        resources.push(messages);
        this.duties = new DutyLog(reader, writer);
        this.probes = new ProbeRows(reader, writer, new DiskReserve(database));
        this.audit = new SqlAudit(reader, writer);
        this.notes = new SqlNotes(reader, writer);
        this.silences = new SqlRecords<>(RecordTable.SILENCES, reader, writer).restoredBy(rewinds);
        this.takeovers = new SqlRecords<>(RecordTable.TAKEOVERS, reader, writer).restoredBy(rewinds);
        this.phone =
                new PhoneStore(documents(DocumentKind.PHONE_LOGS), reader, history, outbox, messages, degradedMode);
        this.usedLinks = new SqlRecords<>(RecordTable.USED_LINKS, reader, writer);
        this.serviceIncidents = new SqlRecords<>(RecordTable.SERVICE_INCIDENTS, reader, writer);
        this.retention = new Retention(settings.keep(), writer, reader, meters);
        this.earlierAlerts = new EarlierAlertPacker(reader, writer, rows);
    }

    /**
     * Opens the database of the settings, creates an SQLite file that does not exist, and locks the data directory until
     * {@link #close}. If the directory exists and cannot be written, it goes on in another one: see {@link #problem}. Blocks,
     * for some seconds if the database is large.
     *
     * @param settings the database and the data directory
     * @param registry takes the store's metrics
     * @param clock the time of rule sets, heartbeats and outages
     * @param self this process, as holder of leases
     * @throws StoreException saying where, what was found and what to do: the database is unreachable, not writable, locked,
     *     damaged, not Tocsin's, or of a newer version, or another process uses the data directory
     */
    public static SqlStore open(StoreSettings settings, MeterRegistry registry, Clock clock, LeaseHolder self) {
        Database database = Database.of(settings);
        SharedStoreMode mode = settings.shared() ? SharedStoreMode.withOthers(self) : SharedStoreMode.alone(self);
        Deque<AutoCloseable> resources = new ArrayDeque<>();
        try {
            DataLock data = DataLock.of(settings.data());
            resources.push(data);
            DataFolder.tighten(settings.data());
            database.openFile().ifPresent(file -> {
                DataLock lock = data.covers(file.directory()) ? data : DataLock.of(file.directory());
                resources.push(lock);
                file.lockedBy(lock);
                resources.push(file::close);
            });
            StoreFiles.refuseUnfinished(settings.data());
            database.prepare();
            SqlStore store = new SqlStore(database, settings, registry, clock, mode, resources, data::problem);
            store.problem().ifPresent(problem -> LOG.error(LogFamily.FAILURE, "❌ {}", problem));
            return store;
        } catch (RuntimeException fault) {
            close(resources);
            throw StoreException.of("opening " + database, fault);
        }
    }

    /** Opens the database for a process that is known by its process id. */
    public static SqlStore open(StoreSettings settings, MeterRegistry registry, Clock clock) {
        return open(
                settings,
                registry,
                clock,
                LeaseHolder.of("process " + ProcessHandle.current().pid()));
    }

    /** Opens a database of any kind in a given mode, without a lock on the data directory. */
    static SqlStore shared(StoreSettings settings, MeterRegistry registry, Clock clock, SharedStoreMode mode) {
        Database database = Database.of(settings);
        database.prepare();
        Deque<AutoCloseable> resources = new ArrayDeque<>();
        database.openFile().ifPresent(file -> resources.push(file::close));
        return new SqlStore(database, settings, registry, clock, mode, resources, () -> null);
    }

    /** Writes a heartbeat now, beside the periodic ones. */
    CompletionStage<?> heartbeat() {
        return heartbeat.beat();
    }

    @Override
    public Outbox outbox() {
        return outbox;
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    public AlertSummaries summaries() {
        return summaries;
    }

    @Override
    public MessageLog messages() {
        return messages;
    }

    @Override
    public DutyLog duties() {
        return duties;
    }

    @Override
    public ProbeRows probes() {
        return probes;
    }

    @Override
    public AuditLog audit() {
        return audit;
    }

    @Override
    public NoteStore notes() {
        return notes;
    }

    @Override
    public RecordStore<Silence> silences() {
        return silences;
    }

    @Override
    public RecordStore<RotaOverride> takeovers() {
        return takeovers;
    }

    @Override
    public DocumentStore documents(DocumentKind kind) {
        return new SqlDocuments(kind, reader, writer, rewinds);
    }

    @Override
    public PhoneStore phone() {
        return phone;
    }

    @Override
    public RecordStore<UsedLink> usedLinks() {
        return usedLinks;
    }

    @Override
    public RecordStore<ServiceIncident> serviceIncidents() {
        return serviceIncidents;
    }

    @Override
    public Leases leases() {
        return leases;
    }

    @Override
    public Rewinds rewinds() {
        return rewinds;
    }

    @Override
    public CompletionStage<Boolean> storeAgain(
            String cluster, ClusterSnapshot held, Function<StoredAlert, Transaction> end) {
        ClusterRewrite rewrite = new ClusterRewrite(cluster, held, end, this::packed, clock.instant());
        return writer.run("storing cluster " + Text.clean(cluster) + " again", rewrite::write)
                .whenComplete((written, fault) -> {
                    if (fault != null) {
                        LOG.warn(LogFamily.FAILURE, "❌ {}", fault.getMessage());
                        if (outage.ongoing() || SqlErrors.unavailable(fault)) {
                            rewinds.requestState(cluster, held.epoch());
                        }
                    }
                });
    }

    @Override
    public ClusterSnapshot claim(String cluster) {
        return clusters.claim(cluster);
    }

    @Override
    public CompletionStage<Void> release(String cluster, long epoch) {
        return clusters.release(cluster, epoch, false);
    }

    @Override
    public CompletionStage<Void> release(String cluster) {
        return clusters.release(cluster);
    }

    @Override
    public CompletionStage<Void> retire(String cluster, long epoch) {
        return clusters.release(cluster, epoch, true);
    }

    @Override
    public CompletionStage<Void> commit(Transaction transaction, Runnable degraded) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        long diagnostic = diagnostics.getAndAdd(transaction.diagnostics().size());
        writer.submit(new WriteRequest.Commit(transaction, packed(transaction), diagnostic, degraded, done));
        return done;
    }

    /**
     * Packs on the caller's thread, as all clusters share the write thread. Null if that fails; an element is null
     * if its alert is deleted.
     */
    private List<byte[]> packed(Transaction transaction) {
        try {
            return transaction.changes().stream()
                    .map(change -> change.discarded() ? null : packedLife.pack(change.life()))
                    .toList();
        } catch (RuntimeException fault) {
            // the write thread will fail on it too, and that in the order of the cluster's transactions
            LOG.debug("an alert of {} cannot be encoded", transaction.cluster(), fault);
            return null;
        }
    }

    @Override
    public CompletionStage<Void> saveState(String cluster, long epoch, Map<Integer, byte[]> blocks) {
        return states.save(cluster, epoch, blocks);
    }

    @Override
    public void beginStart() {
        writer.beginEssential();
    }

    @Override
    public void endStart() {
        writer.endEssential();
    }

    @Override
    public boolean full() {
        return queue.full();
    }

    @Override
    public List<String> clusters() {
        return reader.list("reading the clusters", CLUSTERS, row -> row.getString(1)).stream()
                .sorted()
                .toList();
    }

    @Override
    public void saveRules(String ruleHash, List<RuleInfo> rules, Map<String, String> files) {
        String what = "storing a rule set";
        Instant now = clock.instant();
        BlockingResult.of(
                writer.run(what, c -> saveRules(c, ruleHash, rules, now) + saveFiles(c, ruleHash, files)), what);
    }

    private static int saveFiles(Connection connection, String hash, Map<String, String> files) throws SQLException {
        StatementBatch.update(connection, DELETE_FILES);
        try (StatementBatch batch = new StatementBatch(connection, RULE_FILE)) {
            // sorted, so that two members that store the same files cannot deadlock
            for (Map.Entry<String, String> file : new TreeMap<>(files).entrySet()) {
                batch.add(hash, file.getKey(), file.getValue());
            }
            return batch.execute();
        }
    }

    @Override
    public Map<String, String> lastRules() {
        return reader.read(
                "reading the last rules",
                h -> h.createQuery(LAST_FILES).reduceRows(new TreeMap<>(), (files, row) -> {
                    files.put(row.getColumn("name", String.class), row.getColumn("content", String.class));
                    return files;
                }));
    }

    private static int saveRules(Connection connection, String hash, List<RuleInfo> rules, Instant now)
            throws SQLException {
        StatementBatch.update(connection, RULE_SET, hash, MicrosColumn.of(now));
        try (StatementBatch batch = new StatementBatch(connection, RULE)) {
            for (RuleInfo rule : rules) {
                batch.add(
                        hash,
                        rule.ref().name(),
                        rule.ref().file(),
                        rule.ref().line(),
                        rule.family(),
                        rule.doc(),
                        rule.text());
            }
            return batch.execute();
        }
    }

    @Override
    public boolean reachable() {
        return !outage.ongoing() && reader.works();
    }

    @Override
    public Optional<String> problem() {
        return problem.get();
    }

    @Override
    public boolean isTemporary() {
        return fileProblem.get().isPresent();
    }

    @Override
    public int purge(Instant now) {
        return retention.purge(now);
    }

    @Override
    public int packOldAlerts() {
        return earlierAlerts.packNext();
    }

    @Override
    public int summarizeOldAlerts() {
        return summaries.completeOld();
    }

    @Override
    public int trimDiagnostics() {
        return retention.trimDiagnostics();
    }

    @Override
    public void close() {
        close(resources);
    }

    private static void close(Deque<AutoCloseable> resources) {
        while (!resources.isEmpty()) {
            try {
                resources.pop().close();
            } catch (Exception fault) {
                LOG.warn("closing the store: {}", SqlErrors.text(fault));
            }
        }
    }
}

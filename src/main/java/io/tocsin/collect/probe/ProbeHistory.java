package io.tocsin.collect.probe;

import io.tocsin.model.HealthCheck;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.binary.BinaryWriter;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.ProbeRows;
import io.tocsin.store.ProbeRows.Row;
import io.tocsin.store.StoreException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps how each probe has been. A result waits in memory, and a thread of its own stores what waits in small transactions, so that
 * neither a probe nor an alert waits for the history. Thread-safe.
 *
 * <p>Every member runs every probe, and none owns its history. A member stores its runs only if no other has just done so, and keeps
 * them until the store has their rounds. When the member that wrote is killed, the next one therefore fills in what it had not stored.
 */
public final class ProbeHistory implements AutoCloseable {
    /** How often {@link #storeSoon} is to be called. */
    public static final Duration STORE_EVERY = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(ProbeHistory.class);

    /** A stored run that is younger was stored by another member, since this one has last looked. */
    private static final long JUST_STORED_MS = STORE_EVERY.toMillis() * 3 / 4;

    @Limit("results of a probe that wait to be stored")
    private static final int MOST_WAITING = 200;

    private static final int LONGEST_ERROR = 200;

    /** The probes of one transaction, which is the most that an alert waits for. */
    private static final int SLICE = 50;

    private static final long CLOSE_SECONDS = 3;

    private final ProbeRows rows;
    private final Clock clock;

    /** One round may wait behind the running one, and stores all that further ones would. */
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(1),
            ProbeHistory::daemon,
            new ThreadPoolExecutor.DiscardOldestPolicy());

    /** By the name of the check, oldest first. Guarded by this, like {@link #dropped}. */
    private final Map<String, Deque<ProbeRun>> waiting = new HashMap<>();

    private long dropped;
    private volatile boolean failing;
    private volatile boolean damageLogged;
    private volatile Map<String, ProbeSettings> configured = Map.of();

    /** Stores nothing before {@link #storeSoon} or {@link #close}. */
    public ProbeHistory(ProbeRows rows, Clock clock) {
        this.rows = rows;
        this.clock = clock;
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "tocsin-probe-history");
        thread.setDaemon(true);
        return thread;
    }

    /** Takes the probes whose history {@link #read} has from now on. */
    public void configure(List<ProbeSettings> probes) {
        Map<String, ProbeSettings> byCheck = new HashMap<>();
        for (ProbeSettings probe : probes) {
            String prefix = probe.target() instanceof ProbeSettings.Nagios ? HealthCheck.PLUGIN : "";
            byCheck.put(prefix + probe.name(), probe);
        }
        configured = byCheck;
    }

    /** The names of their checks, sorted. */
    public List<String> names() {
        return configured.keySet().stream().sorted().toList();
    }

    /**
     * Notes the result of a run. Never blocks.
     *
     * @param covered the time since the run before; zero if Tocsin has not looked all that time
     */
    public void add(HealthCheck check, Duration covered) {
        ProbeRun run = new ProbeRun(
                check.receivedAt().toEpochMilli(),
                covered.toMillis(),
                check.durationMs() == null ? 0 : Math.round(check.durationMs()),
                check.result(),
                check.error() == null ? "" : Text.clean(Text.cut(check.error(), LONGEST_ERROR)));
        synchronized (this) {
            Deque<ProbeRun> runs = waiting.computeIfAbsent(check.checkName(), any -> new ArrayDeque<>());
            runs.add(run);
            if (runs.size() > MOST_WAITING) {
                runs.removeFirst();
                dropped++;
            }
        }
    }

    /**
     * The history of those checks that are configured probes, with the runs that wait, as the API has it. Blocks.
     *
     * @param checks their names, a hundred or so at most
     * @param withHours whether the sums of each hour are wanted too
     * @throws StoreException if the store is unavailable
     */
    public JsonArray read(Collection<String> checks, boolean withHours) {
        Map<String, ProbeSettings> probes = configured;
        List<String> names =
                checks.stream().distinct().filter(probes::containsKey).toList();
        // before the store is read, as a run leaves them once it is stored
        Map<String, List<ProbeRun>> runs = waitingRuns(names);
        long now = clock.millis();
        Map<String, ProbePast> pasts = readRecent(names, now);
        readRows(pasts, rows.days(names, ProbeRows.dayOf(now - ProbeRows.KEPT.toMillis())), ProbePast::readDay);
        JsonArray all = new JsonArray();
        pasts.forEach((name, past) -> {
            runs.get(name).forEach(past::add);
            ProbeSettings probe = probes.get(name);
            all.add(JsonObject.of("name", name, "cluster", probe.cluster(), "node", probe.node())
                    .mergeIn(past.json(withHours)));
        });
        return all;
    }

    /** Has {@link #store} run on its own thread. Never blocks. */
    public void storeSoon() {
        if (!waitingNames().isEmpty()) {
            thread.execute(this::store);
        }
    }

    /** Stores the runs that wait, unless another member has just stored their probes. If that fails, they go on waiting. Blocks. */
    public void store() {
        store(false);
    }

    /** Stores the runs that wait; blocks for a few seconds at most. */
    @Override
    public void close() {
        if (!waitingNames().isEmpty()) {
            thread.execute(() -> store(true));
        }
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn(LogFamily.FAILURE, "⚠️ the latest results of probes were not stored in time");
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        thread.shutdownNow();
    }

    /** @param last whether this member has no other chance, so that it leaves nothing to one that has just written */
    private void store(boolean last) {
        List<String> names = List.copyOf(new TreeSet<>(waitingNames()));
        BinaryWriter out = new BinaryWriter();
        try {
            for (int from = 0; from < names.size(); from += SLICE) {
                store(names.subList(from, Math.min(names.size(), from + SLICE)), last, out);
            }
            failing = false;
            reportDropped();
        } catch (StoreException fault) {
            if (!failing) {
                LOG.warn(
                        LogFamily.FAILURE,
                        "⚠️ the history of probes is not stored for now: {}",
                        Text.clean(fault.getMessage()));
            }
            failing = true;
        }
    }

    private void store(List<String> names, boolean last, BinaryWriter out) {
        Map<String, List<ProbeRun>> runs = waitingRuns(names);
        long now = clock.millis();
        Map<String, ProbePast> pasts = readRecent(names, now);
        List<String> due = names.stream()
                .filter(name -> last || now - pasts.get(name).newest() > JUST_STORED_MS)
                .toList();
        long oldest = due.stream()
                .flatMap(name -> runs.get(name).stream())
                .mapToLong(ProbeRun::at)
                .min()
                .orElse(now);
        readRows(pasts, rows.days(due, ProbeRows.dayOf(oldest)), ProbePast::readDay);
        List<Row> recent = new ArrayList<>();
        List<Row> days = new ArrayList<>();
        for (String name : due) {
            ProbePast past = pasts.get(name);
            boolean changed = false;
            for (ProbeRun run : runs.get(name)) {
                changed |= past.add(run);
            }
            if (changed) {
                recent.add(past.recentRow(out));
                days.addAll(past.changedDayRows(out));
            }
        }
        if (!recent.isEmpty()) {
            rows.write(recent, days);
        }
        pasts.forEach((name, past) -> forgetUpTo(name, past.newest()));
    }

    private Map<String, ProbePast> readRecent(List<String> names, long now) {
        Map<String, ProbePast> pasts = new LinkedHashMap<>();
        names.forEach(name -> pasts.put(name, new ProbePast(name, now)));
        readRows(pasts, rows.recent(names), ProbePast::readRecent);
        return pasts;
    }

    private void readRows(Map<String, ProbePast> pasts, List<Row> stored, BiConsumer<ProbePast, Row> read) {
        for (Row row : stored) {
            try {
                read.accept(pasts.get(row.probe()), row);
            } catch (RuntimeException damaged) {
                if (!damageLogged) {
                    damageLogged = true;
                    LOG.warn(
                            LogFamily.FAILURE,
                            "⚠️ a part of the history of probe {} cannot be read, and counts as unknown: {}",
                            Text.clean(row.probe()),
                            damaged.getMessage());
                }
            }
        }
    }

    private synchronized List<String> waitingNames() {
        return List.copyOf(waiting.keySet());
    }

    private synchronized Map<String, List<ProbeRun>> waitingRuns(List<String> names) {
        Map<String, List<ProbeRun>> runs = new HashMap<>();
        names.forEach(name -> runs.put(name, waiting.containsKey(name) ? List.copyOf(waiting.get(name)) : List.of()));
        return runs;
    }

    private synchronized void forgetUpTo(String name, long stored) {
        waiting.computeIfPresent(name, (any, runs) -> {
            runs.removeIf(run -> !run.follows(stored));
            return runs.isEmpty() ? null : runs;
        });
    }

    private void reportDropped() {
        long lost;
        synchronized (this) {
            lost = dropped;
            dropped = 0;
        }
        if (lost > 0) {
            LOG.warn(
                    LogFamily.FAILURE,
                    "⚠️ the history of probes misses {} results that waited too long for the store; their time counts as unknown",
                    lost);
        }
    }
}

package io.tocsin.collect.probe;

import io.tocsin.model.Limit;
import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;
import io.tocsin.store.ProbeRows;
import io.tocsin.store.ProbeRows.Row;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The latest results of one probe and its sums by the hour, as far as they were read from {@link ProbeRows}. Each row knows its newest
 * run, so no round counts twice, whichever members add it. Instants are milliseconds since 1970, and hours are counted from then.
 */
final class ProbePast {
    @Limit("latest results of a probe that are kept")
    private static final int MOST_RECENT = 50;

    private static final int VERSION = 1;
    private static final int HOURS_A_DAY = 24;
    private static final long HOUR_MS = Duration.ofHours(1).toMillis();

    /** A stored run that is further ahead stems from a wrong clock, and must not keep the runs until then from counting. */
    private static final long AHEAD_MS = Duration.ofMinutes(5).toMillis();

    private final String probe;
    private final long now;
    private final Deque<ProbeRun> recent = new ArrayDeque<>();
    private final TreeMap<Long, RunSums> hours = new TreeMap<>();
    private final Map<Long, Long> newestOfDay = new HashMap<>();
    private final Set<Long> changedDays = new TreeSet<>();

    /** It outlasts the latest results; null if there was none. */
    private ProbeRun lastFailure;

    ProbePast(String probe, long now) {
        this.probe = probe;
        this.now = now;
    }

    /** When its newest run ended; 0 if it has none. */
    long newest() {
        return recent.isEmpty() ? 0 : recent.getLast().at();
    }

    /** Adds a run unless its round is known already; returns whether it did. The row of its day must have been read. */
    boolean add(ProbeRun made) {
        if (!made.follows(newest())) {
            return false;
        }
        ProbeRun run = made.after(newest());
        recent.add(run);
        if (recent.size() > MOST_RECENT) {
            recent.removeFirst();
        }
        lastFailure = run.passed() ? lastFailure : run;
        long day = ProbeRows.dayOf(run.at());
        if (run.follows(newestOfDay.getOrDefault(day, 0L))) {
            hours.merge(Math.floorDiv(run.at(), HOUR_MS), RunSums.of(run), RunSums::plus);
            newestOfDay.put(day, run.at());
            changedDays.add(day);
        }
        return true;
    }

    /** @throws RuntimeException if the row is damaged; nothing of it is taken then */
    void readRecent(Row row) {
        BinaryReader in = open(row);
        ProbeRun failure = in.readByte() == 0 ? null : ProbeRun.read(in, ProbeRun.ORIGIN);
        List<ProbeRun> runs = new ArrayList<>();
        for (ProbeRun run = ProbeRun.ORIGIN; in.hasMore(); ) {
            run = ProbeRun.read(in, run);
            runs.add(run);
        }
        runs.removeIf(run -> run.at() > now + AHEAD_MS);
        recent.addAll(runs);
        lastFailure = failure;
    }

    Row recentRow(BinaryWriter out) {
        begin(out);
        out.writeByte(lastFailure == null ? 0 : 1);
        if (lastFailure != null) {
            lastFailure.write(out, ProbeRun.ORIGIN);
        }
        ProbeRun before = ProbeRun.ORIGIN;
        for (ProbeRun run : recent) {
            run.write(out, before);
            before = run;
        }
        return row(ProbeRows.dayOf(newest()), out);
    }

    /** @throws RuntimeException if the row is damaged; nothing of it is taken then */
    void readDay(Row row) {
        BinaryReader in = open(row);
        long newest = in.readSigned();
        Map<Long, RunSums> read = new TreeMap<>();
        for (long hour = row.day() * HOURS_A_DAY; hour < (row.day() + 1) * HOURS_A_DAY; hour++) {
            RunSums sums = RunSums.read(in);
            if (sums.runs() > 0 && hour * HOUR_MS <= now + AHEAD_MS) {
                read.put(hour, sums);
            }
        }
        hours.putAll(read);
        newestOfDay.put(row.day(), newest > now + AHEAD_MS ? 0 : newest);
    }

    /** The rows of the days to which runs were added. */
    List<Row> changedDayRows(BinaryWriter out) {
        List<Row> rows = new ArrayList<>();
        for (long day : changedDays) {
            begin(out);
            out.writeSigned(newestOfDay.get(day));
            // also the hours to come, so that the row keeps nearly its size and its place in the database
            for (long hour = day * HOURS_A_DAY; hour < (day + 1) * HOURS_A_DAY; hour++) {
                hours.getOrDefault(hour, RunSums.NONE).write(out);
            }
            rows.add(row(day, out));
        }
        return rows;
    }

    private static BinaryReader open(Row row) {
        BinaryReader in = new BinaryReader();
        in.setBytes(row.state(), row.state().length);
        int version = in.readByte();
        if (version != VERSION) {
            throw new IllegalStateException("found version " + version + ", this Tocsin reads version " + VERSION);
        }
        return in;
    }

    private static void begin(BinaryWriter out) {
        out.clear();
        out.writeByte(VERSION);
    }

    private Row row(long day, BinaryWriter out) {
        return new Row(probe, day, Arrays.copyOf(out.bytes(), out.size()));
    }

    /** As the API has it, without the name and place of the probe. */
    JsonObject json(boolean withHours) {
        long month = ProbeRows.KEPT.toHours();
        JsonObject json = new JsonObject()
                .put(
                        "results",
                        new JsonArray(recent.stream().map(ProbeRun::json).toList()))
                .put("last_failure", lastFailure == null ? null : lastFailure.json())
                .put("day", sumsOfLast(HOURS_A_DAY))
                .put("month", sumsOfLast(month));
        if (withHours) {
            JsonArray each = new JsonArray();
            hours.tailMap(firstOfLast(month))
                    .forEach((hour, sums) -> each.add(sums.json(Math.min(HOUR_MS, now - hour * HOUR_MS))
                            .put("at", Instant.ofEpochMilli(hour * HOUR_MS).toString())));
            json.put("hours", each);
        }
        return json;
    }

    /** The present hour counts as one of them. */
    private long firstOfLast(long count) {
        return Math.floorDiv(now, HOUR_MS) - count + 1;
    }

    private JsonObject sumsOfLast(long count) {
        long first = firstOfLast(count);
        return hours.tailMap(first).values().stream()
                .reduce(RunSums.NONE, RunSums::plus)
                .json(now - first * HOUR_MS);
    }
}

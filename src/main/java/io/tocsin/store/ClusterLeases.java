package io.tocsin.store;

import static io.tocsin.store.LeaseClaims.Kind.CLUSTER;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Change;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.sources.SeenSource;
import io.tocsin.store.Rows.StoredLife;
import io.tocsin.tracking.Episode;
import io.tocsin.tracking.StoredAlert;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Claims monitored clusters for this process, reads what is stored of them, and releases them. */
final class ClusterLeases {
    // sorted by this process: a server may need longer for so many documents than a statement may take
    private static final String OPEN =
            "SELECT " + Rows.LIFE + " FROM alert WHERE cluster = ? AND state IN ('pending', 'firing', 'acknowledged')";
    private static final String MUTED =
            "SELECT " + Rows.LIFE + " FROM alert WHERE cluster = ? AND muted = 1 ORDER BY life, id";
    private static final String UNREPORTED = "SELECT " + Rows.LIFE + " FROM alert WHERE cluster = ? AND unreported = 1";
    private static final String LIFE_FLOOR = "SELECT life_floor FROM owner WHERE cluster = ?";
    private static final String LIVES = "SELECT alert_type, subject, lives FROM life WHERE cluster = ? AND lives > ?";
    private static final String SOURCES =
            "SELECT node, check_name, last_seen, silent, ttl_millis, labels FROM source WHERE cluster = ? ORDER BY name";

    // the expression keeps SQLite from reading all alerts that the cluster ever had
    private static final String ENDED_LATELY = " FROM alert WHERE cluster || '' = ? AND resolved_at >= ?";

    // see Transition.recovery()
    private static final String RECOVERED = "SELECT " + Rows.LIFE + ENDED_LATELY
            + " AND EXISTS (SELECT 1 FROM transition"
            + " WHERE alert_id = alert.id AND kind = 'routed' AND by_whom IS NOT NULL)";

    // compared by this process: a server that has not counted a storm yet would join each of its alerts with every
    // other
    private static final String ENDED =
            "SELECT " + Rows.LIFE + ", alert_type, subject, life" + ENDED_LATELY + " AND fired_at IS NOT NULL";

    // the type is written out, as the index holds only such alerts
    private static final String ENDED_OUTAGES = "SELECT " + Rows.LIFE + ", alert_type, subject, life FROM alert"
            + " WHERE alert_type = '" + io.tocsin.model.Outage.ALERT_TYPE
            + "' AND cluster = ? AND resolved_at IS NOT NULL AND fired_at IS NOT NULL"
            + " ORDER BY resolved_at DESC LIMIT " + ClusterSnapshot.MAX_OUTAGES;

    /** How far before the newest end a restart looks for a place that has ended under a silence. */
    private static final Duration PLACES_FOR = Duration.ofDays(1);

    private static final String ENDED_PLACES = ENDED + " AND alert_type IN ('nodes_silent', 'nodes_unreachable')";

    // the mark of a change is in the packed alert
    private static final String MAYBE_CHANGES =
            "SELECT " + Rows.LIFE + ENDED_LATELY + " AND fired_at IS NOT NULL AND muted <> 2 AND severity = 'info'";

    private static final String FIRED = "SELECT alert_type, subject, node, fired_at, severity, resolved_at"
            + ENDED_LATELY + " AND fired_at IS NOT NULL AND muted <> 2 ORDER BY fired_at, id";

    private final LeaseClaims claims;
    private final Leases leases;
    private final WriteThread writer;
    private final ReadPool reader;
    private final Rows rows;
    private final Outage outage;
    private final Clock clock;

    ClusterLeases(Leases leases, WriteThread writer, ReadPool reader, Rows rows, Outage outage, Clock clock) {
        this.claims = new LeaseClaims(leases);
        this.leases = leases;
        this.writer = writer;
        this.reader = reader;
        this.rows = rows;
        this.outage = outage;
        this.clock = clock;
    }

    /** See {@link Store#claim}. */
    ClusterSnapshot claim(String cluster) {
        String what = "taking cluster " + Text.clean(cluster) + " over";
        LeaseClaims.Permit permit = leases.mode.alone() ? null : permit(what, cluster);
        long epoch;
        writer.beginEssential();
        try {
            epoch = BlockingResult.of(writer.run(what, c -> take(c, cluster, permit)), what);
        } finally {
            writer.endEssential();
        }
        leases.claimed(CLUSTER, cluster, epoch);
        // only this process writes to the cluster now, and not before this method returns,
        // so a reader can load it while the write thread goes on with heartbeats
        // in a transaction the driver fetches rows in portions, so that no answer keeps the server busy for long
        return reader.read(what, h -> h.inTransaction(same -> read(same.getConnection(), cluster, epoch)))
                .get();
    }

    private long take(Connection c, String cluster, LeaseClaims.Permit permit) throws SQLException {
        long epoch = claims.take(c, CLUSTER, cluster, permit);
        SeriesStates.claim(c, cluster);
        ReadingRows.claim(c, cluster);
        return epoch;
    }

    private LeaseClaims.Permit permit(String what, String cluster) {
        if (outage.ongoing()) {
            throw new StoreException(what + " failed: " + DegradedMode.UNAVAILABLE, null);
        }
        return reader.read(what, h -> claims.permit(h, CLUSTER, cluster));
    }

    /** See {@link Store#release} and {@link Store#retire}. */
    CompletionStage<Void> release(String cluster, long epoch, boolean retired) {
        return writer.run(
                        "releasing cluster " + Text.clean(cluster),
                        c -> LeaseClaims.release(c, CLUSTER, cluster, epoch, retired))
                .thenAccept(any -> leases.released(CLUSTER, cluster, epoch));
    }

    /** See {@link Store#release(String)}. */
    CompletionStage<Void> release(String cluster) {
        long known = leases.epochHeld(cluster);
        return writer.run("releasing cluster " + Text.clean(cluster), c -> claims.releaseOwn(c, CLUSTER, cluster))
                .thenAccept(any -> leases.released(CLUSTER, cluster, known));
    }

    /** Reads the rows of a cluster. The result decodes them, so that the transaction stays short. */
    private Supplier<ClusterSnapshot> read(Connection c, String cluster, long epoch) throws SQLException {
        List<StoredLife> open = StatementBatch.query(c, OPEN, StoredLife::new, cluster);
        List<StoredLife> muted = StatementBatch.query(c, MUTED, StoredLife::new, cluster);
        long lifeFloor = StatementBatch.query(c, LIFE_FLOOR, row -> row.getLong(1), cluster)
                .get(0);
        Map<AlertKey, Long> lives = new HashMap<>();
        // earlier versions stored long subjects whole, next to which there may be the shortened one
        StatementBatch.each(
                c, LIVES, row -> lives.merge(key(cluster, row), row.getLong(3), Math::max), cluster, lifeFloor);
        List<SeenSource> sources = StatementBatch.query(c, SOURCES, ClusterLeases::source, cluster);
        long recent = recent(c);
        List<StoredLife> recovered = StatementBatch.query(c, RECOVERED, StoredLife::new, cluster, recent);
        long withinGap =
                recent + ClusterSnapshot.RECENT.minus(Episode.LONGEST_GAP).toMillis() * 1000;
        Map<AlertKey, Ended> lastToEnd = lastToEnd(c, cluster, withinGap);
        long placesSince = recent + ClusterSnapshot.RECENT.minus(PLACES_FOR).toMillis() * 1000;
        StatementBatch.each(c, ENDED_PLACES, row -> keepIfLater(cluster, row, lastToEnd), cluster, placesSince);
        List<ClusterSnapshot.Fired> fired = fired(c, cluster, recent);
        List<StoredLife> maybeChanges = StatementBatch.query(c, MAYBE_CHANGES, StoredLife::new, cluster, recent);
        List<StoredLife> unreported = StatementBatch.query(c, UNREPORTED, StoredLife::new, cluster);
        Map<Integer, byte[]> state = SeriesStates.read(c, cluster);
        List<ReadingRows.Row> readings = ReadingRows.read(c, cluster);
        return () -> {
            List<StoredAlert> openLives = open.stream()
                    .map(rows::life)
                    .sorted(StoredAlert.OLDEST_FIRST)
                    .toList();
            openLives.stream()
                    .map(StoredAlert::alert)
                    .filter(alert -> alert.firedAt() != null)
                    .map(Alert::key)
                    .forEach(lastToEnd::remove);
            List<StoredAlert> endedLast = lastToEnd.values().stream()
                    .map(Ended::stored)
                    .map(rows::life)
                    .toList();
            return new ClusterSnapshot(
                    epoch,
                    openLives,
                    lives,
                    sources,
                    fired,
                    muted.stream().map(rows::life).toList(),
                    recovered.stream().map(rows::life).toList(),
                    lifeFloor,
                    unreported.stream()
                            .map(rows::life)
                            .sorted(StoredAlert.OLDEST_FIRST)
                            .toList(),
                    state,
                    interrupted(endedLast),
                    changes(maybeChanges, endedLast),
                    ReadingRows.decode(cluster, readings));
        };
    }

    /** A resolved alert, with its number among those of its key. */
    private record Ended(long life, StoredLife stored) {}

    /** A problem that comes and goes leaves many alerts, of which only the last one has to be unpacked. */
    private static Map<AlertKey, Ended> lastToEnd(Connection c, String cluster, long since) throws SQLException {
        Map<AlertKey, Ended> last = new HashMap<>();
        StatementBatch.each(c, ENDED, row -> keepIfLater(cluster, row, last), cluster, since);
        StatementBatch.each(c, ENDED_OUTAGES, row -> keepIfLater(cluster, row, last), cluster);
        return last;
    }

    private static void keepIfLater(String cluster, ResultSet row, Map<AlertKey, Ended> last) throws SQLException {
        last.merge(
                new AlertKey(cluster, row.getString("alert_type"), row.getString("subject")),
                new Ended(row.getLong("life"), new StoredLife(row)),
                BinaryOperator.maxBy(Comparator.comparingLong(Ended::life)));
    }

    /** The changes among some resolved alerts, the oldest first. */
    private List<Change> changes(List<StoredLife> maybeChanges, List<StoredAlert> endedLast) {
        // one that an exception has made a warning is found among the alerts that are unpacked anyway
        Stream<StoredAlert> raised =
                endedLast.stream().filter(life -> life.alert().severity() != Severity.INFO);
        return Stream.concat(maybeChanges.stream().map(rows::life), raised)
                .map(life -> Change.of(life.alert()))
                .filter(Objects::nonNull)
                .distinct()
                .sorted(Comparator.comparing(Change::at).thenComparing(Change::alertId))
                .toList();
    }

    /** Those of the last alerts of their keys that a return may continue, that have left a silence, or that are about an outage. */
    private static List<StoredAlert> interrupted(List<StoredAlert> endedLast) {
        return endedLast.stream()
                .filter(life -> life.mayBeContinued()
                        || life.hasEndedUnderAResponse()
                        || io.tocsin.model.Outage.isAbout(life.alert()))
                .sorted(StoredAlert.OLDEST_FIRST)
                .toList();
    }

    private static AlertKey key(String cluster, ResultSet row) throws SQLException {
        return new AlertKey(cluster, row.getString(1), row.getString(2));
    }

    private static SeenSource source(ResultSet row) throws SQLException {
        int flags = row.getInt(4);
        return new SeenSource(
                row.getString(1),
                row.getString(2),
                Rows.instant(row, 3),
                flags % 2 == 1,
                row.getLong(5),
                flags / 2,
                SourceLabelsJson.read(row.getString(6)));
    }

    /** {@link ClusterSnapshot#RECENT} before the newest end of an alert. */
    private long recent(Connection c) throws SQLException {
        // of all clusters, as the index has them in order; another member's clock may be ahead
        long newestEnd = StatementBatch.query(c, "SELECT MAX(resolved_at) FROM alert", row -> row.getLong(1))
                .get(0);
        return Math.min(newestEnd, MicrosColumn.of(clock.instant())) - ClusterSnapshot.RECENT.toMillis() * 1000;
    }

    private static List<ClusterSnapshot.Fired> fired(Connection c, String cluster, long since) throws SQLException {
        List<ClusterSnapshot.Fired> fired = StatementBatch.query(
                c,
                FIRED,
                row -> new ClusterSnapshot.Fired(
                        key(cluster, row),
                        row.getString(3),
                        Rows.instant(row, 4),
                        Rows.constant(Severity.class, row.getString(5)),
                        Rows.instant(row, 6)),
                cluster,
                since);
        Instant newest = fired.stream()
                .map(ClusterSnapshot.Fired::ended)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        return fired.stream()
                .filter(one -> !one.ended().plus(ClusterSnapshot.RECENT).isBefore(newest))
                .toList();
    }
}

package io.tocsin.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** Writes and reads the blocks in which the trends, windows and totals of each cluster are saved. */
final class SeriesStates {
    /** Blocks that one query reads, so that none takes long. */
    private static final int PAGE = 100;

    private static final String SAVE = """
            INSERT INTO series_state (cluster, block, state) VALUES (?, ?, ?)
            ON CONFLICT (cluster, block) DO UPDATE SET state = excluded.state""";
    private static final String DELETE = "DELETE FROM series_state WHERE cluster = ? AND block = ?";
    private static final String READ =
            "SELECT block, state FROM series_state WHERE cluster = ? AND block > ? ORDER BY block LIMIT " + PAGE;
    private static final String DELETE_OUTDATED = """
            DELETE FROM series_state
            WHERE cluster = ? AND EXISTS (SELECT 1 FROM owner WHERE cluster = ? AND state_epoch <> epoch - 1)""";
    private static final String CLAIM = "UPDATE owner SET state_epoch = epoch WHERE cluster = ?";
    private static final String DELETE_RETIRED = """
            DELETE FROM series_state WHERE (cluster, block) IN (
                SELECT cluster, block FROM series_state
                WHERE cluster IN (SELECT cluster FROM owner WHERE released = ?) LIMIT ?)""";

    private final WriteThread writer;
    private final DiskReserve reserve;

    SeriesStates(Database database, WriteThread writer) {
        this.writer = writer;
        this.reserve = new DiskReserve(database);
    }

    /** See {@link Store#saveState}. */
    CompletionStage<Void> save(String cluster, long epoch, Map<Integer, byte[]> blocks) {
        return writer.run("saving windows and trends", c -> write(c, cluster, epoch, blocks))
                .thenAccept(owned -> {
                    if (!owned) {
                        throw new FencedException(cluster, epoch);
                    }
                });
    }

    private boolean write(Connection connection, String cluster, long epoch, Map<Integer, byte[]> blocks)
            throws SQLException {
        reserve.require();
        if (StatementBatch.update(connection, GroupWriter.FENCE, cluster, epoch) == 0) {
            return false;
        }
        try (StatementBatch saved = new StatementBatch(connection, SAVE);
                StatementBatch deleted = new StatementBatch(connection, DELETE)) {
            for (Map.Entry<Integer, byte[]> block : blocks.entrySet()) {
                if (block.getValue().length == 0) {
                    deleted.add(cluster, block.getKey());
                } else {
                    saved.add(cluster, block.getKey(), block.getValue());
                }
            }
            deleted.execute();
            saved.execute();
        }
        return true;
    }

    /**
     * Takes the blocks of a cluster over, in the transaction that has raised its epoch. They are deleted if the owner before was of
     * a version that does not save them: they would resolve the alerts that it has fired, and fire those that it has resolved.
     */
    static void claim(Connection connection, String cluster) throws SQLException {
        StatementBatch.update(connection, DELETE_OUTDATED, cluster, cluster);
        StatementBatch.update(connection, CLAIM, cluster);
    }

    /** The blocks of a cluster by number. */
    static Map<Integer, byte[]> read(Connection connection, String cluster) throws SQLException {
        TreeMap<Integer, byte[]> blocks = new TreeMap<>();
        int before;
        do {
            before = blocks.size();
            StatementBatch.each(
                    connection,
                    READ,
                    row -> blocks.put(row.getInt(1), row.getBytes(2)),
                    cluster,
                    blocks.isEmpty() ? -1 : blocks.lastKey());
        } while (blocks.size() == before + PAGE);
        return blocks;
    }

    /** Deletes some blocks of clusters of which nothing is left; returns their number. */
    static int deleteRetired(Connection connection, int most) throws SQLException {
        return StatementBatch.update(connection, DELETE_RETIRED, LeaseClaims.RETIRED, most);
    }
}

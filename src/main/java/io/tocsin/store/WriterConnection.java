package io.tocsin.store;

import io.tocsin.platform.log.LogFamily;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection of the write thread, opened again after a fault. Not thread-safe. */
final class WriterConnection {
    private static final Logger LOG = LoggerFactory.getLogger(WriterConnection.class);

    private final Database database;
    private final Rewinds rewinds;
    private final Leases leases;
    private Connection connection;

    WriterConnection(Database database, Rewinds rewinds, Leases leases) {
        this.rewinds = rewinds;
        this.leases = leases;
        this.database = database;
    }

    /** See {@link SqliteFile#displaced}. */
    boolean displaced() {
        return database.openFile().filter(SqliteFile::displaced).isPresent();
    }

    /** Whether a write has failed in a way that a temporary copy of the database would end. */
    boolean copyWouldHelp(Exception fault) {
        return database.openFile().isPresent() && SqlErrors.unwritable(fault);
    }

    /** See {@link SqliteFile#moveToTemporary}. */
    boolean movedToTemporary(Exception fault, boolean mayBeEmpty) {
        close();
        SqliteFile file = database.openFile().orElseThrow();
        boolean moved = file.moveToTemporary(SqlErrors.text(fault), mayBeEmpty);
        if (moved) {
            LOG.error(LogFamily.FAILURE, "❌ {}", file.problem());
        }
        return moved;
    }

    /** The open connection; opens one if there is none. */
    Connection get() throws SQLException {
        if (connection == null) {
            connection = database.writer();
        }
        return connection;
    }

    /** Begins a transaction in a database that has all earlier ones of this process; see {@link Rewinds}. */
    Connection begin() throws SQLException {
        rewinds.begin(get(), leases);
        return connection;
    }

    /** The transaction has committed, with these commits and outcomes. */
    void committed(List<WriteRequest> requests) {
        rewinds.committed(requests);
    }

    /** Rolls back; closes a connection that fails even at that. */
    void rollBack() {
        try {
            if (connection != null) {
                connection.rollback();
            }
        } catch (SQLException fault) {
            LOG.debug("rollback failed: {}", SqlErrors.text(fault));
            close();
        }
    }

    /** Closes the connection; the next {@link #get} opens another. */
    void close() {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException fault) {
            LOG.debug("close failed: {}", SqlErrors.text(fault));
        } finally {
            connection = null;
        }
    }
}

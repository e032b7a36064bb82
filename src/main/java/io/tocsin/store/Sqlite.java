package io.tocsin.store;

import io.tocsin.model.Text;
import io.tocsin.platform.files.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;
import org.sqlite.SQLiteOpenMode;

/** An SQLite file. Only {@link #prepare} creates it. */
final class Sqlite implements Database {
    /** SQLite's header field {@code application_id} of Tocsin's files: "tocs". */
    private static final int APPLICATION = 0x746f6373;

    /** The size of the pages of a new file; an older file keeps its own. */
    private static final int PAGE = 16_384;

    /**
     * The size of the journal from which on its pages are copied into the file, bytes. In a storm the same pages change again
     * and again, and a larger journal copies them less often.
     */
    private static final int JOURNAL = 40 << 20;

    private static final Duration LONGEST_CHECK = Duration.ofSeconds(3);
    private static final int BUSY_MILLIS = 2000;
    private static final int READERS = 4;

    /** The place of the read version in the header of an SQLite file, and its value for a write-ahead log. */
    private static final int READ_VERSION = 19;

    private static final byte WITH_JOURNAL = 2;

    private final Path file;
    private final SqliteFile openFile;
    private final SQLiteDataSource readers;

    Sqlite(Path file) {
        this.file = file;
        this.openFile = new SqliteFile(file);
        this.readers = source(false);
    }

    /**
     * The file of the settings.
     *
     * @throws StoreException if the URL is not that of a file
     */
    static Sqlite of(StoreSettings settings) {
        String url = settings.url();
        if (url == null || url.isBlank()) {
            return new Sqlite(settings.data().resolve("tocsin.db"));
        }
        String path = url.startsWith("sqlite:") ? url.substring("sqlite:".length()) : "";
        if (path.isBlank() || path.startsWith(":") || path.startsWith("//") || path.contains("?")) {
            // the rest of a url may hold a password
            String found = url.startsWith("sqlite:") ? url : url.replaceAll("[:/@].*", ":…");
            throw new StoreException(
                    "store.url: found " + Text.clean(Text.cut(found, 80))
                            + "; write sqlite:FILE, such as sqlite:data/tocsin.db or sqlite:/var/lib/tocsin/tocsin.db",
                    null);
        }
        return new Sqlite(Path.of(path));
    }

    @Override
    public Optional<SqliteFile> openFile() {
        return Optional.of(openFile);
    }

    @Override
    public void prepare() {
        NativeCode.load(file);
        try {
            openFile.open(this::prepareFile, readers);
        } catch (SQLException fault) {
            throw refused(fault);
        }
    }

    private void prepareFile() {
        DatabaseFiles files = openFile.inUse();
        if (Files.exists(files.main())) {
            refuseForeign(files.main());
        } else {
            create(files);
        }
        // they may be outside of the data folder; SQLite gives a new journal the permissions of the main file
        List.of(files.main(), files.journal(), files.index()).forEach(PrivateFiles::tighten);
        check();
        if (!hasCurrentSchema()) {
            Schema.migrate(source(true), file.toString(), "");
        }
    }

    private boolean hasCurrentSchema() {
        try (Connection connection = source(false).getConnection()) {
            return Schema.isCurrent(connection);
        } catch (SQLException unreadable) {
            return false;
        }
    }

    /** The file. */
    Path file() {
        return file;
    }

    private Path journal() {
        return openFile.inUse().journal();
    }

    /**
     * Writes everything committed so far to another file, while other processes read and write this one.
     *
     * @param copy an empty file
     * @throws StoreException if the file is missing or damaged, or the copy cannot be written
     */
    void copyTo(Path copy) {
        NativeCode.load(file);
        if (!Files.exists(file)) {
            throw new StoreException(
                    file + " does not exist: set --data, --config and --set as for ./tocsin run", null);
        }
        refuseForeign(file);
        try (Connection connection = unchanging().getConnection();
                Statement statement = connection.createStatement();
                PreparedStatement vacuum = connection.prepareStatement("VACUUM INTO ?")) {
            // of the copy: restored, an older file has the present size of pages
            statement.execute("PRAGMA page_size = " + PAGE);
            vacuum.setString(1, copy.toAbsolutePath().toString());
            vacuum.execute();
            OverwriteDetector.remove(copy);
        } catch (SQLException fault) {
            if (SqlErrors.damaged(fault)) {
                throw refused(fault);
            }
            throw new StoreException(
                    file + " cannot be copied to "
                            + copy.toAbsolutePath().normalize().getParent() + " (" + SqlErrors.text(fault)
                            + "): check the free space and the permissions of both folders",
                    fault);
        }
    }

    /**
     * Checks the version of the schema and changes nothing.
     *
     * @param name the file's name in messages
     * @throws StoreException if it is newer than this version of Tocsin
     */
    void refuseNewer(String name) {
        NativeCode.load(file);
        if (!hasCurrentSchema()) {
            Schema.refuseNewer(source(false), name);
        }
    }

    private void refuseForeign(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new StoreException(file + " is not a file: set store.url to the database file", null);
        }
        if (!Files.isReadable(file) || !Files.isWritable(file)) {
            throw new StoreException(
                    file + " cannot be read and written: change its permissions or owner",
                    Files.isReadable(file) ? new AccessDeniedException(file.toString()) : null);
        }
        byte[] magic = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);
        try (InputStream in = Files.newInputStream(file)) {
            byte[] found = in.readNBytes(magic.length);
            if (found.length == 0) {
                throw damaged("is empty (0 bytes)", null);
            }
            if (!java.util.Arrays.equals(found, magic)) {
                throw new StoreException(
                        file
                                + " is not an SQLite database: set store.url to the database file; if this was one, restore a"
                                + " backup",
                        null);
            }
        } catch (IOException fault) {
            throw new StoreException(file + " cannot be read: " + SqlErrors.text(fault), fault);
        }
    }

    private void create(DatabaseFiles files) {
        Path file = files.main();
        if (hasJournal()) {
            throw new StoreException(
                    file + " is missing, but its journal " + journal() + " exists: move the database back beside"
                            + " it, or move the journal away to start with an empty database",
                    null);
        }
        Path fresh = files.fresh();
        try {
            Files.deleteIfExists(fresh);
            SQLiteDataSource source = new SQLiteDataSource();
            source.setUrl("jdbc:sqlite:" + fresh.toAbsolutePath());
            try (Connection connection = source.getConnection();
                    Statement statement = connection.createStatement()) {
                // before the first page is written
                statement.execute("PRAGMA page_size = " + PAGE);
                statement.execute("PRAGMA application_id = " + APPLICATION);
            }
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | SQLException fault) {
            throw new StoreException(file + " cannot be created: " + SqlErrors.text(fault), fault);
        }
    }

    private void check() {
        if (hasJournal() && !usesJournal()) {
            throw foreignJournal(null);
        }
        try (Connection connection = unchanging().getConnection();
                Statement statement = connection.createStatement()) {
            try (ResultSet id = statement.executeQuery("PRAGMA application_id")) {
                if (id.next() && id.getInt(1) != APPLICATION) {
                    throw new StoreException(
                            file + " is an SQLite database, but not Tocsin's: set store.url to another file", null);
                }
            }
            quickCheck(connection, statement);
            refuseLocked();
        } catch (SQLException fault) {
            throw refused(fault);
        }
    }

    /** Fails if another program is writing. */
    private void refuseLocked() throws SQLException {
        try (Connection connection = source(true).getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("BEGIN IMMEDIATE");
            statement.execute("ROLLBACK");
        }
    }

    private boolean hasJournal() {
        try {
            return Files.size(journal()) > 0;
        } catch (IOException none) {
            return false;
        }
    }

    /** Whether the file's header says that changes go to a journal; never so in a backup. */
    private boolean usesJournal() {
        try (InputStream in = Files.newInputStream(openFile.inUse().main())) {
            byte[] header = in.readNBytes(READ_VERSION + 1);
            return header.length > READ_VERSION && header[READ_VERSION] == WITH_JOURNAL;
        } catch (IOException fault) {
            throw new StoreException(file + " cannot be read: " + SqlErrors.text(fault), fault);
        }
    }

    /**
     * Connections that leave file and journal as they are. The last connection that may write moves the journal into the
     * file when it closes, which would destroy a file that the journal does not belong to.
     */
    private SQLiteDataSource unchanging() {
        SQLiteDataSource source = source(false);
        source.setReadOnly(hasJournal());
        return source;
    }

    /** The check of a large database ends after {@link #LONGEST_CHECK}, complete or not. */
    private void quickCheck(Connection connection, Statement statement) throws SQLException {
        long end = System.nanoTime() + LONGEST_CHECK.toNanos();
        ProgressHandler.setHandler(connection, 100_000, new ProgressHandler() {
            @Override
            protected int progress() {
                return System.nanoTime() - end > 0 ? 1 : 0;
            }
        });
        try (ResultSet found = statement.executeQuery("PRAGMA quick_check(1)")) {
            String text = found.next() ? found.getString(1) : "ok";
            if (!"ok".equals(text)) {
                throw damaged("is damaged (" + Text.clean(Text.cut(text.replaceAll("\\s+", " "), 200)) + ")", null);
            }
        } catch (SQLException fault) {
            if (System.nanoTime() - end <= 0) {
                throw fault;
            }
        } finally {
            ProgressHandler.clearHandler(connection);
        }
    }

    @Override
    public Connection writer() throws SQLException {
        if (openFile.displaced()) {
            openFile.putBack();
        }
        Connection connection = source(true).getConnection();
        try (Statement statement = connection.createStatement();
                ResultSet page = statement.executeQuery("PRAGMA page_size")) {
            statement.execute("PRAGMA wal_autocheckpoint = " + JOURNAL / page.getInt(1));
            connection.setAutoCommit(false);
            return connection;
        } catch (SQLException fault) {
            connection.close();
            throw fault;
        }
    }

    @Override
    public Connection visitor() throws SQLException {
        if (Files.notExists(file)) {
            return null;
        }
        NativeCode.load(file);
        return unchanging().getConnection();
    }

    @Override
    public DataSource readers() {
        return readers;
    }

    @Override
    public String readOnly() {
        return "PRAGMA query_only = 1";
    }

    @Override
    public int pool() {
        return READERS;
    }

    private SQLiteDataSource source(boolean writes) {
        SQLiteConfig config = new SQLiteConfig();
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        config.setBusyTimeout(BUSY_MILLIS);
        config.enforceForeignKeys(true);
        if (writes) {
            config.setJournalMode(SQLiteConfig.JournalMode.WAL);
            config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
            // with "immediate" the file would always be locked, as the driver begins a transaction after each commit
            config.setTransactionMode(SQLiteConfig.TransactionMode.DEFERRED);
            config.setJournalSizeLimit(64 << 20);
            config.setCacheSize(-64_000);
        }
        SQLiteDataSource source = new SQLiteDataSource(config);
        source.setUrl(openFile.inUse().url());
        return source;
    }

    private StoreException refused(SQLException fault) {
        if (SqlErrors.locked(fault)) {
            return new StoreException(
                    file
                            + " is locked by another program, such as a sqlite3 shell or a backup: stop it and start again",
                    fault);
        }
        if (!SqlErrors.damaged(fault)) {
            return new StoreException(
                    file + " cannot be opened (" + SqlErrors.text(fault) + "): check the disk and the permissions",
                    fault);
        }
        return damaged("is damaged (" + SqlErrors.text(fault) + ")", fault);
    }

    private StoreException foreignJournal(Throwable fault) {
        return new StoreException(
                file + " and its journal " + journal() + " do not belong together: if you copied a backup to " + file
                        + ", move the journal away and start again; ./tocsin restore does both",
                fault);
    }

    /** Whether the file is sound without its journal. */
    private boolean isSoundAlone() {
        SQLiteDataSource source = source(false);
        source.setReadOnly(true);
        source.setUrl("jdbc:sqlite:" + openFile.inUse().main().toAbsolutePath().toUri() + "?immutable=1");
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("PRAGMA quick_check(1)")) {
            return found.next() && "ok".equals(found.getString(1));
        } catch (SQLException damaged) {
            return false;
        }
    }

    private StoreException damaged(String what, Throwable fault) {
        boolean journal = hasJournal();
        if (journal && isSoundAlone()) {
            return foreignJournal(fault);
        }
        return new StoreException(
                file + " " + what + ": restore a backup with ./tocsin restore FILE, or move it"
                        + (journal ? " and its journal " + journal() : "") + " away to start with an empty database",
                fault);
    }

    @Override
    public String toString() {
        return file.toString();
    }
}

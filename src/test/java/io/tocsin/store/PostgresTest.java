package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static io.tocsin.store.SampleTransactions.notification;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.OwnThread;
import io.tocsin.Slow;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.AlertState;
import io.tocsin.model.ModelFixtures;
import io.tocsin.platform.secret.Secret;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.silence.Silence;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A PostgreSQL database: refused starts, several processes at once, sessions that hang. */
@Slow
class PostgresTest {
    @TempDir
    Path dir;

    private SqlStore open(PostgresSettings server) {
        return open(server, dir);
    }

    private static SqlStore open(PostgresSettings server, Path data) {
        return SqlStore.open(
                StoreSettings.of(server, data, StoreSettings.DEGRADED_AFTER),
                new SimpleMeterRegistry(),
                Clock.fixed(T0, ZoneOffset.UTC));
    }

    private void refused(PostgresSettings server, String... words) {
        assertThatThrownBy(() -> open(server))
                .isInstanceOf(StoreException.class)
                .satisfies(fault -> assertThat(fault.getMessage())
                        .startsWith(server.url())
                        .contains(words)
                        .doesNotContain("SECRETMARK"));
        // the failed start leaves no lock
        assertThatThrownBy(() -> open(server)).hasMessageStartingWith(server.url());
    }

    private static PostgresSettings with(PostgresSettings s, String user, String password, int port, String database) {
        return new PostgresSettings(
                s.host(),
                port,
                database,
                user,
                Secret.of(password),
                s.tls(),
                s.rootCert(),
                s.pool(),
                s.connectTimeout());
    }

    private static PostgresSettings with(PostgresSettings s, PostgresSettings.Tls tls) {
        return new PostgresSettings(
                s.host(),
                s.port(),
                s.database(),
                s.user(),
                s.password(),
                tls,
                s.rootCert(),
                s.pool(),
                s.connectTimeout());
    }

    private static void sql(PostgresSettings server, String... statements) throws SQLException {
        try (Connection connection = PostgresServer.connect(server);
                Statement statement = connection.createStatement()) {
            for (String one : statements) {
                statement.execute(one);
            }
        }
    }

    @Test
    void emptyDatabaseIsSetUpAndOpensAgain() {
        PostgresSettings server = PostgresServer.emptyDatabase();
        StoredAlert firing = life("main", "n1", 1, 2, AlertState.FIRING);
        StoreSettings settings = StoreSettings.of(server, dir, StoreSettings.DEGRADED_AFTER);
        Clock clock = Clock.fixed(T0, ZoneOffset.UTC);
        try (SqlStore store = SqlStore.open(settings, new SimpleMeterRegistry(), clock)) {
            long epoch = store.claim("main").epoch();
            done(store.commit(SampleTransactions.of("main", epoch, change(firing))));
        }
        try (SqlStore store = SqlStore.open(settings, new SimpleMeterRegistry(), clock)) {
            assertThat(store.claim("main").open()).containsExactly(firing);
        }
        assertThat(dir.resolve("tocsin.db")).doesNotExist();
    }

    @Test
    void membersCanStartAtTheSameTime() throws Exception {
        for (int round = 0; round < 3; round++) {
            PostgresSettings server = PostgresServer.emptyDatabase();
            CountDownLatch start = new CountDownLatch(1);
            List<CompletableFuture<SqlStore>> members = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                Path data = dir.resolve("member" + round + i);
                CompletableFuture<SqlStore> member = new CompletableFuture<>();
                members.add(member);
                new Thread(() -> {
                            try {
                                start.await();
                                member.complete(open(server, data));
                            } catch (InterruptedException | RuntimeException fault) {
                                member.completeExceptionally(fault);
                            }
                        })
                        .start();
            }
            start.countDown();
            for (CompletableFuture<SqlStore> member : members) {
                try (SqlStore store = done(member)) {
                    assertThat(store.clusters()).isEmpty();
                }
            }
        }
    }

    @Test
    void wrongPasswordIsRefused() {
        PostgresSettings server = PostgresServer.database();
        // the server checks no other role's password
        PostgresServer.execute("CREATE ROLE locked LOGIN PASSWORD 'right'", server);
        PostgresServer.askForPassword("locked");
        refused(
                with(server, "locked", "SECRETMARK", server.port(), server.database()),
                "does not accept the password of locked: check store.password");
    }

    @Test
    void unknownDatabaseIsRefused() {
        PostgresSettings server = PostgresServer.database();
        refused(
                with(server, PostgresServer.USER, "SECRETMARK", server.port(), "nowhere"),
                "the server has no database nowhere",
                "CREATE DATABASE nowhere OWNER postgres");
    }

    @Test
    void unknownUserIsRefused() {
        PostgresSettings server = PostgresServer.database();
        refused(
                with(server, "nobody", "SECRETMARK", server.port(), server.database()),
                "refuses the login of nobody",
                "role \"nobody\" does not exist");
    }

    @Test
    void unreachableServerIsRefused() {
        PostgresSettings server = PostgresServer.database();
        refused(
                with(server, PostgresServer.USER, "SECRETMARK", 1, server.database()),
                "cannot be reached",
                "check host and port");
    }

    @Test
    void silentServerIsRefused() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            PostgresSettings server = with(PostgresServer.database(), "t", "SECRETMARK", silent.getLocalPort(), "t");
            // without a time limit it would wait for ever
            assertThat(OwnThread.supply(() -> open(server)))
                    .failsWithin(Duration.ofMinutes(2))
                    .withThrowableOfType(ExecutionException.class)
                    .withCauseInstanceOf(StoreException.class)
                    .withMessageContaining("cannot be reached");
        }
    }

    @Test
    void serverThatAnswersLateAtTheStartIsUsed() throws Exception {
        PostgresSettings server = PostgresServer.database();
        try (CuttableProxy late = new CuttableProxy(server.port())) {
            late.delay(Duration.ofSeconds(3));
            // fails once if this process stands still for the rest of its patience
            await().untilAsserted(() -> new Postgres(late.to(server)).prepare());
        }
    }

    @Test
    void serverThatStallsAfterItsCheckIsWaitedFor() throws Exception {
        PostgresSettings server = PostgresServer.database();
        try (CuttableProxy stalled = new CuttableProxy(server.port())) {
            stalled.cut();
            try (ReadPool reader = new ReadPool(new Postgres(stalled.to(server)), any -> {})) {
                stalled.mend();
                await().untilAsserted(() -> assertThat(reader.<Integer>read(
                                "reading",
                                h -> h.createQuery("SELECT 1")
                                        .mapTo(Integer.class)
                                        .one()))
                        .isEqualTo(1));
            }
        }
    }

    @Test
    void serverWithoutTlsIsRefusedIfTlsIsRequired() {
        refused(with(PostgresServer.database(), PostgresSettings.Tls.REQUIRE), "offers no TLS", "store.tls");
        refused(with(PostgresServer.database(), PostgresSettings.Tls.VERIFY_FULL), "offers no TLS", "store.tls");
    }

    @Test
    void databaseOfAnotherProgramIsRefused() throws SQLException {
        PostgresSettings server = PostgresServer.emptyDatabase();
        sql(server, "CREATE TABLE songs (name TEXT)", "CREATE VIEW hits AS SELECT * FROM songs");
        refused(server, "is not Tocsin's: it contains hits, songs: set store.url to an empty database");
        sql(server, "CREATE TABLE schema_history (installed_rank INT, version TEXT, script TEXT)");
        refused(server, "is not Tocsin's: it contains hits, schema_history, songs");
        sql(server, "INSERT INTO schema_history VALUES (1, '1', 'V1__songs.sql')");
        refused(server, "is not Tocsin's");
    }

    /** The tables of the first script appear before its row in the history. */
    @Test
    void databaseThatAnotherMemberIsCreatingIsUsable() throws Exception {
        PostgresSettings server = PostgresServer.emptyDatabase();
        sql(server, "CREATE TABLE schema_history (installed_rank INT, version TEXT, script TEXT)");
        try (Connection connection = PostgresServer.connect(server);
                InputStream script = Schema.class.getResourceAsStream("/db/migration/" + Schema.BEGINNING)) {
            assertThat(new PostgresCheck(server).usable(connection)).isFalse();
            sql(server, new String(script.readAllBytes(), StandardCharsets.UTF_8));
            assertThat(new PostgresCheck(server).usable(connection)).isFalse();
        }
    }

    @Test
    void newerSchemaIsRefused() throws SQLException {
        PostgresSettings server = PostgresServer.database();
        sql(
                server,
                "INSERT INTO schema_history SELECT 99, '99', 'later', 'SQL', 'V99__later.sql', 1, 'x', installed_on, 1,"
                        + " true FROM schema_history WHERE installed_rank = 1");
        refused(server, "has schema version 99, this version of Tocsin knows up to ");
    }

    /** A migration that fails is no reason to give up what the database holds. */
    @Test
    void backupIsNamedOnlyIfTheSchemaWasChanged() throws SQLException {
        PostgresSettings changed = PostgresServer.database();
        sql(changed, "UPDATE schema_history SET checksum = 1 WHERE installed_rank = 2");
        refused(changed, "another build of Tocsin has created it, or schema_history was changed by hand");
        PostgresSettings odd = PostgresServer.database();
        sql(odd, "DELETE FROM schema_history WHERE version::int > 1");
        refused(odd, "the tables are not those of the version in schema_history");
    }

    @Test
    void databaseWithoutUtf8IsRefused() {
        refused(
                PostgresServer.emptyDatabase("ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0"),
                "is encoded in LATIN1: create it with TEMPLATE template0 ENCODING 'UTF8'");
    }

    @Test
    void databaseWithoutWritePrivilegesIsRefused() {
        PostgresSettings server = PostgresServer.emptyDatabase();
        PostgresServer.execute("CREATE ROLE guest LOGIN", server);
        refused(
                with(server, "guest", "any", server.port(), server.database()),
                "guest may not create tables in schema public: make that role the owner");
        PostgresServer.execute(
                "ALTER DATABASE " + server.database() + " SET default_transaction_read_only = on", server);
        refused(server, "is set to read-only");
    }

    @Test
    void dataDirectoryIsLockedAndTheDatabaseIsNot() {
        PostgresSettings server = PostgresServer.database();
        try (SqlStore one = open(server, dir.resolve("one"));
                SqlStore two = open(server, dir.resolve("two"))) {
            long old = one.claim("main").epoch();
            assertThatThrownBy(() -> open(server, dir.resolve("one"))).hasMessageContaining("is in use by process");
            two.claim("other");
            StoredAlert firing = life("main", "n1", 1, 1, AlertState.FIRING);
            done(one.commit(SampleTransactions.of("main", old, change(firing))));
            assertThat(two.clusters()).containsExactly("main", "other");
        }
    }

    @Test
    void zeroCharactersAreReplaced() {
        try (SqlStore store = open(PostgresServer.database())) {
            long epoch = store.claim("main").epoch();
            StoredAlert odd = life("main", "n\0\ud8001", 1, 1, AlertState.FIRING);
            Transition transition = ModelFixtures.transition(
                    odd.alert().id(),
                    1,
                    ChangeKind.FIRED,
                    T0,
                    io.tocsin.tracking.TransitionCause.READING,
                    "zero \0 here",
                    "ann\0",
                    List.of("on\0call"));
            done(store.commit(SampleTransactions.of(
                    "main",
                    epoch,
                    List.of(new Transaction.Change(odd, List.of(transition), false)),
                    List.of(notification(odd, "sl\0ack", ChangeKind.FIRED, true, T0)))));
            assertThat(store.history().transitions(odd.alert().id()))
                    .singleElement()
                    .matches(t -> t.detail().equals("zero \ufffd here") && t.by().equals("ann\ufffd"));
            // half a surrogate pair cannot be encoded in UTF-8
            assertThat(store.history().life(odd.alert().id()))
                    .get()
                    .matches(life -> life.alert().subject().equals("n\0?1"));
            assertThat(store.claim("main").open()).hasSize(1);
            assertThat(store.reachable()).isTrue();
        }
    }

    @Test
    void sessionThatIsEndedByTheServerIsReplacedAtOnce() throws SQLException {
        PostgresSettings server = PostgresServer.database();
        try (SqlStore store = open(server)) {
            long epoch = store.claim("main").epoch();
            sql(
                    server,
                    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database()"
                            + " AND pid <> pg_backend_pid()");
            done(store.commit(
                    SampleTransactions.of("main", epoch, change(life("main", "n1", 1, 1, AlertState.FIRING)))));
            assertThat(store.clusters()).containsExactly("main");
            assertThat(store.reachable()).isTrue();
        }
    }

    @Test
    void changeIsStoredAlthoughThisProcessFrozeWithinItsTransaction() {
        PostgresSettings server = PostgresServer.database();
        AtomicInteger attempts = new AtomicInteger();
        try (SqlStore store = open(server)) {
            done(store.documents(DocumentKind.CHECK_INS).update("backup", false, before -> {
                if (attempts.incrementAndGet() == 1) {
                    // the server ends the session after a second
                    await().until(() -> writers(server) == 0);
                }
                return "came";
            }));
            assertThat(store.documents(DocumentKind.CHECK_INS).all()).containsEntry("backup", "came");
            assertThat(store.reachable()).isTrue();
        }
    }

    @Test
    void changeIsRepeatedIfThisProcessFrozeBeforeItsCommit() {
        PostgresSettings server = PostgresServer.database();
        AtomicInteger attempts = new AtomicInteger();
        try (SqlStore store = open(server)) {
            done(store.documents(DocumentKind.CHECK_INS).update("backup", false, before -> {
                if (attempts.incrementAndGet() == 1) {
                    await().until(() -> writers(server) == 0);
                }
                // there is nothing to write, so the commit is next
                return null;
            }));
            assertThat(attempts).hasValueGreaterThan(1);
        }
    }

    @Test
    void changeIsRepeatedIfItsConnectionBreaks() throws Exception {
        PostgresSettings server = PostgresServer.database();
        AtomicInteger attempts = new AtomicInteger();
        try (CuttableProxy cable = new CuttableProxy(server.port());
                SqlStore store = open(cable.to(server))) {
            done(store.documents(DocumentKind.CHECK_INS).update("backup", false, before -> {
                if (attempts.incrementAndGet() == 1) {
                    disconnect(cable);
                }
                return "came";
            }));
            assertThat(attempts).hasValueGreaterThan(1);
        }
    }

    private static void disconnect(CuttableProxy cable) {
        try {
            cable.disconnect();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    @Test
    void checkInThatOtherMembersKeepChangingIsNoOutage() {
        PostgresSettings server = PostgresServer.database();
        try (SqlStore store = open(server)) {
            done(store.documents(DocumentKind.CHECK_INS).update("backup", false, before -> "came"));
            // fails otherwise if the changes take seconds, as on a busy machine
            await().untilAsserted(() -> assertThatThrownBy(() ->
                            done(store.documents(DocumentKind.CHECK_INS).update("backup", false, before -> {
                                changeCheckIns(server);
                                return "late";
                            })))
                    .hasMessageContaining("backup is constantly being changed by other members"));
            assertThat(store.reachable()).isTrue();
        }
    }

    @Test
    void documentThatAnotherMemberHasRemovedAndAddedMeanwhileIsNotOverwritten() {
        PostgresSettings server = PostgresServer.database();
        DocumentKind kind = DocumentKind.of("note", "note");
        try (SqlStore store = open(server);
                SqlStore other = open(server, dir.resolve("other"))) {
            done(store.documents(kind).update("a", before -> "old"));
            String after = done(store.documents(kind).update("a", before -> {
                if ("old".equals(before)) {
                    done(other.documents(kind).update("a", any -> null));
                    done(other.documents(kind).update("a", any -> "new"));
                }
                return before + " and changed";
            }));
            assertThat(after).isEqualTo("new and changed");
            assertThat(other.documents(kind).containing("changed")).containsOnlyKeys("a");
        }
    }

    private static void changeCheckIns(PostgresSettings server) {
        try {
            sql(server, "UPDATE checkin SET version = version + 1");
        } catch (SQLException fault) {
            throw new AssertionError(fault);
        }
    }

    @Test
    void expiredRowsAreDeletedInSmallerSlicesIfTheServerIsSlow() throws SQLException {
        PostgresSettings server = PostgresServer.database();
        try (SqlStore store = open(server)) {
            sql(
                    server,
                    "INSERT INTO used_link (link, answer, used_at, expires_at)"
                            + " SELECT 'link' || n, 'ack', 0, 0 FROM generate_series(1, 300) AS n",
                    "CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql"
                            + " AS $$ BEGIN PERFORM pg_sleep(0.005); RETURN OLD; END $$",
                    "CREATE TRIGGER slow BEFORE DELETE ON used_link FOR EACH ROW EXECUTE FUNCTION slow()");
            // all at once would exceed the time limit of a statement
            assertThat(store.purge(T0)).isEqualTo(300);
            assertThat(store.rewinds().problem()).isEmpty();
            assertThat(store.reachable()).isTrue();
        }
    }

    /** Single changes and one of many alerts, each of whose rows takes as long as on an overloaded disk. */
    @Test
    void slowServerIsNoOutage() throws SQLException {
        PostgresSettings server = PostgresServer.database();
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        try (SqlStore store =
                SqlStore.open(StoreSettings.of(server, dir, StoreSettings.DEGRADED_AFTER), meters, Clock.systemUTC())) {
            long epoch = store.claim("main").epoch();
            sql(
                    server,
                    "CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql"
                            + " AS $$ BEGIN PERFORM pg_sleep(0.003); RETURN NEW; END $$",
                    "CREATE TRIGGER slow BEFORE INSERT ON alert FOR EACH ROW EXECUTE FUNCTION slow()");
            List<CompletionStage<Void>> commits = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                commits.add(store.commit(SampleTransactions.of(
                        "main", epoch, change(life("main", "single" + i, 1, 1, AlertState.FIRING)))));
            }
            commits.add(store.commit(SampleTransactions.of(
                    "main",
                    epoch,
                    IntStream.range(0, 300)
                            .mapToObj(i -> change(life("main", "n" + i, 1, 1, AlertState.FIRING)))
                            .toArray(Transaction.Change[]::new))));
            commits.forEach(SampleTransactions::done);
            assertThat(meters.get("tocsin_store_retries").counter().count()).isLessThan(4);
            assertThat(store.reachable()).isTrue();
        }
    }

    @Test
    void writerFrozenInATransactionBlocksOthersOnlyBriefly() throws SQLException {
        PostgresSettings server = PostgresServer.database();
        try (SqlStore store = open(server);
                Connection frozen = new Postgres(server).writer();
                Statement statement = frozen.createStatement()) {
            long epoch = store.claim("main").epoch();
            statement.execute("UPDATE owner SET beat = beat + 1");
            // the frozen session never ends its transaction
            done(store.commit(
                    SampleTransactions.of("main", epoch, change(life("main", "n1", 1, 1, AlertState.FIRING)))));
            assertThat(store.reachable()).as("a lock is no outage").isTrue();
            assertThatThrownBy(frozen::commit)
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            ended -> assertThat(SqlErrors.conflict(ended) || SqlErrors.unavailable(ended))
                                    .as(ended.getSQLState())
                                    .isTrue());
        }
    }

    @Test
    void sessionOfAWriterFrozenWhileReadingIsEnded() throws SQLException {
        PostgresSettings server = PostgresServer.database();
        try (Connection frozen = new Postgres(server).writer();
                Statement statement = frozen.createStatement()) {
            statement.setQueryTimeout(0);
            try (ResultSet rows =
                    statement.executeQuery("SELECT repeat('x', 10000) FROM generate_series(1, 20000) AS n")) {
                assertThat(rows.next()).isTrue();
                await().until(() -> writers(server) == 0);
            } catch (SQLException ended) {
                assertThat(SqlErrors.unavailable(ended)).isTrue();
            }
        }
    }

    /** The server plans by what it has last counted. A join that suits empty tables takes longer for a storm than a statement may. */
    @Test
    void clusterIsTakenOverAfterAStormThatTheServerHasNotCountedYet() throws Exception {
        PostgresSettings server = PostgresServer.database();
        String same =
                "cluster, alert_type, severity, state, began_at, fired_at, resolved_at, updated_at, revision, life, document,"
                        + " tracking, because, packed";
        try (SqlStore store = open(server)) {
            long epoch = store.claim("main").epoch();
            done(store.commit(
                    SampleTransactions.of("main", epoch, change(life("main", "n0", 1, 3, AlertState.RESOLVED)))));
            sql(
                    server,
                    "ALTER TABLE alert SET (autovacuum_enabled = off)",
                    "ALTER TABLE transition SET (autovacuum_enabled = off)",
                    "CREATE TEMP TABLE one_alert AS TABLE alert",
                    "DELETE FROM transition",
                    "DELETE FROM alert",
                    "ANALYZE alert, transition",
                    "INSERT INTO alert (id, subject, " + same + ") SELECT i, i, " + same
                            + " FROM one_alert, generate_series(1, 40000) i",
                    "INSERT INTO transition (alert_id, revision, seq, kind, at, cause) SELECT id, 1, 1, 'fired', fired_at, 'rule' FROM alert");

            assertThat(store.claim("main").fired()).hasSize(40_000);
        }
    }

    private static int writers(PostgresSettings server) throws SQLException {
        try (Connection connection = PostgresServer.connect(server);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT COUNT(*) FROM pg_stat_activity WHERE datname = current_database()"
                                + " AND application_name = 'tocsin writer'")) {
            row.next();
            return row.getInt(1);
        }
    }

    @Test
    void writerHasTimeoutsAndDurableCommits() throws SQLException {
        try (Connection writer = new Postgres(PostgresServer.database()).writer();
                Statement statement = writer.createStatement()) {
            // the server ends a transaction in which this process pauses for a second
            writer.setAutoCommit(true);
            for (String timeout : List.of("statement_timeout", "lock_timeout", "idle_in_transaction_session_timeout")) {
                try (ResultSet row =
                        statement.executeQuery("SELECT setting::int FROM pg_settings WHERE name = '" + timeout + "'")) {
                    row.next();
                    assertThat(row.getInt(1)).as(timeout).isBetween(1, 1000);
                }
            }
            try (ResultSet row = statement.executeQuery("SHOW synchronous_commit")) {
                row.next();
                assertThat(row.getString(1)).isEqualTo("on");
            }
            assertThat(writer.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
        }
    }

    @Test
    void readersCannotWrite() {
        try (SqlStore store = open(PostgresServer.database());
                ReadPool reader = new ReadPool(new Postgres(PostgresServer.database()), any -> {})) {
            assertThat(store.clusters()).isEmpty();
            assertThatThrownBy(() -> reader.read("writing", h -> h.execute("DELETE FROM owner")))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("read-only");
        }
    }

    @Test
    void ofTwoMembersThatSwapOneShiftAtOnceOnlyOneDoes() {
        PostgresSettings server = PostgresServer.database(dir);
        try (SqlStore one = open(server, dir.resolve("one"));
                SqlStore other = open(server, dir.resolve("other"))) {
            for (int round = 0; round < 30; round++) {
                int known = 2 * round;
                List<CompletableFuture<Boolean>> saved = new ArrayList<>();
                for (SqlStore member : List.of(one, other)) {
                    List<RotaOverride> both = Stream.of("ann", "bob")
                            .map(person -> new RotaOverride(
                                    known + person + saved.size(), "db", person, T0, T0.plusSeconds(60), "ann", T0))
                            .toList();
                    saved.add(member.takeovers()
                            .saveAllIf(both, stored -> stored.size() == known)
                            .toCompletableFuture());
                }
                assertThat(saved.stream().map(CompletableFuture::join)).containsExactlyInAnyOrder(true, false);
            }
            assertThat(one.takeovers().all()).hasSize(60);
        }
    }

    @Test
    void membersThatAddSilencesAtOnceDoNotGetPastTheLimit() {
        PostgresSettings server = PostgresServer.database(dir);
        try (SqlStore one = open(server, dir.resolve("one"));
                SqlStore other = open(server, dir.resolve("other"))) {
            for (int limit = 1; limit <= 30; limit++) {
                List<CompletableFuture<Boolean>> added = new ArrayList<>();
                for (SqlStore member : List.of(one, other)) {
                    Silence silence = ModelFixtures.silence(
                            limit + "-" + added.size(),
                            List.of(LabelMatcher.equal("node", "n1")),
                            T0,
                            T0.plusSeconds(60),
                            "ann",
                            "",
                            T0);
                    added.add(member.silences().addWithin(silence, limit, T0).toCompletableFuture());
                }
                assertThat(added.stream().map(CompletableFuture::join)).containsExactlyInAnyOrder(true, false);
            }
            assertThat(one.silences().all()).hasSize(30);
        }
    }
}

package io.tocsin.drill;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Breaks and repairs a PostgreSQL primary and its replica. The pages are those of the primary. */
class PostgresqlDrill extends Drill {
    private static final String SERVER = "$BIN/postgres -h 127.0.0.1 -k '' -c fsync=off -c max_connections=40"
            + " -c archive_mode=on -c autovacuum=off -c wal_retrieve_retry_interval=200 -c wal_keep_size=256MB";
    private static final String PRIMARY = SERVER + " -D primary -p $PORT";
    private static final String REPLICA = SERVER + " -D replica -p $OTHER -c cluster_name=replica-1";
    private static final String LAG = "pg_stat_replication_pg_wal_lsn_diff.*";
    private static final String AGE = "pg_database_wraparound_age_datfrozenxid_seconds.datname=\"postgres\".* ";

    private Recorder pages;
    private Process primary;

    @Test
    void primary() throws IOException {
        String bin = lab.run("ls -dv /usr/lib/postgresql/*/bin | tail -n 1");
        pages = record("postgresql-" + Path.of(bin).getParent().getFileName(), "prometheus-postgres-exporter");
        lab.set("BIN", bin).set("PGHOST", "127.0.0.1").set("PGUSER", "postgres").set("PGDATABASE", "postgres");
        lab.run(
                "$BIN/initdb -N -A trust -U postgres -D primary && echo \"archive_command='true'\" >>primary/postgresql.conf");
        primary = lab.start(PRIMARY);
        await().untilAsserted(() -> sql("create role app login; create table t(x text)"));
        lab.write("queries.yaml", Files.readString(Path.of("docs/examples/postgresql/queries.yaml")));
        Process exporter = exporter("postgres");
        pages.step("it is healthy", "pg_up 1");

        connections();
        Process replica = replica();
        Lab.kill(exporter);
        exporter = exporter("app");
        pages.step("the exporter lacks the role pg_monitor", "pg_up 1");
        Lab.kill(exporter);
        exporter("postgres");
        slot(replica);
        archiver();

        stop(primary, "primary");
        pages.step("PostgreSQL is stopped", "pg_up 0").raises("postgresql_down critical", "PostgreSQL is down");
        primary = lab.start(PRIMARY);
        pages.step("it is started", "pg_up 1");
        wraparound();
        pages.save("postgresql/primary");
    }

    private void connections() throws IOException {
        for (int i = 0; i < 36; i++) {
            lab.start("$BIN/psql -p $PORT -U app");
        }
        pages.step("clients take all connections", "pg_stat_database_numbackends.* 3[78]")
                .raises("postgresql_connections critical", "connections");
        sql("select pg_terminate_backend(pid) from pg_stat_activity where usename = 'app'");
        pages.stepWithout("they are ended", "pg_stat_database_numbackends.* \\d\\d");
    }

    private Process replica() throws IOException {
        lab.run("$BIN/pg_basebackup -p $PORT -D replica -R -c fast -N");
        Process replica = lab.start(REPLICA);
        pages.step("an idle primary has a replica", LAG + "streaming.* 0");
        lab.run("$BIN/psql -p $OTHER -c 'select pg_wal_replay_pause()'");
        sql("insert into t select md5(g::text) from generate_series(1, 300000) g");
        pages.step("the replica stops replaying", LAG + "e\\+07").raises("postgresql_replica_lag warning", "replica-1");
        lab.run("$BIN/psql -p $OTHER -c 'select pg_wal_replay_resume()'");
        pages.step("it catches up", LAG + " 0");

        stop(replica, "replica");
        pages.stepWithout("the replica, which has no slot, disconnects", LAG)
                .raises("postgresql_replica_gone warning", "replica-1");
        sql("select pg_create_physical_replication_slot('replica_1')");
        replica = lab.start(REPLICA + " -c primary_slot_name=replica_1");
        pages.step("it returns, with a slot", LAG + "streaming.* 0", "pg_replication_slots_active.* 1");
        return replica;
    }

    private void slot(Process replica) {
        stop(replica, "replica");
        pages.step("the replica leaves its slot", "pg_replication_slots_active.* 0")
                .raises("postgresql_slot_inactive warning", "replica_1");
        sql("select pg_drop_replication_slot('replica_1')");
        pages.stepWithout("the slot is dropped", "pg_replication_slots_active.*");
    }

    private void archiver() {
        sql("alter system set archive_command = 'false'");
        sql("select pg_reload_conf()");
        await().until(() -> sql("show archive_command").equals("false"));
        sql("insert into t values ('a'); select pg_switch_wal()");
        pages.step("the archive command fails", "pg_stat_archiver_failed_count.* [1-9]")
                .header("growing", "pg_stat_archiver_failed_count.*")
                .raises("postgresql_archiver_failing warning", "cannot archive");
        sql("alter system reset archive_command");
        sql("select pg_reload_conf()");
        await().until(() -> sql("select last_archived_time > last_failed_time from pg_stat_archiver")
                .equals("t"));
        pages.step("it works again");
    }

    /** Moves the transaction counter to the start of a far segment of the commit log, which is 0x780. */
    private void wraparound() throws IOException {
        stop(primary, "primary");
        lab.run("$BIN/pg_resetwal -x 2013265920 -u 2013265920 primary && truncate -s 256K primary/pg_xact/0780");
        primary = lab.start(PRIMARY);
        pages.step("two billion transactions pass without a vacuum", AGE + "2.*e\\+09")
                .raises("postgresql_wraparound critical", "postgres");
        lab.run("$BIN/vacuumdb -p $PORT --all --freeze");
        pages.step("it is vacuumed", AGE + "\\d{1,3}");
    }

    private Process exporter(String user) throws IOException {
        return lab.set("DATA_SOURCE_NAME", "postgresql://" + user + "@127.0.0.1:" + port + "/postgres?sslmode=disable")
                .start(
                        "prometheus-postgres-exporter --web.listen-address=127.0.0.1:$METRICS --extend.query-path=queries.yaml");
    }

    private void stop(Process server, String folder) {
        lab.run("$BIN/pg_ctl stop -m fast -D " + folder);
        server.onExit().join();
    }

    private String sql(String statement) {
        return lab.run("$BIN/psql -p $PORT -Atc \"" + statement + "\"");
    }
}

# postgres_exporter.
# docs/reference/mappings.md explains the keys.

programs:
  postgres:
    name: PostgreSQL
    metrics: [pg_up]
    ports: [9187]
    units: [postgresql.service, postgresql@*.service, postgresql-1*.service, patroni.service]
    package: prometheus-postgres-exporter

drop: [pg_settings_*]

# for sources that do not declare types, such as remote write 1.0
counters:
  - pg_stat_database_bl*
  - pg_stat_database_conflicts
  - pg_stat_database_deadlocks
  - pg_stat_database_temp_*
  - pg_stat_database_tup_*
  - pg_stat_database_xact_*
gauges: [pg_locks_count, pg_stat_activity_count]

health_check:
  postgresql:
    value: pg_up

metric:
  pg_connections_percent:
    used: pg_stat_database_numbackends
    total: pg_settings_max_connections

  # rules/threshold/limits.csv has limits for it. It is the lag beyond the delay that the replica is meant to have.
  replication_lag_seconds:
    value: max(0, pg_replication_lag_seconds - pg_settings_recovery_min_apply_delay_seconds?)

  # Ordinary clients are refused before the reserved connections are taken. Parallel workers and autovacuum have places of their own.
  pg_client_connections_percent:
    used: pg_stat_database_numbackends - pg_stat_activity_count{backend_type!~"client backend|"}?
    total: pg_settings_max_connections - pg_settings_superuser_reserved_connections? - pg_settings_reserved_connections?

  # What each replica has yet to replay, as its primary sees it. Unlike a lag in seconds, it is 0 while the primary is idle.
  # The exporter's own series has other labels after each reconnection. Backups and the first copy of a table are no replicas.
  pg_replica_lag_bytes:
    labels: {replica: application_name, address: client_addr}
    value: pg_stat_replication_pg_wal_lsn_diff
    except:
      - application_name=~"pg_basebackup|pg_[0-9]+_sync_.*"

  # 1 on a replica. Before version 0.13, the exporter shows that only in the settings.
  pg_standby:
    value: >-
      max(pg_replication_is_replica?, pg_settings_in_hot_standby?,
      pg_settings_transaction_read_only? - pg_settings_default_transaction_read_only?)

  # A file that is archived at the second attempt makes up for its failure.
  pg_archiver_net_failures_per_second:
    value: pg_stat_archiver_failed_count - pg_stat_archiver_archived_count?

  # The size of pg_wal as a multiple of what the settings let it keep. Before PostgreSQL 13, wal_keep_segments counts files of 16 MiB.
  pg_wal_size_ratio:
    value: pg_wal_size_bytes
    per: pg_settings_max_wal_size_bytes + pg_settings_wal_keep_size_bytes? + 16777216 * pg_settings_wal_keep_segments?

  # This stays the same while the server runs. After a crash it is often back before the next scrape, but has reset its statistics.
  pg_run_marker:
    value: pg_up + pg_stat_bgwriter_stats_reset_total? + pg_postmaster_start_time_seconds?

  # Since version 0.17, the exporter says what sessions wait for. Workers wait for advisory locks by design, and so does an index
  # that is built concurrently for older transactions.
  pg_waiting_queries:
    labels: {datname: datname, lock: wait_event}
    value: pg_stat_activity_count{wait_event_type="Lock", wait_event=~"relation|tuple|transactionid"}

  # Earlier versions only give a hint. This is the number of active sessions while there is a lock that can block others and one of
  # them is older than 60 seconds, and 0 otherwise.
  pg_queries_beside_lock:
    labels: {datname: datname}
    value: >-
      max(0, pg_stat_activity_count * pg_locks_count * highest(pg_stat_activity_max_tx_duration)
      - 60 * pg_stat_activity_count * pg_locks_count)
    per: pg_locks_count * highest(pg_stat_activity_max_tx_duration) - 60 * pg_locks_count
    except:
      - state!~"active|"
      - backend_type=~".+"
      - mode!~"sharelock|sharerowexclusivelock|exclusivelock|accessexclusivelock|"

  # the age of the oldest transaction whose commit waits for a synchronous replica
  pg_commit_wait_seconds:
    value: highest(pg_stat_activity_max_tx_duration{wait_event="SyncRep"})

  # 1 on a primary whose transactions are read-only unless they say otherwise
  pg_primary_read_only:
    value: max(0, pg_settings_default_transaction_read_only - pg_settings_in_hot_standby? - pg_replication_is_replica?)

  # Rows are counted when their transaction ends, so a long import shows only in the buffers that it takes. 50 of those count as a row.
  pg_progress_per_second:
    value: >-
      pg_stat_database_tup_inserted + pg_stat_database_tup_updated + pg_stat_database_tup_deleted
      + 0.02 * pg_stat_bgwriter_buffers_alloc_total?

# A statement that fails ends in a rollback. Only exporters since 0.17 say which sessions wait for a lock.
work:
  # Each log-in counts as a commit too.
  transactions:
    labels: {datname: datname}
    succeeded: pg_stat_database_xact_commit - rate(pg_stat_database_sessions)
    failed: pg_stat_database_xact_rollback + pg_stat_activity_count{wait_event_type="Lock", wait_event=~"relation|tuple|transactionid"}
    except: ['datname=~"template[01]|"']
  writes:
    labels: {datname: datname}
    succeeded: pg_stat_database_tup_inserted + pg_stat_database_tup_updated + pg_stat_database_tup_deleted
    failed: pg_stat_database_xact_rollback + pg_stat_activity_count{wait_event_type="Lock", wait_event=~"relation|tuple|transactionid"}
    except: ['datname=~"template[01]|"']

# The positions are on the page of the primary, and the delay is on that of the replica.
replica:
  labels: {replica: application_name, address: client_addr}
  applied: pg_stat_replication_pg_current_wal_lsn_bytes - pg_stat_replication_pg_wal_lsn_diff
  behind: pg_stat_replication_pg_wal_lsn_diff
  delay: pg_settings_recovery_min_apply_delay_seconds
  except:
    - application_name=~"pg_basebackup|pg_[0-9]+_sync_.*"

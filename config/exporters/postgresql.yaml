# postgres_exporter.
# docs/prometheus.md#map-another-exporter explains the keys.

drop: [pg_settings_*]

# for sources that do not declare types, such as remote write 1.0
counters:
  - pg_stat_database_bl*
  - pg_stat_database_conflicts
  - pg_stat_database_deadlocks
  - pg_stat_database_temp_*
  - pg_stat_database_tup_*
  - pg_stat_database_xact_*

health_check:
  postgresql:
    value: pg_up

metric:
  pg_connections_percent:
    used: pg_stat_database_numbackends
    total: pg_settings_max_connections

  # rules/threshold/limits.csv has limits for it
  replication_lag_seconds:
    value: pg_replication_lag_seconds

  # Ordinary clients are refused before the reserved connections are taken.
  pg_client_connections_percent:
    used: pg_stat_database_numbackends
    total: pg_settings_max_connections - pg_settings_superuser_reserved_connections? - pg_settings_reserved_connections?

  # What each replica has yet to replay, as its primary sees it. Unlike a lag in seconds, it is 0 while the primary is idle.
  # The exporter's own series has other labels after each reconnection. Backups and the first copy of a table are no replicas.
  pg_replica_lag_bytes:
    labels: {replica: application_name, address: client_addr}
    value: pg_stat_replication_pg_wal_lsn_diff
    except:
      - application_name=~"pg_basebackup|pg_[0-9]+_sync_.*"

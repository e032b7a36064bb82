# mysqld_exporter, for MySQL and MariaDB.
# docs/reference/mappings.md explains the keys.

metric:
  mysql_connections_percent:
    used: mysql_global_status_threads_connected
    total: mysql_global_variables_max_connections

  # A replica has one thread that receives changes and one that applies them. MySQL 8.4 has the second pair of names.
  mysql_replica_threads:
    labels: {master_host: master_host, channel: channel_name, connection: connection_name}
    value: >-
      mysql_slave_status_slave_io_running? + mysql_slave_status_slave_sql_running?
      + mysql_slave_status_replica_io_running? + mysql_slave_status_replica_sql_running?

  # beyond the delay that the replica is meant to have
  mysql_replica_lag_seconds:
    labels: {master_host: master_host, channel: channel_name, connection: connection_name}
    value: mysql_slave_status_seconds_behind_master? + mysql_slave_status_seconds_behind_source? - mysql_slave_status_sql_delay?

  # A MariaDB without Galera is never "ready" either.
  mysql_galera_not_ready:
    value: mysql_global_variables_wsrep_on - mysql_global_status_wsrep_ready

# mysqld_exporter, for MySQL and MariaDB.
# docs/reference/mappings.md explains the keys.

programs:
  mysql:
    name: MySQL
    metrics: [mysql_up]
    ports: [9104]
    units: [mysql.service, mysqld.service, mariadb.service, mysql@*.service, mysqld@*.service, mariadb@*.service]
    package: prometheus-mysqld-exporter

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

  # The same, but 2 while the applying thread was stopped without an error and changes still arrive, as during a backup.
  mysql_replica_sound_threads:
    labels: {master_host: master_host, channel: channel_name, connection: connection_name}
    value: >-
      mysql_slave_status_slave_io_running? + mysql_slave_status_replica_io_running?
      + max(mysql_slave_status_slave_sql_running? + mysql_slave_status_replica_sql_running?, (mysql_slave_status_last_sql_errno == 0) or 0)

  # 1 during such a pause
  mysql_replica_paused:
    labels: {master_host: master_host, channel: channel_name, connection: connection_name}
    value: >-
      (mysql_slave_status_slave_io_running? + mysql_slave_status_replica_io_running?
      > mysql_slave_status_slave_sql_running? + mysql_slave_status_replica_sql_running?) * (mysql_slave_status_last_sql_errno == 0)

  # It is the lag beyond the delay that the replica is meant to have. While replication is stopped, it is unknown, and there is no reading.
  mysql_replica_lag_seconds:
    labels: {master_host: master_host, channel: channel_name, connection: connection_name}
    value: (mysql_slave_status_seconds_behind_master or mysql_slave_status_seconds_behind_source) - mysql_slave_status_sql_delay?

  # A MariaDB without Galera is never "ready" either. Percona XtraDB Cluster has no global wsrep_on, so the fallback is for
  # a server that has neither that variable nor MariaDB's engine Aria.
  mysql_galera_not_ready:
    value: >-
      (mysql_global_variables_wsrep_on or (count(mysql_global_status_aria_pagecache_blocks_unused)? == 0))
      - mysql_global_status_wsrep_ready

  # Running threads that neither replication nor the present load explains, if a query takes 50 ms: 200 queries a second explain 10.
  # With --collect.info_schema.processlist, those that wait for a lock count however busy the server is.
  mysql_stalled_queries:
    value: >-
      max(mysql_info_schema_processlist_threads{state=~"waiting_for_.*(lock|flush)"}?,
      mysql_global_status_threads_running - 0.05 * mysql_global_status_commands_total{command=~"select|insert|update|delete|replace"}?
      - max(mysql_global_status_slaves_connected?, mysql_info_schema_processlist_threads{command=~"binlog_dump.*"}?)
      - mysql_global_variables_slave_parallel_threads?)

  # Each reader of the binary log is a running thread, and unlike MariaDB, MySQL does not count them. But each has that log open, which
  # a waiting query has not. The tables of InnoDB are no open files here. Those of MyISAM are, so once it has been used, no file counts.
  mysql_threads_beyond_files:
    value: >-
      mysql_global_status_threads_running - mysql_global_status_open_files * (mysql_global_status_open_files > 5)
      * (mysql_global_status_key_blocks_used + count(mysql_global_status_slaves_connected)? == 0)

  # Each scrape runs SHOW STATUS, so a page that is only repeated does not look like a server that has just started again.
  mysql_uptime_seconds:
    value: mysql_global_status_uptime
    active: mysql_global_status_commands_total{command="show_status"}

  # A running count. Only MariaDB tells a refused log-in from a load balancer that merely checks the port.
  mysql_refused_logins:
    value: mysql_global_status_aborted_connects - mysql_global_status_aborted_connects_preauth

  # Since MySQL 8.0.26, the plugin has the second name.
  mysql_semi_sync_waiting:
    value: mysql_global_status_rpl_semi_sync_master_wait_sessions? + mysql_global_status_rpl_semi_sync_source_wait_sessions?
  mysql_semi_sync_confirmed:
    value: mysql_global_status_rpl_semi_sync_master_yes_tx? + mysql_global_status_rpl_semi_sync_source_yes_tx?

# A commit is counted for each statement that succeeds on a table of InnoDB, so neither the exporter nor "SELECT 1" causes one.
# A statement that fails counts as a rollback that no client has asked for. On a replica, waits for the locks of tables do not count,
# because a backup causes them.
work:
  queries:
    succeeded: mysql_global_status_handlers_total{handler="commit"}
    failed: >-
      max(rate(mysql_global_status_aborted_connects) - rate(mysql_global_status_aborted_connects_preauth),
      rate(mysql_global_status_access_denied_errors),
      mysql_global_status_connection_errors_total{error="max_connections"},
      mysql_global_status_handlers_total{handler="rollback"} - mysql_global_status_commands_total{command="rollback"},
      mysql_global_status_innodb_row_lock_current_waits + mysql_info_schema_processlist_threads{state=~"waiting_for_.*(lock|flush)"}
      * (mysql_slave_status_slave_sql_running + mysql_slave_status_replica_sql_running == 0))

  # Since 10.10, MariaDB only counts the rows that it has tried to write. Unlike MySQL, it keeps those of temporary tables apart.
  writes:
    succeeded: >-
      max(mysql_global_status_innodb_row_ops_total{operation!="read"},
      (count(mysql_global_status_handlers_total{handler="tmp_write"}) > 0)
      * (mysql_global_status_handlers_total{handler=~"write|update|delete"}
      - mysql_global_status_handlers_total{handler="rollback"} + mysql_global_status_commands_total{command="rollback"}))
    failed: >-
      max(rate(mysql_global_status_access_denied_errors) - rate(mysql_global_status_aborted_connects),
      mysql_global_status_handlers_total{handler="rollback"} - mysql_global_status_commands_total{command="rollback"},
      mysql_global_status_innodb_row_lock_current_waits + mysql_info_schema_processlist_threads{state=~"waiting_for_.*(lock|flush)"}
      * (mysql_slave_status_slave_sql_running + mysql_slave_status_replica_sql_running == 0))

# A replica whose applying thread is stopped, as for a backup, is not behind here. It has alerts of its own.
replica:
  labels: {master_host: master_host, channel: channel_name, connection: connection_name}
  applied: mysql_slave_status_exec_master_log_pos? + mysql_slave_status_exec_source_log_pos?
  behind: >-
    mysql_slave_status_slave_sql_running? * (mysql_slave_status_read_master_log_pos? - mysql_slave_status_exec_master_log_pos?)
    + mysql_slave_status_replica_sql_running? * (mysql_slave_status_read_source_log_pos? - mysql_slave_status_exec_source_log_pos?)
  delay: mysql_slave_status_sql_delay

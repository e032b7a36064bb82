# Lets a postgres_exporter before 0.14, such as that of Debian 12, report how close each database is to wraparound.
# Start the exporter with --extend.query-path=THIS_FILE. The name is the one that later versions use.
pg_database_wraparound:
  master: true
  query: SELECT datname, age(datfrozenxid) AS age_datfrozenxid_seconds FROM pg_database WHERE datallowconn AND NOT datistemplate
  metrics:
    - datname: {usage: LABEL}
    - age_datfrozenxid_seconds: {usage: GAUGE, description: Transactions since the oldest one that is not frozen}

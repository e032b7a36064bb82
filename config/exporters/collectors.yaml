# Exporters that say whether their collectors work. rules/program/collectors.drl reads this.
# docs/reference/mappings.md explains the keys.

metric:
  # 0 while a collector fails. The metrics in the last lines report an error of the whole exporter, so their reading names no collector.
  # node_exporter has about fifty collectors, and each costs a window for every node. So only the main sources of alerts are listed.
  collector_success:
    labels: {collector: collector}
    value: >-
      node_scrape_collector_success{collector=~"cpu|meminfo|filesystem|diskstats|netdev|bonding|mdadm|zfs|hwmon|systemd|timex"}?
      + windows_exporter_collector_success? + mysql_exporter_collector_success? + pg_scrape_collector_success? + elasticsearch_scrape_success?
      + count(node_textfile_scrape_error)? - node_textfile_scrape_error?
      + count(windows_textfile_scrape_error)? - windows_textfile_scrape_error?
      + count(mysql_exporter_last_scrape_error)? - mysql_exporter_last_scrape_error?
      + count(pg_exporter_last_scrape_error)? - pg_exporter_last_scrape_error?
      + count(container_scrape_error)? - container_scrape_error?

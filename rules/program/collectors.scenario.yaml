description: a collector that has worked and keeps failing warns
cases:
- name: the exporter can no longer read a replica of MySQL
  scraped:
    mysql_up{node=db1}: 1x40
    mysql_global_variables_read_only{node=db1}: 1x40
    mysql_exporter_collector_success{node=db1, collector=collect.global_status}: 1x40
    mysql_exporter_collector_success{node=db1, collector=collect.slave_status}: 1x4 0x24 1x10
    mysql_slave_status_slave_io_running{node=db1, master_host=db0}: 1x4 _x25 1x10
    mysql_slave_status_slave_sql_running{node=db1, master_host=db0}: 1x4 _x25 1x10
  timeline:
  - {at: 10m, restart: true}
  - {at: 14m, expect: {alerts: []}}
  - at: 29m
    expect:
      alerts:
      - {alert_type: program_collector_failing, severity: warning, message: "the collector collect.slave_status keeps failing, so some faults are not noticed"}
  - {at: 38m, expect: {alerts: [{alert_type: program_collector_failing, state: resolved}]}}
- name: so it is with other exporters, and with errors that name no collector
  scraped:
    node_scrape_collector_success{node=n1, collector=systemd}: 1x4 0x20
    node_textfile_scrape_error{node=n2}: 0x4 1x20
    pg_scrape_collector_success{node=n3, collector=replication_slot}: 1x4 0x20
    windows_exporter_collector_success{node=n4, collector=service}: 1x4 0x20
  timeline:
  - at: 17m
    expect:
      alerts:
      - {alert_type: program_collector_failing, node: n1}
      - {alert_type: program_collector_failing, node: n2, message: "an exporter keeps reporting an error, so some faults are not noticed"}
      - {alert_type: program_collector_failing, node: n3}
      - {alert_type: program_collector_failing, node: n4}
- name: one that has never worked or fails briefly is quiet
  scraped:
    node_scrape_collector_success{node=n1, collector=zfs}: 0x30
    node_scrape_collector_success{node=n1, collector=systemd}: 1x4 0x4 1x20
    mysql_exporter_last_scrape_error{node=n2}: 1x30
  timeline:
  - {at: 30m, expect: {alerts: []}}
- name: a database that is down is one alert
  scraped:
    mysql_up{node=db1}: 1x4 0x20 1x10
    mysql_exporter_collector_success{node=db1, collector=collect.global_status}: 1x4 0x20 1x10
  timeline:
  - {at: 25m, expect: {alerts: [{alert_type: mysql_down, state: firing}]}}
  - {at: 35m, expect: {alerts: [{alert_type: mysql_down, state: resolved}]}}
- name: the alert outlasts its window
  interval: 3h
  series:
    collector_success{node=n1, collector=mdadm}: 1 0x70
  timeline:
  - {at: 7h, expect: {alerts: [{alert_type: program_collector_failing, state: firing}]}}
  - {at: 200h, expect: {alerts: []}}

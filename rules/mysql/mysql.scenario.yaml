description: each row is quiet while its value is good, fires after its hold, and resolves with the repair
cases:
- name: mysql_down is critical while mysql_up is 0
  series:
    mysql_up{node=n1}: 1x2 0x2 1x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: mysql_down, state: firing, severity: critical}]}}
  - {at: 8m, expect: {alerts: [{alert_type: mysql_down, state: resolved}]}}
- name: mysql_connections is a warning while mysql_connections_percent is 90
  series:
    mysql_connections_percent{node=n1}: 60x6 90x6 60x2
  timeline:
  - {at: 6m, expect: {alerts: []}}
  - {at: 13m, expect: {alerts: [{alert_type: mysql_connections, state: firing, severity: warning}]}}
  - {at: 16m, expect: {alerts: [{alert_type: mysql_connections, state: resolved}]}}
- name: mysql_connections is critical while mysql_connections_percent is 100
  series:
    mysql_connections_percent{node=n1}: 60x2 100x2 60x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: mysql_connections, state: firing, severity: critical}]}}
  - {at: 8m, expect: {alerts: [{alert_type: mysql_connections, state: resolved}]}}
- name: mysql_replica_stopped is a warning while mysql_replica_sound_threads is 1
  series:
    mysql_replica_sound_threads{node=n1, master_host=db0}: 2x3 1x3 2x2
  timeline:
  - {at: 3m, expect: {alerts: []}}
  - {at: 7m, expect: {alerts: [{alert_type: mysql_replica_stopped, state: firing, severity: warning}]}}
  - {at: 10m, expect: {alerts: [{alert_type: mysql_replica_stopped, state: resolved}]}}
- name: mysql_replica_lag is a warning while mysql_replica_lag_seconds is 600
  series:
    mysql_replica_lag_seconds{node=n1, master_host=db0}: 0x6 600x6 0x2
  timeline:
  - {at: 6m, expect: {alerts: []}}
  - {at: 13m, expect: {alerts: [{alert_type: mysql_replica_lag, state: firing, severity: warning}]}}
  - {at: 16m, expect: {alerts: [{alert_type: mysql_replica_lag, state: resolved}]}}
- name: mysql_galera_not_ready is critical while mysql_galera_not_ready is 1
  series:
    mysql_galera_not_ready{node=n1}: 0x3 1x3 0x2
  timeline:
  - {at: 3m, expect: {alerts: []}}
  - {at: 7m, expect: {alerts: [{alert_type: mysql_galera_not_ready, state: firing, severity: critical}]}}
  - {at: 10m, expect: {alerts: [{alert_type: mysql_galera_not_ready, state: resolved}]}}
- name: a backup may pause a replica for an hour
  series:
    mysql_replica_paused{node=n1, master_host=db0}: 1x62 0x2
  timeline:
  - {at: 59m, expect: {alerts: []}}
  - {at: 61m, expect: {alerts: [{alert_type: mysql_replica_paused, state: firing, severity: warning}]}}
  - {at: 65m, expect: {alerts: [{alert_type: mysql_replica_paused, state: resolved}]}}
- name: a server that never runs for three minutes warns
  series:
    mysql_uptime_seconds{node=n1}: 9000 10 70 10 70 10 70 10 70 10 70 130+60x6
  timeline:
  - {at: 7m, expect: {alerts: []}}
  - {at: 10m, expect: {alerts: [{alert_type: mysql_restarting, state: firing, severity: warning}]}}
  - {at: 17m, expect: {alerts: [{alert_type: mysql_restarting, state: resolved}]}}
- name: two restarts in a row raise nothing
  series:
    mysql_uptime_seconds{node=n1}: 9000 10 70 130 10+60x12
  timeline:
  - {at: 16m, expect: {alerts: []}}
- name: flow control pages if it stops nearly all writes
  series:
    mysql_global_status_wsrep_flow_control_paused_ns{node=n1}: 0+20000000000x9 240000000000+60000000000x8 720000000000x5
  timeline:
  - {at: 12m, expect: {alerts: []}}
  - {at: 18m, expect: {alerts: [{alert_type: mysql_galera_paused, state: firing, severity: critical}]}}
  - {at: 24m, expect: {alerts: [{alert_type: mysql_galera_paused, state: resolved}]}}

description: each row is quiet while its value is good, fires after its hold, and resolves with the repair
cases:
- name: redis_down is critical while redis_up is 0
  series:
    redis_up{node=n1}: 1x2 0x2 1x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: redis_down, state: firing, severity: critical}]}}
  - {at: 8m, expect: {alerts: [{alert_type: redis_down, state: resolved}]}}
- name: redis_cannot_save is critical while redis_rdb_last_bgsave_status is 0
  series:
    redis_rdb_last_bgsave_status{node=n1}: 1x2 0x2 1x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: redis_cannot_save, state: firing, severity: critical}]}}
  - {at: 8m, expect: {alerts: [{alert_type: redis_cannot_save, state: resolved}]}}
- name: redis_cannot_save is critical while redis_aof_last_write_status is 0
  series:
    redis_aof_last_write_status{node=n1}: 1x2 0x2 1x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: redis_cannot_save, state: firing, severity: critical}]}}
  - {at: 8m, expect: {alerts: [{alert_type: redis_cannot_save, state: resolved}]}}
- name: redis_replica_broken is a warning while redis_master_link_up is 0
  series:
    redis_master_link_up{node=n1, master_host=db0, master_port=6379}: 1x4 0x4 1x2
  timeline:
  - {at: 4m, expect: {alerts: []}}
  - {at: 9m, expect: {alerts: [{alert_type: redis_replica_broken, state: firing, severity: warning}]}}
  - {at: 12m, expect: {alerts: [{alert_type: redis_replica_broken, state: resolved}]}}
- name: redis_connections is a warning while redis_connections_percent is 90
  series:
    redis_connections_percent{node=n1}: 60x6 90x6 60x2
  timeline:
  - {at: 6m, expect: {alerts: []}}
  - {at: 13m, expect: {alerts: [{alert_type: redis_connections, state: firing, severity: warning}]}}
  - {at: 16m, expect: {alerts: [{alert_type: redis_connections, state: resolved}]}}
- name: redis_cluster_failed is critical while redis_cluster_state is 0
  series:
    redis_cluster_state{node=n1}: 1x2 0x2 1x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: redis_cluster_failed, state: firing, severity: critical}]}}
  - {at: 8m, expect: {alerts: [{alert_type: redis_cluster_failed, state: resolved}]}}

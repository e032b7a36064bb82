description: WAL that piles up for a known reason is one message
cases:
- name: an inactive slot explains the WAL of its server only
  series:
    pg_replication_slots_active{node=n1, instance="n1:9187", slot_name=search}: 0x32
    pg_wal_size_ratio{node=n1, instance="n1:9187"}: 4x32
    pg_wal_size_ratio{node=n1, instance="n1:9188"}: 4x32
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - at: 32m
    expect:
      alerts:
      - {alert_type: postgresql_slot_inactive, not_told: null}
      - {alert_type: postgresql_wal_piling, labels: {instance: "n1:9187"}, suppression: {kind: consequence}}
      - {alert_type: postgresql_wal_piling, labels: {instance: "n1:9188"}, not_told: null}
- name: a dead standby is one message
  timeline:
  - at: 0s
    send: {type: metric, node: db-2, name: pg_up, value: 0, labels: {job: postgres}, ttl: 1h}
  - {at: 1m, expect: {alerts: [{alert_type: postgresql_down}]}}
  - at: 1m
    send: {type: system_alert, node: db-1, alert_type: postgresql_replica_gone, severity: warning, message: gone, labels: {job: postgres}, ttl: 1h}
  - {at: 3m, expect: {alerts: [{alert_type: postgresql_replica_gone, state: firing}], delivered: []}}

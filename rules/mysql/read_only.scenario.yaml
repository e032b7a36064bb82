description: a primary that turns read-only pages
cases:
- name: it pages until it is writable, also after its window
  series:
    mysql_global_variables_read_only{node=n1}: 0x2 1x400 0x5
  timeline:
  - {at: 5m, expect: {alerts: []}}
  - {at: 7m, expect: {alerts: [{alert_type: mysql_read_only, node: n1, state: firing, severity: critical}]}}
  - {at: 400m, expect: {alerts: []}}
  - {at: 407m, expect: {alerts: [{alert_type: mysql_read_only, node: n1, state: resolved}]}}
- name: an archive, a new replica and a member of a group with another primary are quiet
  series:
    mysql_global_variables_read_only{node=n1}: 1x10
    mysql_global_variables_read_only{node=n2}: 0x2 1x8
    mysql_replica_threads{node=n2}: _x5 2x5
    mysql_global_variables_read_only{node=n3}: 0x2 1x8
    mysql_global_variables_group_replication_single_primary_mode{node=n3}: 1x10
    mysql_global_variables_read_only{node=n4}: 1x2 0x8
    mysql_global_variables_group_replication_single_primary_mode{node=n4}: 1x10
  timeline:
  - {at: 10m, expect: {alerts: []}}
- name: a successor that has only stopped replicating counts too
  series:
    mysql_global_variables_server_id{node=n1, job=mysql}: 1x10
    mysql_global_variables_read_only{node=n1, job=mysql}: 0x2 1x8
    mysql_global_variables_read_only{node=n2, job=mysql}: 1x2 0x8
    mysql_slave_status_master_server_id{node=n2, job=mysql, master_host=n1}: 1x10
    mysql_replica_threads{node=n2, job=mysql}: 2x2 0x8
  timeline:
  - {at: 10m, expect: {does_not_fire: [{alert_type: mysql_read_only}]}}
- name: a primary that has handed over is quiet, also after a restart of Tocsin
  series:
    mysql_global_variables_server_id{node=n1, job=mysql}: 1x20
    mysql_global_variables_read_only{node=n1, job=mysql}: 0x2 1x18
    mysql_global_variables_read_only{node=n2, job=mysql}: 1x2 0x18
    mysql_slave_status_master_server_id{node=n2, job=mysql, master_host=10.0.0.1}: 1x2 stale
    mysql_replica_threads{node=n2, job=mysql}: 2x2 stale
  timeline:
  - {at: 10m, restart: true}
  - {at: 20m, expect: {alerts: []}}
- name: a promotion in another set of the job is no handover
  series:
    mysql_global_variables_server_id{node=n1, job=mysql}: 1x10
    mysql_global_variables_read_only{node=n1, job=mysql}: 0x2 1x8
    mysql_global_variables_read_only{node=n2, job=mysql}: 1x2 0x8
    mysql_slave_status_master_server_id{node=n2, job=mysql, master_host=10.0.0.1}: 1x2 stale
    mysql_replica_threads{node=n2, job=mysql}: 2x2 stale
    mysql_global_variables_server_id{node=n3, job=mysql}: 3x10
    mysql_global_variables_read_only{node=n3, job=mysql}: 0x2 1x8
  timeline:
  - {at: 10m, expect: {alerts: [{alert_type: mysql_read_only, node: n3, state: firing, severity: critical}]}}
- name: the host tells two sets with the same ids apart
  series:
    mysql_global_variables_server_id{node=n1, job=mysql}: 1x10
    mysql_global_variables_read_only{node=n1, job=mysql}: 0x2 1x8
    mysql_global_variables_read_only{node=n2, job=mysql}: 1x2 0x8
    mysql_slave_status_master_server_id{node=n2, job=mysql, master_host=n1.example.org}: 1x2 stale
    mysql_replica_threads{node=n2, job=mysql}: 2x2 stale
    mysql_global_variables_server_id{node=n3, job=mysql}: 1x10
    mysql_global_variables_read_only{node=n3, job=mysql}: 0x2 1x8
  timeline:
  - {at: 10m, expect: {alerts: [{alert_type: mysql_read_only, node: n3, state: firing, severity: critical}]}}
- name: both page if nothing tells their sets apart
  series:
    mysql_global_variables_server_id{node=n1, job=mysql}: 1x10
    mysql_global_variables_read_only{node=n1, job=mysql}: 0x2 1x8
    mysql_global_variables_read_only{node=n2, job=mysql}: 1x2 0x8
    mysql_slave_status_master_server_id{node=n2, job=mysql, master_host=10.0.0.1}: 1x2 stale
    mysql_replica_threads{node=n2, job=mysql}: 2x2 stale
    mysql_global_variables_server_id{node=n3, job=mysql}: 1x10
    mysql_global_variables_read_only{node=n3, job=mysql}: 0x2 1x8
  timeline:
  - at: 10m
    expect:
      alerts:
      - {alert_type: mysql_read_only, node: n1, state: firing}
      - {alert_type: mysql_read_only, node: n3, state: firing}
- name: a replica that was split off earlier is no successor
  series:
    mysql_global_variables_server_id{node=n1, job=mysql}: 1x20
    mysql_global_variables_read_only{node=n1, job=mysql}: 0x12 1x8
    mysql_global_variables_read_only{node=n2, job=mysql}: 1x2 0x18
    mysql_slave_status_master_server_id{node=n2, job=mysql, master_host=n1}: 1x2 stale
    mysql_replica_threads{node=n2, job=mysql}: 2x2 stale
  timeline:
  - {at: 20m, expect: {alerts: [{alert_type: mysql_read_only, node: n1, state: firing, severity: critical}]}}
- name: a late handover ends the alert
  series:
    mysql_global_variables_server_id{node=n1, job=mysql}: 1x15
    mysql_global_variables_read_only{node=n1, job=mysql}: 0x2 1x13
    mysql_global_variables_read_only{node=n2, job=mysql}: 1x9 0x6
    mysql_slave_status_master_server_id{node=n2, job=mysql, master_host=n1}: 1x9 stale
    mysql_replica_threads{node=n2, job=mysql}: 2x9 stale
  timeline:
  - {at: 8m, expect: {alerts: [{alert_type: mysql_read_only, node: n1, state: firing, severity: critical}]}}
  - {at: 15m, expect: {alerts: [{alert_type: mysql_read_only, node: n1, state: resolved}]}}
- name: a replica that loses its replication warns until it has one again, also after its window
  series:
    mysql_global_variables_read_only{node=n1}: 1x420
    mysql_replica_threads{node=n1, master_host=db0}: 2x4 stale
    mysql_replica_threads{node=n1, master_host=db2}: _x410 2x10
  timeline:
  - {at: 9m, restart: true, expect: {alerts: []}}
  - {at: 16m, expect: {alerts: [{alert_type: mysql_replica_gone, node: n1, state: firing, severity: warning}]}}
  - {at: 409m, expect: {alerts: []}}
  - {at: 414m, expect: {alerts: [{alert_type: mysql_replica_gone, node: n1, state: resolved}]}}
- name: a replica that is promoted or gets another source is quiet
  series:
    mysql_global_variables_read_only{node=n1}: 1x7 0x20
    mysql_replica_threads{node=n1, master_host=db0}: 2x4 stale
    mysql_global_variables_read_only{node=n2}: 1x28
    mysql_replica_threads{node=n2, master_host=db0}: 2x4 stale
    mysql_replica_threads{node=n2, master_host=n1}: _x7 2x20
  timeline:
  - {at: 25m, expect: {alerts: []}}

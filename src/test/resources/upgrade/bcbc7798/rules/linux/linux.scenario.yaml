description: each row is quiet while its value is good, fires after its hold, and resolves with the repair
cases:
- name: linux_inodes is a warning while filesystem_inodes_percent is 92
  series:
    filesystem_inodes_percent{node=n1, mount=/var}: 60x6 92x6 60x2
  timeline:
  - {at: 6m, expect: {alerts: []}}
  - {at: 13m, expect: {alerts: [{alert_type: linux_inodes, state: firing, severity: warning}]}}
  - {at: 16m, expect: {alerts: [{alert_type: linux_inodes, state: resolved}]}}
- name: linux_inodes is critical while filesystem_inodes_percent is 100
  series:
    filesystem_inodes_percent{node=n1, mount=/var}: 60x2 100x2 60x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: linux_inodes, state: firing, severity: critical}]}}
  - {at: 8m, expect: {alerts: [{alert_type: linux_inodes, state: resolved}]}}
- name: linux_zfs_pool is critical while node_zfs_zpool_state is 1
  series:
    node_zfs_zpool_state{node=n1, zpool=tank, state=degraded}: 0x2 1x2 0x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: linux_zfs_pool, state: firing, severity: critical}]}}
  - {at: 8m, expect: {alerts: [{alert_type: linux_zfs_pool, state: resolved}]}}
- name: linux_conntrack is a warning while conntrack_percent is 85
  series:
    conntrack_percent{node=n1}: 60x6 85x6 60x2
  timeline:
  - {at: 6m, expect: {alerts: []}}
  - {at: 13m, expect: {alerts: [{alert_type: linux_conntrack, state: firing, severity: warning}]}}
  - {at: 16m, expect: {alerts: [{alert_type: linux_conntrack, state: resolved}]}}
- name: linux_conntrack is critical while conntrack_percent is 100
  series:
    conntrack_percent{node=n1}: 60x2 100x2 60x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: linux_conntrack, state: firing, severity: critical}]}}
  - {at: 8m, expect: {alerts: [{alert_type: linux_conntrack, state: resolved}]}}
- name: linux_descriptors is a warning while file_descriptors_percent is 85
  series:
    file_descriptors_percent{node=n1}: 60x6 85x6 60x2
  timeline:
  - {at: 6m, expect: {alerts: []}}
  - {at: 13m, expect: {alerts: [{alert_type: linux_descriptors, state: firing, severity: warning}]}}
  - {at: 16m, expect: {alerts: [{alert_type: linux_descriptors, state: resolved}]}}
- name: linux_descriptors is critical while file_descriptors_percent is 100
  series:
    file_descriptors_percent{node=n1}: 60x2 100x2 60x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: linux_descriptors, state: firing, severity: critical}]}}
  - {at: 8m, expect: {alerts: [{alert_type: linux_descriptors, state: resolved}]}}
- name: linux_oom_kill is a warning while node_vmstat_oom_kill counts events
  series:
    node_vmstat_oom_kill{node=n1}: 3x2 4+1x2 6x36
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: linux_oom_kill, state: firing, severity: warning}]}}
  - {at: 41m, expect: {alerts: [{alert_type: linux_oom_kill, state: resolved}]}}
- name: linux_memory_errors is a warning while node_edac_uncorrectable_errors_total counts events
  series:
    node_edac_uncorrectable_errors_total{node=n1, controller=0}: 0x2 1+1x2 3x36
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: linux_memory_errors, state: firing, severity: warning}]}}
  - {at: 41m, expect: {alerts: [{alert_type: linux_memory_errors, state: resolved}]}}
- name: a machine that has just booted is information for ten minutes
  series:
    node_boot_time_seconds{node=n1}: 1700000000x2 1767582150x15
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 4m, expect: {alerts: [{alert_type: linux_rebooted, state: firing, severity: info}]}}
  - {at: 16m, expect: {alerts: [{alert_type: linux_rebooted, state: resolved}]}}

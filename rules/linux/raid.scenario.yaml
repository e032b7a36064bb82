description: an array pages while it lacks a disk
cases:
- name: a disk fails, a spare takes over, and the failed disk is removed
  series:
    node_md_disks_required{node=n1, device=md0}: 2x20
    node_md_disks{node=n1, device=md0, state=active}: 2x2 1x4 2x12
    node_md_disks{node=n1, device=md0, state=failed}: 0x2 1x9 0x7
    node_md_disks_required{node=n1, device=md1}: 4x20
    node_md_disks{node=n1, device=md1, state=active}: 4x20
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: linux_raid_degraded, state: firing, severity: critical, message: md0 has 1 of 2 disks}]}}
  - {at: 12m, expect: {alerts: [{alert_type: linux_raid_degraded, state: firing, severity: warning}]}}
  - {at: 16m, expect: {alerts: [{alert_type: linux_raid_degraded, state: resolved}]}}
- name: a degraded array that becomes inactive is not back to normal
  series:
    node_md_disks_required{node=n1, device=md0}: 3x4 0x5 3x4
    node_md_disks{node=n1, device=md0, state=active}: 2x4 0x5 3x4
  timeline:
  - {at: 4m, expect: {alerts: [{alert_type: linux_raid_degraded, state: firing, severity: critical}]}}
  - {at: 10m, expect: {alerts: [{alert_type: linux_raid_gone, state: firing}]}}
  - {at: 14m, expect: {alerts: [{alert_type: linux_raid_degraded, state: resolved}, {alert_type: linux_raid_gone, state: resolved}]}}
- name: the system mirrors of a NAS have empty slots
  series:
    node_md_disks_required{node=n1, device=md9}: 32x8
    node_md_disks{node=n1, device=md9, state=active}: 4x8
    node_md_blocks{node=n1, device=md9}: 530048x8
    node_md_disks_required{node=n1, device=md0}: 8x8
    node_md_disks{node=n1, device=md0, state=active}: 7x8
    node_md_blocks{node=n1, device=md0}: 2490176x8
    node_md_disks_required{node=n1, device=md1}: 4x8
    node_md_disks{node=n1, device=md1, state=active}: 2x8
    node_md_blocks{node=n1, device=md1}: 2097088x8
  timeline:
  - {at: 8m, expect: {alerts: []}}
- name: such a mirror loses a disk
  series:
    node_md_disks_required{node=n1, device=md9}: 32x10
    node_md_disks{node=n1, device=md9, state=active}: 4x2 3x3 4x3
    node_md_blocks{node=n1, device=md9}: 530048x10
  timeline:
  - {at: 6m, expect: {alerts: [{alert_type: linux_raid_degraded, state: firing, severity: warning, message: "md9 has lost a disk, and has 3 of its disks left"}]}}
  - {at: 10m, expect: {alerts: [{alert_type: linux_raid_degraded, state: resolved}]}}
- name: other arrays page although they have lacked disks from the first reading
  series:
    node_md_disks_required{node=n1, device=md0}: 2x8
    node_md_disks{node=n1, device=md0, state=active}: 1x8
    node_md_blocks{node=n1, device=md0}: 2097088x8
    node_md_disks_required{node=n1, device=md1}: 4x8
    node_md_disks{node=n1, device=md1, state=active}: 2x8
    node_md_blocks{node=n1, device=md1}: 248896x8
    node_md_disks_required{node=n1, device=md2}: 8x8
    node_md_disks{node=n1, device=md2, state=active}: 2x8
    node_md_blocks{node=n1, device=md2}: 976000000x8
  timeline:
  - at: 2m
    expect:
      alerts:
      - {alert_type: linux_raid_degraded, severity: critical, message: md0 has 1 of 2 disks}
      - {alert_type: linux_raid_degraded, severity: critical, message: md1 has 2 of 4 disks}
      - {alert_type: linux_raid_degraded, severity: critical, message: md2 has 2 of 8 disks}
- name: a degraded array whose server dies stays open, with the alert about the silence, until the array is whole
  series:
    node_md_disks_required{node=n1, device=md0}: 2x4 _x4315 2x4
    node_md_disks{node=n1, device=md0, state=active}: 1x4 _x4315 2x4
  timeline:
  - {at: 10m, expect: {alerts: [{alert_type: linux_raid_degraded, state: firing, severity: critical}, {alert_type: node_silent}]}}
  - {at: 11m, ack: {alert_type: linux_raid_degraded, by: ann, for: 7d}, expect: {alerts: [{state: acknowledged}]}}
  - {at: 12h, restart: true}
  - {at: 36h, restart: true}
  - {at: 71h, expect: {alerts: []}}
  - at: 72h3m
    expect:
      alerts:
      - {alert_type: linux_raid_degraded, state: resolved, resolved_because: back to normal for 1m}
      - {alert_type: node_silent, state: resolved}

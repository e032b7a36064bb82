description: a bad disk that dies keeps its alert open until it is replaced
cases:
- name: a failing disk dies
  series:
    smartctl_device_smart_status{node=n1, device=sda}: 1x2 0x22 stale _x15 1x8
    node_load1{node=n1}: 1x50
  timeline:
  - {at: 25m, expect: {alerts: [{alert_type: smart_failing, state: firing, severity: critical}]}}
  - {at: 40m, expect: {alerts: []}}
  - {at: 48m, expect: {alerts: [{alert_type: smart_failing, state: resolved}]}}
- name: a disk with bad sectors dies
  series:
    smartmon_current_pending_sector_raw_value{node=n1, disk=/dev/sda}: 0x2 8x22 stale _x15 0x8
    node_load1{node=n1}: 1x50
  timeline:
  - {at: 25m, expect: {alerts: [{alert_type: smart_bad_sectors, state: firing, severity: warning}]}}
  - {at: 40m, expect: {alerts: []}}
  - {at: 48m, expect: {alerts: [{alert_type: smart_bad_sectors, state: resolved}]}}
- name: a failing disk is missing for more than a day
  series:
    smart_healthy{node=n1, device=/dev/sda}: 1x2 0x4 _x1500 1x4
    node_load1{node=n1}: 1x1515
  timeline:
  - {at: 7m, expect: {alerts: [{alert_type: smart_failing, state: firing, severity: critical}]}}
  - {at: 25h, expect: {alerts: []}}
  - {at: 25h13m, expect: {alerts: [{alert_type: smart_failing, state: resolved}]}}
- name: a failing disk that stops responding looks like one without SMART, and has not recovered
  scraped:
    smartctl_device_smart_status{node=n1, device=sda}: 1x2 0x27 1x5
    smartctl_device_smartctl_exit_status{node=n1, device=sda}: 0x2 8x6 4x20 0x5
    smartctl_device_temperature{node=n1, device=sda, temperature_type=current}: 35x9 0x20 35x5
  timeline:
  - {at: 9m, expect: {alerts: [{alert_type: smart_failing, state: firing, severity: critical}]}}
  - {at: 30m, expect: {alerts: []}}
  - {at: 35m, expect: {alerts: [{alert_type: smart_failing, state: resolved}]}}

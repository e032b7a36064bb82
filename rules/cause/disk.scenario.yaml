description: a disk that fills is a consequence of its usage
cases:
- name: one disk is one message
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: disk_usage, severity: warning, message: "90 % full", ttl: 1h}
  - at: 1s
    expect: {notifications: [{receiver: log}, {receiver: slack}]}
  - at: 10s
    send: {type: system_alert, node: n1, alert_type: disk_full, severity: warning, message: "full in 3 hours", ttl: 1h}
  - at: 1m
    expect:
      alerts: [{alert_type: disk_full, state: firing, not_told: consequence of disk_usage n1}]
      notifications: []
- name: the usage of another disk is no cause
  timeline:
  - at: 0s
    send:
    - {type: system_alert, node: n1, alert_type: disk_usage, severity: warning, message: "90 % full", ttl: 1h}
    - {type: system_alert, node: n2, alert_type: disk_full, severity: warning, message: "full in 3 hours", ttl: 1h}
  - at: 1m
    expect:
      alerts: [{alert_type: disk_usage, state: firing}, {alert_type: disk_full, state: firing, not_told: null}]
- name: a disk with room raises neither alert
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 84, labels: {mount: data}, ttl: 1h}
  - at: 10m
    expect: {alerts: [], notifications: []}
- name: a forecast that has paged stands for the usage
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: disk_full, severity: critical, message: "full in 4 minutes", ttl: 1h}
  - {at: 1m, expect: {alerts: [{alert_type: disk_full, state: firing}]}}
  - at: 1m
    send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 96, ttl: 1h}
  - at: 4m
    expect:
      alerts: [{alert_type: disk_usage, severity: critical, not_told: consequence of disk_full n1}]
      notifications: []

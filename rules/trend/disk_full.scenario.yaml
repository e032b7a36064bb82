description: a file system that will be full within four hours is a warning
cases:
- name: fires while it fills and resolves when it stops
  timeline:
  - at: 16m
    every: {from: 0s, to: 16m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 60, labels: {mount: data}}}
  - at: 17m
    every: {from: 16m10s, to: 17m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 60.5, labels: {mount: data}}}
  - at: 18m
    every: {from: 17m10s, to: 18m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 61.0, labels: {mount: data}}}
  - at: 19m
    every: {from: 18m10s, to: 19m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 61.5, labels: {mount: data}}}
  - at: 20m
    every: {from: 19m10s, to: 20m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 62.0, labels: {mount: data}}}
  - at: 21m
    every: {from: 20m10s, to: 21m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 62.5, labels: {mount: data}}}
  - at: 22m
    every: {from: 21m10s, to: 22m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 63.0, labels: {mount: data}}}
  - at: 23m
    every: {from: 22m10s, to: 23m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 63.5, labels: {mount: data}}}
  - at: 24m
    every: {from: 23m10s, to: 24m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 64.0, labels: {mount: data}}}
  - at: 25m
    every: {from: 24m10s, to: 25m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 64.5, labels: {mount: data}}}
  - at: 26m
    every: {from: 25m10s, to: 26m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 65.0, labels: {mount: data}}}
  - at: 27m
    every: {from: 26m10s, to: 27m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 65.5, labels: {mount: data}}}
  - at: 28m
    every: {from: 27m10s, to: 28m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 66.0, labels: {mount: data}}}
    expect:
      alerts: [{alert_type: disk_full, node: n1, subject: n1/data, state: firing, severity: warning}]
      notifications: [{receiver: log}, {receiver: slack}]
  - at: 45m
    every: {from: 28m10s, to: 45m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 66, labels: {mount: data}}}
    expect:
      alerts: [{alert_type: disk_full, node: n1, state: resolved}]
- name: a disk that is half empty does not fire
  timeline:
  - at: 16m
    every: {from: 0s, to: 16m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 20, labels: {mount: data}}}
  - at: 17m
    every: {from: 16m10s, to: 17m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 22, labels: {mount: data}}}
  - at: 18m
    every: {from: 17m10s, to: 18m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 24, labels: {mount: data}}}
  - at: 19m
    every: {from: 18m10s, to: 19m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 26, labels: {mount: data}}}
  - at: 20m
    every: {from: 19m10s, to: 20m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 28, labels: {mount: data}}}
  - at: 21m
    every: {from: 20m10s, to: 21m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 30, labels: {mount: data}}}
  - at: 22m
    every: {from: 21m10s, to: 22m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 32, labels: {mount: data}}}
  - at: 23m
    every: {from: 22m10s, to: 23m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 34, labels: {mount: data}}}
  - at: 24m
    every: {from: 23m10s, to: 24m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 36, labels: {mount: data}}}
  - at: 25m
    every: {from: 24m10s, to: 25m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 38, labels: {mount: data}}}
  - at: 26m
    every: {from: 25m10s, to: 26m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 40, labels: {mount: data}}}
  - at: 27m
    every: {from: 26m10s, to: 27m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 42, labels: {mount: data}}}
  - at: 28m
    every: {from: 27m10s, to: 28m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 44, labels: {mount: data}}}
    expect: {alerts: [], notifications: []}
- name: a full disk that does not grow does not fire
  timeline:
  - at: 40m
    every: {from: 0s, to: 40m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 84, labels: {mount: data}}}
    expect: {alerts: [], notifications: []}
- name: is critical when it is full within the hour
  timeline:
  - at: 16m
    every: {from: 0s, to: 16m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 81, labels: {mount: data}}}
  - at: 17m
    every: {from: 16m10s, to: 17m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 81.5, labels: {mount: data}}}
  - at: 18m
    every: {from: 17m10s, to: 18m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 82.0, labels: {mount: data}}}
  - at: 19m
    every: {from: 18m10s, to: 19m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 82.5, labels: {mount: data}}}
  - at: 20m
    every: {from: 19m10s, to: 20m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 83.0, labels: {mount: data}}}
  - at: 21m
    every: {from: 20m10s, to: 21m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 83.5, labels: {mount: data}}}
  - at: 22m
    every: {from: 21m10s, to: 22m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 84.0, labels: {mount: data}}}
  - at: 23m
    every: {from: 22m10s, to: 23m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 84.5, labels: {mount: data}}}
  - at: 24m
    every: {from: 23m10s, to: 24m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 85.0, labels: {mount: data}}}
  - at: 25m
    every: {from: 24m10s, to: 25m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 85.5, labels: {mount: data}}}
  - at: 26m
    every: {from: 25m10s, to: 26m, step: 10s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 86.0, labels: {mount: data}}}
  - at: 26m1s
    expect:
      alerts:
      - {alert_type: disk_full, node: n1, subject: n1/data, state: firing, severity: critical}
      - {alert_type: disk_usage, node: n1, subject: n1/data, state: firing}
- name: a write of two minutes that has ended does not page
  timeline:
  - {at: 16m, every: {from: 0s, to: 16m, step: 15s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 78, labels: {mount: data}}}}
  - {at: 16m30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 79.5, labels: {mount: data}}}
  - {at: 17m, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 81, labels: {mount: data}}}
  - {at: 17m30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 82.5, labels: {mount: data}}}
  - at: 30m
    every: {from: 18m, to: 30m, step: 15s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 84, labels: {mount: data}}}
    expect: {notifications: []}
- name: a write of one minute does not warn
  timeline:
  - {at: 16m, every: {from: 0s, to: 16m, step: 15s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 70, labels: {mount: data}}}}
  - {at: 16m30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 71.5, labels: {mount: data}}}
  - at: 30m
    every: {from: 17m, to: 30m, step: 15s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 73, labels: {mount: data}}}
    expect: {notifications: []}
- name: a dump every five minutes warns, and then pages
  timeline:
  - {at: 16m, every: {from: 0s, to: 16m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 72, labels: {mount: data}}}}
  - {at: 21m, every: {from: 16m30s, to: 21m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 74, labels: {mount: data}}}}
  - {at: 26m, every: {from: 21m30s, to: 26m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 76, labels: {mount: data}}}}
  - at: 31m
    every: {from: 26m30s, to: 31m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 78, labels: {mount: data}}}
    expect: {notifications: []}
  - at: 32m
    every: {from: 31m30s, to: 32m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 80, labels: {mount: data}}}
    expect: {alerts: [{alert_type: disk_full, subject: n1/data, state: firing, severity: warning}]}
  - {at: 36m, every: {from: 32m30s, to: 36m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 80, labels: {mount: data}}}}
  - at: 37m
    every: {from: 36m30s, to: 37m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 82, labels: {mount: data}}}
    expect: {alerts: [{alert_type: disk_full, subject: n1/data, state: firing, severity: critical}]}
  - at: 52m
    every: {from: 37m30s, to: 52m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 82, labels: {mount: data}}}
    expect: {alerts: [{alert_type: disk_full, subject: n1/data, state: resolved}]}
- name: two writes do not
  timeline:
  - {at: 16m, every: {from: 0s, to: 16m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 76, labels: {mount: data}}}}
  - {at: 25m, every: {from: 16m30s, to: 25m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 80, labels: {mount: data}}}}
  - at: 45m
    every: {from: 25m30s, to: 45m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 84, labels: {mount: data}}}
    expect: {notifications: []}
- name: nor does a dump that replaces the one before
  timeline:
  - {at: 16m, every: {from: 0s, to: 16m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 76, labels: {mount: data}}}}
  - {at: 19m, every: {from: 16m30s, to: 19m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 84, labels: {mount: data}}}}
  - {at: 21m, every: {from: 19m30s, to: 21m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 76, labels: {mount: data}}}}
  - {at: 24m, every: {from: 21m30s, to: 24m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 84, labels: {mount: data}}}}
  - {at: 26m, every: {from: 24m30s, to: 26m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 76, labels: {mount: data}}}}
  - {at: 29m, every: {from: 26m30s, to: 29m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 84, labels: {mount: data}}}}
  - {at: 31m, every: {from: 29m30s, to: 31m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 76, labels: {mount: data}}}}
  - {at: 34m, every: {from: 31m30s, to: 34m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 84, labels: {mount: data}}}}
  - at: 36m
    every: {from: 34m30s, to: 36m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 76, labels: {mount: data}}}
    expect: {notifications: []}
- name: a disk that fills in 14 minutes pages once, and that page stays while it is full
  timeline:
  - {at: 16m, every: {from: 0s, to: 16m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 50, labels: {mount: data}}}}
  - {at: 17m, every: {from: 16m30s, to: 17m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 53.6, labels: {mount: data}}}}
  - {at: 18m, every: {from: 17m30s, to: 18m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 57.1, labels: {mount: data}}}}
  - {at: 19m, every: {from: 18m30s, to: 19m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 60.7, labels: {mount: data}}}}
  - {at: 20m, every: {from: 19m30s, to: 20m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 64.3, labels: {mount: data}}}}
  - {at: 21m, every: {from: 20m30s, to: 21m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 67.9, labels: {mount: data}}}}
  - {at: 22m, every: {from: 21m30s, to: 22m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 71.4, labels: {mount: data}}}}
  - {at: 23m, every: {from: 22m30s, to: 23m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 75.0, labels: {mount: data}}}}
  - {at: 23m, expect: {alerts: [{alert_type: disk_full, state: firing, severity: warning}]}}
  - {at: 24m, every: {from: 23m30s, to: 24m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 78.6, labels: {mount: data}}}}
  - {at: 25m, every: {from: 24m30s, to: 25m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 82.1, labels: {mount: data}}}}
  - {at: 26m, every: {from: 25m30s, to: 26m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 85.7, labels: {mount: data}}}}
  - {at: 26m, expect: {alerts: [{alert_type: disk_full, state: firing, severity: critical}]}}
  - {at: 26m, ack: {alert_type: disk_full, by: ann}}
  - {at: 26m10s, expect: {alerts: [{alert_type: disk_full, state: acknowledged}]}}
  - {at: 27m, every: {from: 26m30s, to: 27m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 89.3, labels: {mount: data}}}}
  - {at: 28m, every: {from: 27m30s, to: 28m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 92.9, labels: {mount: data}}}}
  - {at: 29m, every: {from: 28m30s, to: 29m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 96.4, labels: {mount: data}}}}
  - at: 50m
    every: {from: 29m30s, to: 50m, step: 30s, send: {type: resource_usage, node: n1, resource_type: disk, usage_percent: 99, labels: {mount: data}}}
    expect: {delivered: []}

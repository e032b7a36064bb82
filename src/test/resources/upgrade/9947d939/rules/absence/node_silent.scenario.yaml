description: a silent node is a warning; a configured one is critical after 5 minutes
cases:
- name: fires when every series is past its ttl and resolves with the first reading
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 59s
    expect: {alerts: []}
  - at: 61s
    expect:
      alerts: [{alert_type: node_silent, node: n1, subject: n1, state: firing, severity: warning}]
      notifications: [{receiver: log}, {receiver: slack}]
  - at: 10m
    expect: {alerts: []}
  - at: 10m10s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 10m26s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: resolved}]
- name: a node of the topology becomes critical after 5 minutes
  clusters: {default: {nodes: [n1, n2, n3], quorum: 2}}
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, ttl: 1h}
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5, ttl: 1h}
  - at: 61s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: firing, severity: warning}]
      notifications: [{receiver: log}, {receiver: slack}]
  - at: 6m1s
    expect:
      notifications: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}]
- name: a node whose clock is set back by an hour is not silent
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, timestamp: "2026-01-05T02:59:59.9Z"}
  - at: 50s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, timestamp: "2026-01-05T02:00:50Z"}
  - at: 1m40s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, timestamp: "2026-01-05T02:01:40Z"}
  - at: 2m30s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, timestamp: "2026-01-05T02:02:30Z"}
    expect:
      alerts: [{alert_type: node_clock, node: n1, state: firing, severity: warning}]
- name: a restart keeps the alert open and repeats no notification
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 61s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: firing}]
  - at: 2m
    restart: true
  - at: 14m
    expect: {alerts: [], notifications: []}
  - at: 14m10s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 14m26s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: resolved}]
- name: an alert without readings for a day is closed with that reason
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 61s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: firing}]
  - at: 23h59m
    expect: {alerts: []}
  - at: 24h2m
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: resolved, resolved_because: "no news since stale_after; the last known state is unknown now"}]
  - at: 48h
    expect: {alerts: [], notifications: []}
- name: an alert resolved by hand stays closed through a restart until the node reports
  clusters: {default: {nodes: [n1, n2], quorum: 1}}
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, ttl: 12h}
  - at: 6m
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: firing, severity: critical}]
  - at: 7m
    resolve: {alert_type: node_silent, node: n1, by: ann}
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: resolved, resolved_by: ann}]
  - at: 8m
    restart: true
  - at: 8m10s
    send: {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, ttl: 12h}
  - at: 3h
    expect: {alerts: [], notifications: []}
  - at: 3h1m
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 3h2m30s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: firing, severity: warning}]
- name: a node with one fresh series does not fire
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, labels: null}
    - {type: component_health, node: n1, component: store, status: healthy, ttl: 1h}
  - at: 50m
    expect: {alerts: [], notifications: []}

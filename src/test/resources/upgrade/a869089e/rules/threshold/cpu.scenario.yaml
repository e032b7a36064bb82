description: CPU usage above 90 % for two minutes is a warning, at 97 % for five minutes critical
cases:
- name: warns, rises to critical and resolves
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 98, ttl: 1h}
  - at: 2m1s
    expect:
      alerts: [{alert_type: cpu_usage, node: n1, state: firing, severity: warning}]
      notifications: [{receiver: log}, {receiver: slack}]
  - at: 5m1s
    expect:
      notifications: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}]
  - at: 6m
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 30, ttl: 1h}
  - at: 6m50s
    expect: {alerts: []}
  - at: 7m1s
    expect:
      alerts: [{alert_type: cpu_usage, node: n1, state: resolved}]
- name: a usage above 100 % is accepted
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 180, ttl: 1h}
  - at: 5m1s
    expect:
      alerts: [{alert_type: cpu_usage, node: n1, state: firing, severity: critical}]
- name: a source that reports every 5 minutes is heard
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 98}
  - at: 4m59s
    expect:
      alerts: [{alert_type: node_silent, node: n1}]
  - at: 5m
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 99}
    expect:
      alerts: [{alert_type: cpu_usage, node: n1, state: firing, severity: critical}]
- name: a single reading does not fire
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 100}
  - at: 15m
    expect:
      alerts: [{alert_type: node_silent, node: n1}]
      notifications: [{receiver: log, alert_type: node_silent}, {receiver: slack, alert_type: node_silent}]
- name: a minute of load does not fire
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 100, total_available: null, current_used: null, ttl: 1h}
  - at: 1m50s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 90, ttl: 1h}
  - at: 20m
    expect: {alerts: [], notifications: []}

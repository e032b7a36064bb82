description: @words@ above 100 on an idle node is critical; each alone does not fire
cases:
- name: a long queue on an idle node fires
  timeline:
  - at: 1m
    every:
      from: 0s
      to: 1m
      step: 10s
      send:
      - {type: metric, node: n1, name: @name@, value: 250, ttl: 5m}
      - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 3, ttl: 5m}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: critical}]
  - at: 1m30s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 60, ttl: 5m}
  - at: 2m
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: one of the two, or both on different nodes, does not fire
  timeline:
  - at: 10m
    every:
      from: 0s
      to: 10m
      step: 10s
      send:
      - {type: metric, node: n1, name: @name@, value: 250, ttl: 5m}
      - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 60, total_available: null, ttl: 5m}
      - {type: metric, node: n2, name: @name@, value: 0, ttl: 5m}
      - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 3, ttl: 5m}
    expect: {alerts: [], notifications: []}

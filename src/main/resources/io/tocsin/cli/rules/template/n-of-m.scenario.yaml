description: @words@ above 100 on three nodes at the same time is critical
cases:
- name: three of four nodes fire
  timeline:
  - at: 30s
    every:
      from: 0s
      to: 30s
      step: 10s
      send:
      - {type: metric, node: n1, name: @name@, value: 150, ttl: 1h}
      - {type: metric, node: n2, name: @name@, value: 150, ttl: 1h}
      - {type: metric, node: n3, name: @name@, value: 150, ttl: 1h}
      - {type: metric, node: n4, name: @name@, value: 10, ttl: 1h}
    expect:
      alerts: [{alert_type: @name@, state: firing, severity: critical}]
  - at: 1m
    send: {type: metric, node: n2, name: @name@, value: 20, ttl: 1h}
  - at: 1m30s
    expect:
      alerts: [{alert_type: @name@, state: resolved}]
- name: two nodes do not fire
  timeline:
  - at: 5m
    every:
      from: 0s
      to: 5m
      step: 10s
      send:
      - {type: metric, node: n1, name: @name@, value: 150, ttl: 1h}
      - {type: metric, node: n2, name: @name@, value: 150, labels: null, ttl: 1h}
      - {type: metric, node: n3, name: @name@, value: 100, ttl: 1h}
    expect: {alerts: [], notifications: []}

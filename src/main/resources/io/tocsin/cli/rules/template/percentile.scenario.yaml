description: the operation @name@ warns when its p95 is above 200 ms
cases:
- name: warns after a minute and resolves when it is fast
  timeline:
  - at: 1m
    every: {from: 0s, to: 1m, step: 10s, send: {type: latency, node: n1, operation: @name@, percentile: p95, latency_ms: 250, sample_count: 100, ttl: 1h}}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning}]
  - at: 2m10s
    every: {from: 1m10s, to: 2m10s, step: 10s, send: {type: latency, node: n1, operation: @name@, percentile: p95, latency_ms: 50, sample_count: null, ttl: 1h}}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: few samples and other operations do not fire
  timeline:
  - at: 5m
    every:
      from: 0s
      to: 5m
      step: 10s
      send:
      - {type: latency, node: n1, operation: @name@, percentile: p95, latency_ms: 250, sample_count: 3, ttl: 1h}
      - {type: latency, node: n1, operation: another, percentile: p95, latency_ms: 250, sample_count: 100, ttl: 1h}
    expect: {alerts: [], notifications: []}
